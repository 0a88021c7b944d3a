// SPDX-License-Identifier: MIT
#include "app/window/runs/recordingjudge.h"

#include "raftcore/analysis/check/verdict.h"

#include <QPointer>
#include <QThread>

namespace app {

using ui::Judgement;

RecordingJudge::RecordingJudge(QObject* parent) : QObject(parent) {}

RecordingJudge::~RecordingJudge()
{
    giveUp();
}

void RecordingJudge::giveUp()
{
    m_recording = nullptr;
    if (!m_thread)
        return;
    *m_isCancelled = true;
    m_thread->wait(); // it asks every few thousand events
    m_thread.reset();
}

void RecordingJudge::judge(std::shared_ptr<const raft::trace::TraceStore> recording)
{
    giveUp();
    m_recording = recording.get();
    m_judgement = Judgement{Judgement::Scope::Pending};
    m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    QPointer<RecordingJudge> self(this);
    m_thread.reset(QThread::create([self, isCancelled = m_isCancelled, recording = std::move(recording)] {
        const auto goesOn = [&isCancelled](double) { return !*isCancelled; };
        if (!recording->waitUntilLoaded(goesOn))
            return;
        raft::check::Verdict verdict = raft::check::checkTrace(*recording, goesOn);
        if (*isCancelled)
            return;
        Judgement made{verdict.judged.empty() ? Judgement::Scope::Whole : Judgement::Scope::LeadersOnly,
                       std::move(verdict.violations), verdict.linearizability.undecided, verdict.judged};
        // It waits for this thread before it goes, so it is still there.
        QMetaObject::invokeMethod(self.data(), [self, isCancelled, made = std::move(made)] {
            if (!self || *isCancelled)
                return;
            self->m_judgement = made;
            Q_EMIT self->judged();
        }, Qt::QueuedConnection);
    }));
    m_thread->start(QThread::LowPriority); // the picture comes first
}

} // namespace app

#include "moc_recordingjudge.cpp"
