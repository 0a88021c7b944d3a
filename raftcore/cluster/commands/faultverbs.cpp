// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/cluster/packets/packetrules.h"

namespace raft::cluster {

namespace {

Command splitFromOthers(const char* preset)
{
    return command::Inflict{trace::fault::Partition{preset, {{}, {NodeId("others")}}}};
}

std::vector<std::string_view> messageTypeWords()
{
    const auto& types = packetTypes();
    return {types.begin(), types.end()};
}

} // namespace

Verb::Table Verb::linkFaults()
{
    namespace fault = trace::fault;
    using namespace std::chrono_literals;
    using enum Group;
    using Kind = Parameter::Kind;
    constexpr Parameter from{"from", Kind::Nodes, "from", RAFT_TR_NOOP("From")};
    constexpr Parameter to{"to", Kind::Nodes, "to", RAFT_TR_NOOP("To")};
    constexpr Parameter sender{
        .field = "from", .kind = Kind::Nodes, .label = from.label, .selector = "leader"};
    constexpr Parameter receiver{
        .field = "to", .kind = Kind::Nodes, .key = "->", .label = to.label, .selector = "follower-1"};
    // clang-format off
    static constexpr Verb rows[] = {
        {.name = "cut", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Cut link"), nullptr,
                   RAFT_TR_NOOP("Drops every packet. A cut from S1 to S2 leaves the way back open.")},
         .option = {"cut", "S1->S2", "is not a link"},
         .parameters = {sender, receiver},
         .synonyms = "cut, break|disconnect|kill|fail|drop|remove|down link, disconnect node, "
                     "asymmetric|unidirectional|oneway partition|link|cut, one way partition|link|cut, cut "
                     "traffic|packet|communication, link outage|broken, disable link"},
        {.name = "cut-both", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Cut link, both ways"), nullptr, RAFT_TR_NOOP("Drops every packet between two nodes.")},
         .parameters = {{.field = "*", .kind = Kind::Node, .key = nullptr, .label = RAFT_TR_NOOP("First node"),
                         .selector = "leader"},
                        {.field = "*", .kind = Kind::Node, .key = nullptr, .label = RAFT_TR_NOOP("Second node"),
                         .selector = "follower-1"}},
         .preset = []() -> Command { return command::Inflict{fault::Cut{}}; }},
        {.name = "flap", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Flap link"), nullptr,
                   RAFT_TR_NOOP("Cuts and restores a link repeatedly. The default is “for 500ms every 1s”.")},
         .parameters = {{"from", Kind::Nodes}, {"to", Kind::Nodes}},
         .preset = []() -> Command { return command::Inflict{fault::Cut{}, 500ms, 1s}; },
         .synonyms = "flap|intermittent, flaky|intermittent|unstable link, repeat fault|cut"},
        {.name = "isolate", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Isolate node"), RAFT_TR_NOOP("Isolate %1"),
                   RAFT_TR_NOOP("Cuts all links to and from the node.")},
         .option = {"isolate", "S2@3s"},
         .parameters = {{.field = "groups", .kind = Kind::Node, .key = "", .label = RAFT_TR_NOOP("Node"),
                         .selector = "leader"}},
         .preset = []() -> Command { return splitFromOthers("isolate"); },
         .synonyms = "isolate|disconnect|unplug|unreachable|blackhole|isolation|firewall, cut node, cut off, "
                     "pull|unplug cable, node off network, drop|cut all traffic|packet|link node"},
        {.name = "deaf", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Cut incoming links"), RAFT_TR_NOOP("Cut links to %1"),
                   RAFT_TR_NOOP("The node can send messages but receives none.")},
         .parameters = {{"to", Kind::Node}},
         .preset = []() -> Command { return command::Inflict{fault::Cut{{NodeId("others")}, {}}}; },
         .synonyms = "deaf|deafen, cut|drop incoming|inbound|ingress, drop incoming|inbound packet"},
        {.name = "mute", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Cut outgoing links"), RAFT_TR_NOOP("Cut links from %1"),
                   RAFT_TR_NOOP("The node receives messages, but its own messages are dropped.")},
         .parameters = {{"from", Kind::Node}},
         .preset = []() -> Command { return command::Inflict{fault::Cut{{}, {NodeId("others")}}}; },
         .synonyms = "mute|silence, cut|drop outgoing|outbound|egress, drop outgoing|outbound packet"},
        {.name = "partition", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Partition"), nullptr,
                   RAFT_TR_NOOP("Splits the nodes into groups that cannot reach each other.")},
         .option = {"partition", "S1,S2|others@2s"},
         .parameters = {{"groups", Kind::Groups},
                        {.field = "groups", .kind = Kind::Node, .key = nullptr, .label = RAFT_TR_NOOP("Node"),
                         .selector = "leader"},
                        {.field = "groups", .kind = Kind::Node, .key = nullptr, .label = RAFT_TR_NOOP("Together with"),
                         .selector = "follower-1"}},
         .preset = []() -> Command { return splitFromOthers("free"); },
         .synonyms = "split|netsplit|separate|divide, split brain, create|new partition, split group|two, "
                     "break|outage|fail network"},
        {.name = "hold", .group = Connectivity,
         .texts = {RAFT_TR_NOOP("Hold link"), nullptr,
                   RAFT_TR_NOOP("Packets between two nodes wait until you release the link.")},
         .option = {"hold", "S1->S2", "is not a link"},
         .parameters = {sender, receiver}, .synonyms = "hold, freeze|pause link"},
        {.name = "delay", .group = Links,
         .texts = {RAFT_TR_NOOP("Set network delay"), nullptr,
                   RAFT_TR_NOOP("Replaces the usual delay of these links with a fixed delay and random jitter.")},
         .manual = "The jitter is uniform by default.", .option = {"link-delay", "20ms,jitter=5ms"},
         .parameters = {from, to, {"delayUs", Kind::Time, "", RAFT_TR_NOOP("Delay"), 50'000},
                        {"jitterUs", Kind::Time, "jitter", RAFT_TR_NOOP("Jitter"), 10'000},
                        {.field = "shape", .kind = Kind::Choice, .key = "shape", .label = RAFT_TR_NOOP("Distribution"),
                         .choices = wordsUpTo<trace::DelayShape::Normal>, .choiceNoun = "a delay distribution"}},
         .synonyms = "delay|rtt|ping|wan, delay packet|link, slow network|link|packet, slow down network|link, round "
                     "trip time, slower packet|network|link, propagation|transit|long delay|time, delay traffic"},
        {.name = "jitter", .group = Links,
         .texts = {RAFT_TR_NOOP("Set jitter"), nullptr, RAFT_TR_NOOP("How much the delay varies from packet to packet.")},
         .parameters = {{"from", Kind::Nodes}, {"to", Kind::Nodes}, {"jitterUs", Kind::Time, "", nullptr, 10'000}},
         .preset = []() -> Command { return command::Inflict{fault::Delay{}}; },
         .synonyms = "variance, random|variable|variation|variance delay, link|packet jitter"},
        {.name = "offset", .group = Links,
         .texts = {RAFT_TR_NOOP("Add extra delay"), nullptr, RAFT_TR_NOOP("Adds a fixed time to the current delay.")},
         .option = {"offset", "20ms,from=S1"},
         .parameters = {from, to, {"delayUs", Kind::Time, "", RAFT_TR_NOOP("Delay"), 50'000}},
         .synonyms = "extra|additional|offset delay"},
        {.name = "loss", .group = Links,
         .texts = {RAFT_TR_NOOP("Set packet loss"), nullptr,
                   RAFT_TR_NOOP("Drops each packet independently with this probability.")},
         .option = {"loss", "5%,from=leader"},
         .parameters = {from, to, {"ppm", Kind::Share, "", RAFT_TR_NOOP("Probability"), 100'000}},
         .synonyms = "loss|lossy|drop, loss|drop packet|rate|probability, drop|loss packet rate, "
                     "unreliable|lossy|flaky|bad network, lossy|loss|unreliable link, drop|loss traffic, "
                     "random|randomly drop|loss packet, packetloss|omission"},
        {.name = "burst", .group = Links,
         .texts = {RAFT_TR_NOOP("Set burst loss"), nullptr,
                   RAFT_TR_NOOP("Drops packets in bursts. Each packet may start or end a burst (the Gilbert–Elliott "
                              "model).")},
         .manual = "PERCENT is the probability that a burst starts, and leave= that it ends (default: 20%). loss= is "
                   "the share dropped in a burst (default: 100%).",
         .option = {"burst", "2%,leave=10%"},
         .parameters = {from, to, {"enterPpm", Kind::Share, "", RAFT_TR_NOOP("Burst start probability"), 20'000},
                        {"leavePpm", Kind::Share, "leave", RAFT_TR_NOOP("Burst end probability"), 200'000},
                        {"ppm", Kind::Share, "loss", RAFT_TR_NOOP("Loss in a burst"), 1'000'000}},
         .preset = []() -> Command { return command::Inflict{fault::Burst{{}, {}, 0, 200'000}}; },
         .synonyms = "burst|bursty, burst|bursty loss, burst packet loss, gilbert elliott"},
        {.name = "duplicate", .group = Links,
         .texts = {RAFT_TR_NOOP("Duplicate packets"), nullptr,
                   RAFT_TR_NOOP("Duplicates each packet with this probability. A duplicate can be duplicated again.")},
         .option = {"duplicate", "10%"},
         .parameters = {from, to, {"ppm", Kind::Share, "", RAFT_TR_NOOP("Probability"), 100'000}},
         .synonyms = "duplicate, double|repeat packet, duplicate rate, send|deliver twice, copy|resend|replay packet"},
        {.name = "reorder", .group = Links,
         .texts = {RAFT_TR_NOOP("Reorder packets"), nullptr,
                   RAFT_TR_NOOP("Delays some packets until later ones overtake them or the maximum wait is over.")},
         .manual = "Defaults: packets=1, most=100ms.", .option = {"reorder", "10%,packets=2"},
         .parameters = {from, to, {"ppm", Kind::Share, "", RAFT_TR_NOOP("Probability"), 200'000},
                        {"packets", Kind::Count, "packets", RAFT_TR_NOOP("Overtaken by"), 1, 1, 1'000},
                        {"atMostUs", Kind::Time, "most", RAFT_TR_NOOP("Maximum wait"), 200'000}},
         .preset = []() -> Command { return command::Inflict{fault::Reorder{{}, {}, 0, 1, 100ms}}; },
         .synonyms = "reorder, out order, out order packet|delivery"},
        {.name = "corrupt", .group = Links,
         .texts = {RAFT_TR_NOOP("Corrupt packets"), nullptr,
                   RAFT_TR_NOOP("Flips bits in packets. The receiver finds a wrong checksum and drops the packet.")},
         .option = {"corrupt", "1%"},
         .parameters = {from, to, {"ppm", Kind::Share, "", RAFT_TR_NOOP("Probability"), 50'000}},
         .synonyms = "corrupt|bitflip, bad checksum, bit flip|error"},
        {.name = "rate-limit", .group = Links,
         .texts = {RAFT_TR_NOOP("Limit bandwidth"), nullptr,
                   RAFT_TR_NOOP("Queues the packets that exceed the rate, and drops them when the queue is full.")},
         .manual = "Defaults: burst=1, queue=16.", .option = {"rate-limit", "50/s,to=S3"},
         .parameters = {from, to, {"perSecond", Kind::PacketRate, "", RAFT_TR_NOOP("Packets per second"), 50, 1},
                        {"burst", Kind::Count, "burst", RAFT_TR_NOOP("Burst size"), 1, 1},
                        {"queue", Kind::Count, "queue", RAFT_TR_NOOP("Queue length"), 16}},
         .preset = []() -> Command { return command::Inflict{fault::Rate{}}; },
         .synonyms = "bandwidth|throttle|congestion, limit rate|throughput, throttle link|bandwidth"},
        {.name = "packet-rule", .group = Links,
         .texts = {RAFT_TR_NOOP("Packet rule"), nullptr,
                   RAFT_TR_NOOP("Acts on matching packets, such as the next AppendEntries to S3. The first matching "
                              "rule applies.")},
         .manual = "delay= is the delay or maximum wait (default: 100ms), and packets= the number of duplicates or "
                   "overtaking packets.",
         .option = {"rule-packet", "drop,types=append_entries,to=S3,count=1"},
         .parameters = {from, to,
                        {.field = "types", .kind = Kind::Words, .key = "types", .label = RAFT_TR_NOOP("Message"),
                         .choices = messageTypeWords},
                        {.field = "deed", .kind = Kind::Choice, .label = RAFT_TR_NOOP("Action"),
                         .choices = wordsUpTo<trace::PacketDeed::Hold>, .choiceNoun = "an action of a packet rule"},
                        {.field = "count", .kind = Kind::Count, .key = "count", .label = RAFT_TR_NOOP("Packets"),
                         .suggested = 1, .zero = RAFT_TR_NOOP("all")},
                        {"nth", Kind::Count, "nth", RAFT_TR_NOOP("Every nth packet"), 1, 1},
                        {"sinceUs", Kind::Time, "since"}, {"untilUs", Kind::Time, "until"},
                        {"ppm", Kind::Share, "share", RAFT_TR_NOOP("Probability"), 1'000'000},
                        {"delayUs", Kind::Time, "delay", RAFT_TR_NOOP("Delay or maximum wait"), 200'000},
                        {"packets", Kind::Count, "packets", RAFT_TR_NOOP("Duplicates or overtaking packets"), 1, 1, 7}},
         .preset = []() -> Command { return command::Inflict{fault::PacketRule{.from = {}, .to = {}, .types = {}, .delay = 100ms}}; },
         .synonyms = "filter packet, drop|delay|cut heartbeat|appendentries|requestvote|vote|reply|ack, drop|delay "
                     "append entries, drop next packet"},
    };
    // clang-format on
    return rows;
}

Verb::Table Verb::nodeFaults()
{
    namespace fault = trace::fault;
    using enum Group;
    using Kind = Parameter::Kind;
    constexpr Parameter node{
        .field = "node", .kind = Kind::Node, .label = RAFT_TR_NOOP("Node"), .selector = "leader"};
    constexpr Parameter target{
        .field = "target", .kind = Kind::Node, .label = node.label, .selector = "leader"};
    // clang-format off
    static constexpr Verb rows[] = {
        {.name = "kill", .group = Processes,
         .texts = {RAFT_TR_NOOP("Kill node"), RAFT_TR_NOOP("Kill %1"),
                   RAFT_TR_NOOP("Crashes the node. It loses its volatile state and keeps its disk.")},
         .option = {"kill", "leader,for=1s@3s"},
         .needs = Needs::Up, .parameters = {node},
         .synonyms = "kill, stop|fail|down|off|offline|halt node, shut|bring|power down|off, power "
                     "loss|failure|outage, dead|outage|disable|loss|break node, panic|oom"},
        {.name = "kill-leader", .group = Processes, .texts = {RAFT_TR_NOOP("Kill leader")},
         .option = {"kill-leader-at", "3s"},
         .synonyms = "kill|stop|fail|down leader, failover, shut|bring down leader, off leader, "
                     "offline|loss|dead|outage leader"},
        {.name = "start", .group = Processes,
         .texts = {RAFT_TR_NOOP("Restart node"), RAFT_TR_NOOP("Restart %1"),
                   RAFT_TR_NOOP("Restarts a node that is down, using the state on its disk.")},
         .manual = "A selector means the nodes that it chose for an earlier fault.", .option = {"restart", "S2@5s"},
         .needs = Needs::Down, .parameters = {node},
         .synonyms = "restart, start|recover|up|online|boot node, bring back|up, power on, turn on node, restart "
                     "dead|killed node, recover|restart|start killed|dead|failed|stopped|down node, enable node, come"
                     " back, recovery"},
        {.name = "pause-node", .group = Processes,
         .texts = {RAFT_TR_NOOP("Pause node"), RAFT_TR_NOOP("Pause %1"),
                   RAFT_TR_NOOP("Freezes the node. Incoming packets wait until it resumes.")},
         .option = {"pause-node", "S2@3s"},
         .needs = Needs::Running, .parameters = {node},
         .synonyms = "pause|freeze|sleep node, freeze|sigstop|gc, gc|process pause, garbage collection, stop world, "
                     "long gc|pause, unresponsive|sleep"},
        {.name = "resume-node", .group = Processes,
         .texts = {RAFT_TR_NOOP("Resume node"), RAFT_TR_NOOP("Resume %1"),
                   RAFT_TR_NOOP("The node continues and handles the packets that arrived during the pause.")},
         .manual = "Selectors work as for --restart.", .option = {"resume-node", "S2@4s"},
         .needs = Needs::Paused,
         .parameters = {node}, .synonyms = "resume|continue node, wake|unfreeze|thaw|sigcont, wake up"},
        {.name = "crash-at", .group = Processes,
         .texts = {RAFT_TR_NOOP("Crash point"), nullptr,
                   RAFT_TR_NOOP("The node crashes the next time it reaches this point.")},
         .option = {"crash-at", "S2:after-vote-durable@3s"},
         .parameters = {target,
                        {.field = "point", .kind = Kind::Choice, .key = ":", .label = RAFT_TR_NOOP("When"),
                         .choices = wordsUpTo<trace::CrashPoint::SnapshotInstalled>, .choiceNoun = "a crash point"}}},
        {.name = "slow-node", .group = Processes,
         .texts = {RAFT_TR_NOOP("Slow down node"), RAFT_TR_NOOP("Slow down %1"),
                   RAFT_TR_NOOP("Makes a node slow to handle each message and timer.")},
         .option = {"slow-node", "S2=20ms@1s"},
         .parameters = {target, {"latencyUs", Kind::Time, "=", RAFT_TR_NOOP("Time per input"), 20'000}},
         .synonyms = "slow|overload|busy node|cpu, straggler|overload, gray|grey failure, processing delay, "
                     "slower|degraded node"},
        {.name = "hold-timer", .group = Clocks,
         .texts = {RAFT_TR_NOOP("Hold election timer"), RAFT_TR_NOOP("Hold the election timer of %1"),
                   RAFT_TR_NOOP("The timer does not expire until you heal the fault.")},
         .option = {"hold-timer", "S2@1s"}, .parameters = {target},
         .synonyms = "hold|freeze|stop|pause timer, freeze|stop|pause election timer, prevent election"},
        {.name = "drift", .group = Clocks,
         .texts = {RAFT_TR_NOOP("Clock drift"), nullptr, RAFT_TR_NOOP("Runs a node's clock too fast or too slow.")},
         .manual = "The rate is 50% to 200%.", .option = {"drift", "S2=150%@1s"},
         .parameters = {target,
                        {"ratePpm", Kind::ClockRate, "=", RAFT_TR_NOOP("Clock rate"), 1'500'000, 500'000, 2'000'000}}},
        {.name = "fast-clock", .group = Clocks,
         .texts = {RAFT_TR_NOOP("Speed up clock"), RAFT_TR_NOOP("Speed up the clock of %1"),
                   RAFT_TR_NOOP("Clock drift: the node's timers expire early.")},
         .parameters = {{"target", Kind::Node}, {"ratePpm", Kind::ClockRate, "=", nullptr, 1'500'000}},
         .preset = []() -> Command { return command::Inflict{fault::Drift{}}; },
         .synonyms = "drift, fast|faster|drift|rate|speed clock, time drift"},
        {.name = "slow-clock", .group = Clocks,
         .texts = {RAFT_TR_NOOP("Slow down clock"), RAFT_TR_NOOP("Slow down the clock of %1"),
                   RAFT_TR_NOOP("Clock drift: the node's timers and its lease expire late.")},
         .parameters = {{"target", Kind::Node}, {"ratePpm", Kind::ClockRate, "=", nullptr, 500'000}},
         .preset = []() -> Command { return command::Inflict{fault::Drift{}}; }, .synonyms = "slow|slower clock"},
        {.name = "skew", .group = Clocks,
         .texts = {RAFT_TR_NOOP("Skew clock"), RAFT_TR_NOOP("Skew the clock of %1"),
                   RAFT_TR_NOOP("Offsets a node's wall clock, which Raft does not use.")},
         .option = {"skew", "S2=-30s@1s"},
         .parameters = {target, {"offsetUs", Kind::SignedTime, "=", RAFT_TR_NOOP("Offset"), 2'000'000},
                        {.field = "behind", .kind = Kind::Choice, .key = nullptr, .label = RAFT_TR_NOOP("Direction"),
                         .choices = [] { return std::vector<std::string_view>{"ahead", "behind"}; }}},
         .synonyms = "skew|ntp, clock|time skew|offset|jump|shift|ahead|wrong, desync|unsync|behind clock, "
                     "clock out sync"},
        {.name = "slow-disk", .group = Disks,
         .texts = {RAFT_TR_NOOP("Slow down disk"), RAFT_TR_NOOP("Slow down the disk of %1"),
                   RAFT_TR_NOOP("Makes every fsync take at least this long.")},
         .option = {"disk-slow", "S2=40ms@1s"},
         .parameters = {target, {"latencyUs", Kind::Time, "=", RAFT_TR_NOOP("Time per write"), 40'000}},
         .synonyms = "fsync, slow|delay disk|fsync|write|io|sync|flush, slower|degraded|throttle|speed disk, "
                     "slow i o"},
        {.name = "stall-disk", .group = Disks,
         .texts = {RAFT_TR_NOOP("Stall disk"), RAFT_TR_NOOP("Stall the disk of %1"),
                   RAFT_TR_NOOP("No write becomes durable until the fault ends.")},
         .option = {"disk-stall", "S2@3s"},
         .parameters = {target}, .synonyms = "freeze|pause|block disk|fsync|io|write"},
        {.name = "lose-writes", .group = Disks,
         .texts = {RAFT_TR_NOOP("Lose writes on crash"), RAFT_TR_NOOP("Lose writes when %1 crashes"),
                   RAFT_TR_NOOP("When the node is killed, it loses all writes that are not yet durable.")},
         .option = {"disk-lose", "S2@1s"}, .parameters = {target},
         .synonyms = "loss write, loss unsynced|unflushed write|data"},
        {.name = "tear-writes", .group = Disks,
         .texts = {RAFT_TR_NOOP("Torn write on crash"), RAFT_TR_NOOP("Torn write when %1 crashes"),
                   RAFT_TR_NOOP("When the node is killed, only part of its current write reaches the disk.")},
         .option = {"disk-tear", "S2@1s"},
         .needs = Needs::SimulatedDisk, .parameters = {target}, .synonyms = "torn|tear|partial write"},
        {.name = "full-disk", .group = Disks,
         .texts = {RAFT_TR_NOOP("Fill disk"), RAFT_TR_NOOP("Fill the disk of %1"),
                   RAFT_TR_NOOP("The next write fails because the disk is full, and the node stops.")},
         .option = {"disk-full", "S2@1s"}, .parameters = {target},
         .synonyms = "full disk, enospc, no|out space, no|out disk space, no space left"},
        {.name = "broken-disk", .group = Disks,
         .texts = {RAFT_TR_NOOP("Break disk"), RAFT_TR_NOOP("Break the disk of %1"),
                   RAFT_TR_NOOP("The next write fails with an I/O error, and the node stops.")},
         .option = {"disk-broken", "S2@1s"},
         .parameters = {target},
         .synonyms = "broken|fail|error|kill|bad|fault disk, io|write|fsync error|fail, i o error, eio"},
        {.name = "rot", .group = Disks,
         .texts = {RAFT_TR_NOOP("Corrupt disk"), RAFT_TR_NOOP("Corrupt the disk of %1"),
                   RAFT_TR_NOOP("The node detects the damage when it restarts, and stays down.")},
         .option = {"disk-rot", "S2@1s"}, .needs = Needs::SimulatedDisk,
         .parameters = {target}, .synonyms = "rot|bitrot, bit|disk rot, corrupt log|data|database"},
        {.name = "lying-disk", .group = Disks,
         .texts = {RAFT_TR_NOOP("Make disk lie"), RAFT_TR_NOOP("Make the disk of %1 lie"),
                   RAFT_TR_NOOP("Reports writes as durable too early. Raft cannot tolerate this.")},
         .option = {"disk-lie", "S2=1s@2s"},
         .needs = Needs::SimulatedDisk,
         .parameters = {target, {"latencyUs", Kind::Time, "=", RAFT_TR_NOOP("Too early by"), 1'000'000}},
         .synonyms = "lying|lie|fake|skip disk|fsync"},
        {.name = "roll-back", .group = Disks,
         .texts = {RAFT_TR_NOOP("Roll back disk"), RAFT_TR_NOOP("Roll back the disk of %1"),
                   RAFT_TR_NOOP("Kills a node and undoes its last writes. Raft cannot tolerate this.")},
         .manual = "By default, it undoes one write.", .option = {"roll-back", "S2=3@4s"},
         .needs = Needs::SimulatedDisk,
         .parameters = {target,
                        {.field = "writes", .kind = Kind::Count, .key = "=", .label = RAFT_TR_NOOP("Writes"),
                         .suggested = 10, .least = 1, .most = 1'000'000, .isOptional = true}},
         .synonyms = "rollback, roll back, rollback|revert disk, restore backup, restore old backup"},
        {.name = "wipe", .group = Disks,
         .texts = {RAFT_TR_NOOP("Wipe disk"), RAFT_TR_NOOP("Wipe the disk of %1"),
                   RAFT_TR_NOOP("Kills the node and erases its disk. After a restart, it cannot vote until it has "
                              "recovered.")},
         .manual = "With for=1s, it restarts a second later.", .option = {"wipe", "S2@3s"},
         .parameters = {target},
         .synonyms = "wipe|amnesia, wipe|loss|remove|replace|clear|reset|format disk|data, wipe state|log, forget "
                     "state|everything, loss state|log, empty|new disk, format node"},
    };
    // clang-format on
    return rows;
}

} // namespace raft::cluster
