// SPDX-License-Identifier: MIT
#include <QTest>

#include "tests/raftcore/consensus/exhaustivesearch.h"
#include "tests/support/testclass.h"

namespace tst_exhaustive {

using namespace raft::test;

class TestExhaustive : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noOrderBreaksSafety_data()
    {
        // Voters, wipes, changes, elections, heartbeats, writes, late packets
        const std::vector<SearchBounds> quick{{2, 1, 1, 1, 3, 0, 1}, {2, 2, 0, 2, 3, 0, 1},
                                              {3, 1, 1, 1, 0, 1, 1}, {3, 1, 0, 2, 3, 0, 1},
                                              {3, 1, 0, 1, 3, 0, 2}, {4, 1, 1, 1, 3, 0, 0}};
        const std::vector<SearchBounds> large{
            {2, 1, 1, 1, 3, 0, 2}, {2, 2, 1, 2, 3, 0, 1}, {3, 1, 1, 1, 3, 0, 1}, {3, 1, 0, 1, 3, 0, 3},
            {3, 1, 0, 2, 3, 0, 2}, {4, 1, 1, 1, 0, 1, 1}, {4, 2, 0, 2, 3, 0, 1}, {4, 2, 1, 1, 3, 0, 0}};
        QTest::addColumn<SearchBounds>("bounds");
        for (const SearchBounds& b : qEnvironmentVariableIsSet("RAFTARIUM_LARGE_SEARCH") ? large : quick) {
            QTest::addRow("%d %d %d %d %d %d %d", b.voters, b.wipes, b.changes, b.elections, b.heartbeats,
                          b.writes, b.latePackets)
                << b;
        }
    }

    void noOrderBreaksSafety()
    {
        QFETCH(SearchBounds, bounds);
        const SearchOutcome outcome = searchExhaustively(bounds);
        qInfo() << outcome.states << "states";
        QVERIFY2(outcome.violation.empty(), outcome.violation.c_str());
        QVERIFY(bounds.heartbeats < 3 || outcome.readmissions > 0);
        QVERIFY(bounds.changes == 0 || outcome.changesCommitted > 0);
        QVERIFY(bounds.latePackets == 0 || outcome.packetsAcrossWipes > 0);
    }

    // Today's rule passes the same bounds above.
    void theOlderRuleLosesACommittedEntry()
    {
        const SearchOutcome outcome = searchExhaustively({3, 1, 1, 1, 0, 1, 1, true});
        QVERIFY2(outcome.violation.starts_with("leader completeness"), outcome.violation.c_str());
        qInfo("%s", outcome.violation.c_str());
    }
};

RAFTARIUM_TEST(TestExhaustive, QCoreApplication)

} // namespace tst_exhaustive

#include "tst_exhaustive.moc"
