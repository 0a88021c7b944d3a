// SPDX-License-Identifier: MIT
#include "app/window/layout/showpanel.h"

#include "ui/session/session.h"
#include "ui/why/whyview.h"

namespace app {

void askWhy(const WindowContext& context)
{
    shownPanel<ui::WhyView>(context, "why").setFocus();
}

void askWhyItFailed(const WindowContext& context)
{
    context.session.seekEvent(context.session.trace()->size());
    askWhy(context);
    shownPanel<ui::WhyView>(context, "why").showMistake();
}

} // namespace app
