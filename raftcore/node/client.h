// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/raftnode.h"

#include <QPointer>

#include <algorithm>
#include <future>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace raft::client {

// How a type becomes an entry's bytes and comes back. Deserializing what another program wrote may fail: it then returns
// nothing, or throws. Several threads may deserialize at once.
template <class T>
struct TextSerializer;
template <>
struct TextSerializer<std::string> {
    static std::string serialize(const std::string& value) { return value; }
    static std::optional<std::string> deserialize(std::string_view bytes) { return std::string(bytes); }
};

// ---------------------------------------------------------------- requests

struct InSession { // clientsession.h keeps these numbers
    Index session;
    std::uint64_t serial = 0;       // of the batch's first entry; from 1
    std::uint64_t acknowledged = 0; // the client has the answers to all serials below
};
template <class T>
struct AppendEntries { // a batch, appended whole or not at all
    std::vector<T> entries;
    std::optional<Index> prevLogIndex = {}; // rejected unless the log has this entry and no value after it …
    std::optional<Term> prevLogTerm = {};   // … with this term
    std::optional<InSession> session = {}; // then it takes effect once, however often it is sent
};
struct IndexRange { // committed entries, both ends included
    Index from, to;
    bool stopsAtEnd = false; // If the log ends before `to`, the answer does too.
    // The answer ends before the value with which its values would exceed this size, unless that is its first.
    std::uint64_t maxBytes = UINT64_MAX;

    // All that was committed before this request, from `from` on, but at most `count` entries and `bytes` of values.
    static IndexRange toEnd(Index from, std::uint64_t count = Index::limit, std::uint64_t bytes = UINT64_MAX)
    {
        return {from, from + (std::min<std::uint64_t>(count, Index::limit) - 1), true, bytes};
    }
};
struct Read { // what the state machine says to a question, changing nothing
    std::string query;                   // "get x", for the map of names to texts
    ReadMode mode = ReadMode::ReadIndex; // how it is kept from being stale
};
struct OpenSession { // its id is `lastIndex` of the response
    std::uint64_t limit = 0; // of open sessions in the whole cluster; 0 = the node's `maxSessions`
};
struct CloseSession {
    Index session;
};
template <class T>
using Request = std::variant<AppendEntries<T>, IndexRange, Read, OpenSession, CloseSession>;

// ---------------------------------------------------------------- responses

template <class T>
struct LogEntry {
    Index index;
    Term term;
    std::optional<T> value; // none: an entry of the nodes, a batch that had no effect, or one in Accepted::undecoded
};
struct Undecoded { // an entry of a client that did not deserialize
    Index index;
    std::string bytes;
};
template <class T>
struct Accepted {
    std::vector<LogEntry<T>> entries; // those appended, or those asked for
    Index lastIndex;                  // of the last of them; of a read: it saw the state after this one
    std::string result;               // what the state machine said; to an append a line for each entry
    std::optional<ReadMode> mode = {}; // of a read: how it was answered
    std::vector<Undecoded> undecoded = {}; // those of `entries` that lack their value only because it is no T
};
struct Rejected {
    using Class = RequestRejected::Class; // Refused: certainly not done. OutcomeUnknown: it may be done
    Why reason;
    Class kind = Class::Refused;
};
template <class T>
using Response = std::variant<Accepted<T>, Rejected>;

// ---------------------------------------------------------------- the client

// Speaks to one node, which finds the leader by itself. Copies share the channel; the node stops with the last one.
template <class T, class Serializer = TextSerializer<T>>
class Client {
public:
    explicit Client(std::unique_ptr<NodeChannel> channel) : m_channel(std::move(channel)) {}

    // Any thread.
    std::future<Response<T>> send(Request<T> request) { return futureOf(std::move(request)); }
    // Any thread. `done` is called once, on the channel's callback thread.
    void send(Request<T> request, std::function<void(Response<T>)> done)
    {
        submit(std::move(request), [done = std::move(done)](Response<T> response) mutable -> NodeChannel::Finish {
            return [done = std::move(done), kept = std::make_shared<Response<T>>(std::move(response))] { done(std::move(*kept)); };
        });
    }
    // Any thread. `done` is called from the event loop of `context`'s thread, and not at all once `context` is gone.
    void send(Request<T> request, QObject* context, std::function<void(Response<T>)> done)
    {
        auto arrived = std::make_shared<std::optional<Response<T>>>();
        auto delivery = NodeChannel::callWhenReleased(context, [arrived, done = std::move(done)] {
            if (*arrived) // It is not if the serializer has thrown.
                done(std::move(**arrived));
        });
        submit(std::move(request), [arrived, held = std::make_shared<std::shared_ptr<void>>(std::move(delivery))](Response<T> response) {
            *arrived = std::move(response);
            held->reset();
            return NodeChannel::Finish();
        });
    }
    // Any thread. Adds or removes a member, or transfers leadership.
    std::future<Response<T>> administer(AdminRequest request) { return futureOf(toAdminOrder(request)); }
    // Any thread. See NodeChannel::cancelChanges().
    std::future<Response<T>> cancelChanges() { return futureOf(AdminOrder(CancelChanges{})); }
    // Any thread. See NodeChannel::trim().
    std::future<Response<T>> trim(Index upTo) { return futureOf(AdminOrder(Trim{upTo})); }
    // Any thread. See NodeChannel::subscribe().
    quint64 subscribe(Index from, std::function<void(Response<T>)> receiver)
    {
        return m_channel->subscribe(from, decodingFor(std::move(receiver)));
    }
    quint64 subscribe(Index from, QObject* context, std::function<void(Response<T>)> receiver)
    {
        return m_channel->subscribe(from, context, decodingFor(std::move(receiver)));
    }
    void unsubscribe(quint64 subscription) { m_channel->unsubscribe(subscription); }
    NodeStatus status() const { return m_channel->status(); }
    NodeChannel& channel() const { return *m_channel; }

    static NodeChannel::Body encode(Request<T> request)
    {
        return std::visit(Overloaded{
                              [](const AppendEntries<T>& append) -> NodeChannel::Body {
                                  AppendRequest body{{}, append.prevLogIndex, append.prevLogTerm};
                                  if (append.session) {
                                      body.session = append.session->session;
                                      body.sessionSerial = append.session->serial;
                                      body.acknowledged = append.session->acknowledged;
                                      body.needsSession = true;
                                  }
                                  for (const T& entry : append.entries)
                                      body.entries.push_back(Serializer::serialize(entry));
                                  return body;
                              },
                              [](const IndexRange& range) -> NodeChannel::Body {
                                  return RangeRequest{range.from, range.to, range.stopsAtEnd, range.maxBytes};
                              },
                              [](const Read& read) -> NodeChannel::Body {
                                  return ReadRequest{read.query, read.mode};
                              },
                              [](const OpenSession& open) -> NodeChannel::Body {
                                  return RegisterRequest{open.limit};
                              },
                              [](const CloseSession& close) -> NodeChannel::Body {
                                  return CloseRequest{close.session};
                              },
                          },
                          request);
    }
    static Response<T> decode(const Answer& answer)
    {
        return decodeWith(answer, [](std::size_t, const std::string& bytes) { return deserialize(bytes); });
    }

private:
    template <class, class>
    friend class Session;
    using Prepare = std::function<NodeChannel::Finish(Response<T>)>; // as in NodeChannel

    static std::optional<T> deserialize(const std::string& bytes)
    {
#ifdef __cpp_exceptions
        try {
            return Serializer::deserialize(bytes);
        } catch (...) {
            return std::nullopt;
        }
#else
        return Serializer::deserialize(bytes);
#endif
    }
    template <class ValueOf>
    static Response<T> decodeWith(const Answer& answer, const ValueOf& valueOf)
    {
        return std::visit(Overloaded{
                              [&valueOf](const RequestAccepted& accepted) -> Response<T> {
                                  Accepted<T> response{{}, accepted.lastIndex, accepted.result, accepted.mode};
                                  Index index(accepted.lastIndex.value() + 1 - accepted.entries.size());
                                  response.entries.reserve(accepted.entries.size());
                                  for (const EntryPtr& entry : accepted.entries) {
                                      if (!accepted.indexes.empty())
                                          index = accepted.indexes[response.entries.size()];
                                      LogEntry<T> typed{index, entry->term, std::nullopt};
                                      if (entry->type == EntryType::Command && !isAdminEntry(*entry)) {
                                          typed.value = valueOf(response.entries.size(), entry->data);
                                          if (!typed.value)
                                              response.undecoded.push_back({index, entry->data});
                                      }
                                      response.entries.push_back(std::move(typed));
                                      index = index.next();
                                  }
                                  return response;
                              },
                              [](const RequestRejected& rejected) -> Response<T> {
                                  return Rejected{rejected.reason, rejected.kind};
                              },
                          },
                          answer);
    }
    void submit(const AdminOrder& order, Prepare prepare)
    {
        m_channel->submit(order, [prepare = std::move(prepare)](const Answer& answer) { return prepare(decode(answer)); });
    }
    void submit(Request<T> request, Prepare prepare)
    {
        NodeChannel::Body body = encode(std::move(request));
        const auto* append = std::get_if<AppendRequest>(&body);
        if (append == nullptr)
            return m_channel->submit(std::move(body), [prepare = std::move(prepare)](const Answer& answer) { return prepare(decode(answer)); });
        // The response repeats the batch, so it is decoded here, and not on the node's thread.
        auto values = std::make_shared<std::vector<std::optional<T>>>();
        values->reserve(append->entries.size());
        for (const std::string& bytes : append->entries)
            values->push_back(deserialize(bytes));
        m_channel->submit(std::move(body), [values = std::move(values), prepare = std::move(prepare)](const Answer& answer) {
            return prepare(decodeWith(answer, [&values](std::size_t place, const std::string&) { return std::move(values->at(place)); }));
        });
    }
    // The callback thread has no part in it, so a callback may wait for the future. `amend` sees the response first.
    template <class Asked>
    std::future<Response<T>> futureOf(Asked asked, std::function<void(Response<T>&)> amend = {})
    {
        auto promise = std::make_shared<std::promise<Response<T>>>();
        std::future<Response<T>> future = promise->get_future();
        submit(std::move(asked), [promise, amend = std::move(amend)](Response<T> response) {
            if (amend)
                amend(response);
            promise->set_value(std::move(response));
            return NodeChannel::Finish();
        });
        if (!m_channel->isNodeThread())
            return future;
        return std::async(std::launch::deferred, [future = std::move(future), node = std::this_thread::get_id()]() mutable -> Response<T> {
            if (std::this_thread::get_id() == node && future.wait_for(Duration::zero()) != std::future_status::ready)
                return Rejected{why::BadRequest{"the state machine cannot wait for its own node"}, Rejected::Class::OutcomeUnknown};
            return future.get();
        });
    }
    static NodeChannel::Done decodingFor(std::function<void(Response<T>)> receiver)
    {
        return [receiver = std::move(receiver)](const Answer& answer) { receiver(decode(answer)); };
    }

    std::shared_ptr<NodeChannel> m_channel;
};

} // namespace raft::client
