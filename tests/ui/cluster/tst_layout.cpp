// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/testclass.h"
#include "tests/ui/logs/longlogs.h"
#include "ui/cluster/frames.h"
#include "ui/cluster/knownplaces.h"
#include "ui/cluster/picture.h"
#include "ui/cluster/sides.h"

#include <QSettings>
#include <QTemporaryDir>

#include <cmath>

namespace tst_layout {

using namespace raft;
using namespace raft::trace;
using namespace ui::picture;
using ui::test::clusterOf;

namespace {

double distanceOf(QPointF a, QPointF b)
{
    return std::hypot(a.x() - b.x(), a.y() - b.y());
}

NodeId nameOf(unsigned number)
{
    return NodeId("S" + std::to_string(number));
}

Look lookAt(QSizeF size, Arrangement arrangement = Arrangement::Ring)
{
    Look look;
    look.size = size;
    look.fade = Duration(20'000);
    look.layout.arrangement = arrangement;
    return look;
}

PacketState packetOn(std::uint64_t number, unsigned from, unsigned to, Time sent, Time due)
{
    PacketState packet;
    packet.id = PacketId{number, 0};
    packet.from = nameOf(from);
    packet.to = nameOf(to);
    AppendEntries append;
    append.term = Term(1);
    append.entries.push_back(std::make_shared<const Entry>());
    packet.msg = std::make_shared<const Message>(append);
    packet.sentAt = sent;
    packet.due = due;
    return packet;
}

void partition(ClusterState& state, std::vector<std::vector<NodeId>> groups)
{
    state.faults.push_back({1, fault::Partition{"free", std::move(groups)}, Time(), 1});
}

} // namespace

class LayoutTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void nodesNeitherOverlapNorLeaveThePicture_data()
    {
        QTest::addColumn<int>("arrangement");
        QTest::addColumn<unsigned>("nodes");
        for (const Arrangement arrangement : {Arrangement::Ring, Arrangement::Grid}) {
            for (const unsigned n : {3U, 4U, 5U, 6U, 7U, 8U, 9U, 11U, 15U, 16U, 23U, 37U, 50U})
                QTest::addRow("%d, %u nodes", static_cast<int>(arrangement), n) << static_cast<int>(arrangement) << n;
        }
    }
    void nodesNeitherOverlapNorLeaveThePicture()
    {
        QFETCH(int, arrangement);
        QFETCH(unsigned, nodes);
        for (const QSizeF size : {QSizeF(480, 420), QSizeF(720, 540), QSizeF(1100, 750), QSizeF(2560, 1300)}) {
            const Picture picture = build(clusterOf(nodes), lookAt(size, static_cast<Arrangement>(arrangement)));
            const QRectF area(QPointF(), size);
            for (std::size_t i = 0; i < picture.nodes.size(); ++i) {
                const NodeShape& node = picture.nodes[i];
                const QPointF reach(node.radius, node.radius);
                QVERIFY(area.contains(QRectF(node.center - reach, node.center + reach)));
                QVERIFY((!picture.labelled && picture.arrangement == Arrangement::Ring) || area.contains(node.label));
                for (std::size_t k = i + 1; k < picture.nodes.size(); ++k) {
                    QVERIFY(distanceOf(node.center, picture.nodes[k].center) > node.radius * 2);
                    QVERIFY(!picture.labelled || !node.label.intersects(picture.nodes[k].label) || picture.arrangement == Arrangement::Ring);
                }
            }
        }
    }

    void aWideAndLowPictureKeepsNodesWordsAndVotesApart()
    {
        for (const QSizeF size : {QSizeF(950, 400), QSizeF(660, 400), QSizeF(950, 330), QSizeF(1400, 450)}) {
            for (unsigned nodes = 3; nodes <= 9; ++nodes) {
                ClusterState state = clusterOf(nodes);
                for (NodeState& node : state.nodes) {
                    node.up = true;
                    node.role = Role::Candidate;
                }
                const Picture picture = build(state, lookAt(size));
                const QByteArray name = QStringLiteral("%1×%2, %3 nodes").arg(size.width()).arg(size.height()).arg(nodes).toUtf8();
                QVERIFY2(picture.labelled && picture.roles && picture.radius >= 12, name);
                const QPointF reach(picture.radius, picture.radius);
                for (const NodeShape& node : picture.nodes) {
                    QVERIFY2(QRectF(QPointF(), size).contains(node.label), name);
                    for (const NodeShape& other : picture.nodes) {
                        QVERIFY2(&other == &node || distanceOf(node.center, other.center) > 2.5 * picture.radius, name);
                        QVERIFY2(!picture.wordsOf(node).intersects({other.center - reach, other.center + reach}), name);
                    }
                }
                QVERIFY2(picture.seats.size() == nodes, name);
                for (const SeatsShape& seats : picture.seats) {
                    QVERIFY2(QRectF(QPointF(), size).contains(seats.room), name);
                    for (const SeatsShape& other : picture.seats)
                        QVERIFY2(&seats == &other || !seats.room.intersects(other.room), name);
                    for (const NodeShape& node : picture.nodes)
                        QVERIFY2(!seats.room.intersects(picture.wordsOf(node)) && !seats.room.intersects({node.center - reach, node.center + reach}), name);
                }
            }
        }
    }

    void largeTypeInALowPictureKeepsTheFirstName()
    {
        Look look = lookAt({780, 315});
        look.scale = 2;
        const Picture picture = build(clusterOf(5), look);
        for (const NodeShape& node : picture.nodes)
            QVERIFY(QRectF(QPointF(), look.size).contains(node.label));
    }

    void aLargeGridHasRoomForNamesAndLogs()
    {
        QVERIFY(!build(clusterOf(50), lookAt({1100, 750})).labelled);
        QVERIFY(build(clusterOf(50), lookAt({1100, 750}, Arrangement::Grid)).labelled);
    }

    void whereNodesStandIsKnownAgainForTheSameNodes()
    {
        QTemporaryDir directory;
        const QString file = directory.filePath(QStringLiteral("places.ini"));
        const KnownPlaces::Nodes five = clusterOf(5).members()->voters, seven = clusterOf(7).members()->voters;
        Layout said;
        said.move(nameOf(4), {0.25, 0.75});
        {
            KnownPlaces known;
            known.keep(five, said);
            known.keep(seven, {}); // nothing was said about them
            QSettings settings(file, QSettings::IniFormat);
            known.save(settings);
        }
        KnownPlaces known;
        known.load(QSettings(file, QSettings::IniFormat));
        Layout layout;
        known.takeUp(five, layout);
        QCOMPARE(layout.moved, said.moved);
        known.takeUp(seven, layout); // others begin anew
        QCOMPARE(layout, Layout());
        known.keep(five, {});
        known.takeUp(five, layout);
        QCOMPARE(layout, Layout());
    }

    void placesThatCannotBeReadAreLeftOut()
    {
        QTemporaryDir directory;
        QSettings settings(directory.filePath(QStringLiteral("places.ini")), QSettings::IniFormat);
        const KnownPlaces::Nodes five = clusterOf(5).members()->voters;
        for (const char* words : {"", "{", "[1,null,{}]", R"([{"nodes":["S1","S2","S3","S4","S5"],"moved":{"S1":[9,-9],"":[],"S2":"?"}}])"}) {
            settings.setValue(QStringLiteral("picture/places"), QByteArray(words));
            KnownPlaces known;
            known.load(settings);
            Layout layout;
            known.takeUp(five, layout);
            QVERIFY(known.groupsOf(five).empty());
            for (const auto& [node, share] : layout.moved)
                QVERIFY(QRectF(0, 0, 1, 1).contains(share));
        }
    }

    void aSideCoversItsNodesAndNoOthersWhereverTheyStand()
    {
        for (const Arrangement arrangement : {Arrangement::Ring, Arrangement::Grid, Arrangement::Free}) {
            for (const unsigned nodes : {5U, 9U, 12U, 30U}) {
                for (const unsigned modulus : {2U, 3U}) {
                    ClusterState state = clusterOf(nodes);
                    std::vector<std::vector<NodeId>> groups(modulus);
                    for (unsigned i = 1; i <= nodes; ++i)
                        groups[i % 5 % modulus].push_back(nameOf(i));
                    partition(state, groups);
                    Look look = lookAt({1100, 750}, arrangement);
                    state.dataCenters.all.resize(modulus - 2, {NodeId("a"), {nameOf(1), nameOf(2), nameOf(3)}}); // the partition goes through it
                    const Picture picture = build(state, look);
                    QVERIFY(picture.sides.size() == modulus || !picture.frames.empty());
                    for (const SideShape& side : picture.sides) {
                        const QPainterPath region = regionOf(side);
                        for (const NodeShape& node : picture.nodes)
                            QCOMPARE(region.contains(node.center), !state.isCut(node.id, side.nodes.front()) && frameOf(picture, node.id) == frameOf(picture, side.enclosed.front()));
                    }
                }
            }
        }
    }

    void nodesMoveOnlyToJoinTheirSide()
    {
        const std::vector<std::size_t> unmoved{0, 1, 2, 3, 4};
        QCOMPARE(ui::placesFor({}, 5, true), unmoved);
        QCOMPARE(ui::placesFor({{0, 4}, {1, 2, 3}}, 5, true), unmoved);
        const std::vector<std::size_t> places = ui::placesFor({{0, 2}, {1, 3, 4}}, 5, true);
        QVERIFY(std::ranges::is_permutation(places, unmoved));
        QVERIFY((places[0] + 1) % 5 == places[2] || (places[2] + 1) % 5 == places[0]);
        QCOMPARE(std::ranges::count_if(unmoved, [&](std::size_t i) { return places[i] != i; }), 2);
    }

    void whatIsUnderThePointerStaysThereWhileZooming()
    {
        const QSizeF size(900, 600);
        const QPointF pointer(700, 120);
        Camera camera;
        for (const double factor : {1.3, 1.7, 1.2, 0.6}) {
            const QPointF before = camera.fromView(pointer, size);
            camera = camera.zoomed(factor, pointer, size);
            QVERIFY(distanceOf(camera.fromView(pointer, size), before) < 0.01);
            QVERIFY(distanceOf(camera.toView(before, size), pointer) < 0.01);
        }
        QVERIFY(!camera.isFit());
        QCOMPARE(camera.zoomed(1000, pointer, size).zoom, closestZoom);
        const Camera there = Camera{4, {0.1, 0.1}}.showing({850, 550}, size, 30);
        QVERIFY(QRectF(QPointF(), size).contains(there.toView({850, 550}, size)));
    }

    // Far away colour, role and term; closer, names and logs; near, what the entries hold.
    void theCloserOneLooksTheMoreThereIsToRead()
    {
        ClusterState state = clusterOf(50);
        Entry entry;
        entry.data = "set x 1";
        for (NodeState& node : state.nodes)
            node.log.append(std::make_shared<const Entry>(entry));
        Look look = lookAt({1100, 750});
        int before = 0;
        for (const double zoom : {1.0, 4.0, 12.0}) {
            look.layout.camera.zoom = zoom;
            look.layout.camera.middle = {0.5, 0.1};
            const Picture picture = build(state, look);
            const int told = (picture.labelled ? 1 : 0) + (picture.contents ? 1 : 0);
            QVERIFY2(told > before || zoom == 1.0, qPrintable(QString::number(zoom)));
            before = told;
            if (picture.contents)
                QCOMPARE(picture.nodes.front().log.front().entry->data, std::string("set x 1"));
        }
        QCOMPARE(before, 2);
    }

    void whereOneLooksIsFoundUnderThePointer()
    {
        Look look = lookAt({1100, 750});
        look.layout.camera = Camera().zoomed(2.5, {900, 200}, look.size);
        const Picture picture = build(clusterOf(5), look);
        for (const NodeShape& node : picture.nodes)
            QCOMPARE(picture.subjectAt(node.center), ui::Subject(ui::NodeRef{node.id}));
    }

    void aNodeStandsWhereItWasPutInEverySize()
    {
        Look look = lookAt({1100, 750}, Arrangement::Free);
        look.layout.move(nameOf(2), {0.25, 0.5});
        QVERIFY(distanceOf(build(clusterOf(5), look).node(nameOf(2))->center, {275, 375}) < 0.01);
        look.size = {500, 400};
        QVERIFY(distanceOf(build(clusterOf(5), look).node(nameOf(2))->center, {125, 200}) < 0.01);
    }

    void nodesTravelFromOldPlacesToNewOnes()
    {
        Look look = lookAt({1100, 750});
        const Picture ring = build(clusterOf(5), look);
        look.layout.arrangement = Arrangement::Grid;
        const Picture grid = build(clusterOf(5), look);
        for (const NodeShape& node : ring.nodes)
            look.before.emplace_back(node.id, node.center);
        look.radiusBefore = ring.radius;
        look.way = 0;
        QCOMPARE(build(clusterOf(5), look).nodes[3].center, ring.nodes[3].center);
        look.way = 0.5;
        QVERIFY(distanceOf(build(clusterOf(5), look).nodes[3].center, (ring.nodes[3].center + grid.nodes[3].center) / 2) < 0.01);
    }

    void manyPacketsOnALinkAreAFlowWithTheirNumber()
    {
        ClusterState state = clusterOf(5);
        for (std::uint64_t i = 1; i <= mostSingle; ++i) {
            const PacketState packet = packetOn(i, 1, 2, Time(0), Time(1'000'000));
            state.inFlight.emplace(packet.id, packet);
        }
        Look look = lookAt({1100, 750});
        look.playhead = Time(500'000);
        QVERIFY(build(state, look).flows.empty());
        const PacketState other = packetOn(1'000, 3, 4, Time(0), Time(1'000'000));
        state.inFlight.emplace(other.id, other);
        state.ended.push_back({packetOn(2'000, 1, 2, Time(0), Time(1'000'000)), LossCause::Loss, Time(499'000), 9});
        Picture picture = build(state, look);
        QCOMPARE(picture.flows.size(), std::size_t(1));
        QCOMPARE(picture.flows[0].from, nameOf(1));
        QCOMPARE(picture.flows[0].to, nameOf(2));
        QVERIFY(picture.flows[0].kind == MessageKind::AppendEntries);
        QCOMPARE(picture.flows[0].count, mostSingle + 1);
        QCOMPARE(picture.flows[0].underway, mostSingle);
        QCOMPARE(picture.flows[0].lost, std::size_t(1));
        QCOMPARE(picture.packets.size(), std::size_t(1)); // one alone can be followed
        QCOMPARE(picture.subjectAt(picture.flows[0].lane.at(0.5)), ui::Subject(ui::LinkRef{nameOf(1), nameOf(2)}));
        look.apart = {PacketId{7, 0}}; // so can a chosen one
        picture = build(state, look);
        QCOMPARE(picture.packets.size(), std::size_t(2));
    }

    void aDirectionHasOneRibbonWhichEndsWherePacketsAreLost()
    {
        ClusterState state = clusterOf(3);
        state.faults.push_back({1, fault::Partition{{}, {{nameOf(1), nameOf(2)}, {nameOf(3)}}}, {}, 0});
        for (std::uint64_t i = 1; i <= 20; ++i) { // The first one to S3 arrived before the partition.
            PacketState packet = packetOn(i, 1, i % 2 == 0 ? 2 : 3, Time(90'000), Time(100'000));
            if (i > 10)
                packet.msg = std::make_shared<const Message>(RequestVote{});
            state.ended.push_back({packet, i % 2 == 1 && i > 1 ? std::optional(LossCause::Cut) : std::nullopt, Time(100'000), i});
        }
        Look look = lookAt({1100, 750});
        look.playhead = Time(105'000);
        look.frame = Duration(16'000);
        const Picture picture = build(state, look);
        QCOMPARE(picture.ribbons.size(), std::size_t(2));
        for (const RibbonShape& ribbon : picture.ribbons) {
            const bool isCut = ribbon.lane.to == nameOf(3);
            QCOMPARE(ribbon.passing, isCut ? 0U : 10U);
            QCOMPARE(ribbon.reach() <= 0.5, isCut);
        }
    }

    void packetsThatPassInAFewFramesAreAFlow()
    {
        ClusterState state = clusterOf(3);
        state.inFlight.emplace(PacketId{1, 0}, packetOn(1, 1, 2, Time(100'000), Time(112'000)));
        for (std::uint64_t i = 2; i <= 9; ++i)
            state.ended.push_back({packetOn(i, 1, 2, Time(90'000), Time(100'000)), i == 5 ? std::optional(LossCause::Loss) : std::nullopt, Time(100'000), i});
        Look look = lookAt({1100, 750});
        look.playhead = Time(105'000);
        look.frame = Duration(500); // slow: each can be followed
        QVERIFY(build(state, look).flows.empty());
        look.frame = Duration(16'000);
        const Picture picture = build(state, look);
        QCOMPARE(picture.flows.size(), std::size_t(1));
        QCOMPARE(picture.flows[0].count, std::size_t(9));
        QCOMPARE(picture.flows[0].underway, std::size_t(1));
        QCOMPARE(picture.flows[0].lost, std::size_t(1));
        QVERIFY(picture.packets.empty());
        look.focus = ui::scene::Focus{ui::scene::Focus::Source::User, {}, nameOf(2), nameOf(1)};
        const Picture pointedAt = build(state, look);
        QCOMPARE(pointedAt.ribbons, picture.ribbons);
        QCOMPARE(pointedAt.subjectAt(pointedAt.packets.at(0).center), ui::Subject(ui::PacketRef{PacketId{1, 0}}));
        look.frame = {}; // a single step shows each of them
        QCOMPARE(build(state, look).packets.size(), std::size_t(9));
    }
};

RAFTARIUM_TEST(LayoutTest, QApplication)

} // namespace tst_layout

#include "tst_layout.moc"
