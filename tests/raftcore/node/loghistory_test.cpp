// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/loghistory.h"

#include "tests/support/testclass.h"

#include <QRandomGenerator>
#include <QTest>

namespace loghistory_test {

using namespace raft;

namespace {

// Adds terms, each with a leader of its own, and commits all entries.
wire::History extended(wire::History log, int terms, QRandomGenerator& random)
{
    for (; terms > 0; --terms) {
        const Term term(log.last.term.value() + 1 + random.bounded(2U));
        log.starts.push_back({{term, log.last.index.next()}, log.last.term, 1 + random.generate()});
        log.committed = log.last = {term, log.last.index + 1 + random.bounded(3U)};
    }
    return log;
}

LogHistory remembering(wire::History log, std::size_t terms)
{
    log.starts.erase(log.starts.begin(),
                     log.starts.end() - static_cast<std::ptrdiff_t>(std::min(terms, log.starts.size())));
    LogHistory history;
    history.readNote("history", wire::toString(log));
    return history;
}

// As the node `behind` decides it, with the verdict of the other one.
bool isAccepted(const LogHistory& behind, const LogHistory& ahead)
{
    const bool isVouchedFor = !ahead.contradicts(behind.outline()) && ahead.continues(behind.outline());
    return !behind.contradicts(ahead.outline()) && behind.continues(ahead.outline())
        && (isVouchedFor || behind.isContinuedBy(ahead.outline()));
}

} // namespace

class LogHistoryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aForkIsNeverAcceptedHoweverLittleIsRemembered()
    {
        for (quint32 seed = 1; seed <= 5'000; ++seed) {
            QRandomGenerator random(seed);
            const wire::History common = extended({}, random.bounded(5), random);
            const wire::History one = extended(common, 1 + random.bounded(12), random);
            const wire::History other = extended(common, 1 + random.bounded(12), random);
            const LogHistory first = remembering(one, 1 + random.bounded(14U));
            const LogHistory second = remembering(other, 1 + random.bounded(14U));
            QVERIFY2(!isAccepted(first, second), qPrintable(QString::number(seed)));
        }
    }

    void aContinuationIsAcceptedAsFarAsItIsRemembered()
    {
        for (quint32 seed = 1; seed <= 2'000; ++seed) {
            QRandomGenerator random(seed);
            const wire::History old = extended({}, 1 + random.bounded(8), random);
            const int missed = random.bounded(12);
            const std::size_t remembered = 1 + random.bounded(14U);
            const LogHistory behind = remembering(old, 100),
                             ahead = remembering(extended(old, missed, random), remembered);
            QCOMPARE(isAccepted(behind, ahead), remembered > static_cast<std::size_t>(missed));
        }
    }

    void aNodeLearnsTheTermsThatASnapshotHasHidden_data()
    {
        QTest::addColumn<int>("missed");
        QTest::addColumn<bool>("isProven");
        QTest::newRow("few") << 20 << true;
        QTest::newRow("as many as a node remembers") << 1'023 << true;
        QTest::newRow("more") << 1'100 << false;
    }

    void aNodeLearnsTheTermsThatASnapshotHasHidden()
    {
        QFETCH(int, missed);
        QFETCH(bool, isProven);
        QRandomGenerator random(1);
        const wire::History old = extended({}, 3, random), log = extended(old, missed, random);
        const LogHistory behind = remembering(old, 3), teacher = remembering(log, log.starts.size());
        LogHistory learner = remembering(log, 2);
        QVERIFY(!isAccepted(behind, learner));
        while (learner.learn(teacher.pastUpTo(learner.provesAfter()))) { }
        QVERIFY(learner.provesAfter().isZero());
        QCOMPARE(isAccepted(behind, learner), isProven);
    }
};

RAFTARIUM_TEST(LogHistoryTest, QCoreApplication)

} // namespace loghistory_test

#include "loghistory_test.moc"
