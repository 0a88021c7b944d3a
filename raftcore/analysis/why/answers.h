// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

// Answers about single nodes, faults, events, packets, links and periods.
namespace ui::why {

void tellNotRunning(Draft& draft, const raft::trace::NodeState& node);
void answerNotRunning(Draft& draft, const raft::trace::NodeState& node);
void answerTerm(Draft& draft, const raft::trace::NodeState& node);
void answerNoVote(Draft& draft, const raft::trace::NodeState& node);

// It begins with the row of the fault, which may have ended.
void answerFault(Draft& draft, const raft::index::FaultSpan& fault);
bool isWarning(const raft::trace::ActiveFault& fault,
               const raft::NodeId& node); // It gives a running node a warning sign.
void answerWarning(Draft& draft, const raft::trace::NodeState& node);
void answerRoundTrip(Draft& draft, const raft::trace::NodeState& leader);
void answerLink(Draft& draft, const LinkRef& link);

void tellRuleAndTrigger(Draft& draft, const raft::trace::Event& event);
void tellFaultOfLoss(Draft& draft,
                     std::uint64_t n); // the newest that can have taken the packet of this event
void tellFateOfPacket(Draft& draft, const PacketStory& packet);
void answerEvent(Draft& draft, const raft::trace::Event& event);
void answerPacket(Draft& draft, raft::PacketId id);
// As far as it has passed at the playhead. It also asks the Lab for its causes.
void tellOutage(Draft& draft, const raft::index::Outage& outage);
void tellLongestPart(Draft& draft, const raft::index::Outage& outage);
void answerSpan(Draft& draft, const Span& span);

} // namespace ui::why
