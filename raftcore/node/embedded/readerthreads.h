// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/embedded/subscriptions.h"
#include "raftcore/node/raftnode.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace raft {

// Copies and decodes the entries of ranges and subscriptions, so that the node's thread stays free for appends. The
// user's callbacks still run on the node's thread, to which all functions belong that do not say otherwise.
class ReaderThreads {
public:
    using Prepare = NodeChannel::Prepare;
    struct Reader {
        Subscriptions::Receiver receiver;
        Subscriptions::Backlog backlog;
    };

    // `announce` is called on any thread, and must have finish() called soon.
    explicit ReaderThreads(std::function<void()> announce);
    ~ReaderThreads(); // any thread, after drain()
    Q_DISABLE_COPY_MOVE(ReaderThreads)

    static void answerAtOnce(const Answer& answer, const Prepare& prepare); // any thread
    void answer(std::function<Answer()> read, std::shared_ptr<const Prepare> prepare);
    Reader newReader(Prepare prepare); // any thread

    void finish(); // calls the callbacks that are ready
    void drain();  // waits for all of them, and calls them

private:
    struct Feed;
    struct Job {
        std::function<Answer()> read{}; // null: the job is only to free `answer`
        std::shared_ptr<const Prepare> prepare{};
        std::shared_ptr<Feed> feed{}; // null for a range
        std::unique_ptr<const Answer> answer{};
        NodeChannel::Finish finish{};
    };

    void start(Job job);
    void work();
    void push(const std::shared_ptr<Feed>& feed, const Answer& answer);
    void serve(const std::shared_ptr<Feed>& feed);

    std::function<void()> m_announce;
    std::vector<std::thread> m_threads; // They start when they are first needed.
    std::size_t m_unfinished = 0;       // jobs with a `read`

    std::mutex m_mutex; // for the rest
    std::condition_variable m_hasWork, m_hasResult;
    std::deque<Job> m_waiting, m_ready;
    std::size_t m_idleThreads = 0;
    bool m_isEnding = false;
};

} // namespace raft
