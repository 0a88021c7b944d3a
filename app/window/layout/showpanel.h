// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"
#include "app/window/layout/panels.h"
#include "app/window/layout/stage.h"

namespace app {

// The view may be on the stage instead, and then stays there.
template <class View>
View& shownPanel(const WindowContext& context, const char* id)
{
    if (context.stage.holds(QString::fromLatin1(id)))
        return *context.stage.room().findChild<View*>();
    context.panels.show(QString::fromLatin1(id));
    return *context.panels.dock(QString::fromLatin1(id))->findChild<View*>();
}

void askWhy(const WindowContext& context);         // about the selection
void askWhyOfChoice(const WindowContext& context); // the same, or else about the chosen row of Costs

} // namespace app
