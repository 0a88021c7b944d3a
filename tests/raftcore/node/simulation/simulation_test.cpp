// SPDX-License-Identifier: MIT
// RAFTARIUM_SEEDS=FIRST-LAST chooses other seeds, and RAFTARIUM_SLIP=NAME makes only that slip. A single seed prints
// its story. With RAFTARIUM_FIRST_FAILURE=1, the first seed that fails is the last.
#include "tests/raftcore/node/simulation/oldfiles.h"
#include "tests/raftcore/node/simulation/operator.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QFile>

namespace simulation_test {

using namespace raft::simulation;

namespace {

void foundThree(World& world)
{
    raft::NodeOptions options;
    for (quint16 i = 1; i <= 3; ++i)
        options.members[raft::NodeId::numbered(i)] = {QHostAddress::LocalHost,
                                                      static_cast<quint16>(7'000 + i)};
    for (const auto& [id, address] : options.members) {
        raft::NodeOptions own = options;
        own.id = id;
        world.addHost(std::move(own), 0);
    }
}

} // namespace

class SimulationTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noSlipLosesAWriteOrStopsTheMajority()
    {
        const QStringList range =
            qEnvironmentVariable("RAFTARIUM_SEEDS", testclass::sample("1-20", "1-300")).split('-');
        const std::uint64_t first = range.first().toULongLong(), last = range.last().toULongLong();
        const std::string only = qgetenv("RAFTARIUM_SLIP").toStdString();
        const std::vector<std::string_view> slips = Operator::slipNames();
        QVERIFY2(first >= 1 && first <= last, "RAFTARIUM_SEEDS must be FIRST-LAST");
        QVERIFY2(only.empty() || std::ranges::count(slips, only) == 1, "RAFTARIUM_SLIP names no slip");
        std::map<std::string_view, std::uint64_t> made;
        // The rest is likely to show the same fault.
        const std::uint64_t maxFailures = qEnvironmentVariableIsSet("RAFTARIUM_FIRST_FAILURE") ? 1 : 3;
        std::uint64_t runs = 0, failed = 0, acknowledged = 0;
        raft::Duration duration{};
        for (std::uint64_t seed = first; seed <= last && failed < maxFailures; ++seed) {
            const Outcome outcome = Operator::run(seed, only);
            ++runs;
            if (first == last)
                std::fputs(outcome.story.c_str(), stdout);
            if (!outcome.failure.empty()) {
                ++failed;
                qInfo().nospace() << "seed " << seed << ": " << outcome.failure.c_str();
            }
            for (const std::string_view slip : outcome.slips)
                ++made[slip];
            acknowledged += outcome.acknowledged;
            duration += outcome.duration;
        }
        qInfo().nospace() << failed << " of " << runs << " runs failed; " << acknowledged << " writes in "
                          << duration.count() / 1'000'000 << " cluster seconds";
        QCOMPARE(failed, 0);
        if (runs < 300 || !only.empty())
            return;
        for (const std::string_view slip : slips)
            QVERIFY2(made[slip] >= runs / 100, std::string(slip).c_str());
    }

    // The founder has lost its file, and is cut off until about the time at which it elects itself.
    void aFounderStopsThatMetItsLeaderJustBeforeFoundingAgain()
    {
        int stopped = 0;
        for (int cutMs = 100; cutMs < 300; ++cutMs) {
            World world(static_cast<std::uint64_t>(cutMs));
            world.applied = [](const Host&, raft::Index, const raft::Entry&, std::uint64_t) { };
            foundThree(world);
            Host& founder = world.hosts[0];
            founder.options.members = {{founder.id(), founder.address()}};
            for (Host& host : world.hosts) {
                host.options.joins = &host != &founder;
                world.start(host);
                world.administer(founder, raft::client::AddMember{host.id(), host.address()},
                                 [](const raft::Answer&) { });
                world.run(1s);
            }
            world.kill(founder);
            world.run(1s);
            founder.file.reset();
            founder.side = 1;
            world.weather.maxDelay = 20ms;
            world.start(founder);
            world.run(cutMs * 1ms);
            founder.side = 0;
            const auto hasRejoined = [&] { return founder.status().members.size() == 3; };
            QVERIFY2(world.runUntil([&] { return founder.failure || hasRejoined(); }, 10s),
                     qPrintable(QString::number(cutMs)));
            stopped += founder.failure ? 1 : 0;
        }
        QVERIFY(stopped > 0 && stopped < 200);
    }

    // After a restart, a node does not know that its configuration is committed, and may get the next one first.
    void aNodeThatRestartsDuringItsRemovalReportsIt()
    {
        for (int downMs = 0; downMs < 100; downMs += 5) {
            World world(static_cast<std::uint64_t>(downMs));
            world.applied = [](const Host&, raft::Index, const raft::Entry&, std::uint64_t) { };
            foundThree(world);
            Host &leader = world.hosts[0], &other = world.hosts[1], &last = world.hosts[2];
            const auto order = [&](const raft::AdminOrder& what, raft::Duration wait) {
                world.administer(leader, what, [](const raft::Answer&) { });
                world.run(wait);
            };
            for (Host& host : world.hosts)
                world.start(host);
            order(raft::client::TransferLeader{leader.id()}, 2s);
            order(raft::client::RemoveMember{other.id()}, 2s); // so that the log has a configuration
            order(raft::client::AddMember{other.id(), other.address()}, 2s);
            world.kill(last);
            order(raft::client::RemoveMember{last.id()}, downMs * 1ms);
            world.start(last);
            world.run(3s);
            QCOMPARE(leader.status().members.size(), 2U);
            QCOMPARE(QByteArray::fromStdString(last.log).count("has been removed"), 1);
        }
    }

    void aSeedRepeatsItsRun()
    {
        const Outcome once = Operator::run(1), again = Operator::run(1);
        QVERIFY(once.datagrams > 1'000);
        QCOMPARE(again.fingerprint, once.fingerprint);
        QVERIFY(Operator::run(2).fingerprint != once.fingerprint);
    }

    // So the assumption is needed, and the simulation can see a lost write.
    void aLossThatNoMemberKnowsCanCostAWrite()
    {
        bool isLost = false;
        for (std::uint64_t seed = 1; seed <= 30 && !isLost; ++seed)
            isLost =
                Operator::run(seed, "unknown-loss").loss.find("applied another entry") != std::string::npos;
        QVERIFY(isLost);
    }

    // A file of 0.4.0 has no epoch and no history, so neither can keep out a member that a recovery of that time left out.
    void aMemberStopsIfARecoveryGaveUpItsEntries()
    {
        World world(1);
        world.applied = [](const Host&, raft::Index, const raft::Entry&, std::uint64_t) { };
        foundThree(world);
        Host &forced = world.hosts[0], &emptied = world.hosts[1], &ahead = world.hosts[2];
        ahead.options.electionTimeoutMin = 60s; // Its own election would save its entries.
        ahead.options.electionTimeoutMax = 120s;
        for (Host& host : world.hosts)
            world.start(host);
        world.run(2s);
        const File backup = *forced.file;
        for (int i = 0; i < 10; ++i, world.run(100ms))
            world.submit(forced, raft::AppendRequest{{"set x 1"}, {}, {}}, [](const raft::Answer&) { });
        ahead.side = 1;
        world.kill(forced);
        world.kill(emptied);
        const raft::Index restoredEnd = backup.restored.log.lastIndex();
        QVERIFY(ahead.status().commitIndex > restoredEnd + 5);

        forced.file = backup;
        forced.options.restoredFile = emptied.options.lostFile = true;
        emptied.file.reset();
        world.start(forced);
        world.start(emptied);
        world.forceRecovery(forced);
        world.run(5s);
        QVERIFY(forced.status().commitIndex > restoredEnd);
        forced.options.restoredFile = false;
        for (Host* host : {&forced, &emptied}) {
            world.kill(*host);
            makeOld(*host->file, Release::WithoutHistories);
            world.start(*host);
        }
        world.run(2s);
        ahead.side = 0;
        world.runUntil([&] { return ahead.failure.has_value(); }, 400s);
        QVERIFY2(ahead.failure.value_or("").find("forced recovery") != std::string::npos, ahead.log.c_str());
    }

    void theNextLeaderGetsAnAddUnlessItWasCanceled_data()
    {
        QTest::addColumn<bool>("isCanceled");
        QTest::addColumn<bool>("needsSnapshot");
        QTest::addColumn<QString>("expected");
        QTest::newRow("not canceled") << false << false << "ok";
        QTest::newRow("refusal in the log") << true << false << "aborted";
        QTest::newRow("refusal in a snapshot") << true << true << "timed-out";
    }

    // The node that asked is cut off while the leader changes.
    void theNextLeaderGetsAnAddUnlessItWasCanceled()
    {
        QFETCH(bool, isCanceled);
        QFETCH(bool, needsSnapshot);
        QFETCH(QString, expected);
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            World world(seed);
            world.applied = [](const Host&, raft::Index, const raft::Entry&, std::uint64_t) { };
            foundThree(world);
            for (Host& host : world.hosts) {
                host.options.requestTimeout = 10s;
                host.options.snapshotEntries = needsSnapshot ? 5 : 10'000;
                host.options.keptEntries = 0;
                world.start(host);
            }
            Host &first = world.hosts[0], &second = world.hosts[1], &asker = world.hosts[2];
            raft::NodeOptions options = first.options;
            options.id = raft::NodeId::numbered(4);
            options.joins = true;
            options.members[options.id] = {QHostAddress::LocalHost, 7'004};
            Host& joiner = world.addHost(std::move(options), 0);
            const auto order = [&world](Host& at, const raft::AdminOrder& what) {
                auto result = std::make_shared<QString>();
                world.administer(at, what, [result](const raft::Answer& answer) {
                    *result = QString::fromStdString(outcomeOf(answer));
                });
                world.run(1s);
                return result;
            };
            world.run(2s);
            QCOMPARE(*order(first, raft::client::TransferLeader{first.id()}), "ok");

            const auto added = order(asker, raft::client::AddMember{joiner.id(), joiner.address()});
            asker.side = 1;
            const auto barrier = order(asker, raft::Barrier{});
            if (isCanceled)
                QCOMPARE(*order(first, raft::CancelChanges{}), "ok");
            world.kill(first);
            world.start(first);
            for (int i = 0; i < 20; ++i, world.run(100ms))
                world.submit(second, raft::AppendRequest{{"set x 1"}, {}, {}}, [](const raft::Answer&) { });
            world.start(joiner);
            asker.side = 0;
            world.run(10s);
            QCOMPARE(second.status().members.contains(joiner.id()), !isCanceled);
            QCOMPARE(*added, expected);
            QCOMPARE(*barrier, "ok");
        }
    }

    void theManualStatesTheAssumptions()
    {
        QFile manual(testclass::sourcePath("docs/reference/embedding.md"));
        QVERIFY(manual.open(QIODevice::ReadOnly));
        const QByteArray text = manual.readAll();
        for (const std::string_view assumption : {mostFilesAreKept, lossIsKnown})
            QVERIFY2(text.toStdString().find(assumption) != std::string::npos,
                     std::string(assumption).c_str());
    }
};

RAFTARIUM_TEST(SimulationTest, QCoreApplication)

} // namespace simulation_test

#include "simulation_test.moc"
