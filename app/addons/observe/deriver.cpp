// SPDX-License-Identifier: MIT
#include "app/addons/observe/deriver.h"

#include "raftcore/trace/observe/messages.h"

#include <algorithm>

namespace raft::trace {

Header observedHeader(std::string format, std::vector<NodeId> nodes, KnownFacts known)
{
    Header header;
    header.program = "raftarium " RAFTARIUM_VERSION;
    header.mode = Mode::Imported;
    header.importedFrom = std::move(format);
    header.configuration = Configuration::ofVoters(nodes);
    header.nodes = std::move(nodes);
    header.known = known;
    return header;
}

Term Deriver::Node::termAt(Index index) const
{
    if (index == base)
        return baseTerm;
    return index < base || index > last() ? Term() : log[distance(base, index) - 1]->term;
}

Deriver::Deriver(Configuration configuration, Sink sink)
    : m_configuration(std::move(configuration))
    , m_sink(std::move(sink))
{ }

Deriver::Node* Deriver::running(const NodeId& id)
{
    const auto found = m_nodes.find(id);
    return found != m_nodes.end() && found->second.isUp ? &found->second : nullptr;
}

void Deriver::start(const NodeId& id, std::optional<Index> lastIndex)
{
    Node& state = m_nodes[id];
    if (std::exchange(state.isUp, true))
        return;
    if (lastIndex && *lastIndex < state.last())
        state.log.resize(distance(state.base, *lastIndex));
    state.incarnation = state.incarnation.next();
    state.commit = state.base;
    Started started;
    started.incarnation = state.incarnation;
    started.disk = observedDisk;
    started.term = state.term;
    started.votedFor = state.votedFor;
    started.firstIndex = state.base.next();
    started.lastIndex = state.last();
    started.lastTerm = state.termAt(state.last());
    started.commitIndex = started.snapshotIndex = state.base;
    started.snapshotTerm = state.baseTerm;
    m_sink(id, std::move(started));
    m_sink(id, ConfigurationTaken{Index(), m_configuration});
}

void Deriver::stop(const NodeId& id, Why why)
{
    if (running(id) != nullptr)
        m_sink(id, Stopped{std::move(why)});
    noteStopped(id);
}

void Deriver::noteStopped(const NodeId& id)
{
    Node& state = m_nodes[id];
    state.isUp = false;
    state.isRead = {};
    state.unnamed.clear();
    state.role = Role::Follower;
    state.matched = state.leaderCommit = Index();
}

void Deriver::raiseTerm(const NodeId& id, Node& state, Term term)
{
    if (term <= state.term)
        return;
    m_sink(id, TermChanged{state.term, term, why::Unknown{}});
    state.term = term;
    state.votedFor.reset();
    state.hasLeader = false;
    state.matched = state.leaderCommit = state.offered = Index();
}

void Deriver::term(const NodeId& id, Term term)
{
    if (const Node* state = running(id); state != nullptr && term > state->term)
        role(id, state->role == Role::Learner ? Role::Learner : Role::Follower, term);
}

void Deriver::role(const NodeId& id, Role role, Term term)
{
    Node* state = running(id);
    if (state == nullptr || state->isRead.role || (!term.isZero() && term < state->term))
        return;
    const bool isNewTerm = term > state->term;
    raiseTerm(id, *state, term);
    if (isNewTerm && state->role == Role::Leader) {
        m_sink(id, RoleChanged{Role::Leader, Role::Follower, term, why::Unknown{}});
        state->role = Role::Follower;
    }
    if (role == state->role && !(isNewTerm && role == Role::Candidate))
        return;
    m_sink(id, RoleChanged{state->role, role, role == Role::Leader ? term : state->term, why::Unknown{}});
    state->role = role;
}

void Deriver::vote(const NodeId& id, const NodeId& candidate, Term term, bool granted, bool pre)
{
    Node* state = running(id);
    if (state == nullptr || (state->isRead.vote && granted && !pre))
        return;
    if (!pre)
        this->term(id, term);
    if (granted && !pre && !term.isZero() && term == state->term
        && std::exchange(state->votedFor, candidate) == candidate)
        return;
    m_sink(id, VoteDecided{candidate, term, granted, pre, why::Unknown{}});
}

void Deriver::append(const NodeId& id, Index index, const EntryPtr& entry)
{
    Node* state = running(id);
    if (state == nullptr || state->isRead.log || index <= state->base || index > state->last().next()
        || entry->term.isZero() || state->termAt(index) == entry->term)
        return;
    truncate(id, index);
    state->log.push_back(entry);
    m_sink(id, EntryAppended{index, entry});
}

void Deriver::truncate(const NodeId& id, Index from)
{
    Node* state = running(id);
    if (state == nullptr || from <= state->base || from > state->last())
        return;
    state->log.resize(distance(state->base, from) - 1);
    m_sink(id, LogTruncated{from, why::Unknown{}});
}

void Deriver::commit(const NodeId& id, Index index)
{
    if (Node* state = running(id); state != nullptr && !state->isRead.commit && index > state->commit)
        m_sink(id, CommitAdvanced{std::exchange(state->commit, index), index, why::Unknown{}});
}

// By Log Matching, one entry determines all entries before it. False if some of them were never sent.
bool Deriver::holds(const NodeId& id, Index index, Term term)
{
    const Node& state = m_nodes[id];
    Entries missing;
    for (; index > state.base && (term.isZero() || state.termAt(index) != term); index = index.previous()) {
        const auto seen = m_entries.find({term, index});
        if (seen == m_entries.end())
            return false;
        missing.push_back(seen->second.entry);
        term = seen->second.previous;
    }
    for (; !missing.empty(); missing.pop_back()) {
        index = index.next();
        append(id, index, missing.back());
    }
    return true;
}

void Deriver::replicates(const NodeId& id, const AppendEntries& request)
{
    Reign& reign = m_reigns[{request.term, id}];
    Node& state = m_nodes[id];
    Index index = request.prevLogIndex;
    const bool omitsTerm = request.prevLogTerm.isZero() && !request.entries.empty();
    Term last = omitsTerm ? state.termAt(index) : request.prevLogTerm;
    for (const EntryPtr& entry : request.entries) {
        index = index.next();
        m_entries.try_emplace({entry->term, index}, Seen{entry, last});
        last = entry->term;
    }
    if (!last.isZero()) {
        Span& span = reign.try_emplace(last, Span{index, index}).first->second;
        span = {std::min(span.first, index), std::max(span.second, index)};
    }
    appendUnnamed(id, state, false);
    if (request.term != state.term)
        return;
    holds(id, index, last);
    commit(id, request.leaderCommit);
}

void Deriver::install(const NodeId& id, Node& state, Index index, Term term)
{
    m_sink(
        id,
        SnapshotNoted{SnapshotNoted::What::Installed, index, term, 0, 0, state.offeredBy, 0, why::Unknown{}});
    state.log.clear();
    state.base = index;
    state.baseTerm = term;
    state.commit = std::max(state.commit, index);
}

void Deriver::acknowledges(const NodeId& id, const NodeId& leader, const EntriesAccepted& reply)
{
    Node& state = m_nodes[id];
    if (reply.term != state.term)
        return;
    role(id, Role::Follower, reply.term);
    state.hasLeader = true;
    const Index match = reply.matchIndex;
    if (!state.isRead.log && match == state.offered && match > state.base
        && state.termAt(match) != state.offeredTerm) {
        state.offeredBy = leader;
        install(id, state, match, state.offeredTerm);
    }
    // Some programs accept every heartbeat, so such a reply confirms only entries that the node is known to have.
    const bool answersHeartbeat = reply.round != 0 && match == reply.prevLogIndex;
    for (const auto& [entryTerm, span] : m_reigns[{reply.term, leader}]) {
        if (span.first <= match && match <= span.second
            && (answersHeartbeat ? state.termAt(match) == entryTerm : holds(id, match, entryTerm)))
            state.matched = std::max(state.matched, match);
    }
    commit(id, std::min(state.matched, state.leaderCommit));
}

void Deriver::sending(const NodeId& from, const NodeId& to, const Message& message)
{
    Node* state = running(from);
    const Term named = termOf(message);
    if (state == nullptr || named.isZero())
        return;
    // A request may be sent long after it was built, so it never takes a node back to an earlier role of its term.
    const bool isUndecided = named > state->term || (named == state->term && !state->hasLeader);
    const auto* entries = std::get_if<AppendEntries>(&message);
    if (const auto* request = std::get_if<RequestVote>(&message)) {
        if (request->pre && named > state->term) {
            role(from, Role::PreCandidate, Term());
        } else if (!request->pre && isUndecided) {
            role(from, Role::Candidate, named);
            vote(from, from, named, true);
        }
    } else if (const auto* grant = std::get_if<VoteAccepted>(&message)) {
        vote(from, to, named, true, grant->pre);
    } else if (const auto* denial = std::get_if<VoteRejected>(&message)) {
        vote(from, to, named, false, denial->pre);
    } else if (entries != nullptr || std::holds_alternative<InstallSnapshot>(message)) {
        if (isUndecided) {
            role(from, Role::Leader, named);
            state->hasLeader = true;
        }
        if (entries != nullptr && hasOrderedTerms(*entries))
            replicates(from, *entries);
    } else if (const auto* reply = std::get_if<EntriesAccepted>(&message)) {
        term(from, named);
        acknowledges(from, to, *reply);
    } else if (holdsAny<EntriesRejected, SnapshotReceived>(message)) {
        term(from, named);
    }
}

void Deriver::received(const NodeId& to, const Message& message)
{
    Node* state = running(to);
    if (const auto* snapshot = std::get_if<InstallSnapshot>(&message);
        snapshot != nullptr && state != nullptr)
        state->offeredBy = snapshot->leaderId;
    if (state == nullptr || termOf(message) != state->term)
        return;
    if (const auto* request = std::get_if<AppendEntries>(&message)) {
        state->leaderCommit = std::max(state->leaderCommit, request->leaderCommit);
    } else if (const auto* snapshot = std::get_if<InstallSnapshot>(&message)) {
        state->offered = snapshot->lastIncludedIndex;
        state->offeredTerm = snapshot->lastIncludedTerm;
    }
}

} // namespace raft::trace
