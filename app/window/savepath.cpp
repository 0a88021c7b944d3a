// SPDX-License-Identifier: MIT
#include "app/window/savepath.h"

#include "app/window/tr.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>

#include <algorithm>

namespace app {

QString askSavePath(QWidget* parent, const QString& title, const QString& name, const QString& filter, const QStringList& endings)
{
    const auto isWhole = [&endings](const QString& path) {
        return std::any_of(endings.begin(), endings.end(), [&path](const QString& each) { return path.endsWith(each, Qt::CaseInsensitive); });
    };
    for (QString proposed = name;;) {
        const QString chosen = QFileDialog::getSaveFileName(parent, title, proposed, filter);
        if (chosen.isEmpty() || isWhole(chosen))
            return chosen;
        const QString path = chosen + endings.front();
        if (!QFileInfo::exists(path)
            || QMessageBox::question(parent, title, Tr::tr("%1 already exists. Replace it?").arg(path), QMessageBox::Yes | QMessageBox::No, QMessageBox::No) == QMessageBox::Yes)
            return path;
        proposed = path;
    }
}

} // namespace app
