// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/addons/outside/host/options.h"
#include "raftcore/cluster/cluster.h"

#include <functional>

namespace raft::outside {

// One cluster of another program. It may outlive its Program, and is then only a trace.
class OutsideCluster : public cluster::Cluster {
public:
    enum class State : std::uint8_t {
        Running,
        Ended,
        Passed,
        Failed
    }; // the last two are results of a lab's test

    virtual QString title() const = 0; // the test's name, or else the program's
    // Any thread. When the cluster ends, its trace is complete, its clock stands, and clockChanged() is emitted.
    virtual State state() const = 0;
};

// Gives commands on the program's own thread, between any two deliveries, so that no message can slip past it.
class Pilot {
public:
    class Controls {
    public:
        virtual ~Controls() = default;
        virtual Result<Ok> give(const cluster::Command& command) = 0;
        virtual void witness(trace::Witnessed seen) = 0;
        virtual void truncate(const NodeId& node,
                              Index from) = 0; // records that it no longer has these entries
    };
    virtual ~Pilot() = default;

    // Returns when it must be called again at the latest, or nothing to end the program.
    virtual std::optional<Time> steer(Time now, const trace::TraceStore& run, Controls& controls) = 0;
    virtual OutsideCluster::State result() const = 0;
};

// Runs somebody else's Raft, and watches it from a thread of its own. A lab has one cluster for each test, one after
// the other; other programs have one. Signals are emitted on the thread that owns this object.
class Program : public QObject {
    Q_OBJECT

public:
    using Observers =
        std::function<std::vector<std::unique_ptr<cluster::EventObserver>>()>; // called for each cluster

    enum class Outcome : std::uint8_t {
        Done,        // all tests passed, or stop() was called
        TestFailed,  // the lab's command failed
        CouldNotRun, // the program is missing, does not compile, hangs, or has no node left
    };
    Q_ENUM(Outcome)

    // Returns at once. No signal is emitted before the caller returns to its event loop.
    Program(Options options, Observers observers, std::shared_ptr<Pilot> pilot = {},
            QObject* parent = nullptr);
    ~Program() override;

    void stop(); // completes the trace, ends all processes and removes their data; the destructor does so too
    std::unique_ptr<OutsideCluster> takeCluster(); // the oldest one not taken yet, or null
    // As Cluster::unsupported, before anything runs.
    static QString unsupported(const Options& options, const cluster::Command& command);

Q_SIGNALS:
    void clusterBegan();
    void printed(const QString& line); // by the lab's command; not safe for a terminal or rich text
    void noticed(const QString& text); // a hint for the user, such as a field that was not recognized
    void finished(raft::outside::Program::Outcome outcome, const QString& text); // once, but not after stop()

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace raft::outside
