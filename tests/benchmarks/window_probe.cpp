// SPDX-License-Identifier: MIT
// window.py links this into the program of any release. It takes the measure that RAFTARIUM_PROBE names, prints
// "name: value" lines and quits.
#include "app/window/mainwindow.h"

#include <QApplication>
#include <QTimer>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <sys/resource.h>

namespace {

double secondsOn(clockid_t clock)
{
    timespec now{};
    clock_gettime(clock, &now);
    return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9;
}

// window.py passes the time at which it started the process.
double sinceStart()
{
    return secondsOn(CLOCK_MONOTONIC) - qgetenv("RAFTARIUM_PROBE_START").toDouble();
}

void runFor(int ms)
{
    QEventLoop loop;
    QTimer::singleShot(ms, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    loop.exec();
}

double coreShareOver(int ms, clockid_t clock)
{
    const double used = secondsOn(clock), begun = sinceStart();
    runFor(ms);
    return (secondsOn(clock) - used) / (sinceStart() - begun);
}

void report(const char* name, double value)
{
    std::printf("%s: %f\n", name, value);
}

template <class Session>
bool isReading(const Session& session)
{
    if constexpr (requires { session.isReading(); })
        return session.isReading();
    return false;
}

class Probe : public QObject {
public:
    explicit Probe(app::MainWindow& window) : m_window(window), m_session(window.session())
    {
        for (QWidget* widget : window.findChildren<QWidget*>()) {
            if (widget->inherits("ui::ClusterView"))
                widget->installEventFilter(this);
        }
        while (m_lags.empty()) {
            if (m_session.isOpen())
                window.update();
            runFor(10);
        }
    }

    void recording()
    {
        report("first picture, s", sinceStart());
        while (isReading(m_session))
            runFor(10);
        double done = sinceStart();
        while (coreShareOver(300, CLOCK_THREAD_CPUTIME_ID) > 0.1) // views may still be scanning
            done = sinceStart();
        report("read and indexed, s", done);
        m_session.follow();
        while (coreShareOver(300, CLOCK_PROCESS_CPUTIME_ID) > 0.1)
            done = sinceStart();
        report("also checked, s", done);
        rusage usage{};
        getrusage(RUSAGE_SELF, &usage);
        report("peak memory, MB", static_cast<double>(usage.ru_maxrss) * 1024 / 1e6);
    }

    void busy(double rate)
    {
        runFor(1500);
        m_session.submitNow({raft::cluster::command::AppendStream{{}, "stream", 200}});
        m_session.setRate(rate);
        runFor(1500);
        const raft::Time edge = m_session.liveEdge();
        const Usage usage = watchFrames();
        const double clusterSeconds = Seconds(m_session.liveEdge() - edge).count();
        report("speed of the cluster", clusterSeconds / usage.wall);
        report("CPU s per cluster s", usage.process / clusterSeconds);
        report("the same, other threads", (usage.process - usage.window) / clusterSeconds);
        m_lags.emplace_back(m_session.liveEdge() - m_session.playhead());
        report("longest lag, s", std::max_element(m_lags.begin(), m_lags.end())->count());
        const raft::Time shown = m_session.playhead();
        m_session.pause();
        runFor(1500);
        report("moved after pause, s", Seconds(m_session.playhead() - shown).count());
    }

    void election()
    {
        m_session.play();
        runFor(4000);
        watchFrames();
    }

    // The first election passes at real time. Then there are only heartbeats, or also an append every 2.5 s of wall time.
    void teaching(bool appends)
    {
        const double rate = m_session.rate();
        m_session.setRate(1);
        m_session.play();
        runFor(1000);
        m_session.setRate(rate);
        if (appends)
            m_session.submitNow({raft::cluster::command::AppendStream{{}, "stream", 10}});
        runFor(1000);
        watchFrames();
    }

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        if (event->type() == QEvent::Paint && m_session.isOpen()
            && std::exchange(m_painted, m_session.playhead()) != m_session.playhead())
            m_lags.emplace_back(m_session.liveEdge() - m_session.playhead());
        return false;
    }

private:
    using Seconds = std::chrono::duration<double>;
    struct Usage { // in seconds
        double wall = 0, process = 0, window = 0;
    };

    Usage watchFrames()
    {
        const auto read = [] {
            return Usage{sinceStart(), secondsOn(CLOCK_PROCESS_CPUTIME_ID),
                         secondsOn(CLOCK_THREAD_CPUTIME_ID)};
        };
        m_lags.clear();
        const Usage before = read();
        runFor(6000);
        const Usage after = read();
        const Usage used{after.wall - before.wall, after.process - before.process,
                         after.window - before.window};
        const auto frames = static_cast<double>(m_lags.size());
        report("frames per second", frames / used.wall);
        report("window CPU per frame, ms", 1000 * used.window / frames);
        report("percent of a core", 100 * used.process / used.wall);
        return used;
    }

    app::MainWindow& m_window;
    ui::Session& m_session;
    raft::Time m_painted{-1};
    std::vector<Seconds> m_lags; // of each frame that showed a new instant
};

void measure()
{
    for (QWidget* widget : QApplication::topLevelWidgets()) {
        auto* window = dynamic_cast<app::MainWindow*>(widget);
        if (!window)
            continue;
        Probe probe(*window);
        if (const QByteArray name = qgetenv("RAFTARIUM_PROBE"); name == "recording")
            probe.recording();
        else if (name == "stream" || name == "busy" || name == "overloaded")
            probe.busy(name == "overloaded" ? 3 : 1);
        else if (name == "election")
            probe.election();
        else
            probe.teaching(name == "appends");
        break;
    }
    QApplication::exit();
}

void installProbe()
{
    QMetaObject::invokeMethod(QCoreApplication::instance(), &measure, Qt::QueuedConnection);
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(installProbe)
