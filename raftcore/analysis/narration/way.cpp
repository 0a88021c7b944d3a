// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/way.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/steps.h"

#include <algorithm>
#include <map>
#include <set>

namespace ui {

namespace {

using std::chrono::milliseconds;

constexpr int waySlowdown = 50;              // A message of 10 ms then travels for half a second.
constexpr milliseconds longestTravel{1'000}; // between two steps that change something
constexpr milliseconds quietWay{4'000}; // With few such steps, the timers and heartbeats are the subject.
constexpr std::size_t singleSteps = 8;
constexpr milliseconds singleRest{250};
constexpr std::size_t maxToldSteps = 6;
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

// What the next caption rests on, in falling order.
enum class Bearing : std::uint8_t { Decision, Consequence, Circumstance, None };

// A matchIndex that grows needs no words.
Bearing bearingOf(const raft::index::EventClass& kind, const raft::trace::Event& event)
{
    if (const auto* vote = std::get_if<raft::VoteDecided>(&event.body))
        return vote->candidate == event.node ? Bearing::None : Bearing::Decision;
    if (const auto* change = std::get_if<raft::RoleChanged>(&event.body))
        return change->to == raft::Role::Leader || change->from == raft::Role::Leader ? Bearing::Decision
                                                                                      : Bearing::Consequence;
    if (kind.is<raft::ProgressChanged>())
        return kind.label.rules[static_cast<std::size_t>(alight::Line::GoBack)] ? Bearing::Consequence
                                                                                : Bearing::None;
    if (kind.is<raft::LogTruncated, raft::CommitAdvanced, raft::SnapshotNoted>())
        return Bearing::Decision;
    return kind.is<raft::trace::PacketLost>() ? Bearing::Circumstance : Bearing::Consequence;
}

// The first step of a kind.
struct Tellable {
    std::size_t leg = 0;
    Bearing bearing = Bearing::None;
    raft::Term election; // zero if it is not part of one
};

class TellableSteps {
public:
    void add(std::size_t leg, const raft::index::EventClass& input, const raft::index::EventClass& kind,
             const raft::trace::Event& event)
    {
        const auto* vote = std::get_if<raft::VoteDecided>(&event.body);
        const auto* change = std::get_if<raft::RoleChanged>(&event.body);
        const raft::Term election = vote != nullptr                   ? vote->term
            : change != nullptr && change->from != raft::Role::Leader ? change->term
                                                                      : raft::Term();
        m_lastElection = std::max(m_lastElection, election);
        const Bearing bearing = bearingOf(kind, event);
        if (bearing == Bearing::None
            || input.is<raft::trace::CommandGiven>()) // The captions tell the lesson's commands.
            return;
        const raft::Why* reason = reasons::whyOf(event.body);
        const int repeats = m_seen[{input.kind, kind.kind,
                                    reason != nullptr ? reason->index() : std::variant_npos, election}]++;
        if (repeats < (vote != nullptr ? 2 : 1)) // Two votes decide an election among five nodes.
            m_steps.push_back({leg, bearing, election});
    }

    // Of equal steps, those nearest to the caption count. An election that a later one has replaced does not, and lost
    // packets count only if nothing else happens.
    std::set<std::size_t> choose()
    {
        std::erase_if(m_steps, [this](const Tellable& step) {
            return !step.election.isZero() && step.election < m_lastElection;
        });
        std::ranges::sort(m_steps, [](const Tellable& a, const Tellable& b) {
            return std::tie(a.bearing, b.leg) < std::tie(b.bearing, a.leg);
        });
        std::set<std::size_t> legs;
        for (const Tellable& step : m_steps) {
            if (legs.size() < (step.bearing == Bearing::Circumstance ? 1 : maxToldSteps))
                legs.insert(step.leg);
        }
        return legs;
    }

private:
    std::map<std::tuple<std::size_t, std::size_t, std::size_t, raft::Term>, int>
        m_seen; // by input, effect, reason and election
    std::vector<Tellable> m_steps;
    raft::Term m_lastElection;
};

std::vector<WayLeg> legsOfSteps(RunPoint from, RunPoint to, const raft::trace::TraceStore& store,
                                const raft::index::RunIndex& run, bool tellsSteps)
{
    const RunSteps steps(run);
    TellableSteps tellable;
    std::vector<WayLeg> legs;
    for (auto step = steps.after(from.event); step && step->last < to.event; step = steps.after(step->last)) {
        bool isShown = false;
        for (std::uint64_t n = step->first; n <= step->last; ++n) {
            const raft::index::EventClass& kind = run.events().classOf(n);
            isShown = isShown || isWorthSeeing(kind);
            if (raft::trace::Event event; tellsSteps && isWorthSeeing(kind) && store.read(n, event))
                tellable.add(legs.size(), run.events().classOf(step->first), kind, event);
        }
        if (isShown)
            legs.push_back({.to = {step->last, run.events().timeOf(step->last)},
                            .rest = legs.size() < singleSteps ? singleRest : milliseconds()});
    }
    for (const std::size_t leg : tellable.choose()) {
        legs[leg].rest = toldRest;
        legs[leg].isTold = true;
    }
    legs.push_back({.to = to});
    return legs;
}

} // namespace

std::vector<WayLeg> wayBetween(RunPoint from, RunPoint to, const raft::trace::TraceStore& store,
                               const raft::index::RunIndex& run, bool tellsSteps)
{
    const std::vector<WayLeg> legs = legsOfSteps(from, to, store, run, tellsSteps);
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
