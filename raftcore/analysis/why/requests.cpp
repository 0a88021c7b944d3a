// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/requests.h"

#include "raftcore/analysis/index/staleread.h"
#include "raftcore/analysis/why/answers.h"
#include "raftcore/analysis/why/commits.h"
#include "raftcore/analysis/why/entries.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/cluster/coresetup.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// Entries, forwarded entries, requests and replies all name their client and serial number.
bool isOfSameRequest(const auto& one, const auto& other)
{
    return one.client == other.client && one.serial == other.serial;
}

// The first packet with such a message that a node sent after an event.
template <class Kind>
std::optional<PacketStory> sentAfter(const Evidence& evidence, const Event& since, const std::string& key,
                                     const std::function<bool(const Kind&)>& test, const NodeId& to = {})
{
    const auto isIt = [&](const Event& event) {
        const auto* message = std::get_if<Kind>(&std::get<PacketSent>(event.body).msg);
        return message != nullptr && (to.isEmpty() || std::get<PacketSent>(event.body).to == to)
            && test(*message);
    };
    const auto sent = evidence.as<PacketSent>(
        evidence.first(evidence.all<PacketSent>(since.node), since.n, evidence.state.n, isIt, key));
    return sent ? evidence.packet(sent->id) : std::nullopt;
}

// A node that overwrites committed entries keeps its commitIndex. That says nothing of the new entries until it commits again.
bool hasCommittedItself(const Evidence& evidence, const NodeState& node, Index index)
{
    return index <= node.commitIndex
        && evidence.all<LogTruncated>(node.id).before(evidence.state.n + 1)
        <= evidence.all<CommitAdvanced>(node.id).before(evidence.state.n + 1);
}

// Once the fate of the request's entry is decided, the client learns it from the leader's reply or from its node's log.
void tellEntryOfRequest(Draft& draft, const Event& asked, const Event& appended)
{
    const Evidence& evidence = draft.evidence;
    const Index index = std::get<EntryAppended>(appended.body).index;
    const Entry& entry = *std::get<EntryAppended>(appended.body).entry;
    const auto knows = [&](const NodeState& node) {
        return node.log.contains(index) && committedIn(draft.state, node) >= index
            && (draft.state.violationCount == 0 || hasCommittedItself(evidence, node, index));
    };
    const auto knower = std::ranges::find_if(draft.state.nodes, knows);
    if (knower != draft.state.nodes.end())
        draft.say((*knower->log.at(index) == entry ? says::requestCommitted
                                                   : says::requestReplaced)(index, {appended.n}));
    else if (index > draft.state.highestCommit)
        draft.say(says::requestAppended(appended.node, index, {appended.n}));
    else // Only snapshots know which entry was committed there.
        draft.say(says::happenedAt({appended.n}, {appended.n}));

    const auto result = sentAfter<ForwardResult>(
        evidence, appended, "result",
        [&](const ForwardResult& each) { return each.lastIndex == index + entry.more; }, asked.node);
    const std::uint64_t stopped =
        evidence.first(evidence.all<Stopped>(appended.node), appended.n, draft.state.n);
    const NodeState& holder = *draft.state.node(appended.node);
    if (result)
        tellFateOfPacket(draft, *result);
    else if (stopped != 0)
        draft.say(says::stoppedBeforeReply(appended.node, {stopped}));
    else if (knower != draft.state.nodes.end() && leads(&holder) && holder.commitIndex < index)
        answerCannotCommit(draft, holder);
    if (knower == draft.state.nodes.end() && holder.log.contains(index) && *holder.log.at(index) == entry)
        answerNotCommitted(draft, holder, index);
}

// Each leader to which the request was sent may have appended a copy. This is the one that was accepted, or else the latest.
std::optional<Event> entryOfRequest(const Evidence& evidence, const Event& asked, Index accepted)
{
    std::optional<Event> found;
    for (Term after;;) {
        const auto isLaterCopy = [&](const Event& later) {
            const Entry& entry = *std::get<EntryAppended>(later.body).entry;
            return (!found || entry.term > after) && isOfSameRequest(entry, std::get<Requested>(asked.body));
        };
        const std::string key = found ? "entry after " + std::to_string(after.value()) : "entry";
        auto copy = evidence.event(
            evidence.first(evidence.all<EntryAppended>(), asked.n, evidence.state.n, isLaterCopy, key));
        if (!copy)
            return found;
        const auto& appended = std::get<EntryAppended>(copy->body);
        if (appended.index + appended.entry->more == accepted)
            return copy;
        found = copy;
        after = appended.entry->term;
    }
}

// The last message that forwarded a request, unless it has been answered, and the result if one was sent.
std::pair<std::optional<PacketStory>, std::optional<PacketStory>> openForwardOf(const Evidence& evidence,
                                                                                const Event& asked)
{
    const auto carriesIt = [&](const Forward& each) {
        return std::ranges::any_of(each.entries, [&](const ForwardedEntry& entry) {
            return isOfSameRequest(entry, std::get<Requested>(asked.body));
        });
    };
    const std::string key = "forward " + std::to_string(asked.n);
    auto forward = sentAfter<Forward>(evidence, asked, key, carriesIt);
    while (forward) {
        Event since = *evidence.event(forward->trip.sent);
        ++since.n;
        auto resent = sentAfter<Forward>(evidence, since, key, carriesIt);
        if (!resent)
            break;
        forward = std::move(resent);
    }
    if (!forward || forward->trip.fate != Trip::Fate::Delivered)
        return {forward, std::nullopt};
    const auto answersIt = [&](const ForwardResult& each) {
        return each.request == std::get<Forward>(*forward->msg).request
            && each.reason != ForwardResult::notReceived;
    };
    const auto result = sentAfter<ForwardResult>(evidence, *evidence.event(forward->trip.ended), "refusal",
                                                 answersIt, asked.node);
    if (result && result->trip.fate == Trip::Fate::Delivered)
        return {};
    return {forward, result};
}

// Where a request is stuck that is in no log.
void tellWayToLeader(Draft& draft, const Event& asked, bool isPending)
{
    const auto& request = std::get<Requested>(asked.body);
    const auto [forward, result] = openForwardOf(draft.evidence, asked);
    if (forward && forward->trip.fate == Trip::Fate::Lost)
        return draft.say(
            says::requestLost(forward->from, forward->to, {forward->trip.ended}, forward->trip.cause));
    if (!isPending)
        return;
    const NodeState& node = *draft.state.node(asked.node);
    const ReadMode mode =
        request.mode.value_or(request.op == ClientOp::Range ? ReadMode::ReadIndex : ReadMode::Log);
    if (forward) {
        draft.say(says::requestForwarded(forward->from, forward->to, {forward->trip.sent}));
        if (result)
            tellFateOfPacket(draft, *result);
        else if (const NodeState* receiver = draft.state.node(forward->to); !isRunning(receiver))
            tellNotRunning(draft, *receiver);
    } else if (!isRunning(&node)) {
        tellNotRunning(draft, node);
    } else if (!node.leader && mode != ReadMode::Local) {
        draft.say(says::knowsNoLeader(node.id));
        answerNoLeaderHere(draft, node);
    } else if (mode == ReadMode::Log || mode == ReadMode::Local) {
        draft.say(says::requestWaits(node.id, {asked.n}));
        if (!hearsLeader(draft.state, node))
            answerNoLeaderHere(draft, node);
    } else {
        draft.say(says::readWaits(node.id));
        if (const NodeState* leader = draft.state.node(*node.leader); leads(leader))
            tellObstacles(draft, leader->id, draft.judge.canCommit(*leader).voters);
    }
}

void tellStaleRead(Draft& draft, const Event& asked, std::uint64_t answered)
{
    ClientRequestView read;
    read.request = std::get<Requested>(asked.body);
    read.response = draft.evidence.as<Responded>(answered);
    read.event = asked.n;
    const auto missed = raft::index::missedWrite(read, draft.evidence.store, draft.evidence.run);
    if (!missed)
        return;
    draft.say(says::staleRead(asked.node, read.response->index, *missed, {answered}));
    if (read.response->mode == ReadMode::Local)
        draft.say(says::localRead({answered}));
    if (const NodeState& node = *draft.state.node(asked.node); node.commitIndex < *missed)
        answerNotCommitted(draft, node, *missed);
}

} // namespace

const PendingRequest* overdueRequest(const ClusterState& state, bool isOfStream, const NodeId& node)
{
    const std::string stream = cluster::command::AppendStream().client;
    const auto found = std::ranges::find_if(state.requests, [&](const PendingRequest& each) {
        const Duration waited = state.t - each.askedAt;
        // In a healthy cluster, a request that was lost long ago is no longer news.
        return (each.request.client == stream) == isOfStream && (node.isEmpty() || each.node == node)
            && waited > state.tuning.electionTimeoutMin
            && (!state.faults.empty()
                || waited < cluster::electionTimeoutsPerRequest * state.tuning.electionTimeoutMax);
    });
    return found != state.requests.end() ? &*found : nullptr;
}

const PendingRequest* stalledWrite(const ClusterState& state, const NodeState& leader)
{
    Time lastAccepted{};
    for (const ClientView& client : state.clients) {
        for (const ClientRequestView& each : client.history) {
            if (each.request.op == ClientOp::Append && each.response && each.response->outcome == Outcome::Ok)
                lastAccepted = std::max(lastAccepted, each.changedAt);
        }
    }
    const raft::index::Judge judge(state);
    const auto found = std::ranges::find_if(state.requests, [&](const PendingRequest& each) {
        return each.request.op == ClientOp::Append && each.askedAt >= lastAccepted
            && state.t - each.askedAt > state.tuning.electionTimeoutMin
            && judge.reaches(leader.id, each.node);
    });
    return found != state.requests.end() ? &*found : nullptr;
}

bool isStreamFlowing(const ClusterState& state, const NodeState& leader)
{
    if (!leader.log.contains(leader.commitIndex.next()))
        return false;
    const Entry& entry = *leader.log.at(leader.commitIndex.next());
    const auto request = std::ranges::find_if(
        state.requests, [&](const PendingRequest& each) { return isOfSameRequest(each.request, entry); });
    return request != state.requests.end() && entry.client == cluster::command::AppendStream().client
        && entry.term == leader.currentTerm && state.t - request->askedAt <= state.tuning.electionTimeoutMin;
}

const ClientRequestView* recentStaleRead(const Evidence& evidence)
{
    const Time since =
        evidence.state.t - cluster::electionTimeoutsPerRequest * evidence.state.tuning.electionTimeoutMax;
    for (const ClientView& client : evidence.state.clients) {
        const ClientRequestView* last = client.history.empty() ? nullptr : &client.history.back();
        if (last != nullptr && last->changedAt > since
            && raft::index::missedWrite(*last, evidence.store, evidence.run))
            return last;
    }
    return nullptr;
}

void answerRequest(Draft& draft, const Event& asked)
{
    const Evidence& evidence = draft.evidence;
    const auto& request = std::get<Requested>(asked.body);
    const auto isReply = [&](const Event& later) {
        return isOfSameRequest(std::get<Responded>(later.body), request);
    };
    const std::uint64_t answered =
        evidence.first(evidence.all<Responded>(), asked.n, draft.state.n, isReply, "answer");
    const auto reply = evidence.as<Responded>(answered);
    const auto appended = entryOfRequest(evidence, asked, reply ? reply->index : Index());
    if (reply) {
        tellStaleRead(draft, asked, answered);
        draft.say(says::happenedAt({answered}, {answered}));
        if (reply->outcome == Outcome::Ok && appended)
            tellFirstCommit(draft, {appended->node, std::get<EntryAppended>(appended->body).index});
        const auto accepts = [&](const Event& later) {
            return isReply(later) && std::get<Responded>(later.body).outcome == Outcome::Ok;
        };
        const std::uint64_t accepted =
            evidence.first(evidence.all<Responded>(), answered, draft.state.n, accepts, "acceptance");
        if (accepted > answered) // The client has tried again.
            draft.say(says::happenedAt({accepted}, {accepted}));
        if (reply->outcome != Outcome::Unknown || accepted != 0)
            return;
    }
    const auto* leadership = lastLeadership(evidence, asked.n);
    draft.blameWait({.kind = Symptom::Kind::Unanswered, .event = asked.n}, asked.n,
                    leadership != nullptr ? leadership->leader : NodeId());
    appended ? tellEntryOfRequest(draft, asked, *appended) : tellWayToLeader(draft, asked, answered == 0);

    // A retry could apply a write twice that is in a log, or that its node still resends, unless a session filters it out.
    const bool mayDouble =
        (appended || answered == 0) && request.op == ClientOp::Append && request.session.isZero();
    const NodeState* leader = leaderInForce(draft.state);
    if (mayDouble && answered != 0)
        draft.say(says::hasNoSession({asked.n}));
    if (!mayDouble && evidence.playhead - asked.t > usualReplicationTime(evidence))
        draft.suggest(cluster::command::RetryRequest{request.client, request.serial,
                                                     leader != nullptr ? leader->id : asked.node});
}

} // namespace ui::why
