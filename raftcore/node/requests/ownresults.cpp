// SPDX-License-Identifier: MIT
// The leader's reply may get lost, and a result that does not fit a datagram never travels. The node that forwarded the
// request applies the same entries as the leader, so its own state machine gives the same result. For a read, the leader
// names the index at which it would have answered, and any state from there on is recent enough (dissertation §6.4).
#include "raftcore/node/replica/replica.h"

namespace raft {

void Replica::awaitOwnResult(PendingMap::iterator it, const ForwardResult& result, ReplicaHost& host)
{
    Pending& pending = it->second;
    const Index doneAt = result.lastIndex;
    if ((isEmbedded() || isConditional(pending))
        && acceptIfDone(it, host)) // The leader may not have appended it again.
        return;
    if (!pending.session.isZero())
        return; // the session table answers when the batch is applied here
    if (isThroughLog(pending)) {
        pending.doneAt = doneAt;
        acceptFromOwnResults(it, doneAt, host);
    } else if (pending.doneAt.isZero() && std::holds_alternative<ReadRequest>(pending.request.body)) {
        pending.doneAt = doneAt;
        pending.confirmedBy = result.mode.value_or(ReadMode::ReadIndex);
        m_lateReads.emplace(doneAt, it->first);
        answerLateReads(host);
    }
}

// The entry may be applied before the leader's reply arrives, so its result is kept in any case.
void Replica::noteOwnResult(Index index, const Entry& entry, const std::string& text, ReplicaHost& host)
{
    if (entry.type == EntryType::Command && !entry.session.isZero()) // A session has serials of its own.
        return;
    const auto [first, last] = m_watched.equal_range(entry.serial + entry.more);
    for (auto watched = first; watched != last;) {
        const auto it = m_pending.find((watched++)->second); // accepting it erases it
        Pending& pending = it->second;
        if (pending.followsLeader) {
            if (index + entry.more != pending.copyAt || entry.term != pending.copyTerm)
                continue;
        } else if (pending.stage != Stage::Forwarded || pending.term != entry.term
                   || pending.request.client != entry.client) {
            continue;
        }
        pending.ownResults[index] = text;
        const bool isCertainlyOwn = pending.followsLeader || m_options.hasUniqueSerials;
        if (index == pending.doneAt || (isCertainlyOwn && entry.more == 0))
            acceptFromOwnResults(it, index, host);
    }
}

// If a snapshot took the entries' place, the request times out, and its outcome is reported as unknown.
void Replica::acceptFromOwnResults(PendingMap::iterator it, Index last, ReplicaHost& host)
{
    const Pending& pending = it->second;
    ForwardResult result;
    result.lastIndex = last;
    if (pending.followsLeader && last == pending.copyAt) // It may be the copy of an earlier try.
        result.numbers = {pending.copyTerm.value()};
    for (std::size_t left = pending.entries.size(); left > 0; --left) {
        const auto own = pending.ownResults.find(Index(last.value() + 1 - left));
        if (own == pending.ownResults.end())
            return;
        result.result.append(own->second).append(left > 1 ? "\n" : "");
    }
    forwardAccepted(it, result, host);
}

void Replica::answerLateReads(ReplicaHost& host)
{
    while (!m_lateReads.empty() && m_lateReads.begin()->first <= m_applied) {
        const RequestId id = m_lateReads.extract(m_lateReads.begin()).mapped();
        readReady({id, m_applied, m_pending.at(id).confirmedBy}, host);
    }
}

} // namespace raft
