// SPDX-License-Identifier: MIT
// What a frame of the logs costs: laying out and painting what is seen, and the strip of all logs under it.
#include "tests/ui/logs/longlogs.h"
#include "ui/logs/logspainter.h"
#include "ui/logs/minimap.h"
#include "ui/theme/theme.h"

#include <QPainter>
#include <QtTest>

using namespace raft;
using namespace ui::logs;

class BenchLogs : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_state = ui::test::longLogs(50, 1'000'000); }

    void aFrame_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<int>("zoom");
        QTest::newRow("440×275") << QSize(440, 275) << 0;
        QTest::newRow("1920×1000") << QSize(1920, 1000) << 0;
        QTest::newRow("1920×1000, narrowest cells") << QSize(1920, 1000) << narrowestZoom;
        QTest::newRow("1920×1000, with commands") << QSize(1920, 1000) << 3;
    }
    void aFrame()
    {
        QFETCH(QSize, size);
        QFETCH(int, zoom);
        const ui::Theme theme(ui::ThemeKind::Dark);
        const Measures measures = measuresFor(contentsOf(m_state), theme, size, zoom);
        QImage image(size, QImage::Format_RGB32);
        CellSprites sprites;
        sprites.use(theme, measures, 1);
        QBENCHMARK {
            QPainter painter(&image);
            LogsPainter(painter, theme, measures, size, {}, &sprites).draw(layOut(m_state, measures, size, 500'000 * measures.pitch(), 0));
        }
    }

    void theMinimapAnew()
    {
        QBENCHMARK {
            Minimap map;
            map.update(m_state, 400);
        }
    }
    void theMinimapWhileLogsGrow()
    {
        Minimap map;
        map.update(m_state, 400);
        const EntryPtr entry = ui::test::entryOf(11);
        QBENCHMARK {
            for (trace::NodeState& node : m_state.nodes)
                node.log.append(entry);
            map.update(m_state, 400);
        }
    }

private:
    trace::ClusterState m_state;
};

QTEST_MAIN(BenchLogs)
#include "bench_logs.moc"
