// SPDX-License-Identifier: MIT
// What a frame of the cluster picture costs: building the geometry and painting it. Prints each measure beside its target;
// one that is missed by more than half is a failure.
#include "raftcore/trace/clusterstate.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/theme/theme.h"

#include <QPainter>
#include <QtTest>

#include <algorithm>
#include <cstdio>
#include <ctime>

using namespace raft;
using namespace raft::trace;
using namespace ui::picture;

namespace {

ClusterState crowded(unsigned nodes, unsigned packets)
{
    Header header;
    for (unsigned i = 1; i <= nodes; ++i)
        header.nodes.emplace_back("S" + std::to_string(i));
    header.configuration = Configuration{header.nodes, {}, {}};
    ClusterState state(header);
    for (NodeState& node : state.nodes) {
        node.up = true;
        node.currentTerm = Term(3);
        node.electionTimer = ArmedTimer{Time(0), Time(200'000)};
        for (int i = 0; i < 40; ++i) {
            Entry entry;
            entry.term = Term(1 + static_cast<std::uint64_t>(i) / 15);
            node.log.append(std::make_shared<const Entry>(entry));
        }
        node.commitIndex = node.durableIndex = Index(35);
    }
    state.nodes[0].role = Role::Leader;
    for (unsigned i = 0; i < packets; ++i) {
        PacketState packet;
        packet.id = PacketId{i + 1, 0};
        packet.from = state.nodes[i % nodes].id;
        packet.to = state.nodes[(i % nodes + 1 + i / nodes % (nodes - 1)) % nodes].id;
        AppendEntries append;
        append.term = Term(3);
        append.entries.push_back(std::make_shared<const Entry>());
        packet.msg = i % 2 == 0 ? std::make_shared<const Message>(append) : std::make_shared<const Message>(EntriesAccepted{Term(3), Index(1), Index(4), 1});
        packet.sentAt = Time(0);
        packet.due = Time(1'000 + 37 * (i % 400));
        state.inFlight.emplace(packet.id, packet);
    }
    return state;
}

} // namespace

class BenchPicture : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFrame_data()
    {
        QTest::addColumn<unsigned>("nodes");
        QTest::addColumn<unsigned>("packets");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<int>("arrangement");
        QTest::addColumn<double>("zoom");
        QTest::addColumn<double>("target"); // milliseconds
        const QSize usual(1280, 800), large(2560, 1440);
        const int ring = static_cast<int>(Arrangement::Ring), grid = static_cast<int>(Arrangement::Grid);
        QTest::newRow("5 nodes, 8 messages in slow motion") << 5U << 8U << usual << ring << 1.0 << 2.0;
        QTest::newRow("5 nodes, 100 messages") << 5U << 100U << usual << ring << 1.0 << 2.0;
        QTest::newRow("15 nodes, 500 messages") << 15U << 500U << usual << ring << 1.0 << 5.0;
        QTest::newRow("50 nodes, 2,000 messages") << 50U << 2'000U << usual << ring << 1.0 << 8.0;
        QTest::newRow("50 nodes, 2,000 messages, 2560x1440") << 50U << 2'000U << large << ring << 1.0 << 14.0;
        QTest::newRow("the same in a grid") << 50U << 2'000U << large << grid << 1.0 << 14.0;
        QTest::newRow("the same in data centers") << 50U << 2'000U << large << ring << 1.0 << 14.0;
        QTest::newRow("the same from near") << 50U << 2'000U << large << ring << 4.0 << 14.0;
    }
    void aFrame()
    {
        QFETCH(unsigned, nodes);
        QFETCH(unsigned, packets);
        QFETCH(QSize, size);
        QFETCH(int, arrangement);
        QFETCH(double, zoom);
        QFETCH(double, target);
        ClusterState state = crowded(nodes, packets);
        if (QByteArray(QTest::currentDataTag()).endsWith("data centers")) {
            state.dataCenters.all = {{NodeId("east")}, {NodeId("south")}, {NodeId("west")}};
            for (std::size_t i = 0; i < nodes; ++i)
                state.dataCenters.all[i % 3].nodes.push_back(state.nodes[i].id);
        }
        ClusterPainter painter{ui::Theme(ui::ThemeKind::Dark)};
        QImage image(size, QImage::Format_RGB32);
        Look look;
        look.size = image.size();
        look.layout.arrangement = static_cast<Arrangement>(arrangement);
        look.layout.camera.zoom = zoom;
        look.isSlow = packets < 16;
        std::int64_t t = 0;
        const auto frame = [&] {
            look.playhead = Time(t);
            t = (t + 37) % 1'000;
            const Picture picture = build(state, look);
            QPainter on(&image);
            painter.paint(on, picture, {}, 1.0);
        };
        frame(); // the layer at rest and the sprites are made once
        constexpr std::size_t frames = 61;
        std::vector<double> times;
        for (std::size_t i = 0; i < frames; ++i) {
            const std::clock_t begun = std::clock(); // of this process: others may be at work, too
            frame();
            times.push_back(static_cast<double>(std::clock() - begun) * 1e3 / CLOCKS_PER_SEC);
        }
        std::nth_element(times.begin(), times.begin() + frames / 2, times.end());
        const double usual = times[frames / 2];
        std::printf("%-38s %6.2f ms of CPU a frame, target %5.1f ms  %s\n", QTest::currentDataTag(), usual, target, usual <= target ? "met" : "MISSED");
        constexpr double lenience = 1.5; // another machine, or one that has other things to do
        QVERIFY2(usual <= target * lenience, "far beyond its target");
    }
};

QTEST_MAIN(BenchPicture)
#include "bench_picture.moc"
