// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/raft.h"
#include "raftcore/network/udpport.h"
#include "raftcore/node/keyvaluemachine.h"
#include "raftcore/node/request.h"

namespace raft {

// What an EmbeddedNode needs of the world. UdpNode provides it with a socket, a file and threads, and the tests'
// simulation from a seed. Only receiveWaiting() may call the node back before it returns.
class NodeIo {
public:
    virtual ~NodeIo() = default;

    virtual Time clock() = 0; // since the node was made; it never stands still
    // Call EmbeddedNode::wake() when clock() has reached `time`, or earlier. It replaces the previous request.
    virtual void wakeAt(Time time) = 0;

    virtual void send(std::string_view datagram, const UdpAddress& to) = 0;
    virtual void receiveWaiting() = 0; // passes each datagram that has arrived to EmbeddedNode::receive()

    // Writes and notes become durable in the order of these calls.
    virtual void write(Persist persist) = 0;               // then EmbeddedNode::durable()
    virtual void writeNotes(const std::string& notes) = 0; // then notesStored()
    // Calls `make` on any thread, puts the snapshot's data on the disk, and then calls snapshotStaged().
    virtual void makeSnapshot(std::function<SnapshotPtr()> make) = 0;
    virtual void scrub() = 0; // see storage::Disk::scrub()

    virtual void answer(std::uint64_t serial, const Answer& answer) = 0;
    virtual void answerRange(std::uint64_t serial,
                             std::function<Answer()> read) = 0; // Any thread may call `read`.
    // The state machine of a node whose user has none. The simulation watches it, and makes it slow.
    virtual std::unique_ptr<StateMachine> makeStore() { return std::make_unique<KeyValueMachine>(); }

protected:
    NodeIo() = default;
    NodeIo(const NodeIo&) = default;
    NodeIo& operator=(const NodeIo&) = default;
};

} // namespace raft
