// SPDX-License-Identifier: MIT
// The contract of docs/reference/replicated-log.md, one situation at a time. simulation_test checks it under random faults.
#include "tests/raftcore/node/simulation/threelogs.h"
#include "tests/support/testclass.h"

#include <numeric>

namespace replicatedlog_test {

using namespace raft;
using namespace raft::simulation;

class ReplicatedLogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theDefaultOptionsKeepEntriesOfAnyText()
    {
        ThreeLogs logs([](NodeOptions& options) { options.snapshotEntries = 5; });
        QStringList all;
        const auto appendSome = [&](std::size_t at) {
            for (int round = 0; round < 20; ++round) {
                std::string text;
                for (std::size_t left = logs.dice.below(5); left > 0; --left)
                    text += logs.dice.pick(
                        std::array{"set ", "get ", "del ", "cas ", "x ", "x", "trim 3", "plain-log"});
                const Answer answer = logs.await(logs.hosts[at], AppendRequest{{text}, {}, {}});
                QCOMPARE(std::get<RequestAccepted>(answer).result, "");
                all << QString::fromStdString(text);
            }
            logs.compact();
        };
        appendSome(1);
        logs.kill(logs.hosts[0]);
        logs.hosts[0].file.reset();
        logs.hosts[0].options.lostFile = true;
        appendSome(2);
        for (std::size_t at = 0; at < 3; ++at)
            logs.restart(at);
        for (const ReadMode mode : {ReadMode::ReadIndex, ReadMode::Log})
            QCOMPARE(codeIn(logs.await(logs.hosts[0], ReadRequest{"get x", mode})), "bad-request");
        logs.run(2s);
        const Host& joiner = logs.startJoiner();
        QCOMPARE(logs.order(1, client::AddMember{joiner.id(), joiner.address()}), "ok");
        appendSome(3);
        QCOMPARE(logs.restore(3), "ok");
        for (std::size_t at = 0; at < 5; ++at) {
            QVERIFY(logs.hosts[at].status().isPlainLog && !hasLogged(logs.hosts[at], "key-value"));
            QCOMPARE(logs.read(at), all.join(','));
        }
    }

    // A founder restarts with an uncommitted no-op entry, or is killed before it has noted the identity.
    void aNewClusterIsAPlainLogWhateverHappensToItsFirstElection()
    {
        for (std::uint64_t seed = 1; seed <= 200; ++seed) {
            World world(seed);
            world.applied = [](const Host&, Index, const Entry&, std::uint64_t) {
                QFAIL("an entry is executed");
            };
            const Addresses members{{NodeId("S1"), {QHostAddress::LocalHost, 7'001}},
                                    {NodeId("S2"), {QHostAddress::LocalHost, 7'002}}};
            for (const auto& [id, address] : members)
                world.start(world.addHost({.id = id, .members = members}, 0));
            for (Host& host : world.hosts)
                world.submit(host, AppendRequest{{"set x 1"}, {}, {}}, [](const Answer&) { });
            QVERIFY(world.runUntil([&] { return !world.hosts[0].status().lastIndex.isZero(); }, 10s));
            world.run(world.dice.between(0ms, 4ms));
            for (Host& host : world.hosts)
                world.kill(host);
            for (Host& host : world.hosts)
                world.start(host);
            QCOMPARE(codeIn(world.await(world.hosts[1], AppendRequest{{"set x 2"}, {}, {}})), "ok");
            world.run(1s);
            QVERIFY(world.hosts[0].status().isPlainLog && world.hosts[1].status().isPlainLog);
        }
    }

    void skippedBatchesHaveNoValueAfterARestart()
    {
        ThreeLogs logs([](NodeOptions& options) {
            giveStore(options);
            options.keptEntries = 100;
        });
        const AppendRequest batch{{"a", "b"}, {}, {}, logs.openSession(), 0, 1};
        QCOMPARE(logs.ask(0, batch), "ok");
        QCOMPARE(logs.ask(1, batch), "ok");
        QCOMPARE(logs.ask(1, {{"refused"}, {}, {}, Index(999), 0, 1}), "session-unknown");
        QCOMPARE(codeIn(logs.await(logs.hosts[1], ReadRequest{"get x", ReadMode::Log})), "ok");
        logs.compact();
        logs.restart(2);
        QCOMPARE(logs.read(2, Index(1)), "a,b");
        QCOMPARE(logs.subscribe(2, Index(1)), "a,b");
    }

    void aConditionCountsOnlyValues()
    {
        ThreeLogs logs;
        const AppendRequest first{{"a"}, Index(), {}, logs.openSession(), 0, 1};
        const auto accepted = std::get<RequestAccepted>(logs.await(logs.hosts[1], first));
        const Term term = accepted.entries.at(0)->term;
        logs.lead(2);
        logs.compact();
        QCOMPARE(logs.ask(1, {{"b"}, accepted.lastIndex, term.next()}), "log-moved");
        QCOMPARE(logs.ask(1, {{"b"}, accepted.lastIndex, term}), "ok");
        QCOMPARE(logs.ask(1, {{"c"}, accepted.lastIndex, term, first.session, 0, 2}), "log-moved");
        QCOMPARE(logs.ask(1, {{"d"}, {}, logs.hosts[2].status().term}), "ok");
        for (Host& host : logs.hosts) {
            const auto again = std::get<RequestAccepted>(logs.await(host, first));
            QCOMPARE(again.lastIndex, accepted.lastIndex);
            QCOMPARE(again.entries.at(0)->term, term);
        }
        QCOMPARE(logs.read(0), "a,b,d");
    }

    void aSessionsBatchDoesNotAnswerAnotherRequestWithItsSerial()
    {
        ThreeLogs logs;
        logs.submit(logs.hosts[1], AppendRequest{{"a"}, {}, {}, logs.openSession(), 0, 2},
                    [](const Answer&) { });
        logs.hold = [](const Host&, const Host&, std::string_view datagram) {
            return datagram.find(R"("data":"b")") != std::string::npos ? 500ms : 0ms;
        };
        QCOMPARE(logs.read(0, logs.append({"b"}, 1)), "b"); // It is this node's second request.
    }

    // The entry that breaks the condition is overwritten, and is committed only when the node has sent it again.
    void aLeaderThatIsCutOffRefusesNothing()
    {
        ThreeLogs logs;
        const Index end = logs.append({"a"});
        logs.hosts[0].side = 1;
        const Time healedAt = logs.now() + 1s;
        logs.at(healedAt, [&] { logs.hosts[0].side = 0; });
        logs.submit(logs.hosts[0], AppendRequest{{"again"}, end, {}}, [](const Answer&) { });
        QCOMPARE(logs.ask(0, {{"b"}, end, {}}), "log-moved");
        QVERIFY(logs.now() > healedAt);
        QCOMPARE(logs.read(0), "a,again");
    }

    void aFollowerFetchesOnlyWhatItLacks()
    {
        ThreeLogs logs([](NodeOptions& options) { options.datagramSize = 1'200; });
        logs.append(std::vector<std::string>(3'000, std::string(300, 'x')));
        logs.run(2s);
        logs.append({"last"}, 1);
        const std::uint64_t before = logs.datagrams;
        QCOMPARE(logs.read(1).count(','), 3'000);
        QVERIFY(logs.datagrams < before + 30);

        // The answer comes before the snapshot has arrived.
        logs.hosts[1].side = 1;
        logs.append({"set x 1", "a", "set x 2", "b", "set x 3"});
        logs.compact();
        logs.run(FragmentSender::patience);
        logs.hosts[1].side = 0;
        logs.hold = [](const Host& from, const Host&, std::string_view datagram) {
            return from.id() == NodeId("S2") && datagram.find("append_entries_res") != std::string::npos
                ? 500ms
                : 0ms;
        };
        QVERIFY(logs.read(1).endsWith("x,last,set x 1,a,set x 2,b,set x 3"));
        QVERIFY(logs.hosts[1].status().appliedIndex < logs.hosts[0].status().appliedIndex);
    }

    void aFullLogRefusesUntilItIsTrimmed()
    {
        ThreeLogs logs([](NodeOptions& options) { options.maxLogBytes = 2'000'000; });
        const std::string large(1'000'000, 'x');
        logs.append({large});
        const AppendRequest filling{{large}, {}, {}, logs.openSession(), 0, 1};
        const Index last = std::get<RequestAccepted>(logs.await(logs.hosts[0], filling)).lastIndex;
        logs.compact();
        const auto full = std::get<RequestRejected>(logs.await(logs.hosts[1], AppendRequest{{"a"}, {}, {}}));
        QVERIFY(std::get<why::BadRequest>(full.reason).detail.find("trim()") != std::string::npos);
        QCOMPARE(logs.ask(1, filling), "ok");
        for (std::size_t at = 0; at < 3; ++at)
            QCOMPARE(logs.order(at, Trim{last + 1}), "not-committed");
        QCOMPARE(logs.order(1, Trim{last}), "ok");
        QVERIFY(logs.snapshot(2).size() < 200);
        QCOMPARE(logs.ask(1, {{"a", "b"}, last, {}}), "ok");
        QCOMPARE(logs.read(2, last), "bad-request");
        QCOMPARE(logs.read(2, last.next()), "a,b");

        const Index a = logs.hosts[0].status().commitIndex.previous();
        QCOMPARE(logs.order(2, Trim{a}), "ok");
        logs.restart(2);
        QCOMPARE(logs.hosts[2].status().firstIndex, a.next());
        QCOMPARE(logs.read(2), "b");
        QCOMPARE(logs.hosts[0].status().logBytes, 9U);
    }

    void allSnapshotsTogetherWriteAFewTimesTheLog()
    {
        ThreeLogs logs([](NodeOptions& options) { options.snapshotEntries = 10; });
        std::set<std::size_t> sizes;
        for (int round = 0; round < 300; ++round) {
            logs.append(std::vector<std::string>(10, std::string(100, 'x')));
            logs.run(150ms);
            sizes.insert(logs.snapshot(0).size());
        }
        QVERIFY(*sizes.rbegin() > 200'000);
        QVERIFY(std::accumulate(sizes.begin(), sizes.end(), std::size_t{0}) < 6 * *sizes.rbegin());
    }

    void aRestoreMovesTheEntriesAndEndsTheSessions()
    {
        ThreeLogs logs;
        const Index trimmed = logs.append({"gone"});
        logs.append({"a", "set x 1"});
        QCOMPARE(logs.order(0, Trim{trimmed}), "ok");
        logs.compact();
        const AppendRequest batch{{"b"}, {}, {}, logs.openSession(), 0, 1};
        const Index old = std::get<RequestAccepted>(logs.await(logs.hosts[0], batch)).lastIndex;
        QCOMPARE(logs.ask(0, batch), "ok");

        QCOMPARE(logs.restore(0), "ok");
        QCOMPARE(logs.read(3), "a,set x 1,b");
        QCOMPARE(logs.read(3, old), "bad-request");
        QCOMPARE(logs.read(3, old + logs.indexShift), "b");
        QCOMPARE(logs.ask(3, {{"c"}, old, {}}), "log-moved");

        const auto endedByRestore = [&](std::size_t at, Index session) {
            const Answer answer = logs.await(logs.hosts[at], AppendRequest{{"c"}, {}, {}, session, 0, 2});
            return std::get<why::SessionUnknown>(std::get<RequestRejected>(answer).reason).endedByRestore;
        };
        QVERIFY(endedByRestore(3, batch.session));
        QVERIFY(endedByRestore(3, logs.openSession())); // The backup does not have it.
        const Index closed =
            std::get<RequestAccepted>(logs.await(logs.hosts[3], RegisterRequest{})).lastIndex;
        QCOMPARE(codeIn(logs.await(logs.hosts[3], CloseRequest{closed})), "ok");
        QVERIFY(!endedByRestore(3, closed) && !endedByRestore(0, Index(999)));
        QCOMPARE(logs.restore(3), "ok");
        QVERIFY(endedByRestore(4, closed));
    }

    void aSerialThatStandsForAnotherBatchIsNotAccepted()
    {
        ThreeLogs logs;
        const Index session = logs.openSession();
        QCOMPARE(logs.ask(0, {{"a", "b"}, {}, {}, session, 0, 1}), "ok");
        for (int round = 0; round < 2; ++round, logs.compact()) {
            for (std::size_t at = 0; at < 3; ++at) {
                QCOMPARE(logs.ask(at, {{"c"}, {}, {}, session, 0, 1}), "bad-request");
                QCOMPARE(logs.ask(at, {{"a", "c"}, {}, {}, session, 0, 1}), "bad-request?");
                QCOMPARE(logs.ask(at, {{"a", "b"}, {}, {}, session, 0, 1}), "ok");
            }
        }
        QCOMPARE(logs.read(1), "a,b");
    }

    // The node learns from its first entry that it is a plain log.
    void aQueryBeforeTheFirstCommitIsRefusedToo()
    {
        ThreeLogs logs;
        quint16 number = 10;
        for (const ReadMode mode : {ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Log}) {
            const NodeId id = NodeId::numbered(++number);
            const UdpAddress address{QHostAddress::LocalHost, static_cast<quint16>(7'000 + number)};
            Host& founder = logs.addHost({.id = id, .members = {{id, address}}}, 0);
            logs.start(founder);
            QCOMPARE(codeIn(logs.await(founder, ReadRequest{"get x", mode})), "bad-request");
        }
    }

    void aRangeThatExceedsAResponseNamesTheWayToPageIt()
    {
        ThreeLogs logs;
        for (int round = 0; round < 126; ++round)
            logs.append(std::vector<std::string>(4'000, "t"));
        for (Host& host : logs.hosts) {
            const Answer answer = logs.await(host, RangeRequest{Index(1), Index(UINT64_MAX), true});
            QVERIFY(std::get<why::BadRequest>(std::get<RequestRejected>(answer).reason)
                        .detail.ends_with("IndexRange::toEnd(from, count, bytes)"));
        }
        const Answer page = logs.await(logs.hosts[0], RangeRequest{Index(1), Index(500'000), true});
        QCOMPARE(std::get<RequestAccepted>(page).entries.size(), 500'000U);
        QCOMPARE(codeIn(logs.await(logs.hosts[0], RangeRequest{Index(1), Index(UINT64_MAX), true, 1'000})),
                 "ok");
    }

    void aRetryNamesItsTermAfterItsEntriesAreGone_data()
    {
        QTest::addColumn<bool>("isStore");
        QTest::newRow("trimmed") << false;
        QTest::newRow("compacted") << true;
    }
    void aRetryNamesItsTermAfterItsEntriesAreGone()
    {
        QFETCH(const bool, isStore);
        ThreeLogs logs(isStore ? giveStore : [](NodeOptions&) { });
        const AppendRequest batch{{"set x 1"}, {}, {}, logs.openSession(), 0, 1};
        const auto first = std::get<RequestAccepted>(logs.await(logs.hosts[0], batch));
        for (std::size_t round = 1; round <= 6; ++round)
            logs.lead(round % 3);
        QCOMPARE(logs.order(0, Trim{logs.append({"later"})}), "ok");
        logs.compact();
        const Host& joiner = logs.startJoiner();
        QCOMPARE(logs.order(0, client::AddMember{joiner.id(), joiner.address()}), "ok");
        logs.restart(2);
        for (const std::size_t leader : {1U, 3U}) {
            logs.run(2s);
            logs.lead(leader);
            for (Host& host : logs.hosts) {
                const auto again = std::get<RequestAccepted>(logs.await(host, batch));
                QCOMPARE(again.lastIndex, first.lastIndex);
                QCOMPARE(again.entries.at(0)->term.value(), first.entries.at(0)->term.value());
            }
        }
    }

    void aRetryWhoseReplyIsGoneDoesNotBlameItsClient()
    {
        ThreeLogs logs;
        const AppendRequest first{{"a"}, {}, {}, logs.openSession(), 0, 1};
        QCOMPARE(logs.ask(0, first), "ok");
        QCOMPARE(
            logs.ask(0, {std::vector<std::string>(SessionTable::window, "b"), {}, {}, first.session, 0, 2}),
            "ok");
        for (Host& host : logs.hosts) {
            const Answer answer = logs.await(host, first);
            QCOMPARE(codeIn(answer), "bad-request?");
            QCOMPARE(std::get<why::BadRequest>(std::get<RequestRejected>(answer).reason).detail,
                     "the session no longer keeps the reply to serial 1");
        }
    }

    // S2 lags behind in some rounds, so that it fetches a part of the page from the leader.
    void pagesEndBeforeTheValueThatExceedsTheirSize()
    {
        ThreeLogs logs;
        logs.hold = [](const Host&, const Host& to, std::string_view datagram) {
            return to.id() == NodeId("S2") && datagram.find("note") != std::string::npos
                    && datagram.find("append_entries") != std::string::npos
                ? 1s
                : 0s;
        };
        QStringList notes;
        for (int round = 0; round < 30; ++round) {
            if (round % 10 == 5)
                logs.compact();
            for (std::size_t left = logs.dice.below(5); left > 0; --left) {
                notes << "note" + QString::number(notes.size())
                        + QString(static_cast<int>(logs.dice.below(300)), 'x');
                logs.append({notes.last().toStdString()});
            }
            const auto maxBytes = static_cast<qsizetype>(logs.dice.below(1'500));
            Host& host = logs.hosts[logs.dice.below(2)];
            qsizetype read = 0;
            for (Index next(1); read < notes.size();) {
                qsizetype count = 1;
                while (read + count < notes.size() && notes.mid(read, count + 1).join("").size() <= maxBytes)
                    ++count;
                const Answer page = logs.await(
                    host, RangeRequest{next, Index(UINT64_MAX), true, static_cast<std::uint64_t>(maxBytes)});
                QCOMPARE(valuesIn(page), notes.mid(read, count).join(','));
                next = std::get<RequestAccepted>(page).lastIndex.next();
                read += count;
            }
        }
    }

    void aDamagedArchiveIsRefusedOrReadWithinItsBounds()
    {
        ThreeLogs logs;
        logs.append({"a", "set x 1", "", "bcd"});
        logs.compact();
        int refused = 0;
        for (int round = 0; round < 5'000; ++round) {
            auto damaged = std::make_shared<Snapshot>(*logs.hosts[0].file->restored.snapshot);
            damaged->data[logs.dice.below(damaged->data.size())] = static_cast<char>(logs.dice.next());
            CommittedLog log(CommittedLog::Mode::Store);
            refused += log.restore(damaged) ? 0 : 1;
            const auto indexes = log.read(Log(Index(1'000), Term(9)), Index(1), Index(1'000), {}).indexes;
            QVERIFY(std::ranges::is_sorted(indexes) && (indexes.empty() || indexes.back() <= damaged->index));
        }
        QVERIFY(refused > 1'000 && refused < 4'900);
    }
};

RAFTARIUM_TEST(ReplicatedLogTest, QCoreApplication)

} // namespace replicatedlog_test

#include "replicatedlog_test.moc"
