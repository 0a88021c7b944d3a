// SPDX-License-Identifier: MIT
// The events of a node whose variables the probes can read. What they have read is no longer inferred.
#include "app/addons/observe/deriver.h"
#include "raftcore/trace/observe/probed.h"

#include <algorithm>

namespace raft::trace {

namespace {

// Start() may change more variables after it has appended, and tells its command only when it returns.
bool mayStillBeNamed(const Deriver::Node& state, const probed::State& read)
{
    return state.role == Role::Leader && read.role.value_or(Role::Leader) == Role::Leader
        && read.term.value_or(state.term) == state.term && read.logFrom.isZero()
        && read.commit.value_or(state.commit) <= state.last()
        && read.snapshot.value_or(probed::Position()).index <= state.base;
}

} // namespace

void Deriver::witnessed(const NodeId& id, const Witnessed& seen)
{
    Node* state = running(id);
    if (state == nullptr)
        return;
    if (seen.what == witness::start && !state->unnamed.empty()
        && seen.index == state->last() + state->unnamed.size()) {
        auto entry = std::make_shared<Entry>();
        entry->term = state->unnamed.back();
        entry->data = seen.text;
        state->unnamed.pop_back();
        appendUnnamed(id, *state, true);
        state->log.push_back(entry);
        m_sink(id, EntryAppended{seen.index, std::move(entry)});
    }
    if (seen.what != witness::state)
        return;
    const probed::State read = probed::parseState(seen.text);
    appendUnnamed(id, *state, !mayStillBeNamed(*state, read));
    state->isRead = {read.term && read.role, read.term && read.vote, read.commit.has_value(),
                     read.last.has_value()};
    readElection(id, *state, read);
    if (read.last)
        readLog(id, *state, read);
    // After a restart, a lab may count its commits from 0 again, although it has a snapshot.
    if (const Index commit = std::max(read.commit.value_or(state->commit), state->base);
        commit != state->commit)
        m_sink(id, CommitAdvanced{std::exchange(state->commit, commit), commit, why::Unknown{}});
    readProgress(id, *state, read);
}

void Deriver::readElection(const NodeId& id, Node& state, const probed::State& read)
{
    if (!read.term)
        return;
    const bool isNewTerm = *read.term > state.term;
    if (*read.term < state.term) {
        m_sink(id, TermChanged{std::exchange(state.term, *read.term), *read.term, why::Unknown{}});
        state.votedFor.reset();
    }
    if (!read.role)
        term(id, *read.term);
    raiseTerm(id, state, *read.term);
    if (read.role && (*read.role != state.role || (isNewTerm && state.role == Role::Candidate))) {
        m_sink(id,
               RoleChanged{std::exchange(state.role, *read.role), *read.role, state.term, why::Unknown{}});
        state.progress.clear();
    }
    if (read.vote && read.vote->isEmpty())
        state.votedFor.reset();
    else if (read.vote && !state.term.isZero() && std::exchange(state.votedFor, *read.vote) != *read.vote)
        m_sink(id, VoteDecided{*read.vote, state.term, true, false, why::Unknown{}});
}

void Deriver::readLog(const NodeId& id, Node& state, const probed::State& read)
{
    const auto [baseTerm, base] = read.snapshot.value_or(probed::Position());
    if (base > state.base && base <= state.last() && (baseTerm.isZero() || state.termAt(base) == baseTerm)) {
        state.baseTerm = state.termAt(base);
        state.log.erase(state.log.begin(),
                        state.log.begin() + static_cast<std::ptrdiff_t>(distance(state.base, base)));
        state.base = base;
        m_sink(id, LogCompacted{base.next()});
    } else if (base > state.base) {
        install(id, state, base, baseTerm);
    }
    if (read.logFrom.isZero() || read.logFrom > state.last().next())
        return;
    // No event moves a log's beginning back, so a node that has lost its snapshot shows only what follows it.
    constexpr std::size_t maxNewEntries =
        1'000'000; // a field that is mistaken for the log may have any length
    Index kept = std::max(read.logFrom.previous(), state.base), index = read.logFrom;
    for (const auto& [term, length] : read.runs) {
        for (const Index end = index + length; index < end && state.unnamed.size() < maxNewEntries;
             index = index.next()) {
            if (index == kept.next() && state.unnamed.empty() && index <= state.last()
                && state.termAt(index) == term)
                kept = index;
            else if (index > kept)
                state.unnamed.push_back(term);
        }
    }
    if (kept < state.last()) {
        state.log.resize(distance(state.base, kept));
        m_sink(id, LogTruncated{kept.next(), why::Unknown{}});
    }
    appendUnnamed(id, state, false);
}

// The probes read only the terms of entries. A leader's new one waits until Start() or a request tells its command.
void Deriver::appendUnnamed(const NodeId& id, Node& state, bool isOverdue)
{
    for (; !state.unnamed.empty(); state.unnamed.pop_front()) {
        const auto sent = m_entries.find({state.unnamed.front(), state.last().next()});
        if (sent == m_entries.end() && !isOverdue)
            return;
        auto blank = std::make_shared<Entry>();
        blank->term = state.unnamed.front();
        state.log.push_back(sent != m_entries.end() ? sent->second.entry : EntryPtr(blank));
        m_sink(id, EntryAppended{state.last(), state.log.back()});
    }
}

void Deriver::readProgress(const NodeId& id, Node& state, const probed::State& read)
{
    if (state.role != Role::Leader || read.next.size() != read.match.size())
        return;
    for (std::size_t k = 0; k < read.next.size(); ++k) {
        const NodeId peer = NodeId::numbered(k);
        const std::pair now(read.next[k], read.match[k]);
        if (peer == id || std::exchange(state.progress[peer], now) == now)
            continue;
        const bool isInStep = !now.second.isZero() && now.first > now.second;
        m_sink(id,
               ProgressChanged{peer, now.first, now.second,
                               isInStep ? ProgressState::Replicate : ProgressState::Probe});
    }
}

} // namespace raft::trace
