// SPDX-License-Identifier: MIT
#include "raftcore/consensus/raft.h"

#include "raftcore/consensus/assertions.h"

#include <algorithm>
#include <cassert>

namespace raft {

namespace {

// The first index that `log` holds of the term of its entry at `index`. Terms never fall along a log.
Index firstOfTermAt(const Log& log, Index index)
{
    const Term term = *log.termAt(index);
    Index low = log.firstIndex();
    Index high = index;
    while (low < high) {
        const Index middle(low.value() + (high.value() - low.value()) / 2);
        if (*log.termAt(middle) < term)
            low = middle.next();
        else
            high = middle;
    }
    return low;
}

// Whether the request begins below `commitIndex`, and names an entry at whose index `log` has one of another term.
bool contradicts(const AppendEntries& request, const Log& log, Index commitIndex)
{
    Index index = request.prevLogIndex;
    if (index >= commitIndex)
        return false;
    const auto differs = [&](Term term) { return log.termAt(index).value_or(term) != term; };
    return differs(request.prevLogTerm) || std::ranges::any_of(request.entries, [&](const EntryPtr& entry) {
               index = index.next();
               return differs(entry->term);
           });
}

} // namespace

// Figure 2, AppendEntries RPC, receiver implementation.
void Raft::appendEntries(Step& step, const NodeId& from, const AppendEntries& request)
{
    if (std::holds_alternative<Leader>(m_role)) {
        ignore(step, from, request, why::SameTermLeader{from, request.term});
        return;
    }
    if (!areEntriesSound(step, from, request))
        return;
    const bool isCurrent = request.term == m_currentTerm;
    RAFT_ASSERT(isCurrent || m_options.rules.isOn(Rule::AcceptOldTerm));
    if (isCurrent)
        hearLeader(step, from, request.term);
    if (isCurrent && m_options.rules.isOn(Rule::AppendClearsVote) && m_votedFor) {
        m_votedFor.reset();
        m_termOrVoteChanged = true;
    }

    const std::optional<Term> ownTerm = m_log.termAt(request.prevLogIndex);
    const Index guarded = lastGuarded(request.term, contradicts(request, m_log, m_commitIndex));
    if (skips(request, guarded)) {
        // What is committed is known to match: nothing of it is looked at again, let alone touched.
        acceptEntries(step, from, request, guarded);
    } else if (ownTerm != request.prevLogTerm && mustMatch(request)) {
        refuseEntries(step, from, request);
    } else {
        takeEntries(step, from, request);
    }
}

// The last entry that no leader can make this node delete.
//
// A real node guards all that it knows to be committed, although a correct leader never contradicts it. Figure 2 has no
// such guard. If the user has tampered with the rules, the guard would be a second change that hides the harm of the first.
// So the node then overwrites like the paper's follower, which neither lowers commitIndex nor applies an index twice.
// Only the entries in its snapshot are out of reach.
Index Raft::lastGuarded(Term leaderTerm, bool isContradicted) const
{
    const Index committed = std::min(m_commitIndex, m_log.lastIndex());
    if (!m_options.rules.isTamperedWith() || m_options.has(OldBehavior::KeepsCommitted))
        return committed;
    // The shortcut stays if this leader has made that entry, and so has all before it too. The entry's term says so,
    // unless the message contradicts the log: tampered rules can give a term two leaders.
    if (m_options.rules.isOn(Rule::Shortcuts) && m_log.termAt(committed) == leaderTerm && !isContradicted)
        return committed;
    return std::max(m_log.baseIndex(), m_snapshot ? m_snapshot->index : Index());
}

// Figure 2 checks a request that begins among the guarded entries like any other. That is impossible only if a
// snapshot has replaced them, or if the request would make this node truncate them.
bool Raft::skips(const AppendEntries& request, Index guarded) const
{
    if (request.prevLogIndex >= guarded)
        return false;
    if (m_options.rules.isOn(Rule::Shortcuts) || !m_options.rules.isOn(Rule::TruncateOnConflictOnly)
        || m_log.termAt(request.prevLogIndex) != request.prevLogTerm)
        return true;
    Index index = request.prevLogIndex;
    return std::any_of(request.entries.begin(), request.entries.end(), [&](const EntryPtr& entry) {
        index = index.next();
        return index <= guarded && m_log.termAt(index) != entry->term;
    });
}

// §5.2: a word from the leader of the own term.
void Raft::hearLeader(Step& step, const NodeId& from, Term term)
{
    RAFT_ASSERT(term == m_currentTerm);
    RAFT_ASSERT(from != m_options.id);
    if (auto* follower = std::get_if<Follower>(&m_role))
        follower->leader = from;
    else
        becomeFollower(step, from, why::LeaderFound{from, term}); // the vote stays given
    m_isForced = false;
    m_heard = Heard{from, step.now};
    armElectionTimer(step);
}

// §5.3: entries follow only upon an entry that matches. Without the rule what can be placed is taken.
bool Raft::mustMatch(const AppendEntries& request) const
{
    return m_options.rules.isOn(Rule::LogMatchingCheck)
        || (!request.entries.empty() && request.prevLogIndex > m_log.lastIndex());
}

// Terms never fall along a leader's log, and none lies above its own: anything else did not come from a leader.
bool Raft::areEntriesSound(Step& step, const NodeId& from, const AppendEntries& request)
{
    Term before = request.prevLogTerm;
    Index index = request.prevLogIndex;
    for (const EntryPtr& entry : request.entries) {
        index = index.next();
        if (!entry || entry->term < before || entry->term > request.term || index.value() >= Index::limit) {
            ignore(step, from, request, why::BadEntries{index, entry ? entry->term : Term()});
            return false;
        }
        before = entry->term;
    }
    return true;
}

// §5.3: no entry at prevLogIndex, or one of another term. The answer names the conflict.
void Raft::refuseEntries(Step& step, const NodeId& from, const AppendEntries& request)
{
    EntriesRejected rejection{m_currentTerm, request.prevLogIndex, m_log.lastIndex().next(), Term(), request.round};
    if (const std::optional<Term> ownTerm = m_log.termAt(request.prevLogIndex)) {
        ignore(step, from, request, why::TermMismatch{request.prevLogIndex, request.prevLogTerm, *ownTerm});
        rejection.conflictTerm = *ownTerm;
        rejection.conflictIndex = firstOfTermAt(m_log, request.prevLogIndex);
    } else {
        ignore(step, from, request, why::LogTooShort{request.prevLogIndex, m_log.lastIndex()});
    }
    reply(step, from, rejection);
}

// §5.3: an old, shorter request may arrive after a newer one: only a real conflict removes anything.
void Raft::takeEntries(Step& step, const NodeId& from, const AppendEntries& request)
{
    RAFT_ASSERT(request.prevLogIndex >= lastGuarded(request.term, contradicts(request, m_log, m_commitIndex))
                || !m_options.rules.isOn(Rule::Shortcuts));
    Index index = request.prevLogIndex;
    if (!request.entries.empty() && !m_options.rules.isOn(Rule::TruncateOnConflictOnly))
        truncate(step, index.next(), why::Conflict{from, index.next(), m_log.lastTerm(), request.term});
    for (const EntryPtr& entry : request.entries) {
        index = index.next();
        const std::optional<Term> ownTerm = m_log.termAt(index);
        if (ownTerm == entry->term)
            continue;
        if (ownTerm)
            truncate(step, index, why::Conflict{from, index, *ownTerm, entry->term});
        appendToLog(step, entry);
        if (entry->type == EntryType::Configuration)
            takeConfiguration(step);
    }
    // Figure 2: min(leaderCommit, index of the last new entry); what lies beyond is not known to match.
    const Index commit = std::min(commitWithin(request.leaderCommit, index), m_log.lastIndex());
    if (commit > m_commitIndex)
        advanceCommit(step, commit, why::LeaderCommit{from, request.leaderCommit, index});
    acceptEntries(step, from, request,
                  m_options.rules.isOn(Rule::AnswerWhatWasAsked) ? index : std::max(index, m_log.lastIndex()));
}

// The leader learns that the log is held up to `match` once the disk holds it. A heartbeat asks whether anybody is there
// (dissertation §6.2), so it is answered at once, with what is durable already: a slow disk is no missing follower.
void Raft::acceptEntries(Step& step, const NodeId& from, const AppendEntries& request, Index match)
{
    persist(step);
    if (m_hasForgotten && request.readmits == m_incarnation.value())
        rejoin(step);
    RAFT_ASSERT(match <= m_log.lastIndex());
    Index prev = request.prevLogIndex;
    WriteToken token = promisedLog(match);
    const WriteToken ofTerm = promisedTermAndVote();
    if (request.entries.empty() && !m_durability.isDurable(token) && m_durability.isDurable(ofTerm)
        && m_options.rules.isOn(Rule::Shortcuts)) {
        match = std::min(match, m_durability.durableIndex());
        prev = std::min(prev, match);
        token = ofTerm;
    }
    promise(step, token, from, EntriesAccepted{m_currentTerm, prev, match, request.round});
}

void Raft::truncate(Step& step, Index from, Why why)
{
    if (from > m_log.lastIndex())
        return;
    RAFT_ASSERT(from > m_commitIndex || m_options.rules.isTamperedWith());
    m_hasDeletedCommitted = m_hasDeletedCommitted || from <= m_commitIndex;
    RAFT_ASSERT(!std::holds_alternative<Leader>(m_role));
    step.out.emplace_back(LogTruncated{from, std::move(why)});
    m_log.truncateFrom(from);
    m_durability.truncated(from);
    if (from < m_firstUnwritten) {
        m_truncateFrom = std::min(from, m_truncateFrom.value_or(from));
        m_firstUnwritten = from;
    }
    fallBackConfiguration(step);
}

void Raft::appendToLog(Step& step, EntryPtr entry)
{
    RAFT_ASSERT(entry->term >= m_log.lastTerm());
    RAFT_ASSERT(entry->term <= m_currentTerm);
    RAFT_ASSERT(entry->term == m_currentTerm || !std::holds_alternative<Leader>(m_role));
    step.out.emplace_back(EntryAppended{m_log.lastIndex().next(), entry});
    m_bytesAppended += entry->data.size();
    m_log.append(std::move(entry));
}

} // namespace raft
