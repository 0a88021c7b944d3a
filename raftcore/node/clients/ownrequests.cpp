// SPDX-License-Identifier: MIT
// How a client's request comes in, and how its answer goes out.
#include "raftcore/node/clients/ownrequests.h"

#include "raftcore/node/replica/entrymarks.h"
#include "raftcore/wire/encoder.h"

#include <algorithm>
#include <utility>

namespace raft {

void limitNumbers(ClientRequest& request)
{
    const auto limit = []<class Number>(Number& number) {
        number = std::min(number, Number(Number::limit - 1));
    };
    if (auto* range = std::get_if<RangeRequest>(&request.body)) {
        limit(range->from);
        limit(range->to);
    } else if (auto* close = std::get_if<CloseRequest>(&request.body)) {
        limit(close->session);
    } else if (auto* append = std::get_if<AppendRequest>(&request.body)) {
        limit(append->session);
        if (append->prevLogIndex)
            limit(*append->prevLogIndex);
        if (append->prevLogTerm)
            limit(*append->prevLogTerm);
        if (append->session.isZero())
            append->acknowledged = append->sessionSerial = 0;
    }
}

void OwnRequests::submit(std::vector<ClientRequest> asked)
{
    for (ClientRequest& request : asked) {
        limitNumbers(request);
        if (std::optional<Why> why = reasonToRefuse(request)) {
            host().answer(request.client, request.serial,
                          RequestRejected{std::move(*why), RequestRejected::Class::Refused});
            continue;
        }
        if (const auto* read = std::get_if<ReadRequest>(&request.body);
            read != nullptr && read->mode == ReadMode::Local) {
            answerLocally(request);
            continue;
        }
        OpenRequest pending;
        pending.entries = entriesOf(request);
        if (const auto* append = std::get_if<AppendRequest>(&request.body))
            pending.session = append->session;
        pending.request = std::move(request);
        begin(requests().enter(std::move(pending)));
    }
    requests().dispatch();
}

std::optional<Why> OwnRequests::reasonToRefuse(const ClientRequest& request) const
{
    std::optional<Why> why =
        std::visit(Overloaded{
                       [&](const RangeRequest& range) -> std::optional<Why> {
                           if (range.from.isZero() || range.to < range.from)
                               return why::BadRequest{
                                   "a range needs a first index of at least 1 and a last one not below it"};
                           return std::nullopt;
                       },
                       [&](const AppendRequest& append) { return reasonToRefuse(append, request); },
                       [&](const ReadRequest& read) -> std::optional<Why> {
                           if (committed().mode() == CommittedLog::Mode::Plain || requests().holdsAppends())
                               return noStateToQuery();
                           if (!machine().isQuestion(read.query))
                               return why::BadRequest{"not a question: " + read.query};
                           return std::nullopt;
                       },
                       [](const auto&) { return std::optional<Why>(); },
                   },
                   request.body);
    if (!why)
        why = reasonOfSize(request);
    if (const std::size_t waiting = requests().countFor(raft().id());
        !why && waiting >= options().maxRequests)
        return why::TooManyWaiting{waiting, options().maxRequests};
    return why;
}

std::optional<Why> OwnRequests::reasonToRefuse(const AppendRequest& append,
                                               const ClientRequest& request) const
{
    if (append.entries.empty())
        return why::BadRequest{"the batch holds no entries"};
    if (append.needsSession && append.session.isZero())
        return why::SessionUnknown{};
    if (append.needsSession && append.sessionSerial == 0)
        return why::BadRequest{"serials begin at 1"};
    const std::uint64_t largest = std::max(request.serial, append.sessionSerial) + append.entries.size();
    if (std::max(largest, append.sessionSerial) >= Index::limit || append.acknowledged >= Index::limit)
        return why::BadRequest{"serials lie below 2^53"};
    return std::nullopt;
}

std::optional<Why> OwnRequests::reasonOfSize(const ClientRequest& request) const
{
    const bool mayBeLarge = options().maxBatchBytes != 0;
    std::size_t bytes = 0;
    if (const auto* append = std::get_if<AppendRequest>(&request.body)) {
        if (mayBeLarge && append->entries.size() > wire::mostEntries)
            return why::BadRequest{"a batch holds at most " + std::to_string(wire::mostEntries) + " entries"};
        const std::uint64_t largest =
            std::max(request.serial, append->sessionSerial) + append->entries.size();
        for (const std::string& data : append->entries) {
            bytes += mayBeLarge
                ? data.size()
                : wire::encodedSize(ForwardedEntry{EntryType::Command, request.client, largest,
                                                   append->session, append->acknowledged, data});
        }
    } else if (const auto* read = std::get_if<ReadRequest>(&request.body); read != nullptr && mayBeLarge) {
        bytes = read->query.size();
    }
    const std::size_t limit = mayBeLarge ? options().maxBatchBytes : options().raft.maxAppendBytes;
    return bytes > limit ? std::optional<Why>(why::TooLarge{bytes, limit}) : std::nullopt;
}

// What goes through the log for a request; nothing for what only asks.
std::vector<ForwardedEntry> OwnRequests::entriesOf(const ClientRequest& request) const
{
    std::vector<ForwardedEntry> entries;
    const auto one = [&](EntryType type, Index session, std::string data) {
        entries.push_back(ForwardedEntry{type, request.client, request.serial, session, 0, std::move(data)});
    };
    std::visit(
        Overloaded{
            [&](const AppendRequest& append) {
                std::uint64_t serial = append.sessionSerial != 0 ? append.sessionSerial : request.serial;
                std::uint64_t acknowledged = append.acknowledged;
                if (append.session.isZero() && request.attempt > 0 && !isOld(OldBehavior::ForwardsOnce))
                    acknowledged = entrymark::ofAttempt(request.attempt);
                entries.reserve(append.entries.size());
                for (const std::string& data : append.entries)
                    entries.push_back(ForwardedEntry{EntryType::Command, request.client, serial++,
                                                     append.session, acknowledged, data});
            },
            [&](const ReadRequest& read) {
                if (read.mode != ReadMode::Log)
                    return;
                one(EntryType::Command, Index(), read.query);
                entries.back().acknowledged = isEmbedded() ? entrymark::query : 0;
            },
            [&](const RegisterRequest& open) {
                one(EntryType::Session, Index(),
                    SessionTable::registering(open.limit != 0 ? open.limit : options().maxSessions));
            },
            [&](const CloseRequest& close) {
                one(EntryType::Session, close.session, std::string(SessionTable::closing));
            },
            [](const RangeRequest&) { },
        },
        request.body);
    return entries;
}

// Deliberately stale: what this node has applied, however old that is. The leader is not asked.
void OwnRequests::answerLocally(const ClientRequest& request) const
{
    RequestAccepted accepted;
    accepted.lastIndex = appliedIndex();
    accepted.result = machine().query(std::get<ReadRequest>(request.body).query);
    accepted.mode = ReadMode::Local;
    host().answer(request.client, request.serial, accepted);
}

void OwnRequests::begin(OpenRequest& pending)
{
    // Closing a session twice does no harm, and the Administrator asks the next leader itself.
    if (pending.mayBeResent() && pending.changesState() && !pending.isAdministrative()
        && pending.asks<CloseRequest>() == nullptr)
        pending.resend = OpenRequest::Resend::ToAnyLeader;
    if (pending.isRepeatable())
        ++m_repeatable;
    pending.isOrdered =
        pending.mayBeResent() && !pending.isAdministrative() && !isOld(OldBehavior::Unordered);
    if (pending.isOrdered)
        m_ordered.insert(m_ordered.end(), pending.id);
}

void OwnRequests::forget(OpenRequest& pending)
{
    endInquiry(pending);
    m_ordered.erase(pending.id);
    const OwnClient& own = pending.own();
    m_numbers.erase(own.lastTry.number);
    if (pending.isRepeatable())
        --m_repeatable;
    if (own.isWatched)
        unlist(m_watched, pending.entries.back().serial, pending.id);
    if (own.lateRead)
        unlist(m_lateReads, own.lateRead->index, pending.id);
}

void OwnRequests::accept(const OpenRequest& ended, RequestAccepted accepted)
{
    noteDone(ended, accepted.lastIndex);
    if (const auto* read = ended.asks<ReadRequest>(); read != nullptr && read->mode == ReadMode::Log) {
        accepted.mode = ReadMode::Log;
        accepted.entries.clear();
    }
    host().answer(ended.request.client, ended.request.serial, std::move(accepted));
}

} // namespace raft
