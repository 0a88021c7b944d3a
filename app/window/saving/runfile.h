// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/runs/backgroundwork.h"
#include "app/window/saving/recoverycopy.h"
#include "app/window/windowcontext.h"
#include "raftcore/files/reservation.h"

#include <QDateTime>

namespace app {

class Comparison;
class LessonController;
struct ResumedRun;

// Treats the window's run as a document: saves and opens it, asks before unsaved work is discarded, and brings that work
// back after a crash. ClusterKeeper decides what counts as work. GUI thread.
class RunFile : public QObject {
    Q_OBJECT

public:
    using Then = std::function<void()>;

    RunFile(const WindowContext& context, Comparison& comparison, const LessonController& lessons);
    ~RunFile() override;

    // They write in the background, and call `then` only after success. False: the user canceled.
    bool save(Then then = {});
    bool saveAs(Then then = {});
    [[nodiscard]] bool isSaving() const { return m_saving.isBusy(); }
    void open(const QString& path);
    bool leave(const Then& then, bool isAgreed); // see WindowContext::leaveCluster

    void showTitle(const QString& kindOfRun); // with the file's name and the modified mark
    // Keeps a copy of unsaved work from now on, and offers to reopen one that a crash left behind.
    void startRecovery();

private:
    using Claim = std::shared_ptr<RecoveryCopy::Claim>;

    [[nodiscard]] SavedRun snapshot() const;
    void write(const QString& path, Then then);
    void read(const QString& path, const Claim& copy);
    void show(ResumedRun run, const QString& path, const Claim& copy);
    void setFile(const QString& path);
    void followEdits();
    void offer(const Claim& copy);

    const WindowContext& m_context;
    Comparison& m_comparison;
    QString m_path;                  // empty while the run has no file
    QDateTime m_fileTime;            // when we last read or wrote it, to notice another writer
    raft::files::Reservation m_file; // keeps exports from overwriting it
    QString m_kindOfRun;
    Then m_afterSaving; // what the user asked for while a save was in progress
    std::unique_ptr<RecoveryCopy> m_recovery;
    BackgroundWork m_saving;
};

} // namespace app
