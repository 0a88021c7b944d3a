// SPDX-License-Identifier: MIT
#include "app/window/runs/whatif.h"

#include "app/window/document/clusterkeeper.h"
#include "raftcore/cluster/lab/changedrun.h"
#include "raftcore/scenario/keptrun.h"
#include "raftcore/scenario/runner.h"

#include <algorithm>

namespace app {

namespace command = raft::cluster::command;
using raft::cluster::Planned;

namespace {

// The step of a command that comes after everything else at its instant. JSON holds this number exactly.
constexpr std::uint64_t lastStep = std::uint64_t{1} << 52U;

void change(raft::RaftTuning& tuning, const ui::WhatIf& difference)
{
    if (const auto* timeouts = std::get_if<ui::whatif::Timeouts>(&difference)) {
        tuning.electionTimeoutMin = timeouts->least;
        tuning.electionTimeoutMax = timeouts->most;
    } else if (const auto* heartbeat = std::get_if<ui::whatif::Heartbeat>(&difference)) {
        tuning.heartbeatInterval = heartbeat->interval;
    }
}

// A command that would take the difference back.
bool undoes(const raft::cluster::Command& given, const ui::WhatIf& difference)
{
    if (const auto* rule = std::get_if<ui::whatif::Rule>(&difference)) {
        const auto* set = std::get_if<command::SetRule>(&given);
        return set && set->rule == rule->rule;
    }
    const auto* inflict = std::get_if<command::Inflict>(&given);
    const auto* delay = inflict ? std::get_if<raft::trace::fault::Delay>(&inflict->fault) : nullptr;
    return std::holds_alternative<ui::whatif::Delay>(difference) && delay && delay->from.empty() && delay->to.empty();
}

} // namespace

RunPlan differing(RunPlan plan, const ui::WhatIf& difference, raft::Time until)
{
    if (const auto* rule = std::get_if<ui::whatif::Rule>(&difference)) {
        plan.options.rules.set(rule->rule, rule->on);
        // The question is about today's rules, even in an old run.
        if (rule->rule == raft::Rule::PreVote || rule->rule == raft::Rule::LeaderStickiness)
            plan.options.corrections[raft::OldBehavior::LenientPreVotes] = raft::Corrections::always;
    } else if (const auto* delay = std::get_if<ui::whatif::Delay>(&difference)) {
        plan.options.delay = delay->delay;
        plan.options.jitter = delay->jitter;
    } else {
        change(plan.options, difference);
    }
    std::erase_if(plan.schedule, [&](const Planned& each) { return (each.byHand && each.at > until) || each.refused || undoes(each.command, difference); });
    plan.ofPackets = std::erase_if(plan.schedule, [](const Planned& each) { return raft::scenario::isOfOnePacket(each.command); });
    std::optional<std::pair<raft::Time, std::uint64_t>> before;
    for (Planned& each : plan.schedule) {
        if (auto* tune = std::get_if<command::Tune>(&each.command))
            change(tune->tuning, difference);
        if (!each.step)
            continue;
        // It waits for all that happens at its instant, such as a restart, unless it came together with the previous one.
        const std::pair place(each.at, *each.step);
        each.step = std::exchange(before, place) == place ? std::nullopt : std::optional(lastStep);
    }
    return plan;
}

raft::Result<RunPlan> planOf(const raft::trace::TraceStore& run, raft::Time until, const raft::scenario::Progress& progress)
{
    if (!run.waitUntilLoaded(progress))
        return raft::Error{};
    const auto kept = raft::scenario::keepRun(run);
    if (!kept)
        return kept.error();
    auto played = raft::scenario::run(kept->scenario, std::string(raft::scenario::standard), progress);
    if (!played)
        return played.error();
    RunPlan plan{std::move(played->options), {}};
    plan.schedule = std::move(plan.options.schedule);
    plan.options.schedule.clear();
    std::erase_if(plan.schedule, [until](const Planned& each) { return each.at > until; });
    return plan;
}

Forker::Make withRule(std::shared_ptr<const raft::trace::TraceStore> run, ui::whatif::Rule rule, std::uint64_t last, raft::Time until)
{
    return [run = std::move(run), rule, last, until](const Forker::Progress& progress) {
        const raft::cluster::RunChange change = raft::cluster::changeOfRule(*run, rule.rule, rule.on, last, progress);
        return raft::cluster::runChanged(*run, change, {until, monitors(), progress});
    };
}

Forker::Make madeOf(RunPlan plan, raft::Time until)
{
    return [plan = std::move(plan), until](const Forker::Progress& progress) -> raft::Result<std::unique_ptr<raft::cluster::Lab>> {
        raft::cluster::LabOptions options = plan.options;
        options.schedule = plan.schedule;
        if (const auto sound = raft::cluster::checkLab(options); !sound)
            return sound.error();
        auto lab = std::make_unique<raft::cluster::Lab>(std::move(options), monitors());
        constexpr std::uint64_t stepsAReport = 4'096;
        bool isCancelled = false;
        lab->runUntil(until, [&] {
            const double share = static_cast<double>(lab->now().count()) / static_cast<double>(std::max<std::int64_t>(1, until.count()));
            isCancelled = lab->steps() % stepsAReport == 0 && !progress(share);
            return isCancelled;
        });
        if (isCancelled)
            lab.reset();
        return lab;
    };
}

} // namespace app
