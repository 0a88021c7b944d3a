// SPDX-License-Identifier: MIT
#pragma once

#include "tests/raftcore/node/simulation/world.h"

namespace raft::simulation {

// One start of a node. A slow state machine cannot really wait here, so the node's clock runs ahead of the world's
// until the input is over. What the node does meanwhile takes effect when the world has caught up, unless it is killed.
class Process final : public NodeIo, public std::enable_shared_from_this<Process> {
public:
    Process(World& world, Host& host);

    Result<Ok> start();
    void kill();     // Some of the writes under way may reach the disk.
    void shutDown(); // just before kill()
    void pause(Duration duration);
    void stall(Duration duration); // from within an input
    // A script deletes or replaces the host's file. The node keeps the one that it has open, until it is killed.
    void displaceFile(std::optional<File> replacement);

    void subscribe(std::uint64_t id, Index from, World::Answered receiver);
    void spend(Duration duration); // from within a subscriber, which holds up the thread that has called it
    void input(std::function<void(EmbeddedNode&)> action);
    void arrive(std::string datagram, const UdpAddress& from);
    std::uint64_t expect(World::Answered answered, std::size_t entries = 1); // returns the request's serial
    const std::string& client() const { return m_client; }
    NodeStatus status() const { return m_status.get(); }

private:
    Time clock() override { return ownTime() - m_epoch; }
    void wakeAt(Time time) override;
    void send(std::string_view datagram, const UdpAddress& to) override;
    void receiveWaiting() override;
    void write(Persist persist) override;
    void writeNotes(const std::string& notes) override;
    void makeSnapshot(std::function<SnapshotPtr()> make) override;
    void scrub() override { }
    void answer(std::uint64_t serial, const Answer& answer) override;
    void answerRange(std::uint64_t serial, std::function<Answer()> read) override;
    std::unique_ptr<StateMachine> makeStore() override;

    NodeOptions optionsOf(const Host& host);
    Time ownTime() const { return std::max(m_world.now(), m_busyUntil); }
    void at(Time time, std::function<void()> action); // unless it has been killed by then
    void resume();
    File& openFile() { return m_displaced ? *m_displaced : *m_host.file; }
    void checkPlace();
    void store(std::function<void(File&)> change, std::function<void(EmbeddedNode&)> then);

    World& m_world;
    Host& m_host;
    const Time m_epoch;
    const std::string m_client;
    SharedStatus m_status;
    EmbeddedNode m_node;
    bool m_isKilled = false;
    std::optional<File> m_displaced;
    Time* m_readerBusyUntil = nullptr; // while a subscriber runs on its own thread

    Time m_busyUntil{}, m_diskBusyUntil{};
    std::optional<Time> m_timer;
    std::deque<std::function<void(EmbeddedNode&)>> m_inputs;
    std::deque<std::pair<std::string, UdpAddress>> m_socket;
    std::deque<std::function<void(File&)>> m_writes;
    std::map<std::uint64_t, World::Answered> m_waiting;
    std::uint64_t m_serial = 0;
};

} // namespace raft::simulation
