// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/administrator.h"
#include "raftcore/node/fragments.h"
#include "raftcore/node/keepalive.h"
#include "raftcore/node/noderecorder.h"
#include "raftcore/node/roster.h"
#include "raftcore/node/subscriptions.h"
#include "raftcore/storage/disk.h"
#include "raftcore/wire/codec.h"

#include <QTimer>

#include <array>
#include <chrono>
#include <mutex>
#include <optional>

namespace raft {

struct SharedStatus {
    std::mutex mutex;
    NodeStatus value;
};

// A replica with its own socket, disk and clock. Everything happens on the thread in which it is made.
class UdpNode final : public QObject, private ReplicaHost {
public:
    using Answered = std::function<void(std::uint64_t serial, const Answer&)>;

    UdpNode(NodeOptions options, std::string client, SharedStatus& status, Answered answered);
    ~UdpNode() override; // answers what is still asked

    // Opens socket and disk and starts the replica; `ready` hears of it from the event loop.
    void begin(std::function<void(Result<Ok>)> ready);
    void request(ClientRequest request); // those of one turn of the event loop become one input
    void administer(std::uint64_t serial, const client::AdminRequest& request);
    void subscribe(std::uint64_t id, Index from, Subscriptions::Receiver receiver);
    void unsubscribe(std::uint64_t id) { m_subscriptions.end(id, why::Aborted{}); }
    void takeSnapshot();
    void forceRecovery();

    bool event(QEvent* event) override;

private:
    void send(const NodeId& to, Message message) override;
    void write(Persist persist) override;
    void setTimer(Timer timer, std::optional<Time> deadline) override;
    void setRequestDeadline(Time deadline) override;
    void observe(const Observation& observation) override;
    void applied(Index index, Term term, std::uint64_t hash, const std::vector<StateChange>& changes, bool duplicate) override;
    void failed(const std::string& error) override;
    void answer(const std::string& client, std::uint64_t serial, const Answer& answer) override;
    SnapshotPtr makeSnapshot(std::function<SnapshotPtr()> make) override;

    // udpnodepeers.cpp: between the replica and the socket
    struct Link {
        FragmentSender sender;
        FragmentReceiver receiver{};
        std::pair<std::string, Incarnation> start{}; // of the peer, as last heard
        std::optional<Time> warnedAt{};              // that its disk is not the one we know
    };
    Link& linkTo(const NodeId& peer);
    wire::Envelope envelopeTo(const NodeId& peer, std::uint64_t packet) const;
    void sendLink(const NodeId& to, const wire::LinkMessage& message);
    void sendDisks(const NodeId& to);
    void take(std::string_view datagram, const QHostAddress& host, quint16 port);
    bool admits(const wire::Envelope& envelope, const Message* body, const UdpAddress& from, Time time);
    bool trusts(const wire::Envelope& envelope, Time time);
    void takeMessage(const wire::Datagram& datagram);
    void takeFragment(const NodeId& from, wire::Fragment fragment);
    void takeDisks(const wire::Disks& disks, bool isTrusted);
    void serveLinks(Time time);

    std::vector<NodeId> founders() const;
    void start(storage::Contents contents);
    void snapshotStaged(SnapshotPtr snapshot);
    void diskFailed(const std::string& error);
    void handleRequests();
    void wake();
    void settle(); // after each input
    void arm(bool atOnce);
    void stop(Why why);
    void publishStatus();
    const Addresses& addresses();
    std::unique_ptr<AddressBook> makeMachine() const;
    Time now();
    Time wakeUp();
    DrawElectionTimeout draw(Incarnation incarnation) const;

    bool isAlive() const { return m_replica && !m_failure; }

    static constexpr Time patience{100'000};

    NodeOptions m_options;
    std::string m_client;
    SharedStatus& m_status;
    Answered m_answered;
    wire::Codec m_codec;
    std::unique_ptr<storage::Disk> m_disk;
    std::string m_diskId;
    Incarnation m_incarnation;
    std::uint64_t m_seed = 0;
    std::optional<Replica> m_replica;
    const AddressBook* m_book = nullptr; // the replica's state machine
    std::optional<Administrator> m_administrator;
    Subscriptions m_subscriptions;
    NodeRecorder m_recorder;
    Addresses m_addresses;
    bool m_addressesChanged = true, m_membersChanged = true;
    Addresses m_strangers; // see admits()
    Time m_leaderHeard{}, m_takenAt{};
    Time m_latest{}; // that now() has returned
    std::optional<std::string> m_failure; // why it must not go on
    UdpPort m_port;
    std::optional<KeepAlive> m_keepAlive; // there once the port is bound
    std::optional<Roster> m_roster;
    std::map<NodeId, Link> m_links;
    Time m_disksDue{}; // when the others are next told which disks this node knows
    std::thread m_snapshotThread;
    bool m_isMakingSnapshot = false, m_owesSnapshot = false;
    QTimer m_timer;
    bool m_lostTime = false;
    std::optional<Time> m_armed; // when m_timer is to wake us
    std::array<std::optional<Time>, 4> m_deadlines; // by Timer
    std::optional<Time> m_requestDeadline;
    std::vector<ClientRequest> m_requests;
    std::uint64_t m_packets = 0;
    std::string m_datagram;
    std::chrono::steady_clock::time_point m_epoch = std::chrono::steady_clock::now();
};

} // namespace raft
