// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/storage/sqlitefile.h"
#include "tests/raftcore/storage/diskfixture.h"
#include "tests/support/testclass.h"

#include <QTemporaryDir>

namespace tst_slicedwriter {

using namespace raft;
using namespace raft::storage;

namespace {

// A file, and what it must hold whenever the power fails.
struct SlicedFile {
    QTemporaryDir place;
    SqliteFile file{
        {.path = place.filePath("S1.db"), .node = NodeId("S1"), .clusterId = "c", .compactsInSlices = true}};
    test::Model model;

    bool write(std::vector<std::string> entries, const SnapshotPtr& snapshot = {})
    {
        Persist persist = model.write(Term(1), std::move(entries));
        if (snapshot) {
            persist.snapshot = model.state.snapshot = snapshot;
            model.state.log.compactTo(snapshot->index);
        }
        persist.firstIndex = model.state.log.firstIndex();
        persist.baseTerm = model.state.log.baseTerm();
        return static_cast<bool>(file.write({&persist, 1}));
    }

    SnapshotPtr snapshot(std::size_t parts) const
    {
        auto made = std::make_shared<Snapshot>();
        made->index = model.state.log.lastIndex();
        made->term = Term(1);
        made->configuration = Configuration::ofVoters({NodeId("S1")});
        for (std::size_t part = 0; part < parts; ++part)
            made->data.append(schema::snapshotPart - 1, static_cast<char>(made->index.value() + part));
        made->crc = crc32(made->data);
        return made;
    }

    // The format, or 0 if a restart now would not find the model's state.
    int check() const
    {
        SqliteConnection reader(file.path());
        const auto found = reader.open(SqliteConnection::Access::ReadOnly) ? inspect(reader, {}) : Error{};
        if (!found)
            return 0;
        const SnapshotPtr& expected = model.state.snapshot;
        const bool isRight = found->log.firstIndex() == model.state.log.firstIndex()
            && found->log.lastIndex() == model.state.log.lastIndex()
            && (expected ? found->snapshot && *found->snapshot == *expected : !found->snapshot);
        return isRight ? found->version : 0;
    }

    int count(const QString& table) const
    {
        SqliteConnection reader(file.path());
        return reader.open(SqliteConnection::Access::ReadOnly)
            ? reader.value("SELECT count(*) FROM " + table)->toInt()
            : -1;
    }

    void finishSlices()
    {
        while (file.hasSlices()) {
            QVERIFY(check() != 0);
            QVERIFY(file.writeSlice() && write({"between two slices"}));
        }
    }
};

} // namespace

class SlicedWriterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aWriteThatGoesBackInTimeIsRefused()
    {
        for (const bool lowersTerm : {true, false}) {
            SlicedFile disk;
            QVERIFY(disk.file.open() && disk.write({"a"}));
            const SnapshotPtr older = disk.snapshot(0);
            QVERIFY(disk.write({"b"}) && disk.write({}, disk.snapshot(0)));
            Persist persist = disk.model.write(Term(1), {});
            if (lowersTerm)
                persist.currentTerm = Term();
            else
                persist.snapshot = older;
            const Result<Ok> written = disk.file.write({&persist, 1});
            QVERIFY(!written && written.error().message.find("an assertion failed") != std::string::npos);
            QVERIFY(disk.check() != 0);
        }
    }

    void theFileIsWholeAfterEverySlice()
    {
        SlicedFile disk;
        QVERIFY(disk.file.open());
        for (const int parts : {6, 2, 3}) {
            QVERIFY(disk.write(std::vector(3'000, std::string(5'000, 'e'))));
            const SnapshotPtr snapshot = disk.snapshot(static_cast<std::size_t>(parts));
            disk.file.stage(snapshot);
            disk.finishSlices();
            QCOMPARE(disk.check(), 3);
            QVERIFY(disk.write({}, snapshot));
            disk.finishSlices();
            QCOMPARE(disk.check(), 2);
            // The slice after the large write is a whole part, and the others are a quarter of one.
            QCOMPARE(disk.count("snapshotData"), 1 + 4 * (parts - 1));
            QCOMPARE(disk.count("log"), distance(snapshot->index, disk.model.state.log.lastIndex()));
        }
    }

    void leftoversGoAfterARestartOrAReceivedSnapshot_data()
    {
        QTest::addColumn<bool>("restarts");
        QTest::newRow("restart") << true;
        QTest::newRow("received snapshot") << false;
    }
    void leftoversGoAfterARestartOrAReceivedSnapshot()
    {
        QFETCH(const bool, restarts);
        SlicedFile disk;
        QVERIFY(disk.file.open() && disk.write({"a"}) && disk.write({"b"}, disk.snapshot(1)));
        disk.file.stage(disk.snapshot(4));
        QVERIFY(disk.file.writeSlice() && disk.file.writeSlice() && disk.write({"c"}));
        QCOMPARE(disk.count("snapshotData"), 3);
        QVERIFY(restarts ? static_cast<bool>(disk.file.open()) : disk.write({}, disk.snapshot(1)));
        QVERIFY(!disk.file.isStaging());
        disk.finishSlices();
        QCOMPARE(disk.check(), 2);
        QCOMPARE(disk.count("snapshotData"), 1);
    }

    void notesAreKeptAndChecked()
    {
        SlicedFile disk;
        QVERIFY(disk.file.open() && disk.file.setNotes("founders S1"));
        QCOMPARE(disk.file.open()->notes, "founders S1");
        disk.file.close();
        SqliteConnection editor(disk.file.path());
        QVERIFY(editor.open(SqliteConnection::Access::ReadWrite));
        QVERIFY(editor.execute("UPDATE meta SET value = 'founders S2' WHERE key = 'notes'"));
        QVERIFY(!disk.file.open());
    }
};

RAFTARIUM_TEST(SlicedWriterTest, QCoreApplication)

} // namespace tst_slicedwriter

#include "tst_slicedwriter.moc"
