// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/steps.h"
#include "raftcore/cluster/lab/lab.h"
#include "tests/support/testclass.h"
#include "ui/session/session.h"
#include "ui/spacetime/spacetimepanel.h"
#include "ui/spacetime/stepsview.h"
#include "ui/theme/thememanager.h"

#include <QCheckBox>
#include <QMenu>
#include <QToolButton>

namespace stepsviewtest {

using namespace raft;
using namespace std::chrono_literals;
using ui::SpaceTimePanel;
using ui::sequence::Item;

namespace {

// A recording of an election, and of an append every second.
struct World {
    World()
    {
        cluster::LabOptions options;
        options.nodes = 3;
        for (int second = 1; second <= 20; ++second)
            options.schedule.push_back(
                {second * 1s, cluster::command::AppendCommand{{}, "you", {"set x 1"}, {}, {}}, {}});
        cluster::Lab lab(options);
        lab.runUntil(20'500ms);
        panel.resize(1280, 500);
        panel.show();
        session.open(nullptr, lab.trace());
        session.seekEvent(lab.trace()->size());
        QCoreApplication::processEvents();
    }

    [[nodiscard]] Item lastOf(Item::Kind kind) const
    {
        const auto& items = view.sheet().items;
        return *std::ranges::find(items.rbegin(), items.rend(), kind, &Item::kind);
    }

    void click(const Item& item)
    {
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {},
                          QPointF(item.box.center().x, item.box.center().y).toPoint());
        QCoreApplication::processEvents();
    }

    [[nodiscard]] QToolButton* button(const QString& text) const
    {
        const auto buttons = panel.findChildren<QToolButton*>();
        return *std::ranges::find(buttons, text, &QToolButton::text);
    }

    ui::ThemeManager themes;
    ui::Session session;
    SpaceTimePanel panel{session, themes};
    ui::StepsView& view = *panel.steps();
};

} // namespace

class StepsViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aClickGoesToTheStepOfAnArrowAndMovesNothing()
    {
        World world;
        QCOMPARE(world.panel.scale(), SpaceTimePanel::Scale::Steps);
        const Item message = world.lastOf(Item::Kind::Message);
        const ui::sequence::EventRange shown = world.view.sheet().events;
        world.click(message);
        QCOMPARE(world.session.toldStep().value_or(ui::StepSpan()).first, message.events.last);
        QVERIFY(world.session.selected() == message.subject);
        QCOMPARE(world.view.sheet().events, shown);
    }

    void itFollowsThePlayhead()
    {
        World world;
        for (const Time time : {Time(3'010ms), Time(17'500ms), Time(1ms)}) {
            world.session.seek(time);
            QVERIFY(world.view.sheet().events.contains(world.session.state().n));
        }
    }

    void aLessonKeepsItsFutureToItself()
    {
        World world;
        world.session.seekEvent(100);
        QVERIFY(world.view.sheet().events.last > 100);
        world.session.setPlanned(true);
        world.session.seekEvent(500);
        world.session.seekEvent(120);
        QCOMPARE(world.view.sheet().events.last, 120U);
        world.click(*std::ranges::find(world.view.sheet().items, Item::Kind::Message, &Item::kind));
        QVERIFY(world.session.state().n < 120);
        QCOMPARE(world.view.sheet().events.last, 120U);
        world.session.setStops([](std::uint64_t, std::uint64_t) { return std::uint64_t(0); });
        world.session.seekEvent(101);
        QCOMPARE(world.view.sheet().events.last, 101U);
        QVERIFY(!world.view.sheet().hasLater);
    }

    void aBandUnfoldsAndAButtonFoldsIt()
    {
        World world;
        const Item band = world.lastOf(Item::Kind::Band);
        QVERIFY(!world.button("Fold again")->isVisible());
        world.click(band);
        QVERIFY(band.events.contains(world.lastOf(Item::Kind::Message).events.first));
        QVERIFY(world.button("Fold again")->isVisible());
        world.button("Fold again")->click();
        QCOMPARE(world.lastOf(Item::Kind::Band).events, band.events);
    }

    void theKeysReachEveryItemAndTurnPages()
    {
        World world;
        QTest::keyClick(&world.view, Qt::Key_Home);
        QCOMPARE(world.view.sheet().events.first, 1U);
        const std::uint64_t last = world.view.sheet().events.last;
        QTest::keyClick(&world.view, Qt::Key_PageDown);
        QCOMPARE(world.view.sheet().events.first, last + 1);
        QTest::keyClick(&world.view, Qt::Key_End);
        QVERIFY(world.view.hasPlayhead());

        world.session.seekEvent(1);
        std::set<std::uint64_t> requests;
        for (int press = 0; press < 1'000 && requests.size() < 40; ++press) {
            const std::uint64_t before = world.session.state().n;
            QTest::keyClick(&world.view, Qt::Key_Right);
            QVERIFY(world.session.state().n >= before);
            for (const Item& item : world.view.sheet().items) {
                if (item.kind == Item::Kind::Request && item.subject == world.session.selected())
                    requests.insert(item.events.first);
            }
        }
        QCOMPARE(requests.size(), 40U); // with their replies
    }

    void switchingTheScaleKeepsThePlace()
    {
        World world;
        world.view.showUpTo(Time(9'100ms));
        const auto [from, to] = world.view.times();
        QVERIFY(from < Time(9'100ms) && to < Time(12s));
        world.button("By time")->click();
        const ui::spacetime::Range range = world.panel.view()->range();
        QVERIFY(range.from <= from && to <= range.to && range.length() < 2 * (to - from));
        world.button("By steps")->click();
        QCOMPARE(world.view.times(), std::pair(from, to));
        world.button("By time")->click();
        world.panel.view()->setRange({Time(4'990ms), Time(5'100ms)});
        world.button("By steps")->click();
        QVERIFY(world.view.times().first <= Time(5s) && world.view.times().second >= Time(5s));
    }

    void bothScalesHaveTheChosenLanes()
    {
        World world;
        QMenu* menu = world.button("Lanes")->menu();
        Q_EMIT menu->aboutToShow();
        const auto boxes = menu->findChildren<QCheckBox*>();
        (*std::ranges::find(boxes, QStringLiteral("S2"), &QCheckBox::text))->click();
        QStringList lanes;
        for (const Item& item : world.view.sheet().items) {
            QVERIFY(!item.description.contains("S2"));
            if (item.kind == Item::Kind::Lane)
                lanes << item.description;
        }
        QCOMPARE(lanes, QStringList({"Client", "S1", "S3"}));
        world.panel.setScale(SpaceTimePanel::Scale::Time);
        QCOMPARE(world.panel.view()->diagram().frame.shownLanes, std::vector<std::size_t>({0, 2}));
        QCOMPARE(world.panel.view()->diagram().lanes.size(), 2U);
    }
};

RAFTARIUM_TEST(StepsViewTest, QApplication)

} // namespace stepsviewtest

#include "stepsviewtest.moc"
