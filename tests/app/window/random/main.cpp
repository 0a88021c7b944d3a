// SPDX-License-Identifier: MIT
// Plays random seeds, or the scripts in the files and folders that it is given. See docs/contributing/developing.md.
#include "raftcore/platform/supervisor.h"
#include "raftcore/scenario/library.h"
#include "tests/app/window/random/chooser.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QtWidgets>

#include <cstring>
#include <iostream>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace randomuser {

namespace {

struct Plan {
    uint seed = 0; // 0 plays the script
    QStringList script{};
    bool isStrict = false; // Every step and every answer must be possible, so that a script cannot go stale.
};

struct Report {
    QStringList script;
    QString failure;

    QString kind() const { return failure.section(u'\n', 0, 0); }
};

void print(const QString& text)
{
    std::cout << text.toStdString() << '\n' << std::flush;
}

// Each step is logged before it is taken, because it may end the process.
QString play(User& user, const Plan& plan, QFile& log)
{
    Chooser chooser(plan.seed);
    Oracle oracle;
    for (int i = 0; i < (plan.seed != 0 ? stepsPerSeed : plan.script.size()); ++i) {
        Step step = plan.seed != 0 ? chooser.next(user, oracle) : Step::fromLine(plan.script[i]);
        const QStringList planned = std::exchange(step.answers, {});
        log.write('\n' + step.action.toUtf8());
        const Outcome outcome = user.take(step, [&](QWidget& dialog) {
            step.answers << (plan.seed != 0 ? chooser.answer(dialog)
                                            : planned.value(step.answers.size(), u"Cancel"_s));
            log.write(" > " + step.answers.last().toUtf8());
            if (qEnvironmentVariableIsSet("RAFTARIUM_VERBOSE"))
                print(u"  asked: "_s + visibleText(dialog));
            return step.answers.last();
        });
        if (qEnvironmentVariableIsSet("RAFTARIUM_VERBOSE"))
            print(u"%1\n  shown: %2"_s.arg(step.action, visibleText(user.window())));
        if (QString failure = oracle.judge(step, outcome, Observation(user.window())); !failure.isEmpty())
            return failure;
        if (plan.isStrict
            && (!outcome.wasPossible || outcome.replies.contains(Reply::Impossible)
                || step.answers != planned))
            return u"The last step does not go as the script says\n"_s + plan.script[i];
    }
    return {};
}

// A copy of this process plays the plan. It gets a fresh window for free, and a crash or a hang is a failure like any other.
Report playInChild(User& user, const Plan& plan)
{
    for (const QString& folder : {u"files"_s, u"config"_s, u"data"_s, u"tmp"_s}) {
        QDir(folder).removeRecursively();
        QDir().mkdir(folder);
    }
    QFile::copy(testclass::sourcePath("tests/app/window/saving/version-1.raftrun"), u"files/old.raftrun"_s);
    QFile log(u"log"_s);
    const pid_t child =
        log.open(QIODevice::ReadWrite | QIODevice::Truncate | QIODevice::Unbuffered) ? fork() : -1;
    if (child < 0)
        qFatal("Cannot start a process: %s", std::strerror(errno));
    if (child == 0) {
        constexpr rlimit processorSeconds{RAFTARIUM_PROCESSOR_SECONDS, RAFTARIUM_PROCESSOR_SECONDS + 1};
        setrlimit(RLIMIT_CPU, &processorSeconds);
        alarm(600); // for a deadlock
        QDir::setCurrent(u"files"_s);
        log.write('\f' + play(user, plan, log).toUtf8());
        _exit(0);
    }
    int status = 0;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) { }
    log.seek(0);
    const QString text = QString::fromUtf8(log.readAll());
    return {text.section(u'\f', 0, 0).split(u'\n', Qt::SkipEmptyParts),
            status == 0 ? text.section(u'\f', 1).trimmed()
                        : u"The program ends: "_s
                    + QLatin1String(WIFSIGNALED(status) ? strsignal(WTERMSIG(status)) : "an error")};
}

// Leaves out ever fewer steps at a time, as long as the same kind of failure remains. The first step starts the cluster.
Report shrink(User& user, Report report)
{
    for (qsizetype count = report.script.size() / 2; count > 0; count /= 2) {
        for (qsizetype at = 1; at + count < report.script.size();) {
            const Report tried =
                playInChild(user, {0, report.script.first(at) + report.script.mid(at + count)});
            if (tried.kind() == report.kind())
                report = tried;
            else
                at += count;
        }
    }
    return report;
}

void print(const QString& source, Report report)
{
    print(
        u"\n# %1: %2\n%3"_s.arg(source, report.failure.replace(u'\n', u"\n# "_s), report.script.join(u'\n')));
}

bool playSeeds(User& user)
{
    const QString range =
        qEnvironmentVariable("RAFTARIUM_SEEDS", testclass::sample(u"1-2"_s, u"1-12"_s, u"1-120"_s));
    const uint first = range.section(u'-', 0, 0).toUInt(), last = range.section(u'-', -1).toUInt();
    if (first == 0 || last < first) {
        print(u"RAFTARIUM_SEEDS must be a seed such as 17, or a range such as 1-2000."_s);
        return false;
    }
    QMap<QString, QStringList> groups;
    for (uint seed = first; seed <= last; ++seed) {
        const Report report = playInChild(user, {seed});
        if (report.failure.isEmpty())
            continue;
        const Step step = Step::fromLine(report.script.last());
        QStringList& seeds = groups[u"%1 (%2)"_s.arg(report.kind(), step.verb())];
        seeds << QString::number(seed);
        if (qEnvironmentVariableIsSet("RAFTARIUM_NO_SHRINK"))
            print(u"Seed %1"_s.arg(seed), report);
        else if (seeds.size() == 1)
            print(u"Seed %1"_s.arg(seed), shrink(user, report));
    }
    print(u"\nSeeds %1: %2 kinds of failure"_s.arg(range).arg(groups.size()));
    for (const auto& [kind, seeds] : groups.asKeyValueRange())
        print(u"%1: %2"_s.arg(kind, seeds.join(u' ')));
    return groups.isEmpty();
}

bool playScripts(User& user, const QMap<QString, QByteArray>& scripts)
{
    int seen = 0, played = 0, failures = 0;
    for (const auto& [path, text] : scripts.asKeyValueRange()) {
        if (testclass::leavesOut(seen++, 5))
            continue;
        ++played;
        const QStringList lines = QString::fromUtf8(text).split(u'\n').filter(QRegularExpression(u"^[^#]"_s));
        if (const Report report = playInChild(user, {0, lines, true}); !report.failure.isEmpty()) {
            print(QFileInfo(path).fileName(), report);
            ++failures;
        }
    }
    print(u"\n%1 of %2 scripts failed"_s.arg(failures).arg(played));
    return failures == 0 && !scripts.isEmpty();
}

} // namespace

} // namespace randomuser

int main(int count, char** arguments)
{
    using namespace randomuser;
    raft::platform::superviseIfAsked(count, arguments);
    QHashSeed::setDeterministicGlobalSeed();
    QMap<QString, QByteArray> scripts;
    for (int i = 1; i < count; ++i) {
        const QFileInfo given(QString::fromLocal8Bit(arguments[i]));
        scripts.insert(given.isDir() ? readFiles(given.filePath())
                                     : readFiles(given.path(), {given.fileName()}));
    }
    const QTemporaryDir home;
    if (!home.isValid() || !QDir::setCurrent(home.path()))
        qFatal("Cannot make a temporary folder.");
    for (const auto& [variable, folder] : {std::pair{"HOME", "/files"},
                                           {"XDG_CONFIG_HOME", "/config"},
                                           {"XDG_DATA_HOME", "/data"},
                                           {"XDG_CACHE_HOME", "/tmp"},
                                           {"XDG_RUNTIME_DIR", ""},
                                           {"TMPDIR", "/tmp"}})
        qputenv(variable, QByteArray(home.path().toLocal8Bit() + folder));
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qputenv("QT_NO_GLIB", "1");
    qputenv("LC_ALL", "C.UTF-8");
    qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString& text) {
        if (!text.startsWith(u"This plugin does not support"))
            print(text);
    });
    QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    QApplication::setAttribute(Qt::AA_Use96Dpi);
    VirtualTimeApplication application(count, arguments);
    QApplication::setOrganizationName(u"Raftarium tests"_s);
    QApplication::setQuitOnLastWindowClosed(false);
    User user(application);
    (void)raft::scenario::find("1");              // The first scenario takes longest to read.
    QThreadPool::globalInstance()->waitForDone(); // A child would lack its threads.
    return (count > 1 ? playScripts(user, scripts) : playSeeds(user)) ? 0 : 1;
}
