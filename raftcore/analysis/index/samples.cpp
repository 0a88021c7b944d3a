// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/samples.h"

namespace raft::index {

Traffic trafficOf(MessageKind kind)
{
    switch (kind) {
    case MessageKind::TimeoutNow:
    case MessageKind::PreVote:
    case MessageKind::RequestVote:
        return Traffic::Votes;
    case MessageKind::PreVoteAccepted:
    case MessageKind::PreVoteRejected:
    case MessageKind::VoteAccepted:
    case MessageKind::VoteRejected:
        return Traffic::VoteReplies;
    case MessageKind::AppendEntries:
        return Traffic::Appends;
    case MessageKind::Heartbeat:
        return Traffic::Heartbeats;
    case MessageKind::EntriesAccepted:
    case MessageKind::EntriesRejected:
        return Traffic::AppendReplies;
    case MessageKind::InstallSnapshot:
    case MessageKind::SnapshotReceived:
        return Traffic::Snapshots;
    case MessageKind::Forward:
    case MessageKind::ForwardResult:
        return Traffic::Clients;
    }
    return Traffic::Clients;
}

Fate fateOf(LossCause cause)
{
    switch (cause) {
    case LossCause::Loss:
    case LossCause::Corrupt:
        return Fate::ByChance;
    case LossCause::Cut:
    case LossCause::CutInFlight:
        return Fate::Cut;
    case LossCause::ReceiverDown:
    case LossCause::StaleDisk:
        return Fate::ReceiverDown;
    case LossCause::Rule:
    case LossCause::ByHand:
        return Fate::ByRule;
    case LossCause::QueueFull:
    case LossCause::InboxFull:
    case LossCause::TooBig:
    case LossCause::Rejected:
    case LossCause::Kernel:
        return Fate::Full;
    }
    return Fate::Full;
}

void Timings::add(Time at, Duration took)
{
    track.addPeak(at, static_cast<double>(took.count()) / 1e3);
    durations.add(took);
}

} // namespace raft::index
