// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/common/complaint.h"
#include "raftcore/trace/file.h"
#include "tests/support/testclass.h"

#include <QTemporaryDir>

namespace tst_complaints {

using namespace app;

class ComplaintsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachSaysWhatHappenedWhyAndWhatToDoNext()
    {
        QStringList told;
        for (int i = 0; i < deedCount; ++i) {
            const Complaint complaint = complaintOf(static_cast<Deed>(i), raft::Error{"the disk is full"});
            QVERIFY(!complaint.what.isEmpty() && !complaint.next.isEmpty());
            QVERIFY(complaint.why.endsWith(QStringLiteral("the disk is full")));
            QVERIFY(!told.contains(complaint.what));
            told << complaint.what;
        }
    }

    void aFileThatIsNoRecordingIsNamedWithItsLine()
    {
        const QTemporaryDir directory;
        QFile file(directory.filePath(QStringLiteral("bad.raftlog")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("hello\n{}\n");
        file.close();
        const auto loaded = raft::trace::loadFile(file.fileName().toStdString());
        QVERIFY(!loaded);
        const QString why = complaintOf(Deed::OpenRecording, loaded.error()).why;
        QVERIFY2(why.endsWith(QStringLiteral("bad.raftlog, line 1: this is not JSON: expected a value, at byte 1")), qPrintable(why));
    }
};

RAFTARIUM_TEST(ComplaintsTest, QApplication)

} // namespace tst_complaints

#include "tst_complaints.moc"
