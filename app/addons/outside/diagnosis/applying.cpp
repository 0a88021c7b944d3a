// SPDX-License-Identifier: MIT
// Why a lab does not send a committed entry on applyCh, or not in its turn.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/suspicion.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

Suspected examineApplier(const Inquiry& inquiry, const NodeId& node, const Sighting& start, Index index)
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
        // The tester repeats a command, so a neighbor that a Start() of its own has put there is another entry.
        const auto isItsStart = [&](const Sighting& each) {
            return each.index == seen.index && each.text == seen.text;
        };
        return isCommand(seen) && seen.at.t >= start.at.t && seen.index.value() + 1 >= start.index.value()
            && seen.index <= start.index.next()
            && (start.index != index || inquiry.latest(witness::start, {}, isItsStart) == nullptr);
    });
    if (right != nullptr && right->detail == witness::invalid)
        return {{"command-not-valid", {node, {says::appliedInvalid({right->at.n}, node, right->index)}}}};
    if (right != nullptr)
        return std::nullopt;
    if (other != nullptr)
        return {{start.index == index ? Code("apply-index-off") : Code("start-index-off"),
                 {start.index == index ? node : start.node, {toldStart(start), toldApply(*other)}}}};
    if (const Sighting* beyond = inquiry.latest(witness::apply, node, covers))
        return {{"apply-index-off", {node, {toldStart(start), toldApply(*beyond)}}}};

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
        return {{"lastapplied-not-restored", detection}};
    }
    return {{inquiry.latest(witness::apply, {}, covers) == nullptr ? Code("applier-stuck")
                 : node == start.node                              ? Code("leader-does-not-apply")
                                                                   : Code("follower-does-not-apply"),
             detection}};
}

Suspected examineAppliers(const Inquiry& inquiry)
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

// What a node has sent on applyCh since its latest start.
struct Applier {
    const Sighting* before = nullptr;
    const Sighting* snapshot = nullptr; // from before that start
    Index highest{};
};

Suspected classifyDisorder(const Inquiry& inquiry, const Applier& applier, const Sighting& applied)
{
    const Mark started = inquiry.startOf(applied.node, applied.at);
    const Sighting* before = applier.before;
    std::vector<Claim> evidence;
    if (before == nullptr && applier.snapshot != nullptr)
        evidence = {toldSnapshot(*applier.snapshot), says::restarted({started.n}, applied.node)};
    evidence.push_back(before != nullptr ? toldApply(*before)
                                         : says::appliedAtMost({applied.at.n}, applied.node, Index()));
    const auto tell = [&](Code kind) {
        evidence.push_back(toldApply(applied));
        return Suspected({kind, {applied.node, evidence}});
    };
    if (before != nullptr && before->what == witness::applySnapshot)
        return tell(before->index < applier.highest ? Code("old-snapshot-applied")
                                                    : Code("snapshot-overtakes-entries"));
    const Rpc* installed = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Snapshot && rpc.to == applied.node && rpc.delivered > started
            && rpc.delivered < applied.at && rpc.last.index.next() == applied.index;
    });
    if (installed != nullptr) {
        evidence.push_back(
            says::sentSnapshot({installed->sent.n}, installed->from, installed->to, installed->last.index));
        return tell(applied.index > applier.highest ? Code("snapshot-not-applied")
                                                    : Code("old-snapshot-applied"));
    }
    if (before == nullptr && applier.snapshot == nullptr)
        return tell(Code("apply-index-off"));
    if (before == nullptr)
        return tell(applied.index == applier.highest || applied.index == applier.highest + 2
                        ? Code("snapshot-off-by-one")
                        : Code("lastapplied-not-restored"));
    // The order was right up to the node's first snapshot, and is one off from then on.
    if (const Sighting* snapshot = inquiry.snapshotOf(applied.node, applied.at); snapshot != nullptr
        && inquiry.snapshotOf(applied.node, before->at) == nullptr
        && (applied.index == before->index || applied.index == before->index + 2)) {
        evidence.push_back(toldSnapshot(*snapshot));
        return tell(Code("snapshot-off-by-one"));
    }
    const auto wasSentFor = [&](Index index) {
        return std::ranges::any_of(inquiry.ledger.entries, [&](const auto& entry) {
            return entry.first.index == index && entry.second.entry->data == applied.text;
        });
    };
    // The tester may submit one command several times in a row.
    return tell(wasSentFor(before->index.next()) && !wasSentFor(applied.index) ? Code("apply-index-off")
                                                                               : Code("several-appliers"));
}

Suspected examineOrder(const Inquiry& inquiry)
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
            found->detection.explains = violation != nullptr ? violation->at.n : 0;
            return found;
        }
        applier.before = &seen;
        applier.highest = isSnapshot ? applier.highest : std::max(applier.highest, seen.index);
    }
    return std::nullopt;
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

Examiners applyingExaminers()
{
    return {
        {noProgress, examineAppliers},
        {{Complaint::WrongIndex}, as("start-index-off", detectWrongStartIndex)},
        {anyVerdict, examineOrder},
        {{Complaint::BadSnapshot}, as("old-snapshot-applied", detectOldSnapshot)},
    };
}

} // namespace addon::diagnosis
