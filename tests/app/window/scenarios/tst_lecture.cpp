// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/layout/ink.h"
#include "app/window/layout/presenter.h"
#include "app/window/mainwindow.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/storyteller.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/library.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/waiting.h"
#include "tests/app/window/wholewindow.h"
#include "tests/support/testclass.h"
#include "ui/actions/commandpalette.h"
#include "ui/actions/palettemodel.h"

#include <QDialogButtonBox>
#include <QDockWidget>
#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QPushButton>

namespace tst_lecture {

using raft::NodeId;
using Place = ui::scenarios::StoryPanel::Place;

namespace {

struct Hall {
    Hall()
    {
        themes.setMotion(ui::MotionPreference::Reduced);
        window.resize(1280, 720);
        window.show();
        (void)QTest::qWaitForWindowActive(&window);
    }

    // The screen of the tests has another size than a projector.
    bool present(const char* lesson, int caption)
    {
        window.openScenario(lesson, {});
        if (!QTest::qWaitFor([this] { return teller.isOn(); }, 60'000))
            return false;
        window.actions().trigger("view.presenter");
        window.setWindowState(Qt::WindowNoState);
        window.resize(1280, 720);
        teller.skipTo(caption);
        return QTest::qWaitFor([&] { return teller.position().caption == caption && !session.isRunning(); },
                               60'000);
    }
    void press(Qt::Key key) { QTest::keyClick(window.windowHandle(), key); }
    bool leaveScriptWith(Qt::Key key)
    {
        press(key);
        return QTest::qWaitFor([this] { return teller.position().place != Place::Story; }, 60'000);
    }
    void drawLine(QPoint from, QPoint to)
    {
        QTest::mousePress(window.windowHandle(), Qt::LeftButton, {}, from);
        QTest::mouseMove(window.windowHandle(), to);
        QTest::mouseRelease(window.windowHandle(), Qt::LeftButton, {}, to);
    }
    [[nodiscard]] QLabel& label(const char* name) const { return *window.findChild<QLabel*>(name); }
    [[nodiscard]] const raft::trace::NodeState& node(const char* id) const
    {
        return *session.state().node(NodeId(id));
    }
    [[nodiscard]] QStringList nodesAsked() const
    {
        QStringList nodes;
        for (const raft::cluster::Planned& planned : window.keeper().lab()->schedule()) {
            if (const auto* append = std::get_if<raft::cluster::command::AppendCommand>(&planned.command))
                nodes << ui::text::id(append->node);
        }
        return nodes;
    }
    bool name(const QMap<QString, QString>& names)
    {
        const Answers answers({[&names](QWidget& dialog) {
            for (const auto& [id, name] : names.asKeyValueRange())
                dialog.findChild<QLineEdit*>(id)->setText(name);
            dialog.findChild<QDialogButtonBox*>()->button(QDialogButtonBox::Ok)->click();
        }});
        const bool isNamed = window.actions().trigger("cluster.names") && answers.areGiven();
        window.activateWindow();
        return isNamed && QTest::qWaitForWindowActive(&window);
    }
    // All that the window writes, painted or not.
    QStringList texts()
    {
        QStringList all;
        for (QWidget* widget : window.findChildren<QWidget*>()) {
            for (const legibility::Written& written :
                 widget->isVisible() ? wholewindow::textsOf(*widget) : std::vector<legibility::Written>())
                all << written.text;
        }
        legibility::Recorder recorder(picture.size());
        QPainter painter(&recorder);
        picture.drawOn(painter, picture.size(), themes.theme());
        painter.end();
        for (const legibility::Written& written : recorder.written())
            all << written.text;
        return all;
    }

    ui::ThemeManager themes;
    app::Languages languages;
    mutable app::MainWindow window{themes, languages};
    ui::Session& session = window.session();
    app::Presenter& presenter = window.lessons().presenter();
    ui::ClusterView& picture = wholewindow::pictureOf(window);
    app::StoryTeller& teller = *window.findChild<app::StoryTeller*>();
};

const QMap<QString, QString> cities{
    {"S1", "Frankfurt"}, {"S2", "São Paulo"}, {"S3", "Oslo"}, {"S4", "Lagos"}, {"S5", "Perth"}};

} // namespace

class LectureTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

private Q_SLOTS:
    void init()
    {
        QCoreApplication::setOrganizationName("lecture");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QSettings().clear();
    }

    void theWindowReturnsToItsSizeAndType()
    {
        Hall hall;
        hall.themes.setFontScale(1.1);
        hall.press(Qt::Key_F5);
        QVERIFY(hall.window.isFullScreen());
        QVERIFY(hall.themes.fontScale() >= 1.1 * 1.35);
        hall.press(Qt::Key_Escape);
        QVERIFY(!hall.presenter.isOn() && !hall.window.isFullScreen());
        PATIENTLY(hall.window.size() == QSize(1280, 720));
        QCOMPARE(hall.themes.fontScale(), 1.1);
    }

    void aBlankScreenTakesTheNextKeyAndAFieldKeepsItsOwn()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 0));
        for (const Qt::Key key : {Qt::Key_PageDown, Qt::Key_Period, Qt::Key_Escape}) {
            hall.press(Qt::Key_B);
            QVERIFY(hall.presenter.isBlack());
            hall.press(key);
            QVERIFY(!hall.presenter.isBlack() && hall.presenter.isOn());
        }
        QCOMPARE(hall.teller.position().caption, 0);
        QVERIFY(hall.session.bookmarks().list().empty()); // B adds one in the window.
        hall.window.actions().trigger("view.palette");
        hall.press(Qt::Key_B);
        hall.press(Qt::Key_Escape);
        QVERIFY(!hall.presenter.isBlack() && hall.presenter.isOn());
    }

    void theClickerGoesOnInAnExperimentUntilTheLecturerReturns()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 0));
        const std::uint64_t left = hall.session.state().n;
        for (const auto& [next, back] :
             {std::pair(Qt::Key_PageDown, Qt::Key_PageUp), {Qt::Key_Down, Qt::Key_Up}}) {
            QVERIFY(!hall.label("offScript").isVisible());
            hall.session.select(ui::NodeRef{NodeId("S3")});
            QVERIFY(hall.leaveScriptWith(Qt::Key_T));
            QVERIFY(hall.label("offScript").isVisible());
            for (int steps = 0; hall.node("S3").role != raft::Role::Leader; ++steps) {
                QVERIFY(steps < 40);
                const std::uint64_t before = hall.session.state().n;
                hall.press(next);
                PATIENTLY(hall.session.state().n > before && !hall.session.isRunning());
            }
            QCOMPARE(hall.label("runState").text(), "Paused");
            hall.press(back);
            QVERIFY(hall.node("S3").role == raft::Role::Candidate);
            QVERIFY(hall.teller.position().place != Place::Story);
            hall.window.actions().trigger("view.stage.messages");

            hall.press(Qt::Key_F4);
            PATIENTLY(hall.teller.position().place == Place::Story && hall.session.state().n == left);
            QCOMPARE(hall.teller.position().caption, 0);
            QVERIFY(hall.picture.isVisible() && !hall.session.selectedNode());
        }
        hall.press(Qt::Key_PageDown);
        PATIENTLY(hall.teller.position().caption == 1);
    }

    void aRunFromLogsLeadsBackToTheLessonAndItsNames()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 1));
        QVERIFY(hall.name(cities));
        const QString title = hall.teller.story().title;
        const Answers answers({[](QWidget& dialog) {
            const bool takesText = dialog.focusWidget()->inherits("QPlainTextEdit");
            for (QPushButton* button : dialog.findChildren<QPushButton*>()) {
                if (button->text() == "Play the run"
                    && QTest::qWaitFor([button] { return button->isEnabled(); }))
                    button->click();
            }
            QVERIFY(takesText); // A typed space must not press a button.
        }});
        hall.window.actions().trigger("cluster.fromLogs");
        PATIENTLY(hall.teller.isOn() && hall.teller.story().title != title);
        QVERIFY(hall.label("offScript").isVisible());
        hall.window.actions().trigger("scenario.return");
        PATIENTLY(hall.teller.story().title == title && hall.teller.position().caption == 1);
        QVERIFY(hall.window.lessons().bar().caption().startsWith("Frankfurt has crashed"));
        QVERIFY(!hall.label("offScript").isVisible());
    }

    void theLineSaysWhetherTheRunIsPaused()
    {
        Hall hall;
        QVERIFY(hall.present("stale-leader", 0));
        QVERIFY(hall.leaveScriptWith(Qt::Key_L));
        for (int i = 0; i < 3; ++i) {
            const bool runs = hall.session.isRunning();
            hall.press(Qt::Key_Space);
            PATIENTLY(hall.session.isRunning() != runs);
            PATIENTLY(hall.label("runState").text().startsWith(runs ? "Paused" : "Playing"));
        }
        QVERIFY(hall.label("runState").isVisible());
    }

    void anAppendGoesToTheSelectedNodeOrElseToTheLeader()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 0));
        hall.session.select(ui::NodeRef{NodeId("S4")});
        QVERIFY(hall.leaveScriptWith(Qt::Key_A));
        PATIENTLY(hall.nodesAsked().size() == 2); // The first is the lesson's own.
        for (const int count : {3, 4, 5}) {
            if (count == 4)
                hall.session.select({});
            hall.press(Qt::Key_A);
            PATIENTLY(hall.nodesAsked().size() == count);
        }
        QCOMPARE(hall.nodesAsked().join(u' '), "S1 S4 S4 S1 S1");
    }

    void escapeEndsTheInnermostThingFirst()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 0));
        QVERIFY(hall.leaveScriptWith(Qt::Key_L));
        hall.session.select(ui::NodeRef{NodeId("S2")});
        for (const Qt::Key key : {Qt::Key_W, Qt::Key_F2, Qt::Key_F8})
            hall.press(key);
        const auto open = [&hall] {
            return QList<bool>{hall.presenter.ink().tool() != app::Ink::Tool::None,
                               hall.window.findChild<QDockWidget*>("why")->isVisible(),
                               hall.session.hasChosenViewpoint(), hall.session.selectedNode().has_value(),
                               hall.presenter.isOn()};
        };
        QList<bool> wanted(5, true);
        for (qsizetype i = 0; i < wanted.size(); ++i) {
            QCOMPARE(open(), wanted);
            hall.press(Qt::Key_Escape);
            wanted[i] = false;
        }
        QCOMPARE(open(), wanted);
        QVERIFY(hall.teller.position().place != Place::Story);
    }

    void aNodesMenuIsShortAndHidesNoNode()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 2));
        PATIENTLY(hall.picture.width() < 900); // The logs have got their room.
        hall.picture.grab();
        const std::vector<ui::picture::NodeShape> nodes = hall.picture.shownPicture().nodes;
        for (const ui::picture::NodeShape& clicked : nodes) {
            const QPoint at = clicked.center.toPoint();
            QContextMenuEvent click(QContextMenuEvent::Mouse, at, hall.picture.mapToGlobal(at));
            QCoreApplication::sendEvent(&hall.picture, &click);
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            QVERIFY(menu != nullptr && menu->actions().size() <= 6);
            const QRectF covered(hall.picture.mapFromGlobal(menu->pos()), menu->size());
            QVERIFY(covered.right() <= hall.picture.width()); // The logs are beside it.
            for (const ui::picture::NodeShape& each : nodes) {
                const QPointF corner = QPointF(1, 1) * (each.radius - 1);
                QVERIFY(!covered.intersects({each.center - corner, each.center + corner}));
            }
            menu->close();
        }
    }

    void thePenDrawsOverAnyViewUntilThePictureMovesOn()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 0));
        hall.press(Qt::Key_F7);
        const QPoint from(300, 200);
        const QPoint to(400, 200);
        const auto hasInk = [&] {
            return hall.window.grab().toImage().pixelColor((from + to) / 2)
                == hall.themes.theme().color(ui::ColorRole::Fault);
        };
        for (const char* view : {"logs", "votes", "messages", "cluster"}) {
            hall.window.actions().trigger(QString("view.stage.") + view);
            QVERIFY(!hasInk());
            hall.drawLine(from, to);
            QVERIFY(hasInk());
        }
        // A line through the picture would otherwise select or partition.
        QVERIFY(hall.session.selected() == ui::Subject() && hall.teller.position().place == Place::Story);
        auto* next = hall.window.lessons().bar().findChild<QPushButton*>("next");
        QTest::mouseClick(hall.window.windowHandle(), Qt::LeftButton, {},
                          next->mapTo(&hall.window, next->rect().center()));
        PATIENTLY(hall.teller.position().caption == 1);
        QVERIFY(!hall.presenter.ink().hasStrokes());
    }

    void theSpotlightFollowsThePointer()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 0));
        hall.window.actions().trigger("view.stage.logs");
        const std::array places{QPoint(900, 300), QPoint(1200, 450)};
        const QImage plain = hall.window.grab().toImage();
        hall.press(Qt::Key_F8);
        for (const QPoint pointer : places) {
            QTest::mouseMove(hall.window.windowHandle(), pointer);
            const QImage lit = hall.window.grab().toImage();
            for (const QPoint place : places)
                QCOMPARE(lit.pixelColor(place).lightness() < plain.pixelColor(place).lightness() * 2 / 3,
                         place != pointer);
        }
    }

    void namesReplaceIdsInEveryView()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 2));
        QVERIFY(hall.name(cities));
        PATIENTLY(
            hall.window.lessons().bar().caption().startsWith("(b) Perth has won with the votes of Oslo"));
        const QRegularExpression id("\\bS[1-5]\\b");
        for (const char* view : {"logs", "votes", "messages", "cluster"}) {
            hall.window.actions().trigger(QString("view.stage.") + view);
            QCOMPARE(hall.texts().filter(id).join(u'|'), "");
            QVERIFY(hall.texts().contains("Lagos"));
        }
        hall.press(Qt::Key_Escape);
        hall.session.select(ui::NodeRef{NodeId("S3")});
        for (const char* panel : {"events", "why", "inspector", "state", "clients", "members", "packets"}) {
            QDockWidget* dock = hall.window.findChild<QDockWidget*>(panel);
            dock->show();
            dock->raise();
            PATIENTLY(!dock->widget()->visibleRegion().isEmpty());
            QCOMPARE(hall.texts().filter(id).join(u'|'), "");
        }
        QVERIFY(hall.window.actions().trigger("edit.undo"));
        PATIENTLY(hall.window.lessons().bar().caption().startsWith("(b) S5 has won"));
    }

    void commandsAndFilesKeepTheIds()
    {
        Hall hall;
        QVERIFY(hall.present("figure-8", 0));
        QVERIFY(hall.name(cities));
        hall.session.select(ui::NodeRef{NodeId("S3")});
        QVERIFY(hall.leaveScriptWith(Qt::Key_K));
        PATIENTLY(!hall.node("S3").up);
        ui::PaletteModel& palette = *hall.window.findChild<ui::CommandPalette*>()->model();
        for (const char* query : {"kill s4", "kill lagos"}) {
            palette.setQuery(query);
            QCOMPARE(palette.row(0).title, "Kill Lagos");
        }
        palette.row(0).run();
        PATIENTLY(!hall.node("S4").up);

        const QString path = m_folder.filePath("named.raftrun");
        const Answers answers({[&path](QWidget& dialog) {
            dialog.findChild<QLineEdit*>("fileNameEdit")->setText(path);
            dynamic_cast<QDialog&>(dialog).accept();
        }});
        QVERIFY(hall.window.document().saveRunAs());
        PATIENTLY(!hall.window.document().isSaving());
        hall.window.openScenario("stale-leader", {});
        PATIENTLY(ui::text::names().empty());
        hall.window.open({path});
        PATIENTLY(ui::text::of(NodeId("S2")) == "São Paulo");
        QVERIFY(!hall.node("S4").up);
    }

    void aLessonBringsItsNames()
    {
        raft::scenario::Scenario lesson = *raft::scenario::find("figure-8");
        lesson.names = {{NodeId("S1"), "Alice"}, {NodeId("S2"), "北京"}};
        const QString path = m_folder.filePath("named.json");
        QVERIFY(raft::scenario::save(path.toStdString(), lesson));
        Hall hall;
        QVERIFY(hall.present(qPrintable(path), 0));
        QVERIFY(hall.window.lessons().bar().caption().contains(
            QRegularExpression("Alice is the leader.*only 北京")));
        lesson.names[NodeId("S9")] = "Bob";
        QVERIFY(raft::scenario::fromJson(toJson(lesson))
                    .error()
                    .message.contains("“S9” is not the id of a node"));
    }

    void aNameIsPlainAndMeansOneNode()
    {
        const auto isRefused = [](const std::string& name) {
            return !ui::text::problemWithNames({{NodeId("S1"), name}, {NodeId("n2"), "Bob"}}).isEmpty();
        };
        for (const char* name :
             {"Alice", "St. John's", "us-east-1", "Zürich", "北京", "ירושלים", "123456789012345"})
            QVERIFY2(!isRefused(name), name);
        for (const char* name : {"", "1234567890123456", "bob", "S2", "old s7", "n2", "<b>x</b>", "R&D", "%1",
                                 "=1", "-x", " x", "x ", "a\nb", "a\xE2\x80\xAE", "\xFF"})
            QVERIFY2(isRefused(name), name);
        const ui::text::ScopedNames names({{NodeId("S1"), "Alice"}});
        QCOMPARE(ui::text::withNames("S1's log, S10, xS1, 节点S1是 (S1)"),
                 "Alice's log, S10, xS1, 节点Alice是 (Alice)");
    }
};

RAFTARIUM_TEST(LectureTest, QApplication)

} // namespace tst_lecture

#include "tst_lecture.moc"
