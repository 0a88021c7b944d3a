// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/jobs/job.h"
#include "ui/session/session.h"

#include <QCoreApplication>

#include <deque>

namespace ui {

// Takes the steps of a session's cluster, one at a time. Before a step to the next commit or the like, it looks ahead
// in a fork, and moves the cluster only if that event comes. Commands that follow a step wait until it has ended.
// Pause ends it at once, and drops the steps that wait.
class Stepper : public QObject {
    Q_DECLARE_TR_FUNCTIONS(ui::Stepper)

public:
    using Commands = std::vector<raft::cluster::Command>;
    struct Hooks {
        std::function<void(const Commands&)> deliver;     // to the cluster
        Session::MakeObservers makeObservers;             // may be empty
        std::function<void()> showPresent;                // The cluster stands still.
        std::function<bool(std::uint64_t)> showStepAfter; // false if the trace has none after that event
    };

    Stepper(Session& session,
            Hooks hooks); // The session's cluster must have a BreakpointDesk, and outlive this.

    void submit(const Commands& commands);
    // While it is busy, a move of the playhead waits for its turn too. `until` is what a move forward looks for.
    void afterwards(std::function<void()> move, std::optional<raft::cluster::command::Step::Until> until);
    void stop(); // gives up all steps, and delivers the other commands that wait
    bool isBusy() const { return m_job.isBusy(); }

private:
    using Step = raft::cluster::command::Step;
    struct Fork;
    struct Waiting {
        Commands commands;
        std::function<void()> move{}; // If it is set, it gives the commands itself.
    };

    void takeWaiting();
    void beginSingle(Step step);
    void lookAhead(Step step);
    void run(Step step, bool isCertain);
    void finish(Step step, const QString& answer);

    Session& m_session;
    const raft::cluster::Cluster& m_cluster;
    Hooks m_hooks;
    std::deque<Waiting> m_waiting;
    std::shared_ptr<Fork> m_fork; // It is kept, so that a series of steps repeats a long run only once.
    bool m_hitBreakpoint = false;
    raft::Job m_job;
};

// Ends a step that is under way, so that all the commands that the user has given can be saved or undone.
void endStep(Session& session);

} // namespace ui
