// SPDX-License-Identifier: MIT
#include "ui/faults/faultkinds.h"

#include "ui/faults/tr.h"
#include "ui/narration/narrator.h"

namespace ui::faults {

namespace fault = raft::trace::fault;
using raft::Duration;
using raft::trace::Fault;
using raft::trace::PacketDeed;

namespace {

using Answers = std::vector<Answer>;
using Kind = Field::Kind;

constexpr std::uint64_t minute = 60'000'000;

Duration time(const Answer& answer) { return Duration(static_cast<std::int64_t>(answer.number)); }

Field share(const QString& label, std::uint64_t ppm) { return {label, Kind::Share, ppm}; }
Field milliseconds(const QString& label, std::uint64_t ms) { return {label, Kind::Time, ms * 1'000, 0, minute}; }
Field count(const QString& label, std::uint64_t standard, std::uint64_t least, std::uint64_t most, const QString& zero = {})
{
    return {label, Kind::Count, standard, least, most, zero};
}

// The first two questions of all of them.
std::vector<Field> onLinks(std::vector<Field> others)
{
    others.insert(others.begin(), {Field{Tr::tr("From"), Kind::End}, Field{Tr::tr("To"), Kind::End}});
    return others;
}

// Of a fault that stays with those who were there when it began.
std::vector<raft::NodeId> nodesOf(const Answer& end)
{
    return end.party == raft::trace::Party::Listed ? end.nodes : std::vector{raft::NodeId(toString(end.party))};
}

template <class LinkFault>
LinkFault linksOf(const Answers& a)
{
    LinkFault made;
    made.from = nodesOf(a[0]);
    made.to = nodesOf(a[1]);
    return made;
}

FaultKind delay()
{
    Field shape{Tr::tr("Distribution"), Kind::Choice};
    shape.choices = {Tr::tr("uniform"), Tr::tr("exponential"), Tr::tr("normal")};
    return {QStringLiteral("delay"), Tr::tr("Link delay"), Tr::tr("Replaces the usual delay of these links with a fixed delay and random jitter."),
            onLinks({milliseconds(Tr::tr("Delay"), 20), milliseconds(Tr::tr("Jitter"), 10), shape}), [](const Answers& a) {
                auto made = linksOf<fault::Delay>(a);
                made.delay = time(a[2]);
                made.jitter = time(a[3]);
                made.shape = static_cast<raft::trace::DelayShape>(a[4].number);
                return Fault(std::move(made));
            }};
}

FaultKind offset()
{
    return {QStringLiteral("offset"), Tr::tr("Extra delay"), Tr::tr("Adds to the delay that these links already have."),
            onLinks({milliseconds(Tr::tr("Delay"), 50)}), [](const Answers& a) {
                auto made = linksOf<fault::Offset>(a);
                made.delay = time(a[2]);
                return Fault(std::move(made));
            }};
}

FaultKind loss()
{
    return {QStringLiteral("loss"), Tr::tr("Packet loss"), Tr::tr("Drops each packet independently with this probability."),
            onLinks({share(Tr::tr("Probability"), 100'000)}), [](const Answers& a) {
                auto made = linksOf<fault::Loss>(a);
                made.ppm = a[2].number;
                return Fault(std::move(made));
            }};
}

FaultKind burst()
{
    return {QStringLiteral("burst"), Tr::tr("Burst loss"),
            Tr::tr("Drops packets in bursts. Each packet may start or end a burst (the Gilbert–Elliott model)."),
            onLinks({share(Tr::tr("Burst start probability"), 20'000), share(Tr::tr("Burst end probability"), 200'000), share(Tr::tr("Loss in a burst"), 1'000'000)}),
            [](const Answers& a) {
                auto made = linksOf<fault::Burst>(a);
                made.enterPpm = a[2].number;
                made.leavePpm = a[3].number;
                made.ppm = a[4].number;
                return Fault(std::move(made));
            }};
}

FaultKind duplicate()
{
    return {QStringLiteral("duplicate"), Tr::tr("Packet duplication"), Tr::tr("Duplicates each packet with this probability. A duplicate can be duplicated again."),
            onLinks({share(Tr::tr("Probability"), 100'000)}), [](const Answers& a) {
                auto made = linksOf<fault::Duplicate>(a);
                made.ppm = a[2].number;
                return Fault(std::move(made));
            }};
}

FaultKind reorder()
{
    return {QStringLiteral("reorder"), Tr::tr("Packet reordering"), Tr::tr("Delays some packets until later ones overtake them or the maximum wait is over."),
            onLinks({share(Tr::tr("Probability"), 200'000), count(Tr::tr("Overtaken by"), 1, 1, 1'000), milliseconds(Tr::tr("Maximum wait"), 200)}),
            [](const Answers& a) {
                auto made = linksOf<fault::Reorder>(a);
                made.ppm = a[2].number;
                made.packets = a[3].number;
                made.atMost = time(a[4]);
                return Fault(std::move(made));
            }};
}

FaultKind rate()
{
    return {QStringLiteral("rate"), Tr::tr("Rate limit"), Tr::tr("Queues the packets that exceed the rate, and drops them when the queue is full."),
            onLinks({count(Tr::tr("Packets per second"), 50, 1, 1'000'000), count(Tr::tr("Burst size"), 5, 1, 1'000'000),
                     count(Tr::tr("Queue length"), 16, 0, 1'000'000)}),
            [](const Answers& a) {
                auto made = linksOf<fault::Rate>(a);
                made.perSecond = a[2].number;
                made.burst = a[3].number;
                made.queue = a[4].number;
                return Fault(std::move(made));
            }};
}

FaultKind corrupt()
{
    return {QStringLiteral("corrupt"), Tr::tr("Packet corruption"), Tr::tr("Flips bits in packets. The receiver finds a wrong checksum and drops the packet."),
            onLinks({share(Tr::tr("Probability"), 50'000)}), [](const Answers& a) {
                auto made = linksOf<fault::Corrupt>(a);
                made.ppm = a[2].number;
                return Fault(std::move(made));
            }};
}

// The types in the order of the choices; the first means all.
const std::vector<std::string>& types()
{
    static const std::vector<std::string> all{"", "append_entries", "heartbeat", "append_entries_res", "request_vote",
                                              "request_vote_res", "pre_vote", "pre_vote_res", "install_snapshot",
                                              "install_snapshot_res", "timeout_now", "forward", "forward_res"};
    return all;
}

FaultKind rule()
{
    Field type{Tr::tr("Message"), Kind::Choice};
    for (const std::string& name : types())
        type.choices.append(name.empty() ? Tr::tr("any") : QString::fromStdString(name));
    Field deed{Tr::tr("Action"), Kind::Choice};
    deed.choices = {Tr::tr("drop"), Tr::tr("delay"), Tr::tr("duplicate"), Tr::tr("corrupt"), Tr::tr("reorder"), Tr::tr("hold")};
    return {QStringLiteral("rule"), Tr::tr("Packet rule"),
            Tr::tr("Acts on matching packets, such as the next AppendEntries to S3. The first matching rule applies."),
            onLinks({type, deed, count(Tr::tr("Packets"), 1, 0, 1'000'000, Tr::tr("all")), count(Tr::tr("Every nth packet"), 1, 1, 1'000'000),
                     share(Tr::tr("Probability"), 1'000'000), milliseconds(Tr::tr("Delay or maximum wait"), 200),
                     count(Tr::tr("Duplicates or overtaking packets"), 1, 1, 7)}),
            [](const Answers& a) {
                fault::PacketRule made;
                made.from = a[0].nodes;
                made.to = a[1].nodes;
                made.fromParty = a[0].party;
                made.toParty = a[1].party;
                if (a[2].number > 0 && a[2].number < types().size())
                    made.types = {types()[a[2].number]};
                made.deed = static_cast<PacketDeed>(a[3].number);
                made.count = a[4].number;
                made.nth = a[5].number;
                made.ppm = a[6].number;
                made.delay = time(a[7]);
                made.packets = a[8].number;
                return Fault(std::move(made));
            }};
}

// ------------------------------------------------------------ outages, and faults of nodes

Field nodeField(const QString& label, const char* selector, Kind kind = Kind::End)
{
    Field field{label, kind};
    field.who = raft::NodeId(selector);
    return field;
}

raft::NodeId nodeOf(const Answer& end)
{
    const std::vector<raft::NodeId> named = nodesOf(end);
    return named.empty() ? raft::NodeId("all") : named.front();
}

std::vector<FaultKind> outageKinds()
{
    const std::vector<Field> ends{nodeField(Tr::tr("From"), "leader"), nodeField(Tr::tr("To"), "follower-1")};
    const std::vector<Field> two{nodeField(Tr::tr("First node"), "leader", Kind::Node), nodeField(Tr::tr("Second node"), "follower-1", Kind::Node)};
    const raft::NodeId others("others");
    return {
        {QStringLiteral("cut"), Tr::tr("Cut link, one way"), Tr::tr("Drops every packet in one direction. Repeat it to make the link flap."), ends,
         [](const Answers& a) { return Fault(linksOf<fault::Cut>(a)); }},
        {QStringLiteral("cut-both"), Tr::tr("Cut link, both ways"), Tr::tr("Drops every packet between two nodes."), two,
         [](const Answers& a) { return Fault(fault::Cut{{nodeOf(a[0]), nodeOf(a[1])}, {nodeOf(a[0]), nodeOf(a[1])}}); }},
        {QStringLiteral("isolate"), Tr::tr("Isolated node"), Tr::tr("Cuts a node off from all others."), {nodeField(Tr::tr("Node"), "leader")},
         [others](const Answers& a) { return Fault(fault::Partition{"isolate", {{nodeOf(a[0])}, {others}}}); }},
        {QStringLiteral("partition"), Tr::tr("Partition"), Tr::tr("Puts the chosen nodes on one side and all other nodes on the other."),
         {nodeField(Tr::tr("Node"), "leader"), nodeField(Tr::tr("Together with"), "follower-1")},
         [others](const Answers& a) {
             std::vector<raft::NodeId> side{nodeOf(a[0])};
             if (nodeOf(a[1]) != side.front())
                 side.push_back(nodeOf(a[1]));
             return Fault(fault::Partition{"free", {side, {others}}});
         }},
        {QStringLiteral("hold"), Tr::tr("Held packets"), Tr::tr("Holds every packet, and releases them all when the fault ends."), ends,
         [](const Answers& a) { return Fault(linksOf<fault::Hold>(a)); }},
    };
}

template <class NodeFault>
FaultKind onNode(const QString& title, const QString& meaning, std::vector<Field> fields = {})
{
    fields.insert(fields.begin(), nodeField(Tr::tr("Node"), "leader"));
    return {QString::fromStdString(std::string(NodeFault::what)), title, meaning, std::move(fields), [](const Answers& a) {
                NodeFault made;
                made.node = nodeOf(a[0]);
                if constexpr (requires { made.latency; })
                    made.latency = time(a[1]);
                else if constexpr (std::is_same_v<NodeFault, fault::Drift>)
                    made.ratePpm = a[1].number;
                else if constexpr (std::is_same_v<NodeFault, fault::RollBack>)
                    made.writes = a[1].number;
                else if constexpr (std::is_same_v<NodeFault, fault::CrashAt>)
                    made.point = static_cast<raft::trace::CrashPoint>(a[1].number);
                else if constexpr (std::is_same_v<NodeFault, fault::Skew>)
                    made = {made.node, time(a[1]), a[2].number != 0};
                return Fault(made);
            }};
}

std::vector<FaultKind> nodeFaultKinds()
{
    using raft::trace::CrashPoint;
    Field point{Tr::tr("When"), Kind::Choice};
    for (int k = 0; k <= static_cast<int>(CrashPoint::SnapshotInstalled); ++k)
        point.choices << Narrator::crashPoint(toString(static_cast<CrashPoint>(k)));
    Field direction{Tr::tr("Direction"), Kind::Choice};
    direction.choices = {Tr::tr("ahead", "a clock"), Tr::tr("behind", "a clock")};
    return {
        onNode<fault::Down>(Tr::tr("Killed node"), Tr::tr("Kills a node. It restarts from its disk when the fault ends.")),
        onNode<fault::Pause>(Tr::tr("Paused node"), Tr::tr("Freezes a node, like a long garbage collection. Its packets wait.")),
        onNode<fault::CrashAt>(Tr::tr("Crash point"), Tr::tr("Crashes a node the next time it reaches this point."), {point}),
        onNode<fault::SlowNode>(Tr::tr("Slow node"), Tr::tr("Makes a node slow to handle each message and timer."), {milliseconds(Tr::tr("Time per input"), 20)}),
        onNode<fault::HoldTimer>(Tr::tr("Held election timer"), Tr::tr("Keeps a node's election timer from expiring.")),
        onNode<fault::Drift>(Tr::tr("Clock drift"), Tr::tr("Runs a node's clock too fast or too slow."), {Field{Tr::tr("Clock rate"), Kind::Share, 1'500'000, 500'000, 2'000'000}}),
        onNode<fault::Skew>(Tr::tr("Clock skew"), Tr::tr("Offsets a node's wall clock, which Raft does not use."), {milliseconds(Tr::tr("Offset"), 30'000), direction}),
        onNode<fault::SlowDisk>(Tr::tr("Slow disk"), Tr::tr("Makes every fsync take at least this long."), {milliseconds(Tr::tr("Time per write"), 100)}),
        onNode<fault::StallDisk>(Tr::tr("Stalled disk"), Tr::tr("No write becomes durable until the fault ends.")),
        onNode<fault::FullDisk>(Tr::tr("Full disk"), Tr::tr("The next write fails for lack of space, and the node stops.")),
        onNode<fault::BrokenDisk>(Tr::tr("Broken disk"), Tr::tr("The next write fails with an I/O error, and the node stops.")),
        onNode<fault::LoseWrites>(Tr::tr("Lost writes"), Tr::tr("A crash loses the writes that are not durable yet.")),
        onNode<fault::Wipe>(Tr::tr("Wiped disk"), Tr::tr("Kills a node and erases its disk. It restarts empty when the fault ends.")),
        onNode<fault::TearWrites>(Tr::tr("Torn writes (Lab)"), Tr::tr("A crash keeps only part of the write in progress.")),
        onNode<fault::LyingDisk>(Tr::tr("Lying disk (Lab)"), Tr::tr("Reports writes as durable too early. Raft cannot tolerate this."), {milliseconds(Tr::tr("Too early by"), 1'000)}),
        onNode<fault::RollBack>(Tr::tr("Rolled-back disk (Lab)"), Tr::tr("Kills a node and undoes its last writes. Raft cannot tolerate this."), {count(Tr::tr("Writes"), 1, 1, 1'000'000)}),
        onNode<fault::Rot>(Tr::tr("Corrupt disk (Lab)"), Tr::tr("The node detects the damage when it next starts, and stays down.")),
    };
}

} // namespace

std::vector<FaultKind> linkFaultKinds()
{
    return {rule(), delay(), offset(), loss(), burst(), duplicate(), reorder(), rate(), corrupt()};
}

std::vector<FaultKind> allFaultKinds()
{
    std::vector<FaultKind> all;
    for (const std::vector<FaultKind>& kinds : {outageKinds(), linkFaultKinds(), nodeFaultKinds()})
        all.insert(all.end(), kinds.begin(), kinds.end());
    return all;
}

} // namespace ui::faults
