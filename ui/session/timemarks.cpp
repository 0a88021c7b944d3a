// SPDX-License-Identifier: MIT
#include "ui/session/timemarks.h"

namespace ui {

void TimeMarks::pointAt(std::optional<raft::Time> time)
{
    if (time == m_pointedAt)
        return;
    m_pointedAt = time;
    Q_EMIT changed();
}

void TimeMarks::choose(std::optional<Stretch> stretch, std::optional<std::size_t> row)
{
    if (stretch == m_stretch && row == m_row)
        return;
    m_row = row;
    m_stretch = stretch;
    Q_EMIT changed();
}

} // namespace ui
