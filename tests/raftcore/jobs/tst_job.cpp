// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/jobs/job.h"
#include "tests/support/testclass.h"

#include <future>

namespace tst_job {

using raft::Job;

class JobTest : public QObject {
    Q_OBJECT

    // Work whose callback notes `value`.
    Job::Work noting(int value)
    {
        return [this, value](const Job::Context&) { return [this, value] { m_notes << value; }; };
    }

    // Returns when a progress report waits in the event queue. The work then runs until it is canceled.
    void startEndless(Job& job)
    {
        const auto posted = std::make_shared<std::promise<void>>();
        const auto hasPosted = posted->get_future();
        job.start([this, posted](const Job::Context& context) {
            context.post([this] { m_notes << -1; });
            posted->set_value();
            while (!context.isCanceled())
                QThread::yieldCurrentThread();
            ++m_returned;
            return [this] { m_notes << -2; };
        });
        hasPosted.wait();
    }

    QList<int> m_notes;
    std::atomic<int> m_returned = 0;

private Q_SLOTS:
    void init()
    {
        m_notes.clear();
        m_returned = 0;
    }

    void progressAndResultArriveInOrderOnTheGuiThread()
    {
        Job job;
        job.start([&](const Job::Context& context) {
            context.post([&] { m_notes << (job.isBusy() ? 1 : -1); });
            return [&, worker = QThread::currentThreadId()] {
                QVERIFY(worker != QThread::currentThreadId() && QThread::currentThread() == thread());
                m_notes << (job.isBusy() ? -2 : 2);
            };
        });
        QVERIFY(job.isBusy());
        QTRY_COMPARE(m_notes, (QList{1, 2}));
        job.start([](const Job::Context&) { return nullptr; });
        QTRY_VERIFY(!job.isBusy());
    }

    void cancelRestartAndDestructionWaitAndDropCallbacks()
    {
        auto job = std::make_unique<Job>();
        startEndless(*job);
        job->cancel();
        QVERIFY(m_returned == 1 && !job->isBusy());
        startEndless(*job);
        job->start(noting(1));
        QVERIFY(m_returned == 2);
        QTRY_VERIFY(!job->isBusy());
        startEndless(*job);
        job.reset();
        QVERIFY(m_returned == 3);
        QCoreApplication::sendPostedEvents();
        QCOMPARE(m_notes, QList{1});
    }

    void aResultInTheEventQueueIsDropped()
    {
        Job job;
        std::promise<QThread*> worker;
        job.start([&](const Job::Context& context) {
            worker.set_value(QThread::currentThread());
            return noting(-1)(context);
        });
        worker.get_future().get()->wait();
        job.start(noting(1));
        QTRY_VERIFY(!job.isBusy());
        QCOMPARE(m_notes, QList{1});
    }

    void onlyTheDestructorWaitsForAbandonedWork()
    {
        std::promise<void> gate;
        auto job = std::make_unique<Job>();
        job->start([this, opened = gate.get_future().share()](const Job::Context& context) {
            opened.wait();
            m_returned += context.isCanceled() ? 1 : 0;
            return noting(-1)(context);
        });
        job->abandon();
        const bool wasBusy = job->isBusy();
        job->start(noting(1));
        const bool hasFinished = QTest::qWaitFor([&] { return !job->isBusy(); });
        gate.set_value();
        job.reset();
        QVERIFY(!wasBusy && hasFinished && m_returned == 1);
        QCOMPARE(m_notes, QList{1});
    }

    void aCallbackMayRestartOrDestroyTheJob()
    {
        auto job = std::make_unique<Job>();
        const auto destroying = [&](const Job::Context&) { return [&] { job.reset(); }; };
        job->start([&](const Job::Context&) { return [&] { job->start(destroying); }; });
        QTRY_VERIFY(!job);
    }
};

RAFTARIUM_TEST(JobTest, QCoreApplication)

} // namespace tst_job

#include "tst_job.moc"
