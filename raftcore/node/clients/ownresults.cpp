// SPDX-License-Identifier: MIT
// The leader's reply may get lost, and a result that does not fit a datagram never travels. The node that forwarded the
// request applies the same entries as the leader, so its own state machine gives the same result. For a read, the leader
// names the index at which it would have answered, and any state from there on is recent enough (dissertation §6.4).
#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/requests/forwardresults.h"

namespace raft {

void OwnRequests::awaitOwnResult(OpenRequest& pending, const ForwardResult& result)
{
    // The leader may not have appended it again.
    if ((isEmbedded() || requests().isConditional(pending)) && requests().acceptIfDone(pending))
        return;
    if (pending.isThroughLog()) {
        pending.own().acceptedAt = result.lastIndex;
        if (pending.session.isZero()) // Otherwise the session table answers when the batch is applied here.
            acceptFromOwnResults(pending, result.lastIndex);
    } else if (!pending.own().lateRead) {
        readLate(pending, {result.lastIndex, result.mode.value_or(ReadMode::ReadIndex)});
        answerLateReads();
    }
}

// The entry may be applied before the leader's reply arrives, so its result is kept in any case.
void OwnRequests::noteApplied(Index index, const Entry& entry, const std::string& result)
{
    if (entry.type == EntryType::Command && !entry.session.isZero()) // A session has serials of its own.
        return;
    const auto [first, last] = m_watched.equal_range(entry.serial + entry.more);
    for (auto watched = first; watched != last;) {
        OpenRequest& pending = *requests().find((watched++)->second); // Accepting it erases it.
        OwnClient& own = pending.own();
        const bool isOfIt = pending.followsLeader()
            ? index + entry.more == own.copy.last && entry.term == own.copy.term
            : pending.is<stage::Forwarded>() && own.lastTry.term == entry.term
                && pending.request.client == entry.client;
        if (!isOfIt)
            continue;
        own.ownResults[index] = result;
        const bool isCertainlyOwn = pending.followsLeader() || options().hasUniqueSerials;
        if (index == own.acceptedAt || (isCertainlyOwn && entry.more == 0))
            acceptFromOwnResults(pending, index);
    }
}

// It does nothing if a snapshot has taken the entries' place.
void OwnRequests::acceptFromOwnResults(OpenRequest& pending, Index last)
{
    const OwnClient& own = pending.own();
    ForwardResult result;
    result.lastIndex = last;
    if (pending.followsLeader() && last == own.copy.last) // It may be the copy of an earlier try.
        putTermOfBatch(result, own.copy.term);
    for (std::size_t left = pending.entries.size(); left > 0; --left) {
        const auto line = own.ownResults.find(Index(last.value() + 1 - left));
        if (line == own.ownResults.end())
            return;
        result.result.append(line->second).append(left > 1 ? "\n" : "");
    }
    takeAcceptance(pending, result);
}

void OwnRequests::readLate(OpenRequest& pending, OwnClient::LateRead read)
{
    if (const auto before = std::exchange(pending.own().lateRead, read))
        unlist(m_lateReads, before->index, pending.id);
    m_lateReads.emplace(read.index, pending.id);
}

void OwnRequests::answerLateReads()
{
    while (!m_lateReads.empty() && m_lateReads.begin()->first <= appliedIndex()) {
        const RequestId id = m_lateReads.extract(m_lateReads.begin()).mapped();
        requests().readReady({id, appliedIndex(), requests().find(id)->own().lateRead->confirmedBy});
    }
}

} // namespace raft
