// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/requests.h"

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/commits.h"
#include "raftcore/analysis/why/entries.h"
#include "raftcore/analysis/why/events.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/noleader.h"
#include "raftcore/analysis/why/replication.h"
#include "raftcore/cluster/commands/command.h"
#include "raftcore/cluster/coresetup.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;

// Where a request is stuck, as far as the state shows; else nothing.
Text requestPattern(const ClusterState& state, const NodeState& node, const NodeState* leader)
{
    const Text who = text::of(node.id);
    const raft::index::CommitCheck check(state);
    const auto isCutOff = [&](const NodeState& other) {
        return &other == &node || !isRunning(&other) || blockOf(state, node.id, other.id) != nullptr
            || blockOf(state, other.id, node.id) != nullptr;
    };
    const auto isOtherRunning = [&](const NodeState& other) { return &other != &node && isRunning(&other); };
    if (!isRunning(&node))
        return (node.up ? Tr::tr("The request waits at %1, which is paused.")
                        : Tr::tr("The request went to %1, which is down."))
            .arg(who);
    if (std::ranges::any_of(state.nodes, isOtherRunning) && std::ranges::all_of(state.nodes, isCutOff))
        return Tr::tr("The request waits at %1, which is cut off.").arg(who);
    if (leader == nullptr)
        return Tr::tr("The request waits for a leader.");
    if (blockOf(state, node.id, leader->id) != nullptr || blockOf(state, leader->id, node.id) != nullptr)
        return Tr::tr("The request waits at %1, which is cut off from the leader.").arg(who);
    return check.canCommit(leader->id, leader->configuration)
        ? Text()
        : Tr::tr("The request waits for %1, a leader that cannot commit.").arg(text::of(leader->id));
}

// Whatever becomes of the request's entry, no leader tells a node that it has removed.
bool tellNotAMember(const NodeState& node, const NodeState* leader, Answer& answer)
{
    if (leader == nullptr || leader == &node || leader->configuration.voters.empty()
        || leader->configuration.isMember(node.id) || node.leader == leader->id)
        return false;
    beginWith(answer, Tr::tr("The request waits at %1, which is not a member.").arg(text::of(node.id)));
    answer.reasons.push_back(notInConfiguration(node.id, leader->id));
    answer.help = Tr::tr("Send the request to a member. Without a session, it could then be applied twice.");
    return true;
}

// Returns whether it has named the cause of such a loss.
bool tellLostForward(const Evidence& evidence, const trace::Event& asked, Answer& answer)
{
    const auto& request = std::get<Requested>(asked.body);
    const auto forwards = [&request](const trace::Event& event) {
        const auto* forward = std::get_if<Forward>(&std::get<PacketSent>(event.body).msg);
        return forward != nullptr && std::ranges::any_of(forward->entries, [&](const ForwardedEntry& entry) {
                   return entry.client == request.client && entry.serial == request.serial;
               });
    };
    const auto sent = evidence.as<PacketSent>(evidence.first(
        evidence.all<PacketSent>(asked.node), asked.n + 1, evidence.state.n, forwards, "forward"));
    const auto packet = sent ? evidence.packet(sent->id) : std::nullopt;
    if (!packet || packet->trip.fate != Trip::Fate::Lost)
        return false;
    beginWith(answer, Tr::tr("The request was lost on its way to the leader."));
    answer.reasons.push_back(
        {Tr::tr("%1 forwarded it to %2, but that message was lost at %3: %4.")
             .arg(text::of(packet->from), text::of(packet->to), text::clock(packet->trip.endedAt),
                  Narrator::cause(packet->trip.cause)),
         {},
         packet->trip.ended,
         LinkRef{packet->from, packet->to},
         {},
         Weight::Blocks});
    const Goal goal = [&](const Conditions& conditions) {
        return Estimate{conditions.roundTrip(*evidence.state.node(packet->from),
                                             *evidence.state.node(packet->to), MessageKind::Forward,
                                             MessageKind::ForwardResult),
                        usualReplicationTime(evidence)};
    };
    return tellDiagnosis(evidence, diagnose(evidence, goal, {asked.n, packet->trip.ended, true}),
                         lastingSymptom(evidence, Symptom::Kind::Unanswered, {}, {}, asked.n), answer);
}

// Once the fate of the request's entry is decided, only the leader that appended it tells the client.
void tellMissingReply(const Evidence& evidence, const NodeId& asked, const trace::Event& appended,
                      Answer& answer)
{
    const auto& [index, entry] = std::get<EntryAppended>(appended.body);
    const std::vector<NodeState>& nodes = evidence.state.nodes;
    const auto knower = std::ranges::find_if(nodes, [at = index](const NodeState& node) {
        return node.commitIndex >= at && node.log.contains(at);
    });
    if (knower == nodes.end())
        return;
    if (*knower->log.at(index) == *entry) {
        beginWith(answer, Tr::tr("The request's entry is committed, but no reply has reached the client."));
        addSentence(answer.verdict,
                    commitAndReplyWords(evidence, index, firstCommitOf(evidence, {knower->id, index})));
    } else {
        beginWith(answer,
                  Tr::tr("Another entry was committed in place of the request's, and the client does not "
                         "know that."));
    }
    const auto isResult = [&, lastOfBatch = index + entry->more](const trace::Event& event) {
        const auto& sent = std::get<PacketSent>(event.body);
        const auto* result = std::get_if<ForwardResult>(&sent.msg);
        return result != nullptr && sent.to == asked && result->lastIndex == lastOfBatch;
    };
    const std::uint64_t last = evidence.state.n;
    const auto sent = evidence.as<PacketSent>(
        evidence.first(evidence.all<PacketSent>(appended.node), appended.n, last, isResult, "result"));
    const auto packet = sent ? evidence.packet(sent->id) : std::nullopt;
    const auto stopped =
        evidence.event(evidence.first(evidence.all<Stopped>(appended.node), appended.n, last));
    if (packet && packet->trip.fate == Trip::Fate::Lost)
        answer.reasons.push_back(
            {Tr::tr("The reply was lost on %1 → %2 at %3: %4.")
                 .arg(text::of(packet->from), text::of(packet->to), text::clock(packet->trip.endedAt),
                      Narrator::cause(packet->trip.cause)),
             {},
             packet->trip.ended,
             LinkRef{packet->from, packet->to},
             {},
             Weight::Blocks});
    else if (!sent && stopped && appended.node != asked)
        answer.reasons.push_back(
            {Tr::tr("%1 stopped at %2 before it replied, and no other node replies for it.")
                 .arg(text::of(appended.node), text::clock(stopped->t)),
             {},
             stopped->n,
             NodeRef{appended.node},
             {},
             Weight::Blocks});
}

// A request that has no entry waits for the leader, and a read also for a majority to confirm that leader.
void tellWaitForLeader(const Evidence& evidence, const NodeState* node, const NodeState* leader,
                       std::uint64_t asked, Answer& answer)
{
    if (!leader) {
        addSentence(answer.verdict, Tr::tr("There is no leader to handle the request."));
        return tellNoLeader(evidence, answer);
    }
    const Goal majority = majorityGoal(evidence, *leader, {});
    const Goal goal = [&](const Conditions& conditions) {
        Estimate estimate = majority(conditions);
        if (node && node != leader)
            estimate.takes = std::max(
                estimate.takes,
                conditions.roundTrip(*node, *leader, MessageKind::Forward, MessageKind::ForwardResult));
        return estimate;
    };
    tellDiagnosis(evidence, diagnose(evidence, goal, {asked, evidence.state.n}),
                  lastingSymptom(evidence, Symptom::Kind::Unanswered, {}, {}, asked), answer);
    tellMinority(evidence, *leader, answer);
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
    for (const trace::Answer& each : state.answers) {
        if (each.response.outcome == Outcome::Ok && !each.response.mode)
            lastAccepted = each.answeredAt;
    }
    const raft::index::CommitCheck check(state);
    const auto found = std::ranges::find_if(state.requests, [&](const PendingRequest& each) {
        return each.request.op == ClientOp::Append && each.askedAt >= lastAccepted
            && state.t - each.askedAt > state.tuning.electionTimeoutMin
            && check.reaches(leader.id, each.node);
    });
    return found != state.requests.end() ? &*found : nullptr;
}

bool isStreamFlowing(const ClusterState& state, const NodeState& leader)
{
    if (!leader.log.contains(leader.commitIndex.next()))
        return false;
    const Entry& entry = *leader.log.at(leader.commitIndex.next());
    const PendingRequest* request = requestFor(state, entry);
    return request != nullptr && entry.client == cluster::command::AppendStream().client
        && entry.term == leader.currentTerm && state.t - request->askedAt <= state.tuning.electionTimeoutMin;
}

void answerRequest(const Evidence& evidence, std::uint64_t n, Answer& answer)
{
    const auto event = evidence.event(n);
    const Requested* request = event ? std::get_if<Requested>(&event->body) : nullptr;
    if (!request)
        return answerEvent(evidence, n, answer);
    const auto isAnswer = [&](const trace::Event& later) {
        const auto* response = std::get_if<Responded>(&later.body);
        return response && response->client == request->client && response->serial == request->serial;
    };
    const std::uint64_t answered =
        evidence.first(evidence.all<Responded>(), n + 1, evidence.state.n, isAnswer, "answer");
    if (const auto response = evidence.event(answered)) {
        answer.verdict = told(evidence.narrator().tell(*response));
        const auto& body = std::get<Responded>(response->body);
        const bool isOnce = !request->session.isZero() && isOn(evidence.state, Rule::Sessions, event->node);
        answer.reasons.push_back(
            {body.outcome == Outcome::Refused
                 ? Tr::tr("A rejected request has no effect, so it is safe to retry.")
                 : body.outcome == Outcome::Unknown && isOnce
                 ? Tr::tr("The request may have taken effect, or may still do so. A retry with the same "
                          "serial number is safe, because the session filters out duplicates.")
                 : body.outcome == Outcome::Unknown
                 ? Tr::tr(
                       "The request may have taken effect, or may still do so. A retry could apply it twice.")
                 : Tr::tr("The reply took %1.").arg(text::duration(response->t - event->t)),
             body.outcome == Outcome::Unknown ? cite::paper("8") : Citation(),
             answered,
             EventRef{answered},
             {},
             Weight::Plain});
        return;
    }
    const NodeState* node = evidence.state.node(event->node);
    const ReadMode mode = request->mode.value_or(ReadMode::Log);
    const bool isRange = request->op == ClientOp::Range, isThroughLog = !isRange && mode == ReadMode::Log;
    answer.verdict =
        Tr::tr("The client has had no reply for %1.").arg(text::duration(evidence.playhead - event->t));
    if (!isRange && mode != ReadMode::Local)
        answer.reasons.push_back(
            {isThroughLog ? Tr::tr("A request gets its reply once its entry is committed and applied.")
                          : Tr::tr("A read gets its reply once the leader has confirmed its leadership."),
             cite::paper("8"),
             n,
             EventRef{n},
             {},
             Weight::Plain});
    if (node && !isRunning(node))
        answer.reasons.push_back(notRunning(evidence, *node));
    const NodeState* leader = leaderFor(evidence.state, event->node);
    const bool needsLeader = !isRange && mode != ReadMode::Local;
    if (needsLeader && leader && leader->id != event->node && !isRunning(leader))
        answer.reasons.push_back(notRunning(evidence, *leader));
    if (!needsLeader)
        return;
    if (isRunning(node) && tellNotAMember(*node, evidence.state.leader(), answer))
        return;
    const Text stuck = node ? requestPattern(evidence.state, *node, leader) : Text();
    if (!isThroughLog) {
        beginWith(answer, stuck);
        return tellWaitForLeader(evidence, node, leader, n, answer);
    }
    // The entry that came of it, in the log of whoever leads.
    const std::uint64_t appended = evidence.first(
        evidence.all<EntryAppended>(), n + 1, evidence.state.n,
        [&](const trace::Event& later) {
            const auto* entry = std::get_if<EntryAppended>(&later.body);
            return entry && entry->entry->client == request->client
                && entry->entry->serial == request->serial;
        },
        "entry");
    const auto entry = evidence.event(appended);
    if (!entry) {
        answer.reasons.push_back({Tr::tr("It has not been appended to any log."),
                                  {},
                                  n,
                                  NodeRef{event->node},
                                  {},
                                  Weight::Blocks});
        if (tellLostForward(evidence, *event, answer)) // It is not sent again, whatever blocks the node now.
            return;
        beginWith(answer, stuck);
        return tellWaitForLeader(evidence, node, leader, n, answer);
    }
    beginWith(answer, stuck);
    const EntryRef ref{entry->node, std::get<EntryAppended>(entry->body).index};
    answer.reasons.push_back({Tr::tr("%2 appended it as entry %1 at %3.")
                                  .arg(text::of(ref.index), text::of(ref.node), text::clock(entry->t)),
                              cite::paper("5.3"),
                              appended,
                              ref,
                              {},
                              Weight::Plain});
    const NodeState* holder = evidence.state.node(ref.node);
    const bool isHeld = holder && holder->log.contains(ref.index)
        && holder->log.termAt(ref.index) == std::get<EntryAppended>(entry->body).entry->term;
    tellMissingReply(evidence, event->node, *entry, answer);
    if (isHeld && holder->commitIndex < ref.index) {
        Answer inner;
        answerNotCommitted(evidence, ref, inner);
        const NodeState* newest = evidence.state.leader();
        if (newest != nullptr && ref.index > newest->log.baseIndex()
            && newest->log.termAt(ref.index) != holder->log.termAt(ref.index))
            beginWith(answer,
                      Tr::tr("The request waits because the new leader, %1, does not have its entry.")
                          .arg(text::of(newest->id)));
        beginWith(answer, inner.pattern);
        beginWith(answer, Tr::tr("The request waits for its entry to be committed."));
        continueWith(answer, inner);
    }
}

} // namespace ui::why
