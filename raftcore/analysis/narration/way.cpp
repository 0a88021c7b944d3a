// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/way.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/steps.h"

#include <algorithm>
#include <set>

namespace ui {

namespace {

using std::chrono::milliseconds;

constexpr int waySlowdown = 50;              // A message of 10 ms then travels for half a second.
constexpr milliseconds longestTravel{1'000}; // between two steps that change something
constexpr milliseconds quietWay{4'000}; // With few such steps, the timers and heartbeats are the subject.
constexpr std::size_t singleSteps = 8;
constexpr milliseconds singleRest{250};
constexpr std::size_t maxToldSteps = 5;
constexpr milliseconds toldRest{2'200};
constexpr milliseconds restOfWay{6'000};
constexpr milliseconds shortestLeg{30}; // two frames

bool isWorthSeeing(const raft::index::EventClass& event)
{
    const auto category = static_cast<Category>(event.label.category);
    if (event.is<raft::MessageIgnored>()) // Nearly every election has votes that come too late.
        return category != Category::Elections;
    if (event.is<raft::trace::PacketLost>())
        return category != Category::Heartbeats;
    return event.is<raft::RoleChanged, raft::VoteDecided, raft::EntryAppended, raft::LogTruncated,
                    raft::ProgressChanged, raft::CommitAdvanced, raft::SnapshotNoted, raft::trace::Stopped,
                    raft::trace::Requested, raft::trace::Responded>();
}

// The captions tell the lesson's commands, and a matchIndex that grows needs no words.
bool isWorthTelling(const raft::index::EventClass& input, const raft::index::EventClass& event)
{
    return isWorthSeeing(event) && !input.is<raft::trace::CommandGiven>()
        && (!event.is<raft::ProgressChanged>()
            || event.label.rules[static_cast<std::size_t>(alight::Line::GoBack)]);
}

std::size_t reasonNumberOf(std::uint64_t n, const raft::trace::TraceStore& store)
{
    raft::trace::Event event;
    const raft::Why* reason = store.read(n, event) ? reasons::whyOf(event.body) : nullptr;
    return reason != nullptr ? reason->index() : std::variant_npos;
}

std::vector<WayLeg> legsOfSteps(RunPoint from, RunPoint to, const raft::trace::TraceStore& store,
                                const raft::index::RunIndex& run, std::size_t mostTold)
{
    const RunSteps steps(run);
    std::set<std::tuple<std::size_t, std::size_t, std::size_t>>
        seen; // an input with an effect and its reason
    std::vector<WayLeg> legs;
    for (auto step = steps.after(from.event); step && step->last < to.event; step = steps.after(step->last)) {
        const std::size_t known = seen.size();
        bool isShown = false;
        for (std::uint64_t n = step->first; n <= step->last; ++n) {
            const raft::index::EventClass& event = run.events().classOf(n);
            isShown = isShown || isWorthSeeing(event);
            if (const auto& input = run.events().classOf(step->first);
                mostTold > 0 && isWorthTelling(input, event))
                seen.emplace(input.kind, event.kind, reasonNumberOf(n, store));
        }
        const bool isTold = seen.size() > known;
        mostTold -= isTold ? 1 : 0;
        if (isShown) {
            legs.push_back({.to = {step->last, run.events().timeOf(step->last)},
                            .rest = isTold                  ? toldRest
                                : legs.size() < singleSteps ? singleRest
                                                            : milliseconds(),
                            .isTold = isTold});
        }
    }
    legs.push_back({.to = to});
    return legs;
}

} // namespace

std::vector<WayLeg> wayBetween(RunPoint from, RunPoint to, const raft::trace::TraceStore& store,
                               const raft::index::RunIndex& run, bool tellsSteps)
{
    const std::vector<WayLeg> legs = legsOfSteps(from, to, store, run, tellsSteps ? maxToldSteps : 0);
    const raft::Duration longest = std::max<raft::Duration>(longestTravel, quietWay / std::ssize(legs));
    const auto travelOf = [&](std::size_t i) {
        const raft::Duration gap = legs[i].to.time - (i == 0 ? from : legs[i - 1].to).time;
        return std::clamp(gap, raft::Duration(), longest / waySlowdown) * waySlowdown;
    };
    raft::Duration unhurried{};
    for (std::size_t i = singleSteps; i < legs.size(); ++i)
        unhurried += travelOf(i);

    std::vector<WayLeg> way;
    raft::Duration travel{};
    for (std::size_t i = 0; i < legs.size(); ++i) {
        const bool hurries = i >= singleSteps && unhurried > restOfWay;
        travel += hurries ? travelOf(i) * raft::Duration(restOfWay).count() / unhurried.count() : travelOf(i);
        if (travel >= shortestLeg || legs[i].rest > milliseconds() || i + 1 == legs.size())
            way.emplace_back(legs[i]).travel = std::chrono::floor<milliseconds>(std::exchange(travel, {}));
    }
    return way;
}

} // namespace ui
