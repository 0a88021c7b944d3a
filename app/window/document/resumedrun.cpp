// SPDX-License-Identifier: MIT
#include "app/window/document/resumedrun.h"

#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/monitorobserver.h"

#include <QCoreApplication>

namespace app {

namespace {

using raft::scenario::countCommonEvents;
using raft::scenario::readSavedRun;

struct SavedRunTr {
    Q_DECLARE_TR_FUNCTIONS(app::SavedRun)
};

std::unique_ptr<raft::cluster::Lab> repeated(const SavedBranch& branch, const SaveProgress& progress)
{
    if (!branch.setup)
        return nullptr;
    auto lab = raft::cluster::forkLab(*branch.setup, branch.setup->schedule, branch.events,
                                      raft::scenario::monitors(), progress);
    const std::uint64_t stored = branch.trace->size();
    return lab && countCommonEvents(*lab->trace(), *branch.trace, stored) == stored ? std::move(lab)
                                                                                    : nullptr;
}

raft::Result<std::unique_ptr<raft::cluster::Lab>> continued(const SavedBranch& branch,
                                                            const SaveProgress& progress)
{
    std::unique_ptr<raft::cluster::Lab> lab = repeated(branch, progress);
    if (!lab) {
        auto rebuilt = rebuildLab(*branch.trace, branch.events, raft::scenario::monitors(), progress);
        if (!rebuilt.lab)
            return raft::Error{rebuilt.report.reason};
        lab = std::move(rebuilt.lab);
    }
    if (branch.now > lab->now()) { // What is due at that very instant is still to come.
        lab->runUntil(branch.now - raft::Duration(1), [&progress] { return !progress(1); });
        lab->moveTo(branch.now);
    }
    return lab;
}

} // namespace

raft::Result<ResumedRun> resumeRun(const QString& path, const SaveProgress& progress)
{
    constexpr double shareOfReading = 0.4; // The rest goes into the branches.
    auto saved = readSavedRun(path, [&progress](double share) { return progress(share * shareOfReading); });
    if (!saved)
        return saved.error();
    ResumedRun run{std::move(*saved), {}, {}};
    for (const SavedBranch& branch : run.saved.branches) {
        const SaveProgress report = [&](double share) {
            const double done = (static_cast<double>(run.branches.size()) + share)
                / static_cast<double>(run.saved.branches.size());
            return progress(shareOfReading + (1 - shareOfReading) * done);
        };
        ResumedRun::Branch resumed;
        if (branch.continues) {
            if (auto lab = continued(branch, report))
                resumed.lab = std::move(*lab);
            else
                run.problem = SavedRunTr::tr("“%1” cannot be continued, so it opens as a recording: %2")
                                  .arg(branch.name, QString::fromStdString(lab.error().message));
        }
        const std::shared_ptr<const raft::trace::TraceStore> trace =
            resumed.lab ? resumed.lab->trace() : branch.trace;
        resumed.history = std::make_unique<raft::trace::History>(trace);
        constexpr std::uint64_t eventsPerReport = 20'000;
        for (std::uint64_t n = 0; n < trace->size() && report(1);) {
            n = std::min(trace->size(), n + eventsPerReport);
            resumed.history->stateAfter(n);
        }
        if (!report(1))
            return raft::Error{
                raft::files::ErrorText::tr("%1: loading was canceled").arg(path.toStdString())};
        run.branches.push_back(std::move(resumed));
    }
    return run;
}

} // namespace app
