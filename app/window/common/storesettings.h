// SPDX-License-Identifier: MIT
#pragma once

#include <QSettings>

#include <functional>

namespace app {

// Before Qt 6.8.2, QSettings replaces its file with a part of the new one when the disk runs full, and reports no error
// (QTBUG-132332). Only a format of our own gets to check the write. This one leaves the text to QSettings::IniFormat,
// and QSettings still locks the file and merges the changes of several windows. It needs Linux with /proc.
QSettings::Format checkedSettingsFormat();

// Calls `failed` from the event loop whenever that format could not write, for as long as `context` lives.
void onSettingsFailure(QObject* context, std::function<void()> failed);

// Writes the changes now, and returns whether that worked. QSettings would write them later, and drop the error.
[[nodiscard]] bool storeSettings(QSettings& settings);

} // namespace app
