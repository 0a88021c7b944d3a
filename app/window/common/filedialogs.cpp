// SPDX-License-Identifier: MIT
#include "app/window/common/filedialogs.h"

#include "app/window/common/tr.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <QSettings>

#include <algorithm>

namespace app {

namespace {

constexpr QLatin1String lastFolderSetting("files/folder");

QString startFolder()
{
    if (QString last = QSettings().value(lastFolderSetting).toString(); QFileInfo(last).isDir())
        return last;
    // Finder starts programs in the root.
    return QDir::current().isRoot() ? QDir::homePath() : QDir::currentPath();
}

QStringList afterDialog(QWidget* parent, QStringList paths)
{
    if (parent != nullptr) // A native dialog does not always give the keyboard back.
        parent->activateWindow();
    if (!paths.value(0).isEmpty())
        QSettings().setValue(lastFolderSetting, QFileInfo(paths.front()).absolutePath());
    std::ranges::transform(paths, paths.begin(), &QDir::toNativeSeparators);
    return paths;
}

QString afterDialog(QWidget* parent, const QString& path)
{
    return afterDialog(parent, QStringList(path)).front();
}

} // namespace

QString askOpenPath(QWidget* parent, const QString& title, const QString& filter)
{
    return afterDialog(parent, QFileDialog::getOpenFileName(parent, title, startFolder(), filter));
}

QStringList askOpenPaths(QWidget* parent, const QString& title, const QString& filter)
{
    return afterDialog(parent, QFileDialog::getOpenFileNames(parent, title, startFolder(), filter));
}

QString askFolder(QWidget* parent, const QString& title)
{
    return afterDialog(parent, QFileDialog::getExistingDirectory(parent, title, startFolder()));
}

QString askNewFolder(QWidget* parent, const QString& title)
{
    return afterDialog(parent,
                       QFileDialog::getSaveFileName(parent, title, startFolder(), {}, nullptr,
                                                    QFileDialog::DontConfirmOverwrite));
}

QString askSavePath(QWidget* parent, const QString& title, const QString& name, const QString& filter,
                    const QStringList& endings)
{
    for (QString path = QDir(startFolder()).filePath(name);;) {
        path = afterDialog(parent, QFileDialog::getSaveFileName(parent, title, path, filter));
        const auto endsWith = [&path](const QString& ending) {
            return path.endsWith(ending, Qt::CaseInsensitive);
        };
        if (path.isEmpty() || std::ranges::any_of(endings, endsWith))
            return path;
        path += endings.front();
        if (!QFileInfo::exists(path)
            || QMessageBox::question(parent, title, Tr::tr("%1 already exists. Replace it?").arg(path),
                                     QMessageBox::Yes | QMessageBox::No, QMessageBox::No)
                == QMessageBox::Yes)
            return path;
    }
}

} // namespace app
