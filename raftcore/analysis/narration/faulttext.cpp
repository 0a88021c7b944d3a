// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/narrator.h"

#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/store.h"

#include <ranges>

namespace ui {

using namespace raft;

namespace {

// "S1, S2": without "and", for the narrow places where faults are listed.
Text listed(const std::vector<NodeId>& nodes)
{
    const auto names = nodes | std::views::transform(nameOrRole) | std::ranges::to<TextList>();
    return Text::join(names, ", ");
}

bool isBothWays(const std::vector<NodeId>& from, const std::vector<NodeId>& to)
{
    return from.size() == 2 && from == to;
}

Text links(const std::vector<NodeId>& from, const std::vector<NodeId>& to)
{
    if (from.empty() && to.empty())
        return Narrator::tr("on all links");
    if (from.empty())
        return Narrator::tr("on the links to %1").arg(text::nodes(to));
    if (to.empty())
        return Narrator::tr("on the links from %1").arg(text::nodes(from));
    if (isBothWays(from, to))
        return Narrator::tr("between %1 and %2", "on the links …").arg(nameOrRole(from[0]), nameOrRole(from[1]));
    return Narrator::tr("on %1 → %2", "links from … to …").arg(listed(from), listed(to));
}

// Who is alone in a partition, when it is that kind.
std::optional<NodeId> loneNode(const trace::fault::Partition& partition)
{
    if (partition.groups.size() == 2) {
        for (const std::vector<NodeId>& group : partition.groups) {
            if (group.size() == 1 && group.front() != NodeId("others"))
                return group.front();
        }
    }
    return std::nullopt;
}

Text groups(const trace::fault::Partition& partition)
{
    const auto names = partition.groups | std::views::transform(listed) | std::ranges::to<TextList>();
    return Text::join(names, " | ");
}

Text party(trace::Party party, const std::vector<NodeId>& listed)
{
    switch (party) {
    case trace::Party::Listed: return text::nodes(listed);
    case trace::Party::Leader: return Narrator::tr("the leader");
    case trace::Party::Followers: return Narrator::tr("the followers");
    case trace::Party::Minority: return Narrator::tr("the minority");
    case trace::Party::Majority: return Narrator::tr("the majority");
    }
    return {};
}

// "append_entries_res" becomes "AppendEntries replies".
Text packetType(std::string_view type)
{
    if (type == "heartbeat")
        return Narrator::tr("heartbeats");
    const bool isReply = type.ends_with("_res");
    std::string name;
    for (bool isFirst = true; const char letter : type.substr(0, type.size() - (isReply ? 4 : 0))) {
        if (letter != '_')
            name += isFirst && letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
        isFirst = letter == '_';
    }
    return (isReply ? Narrator::tr("%1 replies", "a message type") : Narrator::tr("%1 messages", "a message type")).arg(name);
}

// "a packet rule that drops AppendEntries messages from the leader to S3 (only the next 2)"
Text packetRule(const trace::fault::PacketRule& rule)
{
    const auto types = rule.types | std::views::transform(packetType) | std::ranges::to<TextList>();
    Text which = types.empty() ? Narrator::tr("packets") : Text::list(types);
    if (rule.fromParty != trace::Party::Listed || !rule.from.empty())
        which = Narrator::tr("%1 from %2", "packets, nodes").arg(which, party(rule.fromParty, rule.from));
    if (rule.toParty != trace::Party::Listed || !rule.to.empty())
        which = Narrator::tr("%1 to %2", "packets, nodes").arg(which, party(rule.toParty, rule.to));
    if (rule.count > 0)
        which = rule.count == 1 ? Narrator::tr("%1 (only the next one)").arg(which) : Narrator::tr("%1 (only the next %2)").arg(which, rule.count);
    if (rule.nth > 1)
        which = Narrator::tr("%1 (one in %2)").arg(which, rule.nth);
    if (rule.ppm < 1'000'000)
        which = Narrator::tr("%1 (%2% of them)").arg(which, text::percent(rule.ppm));
    switch (rule.deed) {
    case trace::PacketDeed::Drop: return Narrator::tr("a packet rule that drops %1").arg(which);
    case trace::PacketDeed::Delay: return Narrator::tr("a packet rule that delays %1 by %2").arg(which, text::duration(rule.delay));
    case trace::PacketDeed::Duplicate: return Narrator::tr("a packet rule that duplicates %1").arg(which);
    case trace::PacketDeed::Corrupt: return Narrator::tr("a packet rule that corrupts %1").arg(which);
    case trace::PacketDeed::Reorder: return Narrator::tr("a packet rule that reorders %1").arg(which);
    case trace::PacketDeed::Hold: return Narrator::tr("a packet rule that holds %1").arg(which);
    }
    return {};
}

} // namespace

Text nameOrRole(const NodeId& node)
{
    if (node.view() == "all")
        return Narrator::tr("every node");
    const std::optional<trace::Party> role = trace::partyFromString(node.view());
    return role && *role != trace::Party::Listed ? party(*role, {}) : text::of(node);
}

Text repeatText(const trace::Repeat& repeat)
{
    const Text lasts = text::duration(repeat.lasts), every = text::duration(repeat.every);
    if (repeat.every == Duration::zero() || repeat.times == 1)
        return repeat.lasts == Duration::zero() ? Narrator::tr("once") : Narrator::tr("for %1", "how long a fault lasts").arg(lasts);
    const Text rhythm = repeat.lasts == Duration::zero() ? Narrator::tr("every %1", "how often a fault repeats").arg(every)
                                                            : Narrator::tr("for %1 every %2", "how a fault repeats").arg(lasts, every);
    return repeat.times == 0 ? rhythm : Narrator::tr("%1, %2 times", "every 1 s, 3 times").arg(rhythm, text::of(repeat.times));
}

Text Narrator::crashPoint(std::string_view point)
{
    using P = trace::CrashPoint;
    switch (trace::crashPointFromString(point).value_or(P::BeforeVoteDurable)) {
    case P::BeforeVoteDurable: return tr("before its term or vote is durable");
    case P::AfterVoteDurable: return tr("after its term or vote is durable, before it replies");
    case P::BeforeAppendDurable: return tr("before its entries are durable");
    case P::MidAppend: return tr("when only some of its entries are durable");
    case P::AfterAppendDurable: return tr("after its entries are durable, before it replies");
    case P::BeforeSnapshotDurable: return tr("before its snapshot is durable");
    case P::AfterSnapshotDurable: return tr("after its snapshot is durable");
    case P::SnapshotInstalled: return tr("after it installs a snapshot");
    }
    return {};
}

Text Narrator::fault(const trace::Fault& fault)
{
    namespace f = trace::fault;
    return visitSealed(
        Overloaded{
            [](const f::Cut& x) {
                if (isBothWays(x.from, x.to))
                    return tr("%1 ↔ %2 cut", "a link in both directions").arg(nameOrRole(x.from[0]), nameOrRole(x.from[1]));
                return x.from.empty() || x.to.empty() ? tr("all packets dropped %1").arg(links(x.from, x.to)) : tr("%1 → %2 cut", "links from … to …").arg(listed(x.from), listed(x.to));
            },
            [](const f::Hold& x) { return tr("packets held %1").arg(links(x.from, x.to)); },
            [](const f::Partition& x) {
                const auto lone = loneNode(x);
                return lone ? tr("%1 cut off from the rest").arg(nameOrRole(*lone)) : tr("partition: %1").arg(groups(x));
            },
            [](const f::Loss& x) { return tr("%1% packet loss %2").arg(text::percent(x.ppm), links(x.from, x.to)); },
            [](const f::Delay& x) {
                if (x.jitter == Duration::zero())
                    return tr("%1 delay %2").arg(text::duration(x.delay), links(x.from, x.to));
                if (x.shape == trace::DelayShape::Exponential)
                    return tr("%1 delay plus an average of %2 jitter %3")
                        .arg(text::duration(x.delay), text::duration(x.jitter), links(x.from, x.to));
                return tr("%1 ± %2 delay %3").arg(text::duration(x.delay), text::duration(x.jitter), links(x.from, x.to));
            },
            [](const f::Duplicate& x) {
                return tr("%1% of packets duplicated %2").arg(text::percent(x.ppm), links(x.from, x.to));
            },
            [](const f::Down& x) { return tr("%1 is down").arg(nameOrRole(x.node)); },
            [](const f::Pause& x) { return tr("%1 is paused").arg(nameOrRole(x.node)); },
            [](const f::SlowDisk& x) {
                return tr("the disk of %1 takes %2 per write").arg(nameOrRole(x.node), text::duration(x.latency));
            },
            [](const f::Burst& x) {
                const double packets = x.leavePpm == 0 ? 0.0 : 1e6 / static_cast<double>(x.leavePpm);
                return x.leavePpm == 0 ? tr("packets lost in bursts %1").arg(links(x.from, x.to))
                                       : tr("packets lost in bursts of about %1 %2")
                                             .arg(Text::decimal(packets, packets < 10 ? 1 : 0, Text::Digits::Grouped), links(x.from, x.to));
            },
            [](const f::Offset& x) { return tr("%1 extra delay %2").arg(text::duration(x.delay), links(x.from, x.to)); },
            [](const f::Reorder& x) { return tr("%1% of packets reordered %2").arg(text::percent(x.ppm), links(x.from, x.to)); },
            [](const f::Rate& x) { return tr("a limit of %1 packets per second %2").arg(x.perSecond, links(x.from, x.to)); },
            [](const f::Corrupt& x) { return tr("%1% of packets corrupted %2").arg(text::percent(x.ppm), links(x.from, x.to)); },
            [](const f::PacketRule& x) { return packetRule(x); },
            [](const f::CrashAt& x) { return tr("%1 will crash %2").arg(nameOrRole(x.node), crashPoint(toString(x.point))); },
            [](const f::SlowNode& x) {
                return tr("%1 takes %2 to handle each input").arg(nameOrRole(x.node), text::duration(x.latency));
            },
            [](const f::Drift& x) { return tr("the clock of %1 runs at %2% speed").arg(nameOrRole(x.node), text::percent(x.ratePpm)); },
            [](const f::Skew& x) {
                return x.behind ? tr("the clock of %1 is %2 behind").arg(nameOrRole(x.node), text::duration(x.offset))
                                : tr("the clock of %1 is %2 ahead").arg(nameOrRole(x.node), text::duration(x.offset));
            },
            [](const f::HoldTimer& x) { return tr("the election timer of %1 is held").arg(nameOrRole(x.node)); },
            [](const f::StallDisk& x) { return tr("the disk of %1 is stalled").arg(nameOrRole(x.node)); },
            [](const f::LoseWrites& x) { return tr("%1 loses non-durable writes in a crash").arg(nameOrRole(x.node)); },
            [](const f::TearWrites& x) { return tr("%1 keeps only part of a write in a crash").arg(nameOrRole(x.node)); },
            [](const f::FullDisk& x) { return tr("the disk of %1 is full").arg(nameOrRole(x.node)); },
            [](const f::BrokenDisk& x) { return tr("the disk of %1 has I/O errors").arg(nameOrRole(x.node)); },
            [](const f::LyingDisk& x) { return tr("the disk of %1 reports writes as durable %2 too early").arg(nameOrRole(x.node), text::duration(x.latency)); },
            [](const f::Wipe& x) { return tr("the disk of %1 was wiped").arg(nameOrRole(x.node)); },
            [](const f::RollBack& x) { return tr("the disk of %1 was rolled back by %n write(s)", nullptr, int(x.writes)).arg(nameOrRole(x.node)); },
            [](const f::Rot& x) { return tr("the disk of %1 is corrupt").arg(nameOrRole(x.node)); },
        },
        fault);
}

// In the words of somebody who is told what they did: "you cut S5 off from the rest".
Text Narrator::deed(const trace::Fault& fault)
{
    namespace f = trace::fault;
    return visitSealed(
        Overloaded{
            [](const f::Cut& x) {
                if (isBothWays(x.from, x.to))
                    return tr("cut the link between %1 and %2", "you …").arg(nameOrRole(x.from[0]), nameOrRole(x.from[1]));
                return x.from.empty() || x.to.empty() ? tr("drop all packets %1", "you …").arg(links(x.from, x.to))
                                                      : tr("cut %1 → %2", "you …; links from … to …").arg(listed(x.from), listed(x.to));
            },
            [](const f::Hold& x) { return tr("hold all packets %1", "you …").arg(links(x.from, x.to)); },
            [](const f::Partition& x) {
                const auto lone = loneNode(x);
                return lone ? tr("cut %1 off from the rest", "you …").arg(nameOrRole(*lone))
                            : tr("partition the cluster: %1", "you …").arg(groups(x));
            },
            [](const f::Loss& x) { return tr("drop %1% of packets %2", "you …").arg(text::percent(x.ppm), links(x.from, x.to)); },
            [](const f::Delay& x) {
                if (x.jitter == Duration::zero())
                    return tr("set the delay to %1 %2", "you …").arg(text::duration(x.delay), links(x.from, x.to));
                if (x.shape == trace::DelayShape::Exponential)
                    return tr("set the delay to %1 plus an average of %2 jitter %3", "you …").arg(text::duration(x.delay), text::duration(x.jitter), links(x.from, x.to));
                return tr("set the delay to %1 ± %2 %3", "you …").arg(text::duration(x.delay), text::duration(x.jitter), links(x.from, x.to));
            },
            [](const f::Duplicate& x) { return tr("duplicate %1% of packets %2", "you …").arg(text::percent(x.ppm), links(x.from, x.to)); },
            [](const f::Down& x) { return tr("kill %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::Pause& x) { return tr("pause %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::SlowDisk& x) {
                return tr("slow the disk of %1 to %2 per write", "you …").arg(nameOrRole(x.node), text::duration(x.latency));
            },
            [](const f::Burst& x) { return tr("drop packets in bursts %1", "you …").arg(links(x.from, x.to)); },
            [](const f::Offset& x) { return tr("add a delay of %1 %2", "you …").arg(text::duration(x.delay), links(x.from, x.to)); },
            [](const f::Reorder& x) { return tr("reorder %1% of packets %2", "you …").arg(text::percent(x.ppm), links(x.from, x.to)); },
            [](const f::Rate& x) { return tr("set a limit of %1 packets per second %2", "you …").arg(x.perSecond, links(x.from, x.to)); },
            [](const f::Corrupt& x) { return tr("corrupt %1% of packets %2", "you …").arg(text::percent(x.ppm), links(x.from, x.to)); },
            [](const f::PacketRule& x) { return tr("add %1", "you …; a packet rule that …").arg(packetRule(x)); },
            [](const f::CrashAt& x) {
                return tr("set %1 to crash %2", "you …").arg(nameOrRole(x.node), Narrator::crashPoint(toString(x.point)));
            },
            [](const f::SlowNode& x) {
                return tr("slow %1 to %2 per input", "you …").arg(nameOrRole(x.node), text::duration(x.latency));
            },
            [](const f::Drift& x) { return tr("run the clock of %1 at %2% speed", "you …").arg(nameOrRole(x.node), text::percent(x.ratePpm)); },
            [](const f::Skew& x) {
                return x.behind ? tr("set the clock of %1 back by %2", "you …").arg(nameOrRole(x.node), text::duration(x.offset))
                                : tr("set the clock of %1 ahead by %2", "you …").arg(nameOrRole(x.node), text::duration(x.offset));
            },
            [](const f::HoldTimer& x) { return tr("hold the election timer of %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::StallDisk& x) { return tr("stall the disk of %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::LoseWrites& x) { return tr("make %1 lose non-durable writes in a crash", "you …").arg(nameOrRole(x.node)); },
            [](const f::TearWrites& x) { return tr("make %1 keep only part of a write in a crash", "you …").arg(nameOrRole(x.node)); },
            [](const f::FullDisk& x) { return tr("fill the disk of %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::BrokenDisk& x) { return tr("break the disk of %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::LyingDisk& x) { return tr("make the disk of %1 lie about fsync", "you …").arg(nameOrRole(x.node)); },
            [](const f::Wipe& x) { return tr("wipe the disk of %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::RollBack& x) {
                return tr("roll the disk of %1 back by %n write(s)", "you …", int(x.writes)).arg(nameOrRole(x.node));
            },
            [](const f::Rot& x) { return tr("corrupt the disk of %1", "you …").arg(nameOrRole(x.node)); },
        },
        fault);
}

// In the same words, when it is over.
Text Narrator::mending(const trace::Fault& fault)
{
    namespace f = trace::fault;
    return visitSealed(
        Overloaded{
            [](const f::Cut& x) {
                if (isBothWays(x.from, x.to))
                    return tr("restore the link between %1 and %2", "you …").arg(nameOrRole(x.from[0]), nameOrRole(x.from[1]));
                return x.from.empty() || x.to.empty() ? tr("restore traffic %1", "you …").arg(links(x.from, x.to))
                                                      : tr("restore %1 → %2", "you …; links from … to …").arg(listed(x.from), listed(x.to));
            },
            [](const f::Hold& x) { return tr("release the packets held %1", "you …; on links").arg(links(x.from, x.to)); },
            [](const f::Partition& x) {
                const auto lone = loneNode(x);
                return lone ? tr("reconnect %1", "you …").arg(nameOrRole(*lone)) : tr("heal the partition %1", "you …").arg(groups(x));
            },
            [](const f::Down& x) { return tr("restart %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::Pause& x) { return tr("resume %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::Wipe& x) { return tr("have wiped the disk of %1", "you …").arg(nameOrRole(x.node)); },
            [](const f::RollBack& x) { return tr("have rolled the disk of %1 back", "you …").arg(nameOrRole(x.node)); },
            [&fault](const auto&) { return tr("heal a fault (%1)", "you …; a fault as it was").arg(Narrator::fault(fault)); },
        },
        fault);
}

// Back from the healing in stretches: most faults are short.
FaultLookup faultsOf(const trace::TraceStore& run)
{
    return [&run](trace::FaultId id, std::uint64_t healed) {
        constexpr std::uint64_t stretch = 4'096;
        std::optional<trace::FaultBegan> found;
        for (std::uint64_t end = healed; end > 1 && !found; end = end > stretch ? end - stretch : 1) {
            run.forEach(end > stretch ? end - stretch : 1, end - 1, [&](const trace::Event& event) {
                if (const auto* began = std::get_if<trace::FaultBegan>(&event.body); began && (began->id == id || (began->repeat && began->repeat->id == id)))
                    found = *began;
                return true;
            });
        }
        return found;
    };
}

} // namespace ui
