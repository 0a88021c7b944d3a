// SPDX-License-Identifier: MIT
#include "app/window/document/recordingjudge.h"

#include "raftcore/analysis/check/verdict.h"

namespace app {

using ui::Judgement;

RecordingJudge::RecordingJudge(QObject* parent) : QObject(parent) {}

void RecordingJudge::giveUp()
{
    m_recording = nullptr;
    m_job.cancel(); // it asks every few thousand events
}

void RecordingJudge::judge(std::shared_ptr<const raft::trace::TraceStore> recording)
{
    giveUp();
    m_recording = recording.get();
    m_judgement = Judgement{Judgement::Scope::Pending};
    m_job.start([this, recording = std::move(recording)](const raft::Job::Context& job) -> raft::Job::Callback {
        const auto goesOn = [&job](double) { return !job.isCanceled(); };
        if (!recording->waitUntilLoaded(goesOn))
            return {};
        raft::check::Verdict verdict = raft::check::checkTrace(*recording, goesOn);
        Judgement made{verdict.judged.empty() ? Judgement::Scope::Whole : Judgement::Scope::LeadersOnly,
                       std::move(verdict.violations), verdict.linearizability.undecided, verdict.judged};
        return [this, made = std::move(made)] {
            m_judgement = made;
            Q_EMIT judged();
        };
    }, QThread::LowPriority); // the picture comes first
}

} // namespace app
