// SPDX-License-Identifier: MIT
// Why another program does not keep its leader, or tells the tester something else than its peers.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/suspicion.h"

#include <algorithm>
#include <set>

namespace addon::diagnosis {

namespace {

// The lab's own interval between heartbeats: the usual pause before an empty request, after one that was answered at
// once. It is 0 if the run has too few of them.
Duration heartbeatIntervalOf(const Inquiry& inquiry)
{
    constexpr Duration burst =
        std::chrono::milliseconds(8); // closer requests have other reasons than a timer
    std::vector<Duration> gaps;
    for (const auto& [term, leaders] : inquiry.ledger.leaderships) {
        for (const auto& [node, requests] : leaders) {
            std::map<NodeId, const Rpc*> latest;
            for (const Rpc* rpc : requests) {
                const Rpc* before = std::exchange(latest[rpc->to], rpc);
                if (before != nullptr && !before->isMismatch() && before->returned && !rpc->hasEntries()
                    && before->returned < rpc->sent && rpc->sent.t - before->sent.t > burst)
                    gaps.push_back(rpc->sent.t - before->sent.t);
            }
        }
    }
    std::ranges::sort(gaps);
    return gaps.size() < 2 ? Duration() : gaps[gaps.size() / 2];
}

// An election that began although nothing had come between its candidate and the leader.
struct NeedlessElection {
    const Rpc *ballot, *heard;
    Duration silence() const { return ballot->sent.t - heard->delivered.t; }
};

// Whether the sender of this request had heard of a later term, or begun one, before an event.
bool wasDeposed(const Inquiry& inquiry, const Rpc& request, Mark before)
{
    const auto isBefore = [&](Mark mark) { return mark && mark < before; };
    return inquiry.lastRpc([&](const Rpc& rpc) {
        const bool isLater = rpc.term > request.term && rpc.kind != Rpc::Kind::PreVote;
        return rpc.from == request.from
            ? (isLater && isBefore(rpc.sent)) || (rpc.replyTerm > request.term && isBefore(rpc.returned))
            : rpc.to == request.from && isLater && isBefore(rpc.delivered);
    }) != nullptr;
}

std::vector<NeedlessElection> needlessElectionsIn(const Inquiry& inquiry, const Rpcs& rpcs)
{
    std::vector<NeedlessElection> found;
    for (const Rpcs& asked : candidaciesIn(rpcs)) {
        const Rpc& ballot = *asked.front();
        const Rpc* heard = inquiry.lastRpc([&](const Rpc& rpc) {
            return !rpc.isBallot() && rpc.to == ballot.from && rpc.term.next() == ballot.term
                && rpc.sent.t < ballot.sent.t - threshold::crossing;
        });
        if (heard != nullptr && heard->answered && heard->answered.t < ballot.sent.t - threshold::crossing
            && inquiry.isUnchanged(heard->sent, ballot.sent) && !wasDeposed(inquiry, *heard, ballot.sent)
            && !inquiry.wasStalled(heard->sent.t - threshold::fewHeartbeats, ballot.sent.t))
            found.push_back({&ballot, heard});
    }
    std::ranges::sort(found, {}, &NeedlessElection::silence);
    return found;
}

// The newest request that the leader had sent when it fell silent, if it was still without a reply at `until`.
const Rpc* awaitedRequest(const Inquiry& inquiry, const Rpc& last, Mark until)
{
    const Rpcs open = where(inquiry.requestsOf(last.from, last.term), [&](const Rpc& rpc) {
        return rpc.sent < until && rpc.sent.t > last.sent.t - threshold::fewHeartbeats
            && (!rpc.returned || rpc.returned > until);
    });
    const auto own = std::ranges::find(open, &last);
    return own != open.end() ? *own : open.empty() ? nullptr : open.back();
}

Suspected tellSilence(const Inquiry& inquiry, const Rpc& last, const NodeId& follower, Period silence,
                      bool isUnusual)
{
    Detection detection{
        last.from,
        {says::sentNothing({silence.from.n, silence.to.n}, last.from, follower, silence.length())}};
    const Rpc* open = awaitedRequest(inquiry, last, silence.to);
    if (open != nullptr && isUnusual)
        detection.evidence.push_back(says::awaitedReply({open->sent.n, silence.to.n}, last.from, open->to));
    return {{!isUnusual            ? Code("slow-heartbeats")
                 : open != nullptr ? Code("leader-waits-for-reply")
                                   : Code("leader-fell-silent"),
             detection}};
}

// The present leader has stopped sending to a follower.
Suspected examineSilentLeader(const Inquiry& inquiry)
{
    const Rpc* leadership = inquiry.leadership;
    for (const NodeId& follower : leadership != nullptr ? inquiry.group : Nodes()) {
        const Rpc* last = inquiry.lastRpc([&](const Rpc& rpc) {
            return !rpc.isBallot() && rpc.from == leadership->from && rpc.to == follower
                && rpc.sent < inquiry.end;
        });
        last = last != nullptr && last->term == leadership->term ? last : leadership;
        const Period silence{std::max(inquiry.calm, last->sent), inquiry.end};
        if (follower != leadership->from && silence.length() >= inquiry.patience(threshold::electionRound)
            && !inquiry.wasStalled(silence.from.t, silence.to.t))
            return tellSilence(inquiry, *last, follower, silence, true);
    }
    return std::nullopt;
}

// An old leader still claims to lead, because nothing reached it while it was connected to the new one.
Suspected examineUninformedLeader(const Inquiry& inquiry)
{
    // The tester gives a node that it has reconnected at least this long to hear from the leader.
    constexpr Duration allowed = std::chrono::milliseconds(450);
    const Sighting* claim = inquiry.latest(witness::leads);
    if (claim == nullptr || inquiry.requestsOf(claim->node, claim->term).empty()
        || wasDeposed(inquiry, *inquiry.requestsOf(claim->node, claim->term).front(), claim->at))
        return std::nullopt;
    const Rpcs sent = inquiry.rpcsWhere(
        [&](const Rpc& rpc) { return !rpc.isBallot() && rpc.to == claim->node && rpc.term > claim->term; });
    for (std::size_t k = 0; k < sent.size(); ++k) {
        const Rpc& last = *sent[k];
        const Period silence{last.sent, k + 1 < sent.size() ? sent[k + 1]->sent : inquiry.end};
        if (silence.length() < allowed || inquiry.isUnchanged(silence.from, silence.to)
            || inquiry.wasStalled(silence.from.t, silence.to.t))
            continue;
        const bool isUsual = silence.length() <= 2 * heartbeatIntervalOf(inquiry);
        auto told = tellSilence(inquiry, last, claim->node, silence, !isUsual);
        if (isUsual)
            told->detection.text = Tr::tr("heartbeats are too far apart for the test, so an old leader does "
                                          "not hear of the new term in time. Send about ten a second.");
        told->detection.evidence.push_back(says::claimedToLead({claim->at.n}, claim->node, claim->term));
        return told;
    }
    return std::nullopt;
}

Suspected classifyNeedless(const Inquiry& inquiry, const std::vector<NeedlessElection>& found)
{
    const NeedlessElection& typical = found[(found.size() - 1) / 2];
    const Rpc &ballot = *typical.ballot, &heard = *typical.heard;
    if (typical.silence() >= threshold::shortestTimeout) {
        const Duration interval = heartbeatIntervalOf(inquiry);
        const Rpc* next = nullptr;
        for (const Rpc* rpc : inquiry.requestsOf(heard.from, heard.term))
            next = next == nullptr && rpc->to == heard.to && rpc->sent > heard.sent ? rpc : next;
        const Period silence{heard.sent, next != nullptr ? std::min(next->sent, ballot.sent) : ballot.sent};
        const bool isUnusual = interval > Duration() ? silence.length() > 2 * interval
                                                     : awaitedRequest(inquiry, heard, silence.to) != nullptr;
        auto told = tellSilence(inquiry, heard, heard.to, silence, isUnusual);
        told->detection.evidence.push_back(says::askedForVotes({ballot.sent.n}, ballot.from, ballot.term));
        return told;
    }
    const auto rivalOf = [&](const NeedlessElection& election) {
        return inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.kind == Rpc::Kind::Vote && rpc.opensElection && rpc.from == election.ballot->from
                && rpc.term == election.heard->term;
        });
    };
    Detection detection{ballot.from,
                        {says::timedOutEarly({ballot.sent.n, heard.delivered.n}, ballot.from,
                                             typical.silence(), heard.from)}};
    if (std::ranges::all_of(found, rivalOf)) {
        detection.evidence.insert(detection.evidence.begin(),
                                  says::askedForVotes({rivalOf(typical)->sent.n}, ballot.from, heard.term));
        return {{"candidate-ignores-leader", detection}};
    }
    if (std::ranges::all_of(found, [](const NeedlessElection& each) { return each.heard->isMismatch(); }))
        detection.evidence.push_back(says::rejected({heard.answered.n}, heard.to, heard.previous.index));
    return {{"heartbeat-does-not-reset-timer", detection}};
}

Suspected examineLostLeaders(const Inquiry& inquiry)
{
    constexpr std::size_t habit =
        3; // fewer needless elections may be the fault of the machine or of lost messages
    if (!inquiry.isReadable)
        return std::nullopt;
    if (inquiry.complaint.kind == Complaint::WrongLeader)
        return examineUninformedLeader(inquiry);
    if (auto silent = examineSilentLeader(inquiry))
        return silent;
    // A leader that took the command and has had a second to work has no excuse, whatever came before it.
    const Rpc* leadership = inquiry.leadership;
    const Sighting* start = inquiry.command;
    if (leadership != nullptr && start != nullptr && start->node == leadership->from
        && start->term == leadership->term && inquiry.since(leadership->sent) >= threshold::electionRound
        && !inquiry.complaint.command.empty())
        return std::nullopt;
    std::vector<NeedlessElection> found = needlessElectionsIn(inquiry, inquiry.recent);
    if (found.size() >= (inquiry.hasFailed() ? 1 : habit))
        return classifyNeedless(inquiry, found);
    // The harm may have been done before the last wait.
    found = needlessElectionsIn(inquiry, inquiry.rpcsWhere(&Rpc::isBallot));
    if (found.size() < habit || !inquiry.hasFailed())
        return std::nullopt;
    auto earlier = classifyNeedless(inquiry, found);
    earlier->detection.bearing = Bearing::Weak;
    return earlier;
}

Detected detectRestlessLeader(const Inquiry& inquiry)
{
    for (const Rpcs& asked : inquiry.hasFailed() ? candidaciesIn(inquiry.recent) : std::vector<Rpcs>()) {
        const Rpc& ballot = *asked.front();
        const Rpcs led =
            where(inquiry.requestsOf(ballot.from, Term(ballot.term.value() - 1)), [&](const Rpc& rpc) {
                return rpc.isAccepted && rpc.returned && rpc.returned < ballot.sent;
            });
        if (ballot.kind == Rpc::Kind::Vote && !led.empty()
            && ballot.sent.t - led.back()->sent.t < threshold::fewHeartbeats
            && inquiry.isUnchanged(led.back()->sent, ballot.sent))
            return {{ballot.from,
                     {says::led({led.back()->sent.n}, ballot.from, led.back()->term),
                      says::askedForVotes({ballot.sent.n}, ballot.from, ballot.term)}}};
    }
    return std::nullopt;
}

// What GetState() and Start() told the tester, against the votes.
Suspected examineLeaderClaims(const Inquiry& inquiry)
{
    if (inquiry.ledger.firstUnreadable || !inquiry.hasFailed())
        return std::nullopt;
    std::set<std::pair<NodeId, Term>> checked;
    for (auto seen = inquiry.ledger.sightings.rbegin(); seen != inquiry.ledger.sightings.rend(); ++seen) {
        const bool claims = seen->what == witness::leads || seen->what == witness::start;
        if (!claims || !checked.emplace(seen->node, seen->term).second)
            continue;
        const Count votes = inquiry.votesOf(seen->node, seen->term);
        if (votes >= inquiry.majority || !inquiry.requestsOf(seen->node, seen->term).empty())
            continue;
        Detection detection{seen->node,
                            {says::claimedToLead({seen->at.n}, seen->node, seen->term)},
                            weakIf(seen->at < inquiry.wait)};
        // Its messages say which term it is really in.
        const auto next = std::ranges::find_if(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
            return rpc.from == seen->node && rpc.sent > seen->at;
        });
        const Rpc* before =
            inquiry.lastRpc([&](const Rpc& rpc) { return rpc.from == seen->node && rpc.sent < seen->at; });
        const Rpc* real = next != inquiry.ledger.rpcs.end() ? &*next : before;
        const bool ledLaterTerm = before != nullptr && !before->isBallot() && before->term > seen->term;
        real = ledLaterTerm ? before : real;
        const bool leadsOther = ledLaterTerm || (real != nullptr && !real->isBallot() && real->isAccepted);
        // While it waits for an agreement, the tester does not read the term that Start() returns.
        if (leadsOther && seen->what == witness::start && inquiry.complaint.kind == Complaint::NoAgreement)
            detection.bearing = Bearing::Aside;
        const bool hasAsked = inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.kind == Rpc::Kind::Vote && rpc.from == seen->node && rpc.term == seen->term;
        }) != nullptr;
        detection.evidence.push_back(leadsOther ? says::led({real->sent.n}, real->from, real->term)
                                         : hasAsked
                                         ? says::gotVotes({seen->at.n}, seen->node, seen->term, votes)
                                         : says::neverAskedForVotes({seen->at.n}, seen->node, seen->term));
        return {{leadsOther ? Code("wrong-term-reported") : Code("claims-unwon-term"), detection}};
    }
    return std::nullopt;
}

Detected detectDeniedLeadership(const Inquiry& inquiry)
{
    const Rpc* leadership = inquiry.leadership;
    const Rpcs accepted = leadership == nullptr
        ? Rpcs()
        : where(inquiry.requestsOf(leadership->from, leadership->term), &Rpc::isAccepted);
    for (const std::string_view what : {witness::follows, witness::refusal}) {
        const Sighting* denial =
            accepted.empty() ? nullptr : inquiry.latest(what, leadership->from, [&](const Sighting& seen) {
                return seen.at >= inquiry.wait && seen.at.t > leadership->sent.t + threshold::fewHeartbeats
                    && seen.at.t < accepted.back()->sent.t - threshold::scheduling;
            });
        if (denial != nullptr && !inquiry.wasStalled(leadership->sent.t, denial->at.t))
            return {{leadership->from,
                     {says::claimedToFollow({denial->at.n}, denial->node),
                      says::led({accepted.back()->sent.n}, leadership->from, leadership->term)}}};
    }
    return std::nullopt;
}

Detected detectOldTermReported(const Inquiry& inquiry)
{
    const Rpc* leadership = inquiry.leadership;
    for (const Rpc* rpc :
         leadership == nullptr ? Rpcs() : inquiry.requestsOf(leadership->from, leadership->term)) {
        for (const std::string_view what : {witness::follows, witness::leads}) {
            const Sighting* state = rpc->answered > inquiry.calm ? inquiry.latest(what, rpc->to) : nullptr;
            if (state != nullptr && state->term < rpc->term
                && state->at.t > rpc->answered.t + threshold::scheduling)
                return {{rpc->to,
                         {says::heardOfTerm({rpc->delivered.n}, rpc->to, rpc->term),
                          says::reportedTerm({state->at.n}, rpc->to, state->term)}}};
        }
    }
    return std::nullopt;
}

} // namespace

Examiners leaderExaminers()
{
    constexpr Complaints misreported = standstill | Complaints{Complaint::WrongLeader};
    return {
        {misreported, examineLeaderClaims},
        {standstill, as("denies-leadership", detectDeniedLeadership)},
        {misreported, as("term-not-adopted", detectOldTermReported)},
    };
}

Examiners heartbeatExaminers()
{
    constexpr Complaints unsteady = standstill | Complaints{Complaint::WrongIndex, Complaint::TooManyRpcs};
    return {
        {unsteady, as("leader-starts-election", detectRestlessLeader)},
        {unsteady | Complaints{Complaint::WrongLeader}, examineLostLeaders},
    };
}

} // namespace addon::diagnosis
