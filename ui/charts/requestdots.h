// SPDX-License-Identifier: MIT
#pragma once

#include "ui/charts/chartpoints.h"

#include <map>

namespace ui::charts {

// The requests of a run as points. Requests with the same outcome that would fall on the same few pixels share the
// point of the slowest, so a long run costs little to draw, and yet no outlier is left out.
class RequestDots {
public:
    // It reads only the new replies, unless the window has moved far or changed its scale.
    void update(const raft::index::Timeline& timeline, const Window& window);
    // Seconds at the sending, and milliseconds until the reply.
    [[nodiscard]] QList<QPointF> points(raft::trace::Outcome outcome, const Window& window) const;
    // The slowest request of each outcome that was sent at about this time, in milliseconds.
    [[nodiscard]] std::map<raft::trace::Outcome, double> slowestNear(raft::Time time) const;

private:
    Window m_covered;
    raft::Duration m_column{};
    std::size_t m_read = 0;
    std::vector<std::map<std::pair<raft::trace::Outcome, int>, QPointF>> m_columns; // by outcome and row
};

} // namespace ui::charts
