// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/commits.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/entries.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The entry that the node of an event had at this index just before it. Null if the run does not show it.
EntryPtr entryBefore(const Evidence& evidence, const trace::Event& event, Index index)
{
    EntryPtr found;
    const auto isAtIndex = [&](const trace::Event& each) {
        if (const auto* appended = std::get_if<EntryAppended>(&each.body))
            found = appended->index == index ? appended->entry : nullptr;
        else if (const auto* loaded = std::get_if<Loaded>(&each.body))
            found = loaded->index == index ? loaded->entry : nullptr;
        return found != nullptr;
    };
    evidence.last(evidence.all<EntryAppended, Loaded>(event.node), {}, isAtIndex, event.n);
    return found;
}

bool passes(const trace::Event& event, Index index)
{
    const auto& commit = std::get<CommitAdvanced>(event.body);
    return commit.from < index && index <= commit.to;
}

// The entry that a commit made final at this index. Null if the run does not show it, as when a snapshot brought it.
EntryPtr committedBy(const Evidence& evidence, const trace::Event& event, Index index)
{
    const Why& why = std::get<CommitAdvanced>(event.body).why;
    const bool isOfLog = holdsAny<raft::why::QuorumReached, raft::why::LeaderCommit, raft::why::Unknown>(why);
    return isOfLog ? entryBefore(evidence, event, index) : nullptr;
}

// Names a search for one entry, so that its result is not remembered for another one at the same index.
std::string searchKey(const std::string& search, Index index, const EntryPtr& entry)
{
    std::string key = search + ' ' + std::to_string(index.value());
    if (entry) {
        for (const std::uint64_t part :
             {std::uint64_t{entry->term.value()}, entry->serial,
              std::uint64_t{std::hash<std::string>()(entry->client + ' ' + entry->data)}})
            key += ' ' + std::to_string(part);
    }
    return key;
}

std::uint64_t lastCommitOn(const Evidence& evidence, const EntryRef& ref)
{
    return evidence.last(evidence.all<CommitAdvanced>(ref.node),
                         searchKey("last commit " + ref.node.toString(), ref.index, {}),
                         [&ref](const trace::Event& event) { return passes(event, ref.index); });
}

// The entry that a node has at an index, or had before it compacted its log. Null if the run does not show it.
EntryPtr entryOf(const Evidence& evidence, const EntryRef& ref)
{
    if (const NodeState& node = *evidence.state.node(ref.node); node.log.contains(ref.index))
        return node.log.at(ref.index);
    const auto commit = evidence.event(lastCommitOn(evidence, ref));
    return commit ? committedBy(evidence, *commit, ref.index) : nullptr;
}

// After a forced recovery, even an index and a term can name two entries. Another program may reveal only the term.
bool commitsAnother(const Evidence& evidence, const trace::Event& event, Index index, const EntryPtr& own)
{
    const EntryPtr entry = own ? committedBy(evidence, event, index) : nullptr;
    if (!entry)
        return false;
    const bool isObserved =
        std::holds_alternative<raft::why::Unknown>(std::get<CommitAdvanced>(event.body).why);
    return isObserved ? entry->term != own->term : *entry != *own;
}

// The event at which the highest commit index of the cluster reached this index, or 0 if it has not.
std::uint64_t commitIndexReached(const Evidence& evidence, Index index)
{
    const Evidence::Events commits = evidence.all(raft::index::Milestone::Commit);
    const std::uint64_t count = commits.countUpTo(evidence.state.n);
    std::uint64_t low = 0;
    for (std::uint64_t high = count; low < high;) {
        const std::uint64_t middle = low + (high - low) / 2;
        if (evidence.as<CommitAdvanced>(commits.at(middle)).value_or(CommitAdvanced()).to < index)
            low = middle + 1;
        else
            high = middle;
    }
    return low < count ? commits.at(low) : 0;
}

// The first event at which this node, or any if none is given, committed the entry.
std::uint64_t firstCommitBy(const Evidence& evidence, const NodeId& node, const EntryRef& ref)
{
    const std::uint64_t reached = commitIndexReached(evidence, ref.index);
    if (reached == 0)
        return 0;
    const EntryPtr own = entryOf(evidence, ref);
    const auto commitsIt = [&](const trace::Event& event) {
        return passes(event, ref.index) && !commitsAnother(evidence, event, ref.index, own);
    };
    return evidence.first(evidence.all<CommitAdvanced>(node), reached, evidence.state.n, commitsIt,
                          searchKey("first commit " + node.toString(), ref.index, own));
}

// On what grounds a node committed an index.
Claim commitClaim(const Draft& draft, const trace::Event& event, Index index)
{
    const Evidence& evidence = draft.evidence;
    const auto* quorum = std::get_if<raft::why::QuorumReached>(&std::get<CommitAdvanced>(event.body).why);
    const EntryPtr entry = quorum != nullptr ? entryBefore(evidence, event, index) : nullptr;
    const EntryPtr counted = entry ? entryBefore(evidence, event, quorum->index) : nullptr;
    const auto* leadership = lastLeadership(evidence, event.n, event.node);
    if (!counted || leadership == nullptr)
        return says::commitReached(event.node, index, {event.n});
    const Configuration members = configurationAt(evidence, event.node, event.n);
    if (counted->term != leadership->term)
        return says::committedByCounting(event.node, index, {event.n});
    if (quorum->have < majorityOf(members.voters.size()) && !rules::hasOwnQuorums(draft.state))
        return says::committedByFew(event.node, index, {event.n}, quorum->nodes);
    const auto deniesCopies = [&](const Violated& each) {
        return each.why.code == "not-on-majority" && each.index == index
            && std::ranges::contains(each.events, event.n);
    };
    if (!members.isJoint() && std::ranges::any_of(draft.state.violations, deniesCopies))
        return says::committedUnstored(event.node, index, {event.n}, quorum->nodes);
    if (entry->term != leadership->term)
        return says::committedAlong(event.node, index, {event.n}, quorum->index);
    return members.isJoint() ? says::committedJointly(event.node, index, {event.n})
                             : says::committed(event.node, index, {event.n}, quorum->nodes);
}

void tellReplyToClient(Draft& draft, const Entry& entry, Index index, std::uint64_t committed)
{
    const auto isReply = [&](const trace::Event& event) {
        const auto& reply = std::get<Responded>(event.body);
        return reply.client == entry.client && reply.outcome == Outcome::Ok
            && reply.index == index + entry.more && reply.mode.value_or(ReadMode::Log) == ReadMode::Log;
    };
    const Evidence& evidence = draft.evidence;
    if (const auto reply =
            evidence.event(evidence.first(evidence.all<Responded>(), committed, draft.state.n, isReply,
                                          "reply to " + std::to_string(index.value()))))
        draft.say(says::repliedToClient({reply->n}, index));
}

// A violation cites the first commit, and last the event that contradicts it.
bool tellReplacement(Draft& draft, const Violated& violated)
{
    const Evidence& evidence = draft.evidence;
    const auto cited = std::ranges::find_if(
        violated.events, [&](std::uint64_t n) { return evidence.as<CommitAdvanced>(n).has_value(); });
    const auto first = cited != violated.events.end() ? evidence.event(*cited) : std::nullopt;
    const auto last = first ? evidence.event(violated.events.back()) : std::nullopt;
    if (!last || last->n == first->n)
        return false;
    const EntryPtr committed = entryBefore(evidence, *first, violated.index);
    const EntryPtr other = entryBefore(evidence, *last, violated.index);
    if (!committed || !other)
        return false;
    const bool isCommittedTwice = std::holds_alternative<CommitAdvanced>(last->body) && *other != *committed;
    if (!isCommittedTwice && !(std::holds_alternative<LogTruncated>(last->body) && *other == *committed))
        return false;
    draft.say((isCommittedTwice ? says::committedTwice : says::committedAndDeleted)(violated.index,
                                                                                    {first->n}, {last->n}));
    draft.say(commitClaim(draft, *first, violated.index));
    if (const auto* next = lastLeadership(evidence, last->n); next != nullptr && next->elected > first->n) {
        const EntryPtr own = entryBefore(evidence, *evidence.event(next->elected), violated.index);
        if ((!own || *own != *committed) && evidence.run.knows(Known::Disks)
            && evidence.all<SnapshotNoted>(next->leader).before(next->elected) == 0)
            draft.say(
                says::wonWithoutEntry(next->leader, next->term, {next->elected}, violated.index, {first->n}));
    }
    draft.say(isCommittedTwice ? says::committedAnother(last->node, violated.index, {last->n}, other->term)
                               : says::truncated(last->node, std::get<LogTruncated>(last->body).from,
                                                 {last->n}, {last->n}));
    return true;
}

} // namespace

std::uint64_t tellFirstCommit(Draft& draft, const EntryRef& ref)
{
    const std::uint64_t n = firstCommitBy(draft.evidence, {}, ref);
    if (const auto first = draft.evidence.event(n))
        draft.say(commitClaim(draft, *first, ref.index));
    return n;
}

void tellRivalCommit(Draft& draft, const EntryRef& ref)
{
    const Evidence& evidence = draft.evidence;
    if (draft.state.violationCount == 0 || ref.index > draft.state.highestCommit)
        return;
    const EntryPtr own = entryOf(evidence, ref);
    const auto isRival = [&](const trace::Event& event) {
        return passes(event, ref.index) && commitsAnother(evidence, event, ref.index, own);
    };
    const std::uint64_t n =
        evidence.first(evidence.all<CommitAdvanced>(), commitIndexReached(evidence, ref.index), draft.state.n,
                       isRival, searchKey("rival commit", ref.index, own));
    if (const auto rival = evidence.event(n))
        draft.say(says::committedAnother(rival->node, ref.index, {n},
                                         committedBy(evidence, *rival, ref.index)->term));
}

void answerCommitted(Draft& draft, const NodeState& node, Index index)
{
    const EntryRef ref{node.id, index};
    const std::uint64_t first = tellFirstCommit(draft, ref);
    if (first == 0)
        return draft.say(says::commitIndexIs(node.id, node.commitIndex));
    const EntryPtr entry = entryOf(draft.evidence, ref);
    tellRivalCommit(draft, ref);
    // The reader may have another entry in mind that once had this index.
    std::uint64_t removal = tellRemovedEntry(draft, node, index);
    for (const NodeState& other : draft.state.nodes)
        removal = removal != 0 ? removal : tellRemovedEntry(draft, other, index);
    if (const std::uint64_t own = firstCommitBy(draft.evidence, node.id, ref); own > first)
        draft.say(says::commitReached(node.id, index, {own}));
    if (entry && !entry->client.empty())
        tellReplyToClient(draft, *entry, index, first);
}

bool tellReplacedCommit(Draft& draft)
{
    return std::ranges::any_of(
        std::array{Property::StateMachineSafety, Property::CommitDurable}, [&](Property property) {
            const auto violated = std::ranges::find(draft.state.violations, property, &Violated::property);
            return violated != draft.state.violations.end() && tellReplacement(draft, *violated);
        });
}

} // namespace ui::why
