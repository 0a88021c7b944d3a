// SPDX-License-Identifier: MIT
// Why a lab does not send a committed entry on applyCh, or not in its turn.
#include "raftcore/outside/diagnosis/cause.h"
#include "raftcore/outside/diagnosis/claimkinds.h"
#include "raftcore/outside/diagnosis/progress.h"

#include <algorithm>

namespace ui::why::observed {

namespace {

enum class Unapplied : std::uint8_t {
    Invalid,
    StartIndex,
    ApplyIndex,
    AfterRestart,
    Everywhere,
    OnFollower,
    OnLeader
};

Classified<Unapplied> examineApplier(const Inquiry& inquiry, const NodeId& node, const Sighting& start,
                                     Index index)
{
    const Mark started = inquiry.startOf(node, inquiry.end);
    const auto told = std::ranges::find_if(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
        return rpc.commit >= index && rpc.sent > started
            && (rpc.from == node || (rpc.to == node && rpc.isAccepted && rpc.last.index >= index));
    });
    const auto covers = [&](const Sighting& seen) { return seen.at > started && seen.index >= start.index; };
    if (told == inquiry.ledger.rpcs.end()
        || inquiry.since(told->sent) < inquiry.patience(threshold::fewHeartbeats)
        || inquiry.latest(witness::applySnapshot, node, covers) != nullptr)
        return std::nullopt;
    const auto isCommand = [&](const Sighting& seen) { return seen.text == start.text && seen.at > started; };
    const Sighting* right = inquiry.latest(witness::apply, node, [&](const Sighting& seen) {
        return isCommand(seen) && seen.index == start.index;
    });
    const Sighting* other = inquiry.latest(witness::apply, node, [&](const Sighting& seen) {
        return isCommand(seen) && seen.at.t >= start.at.t && seen.index.value() + 1 >= start.index.value()
            && seen.index <= start.index.next();
    });
    if (right != nullptr && right->detail == witness::invalid)
        return {{Unapplied::Invalid, {node, {says::appliedInvalid({right->at.n}, node, right->index)}}}};
    if (right != nullptr)
        return std::nullopt;
    if (other != nullptr)
        return {{start.index == index ? Unapplied::ApplyIndex : Unapplied::StartIndex,
                 {start.index == index ? node : start.node, {toldStart(start), toldApply(*other)}}}};
    if (const Sighting* beyond = inquiry.latest(witness::apply, node, covers))
        return {{Unapplied::ApplyIndex, {node, {toldStart(start), toldApply(*beyond)}}}};

    Index highest;
    for (const Sighting* applied : inquiry.all(witness::apply))
        highest =
            applied->node == node && applied->at > started ? std::max(highest, applied->index) : highest;
    Detection detection{node,
                        {told->from == node
                             ? says::announcedCommit({told->sent.n}, node, told->commit)
                             : says::acceptedUpTo({told->answered.n}, node, told->commit, told->last.index),
                         says::appliedAtMost({inquiry.end.n}, node, highest)}};
    const Sighting* read =
        inquiry.latest(witness::restore, node, [&](const Sighting& seen) { return seen.at > started; });
    if (read != nullptr && snapshotSizeOf(*read) > 0 && highest.isZero()) {
        detection.evidence.insert(detection.evidence.begin(),
                                  says::readSnapshot({read->at.n}, node, {snapshotSizeOf(*read)}));
        return {{Unapplied::AfterRestart, detection}};
    }
    return {{inquiry.latest(witness::apply, {}, covers) == nullptr ? Unapplied::Everywhere
                 : node == start.node                              ? Unapplied::OnLeader
                                                                   : Unapplied::OnFollower,
             detection}};
}

Classified<Unapplied> examineAppliers(const Inquiry& inquiry)
{
    const Sighting* start = inquiry.command;
    const std::optional<LogPosition> entry = awaitedEntry(inquiry);
    if (start == nullptr || !entry || inquiry.leadership == nullptr || start->node != inquiry.leadership->from
        || start->term != inquiry.leadership->term)
        return std::nullopt;
    for (const NodeId& node : inquiry.group) {
        if (auto found = examineApplier(inquiry, node, *start, entry->index))
            return found;
    }
    return std::nullopt;
}

Detected detectWrongStartIndex(const Inquiry& inquiry)
{
    const Sighting* start = inquiry.latest(witness::start);
    return start == nullptr ? Detected() : Detection{start->node, {toldStart(*start)}};
}

enum class Disorder : std::uint8_t {
    OldSnapshot,
    Overtaken,
    SnapshotSkipped,
    OffByOne,
    WrongIndex,
    NotRestored,
    Concurrent
};

// What a node has sent on applyCh since its latest start.
struct Applier {
    const Sighting* before = nullptr;
    const Sighting* snapshot = nullptr; // from before that start
    Index highest{};
};

Classified<Disorder> classifyDisorder(const Inquiry& inquiry, const Applier& applier, const Sighting& applied)
{
    const Mark started = inquiry.startOf(applied.node, applied.at);
    const Sighting* before = applier.before;
    std::vector<Claim> evidence;
    if (before == nullptr && applier.snapshot != nullptr)
        evidence = {toldSnapshot(*applier.snapshot), says::restarted({started.n}, applied.node)};
    evidence.push_back(before != nullptr ? toldApply(*before)
                                         : says::appliedAtMost({applied.at.n}, applied.node, Index()));
    const auto tell = [&](Disorder kind) {
        evidence.push_back(toldApply(applied));
        return Classified<Disorder>({kind, {applied.node, evidence}});
    };
    if (before != nullptr && before->what == witness::applySnapshot)
        return tell(before->index < applier.highest ? Disorder::OldSnapshot : Disorder::Overtaken);
    const Rpc* installed = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Snapshot && rpc.to == applied.node && rpc.delivered > started
            && rpc.delivered < applied.at && rpc.last.index.next() == applied.index;
    });
    if (installed != nullptr) {
        evidence.push_back(
            says::sentSnapshot({installed->sent.n}, installed->from, installed->to, installed->last.index));
        return tell(applied.index > applier.highest ? Disorder::SnapshotSkipped : Disorder::OldSnapshot);
    }
    if (before == nullptr && applier.snapshot == nullptr)
        return tell(Disorder::WrongIndex);
    if (before == nullptr)
        return tell(applied.index == applier.highest || applied.index == applier.highest + 2
                        ? Disorder::OffByOne
                        : Disorder::NotRestored);
    // The order was right up to the node's first snapshot, and is one off from then on.
    if (const Sighting* snapshot = inquiry.snapshotOf(applied.node, applied.at); snapshot != nullptr
        && inquiry.snapshotOf(applied.node, before->at) == nullptr
        && (applied.index == before->index || applied.index == before->index + 2)) {
        evidence.push_back(toldSnapshot(*snapshot));
        return tell(Disorder::OffByOne);
    }
    const auto wasSentFor = [&](Index index) {
        return std::ranges::any_of(inquiry.ledger.entries, [&](const auto& entry) {
            return entry.first.index == index && entry.second.entry->data == applied.text;
        });
    };
    // The tester may submit one command several times in a row.
    return tell(wasSentFor(before->index.next()) && !wasSentFor(applied.index) ? Disorder::WrongIndex
                                                                               : Disorder::Concurrent);
}

Classified<Disorder> examineOrder(const Inquiry& inquiry)
{
    const Violation* violation = inquiry.firstViolation("applied-out-of-order");
    const Complaint& complaint = inquiry.complaint;
    if (violation == nullptr && complaint.kind != Complaint::OutOfOrder)
        return std::nullopt;
    std::map<std::pair<NodeId, Mark>, Applier> appliers;
    for (const Sighting& seen : inquiry.ledger.sightings) {
        const bool isSnapshot = seen.what == witness::applySnapshot;
        if (!isSnapshot && (seen.what != witness::apply || seen.detail == witness::invalid))
            continue;
        const Mark started = inquiry.startOf(seen.node, seen.at);
        const auto [place, isFirst] = appliers.try_emplace({seen.node, started});
        Applier& applier = place->second;
        if (isFirst)
            applier.snapshot = inquiry.snapshotOf(seen.node, started);
        if (isFirst && applier.snapshot != nullptr)
            applier.highest = applier.snapshot->index;
        const Index expected = (isFirst ? applier.highest : applier.before->index).next();
        // Only the apply that was objected to counts: a service may ignore others, or refuse a snapshot.
        const bool isNamed = violation != nullptr ? seen.at == violation->at
                                                  : (complaint.node.isEmpty() || seen.node == complaint.node)
                && (complaint.index.isZero() || seen.index == complaint.index)
                && started == inquiry.startOf(seen.node, inquiry.end);
        if (!isSnapshot && seen.index != expected && isNamed) {
            auto found = classifyDisorder(inquiry, applier, seen);
            found->second.explains = violation != nullptr ? violation->at.n : 0;
            return found;
        }
        applier.before = &seen;
        applier.highest = isSnapshot ? applier.highest : std::max(applier.highest, seen.index);
    }
    return std::nullopt;
}

// The tester of 2025 checks what a killed Raft sends against the server that has replaced it. The recording has nothing
// from a killed Raft, but shows that its successor has not sent that index.
Detected detectApplyAfterKill(const Inquiry& inquiry)
{
    const NodeId& node = inquiry.complaint.node;
    if (node.isEmpty() || !isRunning(inquiry.evidence.state.node(node)))
        return std::nullopt;
    const Mark started = inquiry.startOf(node, inquiry.end);
    const Sighting* before = nullptr;
    Index highest;
    for (const Sighting* applied : inquiry.all(witness::apply)) {
        if (applied->node == node && applied->at < started)
            before = applied;
        else if (applied->node == node)
            highest = std::max(highest, applied->index);
    }
    if (before == nullptr || std::max(before->index, highest.next()) > inquiry.complaint.index)
        return std::nullopt;
    return {{node,
             {toldApply(*before), says::restarted({started.n}, node),
              says::appliedAtMost({inquiry.end.n}, node, highest)}}};
}

// The tester of 2025 and later objects to the snapshot itself.
Detected detectOldSnapshot(const Inquiry& inquiry)
{
    const Sighting* snapshot = inquiry.latest(witness::applySnapshot);
    const Sighting* applied = snapshot == nullptr ? nullptr : inquiry.latest(witness::apply, snapshot->node);
    if (applied == nullptr || applied->index <= snapshot->index || applied->at > snapshot->at
        || applied->at < inquiry.startOf(snapshot->node, snapshot->at))
        return std::nullopt;
    return {{snapshot->node, {toldApply(*applied), toldSnapshot(*snapshot)}}};
}

} // namespace

Causes applyingCauses()
{
    using raft::Rule;
    using raft::cite::paper;
    const auto unapplied = [](Unapplied kind) { return when(kind, examineAppliers); };
    const auto disorder = [](Disorder kind) { return when(kind, examineOrder); };
    return {
        {"command-not-valid",
         Step::Apply,
         noProgress,
         unapplied(Unapplied::Invalid),
         RAFT_TRANSLATE_NOOP("ui::why", "CommandValid is not set in the ApplyMsg."),
         {},
         {},
         "03-replicate-commit-apply"},
        {"start-index-off",
         Step::Apply,
         noProgress,
         unapplied(Unapplied::StartIndex),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "Start() returns a wrong index. The tester expects the first command at index "
                             "1, and no entries but its own."),
         {},
         {},
         "03-replicate-commit-apply"},
        {"start-index-off", Step::Apply, {Complaint::WrongIndex}, detectWrongStartIndex},
        {"apply-index-off",
         Step::Apply,
         noProgress,
         unapplied(Unapplied::ApplyIndex),
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the applier takes a wrong entry, or reports a wrong CommandIndex (Figure 2, All Servers)."),
         paper("5.3"),
         {},
         "03-replicate-commit-apply"},
        {"lastapplied-not-restored",
         Step::Apply,
         noProgress,
         unapplied(Unapplied::AfterRestart),
         RAFT_TRANSLATE_NOOP(
             "ui::why", "lastApplied or commitIndex does not begin at the snapshot's index after a restart."),
         paper("7"),
         {},
         "26-snapshots"},
        {"applier-stuck",
         Step::Apply,
         noProgress,
         unapplied(Unapplied::Everywhere),
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "nothing applies committed entries, or the applier is not woken (Figure 2, All Servers)."),
         paper("5.3"),
         {},
         "03-replicate-commit-apply"},
        {"follower-does-not-apply", Step::Apply, noProgress, unapplied(Unapplied::OnFollower),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the follower ignores leaderCommit, or does not wake its applier (Figure 2, "
                             "AppendEntries rule 5)."),
         paper("5.3"), Rule::CommitWithinMatch, "03-replicate-commit-apply"},
        {"leader-does-not-apply",
         Step::Apply,
         noProgress,
         unapplied(Unapplied::OnLeader),
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "the leader does not wake its applier when it advances commitIndex (Figure 2, All Servers)."),
         paper("5.3"),
         {},
         "03-replicate-commit-apply"},
        {"old-snapshot-applied",
         Step::Apply,
         anyVerdict,
         disorder(Disorder::OldSnapshot),
         RAFT_TRANSLATE_NOOP(
             "ui::why", "a snapshot is installed although it is older than the applied entries (Figure 13)."),
         paper("7"),
         {},
         "26-snapshots"},
        {"old-snapshot-applied", Step::Apply, {Complaint::BadSnapshot}, detectOldSnapshot},
        {"snapshot-overtakes-entries",
         Step::Apply,
         anyVerdict,
         disorder(Disorder::Overtaken),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "a snapshot and entries reach applyCh out of order, or lastApplied is not set "
                             "to the snapshot's index."),
         paper("7"),
         {},
         "26-snapshots"},
        {"snapshot-not-applied",
         Step::Apply,
         anyVerdict,
         disorder(Disorder::SnapshotSkipped),
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "an installed snapshot is not sent on applyCh before the entries after it (Figure 13)."),
         paper("7"),
         {},
         "26-snapshots"},
        {"applies-after-kill",
         Step::Apply,
         {Complaint::OutOfOrder},
         detectApplyAfterKill,
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the killed Raft goes on sending on applyCh, and the tester takes that for the "
                             "new one's. Check killed() before each send.")},
        {"snapshot-off-by-one", Step::Apply, anyVerdict, disorder(Disorder::OffByOne)},
        {"apply-index-off", Step::Apply, anyVerdict, disorder(Disorder::WrongIndex)},
        {"lastapplied-not-restored", Step::Apply, anyVerdict, disorder(Disorder::NotRestored)},
        {"several-appliers",
         Step::Apply,
         anyVerdict,
         disorder(Disorder::Concurrent),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "several goroutines send on applyCh, or lastApplied is updated wrongly (Figure "
                             "2, All Servers)."),
         paper("5.3"),
         {},
         "03-replicate-commit-apply"},
    };
}

} // namespace ui::why::observed
