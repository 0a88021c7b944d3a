// SPDX-License-Identifier: MIT
#include "ui/why/proofqueue.h"

#include "raftcore/cluster/lab/lab.h"

#include <algorithm>

namespace ui {

void ProofQueue::clear()
{
    m_job.cancel();
    m_known.clear();
}

why::Proof ProofQueue::proofOf(const why::Claim& claim,
                               const std::shared_ptr<const raft::trace::TraceStore>& run,
                               const raft::cluster::LabOptions* ofProgram)
{
    const auto known =
        std::ranges::find_if(m_known, [&](const auto& each) { return each.first.isSame(claim); });
    if (known != m_known.end())
        return known->second;
    if (!isBusy()) {
        // The thread has a copy, because the cluster may be closed meanwhile.
        const auto lab =
            ofProgram != nullptr ? std::make_shared<raft::cluster::LabOptions>(*ofProgram) : nullptr;
        m_job.start([this, claim, run, lab](const raft::Job::Context& job) -> raft::Job::Callback {
            const auto isWanted = [&job](double /*share*/) { return !job.isCanceled(); };
            const auto proof = why::prove(claim, *run, isWanted, lab.get());
            if (!proof)
                return {};
            return [this, claim, proof] {
                constexpr std::size_t mostKept = 64;
                if (m_known.size() == mostKept)
                    m_known.pop_front();
                m_known.emplace_back(claim, *proof);
                Q_EMIT proved();
            };
        });
    }
    return {{}, tr("Checking the estimate in the Lab…").toStdString()};
}

} // namespace ui

#include "moc_proofqueue.cpp" // NOLINT(bugprone-suspicious-include)
