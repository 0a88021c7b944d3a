// SPDX-License-Identifier: MIT
#pragma once

#include <QSettings>

// The text of QSettings::IniFormat, so that every release reads the settings of every other.
namespace app {

QByteArray formatSettings(const QSettings::SettingsMap& settings);
QSettings::SettingsMap parseSettings(
    const QByteArray& bytes); // leaves out the lines that it does not understand

} // namespace app
