// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/support/recording.h"
#include "raftcore/analysis/check/verdict.h"
#include "tests/support/paths.h"
#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"

namespace tst_recording {

class RecordingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        trace = raft::test::syntheticBusyCluster(5, 20'000, 3);
        path = directory.filePath(QStringLiteral("run.raftlog"));
        QVERIFY(raft::trace::saveFile(path.toStdString(), *trace));
    }

    void itComesReadAndFolded()
    {
        double last = 0;
        bool isRising = true;
        auto recording = app::loadRecording(path, [&](double share) {
            isRising = isRising && share >= last && share <= 1;
            last = share;
            return true;
        });
        QVERIFY(recording);
        QVERIFY(isRising);
        QCOMPARE(last, 1.0);
        QCOMPARE(recording->trace.store->size(), trace->size() + 1); // and `end`
        QCOMPARE(recording->history->current().n, trace->size() + 1);
        QCOMPARE(&recording->history->store(), recording->trace.store.get());
    }

    void itStopsWhenAskedTo()
    {
        int asked = 0;
        const auto recording = app::loadRecording(path, [&](double) { return ++asked < 3; });
        QVERIFY(!recording);
        QCOMPARE(asked, 3);
    }

    void anEarlierReleasesViolationsAreThoseThatCountToday()
    {
        int warnings = 0, violations = 0;
        const QDir folder(testclass::sourcePath("tests/app/addons/outside/diagnosis/recordings"));
        for (const QFileInfo& file : folder.entryInfoList({"a*.gz", "f*.gz", "state-*.gz", "two-*.gz"})) {
            const auto stored = raft::trace::loadFile(file.filePath().toStdString());
            const auto opened = app::loadRecording(file.filePath());
            QVERIFY(stored && opened);
            const raft::check::Verdict before = raft::check::checkTrace(*stored->store);
            const raft::check::Verdict after = raft::check::checkTrace(*opened->trace.store);
            QCOMPARE(after.events, before.events);
            QVERIFY2(after.violations == before.violations, qPrintable(file.fileName()));
            QVERIFY2(after.recorded == std::min<std::uint64_t>(before.recorded, before.violations.size()), qPrintable(file.fileName()));
            QCOMPARE(opened->history->current().violationCount, after.recorded);
            warnings += before.recorded > after.recorded ? 1 : 0;
            violations += after.recorded > 0 ? 1 : 0;
        }
        QVERIFY(warnings > 3 && violations > 3);
    }

    void aMissingFileIsNamed()
    {
        const auto recording = app::loadRecording(directory.filePath(QStringLiteral("none.raftlog")));
        QVERIFY(!recording);
        QVERIFY(QString::fromStdString(recording.error().message).contains(QLatin1String("none.raftlog")));
    }

private:
    QTemporaryDir directory;
    QString path;
    std::shared_ptr<raft::trace::TraceStore> trace;
};

RAFTARIUM_TEST(RecordingTest, QCoreApplication)

} // namespace tst_recording

#include "tst_recording.moc"
