// SPDX-License-Identifier: MIT
// Which commands another program's cluster can execute.
#include "app/addons/outside/host/program.h"
#include "app/addons/outside/host/tr.h"

namespace raft::outside {

namespace {

QString whyNoRestart(const Options& options)
{
    if (options.kind == Kind::Tap && !options.play)
        return OutsideText::tr("The test controls its nodes. Use --play to control them yourself.");
    if (options.kind == Kind::Exec && !options.hasDisks)
        return OutsideText::tr("A node without a disk would forget its vote and its log. Use --disks if your "
                               "nodes persist them.");
    return {};
}

QString whyNoPause(const Options& options)
{
    if (options.kind != Kind::Tap || (options.play && options.isVirtual))
        return {};
    return OutsideText::tr(
        "A lab's node can only be paused with --play in virtual time. Isolate it instead.");
}

QString whyNot(const Options& options, trace::PacketDeed deed)
{
    if (deed == trace::PacketDeed::Corrupt)
        return OutsideText::tr("Another program's messages cannot be corrupted. Drop them instead.");
    if (deed == trace::PacketDeed::Duplicate && options.kind != Kind::Exec && !options.play)
        return OutsideText::tr("This program's transport cannot duplicate messages.");
    if (deed == trace::PacketDeed::Reorder && options.kind == Kind::Etcd)
        return OutsideText::tr("This program's transport cannot reorder messages.");
    return {};
}

QString whyNot(const Options& options, const trace::Fault& fault)
{
    using namespace trace::fault;
    if (holdsAny<Down>(fault))
        return whyNoRestart(options);
    if (holdsAny<Pause>(fault))
        return whyNoPause(options);
    if (trace::targetOf(fault))
        return OutsideText::tr("Raftarium cannot reach another program's disks, clocks or timers.");
    if (const auto* rule = std::get_if<trace::fault::PacketRule>(&fault))
        return whyNot(options, rule->deed);
    if (holdsAny<Corrupt>(fault))
        return whyNot(options, trace::PacketDeed::Corrupt);
    if (holdsAny<Duplicate>(fault))
        return whyNot(options, trace::PacketDeed::Duplicate);
    return holdsAny<Reorder>(fault) ? whyNot(options, trace::PacketDeed::Reorder) : QString();
}

} // namespace

QString Program::unsupported(const Options& options, const cluster::Command& command)
{
    using namespace cluster::command;
    if (const auto fault = cluster::faultBegunBy(command))
        return whyNot(options, *fault);
    if (holdsAny<StartNode, StartAll>(command))
        return whyNoRestart(options);
    if (holdsAny<ResumeNode>(command))
        return whyNoPause(options);
    if (holdsAny<Heal, HealSame, HealAll, CutLink, HoldLink, Note, GiveUp, SetDataCenters>(command))
        return {};
    if (holdsAny<ReplayPacket>(command))
        return whyNot(options, trace::PacketDeed::Duplicate);
    if (const auto* hand = std::get_if<HandlePacket>(&command)) {
        if (hand->what == HandlePacket::What::Duplicate)
            return whyNot(options, trace::PacketDeed::Duplicate);
        return hand->what == HandlePacket::What::Reorder ? whyNot(options, trace::PacketDeed::Reorder)
                                                         : QString();
    }
    if (cluster::isOfTheClock(command))
        return OutsideText::tr(
            "Another program runs in real time. Only the picture can be paused or slowed down.");
    if (holdsAny<ReadState>(command))
        return options.kind == Kind::Tap ? OutsideText::tr("A lab's Raft has no state machine to read from.")
                                         : QString();
    const auto* append = std::get_if<AppendCommand>(&command);
    if (append != nullptr && (append->entries.size() > 1 || append->prevLogIndex || append->prevLogTerm))
        return OutsideText::tr("Another program accepts one command per request, without conditions.");
    if (holdsAny<AppendCommand, AppendStream>(command))
        return options.kind == Kind::Tap ? whyNoRestart(options) : QString();
    return OutsideText::tr("Only Raftarium's own nodes support this command.");
}

} // namespace raft::outside
