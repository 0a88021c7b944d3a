// SPDX-License-Identifier: MIT
#include "raftcore/scenario/runner.h"

#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/trace/file.h"

#include <algorithm>

namespace raft::scenario {

using files::ErrorText;

namespace {

constexpr std::uint64_t mostEvents = 5'000'000; // of one run: a file from somebody else comes to an end

class LabRun {
public:
    LabRun(const Scenario& scenario, const std::string& variant, cluster::Lab& lab, const Progress& progress)
        : m_lab(lab), m_director(scenario, variant, lab.trace()->header()), m_progress(progress), m_steps(scenario.steps.size())
    {
    }

    Director& play()
    {
        follow();
        while (!m_director.isDone() && !m_tooLong && !isCancelled()) {
            if (m_director.advance(m_lab.now()))
                give();
            else
                goOn();
        }
        m_director.finish();
        return m_director;
    }
    bool tookTooLong() const { return m_tooLong; }
    bool wasCancelled() const { return m_cancelled; }

private:
    bool isCancelled()
    {
        constexpr std::uint64_t often = 10'000; // events
        if (m_progress && m_read >= m_askAt) {
            m_askAt = m_read + often;
            const double share = static_cast<double>(m_director.moments().size()) / static_cast<double>(m_steps + 1);
            m_cancelled = !m_progress(std::min(share, 1.0));
        }
        return m_cancelled;
    }

    void goOn()
    {
        if (m_director.isDone())
            return;
        const raft::Time wake = m_director.wakeAt(m_lab.now());
        const std::optional<raft::Time> next = m_lab.nextTime();
        if (next && *next <= wake)
            m_lab.step();
        else
            m_lab.moveTo(wake);
        follow();
    }

    void give()
    {
        const std::vector<cluster::Command> commands = m_director.commands();
        for (const cluster::Command& command : commands) {
            if (const auto done = m_lab.give(command); !done)
                m_director.refused(done.error().message);
            follow();
        }
    }

    void follow()
    {
        const trace::TraceStore& store = *m_lab.trace();
        m_read += store.forEach(m_read + 1, store.size(), [this](const trace::Event& event) {
            m_director.observe(event);
            return true;
        });
        m_tooLong = m_read > mostEvents;
    }

    cluster::Lab& m_lab;
    Director m_director;
    const Progress& m_progress;
    std::size_t m_steps;
    std::uint64_t m_read = 0, m_askAt = 0;
    bool m_tooLong = false, m_cancelled = false;
};

} // namespace

Report reportOf(const Scenario& scenario, const std::string& variant, const Director& director,
                const trace::TraceStore& run)
{
    Report report;
    report.scenario = scenario.source;
    report.title = scenario.title;
    report.variant = variant;
    report.lesson = scenario.lesson;
    report.moments = director.moments();
    report.moral = scenario.moral;
    report.failures = director.failures();
    report.violations = director.state().violations;
    report.end = director.state().t;
    report.events = run.size();
    report.hash = trace::fileHash(run);
    return report;
}

Error noSuchVariant(const Scenario& scenario, const std::string& variant)
{
    std::string known(standard);
    for (const Variant& each : scenario.variants)
        known += ", " + each.name;
    return Error{withSuggestion(ErrorText::tr("the scenario has no variant “%1”; its variants are: %2").arg(variant, known), variant, scenario.variantNames())};
}

Result<Run> run(const Scenario& scenario, const std::string& variant, const Progress& progress)
{
    const cluster::LabOptions* options = scenario.clusterOf(variant);
    if (options == nullptr)
        return noSuchVariant(scenario, variant);
    if (const auto sound = cluster::checkLab(*options); !sound)
        return sound.error();
    Run run;
    run.lab = std::make_unique<cluster::Lab>(*options, monitors());
    LabRun played(scenario, variant, *run.lab, progress);
    const Director& director = played.play();
    if (played.wasCancelled())
        return Error{ErrorText::tr("the run was canceled")};
    run.report = reportOf(scenario, variant, director, *run.lab->trace());
    run.report.end = run.lab->now();
    if (played.tookTooLong())
        run.report.failures.push_back({0, ErrorText::tr("the scenario did not end within %1 events").arg(mostEvents)});
    run.names = director.names();
    run.options = *options;
    run.options.schedule = run.lab->schedule();
    for (cluster::Planned& planned : run.options.schedule)
        planned.byHand = false; // they belong to the story
    return run;
}

} // namespace raft::scenario
