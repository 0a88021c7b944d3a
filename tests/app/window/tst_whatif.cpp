// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/document/clusterkeeper.h"
#include "app/window/runs/whatif.h"
#include "raftcore/scenario/library.h"
#include "tests/support/testclass.h"
#include "ui/branches/firstdecision.h"
#include "ui/session/session.h"

namespace tst_whatif {

using namespace raft;
using namespace app;
using ui::branches::FirstDecision;
namespace command = raft::cluster::command;

namespace {

constexpr Time end{2'500'000};

// Five nodes, an entry, the leader killed, another entry.
std::unique_ptr<cluster::Lab> original()
{
    cluster::LabOptions options;
    options.seed = 5;
    auto lab = std::make_unique<cluster::Lab>(options, monitors());
    lab->runUntil(Time(700'000));
    (void)lab->give(command::AppendCommand{{}, "you", {"set x 1"}, {}, {}});
    lab->runUntil(Time(1'000'000));
    (void)lab->give(command::KillLeader{});
    lab->runUntil(Time(2'000'000));
    (void)lab->give(command::AppendCommand{{}, "you", {"set x 2"}, {}, {}});
    lab->runUntil(end);
    return lab;
}

std::unique_ptr<cluster::Lab> run(const RunPlan& plan)
{
    auto made = madeOf(plan, end)([](double) { return true; });
    return made ? std::move(*made) : nullptr;
}

std::optional<ui::branches::Parting> parting(const cluster::Lab& left, const cluster::Lab& right)
{
    FirstDecision difference;
    difference.open(left.trace(), right.trace());
    while (difference.work(500)) {
    }
    return difference.found();
}

trace::Event eventAt(const cluster::Lab& lab, std::uint64_t n)
{
    trace::Event event;
    (void)lab.trace()->read(n, event);
    return event;
}

} // namespace

class WhatIfTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void withNothingDifferentNothingIsDecidedOtherwise()
    {
        const auto first = original();
        const auto again = run(differing({first->options(), first->schedule()}, ui::whatif::Heartbeat{first->options().heartbeatInterval}, end));
        QVERIFY(again);
        QCOMPARE(again->now(), end);
        QVERIFY(!parting(*first, *again));
    }

    // Who asks first wins all the same; a node that is cut off is where it matters.
    void withoutPreVoteTheRunsPartWhereANodeIsCutOff()
    {
        const auto first = original();
        trace::History history(first->trace());
        const trace::ClusterState& state = history.stateAfter(first->trace()->size());
        const auto follower = std::find_if(state.nodes.begin(), state.nodes.end(), [](const auto& node) { return node.up && node.role == Role::Follower; });
        QVERIFY(follower != state.nodes.end());
        std::vector<NodeId> others;
        for (const trace::NodeState& node : state.nodes) {
            if (node.id != follower->id)
                others.push_back(node.id);
        }
        const NodeId alone = follower->id;
        (void)first->give(command::Inflict{trace::Fault(trace::fault::Partition{{}, {{alone}, others}})});
        constexpr Time later = end + Duration(2'000'000);
        first->runUntil(later);
        auto made = madeOf(differing({first->options(), first->schedule()}, ui::whatif::Rule{Rule::PreVote, false}, later), later)([](double) { return true; });
        QVERIFY(made);
        const cluster::Lab& other = **made;
        QVERIFY(!other.options().rules.isOn(Rule::PreVote));
        const auto found = parting(*first, other);
        QVERIFY(found);
        QVERIFY2(found->at > end, qPrintable(QString::number(found->at.count())));
        QCOMPARE(found->left, std::uint64_t(0)); // with it, nothing happens
        const trace::Event there = eventAt(other, found->right);
        QCOMPARE(there.node, alone);
        QVERIFY(std::holds_alternative<TermChanged>(there.body) || std::holds_alternative<RoleChanged>(there.body));
    }

    void aSlowerHeartbeatIsNoDifferenceUntilItMatters()
    {
        const auto first = original();
        const auto other = run(differing({first->options(), first->schedule()}, ui::whatif::Heartbeat{Duration(60'000)}, end));
        QVERIFY(other);
        const auto found = parting(*first, *other);
        QVERIFY(!found || found->at > Time(500'000)); // timers differ at once, what is decided does not
    }

    // Else undoing would fork far from the command, for its event has another number here.
    void inTheOtherRunACommandKnowsItsPlaceThere()
    {
        const auto first = original();
        const auto other = run(differing({first->options(), first->schedule()}, ui::whatif::Timeouts{Duration(300'000), Duration(600'000)}, end));
        QVERIFY(other);
        const std::vector<cluster::Planned> schedule = other->schedule();
        QCOMPARE(schedule.size(), std::size_t(3));
        for (const cluster::Planned& each : schedule) {
            QVERIFY(each.byHand);
            const trace::Event given = eventAt(*other, each.events + 1);
            QVERIFY(std::holds_alternative<trace::CommandGiven>(given.body));
            QCOMPARE(given.t, each.at);
        }
    }

    void whatWasDoneAfterTheInstantIsLeftOut()
    {
        const auto first = original();
        const RunPlan plan = differing({first->options(), first->schedule()}, ui::whatif::Rule{Rule::CheckQuorum, false}, Time(1'500'000));
        QCOMPARE(plan.schedule.size(), std::size_t(2));
    }

    void aCommandThatTakesTheDifferenceBackIsLeftOut()
    {
        const auto first = original();
        (void)first->give(command::SetRule{Rule::PreVote, true});
        const RunPlan plan = differing({first->options(), first->schedule()}, ui::whatif::Rule{Rule::PreVote, false}, end);
        QCOMPARE(plan.schedule.size(), std::size_t(3));
    }

    void aHandOnOnePacketIsLeftOutAndCounted()
    {
        const auto first = original();
        RunPlan plan{first->options(), first->schedule()};
        plan.schedule.push_back({Time(2'100'000), command::HandlePacket{7, 0, command::HandlePacket::What::Drop, 1, {}}, {}, true});
        const RunPlan other = differing(plan, ui::whatif::Rule{Rule::CheckQuorum, false}, end);
        QCOMPARE(other.ofPackets, std::size_t(1));
        QCOMPARE(other.schedule.size(), std::size_t(3));
    }

    void aRecordingIsRunInTheLabByItsCommands()
    {
        const auto first = original();
        const auto plan = planOf(*first->trace(), end);
        QVERIFY2(plan, plan ? "" : plan.error().message.c_str());
        const auto again = run(*plan);
        QVERIFY(again);
        trace::History history(again->trace());
        const trace::ClusterState& state = history.stateAfter(again->trace()->size());
        QVERIFY(state.leader());
        QCOMPARE(std::count_if(state.nodes.begin(), state.nodes.end(), [](const auto& node) { return !node.up; }), std::ptrdiff_t(1));
    }

    // A person restarts a node and starts its election without letting the clock run.
    void commandsOfOnePauseKeepTheirOrder()
    {
        const NodeId node("S2");
        const auto first = original();
        (void)first->give(command::KillNode{node});
        for (const cluster::Command& each : {cluster::Command(command::StartNode{node}), cluster::Command(command::PauseNode{node})}) {
            first->runUntil(end);
            QVERIFY(first->give(each));
        }
        const Time later = end + Duration(10'000);
        first->runUntil(later);
        const auto recorded = planOf(*first->trace(), later);
        QVERIFY(recorded);
        for (const RunPlan& plan : {RunPlan{first->options(), first->schedule()}, *recorded}) {
            const auto other = madeOf(differing(plan, ui::whatif::Heartbeat{Duration(20'000)}, later), later)([](double) { return true; });
            QVERIFY(other);
            QVERIFY2((*other)->refusals() == 0, (*other)->refusal().c_str());
            trace::History history((*other)->trace());
            QVERIFY(history.stateAfter((*other)->trace()->size()).node(node)->paused);
        }
    }

    void aRecordingStaysTheSameUntilItsRuleMatters()
    {
        const auto figure8 = scenario::run(*scenario::find("figure-8"));
        const std::shared_ptr<const trace::TraceStore> recording = figure8->lab->trace();
        const auto without = [&](Rule rule) {
            return std::move(*withRule(recording, {rule, false}, recording->size(), recording->lastTime())([](double) { return true; }));
        };
        const auto violations = [](const cluster::Lab& lab) { return trace::History(lab.trace()).stateAfter(lab.trace()->size()).violationCount; };
        const auto broken = without(Rule::CommitOwnTermOnly);
        const auto found = parting(*figure8->lab, *broken);
        QVERIFY(found && violations(*broken) > 0);
        QVERIFY(std::holds_alternative<CommitAdvanced>(eventAt(*broken, found->right).body));
        const auto same = without(Rule::CommitWithinMatch);
        QVERIFY(!parting(*figure8->lab, *same) && violations(*same) == 0);
    }

    // Two runs side by side have no event in common, as far as anybody knows.
    void anotherRunStandsBesideTheOneShown()
    {
        ui::Session session;
        ClusterKeeper keeper(session);
        keeper.open({std::make_unique<cluster::Lab>(cluster::LabOptions()), {}, {1.0, true, Time(500'000)}});
        const auto shown = keeper.branches().current();
        auto lab = original();
        const auto trace = lab->trace();
        const auto beside = keeper.addBeside(std::move(lab), std::make_unique<trace::History>(trace), 1.0, QStringLiteral("Without: Pre-vote"));
        QCOMPARE(keeper.branches().current(), shown);
        QCOMPARE(keeper.branches().lastCommon(shown, beside), std::uint64_t(0));
        QCOMPARE(keeper.branches().find(beside)->name, QStringLiteral("Without: Pre-vote"));
        keeper.showBranch(beside);
        QVERIFY(session.isLab());
        QCOMPARE(session.trace().get(), static_cast<const trace::TraceStore*>(trace.get()));
    }
};

RAFTARIUM_TEST(WhatIfTest, QApplication)

} // namespace tst_whatif

#include "tst_whatif.moc"
