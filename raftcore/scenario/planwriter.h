// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/position.h"
#include "raftcore/scenario/scenario.h"

namespace raft::scenario {

// Writes the steps and captions that make real nodes play the rounds of a plan. It uses only what a person can do by
// hand: elections, appends, partitions and crashes.
class PlanWriter {
public:
    // The run begins with these disks, of which each has a log and a term, and with their leader.
    PlanWriter(position::Position disks, position::LogTree tree);

    // These shape the elections so that each node ends with the term and vote that the goal gives it, if any.
    void aimAt(position::Position goal) { m_goal = std::move(goal); }
    void reachGoal();

    void say(const Text& caption, const Text& why = {}); // about the present state
    void elect(const position::Round& round);
    void replicate(const position::Round& round); // what its winner appends and sends
    void crash(std::size_t node);
    void endRound(const position::Round& round); // Its winner crashes, unless it is the goal's leader.
    void awaitTime(Time time);
    void awaitCommit(std::uint64_t index); // on all nodes

    [[nodiscard]] const cluster::LabOptions& cluster() const { return m_cluster; }
    [[nodiscard]] std::vector<Step>& steps() { return m_steps; }
    [[nodiscard]] position::LogTree& tree() { return m_tree; }
    [[nodiscard]] Expectation hasLog(std::size_t node) const; // the one that it has by now

private:
    void await(const std::string& condition);
    void give(cluster::Command command) { m_steps.back().commands.push_back(std::move(command)); }
    void connect(const position::Nodes& side);
    void restart(const position::Nodes& nodes);
    void timeOutUntil(std::size_t node, std::uint64_t term);
    void sendOldPart(std::size_t leader, std::size_t follower, position::EntryId log);
    [[nodiscard]] position::Nodes everybody() const;
    [[nodiscard]] std::string logCondition(std::size_t node) const;

    position::LogTree m_tree;
    cluster::LabOptions m_cluster;
    std::vector<Step> m_steps;
    position::Position m_goal;
    std::vector<position::EntryId> m_logs;
    std::vector<std::uint64_t> m_terms;
    std::vector<bool> m_isDown;
    std::optional<trace::fault::Partition> m_partition;
    std::optional<std::size_t> m_keptLeader; // It stays cut off, so that it changes no log.
    Text m_news;                             // a crash or restart that the next caption begins with
};

Condition atTime(Time time, std::uint64_t events = 0); // and after that many events

} // namespace raft::scenario
