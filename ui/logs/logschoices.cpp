// SPDX-License-Identifier: MIT
// The rows and cells of the logs as the answers to a question.
#include "ui/logs/logsview.h"

#include "ui/session/session.h"

#include <QPainter>

namespace ui {

void LogsView::setChoices(Choices choices)
{
    if (const Choices before = std::exchange(m_choices, std::move(choices));
        !before.all.empty() || !m_choices.all.empty())
        viewport()->update();
}

// A whole row stands for its node, apart from the entries that are answers themselves.
std::optional<std::size_t> LogsView::choiceOf(const Subject& subject) const
{
    if (const auto* node = std::get_if<NodeRef>(&subject))
        return m_choices.ofNode(node->node);
    const auto* cell = std::get_if<EntryRef>(&subject);
    const raft::trace::NodeState* owner = cell != nullptr ? m_session.shownState().node(cell->node) : nullptr;
    if (owner == nullptr || !owner->log.contains(cell->index))
        return std::nullopt;
    return m_choices.ofEntry(cell->index, owner->log.at(cell->index)->term).or_else([&] {
        return m_choices.ofNode(cell->node);
    });
}

void LogsView::paintChoices(QPainter& painter, const logs::Layout& layout) const
{
    const double margin = m_theme.scaled(2);
    const double radius = m_theme.scaled(6);
    painter.save();
    painter.setClipRect(QRectF(0, m_measures.headerHeight - (2 * margin), viewport()->width(),
                               layout.footerTop - m_measures.headerHeight + (2 * margin)));
    for (const logs::RowShape& row : layout.rows) {
        const QRectF line(0, row.top, viewport()->width(), m_measures.rowHeight);
        // A dotted frame around every row would drown the dashed entries.
        if (const auto answer = m_choices.ofNode(row.node);
            answer && m_choices.all.at(*answer).mark != Choices::Mark::Offered)
            m_choices.draw(painter, answer, line.adjusted(margin / 2, margin, -radius, -margin), radius,
                           m_theme);
        for (const logs::CellShape& cell : row.cells) {
            if (cell.rect.center().x() > m_measures.labelWidth)
                m_choices.draw(painter, m_choices.ofEntry(cell.index, cell.term),
                               cell.rect.adjusted(-1, -1, 1, 1), radius, m_theme);
        }
    }
    painter.restore();
}

} // namespace ui
