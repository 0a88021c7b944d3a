// SPDX-License-Identifier: MIT
// The rows of Costs, and the faults that the Lab blames for them.
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/outagewords.h"
#include "raftcore/analysis/why/periods.h"
#include "tests/raftcore/analysis/why/rawaccounts.h"
#include "tests/raftcore/analysis/why/runs.h"
#include "tests/support/testclass.h"

namespace tst_periods {

using namespace raft;
using namespace std::chrono_literals;
using raft::index::Cost;

namespace {

struct Played {
    Played(const QString& options, Time until) : now(until)
    {
        std::unique_ptr<cluster::Lab> lab;
        whyruns::record(QStringLiteral("--seed 1 --delay 0ms ") + options, until, lab, true);
        if (!lab)
            qFatal("%s", qPrintable(options));
        store = lab->trace();
        run = ui::indexOf(*store);
        state = trace::History(store).stateAt(until);
        costs = costsAt(run.timeline(), state.n, now);
    }

    [[nodiscard]] ui::why::Evidence evidence() const
    {
        ui::why::Evidence made(state, now, *store, run);
        made.prover = ui::why::proverFor(*store);
        made.isOfWholeRun = true;
        return made;
    }

    // "1.000 s|1 s|136 ms|10|0|2|0 µs|3 s|S4 is down|its note"
    [[nodiscard]] QString table() const
    {
        QStringList lines;
        for (const auto& [from, line] : ui::why::tableOf(run.timeline(), costs, SIZE_MAX)) {
            QStringList cells{from};
            for (const ui::Text& cell : std::span(line.cells).subspan(1))
                cells << cell;
            lines << (cells << line.cells.front() << line.note).join(u'|');
        }
        return lines.join(u'\n');
    }

    // Without the figures, which differ with the length of the period.
    [[nodiscard]] QString verdictsOn(const Cost& period) const
    {
        const ui::why::Evidence known = evidence();
        const ui::why::Hypothesis hypothesis = ui::why::hypothesisOfPeriod(known, period);
        QStringList all;
        for (const ui::why::Verdict& each :
             hypothesis.suspects.empty() ? ui::why::Proof().verdicts : known.prover(hypothesis).verdicts) {
            if (!each.commandsOf(ui::why::Verdict::Fault::Role::Culprit).empty())
                all << ui::why::verdictWords(known, each);
        }
        return all.join(u' ');
    }
    [[nodiscard]] const Cost& rowAt(Time at) const
    {
        return costs.rows.at(run.timeline().actions().periodAt(at));
    }

    [[nodiscard]] QString why() const
    {
        QStringList lines;
        for (const raft::index::Outage& outage : run.timeline().outages())
            lines << ui::why::outageSentence(run.timeline(), outage, now);
        return (lines << ui::why::explain(evidence(), {}).answer.toText()).join(u'\n');
    }

    Time now;
    std::shared_ptr<const trace::TraceStore> store;
    raft::index::RunIndex run;
    trace::ClusterState state;
    raft::index::Costs costs;
};

QString overlappingFaults(test::Prng& random)
{
    const std::array faults{
        "--kill leader",  "--kill S1",           "--isolate leader",      "--isolate S2",
        "--loss 30%",     "--link-delay 40ms",   "--disk-stall S3",       "--pause-node S5",
        "--disk-full S1", "--pause-node leader", "--disk-slow all=400ms", "--kill followers"};
    QString options =
        QStringLiteral("--seed %1 --delay 3ms --jitter 1ms --append 20/s").arg(1 + random.below(1'000));
    for (std::uint64_t i = 0, count = 2 + random.below(3); i < count; ++i) {
        const QString lasts =
            random.chance(60) ? QStringLiteral(",for=%1ms").arg(300 + random.below(1'500)) : QString();
        options += QStringLiteral(" %1%2@%3ms")
                       .arg(faults.at(random.below(faults.size())), lasts)
                       .arg(1'000 + 500 * i + random.below(400));
    }
    return options;
}

bool matches(const QString& text, const QString& pattern)
{
    return text.contains(QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption));
}

} // namespace

class PeriodsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFaultThatDoesNothingChangesNothing()
    {
        for (std::uint64_t seed = 1; seed <= testclass::sample(2U, 16U, 200U); ++seed) {
            test::Prng random(seed);
            const QString options = overlappingFaults(random);
            const QString idle =
                QString(seed % 2 == 0 ? " --skew S2=1s@%1us" : " --crash-at S2:snapshot-installed@%1us")
                    .arg(500'001 + 1'000 * random.below(3'000));
            const Played plain(options, 5s), padded(options + idle, 5s);
            const QByteArray where = (options + idle).toUtf8();
            const Duration deadline = plain.run.timeline().requestTimeout();
            QCOMPARE(rawaccounts::Run(padded.store).checkRows(padded.costs, 5s, deadline), "");
            QCOMPARE(padded.costs.rows.size(), plain.costs.rows.size() + 1);
            QVERIFY2(padded.costs.total == plain.costs.total, where);
            QVERIFY2(padded.why() == plain.why(),
                     where + '\n' + padded.why().toUtf8() + '\n' + plain.why().toUtf8());
            for (const Cost& row : padded.costs.rows) {
                const QString verdicts = padded.verdictsOn(row);
                QVERIFY2(!verdicts.contains("skew") && !verdicts.contains("crash point"),
                         where + verdicts.toUtf8());
                if (const Cost& whole = plain.rowAt(row.from);
                    whole.from == row.from && whole.until == row.until)
                    QVERIFY2(verdicts == plain.verdictsOn(whole), where + verdicts.toUtf8());
            }
        }
    }

    void aRowMeasuresItsPeriod_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("table");
        const auto row = [](const char* options, const char* table) {
            QTest::newRow(options) << QString(options) << QString(table);
        };
        row("--kill followers@1s --skew S4=1s@2s",
            R"(\n1.000 s\|1 s\|1 s\|.*\n2.000 s\|2 s\|2 s\|.*are down; the clock.*began at 1.000 s)");
        row("--kill leader,for=200ms,every=1s@1s",
            R"(No fault\|\n1.000 s\|3 s\|[^\n]*the leader is down, every 1 s\|\n\|4 s)");
        row("--kill S1,for=1s@1s --transfer S2@3s",
            R"(\n1.000 s.*S1 is down\|\n2.000 s.*No fault\|\n3.000 s.*transfer)");
        row("--kill S1@1s --kill S2@1s --restart S1@2s", R"(S1, S2 are down\|\n2.000 s[^\n]*\|S2 is down)");
        row("--crash-at S1:after-append-durable@1s --write x@2s",
            R"(armed: S1 [^\n]*\n2.000 s[^\n]*\|S1 is down\|)");
        row("--disk-full S1,for=2s@1s --write x@2s",
            R"(armed: the disk of S1 is full.*\|the disk of S1 is full; S1 is down.*\n3.000 s[^\n]*\|S1 is down)");
        row("--pause-node S1,for=1s@1s --write x@1s,node=S1", R"(\n1.000 s\|1 s\|–\|1\|0\|0\|1 s\|1 s\|)");
        row("--append 100/s,node=leader --disk-stall S1@1s",
            R"(S1 is 29\d entries behind|S1 is 30\d entries behind)");
        row("--rules basic --append 100/s,node=leader --disk-stall S1@1s", R"(S1 is \d{3} entries behind)");
        row("--delay 10ms --write a@500ms --write x@990ms,node=leader --kill leader@1s",
            R"(\n0.000 s\|1 s\|–\|2\|1\|.*ran into the next period)");
        row("--kill followers,for=100ms,every=1s@1s", R"(\|every follower is down, every 1 s\|)");
        row("--kill all,for=100ms,every=1s@1s", R"(\|every node is down, every 1 s\|)");
        row("--append 10/s,node=S1 --kill S1@1s", R"(\n1.000 s\|3 s\|–\|(\d\d)\|\1\|0\|–\|–\|)");
    }

    void aRowMeasuresItsPeriod()
    {
        QFETCH(const QString, options);
        QFETCH(const QString, table);
        const QString found = Played(options, 4s).table();
        QVERIFY2(matches(found, table), qPrintable(found));
    }

    void aRetriedRequestCountsOnceWithItsWholeWait()
    {
        const Played each("--client app,retries=20@0s --kill S1,for=1s@900ms --write x@1s,node=S1,client=app",
                          4s);
        QVERIFY(each.run.statistics().retries > 0);
        QCOMPARE(std::tuple(each.costs.total.requests, each.costs.total.failed), std::tuple(1U, 0U));
        QVERIFY(each.rowAt(1s).median >= 300ms);
    }

    void theLabTellsHowFaultsCombine_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("verdict"); // on the last row
        const auto row = [](const char* options, const char* verdict) {
            QTest::newRow(options) << QString(options) << QString(verdict);
        };
        row("--append 10/s --isolate S1@1s --skew S2=1s@2s",
            "^the cause of the failed, late or hanging requests is the isolation of S1.$");
        row("--nodes 3 --kill S1@1s --pause-node S2@2s", "is the crash of S1, the pause of S2 together");
        row("--disk-stall all@1s --append 10/s --partition S1|S2|S3|S4|S5@2s",
            "are each enough to cause the time without commits");
        row("--append 20/s --isolate S1@1s --pause-node S2@1.1s", "each cause a part of the failed");
        row("--kill S1@1s --kill S2@1.1s --kill S3@1.2s --kill S5@1.3s", "^no single fault is the cause");
        row("--nodes 3 --pause-node followers@1s --kill S1@3s",
            "^the cause of the time without commits is the pause of S.[^.]*\\.$");
        row("--append 20/s --link-delay 30ms@1s --drift S1=105%@2s",
            "^the cause of the slower requests is the delay.$");
        row("--rules basic --isolate S1,for=2s@1s",
            "^the cause of the time without commits is the isolation of S1.$");
        row("--append 20/s,node=leader --kill S1@1s", "^$");
        row("--append 20/s --link-delay 30ms@1s --link-delay 40ms@2s",
            "^the cause of the slower requests is the delay at 2.000 s.$");
        row("--link-delay 60ms@1s --kill leader@2s",
            "^the cause of the time without commits is the crash of S4. It was worse because of the delay.$");
        // The second crash hits the leader that the first one has brought.
        row("--kill S4@1s --kill leader@1.5s",
            "^the cause of the time without commits is the crash of S[1235].$");
    }

    void theLabTellsHowFaultsCombine()
    {
        QFETCH(const QString, options);
        QFETCH(const QString, verdict);
        const Played each(options, 4s);
        const QString found = each.verdictsOn(each.costs.rows.back());
        QVERIFY2(matches(found, verdict), qPrintable(found));
    }

    void aRequestThatOnlyWaitsInARepetitionHasNotFailed()
    {
        const Played each("--append 20/s --pause-node S1,for=2s@1s --kill S1@1500ms", 6s);
        const QString found = each.verdictsOn(each.rowAt(1s));
        QVERIFY2(found.contains("the pause of S1, the crash of S1 together"), qPrintable(found));
    }

    void whyBeginsWithWhatIsWrongNow_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("told");
        const auto row = [](const char* options, const char* told) {
            QTest::newRow(options) << QString(options) << QString(told);
        };
        row("--append 10/s --isolate leader@1s",
            R"(Why do requests get no answer.*\d failed, \d hanging.*requests at S4.*the isolation of S4)");
        row("--append 10/s --isolate S1,for=3500ms@500ms",
            "Why were requests not served in time.*the isolation of S1");
        row("--nodes 3 --append 30/s,node=leader --disk-slow S1=2s@1s",
            R"(S1 is \d\d entries behind.*depends on S2)");
        row("--append 20/s --disk-slow all=400ms@1s", "^(?!.*no answer)");
        row("--append 20/s --disk-stall leader@3s",
            "Why is the disk of S4 behind.*the disk of S4 is stalled");
        row("--append 20/s --disk-full leader@1s --drift S1=101%@1001ms", "after the full disk on S4");
        row("--kill leader,for=200ms,every=1500ms@1s",
            R"(without the crash of the leader \(repeated from 1.000 s on\))");
        row("--append 50/s --offset 30ms@1.2s --disk-full leader@1.4s", "after the full disk on S4");
        row("--crash-at S1:after-vote-durable@1s", "crash point on S1.*only armed");
        row("--crash-at leader:snapshot-installed@1s --isolate leader@1s",
            "^No commits for \\d+ ms after the isolation of S4:");
        row("--append 10/s --election 1s-2s --isolate S1,for=2s@2500ms",
            R"(a 99th percentile of 1\.\d+ s|a 99th percentile of 2)");
    }

    void whyBeginsWithWhatIsWrongNow()
    {
        QFETCH(const QString, options);
        QFETCH(const QString, told);
        const QString found = Played(options, 5s).why();
        QVERIFY2(matches(found, told), qPrintable(found));
    }
};

RAFTARIUM_TEST(PeriodsTest, QCoreApplication)

} // namespace tst_periods

#include "tst_periods.moc"
