// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/narrator.h"

namespace ui {

inline bool findsNodeDown(const raft::trace::Responded& reply)
{
    return reply.why && std::holds_alternative<raft::why::NodeDown>(*reply.why);
}

// Makes the sentence of one event. For Narrator::tell().
class Teller {
    RAFT_TR_CONTEXT(ui::Narrator)

public:
    Teller(const Narrator& narrator, const raft::trace::Event& event, Story& story)
        : m_narrator(narrator)
        , m_event(event)
        , m_story(story)
    {
    }

    Text operator()(const raft::trace::Started& e);
    Text operator()(const raft::trace::Loaded& e);
    Text operator()(const raft::trace::StateLoaded& e);
    Text operator()(const raft::trace::Stopped& e);
    Text operator()(const raft::trace::Paused&);
    Text operator()(const raft::trace::Resumed&);
    Text operator()(const raft::trace::TimerSet& e);
    Text operator()(const raft::RandomDrawn& e);
    Text operator()(const raft::trace::TimerFired& e);
    Text operator()(const raft::TermChanged& e);
    Text operator()(const raft::RoleChanged& e);
    Text operator()(const raft::VoteDecided& e);
    Text operator()(const raft::trace::PacketSent& e);
    Text operator()(const raft::trace::PacketDue& e);
    Text operator()(const raft::trace::PacketDelivered& e);
    Text operator()(const raft::trace::PacketLost& e);
    Text operator()(const raft::trace::PacketDuplicated& e);
    Text operator()(const raft::EntryAppended& e);
    Text operator()(const raft::LogTruncated& e);
    Text operator()(const raft::trace::WriteStarted& e);
    Text operator()(const raft::trace::WriteDurable& e);
    Text operator()(const raft::trace::WriteReported& e);
    Text operator()(const raft::trace::DiskError& e);
    Text operator()(const raft::trace::DiskChanged& e);
    Text operator()(const raft::ProgressChanged& e);
    Text operator()(const raft::CommitAdvanced& e);
    Text operator()(const raft::trace::Applied& e);
    Text operator()(const raft::ConfigurationTaken& e);
    Text operator()(const raft::MessageIgnored& e);
    Text operator()(const raft::trace::Requested& e);
    Text operator()(const raft::trace::RequestsTaken& e);
    Text operator()(const raft::trace::Responded& e);
    Text operator()(const raft::trace::AdminGiven& e);
    Text operator()(const raft::trace::CommandGiven& e);
    Text operator()(const raft::trace::FaultBegan& e);
    Text operator()(const raft::trace::FaultHealed& e);
    Text operator()(const raft::trace::RuleSwitched& e);
    Text operator()(const raft::trace::Noted& e);
    Text operator()(const raft::trace::Witnessed& e);
    Text operator()(const raft::trace::Violated& e);
    Text operator()(const raft::trace::Ended&);
    Text operator()(const raft::SnapshotNoted& e);
    Text operator()(const raft::LogCompacted& e);
    Text operator()(const raft::LeaseChanged& e);
    Text operator()(const raft::TransferChanged& e);
    Text operator()(const raft::MembersChanging& e);

    Text withoutReason() const;

private:
    void link(const raft::NodeId& from, const raft::NodeId& to);
    const raft::trace::TraceStore* run() const { return m_narrator.m_trace ? m_narrator.m_trace() : nullptr; } // null: the event stands alone
    Text nameOf(raft::PacketId id) const;
    Text reason(); // the event's reason as a clause; also sets the citation
    bool isFiredByHand() const; // the election timer that made a node campaign
    // "a majority of both the old voters (…) and the new voters (…)". Empty unless that is what decided.
    Text jointMajorities(std::uint64_t counted) const;
    Text counting(const raft::CommitAdvanced& e); // why a node may commit: whose copies it counted, and of which term

    const Narrator& m_narrator;
    const raft::trace::Event& m_event;
    Story& m_story;
};

} // namespace ui
