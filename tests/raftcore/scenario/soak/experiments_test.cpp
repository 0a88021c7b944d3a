// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/scenario/soak/experimentfile.h"
#include "tests/support/testclass.h"

#include <mutex>

namespace experiments_test {

using namespace raft;
using namespace raft::soak;

class ExperimentsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void electionsTakeAsLongAsThePaperSays_data();
    void electionsTakeAsLongAsThePaperSays();
    void withoutRandomnessNobodyIsElected();
    void theSameSeedGivesTheSameNumbersOnAnyNumberOfThreads();
    void everyExperimentHasGroupsAndANumberForSome();
    void aSpreadSaysWhatItCannotKnow();
    void eachNumberIsSeenAsItComes();
    void whatWasWrittenIsReadAgain();
    void aStrangersFileIsRefusedWithItsLine_data();
    void aStrangersFileIsRefusedWithItsLine();
};

namespace {

Spread elections(const std::string& range, std::uint64_t trials)
{
    return spreadOf(conduct(*findExperiment("elections"), {range}, 1, trials, 2).at(0));
}

} // namespace

// §9.3: 287 ms with 5 ms of randomness; 35 ms on average from 12 to 24 ms. More in docs/reference/lab.md.
void ExperimentsTest::electionsTakeAsLongAsThePaperSays_data()
{
    QTest::addColumn<std::string>("range");
    QTest::addColumn<bool>("median"); // else the mean
    QTest::addColumn<double>("paper");
    QTest::newRow("the median from 150 to 155 ms") << std::string("150-155") << true << 287.0;
    QTest::newRow("the mean from 12 to 24 ms") << std::string("12-24") << false << 35.0;
}

void ExperimentsTest::electionsTakeAsLongAsThePaperSays()
{
    QFETCH(std::string, range);
    QFETCH(bool, median);
    QFETCH(double, paper);
    const Spread spread = elections(range, 400);
    const std::optional<double> measured = median ? spread.median : spread.mean;
    QVERIFY(measured.has_value());
    QVERIFY2(*measured > 0.85 * paper && *measured < 1.15 * paper, std::to_string(*measured).c_str());
}

void ExperimentsTest::withoutRandomnessNobodyIsElected()
{
    const Spread spread = elections("150-150", 3);
    QCOMPARE(spread.missing, std::uint64_t{3}); // in a minute; the paper: beyond 10 s
    QVERIFY(!spread.median);
}

void ExperimentsTest::theSameSeedGivesTheSameNumbersOnAnyNumberOfThreads()
{
    const Experiment& experiment = *findExperiment("elections");
    const auto values = [&](std::uint64_t seed, std::uint64_t jobs) {
        std::vector<double> out;
        const auto groups = conduct(experiment, {"150-300"}, seed, 8, jobs); // outlives the loop
        for (const Sample& sample : groups.at(0).samples)
            out.push_back(sample.value.value_or(-1));
        return out;
    };
    QCOMPARE(values(5, 2), values(5, 1));
    QVERIFY(values(6, 1) != values(5, 1));
}

void ExperimentsTest::everyExperimentHasGroupsAndANumberForSome()
{
    for (const Experiment& experiment : experiments()) {
        const std::vector<std::string> groups = experiment.groups();
        QVERIFY2(groups.size() > 1, experiment.name.data());
        const std::vector<Group> results = conduct(experiment, {groups.back()}, 1, 1, 1);
        QCOMPARE(results.size(), std::size_t{1});
        QVERIFY2(results[0].samples.at(0).value.has_value(), experiment.name.data());
    }
}

void ExperimentsTest::aSpreadSaysWhatItCannotKnow()
{
    Group group{"three", {{1, 5.0}, {2, 1.0}, {3, std::nullopt}}};
    const Spread one = spreadOf(group);
    QCOMPARE(one.missing, std::uint64_t{1});
    QCOMPARE(one.least, std::optional(1.0));
    QCOMPARE(one.median, std::optional(5.0)); // of 1, 5 and something longer
    QVERIFY(!one.mean);
    QVERIFY(!one.most);
    group.samples[0].value.reset();
    QVERIFY(!spreadOf(group).median);
}

void ExperimentsTest::eachNumberIsSeenAsItComes()
{
    std::mutex mutex;
    std::vector<std::uint64_t> trials;
    const auto results = conduct(*findExperiment("elections"), {"12-24"}, 1, 6, 2, {}, [&](const std::string& group, const Sample& sample) {
        const std::lock_guard lock(mutex);
        if (group == "12-24" && sample.value)
            trials.push_back(sample.trial);
    });
    std::sort(trials.begin(), trials.end());
    QCOMPARE(trials, (std::vector<std::uint64_t>{1, 2, 3, 4, 5, 6}));
    QCOMPARE(results.at(0).samples.size(), std::size_t{6});
}

void ExperimentsTest::whatWasWrittenIsReadAgain()
{
    const Experiment& experiment = *findExperiment("elections");
    const std::vector<Group> groups{{"150-150", {{1, std::nullopt}, {2, 12.5}}}, {"12-24", {{1, 36.125}}}};
    const std::string csv = toCsv(experiment, groups);
    QCOMPARE(csv, std::string("range,trial,downtime_ms\n150-150,1,\n150-150,2,12.500\n12-24,1,36.125\n"));
    const auto read = fromCsv(csv);
    QVERIFY(bool(read));
    QCOMPARE(read->experiment, &experiment);
    QCOMPARE(toCsv(*read->experiment, read->groups), csv);
    for (const char* saved : {"\xEF\xBB\xBFrange;trial;downtime_ms\r\n150-150;1;\r\n150-150;2;12,5\r\n12-24;1;36,125\r\n;;\r\n",
                              "sep=;\rRange;Trial;Downtime_ms;\r12-24;1;36.125;\r150-150;2;12.5;\r150-150;1;;\r",
                              "range\ttrial\tdowntime_ms\n150-150\t1\t\n150-150\t2\t12,5\n\n12-24\t1\t36,125",
                              ",trial,\"range\",downtime_ms\n0,1,\"150-150\",\n1, 2, 150-150,\"12,5\" \n2,1,12-24,\"36,125\"\n"}) {
        const auto again = fromCsv(saved);
        QVERIFY2(again && toCsv(*again->experiment, again->groups) == csv, saved);
    }
    QVERIFY(bool(fromCsv("pre_vote,trial,downtime_ms\r\non,1,0.000\r\n")));
}

void ExperimentsTest::aStrangersFileIsRefusedWithItsLine_data()
{
    QTest::addColumn<std::string>("csv");
    QTest::addColumn<QString>("where");
    const std::string title = "range,trial,downtime_ms\n150-155,1,2.5\n";
    const auto row = [](const char* name, const std::string& csv, const char* where) { QTest::newRow(name) << csv << QString::fromLatin1(where); };
    row("nothing", "", "line 1");
    row("another table", "a,b,c\n1,2,3\n", "line 1");
    row("a title alone", "range,trial,downtime_ms\n", "no number");
    row("a short line", title + "150-155,2\n", "line 3");
    row("a long line", title + "150-155,2,3,4\n", "line 3");
    row("a word after an empty line", title + "\n150-155,2,soon\n", "line 4");
    row("a stray quote", title + "\"150-155,2,3\n150-155,3,4\n", "line 3: a quote");
    row("a strange group", title + "7-8,1,2\n", "line 3");
    row("trial 0", title + "150-155,0,2\n", "line 3");
    row("a huge trial", title + "150-155,99999999999999999999,2\n", "line 3");
    row("the same trial", title + "150-155,1,2\n", "line 3");
    row("two decimal marks", title + "150-155,2,\"1,234\"\n", "ambiguous");
    row("a word", title + "150-155,2,soon\n", "line 3");
    row("below nothing", title + "150-155,2,-1\n", "line 3");
    row("no number", title + "150-155,2,nan\n", "line 3");
    row("more than there is", title + "150-155,2,inf\n", "line 3");
}

void ExperimentsTest::aStrangersFileIsRefusedWithItsLine()
{
    QFETCH(std::string, csv);
    QFETCH(QString, where);
    const auto read = fromCsv(csv);
    QVERIFY(!read);
    QVERIFY2(QString::fromStdString(read.error().message).contains(where), read.error().message.c_str());
}

RAFTARIUM_TEST(ExperimentsTest, QCoreApplication)

} // namespace experiments_test

#include "experiments_test.moc"
