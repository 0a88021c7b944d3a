// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/trace/clusterstate.h"
#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "ui/events/eventrows.h"

namespace tst_eventrows {

using namespace raft::trace;
using namespace ui::events;
using ui::Category;

namespace {

std::vector<std::uint32_t> shown(EventRows& rows)
{
    while (rows.isSearching()) {
        QThread::yieldCurrentThread();
        QCoreApplication::sendPostedEvents();
        rows.update({});
    }
    std::vector<std::uint32_t> all(rows.countUpTo(rows.lookedAt()));
    for (std::size_t i = 0; i < all.size(); ++i)
        all[i] = static_cast<std::uint32_t>(rows.at(i));
    return all;
}

} // namespace

class EventRowsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { trace = raft::test::syntheticBusyCluster(5, 8'000, 3); }

    void anEventKeepsTheTermOfItsTime()
    {
        EventRows index;
        index.open(trace, ui::indexOf(*trace));
        ClusterState state(trace->header());
        std::uint64_t compared = 0;
        trace->forEach(1, trace->size(), [&](const Event& event) {
            state.apply(event);
            if (event.n % 97 == 0 && !event.node.isEmpty()) {
                compared += index.termOf(event.n) == state.node(event.node)->currentTerm ? 1U : 1'000'000U;
            }
            return true;
        });
        QVERIFY(compared > 10 && compared < 1'000'000);
    }

    void aCategoryShowsItsEventsAndNoOthers()
    {
        EventRows index;
        index.open(trace, ui::indexOf(*trace));
        Filter filter;
        filter.set(Category::Elections, true);
        index.setFilter(filter);
        QVERIFY(!shown(index).empty());
        for (const std::uint32_t n : shown(index)) {
            Event event;
            QVERIFY(index.event(n, event));
            QCOMPARE(index.narrator().categoryOf(event), Category::Elections);
            QVERIFY(!std::holds_alternative<PacketSent>(event.body)); // traffic is not asked for
        }
        filter.packets = true;
        const std::size_t before = shown(index).size();
        index.setFilter(filter);
        QVERIFY(shown(index).size() > before);
    }

    void searchFindsWordsInAnyCase()
    {
        EventRows index;
        index.open(trace, ui::indexOf(*trace));
        Filter filter = Filter::standard();
        filter.text = QStringLiteral("BECOMES LEADER of");
        index.setFilter(filter);
        QVERIFY(!shown(index).empty());
        for (const std::uint32_t n : shown(index)) {
            Event event;
            QVERIFY(index.event(n, event));
            const auto* role = std::get_if<raft::RoleChanged>(&event.body);
            QVERIFY(role && role->to == raft::Role::Leader);
        }
        filter.text = QStringLiteral("no such words");
        index.setFilter(filter);
        QVERIFY(shown(index).empty());
    }

    void anArrivalIsToldByWhatWasSent()
    {
        const auto index = ui::indexOf(*trace);
        int told = 0;
        trace->forEach(1, trace->size(), [&](const Event& event) {
            if (const auto* delivered = std::get_if<PacketDelivered>(&event.body)) {
                const ui::KnownPacket packet = ui::knownPacket(*trace, index, delivered->id);
                told += packet.msg && packet.from == delivered->from ? 1 : 0;
                return told < 50;
            }
            return true;
        });
        QVERIFY(told >= 50);
    }

    void aLossNamesBothEnds()
    {
        raft::trace::Header header;
        header.nodes = {raft::NodeId("S1"), raft::NodeId("S2")};
        const auto store = std::make_shared<TraceStore>(header);
        const raft::PacketId id{7, 0};
        store->append(raft::Time(1), raft::NodeId("S2"),
                      PacketSent{id, raft::NodeId("S1"), raft::VoteAccepted{}});
        store->append(raft::Time(2), raft::NodeId("S1"), PacketLost{id, raft::LossCause::Cut});
        store->append(raft::Time(3), raft::NodeId("S1"),
                      PacketLost{raft::PacketId{8, 0}, raft::LossCause::Cut}); // of nobody knows whom
        EventRows index;
        index.open(store, ui::indexOf(*store));
        Event event;
        QVERIFY(index.event(2, event));
        QCOMPARE(index.narrator().tell(event).subject, QStringLiteral("S2 → S1"));
        QCOMPARE(packetOf(event), std::optional(id));
        QVERIFY(index.event(3, event));
        QCOMPARE(index.narrator().tell(event).subject, QStringLiteral("→ S1"));
    }

    void repeatsShareARowUntilTheSituationChanges()
    {
        const auto store = std::make_shared<TraceStore>(Header{});
        const auto lose = [&store](int ms, const char* to) {
            const raft::PacketId id{store->size() + 1, 0};
            store->append(raft::Time(ms * 1'000), raft::NodeId("S1"),
                          PacketSent{id, raft::NodeId(to), raft::InstallSnapshot{}});
            store->append(raft::Time(ms * 1'000), raft::NodeId(to), PacketLost{id, raft::LossCause::Cut});
        };
        for (int round = 0; round < 50; ++round) {
            lose(round * 50, "S2");
            lose(round * 50, "S3");
        }
        store->append(raft::Time(2'500'000), {}, FaultHealed{1});
        lose(2'500, "S2");
        lose(9'000, "S2"); // after a long silence
        EventRows index;
        index.open(store, ui::indexOf(*store));
        Filter filter = Filter::standard();
        filter.routine = true;
        index.setFilter(filter);
        QCOMPARE(shown(index), (std::vector<std::uint32_t>{2, 4, 201, 203, 205}));
        QCOMPARE(index.foldedInto(2, store->size()).size(), std::size_t(49));
        QCOMPARE(index.foldedInto(2, 10).size(), std::size_t(2)); // nothing beyond the playhead
        filter.folds = false;
        index.setFilter(filter);
        QCOMPARE(shown(index).size(), std::size_t(103));
        QCOMPARE(index.foldedInto(2, store->size()).size(), std::size_t(0));
    }

private: // NOLINT(readability-redundant-access-specifiers): it ends the slots
    std::shared_ptr<TraceStore> trace;
};

RAFTARIUM_TEST(EventRowsTest, QCoreApplication)

} // namespace tst_eventrows

#include "tst_eventrows.moc"
