// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"
#include "app/window/document/forker.h"
#include "ui/branches/branchtree.h"

namespace app {

class Comparison;

// Repeats the user's commands on the right side of a comparison, at the same cluster time. If that side is already
// past that time, or is not a Lab, it is forked first, so that no branch loses its history.
class Lockstep : public QObject {
    Q_OBJECT

public:
    using BranchId = ui::branches::BranchId;

    Lockstep(const WindowContext& context, Comparison& comparison);

private:
    void repeat(const std::vector<raft::cluster::Command>& commands);
    void forkRight(std::uint64_t n, raft::Time at);
    void deliver(raft::cluster::LabCluster& lab);
    void giveUp();

    const WindowContext& m_context;
    Comparison& m_comparison;
    Forker m_forker;
    std::vector<std::pair<raft::Time, std::vector<raft::cluster::Command>>> m_pending; // actions
    QMetaObject::Connection m_refusals;
};

} // namespace app
