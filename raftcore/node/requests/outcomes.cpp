// SPDX-License-Identifier: MIT
// How a request that a leader has taken gets its answer: from Raft, from its applied entries, or from its session.
#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/requests/requests.h"

#include <utility>

namespace raft {

void Requests::proposalAppended(const ProposalAppended& appended)
{
    OpenRequest* pending = find(appended.request);
    if (pending == nullptr)
        return;
    pending->stage = stage::Appended{appended.first, appended.last, appended.term, appended.first};
    if (pending->isOwn())
        pending->own().noteTryIn(appended.term);
    m_awaited.emplace(appended.first, appended.request);
}

void Requests::proposalRefused(const ProposalRefused& refused)
{
    if (OpenRequest* pending = find(refused.request))
        refuse(*pending, refused.why);
}

// ---------------------------------------------------------------- applied entries

void Requests::applied(Index index, const Entry& entry, const std::string& result,
                       SessionTable::Standing standing)
{
    while (OpenRequest* pending = takeAwaited())
        settle(*pending, index, entry.term, result);
    if (m_inSession.empty() || entry.type != EntryType::Command || entry.session.isZero())
        return;
    // The session table has the result for every request that waits for this command, retries included.
    const auto [first, last] = m_inSession.equal_range({entry.session, entry.serial});
    std::vector<RequestId> ids;
    for (auto it = first; it != last; ++it)
        ids.push_back(it->second);
    for (const RequestId id : ids) {
        if (OpenRequest* pending = find(id))
            answerFromTable(*pending, standing, entry.term);
    }
}

// The next request that waits for an index which is applied by now.
OpenRequest* Requests::takeAwaited()
{
    while (!m_awaited.empty() && m_awaited.begin()->first <= appliedIndex()) {
        const auto [index, id] = *m_awaited.begin();
        m_awaited.erase(m_awaited.begin());
        OpenRequest* pending = find(id);
        const auto* appended = pending != nullptr ? std::get_if<stage::Appended>(&pending->stage) : nullptr;
        if (appended != nullptr && appended->awaits == index) // Otherwise it was given up, or asked again.
            return pending;
    }
    return nullptr;
}

// A batch is never split, so its first entry decides for all. The answer comes when the last one is applied.
void Requests::settle(OpenRequest& pending, Index index, Term term, const std::string& result)
{
    auto& appended = std::get<stage::Appended>(pending.stage);
    if (appended.awaits != index)
        return;
    if (appended.term != term)
        return overwritten(pending, {index, term});
    if (!pending.session.isZero())
        return; // The session's table answers.
    if (index != appended.first)
        appended.result += '\n';
    appended.result += result;
    if (index < appended.last) {
        appended.awaits = index.next();
        m_awaited.emplace(appended.awaits, pending.id);
        return;
    }
    RequestAccepted accepted;
    accepted.lastIndex = appended.last;
    accepted.result = std::move(appended.result);
    if (pending.isOwn() && raft().log().contains(appended.first)) // Otherwise a snapshot has replaced it.
        accepted.entries = raft().log().slice(appended.first, appended.last);
    accept(pending, std::move(accepted));
}

// In the Lab, a deposed leader tells its client, because the lessons show that.
void Requests::overwritten(OpenRequest& pending, const why::Overwritten& by)
{
    if (pending.isRepeatable() || (pending.followsLeader() && isEmbedded()))
        waitAgain(pending);
    else
        refuse(pending, by);
}

// The entries of a snapshot are never applied here one by one. A request that waits for one of them is answered from the
// session table, by an inquiry, or with "outcome unknown".
void Requests::snapshotRestored()
{
    for (auto it = m_pending.begin(); it != m_pending.end();) {
        if (OpenRequest& pending = (it++)->second; isEmbedded() || pending.followsLeader())
            acceptIfDone(pending);
    }
    while (OpenRequest* pending = takeAwaited()) {
        if (pending->isOwn() && pending->own().inquiry)
            continue;
        if (pending->isOrdered
            && pending->followsLeader()) { // Its term or its session shows that the snapshot lacks it.
            overwritten(*pending, {appliedIndex(), appliedTerm()});
            continue;
        }
        pending->mayBeDone = true;
        if (pending->isRepeatable())
            waitAgain(*pending);
        else
            reject(*pending, why::TimedOut{}, RequestRejected::Class::OutcomeUnknown);
    }
}

Term Requests::termOfApplied(Index index) const
{
    const std::optional<Term> term = committed().termAt(raft().log(), index);
    return term ? *term : host().termOfDiscarded(index);
}

// ---------------------------------------------------------------- sessions

const OpenRequest& Requests::oldestOf(Index session) const
{
    return m_pending.at(m_inSession.lower_bound({session, 0})->second);
}

void Requests::answerFromTable(OpenRequest& pending, SessionTable::Standing standing, Term term)
{
    switch (standing) {
    case SessionTable::Standing::New:
    case SessionTable::Standing::Repeated:
        return acceptFromTable(pending, term);
    case SessionTable::Standing::Outdated: {
        // The table cannot tell a reply that the client has acknowledged from one that newer replies have pushed out.
        const char* const cause = isOld(OldBehavior::ForwardsOnce)
            ? "the client has acknowledged the answer to serial "
            : "the session no longer keeps the reply to serial ";
        return reject(pending, why::BadRequest{cause + std::to_string(pending.entries.back().serial)},
                      RequestRejected::Class::OutcomeUnknown);
    }
    case SessionTable::Standing::Unknown:
        return refuse(pending, why::SessionUnknown{pending.session});
    }
}

// For a batch of a session that will not be applied here again.
bool Requests::acceptIfDone(OpenRequest& pending)
{
    const bool isDone = !pending.session.isZero() && raft().rules().isOn(Rule::Sessions)
        && sessions().replyTo(pending.session, pending.entries.back().serial) != nullptr;
    if (isDone)
        acceptFromTable(pending, raft().log().baseTerm());
    return isDone;
}

// How many of the batch's serials stand for other values in the log. An entry that the node no longer has cannot tell.
std::size_t Requests::countOtherValues(const OpenRequest& pending) const
{
    std::vector<Index> indexes; // of the first execution of each entry; 0 if the session no longer knows it
    for (const ForwardedEntry& entry : pending.entries) {
        const SessionTable::Reply* reply = sessions().replyTo(entry.session, entry.serial);
        indexes.push_back(reply != nullptr ? reply->index : Index());
    }
    std::size_t count = 0;
    // One walk serves a run of consecutive indexes.
    for (std::size_t first = 0, end = 0; first < indexes.size(); first = end) {
        for (end = first + 1;
             end < indexes.size() && !indexes[first].isZero() && indexes[end] == indexes[end - 1].next();)
            ++end;
        committed().forEach(
            raft().log(), indexes[first], indexes[end - 1], [&](const LogArchive::Item& item) {
                count += item.value != pending.entries[first + distance(indexes[first], item.index)].data
                    ? 1U
                    : 0U;
                return true;
            });
    }
    return count;
}

void Requests::acceptFromTable(OpenRequest& pending, Term term)
{
    using enum RequestRejected::Class;
    if (const std::size_t others = isEmbedded() ? countOtherValues(pending) : 0; others > 0) {
        const std::string serial = std::to_string(pending.entries.front().serial);
        return reject(pending,
                      why::BadRequest{"the session has used serial " + serial + " for another batch"},
                      others == pending.entries.size() ? Refused : OutcomeUnknown);
    }
    RequestAccepted accepted;
    if (const SessionTable::Reply* last = sessions().replyTo(pending.session, pending.entries.back().serial))
        term = termOfApplied(last->index);
    for (const ForwardedEntry& entry : pending.entries) {
        if (&entry != &pending.entries.front())
            accepted.result += '\n';
        if (const SessionTable::Reply* reply = sessions().replyTo(entry.session, entry.serial)) {
            accepted.result += reply->text;
            accepted.lastIndex = reply->index;
        }
    }
    if (pending.isOwn())
        accepted.entries = pending.entriesIn(term);
    accept(pending, std::move(accepted));
}

// ---------------------------------------------------------------- reads that the leader has confirmed

void Requests::readReady(const ReadReady& ready)
{
    OpenRequest* const found = find(ready.request);
    if (found == nullptr)
        return;
    OpenRequest& pending = *found;
    if (pending.asks<RangeRequest>() != nullptr)
        return answerRange(pending);
    if (pending.isThroughLog()) {
        pending.isConfirmed = true;
        if (!refuseIfCertain(pending))
            waitAgain(pending);
        return;
    }
    if (committed().mode() == CommittedLog::Mode::Plain)
        return waitAgain(pending); // The node has learned that meanwhile, and dispatch() refuses the query.
    RequestAccepted accepted;
    accepted.lastIndex = appliedIndex();
    accepted.result = machine().query(pending.asks<ReadRequest>()->query);
    accepted.mode = ready.mode;
    accept(pending, std::move(accepted));
}

void Requests::readRefused(const ReadRefused& refused)
{
    OpenRequest* pending = find(refused.request);
    if (pending == nullptr)
        return;
    const bool isElsewhere = holdsAny<why::NotLeader, why::LeaderChanged>(refused.why);
    if (isElsewhere && pending->isOwn())
        waitAgain(*pending); // Another leader may be found in time.
    else
        refuse(*pending, refused.why);
}

} // namespace raft
