// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/measure.h"

#include "raftcore/analysis/check/safetymonitor.h"
#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/index/phases.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/lab/changedrun.h"
#include "raftcore/trace/history.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// An entry in a snapshot counts as there.
bool hasEntryOf(const Symptom& symptom, const NodeState& node)
{
    return symptom.index <= node.log.baseIndex()
        || (node.log.contains(symptom.index)
            && (symptom.term.isZero() || node.log.termAt(symptom.index) == symptom.term));
}

// A link can be up, and yet so slow that nothing has arrived.
bool hasHeardNothingLately(const ClusterState& state, const NodeState& node)
{
    return node.electionTimer
        && state.t - node.electionTimer->setAt > state.tuningOf(node.id).electionTimeoutMin;
}

bool showsInState(const Symptom& symptom, const ClusterState& state)
{
    using enum Symptom::Kind;
    const raft::index::Judge judge(state);
    const NodeState* leader = leaderInForce(state);
    // Where a term has two leaders, the one that was asked about counts.
    if (const NodeState* peer = state.node(symptom.peer);
        leader != nullptr && leads(peer) && peer->currentTerm == leader->currentTerm)
        leader = peer;
    const NodeState* node = symptom.node.isEmpty() ? leader : state.node(symptom.node);
    if (node == nullptr)
        return true;
    switch (symptom.kind) {
    case NoLeader:
        return !judge.reachesMajority(*node);
    case CannotCommit:
        return !judge.canCommit(*node).isPossible();
    case Uncommitted:
    case Unaware:
        return node->commitIndex < symptom.index || !hasEntryOf(symptom, *node);
    case Lagging:
        return !hasEntryOf(symptom, *node);
    case Unheard:
        return leader == nullptr || leader->id != symptom.peer || node->leader != leader->id
            || isCampaigning(*node) || hasHeardNothingLately(state, *node)
            || !judge.hears(node->id, *leader).counts();
    case TermAhead:
        return leader == nullptr || node->currentTerm > leader->currentTerm;
    case Stale:
        return leads(node)
            && (node != leader || !judge.canCommit(*node).isPossible()
                || !node->configuration.isVoter(node->id));
    case Deposed:
        return node != leader || node->currentTerm != symptom.term;
    case NotRunning:
        return !isRunning(node);
    case Blocked:
        return blockOf(state, node->id, symptom.peer) != nullptr;
    case SlowCommit:
    case Unstable:
    case Unanswered:
    case ChangeUnfinished:
    case Violation:
    case NoCommits:
    case LongPhase:
        break; // Only the events tell.
    }
    return false;
}

Duration waitFor(const Evidence::Test& ends, const Symptom& symptom, const TraceStore& run)
{
    Time end = symptom.until;
    run.forEach(run.firstAtOrAfter(symptom.from), run.size(), [&](const Event& event) {
        end = ends(event) ? event.t : end;
        return end == symptom.until;
    });
    return end - symptom.from;
}

// The median time of a few writes in a row, if no timer takes the leader's office. One would be left to chance.
// Under loss, the median jumps by a whole retry with one lucky write, so a cure must hold for two thirds of the writes.
Duration timeToCommit(cluster::Lab& lab, const Symptom& symptom, bool triesCure)
{
    const cluster::ServerNode* node = lab.core().node(symptom.node);
    const Duration patience = symptom.until - symptom.from;
    (void)lab.give(cluster::command::ElectionsByHand{true});
    (void)lab.give(cluster::command::SetRule{Rule::CheckQuorum, false});
    const auto isInOffice = [&] {
        return node != nullptr && node->replica && node->replica->raft().role() == Role::Leader
            && node->replica->raft().currentTerm() == symptom.term;
    };
    constexpr std::size_t writes = 15;
    std::vector<Duration> times(writes, patience);
    for (std::size_t i = 0; i < writes && isInOffice(); ++i) {
        const Time start = lab.now();
        const Index entry = node->replica->raft().log().lastIndex().next();
        (void)lab.give(cluster::command::AppendCommand{symptom.node, "why", {"set why 1"}, {}, {}});
        lab.runUntil(start + patience,
                     [&] { return isInOffice() && node->replica->raft().commitIndex() >= entry; });
        times[i] = lab.now() - start;
    }
    std::ranges::sort(times);
    return times[triesCure ? 2 * writes / 3 : writes / 2];
}

// The changed run up to `until`, or up to the beginning of the period if there are commands, which are given there.
Result<std::unique_ptr<cluster::Lab>> changedRun(const Symptom& symptom, const TraceStore& run,
                                                 const cluster::RunChange& change,
                                                 const std::vector<std::string>& commands, Time until,
                                                 const std::function<bool(double)>& progress)
{
    auto made = cluster::runChanged(run, change, {commands.empty() ? until : symptom.from, {}, progress});
    if (!made || !*made)
        return made ? Error{} : made.error();
    for (const std::string& json : commands) {
        if (const auto command = cluster::commandFromTrace(json))
            (void)(*made)->give(*command);
    }
    return made;
}

raft::index::Timeline timelineOf(const TraceStore& run)
{
    raft::index::Indexer indexer(run.header());
    indexer.catchUp(run);
    return indexer.index().timeline();
}

Duration timeInPhase(const Symptom& symptom, const raft::index::Timeline& timeline)
{
    Duration total{};
    for (const raft::index::Outage& outage : timeline.outages()) {
        for (const raft::index::Phase& phase : phasesOf(timeline, outage, symptom.until)) {
            if (phase.wait.kind == symptom.phase && phase.until > symptom.from)
                total += phase.until - std::max(phase.from, symptom.from);
        }
    }
    return total;
}

} // namespace

Result<Service> measureService(const Symptom& symptom, const TraceStore& run,
                               const cluster::RunChange& change, const std::vector<std::string>& commands,
                               Duration timeout, const std::function<bool(double)>& progress)
{
    constexpr int timeoutsWatched = 10; // A change that only puts an outage off is no help.
    constexpr int timeoutsForReplies =
        2; // The last writes must not count for the run that happens to be quicker.
    const Time until = std::max(symptom.until, symptom.from + timeoutsWatched * timeout);
    const Time end = until + timeoutsForReplies * timeout;
    const auto made = changedRun(symptom, run, change, commands, end, progress);
    if (!made)
        return made.error();
    (*made)->runUntil(std::max((*made)->now(), end));
    const raft::index::Timeline timeline = timelineOf(*(*made)->trace());
    // Outages are counted from the first election on, so a run without one would look best.
    const auto& leaders = timeline.leadership().reigns();
    const auto writes =
        std::ranges::count_if(timeline.replies(), [until](const raft::index::ReplyMark& reply) {
            return reply.op == ClientOp::Append && reply.outcome == Outcome::Ok
                && reply.at - reply.took <= until;
        });
    return Service{timeInOutages(timeline.outages(), {}, until)
                       + (leaders.empty() ? until : leaders.front().from),
                   static_cast<std::uint64_t>(writes), outageAt(timeline.outages(), until) != nullptr};
}

bool violates(trace::Property property, const trace::TraceStore& run)
{
    check::SafetyMonitor monitor(run.header());
    std::vector<trace::EventBody> found;
    run.forEach(1, run.size(), [&](const trace::Event& event) {
        monitor.observe(event, found);
        return true;
    });
    monitor.conclude(found);
    return std::ranges::any_of(found, [property](const trace::EventBody& body) {
        const auto* violated = std::get_if<trace::Violated>(&body);
        return violated != nullptr && violated->property == property;
    });
}

Duration sampledDuration(const Symptom& symptom, const std::shared_ptr<const TraceStore>& run,
                         ShowsSymptom shows)
{
    constexpr int samples = 100;
    const Duration period = std::max(Duration(1), (symptom.until - symptom.from) / samples);
    History history(run);
    Duration total{};
    for (Time at = symptom.from; at <= symptom.until; at += period)
        total +=
            shows(symptom, history.walkTo(run->firstAtOrAfter(at + Duration(1)) - 1)) ? period : Duration();
    return total;
}

Result<Duration> measure(const Symptom& symptom, const TraceStore& run, const cluster::RunChange& change,
                         const std::vector<std::string>& commands,
                         const std::function<bool(double)>& progress)
{
    using enum Symptom::Kind;
    const auto made = changedRun(symptom, run, change, commands,
                                 symptom.kind == SlowCommit ? symptom.from : symptom.until, progress);
    if (!made)
        return made.error();
    cluster::Lab& lab = **made;
    if (symptom.kind == SlowCommit)
        return timeToCommit(lab, symptom, !change.without.empty() || !commands.empty());
    lab.runUntil(std::max(lab.now(), symptom.until));

    if (symptom.kind == NoCommits)
        return timeInOutages(timelineOf(*lab.trace()).outages(), symptom.from, symptom.until);
    if (symptom.kind == LongPhase)
        return timeInPhase(symptom, timelineOf(*lab.trace()));
    Event about;
    (void)run.read(symptom.event, about);
    if (symptom.kind == Violation)
        return Duration(violates(std::get<Violated>(about.body).property, *lab.trace()) ? 1 : 0);
    if (symptom.kind == Unstable) {
        History history(lab.trace());
        const Term before = history.stateAt(symptom.from).highestTerm;
        return Duration(history.stateAt(symptom.until).highestTerm.value() - before.value());
    }
    const auto isAccepted = [&about](const Event& event) {
        const auto& request = std::get<Requested>(about.body);
        const auto* reply = std::get_if<Responded>(&event.body);
        return reply != nullptr && reply->client == request.client && reply->serial == request.serial
            && reply->outcome == Outcome::Ok;
    };
    const auto isChanged = [](const Event& event) {
        const auto* step = std::get_if<MembersChanging>(&event.body);
        return step != nullptr && step->what == MembersChanging::What::Done;
    };
    if (symptom.kind == Unanswered)
        return waitFor(isAccepted, symptom, *lab.trace());
    if (symptom.kind == ChangeUnfinished)
        return waitFor(isChanged, symptom, *lab.trace());
    return sampledDuration(symptom, lab.trace(), showsInState);
}

} // namespace ui::why
