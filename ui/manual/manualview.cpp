// SPDX-License-Identifier: MIT
#include "ui/manual/manualview.h"

#include "ui/manual/pictures.h"
#include "ui/theme/thememanager.h"

#include <QDesktopServices>
#include <QMimeData>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextDocumentFragment>

#include <algorithm>

namespace ui::manual {

using namespace Qt::StringLiterals;

ManualView::ManualView(const QDir& folder, ThemeManager& themes, QWidget* parent)
    : QTextBrowser(parent)
    , m_folder(folder)
    , m_themes(themes)
{
    setOpenLinks(false);
    setWordWrapMode(QTextOption::WordWrap); // Otherwise a table would break the names in a narrow column.
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // Its appearance would resize the pictures.
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setStyleSheet(u"QTextBrowser { background: transparent; border: none; padding: 0; }"_s);
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl& link) {
        if (!follow(link))
            Q_EMIT linkFailed(link);
    });
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, [this] {
        m_linkedHeading = -1;
        Q_EMIT moved();
    });
    // Rounding can make a page a pixel too wide. A scroll bar helps only if more than the margin is cut off.
    connect(
        horizontalScrollBar(), &QScrollBar::rangeChanged, this,
        [this] {
            const bool isCut = horizontalScrollBar()->maximum() > document()->documentMargin();
            setHorizontalScrollBarPolicy(isCut ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
        },
        Qt::QueuedConnection);
    connect(&themes, &ThemeManager::changed, this, &ManualView::restyle);
}

bool ManualView::follow(const QUrl& link)
{
    if (!link.isRelative())
        return (link.scheme() == u"https" || link.scheme() == u"http") && QDesktopServices::openUrl(link);
    const QString page = QDir::cleanPath(QUrl(u'/' + m_page).resolved(link).path()).mid(1);
    QTextDocument* text = page == m_page ? document() : read(page);
    if (!text)
        return false;
    const QList<Heading> headings = headingsOf(*text);
    const auto heading = std::ranges::find(headings, link.fragment(QUrl::FullyDecoded), &Heading::anchor);
    if (link.hasFragment() && heading == headings.end()) {
        if (text != document())
            delete text;
        return false;
    }
    const Place left = place();
    const int scrolled = verticalScrollBar()->value();
    if (text != document())
        present(page, text);
    const bool isTop = !link.hasFragment() || heading->block == 0;
    scrollTo(isTop ? 0 : rectOf(heading->block).top() - m_themes.theme().size(SizeRole::Gap));
    m_linkedHeading = isTop ? -1 : heading - headings.begin();
    if (!left.page.isEmpty() && (left.page != m_page || scrolled != verticalScrollBar()->value())) {
        m_earlier << left;
        m_later.clear();
    }
    Q_EMIT moved();
    return true;
}

void ManualView::backward()
{
    travel(m_earlier, m_later);
}

void ManualView::forward()
{
    travel(m_later, m_earlier);
}

void ManualView::home()
{
    follow(QUrl(u"/README.md"_s));
}

void ManualView::travel(QList<Place>& from, QList<Place>& to)
{
    if (from.isEmpty())
        return;
    to << place();
    returnTo(from.takeLast());
    Q_EMIT moved();
}

qsizetype ManualView::currentHeading() const
{
    if (m_linkedHeading >= 0)
        return m_linkedHeading;
    const double edge = verticalScrollBar()->value() + 2 * document()->documentMargin();
    const auto isAbove = [&](const Heading& heading) { return rectOf(heading.block).top() <= edge; };
    return std::ranges::partition_point(m_headings, isAbove) - m_headings.begin() - 1;
}

QTextDocument* ManualView::read(const QString& page)
{
    QFile file(m_folder.filePath(page));
    if (!page.endsWith(u".md") || page.startsWith(u"../") || QDir::isAbsolutePath(page)
        || !file.open(QIODevice::ReadOnly | QIODevice::Text))
        return nullptr;
    auto* text = new QTextDocument(this);
    setPage(*text, QString::fromUtf8(file.readAll()), m_themes.theme());
    new Pictures(*text, QFileInfo(file).dir(), m_themes.theme());
    return text;
}

void ManualView::present(const QString& page, QTextDocument* text)
{
    if (document()->parent() == this)
        document()->deleteLater(); // Qt may still be handling a click on one of its links.
    m_page = page;
    m_headings.clear(); // Replacing the document scrolls, and these do not belong to the new one.
    m_linkedHeading = -1;
    setExtraSelections({});
    setDocument(text);
    m_headings = headingsOf(*text);
    Q_EMIT loaded();
}

QRectF ManualView::rectOf(int block) const
{
    return document()->documentLayout()->blockBoundingRect(document()->findBlockByNumber(block));
}

ManualView::Place ManualView::place() const
{
    const int block = cursorForPosition({qRound(document()->documentMargin()), 0}).blockNumber();
    const QRectF rect = rectOf(block);
    return {m_page, block, (verticalScrollBar()->value() - rect.top()) / std::max(1.0, rect.height())};
}

void ManualView::returnTo(const Place& place)
{
    if (QTextDocument* text = place.page == m_page ? nullptr : read(place.page))
        present(place.page, text);
    const QRectF rect = rectOf(place.block);
    const bool isTop = place.block == 0 && place.share <= 0;
    scrollTo(isTop ? 0 : rect.top() + place.share * std::max(1.0, rect.height()));
}

void ManualView::scrollTo(double y)
{
    (void)document()->size(); // This finishes the layout, and with it the range of the scroll bar.
    verticalScrollBar()->setValue(qRound(y));
}

void ManualView::restyle()
{
    const Place before = place();
    if (QTextDocument* text = read(m_page)) {
        present(m_page, text);
        returnTo(before);
    }
}

QMimeData* ManualView::createMimeDataFromSelection() const
{
    auto* copy = new QMimeData;
    copy->setText(textCursor().selection().toPlainText().remove(invisibleBreak));
    return copy;
}

void ManualView::paintEvent(QPaintEvent* event)
{
    {
        const QPoint scrolled(horizontalScrollBar()->value(), verticalScrollBar()->value());
        QPainter painter(viewport());
        painter.translate(-scrolled);
        paintCodeBoxes(painter, *document(), event->rect().translated(scrolled), m_themes.theme());
    }
    QTextBrowser::paintEvent(event);
}

void ManualView::resizeEvent(QResizeEvent* event)
{
    const Place before = place();
    QTextBrowser::resizeEvent(event);
    returnTo(before);
}

void ManualView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::BackButton)
        backward();
    else if (event->button() == Qt::ForwardButton)
        forward();
    else
        QTextBrowser::mousePressEvent(event);
}

} // namespace ui::manual
