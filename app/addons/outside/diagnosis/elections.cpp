// SPDX-License-Identifier: MIT
// Why another program elects no leader.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/leaderless.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/suspicion.h"

#include <algorithm>
#include <set>

namespace addon::diagnosis {

namespace {

// The reply that gave a candidate its majority; null if none did.
const Rpc* decidingVote(const Inquiry& inquiry, const Rpcs& asked)
{
    Rpcs grants = where(
        asked, [](const Rpc& rpc) { return rpc.kind == Rpc::Kind::Vote && rpc.isAccepted && rpc.returned; });
    std::ranges::sort(grants, {}, &Rpc::returned);
    std::set<NodeId> voters;
    for (const Rpc* grant : grants) {
        if (voters.insert(grant->to); voters.size() + 1 >= inquiry.majority)
            return grant;
    }
    return nullptr;
}

// The first moment at which a candidate led its term, or had a reason not to.
Mark endOfCandidacy(const Inquiry& inquiry, const NodeId& node, Term term)
{
    Mark until = inquiry.end;
    const auto endsAt = [&](Mark mark) { until = mark ? std::min(until, mark) : until; };
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        const bool ends =
            rpc.kind != Rpc::Kind::PreVote && (rpc.term > term || (rpc.term == term && !rpc.isBallot()));
        if (ends && (rpc.from == node || rpc.to == node))
            endsAt(rpc.from == node ? rpc.sent : rpc.delivered);
        if (rpc.from == node && rpc.replyTerm > term)
            endsAt(rpc.returned);
    }
    return until;
}

Suspected examineWinners(const Inquiry& inquiry)
{
    // A program may announce its victory with its next regular heartbeat.
    constexpr Duration longestSilence = std::chrono::milliseconds(200);
    if (!inquiry.isReadable)
        return std::nullopt;
    Detected found;
    bool wereAllWaiting = !inquiry.ledger.leaderships.empty();
    Count winners = 0, silent = 0;
    for (const Rpcs& asked : candidaciesIn(inquiry.recent)) {
        const Rpc* won = decidingVote(inquiry, asked);
        if (won == nullptr)
            continue;
        const Period silence{won->returned, endOfCandidacy(inquiry, won->from, won->term)};
        winners += silence.to > silence.from ? 1U : 0U;
        if (silence.length() < longestSilence || inquiry.wasStalled(silence.from.t, silence.to.t))
            continue;
        ++silent;
        const auto open = std::ranges::find_if(asked, [&](const Rpc* rpc) {
            return !rpc->returned || rpc->returned.t > silence.to.t - threshold::scheduling;
        });
        wereAllWaiting = wereAllWaiting && open != asked.end();
        found = {
            won->from,
            {says::wonInSilence({silence.from.n, silence.to.n}, won->from, won->term, silence.length())}};
        if (wereAllWaiting)
            found->evidence.push_back(
                says::awaitedReply({(*open)->sent.n, silence.from.n}, won->from, (*open)->to));
    }
    if (!found)
        return std::nullopt;
    found->bearing = weakIf(2 * silent < winners || !leaderlessPeriod(inquiry));
    return {{wereAllWaiting ? Code("waits-for-all-votes") : Code("silent-winner"), *found}};
}

// A candidate's last entry must reach what it has acknowledged.
Detected detectUnderstatedLog(const Inquiry& inquiry, const Leaderless& period)
{
    for (const Rpcs& asked : period.candidacies) {
        const Rpc& ballot = *asked.front();
        const Rpc* stored = inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.to == ballot.from && rpc.last != rpc.previous && rpc.isAccepted
                && rpc.delivered < ballot.sent;
        });
        if (stored != nullptr && stored->hasEntries()
            && stored->answered > inquiry.startOf(ballot.from, ballot.sent)
            && stored->answered.t < ballot.sent.t - threshold::scheduling && ballot.last < stored->last
            && std::ranges::any_of(asked, &Rpc::isRejected))
            return {{ballot.from,
                     {says::acknowledged({stored->answered.n}, ballot.from, stored->last.index,
                                         stored->last.term),
                      toldBallot(ballot)}}};
    }
    return std::nullopt;
}

Detected detectSerialBallots(const Inquiry& inquiry, const Leaderless& period)
{
    // Starting a goroutine for each peer takes microseconds.
    constexpr Duration atOnce = std::chrono::milliseconds(150);
    std::vector<Claim> late;
    NodeId node;
    for (const Rpcs& asked : period.candidacies) {
        const Rpc& first = *asked.front();
        const auto skipped = std::ranges::find_if(inquiry.group, [&](const NodeId& peer) {
            return peer != first.from && inquiry.lastRpc([&](const Rpc& rpc) {
                return rpc.isBallot() && rpc.from == first.from && rpc.to == peer && rpc.term == first.term
                    && rpc.sent.t - first.sent.t <= atOnce;
            }) == nullptr;
        });
        if (skipped == inquiry.group.end() || inquiry.since(first.sent) <= atOnce)
            continue;
        node = first.from;
        late.push_back(says::askedLate({first.sent.n}, node, *skipped, first.term, atOnce));
    }
    if (late.size() < 2)
        return std::nullopt;
    return {{node, {late.front(), late.back()}}};
}

Detected findHastyElections(const std::vector<Rpcs>& candidacies)
{
    // A round of votes takes up to 54 ms on the course's unreliable network.
    constexpr Duration shortestElection = std::chrono::milliseconds(40);
    std::set<Term> terms;
    Events firsts;
    for (const Rpcs& asked : candidacies) {
        terms.insert(asked.front()->term);
        firsts.push_back(asked.front()->sent.n);
    }
    if (terms.size() < threshold::repeats)
        return std::nullopt;
    const Duration took = candidacies.back().front()->sent.t - candidacies.front().front()->sent.t;
    if (took / std::ssize(terms) >= shortestElection)
        return std::nullopt;
    return {{candidacies.back().front()->from, {says::elections(firsts, firsts.size(), took)}}};
}

Detected detectShortTimeout(const Inquiry& inquiry)
{
    return findHastyElections(candidaciesIn(inquiry.recent));
}

Detected detectEqualTimeouts(const Inquiry&, const Leaderless& period)
{
    // Random timeouts spread over 150 ms or more, so most terms have only one candidate this early.
    constexpr Duration together = std::chrono::milliseconds(30);
    constexpr std::size_t minTies = 3;
    std::map<Term, Rpcs> rivals;
    for (const Rpcs& asked : period.candidacies)
        rivals[asked.front()->term].push_back(asked.front());
    Events tied;
    for (const auto& [term, firsts] : rivals) {
        if (firsts.size() > 1 && firsts[0]->from != firsts[1]->from
            && firsts[1]->sent.t - firsts[0]->sent.t < together)
            tied.insert(tied.end(), {firsts[0]->sent.n, firsts[1]->sent.n});
    }
    const std::size_t ties = tied.size() / 2;
    if (ties < minTies || 2 * ties <= rivals.size())
        return std::nullopt;
    return {{period.candidacies.back().front()->from, {says::ties(tied, ties, together)}}};
}

Detected detectNoElection(const Inquiry& inquiry, const Leaderless& period)
{
    const Rpcs ballots = where(inquiry.recent, [&](const Rpc& rpc) {
        return rpc.isBallot() && rpc.sent > period.from && rpc.sent < period.to;
    });
    const Period idle{ballots.empty() ? period.from : ballots.back()->sent, period.to};
    if (!ballots.empty() && idle.length() < threshold::slowestRound)
        return std::nullopt;
    return {{ballots.empty() ? NodeId() : ballots.back()->from,
             {says::noElection({idle.from.n, idle.to.n}, inquiry.group, idle.length())}}};
}

Detected detectLongTimeout(const Inquiry& inquiry, const Leaderless& period)
{
    const Rpcs ballots =
        where(inquiry.recent, [&](const Rpc& rpc) { return rpc.isBallot() && rpc.sent > period.from; });
    const Period idle{period.from, ballots.empty() ? period.from : ballots.front()->sent};
    if (idle.length() < threshold::slowestRound || 2 * idle.length() < period.length()
        || !inquiry.hasFailed())
        return std::nullopt;
    return {
        {ballots.front()->from, {says::noElection({idle.from.n, idle.to.n}, inquiry.group, idle.length())}}};
}

// A node has acted as the leader of a term that it did not win.
Suspected examineUsurper(const Inquiry& inquiry)
{
    const Violation* violation = inquiry.firstViolation("led-without-majority");
    if (violation == nullptr)
        return std::nullopt;
    const NodeId node = violation->nodes.back();
    const Term term = violation->term;
    const Rpcs grants = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Vote && rpc.from == node && rpc.term < term && rpc.isAccepted
            && rpc.returned && rpc.returned < violation->at;
    });
    if (grants.empty())
        return std::nullopt;
    const Rpc& grant = **std::ranges::max_element(grants, {}, &Rpc::returned);
    const auto isBefore = [&](Mark mark) { return mark && mark < violation->at; };
    const bool hasAsked = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.isBallot() && rpc.from == node && rpc.term == term && isBefore(rpc.sent);
    }) != nullptr;
    // A node that had this term from another one did not raise it by itself.
    const bool wasTold = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.from == node ? rpc.replyTerm == term && rpc.term < term && isBefore(rpc.returned)
                                : rpc.to == node && rpc.term == term && isBefore(rpc.delivered);
    }) != nullptr;
    const Rpcs& led = inquiry.requestsOf(node, grant.term);
    // A vote that comes after its term was won and lost again may also make it a leader.
    const bool isOfGrant = led.empty()
        || (violation->at.t - grant.returned.t < threshold::crossing && led.back()->sent < grant.returned);
    if (hasAsked && !isOfGrant)
        return std::nullopt;
    Detection detection{node,
                        {isOfGrant ? says::gotVote({grant.answered.n}, node, grant.term)
                                   : says::led({led.front()->sent.n}, node, grant.term)}};
    if (!hasAsked)
        detection.evidence.push_back(says::neverAskedForVotes({violation->at.n}, node, term));
    detection.explains = violation->at.n;
    if (!isOfGrant)
        return {{"former-leader-sends", detection}};
    return {{hasAsked || wasTold ? Code("stale-votes") : Code("term-raised-on-winning"), detection}};
}

} // namespace

Examiners electionExaminers()
{
    return {
        {anyVerdict, examineUsurper},
        {standstill, examineWinners},
        {standstill, as("wrong-last-log", withoutLeader(detectUnderstatedLog))},
    };
}

Examiners timerExaminers()
{
    return {
        {standstill, as("votes-requested-in-turn", withoutLeader(detectSerialBallots))},
        {standstill | Complaints{Complaint::TooManyRpcs},
         as("election-timeout-too-short", detectShortTimeout)},
        {standstill, as("timeouts-not-random", withoutLeader(detectEqualTimeouts))},
        {standstill, as("no-election", withoutLeader(detectNoElection))},
        {standstill, as("election-timeout-too-long", withoutLeader(detectLongTimeout))},
    };
}

} // namespace addon::diagnosis
