// SPDX-License-Identifier: MIT
#include "ui/session/sessionfocus.h"

#include "raftcore/analysis/narration/steps.h"
#include "raftcore/analysis/why/subjectfocus.h"
#include "ui/session/session.h"

namespace ui {

namespace {

using scene::Focus;

std::optional<Focus> focusOnEventOf(const Session& session, std::uint64_t n, Focus::Source source)
{
    raft::trace::Event event;
    return session.trace()->read(n, event) ? scene::focusOnEvent(event, session.shownState(), source)
                                           : std::nullopt;
}

} // namespace

std::optional<Focus> focusIn(const Session& session)
{
    if (!session.isOpen())
        return std::nullopt;
    for (const Subject* subject : {&session.hovered(), &session.selected()}) {
        const auto* event = std::get_if<EventRef>(subject);
        if (auto focus = event != nullptr ? focusOnEventOf(session, event->n, Focus::Source::User)
                                          : scene::focusOnSubject(*subject, session.shownState()))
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
