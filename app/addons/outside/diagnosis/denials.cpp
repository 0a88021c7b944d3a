// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/leaderless.h"
#include "app/addons/outside/diagnosis/progress.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

// The voter had not voted in that term, knew no later one, and had no better log.
bool isGroundless(const Inquiry& inquiry, const Rpc& denial)
{
    return denial.replyTerm <= denial.term && inquiry.lastRpc([&](const Rpc& rpc) {
        const bool hasReached = rpc.to == denial.to && rpc.delivered && rpc.delivered < denial.answered;
        const bool isOwn = rpc.from == denial.to && rpc.sent.t <= denial.answered.t + threshold::scheduling;
        const bool wasTold = rpc.from == denial.to && rpc.returned && rpc.returned < denial.answered
            && rpc.replyTerm > denial.term;
        return wasTold
            || (rpc.kind != Rpc::Kind::PreVote && rpc.term >= denial.term
                && (isOwn || (hasReached && (rpc.term > denial.term || rpc.isAccepted))));
    }) == nullptr
        && denial.last >= inquiry.logEndOf(denial.to, denial.answered)
        && !inquiry.wasStalled(denial.sent.t, denial.answered.t + threshold::scheduling);
}

// Whether some node has voted for another candidate than before, which it can do only if it clears votedFor.
bool hasChangedVote(const Inquiry& inquiry)
{
    std::map<NodeId, NodeId> votes;
    for (const Rpc* rpc : inquiry.rpcsWhere([](const Rpc& each) { return each.kind == Rpc::Kind::Vote; })) {
        votes[rpc->from] = rpc->from;
        const NodeId before = rpc->isAccepted ? std::exchange(votes[rpc->to], rpc->from) : NodeId();
        if (!before.isEmpty() && before != rpc->from)
            return true;
    }
    return false;
}

// Whether the voter saved one more -1, which is "nobody", while it handled this request.
bool hasSavedNobody(const Inquiry& inquiry, const Rpc& request)
{
    const auto negativesBefore = [&](Mark mark) {
        const Sighting* saved = inquiry.latest(witness::persist, request.to,
                                               [&](const Sighting& seen) { return seen.at < mark; });
        return saved == nullptr ? 0 : std::ranges::count(saved->text, '-');
    };
    return negativesBefore(request.answered) > negativesBefore(request.delivered);
}

Suspected examineDenials(const Inquiry& inquiry)
{
    const std::optional<Period> period = leaderlessPeriod(inquiry);
    Rpcs denials;
    for (const Rpcs& asked : period ? candidaciesIn(inquiry.recent) : std::vector<Rpcs>()) {
        std::ranges::copy_if(asked, std::back_inserter(denials), [&](const Rpc* rpc) {
            return rpc->kind == Rpc::Kind::Vote && rpc->isRejected() && rpc->sent > period->from
                && isGroundless(inquiry, *rpc);
        });
    }
    if (denials.size() < 2) // a single one may be a voter that still trusts its leader
        return std::nullopt;
    const auto tell = [&](Code kind, const Rpc& rpc) {
        return Suspected(
            {kind,
             {rpc.to,
              {says::deniedVote({rpc.answered.n, rpc.sent.n}, rpc.to, rpc.from, rpc.term),
               kind == Code("denies-every-vote") ? says::hadNeverVoted({rpc.answered.n}, rpc.to)
                                                 : says::hadNotVoted({rpc.answered.n}, rpc.to, rpc.term),
               toldBallot(rpc),
               says::hadNoNewerLog({rpc.answered.n}, rpc.to, rpc.last.index, rpc.last.term)}}});
    };
    // A node that has never voted has no vote to clear.
    const Rpc* first = inquiry.ledger.rpcs.front().isBallot() ? &inquiry.ledger.rpcs.front() : nullptr;
    if (first != nullptr && inquiry.lastRpc([](const Rpc& rpc) { return rpc.isAccepted; }) == nullptr
        && first->isRejected() && isGroundless(inquiry, *first))
        return tell("denies-every-vote", *first);
    const Rpc& last = *denials.back();
    const bool wereAllShorter = std::ranges::all_of(denials, [&](const Rpc* rpc) {
        return rpc->last.index < inquiry.logEndOf(rpc->to, rpc->answered).index;
    });
    const bool blamesLog = !last.last.index.isZero()
        && (wereAllShorter || hasChangedVote(inquiry) || hasSavedNobody(inquiry, last));
    return tell(blamesLog ? Code("denies-up-to-date-log") : Code("vote-not-cleared"), last);
}

// Whether some node has started an election so soon after a denial that this cannot have reset its timer.
bool hasTimedOutAfterDenial(const Inquiry& inquiry)
{
    return std::ranges::any_of(candidaciesIn(inquiry.recent), [&](const Rpcs& asked) {
        const Rpc& own = *asked.front();
        return std::ranges::any_of(inquiry.recent, [&](const Rpc* rpc) {
            const Duration pause = own.sent.t - rpc->answered.t;
            return rpc->isBallot() && rpc->to == own.from && rpc->isRejected() && rpc->replyTerm <= rpc->term
                && pause > threshold::crossing && pause < threshold::shortestTimeout / 2;
        });
    });
}

Detected detectIdleFavorite(const Inquiry& inquiry, const Leaderless& period)
{
    constexpr std::size_t minDenials = 3;
    constexpr Duration longestTimeout = std::chrono::milliseconds(1'500);
    std::map<NodeId, LogPosition> logs;
    for (const NodeId& node : inquiry.group)
        logs[node] = inquiry.logEndOf(node, period.to);
    const auto canWin = [&](const NodeId& node) {
        return logs.contains(node)
            && std::cmp_greater_equal(
                   std::ranges::count_if(logs,
                                         [&](const auto& other) { return other.second <= logs.at(node); }),
                   inquiry.majority);
    };
    // The election that ends the period does not count.
    Period idle, last = period;
    for (const Rpc* rpc : inquiry.recent) {
        if (!rpc->isBallot() || !canWin(rpc->from) || rpc->sent < period.from || rpc->sent > period.to)
            continue;
        if (const Period gap{last.from, rpc->sent}; gap.length() > idle.length())
            idle = gap;
        last.from = rpc->sent;
    }
    idle = last.length() > idle.length() ? last : idle;
    for (const NodeId& node : idle.length() >= longestTimeout ? inquiry.group : Nodes()) {
        Events denials;
        for (const Rpc* rpc : inquiry.recent) {
            if (rpc->isBallot() && rpc->to == node && rpc->isRejected() && rpc->answered > idle.from
                && rpc->answered < idle.to)
                denials.push_back(rpc->answered.n);
        }
        if (canWin(node) && denials.size() >= minDenials && !hasTimedOutAfterDenial(inquiry))
            return {{node,
                     {says::noElection({idle.from.n, idle.to.n}, {node}, idle.length()),
                      says::deniedVotes(denials, node, denials.size())}}};
    }
    return std::nullopt;
}

// A node keeps denying its vote and starts no election, although it hears from no leader. Its timer must fire whether
// or not it could win, so this needs no connected majority, which an exam's item may leave out on purpose.
Detected detectIdleDenier(const Inquiry& inquiry)
{
    for (const NodeId& node : inquiry.isReadable ? inquiry.awaited : Nodes()) {
        Mark reset = std::max(inquiry.calm, inquiry.startOf(node, inquiry.end));
        for (const Rpc& rpc : inquiry.ledger.rpcs) {
            if (rpc.from == node)
                reset = std::max(reset, rpc.sent);
            else if (rpc.to == node && (!rpc.isBallot() || rpc.isAccepted))
                reset = std::max(reset, rpc.delivered);
        }
        // A longer pause between two denials would have let the timer fire.
        Events denials;
        raft::Time last = reset.t;
        for (const Rpc& rpc : inquiry.ledger.rpcs) {
            if (rpc.to == node && rpc.isRejected() && rpc.answered > reset
                && rpc.answered.t - last < threshold::electionRound) {
                denials.push_back(rpc.answered.n);
                last = rpc.answered.t;
            }
        }
        const Duration idle = inquiry.since(reset);
        if (idle >= inquiry.patience(threshold::slowestRound) && denials.size() >= threshold::repeats
            && inquiry.end.t - last < threshold::electionRound && !inquiry.wasStalled(reset.t, inquiry.end.t))
            return {{node,
                     {says::noElection({reset.n, inquiry.end.n}, {node}, idle),
                      says::deniedVotes(denials, node, denials.size())}}};
    }
    return std::nullopt;
}

} // namespace

Examiners denialExaminers()
{
    return {
        {standstill, examineDenials},
        {standstill, as("timer-reset-by-denied-request", withoutLeader(detectIdleFavorite))},
        {{Complaint::Expectation}, as("timer-reset-by-denied-request", detectIdleDenier)},
    };
}

} // namespace addon::diagnosis
