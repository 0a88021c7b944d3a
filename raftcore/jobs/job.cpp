// SPDX-License-Identifier: MIT
#include "raftcore/jobs/job.h"

#include <utility>

namespace raft {

void Job::Context::post(Callback callback) const
{
    auto unlessCanceled = [context = *this, callback = std::move(callback)] {
        if (!context.isCanceled())
            callback();
    };
    if (!isCanceled())
        QMetaObject::invokeMethod(&job->m_receiver, std::move(unlessCanceled), Qt::QueuedConnection);
}

Job::~Job()
{
    cancel();
    for (const auto& thread : m_abandoned)
        thread->wait();
}

void Job::start(Work work, QThread::Priority priority)
{
    cancel();
    m_thread.reset(QThread::create([context = Context{this, m_generation}, work = std::move(work)]() mutable {
        // The work's captures are freed before the result is posted, so that the owner does not wait for that.
        Callback finish = std::exchange(work, nullptr)(context);
        context.post([job = context.job, finish = std::move(finish)] {
            job->cancel(); // The work has returned, so this only joins the thread.
            if (finish)
                finish();
        });
    }));
    m_thread->start(priority);
}

void Job::cancel()
{
    ++m_generation;
    if (m_thread)
        m_thread->wait();
    m_thread.reset();
}

void Job::abandon()
{
    ++m_generation;
    std::erase_if(m_abandoned, [](const auto& thread) { return thread->isFinished() && thread->wait(); });
    if (m_thread)
        m_abandoned.push_back(std::move(m_thread));
}

} // namespace raft
