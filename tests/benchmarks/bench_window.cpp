// SPDX-License-Identifier: MIT
// What the whole window costs, and whether it obeys while much happens: time of the first frame, processor at the teaching
// speed, frames and the answer to a key at true speed and in a flood, memory after an hour of a run. Prints each measure
// beside its target. On a quiet machine; with QT_QPA_PLATFORM=offscreen or on a display.
//
//   bench_window [minutes of the run whose memory is measured, 60]
#include "app/window/common/languages.h"
#include "app/window/mainwindow.h"
#include "ui/theme/thememanager.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QTemporaryDir>
#include <QTimer>

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <string>
#include <thread>
#include <vector>

using namespace raft;

namespace {

void print(const char* what, double value, const char* unit, double target, bool atLeast = false)
{
    const bool isMet = atLeast ? value >= target : value <= target;
    std::printf("%-72s %8.1f %-12s target %6.0f  %s\n", what, value, unit, target, isMet ? "met" : "MISSED");
    std::fflush(stdout);
}

void live(double seconds)
{
    QEventLoop loop;
    QTimer::singleShot(static_cast<int>(seconds * 1000), &loop, &QEventLoop::quit);
    loop.exec();
}

double processorOver(double seconds) // percent of a core
{
    const std::clock_t begun = std::clock(); // of all threads
    live(seconds);
    return 100 * static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC / seconds;
}

// Knocks at the window's thread as a person's hand does, and notes how long each answer takes.
class Hand : public QObject {
public:
    Hand() : m_thread([this] {
        while (!m_ends) {
            std::this_thread::sleep_for(std::chrono::milliseconds(37));
            const auto knocked = std::chrono::steady_clock::now();
            QMetaObject::invokeMethod(this, [this, knocked] {
                m_waits.push_back(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - knocked).count());
            });
        }
    }) {}
    ~Hand() override
    {
        m_ends = true;
        m_thread.join();
    }
    double worstOfAHundred() // milliseconds: 99 of 100 are answered sooner
    {
        if (m_waits.empty())
            return 1e9;
        std::sort(m_waits.begin(), m_waits.end());
        return m_waits[m_waits.size() * 99 / 100];
    }

private:
    std::vector<double> m_waits;
    std::atomic<bool> m_ends = false;
    std::thread m_thread; // last: it uses the others
};

double residentMegabytes()
{
    std::ifstream status("/proc/self/status");
    for (std::string line; std::getline(status, line);) {
        if (line.starts_with("VmRSS:"))
            return std::strtod(line.c_str() + 6, nullptr) / 1024;
    }
    return 0;
}

struct Seen { // of a window's life under a stream of appends
    double frames = 0; // a second
    double answer = 0; // ms
    double behind = 0; // seconds between what is shown and now
    double events = 0; // a second
};

Seen watch(app::MainWindow& window, double appends, double seconds)
{
    window.session().submitNow({cluster::command::AppendStream{{}, "stream", appends}});
    live(5); // until it flows
    int frames = 0;
    const auto counting = QObject::connect(&window.session(), &ui::Session::frameChanged, [&frames] { ++frames; });
    const std::uint64_t before = window.session().trace()->size();
    Hand hand;
    live(seconds);
    QObject::disconnect(counting);
    const auto behind = window.session().liveEdge() - window.session().playhead();
    return {frames / seconds, hand.worstOfAHundred(), static_cast<double>(behind.count()) / 1e6,
            static_cast<double>(window.session().trace()->size() - before) / seconds};
}

} // namespace

int main(int argc, char* argv[])
{
    QElapsedTimer sinceStart;
    sinceStart.start();
    const double minutes = argc > 1 ? std::strtod(argv[1], nullptr) : 60;
    QTemporaryDir home; // a window that nobody has left yet
    qputenv("XDG_CONFIG_HOME", home.path().toUtf8());
    QApplication application(argc, argv);
    QApplication::setOrganizationName(QStringLiteral("Raftarium"));
    app::Languages languages;
    languages.use(QStringLiteral("en"));
    ui::ThemeManager themes;
    themes.applyTo(application);
    app::MainWindow window(themes, languages);
    window.resize(1440, 900);
    window.restoreLayout();
    window.show();
    window.grab(); // everything is laid out and painted
    print("until the first frame, without the loader's work", static_cast<double>(sinceStart.elapsed()), "ms", 700);

    cluster::LiveOptions options; // as the program starts
    options.nodes = 5;
    window.startLive(options);
    live(5);
    print("five nodes at the teaching speed, 1440x900, all default docks", processorOver(10), "% of a core", 15);

    window.session().submitNow({cluster::command::SetRate{1.0}});
    const Seen calm = watch(window, 100, 10);
    print("true speed, 100 appends a second: frames", calm.frames, "a second", 55, true);
    print("… a key is answered, 99 of 100", calm.answer, "ms", 50);
    cluster::LabOptions fast; // the sockets of a live cluster carry less than that
    fast.nodes = 5;
    window.startLab(fast, {10.0, false, {}});
    const Seen flood = watch(window, 350, 20);
    print("a flood in the Lab: events", flood.events, "a second", 100'000, true);
    print("… a key is answered, 99 of 100", flood.answer, "ms", 50);
    print("… what is shown is behind by", flood.behind * 1000, "ms", 500);

    cluster::LabOptions lab;
    lab.nodes = 5;
    lab.schedule.push_back({Time(), cluster::command::AppendStream{{}, "stream", 100}, {}});
    window.startLab(lab, {cluster::LabCluster::fastest, false, {}});
    const Time end(static_cast<std::int64_t>(minutes * 60e6));
    while (window.session().liveEdge() < end)
        live(0.2);
    window.session().pause();
    live(2);
    std::printf("%.0f minutes of a run at 100 appends a second: %.1f million events\n", minutes, static_cast<double>(window.session().trace()->size()) / 1e6);
    print("… memory of the whole program", residentMegabytes(), "MB", 500);
    return 0;
}
