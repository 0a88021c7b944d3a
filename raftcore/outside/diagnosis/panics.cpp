// SPDX-License-Identifier: MIT
// Go names the line of a panic. The run shows what was special about that moment.
#include "raftcore/outside/diagnosis/cause.h"
#include "raftcore/outside/diagnosis/claimkinds.h"
#include "raftcore/outside/diagnosis/progress.h"
#include "raftcore/outside/diagnosis/stateclaims.h"
#include "raftcore/outside/diagnosis/stateplace.h"

#include <algorithm>

namespace ui::why::observed {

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

enum class BadIndex : std::uint8_t {
    PreviousBeyondLog,
    LastBeyondLog,
    CommitBeyondLog,
    NextBeyondLog,
    InsideSnapshot,
    BelowOne,
    AfterRestart,
    AfterSnapshot
};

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
    if (const Sighting* panic = inquiry.latest(witness::panic)) {
        detection.explains = panic->at.n;
        detection.place = parsePlace(panic->text);
    }
    return detection;
}

Classified<BadIndex> examineHandlers(const Inquiry& inquiry, const Sighting& panic, std::int64_t position)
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
            return {{BadIndex::InsideSnapshot, {rpc->to, {toldSnapshot(*snapshot), handling}}}};
        if (index > end)
            return {{rpc->isBallot() ? BadIndex::LastBeyondLog : BadIndex::PreviousBeyondLog,
                     {rpc->to, {handling, says::logEndedBy({rpc->delivered.n}, rpc->to, end)}}}};
    }
    return std::nullopt;
}

// Go does not say which node panicked. The probes show which one has a variable that leads to the bad position, and
// which function made it so.
class BadVariables {
public:
    BadVariables(const Inquiry& inquiry, const ProbedState& now, std::int64_t position)
        : m_inquiry(inquiry)
        , m_history(StateHistory::of(inquiry))
        , m_now(now)
        , m_node(now.seen->node)
        , m_position(position)
    { }

    Classified<BadIndex> examine() const
    {
        for (std::size_t peer = 0; peer < m_now.next.size(); ++peer) {
            if (Classified<BadIndex> found =
                    NodeId::numbered(peer) != m_node ? examineNext(peer) : std::nullopt)
                return found;
        }
        if (!m_history.trustsLog(m_now) || !m_history.trusts(Variable::Commit))
            return std::nullopt;
        const auto isAhead = [](const ProbedState& state) { return state.commit > state.lastIndex(); };
        const Index commit = m_now.commit.value_or(Index()), applied = m_now.applied.value_or(m_now.base());
        if (isAhead(m_now) && positionOf(m_now.lastIndex()) <= m_position
            && m_position <= positionOf(commit) + slack)
            return tell(BadIndex::CommitBeyondLog, beyondLog(Variable::Commit, commit), isAhead,
                        {Variable::Commit, Variable::Log});
        const auto isBehind = [](const ProbedState& state) { return state.applied < state.base(); };
        if (applied >= m_now.base() || !leadsToPosition(applied))
            return std::nullopt;
        const bool isOfMake = StateHistory::lastChange(&m_now, Variable::Snapshot) == nullptr;
        return tell(isOfMake ? BadIndex::AfterRestart : BadIndex::InsideSnapshot,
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
    bool leadsToPosition(Index index) const { return std::abs(positionOf(index) - m_position) <= slack; }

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

    Classified<BadIndex> examineNext(std::size_t peer) const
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
        if (next.isZero() && m_position < 0 && (m_now.base().isZero() || m_history.trustsLog(m_now)))
            return tell(BadIndex::BelowOne,
                        reads::nextBelowOne({m_now.seen->at.n}, m_node, NodeId::numbered(peer)), isSame,
                        {Variable::Next});
        if (!m_history.trustsLog(m_now) || !leadsToPosition(next))
            return std::nullopt;
        if (next > m_now.lastIndex().next())
            return tell(BadIndex::NextBeyondLog, beyondLog(Variable::Next, next), isSame, {Variable::Next});
        if (next <= m_now.base() && m_position < 0) // That is no mistake, so the place is that of the panic.
            return tell(BadIndex::InsideSnapshot, insideSnapshot(Variable::Next, next), isSame, {});
        return std::nullopt;
    }

    // The place is the write to one of these variables since which the state has been bad.
    template <class IsBad>
    Classified<BadIndex> tell(BadIndex kind, Claim claim, IsBad isBad,
                              std::initializer_list<Variable> written) const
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
    std::int64_t m_position;
};

// A follower was told to commit the entry at this position, and either never got it or had only just acknowledged it.
Detected findUnstoredCommit(const Inquiry& inquiry, const Sighting& panic, std::int64_t position)
{
    for (const NodeId& node : inquiry.awaited) {
        const Rpc* told = inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.kind == Rpc::Kind::Append && rpc.to == node && rpc.delivered && !rpc.isRejected();
        });
        if (told == nullptr || std::cmp_greater(position, told->commit.value() + 1))
            continue;
        const Index end = inquiry.logEndOf(node, panic.at).index;
        if (told->commit > end && std::cmp_greater_equal(position, end.value()))
            return {{node,
                     {says::gotCommit({told->delivered.n}, node, told->commit),
                      says::logEndedBy({panic.at.n}, node, end)}}};
        if (told->isAccepted && isAtEnd(inquiry, told->answered)
            && std::cmp_greater(position, told->previous.index.value())
            && std::cmp_less(position, std::min(told->commit, told->last.index).value()))
            return {{node, {says::acceptedUpTo({told->answered.n}, node, told->commit, told->last.index)}}};
    }
    return std::nullopt;
}

Classified<BadIndex> examineMoment(const Inquiry& inquiry, const Sighting& panic, std::int64_t position)
{
    if (auto handler = examineHandlers(inquiry, panic, position))
        return handler;
    for (const NodeId& node : inquiry.awaited) {
        const ProbedState* now = StateHistory::of(inquiry).at(node, panic.at.n);
        if (auto found = now != nullptr ? BadVariables(inquiry, *now, position).examine() : std::nullopt)
            return found;
    }
    const Sighting* read = inquiry.latest(witness::restore, {}, [&](const Sighting& seen) {
        return snapshotSizeOf(seen) > 0 && seen.at > inquiry.startOf(seen.node, panic.at)
            && inquiry.latest(witness::apply, seen.node,
                              [&](const Sighting& applied) { return applied.at > seen.at; })
            == nullptr;
    });
    if (read != nullptr && position < 0)
        return {{BadIndex::AfterRestart,
                 {read->node,
                  {says::readSnapshot({read->at.n}, read->node, {snapshotSizeOf(*read)}),
                   says::appliedAtMost({panic.at.n}, read->node, Index())}}}};
    if (const Sighting* taken = inquiry.latest(witness::snapshot))
        return {{position < 0 ? BadIndex::InsideSnapshot : BadIndex::AfterSnapshot,
                 {.node = {}, .evidence = {toldSnapshot(*taken)}, .isGuess = true}}};
    if (position >= 0) {
        const Detected unstored = findUnstoredCommit(inquiry, panic, position);
        return unstored ? Classified<BadIndex>({BadIndex::CommitBeyondLog, *unstored}) : std::nullopt;
    }
    const Rpc* lowest = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Append && rpc.previous.index.isZero() && !rpc.isAccepted
            && inquiry.since(rpc.sent) < threshold::longestWait;
    });
    if (lowest == nullptr)
        return std::nullopt;
    return {{BadIndex::BelowOne, {lowest->from, {toldPrevious(*lowest)}}}};
}

Classified<BadIndex> examinePanic(const Inquiry& inquiry)
{
    const Sighting* panic = inquiry.latest(witness::panic);
    const std::optional<std::int64_t> position =
        panic != nullptr ? badPositionIn(panic->detail) : std::nullopt;
    Classified<BadIndex> found = position ? examineMoment(inquiry, *panic, *position) : std::nullopt;
    if (found) {
        found->second.explains = panic->at.n;
        if (!found->second.place)
            found->second.place = parsePlace(panic->text);
    }
    return found;
}

} // namespace

NodeId nodeWithShortLog(const Inquiry& inquiry)
{
    const Classified<BadIndex> found = examinePanic(inquiry);
    return found && found->first == BadIndex::CommitBeyondLog ? found->second.node : NodeId();
}

Causes panicCauses()
{
    using raft::Rule;
    using raft::cite::paper;
    const auto bad = [](BadIndex kind) { return when(kind, examinePanic); };
    return {
        {"stale-snapshot-not-ignored",
         Step::Replication,
         {Complaint::Panic, Complaint::Unknown},
         detectStaleSnapshot,
         RAFT_TRANSLATE_NOOP("ui::why",
                             "InstallSnapshot does not ignore a snapshot that is no newer than the node's "
                             "own. A request can come late, or twice (Figure 13)."),
         paper("7"),
         {},
         "26-snapshots"},
        {"prevlogindex-beyond-log",
         Step::Replication,
         {Complaint::Panic},
         bad(BadIndex::PreviousBeyondLog),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower reads its log at prevLogIndex without checking that it is long "
                             "enough (Figure 2, AppendEntries rule 2)."),
         paper("5.3"),
         Rule::LogMatchingCheck,
         "07-figure-7"},
        {"lastlogindex-beyond-log",
         Step::Election,
         {Complaint::Panic},
         bad(BadIndex::LastBeyondLog),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the voter reads its log at the candidate's index. It must compare the two last "
                             "entries (Figure 2, RequestVote)."),
         paper("5.4.1"),
         Rule::ElectionRestriction,
         "11-election-restriction"},
        {"commit-beyond-log",
         Step::Commit,
         {Complaint::Panic},
         bad(BadIndex::CommitBeyondLog),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "commitIndex passes the end of the log: it is not limited to the last new "
                             "entry, or accepted entries were not stored (Figure 2, AppendEntries)."),
         paper("5.3"),
         Rule::CommitWithinMatch,
         "16-commit-within-match"},
        {"index-inside-snapshot",
         Step::Replication,
         {Complaint::Panic},
         bad(BadIndex::InsideSnapshot),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "an entry is read that a snapshot has discarded. Compare each index with that "
                             "of the snapshot first."),
         paper("7"),
         {},
         "26-snapshots"},
        {"nextindex-below-one",
         Step::Replication,
         {Complaint::Panic},
         bad(BadIndex::BelowOne),
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "nextIndex falls below 1. Lower it only if the logs do not match, and not for a failed call, a "
             "higher term or a late reply. A conflict hint can be 0 or unset."),
         paper("5.3"),
         {},
         "07-figure-7"},
        {"nextindex-beyond-log",
         Step::Replication,
         {Complaint::Panic},
         bad(BadIndex::NextBeyondLog),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "nextIndex passes the end of the leader's log. Set it from the request that was "
                             "answered, and ignore replies to requests of an earlier term."),
         paper("5.3"),
         Rule::AnswerWhatWasAsked,
         "15-what-was-asked"},
        {"lastapplied-not-restored", Step::Apply, {Complaint::Panic}, bad(BadIndex::AfterRestart)},
        {"snapshot-off-by-one", Step::Apply, {Complaint::Panic}, bad(BadIndex::AfterSnapshot)},
    };
}

} // namespace ui::why::observed
