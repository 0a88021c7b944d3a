// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/liveness.h"
#include "raftcore/analysis/check/standstillwatch.h"

namespace raft::check {

// Asks for progress in a run that nobody plans: from a person's *Heal all* on, once no fault is left and every node runs,
// until something else is done to the cluster. Raft promises progress only where a broadcast takes far less than an
// election timeout (§5.6), so nothing is asked where the network or a disk is too slow for that, or timeouts hardly differ.
// Of a live cluster, whose disks are real, only a leader and equal logs are demanded; a Lab also owes commits and quiet.
// A standstill after a lost disk is reported without *Heal all*, too.
class RecoveryWatch {
public:
    explicit RecoveryWatch(const trace::Header& header);

    // Every event of a run, in order. What fails to come is put into `out`, as a violation of liveness.
    void observe(const trace::Event& event, std::vector<trace::EventBody>& out);

private:
    struct Node {
        bool isUp = false;
        WriteToken lastWrite;
        std::optional<Time> writingSince; // the oldest write that the disk has not finished
    };

    void follow(const trace::Event& event);
    void checkStandstill(const trace::Event& event, std::vector<trace::EventBody>& out);
    void finished(Node& node, WriteToken token, Time now);
    bool isWhole() const;
    bool isFair() const; // broadcast time ≪ election timeout
    Duration longestWrite() const { return m_tuning.electionTimeoutMin / 4; }
    bool isDiskSlow(Time now) const;
    bool isOwed(const LivenessFinding& finding) const;
    void begin(Time now);

    LivenessMonitor m_liveness;
    StandstillWatch m_standstill;
    std::set<NodeId> m_ownTimers; // nodes whose timers differ from the cluster's
    RaftTuning m_tuning;
    Duration m_jitter{}, m_delay{}, m_diskLatency{};
    bool m_electionsByHand = false; // Then progress depends on the user, and none is demanded.
    bool m_isLive = false;
    bool m_canJudge = true; // the trace records faults and timers
    std::map<NodeId, Node> m_nodes;
    std::set<trace::FaultId> m_faults;
    bool m_isWanted = false;   // everything was healed, and is not whole yet
    bool m_wasSlow = false;    // a disk took too long: the time counts anew
    std::size_t m_looked = 0;  // findings that were dealt with
};

} // namespace raft::check
