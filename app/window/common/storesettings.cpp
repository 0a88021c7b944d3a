// SPDX-License-Identifier: MIT
#include "app/window/common/storesettings.h"

#include "raftcore/platform/descriptors.h"

#include <QPointer>
#include <QTemporaryFile>

#include <algorithm>
#include <optional>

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

// QSettings holds a mutex for the file's name during this call, so the inner one needs another name for the same file.
bool readSettingsFile(QIODevice& device, QSettings::SettingsMap& settings)
{
    const int descriptor = dynamic_cast<QFileDevice&>(device).handle();
    const QSettings ini(QStringLiteral("/proc/self/fd/%1").arg(descriptor), QSettings::IniFormat);
    for (const QString& key : ini.allKeys())
        settings.insert(key, ini.value(key));
    return true;
}

// QSettings writes only to files, so it makes a draft beside `path`. Returns nothing if that lacks its end.
std::optional<QByteArray> iniText(const QSettings::SettingsMap& settings, const QString& path)
{
    QTemporaryFile draft(path);
    if (!draft.open())
        return std::nullopt;
    QSettings ini(draft.fileName(), QSettings::IniFormat);
    for (const auto& [key, value] : settings.asKeyValueRange())
        ini.setValue(key, value);
    QFile written(draft.fileName());
    if (!storeSettings(ini) || !written.open(QIODevice::ReadOnly))
        return std::nullopt;
    const QByteArray text = written.readAll();
    const QByteArrayList wholeLines = text.left(text.lastIndexOf('\n') + 1).split('\n');
    const auto isSetting = [](const QByteArray& line) { return line.contains('='); };
    return std::ranges::count_if(wholeLines, isSetting) == settings.size() ? std::optional(text)
                                                                           : std::nullopt;
}

// The device is a temporary file, which replaces the old one only if this returns true.
bool writeSettingsFile(QIODevice& device, const QSettings::SettingsMap& settings)
{
    auto& file = dynamic_cast<QFileDevice&>(device);
    const std::optional<QByteArray> text = iniText(settings, file.fileName());
    const bool isWritten = text && file.write(*text) == text->size() && file.flush()
        && raft::platform::flushToDisk(file.handle());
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
