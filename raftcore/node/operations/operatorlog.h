// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"
#include "raftcore/network/udpport.h"
#include "raftcore/wire/rejection.h"

#include <QCoreApplication>

#include <map>
#include <mutex>

namespace raft {

// The lines that an embedded node writes for its operator. A fault that lasts is reported once a minute.
class OperatorLog {
    Q_DECLARE_TR_FUNCTIONS(RaftNode)

public:
    using Sink = std::function<void(const std::string&)>;

    OperatorLog(const NodeId& self, Sink sink);

    void write(const QString& line); // from any thread
    void rejected(Time now, const UdpAddress& from, const wire::Rejection& rejection);
    void wrongAddress(Time now, const NodeId& sender, const UdpAddress& from, const UdpAddress& expected);
    void noMember(Time now, const NodeId& sender, const UdpAddress& from);
    void earlierRelease(Time now, const NodeId& sender, const UdpAddress& from);
    void otherCluster(Time now, const NodeId& sender, const UdpAddress& from);
    void otherFounders(Time now, const NodeId& sender, const UdpAddress& from);
    void otherHistory(Time now, const NodeId& sender, const UdpAddress& from);
    void unproven(Time now, const NodeId& member, bool hasLeader);
    void ownAddressDiffers(Time now, const UdpAddress& known, const UdpAddress& own);
    void lostDisk(Time now, const NodeId& sender);
    void moved(Time now, const NodeId& member, const UdpAddress& to);
    void silent(const NodeId& member, const UdpAddress& address);
    void answersAgain(const NodeId& member);
    void ownDiskLost(const NodeId& witness);
    void ownDiskOutdated(const NodeId& witness);
    void restoredFileTaken();
    void sourceOfOtherName(const std::string& cluster); // of a restore
    void foundingWaits(Time now, const std::vector<NodeId>& awaited);
    void founded(const std::string& identity, const QString& file);
    void soleVoterRecovers(Time now);
    void lostFileIgnored();
    void recoveryWaits(Time now, const std::vector<NodeId>& absent, const std::optional<NodeId>& newestLog);
    void strangersRun(Time now, const std::vector<NodeId>& strangers); // members of another cluster
    void noDataHeard(Time now);
    void recovered();
    void forced(Term lastTerm, Index lastIndex);
    void cannotForce();
    void forcingByNonMember();
    void forcingWaits(Time now, const std::vector<NodeId>& unfit);
    void forcingRefused(const NodeId& newer);
    void forcingSuperseded(Time now, const NodeId& member);
    void forcingRepeated(Time now);
    void forcingIgnored();
    void removed();
    void plainLogAwaitsEmptyStore(Time now, const std::function<std::string()>& firstKey);
    void plainLogAwaitsMachine(Time now, const NodeId& member);
    void storeKeepsEntries(Time now, std::uint64_t bytes, std::uint64_t limit);
    void machinesDiffer(Time now, const NodeId& member, bool hasOwnMachine);
    void snapshotLacksEntries(Time now, const NodeId& sender);
    void entriesLacking(const NodeId& sender, Index first, Index last);
    void stalled(Duration limit); // from any thread
    void resumed();
    void slowStep(Time now, Duration step);
    void slowRequests(Time now, Duration wait);
    void diskStalled(Time now, Duration since, bool isNews);
    void diskResumed();
    void givesWay(Time now, const NodeId& successor, bool isForDisk);
    void callbackThrew(const std::string& exception);
    void stopped(const std::string& reason);

    static std::string couldFoundAgain();
    static std::string threw(const std::string& exception);
    static std::string withRescue(const std::string& error); // of a node whose files are lost

    // Why a node stops that has found the leader of another cluster in the place of one of its members.
    static std::string strayFile(const NodeId& leader);
    static std::string strayWithoutData(const NodeId& leader);
    static std::string strayFounders(const NodeId& leader);
    static std::string strayHistory(const NodeId& leader, bool wasForced);
    static std::string strayEntries(const NodeId& leader,
                                    Index first); // which a forced recovery has given up
    // Why a node stops whose option stateMachine differs from its cluster's.
    static std::string oddMachine(bool hasOwnMachine, bool hasPlainLog);

private:
    void endForcing(const QString& line);
    static std::string withChoice(const QString& problem, const NodeId& leader);
    bool isDue(Time now, const std::string& topic);

    QString m_self;
    std::mutex m_mutex; // for m_sink
    Sink m_sink;
    std::map<std::string, Time> m_writtenAt; // by topic
};

} // namespace raft
