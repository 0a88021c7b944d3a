// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/position/report.h"
#include "tests/raftcore/analysis/position/model.h"
#include "tests/raftcore/analysis/position/seeds.h"
#include "tests/support/testclass.h"

namespace tst_notation {

using namespace raft::position;

class NotationTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsLogsAsPeopleWriteThem_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("position");
        QTest::addColumn<QString>("note");
        const auto row = [](const char* text, const char* position, const char* note = "") {
            QTest::newRow(QByteArray(text).toPercentEncoding(" /:,()[]").constData())
                << text << position << note;
        };
        const char* usual = "1 1 2 / 1 1 / -";
        for (const char* text : {"1 1 2 / 1 1 / -",
                                 "1 1 2\r\n1 1\r\n-\r\n",
                                 "\uFEFF1,1,2; 1,1; –",
                                 "1\t1\t2\n1\t1\t\nempty",
                                 "[[1,1,2],[1,1],[]]",
                                 "[1, 1, 2] [1, 1] [ ]",
                                 "(1 1 2), (1 1), ()",
                                 "S1: 1 1 2 S2: 1 1 S3:",
                                 "s2 = [1, 1]\ns3 = []\ns1 = [1, 1, 2]",
                                 "S1 1 1 2\nS2 1 1 -\nS3 - - -",
                                 R"({"S1": [1,1,2], "S2": [1,1], "S3": []})",
                                 "1 1 2, 1 1, -",
                                 "1 1 2 | 1 1 | ∅",
                                 "# week 3\n1 1 2 # the leader\n1 1\n-",
                                 "S1: [1][1][2]\nS2: [1][1]\nS3: -",
                                 "S1：1，1，2；S2：1，1；S3：—",
                                 "S1 (leader): 1 1 2\nS2: 1 1\nS3: -",
                                 "S1: 1 1 2, S2: 1 1, S3: -",
                                 "1;1;2\n1;1;\n-;;",
                                 "1 1 2; 1 1; -\n",
                                 "[1] [1] [2]\n[1] [1]\n[]",
                                 "[[1, 1, 2],\n [1, 1],\n []]",
                                 "S1: 1 1 2, S2: 1 1,\nS3: -",
                                 "S1\t\t1\t1\t2\nS2\t\t1\t1\nS3"})
            row(text, usual);
        row("Figure 7: some logs\nS1: 1 1 2\nS2: 1 1\nS3: -", usual, "heading");
        row("log index 1 2 3\n1 1 2\n1 1\n-", usual, "heading");
        row("\t10\t11\t12\nS1\t1\t1\t2\nS2\t1\t1\nS3", usual, "heading");
        row("| index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | | | |",
            usual, "heading");
        row("leader for term 8: 1 1 2\n(a) 1 1\nb) -", usual, "S2 = a, S3 = b");
        row("1 1 2\n(a) 1 1\n(b) -", usual, "S2 = a, S3 = b");
        row("Server 1: 1 1 2\nServer 2: 1 1\nServer 3: -", usual, "S1 = Server 1");
        row("1. 1 1 2\n2) 1 1\n(3) -", usual, "S1 = 1, S2 = 2, S3 = 3");
        row("Week 3\n1 1 2; 1 1; -", usual, "heading");
        row("1 2 3\n1 1 2\n1", "1 2 3 / 1 1 2 / 1", "counts 1, 2, 3");
        row("1\t1\t2\n2\t1\n3\t1", "1 1 2 / 2 1 / 3 1", "counts 1, 2, 3");
        row("1\t1\t2\r\n\t\t\r\n1\t\t\r\n", "1 1 2 / - / 1");
        row("S1\t1\t1\t2\n\t\t\nS2\t1\t1\nS3\tnone", usual);
        row("Follower: 1\nFollower: 1", "1 / 1", "S2 = Follower");
        row("1 1 2 / / 1.", "1 1 2 / - / 1");
        for (const char* text : {"S1\t1\t\t2\nS2\t1\t\t", "1,,2\n1,,", "| S1 | 1 | | 2 |\n| S2 | 1 | | |"})
            row(text, "1 _ 2 / 1");
        row("112 / 11 / -", usual, "“112” was read as “1 1 2”");
        row("112, 11, -", usual, "“112” was read as “1 1 2”");
        row("112 / 1 1 / -", usual, "“112” was read as “1 1 2”");
        row("11 12 / 11 / 10", "11 12 / [11] / [10]");
        row("[11] / [12]", "[11] / [12]");
        row("1 1 3 / ? / ?", "1 1 3 / ? / ?");
        row("[[1,1,null,2],null,null]", "1 1 _ 2 / ? / ?");
        row("1 - 2 / 1 _ 2", "1 _ 2 / 1 _ 2");
        row("1 2 down / 1 (crashed) / 1", "1 2 down / 1 down / 1");
        row("S1 (down): 1 2\nS2: 1 term=3, votedFor=S3\nS3: [1] (term 3, voted for s3)",
            "1 2 down / 1 term 3 vote S3 / 1 term 3 vote S3");
        row("(a) 1 term 2 vote b\n(b) 1 currentTerm: 2 votedFor: null", "1 term 2 vote S2 / 1 term 2",
            "S1 = a");
    }

    void readsLogsAsPeopleWriteThem()
    {
        QFETCH(QString, text);
        QFETCH(QString, position);
        QFETCH(QString, note);
        const auto reading = readPosition(text.toStdString());
        QVERIFY2(reading, reading ? "" : reading.error().message.c_str());
        QCOMPARE(QString::fromStdString(toText(reading->position)), position);
        const QString notes = raft::Text::join(reading->notes, " ");
        QVERIFY2(note.isEmpty() ? notes.isEmpty() : notes.contains(note), qPrintable(notes));
    }

    void refusalNamesItsCause_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("cause");
        QTest::newRow("nothing") << " \n" << "no logs";
        QTest::newRow("nodes") << QStringLiteral("1/").repeated(10) << "there are 10 logs";
        QTest::newRow("entries") << QStringLiteral("1 ").repeated(21) << "S1 has 21 entries";
        QTest::newRow("term") << "1 / 1 16" << "S2 has term 16";
        QTest::newRow("node's term") << "1 term 99" << "S1 has term 99";
        QTest::newRow("overflow") << "1 100000000000000000000000000" << "terms up to 15";
        QTest::newRow("long") << QStringLiteral("1 ").repeated(1'000'000) << "the text has more than";
        QTest::newRow("zero") << "0 1" << "terms begin at 1";
        QTest::newRow("word") << "1 1 / 1 noop" << "“noop” in the log of S2";
        QTest::newRow("word in the first log") << "1 noop / 1 1" << "“noop” in the log of S1";
        QTest::newRow("command") << "S1: 1 x 2\nS2: 1" << "“x” in the log of S1";
        QTest::newRow("command with a value") << "S1: 1 x←3 1 y=1\nS2: 1 x←3" << "“x←3” in the log of S1";
        QTest::newRow("pairs") << "S1: (1,1) (2,1)\nS2: (1,1)" << "S1 has several brackets";
        QTest::newRow("pairs without labels") << "(1,1), (2,1)\n(1,1)" << "S1 has several brackets";
        QTest::newRow("term.index") << "S1: 1.1 1.2\nS2: 1.1" << "“1.1” in the log of S1";
        QTest::newRow("named terms") << "S1: T1 T1 T2\nS2: T1" << "“T1” in the log of S1";
        QTest::newRow("nodes as columns") << "S1\tS2\tS3\n1\t1\t1\n2\t\t" << "one log in each line";
        QTest::newRow("index:term") << "1:1 2:1 / 1:1" << "“2:” in the log of S1";
        QTest::newRow("index/term") << "S1: 1/1 2/1\nS2: 1/1" << "missing or repeated";
        QTest::newRow("terms as labels") << "T1 / T1 / T2" << "missing or repeated";
        QTest::newRow("hyphens") << "1-1-2 / 1" << "“1-1-2” in the log of S1";
        QTest::newRow("no heading") << "1x 2y / 1 1" << "“1x” in the log of S1";
        QTest::newRow("unknown entry") << "1 ? 2" << "whole log";
        QTest::newRow("stranger") << "1 term 2 vote S7" << "“S7”";
        QTest::newRow("vote alone") << "1 vote S1" << "no term";
    }

    void refusalNamesItsCause()
    {
        QFETCH(QString, text);
        QFETCH(QString, cause);
        const auto reading = readPosition(text.toStdString());
        QVERIFY2(!reading, reading ? toText(reading->position).c_str() : "");
        QVERIFY2(QString::fromStdString(reading.error().message).contains(cause),
                 reading.error().message.c_str());
    }

    void writtenPositionReadsBack()
    {
        for (unsigned seed = 0; seed < 400; ++seed) {
            Position position = model::randomPosition(seed);
            position[seed % position.size()].isDown = true;
            if (seed % 3 == 0)
                position.back().log.reset();
            const std::string link = "raft.html#logs="
                + QUrl::toPercentEncoding(QString::fromStdString(toText(position)))
                      .replace("%20", "+")
                      .toStdString()
                + "&show=run";
            const auto reading = readPosition(textOfLink(link).value());
            QVERIFY2(reading && reading->position == position && reading->notes.empty(),
                     toText(position).c_str());
        }
    }

    void anyTextIsRefusedOrAnswered()
    {
        const QList<QByteArray> pieces =
            QByteArray("1@2@3@11@0@ @ @ @/@\n@,@[@]@(@)@:@-@?@S1@S2@a@term@vote@for@down@index@|@#@\xC3@null")
                .split('@');
        unsigned answered = 0;
        for (unsigned seed = 0; seed < model::seedsOr(20'000); ++seed) {
            std::mt19937 random(seed);
            std::string text;
            for (auto count = random() % 14; count > 0; --count)
                text += pieces[static_cast<qsizetype>(random() % static_cast<unsigned>(pieces.size()))]
                            .toStdString()
                    + (random() % 2 == 0 ? " " : "");
            const auto reading = readPosition(text);
            if (!reading)
                continue;
            ++answered;
            QVERIFY2(isWithinLimits(reading->position)
                         && model::read(toText(reading->position)) == reading->position,
                     text.c_str());
            QVERIFY(!reportOn(reading->position).occurrence.reason.isEmpty());
        }
        QVERIFY(answered > 0);
    }
};

RAFTARIUM_TEST(NotationTest, QCoreApplication)

} // namespace tst_notation

#include "tst_notation.moc"
