// SPDX-License-Identifier: MIT
#include "app/window/common/storesettings.h"

#include "app/window/common/settingstext.h"
#include "raftcore/platform/descriptors.h"

#include <QFileDevice>
#include <QPointer>

namespace app {

namespace {

// QSettings gives the functions of a format no context.
struct SettingsWatcher {
    QPointer<QObject> context;
    std::function<void()> failed;
};

SettingsWatcher& settingsWatcher()
{
    static SettingsWatcher watcher;
    return watcher;
}

bool readSettingsFile(QIODevice& device, QSettings::SettingsMap& settings)
{
    settings = parseSettings(device.readAll());
    return true;
}

// The device is a temporary file, which replaces the old one only if this returns true.
bool writeSettingsFile(QIODevice& device, const QSettings::SettingsMap& settings)
{
    auto* file = qobject_cast<QFileDevice*>(&device);
    const QByteArray text = formatSettings(settings);
    const bool isWritten = file != nullptr && file->write(text) == text.size() && file->flush()
        && raft::platform::flushToDisk(file->handle());
    if (const SettingsWatcher& watcher = settingsWatcher(); !isWritten && watcher.context)
        QMetaObject::invokeMethod(watcher.context, watcher.failed, Qt::QueuedConnection);
    return isWritten;
}

} // namespace

QSettings::Format checkedSettingsFormat()
{
    static const QSettings::Format format =
        QSettings::registerFormat(QStringLiteral("conf"), readSettingsFile, writeSettingsFile);
    return format;
}

void onSettingsFailure(QObject* context, std::function<void()> failed)
{
    settingsWatcher() = {context, std::move(failed)};
}

bool storeSettings(QSettings& settings)
{
    settings.sync();
    return settings.status() != QSettings::AccessError;
}

} // namespace app
