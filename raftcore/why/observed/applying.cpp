// SPDX-License-Identifier: MIT
// What a lab sent on applyCh and to its persister, against what its messages promised.
#include "raftcore/why/observed/inquiry.h"

#include <algorithm>

namespace ui::why {

namespace {

void inquireApplier(Inquiry& inquiry, const raft::NodeId& node, const Sighting& start, raft::Index index)
{
    namespace witness = raft::trace::witness;
    const Rpc& reign = *inquiry.reign;
    const Mark started = inquiry.startOf(node);
    const auto told = std::ranges::find_if(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
        return rpc.commit >= index && rpc.sent > started
            && (rpc.from == node || (rpc.to == node && rpc.isAccepted));
    });
    const auto covers = [&](const Sighting& seen) { return seen.at > started && seen.index >= start.index; };
    if (told == inquiry.ledger.rpcs.end() || inquiry.since(told->sent) < std::chrono::milliseconds(300)
        || inquiry.latest(witness::applySnapshot, node, covers) != nullptr)
        return;
    const Sighting* same = inquiry.latest(witness::apply, node, [&](const Sighting& seen) {
        return seen.text == start.text && seen.at > started;
    });
    if (same != nullptr && same->index == start.index && same->detail != witness::invalid)
        return;
    const Text who = text::of(node), entry = text::of(start.index);
    inquiry.miss((start.index == index
                      ? Tr::tr("Entry %1 was committed, but the tester never got it from %2.")
                      : Tr::tr("The tester waited for index %1, but %2 never applied the command there."))
                     .arg(entry, who));
    const Sighting* last =
        inquiry.latest(witness::apply, node, [&](const Sighting& seen) { return seen.at > started; });
    if (same != nullptr && same->detail == witness::invalid)
        return inquiry.suspect(
            "command-not-valid", node, {same->at.n},
            Tr::tr("%1 sent entry %2 on applyCh with CommandValid false.").arg(who, entry));
    if (same != nullptr)
        return inquiry.suspect(start.index == index ? "apply-index-off" : "start-index-off",
                               start.index == index ? node : start.node, {start.at.n, same->at.n},
                               Tr::tr("Start() returned index %1 for %2, and %3 applied it at index %4.")
                                   .arg(entry, text::data(start.text), who, text::of(same->index)));
    if (last != nullptr && last->index >= start.index)
        return inquiry.suspect(
            "apply-index-off", node, {start.at.n, last->at.n},
            Tr::tr("%1 applied %2 at index %3, and never the command %4.")
                .arg(who, text::data(last->text), text::of(last->index), text::data(start.text)));
    Text sign = Tr::tr("%1 knew for %2 that entry %3 was committed, and applied only up to index %4.")
                    .arg(who, text::duration(inquiry.since(told->sent)), entry,
                         text::of(last != nullptr ? last->index : raft::Index()));
    const Sighting* idle = inquiry.latest(witness::waits, node, [&](const Sighting& seen) {
        return seen.at > told->sent
            && (seen.text.find("ppl") != std::string::npos || seen.text.find("ommit") != std::string::npos);
    });
    if (idle != nullptr)
        addSentence(sign, Tr::tr("A goroutine waits at %1.").arg(text::plain(idle->text)));
    const Sighting* read = inquiry.latest(witness::restore, node, [&](const Sighting& seen) {
        return seen.at > started && seen.detail != "0";
    });
    if (read != nullptr && last == nullptr)
        inquiry.suspect("lastapplied-not-restored", node, {read->at.n},
                        Tr::tr("%1 had restarted from a snapshot, and had applied nothing since.").arg(who));
    const bool hasLeaderApplied = inquiry.latest(witness::apply, reign.from, covers) != nullptr;
    const bool hasAnyApplied = inquiry.latest(witness::apply, {}, covers) != nullptr;
    inquiry.suspect(!hasAnyApplied         ? "applier-stuck"
                        : hasLeaderApplied ? "follower-does-not-apply"
                                           : "leader-does-not-apply",
                    node, {told->sent.n}, sign);
}

// The code for an apply that does not follow the node's previous message.
std::string_view disorderOf(const Inquiry& inquiry, const Sighting* before, const Sighting& applied,
                            raft::Index highest, Mark started)
{
    namespace witness = raft::trace::witness;
    const bool hasInstalled = std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Snapshot && rpc.to == applied.node && rpc.delivered > started
            && rpc.delivered < applied.at && rpc.last.index.next() == applied.index;
    });
    if (before != nullptr && before->what == witness::applySnapshot)
        return before->index < highest ? "old-snapshot-applied" : "snapshot-overtakes-entries";
    if (hasInstalled && applied.index > highest)
        return "snapshot-not-applied";
    if (before == nullptr && !highest.isZero() && (applied.index == highest || applied.index == highest + 2))
        return "snapshot-off-by-one";
    if (before == nullptr)
        return highest.isZero() ? "apply-index-off" : "lastapplied-not-restored";
    const bool isOnlyMislabeled = std::ranges::any_of(inquiry.ledger.entries, [&](const auto& entry) {
        return entry.first.index == before->index.next() && entry.second->data == applied.text;
    });
    return isOnlyMislabeled ? "apply-index-off" : hasInstalled ? "old-snapshot-applied" : "several-appliers";
}

// The parts of an outline such as "3, -1, [12]". A list counts as a negative number.
std::vector<std::int64_t> numbersIn(const std::string& outline)
{
    std::vector<std::int64_t> numbers;
    for (std::size_t at = 0; at < outline.size(); at = std::min(outline.find(", ", at), outline.size()) + 2)
        numbers.push_back(outline[at] == '[' ? -1 : std::strtoll(outline.c_str() + at, nullptr, 10));
    return numbers;
}

// Of the persisted numbers, a term is one that is never negative and never falls while its node runs.
bool hasTerm(const Inquiry& inquiry, const Sighting& read, raft::Term term)
{
    std::vector<std::int64_t> fits = numbersIn(read.text);
    std::map<raft::NodeId, std::vector<std::int64_t>> before;
    for (const Sighting& seen : inquiry.ledger.sightings) {
        if (seen.what != raft::trace::witness::persist || seen.at > read.at)
            continue;
        const std::vector<std::int64_t> now = numbersIn(seen.text),
                                        earlier = std::exchange(before[seen.node], now);
        for (std::size_t k = 0; k < std::min(fits.size(), now.size()); ++k)
            fits[k] =
                now[k] < (k < earlier.size() ? std::max<std::int64_t>(earlier[k], 0) : 0) ? -1 : fits[k];
    }
    return std::ranges::any_of(
        fits, [&](std::int64_t number) { return number >= static_cast<std::int64_t>(term.value()); });
}

std::uint64_t longestListIn(const std::string& outline)
{
    std::uint64_t longest = 0;
    for (std::size_t open = outline.find('['); open != std::string::npos; open = outline.find('[', open + 1))
        longest = std::max<std::uint64_t>(longest, std::strtoull(outline.c_str() + open + 1, nullptr, 10));
    return longest;
}

} // namespace

void inquireApplying(Inquiry& inquiry, const Sighting& start, raft::Index index)
{
    for (const raft::NodeId& node : inquiry.group)
        inquireApplier(inquiry, node, start, index);
}

void inquireOrder(Inquiry& inquiry)
{
    namespace witness = raft::trace::witness;
    struct Life {
        const Sighting* before = nullptr;
        raft::Index highest{};
    };
    std::map<raft::NodeId, Life> lives;
    std::map<raft::NodeId, raft::Index> snapshots; // from before the node's latest start
    for (const Sighting& seen : inquiry.ledger.sightings) {
        const Mark started = inquiry.startOf(seen.node);
        const bool isSnapshot = seen.what == witness::applySnapshot;
        if (seen.at < started && (isSnapshot || seen.what == witness::snapshot))
            snapshots[seen.node] = seen.index;
        if (seen.at < started
            || (!isSnapshot && (seen.what != witness::apply || seen.detail == witness::invalid)))
            continue;
        Life& life = lives.try_emplace(seen.node, Life{nullptr, snapshots[seen.node]}).first->second;
        const raft::Index expected = (life.before != nullptr ? life.before->index : life.highest).next();
        // A node may be killed before it has saved its newest snapshot, and a tester may ignore an entry at index 0.
        const bool isNamed = inquiry.message.ends_with(' ' + std::to_string(seen.index.value()));
        const Sighting* read = life.before == nullptr ? inquiry.latest(witness::restore, seen.node) : nullptr;
        const bool startsOver = read != nullptr && read->detail != "0" && seen.index == raft::Index(1);
        const bool isExcused = life.before == nullptr && !isNamed && !startsOver && seen.index < expected;
        if (!isSnapshot && seen.index != expected && !isExcused) {
            inquiry.miss(Tr::tr("%1 did not apply its entries in order.").arg(text::of(seen.node)));
            return inquiry.suspect(
                disorderOf(inquiry, life.before, seen, life.highest, started), seen.node,
                {life.before != nullptr ? life.before->at.n : started.n, seen.at.n},
                (life.before == nullptr
                     ? Tr::tr("After its start, %1 first applied index %2, and index %3 was due.")
                     : life.before->what == witness::apply
                     ? Tr::tr("%1 applied index %2 when index %3 was due.")
                     : Tr::tr("After a snapshot, %1 applied index %2, and index %3 was due."))
                    .arg(text::of(seen.node), text::of(seen.index), text::of(expected)));
        }
        life.before = &seen;
        life.highest = isSnapshot ? life.highest : std::max(life.highest, seen.index);
    }
    // The order looks right, so the service must have refused a snapshot.
    const Sighting* applied = inquiry.latest(witness::apply);
    const Sighting* offered =
        applied == nullptr ? nullptr : inquiry.latest(witness::applySnapshot, applied->node);
    if (inquiry.says("out of order") && offered != nullptr && offered->index.next() == applied->index)
        inquiry.suspect("snapshot-overtakes-entries", applied->node, {offered->at.n, applied->at.n},
                        Tr::tr("%1 applied index %2 before the tester had installed the snapshot before it.")
                            .arg(text::of(applied->node), text::of(applied->index)));
}

// What made this node believe that this entry was committed?
void inquireWrongApply(Inquiry& inquiry, const Sighting& applied)
{
    const Text who = text::of(applied.node), index = text::of(applied.index);
    const auto& entries = inquiry.ledger.entries;
    const auto hasCommand = [&](const auto& entry) { return entry.second->data == applied.text; };
    const auto own = std::ranges::find_if(
        entries, [&](const auto& entry) { return entry.first.index == applied.index && hasCommand(entry); });
    if (const auto other = std::ranges::find_if(entries, hasCommand);
        own == entries.end() && other != entries.end()) {
        const bool hasSnapshot = inquiry.latest(raft::trace::witness::snapshot, applied.node) != nullptr
            || inquiry.latest(raft::trace::witness::applySnapshot, applied.node) != nullptr;
        const bool isFollower = std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
            return rpc.to == applied.node && rpc.delivered && !rpc.isRejected()
                && rpc.carries(other->first.index);
        });
        return inquiry.suspect(hasSnapshot      ? "snapshot-off-by-one"
                                   : isFollower ? "entries-misplaced"
                                                : "apply-index-off",
                               applied.node, {applied.at.n},
                               Tr::tr("%1 applied %2 at index %3, but the leader sent it for index %4.")
                                   .arg(who, text::data(applied.text), index, text::of(other->first.index)));
    }
    if (applied.text == "<nil>")
        return inquiry.suspect("entries-misplaced", applied.node, {applied.at.n},
                               Tr::tr("%1 applied an empty command at index %2.").arg(who, index));
    if (inquiry.ledger.firstUnreadable != 0)
        return;
    const Rpcs before = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Append && rpc.to == applied.node && rpc.delivered
            && rpc.delivered < applied.at && rpc.delivered > inquiry.startOf(applied.node);
    });
    const auto told = std::find_if(before.rbegin(), before.rend(),
                                   [&](const Rpc* rpc) { return rpc->commit >= applied.index; });
    const Sighting* start = inquiry.latest(raft::trace::witness::start, {},
                                           [&](const Sighting& seen) { return seen.text == applied.text; });
    const raft::Term term = own != entries.end() ? own->first.term
        : start != nullptr                       ? start->term
                                                 : raft::Term();
    if (told == before.rend()) {
        std::vector<raft::NodeId> holders{applied.node};
        raft::Term led;
        for (const Rpc* rpc : inquiry.rpcsWhere([&](const Rpc& each) {
                 return each.from == applied.node && !each.isBallot() && each.sent < applied.at;
             })) {
            if (rpc->term > std::exchange(led, std::max(led, rpc->term)))
                holders.resize(1);
            if (rpc->term == led && rpc->isAccepted && rpc->answered < applied.at
                && rpc->last.index >= applied.index && !isAmong(holders, rpc->to))
                holders.push_back(rpc->to);
        }
        const bool isAtOnce = holders.size() == 1
            && (start == nullptr || applied.at.t - start->at.t < std::chrono::milliseconds(15));
        if (holders.size() < inquiry.majority)
            inquiry.suspect(
                isAtOnce ? "applies-before-commit" : "applies-without-majority", applied.node, {applied.at.n},
                Tr::tr("%1 applied entry %2 when only %3 had it.").arg(who, index, text::nodes(holders)));
        return;
    }
    // The node is innocent if the leader that announced the commit has the same entry.
    const Rpc& request = **told;
    const auto& log = inquiry.evidence.state.node(request.from)->log;
    if (log.contains(applied.index) && log.termAt(applied.index) == term)
        return;
    const std::vector<std::uint64_t> events{request.delivered.n, applied.at.n};
    const auto replacement = std::find_if(before.rbegin(), before.rend(), [&](const Rpc* rpc) {
        return rpc->term == request.term && rpc->carries(applied.index) && !rpc->isRejected();
    });
    const auto unchecked = std::find_if(before.rbegin(), before.rend(), [&](const Rpc* rpc) {
        return rpc->term == request.term && rpc->commit >= applied.index
            && (!rpc->isAccepted || rpc->answered > applied.at)
            && applied.at.t - rpc->delivered.t < std::chrono::milliseconds(30)
            && (rpc->isRejected() || rpc->last.index >= applied.index);
    });
    const bool isReplaced =
        replacement != before.rend() && (*replacement)->answered && (*replacement)->answered < applied.at;
    const auto suspectConflict = [&] {
        inquiry.suspect(
            "conflict-not-deleted", applied.node, {(*replacement)->delivered.n, applied.at.n},
            Tr::tr("%1 accepted a new entry for index %2, and then applied its old one.").arg(who, index));
    };
    if (isReplaced)
        suspectConflict();
    if (unchecked != before.rend() || request.isRejected())
        inquiry.suspect(
            "commits-before-check", applied.node,
            {(unchecked != before.rend() ? **unchecked : request).delivered.n, applied.at.n},
            Tr::tr(
                "%1 applied its own entry %2 after a request with leaderCommit %3 that it had not accepted.")
                .arg(who, index, text::of(request.commit)));
    if (replacement != before.rend())
        return suspectConflict();
    if (request.isRejected())
        return;
    if (request.last.index < applied.index)
        inquiry.suspect(
            "commits-beyond-match", applied.node, events,
            Tr::tr("%1 applied its own entry %2 after a request that confirmed its log only up to index %3.")
                .arg(who, index, text::of(request.last.index)));
    else
        inquiry.suspect("prevlogterm-not-compared", applied.node, events,
                        Tr::tr("%1 accepted prevLogIndex %2, although its entry %3 is not the leader's.")
                            .arg(who, text::of(request.previous.index), index));
}

// A node has less than it promised before a restart. Was that never saved, or not read back?
void inquireRestart(Inquiry& inquiry, const raft::trace::Violated& violated, std::uint64_t n)
{
    namespace witness = raft::trace::witness;
    if (!inquiry.evidence.run.knows(raft::trace::Known::Persister))
        return;
    const raft::NodeId node = violated.nodes.front();
    std::uint64_t restart = 0;
    for (const std::uint64_t cause : violated.events)
        restart = inquiry.evidence.as<raft::trace::Started>(cause) ? cause : restart;
    const Sighting* read = inquiry.latest(
        witness::restore, node, [&](const Sighting& seen) { return seen.at.n > restart && seen.at.n < n; });
    const Text who = text::of(node);
    if (read == nullptr)
        return inquiry.suspect("state-not-restored", node, {restart},
                               Tr::tr("%1 did not read its persister after the restart.").arg(who));
    if (read->count == 0)
        return inquiry.suspect("state-not-persisted", node, {read->at.n},
                               Tr::tr("The persister of %1 was empty at the restart.").arg(who));
    const raft::Term promised(violated.why.numbers.empty() ? violated.term.value()
                                                           : violated.why.numbers.front().second);
    const Sighting* snapshot =
        inquiry.latest(witness::snapshot, node, [&](const Sighting& seen) { return seen.at.n < restart; });
    const std::uint64_t kept =
        longestListIn(read->text) + (snapshot != nullptr ? snapshot->index.value() : 0);
    const bool wasSaved = violated.why.code == "forgot-entries" ? kept > violated.index.value()
                                                                : hasTerm(inquiry, *read, promised);
    const Text sign =
        Tr::tr("%1 read back these numbers and [lengths of lists]: %2.").arg(who, text::plain(read->text));
    // Numbers alone cannot tell a vote from a term.
    const bool isVoteMissing = violated.why.code == "forgot-vote";
    inquiry.suspect(wasSaved && !isVoteMissing ? "state-not-restored" : "state-not-persisted", node,
                    {read->at.n}, sign);
    if (wasSaved && isVoteMissing)
        inquiry.suspect("state-not-restored", node, {read->at.n}, {});
}

// A node may lose entries that nobody has relied on, but not those that it has applied.
void inquireLostLogs(Inquiry& inquiry)
{
    namespace witness = raft::trace::witness;
    struct Known {
        raft::Index applied, snapshot;
    };
    std::map<raft::NodeId, Known> nodes;
    const auto first = std::ranges::find(inquiry.ledger.sightings, witness::persist, &Sighting::what);
    const std::uint64_t placeholders =
        first == inquiry.ledger.sightings.end() ? 0 : std::min<std::uint64_t>(longestListIn(first->text), 1);
    for (const Sighting& seen : inquiry.ledger.sightings) {
        Known& node = nodes[seen.node];
        if (seen.what == witness::apply)
            node.applied = seen.index;
        if (seen.what == witness::snapshot || seen.what == witness::applySnapshot)
            node.snapshot = seen.index;
        const bool isRead =
            seen.what == witness::restore && (seen.count == 0 || seen.text.find('[') != std::string::npos);
        if (isRead && node.snapshot.isZero() && !node.applied.isZero()
            && longestListIn(seen.text) < node.applied.value() + placeholders)
            return inquiry.suspect(
                "state-not-persisted", seen.node, {seen.at.n},
                Tr::tr("%1 had applied entry %2, which its persisted log lacked at the restart.")
                    .arg(text::of(seen.node), text::of(node.applied)));
    }
}

// Go names the line of a panic. The run shows what was special about that moment.
void inquirePanic(Inquiry& inquiry, const Sighting& panic)
{
    namespace witness = raft::trace::witness;
    const bool isOfIndex = panic.detail.find("out of range") != std::string::npos,
               isNegative = panic.detail.find("[-") != std::string::npos
        || panic.detail.find(":-") != std::string::npos;
    const bool isApplier =
        panic.text.find("ppl") != std::string::npos || panic.text.find("ommit") != std::string::npos;
    const Sighting* read = inquiry.latest(witness::restore, {}, [&](const Sighting& seen) {
        return seen.detail != "0" && seen.at > inquiry.startOf(seen.node);
    });
    if (read != nullptr && inquiry.latest(witness::apply, read->node, [&](const Sighting& seen) {
            return seen.at > read->at;
        }) == nullptr)
        inquiry.suspect(isApplier || isNegative ? "lastapplied-not-restored" : "state-not-restored",
                        read->node, {read->at.n},
                        Tr::tr("%1 had restarted from a snapshot, and had applied nothing since.")
                            .arg(text::of(read->node)));
    if (!isOfIndex)
        return;
    const Sighting* taken = inquiry.latest(witness::snapshot);
    const Rpcs open = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Append && rpc.delivered && !rpc.answered
            && inquiry.since(rpc.delivered) < std::chrono::milliseconds(500);
    });
    for (const Rpc* rpc : open) {
        const raft::Index last = inquiry.evidence.state.node(rpc->to)->log.lastIndex();
        const Sighting* own = inquiry.latest(witness::snapshot, rpc->to);
        const raft::Index base = std::max(own != nullptr ? own->index : raft::Index(),
                                          inquiry.evidence.state.node(rpc->to)->log.baseIndex());
        if (rpc->previous.index > last && !isNegative)
            inquiry.suspect("prevlogindex-beyond-log", rpc->to, {rpc->delivered.n},
                            Tr::tr("%1 was handling prevLogIndex %2, and its log ends at index %3.")
                                .arg(text::of(rpc->to), text::of(rpc->previous.index), text::of(last)));
        else if (rpc->previous.index <= base && !base.isZero() && isNegative)
            inquiry.suspect("index-inside-snapshot", rpc->to, {rpc->delivered.n},
                            Tr::tr("%1 was handling prevLogIndex %2, and its snapshot reaches index %3.")
                                .arg(text::of(rpc->to), text::of(rpc->previous.index), text::of(base)));
    }
    for (const Rpc* rpc : inquiry.rpcsWhere(
             [&](const Rpc& each) { return each.isBallot() && each.delivered && !each.answered; })) {
        const raft::Index last = inquiry.evidence.state.node(rpc->to)->log.lastIndex();
        if (rpc->last.index > last && !isNegative && panic.text.find("ote") != std::string::npos)
            inquiry.suspect("lastlogindex-beyond-log", rpc->to, {rpc->delivered.n},
                            Tr::tr("%1 was handling lastLogIndex %2, and its log ends at index %3.")
                                .arg(text::of(rpc->to), text::of(rpc->last.index), text::of(last)));
    }
    if (taken == nullptr && isApplier && !isNegative)
        inquiry.suspect("commit-beyond-log", {}, {panic.at.n}, {});
    const Rpcs led = inquiry.rpcsWhere([](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Append && rpc.previous.index.isZero() && !rpc.isAccepted;
    });
    if (taken == nullptr && isNegative && !isApplier && !led.empty()
        && inquiry.since(led.back()->sent) < std::chrono::seconds(8))
        inquiry.suspect("nextindex-below-one", led.back()->from, {led.back()->sent.n},
                        Tr::tr("%1 had sent %2 prevLogIndex 0, which was not accepted.")
                            .arg(text::of(led.back()->from), text::of(led.back()->to)));
    if (taken != nullptr)
        inquiry.suspect(isNegative ? "index-inside-snapshot" : "snapshot-off-by-one", {}, {taken->at.n},
                        Tr::tr("Before that, %1 was given a snapshot up to index %2.")
                            .arg(text::of(taken->node), text::of(taken->index)));
}

void inquireSnapshots(Inquiry& inquiry)
{
    namespace witness = raft::trace::witness;
    std::map<raft::NodeId, const Sighting*> saved;
    bool hasSnapshot = false;
    for (const Sighting& seen : inquiry.ledger.sightings) {
        const Sighting* before =
            seen.what == witness::persist ? std::exchange(saved[seen.node], &seen) : nullptr;
        hasSnapshot = hasSnapshot || seen.what == witness::snapshot;
        const bool isTrimmed = before != nullptr && hasSnapshot
            && longestListIn(seen.text) + 2 < longestListIn(before->text)
            && std::ranges::none_of(inquiry.ledger.sightings, [](const Sighting& any) {
                                   return any.what == witness::persist && any.detail != "0";
                               });
        if (before != nullptr && seen.detail == "0" && (before->detail != "0" || isTrimmed))
            return inquiry.suspect(
                "snapshot-dropped", seen.node, {before->at.n, seen.at.n},
                Tr::tr("%1 had discarded entries for a snapshot, and then saved its state without one.")
                    .arg(text::of(seen.node)));
    }
    if (const Sighting* applied = inquiry.latest(witness::applySnapshot);
        applied != nullptr && inquiry.says("snapshot"))
        inquiry.suspect(
            inquiry.says("backward") ? "old-snapshot-applied" : "wrong-snapshot", applied->node,
            {applied->at.n},
            Tr::tr("%1 sent a snapshot of %2 with index %3 on applyCh.")
                .arg(text::of(applied->node), text::bytes(applied->count), text::of(applied->index)));
    const auto largest =
        std::ranges::max_element(saved, {}, [](const auto& each) { return each.second->count; });
    if (!inquiry.says("size too large") || largest == saved.end())
        return;
    const Sighting& state = *largest->second;
    const Sighting* taken = inquiry.latest(witness::snapshot, state.node, [&](const Sighting& seen) {
        return seen.at > inquiry.startOf(state.node);
    });
    const std::uint64_t last = inquiry.evidence.state.node(state.node)->log.lastIndex().value();
    inquiry.miss(Tr::tr("%1 persists %2.").arg(text::of(state.node), text::bytes(state.count)));
    if (taken != nullptr
        && (longestListIn(state.text) + taken->index.value() > last + 2 || longestListIn(state.text) == 0))
        inquiry.suspect(
            "snapshot-does-not-trim", state.node, {taken->at.n, state.at.n},
            Tr::tr("%1 was given a snapshot up to index %2, and still persists %3 entries.")
                .arg(text::of(state.node), text::of(taken->index), text::of(longestListIn(state.text))));
}

} // namespace ui::why
