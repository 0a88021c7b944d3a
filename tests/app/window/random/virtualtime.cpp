// SPDX-License-Identifier: MIT
#include "tests/app/window/random/virtualtime.h"

#include <QDialog>
#include <QMenu>
#include <QPointer>
#include <QProgressDialog>
#include <QThread>

#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <cstring>
#include <sstream>

#include <dirent.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace randomuser {

namespace {

std::atomic<std::int64_t> steadyMs{0}; // 0 while the time is real

struct Thread {
    pid_t process = 0, id = 0;
    std::int64_t usedNs = 0;

    bool operator==(const Thread&) const = default;

    std::string read(const char* name) const
    {
        std::array<char, 256> text{};
        const int file =
            open(("/proc/" + std::to_string(process) + "/task/" + std::to_string(id) + '/' + name).c_str(),
                 O_RDONLY | O_CLOEXEC);
        const bool isRead = ::read(file, text.data(), text.size() - 1) > 0;
        close(file);
        return isRead ? text.data() : "";
    }
    // In "4711 (lab) S 4700 …", R would mean that it wants a processor, and D that it waits for a disk.
    bool isBusy() const
    {
        const std::string line = read("stat");
        return line.empty() || std::strchr("RD", line[line.rfind(')') + 2]) != nullptr;
    }
};

// All threads of a process and of its descendants, except the caller.
std::vector<Thread> otherThreads(pid_t process = getpid())
{
    std::vector<Thread> threads;
    DIR* folder = opendir(("/proc/" + std::to_string(process) + "/task").c_str());
    if (folder == nullptr)
        return threads;
    siginfo_t ignored{};
    const bool hasChildren = waitid(P_ALL, 0, &ignored, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0;
    while (const dirent* entry = readdir(folder)) {
        const auto id = static_cast<pid_t>(std::strtol(entry->d_name, nullptr, 10));
        if (id == 0 || id == getpid())
            continue;
        timespec used{}; // Linux numbers the processor clocks of a thread and of a process like this.
        clock_gettime(process == getpid() ? ~id * 8 + 6 : ~process * 8 + 2, &used);
        threads.push_back({process, id, used.tv_sec * 1'000'000'000 + used.tv_nsec});
        std::istringstream children(hasChildren ? threads.back().read("children") : "");
        for (pid_t child = 0; children >> child;)
            std::ranges::copy(otherThreads(child), std::back_inserter(threads));
    }
    closedir(folder);
    return threads;
}

// If none of them has run while we looked, none can have woken another.
void waitForOtherThreads()
{
    for (useconds_t pause = 50;; pause = std::min(2 * pause, 2'000U)) {
        const std::vector<Thread> threads = otherThreads();
        if (std::ranges::none_of(threads, &Thread::isBusy) && threads == otherThreads())
            return;
        usleep(pause);
    }
}

} // namespace

VirtualTimeApplication::VirtualTimeApplication(int& count, char** arguments) : QApplication(count, arguments)
{
    // This is years ahead of the kernel's clock, so that a thread that waits for a deadline does not spin.
    steadyMs = 1'000'000'000'000;
    std::signal(SIGURG, [](int) { });
}

void VirtualTimeApplication::pass(std::chrono::milliseconds time)
{
    if (time.count() > 0) {
        steadyMs += time.count();
        for (const auto& thread : otherThreads()) // An interrupted event loop looks at the clock again.
            tgkill(getpid(), thread.id, SIGURG);
    }
    runUntilIdle();
}

void VirtualTimeApplication::runUntilIdle()
{
    constexpr int maxRounds = 100; // A timer without an interval may be polling for a later time.
    m_hadEvent = true;
    for (int round = 0; round < maxRounds && std::exchange(m_hadEvent, false); ++round) {
        waitForOtherThreads();
        processEvents();
        sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
}

bool VirtualTimeApplication::notify(QObject* receiver, QEvent* event)
{
    const QEvent::Type type = event->type();
    if ((type == QEvent::Paint && !paints) || type == QEvent::UpdateRequest || type == QEvent::Expose)
        return true;
    if (QThread::currentThread() == thread())
        m_hadEvent = true;
    if (type == QEvent::Show && !qobject_cast<QProgressDialog*>(receiver)
        && (qobject_cast<QDialog*>(receiver) || qobject_cast<QMenu*>(receiver))) {
        const auto answerIfOpen = [this, dialog = QPointer(static_cast<QWidget*>(receiver))] {
            if (dialog && dialog->isVisible())
                answer(*dialog);
        };
        if (!event->spontaneous())
            QMetaObject::invokeMethod(this, answerIfOpen, Qt::QueuedConnection);
    }
    return QApplication::notify(receiver, event);
}

} // namespace randomuser

// The dynamic linker gives this to Qt and to the standard library instead of the C library's function.
extern "C" Q_DECL_EXPORT int clock_gettime(clockid_t clock, timespec* time) noexcept
{
    if (clock != CLOCK_MONOTONIC || randomuser::steadyMs == 0)
        return static_cast<int>(syscall(SYS_clock_gettime, clock, time));
    const std::int64_t now = randomuser::steadyMs;
    *time = {now / 1'000, now % 1'000 * 1'000'000};
    return 0;
}

// A thread that polls for another one's result must not look idle.
extern "C" Q_DECL_EXPORT int nanosleep(const timespec* time, timespec* left)
{
    return randomuser::steadyMs == 0 ? static_cast<int>(syscall(SYS_nanosleep, time, left)) : sched_yield();
}
