// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/symptom.h"

#include "raftcore/analysis/check/safetymonitor.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/cluster/lab/changedrun.h"
#include "raftcore/trace/history.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using Kind = Symptom::Kind;

namespace {

const Raft* newestLeaderOf(const cluster::ClusterCore& core)
{
    const Raft* newest = nullptr;
    for (const NodeId& id : core.nodeIds()) {
        const auto& replica = core.node(id)->replica;
        if (replica && replica->raft().role() == Role::Leader
            && (newest == nullptr || replica->raft().currentTerm() > newest->currentTerm()))
            newest = &replica->raft();
    }
    return newest;
}

// Looks at the nodes of a Lab after every step, and adds up the time during which they show the symptom.
class SymptomWatch {
public:
    SymptomWatch(const Symptom& symptom, const trace::Header& header)
        : m_symptom(symptom)
        , m_roundTrip(2 * (header.delay + header.jitter + header.diskLatency))
    { }

    void look(const cluster::Lab& lab)
    {
        advanceTo(lab.now());
        m_core = &lab.core();
        if (m_symptom.lasts() || lab.now() >= m_symptom.from)
            m_shows = shows() || (m_shows && !m_symptom.lasts());
    }

    Duration total()
    {
        advanceTo(m_symptom.until);
        return m_symptom.lasts() ? m_total : Duration(m_shows ? 1 : 0);
    }

private:
    void advanceTo(Time now)
    {
        now = std::clamp(now, m_symptom.from, m_symptom.until);
        if (m_shows)
            m_total += now - m_before;
        m_before = now;
    }

    [[nodiscard]] const Raft* raftOf(const NodeId& id) const
    {
        const cluster::ServerNode* node = m_core->node(id);
        return node != nullptr && node->replica ? &node->replica->raft() : nullptr;
    }

    // One lost heartbeat is not yet silence.
    [[nodiscard]] Time freshSince(const Raft& node) const
    {
        return m_core->node(node.id())->localNow() - 2 * node.options().heartbeatInterval - m_roundTrip;
    }

    [[nodiscard]] bool isFresh(const Raft& leader, const PeerProgress& peer) const
    {
        const Raft* follower = raftOf(peer.peer);
        return peer.heardAt >= freshSince(leader) && (follower == nullptr || !follower->hasForgotten());
    }

    [[nodiscard]] bool hasMajority(const Raft* leader) const
    {
        if (leader == nullptr || leader->role() != Role::Leader || !m_core->node(leader->id())->isRunning())
            return false;
        const std::vector<PeerProgress> peers = leader->progress();
        const auto isHeard = [&](const NodeId& id) -> std::optional<bool> {
            const auto peer = std::ranges::find(peers, id, &PeerProgress::peer);
            return id == leader->id() || (peer != peers.end() && isFresh(*leader, *peer));
        };
        return quorumState(leader->configuration(), isHeard) == QuorumState::Won;
    }

    [[nodiscard]] bool hears(const Raft& node, const Raft& leader) const
    {
        return &node == &leader || node.hasHeard(leader.id(), freshSince(node));
    }

    [[nodiscard]] bool lags(const Raft& node, const Raft& leader) const
    {
        const Index index = m_symptom.index;
        if (m_symptom.kind == Kind::Unaware)
            return node.commitIndex() < std::min(index, leader.commitIndex());
        const auto own = node.log().termAt(index);
        const auto wanted = leader.log().termAt(index);
        return index <= leader.log().lastIndex()
            && (node.durableIndex() < index || (own && wanted && own != wanted));
    }

    // A changed run may have another leader, so this follows the current leader.
    bool isLeaderInTrouble()
    {
        const Raft* leader = raftOf(m_leader);
        if (leader == nullptr) {
            leader = newestLeaderOf(*m_core);
            m_leader = leader != nullptr ? leader->id() : NodeId();
            m_term = leader != nullptr ? leader->currentTerm() : Term();
            return false;
        }
        return leader->role() != Role::Leader
            || (m_symptom.kind == Kind::Challenged
                && std::ranges::any_of(m_core->nodeIds(), [&](const NodeId& id) {
                       return raftOf(id) != nullptr && raftOf(id)->currentTerm() > m_term;
                   }));
    }

    bool shows()
    {
        const Raft* node = raftOf(m_symptom.node);
        const Raft* leader = newestLeaderOf(*m_core);
        const bool areBothUp = node != nullptr && leader != nullptr;
        switch (m_symptom.kind) {
        case Kind::NoLeader:
            return !hasMajority(leader);
        case Kind::NoMajority:
            return !hasMajority(node);
        case Kind::Uncommitted:
            return node == nullptr || node->log().termAt(m_symptom.index) > m_symptom.term
                || (node->log().lastIndex() >= m_symptom.index && node->commitIndex() < m_symptom.index);
        case Kind::Lagging:
        case Kind::Unaware:
            return !areBothUp || lags(*node, *leader);
        case Kind::Unheard:
            return !areBothUp || !hears(*node, *leader);
        case Kind::StaysLeader:
            return node != nullptr && node->role() == Role::Leader;
        case Kind::TermAhead:
            return areBothUp && node->currentTerm() > leader->currentTerm();
        case Kind::Challenged:
        case Kind::Deposed:
            return isLeaderInTrouble();
        case Kind::Committed:
            return node != nullptr && node->commitIndex() >= m_symptom.index;
        case Kind::Unanswered:
        case Kind::CannotCommit:
        case Kind::SlowCommit:
        case Kind::Unstable:
        case Kind::ChangeUnfinished:
        case Kind::Violation:
            break; // Only the events tell.
        }
        return false;
    }

    const Symptom& m_symptom;
    Duration m_roundTrip;
    const cluster::ClusterCore* m_core = nullptr;
    bool m_shows = false;
    Time m_before{};
    Duration m_total{};
    NodeId m_leader;
    Term m_term;
};

Duration waitFor(const trace::Requested& request, const Symptom& symptom, const trace::TraceStore& run)
{
    Time answered = symptom.until;
    run.forEach(run.firstAtOrAfter(symptom.from), run.size(), [&](const trace::Event& event) {
        const auto* reply = std::get_if<trace::Responded>(&event.body);
        if (reply != nullptr && reply->client == request.client && reply->serial == request.serial
            && reply->outcome == trace::Outcome::Ok)
            answered = event.t;
        return answered == symptom.until;
    });
    return answered - symptom.from;
}

// How long the newest leader takes for a few writes in a row, if no timer takes its office. One would be left to chance.
Duration timeToCommit(cluster::Lab& lab)
{
    constexpr int writes = 8;
    constexpr int maxTimeouts = 10; // A client gives up after this many election timeouts.
    const Duration patience = maxTimeouts * lab.core().tuning().electionTimeoutMax;
    const Raft* leader = newestLeaderOf(lab.core());
    const NodeId id = leader != nullptr ? leader->id() : NodeId();
    const Term term = leader != nullptr ? leader->currentTerm() : Term();
    const auto write = [&] {
        const cluster::ServerNode* node = lab.core().node(id);
        if (node == nullptr || !node->replica)
            return false;
        const Index entry = node->replica->raft().log().lastIndex().next();
        const auto isCommitted = [&] {
            return node->replica && node->replica->raft().currentTerm() == term
                && node->replica->raft().commitIndex() >= entry;
        };
        (void)lab.give(cluster::command::AppendCommand{id, "why", {"set why 1"}, {}, {}});
        lab.runUntil(lab.now() + patience, isCommitted);
        return isCommitted();
    };
    (void)lab.give(cluster::command::ElectionsByHand{true});
    (void)lab.give(cluster::command::SetRule{Rule::CheckQuorum, false});
    (void)lab.give(cluster::command::AbortTransfer{});
    (void)lab.give(cluster::command::AbortChange{});
    bool commits = write(); // This one may wait behind older writes, and does not count.
    const Time start = lab.now();
    for (int i = 0; commits && i < writes; ++i)
        commits = write();
    return commits ? lab.now() - start : writes * patience;
}

bool completesChange(Time since, const trace::TraceStore& run)
{
    bool isDone = false;
    run.forEach(run.firstAtOrAfter(since), run.size(), [&isDone](const trace::Event& event) {
        const auto* change = std::get_if<MembersChanging>(&event.body);
        isDone = change != nullptr && change->what == MembersChanging::What::Done;
        return !isDone;
    });
    return isDone;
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

} // namespace

Result<Duration> measure(const Symptom& symptom, const trace::TraceStore& run,
                         const cluster::RunChange& change, const std::function<bool(double)>& progress)
{
    SymptomWatch watch(symptom, run.header());
    const bool needsWrite = symptom.kind == Kind::CannotCommit || symptom.kind == Kind::SlowCommit;
    const auto lab = cluster::runChanged(
        run, change,
        {needsWrite ? symptom.from : symptom.until, {}, progress, [&watch](const cluster::Lab& each) {
             watch.look(each);
         }});
    if (!lab || !*lab)
        return lab ? Error{} : lab.error();
    if (symptom.kind == Kind::Unstable) {
        trace::History history((*lab)->trace());
        const Term before = history.stateAt(symptom.from).highestTerm;
        return Duration(history.stateAt(symptom.until).highestTerm.value() - before.value());
    }
    if (needsWrite)
        return timeToCommit(**lab);
    if (symptom.kind == Kind::ChangeUnfinished)
        return Duration(completesChange(symptom.from, *(*lab)->trace()) ? 0 : 1);
    trace::Event event;
    if (symptom.event != 0 && run.read(symptom.event, event)) {
        if (const auto* request = std::get_if<trace::Requested>(&event.body);
            request != nullptr && symptom.kind == Kind::Unanswered)
            return waitFor(*request, symptom, *(*lab)->trace());
        if (const auto* violated = std::get_if<trace::Violated>(&event.body))
            return Duration(violates(violated->property, *(*lab)->trace()) ? 1 : 0);
    }
    return watch.total();
}

Text reliefWords(const Symptom& symptom)
{
    const Text who = text::of(symptom.node);
    switch (symptom.kind) {
    case Kind::NoLeader:
        return Tr::tr("the cluster soon has a working leader");
    case Kind::NoMajority:
        return Tr::tr("%1 hears from a majority").arg(who);
    case Kind::Uncommitted:
        return Tr::tr("the entry gets committed");
    case Kind::Lagging:
    case Kind::Unaware:
        return Tr::tr("%1 keeps up with the leader").arg(who);
    case Kind::Unheard:
        return Tr::tr("%1 hears from the leader").arg(who);
    case Kind::Unanswered:
        return Tr::tr("the request gets its reply");
    case Kind::StaysLeader:
        return Tr::tr("%1 steps down").arg(who);
    case Kind::CannotCommit:
        return Tr::tr("the leader can commit");
    case Kind::SlowCommit:
        return Tr::tr("a commit takes at most half as long");
    case Kind::Unstable:
        return Tr::tr("there are at most half as many elections");
    case Kind::TermAhead:
        return Tr::tr("%1 stays in the leader's term").arg(who);
    case Kind::ChangeUnfinished:
        return Tr::tr("the membership change is completed");
    case Kind::Challenged:
        return Tr::tr("this election does not take place");
    case Kind::Deposed:
        return Tr::tr("the leader stays in office");
    case Kind::Committed:
        return Tr::tr("the entry is not committed at that point");
    case Kind::Violation:
        break;
    }
    return Tr::tr("the property holds");
}

} // namespace ui::why
