// SPDX-License-Identifier: MIT
// Why another program elects no leader, or does not keep one.
#include "raftcore/why/observed/inquiry.h"

#include <algorithm>
#include <set>

namespace ui::why {

namespace {

using std::chrono::milliseconds;

// The requests of one candidate in one term, in the order of sending.
std::vector<Rpcs> candidaciesSince(const Inquiry& inquiry, Mark from)
{
    std::vector<Rpcs> all;
    std::map<std::tuple<raft::NodeId, raft::Term, Rpc::Kind>, std::size_t> places;
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        if (!rpc.isBallot())
            continue;
        const auto [place, isNew] = places.try_emplace({rpc.from, rpc.term, rpc.kind}, all.size());
        // Pre-votes for one term may be asked for again and again.
        if (isNew
            || (rpc.kind == Rpc::Kind::PreVote
                && rpc.sent.t - all[place->second].back()->sent.t > milliseconds(50))) {
            place->second = all.size();
            all.emplace_back();
        }
        all[place->second].push_back(&rpc);
    }
    std::erase_if(all, [&](const Rpcs& asked) { return asked.front()->sent < from; });
    return all;
}

// A node's log ends here at the latest, by its own word or by what it sent and was sent since.
LogPosition logEndOf(const Inquiry& inquiry, const raft::NodeId& node)
{
    LogPosition end;
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        if (rpc.from == node && rpc.isBallot())
            end = rpc.last;
        else if (!rpc.isBallot()
                 && (rpc.from == node || (rpc.to == node && rpc.delivered && !rpc.isRejected())))
            end = std::max(end, rpc.last);
    }
    const Sighting* start = inquiry.latest(raft::trace::witness::start, node,
                                           [&](const Sighting& seen) { return seen.term >= end.term; });
    return start != nullptr ? std::max(end, LogPosition{start->term, start->index}) : end;
}

// The reply that gave a candidate its majority; null if none did.
const Rpc* decidingVote(const Inquiry& inquiry, Rpcs asked)
{
    std::erase_if(asked, [](const Rpc* rpc) {
        return rpc->kind != Rpc::Kind::Vote || !rpc->isAccepted || !rpc->returned;
    });
    std::ranges::sort(asked, {}, &Rpc::returned);
    std::set<raft::NodeId> voters;
    const auto found = std::ranges::find_if(asked, [&](const Rpc* rpc) {
        voters.insert(rpc->to);
        return voters.size() + 1 >= inquiry.majority;
    });
    return found == asked.end() ? nullptr : *found;
}

bool suspectSilentWinners(Inquiry& inquiry, const std::vector<Rpcs>& candidacies)
{
    const Rpc* example = nullptr;
    raft::Duration longest{};
    bool wereAllWaiting = true;
    for (const Rpcs& asked : candidacies) {
        const Rpc* won = decidingVote(inquiry, asked);
        if (won == nullptr)
            continue;
        const auto next = std::ranges::find_if(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
            return (rpc.from == won->from || (rpc.to == won->from && rpc.delivered))
                && (rpc.term > won->term || (rpc.term == won->term && !rpc.isBallot()));
        });
        const Mark until =
            next == inquiry.ledger.rpcs.end() ? Mark{inquiry.ledger.size, inquiry.end} : next->sent;
        const bool wasTold = std::ranges::any_of(
            asked, [&](const Rpc* rpc) { return rpc->returned && rpc->replyTerm > won->term; });
        if (until.t - won->returned.t < milliseconds(200) || wasTold
            || !inquiry.isUnchanged(won->returned, until) || inquiry.wasStalled(won->returned.t, until.t))
            continue;
        wereAllWaiting =
            wereAllWaiting && std::ranges::any_of(asked, [](const Rpc* rpc) { return !rpc->returned; });
        example = won;
        longest = until.t - won->returned.t;
    }
    if (example == nullptr)
        return false;
    const bool hasLed =
        std::ranges::any_of(inquiry.ledger.rpcs, [](const Rpc& rpc) { return !rpc.isBallot(); });
    Text sign = Tr::tr("%1 had a majority of the votes in term %2, and sent no AppendEntries for %3.")
                    .arg(text::of(example->from), text::of(example->term), text::duration(longest));
    if (wereAllWaiting && hasLed)
        addSentence(sign, Tr::tr("Another of its requests had got no reply."));
    inquiry.suspect(wereAllWaiting && hasLed ? "waits-for-all-votes" : "silent-winner", example->from,
                    {example->returned.n}, sign);
    return true;
}

// The voter had not voted in that term, knew no later one, and had no better log.
Rpcs groundlessDenials(const Inquiry& inquiry, Mark from)
{
    std::map<raft::NodeId, LogPosition> logs;
    for (const raft::NodeId& node : inquiry.group)
        logs[node] = logEndOf(inquiry, node);
    return inquiry.rpcsWhere([&](const Rpc& denial) {
        if (denial.kind != Rpc::Kind::Vote || denial.sent < from || !denial.isRejected()
            || denial.replyTerm > denial.term || !logs.contains(denial.to) || denial.last < logs[denial.to])
            return false;
        return std::ranges::none_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
            const bool hasReached = rpc.to == denial.to && rpc.delivered && rpc.delivered < denial.answered;
            return rpc.kind != Rpc::Kind::PreVote && rpc.term >= denial.term
                && ((rpc.from == denial.to
                     && rpc.sent.t < denial.answered.t + milliseconds(rpc.term == denial.term ? 50 : 0))
                    || (hasReached && (rpc.term > denial.term || rpc.isAccepted)));
        });
    });
}

// A candidate's claim must reach what it has acknowledged or sent.
void suspectModestCandidates(Inquiry& inquiry, const std::vector<Rpcs>& candidacies)
{
    for (const Rpcs& asked : candidacies) {
        const Rpc& ballot = *asked.front();
        const auto& log = inquiry.evidence.state.node(ballot.from)->log;
        const bool isDenied = std::ranges::any_of(
            asked, [](const Rpc* rpc) { return rpc->isRejected() && rpc->replyTerm <= rpc->term; });
        if (isDenied && ballot.last < LogPosition{log.lastTerm(), log.lastIndex()})
            return inquiry.suspect("wrong-last-log", ballot.from, {ballot.sent.n},
                                   Tr::tr("The log of %1 reaches %2, but its RequestVote says %3.")
                                       .arg(text::of(ballot.from), place(log.lastIndex(), log.lastTerm()),
                                            place(ballot.last.index, ballot.last.term)));
    }
}

bool suspectVoters(Inquiry& inquiry, Mark from)
{
    const Rpcs denials = groundlessDenials(inquiry, from);
    if (denials.size() < 2)
        return false;
    std::map<raft::NodeId, raft::NodeId> votes;
    std::size_t changedVotes = 0;
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        if (rpc.kind != Rpc::Kind::Vote)
            continue;
        votes[rpc.from] = rpc.from;
        const raft::NodeId before = rpc.isAccepted ? std::exchange(votes[rpc.to], rpc.from) : raft::NodeId();
        changedVotes += !before.isEmpty() && before != rpc.from ? 1U : 0U;
    }
    const Rpc& last = *denials.back();
    const LogPosition own = logEndOf(inquiry, last.to);
    const std::vector<std::uint64_t> events{denials.front()->answered.n, last.answered.n};
    const bool blamesLogs =
        !last.last.index.isZero() && (changedVotes > 0 || std::ranges::all_of(denials, [&](const Rpc* rpc) {
                                          return rpc->last.index < logEndOf(inquiry, rpc->to).index;
                                      }));
    // A node that has never voted has no vote to clear.
    const auto untouched = std::ranges::find_if(denials, [&](const Rpc* denial) {
        return std::ranges::none_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
            return rpc.sent < denial->answered
                && (rpc.from == denial->to || (rpc.to == denial->to && rpc.isAccepted));
        });
    });
    if (untouched != denials.end())
        inquiry.suspect("denies-every-vote", (*untouched)->to, {(*untouched)->answered.n},
                        Tr::tr("%1 denied %2 its vote, although it had never voted and its log was empty.")
                            .arg(text::of((*untouched)->to), text::of((*untouched)->from)));
    if (blamesLogs)
        inquiry.suspect("denies-up-to-date-log", last.to, events,
                        Tr::tr("%1 denied %2 its vote in term %3, although its own log ends at %4 and the "
                               "candidate's at %5.")
                            .arg(text::of(last.to), text::of(last.from), text::of(last.term),
                                 place(own.index, own.term), place(last.last.index, last.last.term)));
    inquiry.suspect("vote-not-cleared", last.to, events,
                    Tr::tr("Votes were denied %1 times by nodes that had not voted in that term and had no "
                           "better log, last by %2 in term %3.")
                        .arg(text::of(denials.size()), text::of(last.to), text::of(last.term)));
    return true;
}

bool suspectIdleFavorites(Inquiry& inquiry, const std::vector<Rpcs>& candidacies, Mark from)
{
    std::map<raft::NodeId, LogPosition> logs;
    for (const raft::NodeId& node : inquiry.group)
        logs[node] = logEndOf(inquiry, node);
    const auto canWin = [&](const raft::NodeId& node) {
        return logs.contains(node)
            && static_cast<std::size_t>(std::ranges::count_if(
                   logs, [&](const auto& other) { return other.second <= logs.at(node); }))
            >= inquiry.majority;
    };
    Mark idle = from;
    for (const Rpcs& asked : candidacies)
        idle = canWin(asked.front()->from) ? asked.front()->sent : idle;
    const Rpcs denied = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return rpc.isBallot() && rpc.sent > idle && canWin(rpc.to) && rpc.isRejected();
    });
    if (denied.size() < 3 || inquiry.since(idle) < milliseconds(1'500))
        return false;
    inquiry.suspect(
        "timer-reset-by-denied-request", denied.back()->to,
        {denied.front()->answered.n, denied.back()->answered.n},
        Tr::tr("%1 could win, but started no election for %2. It denied %3 requests of candidates that could "
               "not.")
            .arg(text::of(denied.back()->to), text::duration(inquiry.since(idle)), text::of(denied.size())));
    return true;
}

// A node that was told of a term must go beyond it in its next election.
bool suspectLowTerms(Inquiry& inquiry, const std::vector<Rpcs>& candidacies)
{
    for (const Rpcs& asked : candidacies) {
        const Rpc& own = *asked.front();
        for (const Rpc& rpc : inquiry.ledger.rpcs) {
            const bool isRequest = rpc.to == own.from && rpc.kind != Rpc::Kind::PreVote;
            const Mark told = isRequest ? rpc.answered : rpc.from == own.from ? rpc.returned : Mark();
            const raft::Term term = isRequest ? rpc.term : rpc.replyTerm;
            if (own.kind != Rpc::Kind::Vote || told < inquiry.calm || term < own.term
                || own.sent.t - told.t < milliseconds(50))
                continue;
            inquiry.suspect("term-not-adopted", own.from, {told.n, own.sent.n},
                            Tr::tr("%1 had heard of term %2, and then started an election for term %3.")
                                .arg(text::of(own.from), text::of(term), text::of(own.term)));
            return true;
        }
    }
    return false;
}

void suspectCandidates(Inquiry& inquiry, const std::vector<Rpcs>& candidacies)
{
    std::map<raft::Term, std::vector<const Rpc*>> rivals;
    std::vector<const Rpc*> partial;
    for (const Rpcs& asked : candidacies) {
        const Rpc& first = *asked.front();
        rivals[first.term].push_back(&first);
        const bool skipsPeer = std::ranges::any_of(inquiry.group, [&](const raft::NodeId& peer) {
            return peer != first.from && std::ranges::none_of(asked, [&](const Rpc* rpc) {
                       return rpc->to == peer && rpc->sent.t - first.sent.t < milliseconds(150);
                   });
        });
        if (skipsPeer && inquiry.since(first.sent) > milliseconds(150))
            partial.push_back(&first);
    }
    if (partial.size() >= 2)
        inquiry.suspect("votes-requested-in-turn", partial.back()->from, {partial.back()->sent.n},
                        Tr::tr("In %1 elections, the candidate asked a reachable node late or not at all.")
                            .arg(text::of(partial.size())));
    const auto ties = static_cast<std::size_t>(std::ranges::count_if(rivals, [](const auto& term) {
        return term.second.size() > 1 && term.second[1]->sent.t - term.second[0]->sent.t < milliseconds(30);
    }));
    const Rpc &first = *candidacies.front().front(), &last = *candidacies.back().front();
    const raft::Duration pace = (inquiry.end - first.sent.t) / std::ssize(rivals);
    const Text paceSign = Tr::tr("Elections began about every %1.").arg(text::duration(pace));
    if (pace < milliseconds(40))
        inquiry.suspect("election-timeout-too-short", last.from, {last.sent.n}, paceSign);
    if (ties >= 3 && 2 * ties > rivals.size())
        inquiry.suspect("timeouts-not-random", last.from, {first.sent.n, last.sent.n},
                        Tr::tr("In %1 of %2 terms, several candidates started within 30 ms of each other.")
                            .arg(text::of(ties), text::of(rivals.size())));
    if (inquiry.since(last.sent) >= milliseconds(2'500))
        inquiry.suspect("no-election", last.from, {last.sent.n},
                        Tr::tr("After the election for term %1, no node started another for %2.")
                            .arg(text::of(last.term), text::duration(inquiry.since(last.sent))));
    else if (first.sent.t - inquiry.calm.t > milliseconds(2'000)
             && inquiry.since(first.sent) < first.sent.t - inquiry.calm.t && inquiry.hasFailed)
        inquiry.suspect("election-timeout-too-long", first.from, {first.sent.n},
                        Tr::tr("The first election began %1 after the last fault.")
                            .arg(text::duration(first.sent.t - inquiry.calm.t)));
}

// An election that began although nothing had come between its candidate and the leader.
struct Needless {
    const Rpc *ballot, *heard;
    raft::Duration silence,
        usual; // before the election, and between earlier heartbeats; 0 = there were too few
};

std::optional<Needless> needless(const Inquiry& inquiry, const Rpc& ballot)
{
    const Rpcs sent = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return !rpc.isBallot() && rpc.to == ballot.from && rpc.term.next() == ballot.term
            && rpc.sent.t < ballot.sent.t - milliseconds(15);
    });
    if (sent.empty() || !sent.back()->answered || !inquiry.isUnchanged(sent.back()->sent, ballot.sent)
        || inquiry.wasStalled(sent.back()->sent.t - milliseconds(200), ballot.sent.t))
        return std::nullopt;
    std::vector<raft::Duration> gaps;
    for (std::size_t k = 1; k < sent.size(); ++k) {
        if (const raft::Duration gap = sent[k]->sent.t - sent[k - 1]->sent.t; gap > milliseconds(8))
            gaps.push_back(gap);
    }
    std::ranges::sort(gaps);
    return Needless{&ballot, sent.back(), ballot.sent.t - sent.back()->delivered.t,
                    gaps.size() < 2 ? raft::Duration() : gaps[gaps.size() * 3 / 4]};
}

bool suspectRestlessLeader(Inquiry& inquiry, const Rpc& ballot)
{
    const Rpcs led = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return !rpc.isBallot() && rpc.from == ballot.from && rpc.term.next() == ballot.term && rpc.isAccepted
            && rpc.returned && rpc.returned < ballot.sent;
    });
    if (ballot.kind != Rpc::Kind::Vote || led.empty()
        || ballot.sent.t - led.back()->sent.t > milliseconds(200)
        || !inquiry.isUnchanged(led.back()->sent, ballot.sent))
        return false;
    inquiry.suspect("leader-starts-election", ballot.from, {led.back()->returned.n, ballot.sent.n},
                    Tr::tr("%1 led term %2 and was answered, but started an election.")
                        .arg(text::of(ballot.from), text::of(led.back()->term)));
    return true;
}

} // namespace

bool inquireLostLeaders(Inquiry& inquiry, Mark from, std::size_t least)
{
    constexpr std::size_t newest = 200;
    std::vector<Rpcs> candidacies = candidaciesSince(inquiry, from);
    candidacies.erase(candidacies.begin(),
                      candidacies.end() - static_cast<std::ptrdiff_t>(std::min(newest, candidacies.size())));
    std::vector<Needless> found;
    for (const Rpcs& asked : candidacies) {
        if (const auto election = needless(inquiry, *asked.front()))
            found.push_back(*election);
    }
    // Without a failed test, one such election after regular heartbeats may be the machine's fault.
    const bool isHabit = found.size() >= 2
        || (found.size() == 1 && found[0].silence > milliseconds(250) && found[0].usual == raft::Duration());
    if (found.size() < least || !(inquiry.hasFailed || isHabit))
        return inquiry.hasFailed
            && (std::ranges::any_of(
                    candidacies,
                    [&](const Rpcs& asked) { return suspectRestlessLeader(inquiry, *asked.front()); })
                || suspectSilentWinners(inquiry, candidacies));
    std::ranges::sort(found, {}, &Needless::silence);
    const Needless& typical = found[(found.size() - 1) / 2];
    const raft::NodeId follower = typical.ballot->from, leader = typical.heard->from;
    const std::vector<std::uint64_t> events{typical.heard->delivered.n, typical.ballot->sent.n};
    Text sign = Tr::tr("The leader %1 sent %2 nothing for %3, so %2 started an election.")
                    .arg(text::of(leader), text::of(follower), text::duration(typical.silence));
    const bool wasWaiting = std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
        return rpc.from == leader && rpc.term == typical.heard->term && !rpc.isBallot() && !rpc.returned
            && rpc.sent < typical.ballot->sent && rpc.sent.t > typical.heard->sent.t - milliseconds(200);
    });
    const bool isUnusual = typical.usual > raft::Duration() && typical.silence > 2 * typical.usual;
    const bool wereRivals = std::ranges::all_of(found, [&](const Needless& election) {
        return std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
            return rpc.isBallot() && rpc.from == election.ballot->from && rpc.term == election.heard->term;
        });
    });
    if (wereRivals && typical.silence < milliseconds(160))
        inquiry.suspect(
            "candidate-ignores-leader", follower, events,
            Tr::tr("%1 was a candidate in term %2, heard from the leader %3, and started another election.")
                .arg(text::of(follower), text::of(typical.heard->term), text::of(leader)));
    if (typical.silence < milliseconds(100)
        || (typical.silence <= typical.usual && typical.usual < milliseconds(160))) {
        inquiry.suspect("heartbeat-does-not-reset-timer", follower, events,
                        Tr::tr("%1 started an election only %2 after it had answered the leader %3.")
                            .arg(text::of(follower), text::duration(typical.silence), text::of(leader)));
    } else if (wasWaiting && (isUnusual || typical.usual == raft::Duration())) {
        addSentence(sign, Tr::tr("Another of its requests had got no reply."));
        inquiry.suspect("leader-waits-for-reply", leader, events, sign);
        inquiry.suspect("slow-heartbeats", leader, events, sign);
    } else {
        inquiry.suspect(isUnusual ? "leader-fell-silent" : "slow-heartbeats", leader, events, sign);
    }
    return true;
}

void inquireNoLeader(Inquiry& inquiry)
{
    constexpr std::size_t newest = 200;
    Mark from = inquiry.calm;
    for (const Rpc& rpc : inquiry.ledger.rpcs)
        from = !rpc.isBallot() && inquiry.isInGroup(rpc.to) && rpc.isAccepted ? std::max(from, rpc.delivered)
                                                                              : from;
    if (inquiry.since(from) < milliseconds(inquiry.hasFailed ? 1'000 : 3'000))
        return;
    inquiry.miss(Tr::tr("%1 could reach each other, but had no leader for the last %2.")
                     .arg(text::nodes(inquiry.group), text::duration(inquiry.since(from))));
    std::vector<Rpcs> candidacies = candidaciesSince(inquiry, from);
    std::erase_if(candidacies, [&](const Rpcs& asked) { return !inquiry.isInGroup(asked.front()->from); });
    if (candidacies.empty())
        return inquiry.suspect(
            "no-election", {}, {from.n},
            Tr::tr("No node started an election for %1.").arg(text::duration(inquiry.since(from))));
    candidacies.erase(candidacies.begin(),
                      candidacies.end() - static_cast<std::ptrdiff_t>(std::min(newest, candidacies.size())));
    suspectSilentWinners(inquiry, candidacies);
    suspectModestCandidates(inquiry, candidacies);
    suspectVoters(inquiry, std::max(from, candidacies.front().front()->sent));
    suspectIdleFavorites(inquiry, candidacies, from);
    suspectLowTerms(inquiry, candidacies);
    suspectCandidates(inquiry, candidacies);
}

// A node has acted as the leader of a term that it did not win.
void inquireUsurper(Inquiry& inquiry, const raft::NodeId& node, raft::Term term)
{
    const Rpcs earlier =
        inquiry.rpcsWhere([&](const Rpc& rpc) { return rpc.from == node && rpc.term < term; });
    const bool hasAsked = std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
        return rpc.isBallot() && rpc.from == node && rpc.term == term;
    });
    const auto grant = std::find_if(earlier.rbegin(), earlier.rend(),
                                    [](const Rpc* rpc) { return rpc->isBallot() && rpc->isAccepted; });
    if (grant == earlier.rend())
        return;
    const bool hasLed = std::ranges::any_of(
        earlier, [&](const Rpc* rpc) { return !rpc->isBallot() && rpc->term == (*grant)->term; });
    if (hasLed && !hasAsked)
        inquiry.suspect("former-leader-sends", node, {earlier.back()->sent.n},
                        Tr::tr("%1 had led term %2, and never asked for votes in term %3.")
                            .arg(text::of(node), text::of((*grant)->term), text::of(term)));
    else if (!hasLed)
        inquiry.suspect(hasAsked ? "stale-votes" : "term-raised-on-winning", node, {(*grant)->answered.n},
                        Tr::tr("%1 had got a vote in term %2, which it never led.")
                            .arg(text::of(node), text::of((*grant)->term)));
}

// A candidate can have entries only of terms that it led, or whose entries it was sent.
void inquireBoasts(Inquiry& inquiry)
{
    std::map<raft::NodeId, raft::Term> newest;
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        if (!rpc.isBallot()) {
            newest[rpc.from] = std::max(newest[rpc.from], rpc.term);
            newest[rpc.to] = std::max(newest[rpc.to], rpc.last.term);
            continue;
        }
        // Some programs give the placeholder in an empty log term 1.
        if (rpc.last.term <= std::max(newest[rpc.from], raft::Term(1)))
            continue;
        if (rpc.last.term >= rpc.term || !inquiry.hasWon(rpc.from, rpc.last.term))
            return inquiry.suspect("wrong-last-log", rpc.from, {rpc.sent.n},
                                   Tr::tr("%1 had no entry of term %2, but named it as its lastLogTerm.")
                                       .arg(text::of(rpc.from), text::of(rpc.last.term)));
        newest[rpc.from] = rpc.last.term;
    }
}

// What GetState() and Start() told the tester, against what the node's messages show.
void inquireClaims(Inquiry& inquiry)
{
    namespace witness = raft::trace::witness;
    std::set<std::pair<raft::NodeId, raft::Term>> checked;
    for (const Sighting& seen : inquiry.ledger.sightings) {
        const bool claims = seen.what == witness::leads || seen.what == witness::start;
        if (!claims || !checked.emplace(seen.node, seen.term).second || inquiry.hasWon(seen.node, seen.term))
            continue;
        // Its messages say which term it is really in.
        const auto next = std::ranges::find_if(
            inquiry.ledger.rpcs, [&](const Rpc& rpc) { return rpc.from == seen.node && rpc.sent > seen.at; });
        if (next != inquiry.ledger.rpcs.end() && !next->isBallot() && next->term != seen.term
            && inquiry.hasWon(seen.node, next->term))
            return inquiry.suspect("wrong-term-reported", seen.node, {seen.at.n, next->sent.n},
                                   Tr::tr("%1 led term %2, but told the tester that its term is %3.")
                                       .arg(text::of(seen.node), text::of(next->term), text::of(seen.term)));
        return inquiry.suspect(
            "claims-unwon-term", seen.node, {seen.at.n},
            Tr::tr("%1 told the tester that it leads term %2, in which it had no majority of the votes.")
                .arg(text::of(seen.node), text::of(seen.term)));
    }
    const Rpc* reign = inquiry.reign;
    if (reign == nullptr)
        return;
    const auto isLate = [&](const Sighting& seen) {
        return seen.at.t > reign->sent.t + milliseconds(300) && seen.at > inquiry.calm;
    };
    const auto hasLedSince = [&](const Sighting& seen) {
        return isLate(seen) && std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
                   return !rpc.isBallot() && rpc.from == reign->from && rpc.isAccepted
                       && rpc.sent.t > seen.at.t + milliseconds(50);
               });
    };
    for (const std::string_view what : {witness::follows, witness::refusal}) {
        if (const Sighting* denial = inquiry.latest(what, reign->from, hasLedSince))
            inquiry.suspect(
                "denies-leadership", reign->from, {reign->sent.n, denial->at.n},
                Tr::tr("%1 sent AppendEntries in term %2, but told the tester that it does not lead.")
                    .arg(text::of(reign->from), text::of(reign->term)));
    }
    for (const raft::NodeId& node : inquiry.group) {
        for (const std::string_view what : {witness::follows, witness::leads}) {
            const Sighting* state =
                inquiry.latest(what, node, [&](const Sighting& seen) { return seen.at > inquiry.calm; });
            const bool wasTold =
                state != nullptr && std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
                    return rpc.to == node && !rpc.isBallot() && rpc.term == reign->term && rpc.answered
                        && rpc.answered.t < state->at.t - milliseconds(10);
                });
            if (wasTold && state->term < reign->term)
                inquiry.suspect("term-not-adopted", node, {state->at.n},
                                Tr::tr("%1 had heard of term %2, but told the tester that its term is %3.")
                                    .arg(text::of(node), text::of(reign->term), text::of(state->term)));
        }
    }
}

} // namespace ui::why
