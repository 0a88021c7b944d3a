// SPDX-License-Identifier: MIT
#pragma once

class QWidget;

namespace app {

// From now on, the window is never made larger than its screen: not by a stored size, not by what it holds, and not
// by a move to a smaller screen. Call it before the window is shown.
void keepOnScreen(QWidget& window);

} // namespace app
