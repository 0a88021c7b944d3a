// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/embedded/embeddednode.h"

#include <deque>
#include <map>

// Whole embedded nodes in virtual time. Everything that UdpNode does with a socket, a file and threads is done here
// from a seed.
namespace raft::simulation {

using namespace std::chrono_literals;

class Dice {
public:
    explicit Dice(std::uint64_t seed) : m_seed(seed) { }

    std::uint64_t next();
    std::size_t below(std::size_t limit);
    bool oneIn(std::size_t cases) { return below(cases) == 0; }
    Duration between(Duration least, Duration most);
    template <class Items>
    auto pick(const Items& items)
    {
        return *std::next(std::begin(items), static_cast<std::ptrdiff_t>(below(std::size(items))));
    }

private:
    std::uint64_t m_seed, m_draws = 0;
};

struct File {
    Restored restored;
    std::string diskId, notes;
};

// The notes of a node that remembers only so many terms.
std::string withNewestTerms(std::string notes, std::size_t count);

class Process;

// A machine on which the operator runs a node.
struct Host {
    NodeOptions options;
    std::optional<File> file{};
    int cluster = 0; // to which the operator thinks that it belongs
    std::shared_ptr<Process> process{};
    std::string log{};                    // of all its starts
    std::optional<std::string> failure{}; // of its last start
    int side = 0;                         // of a partition
    Duration nextStall{};                 // its state machine takes this long for the next entry
    bool throwsNext = false;              // … or throws at it
    NodeStatus whileStalled{};            // what status() showed at the end of the last stall
    Duration everyStall{};                // … and this long for every entry
    Time diskHangsUntil{};
    std::deque<std::string> unread{}; // lines of its log
    bool wasAdded = false;            // so the log has its address
    std::uint64_t installedSnapshots = 0;
    bool hasOtherMachine = false; // than World::hasOwnMachine says

    const NodeId& id() const { return options.id; }
    const UdpAddress& address() const { return options.members.at(options.id); }
    NodeStatus status() const;
};

struct Weather {
    std::size_t lossOneIn = 0, duplicateOneIn = 0, lateOneIn = 0; // 0: never
    Duration maxDelay = 1ms;
    bool hasSlowDisks = false;
};

class World {
public:
    using Answered = std::function<void(const Answer&)>; // a crash counts as `node-stopped`

    explicit World(std::uint64_t seed) : dice(seed) { }

    Time now() const { return m_now; }
    void at(Time time, std::function<void()> action);
    void run(Duration duration);
    bool runUntil(const std::function<bool()>& isDone, Duration limit); // false if the limit came first

    Host& addHost(NodeOptions options, int cluster);
    void start(Host& host); // sets `failure` if the node refuses
    void kill(Host& host);
    void shutDown(Host& host);
    void pause(Host& host, Duration duration);
    void submit(Host& host, decltype(ClientRequest::body) body, Answered answered);
    Answer await(Host& host, decltype(ClientRequest::body) body); // submits it, and runs until it is answered
    void administer(Host& host, const AdminOrder& order, Answered answered);
    void forceRecovery(Host& host);
    std::uint64_t subscribe(Host& host, Index from, Answered receiver);
    // As NodeChannel::backUp() does after its barrier. None if the node has stopped for another reason than its files.
    std::optional<File> backUp(Host& host);

    void send(const Host& from, std::string datagram, const UdpAddress& to);

    Dice dice;
    Weather weather;
    bool allowsTrims = true;
    bool hasOwnMachine = false;  // The nodes take their key-value store for a state machine of the user.
    bool foundsAsBefore = false; // 0.10.0, so that a cluster without a state machine is a store
    bool hidesPacking = false;   // The nodes send each other the JSON pieces that a member of 0.9.0 gets.
    std::deque<Host> hosts;
    // Sees each datagram, and returns how much longer it takes.
    std::function<Duration(const Host& from, const Host& to, std::string_view datagram)> hold;
    std::function<void(const Host&, Index, const Entry&, std::uint64_t stateHash)> applied;
    std::function<Answered(Host&, const AppendRequest&, Answered)> watchAppend; // It wraps the callback.
    std::uint64_t datagrams = 0, fingerprint = 0;                               // of all that were sent

private:
    Time m_now{};
    std::multimap<Time, std::function<void()>> m_actions;
};

} // namespace raft::simulation
