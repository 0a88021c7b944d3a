// SPDX-License-Identifier: MIT
#pragma once

#include <QtTest>

#include "app/cli/labcommand.h"
#include "app/cli/runoptions.h"
#include "app/support/commandline.h"
#include "raftcore/analysis/why/claim.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/trace/history.h"
#include "tests/support/consensus/prng.h"

// Runs of the Lab for the tests of Why, described by the options of `raftarium-cli lab`.
namespace whyruns {

using namespace raft;

// An option that contains "S*" is repeated for S1, S2, S4 and S5.
inline QStringList argumentsOf(const QString& options)
{
    const QStringList words = QProcess::splitCommand(
        QStringLiteral("--nodes 5 --delay 10ms --jitter 0ms --disk-latency 0ms ") + options);
    QStringList arguments{QStringLiteral("lab")};
    for (qsizetype i = 0; i + 1 < words.size(); i += 2) {
        for (const char follower : {'1', '2', '4', '5'}) {
            arguments << words[i] << QString(words[i + 1]).replace(u'*', QLatin1Char(follower));
            if (!words[i + 1].contains(u'*'))
                break;
        }
    }
    return arguments;
}

inline void record(const QString& options, Time until, std::unique_ptr<cluster::Lab>& made,
                   bool mayBeRefused = false,
                   std::vector<std::unique_ptr<cluster::EventObserver>> observers = {})
{
    app::CommandLine parser(cli::labUsage());
    QVERIFY2(parser.parse(argumentsOf(options)), qPrintable(parser.errorText()));
    cli::OptionReader reader(parser);
    cluster::LabOptions settings;
    settings.seed =
        parser.isSet(QStringLiteral("seed")) ? parser.value(QStringLiteral("seed")).toULongLong() : 7;
    std::vector<cli::Timed> schedule;
    cli::readRun(reader, settings);
    reader.read(schedule);
    QCOMPARE(reader.problem().value_or(Error()).message.c_str(), "");
    made = std::make_unique<cluster::Lab>(settings, std::move(observers));
    cluster::Lab& lab = *made;
    trace::History history(lab.trace());
    for (const cli::Timed& timed : schedule) {
        lab.runUntil(timed.at);
        if (const auto given = lab.give(timed.make(history.stateAt(timed.at))); !given && !mayBeRefused)
            QFAIL(given.error().message.c_str());
    }
    lab.runUntil(until);
}

inline void record(const QString& options, Time until, std::shared_ptr<const trace::TraceStore>& store)
{
    std::unique_ptr<cluster::Lab> lab;
    record(options, until, lab);
    if (!QTest::currentTestFailed())
        store = lab->trace();
}

inline std::vector<ui::why::Claim> claimsOf(const ui::why::Account& account)
{
    std::vector<ui::why::Claim> all = account.reasons;
    if (account.verdict)
        all.insert(all.begin(), *account.verdict);
    if (account.advice)
        all.push_back(*account.advice);
    return all;
}

// What the panel shows when it is opened.
inline ui::why::Answer firstAnswer(const trace::TraceStore& store, const raft::index::RunIndex& run,
                                   const trace::ClusterState& state, Time at,
                                   const ui::Subject& selected = {}, const ui::why::Prover& prover = {})
{
    ui::why::Evidence evidence(state, at, store, run);
    evidence.prover = prover ? prover : ui::why::proverFor(store);
    return ui::why::explain(evidence, selected).answer;
}

// One to three faults or commands of the table, each at a time of its own, and sometimes one rule off.
inline QString generatedOptions(raft::test::Prng& prng)
{
    static const QStringList faults =
        QStringLiteral(
            "--cut A->B|--cut A+B->leader|--cut leader->followers|--hold leader->A|--isolate A|"
            "--isolate leader|--partition A,B|--kill A|--kill leader|--pause-node A|--loss 70%|"
            "--link-delay 400ms,from=leader|--link-delay 600ms,to=A|--disk-slow A=400ms|--disk-stall A|"
            "--slow-node A=100ms|--drift A=200%|--hold-timer A|--rule-packet drop,types=AppendEntries,to=A|"
            "--duplicate 30%|--cut followers->A|--loss 30%|--tune heartbeat=140ms|--isolate A,for=300ms|"
            "--slow-node leader=100ms|--drift leader=50%|--loss 99%,to=leader|"
            "--rule-packet drop,types=heartbeat,to=A|--rule-packet "
            "drop,types=request_vote,from=A|--rule-packet drop,count=1,to=A|"
            "--transfer A|--time-out A|--members A,B|--members-single S1,S2,S3,S4|--kill "
            "A,for=300ms|--disk-full A|--wipe A,for=50ms")
            .split(u'|');
    const std::array sets{"basic", "figure-2", "production"};
    const std::array extras{"--append 20/s",
                            "--append 20/s",
                            "--append 20/s --add S6@1s --members S1,S2,S3,S4,S5,S6@1s",
                            "--write x@1350ms,node=S1",
                            "--tune heartbeat=130ms@200ms --loss 25%@200ms",
                            "--cut S1->S2@200ms --cut S2->S1@200ms --time-out S1@201ms"};
    QString options = QStringLiteral("--jitter 3ms --disk-latency 5ms --seed %1 --rules %2 %3")
                          .arg(1 + prng.below(1'000'000))
                          .arg(QLatin1String(sets.at(prng.below(3))))
                          .arg(QLatin1String(extras.at(prng.below(extras.size()))));
    if (prng.chance(30))
        options += QStringLiteral(" --rule %1=off@100ms")
                       .arg(QString(Text(allRules().at(prng.below(allRules().size())).name)));
    for (std::uint64_t i = 0, count = 1 + prng.below(3); i < count; ++i) {
        QString fault =
            faults.at(static_cast<qsizetype>(prng.below(static_cast<std::uint64_t>(faults.size()))));
        const std::uint64_t node = prng.below(5);
        fault.replace(QRegularExpression(QStringLiteral("\\bA\\b")), QStringLiteral("S%1").arg(1 + node));
        fault.replace(u'B', QStringLiteral("S%1").arg(1 + (node + 1 + prng.below(4)) % 5));
        options += QStringLiteral(" %1@%2ms").arg(fault).arg(1'003 + 100 * i + prng.below(90));
    }
    return options;
}

} // namespace whyruns
