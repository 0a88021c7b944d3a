// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/common/filedialogs.h"
#include "app/window/common/languages.h"
#include "app/window/document/comparison.h"
#include "app/window/layout/docktabs.h"
#include "app/window/layout/stage.h"
#include "app/window/mainwindow.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/storage/clusterdirectory.h"
#include "tests/app/window/answers.h"
#include "tests/app/window/clippedtext.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/cluster/clusterview.h"

#include <QAbstractButton>
#include <QDir>
#include <QDockWidget>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>
#include <QStatusBar>
#include <QTemporaryDir>
#include <QToolBar>
#include <QToolButton>

namespace tst_window {

namespace command = raft::cluster::command;

namespace {

using clippedtext::nameOf;

void collect(const QLayout& layout, std::vector<const QWidget*>& widgets)
{
    for (int i = 0; i < layout.count(); ++i) {
        const QLayoutItem* item = layout.itemAt(i);
        if (const QWidget* widget = const_cast<QLayoutItem*>(item)->widget(); widget && widget->isVisible())
            widgets.push_back(widget);
        else if (const QLayout* inner = const_cast<QLayoutItem*>(item)->layout())
            collect(*inner, widgets);
    }
}

QStringList overlapping(const std::vector<const QWidget*>& widgets)
{
    QStringList found;
    for (std::size_t i = 0; i < widgets.size(); ++i) {
        for (std::size_t k = i + 1; k < widgets.size(); ++k) {
            if (widgets[i]->geometry().intersects(widgets[k]->geometry()))
                found << nameOf(*widgets[i]) + QStringLiteral(" and ") + nameOf(*widgets[k]);
        }
    }
    return found;
}

// Panels, bars and the middle of the window.
std::vector<const QWidget*> partsOf(const QMainWindow& window)
{
    std::vector<const QWidget*> parts{window.centralWidget()};
    for (const QDockWidget* dock : window.findChildren<QDockWidget*>()) {
        if (dock->isVisible() && !dock->isFloating() && !app::DockTabs::isBehind(*dock))
            parts.push_back(dock);
    }
    for (const QToolBar* bar : window.findChildren<QToolBar*>(QString(), Qt::FindDirectChildrenOnly)) {
        if (bar->isVisible())
            parts.push_back(bar);
    }
    return parts;
}

// A window with a Lab that stands still at two seconds.
struct LabWindow {
    LabWindow()
    {
        window.show();
        raft::cluster::LabOptions options;
        options.seed = 7;
        window.startLab(options, {1.0, true, raft::Time(2'000'000)});
    }
    bool does(const char* action) { return window.actions().trigger(QString::fromLatin1(action)); }
    void append(const char* entry) { window.session().submit(command::AppendCommand{{}, "you", {entry}, {}, {}}); }
    int commands()
    {
        const auto schedule = window.keeper().lab()->schedule();
        return static_cast<int>(std::count_if(schedule.begin(), schedule.end(), [](const auto& each) { return each.byHand; }));
    }

    ui::ThemeManager themes;
    app::Languages languages;
    app::MainWindow window{themes, languages};
    const ui::ClusterView* picture = window.findChild<ui::ClusterView*>();
};

bool says(const QWidget& widget, const char* words)
{
    const auto labels = widget.findChildren<QLabel*>();
    return std::any_of(labels.begin(), labels.end(), [words](const QLabel* label) { return label->text().contains(QString::fromUtf8(words)); });
}

const auto press = [](QMessageBox::StandardButton button) {
    return [button](QWidget& dialog) { dynamic_cast<QMessageBox&>(dialog).button(button)->click(); };
};

// QFileDialog::selectFile() leaves a line alone that has the focus.
const auto choose = [](const QString& path) {
    return [path](QWidget& dialog) {
        dialog.findChild<QLineEdit*>()->setText(path);
        QMetaObject::invokeMethod(&dialog, "accept");
    };
};

} // namespace

class WindowTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName(QStringLiteral("Raftarium tests"));
        QCoreApplication::setApplicationName(QStringLiteral("window"));
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        QGuiApplication::setQuitOnLastWindowClosed(false);
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, settings.path());
    }
    void init() { QSettings().clear(); }

    void everythingHasItsPlace_data()
    {
        QTest::addColumn<ui::ThemePreference>("theme");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("workspace");
        for (const auto& [theme, name] : {std::pair(ui::ThemePreference::Light, "light"), {ui::ThemePreference::Dark, "dark"}}) {
            for (const QSize size : {QSize(1024, 700), QSize(1440, 900), QSize(1920, 1080)}) {
                if (testclass::triesFewSeeds() && size.width() > 1024)
                    continue;
                for (const char* workspace : {"learn", "faults", "analyze"})
                    QTest::addRow("%s-%s-%dx%d", workspace, name, size.width(), size.height()) << theme << size << QString::fromLatin1(workspace);
            }
        }
    }
    void everythingHasItsPlace()
    {
        QFETCH(ui::ThemePreference, theme);
        QFETCH(QSize, size);
        ui::ThemeManager themes;
        themes.setPreference(theme);
        themes.applyTo(*qApp);
        app::Languages languages;
        app::MainWindow window(themes, languages);
        window.resize(size);
        window.restoreLayout();
        window.resize(size);
        window.show();
        raft::cluster::LabOptions options;
        options.seed = 7;
        window.startLab(options, {1.0, true, raft::Time(2'000'000)});
        QTRY_VERIFY(window.session().state().leader() != nullptr);
        QFETCH(QString, workspace);
        QVERIFY(window.actions().trigger(QStringLiteral("view.workspace.") + workspace));
        QTest::qWait(300); // panels say what is new ten times a second, and may want another height then
        for (int round = 0; round < 10; ++round) // A new size passes one layout per round, however long that takes.
            QCoreApplication::processEvents();
        QCOMPARE(window.size(), size);

        const QImage picture = window.grab().toImage();
        const QString folder = testclass::buildPath("pictures/"); // to be looked at
        QVERIFY(QDir().mkpath(folder) && picture.save(folder + QStringLiteral("window-%1.png").arg(QString::fromLatin1(QTest::currentDataTag()))));

        const QStringList cut = clippedtext::findIn(window);
        QStringList upon = overlapping(partsOf(window));
        for (const QWidget* widget : window.findChildren<QWidget*>()) {
            if (!widget->isVisible())
                continue;
            if (widget->layout()) {
                std::vector<const QWidget*> inside;
                collect(*widget->layout(), inside);
                upon << overlapping(inside);
            }
        }
        QVERIFY2(cut.isEmpty(), qPrintable(cut.join(QLatin1Char('\n'))));
        QVERIFY2(upon.isEmpty(), qPrintable(upon.join(QLatin1Char('\n'))));
        const QSize seen = window.findChild<app::Stage*>()->middle().size();
        const double share = 0.35;
        QVERIFY2(seen.width() >= size.width() * share && seen.height() >= size.height() * share,
                 qPrintable(QStringLiteral("%1×%2").arg(seen.width()).arg(seen.height())));
    }

    void everyPanelFitsWithTypeOfTwiceTheSize()
    {
        const QSize size(1440, 860); // what a screen of 1440×900 leaves
        ui::ThemeManager themes;
        themes.setFontScale(2);
        themes.applyTo(*qApp);
        app::Languages languages;
        app::MainWindow window(themes, languages);
        window.resize(size);
        window.restoreLayout();
        window.resize(size);
        window.show();
        raft::cluster::LabOptions options;
        options.seed = 7;
        window.startLab(options, {1.0, true, raft::Time(2'000'000)});
        QTRY_VERIFY(window.session().state().leader() != nullptr);
        for (const QDockWidget* dock : window.findChildren<QDockWidget*>()) {
            const QString action = dock->objectName() == u"task" ? QStringLiteral("view.askMe") : QStringLiteral("view.dock.") + dock->objectName();
            if (dock->isHidden() || app::DockTabs::isBehind(*dock))
                QVERIFY2(window.actions().trigger(action), qPrintable(action));
            QVERIFY(!dock->isHidden());
            QTest::qWait(50);
            QVERIFY2(window.size() == size, qPrintable(QStringLiteral("%1: %2×%3").arg(dock->objectName()).arg(window.width()).arg(window.height())));
        }
        themes.setFontScale(1);
        themes.applyTo(*qApp);
    }

    void returnPressesTheButtonThatHasTheFocus()
    {
        ui::ThemeManager themes;
        app::Languages languages;
        app::MainWindow window(themes, languages);
        window.show();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        QVERIFY(window.actions().trigger(QStringLiteral("view.dock.state")));
        QToolButton* chip = nullptr;
        for (QToolButton* button : window.findChild<QDockWidget*>(QStringLiteral("state"))->findChildren<QToolButton*>())
            chip = button->isCheckable() && button->isVisible() ? button : chip;
        QVERIFY(chip);
        chip->setFocus();
        QTest::keyClick(chip, Qt::Key_Return);
        QVERIFY(chip->isChecked());

        window.findChild<QDockWidget*>(QStringLiteral("state"))->setFloating(true);
        chip->setFocus();
        QSignalSpy clicked(chip, &QToolButton::clicked);
        QTest::keyClick(chip, Qt::Key_Return);
        QCOMPARE(clicked.size(), 1);
        QTest::keyClick(chip, Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(clicked.size(), 1);
        QTest::keyClick(chip, Qt::Key_Space); // and does not stop the cluster's time
        QCOMPARE(clicked.size(), 2);
    }

    void escapeLeavesTheLineForThePicture()
    {
        ui::ThemeManager themes;
        app::Languages languages;
        app::MainWindow window(themes, languages);
        window.show();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        auto* line = window.findChild<QWidget*>(QStringLiteral("topBar"))->findChild<QLineEdit*>();
        line->setFocus();
        QTest::keyClick(line, Qt::Key_Escape);
        QVERIFY(qobject_cast<ui::ClusterView*>(window.focusWidget()));
    }

    // Sentences, lists and Qt's own buttons speak one language: that of the sentences.
    void whoSpeaksAnotherLanguageGetsEnglishThroughout()
    {
        app::Languages languages;
        languages.use(QStringLiteral("fr_FR"));
        QCOMPARE(QLocale().language(), QLocale::English);
        QVERIFY(QLocale().createSeparatedList({QStringLiteral("S1"), QStringLiteral("S2")}).contains(QStringLiteral("and")));
        QCOMPARE(QCoreApplication::translate("QPlatformTheme", "Cancel"), QStringLiteral("Cancel"));
        languages.use(QStringLiteral("de"));
        QCOMPARE(QLocale().language(), QLocale::German);
        languages.use(QStringLiteral("en"));
    }

    void aSavedClusterOpensAgainWithItsEntries()
    {
        const QTemporaryDir place;
        const QString path = place.filePath(QStringLiteral("kept"));
        ui::ThemeManager themes;
        app::Languages languages;
        app::MainWindow window(themes, languages);
        window.show();
        raft::cluster::LiveOptions options;
        options.nodes = 3;
        options.rate = 1;
        window.startLive(options);
        window.session().submit(command::AppendCommand{{}, "client1", {"set important 42"}, {}, {}});
        QTRY_VERIFY_WITH_TIMEOUT(window.document().hasUnsavedWork(), 20'000);

        {
            const Answers answers({press(QMessageBox::Cancel)});
            window.close();
            QVERIFY(answers.areGiven());
            QVERIFY(window.isVisible());
        }
        {
            QTRY_VERIFY_WITH_TIMEOUT(window.session().state().nodes.front().keyValues->contains("important"), 20'000);
            const Answers answers({choose(path), press(QMessageBox::Discard)});
            QVERIFY(window.actions().trigger(QStringLiteral("cluster.save")));
            QTRY_VERIFY_WITH_TIMEOUT(says(window, "Saved the cluster"), 60'000);
            window.close();
            QTRY_VERIFY_WITH_TIMEOUT(!window.isVisible(), 60'000);
            QVERIFY(answers.areGiven());
        }
        QVERIFY(raft::storage::ClusterDirectory::holdsCluster(path));

        // It is opened again in the background, with what it held.
        app::MainWindow another(themes, languages);
        options.directory = path;
        QVERIFY(another.startLive(options));
        QVERIFY(!another.keeper().isLive());
        QTRY_VERIFY_WITH_TIMEOUT(another.keeper().isLive(), 20'000);
        QTRY_VERIFY_WITH_TIMEOUT(!another.session().state().nodes.empty() && another.session().state().nodes.front().keyValues->contains("important"), 20'000);
        another.document().close();

        // Where that fails, who asked for it is told and asked again.
        QFile manifest(path + QStringLiteral("/cluster.json"));
        QVERIFY(manifest.open(QIODevice::WriteOnly | QIODevice::Truncate) && manifest.write("{") == 1);
        manifest.close();
        const Answers told({press(QMessageBox::Ok)});
        bool isAskedAgain = false;
        QVERIFY(another.startLive(options, app::RunController::Chosen::All, [&isAskedAgain] { isAskedAgain = true; }));
        QTRY_VERIFY_WITH_TIMEOUT(isAskedAgain, 20'000);
        QVERIFY(told.areGiven());
        QVERIFY(!another.keeper().isLive());
    }

    void whileAClusterIsSavedNoOtherSaveBegins()
    {
        const QTemporaryDir place;
        const QString path = place.filePath(QStringLiteral("kept"));
        ui::ThemeManager themes;
        app::Languages languages;
        app::MainWindow window(themes, languages);
        raft::cluster::LiveOptions options;
        options.nodes = 3;
        QVERIFY(window.startLive(options));
        const Answers answers({choose(path)}); // once
        QVERIFY(window.actions().trigger(QStringLiteral("cluster.save")));
        window.actions().trigger(QStringLiteral("cluster.save"));
        QVERIFY(says(window, "already being saved"));
        QTRY_VERIFY_WITH_TIMEOUT(raft::storage::ClusterDirectory::holdsCluster(path), 20'000);
        QVERIFY(answers.areGiven());
    }

    void whatIsAppendedWhileARecordingIsReadIsNotLostUnasked()
    {
        const QTemporaryDir place;
        const std::string path = place.filePath(QStringLiteral("run.raftlog")).toStdString();
        raft::cluster::Lab recorded(raft::cluster::LabOptions{});
        recorded.runUntil(raft::Time(500'000));
        QVERIFY((*app::Recorder::start(recorded.trace(), path))->finish());
        ui::ThemeManager themes;
        app::Languages languages;
        app::MainWindow window(themes, languages);
        raft::cluster::LiveOptions options;
        options.nodes = 3;
        options.rate = 1;
        QVERIFY(window.startLive(options));
        QTRY_VERIFY_WITH_TIMEOUT(window.session().state().leader(), 20'000);
        const Answers answers({press(QMessageBox::Cancel)});
        window.open({QString::fromStdString(path)});
        window.session().submit(command::AppendCommand{{}, "you", {"set x 1"}, {}, {}});
        QTRY_VERIFY_WITH_TIMEOUT(answers.areGiven(), 20'000);
        QVERIFY(window.keeper().isLive());
    }

    void aKeyThatWasChangedIsKept()
    {
        const QString append = QStringLiteral("cluster.append");
        const QKeySequence key(Qt::CTRL | Qt::ALT | Qt::Key_A);
        ui::ThemeManager themes;
        app::Languages languages;
        for (const bool isFirst : {true, false, false}) {
            app::MainWindow window(themes, languages);
            window.restoreLayout();
            window.show();
            if (isFirst)
                QVERIFY(!window.actions().setShortcuts(append, {key}));
            QCOMPARE(window.actions().shortcuts(append), QList{key});
            window.close();
        }
    }

    void aFileGetsItsEndingWhateverDotsItsNameHas()
    {
        const QTemporaryDir place;
        for (const auto& [typed, written] : {std::pair("figure 1.2", "figure 1.2.svg"), {"figure.png", "figure.png.svg"}, {"figure.SVG", "figure.SVG"}}) {
            const Answers answers({choose(place.filePath(QString::fromLatin1(typed)))});
            const QString path = app::askSavePath(nullptr, QStringLiteral("Export"), QStringLiteral("cluster.svg"), QStringLiteral("Pictures (*.svg)"), {QStringLiteral(".svg")});
            QCOMPARE(path, place.filePath(QString::fromLatin1(written)));
        }
    }

    void theNextBookmarkIsAnotherOne()
    {
        LabWindow lab;
        const ui::Session& session = lab.window.session();
        std::vector<std::uint64_t> marked;
        for (const int at : {1'000'321, 1'500'321}) { // between two events
            lab.window.session().seek(raft::Time(at));
            marked.push_back(session.state().n);
            QVERIFY(lab.does("time.bookmark"));
        }
        QVERIFY(lab.does("run.toStart"));
        for (const std::uint64_t n : marked) {
            QVERIFY(lab.does("time.nextBookmark"));
            QCOMPARE(session.state().n, n);
        }
    }

    void whatIsDoneInThePastIsDoneInOneForkAndUndoneInItsOrder()
    {
        LabWindow lab;
        const auto branches = [&lab] { return lab.window.keeper().branches().size(); };
        QVERIFY(lab.does("view.resetPlaces")); // is a move, at the newest instant
        QVERIFY(lab.picture->movedAt() > 0);
        lab.window.session().seek(raft::Time(1'000'000));
        lab.append("set x 1");
        lab.append("set x 2"); // the fork is being made
        QTRY_COMPARE(branches(), std::size_t(2));
        QTRY_COMPARE(lab.commands(), 2);
        for (const int left : {1, 0}) {
            QVERIFY(lab.does("edit.undo"));
            QCOMPARE(branches(), std::size_t(1 + left)); // The fork goes with the command that made it.
            QCOMPARE(lab.commands(), left);
            QVERIFY(lab.picture->movedAt() > 0);
        }
        QVERIFY(lab.does("edit.undo"));
        QCOMPARE(lab.picture->movedAt(), std::uint64_t(0));
        lab.append("set x 3");
        QTRY_COMPARE(lab.commands(), 1);
        QVERIFY(lab.does("edit.undo"));
        QCOMPARE(branches(), std::size_t(1));
        QVERIFY(lab.does("edit.redo")); // what was undone last
        QCOMPARE(lab.commands(), 1);
        QCOMPARE(lab.picture->movedAt(), std::uint64_t(0));
    }

    void theOtherLabComesToTheSameInstant()
    {
        LabWindow lab;
        const ui::Session& session = lab.window.session();
        lab.append("set x 1");
        QTRY_VERIFY(lab.commands() == 1 && session.state().n == session.trace()->size());
        QVERIFY(lab.does("time.fork"));
        QTRY_COMPARE(lab.window.keeper().branches().size(), std::size_t(2));
        lab.window.keeper().lab()->runTo(raft::Time(4'000'000));
        QTRY_COMPARE(session.playhead(), raft::Time(4'000'000));
        QVERIFY(lab.does("time.compare"));
        const auto* comparison = lab.window.findChild<app::Comparison*>();
        QTRY_VERIFY(says(*comparison, "No difference so far."));
        QVERIFY(!says(*comparison, "Different now"));

        // Between two events, both sides draw their packets for the same instant.
        const raft::Time between(3'012'345);
        lab.window.session().seek(between);
        const auto sides = lab.window.findChildren<ui::ClusterView*>();
        QCOMPARE(sides.size(), 2);
        for (const ui::ClusterView* side : sides)
            QTRY_COMPARE(side->lookAt({800, 600}, lab.themes.theme()).playhead, between);
    }

    void whatWasUndoneIsNamedBesideTheRunThatHasIt()
    {
        LabWindow lab;
        QTRY_VERIFY(lab.window.session().state().leader());
        lab.window.session().submit(command::Inflict{raft::trace::fault::Partition{{}, {{raft::NodeId("S1"), raft::NodeId("S2")}, {raft::NodeId("S3"), raft::NodeId("S4"), raft::NodeId("S5")}}}, {}});
        QTRY_COMPARE(lab.commands(), 1);
        QTRY_COMPARE(lab.window.session().state().n, lab.window.session().trace()->size());
        QVERIFY(lab.does("time.fork"));
        QTRY_COMPARE(lab.window.keeper().branches().size(), std::size_t(2));
        QVERIFY(lab.does("edit.undo") && lab.does("time.compare"));
        const auto* comparison = lab.window.findChild<app::Comparison*>();
        QTRY_VERIFY(says(*comparison, "The same so far. Only on the right: you partition the cluster"));
        QVERIFY(lab.does("time.previousBranch"));
        QTRY_VERIFY(says(*comparison, "The same so far. Only on the left: you partition the cluster"));
    }

    void healingAllReleasesWhatAHandHolds()
    {
        LabWindow lab;
        const ui::Session& session = lab.window.session();
        const auto whyNot = [&lab] { return lab.window.actions().reason(QStringLiteral("faults.healAll")).value_or(QString()); };
        QTRY_VERIFY(session.state().leader() && session.state().n == session.trace()->size());
        while (session.state().inFlight.empty() || !session.state().inFlight.begin()->second.due) { // it has left
            const std::uint64_t before = session.state().n;
            lab.window.session().stepForward();
            QTRY_VERIFY(session.state().n > before && session.state().n == session.trace()->size());
        }
        QCOMPARE(whyNot(), QStringLiteral("There are no active faults."));
        const raft::PacketId packet = session.state().inFlight.begin()->first;
        lab.window.session().submit(command::HandlePacket{packet.number, packet.copies, command::HandlePacket::What::Hold});
        lab.window.keeper().lab()->runTo(session.playhead() + raft::Duration(50'000));
        QTRY_COMPARE(whyNot(), QString());
        QVERIFY(lab.does("faults.healAll"));
        QTRY_COMPARE(whyNot(), QStringLiteral("There are no active faults."));
    }

    void whoReachesIntoAScenarioBeginsABranch()
    {
        LabWindow lab;
        const ui::Session& session = lab.window.session();
        lab.window.openScenario(QStringLiteral("9"), {});
        QTRY_VERIFY(lab.window.keeper().lab()->options().name.starts_with("Figure 8") && session.state().n > 0);
        const auto story = lab.window.keeper().lab();
        lab.window.session().submit(command::KillNode{raft::NodeId("S3")});
        QTRY_COMPARE(lab.window.keeper().branches().size(), std::size_t(2));
        QTRY_COMPARE(lab.commands(), 1);
        const auto schedule = story->schedule();
        QVERIFY(std::none_of(schedule.begin(), schedule.end(), [](const auto& each) { return each.byHand; }));
        lab.append("set x 1"); // which is one's own by now
        QTRY_COMPARE(lab.commands(), 2);
        QCOMPARE(lab.window.keeper().branches().size(), std::size_t(2));
    }

    void whileMembersChangeANodesMenuOffersNoOtherChange()
    {
        LabWindow lab;
        const ui::Session& session = lab.window.session();
        const auto whyNot = [&lab] { return lab.window.actions().reason(QStringLiteral("node.remove"), QStringLiteral("S2")).value_or(QString()); };
        QTRY_VERIFY(session.state().leader());
        QCOMPARE(whyNot(), QString());
        const std::size_t before = session.state().nodes.size();
        QVERIFY(lab.does("members.addNode"));
        QTRY_COMPARE(session.state().nodes.size(), before + 1);
        QVERIFY(lab.window.actions().trigger(QStringLiteral("node.makeVoter"), QString(ui::text::of(session.state().nodes.back().id))));
        QTRY_VERIFY2(whyNot().startsWith(QStringLiteral("Another change is in progress")), qPrintable(whyNot()));
    }

    void aStepThatIsGivenUpSaysWhy()
    {
        LabWindow lab;
        const char* const words = "No property will be violated, because";
        QTRY_VERIFY(lab.window.session().state().leader());
        QVERIFY(lab.does("run.stepViolation"));
        QTRY_VERIFY(says(*lab.window.statusBar(), words));
        QVERIFY(lab.does("cluster.append") && !says(*lab.window.statusBar(), words));
        lab.window.document().close();
        lab.window.actions().refresh();
        QVERIFY(lab.window.actions().reason(QStringLiteral("cluster.record"))); // there is nothing
    }

private:
    QTemporaryDir settings;
};

RAFTARIUM_TEST(WindowTest, QApplication)

} // namespace tst_window

#include "tst_window.moc"
