// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/admin.h"
#include "raftcore/node/nodeoptions.h"
#include "raftcore/node/request.h"

#include <QObject>

#include <functional>
#include <memory>

namespace raft {

// The client's end of a channel to one node, untyped; Client (client.h) puts types on it. When it goes, the node
// stops: what was not answered is answered with `node-stopped` first.
class NodeChannel : public QObject {
    Q_OBJECT

public:
    using Done = std::function<void(const Answer&)>;
    // Prepare does the library's own work on an answer, such as decoding it or fulfilling a promise. It runs on any thread,
    // and must not wait. What it returns, unless that is null, is then called on the callback thread.
    using Finish = std::function<void()>;
    using Prepare = std::function<Finish(const Answer&)>;
    using Body = decltype(ClientRequest::body);
    static constexpr std::size_t mostWaiting = 4'096; // requests; more are refused at once
    static constexpr std::size_t maxWaitingBytes = 32U << 20U; // of their entries and queries, likewise

    ~NodeChannel() override;

    // Any thread. `done` is called once, on the channel's callback thread.
    void request(Body body, Done done);
    void submit(Body body, Prepare prepare); // These two take any thread too.
    void submit(const AdminOrder& order, Prepare prepare);
    // Any thread. The answer comes as the signal answered().
    quint64 post(Body body);
    // Any thread; `done` as in request(). Accepted once this node sees the change committed, or the new leader.
    void administer(client::AdminRequest request, Done done);
    // Any thread; `done` as in request(). Ends the admin requests that the leader has not begun, and an AddMember whose
    // node is still catching up. Accepted once that is done, also if there was nothing to cancel.
    void cancelChanges(Done done);
    // Any thread; `done` as in request(). All members give up the entries up to and including `upTo`. Accepted once this
    // node has done so. It is safe to repeat.
    void trim(Index upTo, Done done);

    // Any thread. `receiver` gets the committed entries from `from` on, in order and once each, on a thread that nothing
    // else waits for. Its last call is a rejection: the node stopped or was removed, unsubscribe() was called, the
    // receiver has thrown, or the next entry is trimmed or compacted.
    quint64 subscribe(Index from, Done receiver);
    // The same from the event loop of `context`'s thread. It ends without a call when `context` is gone.
    quint64 subscribe(Index from, QObject* context, Done receiver);
    void unsubscribe(quint64 subscription);

    NodeStatus status() const; // any thread, callbacks included; it does not wait for the node
    void takeSnapshot();       // any thread

    // Any thread but the node's, because it waits. Writes the node's data into the new database `path` while the node runs,
    // and returns the index of its last entry. The copy has every write that was acknowledged before this call, so it fails
    // without a leader. Only its owner can read it. RaftNode::restore() makes a cluster of it.
    // With NodeStatus::hasLostFiles, it needs no leader, and saves what this node holds.
    Result<Index> backUp(const QString& path);

    // Any thread. Prefer RaftNode::restore(). This restarts a cluster that stopped because more than half of its nodes lost their
    // files: this node becomes leader and gives the others its log. Acknowledged entries that this log lacks are lost for good, so call
    // it on one node only, the one with the most up-to-date log, while all nodes run (docs/reference/recovery.md). It waits until
    // a majority of the voters is running, and does nothing if they have a leader, a running member has a newer log, or this
    // node was removed. NodeOptions::log says which. Do not call it at every start.
    void forceRecovery();

    // Once the last copy of the result is gone, in any thread, the event loop of `context` runs `call`, unless `context` is gone.
    static std::shared_ptr<void> callWhenReleased(QObject* context, std::function<void()> call);

    bool isNodeThread() const; // as in the state machine, which must not wait for an answer
    NodeId node() const;
    UdpAddress address() const;

Q_SIGNALS:
    // From the callback thread: connect with a receiver, and Qt queues it.
    void answered(quint64 request, const raft::Answer& answer);

private:
    friend class RaftNode;
    class Impl;
    explicit NodeChannel(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

struct Restoration {
    std::string identity; // of the new cluster
    Index lastIndex;      // of the last entry that was read, as the old cluster counted it
    std::uint64_t indexShift = 0; // Add it to the old index of a kept entry to get its new one.
};

// One server of a Raft cluster inside your program. A QCoreApplication (or QApplication) must exist.
class RaftNode {
public:
    // Starts the node on a thread of its own and waits until its socket and disk are open. The error says what is
    // wrong with them, or with the options.
    static Result<std::unique_ptr<NodeChannel>> spinUp(NodeOptions options);

    // Makes a new cluster from `from`, which is a backup or the database of a stopped node, and is not changed. The
    // cluster has that state and those entries, no session, a new identity, and `options.id` as its only member. This only writes
    // `options.file`, whole or not at all, where no file of that node may be. Then start the node with spinUp() and `joins`,
    // so that it cannot found an empty cluster if it loses its file.
    static Result<Restoration> restore(const QString& from, const NodeOptions& options);
};

} // namespace raft

Q_DECLARE_METATYPE(raft::Answer)
