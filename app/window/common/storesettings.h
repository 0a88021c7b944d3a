// SPDX-License-Identifier: MIT
#pragma once

#include <QSettings>

namespace app {

// Writes the changes now, and returns whether that worked. QSettings would write them later, and drop the error.
[[nodiscard]] inline bool storeSettings(QSettings& settings)
{
    settings.sync();
    return settings.status() != QSettings::AccessError;
}

} // namespace app
