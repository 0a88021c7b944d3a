// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"

#include <QTimer>

class QTemporaryDir;

namespace app {

class BranchController;
class LessonController;

// Opens files from the command line, the Open dialog, drag and drop, and macOS's Finder. It tells their kinds apart by
// content, and never starts a program.
class FileOpener : public QObject {
    Q_OBJECT

public:
    FileOpener(const WindowContext& context, LessonController& lessons, BranchController& branches);

    void choose();
    void open(const QStringList& paths);
    // For files that are neither recordings nor lessons, which are refused otherwise. The filter is a file dialog's.
    void setOtherFiles(QString (*filter)(), std::function<void(const QStringList&)> opener);

Q_SIGNALS:
    void recordingShown(const QString& folder);
    void shownAlone(); // follows it, unless the recording is compared with another

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void openHandedOver();
    void openRecordings(const QStringList& paths);
    void refuse(const QString& reason);

    const WindowContext& m_context;
    LessonController& m_lessons;
    BranchController& m_branches;
    std::shared_ptr<QTemporaryDir> m_merged; // holds the merged recording while it is read
    QString (*m_otherFilter)() = nullptr;
    std::function<void(const QStringList&)> m_openOthers;
    QStringList m_handedOver; // by the desktop, and not opened yet
    QTimer m_openSoon;
};

} // namespace app
