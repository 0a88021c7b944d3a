// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/loghistory.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace raft {

namespace {

// A member that has been away for more terms than this needs a new file. The notes are rewritten once a second, and
// grow by about 30 bytes for each term.
constexpr std::size_t maxCommittedStarts = 1'024;
constexpr std::ptrdiff_t maxPastStarts = 16; // in one greeting

Index indexOfStart(const wire::TermStart& start)
{
    return start.first.index;
}

Term termOfStart(const wire::TermStart& start)
{
    return start.first.term;
}

void keepNewest(std::vector<wire::TermStart>& starts, std::size_t count)
{
    starts.erase(starts.begin(), starts.end() - static_cast<std::ptrdiff_t>(std::min(count, starts.size())));
}

// Whether the log has gone on to a later term without this entry. Leader Completeness (§5.4) rules that out for an
// entry that was committed in its own term.
bool hasPassedOver(const wire::History& log, const wire::LogPoint& entry)
{
    const auto skips = [&entry](const wire::TermStart& start) {
        return start.first.term > entry.term
            && (start.first.index <= entry.index || start.before < entry.term);
    };
    return (log.last.term > entry.term && log.last.index <= entry.index)
        || std::ranges::any_of(log.starts, skips);
}

bool hasStart(const wire::History& log, Term term)
{
    return std::ranges::binary_search(log.starts, term, {}, termOfStart);
}

bool hasEnd(const wire::History& log, Term term)
{
    return std::ranges::contains(log.starts, term, &wire::TermStart::before);
}

// Two logs that share a leader's first entry are equal up to it (§5.3). So `log` holds the newest commit of `other` if
// they share a later term, or if they share that commit's term and hasPassedOver() can see where it ends in `log`.
bool holdsCommit(const wire::History& log, const wire::History& other,
                 const std::function<bool(Term)>& isShared)
{
    const Term term = other.committed.term;
    if (other.committed.index.isZero() || log.last.term <= term || (hasEnd(log, term) && isShared(term)))
        return true;
    const auto isLaterAndShared = [&](Term each) { return each > term && isShared(each); };
    return isLaterAndShared(other.last.term)
        || std::ranges::any_of(other.starts, isLaterAndShared, termOfStart);
}

} // namespace

void LogHistory::readNote(std::string_view kind, const std::string& rest)
{
    if (const auto history = kind == "history" ? wire::historyFromString(rest) : std::nullopt) {
        m_own = *history;
        m_settled = m_own.starts.empty() ? Index() : m_own.starts.back().first.index;
    }
    if (const auto former = kind == "former" ? wire::historyFromString(rest) : std::nullopt)
        m_former = former->epoch;
}

// Uncommitted starts are left out, because the log may lose them before the notes are written again.
std::string LogHistory::notes() const
{
    wire::History stored = m_own;
    stored.last = {};
    std::erase_if(stored.starts, [this](const auto& start) { return start.first.index > m_settled; });
    keepNewest(stored.starts, maxCommittedStarts);
    return "\nhistory " + wire::toString(stored)
        + (m_former.number == 0 ? "" : "\nformer " + wire::toString(wire::History{m_former, {}, {}}));
}

bool LogHistory::takeChange()
{
    return std::exchange(m_hasChanged, false);
}

void LogHistory::update(const Raft& raft)
{
    const Log& log = raft.log();
    if (log.lastTerm() != m_own.last.term || log.baseIndex() > m_settled)
        readNewTerms(log);
    m_own.last = {log.lastTerm(), log.lastIndex()};

    const Index commit = raft.commitIndex();
    if (commit <= m_settled && commit <= m_own.committed.index)
        return;
    const auto unsettled = std::ranges::upper_bound(m_own.starts, m_settled, {}, indexOfStart);
    if (unsettled != m_own.starts.end() && unsettled->first.index <= commit) {
        m_hasChanged = true;
        const auto pending = static_cast<std::size_t>(m_own.starts.end() - unsettled);
        keepNewest(m_own.starts, maxCommittedStarts + pending);
    }
    m_settled = std::max(m_settled, commit);
    // An entry that a later term has committed proves less: a term in between may lack it, as in Figure 8.
    if (log.termAt(commit) != raft.currentTerm() || commit <= m_own.committed.index)
        return;
    if (m_own.committed.term != raft.currentTerm()) {
        m_hasChanged = true;
        ++m_version;
    }
    m_own.committed = {raft.currentTerm(), commit};
}

void LogHistory::readNewTerms(const Log& log)
{
    std::vector<wire::TermStart>& starts = m_own.starts;
    // Only a leader of an earlier release can have replaced committed entries, and this node has followed it then.
    const auto isGone = [&](const wire::LogPoint& entry) {
        return entry.index > log.baseIndex() ? log.termAt(entry.index) != entry.term
                                             : entry.index > m_settled;
    };
    std::erase_if(starts, [&](const wire::TermStart& start) { return isGone(start.first); });
    if (m_own.committed.index > log.baseIndex() && isGone(m_own.committed))
        m_own.committed = {};
    const Term known = starts.empty() ? Term() : starts.back().first.term;
    const auto end = std::ssize(starts);
    for (Index index = log.lastIndex(); log.contains(index) && log.at(index)->term > known;
         index = index.previous()) {
        const Entry& entry = *log.at(index);
        if (const Term before = *log.termAt(index.previous()); before != entry.term)
            starts.push_back({{entry.term, index}, before, crc32(entry.data)});
    }
    std::reverse(starts.begin() + end, starts.end());
    ++m_version;
}

bool LogHistory::learn(const wire::History& other)
{
    std::vector<wire::TermStart> starts = other.starts;
    std::erase_if(starts, [&other](const auto& start) { return start.first.index > other.committed.index; });
    return learn(starts);
}

bool LogHistory::learn(const std::vector<wire::TermStart>& committedStarts)
{
    const std::size_t known = m_own.starts.size();
    for (const wire::TermStart& start : committedStarts) {
        const Index index = start.first.index;
        const auto place = std::ranges::lower_bound(m_own.starts, index, {}, indexOfStart);
        if (index <= m_settled && (place == m_own.starts.end() || place->first.index != index))
            m_own.starts.insert(place, start);
    }
    m_hasChanged = m_hasChanged || m_own.starts.size() > known;
    return m_own.starts.size() > known;
}

Term LogHistory::provesAfter() const
{
    Term term = m_own.last.term;
    std::size_t count = 0;
    for (auto start = m_own.starts.rbegin(); start != m_own.starts.rend() && start->first.term == term;
         ++start, ++count)
        term = start->before;
    return count < maxCommittedStarts ? term : Term();
}

std::vector<wire::TermStart> LogHistory::pastUpTo(Term term) const
{
    const auto last = std::ranges::lower_bound(m_own.starts, term, {}, termOfStart);
    if (last == m_own.starts.end() || last->first.term != term || last->first.index > m_settled)
        return {};
    return {last - std::min(last - m_own.starts.begin(), maxPastStarts - 1), last + 1};
}

void LogHistory::enter(const wire::Epoch& epoch)
{
    if (!canLeaveEpoch())
        m_former = m_own.epoch;
    m_own.epoch = epoch;
    m_hasChanged = true;
    ++m_version;
}

// Some starts may be missing. An entry is of the term that began last before it only if no other term lies between.
Term LogHistory::termAt(Index index) const
{
    const auto next = std::ranges::upper_bound(m_own.starts, index, {}, indexOfStart);
    const Term highest = next == m_own.starts.end() ? m_own.last.term : next->before;
    const Term lowest = next == m_own.starts.begin() ? Term(1) : std::prev(next)->first.term;
    return lowest == highest ? lowest : Term();
}

wire::History LogHistory::outline() const
{
    const auto count = static_cast<std::ptrdiff_t>(std::min(wire::History::maxStarts, m_own.starts.size()));
    return {m_own.epoch, m_own.last, m_own.committed, {m_own.starts.end() - count, m_own.starts.end()}};
}

bool LogHistory::contradicts(const wire::History& other) const
{
    const auto hadTwoLeaders = [this](const wire::TermStart& theirs) {
        return std::ranges::any_of(m_own.starts, [&theirs](const wire::TermStart& own) {
            return own.first.term == theirs.first.term && own != theirs;
        });
    };
    return (other.epoch.number == m_own.epoch.number && other.epoch != m_own.epoch)
        || std::ranges::any_of(other.starts, hadTwoLeaders) || hasPassedOver(other, m_own.committed)
        || hasPassedOver(m_own, other.committed);
}

// A term without a tag, which only a leader of 0.4.0 or earlier leaves, can be compared only by its number. So can one
// whose start the other node has not seen.
bool LogHistory::continues(const wire::History& other) const
{
    return holdsCommit(m_own, other, [&](Term term) {
        const auto isTagged = [term](const wire::TermStart& start) {
            return start.first.term == term && start.tag != 0;
        };
        return hasStart(m_own, term)
            || (std::ranges::none_of(other.starts, isTagged)
                && (term == m_own.last.term || hasEnd(m_own, term)));
    });
}

bool LogHistory::isContinuedBy(const wire::History& other) const
{
    return holdsCommit(other, m_own,
                       [&](Term term) { return hasStart(other, term) && hasStart(m_own, term); });
}

bool hasCommittedInEpoch(const wire::History& history)
{
    return history.epoch.number == 0 || history.committed > history.epoch.forcedLog;
}

bool isNewer(const wire::History& history, const wire::History& than)
{
    if (history.epoch == than.epoch)
        return history.last > than.last;
    // A leader takes no write before its first commit, so until then the entries of an epoch are worth nothing.
    const auto writesOf = [](const wire::History& log) {
        return hasCommittedInEpoch(log) ? log.last : std::min(log.last, log.epoch.forcedLog);
    };
    return writesOf(history) > writesOf(than)
        || (hasCommittedInEpoch(history) && history.epoch.number > than.epoch.number);
}

} // namespace raft
