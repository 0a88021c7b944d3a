// SPDX-License-Identifier: MIT
#pragma once

#include <QElapsedTimer>
#include <QTemporaryDir>

#include "app/addons/outside/exam/items.h"
#include "app/addons/outside/host/program.h"
#include "raftcore/jobs/job.h"

#include <atomic>
#include <deque>
#include <list>

namespace raft::outside {
struct LabBuild;
} // namespace raft::outside

namespace raft::exam {

class Examiner;

// Stages items on another program, several at a time. Each attempt has processes of its own.
// A course lab runs in lockstep with a Lab where virtual time fits it, and every other program in real time.
class Exam : public QObject {
    Q_OBJECT

public:
    // Returns at once. No signal is emitted before the caller returns to its event loop.
    Exam(outside::Options program, std::vector<Item> items, std::size_t jobs, QObject* parent = nullptr);
    ~Exam() override;

    const std::vector<Item>& items() const { return m_items; }
    const std::vector<ItemResult>& results() const { return m_results; }
    QString progress() const;                  // how many items are judged, and how
    std::optional<std::uint64_t> seed() const; // that repeats the exam; nothing in real time

Q_SIGNALS:
    void attemptBegan(const std::shared_ptr<raft::outside::OutsideCluster>& cluster);
    void judged(std::size_t item);
    void noticed(const QString& text);
    void finished(const QString& problem); // why the program could not run, or nothing

private:
    struct Attempt {
        std::size_t item = 0;
        std::shared_ptr<Examiner> examiner;
        std::unique_ptr<outside::Program> program;
        std::shared_ptr<outside::OutsideCluster> cluster;
    };

    Job& idleWorker();
    void buildForVirtualTime();
    void buildForRealTime();
    void explainFailedBuild(const QString& problem);
    void notice(const QString& text);
    void launchMore();
    outside::Options optionsFor(std::size_t item) const;
    void launchInLockstep(std::size_t item);
    void launchInRealTime(std::size_t item);
    void look(const outside::Program* program, const QString& ending);
    void count(std::size_t item, const AttemptReport& report);
    void watchForLeader(std::size_t item, const AttemptReport& report);
    bool electsNoLeader() const;
    void settle(std::size_t item);
    void abort(const QString& problem);

    outside::Options m_program;
    std::vector<Item> m_items;
    std::vector<ItemResult> m_results;
    std::map<Grade, std::size_t> m_tally;
    std::size_t m_jobs;
    QTemporaryDir m_folder; // for a lab's test program
    std::unique_ptr<outside::Program> m_builder;
    std::deque<std::size_t> m_waiting;
    std::list<Attempt> m_attempts;
    bool m_hasSeenLeader = false;
    std::size_t m_failedElections = 0; // attempts that got stuck before their first leader
    QSet<QString> m_noticed;
    QElapsedTimer m_clock;
    std::shared_ptr<const outside::LabBuild> m_build; // null in real time
    std::size_t m_inLockstep = 0;                     // attempts that run there now
    std::atomic<bool> m_isCanceled = false;
    std::deque<Job> m_workers; // for the build and those attempts
};

} // namespace raft::exam
