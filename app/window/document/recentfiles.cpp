// SPDX-License-Identifier: MIT
#include "app/window/document/recentfiles.h"

#include "ui/theme/plaintext.h"

#include <QActionGroup>
#include <QDir>
#include <QFileInfo>
#include <QMenu>
#include <QSettings>

namespace app::recentfiles {

namespace {

constexpr QLatin1String setting("files/recent");
constexpr qsizetype maxFiles = 9; // Each has a digit as its mnemonic.

} // namespace

QStringList list()
{
    return QSettings().value(setting).toStringList().mid(0, maxFiles);
}

void add(const QString& path)
{
    QStringList paths = QStringList(QFileInfo(path).absoluteFilePath()) + list();
    paths.removeDuplicates();
    QSettings().setValue(setting, paths.mid(0, maxFiles));
}

void remove(const QString& path)
{
    if (QStringList paths = list(); paths.removeAll(path) > 0)
        QSettings().setValue(setting, paths);
}

void clear()
{
    QSettings().remove(setting);
}

void showIn(QMenu& menu, const std::function<void(const QString& path)>& open)
{
    auto* files = new QActionGroup(&menu);
    QAction* separator = menu.insertSeparator(menu.actions().value(0));
    QObject::connect(&menu, &QMenu::aboutToShow, files, [&menu, files, separator, open] {
        qDeleteAll(files->actions());
        constexpr int longestFolder = 40; // characters
        const QFontMetrics metrics = menu.fontMetrics();
        for (const QString& path : list()) {
            const QFileInfo file(path);
            const QString folder = metrics.elidedText(QDir::toNativeSeparators(file.path()), Qt::ElideMiddle,
                                                      longestFolder * metrics.averageCharWidth());
            QAction* entry = files->addAction(QStringLiteral("&%1  %2\t%3")
                                                  .arg(QString::number(files->actions().size() + 1),
                                                       ui::withoutMnemonic(file.fileName().simplified()),
                                                       ui::withoutMnemonic(folder.simplified())));
            menu.insertAction(separator, entry);
            QObject::connect(entry, &QAction::triggered, files, [open, path] { open(path); });
        }
    });
}

} // namespace app::recentfiles
