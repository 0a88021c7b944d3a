// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/scenario/keptrun.h"
#include "raftcore/scenario/runner.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/testclass.h"

namespace outages_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
using namespace std::chrono_literals;
namespace fault = raft::trace::fault;

namespace {

constexpr NodeId s1("S1");
constexpr NodeId s2("S2");
constexpr NodeId s3("S3");
constexpr NodeId leader("leader");

// Three nodes, of which S1 leads after 100 ms.
struct Outage {
    Outage() { lab.runUntil(100ms); }

    static LabOptions options()
    {
        LabOptions made;
        made.nodes = 3;
        made.delay = 4ms;
        made.firstElectionAfter = Duration::zero();
        made.schedule = {at(0, command::PinTimeout{s1, 10ms})};
        return made;
    }
    trace::ClusterState state() const { return stateOf(*lab.trace()); }
    trace::ClusterState stateAt(Time time)
    {
        lab.runUntil(time);
        return state();
    }
    // JSON, with apostrophes for quotation marks.
    bool give(std::string json)
    {
        std::replace(json.begin(), json.end(), '\'', '"');
        const Result<Command> given = commandFromTrace(json);
        return given && lab.give(*given);
    }
    const Raft& machine(const NodeId& id) { return lab.core().node(id)->replica->raft(); }

    // The run is safe, and comes out the same from its recording, from its saved schedule and from a fork.
    void verifyReproducible()
    {
        const std::uint64_t forkAt = lab.trace()->size();
        lab.runUntil(lab.now() + 1s);
        QCOMPARE(state().violationCount, 0U);
        QCOMPARE(replayStore(*lab.trace()).reason, std::string());
        LabOptions saved = options();
        saved.schedule = scheduleFromJson(toJson(lab.schedule())).value();
        Lab again(saved, judges());
        const Rebuilt fork = rebuildLab(*lab.trace(), forkAt, judges());
        QVERIFY(fork.lab);
        for (Lab* other : {&again, fork.lab.get()}) {
            other->runUntil(lab.now());
            QCOMPARE(other->trace()->hash(), lab.trace()->hash());
        }
    }

    Lab lab{options(), judges()};
};

} // namespace

class OutagesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLinkFlapsAsOftenAsAsked()
    {
        Outage run;
        QVERIFY(run.give("{'do':'cut-link','from':'s3','to':'S1','for':'20ms','every':'100ms','times':3}"));
        for (Time time = 100ms; time < 500ms; time += 10ms) {
            const trace::ClusterState state = run.stateAt(time);
            QCOMPARE(state.isCut(s3, s1), time < 320ms && time % 100ms < 20ms);
            QCOMPARE(state.repeating.size(), time < 320ms ? 1U : 0U);
        }
        run.verifyReproducible();
    }

    void healingStopsARepeatInEitherPhase()
    {
        const fault::Pause pause{NodeId("follower-1")};
        for (const Time time : {210ms, 250ms}) {
            for (std::size_t way = 0; way < 4; ++way) {
                Outage run;
                QVERIFY(run.lab.give(command::Inflict{pause, 20ms, 100ms}));
                const trace::ActiveFault round = run.stateAt(time).repeating.at(0);
                const std::vector<Command> ways{command::Heal{round.id},
                                                command::Heal{round.repeat.value_or(trace::Repeat{}).id},
                                                command::HealSame{pause}, command::HealAll{}};
                QVERIFY(run.lab.give(ways[way]));
                QVERIFY(run.state().faults.empty() && run.state().repeating.empty());
                QVERIFY(run.stateAt(310ms).faults.empty());
                run.verifyReproducible();
            }
        }
    }

    void aStreamFollowsTheLeader()
    {
        Outage run;
        QVERIFY(run.lab.give(command::KillLeader{}));
        QVERIFY(run.lab.give(command::ConfigureClient{"a", leader}));
        QVERIFY(run.lab.give(command::AppendStream{leader, "stream", 50}));
        const NodeId next = run.stateAt(1s).leader()->id;
        std::set<NodeId> asked;
        run.lab.setWatcher([&asked](const trace::Event& event) {
            if (std::holds_alternative<trace::Requested>(event.body))
                asked.insert(event.node);
        });
        QVERIFY(run.lab.give(command::AppendCommand{{}, "a", {"set x 1"}, {}, {}}));
        run.verifyReproducible();
        QVERIFY(asked == std::set{next});
    }

    void eachRoundKillsTheCurrentLeader()
    {
        Outage run;
        QVERIFY(!run.give("{'do':'kill','node':'candidate','for':'1s','every':'2s'}"));
        QVERIFY(run.give("{'do':'kill-leader','for':'1s','every':'2s'}"));
        QVERIFY(!run.stateAt(1s).node(s1)->up);
        const trace::ClusterState between = run.stateAt(2s);
        QVERIFY(between.node(s1)->up && between.leader() && between.leader()->id != s1);
        QVERIFY(!run.stateAt(3s).node(between.leader()->id)->up);
        run.verifyReproducible();
    }

    void aSavedScenarioRepeatsAndStopsItsFaults()
    {
        Outage run;
        QVERIFY(run.give("{'do':'pause-node','node':'follower-1','for':'20ms','every':'100ms'}"));
        QVERIFY(run.give("{'do':'cut-link','from':'leader','to':'S3','for':'20ms','every':'300ms'}"));
        QVERIFY(run.give("{'do':'rule','rule':'preVote','on':false,'node':'follower-2'}"));
        const trace::ActiveFault paused = run.stateAt(250ms).repeating.at(1);
        QVERIFY(run.lab.give(command::Heal{paused.repeat.value_or(trace::Repeat{}).id}));
        run.lab.runUntil(600ms);
        const auto kept = scenario::keepRun(*run.lab.trace());
        QVERIFY(kept && kept->leftOut.empty());
        const auto read = scenario::fromJson(scenario::toJson(kept->scenario), "outage");
        QVERIFY2(read, read ? "" : read.error().message.c_str());
        const auto played = scenario::run(*read);
        QVERIFY(played);
        const trace::ClusterState state = stateOf(*played->lab->trace());
        QCOMPARE(state.repeating.size(), 1U);
        QVERIFY(state.repeating[0].fault == trace::Fault(fault::Cut{{s1}, {s3}}));
        QVERIFY(!state.rulesOf(s3).isOn(Rule::PreVote) && state.rulesOff.empty());
    }

    void aWipedNodeRestartsAfterItsOutage()
    {
        Outage run;
        QVERIFY(run.lab.give(command::Inflict{fault::Wipe{s3}, 100ms}));
        QVERIFY(!run.stateAt(199ms).node(s3)->up);
        QVERIFY(run.stateAt(200ms).node(s3)->up);
        run.verifyReproducible();
    }

    void selectorsWorkInEveryCommand()
    {
        Outage run;
        QVERIFY(run.lab.give(command::Inflict{fault::StallDisk{NodeId("Followers")}, 10ms}));
        QCOMPARE(run.state().faults.size(), 2U);
        QVERIFY(run.state().faults[1].fault == trace::Fault(fault::StallDisk{s3}));
        QVERIFY(run.state().faults[1].until == Time(110ms));
        QVERIFY(run.lab.give(command::Inflict{
            fault::Partition{"free", {{NodeId("others")}, {leader, NodeId("follower-2")}}}, 10ms}));
        QVERIFY(run.state().faults[2].fault == trace::Fault(fault::Partition{"free", {{s2}, {s1, s3}}}));
        QVERIFY(run.give("{'do':'client','client':'a','node':'minority'}"));
        QCOMPARE(run.state().client("a")->settings.node, s2);
        QVERIFY(!run.give("{'do':'transfer','to':'followers'}"));
        QVERIFY(!run.give("{'do':'kill','node':'follower-3'}"));
        QVERIFY(run.give("{'do':'kill','node':'LEADER'}"));
        QVERIFY(!run.stateAt(1s).node(s1)->up);
        QVERIFY(run.give("{'do':'start','node':'leader'}"));
        QVERIFY(run.stateAt(1001ms).node(s1)->up);
        run.verifyReproducible();
    }

    void anAmbiguousNameMustMatchExactly()
    {
        Outage run;
        QVERIFY(run.give("{'do':'add','node':'Ab'}") && run.give("{'do':'add','node':'aB'}"));
        run.lab.runUntil(110ms);
        QVERIFY(!run.give("{'do':'kill','node':'ab'}"));
        QVERIFY(run.give("{'do':'kill','node':'aB'}"));
        QVERIFY(run.state().node(NodeId("Ab"))->up);
    }

    void aNodeKeepsItsOwnSettings()
    {
        const std::vector<std::pair<Command, Command>> interruptions{
            {command::Note{}, command::Note{}},
            {command::KillNode{s2}, command::StartNode{s2}},
            {command::PauseNode{s2}, command::ResumeNode{s2}}};
        for (const auto& [stop, goOn] : interruptions) {
            Outage run;
            QVERIFY(run.lab.give(stop));
            QVERIFY(run.give("{'do':'rule','rule':'PreVote','on':false,'node':'s2'}"));
            QVERIFY(run.give("{'do':'tune','tuning':{'electionTimeoutMaxUs':900000},'node':'S2'}"));
            QVERIFY(run.give("{'do':'tune','tuning':{'heartbeatUs':30000},'only':['heartbeatUs']}"));
            QVERIFY(!run.give("{'do':'tune','tuning':{'heartbeatUs':200000},'node':'S2'}"));
            QVERIFY(run.lab.give(goOn));
            const trace::ClusterState state = run.stateAt(200ms);
            QVERIFY(state.rulesOff.empty());
            for (const NodeId& id : {s1, s2, s3}) {
                const RaftTuning& tuning = run.machine(id).options();
                QCOMPARE(run.machine(id).rules().isOn(Rule::PreVote), id != s2);
                QVERIFY(tuning.electionTimeoutMax == (id == s2 ? 900ms : 300ms)
                        && tuning.heartbeatInterval == 30ms);
                QVERIFY(state.rulesOf(id) == run.machine(id).rules() && state.tuningOf(id) == tuning);
            }
            QVERIFY(run.lab.give(command::SetRule{Rule::PreVote, true}) && run.lab.give(command::Tune{}));
            QVERIFY(run.state().node(s2)->ownRules.empty() && !run.state().node(s2)->ownTuning);
            QVERIFY(run.machine(s2).rules() == RuleBook());
            run.verifyReproducible();
        }
    }
};

RAFTARIUM_TEST(OutagesTest, QCoreApplication)

} // namespace outages_test

#include "outages_test.moc"
