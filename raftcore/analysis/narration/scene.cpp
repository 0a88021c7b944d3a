// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/scene.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/trace/filler.h"

#include <algorithm>

namespace ui::scene {

using raft::MessageKind;
using raft::Role;

namespace {

struct SceneTr {
    RAFT_TR_CONTEXT(ui::ClusterPainter)
};

struct RuleSetTr {
    RAFT_TR_CONTEXT(ui::rulesets)
};

} // namespace

NodeLabel labelOf(const raft::trace::NodeState& node, const raft::Configuration* members, NodeFacts facts)
{
    NodeLabel label;
    label.role = !node.up                                  ? SceneTr::tr("down")
        : !facts.knowsRoles && node.role == Role::Follower ? SceneTr::tr("role unknown")
                                                           : Narrator::role(node.role);
    label.status = label.role;
    label.isTroubled = !node.up || node.paused || facts.lacksMajority;
    if (!node.up)
        return label;

    const bool knowsMembers = members != nullptr && !members->voters.empty();
    // A node acts on the configuration that it has itself.
    const raft::Configuration& own =
        knowsMembers && node.configuration.voters.empty() ? *members : node.configuration;
    if (node.paused) {
        label.status = SceneTr::tr("paused");
    } else if (knowsMembers && !members->isMember(node.id)) {
        label.status = SceneTr::tr("not a member");
    } else if (node.role == Role::Learner && own.isVoter(node.id)) { // Only a lost disk takes a voter's vote.
        label.status = SceneTr::tr("recovering");
    } else if (facts.lacksMajority) {
        label.status = SceneTr::tr("no majority");
    } else if (facts.knowsVotes && (node.role == Role::Candidate || node.role == Role::PreCandidate)) {
        const int votes = 1
            + static_cast<int>(std::ranges::count(node.votes, raft::trace::VoteStanding::Granted,
                                                  &raft::trace::VoteView::standing));
        label.votes = static_cast<std::size_t>(votes);
        label.tally = own.isJoint() // No single number of votes is enough.
            ? SceneTr::tr("needs two majorities")
            : (node.role == Role::Candidate ? SceneTr::tr("%n votes, needs %1", nullptr, votes)
                                            : SceneTr::tr("%n pre-votes, needs %1", nullptr, votes))
                  .arg(own.voters.size() / 2 + 1);
    }
    return label;
}

RequestLabel labelOf(const raft::trace::ClientRequestView& asked)
{
    using raft::trace::Outcome;
    const raft::trace::Requested& request = asked.request;
    Text what = text::plain(request.entries.empty() ? request.query : request.entries.front(), 16);
    if (what.isEmpty())
        what = request.op == raft::trace::ClientOp::Range ? SceneTr::tr("range") : SceneTr::tr("session");
    what += " → " + text::of(asked.node);
    if (!asked.response)
        return {what, SceneTr::tr("waiting…")};
    if (asked.response->outcome == Outcome::Refused)
        return {what, SceneTr::tr("rejected")};
    if (asked.response->outcome == Outcome::Unknown)
        return {what, SceneTr::tr("unknown", "the outcome of a request")};
    const bool isRead = request.entries.empty() && !asked.response->result.empty();
    if (isRead && asked.response->mode == raft::ReadMode::Local)
        return {
            what,
            SceneTr::tr("%1 (local)", "the result of a read").arg(text::plain(asked.response->result, 10)),
            true};
    return {what, isRead ? "✓ " + text::plain(asked.response->result, 10) : SceneTr::tr("accepted")};
}

Text datedCaption()
{
    return SceneTr::tr("Earlier, at %1: %2", "a time, what happened");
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
        return SceneTr::tr("config");
    case raft::EntryType::Session:
        break;
    }
    return SceneTr::tr("session");
}

Text removedWord(bool isReplaced)
{
    return isReplaced ? SceneTr::tr("overwritten") : SceneTr::tr("deleted");
}

Text committedWord()
{
    return SceneTr::tr("committed");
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

bool hasRingButton(const raft::trace::ClusterState& state, const raft::trace::NodeState& node)
{
    return state.electionsByHand && node.up && !node.paused && node.electionTimer;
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

Text nameOf(MessageKind kind)
{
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
