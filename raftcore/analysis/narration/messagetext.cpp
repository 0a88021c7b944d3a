// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/observe/messages.h"

#include <optional>

namespace ui {

using namespace raft;

Text Narrator::messageName(MessageKind kind)
{
    switch (kind) {
    case MessageKind::RequestVote: return Text("RequestVote");
    case MessageKind::VoteAccepted: return tr("vote granted");
    case MessageKind::VoteRejected: return tr("vote denied");
    case MessageKind::AppendEntries: return Text("AppendEntries");
    case MessageKind::Heartbeat: return tr("heartbeat");
    case MessageKind::EntriesAccepted: return tr("entries accepted");
    case MessageKind::EntriesRejected: return tr("entries rejected");
    case MessageKind::InstallSnapshot: return Text("InstallSnapshot");
    case MessageKind::SnapshotReceived: return tr("chunk received");
    case MessageKind::TimeoutNow: return Text("TimeoutNow");
    case MessageKind::PreVote: return Text("PreVote");
    case MessageKind::PreVoteAccepted: return tr("pre-vote granted");
    case MessageKind::PreVoteRejected: return tr("pre-vote denied");
    case MessageKind::Forward: return tr("forwarded request");
    case MessageKind::ForwardResult: return tr("reply to a forwarded request");
    }
    return {};
}

Text Narrator::packetName(const Message& msg)
{
    if (trace::isResent(msg))
        return tr("resent request");
    return trace::asksForResend(msg) ? tr("call for a resend") : messageName(kindOf(msg));
}

// One line for a label beside a packet.
Text Narrator::message(const Message& msg)
{
    if (const std::string* words = trace::unrecognizedText(msg))
        return tr("unrecognized message · %1").arg(text::plain(*words, 160));
    const Text name = packetName(msg);
    return std::visit(
        Overloaded{
            [&](const RequestVote& m) {
                if (m.transfer) {
                    return tr("%1 · term %2 · last entry %3 (term %4) · leadership transfer")
                        .arg(name, text::of(m.term), text::of(m.lastLogIndex), text::of(m.lastLogTerm));
                }
                return tr("%1 · term %2 · last entry %3 (term %4)")
                    .arg(name, text::of(m.term), text::of(m.lastLogIndex), text::of(m.lastLogTerm));
            },
            [&](const VoteAccepted& m) { return tr("%1 · term %2").arg(name, text::of(m.term)); },
            [&](const VoteRejected& m) { return tr("%1 · term %2").arg(name, text::of(m.term)); },
            [&](const AppendEntries& m) {
                if (m.entries.empty()) {
                    return tr("%1 · term %2 · after index %3 (term %4) · leader's commit index %5")
                        .arg(name, text::of(m.term), text::of(m.prevLogIndex), text::of(m.prevLogTerm),
                             text::of(m.leaderCommit));
                }
                if (m.entries.size() == 1) {
                    return tr("%1 · term %2 · 1 entry after index %3 (term %4) · leader's commit index %5")
                        .arg(name, text::of(m.term), text::of(m.prevLogIndex), text::of(m.prevLogTerm), text::of(m.leaderCommit));
                }
                return tr("%1 · term %2 · %n entries after index %3 (term %4) · leader's commit index %5", nullptr,
                          static_cast<int>(m.entries.size()))
                    .arg(name, text::of(m.term), text::of(m.prevLogIndex), text::of(m.prevLogTerm),
                         text::of(m.leaderCommit));
            },
            [&](const EntriesAccepted& m) {
                return tr("%1 · term %2 · matches up to index %3").arg(name, text::of(m.term), text::of(m.matchIndex));
            },
            [&](const EntriesRejected& m) {
                if (m.conflictIndex.isZero())
                    return tr("%1 · term %2").arg(name, text::of(m.term));
                return tr("%1 · term %2 · no match at index %3, try %4")
                    .arg(name, text::of(m.term), text::of(m.prevLogIndex), text::of(m.conflictIndex));
            },
            [&](const InstallSnapshot& m) {
                if (m.total == 0)
                    return tr("%1 · term %2 · up to index %3 (term %4)").arg(name, text::of(m.term), text::of(m.lastIncludedIndex), text::of(m.lastIncludedTerm));
                return tr("%1 · term %2 · up to index %3 (term %4) · bytes %5 to %6 of %7")
                    .arg(name, text::of(m.term), text::of(m.lastIncludedIndex), text::of(m.lastIncludedTerm),
                         text::of(m.offset), text::of(m.offset + m.data.length), text::of(m.total));
            },
            [&](const SnapshotReceived& m) {
                return tr("%1 · term %2 · snapshot up to index %3 · %4 received")
                    .arg(name, text::of(m.term), text::of(m.lastIncludedIndex), text::bytes(m.offset));
            },
            [&](const TimeoutNow& m) {
                return tr("%1 · term %2 · last entry %3 (term %4) · start an election now")
                    .arg(name, text::of(m.term), text::of(m.lastLogIndex), text::of(m.lastLogTerm));
            },
            [&](const Forward& m) {
                if (m.op == ForwardOp::Range)
                    return tr("%1 · entries %2 to %3").arg(name, text::of(m.from), text::of(m.to));
                if (m.op == ForwardOp::Find)
                    return tr("%1 · is the request among entries %2 to %3?").arg(name, text::of(m.from), text::of(m.to));
                if (m.op == ForwardOp::Read)
                    return tr("%1 · read %2 · %3").arg(name, text::data(m.query), readMode(m.mode));
                if (!m.entries.empty() && m.entries.front().type == EntryType::Session)
                    return tr("%1 · session").arg(name);
                return m.entries.size() == 1
                           ? tr("%1 · %2").arg(name, text::data(m.entries.front().data))
                           : tr("%1 · %n entries", nullptr, static_cast<int>(m.entries.size())).arg(name);
            },
            [&](const ForwardResult& m) {
                if (trace::asksForResend(msg))
                    return tr("%1 · the forwarded request has not arrived").arg(name);
                if (m.reason == ForwardResult::notFound)
                    return tr("%1 · the request is not among those entries").arg(name);
                if (m.ok && m.term.isZero())
                    return tr("%1 · accepted").arg(name);
                if (m.ok)
                    return tr("%1 · accepted at index %2").arg(name, text::of(m.lastIndex));
                return m.unknown ? tr("%1 · outcome unknown").arg(name) : tr("%1 · rejected").arg(name);
            },
        },
        msg);
}

Text Narrator::cause(LossCause cause)
{
    switch (cause) {
    case LossCause::Cut: return tr("the link was cut");
    case LossCause::CutInFlight: return tr("the link was cut while the packet was in flight");
    case LossCause::Rule: return tr("a packet rule dropped it");
    case LossCause::Loss: return tr("packet loss");
    case LossCause::Corrupt: return tr("it was corrupted and failed its checksum");
    case LossCause::QueueFull: return tr("the link's queue was full");
    case LossCause::ReceiverDown: return tr("the receiver was down");
    case LossCause::InboxFull: return tr("the paused receiver's inbox was full");
    case LossCause::StaleDisk: return tr("it was sent before the receiver's disk was replaced");
    case LossCause::TooBig: return tr("it was too large for a datagram");
    case LossCause::Rejected: return tr("it was malformed or from another cluster");
    case LossCause::Kernel: return tr("the operating system dropped it");
    case LossCause::ByHand: return tr("it was dropped manually");
    }
    return {};
}

Text Narrator::role(Role role)
{
    switch (role) {
    case Role::Follower: return tr("follower");
    case Role::PreCandidate: return tr("pre-candidate");
    case Role::Candidate: return tr("candidate");
    case Role::Leader: return tr("leader");
    case Role::Learner: return tr("learner");
    }
    return {};
}

Text Narrator::timer(Timer timer)
{
    switch (timer) {
    case Timer::Election: return tr("election timer");
    case Timer::Heartbeat: return tr("heartbeat timer");
    case Timer::Quorum: return tr("CheckQuorum timer");
    case Timer::Transfer: return tr("transfer timer");
    case Timer::Request: return tr("request timer");
    }
    return {};
}

Text Narrator::readMode(ReadMode mode)
{
    switch (mode) {
    case ReadMode::Log: return tr("through the log");
    case ReadMode::ReadIndex: return Text("ReadIndex");
    case ReadMode::Lease: return tr("lease");
    case ReadMode::Local: return tr("local, may be stale");
    }
    return {};
}

Text Narrator::members(const Configuration& configuration)
{
    const Text voters = text::nodes(configuration.voters), learners = text::nodes(configuration.learners);
    if (configuration.isJoint()) {
        const Text old = text::nodes(configuration.outgoing);
        return configuration.learners.empty()
                   ? tr("old voters %1; new voters %2").arg(old, voters)
                   : tr("old voters %1; new voters %2; learners %3").arg(old, voters, learners);
    }
    if (configuration.voters.empty() && configuration.learners.empty())
        return tr("no members");
    return configuration.learners.empty() ? tr("voters %1").arg(voters)
                                          : tr("voters %1; learners %2").arg(voters, learners);
}

Text Narrator::category(Category category)
{
    switch (category) {
    case Category::Elections: return tr("Elections");
    case Category::Replication: return tr("Replication");
    case Category::Heartbeats: return tr("Heartbeats");
    case Category::Clients: return tr("Clients");
    case Category::Disks: return tr("Disks");
    case Category::Faults: return tr("Faults");
    case Category::Timers: return tr("Timers");
    case Category::Safety: return tr("Safety");
    case Category::Members: return tr("Members");
    case Category::Snapshots: return tr("Snapshots");
    }
    return {};
}

Text Narrator::property(trace::Property property)
{
    using P = trace::Property;
    switch (property) {
    case P::ElectionSafety: return tr("Election Safety (at most one leader per term)");
    case P::OneVote: return tr("one vote per term");
    case P::VoteCheck: return tr("votes go only to up-to-date logs");
    case P::Quorum: return tr("a leader needs a majority");
    case P::Terms: return tr("terms never decrease");
    case P::AppendOnly: return tr("Leader Append-Only (a leader never overwrites its log)");
    case P::LogMatching: return tr("Log Matching (logs with the same term at an index match up to that index)");
    case P::StateMachineSafety: return tr("State Machine Safety (one committed entry per index)");
    case P::LeaderCompleteness: return tr("Leader Completeness (a new leader has all committed entries)");
    case P::CommitRule: return tr("a leader counts replicas only for current-term entries");
    case P::CommitDurable: return tr("committed entries are durable on a majority");
    case P::CommitMonotone: return tr("the commit index never decreases");
    case P::MatchIsTrue: return tr("a follower stores every entry up to its matchIndex");
    case P::Apply: return tr("all nodes apply the same entries, once and in order");
    case P::Acknowledged: return tr("acknowledged writes are never lost");
    case P::ExactlyOnce: return tr("a request takes effect at most once");
    case P::Accounting: return tr("every packet is accounted for");
    case P::Order: return tr("steps happen in the required order, such as persisting before sending");
    case P::FreshReads: return tr("a read sees every write acknowledged before it");
    case P::Lease: return tr("no other leader is elected during a lease");
    case P::Snapshot: return tr("a snapshot matches the entries that it replaces");
    case P::Membership: return tr("membership changes one step at a time");
    case P::Linearizable: return tr("client operations are linearizable");
    case P::Liveness: return tr("a healthy majority makes progress");
    case P::Determinism: return tr("the same seed gives the same run");
    }
    return {};
}

Citation reasons::citationOf(trace::Property property)
{
    using P = trace::Property;
    switch (property) {
    case P::Terms: return cite::paper("5.1");
    case P::ElectionSafety:
    case P::OneVote:
    case P::Quorum: return cite::paper("5.2");
    case P::AppendOnly:
    case P::LogMatching:
    case P::CommitDurable:
    case P::CommitMonotone:
    case P::MatchIsTrue:
    case P::Apply: return cite::paper("5.3");
    case P::LeaderCompleteness: return cite::paper("5.4");
    case P::VoteCheck: return cite::paper("5.4.1");
    case P::CommitRule: return cite::paper("5.4.2");
    case P::StateMachineSafety: return cite::paper("5.4.3");
    case P::Liveness: return cite::paper("5.6");
    case P::Membership: return cite::paper("6");
    case P::Snapshot: return cite::paper("7");
    case P::Acknowledged:
    case P::ExactlyOnce:
    case P::FreshReads:
    case P::Linearizable: return cite::paper("8");
    case P::Lease: return cite::dissertation("6.4.1");
    case P::Accounting:
    case P::Order:
    case P::Determinism: break;
    }
    return {};
}

} // namespace ui
