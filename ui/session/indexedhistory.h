// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/indexer.h"
#include "raftcore/trace/history.h"

#include <atomic>
#include <mutex>
#include <thread>

namespace ui {

// A history together with the index of its trace. A long backlog, such as a recording that is still loading, is read on
// a thread that makes the keyframes in the same pass. All calls come from one thread.
class IndexedHistory : public raft::trace::History {
public:
    explicit IndexedHistory(raft::trace::History&& walked);
    ~IndexedHistory() override;

    const raft::index::RunIndex& index() const { return isReading() ? m_shown : m_indexer.index(); }
    bool isReading() const { return m_thread.joinable(); }
    std::uint64_t available() const
    {
        return isReading() ? m_shown.size() : store().size();
    } // events that may be shown

    void takeProgress();             // updates index() and isReading() from the thread
    void finishUnlessFromFile();     // waits for the thread
    void indexUpTo(std::uint64_t n); // does nothing while the thread reads

private:
    void read(raft::trace::History history);

    raft::index::Indexer m_indexer; // belongs to the thread while that runs
    raft::index::RunIndex m_shown;
    const bool m_isFromFile;
    std::mutex m_mutex;
    raft::index::RunIndex m_published; // guarded by m_mutex
    std::atomic<bool> m_isDone = false;
    std::atomic<bool> m_isDropped = false;
    std::thread m_thread;
};

} // namespace ui
