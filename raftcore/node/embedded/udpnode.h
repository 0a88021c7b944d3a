// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/embedded/embeddednode.h"

#include <QTimer>

#include <chrono>
#include <condition_variable>
#include <thread>

namespace raft {

// Gives an EmbeddedNode a socket, a disk, a clock and its two helper threads. It decides nothing. Everything happens
// on the thread in which it is made.
class UdpNode final : public QObject, private NodeIo {
public:
    using TakeRequests = std::function<std::vector<ClientRequest>()>;
    using Answered = std::function<void(std::uint64_t serial, const Answer&)>;
    using RangeAnswered = std::function<void(std::uint64_t serial, std::function<Answer()> read)>;

    UdpNode(NodeOptions options, std::string client, SharedStatus& status, TakeRequests takeRequests, Answered answered,
            RangeAnswered rangeAnswered);
    ~UdpNode() override; // answers what is still asked

    // Opens socket and disk and starts the node; `ready` hears of it from the event loop.
    void begin(std::function<void(Result<Ok>)> ready);
    EmbeddedNode& logic() { return m_node; }
    // Any thread. The node takes the requests when it has nothing else to do, so that many become one input.
    void announceRequests();

    bool event(QEvent* event) override;

private:
    Time clock() override;
    void wakeAt(Time time) override;
    void send(std::string_view datagram, const UdpAddress& to) override;
    void receiveWaiting() override { m_port.drain(); }
    void write(Persist persist) override { m_disk->write(std::move(persist)); }
    void writeNotes(const std::string& notes) override;
    void makeSnapshot(std::function<SnapshotPtr()> make) override;
    void scrub() override { m_disk->scrub(); }
    void answer(std::uint64_t serial, const Answer& answer) override { m_answered(serial, answer); }
    void answerRange(std::uint64_t serial, std::function<Answer()> read) override { m_rangeAnswered(serial, std::move(read)); }

    std::unique_ptr<storage::Disk> makeDisk() const;
    void keepAlive(int descriptor);

    const std::chrono::steady_clock::time_point m_epoch = std::chrono::steady_clock::now();
    TakeRequests m_takeRequests;
    Answered m_answered;
    RangeAnswered m_rangeAnswered;
    EmbeddedNode m_node;
    std::unique_ptr<storage::Disk> m_disk;
    UdpPort m_port;
    QTimer m_timer;
    Time m_timerDue{};
    std::thread m_snapshotThread, m_keepAliveThread;
    std::mutex m_mutex;
    std::condition_variable m_ending;
    bool m_isEnding = false; // under m_mutex
};

} // namespace raft
