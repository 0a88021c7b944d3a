// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/events/eventlist.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QScrollBar>

namespace tst_eventlist {

using namespace raft;

// The list of events: rows that are as high as their sentences, however many there are.
class EventListTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        run = raft::test::syntheticBusyCluster(5, 8'000, 3);
        fake = std::make_shared<ui::test::FakeCluster>(run);
        fake->reading = {run->lastTime(), 1.0, true, false};
        session.open(fake, run);
        ui::events::Filter filter = ui::events::Filter::standard();
        filter.routine = true;
        list.setFilter(filter);
        list.resize(440, 240);
        list.show();
        QVERIFY(QTest::qWaitForWindowExposed(&list));
        QTRY_COMPARE(list.index().lookedAt(), run->size());
        QTRY_VERIFY(list.rows() > 100);
    }

    void anEventLinksToItsSourceLine()
    {
        trace::Header header;
        header.sources = {"logs/other.log", "logs/lab.log"};
        const auto store = std::make_shared<trace::TraceStore>(header);
        store->append(trace::Event{1, Time(), NodeId("S1"), trace::Paused{}, 0, {1, 1'200}});
        session.open(nullptr, store);
        session.seekEvent(1);
        QTRY_VERIFY(list.rowText(0).endsWith(u"  lab.log:1200"));
        std::vector<trace::SourceLine> asked;
        const QObject scope;
        connect(&list, &ui::EventList::sourceRequested, &scope, [&](trace::SourceLine line) { asked.push_back(line); });
        QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, {155, list.itemRect(0).top() + 8});
        QVERIFY(asked.empty());
        QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, {155, list.itemRect(0).bottom() - 10});
        QVERIFY((asked == std::vector<trace::SourceLine>{{1, 1'200}}));
    }

    void aLongSentenceHasMoreLinesAndNoRowLiesUponAnother()
    {
        int lowest = 1'000, highest = 0;
        for (int page = 0; page < 10; ++page) {
            for (int item = 0; item < list.itemCount(); ++item) {
                const QRect row = list.itemRect(item);
                lowest = std::min(lowest, row.height());
                highest = std::max(highest, row.height());
                if (item > 0)
                    QVERIFY(row.top() >= list.itemRect(item - 1).bottom() - 1);
            }
            list.verticalScrollBar()->triggerAction(QAbstractSlider::SliderPageStepAdd);
        }
        QVERIFY2(highest > lowest + 8, qPrintable(QStringLiteral("%1 %2").arg(lowest).arg(highest)));
    }

    void theOldestRowAndEveryChosenOneStandsWhollyInSight()
    {
        QTest::keyClick(&list, Qt::Key_End);
        QVERIFY(list.isItemSelected(list.itemCount() - 1));
        QVERIFY(list.itemRect(list.itemCount() - 1).bottom() <= list.viewport()->geometry().bottom() + 2);
        QTest::keyClick(&list, Qt::Key_Home);
        QVERIFY(list.isItemSelected(0));
        for (int i = 0; i < 60; ++i) {
            QTest::keyClick(&list, Qt::Key_Down);
            int chosen = 0;
            while (chosen < list.itemCount() && !list.isItemSelected(chosen))
                ++chosen;
            QVERIFY(chosen < list.itemCount());
            QVERIFY(list.itemRect(chosen).bottom() <= list.viewport()->geometry().bottom() + 2);
        }
    }

    void aFoldedRowCountsUpToThePlayhead()
    {
        const auto store = std::make_shared<trace::TraceStore>(run->header());
        for (int i = 1; i <= 5; ++i)
            store->append(Time(i * 200'000), NodeId("S1"), MessageIgnored{NodeId("S2"), MessageKind::EntriesAccepted, why::StaleReply{}});
        session.open(nullptr, store);
        session.seekEvent(5);
        QTRY_VERIFY(list.rowText(0).contains(QStringLiteral("(5×)")));
        QCOMPARE(list.rows(), std::size_t(1));
        session.seekEvent(3);
        QTRY_VERIFY(list.rowText(0).contains(QStringLiteral("(3×)")));
    }

private:
    std::shared_ptr<trace::TraceStore> run;
    std::shared_ptr<ui::test::FakeCluster> fake;
    ui::Session session;
    ui::ThemeManager themes;
    ui::EventList list{session, themes};
};

RAFTARIUM_TEST(EventListTest, QApplication)

} // namespace tst_eventlist

#include "tst_eventlist.moc"
