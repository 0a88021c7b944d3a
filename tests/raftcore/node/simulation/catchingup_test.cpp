// SPDX-License-Identifier: MIT
// A new member gets a long log through a narrow link, which the leader's heartbeats must pass too.
#include "tests/raftcore/node/simulation/threelogs.h"
#include "tests/support/testclass.h"

namespace catchingup_test {

using namespace raft;
using namespace raft::simulation;

namespace {

// All that S1 sends waits in one queue. Only the way to S4 is long.
struct NarrowLink : ThreeLogs {
    std::int64_t bytesPerSecond = 0;
    Duration oneWay = 5ms, maxQueue = 1h;
    bool isShared = true; // otherwise only the datagrams to S4 wait
    Time freeAt{};
    Duration longestWait{};
    std::int64_t sentBytes = 0, droppedBytes = 0;

    NarrowLink() : ThreeLogs([](NodeOptions& options) { options.datagramSize = 1'200; })
    {
        weather.maxDelay = 50us;
    }

    void fill(std::size_t kilobytes)
    {
        for (std::size_t done = 0; done < kilobytes; done += 50)
            append(std::vector<std::string>(50, std::string(1'000, 'x')));
    }

    Duration delayOf(const Host& from, const Host& to, std::int64_t bytes)
    {
        const bool isLong = from.id() == NodeId("S4") || to.id() == NodeId("S4");
        const Duration way = isLong ? oneWay : 0ms, wait = std::max(freeAt, now()) - now();
        if (from.id() != NodeId("S1") || !(isLong || isShared))
            return way;
        sentBytes += bytes;
        if (wait > maxQueue) {
            droppedBytes += bytes;
            return 1h;
        }
        longestWait = std::max(longestWait, wait);
        freeAt = now() + wait + Duration(1s) * bytes / bytesPerSecond;
        return freeAt - now() + way;
    }

    void narrow()
    {
        hold = [this](const Host& from, const Host& to, std::string_view datagram) {
            return delayOf(from, to, std::ssize(datagram));
        };
    }

    // One request, at a member that cannot see the newcomer.
    QString add(Duration limit)
    {
        narrow();
        const Host& joiner = startJoiner();
        const auto code = std::make_shared<QString>();
        administer(hosts[1], client::AddMember{joiner.id(), joiner.address()},
                   [code](const Answer& answer) { *code = codeIn(answer); });
        runUntil([&] { return !code->isEmpty(); }, limit);
        return *code;
    }
};

} // namespace

class CatchingUpTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theSenderFillsTheLinkAndDelaysNoHeartbeat_data()
    {
        QTest::addColumn<int>("kilobytes");
        QTest::addColumn<int>("kilobytesPerSecond");
        QTest::addColumn<int>("oneWayMs");
        QTest::addColumn<int>("maxQueueMs");
        QTest::addColumn<bool>("hasSnapshot");
        QTest::newRow("fast, from Raft's log") << 9'000 << 10'000 << 5 << 10'000 << false;
        QTest::newRow("a short queue, and a slow link") << 3'000 << 500 << 5 << 8 << true;
        if (testclass::triesFewSeeds())
            return;
        QTest::newRow("fast") << 20'000 << 20'000 << 5 << 10'000 << true;
        QTest::newRow("long") << 20'000 << 5'000 << 25 << 10'000 << true;
        QTest::newRow("slow, for more than 30 s") << 5'000 << 200 << 5 << 10'000 << true;
        QTest::newRow("slow, from Raft's log") << 5'000 << 200 << 5 << 10'000 << false;
        QTest::newRow("a short queue") << 10'000 << 3'000 << 5 << 3 << true;
    }
    void theSenderFillsTheLinkAndDelaysNoHeartbeat()
    {
        QFETCH(const int, kilobytes);
        QFETCH(const int, kilobytesPerSecond);
        QFETCH(const int, oneWayMs);
        QFETCH(const int, maxQueueMs);
        QFETCH(const bool, hasSnapshot);
        NarrowLink link;
        link.fill(static_cast<std::size_t>(kilobytes));
        if (hasSnapshot)
            link.compact();
        link.bytesPerSecond = kilobytesPerSecond * 1'000LL;
        link.oneWay = oneWayMs * 1ms;
        link.maxQueue = maxQueueMs * 1ms;
        const Term term = link.hosts[0].status().term;
        const Time start = link.now();
        QCOMPARE(link.add(200s), "ok");
        QCOMPARE(link.hosts[3].installedSnapshots, 1U); // A plain log begins with a small one.
        QCOMPARE(link.hosts[3].status().logBytes, link.hosts[0].status().logBytes);

        const Duration busy = Duration(1s) * (link.sentBytes - link.droppedBytes) / link.bytesPerSecond;
        const QString figures =
            QString("%1 ms, busy for %2 ms, %3 kB sent, %4 kB dropped, longest wait %5 ms")
                .arg((link.now() - start) / 1ms)
                .arg(busy / 1ms)
                .arg(link.sentBytes / 1'000)
                .arg(link.droppedBytes / 1'000)
                .arg(link.longestWait / 1ms);
        QVERIFY2(link.hosts[0].status().term == term, qPrintable(figures));
        QVERIFY2(link.now() - start < busy * 5 / 4 + 1s, qPrintable(figures));
        QVERIFY2(link.sentBytes < kilobytes * 2'600LL, qPrintable(figures));
        QVERIFY2(link.droppedBytes < link.sentBytes / 5, qPrintable(figures));
        QVERIFY2(link.longestWait < 2 * link.hosts[0].options.heartbeatInterval, qPrintable(figures));
    }

    // The writer takes about three quarters of the link, so each round is only a little shorter than the one before.
    void aMemberJoinsIfItsLinkIsFasterThanTheWriter_data()
    {
        QTest::addColumn<unsigned>("lossOneIn");
        QTest::newRow("no loss") << 0U;
        QTest::newRow("some loss") << 50U;
    }
    void aMemberJoinsIfItsLinkIsFasterThanTheWriter()
    {
        QFETCH(const unsigned, lossOneIn);
        NarrowLink link;
        link.fill(2'000);
        link.compact();
        link.bytesPerSecond = 500'000;
        link.isShared = false;
        link.weather.lossOneIn = lossOneIn;
        std::function<void()> write = [&] {
            link.at(link.now() + 50ms, write);
            link.submit(link.hosts[0],
                        AppendRequest{std::vector<std::string>(10, std::string(1'000, 'y')), {}, {}},
                        [](const Answer&) { });
            if (link.dice.oneIn(20))
                link.administer(link.hosts[0],
                                Trim{Index(link.hosts[0].status().commitIndex.value() - 2'000)},
                                [](const Answer&) { });
        };
        write();
        QCOMPARE(link.add(120s), "ok");
        QCOMPARE(link.hosts[3].installedSnapshots, 1U);
    }

    void aLargeSnapshotMayTakeLongToWrite_data()
    {
        QTest::addColumn<int>("writeMs");
        QTest::addColumn<bool>("isStalled");
        QTest::newRow("slow") << 1'800 << false;
        QTest::newRow("stalled") << 3'000 << true;
    }
    void aLargeSnapshotMayTakeLongToWrite()
    {
        QFETCH(const int, writeMs);
        NarrowLink link;
        link.fill(5'000);
        link.compact();
        Host& joiner = link.startJoiner();
        link.administer(link.hosts[0], client::AddMember{joiner.id(), joiner.address()},
                        [](const Answer&) { });
        link.hold = [&](const Host&, const Host&, std::string_view datagram) {
            if (datagram.size() > 1'000 && joiner.installedSnapshots == 0)
                joiner.diskHangsUntil = link.now() + writeMs * 1ms;
            return 0ms;
        };
        link.run(5s);
        QCOMPARE(joiner.status().logBytes, link.hosts[0].status().logBytes);
        QTEST(hasLogged(joiner, "Check the disk"), "isStalled");
    }

    void aMemberThatStopsAnsweringIsGivenUp()
    {
        NarrowLink link;
        link.fill(2'000);
        link.compact();
        link.bytesPerSecond = 200'000;
        link.at(link.now() + 5s, [&link] { link.kill(link.hosts[3]); });
        const Time start = link.now();
        QCOMPARE(link.add(60s), "timed-out?");
        QVERIFY(link.now() > start + 7s && link.now() < start + 10s);
        const client::AddMember again{link.hosts[3].id(), link.hosts[3].address()};
        QString code = "timed-out?";
        while (code == "timed-out?" && link.now() < start + 60s) {
            code.clear();
            link.administer(link.hosts[0], again, [&code](const Answer& answer) { code = codeIn(answer); });
            link.runUntil([&] { return !code.isEmpty(); }, 10s);
        }
        QCOMPARE(code, "catch-up-failed?");
        QVERIFY(link.now() > start + 30s);
    }
};

RAFTARIUM_TEST(CatchingUpTest, QCoreApplication)

} // namespace catchingup_test

#include "catchingup_test.moc"
