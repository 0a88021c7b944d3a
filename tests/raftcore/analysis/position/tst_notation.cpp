// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/position/report.h"
#include "tests/raftcore/analysis/position/model.h"
#include "tests/raftcore/analysis/position/seeds.h"
#include "tests/support/testclass.h"

namespace tst_notation {

using namespace raft::position;

namespace {

// One log has three entries, because very short logs can have a second reading.
Position positionToWrite(std::mt19937& random)
{
    Position position = model::tangledPosition(random, 2 + random() % 5, 5);
    position.front().log->resize(3 + random() % 3, 6);
    const std::uint64_t offset = random() % 2 * 16;
    for (Node& node : position) {
        for (std::uint64_t& term : *node.log)
            term += offset;
        node.isDown = random() % 5 == 0;
        if (random() % 3 == 0)
            node.term = 7 + offset;
        if (node.term && random() % 2 == 0)
            node.votedFor = 1;
    }
    position[1].isLeader = random() % 2 == 0;
    return position;
}

QString inRandomForm(const Position& position, std::mt19937& random)
{
    const auto anyOf = [&](const QStringList& forms) {
        return forms[static_cast<qsizetype>(random() % static_cast<unsigned>(forms.size()))];
    };
    const bool hasColumns = random() % 4 == 0;
    const QString entry = hasColumns || random() % 2 == 0
        ? anyOf({"$", "$", "T$"})
        : anyOf({"[$]", "(#,$)", "($, #)", "[$:#]", "#:$", "$,#", "#/$", "$.#", "$@#", "<#, T$>",
                 "{term: $, index: #}"});
    const QString name = anyOf({"S%1", "s%1", "Node %1", "server-%1", "Server #%1"});
    const QString gap =
        anyOf(hasColumns ? QStringList{" | ", "\t", " ", ";"} : QStringList{" ", ", ", "\t", " | "});
    const QString line =
        anyOf({"%1 %3: %2", "%1: [%2] %3", "- %1: %2 %3", "%1 %3 = [%2]", "%1  %2 %3", "%1 %3:\n  [%2]"});
    QStringList lines;
    std::size_t longest = 0;
    for (const Node& node : position)
        longest = std::max(longest, node.log->size());
    for (std::size_t index = 0; hasColumns && index <= longest; ++index)
        lines << (index == 0 ? anyOf({"index", "Idx"}) : QString::number(index)).leftJustified(6);
    for (std::size_t i = 0; i < position.size(); ++i) {
        const Node& node = position[i];
        QStringList facts{
            node.isLeader ? "Leader" : "",
            node.term ? anyOf({"term %1", "currentTerm=%1", "current term: %1"}).arg(*node.term) : "",
            node.votedFor ? anyOf({"vote %1", "votedFor=%1", "voted for %1"}).arg(name.arg(2)) : "",
            node.isDown ? anyOf({"down", "failed"}) : ""};
        facts.removeAll("");
        const QString brackets = facts.isEmpty() ? QString() : QString("(%1)").arg(facts.join(", "));
        QStringList entries;
        for (const std::uint64_t term : *node.log)
            entries << QString(entry)
                           .replace('$', QString::number(term))
                           .replace('#', QString::number(entries.size() + 1));
        if (entries.isEmpty() && !facts.isEmpty() && !hasColumns) // Otherwise, the log is not given.
            entries << "empty";
        for (qsizetype k = 0; hasColumns && k < lines.size(); ++k)
            lines[k] += gap
                + (k == 0 ? QString(name.arg(i + 1) + ' ' + brackets) : entries.value(k - 1))
                      .leftJustified(70);
        if (!hasColumns)
            lines << (gap.contains('|') ? QString("| %1 %3 | %2 |") : line)
                         .arg(name.arg(i + 1), entries.join(gap), brackets);
    }
    return lines.join(anyOf({"\n", "\r\n"}));
}

} // namespace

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
                                 "１ １ ２ / １ １ / -",
                                 "Ｓ１＝［１，１，２］\nＳ２＝【１、１】\nＳ３＝［］",
                                 "１　１　２／１　１／－",
                                 "１ １ ２｜１ １｜―",
                                 "S1：1 1 2。\nS2：1 1。\nS3：-\u200E",
                                 "\u202A1\u20031\u20032 / 1 1 / -\u202C",
                                 "```text\nS1: 1 1 2\nS2: 1 1\nS3: -\n```",
                                 "\uFEFF~~~ C++\r\n1 1 2\r\n1 1\r\n-\r\n~~~\r\n",
                                 "  ````none\n1 1 2\n1 1\n-\n  ````",
                                 "｀｀｀python3\n[[1,1,2],[1,1],[]]\n｀｀｀",
                                 "```S1: 1 1 2\nS2: 1 1\nS3: -```",
                                 "```1 1 2 / 1 1 / -```",
                                 "> ```txt\n> 1 1 2\n> 1 1\n> -\n> ```",
                                 "S1:\n1 1 2\nS2:\n1 1\nS3:\n",
                                 "S1\r\n  [1, 1, 2]\r\n\r\nS2\r\n  [1, 1]\r\n\r\nS3\r\n  []",
                                 "S1: 1 1 2, S2: 1 1, S3: -",
                                 "1;1;2\n1;1;\n-;;",
                                 "1 1 2; 1 1; -\n",
                                 "[1] [1] [2]\n[1] [1]\n[]",
                                 "[[1, 1, 2],\n [1, 1],\n []]",
                                 "S1: 1 1 2, S2: 1 1,\nS3: -",
                                 "S1\t\t1\t1\t2\nS2\t\t1\t1\nS3"})
            row(text, usual);
        for (const char* text :
             {"log index 1 2 3\n1 1 2\n1 1\n-", "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\nS3",
              "| index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | | | |",
              "| 1 | 1 | 2 |\n|---|---|---|\n| 1 | 1 | |\n| | | |", "- 1 1 2\n- 1 1\n- -",
              "* **S1**: `1 1 2`\n* **S2**: `1 1`\n* **S3**: (empty)", "S1 - 1 1 2\nS2 - 1 1\nS3 -",
              "{'S1': [\n1,\n1,\n2\n],\n'S2': [1, 1], 'S3': []}",
              "| Server | Log |\n|-|-|\n| S1 | 1, 1, 2 |\n| S2 | 1, 1 |\n| S3 | - |",
              "S1 (follower, up): log = [1, 1, 2]\nS2: log = [1, 1]\nS3: log = []",
              "S1\tS2\tS3\n1\t1\t\n1\t1\t\n2\t\t"})
            row(text, usual);
        row("| 1 | 2 | 3 |\n|---|---|---|\n| 1 | 1 | 2 |\n| 1 | 1 | |\n| - | | |", usual,
            "also mean “1 2 3 / 1 1 2 / 1 1 / -”");
        row("\t3\t4\nS1\t1\t2\nS2\t1\nS3\t1", "1 1 1 2 / 1 1 1 / 1 1 1", "before index 3");
        row("leader for term 8: 1 1 2\n(a) 1 1\nb) -", "1 1 2 term 8 leader / 1 1 / -", "S2 = a, S3 = b");
        row("S1 (term 5): 1 1 2\nS2 (term 1): 1 1 2\nS3 (failed): 1 1",
            "1 1 2 term 5 / 1 1 2 term 1 / 1 1 down");
        row("4 6 6 6 leader, next_index = 4 / 4 5 5 next 2 / ?",
            "4 6 6 6 leader nextIndex 4 / 4 5 5 nextIndex 2 / ?");
        row("Leader: [1:1] [1:2] [2:3]\nFollower: [1:1]", "1 1 2 leader / 1", "cluster of two");
        row("index  1 2 3 4\nterm   1 1 2 3", "1 1 2 3", "cluster of one");
        row("Node 1   1 1 2\nNode 2   1 1\nNode 3", usual, "S1 = Node 1");
        row("alice: 1 1 2\nbob: 1 1\ncarol: -", usual, "S2 = bob");
        row("17 18 / 17 / 17 50", "17 18 / [17] / 17 50");
        row("17 / 17 / 18", "1 7 / 1 7 / 1 8", "also mean “[17] / [17] / [18]”");
        row("(1,1) (2,1) (3,2)", "1 1 / 2 1 / 3 2", "also mean “1 1 2”");
        row("1 1 2\n(a) 1 1\n(b) -", usual, "S2 = a, S3 = b");
        row("Server 1: 1 1 2\nServer 2: 1 1\nServer 3: -", usual, "S1 = Server 1");
        row("1. 1 1 2\n2) 1 1\n(3) -", usual, "S1 = 1, S2 = 2, S3 = 3");
        row("Server #1: 1 1 2 #3 is behind\nServer #2: 1 1\nServer #3: -", usual, "S1 = Server 1");
        const char* led = "1 1 2 leader / 1 1 / -";
        for (const char* text :
             {"1 1 2 <- leader\n1 1\n-", "1 1 2 // Leader\n1 1\n-", "1 1 2 ← leader / 1 1 / -",
              "S1 (L): 1 1 2\nS2: 1 1\nS3: -", "S1 leader\n1 1 2\nS2\n1 1\nS3\n-"})
            row(text, led);
        row("L: 1 1 2\nF1: 1 1\nF2: -", led, "S1 = L");
        row("leader for term 8 1 1 2\n(a) 1 1\n(b) -", "1 1 2 term 8 leader / 1 1 / -", "S2 = a");
        row("Leader 1 1 2\nFollower 1 1 1\nFollower 2 1", "1 1 2 leader / 1 1 / 1",
            "also mean “1 1 2 leader / 1 1 1 / 2 1”");
        row("Leader 1 1 2\nFollower 1 1 1", "1 1 2 leader / 1 1 1", "also mean “1 1 2 leader / 1 1”");
        row("S1: 1 1 2\nS2: down\nS3 (leader)", "1 1 2 / ? down / ? leader",
            "also mean “1 1 2 / - down / - leader”");
        row("S1: (5,3)\nS2: (4,3)\nS3: (6,4)", "5 3 / 4 3 / 6 4", "“(5,3)” was read as two entries");
        row("index 1 2 3\nS1    1   2\nS2      1\nS3    1", "1 _ 2 / _ 1 / 1", "also mean “1 2 / 1 / 1”");
        row("index 1 2 3 4\nLeader: 1 1 2\nS2: 1 1\nS3: -", led, "also mean “_ 1 1 2 leader");
        row("1 2 3\n1 1 2\n1", "1 2 3 / 1 1 2 / 1", "also mean “1 1 2 / 1”");
        row("1\t1\t2\n2\t1\n3\t1", "1 1 2 / 2 1 / 3 1", "also mean “1 2 / 1 / 1”");
        row("1\t1\t2\r\n\t\t\r\n1\t\t\r\n", "1 1 2 / - / 1");
        row("S1\t1\t1\t2\n\t\t\nS2\t1\t1\nS3\tnone", usual);
        row("Follower: 1\nFollower: 1", "1 / 1", "S2 = Follower");
        row("1 1 2 / / 1.", "1 1 2 / - / 1");
        for (const char* text : {"S1\t1\t\t2\nS2\t1\t\t", "1,,2\n1,,", "| S1 | 1 | | 2 |\n| S2 | 1 | | |"})
            row(text, "1 _ 2 / 1", "two nodes");
        row("112 / 11 / -", usual, "also mean “[112] / ");
        row("112, 11, -", usual, "also mean “[112] / ");
        row("112 / 1 1 / -", usual, "also mean “[112] / ");
        row("11 12 / 11 / 10", "11 12 / [11] / [10]");
        row("[11] / [12]", "[11] / [12]", "two nodes");
        row("1 1 3 / ? / ?", "1 1 3 / ? / ?");
        row("[[1,1,null,2],null,null]", "1 1 _ 2 / ? / ?");
        row("1 - 2 / 1 _ 2", "1 _ 2 / 1 _ 2", "two nodes");
        row("1 2 down / 1 (crashed) / 1", "1 2 down / 1 down / 1");
        row("S1 (down): 1 2\nS2: 1 term=3, votedFor=S3\nS3: [1] (term 3, voted for s3)",
            "1 2 down / 1 term 3 vote S3 / 1 term 3 vote S3");
        row("(a) 1 term 2 vote b\n(b) 1 currentTerm: 2", "1 term 2 vote S2 / 1 term 2", "S1 = a");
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
        QTest::newRow("terms") << "1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 term 99"
                               << "there are 16 different terms";
        QTest::newRow("overflow") << "1 100000000000000000000000000" << "S1 has a term above";
        QTest::newRow("long") << QStringLiteral("1 ").repeated(1'000'000) << "the text has more than";
        QTest::newRow("zero") << "0 1" << "terms begin at 1";
        for (const auto& [text, word] : std::initializer_list<std::pair<const char*, const char*>>{
                 {"S1: 1 x 2\nS2: 1", "x"},
                 {"[1:add] [2] / [1:add]", "add"},
                 {"[1:put(k,a)] / [1:put(k,A)]", "put(k,A)"},
                 {"(1, set x 1 2) / (1, set x 12)", "set x 12"},
                 {"[1: add (T1)] [2: mov (T1)] / [1: add (T1)]", "add"},
                 {"[1:add@1] [2:mov@1] / [1:add@1]", "add@1"},
                 {"[1:add] [2:mov] / [1:add] [2:jmp]", "jmp"},
                 {"1-1-2 / 1", "1-1-2"},
                 {"1x 2y / 1 1", "1x"},
                 {"1 1 ... 2 / 1", "..."},
                 {"1 2' / 1 2'", "2'"},
                 {"1 2* / 1", "2*"},
                 {"1 -1 / 1", "-1"},
                 {"1 -> 2 / 1", ">"},
                 {"S1: 1 1 2 (3)\nS2: 1", "3"},
                 {"S1: 1 1 2, 3\nS2: 1", "3"},
                 {"S1: 1 1 T3\nS2: 1", "T3"},
                 {"S1 (3): 1 1\nS2: 1", "3:"},
                 {"Figure 7\nS1: 1\nS2: 1", "Figure"},
                 {"Q3:\nS1: 1\nS2: 1", "Q3"},
                 {"Leader: 1 1\nFollower: 1\ncommitIndex: 1", "commitIndex"},
                 {"S1: 1\nS2: 1\nquorum: 2", "quorum"},
                 {"S1: 1\nS2: 1\nLeader: S1", "S1"},
                 {"1 1\n1\nterm 3", "term 3"},
                 {"S1: term 1 1 2", "term 1"},
                 {"1 term 2 term 3", "term 3"},
                 {"1 down 2", "down"},
                 {"1 up down", "down"},
                 {"S1, S2: 1 1 / S3: 1", "S2"},
                 {"S1/S2: 1 1\nS3: 1", "S2"},
                 {"S1-S3: 1 1\nS4-S5: 1", "S1-S3"},
                 {"S1-3: 1 1\nS4: 1", "S1-3"},
                 {"a-c: 1 1\nd-e: 1", "a-c"},
                 {"Leader: 1 1\nFollowers: 1", "Followers"},
                 {"[{1 100} {2 101}]", "{1 100}"},
                 {"S1: [{1 100} {2 101}]\nS2: [{1 100}]", "{1 100}"},
                 {"S1: [term 1]\nS2: [term 1]", "term 1"},
                 {"S1: term 1, term 2\nS2: term 1", "term 1"},
                 {"Node\t1\t2\t3\n1\t1\t1\t2\n2\t1\t1\n3\t1", "Node"},
                 {"Index 1 2 3\n1 1 1 1\n2 1 1 1\n3 2 2", "Index"},
                 {"S1: 1 1 2\n3 3\nS2: 1 1", "3 3"},
                 {"S1: T3 1 1 2\nS2: 1", "T3"},
                 {"S1 T3 Leader [1 1 3]", "T3"},
                 {"1 1 leader nextIndex=[3,2] / 1", "nextIndex="},
                 {"1 1 // behind\n1", "behind"},
                 {"S1: 1 1 (leader, t=3)\nS2: 1", "t"},
                 {"1 term 2 votedFor: null", "votedFor: null"},
                 {"S1: (1,1) (3,4)\nS2: (1,1)", "(3,4)"},
                 {"index 0 1\nS1 1 1", "0"},
                 {"index 7 8\nS1 1 1\nS2 2", "7"},
                 {"S1 S2 S3\n1 1 1\n2 2", "2"},
                 {"1 leader / 1 leader", "leader"},
                 {"1 nextIndex 1 / 1", "nextIndex 1"},
                 {"1 leader nextIndex 3 / 1", "nextIndex 3"}})
            QTest::newRow(QByteArray(text).toPercentEncoding(" /:,()").constData())
                << text << QStringLiteral("“%1”").arg(word);
        QTest::newRow("role alone") << "Leader: 1 1\nFollower:" << "“Follower” has no log";
        QTest::newRow("renamed") << "S0: 0 1\nS1: 0 1" << "S0 has an entry from term 0";
        QTest::newRow("index 0") << "S1: (0,1) (1,1) (2,2)\nS2: (0,1)" << "“(0,1)” has a 0";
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
            QVERIFY2(reading && reading->position == position
                         && reading->notes.empty() == (position.size() > 2),
                     toText(position).c_str());
        }
    }

    void everyFormIsReadAndEveryStrayWordIsNamed()
    {
        for (unsigned seed = 0; seed < model::seedsOr(1'500); ++seed) {
            std::mt19937 random(seed);
            const Position position = positionToWrite(random);
            const QString text = inRandomForm(position, random);
            const auto reading = readPosition(text.toStdString());
            QVERIFY2(reading, qPrintable(text + u'\n' + (reading ? "" : reading.error().message.c_str())));
            QVERIFY2(reading->position == position,
                     qPrintable(text + u'\n' + toText(reading->position).c_str()));
            for (const char* word : {"banana", "committed", "partitioned", "größer"}) {
                auto at = static_cast<qsizetype>(random() % static_cast<unsigned>(text.size() + 1));
                while (at > 0 && at < text.size() && !text[at].isSpace() && !text[at - 1].isSpace())
                    --at;
                const QString spoiled = QString(text).insert(at, QStringLiteral(" %1 ").arg(word));
                const auto refused = readPosition(spoiled.toStdString());
                // In "[1, 2, banana 6]", it is the command of the position's only entry.
                const bool isCommand = refused && raft::Text::join(refused->notes, " ").contains(word)
                    && std::ranges::all_of(refused->position,
                                           [](const Node& node) { return node.log->size() <= 1; });
                QVERIFY2(isCommand || (!refused && raft::Text(refused.error().message).contains(word)),
                         qPrintable(spoiled + u'\n' + (refused ? "" : refused.error().message.c_str())));
            }
        }
    }

    void entriesMayHaveCommands()
    {
        const QStringList forms{"[$:%]",
                                "[$: %]",
                                "($, %)",
                                "[$|%]",
                                "{$ %}",
                                "⟨$, %⟩",
                                "(#,$,%)",
                                "[T$:%]",
                                "$(%)",
                                "$ (%)",
                                "{term: $, cmd: %}",
                                "{index: #, term: $, command: \"%\"}",
                                "$:%",
                                "$ %",
                                "#:$:%"};
        const QStringList commands{"add",      "x←3",   "y<-1", "z=9",    "w ← 4",
                                   "put(x,1)", "no-op", "加",   "set x 2"};
        for (unsigned seed = 0; seed < model::seedsOr(900); ++seed) {
            std::mt19937 random(seed);
            const Position position = positionToWrite(random);
            const QString& form = forms[seed % forms.size()];
            const bool isList = random() % 2 == 0;
            const bool isBare = form == "$ %";
            if (isBare
                && std::ranges::all_of(position, [](const Node& node) { return node.log->size() < 2; }))
                continue;
            const auto choices = static_cast<std::size_t>(
                commands.size() - (isBare || (form.endsWith('%') && !isList) ? 1 : 0));
            QString text;
            for (std::size_t i = 0; i < position.size(); ++i) {
                QStringList entries;
                for (std::size_t index = 0; const std::uint64_t term : *position[i].log) {
                    entries << QString(form)
                                   .replace('$', QString::number(term))
                                   .replace('#', QString::number(++index));
                    entries.last().replace(
                        '%', commands[static_cast<qsizetype>((index + term + seed / 13) % choices)]);
                }
                text += QString(isList ? "S%1: [%2]\n" : "S%1: %2\n")
                            .arg(i + 1)
                            .arg(entries.join(seed % 5 < 2 ? ", " : " "));
            }
            const auto reading = readPosition(text.toStdString());
            QVERIFY2(reading, qPrintable(text + (reading ? "" : reading.error().message.c_str())));
            QVERIFY2(std::ranges::equal(reading->position, position, {}, &Node::log, &Node::log)
                         && raft::Text::join(reading->notes, " ").contains("Commands such as"),
                     qPrintable(text + toText(reading->position).c_str()));
        }
        QCOMPARE(toText(readPosition("1 x←3 2 y=1 leader / 1 x<-3 (down) / -")->position),
                 "1 2 leader / 1 down / -");
        QCOMPARE(toText(readPosition("1 add 2 x=1 term: 2 vote S1 leader / 1 add 2 x←1 / -")->position),
                 "1 2 term 2 vote S1 leader / 1 2 / -");
    }

    void aRemarkOnANodeIsNoCommand()
    {
        for (const char* text :
             {"2 (leader) / 1 (partitioned) / 2 (down)", "2 (leader) / 1 (partitioned) / -",
              "1 1 2 (leader) / 1 (offline) / 1 (partitioned)", "1 partitioned / 1 isolated / -",
              "1 add 1 mov leader / 1 add nextIndex 2 partitioned"}) {
            const auto refused = readPosition(text);
            QVERIFY2(!refused && refused.error().message.starts_with("“partitioned” is not a term"), text);
        }
    }

    void anEntryHasTheIndexAboveIt()
    {
        for (unsigned seed = 0; seed < model::seedsOr(300); ++seed) {
            std::mt19937 random(seed);
            const qsizetype width = 3 + seed % 4;
            const auto cell = [&](std::uint64_t number) {
                const QString text = number == hole ? QString() : QString::number(number);
                return seed % 3 == 0 ? text.leftJustified(width) : text.rightJustified(width);
            };
            Position position = positionToWrite(random);
            QString text = "index ";
            for (std::uint64_t index = 1; index <= maxEntries; ++index)
                text += cell(index);
            for (std::size_t i = 0; i < position.size(); ++i) {
                position[i] = {position[i].log};
                Terms& log = *position[i].log;
                text += QString("\nS%1    ").arg(i + 1);
                for (std::size_t k = 0; k < log.size(); ++k) {
                    if (i + k > 0 && k + 1 < log.size() && random() % 4 == 0)
                        log[k] = hole;
                    text += cell(log[k]);
                }
            }
            const auto reading = readPosition(text.toStdString());
            QVERIFY2(reading && reading->position == position, qPrintable(text));
        }
    }

    void anyTextIsRefusedOrAnswered()
    {
        const QList<QByteArray> pieces =
            QByteArray("1@2@3@11@0@ @ @ "
                       "@/"
                       "@\n@,@[@]@(@)@:@-@?@S1@S2@a@term@vote@for@down@index@|@#"
                       "@\xC3@null@leader@next@T2@\t@node@---@.@log@follower@L@<-@{@}")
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
