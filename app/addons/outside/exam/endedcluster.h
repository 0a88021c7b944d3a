// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/grading.h"
#include "app/addons/outside/exam/tr.h"
#include "app/addons/outside/host/program.h"

namespace raft::exam {

// An attempt in virtual time is over before anybody could watch it, so it is shown as a cluster that has ended.
class EndedCluster final : public outside::OutsideCluster {
public:
    explicit EndedCluster(AttemptReport attempt) : m_attempt(std::move(attempt)) { }

    QString title() const override { return QString::fromStdString(m_attempt.trace->header().cluster); }
    State state() const override { return stateAfter(m_attempt.ending); }
    std::shared_ptr<const trace::TraceStore> trace() const override { return m_attempt.trace; }
    cluster::ClockReading clock() const override { return {m_attempt.trace->lastTime(), 1.0, true, false}; }
    QString directory() const override { return {}; }
    bool controlsTime() const override { return false; }
    QString output(const NodeId& /*node*/) const override { return m_attempt.output; }
    QString unsupported(const cluster::Command& /*command*/) const override
    {
        return ExamText::tr("The exam gives the commands.");
    }
    void submit(cluster::Command command) override { Q_EMIT commandRefused(unsupported(command)); }

    static State stateAfter(Ending ending)
    {
        const Grade grade = gradeOf(ending);
        return grade == Grade::Passed ? State::Passed : grade == Grade::Failed ? State::Failed : State::Ended;
    }

private:
    AttemptReport m_attempt;
};

} // namespace raft::exam
