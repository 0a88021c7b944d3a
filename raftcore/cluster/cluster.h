// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"
#include "raftcore/cluster/eventobserver.h"
#include "raftcore/cluster/refusals.h"
#include "raftcore/trace/store.h"

#include <QObject>
#include <QString>
#include <QStringList>

#include <memory>

namespace raft::cluster {

// Where the cluster's clock stands. A reading can be extrapolated: now + rate × wall time since, unless paused.
struct ClockReading {
    Time now{};          // cluster time
    double rate = 1.0;   // cluster seconds a wall second
    bool paused = false; // frozen; `running` says whether a step is under way
    bool stepping = false;
};

// A source of a cluster's life, and the one way to reach into it. Lives on the cluster thread; the functions marked
// "any thread" may be called from everywhere. Signals come from the cluster thread: connect with a receiver, and
// Qt queues them.
class Cluster : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    virtual std::shared_ptr<const trace::TraceStore> trace() const = 0; // any thread
    virtual ClockReading clock() const = 0;                             // any thread; wait-free
    // Any thread. Carried out on the cluster thread, in the order of the calls.
    virtual void submit(Command command) = 0;
    // Any thread. Our own clusters carry them out at one instant, and record them as one action (Command::action).
    virtual void submitAction(const std::vector<Command>& commands)
    {
        for (const Command& command : commands)
            submit(command);
    }
    // Any thread but the cluster's. In our own clusters, all submitted commands are in the trace when it returns.
    virtual void waitForCommands() const { }
    // Any thread: whoever looks at the trace has come to event n. A cluster that can wait does not run far ahead of them.
    virtual void watched(std::uint64_t n) { Q_UNUSED(n) }
    // A name for the window's title and where its disks are; any thread.
    virtual QString directory() const = 0;
    // Datagrams that were refused so far; any thread, wait-free. None where there are no sockets.
    virtual Refusals refusals() const { return {}; }
    // What failed() has told so far: a disk may fail before anybody can be connected. Any thread.
    virtual QStringList failures() const { return {}; }
    // Why this cluster cannot execute commands of that kind, in the user's language; empty if it can. Any thread.
    virtual QString unsupported(const Command& /*command*/) const { return {}; }
    // False for other people's programs: they run in real time, so pausing and slowing down affect only the picture.
    virtual bool controlsTime() const { return true; }
    // The end of what a node's process wrote to its standard error; empty for our own nodes. Any thread.
    virtual QString output(const NodeId& /*node*/) const { return {}; }

Q_SIGNALS:
    void grown();        // the trace has new events; at most once every 8 ms, so it can be connected to a view
    void clockChanged(); // rate, paused or stepping changed
    void commandRefused(const QString& reason); // in words for a person
    void failed(const QString& reason);         // the cluster, or one node of it, cannot go on
};

} // namespace raft::cluster
