// SPDX-License-Identifier: MIT
#include "ui/scenarios/sheet.h"

#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QTextDocument>

namespace ui::scenarios {

namespace {

constexpr std::size_t maxColumns = 3;

QString htmlOf(const Sheet::Lists& lists, const Theme& theme)
{
    const std::size_t columns = std::min(lists.size(), maxColumns);
    QString cells;
    for (std::size_t i = 0; i < lists.size(); ++i) {
        if (i > 0 && i % columns == 0)
            cells += u"</tr><tr>";
        cells += QStringLiteral("<td width='%1%'><b style='color:%2'>%3</b>")
                     .arg(QString::number(100 / columns), theme.color(ColorRole::Accent).name(),
                          lists[i].value(0).toHtmlEscaped());
        for (const QString& line : lists[i].mid(1))
            cells +=
                QStringLiteral("<p style='margin-top:8px; margin-bottom:0'>%1</p>").arg(line.toHtmlEscaped());
        cells += u"</td>";
    }
    return QStringLiteral("<table width='100%' cellpadding='10' style='color:%1'><tr>%2</tr></table>")
        .arg(theme.color(ColorRole::Text).name(), cells);
}

// The largest type in which the lists fit, or else the usual one.
QFont fit(QTextDocument& page, QSizeF size, const Theme& theme)
{
    QFont font;
    page.setDocumentMargin(0);
    page.setTextWidth(size.width());
    for (const double scale : {1.6, 1.4, 1.3, 1.2, 1.1, 1.0}) {
        font = theme.font(FontRole::Body);
        font.setPixelSize(qRound(QFontInfo(font).pixelSize() * scale));
        page.setDefaultFont(font);
        if (page.size().height() <= size.height())
            break;
    }
    return font;
}

} // namespace

void makeCover(QScrollArea& area)
{
    area.setFrameShape(QFrame::NoFrame);
    area.setAttribute(Qt::WA_NoMousePropagation); // The nodes lie beneath it.
    area.setContextMenuPolicy(Qt::PreventContextMenu);
    area.hide();
    area.parentWidget()->installEventFilter(&area);
}

Sheet::Sheet(ThemeManager& themes, QWidget& covered)
    : QScrollArea(&covered)
    , m_themes(themes)
    , m_text(new QLabel(this))
{
    setObjectName(QStringLiteral("sheet"));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWidget(m_text);
    m_text->setTextFormat(Qt::RichText);
    m_text->setWordWrap(true);
    m_text->setAlignment(Qt::AlignTop);
    makeCover(*this);
    connect(&themes, &ThemeManager::changed, this, &Sheet::refresh);
}

void Sheet::setLists(const Lists& lists)
{
    if (std::exchange(m_lists, lists) != lists)
        refresh();
}

void Sheet::refresh()
{
    setVisible(!m_lists.empty());
    if (m_lists.empty())
        return;
    const Theme& theme = m_themes.theme();
    const QString html = htmlOf(m_lists, theme);
    setGeometry(parentWidget()->rect());
    raise();
    QTextDocument page;
    page.setHtml(html);
    m_text->setFont(fit(page, QSizeF(width() - theme.size(SizeRole::ScrollBar), height()), theme));
    m_text->setStyleSheet(QStringLiteral("background: %1").arg(theme.color(ColorRole::Canvas).name()));
    m_text->setText(html);
    m_text->setContentsMargins(0, 0, qRound(theme.size(SizeRole::ScrollBar)), 0);
    m_text->resize(width(), std::max(height(), qRound(page.size().height())));
}

void Sheet::drawOn(QPainter& painter, QSizeF size, const Lists& lists, const Theme& theme)
{
    QTextDocument page;
    page.setHtml(htmlOf(lists, theme));
    fit(page, size, theme);
    const double scale = std::min(1.0, size.height() / page.size().height()); // A film cannot be scrolled.
    painter.save();
    painter.fillRect(QRectF(QPointF(), size), theme.color(ColorRole::Canvas));
    painter.scale(scale, scale);
    page.drawContents(&painter);
    painter.restore();
}

bool Sheet::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == parentWidget() && event->type() == QEvent::Resize)
        refresh();
    return QScrollArea::eventFilter(watched, event);
}

} // namespace ui::scenarios
