// SPDX-License-Identifier: MIT
// A follower fetches the entries of a range that it lacks from the leader, unless they reach its own log first.
#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/requests/forwardresults.h"

#include <algorithm>

namespace raft {

Index OwnRequests::firstToFetch(OpenRequest& pending)
{
    const RangeRequest& range = *pending.asks<RangeRequest>();
    OwnClient& own = pending.own();
    Index ownUpTo = range.from.previous();
    if (!isOld(OldBehavior::UnconfirmedRefusals)) {
        ownUpTo = std::clamp(readableIndex(), ownUpTo, range.to.previous());
        if (!own.lateRead || own.lateRead->index != range.to)
            readLate(pending, {range.to});
    }
    if (own.fetched.entries.lastIndex <= ownUpTo)
        own.fetched = {ownUpTo.next(), {{}, ownUpTo, {}}};
    return own.fetched.entries.lastIndex.next();
}

void OwnRequests::takePiece(OpenRequest& pending, const ForwardResult& result)
{
    auto& range = std::get<RangeRequest>(pending.request.body);
    OwnClient& own = pending.own();
    RequestAccepted& fetched = own.fetched.entries;
    if (result.ok) {
        const Index next = fetched.lastIndex.next();
        if (firstOfPiece(result) != next || result.lastIndex < next || result.lastIndex > range.to
            || next + result.entries.size() > result.lastIndex.next())
            return;
        for (std::size_t left = result.entries.size(); left > 0; --left)
            fetched.indexes.emplace_back(result.lastIndex.value() + 1 - left);
        fetched.entries.append_range(result.entries);
        fetched.lastIndex = result.lastIndex;
        requests().endPage(pending);
    } else {
        const Why reason = whyOfForward(result);
        const auto* end = std::get_if<why::NotCommitted>(&reason);
        if (end != nullptr && end->to != range.to) // It is a copy of the answer that has shortened the range.
            return;
        const Index known = fetched.entries.empty() ? Index() : fetched.lastIndex;
        if (end == nullptr || !Requests::shortenTo(range, std::max(end->commitIndex, known)))
            return takeRejection(pending, result);
        requests().endPage(pending);
        if (range.to <= readableIndex())
            return requests().acceptRange(pending, range.to);
    }
    if (fetched.lastIndex >= range.to)
        requests().acceptRange(pending, std::min(own.fetched.from.previous(), range.to));
    else if (requests().isTooLarge(pending, Index(), fetched.lastIndex))
        requests().refuseAsTooLarge(pending);
    else
        send(pending, own.lastTry.leader);
}

} // namespace raft
