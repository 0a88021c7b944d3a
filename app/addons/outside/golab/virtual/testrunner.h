// SPDX-License-Identifier: MIT
#pragma once

#include <QTemporaryFile>

#include "app/addons/outside/golab/virtual/labbuild.h"
#include "app/addons/outside/host/program.h"

namespace raft::outside {

// One test under one seed. The same trial of the same code gives the same run.
struct Trial {
    const TestProgram* program = nullptr;
    QString test;
    std::uint64_t seed = 1;

    struct Fork {
        Time at{}; // since the program began
        std::uint64_t seed = 0;
        bool needsMessages = true; // Otherwise only the tester judges it, which saves a third of the time.
    };
    std::optional<Fork> fork{};   // from then on, another seed decides; such a run has only a result
    std::optional<Time> lostAt{}; // is marked in the recording
    // Neither of these may change the run. A replay collects garbage at other times, and has probes.
    bool isReplay = false;
    bool hasProbes = false; // They cost about a third more time.
};

// Goes through the tests, and then through them again with the next seed, and so on.
Trial trialAt(const std::vector<Trial>& tests, std::uint64_t number);

// The longest delay that this seed puts before a Lock of the student's code.
Duration maxDelayOf(std::uint64_t seed);
// Under such delays even a correct lab can be too slow for the tester.
bool hasHeavyDelays(std::uint64_t seed);

struct TestRun {
    enum class Result : std::uint8_t {
        Passed,
        Failed,  // the test, or a property
        Excused, // under heavy delays, the tester complained only about progress
        Stalled, // its clock stood still until our own limit ended it, so it has no verdict
        Canceled,
    };
    Trial trial;
    Result result = Result::Canceled;
    std::shared_ptr<trace::TraceStore>
        store{};                 // of its first cluster that failed, or else its last; may be null
    Time began{};                // when that cluster did, since the program began
    Duration duration{};         // of all its clusters
    std::size_t hash = 0;        // of the times and contents of its messages, and of how its process ended
    bool repeats = false;        // a failure, in a replay
    bool hasUnconfirmed = false; // its messages suggest a violation, and nothing else confirms that
    QString ownError{}; // of Raftarium's code in the test, which is then Excused; it is also a notice
    QStringList notices{};
    std::shared_ptr<QTemporaryFile> output{};

    bool hasFailed() const { return result == Result::Failed; }
    void forEachPrintedLine(const std::function<void(const QString&)>& visit) const;
};

// Runs a lab's tests in virtual time, each in a process of its own. Any thread may call it.
class TestRunner {
public:
    TestRunner(std::shared_ptr<const LabBuild> build, Options options, Program::Observers observers,
               IsCanceled isCanceled);

    const Options& options() const { return m_options; }
    Result<std::vector<Trial>> selectedTests(bool hasProbes) const; // with the options' seed; never empty
    TestRun run(const Trial& trial) const;
    // Replays a run with probes, if it failed or they might confirm a violation. If it repeats, the replay decides.
    TestRun confirmed(TestRun run) const;

    // Runs trial(0) to trial(count - 1) on `jobs` threads. `examine` is called on those threads. What it returns is
    // called on the caller's, in order, until one returns false.
    using Report = std::function<bool()>;
    void runAll(std::uint64_t count, const std::function<Trial(std::uint64_t)>& trial, std::size_t jobs,
                const std::function<Report(TestRun)>& examine) const;

private:
    TestRun run(const Trial& trial, const IsCanceled& isCanceled) const;

    std::shared_ptr<const LabBuild> m_build;
    Options m_options;
    Program::Observers m_observers;
    IsCanceled m_isCanceled;
};

} // namespace raft::outside
