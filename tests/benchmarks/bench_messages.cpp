// SPDX-License-Identifier: MIT
// What it costs to lay out and paint Messages, by steps, at random moments of runs of one and ten million events.
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/cluster/lab/lab.h"
#include "ui/spacetime/sheetpainter.h"
#include "ui/theme/theme.h"

#include <QPainter>
#include <QtTest>

#include <ctime>
#include <random>

using namespace raft;
using namespace std::chrono_literals;

class BenchMessages : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSheetAtAnyMoment_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<QByteArray>("load");
        QTest::addColumn<int>("millions");
        for (const int millions : {1, 10}) {
            for (const char* load : {"idle", "stream", "crashes"})
                QTest::addRow("5 nodes, %s, %d million events", load, millions)
                    << 5 << QByteArray(load) << millions;
            QTest::addRow("25 nodes, crashes, %d million events", millions)
                << 25 << QByteArray("crashes") << millions;
        }
    }

    void aSheetAtAnyMoment()
    {
        QFETCH(const int, nodes);
        QFETCH(const QByteArray, load);
        QFETCH(const int, millions);
        cluster::LabOptions options;
        options.nodes = static_cast<std::size_t>(nodes);
        if (load != "idle")
            options.schedule.push_back({500ms, cluster::command::AppendStream{{}, "stream", 50}, {}});
        if (load == "crashes")
            options.schedule.push_back(
                {1s, cluster::command::Inflict{trace::fault::Down{NodeId("leader")}, 1s, 2s}, {}});
        cluster::Lab lab(options);
        lab.runUntil(1'000h,
                     [&] { return std::cmp_greater_equal(lab.trace()->size(), millions * 1'000'000); });
        const trace::TraceStore& trace = *lab.trace();
        const index::RunIndex run = ui::indexOf(trace);

        const ui::Theme theme(ui::ThemeKind::Dark);
        QImage image(QSize(1920, 800), QImage::Format_RGB32);
        std::mt19937_64 random(trace.size());
        std::vector<double> times;
        for (int sample = 0; sample < 200; ++sample) {
            const std::uint64_t playhead = 1 + random() % trace.size();
            const std::clock_t start = std::clock(); // Other programs on the machine do not count.
            const ui::sequence::Sheet sheet = ui::sequence::Diagram().layOut(
                {trace, run, 1920, 800, 22, ui::spacetime::textWidthIn(theme), playhead,
                 run.events().timeOf(playhead), trace.size(), playhead});
            QPainter painter(&image);
            painter.fillRect(image.rect(), theme.color(ui::ColorRole::Surface));
            ui::spacetime::paintSheet(painter, sheet, theme);
            times.push_back(1e3 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
        }
        std::ranges::sort(times);
        qInfo("median %.1f ms, 99th percentile %.1f ms", times[times.size() / 2],
              times[times.size() * 99 / 100 - 1]);
    }
};

QTEST_MAIN(BenchMessages)
#include "bench_messages.moc"
