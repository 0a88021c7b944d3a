// SPDX-License-Identifier: MIT
// A client keeps many appends outstanding and never retries. RAFTARIUM_SEEDS=FIRST-LAST chooses other seeds.
#include "tests/raftcore/node/simulation/threelogs.h"
#include "tests/support/testclass.h"

namespace ordering_test {

using namespace raft;
using namespace raft::simulation;

namespace {

struct FarApart : ThreeLogs {
    explicit FarApart(
        std::uint64_t seed, Duration roundTrip = 30ms, const Adjust& adjust = [](NodeOptions&) { })
        : ThreeLogs([&adjust](NodeOptions& options) {
            options.datagramSize = 1'200;
            adjust(options);
        })
    {
        dice = Dice(seed);
        weather.maxDelay = 100us;
        hold = [this, roundTrip](const Host&, const Host& to, std::string_view) {
            return &to == deaf ? Duration(1h) : roundTrip / 2;
        };
        watchAppend = std::bind_front(&OrderJudge::watch, &judge);
    }

    // Sends `count` appends at one node, with `outstanding` of them at a time.
    void write(std::size_t at, std::size_t count, std::size_t outstanding)
    {
        left += count;
        for (; outstanding > 0; --outstanding)
            writeNext(at);
    }
    void writeNext(std::size_t at)
    {
        if (left == 0)
            return;
        --left;
        sent << QString::number(sent.size());
        AppendRequest request{{sent.last().toStdString() + ' ' + std::string(sizeOfNext(), '.')}, {}, {}};
        shape(request);
        submit(hosts[at], request, [this, at, name = sent.last()](const Answer& answer) {
            ++outcomes[codeIn(answer)];
            if (codeIn(answer) == "ok")
                accepted << name;
            ++answers;
            writeNext(at);
        });
    }
    bool finish(Duration limit = 60s)
    {
        return runUntil([this] { return left == 0 && answers == sent.size(); }, limit);
    }
    QString summary() const
    {
        QStringList parts = problems;
        for (const auto& [code, count] : outcomes)
            parts << QString::number(count) + ' ' + code;
        return parts.join(", ");
    }
    QStringList logAt(std::size_t at)
    {
        QStringList names = read(at).split(',', Qt::SkipEmptyParts).filter(" ");
        for (QString& name : names)
            name.truncate(name.indexOf(' '));
        return names;
    }
    std::size_t leader()
    {
        const auto leads = [](const Host& host) { return host.status().role == Role::Leader; };
        runUntil([&] { return std::ranges::count_if(hosts, leads) == 1; }, 5s);
        return static_cast<std::size_t>(std::ranges::find_if(hosts, leads) - hosts.begin()) % hosts.size();
    }

    const Host* deaf = nullptr;
    std::function<std::size_t()> sizeOfNext = [] { return 16; };
    std::function<void(AppendRequest&)> shape = [](AppendRequest&) { };
    QStringList sent, accepted, problems;
    OrderJudge judge{[this](const std::string& text) { problems << QString::fromStdString(text); }};
    std::map<QString, int> outcomes;
    std::size_t left = 0;
    qsizetype answers = 0;
};

std::vector<std::uint64_t> seeds(const char* usual)
{
    const QStringList range = qEnvironmentVariable("RAFTARIUM_SEEDS", usual).split('-');
    std::vector<std::uint64_t> all;
    for (std::uint64_t seed = range.first().toULongLong(); seed <= range.last().toULongLong(); ++seed)
        all.push_back(seed);
    return all;
}

} // namespace

class OrderingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void tenThousandAppendsKeepTheirOrderThroughTwoFailovers()
    {
        for (const std::uint64_t seed : seeds(testclass::sample("1-1", "1-4"))) {
            FarApart world(seed);
            world.weather.lossOneIn = seed % 2 == 0 ? 100 : 0;
            world.write(2, 10'000, 1'000);
            for (const qsizetype answers : {2'000, 6'000}) {
                QVERIFY(world.runUntil([&] { return world.answers > answers; }, 10s));
                for (int tries = 0; tries < 100 && world.leader() == 2; ++tries, world.run(50ms))
                    world.administer(world.hosts[2],
                                     client::TransferLeader{world.hosts[world.hosts[0].process ? 0 : 1].id()},
                                     [](const Answer&) { });
                QVERIFY(world.answers < 10'000);
                Host& leader = world.hosts[world.leader()];
                world.kill(leader);
                world.at(world.now() + 400ms, [&] { world.start(leader); });
            }
            QVERIFY(world.finish());
            QCOMPARE(world.summary(), "10000 ok");
            QVERIFY(world.logAt(2) == world.sent);
        }
    }

    // Some appends are large, some are in a session, and some have a condition that fails.
    void onlyItsOwnReasonStopsAnAppend()
    {
        for (const std::uint64_t seed : seeds(testclass::sample("1-6", "1-60"))) {
            FarApart world(seed, Dice(seed).between(0ms, 30ms), [seed](NodeOptions& options) {
                options.requestTimeout = 60s;
                options.snapshotEntries = seed % 2 == 0 ? 50 : 10'000;
            });
            Dice& dice = world.dice;
            const Index session = world.openSession();
            world.append({"first"});
            world.weather = {dice.pick(std::array{0U, 50U, 10U}), 20, 0, dice.between(100us, 10ms),
                             seed % 3 == 0};
            QStringList expected;
            std::uint64_t serial = 0;
            world.sizeOfNext = [&dice] { return dice.oneIn(30) ? 20'000 : 0; };
            world.shape = [&](AppendRequest& request) {
                if (dice.oneIn(2)) {
                    request.session = session;
                    request.sessionSerial = ++serial;
                }
                if (dice.oneIn(20))
                    request.prevLogIndex = session;
                else
                    expected << world.sent.last();
            };
            world.write(2, 2'000, dice.pick(std::array{5U, 50U, 500U}));
            for (int troubles = 0; troubles < 20 && !world.finish(dice.between(1ms, 300ms)); ++troubles) {
                Host& host = world.hosts[dice.below(3)];
                if (dice.oneIn(3))
                    world.administer(host, client::TransferLeader{host.id()}, [](const Answer&) { });
                else if (dice.oneIn(2))
                    world.deaf = &host;
                else
                    host.side = 1;
                world.run(dice.between(1ms, 600ms));
                host.side = 0;
                world.deaf = nullptr;
            }
            const std::string which = "seed " + std::to_string(seed) + ": ";
            QVERIFY2(world.finish(), which.c_str());
            if (const auto lost = world.outcomes.extract("out-of-order")) // The leader's refusal was lost.
                world.outcomes["log-moved"] += lost.mapped();
            const QString wanted =
                QString("%1 log-moved, %2 ok").arg(2'000 - expected.size()).arg(expected.size());
            QVERIFY2(world.summary() == wanted, (which + world.summary().toStdString()).c_str());
            QVERIFY2(world.logAt(2) == expected, which.c_str());
        }
    }

    void aSessionsAppendsWaitInLineWithoutHoldingUpReads()
    {
        FarApart world(1);
        world.shape = [session = world.openSession(), serial = 0U](AppendRequest& request) mutable {
            request.session = session;
            request.sessionSerial = ++serial;
        };
        world.write(1, 10'000, 4'000);
        QCOMPARE(codeIn(world.await(world.hosts[1], RangeRequest{Index(1), Index(UINT64_MAX), true})), "ok");
        QVERIFY(world.answers < 4'000);
        QVERIFY(world.finish());
        QCOMPARE(world.summary(), "10000 ok");
    }

    void aDeposedLeaderSendsItsBatchesAgain()
    {
        FarApart world(1);
        world.hosts[0].side = 1;
        world.write(0, 100, 100);
        world.run(1s);
        world.append({"other"}, 1);
        world.hosts[0].side = 0;
        QVERIFY(world.finish());
        QCOMPARE(world.summary(), "100 ok");
        QCOMPARE(world.logAt(1), world.sent);
    }

    void aNodeLearnsWhatASnapshotHides_data()
    {
        QTest::addColumn<bool>("hasArrived");
        QTest::addColumn<bool>("leaderRestarts");
        QTest::newRow("they are in the snapshot") << true << false;
        QTest::newRow("they are not") << false << false;
        QTest::newRow("only the former leader can tell that they are") << true << true;
        QTest::newRow("only the former leader can tell that they are not") << false << true;
    }
    void aNodeLearnsWhatASnapshotHides()
    {
        QFETCH(const bool, hasArrived);
        QFETCH(const bool, leaderRestarts);
        FarApart world(1, 2ms, [](NodeOptions& options) {
            giveStore(options);
            options.requestTimeout = 20s;
        });
        world.deaf = &world.hosts[2];
        world.hosts[2].side = hasArrived ? 0 : 1;
        QStringList results(2'000), expected;
        for (int k = 0; k < 2'000; ++k) {
            expected << "ok\n" + QString::number(k);
            world.submit(world.hosts[2], AppendRequest{{"set x " + std::to_string(k), "get x"}, {}, {}},
                         [&result = results[k]](const Answer& answer) {
                             const auto* accepted = std::get_if<RequestAccepted>(&answer);
                             result = (accepted != nullptr ? QString::fromStdString(accepted->result)
                                                           : codeIn(answer));
                         });
        }
        world.run(100ms);
        world.lead(1);
        world.compact();
        world.run(1s); // The links drop what they still hold.
        if (leaderRestarts) {
            world.restart(1);
            world.run(1s);
            world.lead(1);
        }
        const std::uint64_t snapshots = world.hosts[2].installedSnapshots;
        world.deaf = nullptr;
        world.hosts[2].side = 0;
        world.run(3s);
        QCOMPARE(world.hosts[2].installedSnapshots, snapshots + 1);
        QCOMPARE(results, expected);
        QCOMPARE(world.problems, QStringList());
    }

    void aBurstOfLargeBatchesIsNotRefused()
    {
        FarApart world(1, 2ms);
        world.sizeOfNext = [] { return 1'000'000; };
        world.write(0, 30, 30);
        QVERIFY(world.finish());
        QCOMPARE(world.summary(), "30 ok");
    }

    void theRoundTripIsTheLimit_data()
    {
        QTest::addColumn<int>("roundTripMs");
        QTest::addColumn<int>("at");
        QTest::addColumn<int>("bytes");
        QTest::newRow("at the leader") << 30 << 0 << 16;
        if (testclass::triesFewSeeds())
            return;
        QTest::newRow("at a follower") << 30 << 1 << 16;
        QTest::newRow("far, and larger") << 100 << 0 << 1'000;
    }
    void theRoundTripIsTheLimit()
    {
        QFETCH(const int, roundTripMs);
        QFETCH(const int, at);
        QFETCH(const int, bytes);
        FarApart world(1, roundTripMs * 1ms);
        world.sizeOfNext = [bytes] { return bytes; };
        world.write(static_cast<std::size_t>(at), 1'000'000, 1'000);
        const Duration each = roundTripMs * 1ms * (at + 1);
        world.run(12 * each); // for the windows to grow
        const qsizetype before = world.answers;
        world.run(20 * each);
        QCOMPARE(world.accepted.size(), world.answers);
        QCOMPARE_GE(world.answers - before, 20 * 850);
    }

    void theJudgeFindsAnOvertaking()
    {
        FarApart world(1);
        const auto answered = [](const Answer&) { };
        const AppendRequest first{{"first"}, {}, {}}, second{{"second"}, {}, {}};
        const World::Answered ofFirst = world.judge.watch(world.hosts[1], first, answered);
        world.submit(world.hosts[1], second, answered);
        world.watchAppend = nullptr;
        world.submit(world.hosts[1], first, ofFirst);
        world.run(1s);
        QVERIFY(world.summary().contains("out of order"));
    }
};

RAFTARIUM_TEST(OrderingTest, QCoreApplication)

} // namespace ordering_test

#include "ordering_test.moc"
