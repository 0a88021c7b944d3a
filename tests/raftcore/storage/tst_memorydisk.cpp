// SPDX-License-Identifier: MIT
#include "diskfixture.h"
#include "raftcore/storage/memorydisk.h"
#include "tests/support/testclass.h"

#include <QTest>

namespace tst_memorydisk {

using namespace raft;
using namespace raft::storage;
using raft::storage::test::Model;
using raft::storage::test::same;

class TestMemoryDisk : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reportsAtOnceFromTheEventLoop();
    void keepsWhatIsDurableOverARestart();
    void wipingDrawsAnotherId();
    void openLaterAnswersFromTheEventLoop();
};

namespace {

struct Rig {
    Rig()
    {
        disk.setHandlers(
            {[this](WriteToken token) { finished.push_back(token); },
             [this](WriteToken token, const std::string& error) { failed.emplace_back(token, error); }});
    }
    MemoryDisk disk;
    std::vector<WriteToken> finished;
    std::vector<std::pair<WriteToken, std::string>> failed;
    Model model;
};

} // namespace

void TestMemoryDisk::reportsAtOnceFromTheEventLoop()
{
    Rig rig;
    QVERIFY(rig.disk.open());
    rig.disk.write(rig.model.write(Term(1), {"x"}));
    rig.disk.write(rig.model.write(Term(1), {"y"}));
    QVERIFY(rig.finished.empty()); // never from within write()
    QTRY_COMPARE(rig.finished, std::vector<WriteToken>{WriteToken(2)});
}

void TestMemoryDisk::keepsWhatIsDurableOverARestart()
{
    Rig rig;
    const auto first = rig.disk.open();
    QVERIFY(first && first->isNew);
    QCOMPARE(first->restored.incarnation, Incarnation(1));
    rig.disk.write(rig.model.write(Term(2), {"kept", "cut"}));
    rig.disk.write(rig.model.write(Term(3), {"instead"}, Index(1)));
    const Restored expected = rig.model.state;
    rig.disk.abandon();
    rig.disk.write(rig.model.write(Term(3), {"lost"}));
    const auto second = rig.disk.open();
    QVERIFY(second);
    QVERIFY(!second->isNew);
    QCOMPARE(second->diskId, first->diskId);
    QCOMPARE(second->restored.incarnation, Incarnation(2));
    QVERIFY(same(second->restored, expected));
    QCOMPARE(rig.finished.back(), WriteToken(2));
}

void TestMemoryDisk::wipingDrawsAnotherId()
{
    Rig rig;
    const auto first = rig.disk.open();
    QVERIFY(first);
    rig.disk.write(rig.model.write(Term(1), {"a"}));
    rig.disk.wipe(false);
    const auto second = rig.disk.open();
    QVERIFY(second && second->isNew);
    QVERIFY(second->diskId != first->diskId);
    QVERIFY(second->restored.log.isEmpty());
    QCOMPARE(second->restored.incarnation, Incarnation(1));
}

void TestMemoryDisk::openLaterAnswersFromTheEventLoop()
{
    Rig rig;
    int answers = 0;
    const auto take = [&answers](const Result<Contents>& contents) { answers += contents ? 1 : 0; };
    rig.disk.openLater(take);
    rig.disk.abandon();
    rig.disk.openLater(take);
    QCOMPARE(answers, 0);
    QTRY_COMPARE(answers, 1);
    QCoreApplication::sendPostedEvents();
    QCOMPARE(answers, 1);
}

RAFTARIUM_TEST(TestMemoryDisk, QCoreApplication)

} // namespace tst_memorydisk

#include "tst_memorydisk.moc"
