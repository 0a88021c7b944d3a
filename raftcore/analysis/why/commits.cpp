// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/commits.h"

#include "raftcore/analysis/narration/rules.h"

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
    const bool isOfLog = std::holds_alternative<raft::why::QuorumReached>(why)
        || std::holds_alternative<raft::why::LeaderCommit>(why)
        || std::holds_alternative<raft::why::Unknown>(why);
    return isOfLog ? entryBefore(evidence, event, index) : nullptr;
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

// How many voters a leader had when it committed with less than a majority of them. Otherwise 0.
std::size_t votersIfOutnumbered(const Evidence& evidence, const trace::Event& event)
{
    const auto* commit = std::get_if<CommitAdvanced>(&event.body);
    const auto* quorum = commit != nullptr ? std::get_if<raft::why::QuorumReached>(&commit->why) : nullptr;
    const auto taken = evidence.as<ConfigurationTaken>(
        evidence.last(evidence.all<ConfigurationTaken>(event.node), {}, {}, event.n));
    if (quorum == nullptr || !taken || evidence.state.rulesEverOff.empty())
        return 0;
    const std::size_t voters = taken->configuration.voters.size();
    return quorum->have < majorityOf(voters) ? voters : 0;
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
    return firstCommitBy(evidence, {}, ref);
}

std::uint64_t firstCommitOn(const Evidence& evidence, const EntryRef& ref)
{
    return firstCommitBy(evidence, ref.node, ref);
}

std::uint64_t lastCommitOn(const Evidence& evidence, const EntryRef& ref)
{
    return evidence.last(evidence.all<CommitAdvanced>(ref.node),
                         searchKey("last commit " + ref.node.toString(), ref.index, {}),
                         [&ref](const trace::Event& event) { return passes(event, ref.index); });
}

bool lackedMajority(const Evidence& evidence, const trace::Event& commit)
{
    return votersIfOutnumbered(evidence, commit) != 0;
}

Text rivalCommitWords(const Evidence& evidence, const EntryRef& ref)
{
    if (evidence.state.violationCount == 0) // This spares a sound run the search.
        return {};
    const EntryPtr own = entryOf(evidence, ref);
    const std::uint64_t reached = commitIndexReached(evidence, ref.index);
    if (!own || reached == 0)
        return {};
    const auto isRival = [&](const trace::Event& event) {
        return passes(event, ref.index) && commitsAnother(evidence, event, ref.index, own);
    };
    const auto rival =
        evidence.event(evidence.first(evidence.all<CommitAdvanced>(), reached, evidence.state.n, isRival,
                                      searchKey("rival commit", ref.index, own)));
    if (!rival)
        return {};
    Text words = Tr::tr("Two different entries were committed at index %1.").arg(text::of(ref.index));
    addSentence(words, committedEntryWords(*rival, *committedBy(evidence, *rival, ref.index)));
    return words;
}

Text commitAndReplyWords(const Evidence& evidence, Index index, std::uint64_t n)
{
    const auto event = evidence.event(n);
    const auto* commit = event ? std::get_if<CommitAdvanced>(&event->body) : nullptr;
    const auto* quorum = commit != nullptr ? std::get_if<raft::why::QuorumReached>(&commit->why) : nullptr;
    if (quorum == nullptr)
        return {};
    const Text who = text::of(event->node);
    const Text when = text::clock(event->t);
    const std::size_t voters = votersIfOutnumbered(evidence, *event);
    Text words = voters == 0 ? Tr::tr("%1 committed entry %2 at %3, after a majority acknowledged it.")
                                   .arg(who, text::of(index), when)
                             : Tr::tr("%1 committed entry %2 at %3, after only %4 of %5 voters acknowledged "
                                      "it. That is not a majority, but the rule “%6” was off.")
                                   .arg(who, text::of(index), when, text::of(quorum->have), text::of(voters),
                                        rules::title(Rule::StrictMajority));
    if (const EntryPtr entry = entryBefore(evidence, *event, index))
        addSentence(words, replyWords(evidence, *entry, index, n));
    return words;
}

const Violated* tellReplacedCommit(const Evidence& evidence, Answer& answer)
{
    for (const Property property : {Property::StateMachineSafety, Property::CommitDurable}) {
        const auto& all = evidence.state.violations;
        const auto violated = std::ranges::find(all, property, &Violated::property);
        if (violated != all.end() && tellReplacement(evidence, *violated, answer))
            return &*violated;
    }
    return nullptr;
}

} // namespace ui::why
