// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/scene.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/logstrip.h"
#include "raftcore/analysis/narration/lostwrites.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/violationtext.h"
#include "raftcore/trace/filler.h"
#include "raftcore/trace/observe/messages.h"

#include <algorithm>
#include <array>
#include <utility>

namespace ui::scene {

using raft::MessageKind;
using raft::Role;
using raft::trace::ClientRequestView;
using raft::trace::ClusterState;
using raft::trace::NodeState;

namespace {

struct SceneTr {
    RAFT_TR_CONTEXT(ui::ClusterPainter)
};

struct RuleSetTr {
    RAFT_TR_CONTEXT(ui::rulesets)
};

constexpr std::string_view userClient = "you";

} // namespace

Text withMajority(const Text& count, std::size_t needed, std::size_t voters)
{
    return (needed == voters / 2 + 1 ? SceneTr::tr("%1; a majority is %2", "2 votes, a number")
                                     : SceneTr::tr("%1; it takes %2 in all", "2 votes, a number"))
        .arg(count, needed);
}

const raft::trace::Violated* violationIn(const ClusterState& state)
{
    using enum raft::trace::Property;
    constexpr std::array ofFigure3{ElectionSafety, AppendOnly, LogMatching, LeaderCompleteness,
                                   StateMachineSafety};
    const raft::trace::Violated* first = nullptr;
    for (const raft::trace::Violated& each : state.violations) {
        if (each.assumption)
            continue;
        if (std::ranges::contains(ofFigure3, each.property))
            return &each;
        first = first != nullptr ? first : &each;
    }
    // In Break it, a breach of the changed rule is no harm, and naming it would give a challenge's rule away.
    return isPlayedByMoves(state) ? nullptr : first;
}

Text namesOf(std::span<const raft::NodeId> nodes)
{
    constexpr std::size_t maxNamed = 7;
    TextList names;
    for (const raft::NodeId& node : nodes.first(std::min(nodes.size(), maxNamed)))
        names.push_back(text::of(node));
    if (nodes.size() > maxNamed)
        names.push_back("+" + Text::number(nodes.size() - maxNamed));
    return Text::join(names, ", ");
}

Text violationNotice(const ClusterState& state)
{
    const raft::trace::Violated* violated = violationIn(state);
    if (violated == nullptr)
        return {};
    const Text property = requirementText(*violated);
    return violated->index.isZero()
        ? SceneTr::tr("Property violated: %1").arg(property)
        : SceneTr::tr("Property violated at index %1: %2").arg(text::of(violated->index), property);
}

Text machinesNotice(const ClusterState& state)
{
    const std::optional<DisputedKey> dispute = LostWrites(state).disputedKey();
    if (!dispute)
        return {};
    const Text key = text::plain(dispute->key, 8);
    TextList lines{SceneTr::tr("The state machines differ")};
    for (const auto& [value, nodes] : dispute->groups)
        lines.push_back(value ? SceneTr::tr("%1: %2 = %3", "nodes, a key, its value")
                                    .arg(namesOf(nodes), key, text::plain(*value, 8))
                              : SceneTr::tr("%1: no %2", "nodes, a key").arg(namesOf(nodes), key));
    return Text::join(lines, "\n");
}

// A leader counts the acknowledgments of the entry that it must commit next, as it knows them.
Text jointNotice(const ClusterState& state, bool knowsProgress)
{
    const raft::Configuration* members = state.members();
    if (members == nullptr || !members->isJoint())
        return {};
    const NodeState* leader = knowsProgress ? state.leader() : nullptr;
    const raft::Index entry =
        leader ? std::min(leader->commitIndex.next(), leader->log.lastIndex()) : raft::Index();
    const raft::index::Judge judge(state);
    const auto hasAcknowledged = [&](const raft::NodeId& voter) {
        return leader && judge.hasAcknowledged(voter, *leader, entry);
    };
    const auto countOf = [&](const std::vector<raft::NodeId>& voters) {
        const auto [have, all, needed, half] =
            judge.count(leader ? leader->id : members->voters.front(), {voters, {}, {}}, hasAcknowledged);
        const Text names = "(" + namesOf(voters) + ")";
        const Text copies = SceneTr::tr("%n copies", nullptr, static_cast<int>(have));
        return withMajority(leader ? names + ": " + copies : names, needed, all);
    };
    return (leader ? SceneTr::tr("Joint consensus on entry %1").arg(text::of(entry))
                   : SceneTr::tr("Joint consensus"))
        + "\n" + SceneTr::tr("Old %1", "voters and their count").arg(countOf(members->outgoing)) + "\n"
        + SceneTr::tr("New %1", "voters and their count").arg(countOf(members->voters));
}

namespace {

// The requests of a stream that have waited for longer than an election takes. Quicker replies must not hide them.
int hangingRequestsOf(const std::string& client, const ClusterState& state)
{
    return client == userClient ? 0
                                : static_cast<int>(std::ranges::count_if(
                                      state.requests, [&](const raft::trace::PendingRequest& each) {
                                          return each.request.client == client
                                              && state.t - each.askedAt > state.tuning.electionTimeoutMax;
                                      }));
}

} // namespace

std::vector<const ClientRequestView*> requestsOf(const ClusterState& state, raft::Time freshSince)
{
    std::vector<const ClientRequestView*> shown;
    for (const raft::trace::ClientView& client : state.clients) {
        const auto latest = std::ranges::max_element(client.history, {}, &ClientRequestView::answerEvent);
        for (const ClientRequestView& asked : client.history) {
            const bool isFresh = !asked.response || asked.changedAt > freshSince || isPlayedByMoves(state);
            if (&asked == &*latest || &asked == &client.history.back()
                || (client.id == userClient && isFresh))
                shown.push_back(&asked);
        }
    }
    std::ranges::sort(shown, std::greater(), [](const ClientRequestView* asked) {
        return std::pair(asked->request.client == userClient, std::max(asked->event, asked->answerEvent));
    });
    const LostWrites losses(state);
    const ClientRequestView* missed = shown.empty() ? nullptr : losses.missedBy(*shown.front());
    if (const ClientRequestView* lost = missed != nullptr ? missed : losses.first()) {
        std::erase(shown, lost);
        shown.insert(shown.begin(), lost);
    }
    shown.resize(std::min(shown.size(), maxRequestsShown));
    return shown;
}

bool hasArrow(const ClientRequestView& asked, const ClusterState& state)
{
    const NodeState* node = state.node(asked.node);
    return node != nullptr && (!asked.response || (node->up && node->roleSince <= asked.changedAt));
}

RequestLabel labelOf(const ClientRequestView& asked, const ClusterState& state)
{
    using raft::trace::Outcome;
    const raft::trace::Requested& request = asked.request;
    Text what = text::plain(request.entries.empty() ? request.query : request.entries.front(), 16);
    if (what.isEmpty())
        what = request.op == raft::trace::ClientOp::Range ? SceneTr::tr("range") : SceneTr::tr("session");
    if (request.client != userClient)
        what = text::plain(request.client, 8) + ": " + what;
    const Text where = "→ " + text::of(asked.node);
    if (hangingRequestsOf(request.client, state) > 1)
        return {text::plain(request.client, 8), where, SceneTr::tr("requests hang"), false, false, true};
    if (!asked.response)
        return {what, where, SceneTr::tr("waiting…")};
    if (asked.response->outcome == Outcome::Refused)
        return {what, where, SceneTr::tr("rejected")};
    if (asked.response->outcome == Outcome::Unknown)
        return {what, where, SceneTr::tr("unknown", "the outcome of a request")};
    const LostWrites lost(state);
    if (lost.has(asked))
        return {what, where, SceneTr::tr("accepted, then lost"), false, true};
    const auto missesIt = [&](const ClientRequestView& read) { return lost.missedBy(read) == &asked; };
    if (const auto* client = state.client(request.client);
        client != nullptr && std::ranges::any_of(client->history, missesIt))
        return {what, where, SceneTr::tr("accepted, not found"), false, true};
    if (lost.missedBy(asked) != nullptr)
        return {what, where, "✕ " + SceneTr::tr("no such key"), false, true};
    const bool isRead = request.entries.empty() && !asked.response->result.empty();
    const Text result =
        findsNoKey(asked) ? SceneTr::tr("no such key") : text::plain(asked.response->result, 10);
    if (isRead && asked.response->mode == raft::ReadMode::Local)
        return {what, where, SceneTr::tr("%1 (local)", "the result of a read").arg(result), true};
    return {what, where, isRead ? "✓ " + result : SceneTr::tr("accepted")};
}

Text datedCaption()
{
    return SceneTr::tr("Earlier, at %1", "a time");
}

Text titleOf(raft::RuleSet set)
{
    return set == raft::RuleSet::Basic  ? RuleSetTr::tr("Basic")
        : set == raft::RuleSet::Figure2 ? RuleSetTr::tr("Optimized")
                                        : RuleSetTr::tr("Production");
}

Text wordsOf(const raft::Entry& entry)
{
    switch (entry.type) {
    case raft::EntryType::Command:
        return raft::trace::isFiller(entry) ? Text() : text::plain(entry.data, 60);
    case raft::EntryType::NoOp:
        return SceneTr::tr("no-op");
    case raft::EntryType::Configuration:
        return titleOf(entry);
    case raft::EntryType::Session:
        break;
    }
    return SceneTr::tr("session");
}

Text rangeUpTo(raft::Index last)
{
    return last > raft::Index(1) ? "1–" + text::of(last) : text::of(last);
}

Text aboutOverwritten(raft::Index index, const raft::Entry& entry)
{
    return SceneTr::tr("Entry %1 of term %2 has just been removed from this log: %3")
        .arg(text::of(index), text::of(entry.term), Narrator::entry(entry));
}

Text aboutNextIndex()
{
    return SceneTr::tr("nextIndex: the next entry that the leader will send to this node");
}

Text aboutTimer()
{
    return SceneTr::tr("This ring is the election timer. When it runs out, the node starts an election.");
}

bool isPlayedByMoves(const ClusterState& state)
{
    constexpr std::chrono::minutes longerThanAnyGame(1);
    return state.electionsByHand && state.tuning.heartbeatInterval >= longerThanAnyGame;
}

bool hasRingButton(const raft::trace::ClusterState& state, const raft::trace::NodeState& node)
{
    return state.electionsByHand && node.up && !node.paused && node.electionTimer && !isPlayedByMoves(state);
}

Text aboutRingButton()
{
    return SceneTr::tr("Elections are by hand. Click this node's ring to start its election.");
}

bool isRoutine(const raft::Message& message)
{
    if (const auto* reply = std::get_if<raft::EntriesAccepted>(&message))
        return reply->matchIndex == reply->prevLogIndex;
    return raft::kindOf(message) == MessageKind::Heartbeat;
}

Text nameOf(const raft::Message& message)
{
    const MessageKind kind = raft::kindOf(message);
    if (const auto* snapshot = std::get_if<raft::InstallSnapshot>(&message))
        return Narrator::messageName(kind) + " " + rangeUpTo(snapshot->lastIncludedIndex);
    if (raft::trace::asksForResend(message)) // It is no reply yet.
        return Narrator::packetName(message);
    switch (kind) {
    case MessageKind::VoteAccepted:
        return SceneTr::tr("vote");
    case MessageKind::PreVoteAccepted:
        return SceneTr::tr("pre-vote");
    case MessageKind::VoteRejected:
    case MessageKind::PreVoteRejected:
        return SceneTr::tr("denied");
    case MessageKind::EntriesAccepted:
    case MessageKind::SnapshotReceived:
        return SceneTr::tr("OK");
    case MessageKind::EntriesRejected:
        return SceneTr::tr("rejected");
    case MessageKind::Forward:
        return SceneTr::tr("request");
    case MessageKind::ForwardResult:
        return SceneTr::tr("reply");
    case MessageKind::RequestVote:
    case MessageKind::PreVote:
    case MessageKind::AppendEntries:
    case MessageKind::Heartbeat:
    case MessageKind::InstallSnapshot:
    case MessageKind::TimeoutNow:
        break;
    }
    return Narrator::messageName(kind);
}

Text lossWords(raft::LossCause cause)
{
    using enum raft::LossCause;
    switch (cause) {
    case Cut:
        return SceneTr::tr("lost: link cut");
    case CutInFlight:
        return SceneTr::tr("lost: cut in flight");
    case Rule:
        return SceneTr::tr("lost: packet rule");
    case Loss:
        return SceneTr::tr("lost: random loss");
    case Corrupt:
        return SceneTr::tr("lost: corrupted");
    case QueueFull:
        return SceneTr::tr("lost: queue full");
    case ReceiverDown:
        return SceneTr::tr("lost: node down");
    case InboxFull:
        return SceneTr::tr("lost: inbox full");
    case StaleDisk:
        return SceneTr::tr("lost: disk replaced");
    case TooBig:
        return SceneTr::tr("lost: too large");
    case Rejected:
        return SceneTr::tr("lost: rejected");
    case Kernel:
        return SceneTr::tr("lost: dropped by OS");
    case ByHand:
        break;
    }
    return SceneTr::tr("lost: dropped by you");
}

Text meaningOf(MessageKind kind)
{
    switch (kind) {
    case MessageKind::RequestVote:
        return SceneTr::tr("A candidate asks for a vote.");
    case MessageKind::PreVote:
        return SceneTr::tr("A node asks whether it would get a vote.");
    case MessageKind::VoteAccepted:
        return SceneTr::tr("The sender grants its vote.");
    case MessageKind::PreVoteAccepted:
        return SceneTr::tr("The sender would grant its vote.");
    case MessageKind::VoteRejected:
        return SceneTr::tr("The sender denies its vote.");
    case MessageKind::PreVoteRejected:
        return SceneTr::tr("The sender would deny its vote.");
    case MessageKind::AppendEntries:
        return SceneTr::tr("A leader sends entries for the receiver's log.");
    case MessageKind::Heartbeat:
        return SceneTr::tr("A leader shows that it is still there.");
    case MessageKind::EntriesAccepted:
        return SceneTr::tr("The sender's log matches the leader's up to an index.");
    case MessageKind::EntriesRejected:
        return SceneTr::tr("The sender's log does not match, or its term is higher.");
    case MessageKind::InstallSnapshot:
        return SceneTr::tr("A leader sends a part of its snapshot.");
    case MessageKind::SnapshotReceived:
        return SceneTr::tr("The sender asks for the next part of a snapshot.");
    case MessageKind::TimeoutNow:
        return SceneTr::tr("A leader tells its successor to start an election.");
    case MessageKind::Forward:
        return SceneTr::tr("A node forwards a client's request to the leader.");
    case MessageKind::ForwardResult:
        break;
    }
    return SceneTr::tr("The reply to a forwarded request.");
}

Cargo cargoOf(const raft::Message& message)
{
    constexpr std::size_t maxShown = 3;
    Cargo cargo;
    const auto* append = std::get_if<raft::AppendEntries>(&message);
    if (append == nullptr)
        return cargo;
    const std::size_t shown = std::min(append->entries.size(), maxShown);
    for (std::size_t i = 0; i < shown; ++i) {
        const raft::Index index = append->prevLogIndex + (i + 1);
        cargo.entries.push_back({index, append->entries[i]->term, index <= append->leaderCommit});
    }
    cargo.more = append->entries.size() - shown;
    return cargo;
}

} // namespace ui::scene
