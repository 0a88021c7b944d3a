// SPDX-License-Identifier: MIT
#include "ui/session/indexedhistory.h"

#include "raftcore/analysis/narration/labels.h"

namespace ui {

namespace {

constexpr std::uint64_t longBacklog = 250'000;
constexpr std::uint64_t readPortion = 32'768;

} // namespace

IndexedHistory::IndexedHistory(History&& walked)
    : History(std::move(walked))
    , m_indexer(store().header(), annotatorFor(store().header()))
    , m_isFromFile(!store().loading().isDone || store().loading().end > raft::Time())
{
    const bool isLong = !store().loading().isDone || store().size() > longBacklog;
    m_indexer.catchUp(store(), isLong ? readPortion : store().size());
    if (!isLong)
        return;
    m_shown = m_published = m_indexer.index();
    stateAfter(0); // never ahead of the index
    m_thread = std::thread(&IndexedHistory::read, this, sibling());
}

IndexedHistory::~IndexedHistory()
{
    m_isDropped = true;
    if (isReading())
        m_thread.join();
}

void IndexedHistory::read(History history)
{
    const raft::trace::TraceStore& trace = history.store();
    history.walkTo(m_indexer.index().size());
    bool hasEnded = false; // the file's hash may still be being checked
    while (!m_isDropped && !hasEnded) {
        const bool isLoaded = trace.loading().isDone;
        const std::uint64_t n = m_indexer.index().size();
        const std::uint64_t count =
            trace.forEach(n + 1, n + readPortion, [&](const raft::trace::Event& event) {
                history.apply(event);
                m_indexer.add(event);
                hasEnded = std::holds_alternative<raft::trace::Ended>(event.body);
                return true;
            });
        {
            const std::lock_guard lock(m_mutex);
            m_published = m_indexer.index();
        }
        if (count == readPortion)
            continue;
        if (isLoaded)
            break;
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    m_isDone = true;
}

void IndexedHistory::takeProgress()
{
    if (m_isDone && isReading())
        m_thread.join();
    const std::lock_guard lock(m_mutex);
    if (!isReading())
        m_published = {};
    m_shown = m_published;
}

void IndexedHistory::finishUnlessFromFile()
{
    if (isReading() && !m_isFromFile)
        m_thread.join();
}

void IndexedHistory::indexUpTo(std::uint64_t n)
{
    if (!isReading() && n > m_indexer.index().size())
        m_indexer.catchUp(store(), n);
}

} // namespace ui
