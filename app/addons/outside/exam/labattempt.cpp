// SPDX-License-Identifier: MIT
#include "app/addons/outside/exam/labattempt.h"

#include "app/addons/outside/exam/examiner.h"
#include "app/addons/outside/exam/tr.h"
#include "raftcore/cluster/lab/labprogram.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/trace/observe/witness.h"

namespace raft::exam {

namespace {

// Sending costs next to no virtual time, so nodes that send without a pause would fill the memory before any deadline.
// The longest shipped item has less than a tenth of this.
constexpr std::uint64_t maxAttemptEvents = 1'000'000;

class LabControls final : public outside::Pilot::Controls {
public:
    explicit LabControls(cluster::Lab& lab) : m_lab(lab) { }

    Result<Ok> give(const cluster::Command& command) override { return m_lab.give(command); }
    void witness(trace::Witnessed seen) override
    {
        // A missed expectation is often a standstill, whose diagnosis shows where the goroutines wait.
        if (seen.what == trace::witness::failed && !seen.text.empty() && m_lab.program() != nullptr)
            m_lab.program()->recordStacks();
        m_lab.core().record(NodeId(), std::move(seen));
    }
    void truncate(const NodeId& node, Index from) override
    {
        m_lab.core().record(node, LogTruncated{from, why::Unknown{}});
    }

private:
    cluster::Lab& m_lab;
};

} // namespace

AttemptReport attemptIn(cluster::Lab& lab, const Item& item, const std::atomic<bool>& isCanceled)
{
    Examiner examiner(item, false);
    LabControls controls(lab);
    while (const std::optional<Time> wake = examiner.steer(lab.now(), *lab.trace(), controls)) {
        if (isCanceled || (lab.program() != nullptr && lab.program()->hasEnded()))
            break;
        if (lab.trace()->size() > maxAttemptEvents) {
            const QString reason =
                ExamText::tr("The attempt has more than %1 events, which is Raftarium's limit.")
                    .arg(maxAttemptEvents);
            lab.core().conclude();
            return {Ending::OwnError, reason, lab.trace()};
        }
        if (lab.nextTime().value_or(Time::max()) <= *wake)
            lab.step();
        else
            lab.moveTo(*wake);
    }
    lab.core().conclude();
    AttemptReport report = examiner.report();
    report.trace = lab.trace();
    if (lab.program() != nullptr)
        report.output = QString::fromStdString(lab.program()->output());
    return report;
}

ItemResult takeInLab(const Item& item, const std::vector<Rule>& off, std::uint64_t seed)
{
    cluster::LabOptions options = item.scenario.cluster;
    for (const Rule rule : off)
        options.rules.set(rule, false);
    if (const Result<Ok> sound = cluster::checkLab(options); !sound)
        return {Grade::NotStaged, QString::fromStdString(sound.error().message)};
    ItemResult result;
    for (bool isFinal = false; !isFinal;) {
        options.seed = (item.scenario.cluster.seed + seed - 1 + result.attempts) % Term::limit;
        cluster::Lab lab(options, scenario::monitors());
        isFinal = addAttempt(result, attemptIn(lab, item, false), false);
    }
    return result;
}

} // namespace raft::exam
