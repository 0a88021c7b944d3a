// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/questions.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/report.h"
#include "raftcore/trace/leadership.h"
#include "raftcore/analysis/why/answers.h"
#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/commitstatus.h"
#include "raftcore/analysis/why/entries.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/memberchange.h"
#include "raftcore/analysis/why/periods.h"
#include "raftcore/analysis/why/programruns.h"
#include "raftcore/analysis/why/replication.h"
#include "raftcore/analysis/why/requests.h"
#include "raftcore/analysis/why/unseating.h"

#include <algorithm>
#include <set>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

Question make(Ask ask, Subject about, Text words)
{
    return {ask, std::move(about), {}, std::move(words)};
}

Text commitWords(const ClusterState& state, const NodeState& node, Index index)
{
    // Entries that were on disk when the run began may have been committed before it.
    if (state.highestCommit.isZero() && node.log.termAt(index) != node.currentTerm)
        return Tr::tr("Why is %1's commit index still 0?").arg(text::of(node.id));
    // The entry that was committed there may survive in snapshots only.
    if (index > committedIn(state, node) && state.leader() && index <= state.leader()->log.baseIndex())
        return Tr::tr("Why doesn't %1 know that index %2 is committed?").arg(text::of(node.id), text::of(index));
    return index <= committedIn(state, node) ? Tr::tr("Why doesn't %1 know that entry %2 is committed?").arg(text::of(node.id), text::of(index))
                                             : Tr::tr("Why is entry %1 not committed yet?").arg(text::of(index));
}

Question aboutCommit(const ClusterState& state, const NodeState& leader)
{
    return make(Ask::CommitsNothing, NodeRef{leader.id}, commitWords(state, leader, awaitedBy(state, leader)));
}

// An old leader may still wear its crown.
Question aboutNoLeader(const ClusterState& state, bool isLog)
{
    if (isLog)
        return make(Ask::NoLeader, {}, Tr::tr("Who is the leader?"));
    return make(Ask::NoLeader, {}, state.leader() ? Tr::tr("Why is there no new leader?") : Tr::tr("Why is there no leader?"));
}

Question aboutBehind(const NodeState& node, const NodeState& leader)
{
    return make(Ask::Behind, NodeRef{node.id}, Tr::tr("Why is %1 behind %2?").arg(text::of(node.id), text::of(leader.id)));
}

Question aboutWaiting(const PendingRequest& request)
{
    return make(Ask::Request, EventRef{request.event}, Tr::tr("Why is the request at %1 still waiting?").arg(text::of(request.node)));
}

Question aboutMemberChange(const NodeState& leader)
{
    return make(Ask::MemberChange, NodeRef{leader.id}, hasChangeFailed(leader) ? Tr::tr("Why did the membership change fail?") : Tr::tr("Why is the membership change not finished?"));
}

// The first violation of a safety property, however long ago it was. It is recorded soon after the last event that it cites.
std::optional<std::uint64_t> firstViolation(const ClusterState& state, const TraceStore& store)
{
    constexpr std::uint64_t soon = 2'000; // events
    const auto first = std::ranges::find_if(state.violations, [](const Violated& each) { return each.property != Property::Liveness; });
    if (first == state.violations.end() || first->events.empty())
        return std::nullopt;
    std::optional<std::uint64_t> found;
    store.forEach(first->events.back(), std::min(state.n, first->events.back() + soon), [&](const trace::Event& event) {
        if (const auto* violated = std::get_if<Violated>(&event.body); violated && *violated == *first)
            found = event.n;
        return !found;
    });
    return found;
}

// The first of the latest violations, since the others usually follow from it. A run that went on for long has other
// questions.
std::optional<std::uint64_t> lateViolation(const ClusterState& state, const TraceStore& store)
{
    constexpr std::uint64_t far = 2'000, farthest = 50'000; // events
    std::optional<std::uint64_t> first;
    trace::Event event;
    for (std::uint64_t n = state.n, left = state.violationCount; left > 0 && n > 0 && first.value_or(state.n) - n < far && state.n - n < farthest; --n) {
        if (store.read(n, event) && std::holds_alternative<Violated>(event.body)) {
            first = n;
            --left;
        }
    }
    return first;
}

bool isOldLeader(const ClusterState& state, const NodeState& node)
{
    return node.up && node.role == Role::Leader && node.currentTerm < state.leader()->currentTerm;
}

Question aboutOldLeader(const ClusterState& state, const NodeState& old)
{
    const auto leaders = std::ranges::count_if(state.nodes, [](const NodeState& node) { return node.up && node.role == Role::Leader; });
    return make(Ask::TwoLeaders, NodeRef{old.id},
                leaders == 2 ? Tr::tr("Why are there two leaders?") : Tr::tr("Why are there %1 leaders?", "three or more").arg(text::of(static_cast<std::uint64_t>(leaders))));
}

std::optional<Question> aboutTwoLeaders(const ClusterState& state)
{
    const auto old = std::ranges::find_if(state.nodes, [&](const NodeState& node) { return isOldLeader(state, node); });
    return old == state.nodes.end() ? std::nullopt : std::optional(aboutOldLeader(state, *old));
}

Question aboutFault(const raft::index::Timeline& timeline, const raft::index::FaultSpan& fault)
{
    const raft::index::Action& action = timeline.actions().all()[fault.action];
    const bool repeats = fault.repeat && fault.repeat->every > Duration();
    Faults named = action.faults;
    if (fault.mayMatterAt(UINT64_MAX - 1) && named.size() > 1)
        std::erase_if(named, [](const Fault& each) { return std::holds_alternative<trace::fault::Skew>(each); });
    const Text names = repeats ? repeatedFaultName(named, action.from)
                               : faultNames(withDataCenters(named, *action.dataCenters));
    return make(Ask::Fault, FaultRef{repeats ? fault.repeat->id : fault.id}, Tr::tr("How does %1 affect the cluster?", "a fault, as after “without”").arg(names));
}

// One question for each of the newest actions whose faults are active.
void askOfFaults(const Evidence& evidence, std::vector<Question>& list)
{
    constexpr std::size_t mostActions = 3;
    std::set<std::size_t> asked;
    std::vector<Question> idle; // A fault that cannot have done anything is no news.
    for (auto active = evidence.state.faults.rbegin(); active != evidence.state.faults.rend() && asked.size() < mostActions; ++active) {
        const raft::index::FaultSpan* span = evidence.run.timeline().fault(active->id, evidence.state.n);
        if (span != nullptr && !span->mayMatterAt(evidence.state.n) && idle.size() < mostActions)
            idle.push_back(aboutFault(evidence.run.timeline(), *span));
        else if (span != nullptr && asked.insert(span->action).second)
            list.push_back(aboutFault(evidence.run.timeline(), *span));
    }
    list.append_range(idle);
}

// A whole recording in which no request failed and no outage came is about its only fault, or else its worst period.
std::optional<Question> aboutMildRun(const Evidence& evidence)
{
    const raft::index::Timeline& timeline = evidence.run.timeline();
    if (!evidence.isOfWholeRun || !timeline.outages().empty() || timeline.faults().empty())
        return std::nullopt;
    std::vector<const raft::index::FaultSpan*> acting;
    for (const raft::index::FaultSpan& span : timeline.faults()) {
        if (span.mayMatterAt(evidence.state.n))
            acting.push_back(&span);
    }
    if (acting.empty())
        return aboutFault(timeline, timeline.faults().back());
    if (std::ranges::all_of(acting, [&](const auto* span) { return span->action == acting.front()->action; }))
        return aboutFault(timeline, *acting.back());
    return aboutPeriod(worstPeriod(evidence).value_or(Span{acting.front()->from, evidence.playhead}));
}

Question aboutLag(const raft::index::Lag& lag, const ClusterState& state, const NodeState& leader)
{
    return lag.isOfDisk ? make(Ask::Behind, NodeRef{lag.node}, Tr::tr("Why is the disk of %1 behind?").arg(text::of(lag.node)))
                        : aboutBehind(*state.node(lag.node), leader);
}

// An outage at either end counts whole, so that the answer has one length for it.
Span spanOf(const raft::index::Timeline& timeline, Time from, Time until, Time now)
{
    const auto* first = outageAt(timeline.outages(), from);
    const auto* last = outageAt(timeline.outages(), until);
    return {first ? first->from : from, last ? std::min(last->until.value_or(now), now) : until};
}

// Requests that hang now go to the position `first`. A follower that is far behind goes to `front`, and in a whole
// recording, so do requests that failed for longer than any outage lasted.
void askOfClients(const Evidence& evidence, const NodeState& leader, std::ptrdiff_t first, std::ptrdiff_t front, std::vector<Question>& list)
{
    const raft::index::Timeline& timeline = evidence.run.timeline();
    const PendingRequest* waiting = overdueRequest(evidence.state, true);
    raft::index::CostLedger fresh;
    const auto streaks = waiting || evidence.isOfWholeRun
        ? (evidence.memory ? evidence.memory->ledger : fresh).badStreaksAt(timeline, evidence.state.n, evidence.playhead, evidence.deadline)
        : std::vector<raft::index::BadStreak>();
    const auto worst = std::ranges::max_element(streaks, {}, &raft::index::BadStreak::requests);
    const auto* outage = longestOutage(timeline.outages(), {}, evidence.playhead);
    if (evidence.isOfWholeRun && worst != streaks.end() && (!outage || worst->until - worst->from > outage->length(evidence.playhead)))
        list.insert(list.begin() + front, {Ask::Period, {}, spanOf(timeline, worst->from, worst->until, evidence.playhead), Tr::tr("Why were requests not served in time?")});
    if (const auto lags = lagsAt(timeline, evidence.playhead); !lags.empty() && evidence.state.node(lags.front().node))
        list.insert(list.begin() + front, aboutLag(lags.front(), evidence.state, leader));
    const bool hangs = waiting && evidence.playhead - waiting->askedAt > evidence.state.tuning.electionTimeoutMax;
    if (hangs && !streaks.empty() && streaks.back().until > waiting->askedAt && !outageAt(timeline.outages(), evidence.playhead))
        list.insert(list.begin() + first, {Ask::Period, {}, spanOf(timeline, streaks.back().from, evidence.playhead, evidence.playhead), Tr::tr("Why do requests get no answer?")});
}

// What stands still or crawls although there is a leader.
void askOfProgress(const ClusterState& state, const NodeState& leader, bool isOurs, std::vector<Question>& list)
{
    const bool canCommit = raft::index::canCommit(state, leader);
    if (isOurs && (!canCommit || isTransferring(leader)))
        list.push_back(aboutCommitting(state));
    if (isOurs && isChangeBlocked(state, leader))
        list.push_back(aboutMemberChange(leader));
    constexpr std::uint64_t longWayBack = 3; // entries; fewer take only a moment
    for (const NodeState& node : state.nodes) {
        if (isOurs && entriesToGoBack(state, leader, node) >= longWayBack)
            list.push_back(aboutBehind(node, leader));
    }
    // A request at the leader waits for its entry, which has its own question.
    if (const PendingRequest* waiting = isOurs ? overdueRequest(state, false) : nullptr; waiting && waiting->node != leader.id)
        list.push_back(aboutWaiting(*waiting));
    if (leader.log.lastIndex() > leader.commitIndex && !isStreamFlowing(state, leader))
        list.push_back(aboutCommit(state, leader));
    if (const PendingRequest* waiting = isOurs ? overdueRequest(state, false) : nullptr)
        list.push_back(aboutWaiting(*waiting));
    const bool hasJustFailed = hasChangeFailed(leader) && (state.faults.empty() || leader.change->at > state.faults.back().since);
    if (isOurs && (isChangeOverdue(state, leader) || hasJustFailed))
        list.push_back(aboutMemberChange(leader));
}

Question aboutViolation(std::uint64_t n)
{
    return make(Ask::Event, EventRef{n}, Tr::tr("Why was a property violated?"));
}

Question aboutOutage(const raft::index::Outage& outage)
{
    return {Ask::Span, {}, {outage.from, *outage.until}, Tr::tr("Why was nothing committed from %1 to %2?").arg(text::clock(outage.from), text::clock(*outage.until))};
}

// The longest outage that is over leads for a whole recording. Otherwise a stall leads until the next fault or leader,
// because no other question tells of it.
void askOfOutages(const Evidence& evidence, const NodeState& leader, std::ptrdiff_t front, std::vector<Question>& list)
{
    const raft::index::Outages& all = evidence.run.timeline().outages();
    const auto unfinished = std::ranges::find_if(all, [&](const auto& each) { return !each.until || each.ended > evidence.state.n; });
    if (unfinished == all.begin())
        return;
    const raft::index::Outage& latest = *std::prev(unfinished);
    const bool isWell = outageAt(all, evidence.playhead) == nullptr;
    if (isWell && leader.roleSince < latest.from && evidence.last(evidence.all<FaultBegan>()) < latest.ended)
        list.insert(list.begin() + front, aboutOutage(latest));
    list.insert(isWell && evidence.isOfWholeRun ? list.begin() + front : list.end(), aboutOutage(*longestOutage(all, {}, *latest.until)));
}

// Of the cluster, behind the questions about what is selected.
void askOfCluster(const Evidence& evidence, std::vector<Question>& list)
{
    const ClusterState& state = evidence.state;
    const TraceStore& store = evidence.store;
    if (state.nodes.empty())
        return;
    const auto late = lateViolation(state, store);
    if (late)
        list.push_back(aboutViolation(*late));
    const NodeState* leader = leaderInForce(state);
    const bool isOurs = store.header().knows(Known::Rules);
    if (isOurs && !repeatedStepDowns(evidence).empty())
        list.push_back(make(Ask::Unstable, {}, Tr::tr("Why does the leader keep changing?")));
    if (!leader) {
        list.push_back(aboutNoLeader(state, store.header().isOfLog()));
        return;
    }
    if (const ClientRequestView* read = isOurs ? recentStaleRead(evidence) : nullptr)
        list.push_back(make(Ask::Request, EventRef{read->event}, Tr::tr("Why did the read at %1 return an old value?").arg(text::of(read->node))));
    const auto beforeTwoLeaders = static_cast<std::ptrdiff_t>(list.size());
    if (const auto two = isOurs ? aboutTwoLeaders(state) : std::nullopt)
        list.push_back(*two);
    if (isOurs && !leader->configuration.isMember(leader->id) && leader->configurationIndex <= leader->commitIndex)
        list.push_back(make(Ask::NoVote, NodeRef{leader->id}, Tr::tr("Why is %1 still the leader?").arg(text::of(leader->id))));
    askOfProgress(state, *leader, isOurs, list);
    // An old violation remains the most surprising thing until another fault is injected.
    const auto followsFaults = [&](const Violated& each) { return state.faults.empty() || (!each.events.empty() && each.events.back() > state.faults.back().event); };
    if (const auto old = late ? std::nullopt : firstViolation(state, store); old && std::ranges::any_of(state.violations, followsFaults))
        list.push_back(aboutViolation(*old));
    // A leader that was just elected or is in trouble is the news. Otherwise the newest fault is.
    const auto newest = std::find_if(state.faults.rbegin(), state.faults.rend(), [&](const ActiveFault& each) {
        const raft::index::FaultSpan* span = evidence.run.timeline().fault(each.id, state.n);
        return span != nullptr && span->mayMatterAt(state.n);
    });
    const bool isNews = !raft::index::canCommit(state, *leader) || state.faults.empty()
        || (leader->roleSince > (newest != state.faults.rend() ? *newest : state.faults.back()).since && state.t - leader->roleSince <= 10 * state.tuning.electionTimeoutMax);
    const auto at = static_cast<std::ptrdiff_t>(list.size());
    if (isOurs)
        askOfFaults(evidence, list);
    list.insert(isNews ? list.begin() + at : list.end(), make(Ask::Leads, NodeRef{leader->id}, Tr::tr("Why is %1 the leader?").arg(text::of(leader->id))));
    if (isOurs && !state.dataCenters.isEmpty() && raft::index::canCommit(state, *leader))
        list.insert(state.faults.empty() ? list.begin() + at : list.end(), make(Ask::RoundTrip, NodeRef{leader->id}, Tr::tr("Which round trip does a commit wait for?")));
    askOfOutages(evidence, *leader, at, list);
    if (const auto mild = isOurs ? aboutMildRun(evidence) : std::nullopt)
        list.insert(list.begin() + at, *mild);
    if (isOurs)
        askOfClients(evidence, *leader, beforeTwoLeaders, at, list);
    if (isStreamFlowing(state, *leader))
        list.push_back(aboutCommit(state, *leader));
}

Question aboutFailedElection(const trace::Event& candidacy, Term term)
{
    return make(Ask::FailedElection, EventRef{candidacy.n}, Tr::tr("Why did %1 not win term %2?").arg(text::of(candidacy.node), text::of(term)));
}

// How the last leader lost its office, and the last election that failed between it and its successor.
void askOfEarlierTerms(const Evidence& evidence, std::vector<Question>& list)
{
    const NodeState* leader = leaderInForce(evidence.state);
    const auto* present = leader ? lastLeadership(evidence, evidence.state.n, leader->id) : nullptr;
    const auto* previous = lastLeadership(evidence, present ? present->elected - 1 : evidence.state.n);
    if (previous && (!present || previous->term < present->term))
        list.push_back(make(Ask::LostOffice, EventRef{previous->elected}, Tr::tr("Why did %1 not stay the leader of term %2?").arg(text::of(previous->leader), text::of(previous->term))));
    if (!present || present->term <= (previous ? previous->term : Term()).next())
        return;
    const Term failed(present->term.value() - 1);
    const raft::index::Timeline& timeline = evidence.run.timeline();
    const auto isOfIt = [&](const trace::Event& event) { return timeline.termAfter(*timeline.find(event.node), event.n) == failed; };
    if (const std::uint64_t n = evidence.last(evidence.all(raft::index::Milestone::Election), {}, isOfIt, present->elected); n != 0)
        list.push_back(aboutFailedElection(*evidence.event(n), failed));
}

void askOfNode(const NodeState& node, const Evidence& evidence, std::vector<Question>& list)
{
    const ClusterState& state = evidence.state;
    const Header& header = evidence.store.header();
    const NodeRef ref{node.id};
    const Text who = text::of(node.id);
    const NodeState* leader = leaderInForce(state);
    const Configuration* members = state.members();
    if (!node.up)
        list.push_back(make(Ask::Down, ref, Tr::tr("Why is %1 down?").arg(who)));
    else if (node.paused)
        list.push_back(make(Ask::Paused, ref, Tr::tr("Why is %1 paused?").arg(who)));
    else if (!hearsLeader(state, node) && (!leader || header.knows(Known::Messages))) // A log may not say whom a node follows.
        list.push_back(leader ? make(Ask::NoLeaderHere, ref, Tr::tr("Why is %1 not hearing from the leader?").arg(who)) : aboutNoLeader(state, header.isOfLog()));
    else if (leader && header.knows(Known::Rules) && node.role != Role::Leader && node.leader == leader->id && !raft::index::Judge(state).hears(node.id, *leader).counts())
        list.push_back(make(Ask::NoLeaderHere, ref, Tr::tr("How does %1 keep up without heartbeats?").arg(who)));
    const bool isOurs = header.knows(Known::Rules);
    if (isOurs && isRunning(&node) && std::ranges::any_of(state.faults, [&](const ActiveFault& fault) { return isWarning(fault, node.id); }))
        list.push_back(make(Ask::Warning, ref, Tr::tr("Why does %1 have a warning sign?").arg(who)));
    const PendingRequest* waiting = isOurs ? overdueRequest(state, false, node.id) : nullptr;
    if (waiting && node.role != Role::Leader)
        list.push_back(aboutWaiting(*waiting));
    if (node.up && node.role == Role::Leader) {
        if (isOurs && &node == leader && isChangeBlocked(state, node))
            list.push_back(aboutMemberChange(node));
        if (node.log.lastIndex() > node.commitIndex)
            list.push_back(aboutCommit(state, node));
        if (isOurs && isOldLeader(state, node))
            list.push_back(aboutOldLeader(state, node));
        list.push_back(make(Ask::Leads, ref, Tr::tr("Why is %1 the leader?").arg(who)));
    } else if (leader && leader->id != node.id && (node.log.lastIndex() < leader->log.lastIndex() || node.commitIndex < leader->commitIndex)) {
        list.push_back(aboutBehind(node, *leader));
    }
    if ((members && !members->isVoter(node.id)) || node.hasLostDisk())
        list.push_back(make(Ask::NoVote, ref, Tr::tr("Why can't %1 vote?").arg(who)));
    const bool hasLost = isOurs && node.role == Role::Follower && node.votedFor == node.id && leader && leader->currentTerm == node.currentTerm;
    if (const auto candidacy = hasLost ? evidence.event(evidence.last(evidence.all(raft::index::Milestone::Election, node.id))) : std::nullopt)
        list.push_back(aboutFailedElection(*candidacy, node.currentTerm));
    if (node.up && !node.currentTerm.isZero())
        list.push_back(make(Ask::Term, ref, Tr::tr("Why is %1 in term %2?").arg(who, text::of(node.currentTerm))));
}

void askOfEntry(const EntryRef& ref, const ClusterState& state, bool knowsLogs, std::vector<Question>& list)
{
    const NodeState* node = state.node(ref.node);
    if (!node || ref.index.isZero())
        return;
    const Text entry = text::of(ref.index), who = text::of(ref.node);
    if (ref.index <= node->log.baseIndex()) {
        list.push_back(make(Ask::Compacted, ref, Tr::tr("Why is entry %1 no longer in %2's log?").arg(entry, who)));
    } else if (!node->log.contains(ref.index)) {
        list.push_back(make(Ask::Missing, ref, (knowsLogs ? Tr::tr("Why is %1 missing entry %2?") : Tr::tr("Does %1 have entry %2?")).arg(who, entry)));
        list.push_back(make(Ask::Removed, ref, Tr::tr("Was entry %1 removed from %2's log?").arg(entry, who)));
    } else if (ref.index > node->commitIndex) {
        list.push_back(make(Ask::NotCommitted, ref, commitWords(state, *node, ref.index)));
    } else {
        list.push_back(make(Ask::Committed, ref, Tr::tr("Why is entry %1 committed?").arg(entry)));
        if (ref.index > node->lastApplied)
            list.push_back(make(Ask::NotApplied, ref, Tr::tr("Why is entry %1 not applied?").arg(entry)));
    }
    if (node->log.contains(ref.index))
        list.push_back(make(Ask::Fate, ref, position::questionOfFate({node->log.at(ref.index)->term.value(), ref.index.value()})));
}

Text wordsOf(const trace::Event& event)
{
    return visitSealed(Overloaded{
                          [&](const VoteDecided& e) {
                              if (e.candidate == event.node)
                                  return (e.pre ? Tr::tr("Why did %1 request pre-votes?") : Tr::tr("Why did %1 start an election?")).arg(text::of(event.node));
                              if (e.pre)
                                  return (e.granted ? Tr::tr("Why did %1 grant %2 a pre-vote?") : Tr::tr("Why did %1 deny %2 a pre-vote?")).arg(text::of(event.node), text::of(e.candidate));
                              return e.granted ? Tr::tr("Why did %1 vote for %2?").arg(text::of(event.node), text::of(e.candidate)) : Tr::tr("Why did %1 deny %2 its vote?").arg(text::of(event.node), text::of(e.candidate));
                          },
                          [&](const PacketLost&) { return Tr::tr("Why was this packet lost?"); },
                          [&](const TermChanged& e) { return Tr::tr("Why did %1 enter term %2?").arg(text::of(event.node), text::of(e.to)); },
                          [&](const RoleChanged& e) { return Tr::tr("Why did %1's role change to %2?", "node, role").arg(text::of(event.node), Narrator::role(e.to)); },
                          [&](const CommitAdvanced& e) { return Tr::tr("Why did %1 commit up to index %2?").arg(text::of(event.node), text::of(e.to)); },
                          [&](const LogTruncated& e) { return Tr::tr("Why did %1 truncate its log from index %2?").arg(text::of(event.node), text::of(e.from)); },
                          [&](const MessageIgnored& e) { return Tr::tr("Why didn't %1 accept the message from %2?").arg(text::of(event.node), text::of(e.from)); },
                          [&](const Stopped&) { return Tr::tr("Why did %1 stop?").arg(text::of(event.node)); },
                          [&](const Violated&) { return Tr::tr("How could this happen?"); },
                          [&](const auto&) { return Tr::tr("Why did this happen?"); },
                      },
                      event.body);
}

// Once time has passed since a node began a campaign that it has not won, that is the first question.
void askOfCandidacy(const trace::Event& event, const Evidence& evidence, std::vector<Question>& list)
{
    const auto* role = std::get_if<RoleChanged>(&event.body);
    const auto* vote = std::get_if<VoteDecided>(&event.body);
    const bool begins = role ? role->to == Role::Candidate || role->to == Role::PreCandidate : vote && vote->candidate == event.node;
    if (!begins || event.t == evidence.state.t || !evidence.store.header().knows(Known::Rules))
        return;
    const auto campaign = lastCampaign(evidence, event.node, evidence.all<VoteDecided>(event.node).after(event.n - 1));
    if (!campaign)
        return;
    if (const auto end = evidence.event(campaign->ended)) {
        const auto* next = std::get_if<RoleChanged>(&end->body);
        const auto* term = std::get_if<TermChanged>(&end->body);
        if ((next && next->to == Role::Leader) || (term && std::holds_alternative<raft::why::PreVoteWon>(term->why)))
            return;
    }
    Question question = aboutFailedElection(event, campaign->term);
    if (campaign->pre)
        question.words = Tr::tr("Why has %1 not won its pre-vote?").arg(text::of(event.node));
    else if (campaign->ended == 0)
        question.words = Tr::tr("Why has %1 not won term %2?").arg(text::of(event.node), text::of(campaign->term));
    list.push_back(question);
}

void askOfEvent(const EventRef& ref, const Evidence& evidence, std::vector<Question>& list)
{
    const ClusterState& state = evidence.state;
    const TraceStore& store = evidence.store;
    trace::Event event;
    if (ref.n == 0 || ref.n > state.n || !store.read(ref.n, event))
        return;
    if (std::holds_alternative<Requested>(event.body))
        list.push_back(make(Ask::Request, ref, Tr::tr("What happened to this request?")));
    askOfCandidacy(event, evidence, list);
    list.push_back(make(Ask::Event, ref, wordsOf(event)));
    const auto packet = visitSealed(Overloaded{
                                       [](const PacketSent& e) { return std::optional(e.id); },
                                       [](const PacketDelivered& e) { return std::optional(e.id); },
                                       [](const PacketLost& e) { return std::optional(e.id); },
                                       [](const auto&) { return std::optional<PacketId>(); },
                                   },
                                   event.body);
    if (packet)
        list.push_back(make(Ask::Packet, PacketRef{*packet}, Tr::tr("What happened to this packet?")));
    if (const auto* cut = std::get_if<LogTruncated>(&event.body))
        list.push_back(make(Ask::Removed, EntryRef{event.node, cut->from}, Tr::tr("Was entry %1 removed from %2's log?").arg(text::of(cut->from), text::of(event.node))));
    if (!event.node.isEmpty()) {
        if (const NodeState* node = state.node(event.node))
            askOfNode(*node, evidence, list);
    }
}

bool isListed(const std::vector<Question>& list, const Question& question)
{
    return std::any_of(list.begin(), list.end(), [&](const Question& other) { return other.isSame(question) || other.words == question.words; });
}

} // namespace

std::vector<Question> questionsFor(const Subject& subject, const Evidence& evidence)
{
    const ClusterState& state = evidence.state;
    const TraceStore& store = evidence.store;
    std::vector<Question> list;
    const auto ofNode = [&](const NodeId& id) {
        if (const NodeState* node = state.node(id))
            askOfNode(*node, evidence, list);
    };
    std::visit(Overloaded{
                   [](const std::monostate&) {},
                   [&](const NodeRef& ref) { ofNode(ref.node); },
                   [&](const EntryRef& ref) {
                       askOfEntry(ref, state, store.header().knows(Known::Logs), list);
                       ofNode(ref.node);
                   },
                   [&](const PacketRef& ref) { list.push_back(make(Ask::Packet, ref, Tr::tr("What happened to this packet?"))); },
                   [&](const LinkRef& ref) {
                       list.push_back(make(Ask::Link, ref, blockOf(state, ref.from, ref.to) ? Tr::tr("Why can't %1 reach %2?").arg(text::of(ref.from), text::of(ref.to))
                                                                                            : Tr::tr("Can %1 reach %2?").arg(text::of(ref.from), text::of(ref.to))));
                   },
                   [&](const EventRef& ref) { askOfEvent(ref, evidence, list); },
                   [&](const FaultRef& ref) {
                       if (const raft::index::FaultSpan* span = evidence.run.timeline().fault(ref.fault, state.n))
                           list.push_back(store.header().knows(Known::Rules) ? aboutFault(evidence.run.timeline(), *span) : make(Ask::Event, EventRef{span->began}, Tr::tr("Why did this happen?")));
                   },
               },
               subject);
    std::vector<Question> general;
    askOfCluster(evidence, general);
    if (store.header().knows(Known::Rules))
        askOfEarlierTerms(evidence, general);
    if (isDiagnosable(store.header()) && state.n > 0) {
        const bool isPressing = state.violationCount > 0 || hasFailedBy(state.n, store);
        general.insert(isPressing ? general.begin() : general.end(), aboutFailure(state, store));
    }
    for (Question& question : general) {
        if (!isListed(list, question))
            list.push_back(std::move(question));
    }
    for (const bool isOfStream : {false, true}) {
        const PendingRequest* waiting = store.header().knows(Known::Rules) ? overdueRequest(state, isOfStream) : nullptr;
        if (waiting && !isListed(list, aboutWaiting(*waiting)))
            list.push_back(aboutWaiting(*waiting));
    }
    if (state.n > 0 && !state.nodes.empty() && store.header().knows(Known::Logs) && !rules::ofAnyNode(state).hasChanges())
        list.push_back(make(Ask::Winners, {}, position::questionOfElection()));
    constexpr Time lately{1'000'000};
    if (state.t > Time())
        list.push_back(aboutSpan({std::max(Time(), state.t - lately), state.t}));
    return list;
}

Question aboutCommitting(const ClusterState& state, bool isLog)
{
    const NodeState* leader = leaderInForce(state);
    if (!leader)
        return aboutNoLeader(state, isLog);
    const NodeRef ref{leader->id};
    const bool canCommit = raft::index::canCommit(state, *leader);
    if (canCommit && isTransferring(*leader))
        return make(Ask::CannotCommit, ref, Tr::tr("Why does %1 take no writes?").arg(text::of(leader->id)));
    if (canCommit) { // No fault rules out a commit, and yet none may be happening.
        const bool hasWork = leader->log.lastIndex() > committedIn(state, *leader) && !isStreamFlowing(state, *leader);
        const PendingRequest* stalled = stalledWrite(state, *leader);
        if (const auto two = stalled ? std::nullopt : aboutTwoLeaders(state))
            return *two;
        if (hasWork)
            return aboutCommit(state, *leader);
        return stalled ? aboutWaiting(*stalled) : make(Ask::Leads, ref, Tr::tr("Why is %1 the leader?").arg(text::of(leader->id)));
    }
    // Which entry of a stream happens to wait is chance, and so would be its causes.
    return leader->log.lastIndex() > leader->commitIndex && !overdueRequest(state, true) ? aboutCommit(state, *leader) : make(Ask::CannotCommit, ref, Tr::tr("Why can't %1 commit?").arg(text::of(leader->id)));
}

Question aboutSpan(const Span& span)
{
    return {Ask::Span, {}, span, Tr::tr("What happened from %1 to %2?").arg(text::clock(span.from), text::clock(span.to))};
}

Question aboutPeriod(const Span& span)
{
    return {Ask::Period, {}, span, Tr::tr("What did the clients see from %1 to %2, and why?").arg(text::clock(span.from), text::clock(span.to))};
}

Answer answerTo(const Question& question, const Evidence& evidence)
{
    return inWords(accountFor(question, evidence), question, evidence);
}

Explanation explain(const Evidence& evidence, const Subject& subject, const Choice& choice, Answerer answerer)
{
    Explanation told{questionsFor(subject, evidence), {}};
    const auto* chosen = std::get_if<Question>(&choice);
    const auto* position = std::get_if<std::size_t>(&choice);
    const Question* open = told.questions.empty() ? nullptr : &told.questions.front();
    if (chosen && (chosen->ask == Ask::Span || chosen->ask == Ask::Period)) // Any range may be asked about.
        open = chosen;
    for (std::size_t i = 0; i < told.questions.size(); ++i) {
        if (chosen ? told.questions[i].isSame(*chosen) : i == *position)
            open = &told.questions[i];
    }
    if (open)
        told.answer = answerer(*open, evidence);
    return told;
}

std::optional<Question> aboutSafety(const ClusterState& state, const TraceStore& store)
{
    const std::optional<std::uint64_t> first = firstViolation(state, store);
    const std::optional<std::uint64_t> n = first ? first : lateViolation(state, store);
    return n ? std::optional(aboutViolation(*n)) : std::nullopt;
}

std::optional<Question> pressing(const Subject& subject, const ClusterState& state)
{
    if (const auto* ref = std::get_if<NodeRef>(&subject)) {
        const NodeState* node = state.node(ref->node);
        if (node && isRunning(node) && leaderInForce(state) && !hearsLeader(state, *node))
            return make(Ask::NoLeaderHere, *ref, Tr::tr("Why is %1 not hearing from the leader?").arg(text::of(node->id)));
    }
    const NodeState* leader = leaderInForce(state);
    if (state.n == 0 || state.nodes.empty() || (!leader && isStartingUp(state)))
        return std::nullopt;
    if (!leader || !raft::index::canCommit(state, *leader))
        return aboutCommitting(state);
    if (isChangeBlocked(state, *leader))
        return aboutMemberChange(*leader);
    const PendingRequest* waiting = overdueRequest(state, false);
    const std::optional<Question> two = aboutTwoLeaders(state);
    return two || !waiting ? two : aboutWaiting(*waiting);
}

} // namespace ui::why
