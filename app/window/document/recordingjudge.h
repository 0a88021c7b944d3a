// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "raftcore/jobs/job.h"
#include "ui/session/judgement.h"

#include <memory>

namespace raft::trace {
class TraceStore;
}

namespace app {

// Judges a recording in the background, as `raftarium-cli trace check` does. GUI thread.
class RecordingJudge : public QObject {
    Q_OBJECT

public:
    explicit RecordingJudge(QObject* parent = nullptr);

    void judge(std::shared_ptr<const raft::trace::TraceStore> recording); // gives up what it was judging before
    void giveUp(); // waits until the thread has come back
    bool isAbout(const raft::trace::TraceStore* recording) const { return m_recording && m_recording == recording; }
    const ui::Judgement& judgement() const { return m_judgement; } // of the newest recording; pending while it works

Q_SIGNALS:
    void judged();

private:
    const raft::trace::TraceStore* m_recording = nullptr; // which judgement() is about; only compared
    ui::Judgement m_judgement;
    raft::Job m_job;
};

} // namespace app
