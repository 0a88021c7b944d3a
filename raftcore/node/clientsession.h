// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/client.h"

#include <map>
#include <mutex>

namespace raft::client {

// A client's session (dissertation §6.3): what is sent in it takes effect once, however often and at whichever nodes
// it is sent. It gives each batch its serial, and tells the cluster which answers it has, so that they need not be
// kept. One session belongs to one client; its functions may be called from any thread. Copies share the session.
//
// A batch whose outcome is unknown is sent again with retry(), through any node, until an answer comes. It must be
// one and the same batch: the cluster knows it by its serial. Once its outcome was unknown, a retry is refused by
// nobody: that this try was not done does not say that none was. Only a condition that has failed settles all tries.
template <class T, class Serializer = TextSerializer<T>>
class Session {
public:
    using Node = Client<T, Serializer>;

    // Asks for a new session. `limit`: of open sessions in the whole cluster, 0 = the node's own (`maxSessions`); when
    // more are open, the least recently used expires.
    static std::variant<Session, Rejected> open(const Node& node, std::uint64_t limit = 0)
    {
        Response<T> response = Node(node).send(OpenSession{limit}).get();
        if (auto* rejected = std::get_if<Rejected>(&response))
            return *rejected;
        return Session(std::get<Accepted<T>>(response).lastIndex, 1);
    }
    // Goes on with a session that was opened before, as after a restart. Its new batches must not have the serials of earlier
    // ones, so they begin at the microseconds since 1970. Retry the earlier batches first: append() gives them up.
    explicit Session(Index id)
        : Session(id, static_cast<std::uint64_t>(
                          std::chrono::duration_cast<Duration>(std::chrono::system_clock::now().time_since_epoch()).count()))
    {
    }

    Index id() const { return m_state->id; }

    // The next batch. `serial`, when given, is set to the batch's: what retry() wants. `prevLogIndex` is as in AppendEntries.
    std::future<Response<T>> append(Node node, std::vector<T> entries, std::uint64_t* serial = nullptr,
                                    std::optional<Index> prevLogIndex = {})
    {
        // Batches must reach the node in the order of their serials, or the later ones could push this one out of the session.
        const std::lock_guard lock(m_state->appending);
        const std::uint64_t first = m_state->number(entries.size());
        if (serial != nullptr)
            *serial = first;
        return retry(std::move(node), first, std::move(entries), prevLogIndex);
    }
    // The batch of `serial` again, with the same condition. One that was answered is known until the next one is sent.
    std::future<Response<T>> retry(Node node, std::uint64_t serial, std::vector<T> entries,
                                   std::optional<Index> prevLogIndex = {})
    {
        AppendEntries<T> request{std::move(entries), prevLogIndex, {}, InSession{id(), serial, m_state->begin(serial)}};
        return node.futureOf(Request<T>(std::move(request)), [state = m_state, serial](Response<T>& response) {
            if (auto* rejected = std::get_if<Rejected>(&response); rejected != nullptr && !isFinal(*rejected))
                rejected->kind = state->reject(serial, rejected->kind);
            else
                state->end(serial);
        });
    }
    // An unknown outcome is not asked after any more.
    void giveUp(std::uint64_t serial) { m_state->end(serial); }
    // Ends the session: nothing in it can take effect any more.
    std::future<Response<T>> close(Node node) { return node.send(CloseSession{id()}); }

private:
    Session(Index id, std::uint64_t firstSerial) : m_state(std::make_shared<State>())
    {
        m_state->id = id;
        m_state->next = m_state->endedBelow = firstSerial;
    }

    static bool isFinal(const Rejected& rejected)
    {
        const auto* moved = std::get_if<why::LogMoved>(&rejected.reason);
        return moved != nullptr && moved->expectedIndex <= moved->lastIndex && rejected.kind == Rejected::Class::Refused;
    }

    struct State {
        Index id;
        std::mutex appending;
        std::mutex mutex; // for the rest
        std::uint64_t next = 1;
        std::uint64_t endedBelow = 1; // A batch below this one that is not open may have been accepted.
        struct Tries {
            std::size_t underWay = 0;
            bool mayBeDone = false; // the outcome of one of them is unknown
        };
        std::map<std::uint64_t, Tries> open; // the batches without an answer, by their first serials

        std::uint64_t number(std::size_t entries)
        {
            const std::lock_guard lock(mutex);
            const std::uint64_t first = next;
            next += std::max<std::size_t>(entries, 1);
            open.try_emplace(first);
            return first;
        }
        // What the client has the answers to.
        std::uint64_t begin(std::uint64_t first)
        {
            const std::lock_guard lock(mutex);
            ++open.try_emplace(first, Tries{0, first < endedBelow}).first->second.underWay;
            return open.begin()->first;
        }
        // A try that was refused was not done, but one before it may have been.
        Rejected::Class reject(std::uint64_t first, Rejected::Class kind)
        {
            const std::lock_guard lock(mutex);
            const auto batch = open.find(first);
            if (batch == open.end())
                return Rejected::Class::OutcomeUnknown; // another try was answered, or nobody asks any more
            Tries& tries = batch->second;
            --tries.underWay;
            tries.mayBeDone = tries.mayBeDone || kind != Rejected::Class::Refused;
            if (tries.mayBeDone || tries.underWay > 0)
                return Rejected::Class::OutcomeUnknown;
            open.erase(batch);
            return kind;
        }
        void end(std::uint64_t first)
        {
            const std::lock_guard lock(mutex);
            open.erase(first);
            endedBelow = std::max(endedBelow, first + 1);
        }
    };
    std::shared_ptr<State> m_state;
};

} // namespace raft::client
