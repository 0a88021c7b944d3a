// SPDX-License-Identifier: MIT
// Large entries and slow state machines on real sockets.
#include "tests/raftcore/node/members.h"

#include "raftcore/node/keyvaluemachine.h"
#include "tests/support/testclass.h"

#include <thread>

namespace embedded_load_test {

using namespace raft;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

// Generous timers, so that only the state machine can cause an election, and not a busy test machine.
void slowTimers(NodeOptions& options)
{
    options.electionTimeoutMin = 700ms;
    options.electionTimeoutMax = 900ms;
    options.requestTimeout = 20s;
}

class SlowMachine final : public KeyValueMachine {
public:
    static constexpr auto stall = 2s;

    ApplyResult apply(const Entry& entry) override
    {
        if (entry.data == "set slow 1")
            std::this_thread::sleep_for(stall);
        return KeyValueMachine::apply(entry);
    }
    std::string snapshot() const override
    {
        std::this_thread::sleep_for(stall);
        return KeyValueMachine::snapshot();
    }
};

// Its snapshots wait until the test lets them go.
class GatedMachine final : public KeyValueMachine {
public:
    explicit GatedMachine(std::shared_future<void> gate) : m_gate(std::move(gate)) { }

    std::function<std::string()> snapshotLater() const override
    {
        return [gate = m_gate, bytes = snapshot()] {
            gate.wait_for(std::chrono::milliseconds(patienceMs));
            return bytes;
        };
    }

private:
    std::shared_future<void> m_gate;
};

} // namespace

class EmbeddedLoadTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aMebibyteTravelsAtAnyDatagramSize_data()
    {
        QTest::addColumn<int>("datagramSize");
        QTest::addColumn<char>("filler");
        QTest::newRow("binary in the smallest") << 1'024 << '\xfe';
        QTest::newRow("zeros in the default") << 0 << '\0';
        QTest::newRow("quotes in the largest") << 65'507 << '"';
    }
    void aMebibyteTravelsAtAnyDatagramSize()
    {
        QFETCH(const int, datagramSize);
        QFETCH(const char, filler);
        Members cluster([=](NodeOptions& options) {
            slowTimers(options);
            options.datagramSize = static_cast<std::size_t>(datagramSize);
            options.key = "a key of sixteen";
        });
        IS(cluster.ask(s1, client::TransferLeader{s1}), "ok");
        cluster.nodes.erase(s3);
        const std::string value(1U << 20U, filler);
        const Reply written = cluster.nodes.at(s2).send(Append{{"set x " + value}}).get();
        IS(resultOf(written), "ok");
        const Index index = std::get<0>(written).lastIndex;
        cluster.start(s3);
        const Reply range = cluster.nodes.at(s3).send(client::IndexRange{index, index}).get();
        IS(codeOf(range), "ok");
        QVERIFY(std::get<0>(range).entries.at(0).value == "set x " + value);
        for (const NodeId& at : {s1, s2, s3}) {
            QVERIFY(cluster.result(at, client::Read{"get x"}) == value);
            QVERIFY(cluster.result(at, Append{{"cas x 1 2"}}) == "error: x is " + value + ", not 1");
            IS(cluster.append(at, std::string(NodeOptions::maxBatchBytes + 1, 'x')), "too-large");
            IS(cluster.result(at, Append{std::vector<std::string>(4'097, "x")}), "bad-request");
        }
        auto session = std::get<0>(client::Session<std::string>::open(cluster.nodes.at(s2)));
        QVERIFY(resultOf(session.append(cluster.nodes.at(s2), {"get x"}).get()) == value);
        IS(cluster.verdict(), "complete");
    }

    void waitingRequestsAreBounded()
    {
        Members cluster(slowTimers);
        cluster.nodes.erase(s2);
        cluster.nodes.erase(s3);
        const Append large{{std::string(1U << 20U, 'x')}};
        for (std::size_t bytes = 0; bytes < NodeChannel::maxWaitingBytes; bytes += 1U << 20U)
            cluster.nodes.at(s1).send(large);
        IS(codeOf(cluster.nodes.at(s1).send(large).get()), "overloaded");
    }

    void aSlowStateMachineCausesNoElection()
    {
        Members cluster([](NodeOptions& options) {
            slowTimers(options);
            options.stateMachine = [] { return std::make_unique<SlowMachine>(); };
        });
        IS(cluster.ask(s1, client::TransferLeader{s1}), "ok");
        IS(cluster.append(s1, "set x 1"), "ok");
        const Term term = cluster.nodes.at(s1).status().term;
        // The leader stalls first, and then both followers at once.
        IS(codeOf(cluster.nodes.at(s2).send(Append{{"set slow 1"}}).get()), "ok");
        for (const NodeId& id : {s2, s1}) {
            cluster.nodes.at(id).channel().takeSnapshot();
            QTRY_VERIFY_WITH_TIMEOUT(cluster.nodes.at(id).status().firstIndex > Index(1), patienceMs);
        }
        IS(codeOf(cluster.nodes.at(s3).send(Append{{"set x 2"}}).get()), "ok");
        for (const auto& [id, node] : cluster.nodes)
            QVERIFY(node.status().term == term && node.status().leader == s1);
        IS(cluster.verdict(), "complete");
    }

    void aBlockedLeaderIsReplaced()
    {
        std::atomic<bool> blocks = false;
        std::shared_future<void> open;
        Members cluster([&](NodeOptions& options) {
            options.maxStall = 500ms;
            options.observer = [&, isFirst = options.id == s1](const Observation&) {
                if (isFirst && blocks)
                    open.wait();
            };
        });
        std::promise<void> gate; // Its end releases the observer, so it must go before the cluster.
        open = gate.get_future();
        IS(cluster.ask(s1, client::TransferLeader{s1}), "ok");
        Texts& blocked = cluster.nodes.at(s1);
        blocks = true;
        blocked.send(Append{{"set y 1"}}); // It is still open, so it may commit after the next write.
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("S1: One step has blocked"), patienceMs);
        QVERIFY(blocked.status().isStalled && blocked.status().role == Role::Follower);
        IS(cluster.append(s2, "set x 2"), "ok");
        gate.set_value();
        IS(cluster.result(s1, client::Read{"get x"}), "2");
        QTRY_VERIFY_WITH_TIMEOUT(cluster.hasLogged("S1: This node is no longer blocked."), patienceMs);
    }

    void writesGoOnWhileASnapshotIsMade()
    {
        std::promise<void> gate;
        Members cluster([open = gate.get_future().share()](NodeOptions& options) {
            slowTimers(options);
            options.snapshotBytes = 3U << 20U;
            options.recordings.clear();
            options.stateMachine = [open] { return std::make_unique<GatedMachine>(open); };
        });
        const std::string value(1U << 20U, 'v');
        for (const char* command : {"set a ", "set b ", "set c ", "set d "})
            IS(cluster.append(s1, command + value), "ok");
        IS(cluster.append(s1, "set a later"), "ok");
        QVERIFY(cluster.nodes.at(s1).status().firstIndex == Index(1));
        gate.set_value();
        for (const NodeId& id : {s1, s2, s3})
            QTRY_VERIFY_WITH_TIMEOUT(cluster.nodes.at(id).status().firstIndex > Index(1), patienceMs);
        cluster.nodes.clear();
        cluster.start(s1);
        cluster.start(s2);
        IS(cluster.result(s1, client::Read{"get a"}), "later");
        QVERIFY(cluster.result(s2, client::Read{"get c"}) == value);
    }

    void aLateSnapshotShowsTheStateOfItsRequest()
    {
        KeyValueMachine machine;
        Entry entry;
        entry.data = "set x 1";
        machine.apply(entry);
        const std::string then = machine.snapshot();
        const auto later = machine.snapshotLater();
        for (const char* command : {"set x 2", "set y 3", "del x"}) {
            entry.data = command;
            machine.apply(entry);
        }
        QCOMPARE(later(), then);
    }
};

RAFTARIUM_TEST(EmbeddedLoadTest, QCoreApplication)

} // namespace embedded_load_test

#include "embedded_load_test.moc"
