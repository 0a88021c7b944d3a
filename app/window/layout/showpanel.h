// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"
#include "app/window/layout/panels.h"

namespace app {

template <class View>
View& shownPanel(const WindowContext& context, const char* id)
{
    context.panels.show(QString::fromLatin1(id));
    return *context.panels.dock(QString::fromLatin1(id))->findChild<View*>();
}

void askWhy(const WindowContext& context);         // about the selection
void askWhyItFailed(const WindowContext& context); // about the run of another program, which has ended

} // namespace app
