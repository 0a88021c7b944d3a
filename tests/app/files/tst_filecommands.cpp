// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/raftcore/files/filefixture.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

namespace tst_filecommands {

using namespace filetest;

namespace {

constexpr const char* lesson = "{\"scenario\": 1,\n\"title\": \"TEXT\",\n\"cluster\": {\"nodes\": "
                               "3},\n\"steps\": [{\"caption\": \"TEXT\"}]\n}\n";
constexpr const char* schedule = "[\n{\"at\": \"50ms\", \"do\": \"kill\", \"node\": \"S1\"}\n]\n";
constexpr const char* dslogs = "000010 VOTE S1 becomes leader of term 1\n000020 INFO S2 größe\n";
constexpr const char* shiviz = "asks b\na {\"a\":1}\nis asked\nb {\"b\":1,\"a\":1}\n";

struct Run {
    int code = -1;
    QByteArray output, error;
};

// A shell command, in which R is the program and LAB a short run.
Run shell(const QString& command)
{
    QProcess process;
    process.start("/bin/sh",
                  {"-c", "R() { \"$0\" \"$@\"; }; LAB() { R lab --nodes 3 --for 100ms \"$@\"; }; " + command,
                   testclass::buildPath("bin/raftarium-cli")});
    process.closeWriteChannel();
    if (!process.waitForFinished(60'000))
        return {};
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

QMap<QString, QByteArray> allFiles()
{
    QMap<QString, QByteArray> files;
    for (QDirIterator each(".", QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); each.hasNext();) {
        const QString path = each.next();
        files[path] = contents(path);
    }
    return files;
}

} // namespace

class FileCommandsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noOutputDestroysAnInputOrAnotherOutput()
    {
        const Scratch scratch;
        put("a.json", lesson);
        put("b.json", lesson);
        put("s.json", schedule);
        put("d.log", dslogs);
        put("key", "0123456789abcdef");
        QCOMPARE(shell("LAB --trace r && ln r hard && ln -s s.json soft && mkdir de && echo {} > de/a.json "
                       "&& R live --nodes 1 --for 100ms --data c")
                     .code,
                 0);
        const auto before = allFiles();
        for (const char* command : {"R scenario run a.json --trace a.json",
                                    "R scenario run a.json --junit ./a.json",
                                    "R scenario run --junit a.json b.json",
                                    "R scenario run --trace a.json b.json",
                                    "R scenario run a.json --junit de/a.json",
                                    "R scenario run a.json --junit x --trace x",
                                    "LAB --schedule s.json --trace soft",
                                    "LAB --schedule - --save-schedule s.json < s.json",
                                    "LAB --trace x --save-schedule de/../x",
                                    "LAB --trace - --save-schedule /dev/stdout",
                                    "LAB --json --trace -",
                                    "LAB --trace c/S1.db",
                                    "R trace export --format csv r -o hard",
                                    "R trace export --format csv r >> r",
                                    "R trace import --format dslogs d.log -o d.log",
                                    "R soak --seeds 1 --scenario x --trace x",
                                    "R experiment elections --trials 1 --csv a.json",
                                    "R live --for 1ms --key-file key --trace key",
                                    "R live --for 1ms --data c --trace c/cluster.json",
                                    "R live --for 1ms --data new --trace new/S1.db"}) {
            const Run run = shell(command);
            QVERIFY2(run.code == 2 && run.error.contains("cannot be written"), command + run.error);
            QVERIFY2(allFiles() == before, command);
        }
    }

    void earlierOutputsAreOverwrittenAndKeepTheirMode()
    {
        const Scratch scratch;
        put("a.json", lesson);
        put("d.log", dslogs);
        QCOMPARE(shell("LAB --trace x.part && touch x && chmod 600 x").code, 0);
        const auto mode = QFile::permissions("x");
        for (const char* command :
             {"LAB --trace x", "LAB --save-schedule x", "R scenario run a.json --junit x",
              "R trace export --format csv x.part -o x", "R scenario run a.json --trace x",
              "R trace import --format dslogs d.log -o x"}) {
            const QByteArray before = contents("x");
            QVERIFY2(shell(command).code == 0 && contents("x") != before, command);
            QCOMPARE(QFile::permissions("x"), mode);
            QCOMPARE(fileNames(), (QStringList{"a.json", "d.log", "x", "x.part"}));
        }
        QCOMPARE(shell("LAB --trace /dev/null --save-schedule /dev/null").code, 0);
        QCOMPARE(shell("R live --nodes 1 --for 100ms --data new --trace new/run.raftlog").code, 0);
    }

    void standardOutputAndPipesCarryOnlyTheFile()
    {
        const Scratch scratch;
        put("d.log", dslogs);
        QCOMPARE(shell("LAB --trace r && R trace import --format dslogs - -o i < d.log").code, 0);
        QCOMPARE(shell("cat d.log | R trace import --format dslogs - -o -").output, contents("i"));
        QVERIFY(!QFile::exists("-"));
        for (const char* command : {"LAB --trace -", "LAB --trace /dev/stdout", "LAB --trace x > x; cat x",
                                    "mkfifo p; LAB --trace p >&2 & cat p; wait"}) {
            const Run run = shell(command);
            QVERIFY2(run.output == contents("r") && run.error.contains("Event hash"), command);
        }
        QCOMPARE(shell("echo first > y; LAB --trace /dev/stdout >> y; cat y").output,
                 "first\n" + contents("r"));
        QCOMPARE(shell("R trace export --format shiviz - < r").output,
                 shell("R trace export --format shiviz r").output);
    }

    void everyInputReadsTheSameInEverySavedForm()
    {
        const Scratch scratch;
        const QList<std::pair<QString, QByteArray>> inputs{
            {"R scenario run in", lesson},
            {"LAB --schedule in --trace -", schedule},
            {"R trace import --format dslogs in -o - 2>&1", dslogs},
            {"R trace import --format shiviz in -o - 2>&1", shiviz},
            {"R trace check in", shell("LAB --trace -").output}};
        for (const auto& [command, text] : inputs) {
            put("in", text);
            const Run clean = shell(command);
            QVERIFY2(clean.code == 0, clean.error);
            auto forms = savedForms(text);
            forms["blank lines"] = "\n" + QByteArray(text).replace("\n", "\n\n");
            if (text == lesson || text == schedule)
                forms["typed"] = "/* mine */" + text.chopped(3) + ", // last" + text.right(3);
            for (auto form = forms.begin(); form != forms.end(); ++form) {
                put("in", *form);
                const Run run = shell(command);
                // Blank lines move the source lines of an import, and with them its hash.
                static const QRegularExpression moved(R"re("source":[[{][^\]}]*|"hash":"\w+")re");
                const bool movesLines = form.key() == "blank lines" && command.contains("import");
                const auto kept = [&](QString output) { return movesLines ? output.remove(moved) : output; };
                QVERIFY2(run.code == 0 && kept(run.output) == kept(clean.output),
                         qPrintable(command + ": " + form.key() + run.error));
            }
        }
    }

    void hugeFilesAreRefusedByTheirSize()
    {
        const Scratch scratch;
        put("in", "");
        QVERIFY(QFile::resize("in", qint64{3} << 30));
        QVERIFY(shell("LAB --schedule in").error.contains("the file is longer than 64 MiB"));
        QVERIFY(shell("R scenario check in").error.contains("the file is longer than 4 MiB"));
        QVERIFY(shell("R trace import --format dslogs in -o x")
                    .error.contains("the file is longer than 256 MiB"));
    }

    void longLogLinesAreKeptOrReported()
    {
        const Scratch scratch;
        const QByteArray words = QByteArray(100'000, 'x') + "END";
        put("in", "000010 LOG1 S1 appends entry 1 of term 1: " + words + '\n');
        const Run whole = shell("R trace import --format dslogs in -o -");
        QVERIFY(whole.code == 0 && whole.output.count(words) == 2 && whole.error.isEmpty());
        put("in", "000010 INFO S1 -> S2 " + words + words + '\n');
        const Run shortened = shell("R trace import --format dslogs in -o x && R trace check x");
        QVERIFY2(shortened.code == 0 && shortened.error.contains("shortened"), shortened.error);
    }

    void anImportWithTooManyNodesWritesNothing()
    {
        const Scratch scratch;
        put("x", "old");
        for (const auto& [format, line] :
             {std::pair{"dslogs", "000010 INFO S%1 up\n"}, std::pair{"shiviz", "h%1 {\"h%1\":1}\nup\n"}}) {
            QString log;
            for (int node = 0; node < 1025; ++node)
                log += QString(line).arg(node);
            put("in", log.toUtf8());
            const Run run = shell(QString("R trace import in -o x --format ") + format);
            QVERIFY2(run.code == 3 && run.error.contains("more than 1024 nodes"), run.error);
            QCOMPARE(contents("x"), "old");
        }
    }

    void anImportDetectsTheFormatAndPicksARun()
    {
        const Scratch scratch;
        put("in",
            "Test (3A): one ...\nnode 1 becomes leader, term 1\n  ... Passed\n"
            "Test (3A): two ...\nnode 2 becomes leader, term 1\n--- FAIL: TestTwo\n");
        QVERIFY(shell("R trace import in").output.contains("*  2  Test (3A): two [Failed]"));
        QVERIFY(shell("R trace import in -o -").output.contains("\"nodes\":[\"S2\"]"));
        QVERIFY(shell("R trace import in --run one -o -").output.contains("\"nodes\":[\"S1\"]"));
        QCOMPARE(shell("R trace import in --run 3 -o x").code, 2);
        put("in", "oak rules 3\n");
        const QString import = "export XDG_CONFIG_HOME=$PWD; R trace import in -o x ";
        QCOMPARE(shell(import).code, 3);
        QVERIFY(!QFile::exists("x"));
        QCOMPARE(shell(import + "--pattern 'leader: {node} rules {term}' --save-patterns").code, 0);
        QVERIFY(shell(import + "--json").output.contains("\"node\":\"oak\",\"term\":3"));
    }

    void eventTextThatEndsLikeAClockStaysText()
    {
        const Scratch scratch;
        put("in", "a {\"a\":1}\nset x {\"x\":1}\n");
        const Run run = shell("R trace import --format shiviz in -o -");
        QVERIFY2(run.output.contains("\"nodes\":[\"a\"]") && run.output.contains("set x"), run.output);
    }

    void everyScriptReachesTheTerminal()
    {
        const Scratch scratch;
        // Hebrew with a mark, Arabic, Persian with a non-joiner, Sinhala and emoji with joiners, and a flag with tags.
        for (const QString words : {"שלום\u200F!", "مرحبا", "می\u200Cخواهم", "ශ්\u200Dරී", "👩\u200D💻",
                                    "🏴\U000E0067\U000E0062\U000E007F", "\U0001FAE8"}) {
            for (const char* option : {"--note '%1@1ms'", "--for 1s --verbose --write 'k=%1@500ms'"}) {
                const QString printed = shell("LAB " + QString(option).arg(words)).output;
                QVERIFY2(printed.contains(words), qPrintable(words + option));
                QVERIFY(!printed.contains(QRegularExpression(R"([\x{FFFD}\x{2066}-\x{2069}])")));
            }
        }
        for (const char16_t control : {u'\x202A', u'\x202D', u'\x202E', u'\x2066', u'\x2067', u'\x2028'}) {
            const QString printed = shell(QString("LAB --note 'שלום%1x@1ms'").arg(QChar(control))).output;
            QVERIFY2(printed.contains("שלום\uFFFDx"), qPrintable(printed));
        }
    }

    void noEscapeFromAFileOrArgumentReachesTheTerminal()
    {
        const Scratch scratch;
        const QByteArray awkward = "MARK\\u001b[2J\\u009b\\u0007\\r\\nSafety: forged";
        put("a.json", QByteArray(lesson).replace("TEXT", awkward));
        put("bad.json", QByteArray(lesson).replace("caption", awkward));
        put("r",
            QByteArray(
                "{\"raftlog\":1,\"mode\":\"import:TEXT\",\"nodes\":[\"S1\"],\"rulesOff\":[\"TEXT\"]}\n")
                .replace("TEXT", awkward));
        for (const char* command :
             {"R scenario run a.json", "R scenario run --json a.json", "R scenario check bad.json",
              "R trace check r", "R trace stats r", "R trace stats --json r",
              "R trace export --format csv r -o x", "R 'MARK\x1b[2J'", "R trace check 'MARK\x1b[2J'",
              "LAB --note 'MARK\x1b[2J@1ms'", "LAB --json --note 'MARK\xC2\x9B@1ms'",
              "LAB --trace 'MARK\x1b[2J'"}) {
            const Run run = shell(command);
            const QString printed = run.output + run.error;
            QVERIFY2(printed.contains("MARK") && !printed.contains(QRegularExpression("[^\\P{Cc}\\n]")),
                     QByteArray(command).toPercentEncoding(" "));
            QVERIFY(!run.output.contains("\nSafety: forged"));
        }
    }
};

RAFTARIUM_TEST(FileCommandsTest, QCoreApplication)

} // namespace tst_filecommands

#include "tst_filecommands.moc"
