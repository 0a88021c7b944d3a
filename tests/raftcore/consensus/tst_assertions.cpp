// SPDX-License-Identifier: MIT
#include <QTest>

#include "tests/support/consensus/machine.h"
#include "tests/support/testclass.h"

namespace tst_assertions {

using namespace raft;
using namespace raft::test;

// What a node does when one of its own invariants is broken.
class TestAssertions : public QObject {
    Q_OBJECT

    static RaftOptions stopping(bool stops)
    {
        RaftOptions options;
        options.stopsWhenBroken = stops;
        return options;
    }

private Q_SLOTS:
    void aDiskThatContradictsItselfStopsTheNode()
    {
        DiskContent withoutSnapshot =
            compacted(diskWith(1, {1, 1}), 2, ClusterSetup::ofSize(3).configuration);
        withoutSnapshot.snapshot.reset();
        for (const DiskContent& disk : {diskWith(1, {1, 2}), withoutSnapshot}) {
            Machine machine(3, disk, stopping(true));
            QVERIFY(machine->isStopped() && machine.effects.empty());
            QVERIFY(machine.receive(2, ask(5, 2, 9, 4)).effects.empty());
        }
    }

    // Without the consistency check, an entry of term 1 follows one of term 2.
    void theBrokenStepIsNeitherWrittenNorAnswered()
    {
        for (const bool stops : {false, true}) {
            Machine machine(3, diskWith(2, {2}), stopping(stops));
            machine.finishesWritesAtOnce = !stops;
            machine.step(SwitchRule{Rule::LogMatchingCheck, false});
            QVERIFY(machine->brokenInvariant() == nullptr);
            machine.receive(2, append(3, 2, 1, 1, {1}));
            QCOMPARE(machine->brokenInvariant(), "entry->term >= m_log.lastTerm()");
            QCOMPARE(machine.effects.empty(), stops);
            QCOMPARE(machine.sent<EntriesAccepted>().empty(), stops);
        }
    }
};

RAFTARIUM_TEST(TestAssertions, QCoreApplication)

} // namespace tst_assertions

#include "tst_assertions.moc"
