// SPDX-License-Identifier: MIT
#include "ui/session/proofqueue.h"

#include "raftcore/analysis/why/reruns.h"

#include <QElapsedTimer>

#include <algorithm>

namespace ui {

void ProofQueue::clear()
{
    m_job.cancel();
    m_known.clear();
    m_reruns.reset();
}

why::Proof ProofQueue::proofOf(const why::Hypothesis& hypothesis, const raft::trace::History& run,
                               const raft::cluster::LabOptions* ofProgram, bool isMoving)
{
    const auto known = std::ranges::find(m_known, hypothesis, &std::pair<why::Hypothesis, why::Proof>::first);
    if (known != m_known.end())
        return known->second;
    const auto similar =
        std::ranges::find_if(m_known, [&](const auto& each) { return each.first.isSimilar(hypothesis); });
    const bool hasSimilar = similar != m_known.end();
    const bool hasCause = hasSimilar && !similar->second.cures.empty();
    const bool isGoodEnough = isMoving && hasSimilar && (hasCause || !m_rest.hasExpired());
    if (!isGoodEnough && !isBusy())
        check(hypothesis, run, ofProgram);
    if (hasCause || (hasSimilar && isMoving))
        return similar->second;
    return {{}, tr("Looking for the cause in the Lab…").toStdString()};
}

void ProofQueue::check(const why::Hypothesis& hypothesis, const raft::trace::History& run,
                       const raft::cluster::LabOptions* ofProgram)
{
    // The thread has a copy, because the cluster may be closed meanwhile.
    const auto lab = ofProgram != nullptr ? std::make_shared<raft::cluster::LabOptions>(*ofProgram) : nullptr;
    if (!m_reruns || &m_reruns->run() != &run.store())
        m_reruns = std::make_shared<why::Reruns>(run);
    m_job.start(
        [this, hypothesis, reruns = m_reruns, lab](const raft::Job::Context& job) -> raft::Job::Callback {
            QElapsedTimer timer;
            timer.start();
            const auto isWanted = [&job](double /*share*/) { return !job.isCanceled(); };
            const auto proof = why::prove(hypothesis, *reruns, isWanted, lab.get());
            if (!proof)
                return {};
            return [this, hypothesis, proof, took = timer.elapsed()] {
                constexpr std::size_t mostKept = 64;
                constexpr qint64 restPerCheck = 10; // Repeated checks take a tenth of the time at most.
                if (m_known.size() == mostKept)
                    m_known.pop_back();
                m_known.emplace_front(hypothesis, *proof);
                m_rest.setRemainingTime(restPerCheck * took);
                Q_EMIT proved();
            };
        });
}

} // namespace ui
