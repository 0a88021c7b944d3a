// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/trail.h"

#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/progress.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

// The first of the unbroken row of states up to this one that pass a test. It is the one that made them pass.
template <class Test>
const ProbedState* firstWith(const ProbedState* state, Test test)
{
    if (state == nullptr || !test(*state))
        return nullptr;
    while (state->before != nullptr && test(*state->before))
        state = state->before;
    return state;
}

Mark shortlyBefore(const Inquiry& inquiry, Duration time)
{
    const raft::Time at = inquiry.end.t - std::min<Duration>(time, inquiry.end.t);
    return {std::min(inquiry.evidence.store.firstAtOrAfter(at), inquiry.end.n), at};
}

} // namespace

Trail::Trail(const Inquiry& inquiry, const WrongSteps& wrong)
    : m_inquiry(inquiry)
    , m_history(StateHistory::of(inquiry))
{
    using enum Part;
    const Complaint& complaint = inquiry.complaint;
    const Nodes named = complaint.node.isEmpty() ? Nodes() : Nodes{complaint.node};
    const Violation* disputed = inquiry.firstViolation("applied-different-commands");
    const Sighting* applied = inquiry.latest(witness::apply, complaint.node);
    switch (complaint.kind) {
    case Complaint::DifferentCommands:
    case Complaint::CommitWithoutMajority:
        if (disputed != nullptr)
            followEntry(disputed->index, disputed->at);
        else if (applied != nullptr)
            followEntry(complaint.index.isZero() ? applied->index : complaint.index, inquiry.end);
        break;
    case Complaint::WrongResult:
        m_links.push_back({{Snapshot, Service, Apply}});
        if (disputed != nullptr)
            followEntry(disputed->index, disputed->at);
        break;
    case Complaint::OutOfOrder:
    case Complaint::BadSnapshot:
    case Complaint::LogTooLarge:
        m_links.push_back({{Snapshot}});
        m_links.push_back({{Storage, Log, Apply}, named, shortlyBefore(inquiry, threshold::electionRound)});
        if (applied != nullptr) {
            tell(toldApply(*applied));
            tellWrite(m_history.at(applied->node, applied->at.n), Variable::Applied);
        }
        if (complaint.kind == Complaint::BadSnapshot)
            tellSnapshot(complaint.node);
        break;
    case Complaint::WrongLeader:
        m_links.push_back({{Storage, Vote, Role, StepDown}, {}, inquiry.wait});
        tellElection();
        break;
    case Complaint::WrongIndex:
        m_links.push_back({{Storage, Log}, {}, inquiry.end});
        break;
    case Complaint::Crash:
        followCrash();
        break;
    case Complaint::NoLeader:
    case Complaint::UnstableTerm:
    case Complaint::StartRefused:
    case Complaint::NoAgreement:
    case Complaint::TooSlow:
    case Complaint::TimedOut:
        followStandstill();
        break;
    case Complaint::Expectation:
    case Complaint::Unknown:
        followStandstill();
        [[fallthrough]];
    case Complaint::NoVerdict:
    case Complaint::Passed:
    case Complaint::Violation:
        // No message says what went wrong, so the first violation is the failure.
        if (const auto first = std::ranges::find_if(wrong, &WrongStep::violation); first != wrong.end())
            m_links.push_back({{first->code->part}, {first->node}, first->at, first->at, {}, first->term});
        break;
    case Complaint::TooManyRpcs:
    case Complaint::TooManyBytes:
    case Complaint::Race:
        break;
    }

    // A violation is seen in the messages, so the step that made it lies further back.
    for (const WrongStep* followed = nullptr;;) {
        const auto first = std::ranges::find_if(wrong, [&](const WrongStep& step) { return passes(step); });
        if (first == wrong.end() || first->violation == nullptr || &*first == followed)
            break;
        followed = &*first;
        followViolation(*first);
    }
}

bool Trail::passes(const WrongStep& step) const
{
    return std::ranges::any_of(m_links, [&](const Link& link) { return fits(link, step); });
}

bool Trail::fits(const Link& link, const WrongStep& step) const
{
    const Part part = step.code->part;
    if (!std::ranges::contains(link.parts, part)
        || (!link.nodes.empty() && !std::ranges::contains(link.nodes, step.node)) || step.until < link.from
        || (link.to && step.at > link.to))
        return false;
    // A node whose term falls goes through the terms below it a second time.
    const bool isFall = step.where.variable == Variable::Term && step.handling == nullptr
        && step.code == Code("term-not-adopted");
    if (!link.term.isZero())
        return step.term == link.term || (isFall && step.term > link.term);

    const auto leaders = m_inquiry.ledger.leaderships.find(step.term);
    const std::size_t elected = leaders != m_inquiry.ledger.leaderships.end() ? leaders->second.size() : 0;
    const auto probedLeaders = m_history.leaders.find(step.term);
    const bool hasTwoLeaders =
        elected > 1 || (probedLeaders != m_history.leaders.end() && probedLeaders->second.size() > 1);
    // A second vote does harm only if it elects a second leader.
    if (part == Part::Vote || step.code == Code("forgot-vote"))
        return hasTwoLeaders;
    const Index index = link.entry.index;
    if (index.isZero())
        return true;
    // A wrong comparison of logs does harm only if it elects a leader that lacks the entry.
    if (part == Part::Ballot && elected > 0) {
        const Rpc& first = *leaders->second.begin()->second.front();
        const ProbedState* leader = m_history.at(first.from, first.sent.n);
        return step.violation != nullptr || leader == nullptr || !leader->hasOrCovers(link.entry);
    }
    return part != Part::Ballot
        && ((step.from <= index && index <= step.to) || (part == Part::Storage && hasTwoLeaders));
}

void Trail::followViolation(const WrongStep& step)
{
    using enum Part;
    const Violation& violation = *step.violation;
    const Part part = step.code->part;
    const Mark started = m_inquiry.startOf(violation.nodes.front(), step.at);
    if (part == Vote || part == Role)
        m_links.push_back({{Storage, Vote, Role, StepDown},
                           part == Vote ? Nodes{step.node} : Nodes(),
                           {},
                           step.at,
                           {},
                           violation.term});
    else if (part == Storage || part == StepDown || part == Apply)
        m_links.push_back({{Storage, part == StepDown ? StepDown : Snapshot, part == Storage ? Ballot : part},
                           violation.nodes,
                           started,
                           step.at});
    else if (part != Service && std::ranges::all_of(m_links, [](const Link& link) {
                 return link.entry.index.isZero() || !link.to;
             }))
        followEntry(std::max(violation.index, Index(1)), step.at);
}

// The nodes disagree about an entry, or one has lost it. Whatever stored, counted or replaced that entry is on the way.
void Trail::followEntry(Index index, Mark at)
{
    using enum Part;
    Sightings applies;
    for (const Sighting* seen : m_inquiry.all(witness::apply)) {
        if (seen->index == index && seen->at <= at && (applies.empty() || seen->text != applies.back()->text))
            applies.push_back(seen);
    }
    // The tester may submit one command twice, so the entry is known by its term.
    const ProbedState* first =
        applies.empty() ? nullptr : m_history.at(applies.front()->node, applies.front()->at.n);
    const LogPosition entry{first != nullptr ? first->termAt(index) : Term(), index};
    m_links.push_back({{Storage, Snapshot, Ballot, Vote, Role, Log, Progress, Commit}, {}, {}, at, entry});
    // A leader of an old term can write any entry.
    if (const Violation* stale = m_inquiry.firstViolation("accepted-stale-term");
        stale != nullptr && stale->at <= at)
        m_links.push_back({{StepDown}, stale->nodes, stale->at, stale->at});
    for (const Sighting* applied : applies)
        tellApplied(*applied);
}

// The node that has crashed is the one with a bad variable. Without one, it can be any.
void Trail::followCrash()
{
    using enum Part;
    const Suspected bad = examineCrash(m_inquiry);
    const NodeId node = bad ? bad->detection.node : NodeId();
    const Nodes suspects = node.isEmpty() ? m_inquiry.awaited : Nodes{node};
    const Mark lately = shortlyBefore(m_inquiry, threshold::scheduling);
    const ProbedState* state = m_history.at(node, m_inquiry.end.n);
    m_links.push_back({{Storage, Snapshot}, suspects, lately});
    if (!bad || bad->code == Code("commit-beyond-log") || bad->code == Code("nextindex-beyond-log"))
        m_links.push_back({{Log, Commit}, suspects, m_history.states.empty() ? Mark() : lately});
    // A node whose log ends before its commit index has lost an entry, or was told to commit too much.
    if (bad && state != nullptr && state->commit > state->lastIndex())
        m_links.push_back({{Storage, Ballot, Vote, Role, Log, Progress, Commit},
                           {},
                           {},
                           {},
                           {{}, state->lastIndex().next()}});
    // A check of the lab's own may notice the wrong log of another node.
    if (!bad)
        m_links.push_back({{Log}, {}, m_inquiry.end});
}

// A command needs a leader, its replicas, a commit and an apply. The trail goes back from the first that did not come.
void Trail::followStandstill()
{
    using enum Part;
    const Nodes& nodes = m_inquiry.awaited;
    const Mark lately = std::max(m_inquiry.wait, shortlyBefore(m_inquiry, threshold::slowestRound));
    m_links.push_back({{Storage, Snapshot, StepDown}, nodes, lately});

    const Rpc* leadership = m_inquiry.leadership;
    if (leadership != nullptr || !m_inquiry.group.empty())
        m_stuck = leadership != nullptr ? leadership->from : m_inquiry.group.front();
    const std::optional<LogPosition> entry = awaitedEntry(m_inquiry);
    const bool isAboutLeader = !noProgress.has(m_inquiry.complaint.kind);
    if (isAboutLeader || leadership == nullptr || leaderlessPeriod(m_inquiry)) {
        m_links.push_back({{Ballot, Election}, nodes, lately});
        tellElection();
    }
    if (isAboutLeader || !entry)
        return;

    const Nodes lacking = followersWithout(m_inquiry, *entry);
    m_links.push_back(
        {{Log}, lacking.empty() ? nodes : lacking, shortlyBefore(m_inquiry, threshold::fewHeartbeats)});
    m_links.push_back({{Progress}, nodes, lately});
    if (m_inquiry.command != nullptr)
        tell(toldStart(*m_inquiry.command));
    if (!lacking.empty()) {
        m_stuck = lacking.front();
        return tellFollower(m_stuck);
    }
    m_links.push_back({{Apply}, nodes, lately});
    if (leadership == nullptr)
        return;

    const Rpcs& sent = m_inquiry.requestsOf(leadership->from, leadership->term);
    if (const Rpc& highest = **std::ranges::max_element(sent, {}, &Rpc::commit);
        highest.kind == Rpc::Kind::Append && m_inquiry.knowsLeaderCommit())
        tell(says::announcedCommit({highest.sent.n}, highest.from, highest.commit));
    // The node that has applied least is where the command is stuck.
    const auto lastApplied = [&](const NodeId& node) {
        const Sighting* applied = m_inquiry.latest(witness::apply, node);
        return std::pair(applied != nullptr ? applied->index : Index(), node != leadership->from);
    };
    m_stuck = std::ranges::min(m_inquiry.group, {}, lastApplied);
    if (m_stuck != leadership->from)
        tellFollower(m_stuck);
    tellWrite(m_history.at(m_stuck, m_inquiry.end.n), Variable::Commit);
    if (const Sighting* applied = m_inquiry.latest(witness::apply, m_stuck))
        tell(toldApply(*applied));
}

void Trail::tell(Claim claim)
{
    if (!std::ranges::contains(m_steps, claim))
        m_steps.push_back(std::move(claim));
}

// Tells the last write of a variable up to this state.
void Trail::tellWrite(const ProbedState* state, Variable variable)
{
    std::vector<Claim> claims;
    if (tellPlace(m_history, writerOf(state, variable), claims))
        tell(claims.front());
}

// How an entry came into a node's log, and why the node took it for committed.
void Trail::tellApplied(const Sighting& applied)
{
    const Index index = applied.index;
    const ProbedState* state = m_history.at(applied.node, applied.at.n);
    const LogPosition entry{state != nullptr ? state->termAt(index) : Term(), index};
    const auto known = m_inquiry.ledger.entries.find(entry);
    const Ledger::SentEntry* sent =
        known != m_inquiry.ledger.entries.end() ? &known->second : sentEntryOf(m_inquiry, applied);
    if (sent != nullptr)
        tell(says::sentCommand({sent->request->sent.n}, sent->request->from, {sent->entry->data}, index));
    tellWrite(firstWith(state, [&](const ProbedState& each) { return each.has(entry); }), Variable::Log);
    tellWrite(firstWith(state, [&](const ProbedState& each) { return each.commit >= index; }),
              Variable::Commit);
    tell(toldApply(applied));
}

// The last snapshot that a node sent on applyCh, and where it came from.
void Trail::tellSnapshot(const NodeId& node)
{
    const Sighting* applied = m_inquiry.latest(witness::applySnapshot, node);
    if (applied == nullptr)
        return;
    const Rpc* offer = m_inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Snapshot && rpc.to == applied->node && rpc.delivered
            && rpc.delivered < applied->at;
    });
    if (const Sighting* given = m_inquiry.snapshotOf(offer != nullptr ? offer->from : applied->node,
                                                     offer != nullptr ? offer->sent : applied->at))
        tell(toldSnapshot(*given));
    if (offer != nullptr)
        tell(toldRequest(*offer));
    tell(toldSnapshot(*applied));
}

// The last election among the connected nodes, and how it went.
void Trail::tellElection()
{
    const std::vector<Rpcs> candidacies = candidaciesIn(m_inquiry.recent);
    if (candidacies.empty() || candidacies.back().front()->kind != Rpc::Kind::Vote)
        return;
    const Rpc& ballot = *candidacies.back().front();
    m_stuck = ballot.from;
    tellWrite(m_history.at(ballot.from, ballot.sent.n), Variable::Term);
    tell(says::askedForVotes({ballot.sent.n}, ballot.from, ballot.term));
    for (const Rpc* rpc : where(candidacies.back(), &Rpc::isRejected))
        tell(says::deniedVote({rpc->answered.n, rpc->sent.n}, rpc->to, rpc->from, rpc->term));
    if (const Rpcs& led = m_inquiry.requestsOf(ballot.from, ballot.term); !led.empty())
        tell(says::led({led.front()->sent.n}, ballot.from, ballot.term));
}

// The last request that a follower answered, and what both sides made of it.
void Trail::tellFollower(const NodeId& follower)
{
    const Rpc* rpc = m_inquiry.lastRpc([&](const Rpc& each) {
        return each.to == follower && each.kind == Rpc::Kind::Append
            && (each.isAccepted || each.isMismatch());
    });
    if (rpc == nullptr)
        return;
    tell(toldPrevious(*rpc));
    if (!rpc->isAccepted)
        tell(says::rejected({rpc->answered.n}, follower, rpc->previous.index));
    else if (m_inquiry.knowsLeaderCommit())
        tell(says::acceptedUpTo({rpc->answered.n}, follower, rpc->commit, rpc->last.index));
    std::vector<Claim> places;
    if (const Handling* handling = m_history.handlingOf(*rpc))
        tellPlace(m_history, {handling->handled}, places);
    if (!rpc->isAccepted)
        tellPlace(m_history, {m_history.replyPathOf(*rpc), Variable::Next}, places);
    for (Claim& place : places)
        tell(std::move(place));
}

std::vector<Claim> Trail::steps() const
{
    std::vector<Claim> steps = m_steps;
    std::ranges::stable_sort(steps, {}, [](const Claim& claim) { return claim.events.front(); });
    return steps;
}

} // namespace addon::diagnosis
