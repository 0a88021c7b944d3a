// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/layout/panels.h"

#include <optional>

namespace app {

// Releases up to 0.4 saved a layout whether or not the user had arranged it. If `state` is only their default for this
// workspace, returns the panels that were opened in addition. Returns nothing if a panel was moved, resized, detached or
// closed. `window` is the size that was saved with it, and `scale` the text size.
std::optional<QStringList> extrasOfEarlierDefault(const QByteArray& state, Workspace workspace, QSize window,
                                                  double scale);

} // namespace app
