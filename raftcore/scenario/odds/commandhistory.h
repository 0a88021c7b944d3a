// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/odds/incident.h"

namespace raft::odds {

// What was done to a run, as commands that mean the same in another run. There, a fault has another number and
// "random-1" is another node, so each fault is begun and healed by its own nodes and values.
class CommandHistory {
public:
    struct Given {
        std::uint64_t n = 0; // its event
        Time at{};
        cluster::Command command;
        trace::FaultId repeat = 0; // if it is a round of a fault that repeats
        bool followsInput = false; // A node had an input at this instant, after the previous command.
        bool endsFault = false;    // It heals a fault, or replaces one.
    };
    struct Repeating {
        cluster::command::Inflict asked;
        Time first{};
        Time stopped = Time::max();
    };

    CommandHistory(const trace::TraceStore& run, std::uint64_t last);

    [[nodiscard]] const std::vector<Given>& commands() const { return m_commands; }
    [[nodiscard]] const std::map<trace::FaultId, Repeating>& repeats() const { return m_repeats; }
    // How many election timeouts a node drew between two events.
    [[nodiscard]] std::ptrdiff_t drawsOf(const NodeId& node, std::uint64_t from, std::uint64_t to) const;

private:
    void add(const trace::Event& event, cluster::Command command, trace::FaultId repeat = 0);
    void take(const trace::Event& event, const trace::CommandGiven& given);
    void take(const trace::Event& event, const trace::FaultBegan& began);
    void take(const trace::Event& event, const trace::FaultHealed& healed);

    std::vector<Given> m_commands;
    std::map<trace::FaultId, Repeating> m_repeats;
    std::map<trace::FaultId, trace::Fault> m_faults;
    std::map<NodeId, std::vector<std::uint64_t>> m_draws;
    Given m_latest; // the latest command as it was recorded
    std::optional<Time> m_lastInput;
};

} // namespace raft::odds
