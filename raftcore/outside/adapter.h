// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/request.h"
#include "raftcore/outside/program.h"
#include "raftcore/trace/observe/deriver.h"

namespace raft::outside {

// The engine, as an adapter sees it. Everything runs on one thread, which has an event loop. The engine calls the
// adapter and its callbacks only from that loop, never from inside one of these functions.
class Host {
public:
    virtual ~Host() = default;

    virtual const Options& options() const = 0;
    virtual QString scratch() const = 0; // a private directory that is removed even if we crash

    // A new cluster; its nodes are down. It reveals what all programs of its kind do, and `more`.
    virtual void begin(std::vector<NodeId> nodes, const QString& title, trace::KnownFacts more) = 0;
    // For a program with a clock of its own: what follows happened at this time since begin(), and not now.
    virtual void setTime(Time time) = 0;
    virtual bool end(OutsideCluster::State state) = 0; // true if a property was violated in it
    virtual void finish(Program::Outcome outcome,
                        const QString& text) = 0; // the adapter is destroyed soon after
    virtual void notice(const QString& text) = 0;
    virtual void print(const QString& line) = 0;

    virtual void up(const NodeId& node) = 0;
    // The node ended, or failed to start, without Adapter::kill(). A `problem` is shown to the user.
    virtual void down(const NodeId& node, const QString& problem) = 0;
    virtual void setOutput(const NodeId& node, const QString& tail) = 0; // an empty id stands for all nodes
    virtual void witness(const NodeId& node, trace::Witnessed seen) = 0;
    virtual trace::Deriver& facts() = 0; // for what messages do not reveal; only between begin() and end()

    // A message (see raftcore/trace/observe/messages.h) waits for the network. `verdict` is called with true to
    // deliver it and false to drop it, and once more for each duplicate. Messages of a node that is down are dropped.
    using Verdict = std::function<void(bool deliver)>;
    virtual void send(const NodeId& from, const NodeId& to, Message message, Verdict verdict) = 0;
    // The same for a program with a network of its own, which reports the message's fate with settle(). Without a
    // `verdict`, the message does not wait, and our faults do not affect it.
    virtual PacketId watch(const NodeId& from, const NodeId& to, Message message, Verdict verdict) = 0;
    virtual void settle(PacketId id, std::optional<LossCause> loss) = 0;
    virtual void showCuts(
        const std::vector<trace::Fault>& cuts) = 0; // of that network; replaces the earlier ones

    virtual void submit(const cluster::Command& command) = 0; // as if the user gave it; a refusal is ignored
    // Results are worded as in raftcore/node/keyvaluemachine.h. A compare-and-set that fails without revealing the
    // value has the result "error: mismatch". Requests time out by themselves, and late answers are ignored.
    virtual void answer(std::uint64_t request, const Answer& answer) = 0;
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
std::unique_ptr<Adapter> makeExecAdapter(Host& host);
std::unique_ptr<Adapter> makeEtcdAdapter(Host& host);

} // namespace raft::outside
