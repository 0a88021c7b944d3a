// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/observe/deriver.h"
#include "app/addons/outside/host/program.h"
#include "raftcore/node/request.h"

namespace raft::outside {

// Takes what happens in one cluster of another program.
class ClusterHost {
public:
    virtual ~ClusterHost() = default;

    // For a program with a clock of its own: what follows happened at this time since it began, and not now.
    virtual void setTime(Time time) = 0;
    virtual void notice(const QString& text) = 0; // a hint for the user; each kind is shown once

    virtual void up(const NodeId& node) = 0;
    // The node ended, or failed to start, without Adapter::kill(). A `problem` is shown to the user.
    virtual void down(const NodeId& node, const QString& problem) = 0;
    virtual void witness(const NodeId& node, trace::Witnessed seen) = 0;
    virtual trace::Deriver& facts() = 0; // for what messages do not reveal; only while the cluster runs

    // Is called with true to deliver a message and false to drop it, and once more for each duplicate.
    using Verdict = std::function<void(bool deliver)>;
    // A message (see raftcore/trace/observe/messages.h) of a program with a network of its own, which reports the
    // message's fate with settle(). Without a `verdict`, the message does not wait, and our faults do not affect it.
    virtual PacketId watch(const NodeId& from, const NodeId& to, Message message, Verdict verdict) = 0;
    virtual void settle(PacketId id, std::optional<LossCause> loss) = 0;
    // The cuts of that network. They replace the earlier ones.
    virtual void showCuts(const std::vector<trace::Fault>& cuts) = 0;

    // Results are worded as in raftcore/node/keyvaluemachine.h. A compare-and-set that fails without revealing the
    // value has the result "error: mismatch". Requests time out by themselves, and late answers are ignored.
    virtual void answer(std::uint64_t request, const Answer& answer) = 0;
};

// The header of a new cluster. It reveals what all programs of its kind do, and `more`.
trace::Header headerFor(const Options& options, std::vector<NodeId> nodes, const QString& title,
                        trace::KnownFacts more);

// The engine, as an adapter sees it. Everything runs on one thread, which has an event loop. The engine calls the
// adapter and its callbacks only from that loop, never from inside one of these functions.
class Host : public ClusterHost {
public:
    virtual const Options& options() const = 0;
    virtual QString scratch() const = 0; // a private directory that is removed even if we crash

    // A new cluster, with the header of headerFor(). Its nodes are down.
    virtual void begin(std::vector<NodeId> nodes, const QString& title, trace::KnownFacts more) = 0;
    virtual bool end(OutsideCluster::State state) = 0; // true if a property was violated in it
    // A cluster that has run elsewhere, and has ended.
    virtual void publish(std::shared_ptr<trace::TraceStore> store, OutsideCluster::State state) = 0;
    // The adapter is destroyed soon after.
    virtual void finish(Program::Outcome outcome, const QString& text) = 0;
    virtual void print(const QString& line) = 0;
    virtual void setOutput(const NodeId& node, const QString& tail) = 0; // an empty id stands for all nodes

    // A message waits for our network. Messages of a node that is down are dropped.
    virtual void send(const NodeId& from, const NodeId& to, Message message, Verdict verdict) = 0;
    virtual void submit(const cluster::Command& command) = 0; // as if the user gave it; a refusal is ignored
};

// Connects one kind of program to the engine. Its destructor ends the processes, and must not call the host.
class Adapter {
public:
    virtual ~Adapter() = default;

    virtual Result<Ok> launch() = 0; // leads to Host::begin(), and to Host::up() for each node, now or later
    virtual void start(const NodeId& node) = 0; // a restart; leads to Host::up() or Host::down()
    virtual void kill(const NodeId& node) = 0;
    virtual void setPaused(const NodeId& /*node*/, bool /*paused*/) { }
    virtual void setDisturbed(bool /*disturbed*/) { } // whether our network has any fault or delay
    // One command, such as "set x 3", "get x", "del x" or "cas x 3 4"; leads to Host::answer().
    virtual void ask(const NodeId& node, std::uint64_t request, const std::string& command) = 0;
};

std::unique_ptr<Adapter> makeTapAdapter(Host& host);
std::unique_ptr<Adapter> makeVirtualAdapter(Host& host, Program::Observers observers); // for a lab's tests
std::unique_ptr<Adapter> makeExecAdapter(Host& host);
std::unique_ptr<Adapter> makeEtcdAdapter(Host& host);

} // namespace raft::outside
