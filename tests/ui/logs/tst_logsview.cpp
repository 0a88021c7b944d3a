// SPDX-License-Identifier: MIT
#include <QtTest> // first: what moc of Qt 6.4 needs to read the standard headers behind it

#include "tests/support/testclass.h"
#include "tests/support/tracebuilder.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/logs/logspainter.h"
#include "ui/logs/logsview.h"
#include "ui/logs/minimapview.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QLineEdit>
#include <QScrollBar>
#include <QSettings>
#include <QTemporaryDir>

namespace tst_logsview {

using namespace raft;
using namespace ui;

namespace {

std::shared_ptr<trace::TraceStore> runWith(int entries)
{
    raft::test::TraceBuilder run({"S1", "S2", "S3"});
    run.startAll();
    run.elect("S1", {"S2", "S3"});
    for (int i = 0; i < entries; ++i)
        run.append("S1", "set x 3");
    auto store = std::make_shared<trace::TraceStore>(run.header);
    for (const trace::Event& event : run.events)
        store->append(event.t, event.node, event.body);
    return store;
}

struct World {
    explicit World(int entries) : store(runWith(entries)), cluster(std::make_shared<ui::test::FakeCluster>(store))
    {
        cluster->reading = {store->lastTime(), 1.0, true, false};
        session.open(cluster, store);
        view.resize(440, 275);
        view.show();
        view.grab();
    }
    double first() const { return 1 + view.horizontalScrollBar()->value() / pitch(); } // column at the left edge
    double pitch() const { return logs::measuresOf(themes.theme(), view.zoom()).pitch(); }

    std::shared_ptr<trace::TraceStore> store;
    std::shared_ptr<ui::test::FakeCluster> cluster;
    ThemeManager themes;
    Session session;
    LogsView view{session, themes};
};

} // namespace

class LogsViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theMinimapComesWhenThereIsSomethingToScroll()
    {
        World few(3);
        QVERIFY(few.view.minimap().isHidden());
        World many(500);
        QVERIFY(!many.view.minimap().isHidden());
        QVERIFY(!many.view.horizontalScrollBar()->isVisible()); // it stands in its place
        QCOMPARE(many.view.minimap().map().lanes().size(), std::size_t{3});
        many.view.resize(440, 60); // too low for both
        many.view.grab();
        QVERIFY(many.view.minimap().isHidden());
    }

    // A lower panel never makes them larger: five nodes stay in sight down to a third of their height.
    void rowsShrinkSteadilyWithTheRoom()
    {
        const logs::Measures usual = logs::measuresOf(Theme());
        for (const std::size_t nodes : {3U, 5U, 9U, 30U}) {
            double before = usual.rowHeight;
            for (double height = 600; height > 40; height -= 5) {
                const logs::Measures now = logs::fitted(usual, nodes, height);
                QVERIFY(now.rowHeight <= before);
                before = now.rowHeight;
            }
        }
        const logs::Measures low = logs::fitted(usual, 5, 110);
        QVERIFY(low.headerHeight + 5 * low.rowHeight <= 110);
        QVERIFY(!low.hasTerms());
        QVERIFY(logs::fitted(usual, 30, 110).hasTerms()); // they are scrolled anyway
    }

    void aClickInTheMinimapScrollsThere()
    {
        World world(500);
        auto* map = world.view.findChild<MinimapView*>();
        const double x = map->map().xOf(Index(250));
        QTest::mouseClick(map, Qt::LeftButton, {}, QPoint(static_cast<int>(x), map->height() / 2));
        QVERIFY2(world.first() < 250 && world.first() > 235, qPrintable(QString::number(world.first())));
        map->setFocus();
        const double before = world.first();
        QTest::keyClick(map, Qt::Key_Right);
        QVERIFY(world.first() > before + 5 && world.first() < before + 15); // about a page
        QTest::keyClick(map, Qt::Key_Home);
        QCOMPARE(world.first(), 1.0);
        QTest::keyClick(map, Qt::Key_End);
        QCOMPARE(world.view.horizontalScrollBar()->value(), world.view.horizontalScrollBar()->maximum());
    }

    void anIndexThatIsAskedForIsShownAndSelected()
    {
        World world(500);
        world.view.askIndex();
        auto* field = world.view.findChild<QLineEdit*>();
        QVERIFY(field->isVisible());
        QTest::keyClicks(field, QStringLiteral("1x23")); // no letters
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(!field->isVisible());
        QCOMPARE(world.session.selected(), Subject(EntryRef{NodeId("S1"), Index(123)}));
        QVERIFY(world.first() < 123 && world.first() > 110);
        world.view.askIndex();
        QTest::keyClicks(field, QStringLiteral("99999"));
        QTest::keyClick(field, Qt::Key_Escape);
        QVERIFY(!field->isVisible());
        QCOMPARE(world.session.selected(), Subject(EntryRef{NodeId("S1"), Index(123)}));
    }

    void theZoomKeepsWhatIsUnderThePointerAndIsRemembered()
    {
        World world(500);
        world.view.goTo(Index(200));
        const double label = logs::measuresOf(world.themes.theme()).labelWidth;
        const auto under = [&] { return world.first() + (240 - label) / world.pitch(); };
        const double before = under();
        QWheelEvent turn({240, 100}, world.view.mapToGlobal(QPointF(240, 100)), {}, {0, 120}, Qt::NoButton, Qt::ControlModifier, Qt::NoScrollPhase, false);
        QApplication::sendEvent(world.view.viewport(), &turn);
        QCOMPARE(world.view.zoom(), 1);
        QVERIFY2(std::abs(under() - before) < 0.1, qPrintable(QString::number(under() - before)));
        for (int i = 0; i < 20; ++i)
            QTest::keyClick(&world.view, Qt::Key_Plus, Qt::ControlModifier);
        QCOMPARE(world.view.zoom(), logs::widestZoom);
        QTemporaryDir folder;
        QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
        world.view.save(settings);
        World other(10);
        other.view.load(settings);
        QCOMPARE(other.view.zoom(), logs::widestZoom);
        QTest::keyClick(&other.view, Qt::Key_0, Qt::ControlModifier);
        QCOMPARE(other.view.zoom(), 0);
    }

    void everyZoomAndThemeCanBeDrawn()
    {
        World world(500);
        for (const ThemePreference kind : {ThemePreference::Light, ThemePreference::HighContrast, ThemePreference::Dark}) {
            world.themes.setPreference(kind);
            for (int zoom = logs::narrowestZoom; zoom <= logs::widestZoom; ++zoom) {
                world.view.setZoom(zoom);
                QVERIFY(!world.view.grab().isNull());
            }
        }
    }

    void shortLogsFillThePanelAndShowTheirCommands()
    {
        const ThemeManager themes;
        const logs::Measures usual = logs::measuresOf(themes.theme());
        const logs::Measures few = logs::grown(usual, 0, 5, Index(3), {700, 500});
        QVERIFY(few.hasCommands() && few.labelWidth + 3 * few.pitch() > 350 && few.labelWidth + 4 * few.pitch() <= 700);
        QVERIFY(few.headerHeight + 5 * few.rowHeight <= 500);
        QCOMPARE(logs::grown(usual, 0, 5, Index(2), {700, 500}), few);
        QCOMPARE(logs::grown(usual, 0, 5, Index(100), {700, 500}), usual);
    }

    void theWidthIsUsedBeforeACommandIsCut()
    {
        const ThemeManager themes;
        const QFontMetricsF metrics(themes.theme().font(FontRole::Small));
        const QString command = QStringLiteral("set x 10");
        const double width = metrics.horizontalAdvance(command);
        const logs::Measures six = logs::grown(logs::measuresOf(themes.theme()), 0, 5, Index(6), {450, 280}, width);
        QVERIFY(six.hasTwoLines() && six.cellWidth - 4 >= width && logs::contentWidth(Index(6), six) <= 450);
        QCOMPARE(logs::commandIn(command, metrics, width), command);
        QCOMPARE(logs::commandIn(command, metrics, width - 1), QStringLiteral("x←10"));
    }

    // A scroll bar and the strip can each make the other necessary.
    void everySizeSettles()
    {
        World world(11);
        for (int height = 90; height < 330; height += 3) {
            for (int width = 300; width < 620; width += 5) {
                world.view.resize(width, height);
                QCOMPARE(world.view.findChild<MinimapView*>()->isHidden() || world.view.horizontalScrollBar()->maximum() > 0, true);
            }
        }
    }
};

RAFTARIUM_TEST(LogsViewTest, QApplication)

} // namespace tst_logsview

#include "tst_logsview.moc"
