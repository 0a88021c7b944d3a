// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "raftcore/consensus/types.h"

#include <optional>
#include <utility>

namespace ui {

// The instant that a person points at, and the stretch of time that was chosen: the same in every view with an axis of time.
// GUI thread.
class TimeMarks : public QObject {
    Q_OBJECT

public:
    using Stretch = std::pair<raft::Time, raft::Time>; // first <= second
    using QObject::QObject;

    const std::optional<raft::Time>& pointedAt() const { return m_pointedAt; }
    const std::optional<Stretch>& stretch() const { return m_stretch; }
    void pointAt(std::optional<raft::Time> time);
    void choose(std::optional<Stretch> stretch, std::optional<std::size_t> row = {});
    const std::optional<std::size_t>& row() const { return m_row; } // of Costs, if the stretch is its period

Q_SIGNALS:
    void changed();

private:
    std::optional<raft::Time> m_pointedAt;
    std::optional<Stretch> m_stretch;
    std::optional<std::size_t> m_row;
};

} // namespace ui
