// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/import/window/logopener.h"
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
    void chooseAnotherRun(); // of the log that is shown
    void open(const QStringList& paths);

Q_SIGNALS:
    void recordingShown(const QString& folder);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void openHandedOver();
    void openRecordings(const QStringList& paths);
    void openLogs(const QStringList& paths);
    void showFailure();
    void refuse(const QString& reason);

    const WindowContext& m_context;
    LessonController& m_lessons;
    BranchController& m_branches;
    std::shared_ptr<QTemporaryDir> m_merged; // holds the merged recording while it is read
    LogOpener m_logs;
    QStringList m_handedOver; // by the desktop, and not opened yet
    QTimer m_openSoon;
};

} // namespace app
