// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/cluster/lab/lab.h"
#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/support/tracebuilder.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/actions/actionregistry.h"
#include "ui/actions/activegroups.h"
#include "ui/actions/focuspolicy.h"
#include "ui/faults/failures.h"
#include "ui/faults/activefaults.h"
#include "ui/faults/faultform.h"
#include "ui/faults/faultspanel.h"
#include "ui/faults/linkmatrix.h"
#include "ui/faults/presets.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"
#include "ui/theme/themestyle.h"

#include <QDoubleSpinBox>
#include <QLabel>
#include <QDoubleSpinBox>
#include <QLineEdit>
#include <QPushButton>
#include <QSlider>
#include <QStyle>

#include <algorithm>
#include <set>

namespace tst_faults {

using namespace raft;
using namespace raft::trace;
using namespace ui::faults;
namespace command = raft::cluster::command;

namespace {

// A cluster that stands at the end of its trace, and what a panel needs.
struct Stage {
    explicit Stage(const std::shared_ptr<TraceStore>& trace) : fake(std::make_shared<ui::test::FakeCluster>(trace))
    {
        fake->reading = {trace->lastTime(), 1.0, true, false};
        session.open(fake, trace);
    }

    std::shared_ptr<ui::test::FakeCluster> fake;
    ui::Session session;
    ui::ThemeManager themes;
    ui::ActionRegistry actions{themes};
};

ClusterState clusterOf(unsigned nodes, bool withLeader)
{
    Header header;
    for (unsigned i = 1; i <= nodes; ++i)
        header.nodes.emplace_back("S" + std::to_string(i));
    header.configuration = Configuration{header.nodes, {}, {}};
    ClusterState state(header);
    for (NodeState& node : state.nodes)
        node.up = true;
    if (withLeader) {
        state.nodes[nodes / 2].role = Role::Leader;
        state.nodes[nodes / 2].currentTerm = Term(1);
    }
    return state;
}

std::size_t heardBy(const ClusterState& state, const Fault& fault, const NodeId& node)
{
    return static_cast<std::size_t>(std::count_if(state.nodes.begin(), state.nodes.end(), [&](const NodeState& other) {
        return other.id == node || (!cuts(fault, node, other.id) && !cuts(fault, other.id, node));
    }));
}

} // namespace

class FaultsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void presetsLeaveTheMajoritiesThatTheyPromise()
    {
        for (unsigned n = 1; n <= 9; ++n) {
            const ClusterState state = clusterOf(n, true);
            const std::size_t majority = n / 2 + 1;
            const NodeId leader = state.leader()->id;
            for (const Preset preset : allPresets()) {
                const auto fault = faultOf(preset, state);
                QCOMPARE(fault.has_value(), !obstacleTo(preset, state).has_value());
                if (!fault)
                    continue;
                std::size_t most = 0, least = n;
                for (const NodeState& node : state.nodes) {
                    most = std::max(most, heardBy(state, *fault, node.id));
                    least = std::min(least, heardBy(state, *fault, node.id));
                }
                switch (preset) {
                case Preset::IsolateLeader: QCOMPARE(heardBy(state, *fault, leader), std::size_t(1)); break;
                case Preset::MinorityWithLeader:
                    QVERIFY(heardBy(state, *fault, leader) < majority);
                    QVERIFY(most >= majority);
                    break;
                case Preset::Halves:
                    if (n % 2 == 0)
                        QVERIFY(most < majority);
                    break;
                case Preset::MinorityThird: QVERIFY(most >= majority); break;
                case Preset::Bridge: QCOMPARE(most, std::size_t(n)); break;
                case Preset::MajoritiesRing:
                    QVERIFY(least >= majority);
                    QVERIFY(most < n);
                    break;
                }
            }
        }
    }

    void withoutALeaderTheReasonIsTold()
    {
        const ClusterState state = clusterOf(5, false);
        QVERIFY(obstacleTo(Preset::IsolateLeader, state));
        QVERIFY(!faultOf(Preset::IsolateLeader, state));
        QVERIFY(!obstacleTo(Preset::Halves, state));
        for (const Preset preset : allPresets()) {
            QVERIFY(!presetTitle(preset).isEmpty());
            QVERIFY(!presetDescription(preset).isEmpty());
            QVERIFY(!presetId(preset).isEmpty());
        }
    }

    void aServerThatWasRemovedAndIsDownIsNothingWrong()
    {
        ClusterState state = clusterOf(5, true);
        for (NodeState& node : state.nodes)
            node.configuration = Configuration::ofVoters({NodeId("S1"), NodeId("S2"), NodeId("S3")});
        state.faults = {{1, fault::Down{NodeId("S5")}, {}, 0}};
        QVERIFY(wrongNow(state).empty());
        state.faults.push_back({2, fault::Down{NodeId("S2")}, {}, 0});
        state.faults.push_back({3, fault::Cut{{NodeId("S5")}, {}}, {}, 0});
        QCOMPARE(wrongNow(state).size(), std::size_t(2));
    }

    void theFormRepeatsEveryKindOfFault()
    {
        Header lab = raft::test::syntheticElection()->header();
        lab.mode = Mode::Lab;
        Stage stage(std::make_shared<TraceStore>(lab));
        ui::FaultForm form(stage.session, stage.themes);
        std::set<std::size_t> kinds;
        for (const FaultKind& kind : allFaultKinds()) {
            form.choose(kind.id);
            const QHash<QString, int> timing{{QStringLiteral("Ends after"), 200}, {QStringLiteral("Repeats every"), 1'000}, {QStringLiteral("Rounds"), 3}};
            for (QAbstractSpinBox* box : form.findChildren<QAbstractSpinBox*>()) {
                if (timing.contains(box->accessibleName()))
                    box->setProperty("value", timing[box->accessibleName()]);
            }
            form.findChild<QPushButton*>()->click();
            const auto* given = stage.fake->last<command::Inflict>();
            QVERIFY(given && given->lasts == Duration(200'000) && given->every == Duration(1'000'000) && given->times == 3);
            kinds.insert(given->fault.index());
        }
        QCOMPARE(kinds.size(), std::variant_size_v<Fault>);
        form.choose(QStringLiteral("kill"));
        form.findChild<QPushButton*>()->click();
        QVERIFY(stage.fake->last<command::KillNode>());
        QCOMPARE(stage.fake->last<command::KillNode>()->node, NodeId("leader"));
    }

    void theFormSaysWhyItCannotInject()
    {
        Header live = raft::test::syntheticElection()->header();
        live.mode = Mode::Live;
        Stage stage(std::make_shared<TraceStore>(live));
        ui::FaultForm form(stage.session, stage.themes);
        const auto refusesWith = [&form](const char* reason) {
            const auto labels = form.findChildren<QLabel*>();
            return !form.findChild<QPushButton*>()->isEnabled()
                && std::any_of(labels.begin(), labels.end(), [&](const QLabel* each) { return each->isVisibleTo(&form) && each->text().contains(reason); });
        };
        form.choose("rot");
        QVERIFY(refusesWith("simulated disk"));
        form.choose("loss");
        QVERIFY(form.findChild<QPushButton*>()->isEnabled());
        stage.session.setCommandPolicy({[](const cluster::Command&) { return QString("not in this exercise"); }});
        QVERIFY(refusesWith("not in this exercise"));
        stage.fake->isOutside = true;
        form.refresh();
        QVERIFY(refusesWith("unsupported"));
    }

    void theFormFillsInRolesAndSuggestions()
    {
        Stage stage(raft::test::syntheticElection());
        ui::FaultForm form(stage.session, stage.themes);
        const NodeId leader("leader"), follower("follower-1"), others("others");
        const std::pair<const char*, Fault> cases[] = {{"cut", fault::Cut{{leader}, {follower}}},
                                                       {"cut-both", fault::Cut{{leader, follower}, {leader, follower}}},
                                                       {"partition", fault::Partition{"free", {{leader, follower}, {others}}}},
                                                       {"isolate", fault::Partition{"isolate", {{leader}, {others}}}},
                                                       {"reorder", fault::Reorder{{}, {}, 200'000, 1, Duration(200'000)}},
                                                       {"drift", fault::Drift{leader, 1'500'000}}};
        for (const auto& [id, wanted] : cases) {
            form.choose(id);
            QVERIFY2(form.fault() == wanted, id);
        }
    }

    void aRepeatingFaultIsListedOnceAndCanBeStoppedInEitherPhase()
    {
        for (const bool isBetweenRounds : {false, true}) {
            const auto trace = raft::test::syntheticElection();
            trace->append(trace->lastTime(), {}, FaultBegan{91, fault::Pause{NodeId("S2")}, Repeat{90, Duration(200'000), Duration(1'000'000), 1, 0}});
            if (isBetweenRounds)
                trace->append(trace->lastTime(), {}, FaultHealed{91});
            Stage stage(trace);
            ui::ActiveFaults panel(stage.session, stage.themes);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            QList<QPushButton*> chips = panel.findChildren<QPushButton*>();
            chips.removeIf([](const QPushButton* each) { return !each->accessibleName().contains(QStringLiteral("pause S2")); });
            QCOMPARE(chips.size(), 1);
            QCOMPARE(chips[0]->accessibleName(), QStringLiteral("Heal: you pause S2 (for 200 ms every 1 s)"));
            chips[0]->click();
            QVERIFY(stage.fake->last<command::Heal>());
            QCOMPARE(stage.fake->last<command::Heal>()->id, FaultId(90));
        }
    }

    void aRepeatingFaultKeepsItsWordsAndOnlyANodeThatIsDownIsCalledDown()
    {
        using namespace std::chrono_literals;
        for (const Duration lasts : {Duration(400ms), Duration()}) {
            raft::cluster::LabOptions options;
            options.nodes = 7;
            options.schedule = {{1s, command::Inflict{fault::Down{NodeId("leader")}, lasts, 1s}, {}}};
            raft::cluster::Lab lab(options);
            lab.runUntil(3900ms);
            ClusterState state(lab.trace()->header());
            std::set<NodeId> victims;
            QStringList called;
            lab.trace()->forEach(1, lab.trace()->size(), [&](const Event& event) {
                if (event.t > state.t && state.t >= 1s) { // The previous instant is complete.
                    QStringList chips, expected{lasts > Duration() ? "you kill the leader (for 400 ms every 1 s)" : "you kill the leader (every 1 s)"};
                    for (const ui::FaultGroup& group : activeGroups(state))
                        chips << wordsOf(group, state, lab.trace().get());
                    for (const NodeState& node : state.nodes) {
                        if (!node.up)
                            victims.insert(node.id);
                        if (!node.up && lasts == Duration())
                            expected << QString::fromStdString(node.id.toString() + " is down");
                    }
                    chips.sort();
                    expected.sort();
                    if (chips != expected)
                        called << chips.join(u'|');
                }
                state.apply(event);
                return called.isEmpty();
            });
            QCOMPARE(called, QStringList());
            QVERIFY(victims.size() > 1);
        }
    }

    void theMatrixShowsEachDegradedLink()
    {
        const auto trace = raft::test::syntheticElection();
        const NodeId s1("S1"), s2("S2"), s3("S3");
        trace->append(trace->lastTime(), {}, FaultBegan{101, fault::Loss{{s1}, {s2}, 990'000}});
        trace->append(trace->lastTime(), {}, FaultBegan{102, fault::Corrupt{{s1}, {s3}, 1'000'000}});
        Stage stage(trace);
        ui::LinkMatrix matrix(stage.session, stage.themes);
        matrix.resize(200, matrix.heightForWidth(200));
        QTRY_VERIFY2(matrix.itemName(0).startsWith(u"S1 → S2 is degraded: 99% packet loss"), qPrintable(matrix.itemName(0)));
        QVERIFY(matrix.itemName(1).startsWith(u"S1 → S3 drops every packet"));
        QVERIFY(matrix.itemName(2).startsWith(u"S1 → S4 is working"));
        const QImage picture = matrix.grab().toImage();
        const auto groundOf = [&](int item) { return picture.pixel(matrix.itemRect(item).topLeft() + QPoint(4, 4)); };
        QCOMPARE((std::set{groundOf(0), groundOf(1), groundOf(2), groundOf(3)}).size(), std::size_t{3});
    }

    void aClickInTheMatrixCutsThatDirection()
    {
        const auto trace = raft::test::syntheticElection();
        const auto fake = std::make_shared<ui::test::FakeCluster>(trace);
        fake->reading = {trace->lastTime(), 1.0, true, false};
        ui::Session session;
        session.open(fake, trace);
        ui::ThemeManager themes;
        ui::LinkMatrix matrix(session, themes);
        matrix.resize(200, matrix.heightForWidth(200));
        const ui::LinkMatrix::Cell cell{1, 3};
        QCOMPARE(matrix.cellAt(matrix.rectOf(cell).center()), std::optional(cell));
        QTest::mouseClick(&matrix, Qt::LeftButton, {}, matrix.rectOf(cell).center().toPoint());
        const auto* cut = fake->last<command::CutLink>();
        QVERIFY(cut);
        QCOMPARE(cut->from, NodeId("S2"));
        QCOMPARE(cut->to, NodeId("S4"));
        QCOMPARE(cut->on, !session.state().isCut(NodeId("S2"), NodeId("S4")));
        QTest::mouseClick(&matrix, Qt::LeftButton, Qt::ControlModifier, matrix.rectOf(cell).center().toPoint());
        QVERIFY(fake->last<command::HoldLink>());
        const std::size_t before = fake->commands.size();
        QTest::mouseClick(&matrix, Qt::LeftButton, {}, matrix.rectOf({2, 2}).center().toPoint()); // no link to oneself
        QCOMPARE(fake->commands.size(), before);

        std::vector<std::size_t> actions; // A drag is one.
        connect(&session, &ui::Session::submitted, this, [&actions](const auto& commands) { actions.push_back(commands.size()); });
        QTest::mousePress(&matrix, Qt::LeftButton, {}, matrix.rectOf({1, 3}).center().toPoint());
        QTest::mouseMove(&matrix, matrix.rectOf({1, 4}).center().toPoint());
        QTest::mouseRelease(&matrix, Qt::LeftButton, {}, matrix.rectOf({1, 4}).center().toPoint());
        QCOMPARE(actions, std::vector<std::size_t>{2});
        QTest::keyClick(&matrix, Qt::Key_Return);
        QVERIFY(fake->last<command::CutLink>());
        QTest::keyClick(&matrix, Qt::Key_Left); // past the diagonal
        QTest::keyClick(&matrix, Qt::Key_Left);
        QTest::keyClick(&matrix, Qt::Key_Return);
        QCOMPARE(fake->last<command::CutLink>()->from, NodeId("S2"));
        QCOMPARE(fake->last<command::CutLink>()->to, NodeId("S1"));
        const int nodes = static_cast<int>(session.state().nodes.size());
        QCOMPARE(matrix.itemCount(), nodes * (nodes - 1));
        for (int i = 0; i < matrix.itemCount(); ++i)
            QCOMPARE(matrix.isItemSelected(i), matrix.itemName(i).startsWith(QStringLiteral("S2 → S1 ")));
        matrix.resize(300, 90); // in a low room the cells shrink, and none is cut off
        QVERIFY(matrix.rectOf({4, 0}).bottom() <= matrix.height());
    }

    void theWordsOfACutAndOfAPartitionAreNotCut()
    {
        const auto trace = raft::test::syntheticElection();
        trace->append(trace->lastTime(), {}, FaultBegan{91, fault::Cut{{NodeId("S2")}, {NodeId("S4")}}});
        trace->append(trace->lastTime(), {}, FaultBegan{92, fault::Partition{"free", {{NodeId("S4"), NodeId("S5")}, {NodeId("S1"), NodeId("S2"), NodeId("S3")}}}});
        const auto fake = std::make_shared<ui::test::FakeCluster>(trace);
        fake->reading = {trace->lastTime(), 1.0, true, false};
        ui::Session session;
        ui::ThemeManager themes;
        ui::ActiveFaults panel(session, themes);
        panel.resize(220, 700);
        panel.show(); // a hidden panel does not refresh
        session.open(fake, trace);
        const auto told = [&panel] {
            QStringList words;
            for (const QPushButton* chip : panel.findChildren<QPushButton*>())
                words << chip->text().replace(QLatin1Char('\n'), QLatin1Char(' '));
            return words;
        };
        QTRY_VERIFY2(told().contains(QStringLiteral("S2 → S4 cut")), qPrintable(told().join(QLatin1Char(';'))));
        QVERIFY(told().contains(QStringLiteral("partition: S4, S5 | S1, S2, S3")));
    }

    // Nobody has killed it, so no fault tells of it.
    void aNodeThatFailedByItselfIsListedAndStartedAgain()
    {
        raft::test::TraceBuilder builder({"S1", "S2", "S3"});
        builder.startAll();
        builder.add("S2", Stopped{why::DiskFailed{"There is no room left."}});
        const auto trace = std::make_shared<TraceStore>(builder.header);
        for (const Event& event : builder.events)
            trace->append(event.t, event.node, event.body);
        const auto fake = std::make_shared<ui::test::FakeCluster>(trace);
        fake->reading = {trace->lastTime(), 1.0, true, false};
        ui::Session session;
        session.open(fake, trace);
        const std::vector<Failure> failures = failuresIn(session.state());
        QCOMPARE(failures.size(), std::size_t(1));
        QCOMPARE(failures[0].words, QStringLiteral("S2 has stopped: There is no room left."));
        ui::ThemeManager themes;
        ui::ActiveFaults panel(session, themes);
        const QList<QPushButton*> buttons = panel.findChildren<QPushButton*>();
        const auto chip = std::find_if(buttons.begin(), buttons.end(), [](const QPushButton* each) { return each->accessibleName().contains(QStringLiteral("S2 has stopped")); });
        QVERIFY(chip != buttons.end());
        (*chip)->click();
        QVERIFY(fake->last<command::StartNode>());
        QCOMPARE(fake->last<command::StartNode>()->node, NodeId("S2"));
    }

    void aSliderBecomesAFault()
    {
        Stage stage(raft::test::syntheticElection());
        ui::FaultsPanel panel(stage.session, stage.themes);
        QVERIFY(stage.fake->commands.empty()); // showing the world does not change it
        const QList<QSlider*> sliders = panel.findChildren<QSlider*>();
        QCOMPARE(sliders.size(), 4);
        sliders[2]->setValue(8); // loss, as the arrow keys do
        const auto* inflicted = stage.fake->last<command::Inflict>();
        QVERIFY(inflicted);
        QCOMPARE(inflicted->fault, Fault(fault::Loss{{}, {}, 80'000}));
        const std::size_t before = stage.fake->commands.size();
        sliders[2]->setValue(0); // no loss is no fault
        QCOMPARE(stage.fake->commands.size(), before);
        for (const QSlider* slider : sliders)
            QVERIFY(!slider->accessibleName().isEmpty());
    }

    void aPressAndADragAreOneAction()
    {
        Stage stage(raft::test::syntheticElection());
        ui::ThemeStyle style(stage.themes.theme());
        ui::FaultsPanel panel(stage.session, stage.themes);
        QSlider* loss = panel.findChildren<QSlider*>()[2];
        loss->setStyle(&style);
        panel.show();
        const int y = loss->height() / 2, handle = loss->style()->pixelMetric(QStyle::PM_SliderLength);
        for (int x = 0; x < loss->width() / 2; ++x) {
            loss->setValue(0);
            const std::size_t before = stage.fake->commands.size();
            if (std::abs(x - handle / 2) < handle / 4)
                QTest::mouseClick(loss, Qt::LeftButton, {}, {x, y});
            QTest::mousePress(loss, Qt::LeftButton, {}, {x, y});
            loss->setSliderPosition(50);
            QCOMPARE(stage.fake->commands.size(), before);
            QTest::mouseRelease(loss, Qt::LeftButton, {}, {x, y});
            QCOMPARE(stage.fake->commands.size(), before + 1);
        }
        const std::size_t before = stage.fake->commands.size();
        QTest::mouseClick(loss, Qt::LeftButton, {}, {loss->width() / 4, y}); // beside the handle
        QCOMPARE(stage.fake->commands.size(), before + 1);
    }

    void whatASliderCannotShowIsToldAndKept()
    {
        const auto trace = raft::test::syntheticElection();
        trace->append(trace->lastTime(), {}, FaultBegan{91, fault::Delay{{}, {}, Duration(1'000'000), Duration(500), DelayShape::Normal}});
        trace->append(trace->lastTime(), {}, FaultBegan{92, fault::Loss{{}, {}, 905'000}});
        Stage stage(trace);
        ui::FaultsPanel panel(stage.session, stage.themes);
        QStringList words;
        for (const QLabel* label : panel.findChildren<QLabel*>())
            words << label->text();
        for (const char* value : {"1 s", "± 500 µs", "90.5%"})
            QVERIFY2(words.contains(QString::fromUtf8(value)), value);
        panel.findChildren<QSlider*>()[1]->setValue(7);
        QVERIFY(stage.fake->last<command::Inflict>());
        QCOMPARE(stage.fake->last<command::Inflict>()->fault, Fault(fault::Delay{{}, {}, Duration(1'000'000), Duration(7'000), DelayShape::Normal}));
    }
};

RAFTARIUM_TEST(FaultsTest, QApplication)

} // namespace tst_faults

#include "tst_faults.moc"
