// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/statehistory.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

using TermEnds = std::vector<probed::Position>;

TermEnds editedLog(const ProbedState& state)
{
    TermEnds ends;
    if (state.before != nullptr && state.before->termEnds)
        ends = *state.before->termEnds;
    Index end = state.logFrom.previous();
    const auto cut = std::ranges::lower_bound(ends, end, {}, &probed::Position::index);
    if (cut != ends.end()) {
        cut->index = end;
        ends.erase(std::next(cut), ends.end());
    }
    std::erase_if(ends, [&](const probed::Position& each) { return each.index <= state.base(); });
    for (const auto& [term, length] : state.runs) {
        end = end + length;
        if (!ends.empty() && ends.back().term == term)
            ends.pop_back();
        ends.push_back({term, end});
    }
    return ends;
}

bool changesWhatHandlersRead(const ProbedState& state)
{
    return state.before == nullptr || std::ranges::any_of(state.changes, [](const auto& change) {
               return change.first != Variable::Applied && change.first != Variable::Next
                   && change.first != Variable::Match;
           });
}

std::uint64_t eventOfSighting(const Sighting* seen)
{
    return seen->at.n;
}

} // namespace

Term ProbedState::termAt(Index index) const
{
    if (!snapshot || !last || index < base())
        return {};
    if (index == base() || !termEnds)
        return index == base() ? snapshot->term : Term();
    const auto end = std::ranges::lower_bound(*termEnds, index, {}, &probed::Position::index);
    return end != termEnds->end() ? end->term : Term();
}

const StateHistory& StateHistory::of(const Inquiry& inquiry)
{
    if (!inquiry.states)
        inquiry.states = std::make_shared<StateHistory>(inquiry);
    return *inquiry.states;
}

StateHistory::StateHistory(const Inquiry& inquiry) : m_inquiry(inquiry)
{
    // A leader's object may have variables that no other role has, so the longest list counts.
    for (const Sighting* seen : inquiry.all(witness::fields)) {
        if (fields == nullptr || seen->text.size() > fields->text.size())
            fields = seen;
    }
    if (fields == nullptr)
        return;
    m_names = probed::parseFields(fields->text);
    for (const Sighting* seen : inquiry.all(witness::state))
        readState(inquiry, *seen);
    readHandlings(inquiry);
    compareWithMessages(inquiry);
    compareWithService(inquiry);
}

void StateHistory::readState(const Inquiry& inquiry, const Sighting& seen)
{
    std::deque<ProbedState>& list = states[seen.node];
    ProbedState* before =
        !list.empty() && list.back().seen->at > inquiry.startOf(seen.node, seen.at) ? &list.back() : nullptr;
    ProbedState& state =
        list.emplace_back(ProbedState{probed::parseState(seen.text), &seen, before, nullptr, nullptr});
    if (before != nullptr) {
        before->after = &state;
        state.termEnds = before->termEnds;
    }
    if (state.role == raft::Role::Leader && state.term && state.changes.contains(Variable::Role))
        leaders[*state.term].insert(seen.node);
    if (!state.logFrom.isZero())
        state.termEnds = std::make_shared<TermEnds>(editedLog(state));
}

const ProbedState* StateHistory::at(const NodeId& node, std::uint64_t event) const
{
    const auto list = states.find(node);
    if (list == states.end())
        return nullptr;
    const auto next = std::ranges::upper_bound(list->second, event, {},
                                               [](const ProbedState& state) { return state.seen->at.n; });
    return next == list->second.begin() ? nullptr : &*std::prev(next);
}

const ProbedState* StateHistory::lastChange(const ProbedState* state, Variable variable)
{
    while (state != nullptr && state->before != nullptr && !state->changes.contains(variable))
        state = state->before;
    return state != nullptr && state->before != nullptr ? state : nullptr;
}

void StateHistory::readHandlings(const Inquiry& inquiry)
{
    std::map<NodeId, Sightings> byNode;
    for (const Sighting* seen : inquiry.all(witness::handled))
        byNode[seen->node].push_back(seen);
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        const Sightings& ends = byNode[rpc.to];
        const auto first = std::ranges::lower_bound(ends, rpc.delivered.n, {}, eventOfSighting);
        const auto end = std::ranges::lower_bound(ends, rpc.answered.n, {}, eventOfSighting);
        if (first >= end
            || (end - first > 1 && rpc.answered.t - (*std::prev(end))->at.t > probed::sameInstant))
            continue;
        const Sighting* handled = *std::prev(end);
        Handling handling{&rpc, handled, at(rpc.to, rpc.delivered.n), at(rpc.to, handled->at.n), true};
        if (handling.before == nullptr)
            continue;
        // What others did while the handler waited for the lock does not matter, if the handler changed something itself.
        bool hasBegun = false;
        for (const ProbedState* state = handling.before->after;
             state != nullptr && state->seen->at < handled->at; state = state->after) {
            const bool isOwn = state->seen->count == handled->count;
            if (isOwn && !std::exchange(hasBegun, true)) {
                handling.before = state->before;
                handling.isAlone = true;
            } else if (!isOwn && changesWhatHandlersRead(*state)) {
                handling.isAlone = false;
            }
        }
        handlings.push_back(handling);
    }
    std::ranges::sort(handlings, {}, [](const Handling& each) { return each.rpc->answered.n; });
}

const Handling* StateHistory::handlingOf(const Rpc& rpc) const
{
    const auto found = std::ranges::lower_bound(handlings, rpc.answered.n, {},
                                                [](const Handling& each) { return each.rpc->answered.n; });
    return found != handlings.end() && found->rpc == &rpc ? &*found : nullptr;
}

// The probes do not know which request a reply answers, only its sender and when Call returned.
const Sighting* StateHistory::replyPathOf(const Rpc& rpc) const
{
    // Call returns some goroutine switches after the reply has arrived, even with a hundred goroutines ready to run.
    constexpr Duration longestHandover = std::chrono::milliseconds(10);
    // The same reply to the same request takes a path that tells as much.
    const auto contentOf = [](const Rpc& each) {
        return std::tie(each.kind, each.term, each.previous, each.last, each.isAccepted, each.replyTerm);
    };
    const auto isRival = [&](const Rpc& other) {
        return other.from == rpc.from && other.to == rpc.to && other.returned
            && contentOf(other) != contentOf(rpc)
            && std::chrono::abs(other.returned.t - rpc.returned.t) <= longestHandover;
    };
    if (!rpc.returned || m_inquiry.lastRpc(isRival) != nullptr)
        return nullptr;
    const Sightings& paths = m_inquiry.all(witness::replied);
    for (auto each = std::ranges::lower_bound(paths, rpc.returned.n, {}, eventOfSighting);
         each != paths.end() && (*each)->at.t - rpc.returned.t < threshold::slowestRound; ++each) {
        const Sighting& seen = **each;
        const raft::Time began = seen.at.t - Duration(static_cast<std::int64_t>(seen.index.value()));
        if (seen.node == rpc.from && probed::parseReply(seen.text).from == rpc.to
            && std::chrono::abs(began - rpc.returned.t) <= longestHandover)
            return &seen;
    }
    return nullptr;
}

bool StateHistory::changes(const Sighting& path, Variable variable) const
{
    const auto isOwn = [&](const ProbedState& state) {
        return state.seen->count == path.count && state.changes.contains(variable);
    };
    const auto list = states.find(path.node);
    return list != states.end() && std::ranges::any_of(list->second, isOwn);
}

std::string StateHistory::nameOf(Variable variable) const
{
    const auto found = m_names.find(variable);
    return found != m_names.end() ? found->second : std::string();
}

void StateHistory::compareWithMessages(const Inquiry& inquiry)
{
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        const ProbedState* sender = at(rpc.from, rpc.sent.n);
        if (sender == nullptr || !sender->term || rpc.kind == Rpc::Kind::PreVote)
            continue;
        m_tallies[Variable::Term].add(sender->term == rpc.term);
        if (sender->term != rpc.term)
            continue;
        if (rpc.kind == Rpc::Kind::Vote) {
            m_tallies[Variable::Vote].add(sender->vote == rpc.from);
            continue;
        }
        m_tallies[Variable::Role].add(sender->role == raft::Role::Leader);
        if (rpc.kind == Rpc::Kind::Snapshot)
            continue;
        // A request is built some time before it is sent, and a busy leader commits more meanwhile.
        const ProbedState* builder = sender;
        while (builder->commit > rpc.commit && builder->before != nullptr
               && rpc.sent.t - builder->seen->at.t < threshold::scheduling)
            builder = builder->before;
        m_tallies[Variable::Commit].add(builder->commit == rpc.commit);
        // A request's last entry is in its sender's log. Where it is the log's last, too, the two count alike.
        Tally& log = m_tallies[sender->base().isZero() ? Variable::Log : Variable::Snapshot];
        if (!rpc.last.index.isZero()
            && (rpc.last.index >= sender->lastIndex() || !sender->hasOrCovers(rpc.last)))
            log.add(sender->last == probed::Position{rpc.last.term, rpc.last.index});
        // A leader's log never shrinks. If it sends an index beyond the end, the probes have misread where it begins.
        // Without a snapshot, that may be the leader's mistake, unless a follower whose log is as short accepts it.
        const ProbedState* receiver = rpc.isAccepted ? at(rpc.to, rpc.answered.n) : nullptr;
        const bool isAcceptedBeyond =
            receiver != nullptr && rpc.previous.index > receiver->lastIndex().next();
        log.isRefuted = log.isRefuted
            || ((!sender->base().isZero() || isAcceptedBeyond) && sender->last
                && sender->role == raft::Role::Leader && rpc.last.index > sender->lastIndex());
    }
}

// If the probes miss a snapshot, they take the entries after it for the whole log. What the service saw shows that.
void StateHistory::compareWithService(const Inquiry& inquiry)
{
    const auto hasSnapshot = [](const ProbedState& state) { return !state.base().isZero(); };
    if (std::ranges::any_of(states,
                            [&](const auto& each) { return std::ranges::any_of(each.second, hasSnapshot); }))
        return;
    for (const std::string_view what : {witness::apply, witness::snapshot, witness::applySnapshot}) {
        for (const Sighting* seen : inquiry.all(what)) {
            // An index that is only one too high is a common mistake.
            const auto endsBefore = [&](const ProbedState* state) {
                return state != nullptr && state->last && seen->index > state->lastIndex().next();
            };
            // A snapshot shortens the log in the next step. An entry that is applied was in the log just before.
            const ProbedState* state = at(seen->node, seen->at.n);
            if (state != nullptr && endsBefore(state->after)
                && (what != witness::apply || (endsBefore(state) && endsBefore(state->before))))
                m_tallies[Variable::Log].isRefuted = true;
        }
    }
}

bool StateHistory::doubts(Variable variable) const
{
    const auto found = m_tallies.find(variable);
    return found != m_tallies.end()
        && (found->second.isRefuted || found->second.disagreed > found->second.agreed);
}

bool StateHistory::trusts(Variable variable) const
{
    const auto found = m_tallies.find(variable);
    return found != m_tallies.end() && found->second.isSound();
}

bool StateHistory::trustsLog(const ProbedState& state) const
{
    return state.last && trusts(state.base().isZero() ? Variable::Log : Variable::Snapshot);
}

} // namespace addon::diagnosis
