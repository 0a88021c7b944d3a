// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"
#include "raftcore/consensus/sealed.h"
#include "raftcore/consensus/tuning.h"
#include "raftcore/consensus/types.h"
#include "raftcore/trace/datacenters.h"
#include "raftcore/trace/fault.h"

#include <string>
#include <variant>
#include <vector>

namespace raft::cluster {

// What a person, a script or the chaos engine can ask of a cluster. A command that cannot be carried out is
// answered through Cluster::commandRefused; what it did comes back as events of the trace.
// A node can be named in any letter case, by its data center, or by a selector such as "leader" (raftcore/cluster/packets/selectors.h).
namespace command {

// Processes. Starting what is up, or killing what is down, is refused.
struct StartNode { NodeId node; };      // up again, from its disk
struct KillNode { NodeId node; };       // volatile state is gone; traced as a fault::Down until started again
struct KillLeader {};                   // the leader of the highest term at that instant
struct PauseNode { NodeId node; };      // traced as a fault::Pause until resumed
struct ResumeNode { NodeId node; };
struct TimeOutNode { NodeId node; };    // fires its election timer now
// The next election timeout that the node draws is this one. A node draws when it comes up, and when its term or role
// has changed. With `atReset`, it draws at the next reset of its timer, for example at the next heartbeat.
struct PinTimeout { NodeId node; Duration timeout{}; bool atReset = false; };

// The world. A fault lasts until it is healed. Setting Delay, Loss or Duplicate again for the same links replaces
// the former one. Down and Pause are given through here only with `lasts` or `every`. After a Wipe or RollBack,
// `lasts` is how long the node stays down. Heal, HealSame and HealAll also stop a fault from repeating.
struct Inflict {
    trace::Fault fault;
    Duration lasts{};                   // then it heals by itself; 0 = until it is healed
    Duration every{};                   // it begins again at this interval, with selectors resolved afresh; 0 = once
    std::uint64_t times = 0;            // how many rounds; 0 = until it is healed
};
struct Heal { trace::FaultId id = 0; };
struct HealSame { trace::Fault fault; };      // every fault that is just this one; nothing when there is none
struct StartAll {};                     // every node that is down
struct HealAll {};                      // members that are down, and nodes that are paused, come back too
struct CutLink { NodeId from, to; bool on = true; };  // one direction; off mends it, whatever fault cut it
struct HoldLink { NodeId from, to; bool on = true; };
struct HandlePacket {                   // a hand on one packet in flight
    // Hold keeps it at its link's gate until Release (or HealAll); Reorder lets others pass it.
    enum class What : std::uint8_t { Drop, DeliverNow, Duplicate, Hold, Release, Reorder };
    std::uint64_t packet = 0;
    std::uint8_t copies = 0;
    What what = What::Drop;
    std::uint64_t packets = 1;    // Reorder: so many pass it …
    Duration atMost{500'000};     // … or so long
};
struct ReplayPacket {                   // one that has ended is sent once more; the newest 2,048 can be
    std::uint64_t packet = 0;
    std::uint8_t copies = 0;
};

// Clients. The cluster numbers the requests of each client.
struct AppendCommand {                  // text as the key-value map understands it: "set x 3"
    NodeId node;                        // whom the client asks; empty = any node that is up
    std::string client = "you";
    std::vector<std::string> entries;
    std::optional<Index> prevLogIndex;
    std::optional<Term> prevLogTerm;
};
struct ReadRange {
    NodeId node;
    std::string client = "you";
    Index from, to;
};
struct AppendStream {                   // n requests a second of cluster time, at changing keys; 0 ends it
    NodeId node;                        // empty = a node that is up, in turn
    std::string client = "stream";
    double perSecond = 0;
};

struct ReadState {                      // a question to the state machine: "get x"
    NodeId node;                        // empty = any node that is up
    std::string client = "you";
    std::string query;
    ReadMode mode = ReadMode::ReadIndex;
};
struct ConfigureClient {                // a client is made by its first use or by this
    std::string client = "you";
    NodeId node;                        // whom it asks when a command names nobody; empty = any node that is up
    bool session = false;               // opens a session, or closes it: then a retry takes effect once
    // How often a request that was not answered, or that no leader was there for, is sent again, to another node.
    std::uint64_t retries = 0;
    // When it opens a session, so many may be open in the whole cluster: the least recently used one expires. 0 = as usual.
    std::uint64_t sessionLimit = 0;
};
struct RetryRequest {                   // by hand: the same request with the same serial again
    std::string client = "you";
    std::uint64_t serial = 0;
    NodeId node;                        // empty = another node than before
};

struct GiveUp {                         // the client stops waiting: it never learns what became of its request
    std::string client = "you";
    std::uint64_t serial = 0;
};

// Members and leadership. They go to the leader of the highest term, and are refused when there is none.
struct AddNode { NodeId node; };        // starts an empty server that is no member yet; empty name = the next free one
struct ChangeMembers {                  // dissertation §4
    std::vector<NodeId> voters, learners;
    bool joint = true;                  // false: as a single-server change
};
struct AbortChange {};
// Accepts the loss of too many disks (docs/reference/recovery.md). Committed entries that this node's log lacks are lost.
struct ForceRecovery { NodeId node; };  // empty = the running node with the most up-to-date log
struct Transfer { NodeId to; };         // §3.10; empty = the voter that holds most of the log
struct AbortTransfer {};
struct TakeSnapshot { NodeId node; };
struct ForgetLeader { NodeId node; };

// Settings. A node keeps its own across restarts, until the same setting is given to all nodes.
struct Tune {                           // timers and limits
    RaftTuning tuning;
    NodeId node{};                      // empty = all nodes
    std::vector<std::string> only{};    // the fields to set, as RaftTuning::fields() names them; empty = all
};
struct SetRule {
    Rule rule = Rule::NoOpAtTermStart;
    bool on = true;
    NodeId node{};                      // empty = all nodes
    std::string ruleSet{};              // for narration only: the rule set that the user chose, if this is a part of it
};
// While it is on, no election timer expires, except by TimeOutNode. All other timers run. It is not a fault, so
// HealAll leaves it on. When it is turned off, every election timer starts from the beginning.
struct ElectionsByHand { bool on = true; };
struct SetDataCenters { trace::DataCenters centers; }; // They replace the present ones.
struct Note { std::string text; };

// A move of Break it (docs/reference/break-it.md): one thing happens at one node, and packets to all but `reaches` are lost.
// It is refused until the packets of the previous move have ended.
struct Move {
    enum class Kind : std::uint8_t { Election, Write, Heartbeat, Restart, StallDisk, LateMessage, Read };
    Kind kind = Kind::Election;
    NodeId node{};
    std::vector<NodeId> reaches{};
    std::uint64_t packet = 0; // of LateMessage: one that was sent to this node, which then reaches only its sender
    std::string key{};        // of Read; a Write without one takes keyOfWrite()
    bool isEnding = false;    // It plays a harm on, after the player's last move.
    friend bool operator==(const Move&, const Move&) = default;
};

// Time.
// Cluster seconds a wall second: 0.001 … 10, and in a Lab up to LabCluster::fastest; 0 is refused (use Pause).
struct SetRate { double rate = 1.0; };
struct Pause {};
struct Resume {};
struct Step {                           // while paused (pauses if running): goes on until this has happened
    enum class Until : std::uint8_t { Input, Delivery, Election, Leader, Commit, Term, Violation };
    Until until = Until::Input;         // Election = a candidacy begins; Leader = one is elected; Term = a new one begins
    Duration within{};                  // It gives up after so much cluster time; 0 = never. Files do not store it.
    // Input ends with the next step of any kind (see trace::StepSplitter), and Delivery also with a loss. Files do not store it.
    bool countsActs = false;
};

} // namespace command

struct Command : std::variant<
    command::StartNode, command::KillNode, command::KillLeader, command::PauseNode,
    command::ResumeNode, command::TimeOutNode, command::PinTimeout, command::Inflict, command::Heal,
    command::HealSame, command::StartAll, command::HealAll, command::CutLink, command::HoldLink, command::HandlePacket, command::ReplayPacket,
    command::AppendCommand, command::ReadRange, command::AppendStream, command::ReadState,
    command::ConfigureClient, command::RetryRequest, command::GiveUp, command::AddNode,
    command::ChangeMembers, command::AbortChange, command::Transfer, command::AbortTransfer,
    command::TakeSnapshot, command::ForgetLeader, command::Tune, command::SetRule,
    command::Note, command::SetRate, command::Pause, command::Resume, command::Step, command::ForceRecovery,
    command::ElectionsByHand, command::Move, command::SetDataCenters> {
    RAFT_SEALED_VARIANT(Command)
    // Not compared; said aloud, because Qt's metatypes ask whether they could be.
    friend bool operator==(const Command&, const Command&) = delete;
    friend bool operator<(const Command&, const Command&) = delete;

    // Commands that follow each other at one instant with the same number are one action of the user, which is narrated
    // and undone as a whole. A command with 0 is an action by itself.
    std::uint64_t action = 0;
};

// Gives the commands that number, unless they are sure to be recorded as a single command.
std::vector<Command> asOneAction(std::vector<Command> commands, std::uint64_t number);

// The fault that a command begins, also for KillNode, KillLeader, PauseNode, CutLink and HoldLink.
std::optional<trace::Fault> faultBegunBy(const Command& command);

bool isOfEnding(const Command& command); // see Move::isEnding
// The key to which a move writes the client's serial number. Each write has its own, so that a read can miss it.
std::string keyOfWrite(std::uint64_t serial);

bool isOfTheClock(const Command& command); // it is for whoever drives the cluster, and leaves no event

} // namespace raft::cluster
