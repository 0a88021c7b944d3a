// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// Answers about single nodes, events, packets, links and ranges of time.
void answerDown(const Evidence& evidence, const raft::NodeId& node, Answer& answer);
void answerPaused(const Evidence& evidence, const raft::NodeId& node, Answer& answer);
void answerTerm(const Evidence& evidence, const raft::NodeId& node, Answer& answer);
void answerNoVote(const Evidence& evidence, const raft::NodeId& node, Answer& answer);
void answerEvent(const Evidence& evidence, std::uint64_t n, Answer& answer);
void answerPacket(const Evidence& evidence, raft::PacketId packet, Answer& answer);
void answerLink(const Evidence& evidence, const LinkRef& link, Answer& answer);
void answerFault(const Evidence& evidence, raft::trace::FaultId id, Answer& answer);
bool isWarning(const raft::trace::ActiveFault& fault, const raft::NodeId& node); // it gives a running node a warning sign
void answerWarning(const Evidence& evidence, const raft::NodeId& id, Answer& answer);
void answerTwoLeaders(const Evidence& evidence, const raft::NodeId& id, Answer& answer); // about the older one
void answerSpan(const Evidence& evidence, const Span& span, Answer& answer);

} // namespace ui::why
