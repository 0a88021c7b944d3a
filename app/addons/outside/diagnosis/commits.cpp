// SPDX-License-Identifier: MIT
// Why a leader of another program does not commit an entry, and why a node took a wrong one for committed.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/stateclaims.h"
#include "app/addons/outside/diagnosis/statehistory.h"
#include "app/addons/outside/diagnosis/suspicion.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

// What the leader had counted when it sent this request. The numbers are the report's own, which may be negative.
std::optional<Claim> toldMatchIndexes(const Inquiry& inquiry, const Rpc& request)
{
    constexpr std::string_view key = " match=";
    const StateHistory& history = StateHistory::of(inquiry);
    const ProbedState* state = history.at(request.from, request.sent.n);
    const std::size_t at = state != nullptr ? state->seen->text.find(key) : std::string::npos;
    if (at == std::string::npos || state->term != request.term)
        return std::nullopt;
    std::string numbers = state->seen->text.substr(at + key.size());
    numbers = numbers.substr(0, numbers.find_first_of(" @"));
    std::ranges::replace(numbers, ',', ' ');
    return reads::matchWas({state->seen->at.n}, request.from, history.nameOf(Variable::Match), numbers);
}

Suspected examineUncommitted(const Inquiry& inquiry)
{
    const Rpc* leadership = inquiry.leadership;
    const std::optional<LogPosition> entry = awaitedEntry(inquiry);
    if (leadership == nullptr || !entry || entry->term != leadership->term || !inquiry.knowsLeaderCommit())
        return std::nullopt;
    const NodeId leader = leadership->from;
    const Rpcs sent = where(inquiry.requestsOf(leader, leadership->term),
                            [](const Rpc& rpc) { return rpc.kind == Rpc::Kind::Append; });
    const Replicas replicas = replicasOf(inquiry, *leadership, entry->index, inquiry.end);
    if (!replicas.majority || sent.empty()
        || std::ranges::any_of(sent, [&](const Rpc* rpc) { return rpc->commit >= entry->index; }))
        return std::nullopt;
    // Some leaders tell each follower another leaderCommit. Of the last round, the highest counts.
    const auto round = std::min(std::ssize(sent), std::ssize(inquiry.evidence.state.nodes) - 1);
    const Rpc& last = **std::ranges::max_element(sent.rbegin(), sent.rbegin() + round, {}, &Rpc::commit);
    const Period idle{replicas.majority, last.sent};
    if (idle.length() < inquiry.patience(threshold::fewHeartbeats)
        || inquiry.wasStalled(idle.from.t, idle.to.t))
        return std::nullopt;
    Detection detection{
        leader,
        {says::heldBy({idle.from.n, last.sent.n}, entry->index,
                      replicasOf(inquiry, *leadership, entry->index, idle.from).holders),
         says::stillAnnounced({last.sent.n, idle.from.n}, leader, last.commit, idle.length())}};
    if (const Sighting* applied = inquiry.latest(witness::apply, leader, [&](const Sighting& seen) {
            return seen.index == entry->index && seen.at > leadership->sent;
        })) {
        detection.evidence.push_back(toldApply(*applied));
        return {{"leadercommit-not-sent", detection}};
    }
    if (const std::optional<Claim> counted = toldMatchIndexes(inquiry, last))
        detection.evidence.push_back(*counted);
    // It did commit while more nodes answered.
    const bool needsMore = !last.commit.isZero()
        && replicasOf(inquiry, *leadership, last.commit, inquiry.end).holders.size()
            > replicas.holders.size();
    return {{needsMore ? Code("commit-needs-too-many") : Code("commit-not-advanced"), detection}};
}

// The command was sent, but for another index.
Suspected examineMisplaced(const Inquiry& inquiry, const Sighting& applied)
{
    const auto& entries = inquiry.ledger.entries;
    const auto other = std::ranges::find_if(
        entries, [&](const auto& each) { return each.second.entry->data == applied.text; });
    if (other == entries.end() || sentEntryOf(inquiry, applied) != nullptr)
        return std::nullopt;
    const Rpc& request = *other->second.request;
    Detection detection{
        applied.node,
        {toldApply(applied),
         says::sentCommand({request.sent.n}, request.from, {applied.text}, other->first.index)}};
    if (const Sighting* snapshot = inquiry.snapshotOf(applied.node, applied.at)) {
        detection.evidence.push_back(toldSnapshot(*snapshot));
        return {{"snapshot-off-by-one", detection}};
    }
    return {{request.from == applied.node ? Code("apply-index-off") : Code("entries-misplaced"), detection}};
}

// A majority had the entry, but no entry of the leader's own term. The monitor sees that only if it is announced.
Suspected examineEarlierTerm(const Inquiry& inquiry, const Sighting& applied, const Rpc& led,
                             const Replicas& replicas)
{
    const Rpcs acknowledged = where(inquiry.requestsOf(led.from, led.term), [&](const Rpc& rpc) {
        return rpc.isAccepted && rpc.returned && rpc.returned < applied.at && rpc.last.index >= applied.index;
    });
    const Rpc& deciding = **std::ranges::find(acknowledged, replicas.majority, &Rpc::returned);
    const bool hasOwnEntry = std::ranges::any_of(acknowledged, [&](const Rpc* rpc) {
        return rpc->last.term >= led.term && replicasOf(inquiry, led, rpc->last.index, applied.at).majority;
    });
    if (hasOwnEntry || deciding.last.term.isZero() || deciding.last.term >= led.term
        || replicas.holders.size() == inquiry.evidence.state.nodes.size())
        return std::nullopt;
    return {
        {"commits-earlier-term",
         {applied.node,
          {says::led({deciding.sent.n}, led.from, led.term),
           says::acknowledged({deciding.answered.n}, deciding.to, deciding.last.index, deciding.last.term),
           toldApply(applied)}}}};
}

// Where the probes cannot read a log, the replies still show what a leader knew when it committed.
Suspected examineApply(const Inquiry& inquiry, const Sighting& applied)
{
    if (auto misplaced = examineMisplaced(inquiry, applied))
        return misplaced;
    const Mark started = inquiry.startOf(applied.node, applied.at);
    const Rpc* led = inquiry.lastRpc(
        [&](const Rpc& rpc) { return rpc.from == applied.node && !rpc.isBallot() && rpc.sent < applied.at; });
    const auto isOfOtherLeader = [&](const Rpc& rpc) {
        return !rpc.isBallot() && rpc.to == applied.node && rpc.delivered > started
            && rpc.delivered < applied.at
            && (rpc.term > led->term || (rpc.commit >= applied.index && rpc.replyTerm <= rpc.term));
    };
    if (led == nullptr || led->sent < started || inquiry.ledger.hasDeliveredUnreadable
        || inquiry.lastRpc(isOfOtherLeader) != nullptr)
        return std::nullopt;
    const Replicas replicas = replicasOf(inquiry, *led, applied.index, applied.at);
    if (replicas.majority)
        return examineEarlierTerm(inquiry, applied, *led, replicas);
    const Claim held = says::heldBy({applied.at.n, led->sent.n}, applied.index, replicas.holders);
    return {{"applies-without-majority", {applied.node, {toldApply(applied), held}}}};
}

// The applies that the monitor or the tester objected to, the later one first.
Suspected examineWrongApply(const Inquiry& inquiry)
{
    const Violation* violation = inquiry.firstViolation("applied-different-commands");
    const Complaint::Kind kind = inquiry.complaint.kind;
    const Sighting* last = inquiry.latest(witness::apply);
    // The node that applied an entry first has committed it.
    if (violation == nullptr && last != nullptr && kind == Complaint::CommitWithoutMajority)
        last = *std::ranges::find(inquiry.all(witness::apply), last->index, &Sighting::index);
    if (violation == nullptr)
        return last != nullptr
                && (kind == Complaint::CommitWithoutMajority || kind == Complaint::DifferentCommands)
            ? examineApply(inquiry, *last)
            : std::nullopt;
    for (auto n = violation->events.rbegin(); n != violation->events.rend(); ++n) {
        const Sighting* applied =
            inquiry.latest(witness::apply, {}, [&](const Sighting& seen) { return seen.at.n == *n; });
        if (auto found = applied != nullptr ? examineApply(inquiry, *applied) : std::nullopt) {
            found->detection.explains = violation->at.n;
            return found;
        }
    }
    return std::nullopt;
}

} // namespace

Examiners commitExaminers()
{
    return {
        {noProgress, examineUncommitted},
        {anyVerdict, examineWrongApply},
    };
}

} // namespace addon::diagnosis
