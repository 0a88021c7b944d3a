// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QPointer>

#include "raftcore/jobs/job.h"

#include <atomic>
#include <functional>

class QProgressDialog;
class QWidget;

namespace app {

// Does one thing that may take long on a thread of its own; where it does take long, the person sees how far it is, and
// can cancel. GUI thread.
class BackgroundWork : public QObject {
    Q_OBJECT

public:
    using Progress = std::function<bool(double)>; // 0 … 1; false: the person has cancelled, come back soon
    using Finish = std::function<void()>;         // what is to be done with the result, on the GUI thread
    using Work = std::function<Finish(const Progress&)>; // on the thread

    explicit BackgroundWork(QWidget* window);
    ~BackgroundWork() override;

    // Gives up what it was doing before. What a work that was cancelled comes to is not finished.
    void begin(const QString& title, const QString& label, Work work);
    void giveUp(); // waits until the thread has come back
    bool isBusy() const { return m_job.isBusy(); }

Q_SIGNALS:
    void cancelled(); // by the person

private:
    void showDialog(const QString& title, const QString& label);
    void closeDialog();

    QWidget* m_window;
    QPointer<QProgressDialog> m_dialog;
    std::atomic<int> m_permille{0};
    raft::Job m_job;
};

} // namespace app
