// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/cluster/lab/lab.h"
#include "tests/support/testclass.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/cluster/frames.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <set>

namespace tst_bundles {

using namespace std::chrono_literals;
using namespace ui::picture;
using raft::NodeId;
namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;

namespace {

// S1 leads, and gets 50 writes a second from 1 s on. The nodes take turns in the data centers dc1, dc2 and so on.
struct Regions {
    Regions(unsigned nodes, unsigned centers, const std::vector<raft::cluster::Command>& atTwoSeconds = {})
    {
        raft::trace::DataCenters places;
        for (unsigned i = 0; i < centers; ++i)
            places.all.push_back({NodeId("dc" + std::to_string(i + 1))});
        for (unsigned i = 0; i < nodes; ++i)
            places.all[i % places.all.size()].nodes.emplace_back("S" + std::to_string(i + 1));
        places.delays.push_back({30ms});
        raft::cluster::LabOptions options;
        options.nodes = nodes;
        options.seed = 1;
        options.schedule = {{0ms, command::SetDataCenters{places}, {}},
                            {1ms, command::TimeOutNode{NodeId("S1")}, {}},
                            {1s, command::AppendStream{NodeId("leader"), "stream", 50}, {}}};
        for (const raft::cluster::Command& given : atTwoSeconds)
            options.schedule.push_back({2s, given, {}});
        raft::cluster::Lab lab(options);
        lab.runUntil(atTwoSeconds.empty() ? 1600ms : 2900ms);
        session.open(nullptr, lab.trace());
        view.resize(1100, 700);
    }

    const Picture& at(raft::Time time, double rate)
    {
        session.setRate(rate);
        session.seek(time);
        return shown();
    }
    const Picture& shown()
    {
        view.grab();
        return view.shownPicture();
    }
    void pointAt(QPointF point)
    {
        QMouseEvent move(QEvent::MouseMove, point, view.mapToGlobal(point), Qt::NoButton, {}, {});
        QCoreApplication::sendEvent(&view, &move);
    }

    // The nodes outside of the leader's data center that have a ribbon or a packet of their own.
    std::set<NodeId> unbundled()
    {
        const Picture& picture = shown();
        std::set<NodeId> nodes;
        for (const RibbonShape& ribbon : picture.ribbons)
            nodes.insert({ribbon.lane.from, ribbon.lane.to});
        for (const PacketShape& packet : picture.packets)
            nodes.insert({packet.from, packet.to});
        for (const NodeId& node : picture.frames.front().label.nodes)
            nodes.erase(node);
        return nodes;
    }

    ui::ThemeManager themes;
    ui::ActionRegistry actions{themes};
    ui::Session session;
    ui::ClusterView view{session, themes, actions};
};

} // namespace

class BundlesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachPairWithTrafficHasOneRibbon_data()
    {
        QTest::addColumn<unsigned>("nodes");
        QTest::addColumn<unsigned>("centers");
        QTest::addColumn<QList<double>>("rates");
        QTest::newRow("5 in 2") << 5U << 2U << QList{1.0};
        QTest::newRow("25 in 3") << 25U << 3U << QList{0.01, 0.25, 1.0};
        QTest::newRow("50 in 5") << 50U << 5U << QList{0.25, 1.0};
    }
    void eachPairWithTrafficHasOneRibbon()
    {
        QFETCH(const unsigned, nodes);
        QFETCH(const unsigned, centers);
        QFETCH(const QList<double>, rates);
        Regions regions(nodes, centers);
        for (const double rate : rates) {
            for (raft::Time time = 1300ms; time < 1600ms; time += 77ms) {
                QCOMPARE(regions.at(time, rate).bundles.size(), centers - 1);
                QVERIFY(regions.unbundled().empty());
            }
        }
    }

    void slowMotionWithoutLoadAndAStepShowThePackets()
    {
        Regions regions(25, 3);
        QVERIFY(regions.at(900ms, 0.01).bundles.empty());
        Look look = regions.view.lookAt({1100, 700}, regions.themes.theme());
        regions.at(1500ms, 1);
        look.playhead = 1500ms;
        look.frame = {};
        const Picture step = build(regions.session.state(), look);
        QVERIFY(step.bundles.empty());
        QVERIFY(std::ranges::any_of(step.packets, [&](const PacketShape& packet) {
            return pairOf(step, packet.from, packet.to) != nullptr;
        }));
    }

    void whatIsInFocusShowsItsOwnLinksAndPackets()
    {
        Regions regions(25, 3);
        const Picture calm = regions.at(1500ms, 1);
        regions.session.select(ui::NodeRef{NodeId("S2")});
        QCOMPARE(regions.unbundled(), std::set{NodeId("S2")});
        QVERIFY(!regions.shown().packets.empty());
        regions.session.select(ui::LinkRef{NodeId("S1"), NodeId("S3")});
        QCOMPARE(regions.unbundled(), std::set{NodeId("S3")});
        QCOMPARE(regions.shown().bundles, calm.bundles);
        regions.session.select({});

        const std::vector<NodeId>& second = calm.frames[1].label.nodes;
        const PairShape& pair = *pairOf(calm, NodeId("S1"), NodeId("S2"));
        for (const QPointF point : {calm.frames[1].room.center(), pair.line.pointAt(0.3)}) {
            regions.pointAt(point);
            QCOMPARE(regions.unbundled(), std::set(second.begin(), second.end()));
            QCOMPARE(regions.shown().bundles.size(), 1U);
            regions.pointAt({1, 1});
            QVERIFY(regions.unbundled().empty());
        }
        QTest::mouseClick(&regions.view, Qt::LeftButton, {}, calm.frames[1].room.center().toPoint());
        regions.pointAt({1, 1});
        QCOMPARE(regions.unbundled().size(), second.size());
        QTest::keyClick(&regions.view, Qt::Key_Escape);
        QVERIFY(regions.unbundled().empty());
    }

    void anElectionStaysVisibleAndClickable()
    {
        Regions regions(25, 3);
        const Picture& picture = regions.at(15ms, 1);
        QVERIFY(!picture.bundles.empty());
        QCOMPARE(picture.packets.size(), regions.session.state().inFlight.size());
        QVERIFY(std::holds_alternative<ui::PacketRef>(picture.subjectAt(picture.packets.at(0).center)));
    }

    void aCrossIsTheLatestLostPacket()
    {
        Regions regions(25, 3, {command::Inflict{fault::Loss{{NodeId("dc1")}, {NodeId("dc2")}, 300'000}}});
        const Picture picture = regions.at(2500ms, 1);
        const QLineF line = pairOf(picture, NodeId("S1"), NodeId("S2"))->line;
        for (const BundleShape& bundle : picture.bundles) {
            QCOMPARE(bundle.there.has_value(), bundle.line == line);
            QVERIFY(!bundle.back && bundle.passing > 0);
            if (!bundle.there)
                continue;
            regions.pointAt(line.pointAt(bundle.there->at));
            const ui::Subject lost = ui::PacketRef{bundle.there->packet};
            QCOMPARE(regions.session.hovered(), lost);
            QCOMPARE(regions.shown().subjectAt(line.pointAt(bundle.there->at)), lost);
        }
    }

    void aFaultOnAllLinksIsOnTheLineAndASingleCutIsDrawn()
    {
        Regions regions(25, 3,
                        {command::Inflict{fault::Loss{{NodeId("dc1")}, {NodeId("dc2")}, 300'000}},
                         command::CutLink{NodeId("S4"), NodeId("S5")}});
        const auto faultyLinks = [&] {
            return std::ranges::count_if(regions.shown().links,
                                         [](const LinkShape& link) { return link.cut || link.impaired; });
        };
        QVERIFY(pairOf(regions.at(2500ms, 1), NodeId("S1"), NodeId("S2"))->label.hasFault);
        QCOMPARE(faultyLinks(), 1);
        regions.session.select(ui::NodeRef{NodeId("S2")});
        QCOMPARE(faultyLinks(), 1 + 9);
    }

    void nothingPassesACut()
    {
        Regions regions(25, 3,
                        {command::Inflict{fault::Cut{{NodeId("dc1")}, {NodeId("dc2")}}},
                         command::Inflict{fault::Cut{{NodeId("dc2")}, {NodeId("dc1")}}}});
        const Picture& picture = regions.at(2100ms, 1);
        const PairShape& pair = *pairOf(picture, NodeId("S1"), NodeId("S2"));
        const auto bundle = std::ranges::find(picture.bundles, pair.line, &BundleShape::line);
        QVERIFY(pair.label.isCut && bundle != picture.bundles.end());
        QVERIFY(bundle->passing == 0 && bundle->there && bundle->there->at < 0.5);
    }

    void heldPacketsWaitAtTheirGate()
    {
        Regions regions(25, 3, {command::Inflict{fault::Hold{{NodeId("S1")}, {NodeId("S2")}}}});
        const Picture& picture = regions.at(2100ms, 1);
        const auto held = std::ranges::find(picture.packets, Fate::Held, &PacketShape::fate);
        QVERIFY(!picture.bundles.empty() && held != picture.packets.end());
        QCOMPARE(picture.subjectAt(held->center), ui::Subject(ui::PacketRef{held->id}));
    }
};

RAFTARIUM_TEST(BundlesTest, QApplication)

} // namespace tst_bundles

#include "tst_bundles.moc"
