// SPDX-License-Identifier: MIT
#include "app/window/runs/lockstep.h"

#include "app/window/document/comparison.h"
#include "raftcore/scenario/keptrun.h"

#include <QMainWindow>

#include <algorithm>
#include <utility>

namespace app {

using raft::cluster::Command;

namespace {

// When the commands that were just submitted took effect. A running clock has gone on since then.
raft::Time timeOfLastAction(const ui::Session& session, const raft::cluster::LabCluster* lab)
{
    session.cluster()->waitForCommands();
    raft::Time at = session.cluster()->clock().now;
    if (lab != nullptr) {
        for (const raft::cluster::Planned& each : lab->schedule())
            at = each.byHand ? each.at : at;
        return at;
    }
    const raft::trace::TraceStore& run = *session.trace();
    run.forEach(session.state().n + 1, run.size(), [&at](const raft::trace::Event& event) {
        at = std::holds_alternative<raft::trace::CommandGiven>(event.body) ? event.t : at;
        return true;
    });
    return at;
}

// Packets and faults are numbered within one run, so the same number means something else in another.
std::optional<Command> forAnotherRun(const Command& given, const raft::trace::ClusterState& state)
{
    if (const auto* heal = std::get_if<raft::cluster::command::Heal>(&given)) {
        for (const raft::trace::ActiveFault& active : state.faults) {
            if (active.id == heal->id)
                return raft::cluster::command::HealSame{active.fault};
        }
        return std::nullopt;
    }
    return raft::scenario::isOfOnePacket(given) ? std::nullopt : std::optional(given);
}

} // namespace

Lockstep::Lockstep(const WindowContext& context, Comparison& comparison)
    : m_context(context)
    , m_comparison(comparison)
    , m_forker(&context.window)
{
    connect(&context.session, &ui::Session::submitted, this, &Lockstep::repeat);
    connect(&context.keeper, &ClusterKeeper::leaving, this, &Lockstep::giveUp);
    connect(&m_forker, &Forker::cancelled, this, &Lockstep::giveUp);
}

void Lockstep::giveUp()
{
    m_forker.giveUp();
    disconnect(m_refusals);
    if (!std::exchange(m_pending, {}).empty())
        m_context.warn(tr("The command reached only the left side."));
}

void Lockstep::repeat(const std::vector<Command>& commands)
{
    if (!m_comparison.sharesCommands()
        || std::all_of(commands.begin(), commands.end(), &raft::cluster::isOfTheClock))
        return;
    const raft::Time at = timeOfLastAction(m_context.session, m_context.keeper.lab().get());
    std::vector<Command> action;
    for (const Command& each : commands) {
        if (raft::cluster::isOfTheClock(each))
            continue;
        if (auto same = forAnotherRun(each, m_context.session.state()))
            action.push_back(std::move(*same));
        else
            m_context.warn(tr("The command reached only the left side, because the right side has different "
                              "packets and faults."));
    }
    if (!action.empty())
        m_pending.emplace_back(at, std::move(action));
    if (m_pending.empty() || m_forker.isBusy())
        return;
    const auto right = m_context.keeper.labOf(m_comparison.other());
    if (right)
        right->waitForCommands(); // Its clock is final after this.
    if (right && right->clock().now <= at)
        deliver(*right);
    else
        forkRight(m_comparison.otherSession().trace()->firstAtOrAfter(at + raft::Duration(1)) - 1, at);
}

void Lockstep::deliver(raft::cluster::LabCluster& lab)
{
    disconnect(m_refusals);
    m_refusals = connect(&lab, &raft::cluster::Cluster::commandRefused, this, [this](const QString& reason) {
        m_context.warn(tr("On the right: %1").arg(reason));
    });
    for (const auto& [at, action] : std::exchange(m_pending, {})) {
        lab.runTo(at);
        lab.submitAction(action);
    }
}

void Lockstep::forkRight(std::uint64_t n, raft::Time at)
{
    const BranchId right = m_comparison.other();
    const ForkPlan plan{m_context.keeper.labOf(right), m_comparison.otherSession().trace(), n, at};
    m_forker.fork(plan, [this, right, at](raft::Result<Forked> forked) {
        if (!forked) {
            m_pending.clear();
            m_context.warn(tr("The command reached only the left side: %1")
                               .arg(QString::fromStdString(forked.error().message)));
        }
        if (!forked || m_comparison.other() != right) {
            giveUp();
            return;
        }
        ClusterKeeper& keeper = m_context.keeper;
        const BranchId id = keeper.addFork(right, std::move(forked->lab), std::move(forked->history),
                                           {m_context.session.rate(), true, at});
        deliver(*keeper.labOf(id));
        m_comparison.compareWith(id);
        keeper.renameBranch(id, keeper.branches().find(right)->name + u'′');
    });
}

} // namespace app
