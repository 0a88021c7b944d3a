// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/position/exclusion.h"
#include "raftcore/analysis/position/report.h"
#include "tests/raftcore/analysis/position/model.h"
#include "tests/raftcore/analysis/position/seeds.h"
#include "tests/support/testclass.h"

#include <set>

namespace tst_positions {

using namespace raft::position;
using model::Cluster;

const std::string figure7(examples().front().text);

// Every state that can follow, with elections up to the last term, and logs up to the length.
std::set<Cluster> enumerate(const Cluster& start, std::uint64_t lastTerm, std::size_t length)
{
    std::set<Cluster> seen{start};
    std::vector<const Cluster*> open{&*seen.begin()};
    const auto add = [&](Cluster next) {
        if (const auto [place, isNew] = seen.insert(std::move(next)); isNew)
            open.push_back(&*place);
    };
    while (!open.empty()) {
        const Cluster& cluster = *open.back();
        open.pop_back();
        for (std::size_t one = 0; one < cluster.size(); ++one) {
            const model::Server& server = cluster[one];
            for (unsigned reached = 0; server.term < lastTerm && reached < 1U << cluster.size(); ++reached) {
                if ((reached >> one & 1U) != 0)
                    continue;
                Cluster next = cluster;
                model::elect(next, one, server.term + 1, reached);
                add(std::move(next));
            }
            if (server.leads && server.log.size() < length) {
                Cluster next = cluster;
                next[one].log.push_back(server.term);
                add(std::move(next));
            }
            for (std::size_t other = 0; server.leads && other < cluster.size(); ++other) {
                for (std::size_t sent = 0; other != one && sent <= server.log.size(); ++sent) {
                    Cluster next = cluster;
                    model::replicate(server, next[other], sent);
                    add(std::move(next));
                }
            }
        }
    }
    return seen;
}

std::vector<Terms> logsOf(const Position& position)
{
    std::vector<Terms> logs;
    for (const Node& node : position)
        logs.push_back(*node.log);
    return logs;
}

// The logs that can ever be elected. Only the order of terms matters, so each leader takes the next one.
std::set<Terms> futureLeaders(const Position& position, std::size_t appends)
{
    using State = std::vector<Terms>;
    const std::uint64_t highest = highestTermOf(position);
    std::set<State> seen;
    std::set<Terms> leaders;
    std::vector<State> open{logsOf(position)};
    while (!open.empty()) {
        State logs = std::move(open.back());
        open.pop_back();
        std::ranges::sort(logs);
        if (!seen.insert(logs).second)
            continue;
        std::uint64_t last = highest;
        for (const Terms& log : logs)
            last = std::max(last, log.empty() ? 0 : log.back());
        for (std::size_t one = 0; one < logs.size(); ++one) {
            const auto votes = std::ranges::count_if(
                logs, [&](const Terms& log) { return model::isAtLeastAsUpToDate(logs[one], log); });
            if (2 * votes <= std::ssize(logs))
                continue;
            leaders.insert(logs[one]);
            if (last < highest + appends) {
                open.push_back(logs);
                open.back()[one].push_back(last + 1);
            }
            for (std::size_t other = 0; other < logs.size(); ++other) {
                for (std::size_t sent = 1; sent <= logs[one].size(); ++sent) {
                    model::Server follower{logs[other]};
                    model::replicate({logs[one]}, follower, sent);
                    if (follower.log != logs[other]) {
                        open.push_back(logs);
                        open.back()[other] = follower.log;
                    }
                }
            }
        }
    }
    return leaders;
}

class PositionsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // The questions are from Ongaro's user study, and from lectures and exams of MIT 6.5840.
    void tellsWhetherLogsCanOccur_data()
    {
        QTest::addColumn<QString>("logs");
        QTest::addColumn<QString>("objection");
        const auto row = [](const std::string& logs, const char* objection) {
            QTest::newRow(logs.c_str()) << QString::fromStdString(logs) << objection;
        };
        for (const char* logs :
             {"1 1 2 2 2 3 / ? / ?", "1 1 3 3 5 / ? / ?", "3 / 3 3 4 / 3 3 5", "5 6 7 / 5 8 / 5 8",
              "1 / 1 / 2", "- / - / -", "3 3 7", "1 term 2 vote S2 / 1 term 2 / - term 0"})
            row(logs, "");
        for (const Example& example : examples())
            row(std::string(example.text), "");
        row(figure7 + " 3 3 3", "");
        row(figure7 + " 4 4 4",
            "Term 4 had only one leader, so its entries follow the same entries in every log, but S1 and S7 "
            "differ");
        row("1 1 3 2 2 / ? / ?", "term 2 follows term 3");
        row("1 1 _ 2 2 2 2 / ? / ?", "hole at index 3");
        row("1 2 / 1 3 / 1 4",
            "No node can have won term 4: the winner's log ended before index 2, so at least 2 of 3");
        row("1 2 term 1 / 1 / 1", "S1 is in term 1 and has an entry from term 2");
        row("1 2 term 2 / 1 term 1 / 1 term 1", "only 1 of 3 nodes can have reached that term");
        row("1 term 2 / 1 term 2 / 2 term 2", "No node can have won term 2");
        row("1 term 1 vote S1 / - term 1 vote S2 / - term 1 vote S3", "give it no majority");
        row("1 1 2 term 3 vote S2 / 1 1 / 1", "its own log is more up-to-date");
        row("17 18 / 17 18 / 17 18 50", "");
        row("4 6 6 6 leader / 4 5 5 / ?", "");
        row("1 term 3 leader / 1 2 / 1 2", "S1 cannot have won term 3");
        row("1 leader / 1 2 / 1 2", "This assumes that S1 is the newest leader, in term 3.");
        row("1 term 1 leader / 1 1 / 1", "lacks entry 2 from that term");
        row("1 term 2 vote S2 leader / 1 / 1", "voted for itself");
        row("1 1 term 2 vote S2 / 1 term 2 vote S2 / 1 term 1", "its own log was more up-to-date");
        row("1 3 / 1 2 / 1 2 term 2", "No node can have won term 3");
        row("- term 2 vote S2 / - term 1 / -", "S2 has not reached that term");
        row("- term 2 vote S2 / - term 2 vote S3 / -", "a candidate votes for itself");
    }

    void tellsWhetherLogsCanOccur()
    {
        QFETCH(QString, logs);
        QFETCH(QString, objection);
        const Occurrence occurrence = reportOn(model::read(logs.toStdString())).occurrence;
        QCOMPARE(occurrence.isPossible, std::optional(objection.isEmpty()));
        QVERIFY2(QString(occurrence.reason).contains(objection), occurrence.reason.toStdString().c_str());
        QCOMPARE(occurrence.cells.empty(), objection.isEmpty());
        QVERIFY(objection.isEmpty() || occurrence.reason.contains("(§5."));
    }

    void noRunIsExcluded()
    {
        for (unsigned seed = 0; seed < model::seedsOr(900); ++seed) {
            Position position = model::positionWithLeader(seed);
            QVERIFY2(reportOn(position).occurrence.isPossible != false, toText(position).c_str());
            for (std::size_t i = 0; i < position.size(); ++i) {
                if ((seed >> i & 1U) != 0)
                    position[i] = {position[i].log};
            }
            QVERIFY2(exclusionOf(position) == Exclusion::None, toText(position).c_str());
        }
    }

    void decidesEverySimplePositionWithOneVote()
    {
        const std::vector<Terms> logs{{}, {1}, {1, 1}, {1, 2}, {1, 1, 1}, {1, 1, 2}, {1, 2, 2}};
        for (std::size_t number = 0; number < logs.size() * logs.size() * logs.size(); ++number) {
            for (const std::uint64_t term : {2U, 3U, 4U}) {
                const Position position{
                    {logs[number % 7], false, term, 1}, {logs[number / 7 % 7]}, {logs[number / 49]}};
                const std::optional<bool> isPossible = reportOn(position).occurrence.isPossible;
                QVERIFY2(isPossible && (!*isPossible || exclusionOf(position) == Exclusion::None),
                         toText(position).c_str());
            }
        }
    }

    void staleLeaderCanStillAppend()
    {
        QVERIFY(reportOn(model::read("1 term 3 / 1 2 term 4 / 1 2")).find({2, 2})->judgement.fate
                == Fate::Safe);
        QVERIFY(reportOn(model::read("1 term 3 leader / 1 2 term 4 / 1 2")).find({2, 2})->judgement.fate
                == Fate::Open);
    }

    void tellsRepairs()
    {
        const auto told = [](const char* logs, bool isFast) {
            const Repairs repairs = *reportOn(model::read(logs), isFast).repairs;
            raft::TextList rows;
            for (const raft::TextList& row : std::span(repairs.table).subspan(1))
                rows.push_back(raft::Text::join(row, "|"));
            rows.insert(rows.end(), repairs.remarks.begin(), repairs.remarks.end());
            return QString(raft::Text::join(rows, " "));
        };
        QCOMPARE(told("4 6 6 6 leader nextIndex 4 / 4 5 5 / ?", true),
                 "S2|3|6|4|reject: term 5 begins at 2|–|2|0|– |1|4|2–4|accept|2–3|5|4|4");
        QCOMPARE(
            told("1 1 2 2 3 3 3 leader / 1 1 2 2 2 / ?", false),
            "S2|7|3|–|reject|–|7|0|– |6|3|7|reject|–|6|0|– |5|3|6–7|reject|–|5|0|– |4|2|5–7|accept|5|8|7|7");
        QVERIFY(told("1 1 2 4 4 leader / 1 1 2 2 3 3 / ?", false).endsWith("|3|2|4–5|accept|4–6|6|5|5"));
        // The first follower to accept moves it in a cluster of three, and the second in one of five.
        QCOMPARE(told("1 2 leader / 1 / 1 2", false),
                 "S2|2|2|–|reject|–|2|0|– |1|1|2|accept|–|3|2|– S3|2|2|–|accept|–|3|2|2");
        QVERIFY(told("1 2 leader / 1 / 1 2 / ? / ?", false).endsWith("|3|2|2 S3|2|2|–|accept|–|3|2|–"));
        for (const auto& [logs, reason] : {std::pair("1 term 2 leader / 1 / 1", "no entry from its own term"),
                                           {"1 leader / 1 / ? / ? / ?", "no majority"}})
            QVERIFY2(told(logs, false).endsWith("|–")
                         && reportOn(model::read(logs)).repairs->summary.contains(reason),
                     logs);
        QVERIFY(told("1 leader / 1 2 2 / 1 down", false)
                    .startsWith("S2|1|1|–|accept|–|2|1|– S2 keeps its entries after index 1"));
        QVERIFY(told("1 term 1 leader / 1 2 / 1", false).contains("makes the leader step down"));
        QVERIFY(!reportOn(model::read("2 1 leader / 1 / 1")).hasRepair());
    }

    void failedSearchIsNoProof()
    {
        const Occurrence occurrence =
            reportOn(model::read("1 2 2 term 4 vote S2 / 1 2 / 1 2 2 / 1 2 2 / 1 2 3")).occurrence;
        QVERIFY(!occurrence.isPossible);
        QVERIFY(occurrence.reason.contains("elections up to term 8"));
    }

    void entryThatItsLeaderLacksDependsOnTheImplementation()
    {
        const Report report =
            reportOn(model::read("1 2 term 2 vote S1 / 1 term 2 vote S3 / 1 term 2 vote S3"));
        QVERIFY(!report.occurrence.isPossible);
        QVERIFY(
            report.occurrence.reason.contains("term 2 (S3) is still in that term, but lacks its entry 2"));
        QVERIFY(report.fates.contains("only if these logs can occur"));
    }

    void futureSaysThatItNeedsTheNodesThatAreDown()
    {
        const Report report = reportOn(model::read("1 1 2 2 / 1 1 2 / 1 1 3 / 1 1 3 4 / 1 down"));
        QCOMPARE(report.electable(), (Nodes{2, 3}));
        QVERIFY(report.find({2, 3})->keeps.contains("all nodes are running again. S1 has the entry"));
    }

    void tellsWhoCanWin()
    {
        Position position = model::read(figure7);
        QCOMPARE(reportOn(position).electable(), (Nodes{0, 1, 3, 4}));
        position[0].isDown = true;
        const Report report = reportOn(position);
        QCOMPARE(report.electable(), (Nodes{1, 3, 4}));
        QVERIFY(report.order.contains("S5 > S4 > S1 > S2 > S6 > S3 > S7"));
        QCOMPARE(report.candidacies[3].voters, (Nodes{1, 2, 5, 6}));
        QCOMPARE(QString(raft::Text::join(report.candidacies[3].denials, " ")),
                 "Denied by S5: last term 7 is higher than 6. Denied by S4: the last term is the same, and "
                 "last index 11 is higher than 9.");
        QCOMPARE(reportOn(model::read("1 1 / 1 / ?")).candidacies[1].wins, std::nullopt);
        QVERIFY(reportOn(model::read("1 term 1 / 1 term 2 vote S2 / 1 term 3"))
                    .candidacies[0]
                    .denials.at(0)
                    .contains("another try"));
    }

    void tellsFates_data()
    {
        QTest::addColumn<QString>("logs");
        QTest::addColumn<int>("index");
        QTest::addColumn<int>("term");
        QTest::addColumn<QString>("fate");
        const char* quiz = "1 1 2 2 2 2 4 / 1 1 1 3 / 1 1 2 2 2 / 1 / 1 1 2 2 2 2";
        QTest::newRow("last safe entry") << quiz << 2 << 1 << "safe";
        QTest::newRow("on a majority") << quiz << 3 << 2 << "open";
        QTest::newRow("never committed") << "3 4 / 3 3 / 3 5 / 3 5 5 / 3" << 2 << 3 << "doomed";
        QTest::newRow("Figure 8 (c)") << "1 2 4 / 1 2 / 1 2 / 1 / 1 3 down" << 2 << 2 << "open";
        QTest::newRow("Figure 8 (e)") << "1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3" << 2 << 2 << "safe";
        QTest::newRow("every winner has it") << "1 2 4 / 1 3 / 1 2 2 5 / 1 2 2 5 / -" << 2 << 2 << "open";
        QTest::newRow("no winner has it") << "- / 1 1 / 3 / 3 / 1 2" << 2 << 1 << "open";
        QTest::newRow("unknown log") << "1 1 / 1 1 / ?" << 1 << 1 << "undecided";
        QTest::newRow("impossible") << "1 2 / 1 3 / 1 4" << 1 << 1 << "undecided";
    }

    void tellsFates()
    {
        QFETCH(QString, logs);
        QFETCH(int, index);
        QFETCH(int, term);
        QFETCH(QString, fate);
        const Report report = reportOn(model::read(logs.toStdString()));
        const EntryFate* told =
            report.find({static_cast<std::uint64_t>(term), static_cast<std::uint64_t>(index)});
        QCOMPARE(QString(raft::Text(toString(told->judgement.fate))), fate);
    }

    void agreesWithAllRunsOfSmallClusters_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("terms");
        QTest::addColumn<int>("length");
        QTest::newRow("2 nodes") << 2 << 4 << 3;
        QTest::newRow("3 nodes") << 3 << 3 << 2;
        if (!qEnvironmentVariableIsSet("RAFTARIUM_SEEDS"))
            return;
        QTest::newRow("3 nodes, longer") << 3 << 4 << 3;
        QTest::newRow("4 nodes") << 4 << 3 << 2;
    }

    void agreesWithAllRunsOfSmallClusters()
    {
        QFETCH(int, nodes);
        QFETCH(int, terms);
        QFETCH(int, length);
        const auto lastTerm = static_cast<std::uint64_t>(terms);
        std::set<std::vector<Terms>> reachable;
        std::mt19937 random(static_cast<unsigned>(nodes));
        for (const Cluster& cluster : enumerate(Cluster(static_cast<std::size_t>(nodes)), lastTerm,
                                                static_cast<std::size_t>(length))) {
            Position position = model::positionOf(cluster, true);
            reachable.insert(logsOf(position));
            QVERIFY2(!objectionTo(position), toText(position).c_str());
            for (Node& node : position) { // Nor can a position be impossible if less of it is given.
                if (random() % 4 == 0)
                    node.log.reset();
                if (random() % 3 == 0)
                    node = {node.log, false, random() % 2 == 0 ? node.term : std::nullopt};
            }
            QVERIFY2(!objectionTo(position) && doubtAbout(position).isEmpty(), toText(position).c_str());
            if (random() % 16 == 0)
                QVERIFY2(exclusionOf(position) == Exclusion::None, toText(position).c_str());
        }
        std::vector<Terms> logs(1);
        for (std::size_t i = 0; logs[i].size() < static_cast<std::size_t>(length); ++i) {
            for (std::uint64_t term = 1; term <= lastTerm; ++term) {
                logs.push_back(logs[i]);
                logs.back().push_back(term);
            }
        }
        std::size_t count = 1;
        for (int i = 0; i < nodes; ++i)
            count *= logs.size();
        for (std::size_t number = 0; number < count; ++number) {
            Position position;
            for (std::size_t rest = number; std::ssize(position) < nodes; rest /= logs.size())
                position.push_back({logs[rest % logs.size()]});
            const History history = objectionTo(position) ? History() : findHistory(position);
            QVERIFY2((history.plan && history.lastTerm <= lastTerm) == reachable.contains(logsOf(position)),
                     toText(position).c_str());
        }
        qInfo("%zu positions, of which %zu can occur", count, reachable.size());
    }

    void fatesAgreeWithAllFutures()
    {
        std::map<Fate, unsigned> counts;
        for (unsigned seed = 0; seed < model::seedsOr(150); ++seed) {
            std::mt19937 random(seed);
            const Position position = model::tangledPosition(random, 3 + seed % 3, 3 + seed % 2);
            const Report report = reportOn(position);
            if (report.occurrence.isPossible == false)
                continue;
            const std::set<Terms> leaders = futureLeaders(position, position.size() < 5 ? 2 : 1);
            for (const EntryFate& told : report.entries) {
                const auto holders = std::ranges::count_if(leaders, [entry = told.entry](const Terms& log) {
                    return log.size() >= entry.index && log[entry.index - 1] == entry.term;
                });
                const Fate fate = holders == 0       ? Fate::Doomed
                    : holders == std::ssize(leaders) ? Fate::Safe
                                                     : Fate::Open;
                QVERIFY2(told.judgement.fate == fate || told.judgement.fate == Fate::Undecided,
                         toText(position).c_str());
                ++counts[told.judgement.fate];
            }
        }
        qInfo("%u safe, %u open, %u doomed, %u undecided", counts[Fate::Safe], counts[Fate::Open],
              counts[Fate::Doomed], counts[Fate::Undecided]);
        QVERIFY(counts[Fate::Doomed] > 0 && counts[Fate::Open] > 100 * counts[Fate::Undecided]);
    }

    void decidesNinetyNineOfAHundred()
    {
        const unsigned seeds = model::seedsOr(2'000);
        unsigned undecided = 0;
        for (unsigned seed = 0; seed < seeds; ++seed) {
            const Report report = reportOn(model::randomPosition(seed));
            QVERIFY2(seed % 4 > 1 || report.occurrence.isPossible != false, toText(report.position).c_str());
            undecided += model::isUndecided(report) ? 1U : 0U;
        }
        qInfo("%u of %u undecided", undecided, seeds);
        QVERIFY(100 * undecided <= seeds);
    }
};

RAFTARIUM_TEST(PositionsTest, QCoreApplication)

} // namespace tst_positions

#include "tst_positions.moc"
