// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/addons/outside/host/supervisor.h"
#include "tests/support/testclass.h"

#include <csignal>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tst_supervisor {

using raft::platform::Supervision;

namespace {

const char* const reportsStopsVariable = "RAFTARIUM_TEST_WAITID_REPORTS_STOPS";

// 'R', 'S', 'T' for stopped, and so on. A process that is gone counts as a zombie.
char stateOf(qint64 process)
{
    QFile file(QStringLiteral("/proc/%1/stat").arg(process));
    const QByteArray status = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    return status.isEmpty() ? 'Z' : status.at(status.lastIndexOf(')') + 2);
}

// The script prints the id of a descendant.
struct Supervised {
    Supervised(Supervision::Reach reach, const QString& script) : supervision(std::in_place, reach)
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        if (reach == Supervision::Reach::ProcessGroup)
            environment.insert(reportsStopsVariable, "1");
        process.setProcessEnvironment(environment);
        if (raft::outside::startSupervised(process, *supervision, {"/bin/sh", "-c", script})
            && process.waitForReadyRead())
            descendant = process.readLine().trimmed().toLongLong();
    }

    std::optional<Supervision> supervision;
    QProcess process;
    qint64 descendant = 0;
};

const char* const waitsForItsChild = "sleep 60 & echo $!; wait";

} // namespace

// This replaces the C library's function. In a supervisor that has the variable, it behaves as on macOS.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): the library uses reserved names
extern "C" int waitid(idtype_t type, id_t id, siginfo_t* info, int options)
{
    static const int added = qEnvironmentVariableIsSet(reportsStopsVariable) ? WSTOPPED : 0;
    return static_cast<int>(::syscall(SYS_waitid, type, id, info, options | added, nullptr));
}

// Each test also runs without Linux's extras, which is how the supervisor works on macOS.
class SupervisorTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<Supervision::Reach>("reach");
        QTest::newRow("portable") << Supervision::Reach::ProcessGroup;
        QTest::newRow("linux") << Supervision::Reach::AllDescendants;
    }

    void theProgramsEndIsReportedAndEndsItsChildren()
    {
        QFETCH_GLOBAL(Supervision::Reach, reach);
        for (const auto& [end, code] : {std::pair("exit 7", 7), std::pair("kill -9 $$", 128 + SIGKILL)}) {
            Supervised run(reach, QStringLiteral("sleep 60 & echo $!; read -r _; ") + end);
            run.process.closeWriteChannel();
            QVERIFY(run.descendant > 0 && run.process.waitForFinished());
            QCOMPARE(run.process.exitCode(), code);
            QTRY_COMPARE(stateOf(run.descendant), 'Z');
        }
    }

    void everythingEndsWhenWeDieOrAsk()
    {
        QFETCH_GLOBAL(Supervision::Reach, reach);
        for (const bool dies : {true, false}) {
            Supervised run(reach, waitsForItsChild);
            QTRY_COMPARE(stateOf(run.descendant), 'S');
            if (dies)
                run.supervision.reset(); // The system would close the pipe in the same way.
            else
                run.process.terminate();
            QVERIFY(run.process.waitForFinished());
            QTRY_COMPARE(stateOf(run.descendant), 'Z');
        }
    }

    void theLastOfManyPausesAndResumesCounts()
    {
        QFETCH_GLOBAL(Supervision::Reach, reach);
        Supervised run(reach, waitsForItsChild);
        for (const bool isPaused : {true, false, true}) {
            for (int round = 0; round < 20; ++round) {
                run.supervision->setPaused(!isPaused);
                run.supervision->setPaused(isPaused);
            }
            // The guard passes through both states on its way, so the right one must last.
            int inARow = 0;
            QVERIFY(QTest::qWaitFor([&] {
                inARow = stateOf(run.descendant) == (isPaused ? 'T' : 'S') ? inARow + 1 : 0;
                return inARow > 10;
            }));
        }
        run.process.terminate();
        QVERIFY(run.process.waitForFinished());
        QTRY_COMPARE(stateOf(run.descendant), 'Z');
    }

    void onlyLinuxReachesADaemon()
    {
        QFETCH_GLOBAL(Supervision::Reach, reach);
        Supervised run(reach, "setsid sh -c 'echo $$; exec sleep 60 >/dev/null 2>&1' & wait");
        run.process.terminate();
        QVERIFY(run.descendant > 0 && run.process.waitForFinished());
        const bool isAlive = stateOf(run.descendant) != 'Z';
        if (isAlive)
            ::kill(static_cast<pid_t>(run.descendant), SIGKILL);
        QCOMPARE(isAlive, reach == Supervision::Reach::ProcessGroup);
    }
};

RAFTARIUM_TEST(SupervisorTest, QCoreApplication)

} // namespace tst_supervisor

#include "tst_supervisor.moc"
