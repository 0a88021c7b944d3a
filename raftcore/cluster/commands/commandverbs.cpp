// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/verbs.h"

namespace raft::cluster {

Verb::Table Verb::commands()
{
    using enum Group;
    using Kind = Parameter::Kind;
    constexpr Parameter node{"node", Kind::Node};
    constexpr Parameter anyNode{.field = "node", .kind = Kind::Node, .isOptional = true};
    constexpr Parameter eachNode{"node", Kind::Nodes, "node"};
    constexpr Parameter client{"client", Kind::Text, "client"};
    constexpr Parameter asked{"node", Kind::Node, "node"};
    constexpr Parameter serial{
        .field = "serial", .kind = Kind::Count, .key = ":", .least = 1, .most = Term::limit - 1};
    constexpr Parameter voters{"voters", Kind::Nodes};
    constexpr Parameter learners{.field = "learners", .kind = Kind::Nodes, .key = "+", .isOptional = true};
    // clang-format off
    static constexpr Verb rows[] = {
        {.name = "time-out", .group = Clocks,
         .texts = {RAFT_TR_NOOP("Start election"), RAFT_TR_NOOP("Start an election on %1"),
                   RAFT_TR_NOOP("Makes the node's election timer expire now.")},
         .option = {"time-out", "S2@3s"},
         .needs = Needs::ElectionTimer, .parameters = {node},
         .synonyms = "election|campaign|elect|reelect, start|new|force|trigger|call election|vote, timeout node, time"
                     " out, expire|fire timer|timeout, force|trigger timeout, force|trigger election timeout, "
                     "make|become candidate, request vote, hold|run|begin election, leader election, elect new "
                     "leader, re elect|election, vote, expire|fire election timer|timeout, candidate node"},
        {.name = "pin-timeout", .group = Clocks,
         .texts = {RAFT_TR_NOOP("Set next election timeout"), RAFT_TR_NOOP("Set the next election timeout of %1…"),
                   RAFT_TR_NOOP("The node uses your value from the next reset of its timer, until its term or role changes.")},
         .option = {"pin-timeout", "S2=150ms@1s"},
         .parameters = {node, {"timeoutUs", Kind::Time, "="}},
         .preset = []() -> Command { return command::PinTimeout{{}, {}, true}; }, .synonyms = "pin|next timeout"},
        {.name = "elections-by-hand", .group = Administration,
         .texts = {RAFT_TR_NOOP("Elections by hand"), nullptr,
                   RAFT_TR_NOOP("Stops all election timers, so that you choose which node starts an election, and when.")},
         .manual = "Start an election with --time-out.", .option = {"elections-by-hand", "on@1s"},
         .parameters = {{.field = "on", .kind = Kind::Switch, .choiceNoun = "the state of a switch"}},
         .synonyms = "manual|automatic election, manual mode, by hand"},
        {.name = "start-all", .group = Processes, .texts = {RAFT_TR_NOOP("Restart all nodes")}},
        {.name = "heal", .group = Connectivity, .texts = {RAFT_TR_NOOP("Heal a fault")}},
        {.name = "heal-all", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Heal all"), nullptr,
                   RAFT_TR_NOOP("Ends all faults, and restarts or resumes every member of the cluster.")},
         .option = {"heal-at", "5s"},
         .synonyms = "heal|recover, heal|restore|recover everything|all|network|cluster, "
                     "heal|clear|remove|reset|stop|undo faults, reset network, back normal, healthy, clear "
                     "everything|all"},
        {.name = "packet", .group = Links, .texts = {RAFT_TR_NOOP("Control a packet")},
         .manual = "The action is drop, deliver, duplicate, hold, release, reorder or replay. The settings work as "
                   "for --reorder, but most= defaults to 500ms.",
         .option = {"packet", "hold:42"},
         .parameters = {{"packets", Kind::Count, "packets"}, {"atMostUs", Kind::Time, "most"},
                        {"packet", Kind::Packet}}},
        {.name = "replay-packet", .group = Links, .texts = {RAFT_TR_NOOP("Resend a packet")}},
        {.name = "stream", .group = Clients, .texts = {RAFT_TR_NOOP("Send a stream of writes")},
         .manual = "By default, they go to each node in turn. 0/s stops the stream.", .option = {"append", "20/s"},
         .parameters = {{"perSecond", Kind::RequestRate}, client, asked},
         .synonyms = "stream|workload|traffic|stress, generate|client|start|write load|traffic|workload|stream, "
                     "load|stress test, continuous|many writes|requests, append|request|write rate, flood|spam, "
                     "auto|automatic append|write"},
        {.name = "append", .group = Clients, .texts = {RAFT_TR_NOOP("Send a write")},
         .option = {"write", "set x 3@1s", "does not say what to write"},
         .parameters = {{"entries", Kind::Text}, client, asked},
         .synonyms = "write|propose|put|submit|request|replicate, append|add|new|write|propose|send|submit "
                     "entry|command|value|request|write|data|key, client request|write|command, append|add|new log "
                     "entry, set key|value, insert|store|commit|replicate entry|value|data|command, append log"},
        {.name = "read", .group = Clients, .texts = {RAFT_TR_NOOP("Send a read")},
         .manual = "The default mode is read-index. A local read can be stale.",
         .option = {"read", "get x@1s,mode=lease", "does not say what to read"},
         .parameters = {{"query", Kind::Text}, client, asked,
                        {.field = "mode", .kind = Kind::Choice, .key = "mode", .choices = wordsUpTo<ReadMode::Local>,
                         .choiceNoun = "a read mode"}}},
        {.name = "range", .group = Clients, .texts = {RAFT_TR_NOOP("Read log entries")}},
        {.name = "client", .group = Clients, .texts = {RAFT_TR_NOOP("Set up a client")},
         .manual = "Sets the node that it asks, whether it uses a session, and how often it retries at other nodes. "
                   "LIMIT applies to the open sessions of the whole cluster.",
         .option = {"client", "bob,session,retries=3", "does not name a client"},
         .parameters = {{"client", Kind::Text}, asked, {"session", Kind::Session, "session"},
                        {.field = "retries", .kind = Kind::Count, .key = "retries", .most = 1'000}}},
        {.name = "retry", .group = Clients, .texts = {RAFT_TR_NOOP("Retry a request")},
         .manual = "Resends the request with the same serial number.",
         .option = {"retry", "bob:3@2s", "does not name a request"},
         .parameters = {{"client", Kind::Text}, serial, asked}},
        {.name = "give-up", .group = Clients, .texts = {RAFT_TR_NOOP("Stop waiting for a reply")},
         .manual = "The outcome stays unknown.", .option = {"give-up", "bob:3@2s", "does not name a request"},
         .parameters = {{"client", Kind::Text}, serial}},
        {.name = "add", .group = Administration,
         .texts = {RAFT_TR_NOOP("Add node"), nullptr,
                   RAFT_TR_NOOP("Starts a new node with an empty log. Make it a voter or learner to add it to the "
                              "configuration.")},
         .manual = "By default, it gets the next free name.", .option = {"add", "S6@1s"},
         .parameters = {anyNode},
         .synonyms = "add|new|create|join|spawn|another node|member|follower, join|grow|expand, scale up|out, "
                     "more|extra node, add new node|member, bigger|larger cluster"},
        {.name = "change-members", .group = Administration, .texts = {RAFT_TR_NOOP("Change membership")},
         .manual = "Uses joint consensus.", .option = {"members", "S1,S2,S3+S4@2s"}, .parameters = {voters, learners}},
        {.name = "change-member", .group = Administration, .texts = {RAFT_TR_NOOP("Add or remove one voter")},
         .manual = "Uses a single-server change.", .option = {"members-single", "S1,S2,S3,S4@2s"},
         .parameters = {voters, learners}, .preset = []() -> Command { return command::ChangeMembers{{}, {}, false}; }},
        {.name = "abort-change", .group = Administration,
         .texts = {RAFT_TR_NOOP("Cancel membership change"), nullptr,
                   RAFT_TR_NOOP("You can cancel a change until the leader appends the new configuration.")},
         .option = {"abort-change-at", "3s"},
         .synonyms = "cancel change|reconfiguration"},
        {.name = "transfer", .group = Administration,
         .texts = {RAFT_TR_NOOP("Transfer leadership"), RAFT_TR_NOOP("Transfer leadership to %1"),
                   RAFT_TR_NOOP("The leader brings the node up to date, then tells it to start an election.")},
         .manual = "The default is the voter with the most up-to-date log.", .option = {"transfer", "S3@1s"},
         .needs = Needs::Up,
         .parameters = {{.field = "to", .kind = Kind::Node, .isOptional = true}},
         .synonyms = "transfer|handover|handoff|abdicate|resign|stepdown|timeoutnow, "
                     "transfer|move|change|make|new|switch|elect|promote leader, hand over, hand over leader, step "
                     "down, leader step down, hand|pass|swap|depose|demote leader, hand off, become leader"},
        {.name = "abort-transfer", .group = Administration,
         .texts = {RAFT_TR_NOOP("Cancel leadership transfer"), nullptr,
                   RAFT_TR_NOOP("The current leader remains the leader.")},
         .option = {"abort-transfer-at", "3s"},
         .synonyms = "cancel transfer"},
        {.name = "force-recovery", .group = Administration,
         .texts = {RAFT_TR_NOOP("Force recovery"), nullptr,
                   RAFT_TR_NOOP("Elects a leader after too many disks were lost. Committed entries may be lost.")},
         .manual = "The default is the node with the most up-to-date log. Read docs/reference/recovery.md first.",
         .option = {"force-recovery", "S3@1s"},
         .parameters = {anyNode},
         .synonyms = "force new cluster, accept loss, accept data loss, disaster|unsafe recovery, recover "
                     "quorum|cluster"},
        {.name = "snapshot", .group = Administration,
         .texts = {RAFT_TR_NOOP("Take a snapshot"), RAFT_TR_NOOP("Take a snapshot on %1"),
                   RAFT_TR_NOOP("Saves the node's state machine and compacts its log.")},
         .option = {"snapshot", "S1@3s"},
         .needs = Needs::Up, .parameters = {node},
         .synonyms = "snapshot|compact|compaction|checkpoint, compact|compaction|trim|truncate log, create snapshot"},
        {.name = "forget-leader", .group = Administration,
         .texts = {RAFT_TR_NOOP("Forget the leader"), RAFT_TR_NOOP("Make %1 forget the leader"),
                   RAFT_TR_NOOP("The node can then vote for a candidate without waiting for an election timeout.")},
         .option = {"forget-leader", "S2@3s"},
         .needs = Needs::Up, .parameters = {node}},
        {.name = "tune", .group = Administration, .texts = {RAFT_TR_NOOP("Change timers and limits")},
         .manual = "They have the names of their options. Without node=, all nodes change.",
         .option = {"tune", "heartbeat=30ms election=1s-2s@2s"}, .parameters = {{"tuning", Kind::Tuning}, eachNode}},
        {.name = trace::DataCenters::word, .group = Administration, .texts = {RAFT_TR_NOOP("Change the data centers")}},
        {.name = "rule", .group = Administration, .texts = {RAFT_TR_NOOP("Turn a rule on or off")},
         .manual = "Without node=, all nodes change.", .option = {"rule", "preVote=off@2s", "needs =on or =off"},
         .parameters = {{"rule", Kind::Rule},
                        {.field = "on", .kind = Kind::Switch, .key = "=", .choiceNoun = "the state of a rule"}, eachNode}},
        {.name = "move", .group = Administration, .texts = {RAFT_TR_NOOP("Make a move")}},
        {.name = "note", .group = Administration, .texts = {RAFT_TR_NOOP("Add a note")},
         .option = {"note", "here it comes@3s"},
         .parameters = {{.field = "text", .kind = Kind::Text, .isOptional = true}}},
        {.name = "rate", .group = Playback, .texts = {RAFT_TR_NOOP("Set the speed")}},
        {.name = "pause", .group = Playback, .texts = {RAFT_TR_NOOP("Pause")}},
        {.name = "resume", .group = Playback, .texts = {RAFT_TR_NOOP("Play")}},
        {.name = "step", .group = Playback, .texts = {RAFT_TR_NOOP("Step")}},
    };
    // clang-format on
    return rows;
}

} // namespace raft::cluster
