// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"
#include "raftcore/trace/header.h"

namespace raft::trace {

// An embedded node stamps each effect with the wall clock, so the events of one step need not share a time.
inline constexpr std::chrono::milliseconds longestEmbeddedStep{100};

enum class StepPart : std::uint8_t {
    None, // Nobody would see it: the network schedules a packet, or a timer finds nothing to do.
    First,
    Effect,
};

// Divides a run into steps. A step is one input to one node, or one act of the user or the network, with all its
// effects. The splitter never looks ahead, so a cluster that stops after a step and a reader of its trace agree.
class StepSplitter {
public:
    StepSplitter() = default;
    explicit StepSplitter(const Header& header);

    StepPart partOf(const Event& event); // It must see the events in their order.

private:
    enum class Kind : std::uint8_t {
        Idle,
        Input, // Its effects are at one node.
        Act,   // Its effects may be at any node.
    };

    StepPart begin(Kind kind, const Event& event);
    [[nodiscard]] bool continuesAct(const Event& event) const;
    [[nodiscard]] bool continuesStep(const Event& event) const;
    bool noteFirstFate(PacketId id);

    StepPart partOf(const CommandGiven& given, const Event& event);
    StepPart partOf(const TimerFired& fired, const Event& event);
    StepPart partOf(const PacketDue& due, const Event& event);
    StepPart partOf(const PacketLost& lost, const Event& event);
    template <class Body>
    StepPart partOf(const Body& body, const Event& event);

    Duration m_longestStep{};
    Kind m_kind = Kind::Idle;
    NodeId m_node;
    Time m_time{};
    std::string_view m_previous; // the kind of the previous event
    std::uint64_t m_action = 0;  // of the latest command
    std::uint64_t m_routed = 0;  // The network has decided about the packets up to this number.
};

} // namespace raft::trace
