// SPDX-License-Identifier: MIT
// The marks that say what becomes of each entry.
#include "ui/logs/logsview.h"

#include "raftcore/analysis/why/fates.h"
#include "ui/session/session.h"

namespace ui {

void LogsView::setMarksFates(bool marks)
{
    m_marksFates = marks;
    viewport()->update();
}

void LogsView::setWithheld(bool isWithheld)
{
    m_isWithheld = isWithheld;
    viewport()->update();
}

void LogsView::setPlain(bool isPlain)
{
    if (std::exchange(m_isPlain, isPlain) != isPlain)
        refresh();
}

void LogsView::addFates(logs::Layout& layout) const
{
    if (!m_marksFates || m_isWithheld || !m_session.isOpen() || !m_session.viewpoint().isEmpty())
        return;
    const why::Evidence evidence(m_session.state(), m_session.playhead(), *m_session.trace(),
                                 m_session.index());
    why::RunFates fates(evidence);
    for (logs::RowShape& row : layout.rows) {
        for (logs::CellShape& cell : row.cells) {
            if (!cell.committed)
                cell.fate = fates.fateOf(*m_session.state().node(row.node), cell.index);
        }
    }
}

QString LogsView::fateWords(const logs::Layout& layout, const EntryRef& entry)
{
    const auto row = std::ranges::find(layout.rows, entry.node, &logs::RowShape::node);
    const auto cell = std::ranges::find(row->cells, entry.index, &logs::CellShape::index);
    if (cell == row->cells.end() || cell->fate == raft::position::Fate::Undecided)
        return {};
    return u'\n' + QString(raft::position::titleOf(cell->fate));
}

} // namespace ui
