// SPDX-License-Identifier: MIT
#include "ui/inspector/facts.h"

#include "raftcore/analysis/index/linkeffect.h"
#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/violationtext.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/settings.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/file.h"
#include "ui/inspector/faulttally.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace ui::inspector {

using namespace raft;
using namespace raft::trace;

namespace {

struct Tr {
    Q_DECLARE_TR_FUNCTIONS(ui::inspector)
};

QString orNobody(const std::optional<NodeId>& node)
{
    return node ? text::of(*node) : QStringLiteral("–");
}

QString indexAndTerm(Index index, Term term)
{
    return index.isZero() ? QStringLiteral("–") : Tr::tr("%1 · term %2").arg(text::of(index), text::of(term));
}

QString timerText(const std::optional<ArmedTimer>& timer, Time playhead)
{
    return timer ? Tr::tr("in %1").arg(text::duration(std::max(Duration::zero(), timer->deadline - playhead))) : QStringLiteral("–");
}

QString standing(VoteStanding standing)
{
    switch (standing) {
    case VoteStanding::Unknown: return Tr::tr("no reply yet");
    case VoteStanding::GrantedInFlight: return Tr::tr("granted, reply in flight");
    case VoteStanding::Granted: return Tr::tr("granted");
    case VoteStanding::RefusedInFlight: return Tr::tr("denied, reply in flight");
    case VoteStanding::Refused: return Tr::tr("denied");
    }
    return {};
}

QString progressName(ProgressState state)
{
    switch (state) {
    case ProgressState::Probe: return Tr::tr("probing");
    case ProgressState::Replicate: return Tr::tr("replicating");
    case ProgressState::Snapshot: return Tr::tr("snapshot");
    }
    return {};
}

Section persistentOf(const NodeState& node)
{
    return {Tr::tr("ON DISK (SURVIVES A CRASH)"),
            {{Tr::tr("currentTerm"), text::of(node.disk.durable.term)},
             {Tr::tr("votedFor"), orNobody(node.disk.durable.votedFor)},
             {Tr::tr("last entry"), indexAndTerm(node.disk.durable.lastIndex, node.disk.durable.lastTerm)},
             {Tr::tr("pending writes"), text::of(static_cast<std::uint64_t>(node.disk.pending.size()))},
             {Tr::tr("total writes"), text::of(node.disk.writes)},
             {Tr::tr("disk ID"), QString::fromStdString(node.disk.id)}}};
}

Section volatileOf(const NodeState& node, Time playhead, const ClusterState& state)
{
    return {Tr::tr("IN MEMORY"),
            {{Tr::tr("currentTerm"), text::of(node.currentTerm)},
             {Tr::tr("votedFor"), orNobody(node.votedFor)},
             {Tr::tr("commitIndex"), text::of(node.commitIndex)},
             {Tr::tr("lastApplied"), text::of(node.lastApplied)},
             {Tr::tr("last entry"), indexAndTerm(node.log.lastIndex(), node.log.lastTerm())},
             {Tr::tr("leader"), orNobody(node.leader)},
             {Tr::tr("election timer"), state.electionsByHand && node.electionTimer ? Tr::tr("stopped: elections by hand") : timerText(node.electionTimer, playhead)},
             {Tr::tr("heartbeat timer"), scene::isPlayedByMoves(state) && node.heartbeatTimer ? Tr::tr("stopped: only moves count") : timerText(node.heartbeatTimer, playhead)}}};
}

Section votesOf(const NodeState& node)
{
    Section section{node.role == Role::PreCandidate ? Tr::tr("PRE-VOTES") : Tr::tr("VOTES"), {}};
    for (const VoteView& vote : node.votes)
        section.facts.push_back({text::of(vote.voter), standing(vote.standing)});
    return section;
}

Section progressOf(const NodeState& node)
{
    Section section{Tr::tr("FOLLOWER PROGRESS"), {}};
    for (const ProgressView& p : node.progress) {
        section.facts.push_back({text::of(p.peer), Tr::tr("next %1 · match %2 · %3").arg(text::of(p.next), text::of(p.match), progressName(p.state)), true});
        if (p.chunks)
            section.facts.push_back({Tr::tr("snapshot to %1").arg(text::of(p.peer)), Tr::tr("%1 of %2").arg(text::bytes(p.chunks->offset), text::bytes(p.chunks->total))});
    }
    return section;
}

// Who counts for it, and what it knows of snapshots, its lease, a transfer and a change of members.
Section membersOf(const NodeState& node)
{
    Section section{Tr::tr("CONFIGURATION"), {{Narrator::members(node.configuration), {}, true}}};
    section.facts.push_back({Tr::tr("log index"), node.configurationIndex.isZero() ? Tr::tr("none (initial)") : text::of(node.configurationIndex)});
    if (node.up && node.configurationIndex > node.commitIndex)
        section.facts.push_back({Tr::tr("committed"), Tr::tr("not yet")});
    if (node.transfer)
        section.facts.push_back({node.transfer->isUnderWay() ? Tr::tr("transferring leadership to") : Tr::tr("last transfer to"), text::of(node.transfer->to)});
    if (node.role == Role::Leader && node.leaseUntil)
        section.facts.push_back({Tr::tr("lease until"), text::clock(*node.leaseUntil)});
    if (node.change && !node.change->isUnderWay())
        section.facts.push_back({Tr::tr("last membership change"), Narrator::why(node.change->why), true});
    return section;
}

Section snapshotsOf(const NodeState& node)
{
    Section section{Tr::tr("SNAPSHOT"), {}};
    if (node.snapshot) {
        section.facts.push_back({Tr::tr("last included entry"), indexAndTerm(node.snapshot->index, node.snapshot->term)});
        if (node.snapshot->bytes > 0)
            section.facts.push_back({Tr::tr("size"), text::bytes(node.snapshot->bytes)});
        section.facts.push_back({Tr::tr("source"), node.snapshot->from.isEmpty() ? Tr::tr("this node") : text::of(node.snapshot->from)});
        section.facts.push_back({Tr::tr("durable"), node.disk.durable.snapshotIndex >= node.snapshot->index ? Tr::tr("yes") : Tr::tr("not yet")});
        section.facts.push_back({Tr::tr("first log index"), text::of(node.log.firstIndex())});
    }
    if (node.incoming)
        section.facts.push_back({Tr::tr("receiving from %1").arg(text::of(node.incoming->peer)), Tr::tr("%1 of %2").arg(text::bytes(node.incoming->offset), text::bytes(node.incoming->total))});
    return section;
}

Section sessionsOf(const ClusterState& state)
{
    Section section{Tr::tr("CLIENT SESSIONS"), {}};
    for (const SessionView& session : state.sessions)
        section.facts.push_back({Tr::tr("session %1").arg(text::of(session.id)), Tr::tr("%1 · serial %2 · last used at index %3").arg(text::plain(session.client, 40), text::of(session.serial), text::of(session.lastUsed))});
    return section;
}

Section stateMachineOf(const NodeState& node)
{
    constexpr std::size_t most = 200;
    Section section{Tr::tr("STATE MACHINE"), {}};
    if (!node.up || !node.keyValuesKnown) {
        section.facts.push_back({node.up ? Tr::tr("unknown: the recording does not include the snapshot's contents") : Tr::tr("lost when the node stopped; it is rebuilt after a restart"), {}, true});
        return section;
    }
    if (node.keyValues) {
        std::size_t shown = 0;
        for (const auto& [key, value] : *node.keyValues) {
            if (shown++ == most)
                break;
            section.facts.push_back({QString(text::data(key, 24)).mid(1).chopped(1), text::data(value, 40)});
        }
        if (node.keyValues->size() > most)
            section.facts.push_back({Tr::tr("more keys"), text::of(static_cast<std::uint64_t>(node.keyValues->size() - most))});
    }
    if (section.facts.empty())
        section.facts.push_back({Tr::tr("empty: no keys are set"), {}, true});
    return section;
}

// The rules, timers and limits in which a node differs from its cluster.
Section ownSettingsOf(const NodeState& node, const RaftTuning& common)
{
    Section section{Tr::tr("SETTINGS FOR THIS NODE ONLY"), {}};
    for (const auto& [rule, on] : node.ownRules)
        section.facts.push_back({rules::title(rule), on ? Tr::tr("on", "a rule") : Tr::tr("off", "a rule")});
    for (const NamedSetting& setting : differingSettings(node.ownTuning.value_or(common), common))
        section.facts.push_back({setting.label, setting.value});
    return section;
}

Section packetsOf(const NodeState& node)
{
    Section section{Tr::tr("PACKETS"), {}};
    section.facts.push_back({Tr::tr("sent"), text::of(node.out.sent)});
    section.facts.push_back({Tr::tr("received"), text::of(node.in.delivered)});
    for (const auto& [cause, count] : node.out.lost)
        section.facts.push_back({Tr::tr("lost: %1").arg(Narrator::cause(cause)), text::of(count), true});
    return section;
}

Facts factsOfEntry(const EntryRef& ref, const ClusterState& state, bool knowsDisks)
{
    Facts facts;
    const NodeState* node = state.node(ref.node);
    if (!node || !node->log.contains(ref.index)) {
        facts.title = Tr::tr("Entry %1").arg(text::of(ref.index));
        facts.subtitle = Tr::tr("not in the log of %1 at this time").arg(text::of(ref.node));
        return facts;
    }
    const Entry& entry = *node->log.at(ref.index);
    facts.title = Tr::tr("Entry %1").arg(text::of(ref.index));
    facts.subtitle = Tr::tr("term %1, in the log of %2").arg(text::of(entry.term), text::of(ref.node));
    facts.term = entry.term;
    const QString type = entry.type == EntryType::Command ? Tr::tr("command") : entry.type == EntryType::NoOp ? Tr::tr("no-op entry") : entry.type == EntryType::Session ? Tr::tr("session") : Tr::tr("configuration");
    Section what{Tr::tr("CONTENTS"), {{Tr::tr("type"), type}, {Tr::tr("client"), entry.client.empty() ? QStringLiteral("–") : text::plain(entry.client)}}};
    if (entry.serial != 0)
        what.facts.push_back({Tr::tr("serial number"), text::of(entry.serial)});
    if (!entry.data.empty())
        what.facts.push_back({Tr::tr("data"), text::data(entry.data, 400), true});
    facts.sections.push_back(std::move(what));
    Section where{Tr::tr("ON EACH NODE"), {}};
    for (const NodeState& other : state.nodes) {
        const auto term = other.log.termAt(ref.index);
        QString words = knowsDisks ? Tr::tr("missing") : Tr::tr("unknown");
        if (term && *term != entry.term)
            words = Tr::tr("a different entry from term %1").arg(text::of(*term));
        else if (term && !knowsDisks && ref.index > other.commitIndex)
            words = Tr::tr("in its log");
        else if (term)
            words = text::standing(ref.index, other.commitIndex, other.durableIndex);
        else if (ref.index <= other.log.baseIndex())
            words = Tr::tr("committed, in its snapshot");
        where.facts.push_back({text::of(other.id), words});
    }
    facts.sections.push_back(std::move(where));
    return facts;
}

Facts factsOfPacket(const PacketState& packet, const QString& fate)
{
    Facts facts;
    facts.title = packet.msg ? Narrator::packetName(*packet.msg) : Tr::tr("Packet");
    facts.subtitle = Tr::tr("%1 → %2").arg(text::of(packet.from), text::of(packet.to));
    Section way{Tr::tr("DELIVERY"),
                {{Tr::tr("number"), QString::fromStdString(toString(packet.id))},
                 {Tr::tr("sent at"), text::clock(packet.sentAt)},
                 {Tr::tr("arrives at"), packet.due ? text::clock(*packet.due) : QStringLiteral("–")},
                 {Tr::tr("status"), fate, true}}};
    facts.sections.push_back(std::move(way));
    if (packet.msg) {
        facts.term = termOf(*packet.msg);
        facts.sections.push_back({Tr::tr("DESCRIPTION"), {{Narrator::message(*packet.msg), {}, true}}});
        facts.sections.push_back({Tr::tr("FIELDS"), {{QString::fromStdString(toJson(EventBody(PacketSent{packet.id, packet.to, *packet.msg}))), {}, true}}});
    }
    return facts;
}

Facts factsOfPacketRef(const PacketRef& ref, const ClusterState& state)
{
    if (const auto found = state.inFlight.find(ref.packet); found != state.inFlight.end()) {
        const PacketPlace where = found->second.where;
        return factsOfPacket(found->second, where == PacketPlace::Gate    ? Tr::tr("held on the link")
                                            : where == PacketPlace::Inbox ? Tr::tr("queued at the receiver")
                                                                          : Tr::tr("in flight"));
    }
    for (const EndedPacket& ended : state.ended) {
        if (ended.packet.id == ref.packet)
            return factsOfPacket(ended.packet, ended.lost ? Tr::tr("lost: %1").arg(Narrator::cause(*ended.lost)) : Tr::tr("delivered"));
    }
    Facts facts;
    facts.title = Tr::tr("Packet %1").arg(QString::fromStdString(toString(ref.packet)));
    facts.subtitle = Tr::tr("not in flight at this time");
    return facts;
}

Facts factsOfEvent(const EventRef& ref, const TraceStore* store, const raft::index::RunIndex* run)
{
    Facts facts;
    Event event;
    if (!store || !store->read(ref.n, event))
        return facts;
    const Narrator narrator = narratorFor(*store, *run);
    const Story story = narrator.tell(event);
    facts.title = Tr::tr("Event %1").arg(text::of(ref.n));
    facts.subtitle = text::clock(event.t);
    facts.sections.push_back({Tr::tr("DESCRIPTION"), {{story.line(), {}, true}}});
    if (!story.citation.isEmpty())
        facts.sections.back().facts.push_back({Tr::tr("reference"), text::fullCitation(story.citation)});
    if (const auto* violated = std::get_if<Violated>(&event.body))
        facts.sections.push_back(proofOf(*violated, *store));
    facts.sections.push_back({Tr::tr("AS RECORDED"), {{QString::fromStdString(toJsonLine(event)), {}, true}}});
    return facts;
}

Facts factsOfLink(const LinkRef& ref, const ClusterState& state)
{
    Facts facts;
    facts.title = Tr::tr("%1 → %2").arg(text::of(ref.from), text::of(ref.to));
    using raft::index::LinkState;
    const LinkState link = raft::index::LinkFaults(state, state.t).effectOn(ref.from, ref.to).state;
    facts.subtitle = state.isCut(ref.from, ref.to) ? Tr::tr("cut")
                     : link == LinkState::Blocked  ? Tr::tr("drops every packet", "a link")
                     : link == LinkState::Held     ? Tr::tr("held")
                     : link == LinkState::Degraded ? Tr::tr("degraded", "a link")
                                                   : Tr::tr("connected");
    Section section{Tr::tr("IN FLIGHT"), {}};
    for (const auto& [id, packet] : state.inFlight) {
        if (packet.from == ref.from && packet.to == ref.to && packet.msg)
            section.facts.push_back({Narrator::message(*packet.msg), {}, true});
    }
    if (section.facts.empty())
        section.facts.push_back({Tr::tr("no packets"), {}, true});
    facts.sections.push_back(std::move(section));
    return facts;
}

// Empty for a fault whose effects are not counted.
Section effectsOf(const Fault& what, const FaultTally::Counts& counts)
{
    Section section{Tr::tr("EFFECTS"), {}};
    const auto add = [&](bool applies, const QString& name, std::uint64_t n) {
        if (applies)
            section.facts.push_back({name, counts.isComplete ? text::of(n) : Tr::tr("at least %1, still counting").arg(text::of(n))});
    };
    const bool loses = raft::index::dropsPackets(what) || holdsAny<fault::Cut, fault::Partition, fault::Rate, fault::Down, fault::Pause>(what);
    add(holdsAny<fault::Pause>(what), Tr::tr("packets queued"), counts.waited);
    add(loses, Tr::tr("packets lost"), counts.lost);
    add(holdsAny<fault::Hold, fault::Reorder>(what), Tr::tr("packets held"), counts.waited);
    add(holdsAny<fault::Delay, fault::Offset>(what), Tr::tr("packets delayed"), counts.touched);
    add(holdsAny<fault::Duplicate>(what), Tr::tr("packets duplicated"), counts.copied);
    add(holdsAny<fault::SlowDisk>(what), Tr::tr("writes slowed"), counts.touched);
    return section;
}

Facts factsOfFault(const FaultRef& ref, const ClusterState& state, Time playhead, const TraceStore* store, FaultTally* tally, const raft::index::RunIndex* run)
{
    Facts facts;
    facts.title = Tr::tr("Fault %1").arg(ref.fault);
    const auto active = std::find_if(state.faults.begin(), state.faults.end(), [&ref](const ActiveFault& f) { return f.id == ref.fault; });
    std::optional<ActiveFault> fault;
    std::uint64_t last = state.n;
    facts.subtitle = Tr::tr("not active at this time");
    if (active != state.faults.end()) {
        fault = *active;
        facts.subtitle = Tr::tr("active for %1").arg(text::duration(playhead - fault->since));
    } else if (const auto* span = run ? run->timeline().fault(ref.fault, state.n) : nullptr) {
        fault = ActiveFault{span->id, span->fault, span->from, span->began, span->to, span->repeat};
        last = std::min(last, span->healed);
    } else {
        return facts;
    }
    facts.sections.push_back({Tr::tr("DESCRIPTION"),
                              {{Narrator::fault(fault->fault), {}, true},
                               {Tr::tr("since"), text::clock(fault->since)},
                               {Tr::tr("first event"), text::of(fault->event)}}});
    if (fault->until)
        facts.sections.back().facts.push_back({Tr::tr("ends at"), text::clock(*fault->until)});
    if (fault->repeat)
        facts.sections.back().facts.push_back({Tr::tr("repeats every"), text::duration(fault->repeat->every)});
    if (store && tally) {
        const FaultTally::Counts& counts = tally->count(*fault, *store, *run, last);
        if (Section effects = effectsOf(fault->fault, counts); !effects.facts.empty())
            facts.sections.push_back(std::move(effects));
        facts.isUnfinished = !counts.isComplete;
    }
    return facts;
}

Facts headingOf(const NodeState& node, Time playhead)
{
    Facts facts;
    facts.title = text::of(node.id);
    facts.term = node.currentTerm;
    if (!node.up)
        facts.subtitle = node.stopped ? Tr::tr("down: %1").arg(Narrator::why(*node.stopped)) : Tr::tr("down");
    else if (node.paused)
        facts.subtitle = Tr::tr("%1 · paused").arg(Narrator::role(node.role));
    else
        facts.subtitle = Tr::tr("%1 · for %2").arg(Narrator::role(node.role), text::duration(playhead - node.roleSince));
    return facts;
}

// What another program has revealed so far. A zero may only mean that it has said nothing yet.
Facts factsOfForeignNode(const NodeState& node, const Header& header, Time playhead)
{
    const QString unknown = Tr::tr("unknown");
    const auto orUnknown = [&unknown](const auto& value) { return value.isZero() ? unknown : text::of(value); };
    Facts facts = headingOf(node, playhead);
    facts.sections = {{header.sources.empty() ? Tr::tr("AS LAST SEEN") : Tr::tr("FROM THE IMPORTED LOG"),
                       {{Tr::tr("currentTerm"), orUnknown(node.currentTerm)},
                        {Tr::tr("votedFor"), node.votedFor ? text::of(*node.votedFor) : unknown},
                        {Tr::tr("commitIndex"), orUnknown(node.commitIndex)},
                        {Tr::tr("lastApplied"), header.knows(Known::StateMachine) ? text::of(node.lastApplied) : unknown},
                        {Tr::tr("last entry"), node.log.lastIndex().isZero() ? unknown : indexAndTerm(node.log.lastIndex(), node.log.lastTerm())},
                        {Tr::tr("leader"), node.leader ? text::of(*node.leader) : unknown},
                        {Tr::tr("election timer"), unknown},
                        {Tr::tr("durable state"), unknown}}}};
    if (node.up && node.role == Role::Candidate && header.knows(Known::Messages))
        facts.sections.push_back(votesOf(node));
    if (node.up && node.role == Role::Leader && header.knows(Known::Progress))
        facts.sections.push_back(progressOf(node));
    if (header.knows(Known::Messages))
        facts.sections.push_back(packetsOf(node));
    return facts;
}

} // namespace

Section proofOf(const Violated& violated, const TraceStore& store)
{
    const bool isOurs = store.header().knows(Known::Reasons);
    const Narrator narrator({}, [&store] { return &store; });
    Section section{isOurs ? Tr::tr("CAUSES") : Tr::tr("PROOF OF THE VIOLATION"), {}};
    for (const std::uint64_t n : violated.events) {
        Event cause;
        if (!store.read(n, cause))
            continue;
        const Story told = narrator.tell(cause);
        const QString words = Tr::tr("%1  %2 %3", "time, who, what").arg(text::clock(cause.t), told.subject, told.sentence);
        section.facts.push_back({isOurs ? words : proofText(store.header(), cause), {}, true, n, cause.source});
    }
    return section;
}

QString Facts::toText() const
{
    QStringList lines{title, subtitle};
    for (const Section& section : sections) {
        lines << section.heading;
        for (const Fact& fact : section.facts)
            lines << (fact.code != Fact::Code::No ? (fact.code == Fact::Code::Ran ? QStringLiteral("▶ ") : QStringLiteral("  ")) + fact.label
                      : fact.value.isEmpty() ? fact.label : fact.label + QStringLiteral(": ") + fact.value);
    }
    return lines.join(QLatin1Char('\n'));
}

Facts factsOfNode(const NodeState& node, const ClusterState& state, Time playhead)
{
    Facts facts = headingOf(node, playhead);
    if (Section own = ownSettingsOf(node, state.tuning); !own.facts.empty())
        facts.sections.push_back(std::move(own));
    if (node.up)
        facts.sections.push_back(volatileOf(node, playhead, state));
    facts.sections.push_back(persistentOf(node));
    if (node.up && (node.role == Role::Candidate || node.role == Role::PreCandidate))
        facts.sections.push_back(votesOf(node));
    if (node.up && node.role == Role::Leader)
        facts.sections.push_back(progressOf(node));
    facts.sections.push_back(membersOf(node));
    if (node.snapshot || node.incoming)
        facts.sections.push_back(snapshotsOf(node));
    facts.sections.push_back(stateMachineOf(node));
    if (!state.sessions.empty())
        facts.sections.push_back(sessionsOf(state));
    facts.sections.push_back(packetsOf(node));
    return facts;
}

Facts factsOf(const Subject& subject, const ClusterState& state, Time playhead, const TraceStore* store, FaultTally* tally, const raft::index::RunIndex* run)
{
    std::optional<raft::index::RunIndex> own;
    if (store && !run && (std::holds_alternative<EventRef>(subject) || std::holds_alternative<FaultRef>(subject)))
        run = &own.emplace(indexOf(*store));
    const bool knowsDisks = !store || store->header().knows(Known::Disks);
    const auto ofNode = [&](const NodeId& id) {
        const NodeState* node = state.node(id);
        if (node && store && !knowsDisks)
            return factsOfForeignNode(*node, store->header(), playhead);
        return node ? factsOfNode(*node, state, playhead) : Facts{};
    };
    return std::visit(Overloaded{
                          [](const std::monostate&) { return Facts{}; },
                          [&](const NodeRef& r) { return ofNode(r.node); },
                          [&](const EntryRef& r) { return factsOfEntry(r, state, knowsDisks); },
                          [&](const PacketRef& r) { return factsOfPacketRef(r, state); },
                          [&](const LinkRef& r) { return factsOfLink(r, state); },
                          [&](const EventRef& r) { return factsOfEvent(r, store, run); },
                          [&](const FaultRef& r) { return factsOfFault(r, state, playhead, store, tally, run); },
                      },
                      subject);
}

} // namespace ui::inspector
