// SPDX-License-Identifier: MIT
// A fault means the same in the picture, the palette and the form, and a data center stands wherever a node does.
#include <QtTest>

#include "app/window/common/startoptions.h"
#include "raftcore/analysis/narration/useraction.h"
#include "tests/app/window/input/labwindow.h"
#include "tests/support/testclass.h"
#include "ui/actions/commandpalette.h"
#include "ui/actions/palettemodel.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/clusterlayouts.h"
#include "ui/dialogs/partitiondialog.h"
#include "ui/faults/activefaults.h"
#include "ui/faults/faultform.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QMenu>
#include <QPushButton>

namespace tst_pointing {

using raft::NodeId;
using namespace std::chrono_literals;

class PointingTest : public QObject {
    Q_OBJECT

    std::unique_ptr<LabWindow> m_lab;
    ui::ClusterView* m_view = nullptr;
    QWidget* m_panel = nullptr;

    // Returns the words for the user's latest action.
    QString settle()
    {
        ui::Session& session = m_lab->window.session();
        session.cluster()->waitForCommands();
        if (!LabWindow::eventually([&] { return session.state().n == session.trace()->size(); }))
            return "the window does not follow";
        Q_EMIT session.refreshed();
        m_view->repaint();
        return ui::userActionAt(*session.trace(), session.state().n).value_or(ui::UserAction()).words;
    }

    QString enter(const QString& query)
    {
        m_lab->window.findChild<ui::CommandPalette*>()->open(query);
        LabWindow::press(Qt::Key_Return);
        return settle();
    }

    // `title` may name a submenu first: "Delay by>50 ms".
    QString choose(std::optional<QPointF> point, const QString& title)
    {
        const QPoint at = point.value_or(QPointF()).toPoint();
        QContextMenuEvent click(point ? QContextMenuEvent::Mouse : QContextMenuEvent::Keyboard, at,
                                m_view->mapToGlobal(at));
        QCoreApplication::sendEvent(m_view, &click);
        QWidget* top = QApplication::activePopupWidget();
        const QWidget* menu = top;
        QAction* entry = nullptr;
        for (const QString& part : title.split('>')) {
            const QList<QAction*> entries = menu->actions();
            const auto found = std::ranges::find(
                entries, part, [](const QAction* each) { return each->text().section('\t', 0, 0); });
            if (found == entries.end())
                return "no entry " + part;
            entry = *found;
            menu = QMenu::menuInAction(entry);
        }
        if (entry != nullptr)
            entry->trigger();
        top->close();
        return settle();
    }

    QList<QPushButton*> chips()
    {
        QList<QPushButton*> all = m_panel->findChild<ui::ActiveFaults*>()->findChildren<QPushButton*>();
        all.removeIf([](const QWidget* each) {
            return each->testAttribute(Qt::WA_WState_ExplicitShowHide) && each->isHidden();
        });
        return all;
    }

private Q_SLOTS:
    void init()
    {
        m_lab = std::make_unique<LabWindow>();
        QVERIFY(m_lab->start());
        m_view = m_lab->window.findChild<ui::ClusterView*>();
        m_panel = m_lab->showPanel("faults");
        m_lab->window.session().submit(raft::cluster::command::SetDataCenters{
            ui::sharedOut({{{NodeId("east")}, {NodeId("US-west-2")}, {NodeId("north")}}, {{15ms}}},
                          raft::cluster::numberedNodes(5))});
        settle();
    }

    void cleanup() { m_lab.reset(); }

    void oneQueryIsOneSentenceAndOneChip()
    {
        const std::vector<std::array<QString, 3>> cases{
            {"kill east", "kill east", "east is down"},
            {"isolate us-west-2", "cut US-west-2 off from the rest", "US-west-2 cut off from the rest"},
            {"cut east us-west-2", "cut the link between east and US-west-2", "east ↔ US-west-2 cut"},
            {"loss 5% east -> s5", "drop 5% of packets on east → S5", "5% packet loss on east → S5"},
            {"partition east north", "partition the cluster: east, north | S3, S4",
             "US-west-2 cut off from the rest"},
            {"flap s1 s5", "cut the link between S1 and S5 (for 500 ms every 1 s)",
             "you cut the link between S1 and S5 (for 500 ms every 1 s)"},
            {"fsync all 8s", "slow the disk of S1, S2, S3, S4, S5 to 8 s per write",
             "the disk of S1 takes 8 s per write, and the same goes for S2, S3, S4, S5"},
            {"isolate leader for 1s every 5s", "cut the leader off from the rest (for 1 s every 5 s)",
             "you cut the leader off from the rest (for 1 s every 5 s)"},
            {"kill leader for 1s every 5s", "kill the leader (for 1 s every 5 s)",
             "you kill the leader (for 1 s every 5 s)"}};
        for (const auto& [query, sentence, chip] : cases) {
            QCOMPARE(enter(query), sentence);
            QCOMPARE(chips().size(), 1);
            QCOMPARE(chips().constFirst()->property("words").toString(), chip);
            chips().constFirst()->click();
            settle();
            QVERIFY2(m_lab->state().faults.empty() && m_lab->state().repeating.empty(), qPrintable(query));
        }
        enter("isolate east");
        enter("heal east");
        QVERIFY(m_lab->state().faults.empty());
    }

    void aDataCenterLeavesInOneChange()
    {
        enter("remove east");
        const auto& change = m_lab->state().leader()->change;
        QVERIFY(change && change->target
                && change->target->voters == (std::vector{NodeId("S3"), NodeId("S4"), NodeId("S5")}));
    }

    void thePaletteUnfoldsTheFormForAPacketRule()
    {
        const auto* form = m_panel->findChild<ui::FaultForm*>();
        QVERIFY(!form->isVisible());
        m_lab->showPanel("rules");
        enter("add packet rule");
        QTRY_VERIFY(form->isVisible() && form->isAncestorOf(m_lab->window.focusWidget()));
        QVERIFY(std::holds_alternative<raft::trace::fault::PacketRule>(
            form->fault().value_or(raft::trace::Fault())));
    }

    void theFormCutsBothWaysAndSaysSo()
    {
        auto* form = m_panel->findChild<ui::FaultForm*>();
        form->choose("cut-both");
        for (const auto& [one, other] : {std::pair("S1", "S5"), {"east", "US-west-2"}}) {
            const QList<QComboBox*> ends = form->findChildren<QComboBox*>().last(2);
            ends[0]->setCurrentText(one);
            ends[1]->setCurrentText(other);
            form->findChild<QPushButton*>()->click();
            QCOMPARE(settle(), QString("cut the link between %1 and %2").arg(one, other));
        }
        QVERIFY(m_lab->state().isCut(NodeId("S4"), NodeId("S2"))
                && !m_lab->state().isCut(NodeId("S1"), NodeId("S2")));
    }

    void menusActOnWhatWasClicked()
    {
        const ui::picture::Picture& picture = m_view->shownPicture();
        QCOMPARE(choose(picture.frames[2].room.center(), "Transfer leadership to north"),
                 "transfer leadership to S5");
        QCOMPARE(choose(picture.frames[0].room.center(), "Kill east"), "kill east");
        QCOMPARE(QString(picture.frames[1].label.verdict), "essential");
        QCOMPARE(choose(picture.frames[0].room.center(), "Restart east"), "restart east");
        QCOMPARE(choose(picture.pairs[0].room.center(), "Cut east ↔ US-west-2"),
                 "cut the link between east and US-west-2");
        QCOMPARE(choose(picture.pairs[0].room.center(), "Restore east ↔ US-west-2"),
                 "restore the link between east and US-west-2");
        QVERIFY(m_lab->state().faults.empty());
        m_lab->window.session().select(ui::LinkRef{NodeId("S4"), NodeId("S5")});
        QCOMPARE(choose({}, "Delay S4 ↔ S5 by>50 ms"), "add a delay of 50 ms between S4 and S5");
        QCOMPARE(choose({}, "Drop packets on S4 ↔ S5>10%"), "drop 10% of packets between S4 and S5");
        QCOMPARE(choose({}, "Flap S4 ↔ S5"), "cut the link between S4 and S5 (for 500 ms every 1 s)");
        QCOMPARE(choose(picture.nodes[2].center, "Kill and restart S3"), "kill S3 and restart S3");
    }

    void aDraggedNodeMovesAndUndoBringsItBack()
    {
        const auto home = [this] {
            const auto* center = m_lab->state().dataCenters.of(NodeId("S1"));
            return center != nullptr ? center->name.toString() : "";
        };
        const QPoint to = m_view->shownPicture().frames[2].room.center().toPoint();
        QTest::mousePress(m_view, Qt::LeftButton, {}, m_view->shownPicture().nodes[0].center.toPoint());
        QMouseEvent move(QEvent::MouseMove, to, m_view->mapToGlobal(to), Qt::NoButton, Qt::LeftButton, {});
        QCoreApplication::sendEvent(m_view, &move);
        QTest::mouseRelease(m_view, Qt::LeftButton, {}, to);
        settle();
        QCOMPARE(home(), "north");
        m_lab->window.actions().trigger("edit.undo");
        QVERIFY(LabWindow::eventually([&] { return home() == "east"; }));
    }

    void thePartitionDialogBeginsWithThePresentSides()
    {
        const std::vector<std::vector<NodeId>> sides{{NodeId("S1"), NodeId("S5")},
                                                     {NodeId("S2"), NodeId("S3"), NodeId("S4")}};
        for (const char* query : {"partition s1 s5", "cut s1 s5 | s2 s3 s4"}) {
            enter(query);
            const ui::PartitionDialog dialog(m_lab->state(), m_lab->environment.themes);
            QVERIFY2(std::ranges::is_permutation(dialog.partition().groups, sides), query);
            for (const QButtonGroup* choice : dialog.findChildren<QButtonGroup*>())
                choice->button(0)->click();
            m_lab->window.session().submitAll(dialog.commandsFor(m_lab->state()));
            settle();
            QVERIFY2(m_lab->state().faults.empty(), query);
        }
    }

    void aMenuThatThePaletteNamesHoldsTheAction()
    {
        ui::PaletteModel& model = *m_lab->window.findChild<ui::CommandPalette*>()->model();
        model.setQuery({});
        const ui::ActionRegistry& actions = m_lab->window.actions();
        int named = 0;
        for (const QString& category : actions.categories()) {
            const QString title = actions.categoryTitle(category);
            for (int i = 0; i < model.rowCount(); ++i) {
                const ui::PaletteRow row = model.row(i);
                const auto* menu = m_lab->window.findChild<QMenu*>(category);
                if (row.category != title || menu == nullptr)
                    continue;
                const QString id = row.id == "run.play" || row.id == "run.pause" ? "run.togglePlay" : row.id;
                QVERIFY2(menu->actions().contains(actions.action(id)), qPrintable(title + " lacks " + id));
                ++named;
            }
        }
        QVERIFY(named > 80);
    }

    void theGroupsOfAnEarlierReleaseBecomeDataCenters()
    {
        m_lab.reset();
        LabWindow::Environment environment;
        QSettings().setValue("picture/arrangement", 2);
        QSettings().setValue(
            "picture/places",
            QByteArray(
                R"([{"datacentres":[{"name":"Oslo","nodes":["S1","S4"]},{"name":"北京","nodes":["S2"]},)"
                R"({"name":"","nodes":["S3","S5"]}],"moved":{},"nodes":["S1","S2","S3","S4","S5"]}])"));
        for (int start = 0; start < 2; ++start) {
            app::MainWindow window(environment.themes, environment.languages);
            window.restoreLayout();
            window.show();
            window.start(*app::parseStartOptions({"raftarium", "--lab", "--paused"}));
            QVERIFY(LabWindow::eventually([&] { return window.session().isOpen(); }));
            const raft::trace::DataCenters centers = window.session().header().dataCenters;
            QCOMPARE(QString(ui::scene::wordsOf(centers)), "Oslo (S1, S4), dc1 (S2), dc2 (S3, S5)");
            QCOMPARE(centers.all[1].label, "北京");
            window.close();
        }
    }
};

RAFTARIUM_TEST(PointingTest, QApplication)

} // namespace tst_pointing

#include "tst_pointing.moc"
