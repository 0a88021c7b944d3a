// SPDX-License-Identifier: MIT
// The Go fixture as the nodes of a Lab. Everything here follows from a seed, but for the watchdog's patience.
#include "app/addons/outside/diagnosis/failure.h"
#include "app/addons/outside/diagnosis/programcauses.h"
#include "app/addons/outside/golab/lockstep/lockstep.h"
#include "app/addons/outside/golab/virtual/labbuild.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/analysis/why/reruns.h"
#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/trace/history.h"
#include "raftcore/trace/observe/witness.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

namespace tst_lockstep {

using namespace raft;
using namespace std::chrono_literals;
using cluster::Lab;
namespace command = cluster::command;
namespace fault = trace::fault;
namespace witness = trace::witness;

namespace {

// One build serves all tests: a follower shows a bug when it receives the command that names it.
constexpr const char* plantedBugs = R"(package raft

import (
	"os"
	"time"
)

func (rf *Raft) misbehave(entries []LogEntry) {
	for _, entry := range entries {
		switch entry.Command {
		case "panic":
			_ = rf.log[len(rf.log)]
		case "panic late":
			if len(entries) > 2 {
				panic("too many entries")
			}
		case "panic soon":
			time.AfterFunc(33*time.Millisecond, func() { panic("from a timer") })
		case "exit":
			os.Exit(7)
		case "deadlock":
			rf.mu.Lock()
		case "loop":
			for rf.me >= 0 {
			}
		case "recursion":
			rf.votes = fibonacci(100)
		case "file":
			if os.Mkdir("seen", 0700) == nil {
				time.Sleep(time.Millisecond)
			}
		}
	}
}

func (rf *Raft) ownReplicas(index int) int {
	if rf.entry(index).Command == "selfless" {
		return 0
	}
	return 1
}

func fibonacci(n int) int {
	if n < 2 {
		return n
	}
	return fibonacci(n-1) + fibonacci(n-2)
}
)";

std::vector<std::unique_ptr<cluster::EventObserver>> monitors()
{
    std::vector<std::unique_ptr<cluster::EventObserver>> observers;
    observers.push_back(std::make_unique<scenario::MonitorObserver>());
    return observers;
}

trace::ClusterState stateOf(const Lab& lab)
{
    return trace::History(lab.trace()).stateAfter(lab.trace()->size());
}

NodeId followerOf(const Lab& lab)
{
    return lab.core().nodeIds()[stateOf(lab).leader()->id == lab.core().nodeIds().front() ? 1 : 0];
}

std::uint64_t countEvents(const Lab& lab, const std::function<bool(const trace::Event&)>& counts)
{
    std::uint64_t count = 0;
    lab.trace()->forEach(1, lab.trace()->size(), [&](const trace::Event& event) {
        count += counts(event) ? 1U : 0U;
        return true;
    });
    return count;
}

std::uint64_t countSeen(const Lab& lab, std::string_view what)
{
    return countEvents(lab,
                       [what](const trace::Event& event) { return witness::of(event, what) != nullptr; });
}

cluster::Command append(const std::string& text)
{
    return command::AppendCommand{.node = {}, .entries = {text}, .prevLogIndex = {}, .prevLogTerm = {}};
}

cluster::Command isolate(const NodeId& node, std::vector<NodeId> all)
{
    std::erase(all, node);
    return command::Inflict{fault::Partition{"isolate", {{node}, all}}};
}

cluster::LabOptions withSchedule(const Lab& lab)
{
    cluster::LabOptions options = lab.options();
    options.schedule = lab.schedule();
    return options;
}

ui::why::Answer ask(const Lab& lab, ui::why::Ask what, const ui::Subject& about = {})
{
    const trace::ClusterState state = stateOf(lab);
    const index::RunIndex index = ui::indexOf(*lab.trace());
    ui::why::Evidence evidence(state, lab.now(), *lab.trace(), index);
    evidence.prover = [&lab](const ui::why::Hypothesis& hypothesis) {
        ui::why::Reruns reruns(*lab.trace());
        return ui::why::prove(hypothesis, reruns, {}, &lab.options()).value_or(ui::why::Proof());
    };
    ui::why::Answer answer = addon::diagnosis::answerOrDiagnose({what, about, {}, {}}, evidence);
    addon::diagnosis::tellProgramCauses(evidence, answer);
    return answer;
}

} // namespace

class LockstepTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    outside::Options m_options;
    std::shared_ptr<const outside::LabBuild> m_build;

    [[nodiscard]] cluster::LabOptions optionsFor(std::uint64_t seed) const
    {
        outside::Options options = m_options;
        options.seed = seed;
        return outside::lockstepOptions(m_build, options);
    }

    // Every kind of fault that these nodes can have, with snapshots.
    [[nodiscard]] cluster::LabOptions stormFor(std::uint64_t seed) const
    {
        outside::Options storm = m_options;
        storm.seed = seed;
        storm.nodes = 5;
        storm.snapshotEntries = 10;
        cluster::LabOptions options = outside::lockstepOptions(m_build, storm);
        const auto plan = [&](Time at, cluster::Command given) {
            options.schedule.push_back({at, std::move(given), {}});
        };
        plan(100ms, command::AppendStream{.node = {}, .perSecond = 10});
        plan(100ms, command::Inflict{fault::Duplicate{{}, {}, 100'000}});
        plan(100ms, command::Inflict{fault::Loss{{}, {}, 50'000}});
        plan(1500ms, command::KillLeader{});
        plan(2500ms, command::PauseNode{NodeId("leader")});
        plan(4500ms, command::HealAll{});
        plan(5500ms, command::KillNode{NodeId("all")});
        plan(5600ms, command::StartAll{});
        return options;
    }

    // A cluster that has had a leader, and then got this command.
    [[nodiscard]] std::unique_ptr<Lab> after(const std::string& text,
                                             Duration stride = Lab::longestStride) const
    {
        auto lab = std::make_unique<Lab>(optionsFor(1), monitors());
        lab->runUntil(1s);
        (void)lab->give(append(text));
        lab->setStride(stride);
        while (lab->now() < 4s && lab->step()) { }
        return lab;
    }

private Q_SLOTS:
    void initTestCase()
    {
        std::filesystem::copy(testclass::sourcePath("tests/app/addons/outside/golab/lab").toStdString(),
                              m_folder.path().toStdString(), std::filesystem::copy_options::recursive);
        QFile source(m_folder.filePath("src/timed/raft.go"));
        QFile bugs(m_folder.filePath("src/timed/bugs.go"));
        QVERIFY(source.open(QIODevice::ReadWrite) && bugs.open(QIODevice::WriteOnly));
        const QByteArray line = "prev, entries := args.PrevLogIndex, args.Entries";
        QByteArray text = source.readAll();
        QCOMPARE(text.count(line), 1);
        text.replace("replicas := 1", "replicas := rf.ownReplicas(index)");
        source.seek(0);
        source.write(text.replace(line, line + "; rf.misbehave(entries)"));
        bugs.write(plantedBugs);
        source.close();
        bugs.close();
        m_options.kind = outside::Kind::Tap;
        m_options.play = m_options.isVirtual = true;
        m_options.directory = m_folder.filePath("src/timed");
        m_options.delay = 5ms;
        m_options.startTimeout = 60s; // A busy machine must not look like a busy loop.
        const auto build = outside::buildVirtual(m_options);
        QVERIFY2(build, build ? "" : build.error().message.c_str());
        m_build = *build;
        QCOMPARE(m_build->misfit, QString());
    }

    void aCorrectRaftSurvivesEveryFault()
    {
        for (std::uint64_t seed = 1; seed <= 3; ++seed) {
            Lab lab(stormFor(seed), monitors());
            lab.runUntil(9s);
            const trace::ClusterState state = stateOf(lab);
            QCOMPARE(lab.program()->failure(), "");
            QCOMPARE(lab.refusal(), "");
            QCOMPARE(state.violationCount, 0U);
            QVERIFY(state.highestCommit > Index(40));
            for (const std::string_view what : {witness::start, witness::apply, witness::persist,
                                                witness::restore, witness::snapshot, witness::applySnapshot})
                QVERIFY2(countSeen(lab, what) > 0, what.data());
            QCOMPARE(countSeen(lab, witness::holds) + countSeen(lab, witness::waits), 0U);
            QVERIFY(ask(lab, ui::why::Ask::Failure).findings.empty());
        }
    }

    void aSeedDecidesTheRunWhereverItIsStopped()
    {
        const auto hashOf = [this](std::uint64_t seed, Duration stride) {
            Lab lab(stormFor(seed), monitors());
            lab.setStride(stride);
            while (lab.trace()->lastTime() < 7s && lab.step()) { }
            return lab.trace()->hash();
        };
        const std::uint64_t hash = hashOf(7, Lab::longestStride);
        QCOMPARE(hashOf(7, Lab::longestStride), hash);
        QCOMPARE(hashOf(7, 997us), hash);
        QVERIFY(hashOf(8, Lab::longestStride) != hash);
    }

    void aPausedOrKilledNodeDoesNothing()
    {
        for (const bool kills : {false, true}) {
            Lab lab(optionsFor(2), monitors());
            lab.runUntil(1s);
            const NodeId leader = stateOf(lab).leader()->id;
            QVERIFY(kills ? lab.give(command::KillNode{leader}) : lab.give(command::PauseNode{leader}));
            const auto countSent = [&] {
                return countEvents(lab, [&](const trace::Event& event) {
                    return event.node == leader && std::holds_alternative<trace::PacketSent>(event.body);
                });
            };
            const std::uint64_t sent = countSent();
            lab.runUntil(3s);
            QCOMPARE(countSent(), sent);
            QVERIFY(stateOf(lab).leader()->id != leader);
            QVERIFY(lab.give(command::HealAll{}));
            lab.runUntil(4s);
            QVERIFY(countSent() > sent);
            QVERIFY(stateOf(lab).node(leader)->role == Role::Follower);
        }
    }

    void aRequestMovesToTheNodeThatTakesIt()
    {
        Lab lab(optionsFor(1), monitors());
        QVERIFY(lab.trace()->header().knows(trace::Known::Progress));
        lab.runUntil(1s);
        const NodeId leader = stateOf(lab).leader()->id;
        QVERIFY(lab.give(command::AppendCommand{
            .node = followerOf(lab), .entries = {"set x 1"}, .prevLogIndex = {}, .prevLogTerm = {}}));
        lab.runUntil(2s);
        const trace::ClusterState state = stateOf(lab);
        const trace::ClientRequestView& request = state.clients.at(0).history.at(0);
        QVERIFY(request.node == leader && state.requests.empty());
        QVERIFY(request.response && request.response->outcome == trace::Outcome::Ok);
        QCOMPARE(countEvents(lab,
                             [](const trace::Event& event) {
                                 const auto* appended = std::get_if<EntryAppended>(&event.body);
                                 return appended != nullptr && appended->entry->data == "set x 1";
                             }),
                 3U);
    }

    void refusesWhatOnlyOurNodesCanDo()
    {
        Lab lab(optionsFor(1), monitors());
        lab.runUntil(1s);
        QVERIFY(!lab.give(command::TimeOutNode{followerOf(lab)}));
        QVERIFY(!lab.give(command::AddNode{}));
    }

    // The commands come at odd instants, as those of a person do.
    void aForkRepeatsTheRunAndCanThenDiffer()
    {
        Lab lab(optionsFor(3), monitors());
        lab.setStride(313us);
        lab.runUntil(1s);
        for (int round = 0; round < 40; ++round) {
            for (int steps = 0; steps < 11 + round; ++steps)
                lab.step();
            (void)lab.give(round % 10 == 5       ? command::KillLeader{}
                               : round % 10 == 9 ? command::HealAll{}
                                                 : append("set x " + std::to_string(round)));
        }
        lab.runUntil(3s);
        QVERIFY(lab.give(append("set y 1")));
        lab.runUntil(4s);
        const std::uint64_t size = lab.trace()->size();
        const auto whole = cluster::forkProgram(withSchedule(lab), *lab.trace(), size, monitors());
        QVERIFY2(whole, whole ? "" : whole.error().message.c_str());
        QCOMPARE((*whole)->trace()->hash(), lab.trace()->hash());

        const auto unchanged =
            cluster::runChanged(*lab.trace(), {0, size}, {4s, monitors(), {}, {}, &lab.options()});
        QCOMPARE((*unchanged)->trace()->hash(), lab.trace()->hash());

        const auto early = cluster::forkProgram(withSchedule(lab), *lab.trace(),
                                                lab.trace()->firstAtOrAfter(900ms), monitors());
        (*early)->runUntil(4s);
        QVERIFY(stateOf(**early).highestCommit.isZero());
        QVERIFY(!stateOf(lab).highestCommit.isZero());
    }

    void aRunThatDoesNotRepeatIsNeitherForkedNorExplained()
    {
        const auto lab = after("file");
        const auto fork =
            cluster::forkProgram(withSchedule(*lab), *lab->trace(), lab->trace()->size(), monitors());
        QVERIFY(!fork);
        QVERIFY(fork.error().message.find("does not repeat") != std::string::npos);
        QVERIFY(lab->give(command::KillLeader{}));
        const QString answer = ask(*lab, ui::why::Ask::NoLeader).toText();
        QVERIFY2(answer.contains("cannot repeat") && !answer.contains("Checked"), qPrintable(answer));
    }

    void aPanicEndsTheRunWithItsLine()
    {
        const auto lab = after("panic");
        QVERIFY(lab->program()->failure().find("index out of range") != std::string::npos);
        QVERIFY(!lab->nextTime());
        QVERIFY(!lab->give(command::HealAll{}));
        const ui::why::Answer answer = ask(*lab, ui::why::Ask::Failure);
        QCOMPARE(answer.findings.at(0).code, "panic");
        QVERIFY2(QString(answer.toText()).contains("bugs.go:12"), qPrintable(QString(answer.toText())));
        QCOMPARE(after("panic soon", 1ms)->trace()->hash(), after("panic soon")->trace()->hash());
        QCOMPARE(after("exit")->program()->failure(), "The program exited with code 7.");
    }

    void aStuckNodeIsDiagnosed()
    {
        for (const auto& [text, place] : {std::pair("deadlock", "bugs.go:22"), {"loop", "bugs.go:24"}}) {
            const auto lab = after(text);
            const ui::why::Answer answer = ask(*lab, ui::why::Ask::Failure);
            QVERIFY2(QString(answer.toText()).contains(place), qPrintable(QString(answer.toText())));
        }
    }

    void theWatchdogEndsALoopThatNeverYields()
    {
        outside::Options options = m_options;
        options.seed = 1;
        options.startTimeout = 5s;
        Lab lab(outside::lockstepOptions(m_build, options), monitors());
        lab.runUntil(1s);
        QVERIFY(lab.give(append("recursion")));
        lab.runUntil(2s);
        QVERIFY(lab.program()->failure().find("without blocking") != std::string::npos);
        QCOMPARE(countSeen(lab, witness::failed), 1U);
    }

    void whyNamesOnlyTheFaultThatAnExperimentConfirms()
    {
        Lab lab(optionsFor(4), monitors());
        lab.runUntil(1s);
        const NodeId follower = followerOf(lab);
        QVERIFY(lab.give(command::Inflict{fault::Duplicate{{}, {}, 100'000}}));
        QVERIFY(lab.give(isolate(follower, lab.core().nodeIds())));
        for (const char* text : {"set x 1", "set x 2", "panic late"}) {
            QVERIFY(lab.give(append(text)));
            lab.runUntil(lab.now() + 50ms);
        }
        const auto experimentsOf = [](const ui::why::Answer& answer) {
            QStringList sentences;
            for (const ui::why::Reason& reason : answer.reasons) {
                if (reason.experiment)
                    sentences << QString(reason.sentence);
            }
            return sentences;
        };
        const QString name = QString::fromStdString(follower.toString());
        const QString checked = "Checked in the Lab: without the isolation of " + name + ", ";
        QCOMPARE(experimentsOf(ask(lab, ui::why::Ask::Behind, ui::NodeRef{follower})),
                 QStringList(checked + name + " is not left waiting for entry 1."));
        QVERIFY(lab.give(command::HealAll{}));
        lab.runUntil(3s);
        QCOMPARE(experimentsOf(ask(lab, ui::why::Ask::Failure)),
                 QStringList(checked + "the program does not fail in this way."));
    }

    void whyBlamesNoFaultThatRaftTolerates()
    {
        using ui::why::Ask;
        Lab lab(optionsFor(4), monitors());
        lab.runUntil(1s);
        QVERIFY(lab.give(command::KillLeader{}));
        lab.runUntil(3s);
        QVERIFY(lab.give(append("selfless")));
        lab.runUntil(3500ms);
        const ui::EntryRef entry{stateOf(lab).leader()->id, Index(1)};
        const ui::EventRef request{stateOf(lab).requests.at(0).event};
        const auto answers = [&] {
            return std::array{ask(lab, Ask::NotCommitted, entry), ask(lab, Ask::Request, request)};
        };
        for (const ui::why::Answer& answer : answers())
            QVERIFY2(QString(answer.verdict).startsWith("No fault prevents it"),
                     qPrintable(QString(answer.toText())));
        lab.runUntil(5s);
        for (const ui::why::Answer& answer : answers()) {
            const QString text = answer.toText();
            QVERIFY2(text.contains("only expose a mistake") && !text.contains("Cause:"), qPrintable(text));
            QVERIFY(!answer.findings.empty());
            QCOMPARE(answer.findings, ask(lab, Ask::Failure).findings);
        }
        QVERIFY(lab.give(command::PauseNode{NodeId("follower-1")}));
        lab.runUntil(7s);
        for (const ui::why::Answer& answer : answers())
            QVERIFY2(!QString(answer.verdict).contains("mistake"), qPrintable(QString(answer.toText())));
    }

    void whyTellsThatAnOlderEntryWaitsForANewOne()
    {
        Lab lab(optionsFor(4), monitors());
        lab.runUntil(1s);
        QVERIFY(lab.give(append("selfless"))); // It needs both followers, so it stays uncommitted.
        QVERIFY(lab.give(command::PauseNode{NodeId("follower-1")}));
        lab.runUntil(1200ms);
        QVERIFY(lab.give(command::KillLeader{}));
        QVERIFY(lab.give(command::HealAll{}));
        lab.runUntil(4s);
        const ui::EntryRef entry{stateOf(lab).leader()->id, Index(1)};
        const auto verdict = [&] { return QString(ask(lab, ui::why::Ask::NotCommitted, entry).verdict); };
        QVERIFY2(verdict().startsWith("Entry 1 is from an earlier term"), qPrintable(verdict()));
        QVERIFY(lab.give(append("new")));
        lab.runUntil(5s);
        QCOMPARE(stateOf(lab).leader()->commitIndex, Index(2));
    }

    void aPacedClusterStepsPausesAndReportsTheEnd()
    {
        const auto cluster =
            cluster::LabCluster::create(optionsFor(1), {.rate = 10, .paused = true}, monitors());
        cluster::LabCluster& paced = **cluster;
        QStringList failures; // A QSignalSpy would be written on the cluster's thread.
        const QObject receiver;
        connect(&paced, &cluster::Cluster::failed, &receiver, [&](const QString& text) { failures << text; });
        paced.submit(command::Step{command::Step::Until::Leader});
        const auto hasLeader = [&] {
            return trace::History(paced.trace()).stateAfter(paced.trace()->size()).leader() != nullptr;
        };
        QTRY_VERIFY_WITH_TIMEOUT(hasLeader() && !paced.clock().stepping, 60'000);
        QVERIFY(paced.clock().paused);
        QCOMPARE(paced.clock().now, paced.trace()->lastTime());
        paced.submit(append("panic"));
        paced.submit(command::Resume{});
        QTRY_COMPARE_WITH_TIMEOUT(failures.size(), 1, 60'000);
        QVERIFY(paced.clock().paused);
        QVERIFY(paced.output({}).contains("index out of range"));
        cluster::LabOptions options = paced.options();
        options.schedule = paced.schedule();
        QVERIFY(cluster::forkProgram(options, *paced.trace(), paced.trace()->size(), monitors()));
    }
};

RAFTARIUM_TEST(LockstepTest, QCoreApplication)

} // namespace tst_lockstep

#include "tst_lockstep.moc"
