// SPDX-License-Identifier: MIT
// How a batch gets its answer although its leader fails (docs/reference/protocol.md).
//
// A new leader does not know the numbers of forwards, so the batch goes to it only if its log cannot hold the earlier copy. Any log
// that gets the new copy equals that leader's log up to there (§5.3), so no log ever holds both. Either copy may still
// be the one that is committed, and the follower answers from whichever it applies. The earlier copy is *in doubt* until
// the follower has applied an entry of a later term. Only then is a refusal true.
#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/replica/entrymarks.h"

#include <algorithm>

namespace raft {

// There may be another leader, or a new term of the same one. What was asked before may then never be answered.
void OwnRequests::askNewLeader()
{
    const std::optional<NodeId> leader = raft().leader();
    if (!leader || requests().all().empty() || m_leadership == Leadership{*leader, raft().currentTerm()})
        return;
    m_leadership = {*leader, raft().currentTerm()};
    for (auto& [id, pending] : requests().all()) {
        if (!pending.isOwn() || !pending.isTried())
            continue;
        OwnClient& own = pending.own();
        if (m_leadership == Leadership{own.lastTry.leader, own.lastTry.term})
            continue;
        // In the Lab, a deposed leader waits for the fate of its own entry; see Requests::overwritten().
        if (pending.followsLeader()
            && (pending.is<stage::Forwarded>() || pending.isRepeatable() || isEmbedded())) {
            leaveInDoubt(pending);
        } else if (pending.isRepeatable()) {
            pending.mayBeDone = true;
            requests().waitAgain(pending);
        }
    }
}

void OwnRequests::leaveInDoubt(OpenRequest& pending)
{
    OwnClient& own = pending.own();
    if (const auto* appended = std::get_if<stage::Appended>(&pending.stage);
        appended != nullptr && pending.isOrdered) {
        watch(pending);
        own.copy = {appended->last, appended->term};
    }
    own.unansweredTerm = own.lastTry.term;
    pending.mayBeDone = pending.mayBeDone || own.lastTry.isHidden;
    requests().waitAgain(pending);
}

bool OwnRequests::isWithPresentLeader(const OpenRequest& pending) const
{
    return pending.is<stage::Forwarded>() && pending.own().lastTry.term == raft().currentTerm();
}

bool OwnRequests::isInDoubt(const OpenRequest& pending) const
{
    if (!pending.isOwn())
        return false;
    const OwnClient& own = pending.own();
    return own.inquiry || (!own.unansweredTerm.isZero() && own.unansweredTerm >= appliedTerm());
}

// ---------------------------------------------------------------- copies in this node's log

void OwnRequests::noteAppended(const EntryAppended& appended)
{
    const Entry& entry = *appended.entry;
    const auto [first, last] = m_watched.equal_range(entry.serial);
    for (auto watched = first; watched != last && entry.more == 0; ++watched) {
        OpenRequest& pending = *requests().find(watched->second);
        if (pending.followsLeader() && entry.term >= pending.own().firstTerm
            && entrymark::isSameAttempt(entry, pending.entries.back()))
            pending.own().copy = {appended.index, entry.term};
    }
}

bool OwnRequests::holdsCopy(const OpenRequest& pending) const
{
    const OwnClient::Copy& copy = pending.own().copy;
    return !copy.last.isZero() && raft().log().contains(copy.last)
        && raft().log().termAt(copy.last) == copy.term;
}

// Its log then has all entries of earlier terms that the leader has.
bool OwnRequests::knowsLeadersPast() const
{
    return leads() || raft().log().lastTerm() == raft().currentTerm();
}

// ---------------------------------------------------------------- the next try

// Without a no-op, this node's log does not show where the new leader's earlier entries end. The batch then gets a
// condition: no value may follow this node's last entry. A second batch would fail it, so only one is sent that way.
bool OwnRequests::mayGuard(const OpenRequest& pending) const
{
    const auto isValue = [this](const ForwardedEntry& entry) { return committed().isValue(entry); };
    return !raft().rules().isOn(Rule::NoOpAtTermStart) && m_guardedIn != raft().currentTerm()
        && !requests().isConditional(pending) && std::ranges::any_of(pending.entries, isValue);
}

// A session skips a second copy, so its batch needs no care, unless the leader may have a later one.
bool OwnRequests::needsLeadersPast(const OpenRequest& pending)
{
    return !knowsLeadersPast()
        && ((isInDoubt(pending) && !pending.isRepeatable()) || laterThan(pending).inDoubt > pending.id);
}

std::optional<stage::Forwarded::Guard> OwnRequests::guardFor(const OpenRequest& pending)
{
    if (!needsLeadersPast(pending))
        return std::nullopt;
    m_guardedIn = raft().currentTerm();
    return stage::Forwarded::Guard{raft().log().lastIndex(), raft().log().lastTerm()};
}

// A session remembers only its newest entries. If too many overtook a batch, it could not tell what became of that one.
bool OwnRequests::isTooFarAhead(const OpenRequest& pending) const
{
    if (pending.session.isZero())
        return false;
    const OpenRequest& oldest = requests().oldestOf(pending.session);
    const bool isInOwnLog = oldest.is<stage::Proposed>() || oldest.is<stage::Appended>();
    const bool waitsBehindIt = pending.isOrdered && oldest.id > pending.id; // It is a retry.
    return !isInOwnLog && !waitsBehindIt && oldest.entries.back().serial < pending.entries.back().serial
        && pending.entries.back().serial - oldest.entries.front().serial >= SessionTable::window;
}

bool OwnRequests::mayTry(const OpenRequest& pending)
{
    if (pending.isOrdered && m_dispatch.isBlocked)
        return false;
    if (!pending.followsLeader())
        return true;
    if (pending.own().inquiry
        || (std::get<stage::Waiting>(pending.stage).awaitsCertainty && isInDoubt(pending)))
        return false;
    if (isTooFarAhead(pending) || laterThan(pending).placed > pending.id)
        return false;
    // A snapshot or this node's log may hold it.
    if (!pending.isRepeatable() && (pending.mayBeDone || (isInDoubt(pending) && holdsCopy(pending))))
        return false;
    return !needsLeadersPast(pending) || mayGuard(pending);
}

// A refusal is of one try. It says nothing about an earlier one, and the client has not asked for a guard. In these cases,
// the request waits again, and the same leader may be asked once more.
bool OwnRequests::outlivesRefusal(OpenRequest& pending)
{
    const auto* forwarded = std::get_if<stage::Forwarded>(&pending.stage);
    if (!isInDoubt(pending) && (forwarded == nullptr || !forwarded->guard))
        return false;
    pending.own().lastTry.leader = {};
    pending.isConfirmed = false;
    requests().waitAgain(pending, {.awaitsCertainty = true});
    return true;
}

// Only a commit in the present term decides a batch of an earlier one (§5.4.2), and under Figure 2 alone there may
// never be one. A batch that is on its way to the leader will bring it about.
bool OwnRequests::needsNoOp() const
{
    if (raft().log().lastTerm() == raft().currentTerm())
        return false;
    bool isStuck = false;
    for (const auto& [id, pending] : requests().all()) {
        if (!pending.followsLeader() || !pending.request.mayCauseNoOp)
            continue;
        if (isWithPresentLeader(pending))
            return false;
        const bool isOwnEntry = pending.is<stage::Appended>() && !pending.isRepeatable();
        isStuck = isStuck || isOwnEntry || (pending.is<stage::Waiting>() && isInDoubt(pending));
    }
    return isStuck;
}

// Terms never fall along a log. So once an entry of a later term is committed, what this node appended as a leader and
// has not applied is gone, even if the new log is still too short to reach its index.
bool OwnRequests::isOverwritten(const OpenRequest& pending) const
{
    const auto* appended = std::get_if<stage::Appended>(&pending.stage);
    return appended != nullptr && pending.followsLeader() && !pending.own().inquiry
        && appended->term < appliedTerm();
}

void OwnRequests::settleOverwritten()
{
    for (auto it = requests().all().begin(); it != requests().all().end();) {
        if (OpenRequest& pending = (it++)->second; !pending.isRepeatable() && isOverwritten(pending))
            requests().overwritten(pending, {appliedIndex(), appliedTerm()});
    }
}

} // namespace raft
