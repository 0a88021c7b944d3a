// SPDX-License-Identifier: MIT
// A request does not time out while what it waits for makes progress, and does as soon as that stops.
#include "tests/raftcore/node/simulation/threelogs.h"
#include "tests/support/testclass.h"

namespace waiting_test {

using namespace raft;
using namespace raft::simulation;

namespace {

// Five members. The datagrams to or from one of them share a narrow link.
struct SlowMember : ThreeLogs {
    Time freeAt{};

    explicit SlowMember(std::uint64_t seed)
        : ThreeLogs([](NodeOptions& options) { options.datagramSize = 1'200; })
    {
        for (int added = 0; added < 2; ++added) {
            const Host& joiner = startJoiner();
            order(0, client::AddMember{joiner.id(), joiner.address()});
        }
        dice = Dice(seed);
    }

    enum class Way : std::uint8_t { To, From };
    void narrow(Way way, const Host& member, std::int64_t bytesPerSecond)
    {
        hold = [=, this, &member](const Host& from, const Host& to, std::string_view datagram) -> Duration {
            if (&member != (way == Way::To ? &to : &from))
                return 0ms;
            freeAt = std::max(freeAt, now()) + Duration(1s) * std::ssize(datagram) / bytesPerSecond;
            return freeAt - now();
        };
    }

    // The member misses six megabytes, which take it more than 20 seconds.
    void leaveBehind(Host& member, bool hasSnapshot)
    {
        kill(member);
        for (int batch = 0; batch < 60; ++batch)
            append(std::vector<std::string>(10, std::string(10'000, 'x')));
        if (hasSnapshot)
            compact();
        narrow(Way::To, member, 300'000);
        start(member);
        run(1s);
    }

    // The codes come in the order of the batches.
    std::shared_ptr<QStringList> send(Host& at, const std::vector<AppendRequest>& batches)
    {
        auto codes = std::make_shared<QStringList>(std::ssize(batches));
        for (qsizetype place = 0; const AppendRequest& batch : batches)
            submit(at, batch,
                   [codes, own = place++](const Answer& answer) { (*codes)[own] = codeIn(answer); });
        return codes;
    }
    bool awaitAll(const QStringList& codes, Duration limit)
    {
        return runUntil([&] { return !codes.contains(""); }, limit);
    }
};

AppendRequest batchOf(std::vector<std::string> values)
{
    return {std::move(values), {}, {}};
}

} // namespace

class WaitingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aBurstIsSlowedDown_data()
    {
        QTest::addColumn<int>("at");
        QTest::newRow("at the leader") << 0;
        QTest::newRow("at a follower") << 1;
    }
    void aBurstIsSlowedDown()
    {
        QFETCH(const int, at);
        SlowMember world(1);
        Host& host = world.hosts[static_cast<std::size_t>(at)];
        world.narrow(SlowMember::Way::From, host, at == 0 ? 4'000'000 : 1'000'000);
        const Time start = world.now();
        const auto codes = world.send(host, std::vector(40, batchOf({std::string(300'000, 'x')})));
        QString trimmed;
        world.administer(host, Trim{Index(1)},
                         [&trimmed](const Answer& answer) { trimmed = codeIn(answer); });
        QVERIFY(world.awaitAll(*codes, 60s) && world.runUntil([&] { return !trimmed.isEmpty(); }, 60s));
        QCOMPARE(*codes, QStringList(40, "ok"));
        QCOMPARE(trimmed, "ok");
        QVERIFY(world.now() - start > 3 * host.options.requestTimeout);
    }

    void aBurstThatStopsMakingProgressTimesOutTogether()
    {
        SlowMember world(1);
        Host& host = world.hosts[1];
        world.narrow(SlowMember::Way::From, host, 1'000'000);
        const auto codes = world.send(host, std::vector(40, batchOf({std::string(300'000, 'x')})));
        world.run(5s);
        host.side = 1;
        QVERIFY(world.awaitAll(*codes, host.options.requestTimeout + 500ms));
        QVERIFY(codes->first() == "ok" && codes->last().endsWith('?'));
    }

    // The leader dies at any moment of the appends' way, so some are in the next leader's log and others are not.
    void aMemberThatIsCatchingUpAnswersThroughAFailover()
    {
        for (std::uint64_t seed = 1; seed <= testclass::sample(3U, 24U); ++seed) {
            SlowMember world(seed);
            Host& behind = world.hosts[2];
            const Index session = seed % 3 == 0 ? world.openSession() : Index();
            world.leaveBehind(behind, seed % 2 == 0);
            const Index from = world.hosts[1].status().lastIndex.next();
            std::vector<AppendRequest> batches;
            for (std::uint64_t serial = 1; serial <= 6; ++serial)
                batches.push_back({{std::to_string(serial)}, {}, {}, session, 0, serial});
            const auto early = world.send(behind, {batches.begin(), batches.begin() + 3});
            world.run(world.dice.between(0ms, 4ms));
            world.kill(world.hosts[0]);
            const auto late = world.send(behind, {batches.begin() + 3, batches.end()});
            QVERIFY2(world.awaitAll(*late, 2s) && world.awaitAll(*early, 0s),
                     qPrintable(QString::number(seed)));
            QCOMPARE(*early + *late, QStringList(6, "ok"));
            QVERIFY(behind.status().lastIndex < from.previous());
            QCOMPARE(world.read(1, from), "1,2,3,4,5,6");
        }
    }

    // Their results are too large for the leader's reply.
    void aMemberThatNeedsItsOwnResultsWaitsUntilItHasCaughtUp()
    {
        for (const bool hasSnapshot : {false, true}) {
            SlowMember world(1);
            world.leaveBehind(world.hosts[2], hasSnapshot);
            const Time start = world.now();
            const auto codes = world.send(world.hosts[2], {batchOf(std::vector<std::string>(2'000, "x"))});
            QVERIFY(world.awaitAll(*codes, 60s));
            QCOMPARE(*codes, QStringList("ok"));
            QVERIFY(world.now() - start > 10s);
        }
    }
};

RAFTARIUM_TEST(WaitingTest, QCoreApplication)

} // namespace waiting_test

#include "waiting_test.moc"
