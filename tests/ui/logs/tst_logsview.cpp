// SPDX-License-Identifier: MIT
#include <QtTest>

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
    double pitch() const { return view.horizontalScrollBar()->singleStep(); }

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

    void rowsFitTheRoomAndDoNotMoveWhileTheLogsGrow()
    {
        const Theme theme;
        for (const std::size_t nodes : {3U, 5U, 9U}) {
            for (double height = 700; height >= 115; height -= 5) {
                const logs::Measures empty = logs::measuresFor({nodes}, theme, {500, height});
                QVERIFY(empty.headerHeight + static_cast<double>(nodes) * empty.rowHeight + empty.footer() <= height);
                for (const std::uint64_t last : {3U, 12U, 30U, 5'000U}) {
                    const logs::Measures now = logs::measuresFor({nodes, Index(last), Term(last), "S1", "set x 10"}, theme, {500, height});
                    QCOMPARE(std::tuple(now.rowHeight, now.footer()), std::tuple(empty.rowHeight, empty.footer()));
                }
            }
        }
        QVERIFY(logs::measuresFor({30}, theme, {500, 110}).notation.hasTerm); // They are scrolled anyway.
        World few(3), many(500);
        QCOMPARE(many.view.itemRect(2).top(), few.view.itemRect(2).top());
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

    void theWidthIsUsedBeforeACommandIsShortened()
    {
        const auto measuresOf = [](std::uint64_t last, double width) { return logs::measuresFor({5, Index(last), Term(2), "S1", "set x 10"}, Theme(), {width, 500}); };
        const logs::Measures few = measuresOf(3, 700);
        QVERIFY(few.notation.namesTerm && few.labelWidth + 3 * few.pitch() > 350 && few.labelWidth + 4 * few.pitch() <= 700);
        QCOMPARE(measuresOf(2, 700), few);
        const logs::Measures six = measuresOf(6, 480);
        QVERIFY(six.notation.command == logs::Notation::Command::Below && !six.notation.shortens && logs::contentWidth(Index(6), six) <= 480);
        QVERIFY(measuresOf(8, 500).notation.shortens);
        QCOMPARE(logs::shortened("set x 10"), QStringLiteral("x←10"));
        QVERIFY(!measuresOf(100, 700).notation.namesTerm && measuresOf(100, 700).notation.hasTerm);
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
