// SPDX-License-Identifier: MIT
// What a frame of Votes costs at the end of a short and of a long run, in which one node is isolated.
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/trace/history.h"
#include "ui/votes/votespainter.h"

#include <QPainter>
#include <QtTest>

using namespace raft;
using namespace std::chrono_literals;

class BenchVotes : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFrameWithANewTerm_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("seconds");
        QTest::addColumn<bool>("hasPreVote");
        for (const int seconds : {5, 5'000}) {
            QTest::addRow("5 nodes, %d s", seconds) << 5 << seconds << false;
            QTest::addRow("5 nodes, pre-votes, %d s", seconds) << 5 << seconds << true;
            QTest::addRow("50 nodes, %d s", seconds / 5) << 50 << seconds / 5 + 1 << false;
        }
    }

    void aFrameWithANewTerm()
    {
        QFETCH(const int, nodes);
        QFETCH(const int, seconds);
        QFETCH(const bool, hasPreVote);
        cluster::LabOptions options;
        options.nodes = static_cast<std::size_t>(nodes);
        options.rules = rulesOf(hasPreVote ? RuleSet::Production : RuleSet::Basic);
        options.schedule = {{300ms,
                             cluster::command::Inflict{
                                 trace::fault::Partition{"isolate", {{NodeId("S2")}, {NodeId("others")}}}},
                             {}}};
        cluster::Lab lab(options);
        const Time end = seconds * 1s;
        lab.runUntil(end);
        const trace::Header& header = lab.trace()->header();
        index::Indexer indexer(header, ui::annotatorFor(header));
        indexer.catchUp(*lab.trace());
        trace::History history(lab.trace());
        const std::array states{history.stateAt(end - 300ms), history.stateAt(end)};

        const ui::Theme theme(ui::ThemeKind::Dark);
        QImage image(QSize(450, 640), QImage::Format_RGB32);
        const ui::votes::Geometry geometry = ui::votes::geometryFor(states[0], image.size(), theme);
        ui::scene::VoteTable table;
        table.moveTo(indexer.index(), states[1]);
        std::size_t frame = 0;
        QBENCHMARK
        {
            const trace::ClusterState& state = states.at(frame++ % 2);
            table.moveTo(indexer.index(), state);
            const std::size_t first = table.size() - std::min(table.size(), geometry.columns);
            QPainter painter(&image);
            ui::votes::drawGrid(painter, ui::votes::gridOf(table, state, geometry, first, 0), state, geometry,
                                theme);
            ui::votes::drawRace(painter, ui::scene::raceOf(state, header, state.t), geometry, theme);
        }
    }
};

QTEST_MAIN(BenchVotes)
#include "bench_votes.moc"
