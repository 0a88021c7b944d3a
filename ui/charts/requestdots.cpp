// SPDX-License-Identifier: MIT
#include "ui/charts/requestdots.h"

#include <algorithm>
#include <bit>
#include <cmath>

namespace ui::charts {

void RequestDots::update(const raft::index::Timeline& timeline, const Window& window)
{
    constexpr int fewestColumns = 400;
    constexpr double rowsPerDecade = 16;
    const auto& replies = timeline.replies();
    const raft::Duration length = window.to - window.from;
    // A power of two stays the same while the run grows.
    const raft::Duration column(std::bit_floor(
        static_cast<std::uint64_t>(std::max<std::int64_t>(1, length.count() / fewestColumns))));
    if (column != m_column || window.from < m_covered.from || window.to > m_covered.to
        || replies.size() < m_read) {
        m_column = column;
        m_covered = {window.from, window.to + length};
        m_columns.assign(static_cast<std::size_t>(2 * length / column) + 1, {});
        const auto isEarlier = [&](const raft::index::ReplyMark& reply) { return reply.at < window.from; };
        m_read = static_cast<std::size_t>(std::partition_point(replies.begin(), replies.end(), isEarlier)
                                          - replies.begin());
    }
    for (; m_read < replies.size(); ++m_read) {
        const raft::index::ReplyMark& reply = replies[m_read];
        const raft::Time sent = reply.at - reply.took;
        if (sent < m_covered.from || sent > m_covered.to)
            continue;
        const auto micros = static_cast<double>(reply.took.count());
        const auto row = static_cast<int>(rowsPerDecade * std::log10(1 + micros));
        QPointF& point =
            m_columns[static_cast<std::size_t>((sent - m_covered.from) / m_column)][{reply.outcome, row}];
        if (micros / 1e3 >= point.y())
            point = {seconds(sent), micros / 1e3};
    }
}

QList<QPointF> RequestDots::points(raft::trace::Outcome outcome, const Window& window) const
{
    QList<QPointF> found;
    for (const auto& column : m_columns) {
        for (const auto& [cell, point] : column) {
            if (cell.first == outcome && point.x() >= window.fromSeconds() && point.x() <= window.toSeconds())
                found.append(point);
        }
    }
    return found;
}

std::map<raft::trace::Outcome, double> RequestDots::slowestNear(raft::Time time) const
{
    constexpr int columnsInReach = 3;
    const Window around{time - columnsInReach * m_column, time + columnsInReach * m_column};
    std::map<raft::trace::Outcome, double> slowest;
    for (const auto outcome :
         {raft::trace::Outcome::Ok, raft::trace::Outcome::Refused, raft::trace::Outcome::Unknown}) {
        for (const QPointF& point : points(outcome, around))
            slowest[outcome] = std::max(slowest[outcome], point.y());
    }
    return slowest;
}

} // namespace ui::charts
