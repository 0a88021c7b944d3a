// SPDX-License-Identifier: MIT
#include "app/window/runs/packethand.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "raftcore/cluster/packets/packetorder.h"
#include "ui/actions/actionregistry.h"
#include "ui/packets/packetspanel.h"
#include "ui/session/session.h"

namespace app {

namespace command = raft::cluster::command;
using raft::cluster::Breakpoint;
using raft::cluster::Command;
using raft::trace::PacketState;

namespace {

// What can be done now is allowed; the words say why nothing can.
Forbidden unlessSome(std::function<std::vector<Command>()> commands, Forbidden before)
{
    return [commands = std::move(commands), before = std::move(before)]() -> std::optional<QString> {
        if (auto no = before())
            return no;
        return commands().empty() ? std::optional(Tr::tr("Nothing changed: the packet is held, or it already arrives in that order.")) : std::nullopt;
    };
}

} // namespace

PacketHand::PacketHand(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions, QWidget* window)
    : QObject(window), m_session(session), m_book(session), m_panel(new ui::PacketsPanel(session, themes, m_book, window))
{
    declarePacketActions(actions);
    declareBreakpointActions(actions);
    connect(&m_book, &ui::BreakpointBook::stopped, this, &PacketHand::onStopped);
    connect(&m_book, &ui::BreakpointBook::changed, &actions, &ui::ActionRegistry::refresh);
}

const PacketState* PacketHand::packet() const
{
    for (const ui::Subject* subject : {&m_session.selected(), &m_session.hovered()}) {
        const auto* ref = std::get_if<ui::PacketRef>(subject);
        const auto& flights = m_session.state().inFlight;
        if (const auto found = ref ? flights.find(ref->packet) : flights.end(); found != flights.end())
            return &found->second;
    }
    return nullptr;
}

std::optional<QString> PacketHand::noPacket(What what) const
{
    if (auto no = needsSupport(m_session, command::HandlePacket{0, 0, what})())
        return no;
    const PacketState* found = packet();
    if (!found)
        return Tr::tr("Select or point at a packet in flight first.");
    return found->where == raft::PacketPlace::Inbox ? std::optional(Tr::tr("Already delivered: the packet is waiting in the inbox of a paused node.")) : std::nullopt;
}

void PacketHand::give(What what)
{
    if (const PacketState* found = packet()) {
        const raft::PacketId id = found->id;
        m_session.select(ui::PacketRef{id});
        m_session.submit(command::HandlePacket{id.number, id.copies, what});
    }
}

void PacketHand::declarePacketActions(ui::ActionRegistry& actions)
{
    const ActionMenu menu(actions, "faults/packets", QT_TRANSLATE_NOOP("app::actions", "Packets"));
    const auto no = [this](What what) { return [this, what] { return noPacket(what); }; };
    menu.action("packets.deliver", "send")
        .words(QT_TRANSLATE_NOOP("app::actions", "Deliver this packet now"), QT_TRANSLATE_NOOP("app::actions", "Delivers the packet at once, even if it is delayed or held."))
        .keys({QKeySequence(Qt::Key_J)})
        .unless(no(What::DeliverNow))
        .does([this] { give(What::DeliverNow); });
    menu.action("packets.drop", "x")
        .words(QT_TRANSLATE_NOOP("app::actions", "Drop this packet"), QT_TRANSLATE_NOOP("app::actions", "The packet never arrives."))
        .keys({QKeySequence(Qt::Key_Delete)})
        .unless(no(What::Drop))
        .harmful()
        .does([this] { give(What::Drop); });
    menu.action("packets.duplicate", "copy")
        .words(QT_TRANSLATE_NOOP("app::actions", "Duplicate this packet"), QT_TRANSLATE_NOOP("app::actions", "Sends a second copy of the packet."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_J)})
        .unless(no(What::Duplicate))
        .does([this] { give(What::Duplicate); });
    const auto isHeld = [this] { return packet() && ui::isHeld(*packet()); };
    menu.action("packets.hold", "hand-stop")
        .words(QT_TRANSLATE_NOOP("app::actions", "Hold or release this packet"), QT_TRANSLATE_NOOP("app::actions", "Holds the packet that you selected or are pointing at, or releases it."))
        .keys({QKeySequence(Qt::Key_G)})
        .unless(no(What::Hold))
        .does([this, isHeld] { give(isHeld() ? What::Release : What::Hold); });
    menu.action("packets.overtake", "arrows-left-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Swap with the next packet"), QT_TRANSLATE_NOOP("app::actions", "The packet waits until another packet on its link has arrived."))
        .unless(no(What::Reorder))
        .does([this] { give(What::Reorder); });
    const auto first = [this] { return packet() ? raft::cluster::toArriveFirst(m_session.state(), packet()->id) : std::vector<Command>(); };
    const auto last = [this] { return packet() ? raft::cluster::toArriveLast(m_session.state(), packet()->id) : std::vector<Command>(); };
    menu.action("packets.first", "chevron-up")
        .words(QT_TRANSLATE_NOOP("app::actions", "Deliver first on its link"),
               QT_TRANSLATE_NOOP("app::actions", "The other packets on the link wait for this one."))
        .unless(unlessSome(first, no(What::Reorder)))
        .does([this, first] { m_session.submitAll(first()); });
    menu.action("packets.last", "chevron-down")
        .words(QT_TRANSLATE_NOOP("app::actions", "Deliver last on its link"), QT_TRANSLATE_NOOP("app::actions", "Delivers the packet after all others now on its link."))
        .unless(unlessSome(last, no(What::Reorder)))
        .does([this, last] { m_session.submitAll(last()); });
    menu.action("packets.read", "eye")
        .words(QT_TRANSLATE_NOOP("app::actions", "Inspect this packet"), QT_TRANSLATE_NOOP("app::actions", "Shows the fields and bytes of the selected packet."))
        .does([this] {
            if (const PacketState* found = packet())
                m_session.select(ui::PacketRef{found->id});
            Q_EMIT wanted();
            m_panel->focusPackets();
        });
    menu.action("packets.manual", "player-pause")
        .words(QT_TRANSLATE_NOOP("app::actions", "Manual delivery"), QT_TRANSLATE_NOOP("app::actions", "Holds every packet until you deliver it."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_M)})
        .unless(needsSupport(m_session, ui::manualMode(true)))
        .checkedIf([this] { return ui::isManual(m_session.state()); })
        .does([this] {
            const bool on = !ui::isManual(m_session.state());
            m_session.submit(ui::manualMode(on));
            if (on)
                Q_EMIT wanted();
        });
}

void PacketHand::declareBreakpointActions(ui::ActionRegistry& actions)
{
    const ActionMenu menu(actions, "run/breakpoints", QT_TRANSLATE_NOOP("app::actions", "Breakpoints"));
    const Forbidden cannotStop = [this] { return m_book.unsupported().isEmpty() ? needsCluster(m_session)() : m_book.unsupported(); };
    menu.action("breakpoints.add", "player-stop")
        .words(QT_TRANSLATE_NOOP("app::actions", "Add a breakpoint"), QT_TRANSLATE_NOOP("app::actions", "Pauses the cluster at an event, such as a message arriving or a leader stepping down."))
        .keys({QKeySequence(Qt::Key_F9)})
        .unless(cannotStop)
        .does([this] {
            Q_EMIT wanted();
            m_panel->focusEditor();
        });
    menu.action("breakpoints.like", "target")
        .words(QT_TRANSLATE_NOOP("app::actions", "Break on similar packets"), QT_TRANSLATE_NOOP("app::actions", "Pauses before this receiver gets the same type of message from this sender."))
        .unless([this, cannotStop]() -> std::optional<QString> {
            if (auto no = cannotStop())
                return no;
            return packet() && packet()->msg ? std::nullopt : std::optional(Tr::tr("Select or point at a packet in flight first."));
        })
        .does([this] { stopBeforeNextLikeIt(); });
    menu.action("breakpoints.clear", "trash")
        .words(QT_TRANSLATE_NOOP("app::actions", "Remove all breakpoints"))
        .unless([this]() -> std::optional<QString> {
            return m_book.all().empty() ? std::optional(Tr::tr("There are no breakpoints.")) : std::nullopt;
        })
        .does([this] { m_book.clear(); });
}

void PacketHand::stopBeforeNextLikeIt()
{
    const PacketState* found = packet();
    if (!found || !found->msg)
        return;
    Breakpoint like;
    like.from = found->from;
    like.node = found->to;
    like.kind = raft::kindOf(*found->msg);
    m_book.add(like);
    Q_EMIT said(tr("Breakpoint added: %1").arg(ui::BreakpointBook::words(like)));
}

void PacketHand::onStopped(const raft::cluster::BreakpointHit& hit)
{
    Q_EMIT said(tr("Paused at a breakpoint: %1").arg(ui::BreakpointBook::words(hit)));
    if (m_session.isFollowing()) {
        if (hit.event == 0 && hit.packet)
            m_session.select(ui::PacketRef{hit.packet->id});
        else
            m_session.select(ui::EventRef{hit.event});
    }
    Q_EMIT stopped();
}

} // namespace app
