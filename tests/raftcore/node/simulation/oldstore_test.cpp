// SPDX-License-Identifier: MIT
// Clusters that were founded before 0.10.0 without a state machine. storedclusters_test opens real files of one.
#include "tests/raftcore/node/simulation/oldfiles.h"
#include "tests/raftcore/node/simulation/threelogs.h"
#include "tests/support/testclass.h"

namespace oldstore_test {

using namespace raft;
using namespace raft::simulation;

namespace {

constexpr auto before = ThreeLogs::Founded::Before;

void loseFile(ThreeLogs& logs, std::size_t at)
{
    logs.kill(logs.hosts[at]);
    logs.hosts[at].file.reset();
    logs.hosts[at].options.lostFile = true;
    logs.start(logs.hosts[at]);
    logs.run(2s);
}

// With a state machine, a node discards entries as release 0.7.0 did without one. So its file then looks like one of those.
void takeMachineAway(ThreeLogs& logs)
{
    for (Host& host : logs.hosts)
        logs.kill(host);
    for (Host& host : logs.hosts) {
        makeOld(*host.file, Release::WithoutProofs);
        host.options.stateMachine = nullptr;
        logs.start(host);
    }
    logs.run(2s);
}

qsizetype countLines(const Host& host, const char* part)
{
    return QString::fromStdString(host.log).count(QLatin1String(part));
}

} // namespace

class OldStoreTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void onlyWhatTheStoreUnderstandsIsACommand()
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

    void itStaysAStoreAndDiscardsNothing()
    {
        ThreeLogs logs(before);
        logs.append({"set x 1", "get milk"});
        loseFile(logs, 1); // It gets the entries, and later a snapshot.
        logs.append({"call home", "set y 2"}, 1);
        logs.compact();
        loseFile(logs, 2);
        QCOMPARE(logs.restore(2), "ok");
        for (std::size_t at = 0; at < 4; ++at) {
            QVERIFY(!logs.hosts[at].status().isPlainLog);
            QCOMPARE(logs.get(at, "x"), "1");
            QCOMPARE(logs.read(at), "set x 1,get milk,call home,set y 2");
        }
    }

    void itNamesTheUpgradeStepAtEachStartAndFromHalfItsLimit()
    {
        ThreeLogs logs(before, [](NodeOptions& options) { options.maxLogBytes = 1'000; });
        logs.append({"set x " + std::string(480, 'x')});
        logs.run(130s);
        QCOMPARE(countLines(logs.hosts[1], "a stateMachine that returns a KeyValueMachine"), 1);
        logs.append({"set y 1"});
        logs.run(130s);
        QCOMPARE(countLines(logs.hosts[1], "It has 509 of 1000 bytes"), 3);
    }

    void itsMembersGetAStateMachineOneAtATime()
    {
        ThreeLogs logs(before, [](NodeOptions& options) { options.maxLogBytes = 30; });
        logs.append({"set x 1", "ste x 2"});
        logs.compact();
        QCOMPARE(logs.ask(1, {{"set y 1"}, {}, {}}), "bad-request"); // It is full.
        for (std::size_t at = 0; at < 3; ++at) {
            giveStore(logs.hosts[at].options);
            logs.restart(at);
            logs.run(5s);
            logs.lead(0);
            logs.append({"set y " + std::to_string(at)});
            logs.compact();
            QVERIFY(
                std::ranges::none_of(logs.hosts, [](const Host& host) { return host.failure.has_value(); }));
            if (at < 2)
                QVERIFY(logs.read(2).startsWith("set x 1,ste x 2,set y 0"));
        }
        loseFile(logs, 1);
        for (std::size_t at = 0; at < 3; ++at) {
            QCOMPARE(logs.get(at, "x") + logs.get(at, "y"), "12");
            QVERIFY(logs.read(at).startsWith("set x 1,ste x 2") && !logs.read(at).contains("set y 2"));
        }
        logs.hosts[0].options.stateMachine = nullptr;
        logs.restart(0);
        QVERIFY(logs.hosts[0].failure.value_or("").find("lacks the option stateMachine")
                != std::string::npos);
    }

    void oneMemberWithAStateMachineCostsTheOthersNothing()
    {
        ThreeLogs logs(before);
        logs.append({"get milk"});
        giveStore(logs.hosts[0].options);
        loseFile(logs, 0);
        logs.lead(0);
        logs.kill(logs.hosts[2]);
        logs.append({"set x 1", "call home"});
        logs.compact();
        loseFile(logs, 2);
        QVERIFY(hasLogged(logs.hosts[0], "S1 has the option stateMachine"));
        QCOMPARE(logs.read(2), "get milk,set x 1,call home");
    }

    void aRestoreWithAStateMachineKeepsItsEntries()
    {
        ThreeLogs logs(before);
        logs.append({"set x 1", "note"});
        QCOMPARE(logs.restore(0, giveStore), "ok");
        QCOMPARE(logs.get(3, "x"), "1");
        QCOMPARE(logs.read(3), "set x 1,note");
        QVERIFY(logs.restore(3).find("stateMachine") != std::string::npos);
    }

    void oneMemberMakesItAPlainLogOnceItHasNoKeys()
    {
        const auto givePlainLog = [](NodeOptions& options) { options.plainLog = true; };
        ThreeLogs logs(before);
        logs.append({"a", "get milk", "set alarm 7"});
        logs.compact();
        QVERIFY(logs.restore(0, givePlainLog).find("alarm") != std::string::npos);
        givePlainLog(logs.hosts[1].options);
        logs.restart(1);
        logs.run(2s);
        QVERIFY(hasLogged(logs.hosts[1], "alarm"));
        QCOMPARE(logs.get(1, "alarm"), "7");
        logs.append({"del alarm"}, 1);
        logs.run(1s);
        logs.append({"set alarm 8"});
        logs.hosts[1].options.plainLog = false;
        logs.hosts[1].log.clear();
        loseFile(logs, 1);
        QVERIFY(!hasLogged(logs.hosts[1], "key-value"));
        for (std::size_t at = 0; at < 3; ++at) {
            QVERIFY(logs.hosts[at].status().isPlainLog);
            QCOMPARE(logs.read(at), "a,get milk,set alarm 7,del alarm,set alarm 8");
        }
        QVERIFY(logs.restore(0, giveStore).find("plain log") != std::string::npos);
    }

    void anOldFileKeepsWhatItStillHas()
    {
        ThreeLogs logs(before, [](NodeOptions& options) {
            giveStore(options);
            options.keptEntries = 2;
        });
        logs.append({"discarded", "a", "set b 1"});
        logs.compact();
        logs.append({"c"});
        logs.hosts[1].options.keptEntries = 0;
        takeMachineAway(logs);
        for (int round = 0; round < 3; ++round) {
            logs.restart(1);
            logs.run(1s);
            QCOMPARE(logs.read(1), "a,set b 1,c");
            if (round == 1)
                logs.compact();
        }
    }

    void anOldSnapshotErasesNothingThatAMemberKeeps()
    {
        ThreeLogs logs(before, giveStore);
        const Index last = logs.append({"in its log"});
        logs.run(200ms);
        logs.kill(logs.hosts[2]);
        logs.append({"never seen"});
        logs.compact();
        logs.hosts[2].side = 1;
        takeMachineAway(logs);
        logs.hosts[2].side = 0;
        logs.run(3s);
        QVERIFY(hasLogged(logs.hosts[2], "none of the entries " + std::to_string(last.value() + 1)));
        logs.append({"later"});
        for (int round = 0; round < 2; ++round, logs.compact()) {
            logs.restart(2);
            QCOMPARE(valuesIn(logs.await(logs.hosts[2], RangeRequest{Index(1), last})), "in its log");
            QCOMPARE(logs.read(2, Index(1)), "bad-request"); // A reader must not pass over the loss.
            QCOMPARE(logs.read(2), "later");
        }
    }

    void aMemberOfAnEarlierReleaseGetsOneLine()
    {
        ThreeLogs logs(before);
        Host& old = logs.hosts[2];
        logs.kill(old);
        logs.hosts[0].log.clear();
        wire::Codec codec(codecOptionsOf(old.options));
        const wire::Envelope envelope{old.id(),
                                      logs.hosts[0].id(),
                                      {},
                                      "raft",
                                      "d1",
                                      Incarnation(9),
                                      0,
                                      wire::DiskState::First,
                                      logs.hosts[0].status().identity};
        wire::Disks greeting{{{old.id(), "d1", wire::DiskState::First}}};
        greeting.isOfEarlierRelease = true;
        std::string datagram;
        for (int second = 0; second < 20; ++second, logs.run(1s)) {
            QVERIFY(codec.encodeAny(envelope, greeting, datagram));
            logs.send(old, datagram, logs.hosts[0].address());
            QVERIFY(codec.encodeAny(envelope, Message(RequestVote{Term(99), old.id(), Index(99), Term(98)}),
                                    datagram));
            logs.send(old, datagram, logs.hosts[0].address());
        }
        QCOMPARE(countLines(logs.hosts[0], "S3"), 1);
        QVERIFY(hasLogged(logs.hosts[0], "runs a release before 0.9.0. Stop all members"));
        QVERIFY(logs.hosts[0].status().term < Term(99));
    }
};

RAFTARIUM_TEST(OldStoreTest, QCoreApplication)

} // namespace oldstore_test

#include "oldstore_test.moc"
