// SPDX-License-Identifier: MIT
// Go names the line of a panic. The run shows what was special about that moment.
#include "raftcore/why/observed/cause.h"
#include "raftcore/why/observed/claimkinds.h"
#include "raftcore/why/observed/progress.h"
#include "raftcore/why/observed/stateclaims.h"
#include "raftcore/why/observed/stateplace.h"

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
    InsideSnapshot,
    BelowOne,
    AfterRestart,
    AfterSnapshot
};

// The handlers that were running, the newest first.
Classified<BadIndex> examineHandlers(const Inquiry& inquiry, const Sighting& panic, std::int64_t position)
{
    Rpcs open = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return rpc.kind != Rpc::Kind::Snapshot && rpc.delivered > inquiry.startOf(rpc.to, panic.at)
            && !rpc.answered
            && inquiry.ledger.rpcs.back().sent.t - rpc.delivered.t < threshold::fewHeartbeats;
    });
    std::ranges::sort(open, std::greater(), &Rpc::delivered);
    for (const Rpc* rpc : open) {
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

// Go does not say which node panicked. The probes show which leader had such a nextIndex, and who wrote it.
Detected findNextBelowOne(const Inquiry& inquiry, const Sighting& panic)
{
    const StateHistory& history = StateHistory::of(inquiry);
    for (const auto& [node, list] : history.states) {
        const ProbedState* now = history.at(node, panic.at.n);
        for (std::size_t k = 0; now != nullptr && now->role == raft::Role::Leader && k < now->next.size();
             ++k) {
            const ProbedState* first = nullptr;
            const ProbedState* state = now;
            for (; state != nullptr && k < state->next.size() && state->next[k].isZero();
                 state = state->before)
                first = state;
            if (first == nullptr || state == nullptr || k >= state->next.size()
                || NodeId::numbered(k) == node)
                continue;
            Detection detection{node, {reads::nextBelowOne({first->seen->at.n}, node, NodeId::numbered(k))}};
            detection.place = tellPlace(history, {first->seen, Variable::Next}, detection.evidence);
            return detection;
        }
    }
    return std::nullopt;
}

Classified<BadIndex> examineMoment(const Inquiry& inquiry, const Sighting& panic, std::int64_t position)
{
    if (auto handler = examineHandlers(inquiry, panic, position))
        return handler;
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
                 {{}, {toldSnapshot(*taken)}}}};
    if (position < 0) {
        if (Detected lowered = findNextBelowOne(inquiry, panic))
            return {{BadIndex::BelowOne, std::move(*lowered)}};
        const Rpc* lowest = inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.kind == Rpc::Kind::Append && rpc.previous.index.isZero() && !rpc.isAccepted
                && inquiry.since(rpc.sent) < threshold::longestWait;
        });
        if (lowest == nullptr)
            return std::nullopt;
        return {{BadIndex::BelowOne,
                 {lowest->from,
                  {says::sentPrevious({lowest->sent.n}, lowest->from, Index(), lowest->previous.term)}}}};
    }
    for (const NodeId& node : inquiry.awaited) {
        const Rpc* told = inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.kind == Rpc::Kind::Append && rpc.to == node && rpc.delivered && !rpc.isRejected();
        });
        const Index end = inquiry.logEndOf(node, panic.at).index;
        if (told != nullptr && told->commit > end && std::cmp_greater_equal(position, end.value())
            && std::cmp_less_equal(position, told->commit.value() + 1))
            return {{BadIndex::CommitBeyondLog,
                     {node,
                      {says::gotCommit({told->delivered.n}, node, told->commit),
                       says::logEndedBy({panic.at.n}, node, end)}}}};
    }
    return std::nullopt;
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

Causes panicCauses()
{
    using raft::Rule;
    using raft::cite::paper;
    const auto bad = [](BadIndex kind) { return when(kind, examinePanic); };
    return {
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
         RAFT_TRANSLATE_NOOP("ui::why",
                             "nextIndex falls below 1. Lower it only for a rejection that answers the "
                             "current request, and not for a failed call."),
         paper("5.3"),
         {},
         "07-figure-7"},
        {"lastapplied-not-restored", Step::Apply, {Complaint::Panic}, bad(BadIndex::AfterRestart)},
        {"snapshot-off-by-one", Step::Apply, {Complaint::Panic}, bad(BadIndex::AfterSnapshot)},
    };
}

} // namespace ui::why::observed
