// SPDX-License-Identifier: MIT
#pragma once

#include <QThread>

#include <atomic>
#include <functional>
#include <memory>
#include <vector>

namespace raft {

// Runs one piece of work at a time on a thread, and hands its result to the thread that owns it. No callback of a canceled
// work ever runs. The destructor cancels and waits, so declare a Job after the members that its work uses.
class Job {
public:
    // It runs on the thread that owns it, from the event loop. It may start, cancel or destroy the Job.
    using Callback = std::function<void()>;

    // Any thread may use this until the work returns.
    struct Context {
        bool isCanceled() const { return job->m_generation != generation; }
        void post(Callback callback) const; // for progress; the callbacks run in order, before the result's

        Job* job;
        std::uint64_t generation;
    };
    using Work = std::function<Callback(const Context&)>; // returns what to do with its result, or nothing

    Job() = default;
    ~Job();
    Q_DISABLE_COPY_MOVE(Job)

    void start(Work work, QThread::Priority priority = QThread::InheritPriority); // calls cancel() first
    void cancel();                                                                // waits for the work
    void abandon(); // cancels too, but only the destructor waits for that work
    bool isBusy() const { return m_thread != nullptr; } // It is already false in the result's callback.

private:
    QObject m_receiver;
    std::atomic<std::uint64_t> m_generation{0}; // Work of an earlier generation is canceled.
    std::unique_ptr<QThread> m_thread;
    std::vector<std::unique_ptr<QThread>> m_abandoned;
};

} // namespace raft
