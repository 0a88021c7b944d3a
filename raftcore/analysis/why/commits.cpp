// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/commits.h"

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

Text replyWords(const Evidence& evidence, const Entry& entry, Index index, std::uint64_t committed)
{
    if (entry.client.empty())
        return {};
    const Index lastOfBatch = index + entry.more;
    const auto isReply = [&](const trace::Event& event) {
        const auto& reply = std::get<Responded>(event.body);
        return reply.client == entry.client && reply.outcome == Outcome::Ok && reply.index == lastOfBatch
            && reply.mode.value_or(ReadMode::Log) == ReadMode::Log;
    };
    const auto reply = evidence.event(evidence.first(evidence.all<Responded>(), committed, evidence.state.n,
                                                     isReply, "reply to " + std::to_string(index.value())));
    return reply ? Tr::tr("%1 replied to the client at %2.").arg(text::of(reply->node), text::clock(reply->t))
                 : Text();
}

Text committedEntryWords(const trace::Event& commit, const Entry& entry)
{
    return Tr::tr("At %1, %2 committed the entry from term %3 there: %4.")
        .arg(text::clock(commit.t), text::of(commit.node), text::of(entry.term), Narrator::entry(entry));
}

// A violation cites the first commit, and last the event that contradicts it.
bool tellReplacement(const Evidence& evidence, const Violated& violated, Answer& answer)
{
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
    Text details = committedEntryWords(*first, *committed);
    addSentence(details,
                isCommittedTwice
                    ? committedEntryWords(*last, *other)
                    : Tr::tr("At %1, %2 deleted it.").arg(text::clock(last->t), text::of(last->node)));
    if (const auto counted = evidence.narrator().counted(*first); counted && counted->isOlder())
        addSentence(details,
                    Tr::tr("%1 had counted the replicas of an entry from an earlier term, as in Figure 8 of "
                           "the paper.")
                        .arg(text::of(first->node)));
    leadWith(answer, details);
    leadWith(answer,
             (isCommittedTwice ? Tr::tr("Two different entries were committed at index %1.")
                               : Tr::tr("A committed entry was deleted at index %1."))
                 .arg(text::of(violated.index)));
    return true;
}

} // namespace

std::uint64_t firstCommitOf(const Evidence& evidence, const EntryRef& ref)
{
    const std::uint64_t reached = commitIndexReached(evidence, ref.index);
    const NodeState& node = *evidence.state.node(ref.node);
    if (reached == 0 || !node.log.contains(ref.index))
        return reached;
    // Where a property is broken, another entry may have been committed at this index first.
    const Term term = node.log.at(ref.index)->term;
    const auto commitsIt = [&](const trace::Event& event) {
        const auto& commit = std::get<CommitAdvanced>(event.body);
        if (commit.from >= ref.index || commit.to < ref.index)
            return false;
        const EntryPtr entry = entryBefore(evidence, event, ref.index);
        return !entry || entry->term == term;
    };
    return evidence.first(evidence.all<CommitAdvanced>(), reached, evidence.state.n, commitsIt,
                          "commit " + std::to_string(ref.index.value()) + ' ' + std::to_string(term.value()));
}

Text commitAndReplyWords(const Evidence& evidence, Index index, std::uint64_t n)
{
    const auto event = evidence.event(n);
    const auto* commit = event ? std::get_if<CommitAdvanced>(&event->body) : nullptr;
    if (commit == nullptr || !std::holds_alternative<raft::why::QuorumReached>(commit->why))
        return {};
    Text words = Tr::tr("%1 committed entry %2 at %3, after a majority acknowledged it.")
                     .arg(text::of(event->node), text::of(index), text::clock(event->t));
    if (const EntryPtr entry = entryBefore(evidence, *event, index))
        addSentence(words, replyWords(evidence, *entry, index, n));
    return words;
}

void tellReplacedCommit(const Evidence& evidence, Answer& answer)
{
    for (const Property property : {Property::StateMachineSafety, Property::CommitDurable}) {
        const auto& all = evidence.state.violations;
        const auto violated = std::ranges::find(all, property, &Violated::property);
        if (violated != all.end() && tellReplacement(evidence, *violated, answer))
            return;
    }
}

} // namespace ui::why
