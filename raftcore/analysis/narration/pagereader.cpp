// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/pagereader.h"

#include "raftcore/analysis/narration/reasons.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ui::alight {

using namespace raft::trace;
using raft::MessageKind;
using raft::Role;
using raft::Why;

namespace why = raft::why;

namespace {

constexpr std::size_t mostAsked = 10'000; // requests that nobody will answer any more are forgotten some time

template <class T>
const T* as(const Event& event)
{
    return std::get_if<T>(&event.body);
}

void sent(const PacketSent& packet, Role role, Acted& acted)
{
    switch (raft::kindOf(packet.msg)) {
    case MessageKind::RequestVote:
        acted.set(Line::AskForVotes);
        return;
    case MessageKind::AppendEntries:
        acted.set(Line::Replicate);
        return;
    case MessageKind::Heartbeat:
        acted.set(Line::Heartbeat);
        return;
    case MessageKind::Forward:
        acted.set(Line::Forward);
        return;
    case MessageKind::VoteAccepted:
    case MessageKind::VoteRejected:
    case MessageKind::EntriesAccepted:
    case MessageKind::EntriesRejected:
    case MessageKind::SnapshotReceived:
    case MessageKind::PreVoteAccepted:
    case MessageKind::PreVoteRejected:
        if (role == Role::Follower || role == Role::Learner)
            acted.set(Line::Answer);
        return;
    case MessageKind::PreVote:         // told by the candidacy itself
    case MessageKind::InstallSnapshot: // told by the note that it is being sent
    case MessageKind::TimeoutNow:
    case MessageKind::ForwardResult:
        return;
    }
}

void voted(const raft::VoteDecided& vote, Acted& acted)
{
    if (vote.granted && !vote.pre && !raft::holdsAny<why::VoteRepeated>(vote.why))
        acted.set(Line::Vote);
    if (raft::holdsAny<why::OwnCandidacy>(vote.why))
        return;
    if (vote.pre)
        acted.set(Line::PreVoteAnswer);
    else if (vote.granted)
        acted.set(Line::VoteGiven);
}

void members(const raft::MembersChanging& change, Acted& acted)
{
    using enum raft::MembersChanging::What;
    switch (change.what) {
    case CatchingUp:
    case Round:
    case CaughtUp:
        acted.set(Line::CatchUp);
        return;
    case Joint:
        acted.set(Line::Joint);
        return;
    case Final:
        acted.set(Line::LeaveJoint);
        return;
    case Refused: // the reason has the line
    case Single:  // told by the configuration: only that says how many voters differ
    case Done:
    case GivenUp:
        return;
    }
}

// One voter more, or one less, and not by way of a joint configuration.
bool isByOneVoter(const raft::Configuration& before, const raft::Configuration& after)
{
    std::vector<raft::NodeId> differing;
    std::set_symmetric_difference(before.voters.begin(), before.voters.end(), after.voters.begin(),
                                  after.voters.end(), std::back_inserter(differing));
    return differing.size() == 1 && !before.isJoint() && !after.isJoint();
}

void snapshot(const raft::SnapshotNoted& noted, Acted& acted)
{
    using enum raft::SnapshotNoted::What;
    switch (noted.what) {
    case Taken:
        acted.set(Line::Snapshot);
        return;
    case Sending:
        acted.set(Line::SendSnapshot);
        return;
    case Installed:
        acted.set(Line::InstallSnapshot);
        return;
    }
}

} // namespace

Acted Reader::read(const Event& event)
{
    Acted acted;
    if (event.node.isEmpty()) {
        clients(event, acted);
        return acted;
    }
    if (event.node != m_latest.first) // a node's events come in bursts
        m_latest = *m_places.try_emplace(event.node, m_nodes.size()).first;
    Node& node = m_latest.second < m_nodes.size() ? m_nodes[m_latest.second] : m_nodes.emplace_back();
    // A transfer or a membership change that ends with the leadership repeats the reason of that role change.
    const auto* change = as<raft::MembersChanging>(event);
    const bool repeatsReason =
        as<raft::TransferChanged>(event) || (change && change->what != raft::MembersChanging::What::Refused);
    if (const auto line = reasons::lineOf(event.body); line && !repeatsReason)
        acted.set(*line);
    life(node, event, acted);
    elections(node, event, acted);
    log(node, event, acted);
    clients(event, acted);
    return acted;
}

void Reader::life(Node& node, const Event& event, Acted& acted)
{
    if (as<Started>(event)) {
        node = {};
        acted.set(Line::Restart);
    } else if (as<Stopped>(event)) {
        node = {};
    } else if (as<WriteDurable>(event)) {
        acted.set(Line::Disk);
    } else if (const auto* draw = as<raft::RandomDrawn>(event); draw && draw->purpose == "election-timeout") {
        acted.set(Line::RandomTimeout);
    } else if (const auto* timer = as<TimerSet>(event);
               timer && timer->timer == raft::Timer::Election && timer->deadline) {
        const bool isFirst = std::exchange(node.isTimerFirst, false);
        if (node.role == Role::Candidate)
            acted.set(Line::OwnTimer);
        else if (node.role == Role::Follower && !isFirst)
            acted.set(Line::TimerWound);
    } else if (const auto* packet = as<PacketSent>(event)) {
        sent(*packet, node.role, acted);
    }
}

void Reader::elections(Node& node, const Event& event, Acted& acted)
{
    if (const auto* term = as<raft::TermChanged>(event)) {
        acted.set(Line::Term);
        if (node.role == Role::Candidate && raft::holdsAny<why::ElectionTimeout>(term->why))
            acted.set(Line::TryAgain); // its role stays: no other event tells
    } else if (const auto* change = as<raft::RoleChanged>(event)) {
        role(node, *change, acted);
    } else if (const auto* vote = as<raft::VoteDecided>(event)) {
        voted(*vote, acted);
    } else if (const auto* transfer = as<raft::TransferChanged>(event)) {
        using enum raft::TransferChanged::What;
        if (transfer->what == Begun || transfer->what == TimeoutNow)
            acted.set(Line::Transfer);
    } else if (const auto* changing = as<raft::MembersChanging>(event)) {
        members(*changing, acted);
    } else if (const auto* taken = as<raft::ConfigurationTaken>(event)) {
        configuration(node, *taken, acted);
    }
}

void Reader::configuration(Node& node, const raft::ConfigurationTaken& taken, Acted& acted)
{
    const raft::Configuration before = std::exchange(node.members, taken.configuration);
    if (taken.index.isZero())
        return;
    acted.set(Line::NewestMembers);
    if (node.role == Role::Leader && isByOneVoter(before, taken.configuration))
        acted.set(Line::Single);
}

void Reader::role(Node& node, const raft::RoleChanged& change, Acted& acted)
{
    node.role = change.to;
    node.progress.clear();
    node.firstOwn = {};
    if (change.from == Role::Leader)
        node.isTimerFirst = true;
    if (change.to == Role::Leader
        && !raft::holdsAny<why::ElectionWon, why::Started>(change.why)) // an imported run gives no reason
        acted.set(Line::Win);
}

void Reader::progress(Node& node, const raft::ProgressChanged& change, Acted& acted)
{
    acted.set(Line::Progress);
    const auto known = node.progress.find(change.peer);
    if (known != node.progress.end()) {
        const auto [next, match] = known->second;
        if (change.match > match)
            acted.set(Line::MoveUp);
        else if (change.next < next)
            acted.set(Line::GoBack);
    }
    node.progress[change.peer] = {change.next, change.match};
}

void Reader::log(Node& node, const Event& event, Acted& acted)
{
    if (const auto* append = as<raft::EntryAppended>(event)) {
        acted.set(Line::Log);
        if (node.role == Role::Leader && node.firstOwn.isZero())
            node.firstOwn = append->index;
        if (node.role != Role::Leader)
            acted.set(Line::AppendNew);
        else if (append->entry->type == raft::EntryType::NoOp)
            acted.set(Line::EmptyEntry);
        else if (append->entry->type != raft::EntryType::Configuration)
            acted.set(Line::TakeCommand);
    } else if (as<raft::LogTruncated>(event)) {
        acted.set(Line::Log);
        acted.set(Line::AppendConflict);
    } else if (const auto* change = as<raft::ProgressChanged>(event)) {
        progress(node, *change, acted);
    } else if (const auto* commit = as<raft::CommitAdvanced>(event)) {
        acted.set(Line::Commit);
        const auto* quorum = std::get_if<why::QuorumReached>(&commit->why);
        if (quorum && (node.firstOwn.isZero() || quorum->index < node.firstOwn)) // the rule is off
            acted.set(Line::CommitOwn, false);
    } else if (const auto* applied = as<Applied>(event)) {
        acted.set(Line::Applied);
        acted.set(Line::Apply);
        if (applied->duplicate)
            acted.set(Line::Session);
    } else if (const auto* noted = as<raft::SnapshotNoted>(event)) {
        snapshot(*noted, acted);
    } else if (as<raft::LogCompacted>(event)) {
        acted.set(Line::Compact);
    }
}

void Reader::clients(const Event& event, Acted& acted)
{
    if (const auto* request = as<Requested>(event)) {
        if (m_asked.size() >= mostAsked)
            m_asked.clear();
        m_asked[{request->client, request->serial}] = request->op;
        return;
    }
    const auto* response = as<Responded>(event);
    if (!response)
        return;
    const auto asked = m_asked.find({response->client, response->serial});
    const bool isCommand =
        asked != m_asked.end() && asked->second != ClientOp::Range && asked->second != ClientOp::Read;
    if (asked != m_asked.end())
        m_asked.erase(asked);
    if (response->outcome != Outcome::Ok)
        return;
    if (!response->mode) {
        if (isCommand)
            acted.set(Line::Reply);
        return;
    }
    switch (*response->mode) {
    case raft::ReadMode::Log:
        acted.set(Line::ReadLog);
        return;
    case raft::ReadMode::ReadIndex:
        acted.set(Line::ReadIndex);
        return;
    case raft::ReadMode::Lease:
        acted.set(Line::ReadLease);
        return;
    case raft::ReadMode::Local:
        acted.set(Line::ReadLocal);
        return;
    }
}

} // namespace ui::alight
