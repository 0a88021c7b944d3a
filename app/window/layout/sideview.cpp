// SPDX-License-Identifier: MIT
#include "app/window/layout/sideview.h"

#include "app/window/layout/panels.h"
#include "raftcore/analysis/narration/votemarks.h"
#include "ui/session/session.h"

namespace app {

SideView::SideView(const WindowContext& context)
    : m_context(context)
    , m_logs(context.panels.dock("logs"))
    , m_votes(context.panels.dock("votes"))
{
    connect(&context.session, &ui::Session::refreshed, this, &SideView::follow);
    connect(&context.session, &ui::Session::viewpointChanged, this, &SideView::follow);
    connect(&context.panels.tabs(), &DockTabs::chosen, this, [this](QDockWidget* dock) {
        if (m_isOn && (dock == m_logs || dock == m_votes))
            m_chosen = dock;
    });
}

void SideView::setWanted(const QString& view)
{
    if (std::exchange(m_wanted, view) != view)
        forgetChoice();
}

void SideView::forgetChoice()
{
    m_chosen = nullptr;
    follow();
}

void SideView::setOn(bool isOn)
{
    m_isOn = isOn;
    follow();
}

void SideView::follow()
{
    constexpr std::chrono::milliseconds timeToReadOutcome(2'000); // of wall time
    const ui::Session& session = m_context.session;
    if (!m_isOn || m_logs->isHidden() || m_votes->isHidden()
        || !m_context.window.tabifiedDockWidgets(m_logs).contains(m_votes))
        return;
    const bool isAutomatic = m_chosen == nullptr && m_wanted == u"auto";
    const bool wantsVotes = isAutomatic ? session.isOpen()
            && ui::scene::isElectionInFocus(session.shownState(), session.playhead(),
                                            session.clusterTimeFor(timeToReadOutcome))
                                        : (m_chosen != nullptr ? m_chosen == m_votes : m_wanted == u"votes");
    const auto [wanted, other] = wantsVotes ? std::pair(m_votes, m_logs) : std::pair(m_logs, m_votes);
    if (DockTabs::isBehind(*other)) // A third panel may be in front.
        return;
    const bool isInUse = other->widget()->underMouse() || other->isAncestorOf(m_context.window.focusWidget());
    if (!isAutomatic || !isInUse)
        wanted->raise();
}

} // namespace app
