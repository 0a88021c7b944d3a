// SPDX-License-Identifier: MIT
#include <QtTest/QtTest>

#include "tests/support/consensus/invariants.h"
#include "tests/support/consensus/machine.h"
#include "tests/support/testclass.h"

namespace tst_crashes {

using namespace raft;
using namespace raft::test;

namespace {

constexpr Duration second(1'000'000);
constexpr Duration little(20'000);

// Notes after which effects a crash makes a difference: those that reach the disk, the network or the state machine.
class Steps : public StepWatcher {
public:
    explicit Steps(const TestCluster& cluster) : m_cluster(cluster) {}
    void beforeEffects(const Member&, const Input*, const Effects& effects) override
    {
        std::size_t position = m_cluster.effectsCarriedOut();
        for (const Effect& effect : effects) {
            ++position;
            const bool matters = std::holds_alternative<Send>(effect) || std::holds_alternative<Persist>(effect)
                || std::holds_alternative<Apply>(effect) || std::holds_alternative<MakeSnapshot>(effect)
                || std::holds_alternative<RestoreSnapshot>(effect) || std::holds_alternative<LogCompacted>(effect);
            if (matters)
                found.push_back(position);
        }
    }
    void afterEffects(const Member&) override {}

    std::vector<std::size_t> found;

private:
    const TestCluster& m_cluster;
};

// A cluster with a client that keeps at what it wants: whatever crashes comes up again a little later.
class Run {
public:
    Run(bool hasQuickDisks, std::size_t crashAfter, bool writesSurvive, std::optional<Rule> broken = {})
        : cluster(setUp(broken)), invariants(cluster), steps(cluster), m_hasQuickDisks(hasQuickDisks)
    {
        cluster.watch(&invariants);
        cluster.watch(&steps);
        if (crashAfter > 0)
            cluster.crashAfterEffects(crashAfter, writesSurvive);
        cluster.start();
        cluster.add(S(4));
        settings();
        cluster.campaign(1);
    }

    const Raft* leader() const
    {
        const Raft* found = nullptr;
        for (const Member& member : cluster.members()) {
            if (member.raft && member.raft->role() == Role::Leader
                && (found == nullptr || found->currentTerm() < member.raft->currentTerm()))
                found = &*member.raft;
        }
        return found;
    }
    void pass(Duration time)
    {
        cluster.run(time);
        for (const Member& member : cluster.members()) {
            if (!member.raft)
                cluster.restart(member.id);
        }
        settings();
    }
    // Tries again until it is so, for ten election timeouts at most.
    bool until(const std::function<bool()>& isSo, const std::function<void(const Raft& leader)>& attempt)
    {
        const Time end = cluster.now() + 3 * second;
        while (!isSo()) {
            if (cluster.now() > end || invariants.isBroken())
                return false;
            if (const Raft* raft = leader())
                attempt(*raft);
            pass(little);
        }
        return true;
    }
    // Until it is committed; a client that does not know says it again.
    bool commits(const std::string& text)
    {
        return until([&] { return isChosen(text); }, [&](const Raft& raft) { cluster.propose(raft.id(), {text}); });
    }
    bool changes(const Configuration& target, bool joint)
    {
        const auto isDone = [&] {
            const Raft* raft = leader();
            return raft != nullptr && raft->configuration() == target && raft->configurationIndex() <= raft->commitIndex();
        };
        return until(isDone, [&](const Raft& raft) {
            if (raft.configuration() != target)
                cluster.step(raft.id(), ChangeMembers{target, joint});
        });
    }
    bool isChosen(const std::string& text) const
    {
        for (Index index(1); index <= invariants.chosenUpTo(); index = index.next()) {
            if (invariants.chosen(index)->data == text)
                return true;
        }
        return false;
    }
    // All members of the leader's configuration have applied all of its log.
    bool converges()
    {
        return until(
            [&] {
                const Raft* raft = leader();
                if (raft == nullptr)
                    return false;
                const std::vector<NodeId> members = raft->configuration().members();
                return std::all_of(members.begin(), members.end(), [&](const NodeId& id) {
                    const std::optional<Raft>& member = cluster.raftOf(id);
                    return member && member->lastApplied() == raft->log().lastIndex() && member->leader() == raft->id();
                });
            },
            [](const Raft&) {});
    }

    TestCluster cluster;
    Invariants invariants;
    Steps steps;

private:
    static ClusterSetup setUp(std::optional<Rule> broken)
    {
        ClusterSetup setup = ClusterSetup::ofSize(3);
        setup.adjust = [broken](RaftOptions& options) {
            options.rules = RuleBook();
            if (broken)
                options.rules.set(*broken, false);
            options.snapshotEntries = 3;
            options.keptEntries = 1;
            options.maxChunkBytes = 100;
            options.maxInflightChunks = 2;
        };
        setup.draw = [](const NodeId& id, std::uint64_t n, Duration min, Duration max) {
            const auto spread = static_cast<std::uint64_t>((max - min).count());
            return min + Duration(static_cast<std::int64_t>((std::hash<NodeId>{}(id) % 1'000'003 * 7'919 + n * 38'299'687) % spread));
        };
        return setup;
    }
    void settings()
    {
        for (Member& member : cluster.members())
            member.finishesWritesAtOnce = member.makesSnapshotsAtOnce = m_hasQuickDisks;
    }

    bool m_hasQuickDisks;
};

// ---------------------------------------------------------------- what is done, again and again

using Scenario = std::string (*)(Run&); // what did not work, or nothing

std::string laggardGetsASnapshot(Run& run)
{
    if (!run.commits("a"))
        return "nothing is committed";
    run.cluster.isolate(3);
    for (const char* text : {"b", "c", "d", "e"}) {
        if (!run.commits(text))
            return "two of three commit nothing";
    }
    run.cluster.heal();
    return run.converges() ? std::string() : "the laggard does not get there";
}

std::string memberIsReplaced(Run& run)
{
    if (!run.commits("a") || !run.commits("b"))
        return "nothing is committed";
    if (!run.changes(Configuration::ofVoters({S(2), S(3), S(4)}), true))
        return "the members do not change";
    if (!run.commits("c"))
        return "the new members commit nothing";
    return run.converges() ? std::string() : "the new members do not converge";
}

std::string oneIsAddedAndTheLeaderRemoved(Run& run)
{
    if (!run.commits("a"))
        return "nothing is committed";
    if (!run.changes(Configuration::ofVoters({S(1), S(2), S(3), S(4)}), false))
        return "no fourth member";
    if (!run.changes(Configuration::ofVoters({S(2), S(3), S(4)}), false))
        return "the first one is not removed";
    if (!run.commits("b"))
        return "the new members commit nothing";
    return run.converges() ? std::string() : "the new members do not converge";
}

std::string leadershipIsHandedOver(Run& run)
{
    if (!run.commits("a"))
        return "nothing is committed";
    if (const Raft* raft = run.leader())
        run.cluster.step(raft->id(), TransferLeadership{S(2)});
    if (!run.commits("b"))
        return "no leader commits anything";
    return run.converges() ? std::string() : "they do not converge";
}

} // namespace

// §3.8, §5: a crash between any two steps loses nothing that was promised. The same scenario is run once for each of its
// steps; behind that step the node that took it crashes, with its disk's writes lost or just done.
class TestCrashes : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aCrashBehindAnyStep_data()
    {
        QTest::addColumn<int>("scenario");
        QTest::addColumn<bool>("hasQuickDisks");
        QTest::addColumn<bool>("writesSurvive");
        const char* const names[] = {"a laggard gets a snapshot", "a member is replaced",
                                     "one is added and the leader removed", "leadership is handed over"};
        const auto rows = [&](int scenario, bool done, bool slow) {
            const std::string name = names[scenario];
            QTest::newRow((name + ", quick disks, writes lost").c_str()) << scenario << true << false;
            if (done)
                QTest::newRow((name + ", quick disks, writes done").c_str()) << scenario << true << true;
            if (slow)
                QTest::newRow((name + ", slow disks, writes lost").c_str()) << scenario << false << false;
        };
        rows(0, true, false);
        rows(1, true, true);
        rows(2, false, true);
        rows(3, false, false);
    }
    void aCrashBehindAnyStep()
    {
        QFETCH(int, scenario);
        QFETCH(bool, hasQuickDisks);
        QFETCH(bool, writesSurvive);
        const Scenario all[] = {laggardGetsASnapshot, memberIsReplaced, oneIsAddedAndTheLeaderRemoved, leadershipIsHandedOver};
        const Scenario act = all[scenario];

        Run calm(hasQuickDisks, 0, false);
        const std::string problem = act(calm);
        QVERIFY2(problem.empty(), problem.c_str());
        QVERIFY2(!calm.invariants.isBroken(), calm.invariants.breach().c_str());
        QVERIFY(scenario > 2 || calm.invariants.snapshotsTaken() > 0);
        QVERIFY(scenario > 1 || calm.invariants.snapshotsInstalled() > 0);
        QVERIFY(calm.steps.found.size() > 50);

        for (const std::size_t step : calm.steps.found) {
            Run run(hasQuickDisks, step, writesSurvive);
            const std::string outcome = act(run);
            const std::string where = "crash behind effect " + std::to_string(step) + ": ";
            QVERIFY2(!run.invariants.isBroken(), (where + run.invariants.breach()).c_str());
            QVERIFY2(outcome.empty(), (where + outcome).c_str());
        }
        qInfo("%zu steps", calm.steps.found.size());
    }

    // What the test above would find: without the rule some step of the scenario is not safe to crash behind.
    void withoutARuleSomeCrashIsCaught_data()
    {
        QTest::addColumn<int>("rule");
        QTest::newRow("durable entries") << static_cast<int>(Rule::DurableEntries);
        QTest::newRow("durable vote") << static_cast<int>(Rule::DurableVote);
        QTest::newRow("a snapshot needs its disk") << static_cast<int>(Rule::SnapshotNeedsDisk);
    }
    void withoutARuleSomeCrashIsCaught()
    {
        QFETCH(int, rule);
        bool isCaught = false;
        for (std::size_t step = 1; step < 1'000 && !isCaught; ++step) {
            Run run(false, step, false, static_cast<Rule>(rule));
            static_cast<void>(memberIsReplaced(run));
            isCaught = run.invariants.isBroken();
        }
        QVERIFY(isCaught);
    }
};

RAFTARIUM_TEST(TestCrashes, QCoreApplication)

} // namespace tst_crashes

#include "tst_crashes.moc"
