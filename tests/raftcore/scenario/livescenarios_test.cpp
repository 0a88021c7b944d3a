// SPDX-License-Identifier: MIT
#include <QtTest/QtTest>

#include "raftcore/scenario/library.h"
#include "raftcore/scenario/player.h"
#include "tests/raftcore/cluster/tracewaiter.h"
#include "tests/support/testclass.h"

namespace livescenarios_test {

using namespace raft;
using namespace raft::scenario;

// A story that does not need the Lab goes the same way over real sockets, at the pace of a wall clock.
class TestLiveScenarios : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theStoryGoesOnBetweenInputs_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"01-clean-election", "02-split-vote", "03-replicate-commit-apply", "14-reordered-append-entries"})
            QTest::newRow(name) << QString::fromLatin1(name);
    }
    void theStoryGoesOnBetweenInputs()
    {
        QFETCH(QString, name);
        const auto read = scenario::find(name.toStdString());
        QVERIFY2(read, read ? "" : read.error().message.c_str());
        auto player = ScenarioPlayer::forLive(*read, std::string(standard));
        QVERIFY2(player, player ? "" : player.error().message.c_str());
        cluster::LiveOptions options;
        static_cast<cluster::ClusterOptions&>(options) = (*player)->options();
        options.durable = false;
        options.rate = 0.25; // a busy machine has time enough
        auto cluster = test::makeCluster(options);
        QVERIFY2(cluster, cluster ? "" : cluster.error().message.c_str());
        QSignalSpy finished(player->get(), &ScenarioPlayer::finished);
        (*player)->follow(**cluster);
        QVERIFY(!finished.isEmpty() || finished.wait(60'000));
        std::string failures;
        for (const Failure& failure : (*player)->report().failures)
            failures += "line " + std::to_string(failure.line) + ": " + failure.message + "\n";
        QVERIFY2((*player)->report().passed(), failures.c_str());
    }
};

RAFTARIUM_TEST(TestLiveScenarios, QCoreApplication)

} // namespace livescenarios_test

#include "livescenarios_test.moc"
