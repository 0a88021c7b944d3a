// SPDX-License-Identifier: MIT
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QtTest>

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace tst_runs {

// The program as a person runs it, over real sockets.
class CommandLineTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyFeatureOfALiveRunIsToldRecordedAndCounted()
    {
        const QString file = m_directory.filePath(QStringLiteral("run.raftlog"));
        const QStringList asked{
            "--nodes", "3", "--memory", "--for", "3s", "--append", "50/s", "--snapshot-entries", "40", "--kept-entries", "5",
            "--client", "bob,session,retries=3,node=S2", "--write", "set x 1@300ms,client=bob", "--read", "get x@600ms,mode=lease",
            "--read", "get x@600ms,mode=local", "--read", "get x@600ms,mode=read-index", "--read", "get x@600ms,mode=log",
            "--retry", "bob:2@700ms", "--add", "S4@800ms", "--members", "S1,S2,S3,S4@1s", "--transfer", "1.5s", "--snapshot",
            "S4@1.8s", "--tune", "heartbeat=20ms@2s", "--members-single", "S2,S3,S4@2.2s", "--forget-leader", "S2@2.4s", "--forget-leader", "S3@2.4s",
            "--rule", "preVote=off@2.5s", "--rule", "preVote=on@2.6s", "--note", "nearly over@2.7s", "--rule-off",
            "fastBacktracking", "--trace", file};
        const Run live = run(QStringList{QStringLiteral("live")} + asked);
        QVERIFY2(live.code == 0, qPrintable(live.error + live.output.right(4'000)));
        // Who leads is chance, and whether there is something new to take a snapshot of.
        const QRegularExpression vain(QStringLiteral("raftarium-cli: S\\d has (no leader to forget|applied no new entries).*\n"));
        QCOMPARE(QString(live.error).remove(vain), QString());
        for (const char* told : {"rules that safety does not need", "fastBacktracking (§5.3)", "“bob” to open a session", "(lease)",
                                 "(local, may be stale)", "(ReadIndex)", "(through the log)", "is added as a new node",
                                 "enters joint consensus", "steps down so that", "takes a snapshot", "heartbeat interval 20 ms",
                                 "make a single-server change", "is told to forget its leader", "turn off the rule",
                                 "nearly over", "every property held"})
            QVERIFY2(live.output.contains(QString::fromUtf8(told)), told);

        const Run check = run({QStringLiteral("trace"), QStringLiteral("check"), file});
        QVERIFY2(check.code == 0, qPrintable(check.output));
        QVERIFY(!check.output.contains(QLatin1String("***")) && check.output.contains(QLatin1String("preVote (")));

        const Run stats = run({QStringLiteral("trace"), QStringLiteral("stats"), QStringLiteral("--json"), file});
        QCOMPARE(stats.code, 0);
        const QJsonObject numbers = QJsonDocument::fromJson(stats.output.toUtf8()).object();
        QCOMPARE(numbers.value(QLatin1String("violations")).toInt(-1), 0);
        QCOMPARE(numbers.value(QLatin1String("transfersDone")).toInt(), 1);
        QCOMPARE(numbers.value(QLatin1String("sessionsOpened")).toInt(), 1);
        QCOMPARE(numbers.value(QLatin1String("duplicates")).toInt(), 1); // bob's retry took no effect
        QVERIFY(numbers.value(QLatin1String("retries")).toInt() >= 1);
        QVERIFY(numbers.value(QLatin1String("memberChanges")).toInt() >= 2);
        QVERIFY(numbers.value(QLatin1String("snapshotsTaken")).toInt() >= 2);
        const QJsonObject reads = numbers.value(QLatin1String("readsByMode")).toObject();
        for (const char* mode : {"log", "read-index", "lease", "local"})
            QVERIFY2(reads.value(QLatin1String(mode)).toInt() == 1, mode);
        QVERIFY(run({QStringLiteral("trace"), QStringLiteral("stats"), file}).output.contains(QLatin1String("Sessions")));
    }

    // S1 replies in term 3 to a heartbeat of term 1. The reply reaches S3, which leads again and has just been replaced.
    void aLateReplyToAnEarlierTermConfirmsNoRead()
    {
        const Run lab = run({"lab", "--nodes", "3", "--seed", "1", "--delay", "2ms", "--for", "2s", "--write", "set x 1@100ms,client=w,node=S3",
                             "--rule-packet", "delay,types=heartbeat,from=S3,to=S1,count=1,delay=550ms@450ms",
                             "--transfer", "S2@700ms", "--transfer", "S3@800ms",
                             "--rule-packet", "delay,from=S1,to=S3,count=1,delay=240ms@1011ms",
                             "--rule-packet", "drop,to=S3@1030ms", "--rule-packet", "drop,from=S3@1030ms",
                             "--write", "set x 2@1230ms,client=w,node=S1", "--read", "get x@1250ms,client=r,node=S3", "--verbose"});
        QVERIFY2(lab.code == 0 && lab.output.contains(QLatin1String("every property held")), qPrintable(lab.output.right(2'000)));
        QVERIFY(lab.output.contains(QLatin1String("the message is from term 1, but the receiver is already in term 3")));
    }

    void repeatsAreFoldedUnlessVerbose()
    {
        const QStringList lab{"lab", "--nodes", "3", "--seed", "1", "--for", "5s", "--isolate", "S2@1s"};
        const QString folded = run(lab).output;
        QCOMPARE(folded.count(QLatin1String("lost: PreVote")), 4); // for each link, the first loss and a count
        QVERIFY(folded.contains(QLatin1String("more like this")));
        QVERIFY(run(lab + QStringList{"--verbose"}).output.count(QLatin1String("lost: PreVote")) > 100);
        QVERIFY(run(lab + QStringList{"--json"}).output.count(QLatin1String("\"kind\":\"lost\"")) > 100);
    }

    void anOutageWithSelectorsRunsReplaysAndIsSaved()
    {
        const QString file = m_directory.filePath(QStringLiteral("outage.raftlog")), saved = m_directory.filePath(QStringLiteral("outage.json"));
        const QStringList lab{"lab", "--for", "3s", "--rules", "figure-2", "--quiet"};
        const Run first = run(lab + QStringList{"--cut", "S3->s1,for=200ms,every=1s@1s", "--rule", "PreVote=on,node=s2@1s", "--isolate", "leader@2s",
                                                "--disk-stall", "Leader@2s", "--partition", "random-2|others,for=10ms@500ms", "--trace", file,
                                                "--save-schedule", saved});
        QVERIFY2(first.code == 0 && first.error.isEmpty(), qPrintable(first.error));
        QCOMPARE(run({"trace", "replay", file}).code, 0);
        const QString hash = QRegularExpression(QStringLiteral("Event hash \\w+")).match(first.output).captured();
        QVERIFY(!hash.isEmpty() && run(lab + QStringList{"--schedule", saved}).output.contains(hash));
    }

    void twoRecordingsAreCompared()
    {
        const QString a = m_directory.filePath("a.raftlog"), b = m_directory.filePath("b.raftlog");
        const QStringList lab = QString("lab --nodes 5 --seed 7 --delay 10ms --for 4s --append 20/s --isolate S5@1s --kill S3@2s --heal-at 2100ms --time-out S5@2150ms --quiet --trace").split(u' ');
        run(lab + QStringList{a});
        run(lab + QStringList{b, "--rule-off", "election-restriction"});
        const auto both = QJsonDocument::fromJson(run({"trace", "compare", "--json", a, b}).output.toUtf8());
        QCOMPARE(both["a"]["safety"].toString(), "holds");
        QCOMPARE(both["a"]["committed"].toInt(), 82);
        QCOMPARE(both["b"]["violations"].toInt(), 67);
        QCOMPARE(run({"trace", "compare", a}).code, 2);
    }

    void helpListsEveryOptionAndEndsWell()
    {
        const Run help = run({QStringLiteral("live"), QStringLiteral("--help-all")});
        QCOMPARE(help.code, 0);
        for (const char* option : {"--add", "--members ", "--members-single", "--abort-change-at", "--transfer", "--abort-transfer-at",
                                   "--snapshot ", "--forget-leader", "--tune", "--client", "--read", "--write", "--retry", "--rule ",
                                   "--rule-off", "--snapshot-entries", "--kept-entries", "--max-inflight ", "--max-reads"})
            QVERIFY2(help.output.contains(QLatin1String(option)), option);
        const QString trace = run({"trace", "--help"}).output;
        for (const char* command : {"trace check", "trace stats", "trace export", "trace import", "trace replay"})
            QVERIFY2(trace.contains(QLatin1String(command)), command);
    }

    void wrongArgumentsEndWithTwoAndARefusedCommandIsToldWithoutEndingTheRun()
    {
        const Run wrong = run({QStringLiteral("live"), QStringLiteral("--members"), QStringLiteral("S1")});
        QCOMPARE(wrong.code, 2);
        QVERIFY2(wrong.error.contains(QLatin1String("--members")), qPrintable(wrong.error));
        const Run refused = run({"live", "--nodes", "1", "--memory", "--for", "500ms", "--quiet", "--tune", "heartbeat=9s@200ms"});
        QCOMPARE(refused.code, 0);
        QVERIFY2(refused.error.contains(QLatin1String("heartbeat")), qPrintable(refused.error));
        const Run atTheEnd = run({"live", "--nodes", "1", "--memory", "--for", "200ms", "--quiet", "--tune", "heartbeat=9s@200ms"});
        QCOMPARE(atTheEnd.code, 0);
        QCOMPARE(atTheEnd.error, refused.error);
        for (const char* command : {"live", "lab"}) {
            const Run tooLate = run({command, "--nodes", "1", "--for", "200ms", "--quiet", "--tune", "heartbeat=9s@200001us"});
            QCOMPARE(tooLate.code, 0);
            QCOMPARE(tooLate.error, QStringLiteral("raftarium-cli: 1 command will be skipped, because the run ends at 200 ms\n"));
        }
    }

    void aClusterThatIsOpenedAgainKeepsItsNodesAndTimersAndSaysSo()
    {
        const QStringList brief{"live", "--for", "100ms", "--quiet", "--data", m_directory.filePath(QStringLiteral("kept"))};
        const Run first = run(brief + QStringList{"--nodes", "3", "--heartbeat", "20ms", "--max-reads", "7"});
        QCOMPARE(first.code, 0);
        QCOMPARE(first.error, QString());
        const Run same = run(brief + QStringList{"--nodes", "3", "--heartbeat", "20ms"});
        QCOMPARE(same.code, 0);
        QCOMPARE(same.error, QString());
        const Run other = run(brief + QStringList{"--nodes", "5", "--heartbeat", "30ms", "--max-reads", "7", "--election", "200ms-300ms"});
        QCOMPARE(other.code, 0);
        const QStringList said = other.error.trimmed().split(QLatin1Char('\n'));
        QCOMPARE(said.size(), 2);
        QVERIFY2(said[0].contains(QLatin1String("--nodes 5:")) && said[0].contains(QLatin1String("(3)")), qPrintable(other.error));
        QVERIFY2(said[1].contains(QLatin1String("--heartbeat 30ms")) && said[1].contains(QLatin1String("--election 200ms-300ms")),
                 qPrintable(other.error));
        QVERIFY2(!said[1].contains(QLatin1String("max-reads")), qPrintable(other.error)); // that is as it was asked for
    }

    void aClusterThatWasLeftWithoutARuleComesBackWithoutItAndSaysSo()
    {
        const QStringList brief{"live", "--nodes", "3", "--for", "300ms", "--data", m_directory.filePath(QStringLiteral("ruleless"))};
        QCOMPARE(run(brief + QStringList{"--rule-off", "preVote"}).error, QString());
        const Run again = run(brief);
        QCOMPARE(again.code, 0);
        QVERIFY2(again.error.contains(QLatin1String("preVote")) && again.error.count(QLatin1Char('\n')) == 1, qPrintable(again.error));
        QVERIFY(again.output.startsWith(QLatin1String("This run differs in rules")));
        run(brief + QStringList{"--rule", "preVote=on@0s"}); // what is switched while it runs is kept, too
        const Run whole = run(brief);
        QCOMPARE(whole.error, QString());
        QVERIFY(!whole.output.contains(QLatin1String("This run differs in rules")));
    }

    void onlyARuleThatProtectsSafetyGetsAWarning()
    {
        const auto warns = [](const QStringList& off) {
            QStringList arguments{"lab", "--nodes", "3", "--for", "10ms"};
            for (const QString& rule : off)
                arguments << "--rule-off" << rule;
            const Run lab = run(arguments);
            return std::pair(lab.output.count(off.first() + " ("), lab.output.count(QLatin1String("Raft's guarantees")));
        };
        // Each is named at the beginning and at the end.
        for (const char* rule : {"pipelining", "preVote", "checkQuorum", "noOpAtTermStart", "randomTimeouts"})
            QVERIFY2(warns({rule}) == (std::pair<qsizetype, qsizetype>(2, 0)), rule);
        QCOMPARE(warns({"electionRestriction"}).second, 2);
        QCOMPARE(warns({"pipelining", "electionRestriction"}).second, 2);
    }

    void aRunWithoutARuleSaysSoHoweverItIsTold()
    {
        const QStringList lab{"lab", "--nodes", "3", "--for", "500ms"};
        const Run back = run(lab + QStringList{"--quiet", "--rule", "oneVoteATerm=off@100ms", "--rule", "oneVoteATerm=on@200ms"});
        QVERIFY2(back.output.contains(QLatin1String("*** Rules of Raft were off")), qPrintable(back.output)); // though it is on again
        const Run json = run(lab + QStringList{"--json", "--rule-off", "preVote"});
        const QJsonObject first = QJsonDocument::fromJson(json.output.section(QLatin1Char('\n'), 0, 0).toUtf8()).object();
        QCOMPARE(first.value(QLatin1String("kind")).toString(), QStringLiteral("rule"));
        QCOMPARE(first.value(QLatin1String("name")).toString(), QStringLiteral("preVote"));
        QCOMPARE(first.value(QLatin1String("on")).toBool(true), false);
    }

    void messagesThatOutliveTheElectionTimerAreWarnedOf()
    {
        const QStringList lab{"lab", "--nodes", "3", "--for", "1s", "--quiet"};
        QCOMPARE(run(lab + QStringList{"--delay", "10ms"}).error, QString());
        const Run slow = run(lab + QStringList{"--delay", "200ms"});
        QVERIFY2(slow.error.contains(QLatin1String("200 ms")) && slow.error.count(QLatin1Char('\n')) == 1, qPrintable(slow.error));
        const Run tuned = run(lab + QStringList{"--delay", "20ms", "--tune", "election=15ms-25ms heartbeat=5ms@500ms"});
        QVERIFY2(tuned.error.contains(QLatin1String("15 ms")), qPrintable(tuned.error));
        const Run faulty = run({"live", "--nodes", "3", "--memory", "--for", "400ms", "--quiet", "--link-delay", "300ms@100ms"});
        QVERIFY2(faulty.error.contains(QLatin1String("300 ms")), qPrintable(faulty.error));
    }

    void chaosInTheLabIsDrawnFromTheSeedAndIsAScheduleLikeAnyOther()
    {
        const QString file = m_directory.filePath(QStringLiteral("chaos.json"));
        const QStringList calm{"lab", "--nodes", "5", "--seed", "7", "--for", "5s", "--append", "20/s", "--delay", "5ms", "--quiet"};
        const auto hashOf = [](const Run& run) { return run.output.section(QStringLiteral("Event hash "), 1).section(QLatin1Char('\n'), 0, 0); };
        const Run wild = run(calm + QStringList{"--chaos", "--save-schedule", file});
        QCOMPARE(wild.code, 0);
        QVERIFY(!hashOf(wild).isEmpty());
        QCOMPARE(hashOf(run(calm + QStringList{"--chaos"})), hashOf(wild));
        QVERIFY(hashOf(run(calm)) != hashOf(wild));
        const QString trace = m_directory.filePath(QStringLiteral("chaos.raftlog"));
        QCOMPARE(hashOf(run(calm + QStringList{"--chaos", "--trace", trace})), hashOf(wild));
        QFile recorded(trace);
        QVERIFY(recorded.open(QIODevice::ReadOnly));
        QVERIFY(recorded.readAll().trimmed().endsWith("\"kind\":\"end\",\"hash\":\"" + hashOf(wild).toUtf8() + "\"}"));
        QFile schedule(file);
        QVERIFY(schedule.open(QIODevice::ReadOnly));
        QVERIFY(schedule.readAll().count("\"do\"") > 5);
        QCOMPARE(hashOf(run({"lab", "--nodes", "5", "--seed", "7", "--for", "5s", "--delay", "5ms", "--quiet", "--schedule", file})), hashOf(wild));
    }

    void whatASoakFindsIsKeptAsAScenarioThatShowsIt()
    {
        const QString file = m_directory.filePath(QStringLiteral("found.json"));
        const Run soak = run({"soak", "--nodes", "5", "--for", "10s", "--seeds", "1", "--jobs", "1", "--rule-off", "electionRestriction", "--scenario", file});
        QCOMPARE(soak.code, 1);
        QVERIFY2(soak.output.contains(QLatin1String("Saved as a scenario: ") + file), qPrintable(soak.output + soak.error));
        const Run shown = run({QStringLiteral("scenario"), QStringLiteral("run"), file});
        QVERIFY2(shown.code == 0, qPrintable(shown.output + shown.error));
        QVERIFY(shown.output.contains(QLatin1String("violation: ")));
    }

    void aScenarioOverSocketsEndsAndIsRecorded()
    {
        const QString file = m_directory.filePath(QStringLiteral("hello.json")), trace = m_directory.filePath(QStringLiteral("hello.raftlog"));
        QFile scenario(file);
        QVERIFY(scenario.open(QIODevice::WriteOnly));
        scenario.write(R"({"scenario": 1, "title": "Nothing to wait for", "cluster": {"nodes": 3}, "steps": [{"caption": "Hello."}]})");
        scenario.close();
        const Run live = run({"scenario", "run", "--live", "--trace", trace, file});
        QVERIFY2(live.code == 0, qPrintable(live.error));
        QCOMPARE(run({"trace", "check", trace}).code, 0);
        QCOMPARE(run({"trace", "check", "--json", trace}).code, 2);
        const Run unknown = run({"scenario", "run", "--variant", "standard", "--variant", "other", file});
        QVERIFY2(unknown.code == 2 && unknown.error.contains(QLatin1String("other")), qPrintable(unknown.error));
    }

    void whatIsWrittenTakesItsPlaceOnlyWhenItIsWhole()
    {
        const QString run1 = m_directory.filePath(QStringLiteral("short.raftlog")), file = m_directory.filePath(QStringLiteral("out.csv")),
                      link = m_directory.filePath(QStringLiteral("link.csv"));
        QCOMPARE(run({"lab", "--nodes", "3", "--for", "500ms", "--quiet", "--trace", run1}).code, 0);
        const QStringList toLink{"trace", "export", "--format", "csv", run1, "-o", link};
        QVERIFY(QFile(file).open(QIODevice::WriteOnly) && QFile::link(file, link));
        QCOMPARE(run(toLink).code, 0);
        QVERIFY(QFileInfo(link).isSymLink() && QFileInfo(file).size() > 1'000);

        // What is no file is written to, and stays what it is.
        const Run printed = run({"trace", "export", "--format", "csv", run1, "-o", "/dev/stdout"});
        QVERIFY2(printed.code == 0 && printed.output.startsWith(QLatin1String("n,t_us,kind")), qPrintable(printed.error));

        // What comes through a pipe can be read only once.
        QProcess piped;
        piped.start(QStringLiteral("/bin/sh"), {"-c", "cat \"$1\" | \"$0\" trace export --format csv /dev/stdin", testclass::buildPath("bin/raftarium-cli"), run1});
        QVERIFY(piped.waitForFinished(60'000));
        QCOMPARE(QString::fromUtf8(piped.readAllStandardOutput()), printed.output);

        const qint64 size = QFileInfo(file).size();
        const Run refused = run({"trace", "export", "--format", "etcd-tla", "--from", "100ms", run1, "-o", file});
        QCOMPARE(refused.code, 3);
        QCOMPARE(QFileInfo(file).size(), size);
        QCOMPARE(QDir(m_directory.path()).entryList({QStringLiteral("*.part*")}), QStringList());
    }

    void whatCanNeverBeGivenIsAWrongArgument()
    {
        const QStringList lab{"lab", "--for", "1s", "--quiet"}, live{"live", "--for", "1s", "--quiet"};
        for (const QStringList& command : {lab, live}) {
            for (const QStringList& wrong : {QStringList{"--cut", "S1->S9@500ms"}, QStringList{"--kill", "S9@500ms"},
                                             QStringList{"--add", "leader@500ms"}, QStringList{"--add", "Follower-2@500ms"},
                                             QStringList{"--rule-packet", "drop,types=foo@500ms"}}) {
                const Run refused = run(command + wrong);
                QCOMPARE(refused.code, 2);
                QVERIFY2(refused.output.isEmpty() && refused.error.count(QLatin1Char('\n')) == 1, qPrintable(refused.error));
            }
        }
        const Run added = run(lab + QStringList{"--add", "300ms", "--kill", "S6@500ms", "--cut", "leader->random-2@600ms"});
        QVERIFY2(added.code == 0 && added.error.isEmpty(), qPrintable(added.error));
        const Run gap = run(lab + QStringList{"--add", "S9@200ms", "--add", "300ms", "--kill", "S6@500ms"}); // the next free name
        QVERIFY2(gap.code == 0 && gap.error.isEmpty(), qPrintable(gap.error));
        const Run late = run(lab + QStringList{"--kill", "S2@10s"});
        QVERIFY2(late.code == 0 && late.error.count(QLatin1Char('\n')) == 1, qPrintable(late.error));
    }

    void whatCannotBeWrittenIsSaidBeforeTheWork()
    {
        const QString nowhere = m_directory.filePath(QStringLiteral("none/file"));
        for (const QStringList& arguments : {QStringList{"experiment", "elections", "--trials", "1000000", "--csv", nowhere},
                                             QStringList{"lab", "--for", "1h", "--save-schedule", nowhere},
                                             QStringList{"scenario", "run", "all", "--junit", nowhere}}) {
            const Run lost = run(arguments);
            QCOMPARE(lost.code, 3);
            QCOMPARE(lost.output, QString());
            QVERIFY2(lost.error.contains(nowhere) && lost.error.count(QLatin1Char('\n')) == 1, qPrintable(lost.error));
        }
        const Run nameless = run({"live", "--for", "100ms", "--data", ""});
        QVERIFY2(nameless.code == 2 && nameless.error.contains(QLatin1String("--data")), qPrintable(nameless.error));
        const Run full = run({"lab", "--for", "100ms", "--quiet"}, QStringLiteral("/dev/full"));
        QVERIFY2(full.code == 3 && full.error.contains(QLatin1String("standard output")), qPrintable(full.error));
    }

    void aRunWhoseReaderHasGoneIsStillClosedProperly()
    {
        const QString file = m_directory.filePath(QStringLiteral("unread.raftlog"));
        QProcess process;
        process.start(QStringLiteral("/bin/sh"), {"-c", "\"$0\" live --nodes 3 --append 50/s --trace \"$1\" | head -n 1",
                                                  testclass::buildPath("bin/raftarium-cli"), file});
        QVERIFY(process.waitForFinished(60'000));
        QFile trace(file);
        QVERIFY(trace.open(QIODevice::ReadOnly));
        QVERIFY(trace.readAll().contains("\"kind\":\"end\""));
    }

private:
    struct Run {
        int code = -1;
        QString output, error;
    };
    static Run run(const QStringList& arguments, const QString& output = {})
    {
        QProcess process;
        if (!output.isEmpty())
            process.setStandardOutputFile(output);
        process.start(testclass::buildPath("bin/raftarium-cli"), arguments);
        if (!process.waitForFinished(300'000)) // A soak under a sanitizer takes a minute.
            return {};
        return {process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1,
                QString::fromUtf8(process.readAllStandardOutput()), QString::fromUtf8(process.readAllStandardError())};
    }
    QTemporaryDir m_directory;
};

RAFTARIUM_TEST(CommandLineTest, QCoreApplication)

} // namespace tst_runs

#include "tst_runs.moc"
