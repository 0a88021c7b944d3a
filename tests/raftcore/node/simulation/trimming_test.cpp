// SPDX-License-Identifier: MIT
// What is trimmed is gone from files, backups and transfers. And what a node knows of its log without a leader.
#include "tests/raftcore/node/simulation/threelogs.h"
#include "tests/support/testclass.h"

namespace trimming_test {

using namespace raft;
using namespace raft::simulation;

namespace {

constexpr std::string_view secret = "swordfish";

bool holdsSecret(const File& file)
{
    const Log& log = file.restored.log;
    for (Index index = log.firstIndex(); log.contains(index); index = index.next()) {
        if (log.at(index)->data.contains(secret))
            return true;
    }
    return file.restored.snapshot && file.restored.snapshot->data.contains(secret);
}

struct Secrets : ThreeLogs {
    explicit Secrets(std::uint64_t seed)
        : ThreeLogs([seed](NodeOptions& options) {
            options.keptEntries = NodeOptions().keptEntries;
            options.snapshotEntries = seed % 2 == 0 ? 5 : 10'000;
        })
    {
        dice = Dice(seed);
    }

    // It returns as soon as the trim is accepted. After a large snapshot for an earlier trim, the next one has to wait.
    void writeAndTrim(bool followsLargeSnapshot)
    {
        const Index first = append({"first"}), last = append({std::string(secret)});
        for (int batch = 0; followsLargeSnapshot && batch < 3; ++batch)
            append({std::string(1'000'000, 'x')});
        if (followsLargeSnapshot)
            QCOMPARE(order(0, Trim{first}), "ok");
        for (std::size_t left = dice.below(12); left > 0; --left)
            append({"later"});
        bool isDone = false;
        administer(hosts[0], Trim{last},
                   [&isDone](const Answer& answer) { isDone = codeIn(answer) == "ok"; });
        QVERIFY(runUntil([&] { return isDone; }, 1s));
    }
    // A receiver would write it to its file at once.
    bool getsSecret(const Host& receiver, Duration within)
    {
        return runUntil([&] { return holdsSecret(*receiver.file); }, within);
    }
};

why::BadRequest::Cause causeOf(const Answer& answer)
{
    return std::get<why::BadRequest>(std::get<RequestRejected>(answer).reason).cause;
}

} // namespace

class TrimmingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noBackupHasItAndNoFileKeepsIt()
    {
        for (std::uint64_t seed = 1; seed <= 6; ++seed) {
            Secrets world(seed);
            world.writeAndTrim(seed > 2);
            QVERIFY(holdsSecret(*world.hosts[0].file));
            QVERIFY(!holdsSecret(*world.backUp(world.hosts[0])));
            world.run(seed > 2 ? 4s : 500ms);
            for (const Host& host : world.hosts)
                QVERIFY(!holdsSecret(*host.file));
        }
    }

    void aNodeErasesItBeforeItStops()
    {
        Secrets world(1);
        world.writeAndTrim(true);
        bool isReady = false;
        world.hosts[0].process->input(
            [&](EmbeddedNode& node) { node.prepareShutDown([&] { isReady = true; }); });
        QVERIFY(world.runUntil([&] { return isReady; }, 300ms));
        world.run(10ms); // A disk that is closed finishes its writes.
        QVERIFY(!holdsSecret(*world.hosts[0].file));
        QVERIFY(holdsSecret(*world.hosts[1].file));
    }

    void noTransferHasIt()
    {
        for (std::uint64_t seed = 1; seed <= 16; ++seed) {
            Secrets world(seed);
            const bool isNewcomer = seed % 4 < 2;
            if (!isNewcomer)
                world.kill(world.hosts[2]);
            world.writeAndTrim(seed > 4);
            world.run(world.dice.between(isNewcomer ? 0ms : 400ms, 1s));
            Host& receiver = isNewcomer ? world.startJoiner() : world.hosts[2];
            world.start(receiver);
            world.administer(world.hosts[0], client::AddMember{receiver.id(), receiver.address()},
                             [](const Answer&) { });
            QVERIFY2(!world.getsSecret(receiver, 1500ms), qPrintable(QString::number(seed)));
            QCOMPARE(receiver.status().lastIndex, world.hosts[0].status().lastIndex);
        }
    }

    // Each trim comes before the snapshot for the one before is made.
    void aMemberCatchesUpAmidEndlessTrims()
    {
        Secrets world(1);
        world.weather.maxDelay = 20ms;
        std::function<void()> work = [&] {
            world.at(world.now() + 5ms, work);
            world.submit(world.hosts[0], AppendRequest{{"job"}, {}, {}}, [](const Answer&) { });
            world.administer(world.hosts[0], Trim{world.hosts[0].status().appliedIndex},
                             [](const Answer&) { });
        };
        work();
        world.kill(world.hosts[2]);
        world.run(2s);
        const Index missed = world.hosts[0].status().commitIndex;
        world.start(world.hosts[2]);
        QVERIFY(world.runUntil([&] { return world.hosts[2].status().appliedIndex > missed; }, 1s));
        const Host& joiner = world.startJoiner();
        QString added;
        world.administer(world.hosts[1], client::AddMember{joiner.id(), joiner.address()},
                         [&added](const Answer& answer) { added = codeIn(answer); });
        QVERIFY(world.runUntil([&] { return !added.isEmpty(); }, 5s));
        QCOMPARE(added, "ok");
    }

    void aProgramCanTellTheCausesApart()
    {
        using enum why::BadRequest::Cause;
        ThreeLogs world([](NodeOptions& options) { options.maxLogBytes = 100; });
        const Index first = world.append({"a"});
        world.append({std::string(100, 'x')});
        QCOMPARE(world.order(0, Trim{first}), "ok");
        for (Host& host : world.hosts) {
            QCOMPARE(causeOf(world.await(host, AppendRequest{{"b"}, {}, {}})), LogFull);
            QCOMPARE(causeOf(world.await(host, RangeRequest{first, first})), Trimmed);
            QCOMPARE(causeOf(world.await(host, AppendRequest{})), Invalid);
            auto ofSubscription = Invalid;
            world.World::subscribe(host, first,
                                   [&](const Answer& answer) { ofSubscription = causeOf(answer); });
            world.run(10ms);
            QCOMPARE(ofSubscription, Trimmed);
        }
    }

    void aMemberThatStartsAloneServesWhatItKnewToBeCommitted()
    {
        for (const bool isKilled : {false, true}) {
            ThreeLogs world;
            const Index last = world.append({"a", "b"});
            world.run(isKilled ? 1200ms : 100ms);
            for (Host& host : world.hosts)
                host.side = static_cast<int>(host.address().port);
            world.submit(world.hosts[0], AppendRequest{{"c"}, {}, {}}, [](const Answer&) { });
            for (Host& host : world.hosts) {
                if (!isKilled)
                    host.process->input([](EmbeddedNode& node) { node.shutDown(); });
                world.run(10ms);
                world.kill(host);
            }
            for (Host& host : world.hosts) {
                world.start(host);
                QCOMPARE(valuesIn(world.await(host, RangeRequest{Index(1), last})), "a,b");
                QCOMPARE(valuesIn(world.await(host, RangeRequest{Index(1), last.next()})), "no-leader");
            }
        }
    }

    void theSubscriptionsOfARemovedMemberEnd()
    {
        ThreeLogs world;
        QStringList got;
        world.World::subscribe(world.hosts[2], Index(1),
                               [&got](const Answer& answer) { got << valuesIn(answer); });
        world.append({"a"});
        QCOMPARE(world.order(0, client::RemoveMember{world.hosts[2].id()}), "ok");
        got.removeAll("");
        QCOMPARE(got.join(','), "a,bad-members: this node has been removed; ask a member");
        QCOMPARE(world.subscribe(2, Index(1)), got.join(','));
    }
};

RAFTARIUM_TEST(TrimmingTest, QCoreApplication)

} // namespace trimming_test

#include "trimming_test.moc"
