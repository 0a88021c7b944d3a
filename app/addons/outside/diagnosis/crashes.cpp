// SPDX-License-Identifier: MIT
// Go names the line of a panic or an exit. The run shows what was special about that moment.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/stateclaims.h"
#include "app/addons/outside/diagnosis/stateplace.h"
#include "app/addons/outside/diagnosis/suspicion.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

// The position in a slice that Go's message names: "index out of range [-1]", "slice bounds out of range [:7] with …".
std::optional<std::int64_t> badPositionIn(const std::string& message)
{
    constexpr std::string_view phrase = "out of range [";
    const std::size_t at = message.find(phrase);
    if (at == std::string::npos)
        return std::nullopt;
    const char* number = message.c_str() + at + phrase.size();
    return std::strtoll(number + (*number == ':' ? 1 : 0), nullptr, 10);
}

// In real time, a panic is recorded when Go has printed it, so the last request tells its moment better.
bool isAtEnd(const Inquiry& inquiry, Mark mark)
{
    return inquiry.ledger.rpcs.back().sent.t - mark.t < threshold::fewHeartbeats;
}

// The requests whose handlers were running when the program ended, the newest first.
Rpcs openRequests(const Inquiry& inquiry)
{
    Rpcs open = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return rpc.delivered > inquiry.startOf(rpc.to, inquiry.end) && !rpc.answered
            && isAtEnd(inquiry, rpc.delivered);
    });
    std::ranges::sort(open, std::greater(), &Rpc::delivered);
    return open;
}

// A lab may also end the program with a check of its own, which leaves no message.
Detected detectStaleSnapshot(const Inquiry& inquiry)
{
    const Rpcs open = openRequests(inquiry);
    if (open.empty() || open.front()->kind != Rpc::Kind::Snapshot || !inquiry.complaint.message.empty())
        return std::nullopt;
    const Rpc& late = *open.front();
    const Sighting* own = inquiry.snapshotOf(late.to, late.delivered);
    const Rpc* earlier = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Snapshot && rpc.to == late.to && rpc.isAccepted
            && rpc.answered < late.delivered && rpc.last.index >= late.last.index;
    });
    const bool hasOwn = own != nullptr && own->index >= late.last.index;
    if (!hasOwn && earlier == nullptr)
        return std::nullopt;
    Detection detection{
        late.to,
        {hasOwn ? toldSnapshot(*own)
                : says::acknowledged({earlier->answered.n}, late.to, earlier->last.index, earlier->last.term),
         says::handlingSnapshot({late.delivered.n}, late.to, late.last.index)}};
    if (const Sighting* panic = inquiry.latest(witness::panic))
        detection.place = parsePlace(panic->text);
    return detection;
}

Suspected examineHandlers(const Inquiry& inquiry, const Sighting& panic, std::int64_t position)
{
    for (const Rpc* rpc :
         where(openRequests(inquiry), [](const Rpc& each) { return each.kind != Rpc::Kind::Snapshot; })) {
        const Index index = rpc->previous.index, end = inquiry.logEndOf(rpc->to, rpc->delivered).index;
        const Sighting* snapshot = inquiry.snapshotOf(rpc->to, panic.at);
        // Programs put an index at its own position, or one off.
        const std::int64_t expected =
            static_cast<std::int64_t>(index.value() - (snapshot != nullptr ? snapshot->index.value() : 0));
        if (position < expected - 1 || position > expected + 1)
            continue;
        const Claim handling =
            (rpc->isBallot() ? says::handlingBallot : says::handling)({rpc->delivered.n}, rpc->to, index);
        if (position < 0 && snapshot != nullptr)
            return {{"index-inside-snapshot", {rpc->to, {toldSnapshot(*snapshot), handling}}}};
        if (index > end)
            return {{rpc->isBallot() ? Code("lastlogindex-beyond-log") : Code("prevlogindex-beyond-log"),
                     {rpc->to, {handling, says::logEndedBy({rpc->delivered.n}, rpc->to, end)}}}};
    }
    return std::nullopt;
}

// Go does not say which node panicked. The probes show which one has a variable that leads to the bad position, and
// which function made it so. If the message names no position, any bad variable counts that has just been in use.
class BadVariables {
public:
    BadVariables(const Inquiry& inquiry, const ProbedState& now, std::optional<std::int64_t> position)
        : m_inquiry(inquiry)
        , m_history(StateHistory::of(inquiry))
        , m_now(now)
        , m_node(now.seen->node)
        , m_position(position)
    { }

    Suspected examine() const
    {
        for (std::size_t peer = 0; peer < m_now.next.size(); ++peer) {
            if (Suspected found = NodeId::numbered(peer) != m_node ? examineNext(peer) : std::nullopt)
                return found;
        }
        const bool isOfMake = StateHistory::lastChange(&m_now, Variable::Snapshot) == nullptr;
        if ((!isOfMake && !m_history.trustsLog(m_now)) || !m_history.trusts(Variable::Commit))
            return std::nullopt;
        const auto isAhead = [](const ProbedState& state) { return state.commit > state.lastIndex(); };
        const Index commit = m_now.commit.value_or(Index()), applied = m_now.applied.value_or(m_now.base());
        if (isAhead(m_now) && m_history.trustsLog(m_now)
            && (!m_position
                || (positionOf(m_now.lastIndex()) <= m_position && m_position <= positionOf(commit) + slack)))
            return tell("commit-beyond-log", beyondLog(Variable::Commit, commit), isAhead,
                        {Variable::Commit, Variable::Log});
        const auto isBehind = [](const ProbedState& state) { return state.applied < state.base(); };
        if (applied >= m_now.base() || !leadsToPosition(applied) || (!m_position && commit <= applied))
            return std::nullopt;
        return tell(isOfMake ? Code("lastapplied-not-restored") : Code("index-inside-snapshot"),
                    insideSnapshot(Variable::Applied, applied), isBehind,
                    {Variable::Snapshot, Variable::Applied});
    }

private:
    // A lab may read the entry before or after an index, and may or may not keep a placeholder in front of its log.
    static constexpr std::int64_t slack = 2;

    std::int64_t positionOf(Index index) const
    {
        return static_cast<std::int64_t>(index.value()) - static_cast<std::int64_t>(m_now.base().value());
    }
    bool leadsToPosition(Index index) const
    {
        return !m_position || std::abs(positionOf(index) - *m_position) <= slack;
    }

    Claim beyondLog(Variable variable, Index value) const
    {
        return reads::beyondLog({m_now.seen->at.n}, m_node, m_history.nameOf(variable), value,
                                m_now.lastIndex());
    }
    Claim insideSnapshot(Variable variable, Index value) const
    {
        return reads::insideSnapshot({m_now.seen->at.n}, m_node, m_history.nameOf(variable), value,
                                     m_now.base());
    }

    Suspected examineNext(std::size_t peer) const
    {
        const Index next = m_now.next[peer];
        const auto isSame = [&](const ProbedState& state) {
            return peer < state.next.size() && state.next[peer] == next;
        };
        // Of another node, only a nextIndex counts that it has just written. It may also have cleared the whole list.
        const bool isFresh = m_now.changes.contains(Variable::Next)
            && m_inquiry.since(m_now.seen->at) < threshold::scheduling
            && std::ranges::count(m_now.next, Index()) + 1 < std::ssize(m_now.next);
        if (m_now.role != raft::Role::Leader && !isFresh)
            return std::nullopt;
        // A log without a placeholder has a nextIndex of 0 from the election on, which alone explains no crash.
        const ProbedState* written = StateHistory::lastChange(&m_now, Variable::Next);
        const bool isOfElection =
            written == nullptr || written->before->next.empty() || written->changes.contains(Variable::Role);
        if (next.isZero() && m_position.value_or(isOfElection ? 0 : -1) < 0
            && (m_now.base().isZero() || m_history.trustsLog(m_now)))
            return tell("nextindex-below-one",
                        reads::nextBelowOne({m_now.seen->at.n}, m_node, NodeId::numbered(peer)), isSame,
                        {Variable::Next});
        if (!m_history.trustsLog(m_now) || !leadsToPosition(next))
            return std::nullopt;
        if (next > m_now.lastIndex().next())
            return tell("nextindex-beyond-log", beyondLog(Variable::Next, next), isSame, {Variable::Next});
        if (next <= m_now.base()
            && m_position.value_or(0) < 0) // That is no mistake, so the place is that of the panic.
            return tell("index-inside-snapshot", insideSnapshot(Variable::Next, next), isSame, {});
        return std::nullopt;
    }

    // The place is the write to one of these variables since which the state has been bad.
    template <class IsBad>
    Suspected tell(Code kind, Claim claim, IsBad isBad, std::initializer_list<Variable> written) const
    {
        const ProbedState* first = &m_now;
        while (first->before != nullptr && isBad(*first->before))
            first = first->before;
        Detection detection{m_node, {std::move(claim)}};
        const auto* variable =
            std::ranges::find_if(written, [&](Variable each) { return first->changes.contains(each); });
        if (variable != written.end() && first->before != nullptr)
            detection.place = tellPlace(m_history, {first->seen, *variable}, detection.evidence);
        return {{kind, std::move(detection)}};
    }

    const Inquiry& m_inquiry;
    const StateHistory& m_history;
    const ProbedState& m_now;
    NodeId m_node;
    std::optional<std::int64_t> m_position;
};

Suspected examineVariables(const Inquiry& inquiry, std::optional<std::int64_t> position)
{
    // Without a position, a handler that has just begun is likelier than a variable that was bad before.
    const Rpcs open = position ? Rpcs() : openRequests(inquiry);
    const Sighting* newest = inquiry.latest(witness::state);
    const Sighting* handled = inquiry.latest(witness::handled);
    const bool isInHandler = newest == nullptr || (handled != nullptr && handled->at > newest->at)
        || (!open.empty() && open.front()->delivered > newest->at);
    if (isInHandler && !open.empty() && inquiry.since(open.front()->delivered) < threshold::crossing)
        return std::nullopt;
    std::vector<const ProbedState*> states;
    for (const NodeId& node : inquiry.awaited) {
        const ProbedState* now = StateHistory::of(inquiry).at(node, inquiry.end.n);
        if (now != nullptr && (position || inquiry.since(now->seen->at) < threshold::fewHeartbeats))
            states.push_back(now);
    }
    std::ranges::sort(states, std::greater(), [](const ProbedState* state) { return state->seen->at; });
    for (const ProbedState* state : states) {
        if (Suspected found = BadVariables(inquiry, *state, position).examine())
            return found;
    }
    return std::nullopt;
}

Suspected examineMoment(const Inquiry& inquiry, const Sighting& panic, std::int64_t position)
{
    if (auto handler = examineHandlers(inquiry, panic, position))
        return handler;
    if (auto variable = examineVariables(inquiry, position))
        return variable;
    const Sighting* read = inquiry.latest(witness::restore, {}, [&](const Sighting& seen) {
        return snapshotSizeOf(seen) > 0 && seen.at > inquiry.startOf(seen.node, panic.at)
            && inquiry.latest(witness::apply, seen.node,
                              [&](const Sighting& applied) { return applied.at > seen.at; })
            == nullptr;
    });
    if (read != nullptr && position < 0)
        return {{"lastapplied-not-restored",
                 {read->node,
                  {says::readSnapshot({read->at.n}, read->node, {snapshotSizeOf(*read)}),
                   says::appliedAtMost({panic.at.n}, read->node, Index())}}}};
    if (position >= 0)
        return std::nullopt;
    // Nothing tells which of the nodes that have a snapshot has read below it.
    if (std::ranges::any_of(inquiry.awaited, [&](const NodeId& node) {
            return inquiry.snapshotOf(node, panic.at) != nullptr;
        }))
        return {{"index-inside-snapshot",
                 {.node = {}, .evidence = {}, .bearing = Bearing::Weak, .events = {panic.at.n}}}};
    const Rpc* lowest = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Append && rpc.previous.index.isZero() && !rpc.isAccepted
            && inquiry.since(rpc.sent) < threshold::longestWait;
    });
    if (lowest == nullptr)
        return std::nullopt;
    return {{"nextindex-below-one", {lowest->from, {toldPrevious(*lowest)}}}};
}

} // namespace

Suspected examineCrash(const Inquiry& inquiry)
{
    const Sighting* panic = inquiry.latest(witness::panic);
    const std::optional<std::int64_t> position =
        panic != nullptr ? badPositionIn(panic->detail) : std::nullopt;
    Suspected found =
        position ? examineMoment(inquiry, *panic, *position) : examineVariables(inquiry, std::nullopt);
    // Where Make has left a variable out, the probes know a better place than the line that stumbled over it.
    const bool isOfMake =
        found && found->code->origin == Origin::Restart && !inquiry.all(witness::made).empty();
    if (found && panic != nullptr && !found->detection.place && !isOfMake)
        found->detection.place = parsePlace(panic->text);
    return found;
}

Examiners crashExaminers()
{
    return {
        {{Complaint::Crash}, as("stale-snapshot-not-ignored", detectStaleSnapshot)},
        {{Complaint::Crash}, examineCrash},
    };
}

} // namespace addon::diagnosis
