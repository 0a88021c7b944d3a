// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/embedded/subscriptions.h"
#include "raftcore/node/operations/administrator.h"
#include "raftcore/node/operations/health.h"
#include "raftcore/node/operations/machinechoice.h"
#include "raftcore/storage/disk.h"

#include <array>

namespace raft {

// Every decision of an embedded node: its replica, its peers, its administrator and its timers. It has no thread,
// clock, socket, disk or randomness of its own, so a seed can test all of it. Only a recording is written from here.
//
// All functions belong to one thread, except for those of keepAlive() that say otherwise.
class EmbeddedNode final : private ReplicaHost {
public:
    struct Randomness {       // new for each start
        std::string client;   // the name of this node's user in entries
        std::string identity; // what this node proposes if it leads a cluster without one
        std::uint64_t seed = 0;
        std::string tag; // the data of this node's no-op entries; see LogHistory
    };

    EmbeddedNode(NodeOptions options, Randomness randomness, NodeIo& io, SharedStatus& status);
    ~EmbeddedNode() override = default;
    Q_DISABLE_COPY_MOVE(EmbeddedNode)

    const NodeOptions& options() const { return m_options; }
    std::string firstNotes() const; // for a file that has to be made
    OperatorLog& log() { return m_log; }
    KeepAlive& keepAlive() { return m_keepAlive; }

    Result<Ok> start(storage::Contents contents); // once, first
    // Calls `ready` when the file is rid of the entries that were trimmed so far, or when that takes too long.
    void prepareShutDown(std::function<void()> ready);
    void shutDown(); // answers what is still asked

    // From the world.
    void receive(std::string_view datagram, const UdpAddress& from);
    void receivedAll(); // after the datagrams that have come together, which then share their replies
    void wake();
    void durable(WriteToken token);
    void notesStored();
    void snapshotStaged(SnapshotPtr snapshot);
    void fail(const std::string& error, bool areFilesLost = false); // The disk or a snapshot has failed.

    // From the user.
    void submit(std::vector<ClientRequest> requests);
    void administer(std::uint64_t serial, const AdminOrder& order);
    void subscribe(std::uint64_t id, Index from, std::shared_ptr<Feed> feed);
    void unsubscribe(std::uint64_t id);
    void takeSnapshot();
    void forceRecovery();
    // Returns a function that any thread may call. It gives what a backup must hold, without the entries that were trimmed.
    // The node must run, or have lost its files.
    Result<std::function<storage::Contents()>> backUpLater() const;
    bool hasLostFiles() const { return m_hasLostFiles; }

private:
    // embeddednodehost.cpp: what the replica asks for
    void send(const NodeId& to, Message message) override;
    void write(Persist persist) override;
    void setTimer(Timer timer, std::optional<Time> deadline) override;
    void setRequestDeadline(Time deadline) override { setDeadline(Timer::Request, deadline); }
    void observe(const Observation& observation) override;
    void applied(Index index, Term term, std::uint64_t hash, const std::vector<StateChange>& changes,
                 bool duplicate) override;
    void failed(const std::string& error) override;
    void answer(const std::string& client, std::uint64_t serial, const Answer& answer) override;
    void answerRange(const std::string& client, std::uint64_t serial, Index last,
                     std::function<Answer()> read) override;
    Term termOfDiscarded(Index index) override { return m_peers->termAt(index); }
    SnapshotPtr makeSnapshot(std::function<SnapshotPtr()> make) override;
    void beginSnapshot();
    void noteBroken(const char* condition); // for RAFT_ASSERT
    void publishStatus(bool withFollowers);

    // embeddednodefile.cpp: what its file must hold, and must not
    void eraseTrimmed();
    void reviewShutDown();

    Result<Ok> begin(storage::Contents contents);
    std::vector<NodeId> founders() const;
    ReplicaOptions replicaOptions(const std::vector<NodeId>& founders) const;
    bool isAlive() const { return m_replica && !m_failure && !m_isStopped; }
    template <class Input>
    void handle(const Input& input); // if the node is alive
    void settle();
    void followIdentity();
    void tendLog();
    bool pursuePlainLog();
    void reportChanges();
    void reportOptions(bool isFileNew);
    void pursueForcedRecovery();
    void stop(Why why);

    Time readClock();
    void setDeadline(Timer timer, std::optional<Time> deadline);
    bool isDue(Timer timer, Time time) const;
    void arm(bool atOnce);

    struct Written { // as of the last write
        WriteToken token;
        Term term;
        std::optional<NodeId> vote;
        Index lastIndex;
    };

    struct Forcing { // a forced recovery that has not begun
        enum class State : std::uint8_t { HasLeader, HasNewerMember, LacksMajority, LacksVoter, IsNeeded };
        State state = State::LacksMajority;
        Time since{};
        std::uint64_t epoch = 0;
        bool isRepeated = false; // the previous start had it too
    };

    struct ShutDown { // that waits for eraseTrimmed()
        Index trimmed;
        Time deadline{};
        std::function<void()> ready;
    };

    NodeOptions m_options;
    Randomness m_randomness;
    NodeIo& m_io;
    SharedStatus& m_status;
    OperatorLog m_log;
    KeepAlive m_keepAlive;
    NodeRecorder m_recorder;
    Subscriptions m_subscriptions;
    std::optional<Replica> m_replica;
    std::optional<Peers> m_peers;
    std::optional<Administrator> m_administrator;
    std::optional<Health> m_health;
    std::optional<MachineChoice> m_choice;
    std::optional<Forcing> m_forcing;
    std::optional<std::string> m_failure; // why it must not go on
    bool m_hasLostFiles = false;
    bool m_isStopped = false;
    std::optional<ShutDown> m_shutDown;
    std::string m_diskId; // These two are as in its file.
    Incarnation m_incarnation;
    std::vector<std::uint64_t> m_submitting; // the serials of the present input that have no answer yet
    bool m_owesSettling = false;             // until receivedAll()
    Written m_written;
    bool m_isMakingSnapshot = false, m_owesSnapshot = false;
    std::function<SnapshotPtr()> m_dueSnapshot; // It waits until MachineChoice allows it.
    Time m_nextPlainLogRequest{};
    Index m_notedTrim;
    Index m_erased;                 // The writes so far leave no entry up to here in the file.
    std::optional<Time> m_erasedAt; // when a trim last asked for a snapshot

    // What the user was last told.
    std::optional<NodeId> m_leader;
    Term m_leaderTerm;
    bool m_wasRecovering = false, m_wasMember = false, m_hasReportedStore = false, m_isFounding = false;
    std::optional<std::uint64_t> m_publishedAddresses; // their version; none: the members have changed

    // The node's time is the clock's, less what readClock() has given away.
    Duration m_lostTime{};
    bool m_hasLostTime = false;
    Time m_now{}, m_receivedAt{};
    Time m_inputBeganAt{};                          // by the clock
    std::optional<Time> m_armed;                    // when it expects to be woken
    std::array<std::optional<Time>, 5> m_deadlines; // by Timer
};

} // namespace raft
