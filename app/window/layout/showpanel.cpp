// SPDX-License-Identifier: MIT
#include "app/window/layout/showpanel.h"

#include "ui/session/session.h"
#include "ui/why/whyview.h"

namespace app {

void askWhy(const WindowContext& context)
{
    shownPanel<ui::WhyView>(context, "why").setFocus();
}

void askWhyOfChoice(const WindowContext& context)
{
    askWhy(context);
    const ui::Session& session = context.session;
    const std::optional<std::size_t> row = session.timeMarks().row();
    if (!row || !std::holds_alternative<std::monostate>(session.selected()))
        return;
    const std::vector<raft::index::Period>& periods = session.index().timeline().actions().periods();
    const raft::Time until = *row + 1 < periods.size() ? periods[*row + 1].from : raft::Time::max();
    if (*row < periods.size() && periods[*row].from <= session.playhead())
        shownPanel<ui::WhyView>(context, "why")
            .ask(ui::why::aboutPeriod({periods[*row].from, std::min(until, session.playhead())}));
}

} // namespace app
