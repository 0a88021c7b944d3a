// SPDX-License-Identifier: MIT
// The contract of docs/reference/replicated-log.md, one situation at a time. simulation_test checks it under random faults.
#include "raftcore/node/newcluster.h"
#include "tests/raftcore/node/simulation/threelogs.h"

#include <numeric>

using namespace raft;
using namespace raft::simulation;

namespace {

// With the store as a state machine of the user's, a node compacts as release 0.7.0 did.
void keepNothing(NodeOptions& options)
{
    options.stateMachine = [] { return std::make_unique<KeyValueMachine>(); };
}

// The node then greets as such a release does, and its file notes no choice of a machine.
void makeOld(ThreeLogs& logs, std::size_t at)
{
    logs.hosts[at].release = Release::WithoutHistories;
    logs.restart(at);
    logs.run(1s);
}

} // namespace

class ReplicatedLogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anEntryIsKeptUnlessTheStoreUnderstandsIt()
    {
        Dice dice(1);
        for (int round = 0; round < 5'000; ++round) {
            Entry entry;
            for (std::size_t left = dice.below(8); left > 0; --left)
                entry.data += dice.pick(std::array{"set ", "get ", "del ", "cas ", "get", " ", "x"});
            const bool isUnderstood =
                KeyValueMachine().apply(entry).text.find("expected") == std::string::npos;
            QVERIFY2(KeyValueMachine::isCommand(entry.data) == isUnderstood, entry.data.c_str());
        }
    }

    void aMistypedCommandCostsItsOwnBytes()
    {
        ThreeLogs logs;
        logs.append({"set x 1"});
        logs.compact();
        const std::string before = logs.snapshot(0);
        QCOMPARE(before.front(), '\1'); // Earlier releases can read it.
        const Index typo = logs.append({"set x 1", "ste x 2"});
        for (std::size_t round = 0; round < 6; ++round) {
            logs.append(std::vector<std::string>(100, "set x 1"));
            logs.lead(round % 3);
            logs.compact();
        }
        QVERIFY(logs.snapshot(0).size() <= before.size() + 20);
        QVERIFY(logs.hosts[0].file->restored.log.isEmpty());
        QCOMPARE(logs.hosts[0].status().firstIndex, typo);
        logs.append({"set y 1"});
        QCOMPARE(logs.read(1), "ste x 2,set y 1");
        QCOMPARE(logs.subscribe(1, typo), "ste x 2,set y 1");
        QCOMPARE(logs.subscribe(1, typo + 5), "bad-request"); // It would miss commands.
    }

    void oneMemberChoosesAPlainLogForAllAndForGood()
    {
        ThreeLogs logs([](NodeOptions& options) { options.plainLog = options.id == NodeId("S2"); });
        QCOMPARE(
            std::get<RequestAccepted>(logs.await(logs.hosts[0], AppendRequest{{"note"}, Index(), Term()}))
                .result,
            "");
        logs.append({"set x 1", "", "get x"}, 2);
        logs.compact();
        logs.kill(logs.hosts[1]);
        logs.hosts[1].file.reset();
        logs.hosts[1].options.plainLog = false;
        logs.hosts[1].options.lostFile = true;
        for (std::size_t at = 0; at < 3; ++at)
            logs.restart(at);
        for (const ReadMode mode : {ReadMode::ReadIndex, ReadMode::Log})
            QCOMPARE(codeIn(logs.await(logs.hosts[1], ReadRequest{"get x", mode})), "bad-request");
        logs.run(3s);
        logs.append({"del x"}, 1);
        logs.compact();
        QVERIFY(logs.hosts[1].status().isPlainLog);
        QCOMPARE(logs.read(1, Index(1)), "note,set x 1,,get x,del x");
    }

    void aPlainLogWaitsForOldMembersAndAnEmptyStore()
    {
        ThreeLogs logs;
        logs.hosts[2].release = Release::WithoutProofs;
        logs.restart(2);
        logs.append({"a", "get milk"});
        Host& chooser = logs.hosts[1];
        chooser.options.plainLog = true;
        chooser.options.snapshotEntries = 1;
        logs.restart(1);
        logs.run(2s);
        QVERIFY(chooser.log.find("because S3 runs an earlier release") != std::string::npos);
        QCOMPARE(logs.order(0, Trim{Index(1)}), "bad-request");
        logs.append({"set alarm 7"}, 1);

        logs.hosts[2].release = Release::Current;
        logs.restart(2);
        logs.run(2s);
        QVERIFY(chooser.log.find("alarm") != std::string::npos);
        QCOMPARE(std::get<RequestAccepted>(logs.await(chooser, ReadRequest{"get alarm"})).result, "7");
        logs.append({"del alarm"}, 1);
        logs.compact();
        for (std::size_t at = 0; at < 3; ++at) {
            QVERIFY(logs.hosts[at].status().isPlainLog);
            QCOMPARE(logs.read(at), "a,get milk,set alarm 7,del alarm");
        }
    }

    void skippedBatchesHaveNoValueAfterARestart()
    {
        ThreeLogs logs([](NodeOptions& options) {
            keepNothing(options);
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

    // The entry that would break the condition is never committed.
    void aLeaderThatIsCutOffRefusesNothing()
    {
        ThreeLogs logs;
        const Index end = logs.append({"a"});
        logs.hosts[0].side = 1;
        logs.at(logs.now() + 1s, [&] { logs.hosts[0].side = 0; });
        logs.submit(logs.hosts[0], AppendRequest{{"lost"}, end, {}}, [](const Answer&) { });
        QCOMPARE(logs.ask(0, {{"b"}, end, {}}), "ok");
        QCOMPARE(logs.read(0), "a,b");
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
        logs.hosts[1].side = 0;
        logs.hold = [](const Host&, const Host&, std::string_view datagram) {
            return datagram.find("fragment") != std::string::npos ? 500ms : 0ms;
        };
        QVERIFY(logs.read(1).endsWith("x,last,a,b"));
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

    void aRestoreMovesTheEntriesAndTheirReplies()
    {
        ThreeLogs logs;
        const Index trimmed = logs.append({"gone"});
        logs.append({"a", "set x 1"});
        QCOMPARE(logs.order(0, Trim{trimmed}), "ok");
        logs.compact();
        const AppendRequest batch{{"b"}, {}, {}, logs.openSession(), 0, 1};
        const Index old = std::get<RequestAccepted>(logs.await(logs.hosts[0], batch)).lastIndex;
        QCOMPARE(logs.ask(0, batch), "ok");

        const File& file = *logs.hosts[0].file;
        const NodeOptions options{.id = NodeId("R"),
                                  .members = {{NodeId("R"), {QHostAddress::LocalHost, 8'000}}}};
        const auto made =
            makeNewCluster(file.restored.snapshot, file.restored.log, file.notes, options, 1, 1'000s);
        Host& restored = logs.addHost(options, Release::Current, 1);
        restored.file = {made->restored, "d1", made->notes};
        logs.start(restored);
        QCOMPARE(logs.read(3), "a,b");
        QCOMPARE(logs.read(3, old), "bad-request");
        QCOMPARE(logs.read(3, old + made->indexShift), "b");
        QCOMPARE(std::get<RequestAccepted>(logs.await(restored, batch)).lastIndex, old + made->indexShift);
        QCOMPARE(logs.ask(3, {{"c"}, old, {}}), "log-moved");
    }

    void anOldFileKeepsWhatItStillHas()
    {
        ThreeLogs logs([](NodeOptions& options) {
            keepNothing(options);
            options.keptEntries = 2;
        });
        for (std::size_t at = 0; at < 3; ++at)
            makeOld(logs, at);
        logs.append({"discarded", "a", "b"});
        logs.compact();
        logs.append({"c"});
        logs.hosts[1].release = Release::Current;
        logs.hosts[1].options.stateMachine = nullptr;
        logs.hosts[1].options.keptEntries = 0;
        for (int round = 0; round < 3; ++round) {
            logs.restart(1);
            logs.run(1s);
            QCOMPARE(logs.read(1), "a,b,c");
            if (round == 1)
                logs.compact();
        }
    }

    void anOldLeaderErasesNothingThatANewMemberKeeps()
    {
        ThreeLogs logs([](NodeOptions& options) {
            if (options.id != NodeId("S3"))
                keepNothing(options);
        });
        makeOld(logs, 1);
        makeOld(logs, 0);
        logs.append({"in its snapshot"});
        logs.compact();
        const Index last = logs.append({"in its log"});
        logs.run(5ms);
        logs.kill(logs.hosts[2]);
        logs.lead(1);
        logs.append({"never seen"});
        logs.compact();
        logs.start(logs.hosts[2]);
        logs.run(1s);
        QVERIFY(logs.hosts[2].log.find("none of the entries " + std::to_string(last.value() + 1))
                != std::string::npos);
        QVERIFY(hasLogged(logs.hosts[2], "runs release 0.7.0 or earlier"));
        logs.append({"later"});
        for (int round = 0; round < 2; ++round, logs.compact()) {
            logs.restart(2);
            QCOMPARE(valuesIn(logs.await(logs.hosts[2], RangeRequest{Index(1), last})),
                     "in its snapshot,in its log");
            QCOMPARE(logs.read(2, Index(1)), "bad-request"); // A reader must not pass over the loss.
            QCOMPARE(logs.read(2), "later");
        }
    }

    void aNewMemberKnowsThatItsPeersTrim()
    {
        ThreeLogs logs;
        const Index last = logs.append({"note"});
        const Host& joiner =
            logs.startJoiner(); // All three refuse its greeting, and one never sends another.
        logs.run(500ms);
        logs.kill(logs.hosts[1]);
        QCOMPARE(logs.order(0, client::AddMember{joiner.id(), joiner.address()}), "ok");
        QCOMPARE(logs.order(3, Trim{last}), "ok");
    }

    void aRetryNamesItsTermAfterItsEntriesAreGone_data()
    {
        QTest::addColumn<QString>("value");
        QTest::newRow("trimmed") << "note";
        QTest::newRow("compacted") << "set x 1";
    }
    void aRetryNamesItsTermAfterItsEntriesAreGone()
    {
        QFETCH(const QString, value);
        ThreeLogs logs;
        const AppendRequest batch{{value.toStdString()}, {}, {}, logs.openSession(), 0, 1};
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

    void aStoreSaysOnceThatItHoldsNotesAndCommands_data()
    {
        QTest::addColumn<bool>("isPlainLog");
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        QTest::addColumn<int>("lines");
        QTest::newRow("a note first") << false << "call Ann" << "get milk" << 1;
        QTest::newRow("a command first") << false << "get milk" << "call Ann" << 1;
        QTest::newRow("only notes") << false << "call Ann" << "buy milk" << 0;
        QTest::newRow("only commands") << false << "set x 1" << "get milk" << 0;
        QTest::newRow("a plain log") << true << "call Ann" << "get milk" << 0;
    }
    void aStoreSaysOnceThatItHoldsNotesAndCommands()
    {
        QFETCH(const bool, isPlainLog);
        QFETCH(const QString, first);
        QFETCH(const QString, second);
        ThreeLogs logs([=](NodeOptions& options) { options.plainLog = isPlainLog; });
        logs.append({first.toStdString()});
        logs.await(logs.hosts[1], ReadRequest{"get x", ReadMode::Log});
        logs.compact();
        QVERIFY(!hasLogged(logs.hosts[1], "plainLog"));
        for (int round = 0; round < 3; ++round, logs.run(70s))
            logs.append({second.toStdString()});
        QTEST(static_cast<int>(QString::fromStdString(logs.hosts[1].log).count("plainLog")), "lines");
    }

    // S2 lags behind in some rounds, so that it fetches a part of the page from the leader.
    void pagesEndBeforeTheValueThatExceedsTheirSize()
    {
        ThreeLogs logs([](NodeOptions& options) { options.plainLog = true; });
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

QTEST_GUILESS_MAIN(ReplicatedLogTest)
#include "replicatedlog_test.moc"
