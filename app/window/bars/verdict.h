// SPDX-License-Identifier: MIT
#pragma once

#include "ui/theme/theme.h"

#include <QFontMetrics>

namespace ui {
class Session;
} // namespace ui

namespace app {

// The safety monitor's verdict at the playhead. It never claims more than was judged.
struct ShownVerdict {
    QString text;
    ui::ColorRole color = ui::ColorRole::TextMuted;
    QString hint{};
};

ShownVerdict verdictOf(const ui::Session& session);
int roomForVerdicts(const QFontMetrics& large, const QFontMetrics& small); // The usual ones are large.

} // namespace app
