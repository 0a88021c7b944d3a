// SPDX-License-Identifier: MIT
// What a lab gave its persister and read back, against what its messages and its snapshots promised.
#include "raftcore/outside/diagnosis/cause.h"
#include "raftcore/outside/diagnosis/claimkinds.h"
#include "raftcore/outside/diagnosis/progress.h"
#include "raftcore/outside/diagnosis/statehistory.h"

#include <algorithm>

namespace ui::why::observed {

namespace {

// The values in the outline of a persisted state, such as "3, -1, [12]".
struct Outline {
    explicit Outline(const std::string& text)
    {
        for (std::size_t at = 0; at < text.size(); at = std::min(text.find(", ", at), text.size()) + 2) {
            const bool isList = text[at] == '[';
            const std::int64_t number = std::strtoll(text.c_str() + at + (isList ? 1 : 0), nullptr, 10);
            numbers.push_back(isList ? -1 : number);
            if (isList)
                longestList = std::max(longestList.value_or(0), static_cast<Count>(number));
        }
    }
    bool has(Index index) const
    {
        return std::ranges::count(numbers, static_cast<std::int64_t>(index.value())) > 0;
    }

    std::vector<std::int64_t> numbers; // with -1 in place of a list
    std::optional<Count> longestList;
};

// Most logs begin with a placeholder, which the first save shows.
Count countPlaceholders(const Inquiry& inquiry)
{
    const Sightings& saves = inquiry.all(witness::persist);
    return saves.empty() ? 0 : std::min<Count>(Outline(saves.front()->text).longestList.value_or(0), 1);
}

// Of the persisted numbers, a term is one that is never negative and never falls while its node runs.
bool hasSavedTerm(const Inquiry& inquiry, const Sighting& read, Term term)
{
    std::vector<std::int64_t> fits = Outline(read.text).numbers;
    std::map<NodeId, std::vector<std::int64_t>> before;
    for (const Sighting* saved : inquiry.all(witness::persist)) {
        if (saved->at > read.at)
            break;
        const std::vector<std::int64_t> now = Outline(saved->text).numbers,
                                        earlier = std::exchange(before[saved->node], now);
        for (std::size_t k = 0; k < std::min(fits.size(), now.size()); ++k)
            fits[k] =
                now[k] < (k < earlier.size() ? std::max<std::int64_t>(earlier[k], 0) : 0) ? -1 : fits[k];
    }
    return std::ranges::any_of(
        fits, [&](std::int64_t number) { return std::cmp_greater_equal(number, term.value()); });
}

// Whether a number is -1, as votedFor is for nobody. A list, or a number that is always -1, is not the vote.
bool hasSavedNoVote(const Inquiry& inquiry, const Sighting& read)
{
    const std::vector<std::int64_t> numbers = Outline(read.text).numbers;
    return std::ranges::any_of(inquiry.all(witness::persist), [&](const Sighting* saved) {
        const std::vector<std::int64_t> other = Outline(saved->text).numbers;
        for (std::size_t k = 0; k < std::min(numbers.size(), other.size()); ++k) {
            if (numbers[k] == -1 && other[k] >= 0)
                return true;
        }
        return false;
    });
}

enum class Forgotten : std::uint8_t {
    NotSaved,
    NotRestored,
    SnapshotIndex,
    TrimmedIndex,
    TrimmedOrNotRestored
};

// The RequestVote that a violation rests on, if the node's part in it fits a log that is only as long as its list.
const Rpc* ballotOfTrimmedLog(const Inquiry& inquiry, const Violation& violation, Count listLength)
{
    return inquiry.lastRpc([&](const Rpc& rpc) {
        const Count index = rpc.last.index.value();
        // A list with only a placeholder ends at 0, but has kept the snapshot's term.
        const bool isAsked = rpc.sent == violation.at && index <= listLength && rpc.last != LogPosition();
        const bool isGranted =
            rpc.answered == violation.at && index + 1 >= listLength && rpc.last.term == violation.term;
        return rpc.isBallot() && (isAsked || isGranted);
    });
}

// A node has read its snapshot's index, and left it out of an election. Did it still know that index?
Forgotten classifyTrimmed(const Inquiry& inquiry, const Sighting& read, Index snapshot, Mark election,
                          Term term)
{
    const ProbedState* state = StateHistory::of(inquiry).at(read.node, election.n);
    if (state != nullptr && state->snapshot)
        return state->base() >= snapshot ? Forgotten::TrimmedIndex : Forgotten::SnapshotIndex;
    // Without that index, it could not name an entry beyond its list as a leader.
    const Count length = Outline(read.text).longestList.value_or(0);
    const Rpcs& led = inquiry.requestsOf(read.node, term);
    const bool knowsIndex = !led.empty() && led.front()->previous.index.value() > length;
    return knowsIndex ? Forgotten::TrimmedIndex : Forgotten::TrimmedOrNotRestored;
}

Classified<Forgotten> examineLostEntries(const Inquiry& inquiry, const Violation& violation,
                                         const Sighting& read)
{
    const Outline outline(read.text);
    const Sighting* snapshot = inquiry.snapshotOf(read.node, read.at);
    const Count kept = outline.longestList.value_or(0) + (snapshot != nullptr ? snapshot->index.value() : 0);
    if (!outline.longestList)
        return {{Forgotten::NotSaved, {read.node, {says::readNumbers({read.at.n}, read.node, read.text)}}}};
    Detection detection{read.node, {says::readLog({read.at.n}, read.node, *outline.longestList)}};
    // A snapshot may have taken the placeholder with it.
    if (kept < violation.index.value() + (snapshot != nullptr ? 0 : countPlaceholders(inquiry)))
        return {{Forgotten::NotSaved, detection}};
    if (snapshot == nullptr)
        return {{Forgotten::NotRestored, detection}};
    // The log was saved, so the node has lost its place if it counts from the list's beginning or never saved the index.
    const Rpc* trimmed = ballotOfTrimmedLog(inquiry, violation, *outline.longestList);
    const Rpc* ballot = trimmed != nullptr
        ? trimmed
        : inquiry.lastRpc([&](const Rpc& rpc) { return rpc.isBallot() && rpc.sent == violation.at; });
    if (outline.has(snapshot->index) && trimmed == nullptr)
        return {{Forgotten::NotRestored, detection}};
    detection.evidence = {toldSnapshot(*snapshot),
                          outline.has(snapshot->index)
                              ? detection.evidence.front()
                              : says::lacksNumber({read.at.n}, read.node, snapshot->index)};
    if (ballot != nullptr)
        detection.evidence.push_back(toldBallot(*ballot));
    else if (const Rpc* request = inquiry.lastRpc(
                 [&](const Rpc& rpc) { return rpc.isMismatch() && rpc.answered == violation.at; }))
        detection.evidence.push_back(
            says::rejected({request->answered.n}, request->to, request->previous.index));
    detection.replaces = true;
    if (trimmed == nullptr || !outline.has(snapshot->index))
        return {{Forgotten::SnapshotIndex, detection}};
    return {{classifyTrimmed(inquiry, read, snapshot->index, violation.at, trimmed->term), detection}};
}

Classified<Forgotten> examineRestart(const Inquiry& inquiry, const Violation& violation)
{
    const NodeId node = violation.nodes.front();
    const Mark restart = inquiry.startOf(node, violation.at);
    const Sighting* read = inquiry.latest(witness::restore, node, [&](const Sighting& seen) {
        return seen.at > restart && seen.at < violation.at;
    });
    if (read == nullptr)
        return {{Forgotten::NotRestored, {node, {says::readNothing({restart.n, violation.at.n}, node)}}}};
    if (read->count == 0)
        return {{Forgotten::NotSaved, {node, {says::readEmpty({read->at.n}, node)}}}};
    if (violation.why.code == "forgot-entries")
        return examineLostEntries(inquiry, violation, *read);
    // The numbers cannot tell a vote from a term, but a vote that was saved was saved while its request was handled.
    const Rpc* grant = inquiry.lastRpc(
        [&](const Rpc& rpc) { return rpc.isBallot() && rpc.answered.n == violation.events.front(); });
    const Sighting* saved = grant == nullptr
        ? nullptr
        : inquiry.latest(witness::persist, node, [&](const Sighting& seen) { return seen.at < restart; });
    const Term promised(violation.why.numbers.empty() ? violation.term.value()
                                                      : violation.why.numbers.front().second);
    bool wasSaved = hasSavedTerm(inquiry, *read, promised);
    if (violation.why.code == "forgot-vote" && grant != nullptr) {
        const std::vector<NodeId>& nodes = inquiry.evidence.store.header().nodes;
        const Index candidate(
            static_cast<std::uint64_t>(std::ranges::find(nodes, grant->from) - nodes.begin()));
        wasSaved = wasSaved && saved != nullptr && saved->at > grant->delivered
            && Outline(read->text).has(candidate) && !hasSavedNoVote(inquiry, *read);
    }
    return {{wasSaved ? Forgotten::NotRestored : Forgotten::NotSaved,
             {node, {says::readNumbers({read->at.n}, node, read->text)}}}};
}

// A node has less than it promised before a restart. Was that never saved, or not read back?
Classified<Forgotten> examineForgotten(const Inquiry& inquiry)
{
    const auto violation = std::ranges::find_if(inquiry.ledger.violations, [](const Violation& each) {
        return each.why.code == "forgot-term" || each.why.code == "forgot-vote"
            || each.why.code == "forgot-entries";
    });
    if (violation == inquiry.ledger.violations.end()
        || !inquiry.evidence.run.knows(raft::trace::Known::Persister))
        return std::nullopt;
    Classified<Forgotten> found = examineRestart(inquiry, *violation);
    found->second.explains = violation->at.n;
    return found;
}

// A node may lose entries that nobody has relied on, but not those that it has applied.
Detected detectUnsavedLog(const Inquiry& inquiry)
{
    const Count placeholders = countPlaceholders(inquiry);
    for (const Sighting* read : inquiry.all(witness::restore)) {
        const std::optional<Count> length = read->count == 0 ? 0 : Outline(read->text).longestList;
        const Sighting* applied = inquiry.latest(witness::apply, read->node,
                                                 [&](const Sighting& seen) { return seen.at < read->at; });
        if (length && applied != nullptr && *length < applied->index.value() + placeholders
            && inquiry.snapshotOf(read->node, read->at) == nullptr && inquiry.hasFailed())
            return {{read->node,
                     {toldApply(*applied),
                      read->count == 0 ? says::readEmpty({read->at.n}, read->node)
                                       : says::readLog({read->at.n}, read->node, *length)}}};
    }
    return std::nullopt;
}

// A snapshot's last entry is committed, so every leader has it. A restarted node that keeps rejecting it has lost its place.
Detected detectLostSnapshotIndex(const Inquiry& inquiry)
{
    for (const NodeId& node : inquiry.awaited) {
        const Sighting* read = inquiry.latest(witness::restore, node);
        const Sighting* snapshot = read == nullptr ? nullptr : inquiry.snapshotOf(node, inquiry.end);
        if (snapshot == nullptr || snapshot->at > read->at || snapshotSizeOf(*read) != snapshot->count
            || !Outline(read->text).longestList || Outline(read->text).has(snapshot->index))
            continue;
        const Rpcs rejected = where(inquiry.recent, [&](const Rpc& rpc) {
            return rpc.to == node && rpc.isMismatch() && rpc.previous.index == snapshot->index
                && inquiry.ledger.entries.contains(rpc.previous);
        });
        if (rejected.size() >= threshold::repeats && inquiry.lasts(rejected.back()->sent))
            return {{node,
                     {toldSnapshot(*snapshot), says::lacksNumber({read->at.n}, node, snapshot->index),
                      says::rejected({rejected.back()->answered.n}, node, snapshot->index)}}};
    }
    return std::nullopt;
}

// The state names a newer snapshot than the one that was saved with it.
Detected detectOldSnapshotSaved(const Inquiry& inquiry)
{
    for (const NodeId& node : inquiry.hasFailed() ? inquiry.awaited : Nodes()) {
        const Sighting* read = inquiry.latest(witness::restore, node);
        const Sighting* newest = read == nullptr ? nullptr : inquiry.snapshotOf(node, read->at);
        const Sighting* saved =
            newest == nullptr ? nullptr : inquiry.latest(witness::persist, node, [&](const Sighting& seen) {
                return seen.at < read->at;
            });
        if (saved == nullptr || snapshotSizeOf(*read) == 0 || snapshotSizeOf(*read) == newest->count
            || !Outline(read->text).has(newest->index))
            continue;
        for (const std::string_view what : {witness::snapshot, witness::applySnapshot}) {
            if (const Sighting* old = inquiry.latest(what, node, [&](const Sighting& seen) {
                    return seen.count == snapshotSizeOf(*read) && seen.index < newest->index;
                }))
                return {{node,
                         {toldSnapshot(*old), toldSnapshot(*newest),
                          says::savedSnapshot({saved->at.n}, node, {snapshotSizeOf(*saved)}),
                          says::readSnapshot({read->at.n}, node, {snapshotSizeOf(*read)})}}};
        }
    }
    return std::nullopt;
}

// Every save keeps the snapshot, except the first one after a restart.
Detected detectUnrestoredSnapshot(const Inquiry& inquiry)
{
    std::map<NodeId, const Sighting*> latest;
    Detected found;
    bool wasKept = false;
    for (const Sighting* saved : inquiry.hasFailed() ? inquiry.all(witness::persist) : Sightings()) {
        const NodeId& node = saved->node;
        const Sighting* before = std::exchange(latest[node], saved);
        if (before == nullptr || snapshotSizeOf(*before) == 0)
            continue;
        wasKept = wasKept || snapshotSizeOf(*saved) == snapshotSizeOf(*before);
        if (snapshotSizeOf(*saved) > 0)
            continue;
        const Sighting* read = inquiry.latest(witness::restore, node, [&](const Sighting& seen) {
            return before->at < seen.at && seen.at < saved->at && snapshotSizeOf(seen) > 0;
        });
        if (read == nullptr || inquiry.startOf(node, saved->at) < before->at)
            return std::nullopt;
        if (!found || (node == inquiry.complaint.node && found->node != node))
            found = Detection{node,
                              {says::readSnapshot({read->at.n}, node, {snapshotSizeOf(*read)}),
                               says::savedNoSnapshot({saved->at.n}, node)}};
    }
    return wasKept ? found : std::nullopt;
}

Detected detectDroppedSnapshot(const Inquiry& inquiry)
{
    std::map<NodeId, const Sighting*> latest;
    for (const Sighting* saved : inquiry.hasFailed() && !inquiry.all(witness::snapshot).empty()
             ? inquiry.all(witness::persist)
             : Sightings()) {
        const Sighting* before = std::exchange(latest[saved->node], saved);
        if (before == nullptr || snapshotSizeOf(*saved) > 0)
            continue;
        const std::optional<Count> length = Outline(saved->text).longestList;
        const bool hadOne = snapshotSizeOf(*before) > 0;
        if (!hadOne && (!length || length >= Outline(before->text).longestList))
            continue;
        const Sighting* snapshot = inquiry.snapshotOf(saved->node, saved->at);
        if (snapshot == nullptr || (!hadOne && snapshot->at < before->at))
            continue;
        // The loss shows in a restart, or when a follower needs the snapshot.
        const bool isNoticed = inquiry.complaint.kind == Complaint::BadSnapshot
            || inquiry.latest(witness::restore, {},
                              [&](const Sighting& seen) {
                                  return seen.at > saved->at && snapshotSizeOf(seen) == 0
                                      && inquiry.snapshotOf(seen.node, seen.at) != nullptr;
                              })
                != nullptr;
        Detection detection{saved->node,
                            {toldSnapshot(*snapshot), says::savedNoSnapshot({saved->at.n}, saved->node)}};
        detection.isUnrelated = !isNoticed && inquiry.all(witness::applySnapshot).empty();
        return detection;
    }
    return std::nullopt;
}

enum class BadSnapshot : std::uint8_t { IndexShifted, Mislabeled, SentByLeader, Applied };

// A snapshot reached applyCh with an index that is one off. Which node was the first to have that index?
Classified<BadSnapshot> examineShift(const Inquiry& inquiry, const Sighting& given, const Sighting& applied)
{
    const Rpc* offer = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Snapshot && rpc.to == applied.node && rpc.delivered
            && rpc.delivered < applied.at
            && (rpc.last.index == given.index || rpc.last.index == applied.index);
    });
    const bool wasSentShifted = offer != nullptr && offer->last.index == applied.index;
    const NodeId node = wasSentShifted ? offer->from : applied.node;
    const Sighting* own = inquiry.latest(witness::snapshot, node, [&](const Sighting& seen) {
        return seen.index == given.index && seen.count == given.count;
    });
    Detection detection{node, {toldSnapshot(own != nullptr ? *own : given)}};
    if (offer != nullptr)
        detection.evidence.push_back(
            says::sentSnapshot({offer->sent.n}, offer->from, offer->to, offer->last.index));
    detection.evidence.push_back(toldSnapshot(applied));
    const ProbedState* state = StateHistory::of(inquiry).at(node, applied.at.n);
    const bool keepsShifted = state != nullptr && state->base() == applied.index;
    return {
        {wasSentShifted || keepsShifted ? BadSnapshot::IndexShifted : BadSnapshot::Mislabeled, detection}};
}

// The snapshot on applyCh is not the one that Snapshot() got for that index.
Classified<BadSnapshot> examineSnapshotBytes(const Inquiry& inquiry)
{
    const bool isNamed = inquiry.complaint.kind == Complaint::BadSnapshot;
    const Sighting* applied =
        inquiry.latest(witness::applySnapshot, isNamed ? inquiry.complaint.node : NodeId());
    if (applied == nullptr || !inquiry.hasFailed())
        return std::nullopt;
    const auto taken = [&](const NodeId& node, const Inquiry::SightingTest& fits) {
        return inquiry.latest(witness::snapshot, node, fits);
    };
    if (taken({},
              [&](const Sighting& seen) {
                  return seen.index == applied->index && seen.count == applied->count;
              })
        != nullptr)
        return std::nullopt;
    const Sighting* right = taken({}, [&](const Sighting& seen) { return seen.index == applied->index; });
    const Sighting* shifted = taken({}, [&](const Sighting& seen) {
        return seen.count == applied->count
            && (seen.index.next() == applied->index || seen.index == applied->index.next());
    });
    if (right == nullptr && shifted != nullptr)
        return examineShift(inquiry, *shifted, *applied);
    if (right == nullptr)
        return inquiry.complaint.kind == Complaint::BadSnapshot
            ? Classified<BadSnapshot>({BadSnapshot::Applied, {applied->node, {toldSnapshot(*applied)}}})
            : std::nullopt;
    // The leader is at fault if it had something else of just that size.
    if (const Rpc* offer = inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.kind == Rpc::Kind::Snapshot && rpc.to == applied->node
                && rpc.last.index == applied->index && rpc.delivered && rpc.delivered < applied->at;
        })) {
        const auto hasThatSize = [&](const Sighting& seen) {
            return seen.count == applied->count && seen.at < offer->sent;
        };
        const Sighting *state = inquiry.latest(witness::persist, offer->from, hasThatSize),
                       *other = taken(offer->from, hasThatSize);
        const Sighting* own =
            taken(offer->from, [&](const Sighting& seen) { return seen.index == applied->index; });
        const bool hadItToo = taken(applied->node, hasThatSize) != nullptr;
        if (state != nullptr || (other != nullptr && !hadItToo))
            return {{BadSnapshot::SentByLeader,
                     {offer->from,
                      {toldSnapshot(own != nullptr ? *own : *right),
                       other != nullptr ? toldSnapshot(*other)
                                        : says::savedState({state->at.n}, offer->from, {state->count}),
                       says::sentSnapshot({offer->sent.n}, offer->from, offer->to, offer->last.index),
                       toldSnapshot(*applied)}}}};
    }
    return {{BadSnapshot::Applied, {applied->node, {toldSnapshot(*right), toldSnapshot(*applied)}}}};
}

// A leader has sent two commands for one index, so its indexes have moved.
Detected detectShiftedLog(const Inquiry& inquiry)
{
    const Violation* violation = inquiry.firstViolation("two-commands");
    const Sighting* snapshot =
        violation == nullptr ? nullptr : inquiry.snapshotOf(violation->nodes.back(), violation->at);
    if (snapshot == nullptr || snapshot->at.n < violation->events.front())
        return std::nullopt;
    return {{snapshot->node, {toldSnapshot(*snapshot)}, false, {}, violation->at.n}};
}

Detected detectUntrimmedLog(const Inquiry& inquiry)
{
    constexpr Count slack = 2; // a placeholder, and an entry that was not sent yet
    for (const NodeId& node : inquiry.awaited) {
        const Sighting* saved = inquiry.latest(witness::persist, node);
        const Sighting* taken = inquiry.latest(witness::snapshot, node);
        if (saved == nullptr || taken == nullptr)
            continue;
        const std::optional<Count> length = Outline(saved->text).longestList;
        if (!length
            || *length + taken->index.value() > inquiry.logEndOf(node, inquiry.end).index.value() + slack)
            return {{node,
                     {toldSnapshot(*taken),
                      length ? says::savedLog({saved->at.n}, node, *length)
                             : says::savedState({saved->at.n}, node, {saved->count})}}};
    }
    return std::nullopt;
}

} // namespace

Causes storageCauses()
{
    using raft::Rule;
    using raft::cite::paper;
    return {
        {"snapshot-index-not-restored", Step::Storage, anyVerdict,
         when(Forgotten::SnapshotIndex, examineForgotten),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the snapshot's last index is lost in a restart, so the saved entries get wrong "
                             "indexes. Persist and restore it with the log."),
         paper("7"), Rule::SnapshotNeedsDisk, "26-snapshots"},
        {"trimmed-lastlogindex", Step::Storage, anyVerdict, when(Forgotten::TrimmedIndex, examineForgotten),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "RequestVote uses a position in the trimmed log as lastLogIndex. Add the "
                             "snapshot's last index, in the candidate and in the voter."),
         paper("7"), Rule::ElectionRestriction, "26-snapshots"},
        {"trimmed-lastlogindex", Step::Storage, anyVerdict,
         when(Forgotten::TrimmedOrNotRestored, examineForgotten),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "RequestVote uses a position in the trimmed log as lastLogIndex. The snapshot's "
                             "last index was saved, so it is either not added there or not restored.")},
        {"state-not-persisted", Step::Storage, anyVerdict, when(Forgotten::NotSaved, examineForgotten),
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "currentTerm, votedFor or the log changes without being persisted (Figure 2, State)."),
         paper("5.2"), Rule::DurableVote, "12-lost-vote"},
        {"state-not-restored", Step::Storage, anyVerdict, when(Forgotten::NotRestored, examineForgotten),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the persisted state is not read back as it was saved. Decode every field, in "
                             "the order of encoding, and do not overwrite it afterward (Figure 2, State)."),
         paper("5.2"), Rule::DurableVote, "04-leader-crash-and-return"},
        {"state-not-persisted", Step::Storage, anyFailure, detectUnsavedLog},
        {"snapshot-index-not-restored", Step::Storage, noProgress, detectLostSnapshotIndex},
        {"old-snapshot-saved", Step::Storage, anyFailure, detectOldSnapshotSaved,
         RAFT_TRANSLATE_NOOP(
             "ui::why", "the state is saved with the previous snapshot instead of the new one (Figure 13)."),
         paper("7"), Rule::SnapshotNeedsDisk, "26-snapshots"},
        {"snapshot-not-restored", Step::Storage, anyFailure, detectUnrestoredSnapshot,
         RAFT_TRANSLATE_NOOP("ui::why",
                             "the snapshot is not restored at the restart, so the next persist() saves none "
                             "and deletes it. Keep what ReadSnapshot() returns in Make."),
         paper("7"), Rule::SnapshotNeedsDisk, "26-snapshots"},
        {"snapshot-dropped", Step::Storage, anyFailure, detectDroppedSnapshot,
         RAFT_TRANSLATE_NOOP("ui::why", "persist() saves no snapshot, which deletes the saved one."),
         paper("7"), Rule::SnapshotNeedsDisk, "26-snapshots"},
        {"snapshot-off-by-one",
         Step::Storage,
         anyFailure,
         when(BadSnapshot::IndexShifted, examineSnapshotBytes),
         RAFT_TRANSLATE_NOOP("ui::why",
                             "after a snapshot, indexes are mapped to the wrong places of the log, or its "
                             "last term is lost."),
         paper("7"),
         {},
         "26-snapshots"},
        {"snapshot-off-by-one", Step::Storage, anyVerdict, detectShiftedLog},
        {"snapshot-index-off",
         Step::Storage,
         anyFailure,
         when(BadSnapshot::Mislabeled, examineSnapshotBytes),
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "SnapshotIndex in the ApplyMsg is not the index of the last entry that the snapshot contains."),
         paper("7"),
         {},
         "26-snapshots"},
        {"wrong-snapshot-sent", Step::Storage, anyFailure,
         when(BadSnapshot::SentByLeader, examineSnapshotBytes)},
        {"wrong-snapshot",
         Step::Storage,
         anyFailure,
         when(BadSnapshot::Applied, examineSnapshotBytes),
         RAFT_TRANSLATE_NOOP(
             "ui::why", "the bytes of a snapshot are missing, or do not belong to its index (Figure 13)."),
         paper("7"),
         {},
         "26-snapshots"},
        {"snapshot-does-not-trim",
         Step::Storage,
         {Complaint::LogTooLarge},
         detectUntrimmedLog,
         RAFT_TRANSLATE_NOOP(
             "ui::why",
             "Snapshot() does not discard the entries that it covers, or does not persist the shorter log."),
         paper("7"),
         {},
         "26-snapshots"},
    };
}

} // namespace ui::why::observed
