// SPDX-License-Identifier: MIT
#include "ui/accessible/textview.h"

#include "ui/theme/thememanager.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QScrollBar>
#include <QTextDocumentFragment>

#include <algorithm>

namespace ui {

TextView::TextView(ThemeManager& themes, QWidget* parent) : QTextBrowser(parent), m_themes(themes)
{
    accessible::install();
    setOpenLinks(false);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse); // Tab leaves the view.
    setAttribute(Qt::WA_InputMethodEnabled, false); // Letters remain the window's shortcuts.
    setAcceptDrops(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setStyleSheet(QStringLiteral("QTextBrowser { background: transparent; border-width: 2px; padding: 0; }"
                                 "QTextBrowser:!focus { border-color: transparent; }"));
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl& link) {
        // Qt has selected the link. After a new layout, that selection would cover some other text.
        setTextCursor(rangeOf(textCursor().anchor(), textCursor().anchor()));
        activate(link.path().toInt());
    });
    connect(&themes, &ThemeManager::changed, this, &TextView::rebuild);
}

void TextView::setLines(std::vector<Line> lines)
{
    m_lines = std::move(lines);
    rebuild();
}

void TextView::goToTop()
{
    m_current = -1;
    moveCursor(QTextCursor::Start);
    verticalScrollBar()->setValue(0);
}

void TextView::rebuild()
{
    using Tab = QTextOption::Tab;
    const Theme& theme = m_themes.theme();
    const int scrolled = verticalScrollBar()->value(), anchor = textCursor().anchor(),
              position = textCursor().position();
    const double margin = theme.size(SizeRole::PanelMargin) - 2, gutter = theme.scaled(22);
    // There is always room for the scroll bar, so that its appearance cannot change the layout.
    const double whole = contentsRect().width() - verticalScrollBar()->sizeHint().width() - 2 * margin - 2;
    const double half = (whole - gutter) / 2;
    const auto formatOf = [&theme](FontRole font, ColorRole color) {
        QTextCharFormat format;
        format.setFont(theme.font(font));
        format.setForeground(theme.color(color));
        return format;
    };
    const QTextCharFormat valueFormat = formatOf(FontRole::MonoSmall, ColorRole::Text);

    m_items.clear();
    QTextCursor writer(document());
    writer.beginEditBlock();
    document()->setDocumentMargin(margin);
    writer.select(QTextCursor::Document);
    writer.removeSelectedText();
    bool rowHasRoom = false;
    for (const Line& line : m_lines) {
        QTextCharFormat format = formatOf(line.font, line.color);
        if (line.term)
            format.setForeground(theme.termColor(*line.term));
        const double needed = line.value.isEmpty()
            ? whole
            : QFontMetricsF(theme.font(line.font)).horizontalAdvance(line.text)
                + QFontMetricsF(theme.font(FontRole::MonoSmall)).horizontalAdvance(line.value) + 8;
        const bool isShort = !line.isWide && needed < half && whole > theme.scaled(330);
        if (isShort && rowHasRoom) {
            writer.insertText(QStringLiteral("\t"));
        } else {
            const double indent = line.mark.isEmpty() ? 0 : theme.scaled(18);
            const double hang = line.hang * QFontMetricsF(theme.font(line.font)).horizontalAdvance(u'0');
            QTextBlockFormat block;
            block.setTopMargin(theme.scaled(line.gap));
            block.setLeftMargin(indent + hang);
            block.setTextIndent(-indent - hang);
            QList<Tab> tabs{indent > 0 ? Tab(indent, QTextOption::LeftTab)
                                       : Tab(whole, QTextOption::RightTab)};
            if (isShort)
                tabs =
                    QList{Tab(half, QTextOption::RightTab), Tab(half + gutter, QTextOption::LeftTab)} + tabs;
            block.setTabPositions(tabs);
            writer.atStart() ? writer.setBlockFormat(block) : writer.insertBlock(block);
        }
        rowHasRoom = isShort && !rowHasRoom;
        if (!line.mark.isEmpty())
            writer.insertText(line.mark + u'\t', format);
        if (line.isLink) {
            format.setAnchor(true);
            format.setAnchorHref(QString::number(itemCount()));
        }
        const int from = writer.position();
        writer.insertText(QString(line.text).replace(u'\n', QChar::LineSeparator), format);
        if (!line.value.isEmpty())
            writer.insertText(QChar(needed < whole ? QChar::Tabulation : QChar::LineSeparator) + line.value,
                              valueFormat);
        if (!line.item.isEmpty())
            m_items.push_back({line.item, from, writer.position()});
    }
    writer.endEditBlock();
    setTextCursor(rangeOf(std::min(anchor, writer.position()), std::min(position, writer.position())));
    (void)document()->size(); // This finishes the layout, and with it the range of the scroll bar.
    verticalScrollBar()->setValue(scrolled);
    markCurrent();
}

QTextCursor TextView::rangeOf(int from, int to) const
{
    QTextCursor range(document());
    range.setPosition(from);
    range.setPosition(to, QTextCursor::KeepAnchor);
    return range;
}

void TextView::markCurrent()
{
    m_current = std::min(m_current, itemCount() - 1);
    QList<ExtraSelection> marked;
    if (m_current >= 0) {
        const Item& item = m_items[static_cast<std::size_t>(m_current)];
        marked << ExtraSelection{rangeOf(item.from, item.to), {}};
        marked.back().format.setBackground(m_themes.theme().color(ColorRole::Selection));
    }
    setExtraSelections(marked);
}

QString TextView::itemName(int item) const
{
    return item >= 0 && item < itemCount() ? m_items[static_cast<std::size_t>(item)].name : QString();
}

QRect TextView::itemRect(int item) const
{
    if (item < 0 || item >= itemCount())
        return {};
    const Item& found = m_items[static_cast<std::size_t>(item)];
    const QRect first = cursorRect(rangeOf(0, found.from)), last = cursorRect(rangeOf(0, found.to));
    const QPoint end(first.top() == last.top() ? last.right() : viewport()->width() - 1, last.bottom());
    return QRect(first.topLeft(), end).translated(viewport()->pos());
}

void TextView::selectItem(int item)
{
    if (item < 0 || item >= itemCount())
        return;
    m_current = item;
    const Item& found = m_items[static_cast<std::size_t>(item)];
    for (const int position : {item == 0 ? 0 : found.from, found.to, found.from}) // Each scrolls into view.
        setTextCursor(rangeOf(position, position));
    markCurrent();
    accessible::announce(this, item);
}

void TextView::copyText()
{
    QGuiApplication::clipboard()->setText(textCursor().hasSelection() ? textCursor().selection().toPlainText()
                                                                      : allText());
}

void TextView::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key(), last = itemCount() - 1;
    if (event->matches(QKeySequence::Copy))
        copyText();
    else if (key == Qt::Key_Down && m_current < last)
        selectItem(m_current + 1);
    else if (key == Qt::Key_Up && m_current != 0 && last >= 0)
        selectItem(m_current < 0 ? last : m_current - 1);
    else if ((key == Qt::Key_Home || key == Qt::Key_End) && last >= 0)
        selectItem(key == Qt::Key_Home ? 0 : last);
    else if ((key == Qt::Key_Return || key == Qt::Key_Enter) && m_current >= 0)
        activate(m_current);
    else
        QTextBrowser::keyPressEvent(event);
}

// Return is also the shortcut that inspects the selected node.
bool TextView::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride && m_current >= 0
        && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Return) {
        event->accept();
        return true;
    }
    const bool isHandled = QTextBrowser::event(event);
    if (event->type() == QEvent::Resize)
        rebuild();
    return isHandled;
}

} // namespace ui
