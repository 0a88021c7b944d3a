// SPDX-License-Identifier: MIT
#include "raftcore/node/embedded/readerthreads.h"

#include <utility>

namespace raft {

// What one subscriber has been handed, and has not begun to decode.
struct ReaderThreads::Feed {
    std::shared_ptr<const Prepare> prepare;
    std::deque<RequestAccepted> batches{};
    std::size_t bytes = 0; // of `batches`
    std::optional<RequestRejected> end{};
    bool hasJob = false;
};

ReaderThreads::ReaderThreads(std::function<void()> announce) : m_announce(std::move(announce)) { }

ReaderThreads::~ReaderThreads()
{
    {
        const std::scoped_lock lock(m_mutex);
        m_isEnding = true;
    }
    m_hasWork.notify_all();
    for (std::thread& thread : m_threads)
        thread.join();
}

void ReaderThreads::answerAtOnce(const Answer& answer, const Prepare& prepare)
{
    if (const NodeChannel::Finish finish = prepare(answer))
        finish();
}

void ReaderThreads::answer(std::function<Answer()> read, std::shared_ptr<const Prepare> prepare)
{
    start({std::move(read), std::move(prepare)});
}

void ReaderThreads::start(Job job)
{
    constexpr std::size_t maxThreads = 4; // so that one slow reader does not hold up all others
    m_unfinished += job.read ? 1U : 0U;
    std::unique_lock lock(m_mutex);
    m_waiting.push_back(std::move(job));
    const bool needsThread = m_waiting.size() > m_idleThreads && m_threads.size() < maxThreads;
    lock.unlock();
    if (needsThread)
        m_threads.emplace_back(&ReaderThreads::work, this);
    m_hasWork.notify_one();
}

// A job goes back to the node's thread even without a callback, so that the user's functions are destroyed there.
void ReaderThreads::work()
{
    for (;;) {
        std::unique_lock lock(m_mutex);
        ++m_idleThreads;
        m_hasWork.wait(lock, [this] { return m_isEnding || !m_waiting.empty(); });
        --m_idleThreads;
        if (m_isEnding)
            return;
        Job job = std::move(m_waiting.front());
        m_waiting.pop_front();
        lock.unlock();
        if (!job.read)
            continue;
        job.answer = std::make_unique<const Answer>(std::exchange(job.read, nullptr)());
        job.finish = (*job.prepare)(*job.answer);
        if (!job.finish)
            job.answer.reset();
        lock.lock();
        m_ready.push_back(std::exchange(job, {}));
        if (m_ready.size() == 1)
            m_announce();
        m_hasResult.notify_one();
    }
}

void ReaderThreads::finish()
{
    std::unique_lock lock(m_mutex);
    std::deque<Job> ready = std::exchange(m_ready, {});
    lock.unlock();
    for (Job& job : ready) {
        --m_unfinished;
        if (job.finish)
            job.finish();
        if (job.feed) {
            job.feed->hasJob = false;
            serve(job.feed);
        } else if (job.answer) { // Freeing a million entries takes as long as making them.
            start({.answer = std::move(job.answer)});
        }
    }
}

void ReaderThreads::drain()
{
    while (m_unfinished > 0) {
        std::unique_lock lock(m_mutex);
        m_hasResult.wait(lock, [this] { return !m_ready.empty(); });
        lock.unlock();
        finish();
    }
}

// ---------------------------------------------------------------- subscriptions

ReaderThreads::Reader ReaderThreads::newReader(Prepare prepare)
{
    const auto feed = std::make_shared<Feed>(Feed{std::make_shared<const Prepare>(std::move(prepare))});
    return {[this, feed](const Answer& answer) { push(feed, answer); }, [feed] { return feed->bytes; }};
}

// A subscriber that keeps up gets all that was applied before its end. One that is far behind must not delay
// unsubscribe() or the node's stop.
void ReaderThreads::push(const std::shared_ptr<Feed>& feed, const Answer& answer)
{
    if (const auto* batch = std::get_if<RequestAccepted>(&answer)) {
        feed->batches.push_back(*batch);
        feed->bytes += Subscriptions::bytesOf(*batch);
    } else {
        feed->end = std::get<RequestRejected>(answer);
        const bool isLogAtFault = std::holds_alternative<why::BadRequest>(feed->end->reason);
        if (!isLogAtFault && feed->bytes >= Subscriptions::farBehindBytes) {
            feed->batches.clear();
            feed->bytes = 0;
        }
    }
    serve(feed);
}

void ReaderThreads::serve(const std::shared_ptr<Feed>& feed)
{
    if (feed->hasJob)
        return;
    if (feed->batches.empty()) {
        if (const std::optional<RequestRejected> end = std::exchange(feed->end, std::nullopt))
            answerAtOnce(*end, *feed->prepare);
        return;
    }
    // Each job costs two changes of thread, so small batches travel together.
    RequestAccepted joined;
    for (std::size_t bytes = 0; !feed->batches.empty() && bytes < Subscriptions::batchBytes / 2;
         feed->batches.pop_front()) {
        const RequestAccepted& batch = feed->batches.front();
        const std::size_t size = Subscriptions::bytesOf(batch);
        bytes += size;
        feed->bytes -= size;
        joined.entries.insert(joined.entries.end(), batch.entries.begin(), batch.entries.end());
        joined.indexes.insert(joined.indexes.end(), batch.indexes.begin(), batch.indexes.end());
        joined.lastIndex = batch.lastIndex;
    }
    feed->hasJob = true;
    start(
        {[joined = std::move(joined)]() mutable { return Answer(std::move(joined)); }, feed->prepare, feed});
}

} // namespace raft
