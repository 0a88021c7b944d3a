// SPDX-License-Identifier: MIT
#include "ui/session/sessionfocus.h"

#include "raftcore/analysis/narration/steps.h"
#include "ui/session/session.h"

namespace ui {

namespace {

using scene::Focus;

std::optional<Focus> focusOnEventOf(const Session& session, std::uint64_t n, Focus::Source source)
{
    raft::trace::Event event;
    return session.trace()->read(n, event) ? scene::focusOnEvent(event, session.state(), source)
                                           : std::nullopt;
}

std::optional<Focus> focusOnSubject(const Subject& subject, const Session& session)
{
    constexpr Focus::Source user = Focus::Source::User;
    if (const auto* node = std::get_if<NodeRef>(&subject))
        return Focus{user, {node->node}};
    if (const auto* entry = std::get_if<EntryRef>(&subject))
        return Focus{.source = user, .nodes = {entry->node}, .index = entry->index};
    if (const auto* link = std::get_if<LinkRef>(&subject))
        return Focus{user, {}, link->from, link->to};
    if (const auto* packet = std::get_if<PacketRef>(&subject))
        return scene::focusOnPacket(packet->packet, session.state(), user);
    if (const auto* event = std::get_if<EventRef>(&subject))
        return focusOnEventOf(session, event->n, user);
    return std::nullopt;
}

} // namespace

std::optional<Focus> focusIn(const Session& session)
{
    if (!session.isOpen())
        return std::nullopt;
    for (const Subject* subject : {&session.hovered(), &session.selected()}) {
        if (auto focus = focusOnSubject(*subject, session))
            return focus;
    }
    const std::optional<StepSpan> step = session.toldStep();
    return step ? focusOnEventOf(session, step->first, Focus::Source::Sentence) : std::nullopt;
}

double rateOfScene(const Session& session)
{
    return session.isStepping() || session.isHeldAtStop() ? 0 : session.shownRate();
}

} // namespace ui
