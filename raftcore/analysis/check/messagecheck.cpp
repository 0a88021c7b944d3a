// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/messagecheck.h"

#include "raftcore/text/ascii.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/trace/observe/probed.h"
#include "raftcore/trace/observe/virtualtime.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace raft::check {

using trace::Property;

namespace {

constexpr std::size_t mostUnanswered = 256, maxAnswered = 4'096;
// A correct leader may be slow to read a reply, but not this slow.
constexpr std::uint64_t mostWarnings = 10;
constexpr Duration longestWarning{2'000'000};

} // namespace

MessageCheck::MessageCheck(const trace::Header& header)
    : m_size(header.configuration.voters.size())
    , m_majority(m_size / 2 + 1)
    , m_pairsReplies(header.knows(trace::Known::Replies))
    , m_hasHints(!m_pairsReplies)
    , m_hasInbox(!header.knows(trace::Known::Handling))
{ }

bool MessageCheck::canJudge(Property property) const
{
    if (property == Property::OneVote || property == Property::Quorum)
        return m_seesVotes;
    if (property == Property::VoteCheck || property == Property::Terms)
        return seesAll();
    // Only a vote request shows which entries predate the run.
    const bool needsCommits = property == Property::CommitRule || property == Property::LeaderCompleteness;
    return m_seesLogs && (m_seesVotes || !m_firstElection.isZero()) && (m_seesCommits || !needsCommits);
}

void MessageCheck::overlook(const Packet& packet)
{
    m_seesVotes = m_seesVotes && !packet.hidesVotes;
    m_seesLogs = m_seesLogs && !packet.hidesLogs;
}

// If a follower gets a new entry from requests in which we saw none, we have misread them.
void MessageCheck::compare(Node& node, const trace::Witnessed& probed)
{
    const trace::probed::State state = trace::probed::parseState(probed.text);
    if (state.commit)
        node.probedCommit = std::max(node.probedCommit.value_or(Index()), *state.commit);
    if (state.last && !state.runs.empty() && state.role == Role::Follower && !m_hasReadEntries
        && !node.pending.empty() && !mayHold(node, {state.last->term, state.last->index}))
        m_seesLogs = false;
}

void MessageCheck::report(Property property, std::string_view code, const NodeId& node, Position at,
                          std::vector<std::uint64_t> events,
                          std::vector<std::pair<std::string, std::uint64_t>> numbers)
{
    const bool isOfVoter = property == Property::OneVote || property == Property::VoteCheck;
    if (!canJudge(property) || (isOfVoter && m_nodes[node].hasForgotten))
        return;
    events.push_back(m_n);
    m_found->push_back(
        {property, code, {node}, at.index, at.term, std::move(events), std::move(numbers), at.term.value()});
}

void MessageCheck::observe(const trace::Event& event, std::vector<Breach>& found)
{
    m_n = event.n;
    m_now = event.t;
    m_found = &found;
    m_answers = m_matcher.observe(event);
    if (const auto* packet = std::get_if<trace::PacketSent>(&event.body)) {
        sent(event.node, *packet);
    } else if (const auto* arrival = std::get_if<trace::PacketDelivered>(&event.body)) {
        if (auto flight = m_flights.extract(arrival->id))
            delivered(event.node, std::move(flight.mapped()), arrival->id.copies > 0);
        else
            m_seesVotes = m_seesLogs = false;
    } else if (const trace::Witnessed* probed = trace::witness::of(event, trace::witness::state)) {
        compare(m_nodes[event.node], *probed);
    } else if (trace::witness::of(event, trace::witness::unknownCommit) != nullptr) {
        m_seesCommits = false;
    } else if (const auto* loss = std::get_if<trace::PacketLost>(&event.body)) {
        m_flights.erase(loss->id);
    } else if (const auto* copy = std::get_if<trace::PacketDuplicated>(&event.body)) {
        if (const auto original = m_flights.find(copy->id); original != m_flights.end())
            m_flights.emplace(copy->copy, original->second);
        else if (const auto ended = m_recent.find(copy->id.number); ended != m_recent.end())
            m_flights.emplace(copy->copy, ended->second);
    } else if (std::holds_alternative<trace::Started>(event.body)) {
        // Only votes for others and acknowledged entries must have been durable.
        Node& node = m_nodes[event.node];
        for (const Packet& request : std::exchange(node.pending, {}))
            absorb(node, request);
        node.floor = {};
        node.durable = node.promised;
        node.started = m_n;
        node.answered.clear();
        node.asked.clear();
        node.candidacies.clear();
        if (const auto led = m_reigns.find({node.newestLeader, event.node});
            led != m_reigns.end() && led->second.hasBegun)
            node.holds = {};
    }
}

void MessageCheck::sent(const NodeId& from, const trace::PacketSent& packet)
{
    const Message& message = packet.msg;
    Packet flight{from, kindOf(message), termOf(message), 0, m_n};
    Node& node = m_nodes[from];
    bool provesTerm = true;
    if (const auto* vote = std::get_if<RequestVote>(&message); vote != nullptr && !vote->pre) {
        if (m_firstElection.isZero()
            || (m_leaders.empty() && vote->lastLogTerm >= m_firstElection
                && !m_reigns.contains({vote->lastLogTerm, from})))
            m_firstElection = vote->lastLogTerm.next();
        flight.previous = {vote->lastLogTerm, vote->lastLogIndex};
        inherit(flight.previous);
        node.candidacies.try_emplace(vote->term, m_n);
        // A program may count lastLogIndex from another base after a snapshot, so the loss must fit its cause exactly.
        const bool fits = node.started > node.holds.event || flight.previous == node.shortened.value;
        if (checkDurableTerm(from, vote->term, node.durable.value.next()) && fits && m_pairsReplies
            && node.newestLeader < vote->term && flight.previous < node.holds.value)
            blameLoss(from, flight.previous);
        else if (flight.previous >= node.holds.value && node.holds.event != 0)
            node.holds.event = m_n; // the entry has survived whatever came before
    } else if (flight.kind == MessageKind::VoteAccepted) {
        grants(from, packet.to, flight.term);
    } else if (const auto* request = std::get_if<AppendEntries>(&message)) {
        leads(from, packet.to, flight.term);
        appends(*request, flight);
        if (trace::hasOrderedTerms(*request))
            checkCommands(from, *request);
    } else if (const auto* snapshot = std::get_if<InstallSnapshot>(&message)) {
        leads(from, packet.to, flight.term);
        flight.round = snapshot->round;
        flight.previous = {snapshot->lastIncludedTerm, snapshot->lastIncludedIndex};
        flight.hidesLogs = !snapshot->done; // Entries came with it, which the trace does not show.
    } else if (const auto* accepted = std::get_if<EntriesAccepted>(&message)) {
        flight.round = accepted->round;
        answers(packet.to, flight, accepted->matchIndex);
    } else if (const auto* rejected = std::get_if<EntriesRejected>(&message)) {
        flight.round = rejected->round;
        answers(packet.to, flight,
                rejected->conflictTerm.isZero() && !m_hasHints ? rejected->conflictIndex : Index());
    } else {
        provesTerm = false; // a denial may repeat the candidate's term without adopting it
        // In a dialect that we can read, an odd message changes nothing unless it arrives.
        if (const std::string* text = trace::unrecognizedText(message)) {
            const std::string method = toAsciiLower(text->substr(0, text->find(' ')));
            flight.hidesVotes =
                !method.starts_with("appendentries") && !method.starts_with("installsnapshot");
            flight.hidesLogs = !method.starts_with("requestvote");
        }
        if (!m_hasReadEntries)
            overlook(flight);
    }
    if (provesTerm && flight.term > node.floor.value)
        node.floor = {flight.term, m_n};
    node.stated = std::max(node.stated, flight.term);
    m_recent.insert_or_assign(m_recent.end(), packet.id.number, flight);
    if (m_recent.size() > maxAnswered)
        m_recent.erase(m_recent.begin());
    m_flights.insert_or_assign(packet.id, std::move(flight));
}

void MessageCheck::delivered(const NodeId& to, Packet packet, bool isCopy)
{
    Node& node = m_nodes[to];
    packet.delivered = m_n;
    packet.floor = node.floor;
    overlook(packet);
    if (packet.kind == MessageKind::RequestVote) {
        // A grant may answer any of the candidate's requests of that term.
        Packet& first = node.asked.try_emplace({packet.term, packet.from}, packet).first->second;
        first.previous = std::max(first.previous, packet.previous);
    } else if (packet.request.event != 0 && !isCopy) {
        hears(to, packet);
    } else if (packet.kind == MessageKind::AppendEntries || packet.kind == MessageKind::Heartbeat
               || packet.kind == MessageKind::InstallSnapshot) {
        if (packet.term > node.newestLeader) {
            node.newestLeader = packet.term;
            node.holds = {};
        }
        if (packet.kind == MessageKind::InstallSnapshot) {
            node.snapshot = std::max(node.snapshot, packet.previous.index);
            packet.ends = {packet.previous};
            absorb(node, packet);
            node.holds = {}; // installing it may discard the whole log
        }
        if (packet.round == 0)
            return absorb(node, packet);
        // Duplicates may be answered in either order, and a node may answer a repeated request from a cache.
        if (const auto first = node.answered.find(packet.round); first != node.answered.end())
            packet.floor = first->second.floor;
        else if (const auto twin = std::ranges::find(node.pending, packet.round, &Packet::round);
                 twin != node.pending.end())
            packet.floor = twin->floor;
        node.pending.push_back(std::move(packet));
        if (node.pending.size() > mostUnanswered) {
            absorb(node, node.pending.front());
            node.pending.pop_front();
        }
    }
}

void MessageCheck::inherit(Position entry)
{
    if (!entry.term.isZero() && entry.term < m_firstElection)
        m_inherited = std::max(m_inherited, entry.index);
}

void MessageCheck::absorb(Node& node, const Packet& request)
{
    for (const Position& end : request.ends)
        node.mayHold[end.term] = std::max(node.mayHold[end.term], end.index);
}

bool MessageCheck::mayHold(const Node& node, Position entry, bool orLaterTerm) const
{
    if (entry.index <= node.snapshot || entry.term.isZero() || entry.term < m_firstElection)
        return true;
    const auto covers = [&](const Position& end) {
        return end >= entry && (orLaterTerm || end.term == entry.term);
    };
    return std::ranges::any_of(node.mayHold, [&](const auto& end) { return covers({end.first, end.second}); })
        || std::ranges::any_of(node.pending, [&](const Packet& request) {
               return std::ranges::any_of(request.ends, covers);
           });
}

void MessageCheck::promise(Node& node, Term term) const
{
    if (term > node.promised.value)
        node.promised = {term, m_n};
}

// False if the node acts in a term below `least`, which it cannot do if its term survived the restart.
bool MessageCheck::checkDurableTerm(const NodeId& id, Term term, Term least)
{
    Node& node = m_nodes[id];
    if (node.durable.event == 0 || term >= least)
        return true;
    if (!std::exchange(node.hasForgotten, true))
        report(Property::Terms, "forgot-term", id, {term, Index()}, {node.durable.event, node.started},
               {{"higherTerm", node.durable.value.value()}});
    return false;
}

// The node acts as if its log ended at `most` or before, although it acknowledged more. False if nothing explains that.
bool MessageCheck::blameLoss(const NodeId& id, Position most)
{
    Node& node = m_nodes[id];
    const bool hasRestarted = node.started > node.holds.event;
    if (!hasRestarted && (node.shortened.event < node.holds.event || node.shortened.value > most))
        return false;
    if (!std::exchange(node.hasForgotten, true))
        report(Property::MatchIsTrue, hasRestarted ? "forgot-entries" : "truncated-on-stale-request", id,
               node.holds.value, {node.holds.event, hasRestarted ? node.started : node.shortened.event});
    return true;
}

void MessageCheck::checkCommands(const NodeId& leader, const AppendEntries& request)
{
    Index index = request.prevLogIndex;
    auto near = m_commands.lower_bound({request.prevLogTerm, index.next()});
    for (const EntryPtr& entry : request.entries) {
        index = index.next();
        // A map has no fixed order, and an entry whose command was not found may have fields that change.
        if (entry->type != EntryType::Command || entry->data.starts_with('{') || entry->data.starts_with('['))
            continue;
        const Position at{entry->term, index};
        if (near == m_commands.end() || near->first != at)
            near = m_commands.try_emplace(at, Proven<std::string>{entry->data, m_n}).first;
        if (near->second.value != entry->data)
            return report(Property::LogMatching, "two-commands", leader, at, {near->second.event});
        ++near;
    }
}

void MessageCheck::checkFloor(const NodeId& id, const Packet& request)
{
    if (m_pairsReplies && checkDurableTerm(id, request.term, m_nodes[id].durable.value)
        && request.term < request.floor.value)
        report(Property::Terms, "accepted-stale-term", id, {request.term, Index()},
               {request.floor.event, request.sent}, {{"higherTerm", request.floor.value.value()}});
}

void MessageCheck::grants(const NodeId& voter, const NodeId& candidate, Term term)
{
    Node& node = m_nodes[voter];
    const bool isRepeated = !m_reigns[{term, candidate}].grants.try_emplace(voter, m_n).second;
    const Proven<NodeId>& first = node.votes.try_emplace(term, Proven<NodeId>{candidate, m_n}).first->second;
    if (first.value != candidate && first.event < node.started) {
        report(Property::OneVote, "forgot-vote", voter, {term, Index()}, {first.event, node.started});
        node.hasForgotten = true;
    } else if (first.value != candidate && first.value != voter) {
        report(Property::OneVote, "granted-two-votes", voter, {term, Index()}, {first.event});
    }
    promise(node, term);
    const auto asked = node.asked.find({term, candidate});
    if (asked == node.asked.end() || isRepeated)
        return;
    const Packet& request = asked->second;
    node.handled = std::max(node.handled, request.delivered);
    if (const auto own = node.candidacies.find(term);
        own != node.candidacies.end() && own->second < request.delivered)
        report(Property::OneVote, "candidate-granted-vote", voter, {term, Index()}, {own->second});
    checkFloor(voter, request);
    // Programs count lastLogIndex in different ways, so the candidate must also never have received the entry.
    const Position held = node.holds.value;
    if (m_pairsReplies && node.newestLeader < term && request.previous < held
        && !mayHold(m_nodes[candidate], held, true) && !blameLoss(voter, request.previous))
        report(Property::VoteCheck, "granted-to-stale-log", voter, {term, held.index},
               {node.holds.event, request.sent}, {{"entryTerm", held.term.value()}});
}

void MessageCheck::leads(const NodeId& leader, const NodeId& to, Term term)
{
    Reign& reign = m_reigns[{term, leader}];
    Node& node = m_nodes[leader];
    Link& link = reign.links[to];
    if (link.requests++ == 0)
        link.silentSince = m_now;
    // A node that has named a later term did adopt it, so its requests of this term were built before that.
    if (const Warning& warning = link.warning; node.stated <= term
        && warning.rounds >= mostWarnings + warning.excusedRounds && warning.until >= warning.excusedUntil
        && (!m_hasInbox || node.handled > warning.first))
        report(Property::Terms, "led-despite-higher-term", leader, {term, Index()}, {warning.reply},
               {{"higherTerm", warning.term.value()}, {"replies", warning.rounds}});
    if (std::exchange(reign.hasBegun, true))
        return;
    node.mayHold[term] = Index(Index::limit);
    node.votes.try_emplace(term, Proven<NodeId>{leader, m_n});
    promise(node, term);
    if (reign.grants.size() + 1 < m_majority) {
        const auto own = node.candidacies.find(term);
        std::vector<std::uint64_t> events{own == node.candidacies.end() ? 0 : own->second};
        events.append_range(reign.grants | std::views::values);
        report(Property::Quorum, "led-without-majority", leader, {term, Index()}, std::move(events),
               {{"have", reign.grants.size() + 1}, {"needed", m_majority}});
    }
    const Proven<NodeId>& first = m_leaders.try_emplace(term, Proven<NodeId>{leader, m_n}).first->second;
    if (first.value != leader)
        m_found->push_back({Property::ElectionSafety,
                            "two-leaders",
                            {first.value, leader},
                            Index(),
                            term,
                            {first.event, m_n},
                            {},
                            term.value()});
}

void MessageCheck::hears(const NodeId& leader, const Packet& reply)
{
    Link& link = m_reigns[{reply.request.value, leader}].links[reply.from];
    link.replies = std::min(link.replies + 1, link.requests);
    link.longestSilence = std::max(link.longestSilence, m_now - std::exchange(link.silentSince, m_now));
    if (reply.kind != MessageKind::EntriesRejected || reply.term <= reply.request.value)
        return;
    // A leader that steps down now may still repeat each unanswered request until it gets a reply. It may also have a
    // queue of requests that it built while the follower was silent, and need as long again to send them.
    Warning& warning = link.warning;
    if (warning.rounds == 0) {
        warning = {reply.term, reply.sent, m_n};
        warning.excusedRounds = link.requests - link.replies;
        warning.excusedUntil = m_now + link.longestSilence + longestWarning;
    }
    if (reply.request.event > warning.latest) {
        warning.latest = m_n;
        warning.until = m_now;
        ++warning.rounds;
    }
}

void MessageCheck::appends(const AppendEntries& request, Packet& packet)
{
    packet.round = request.round;
    packet.commit = request.leaderCommit;
    packet.previous = {request.prevLogTerm, request.prevLogIndex};
    inherit(packet.previous);
    // Entries that changed after the request was built say nothing about the leader's log. Its receiver may store them.
    const bool showsLog = trace::hasOrderedTerms(request);
    Index index = request.prevLogIndex;
    for (const EntryPtr& entry : request.entries) {
        index = index.next();
        if (packet.ends.empty() || packet.ends.back().term != entry->term) {
            packet.ends.push_back({entry->term, index});
            if (showsLog)
                shows(packet.from, request.term, packet.ends.back());
        }
        packet.ends.back().index = index;
        if (entry->type == EntryType::Configuration && entry->term >= m_firstElection)
            m_seesVotes = m_seesLogs = false;
    }
    if (!packet.ends.empty() && showsLog) { // the position in a heartbeat may be unset
        m_hasReadEntries = true;
        m_pairsReplies = m_pairsReplies && request.round != 0;
        shows(packet.from, request.term, packet.previous);
        for (const Position& end : packet.ends)
            shows(packet.from, request.term, end);
        Node& node = m_nodes[packet.from];
        absorb(node, packet); // it may have created them in a term in which it sent nothing
        if (request.term >= node.newestLeader && packet.ends.back() > node.holds.value) {
            node.newestLeader = request.term;
            node.holds = {packet.ends.back(), m_n};
        }
    }
    // The field does not hold what the leader has committed, so it proves nothing about that.
    if (request.leaderCommit > m_nodes[packet.from].probedCommit.value_or(request.leaderCommit))
        m_seesCommits = false;
    commits(packet.from, request.term, request.leaderCommit);
}

void MessageCheck::shows(const NodeId& leader, Term term, Position entry)
{
    if (entry.term.isZero() || entry.index.isZero())
        return;
    inherit(entry);
    auto& log = m_reigns[{term, leader}].log;
    const Proven<Index> here{entry.index, m_n};
    const auto span = log.try_emplace(entry.term, Reign::Span{here, here}).first;
    if (entry.index < span->second.first.value)
        span->second.first = here;
    if (entry.index > span->second.last.value)
        span->second.last = here;
    // If the terms in a leader's log seem to fall, we may be misreading its indexes.
    if ((span != log.begin() && std::prev(span)->second.last.value >= entry.index)
        || (std::next(span) != log.end() && std::next(span)->second.first.value <= entry.index))
        m_seesLogs = false;
    const Position committed = m_committed.value;
    const bool excludesIt = (entry.index <= committed.index && entry.term > committed.term)
        || (entry.index >= committed.index && entry.term < committed.term);
    if (term > committed.term && excludesIt)
        report(Property::LeaderCompleteness, "led-without-committed-entry", leader, {term, committed.index},
               {m_committed.event}, {{"entryTerm", committed.term.value()}});
}

// The message that proves that this entry of a leader is from an earlier term, or 0.
std::uint64_t MessageCheck::proofOfOlder(const Reign& reign, Term term, Index index)
{
    const auto own = reign.log.lower_bound(term);
    if (own == reign.log.begin())
        return 0;
    const Proven<Index>& last = std::prev(own)->second.last;
    return index <= last.value ? last.event : 0;
}

// Whether a leader's entry can be from an earlier term, in which it reached a majority. A leader that reads its commit
// index from disk announces such an entry before any follower has replied in the new term.
bool MessageCheck::isOldEntryOfMajority(const NodeId& leader, Term term, Index index)
{
    const auto& log = m_reigns[{term, leader}].log;
    if (const auto own = log.find(term); own != log.end() && own->second.first.value <= index)
        return false;
    return std::ranges::any_of(m_nodes[leader].mayHold, [&](const auto& end) {
        const auto holds = [&](const auto& node) { return mayHold(node.second, {end.first, index}); };
        return end.first < term && end.second >= index
            && std::cmp_greater_equal(std::ranges::count_if(m_nodes, holds), m_majority);
    });
}

// A leader may have committed entries without telling anybody, and every reply that was sent may have arrived. So a
// commit index is wrong only if the replies of the whole run gave no leader the right to reach it.
void MessageCheck::commits(const NodeId& leader, Term term, Index commit)
{
    const Reign& reign = m_reigns[{term, leader}];
    if (commit <= std::max(m_committable, m_inherited)) {
        const auto own = reign.log.find(term);
        if (commit > m_committed.value.index && own != reign.log.end() && own->second.first.value <= commit
            && commit <= own->second.last.value)
            m_committed = {{term, commit}, m_n};
        return;
    }
    m_committable = commit; // later leaders only repeat the mistake
    std::vector<std::uint64_t> events;
    std::uint64_t have = 1;
    for (const auto& [follower, match] : reign.matches) {
        have += match.value >= commit ? 1U : 0U;
        events.push_back(match.event);
    }
    if (have >= m_majority)
        events.push_back(proofOfOlder(reign, term, commit));
    const bool hasMajority = have >= m_majority || isOldEntryOfMajority(leader, term, commit);
    report(Property::CommitRule, hasMajority ? "committed-earlier-term" : "committed-without-majority",
           leader, {term, commit}, std::move(events), {{"have", have}, {"needed", m_majority}});
}

void MessageCheck::acknowledges(const NodeId& follower, const NodeId& leader, Term term, Index match)
{
    Reign& reign = m_reigns[{term, leader}];
    Proven<Index>& best = reign.matches[follower];
    if (match <= best.value)
        return;
    best = {match, m_n};
    std::vector<Index> matches{Index(Index::limit)};
    for (const auto& [id, each] : reign.matches)
        matches.push_back(each.value);
    matches.resize(std::max(m_size, matches.size()));
    std::ranges::sort(matches, std::greater());
    // An entry that every node stores is committed, whatever its term (§5.4.2).
    const Index ofMajority = matches[m_majority - 1];
    m_committable =
        std::max(m_committable, proofOfOlder(reign, term, ofMajority) == 0 ? ofMajority : matches.back());
}

void MessageCheck::answers(const NodeId& to, Packet& reply, Index match)
{
    Node& node = m_nodes[reply.from];
    const bool accepts = reply.kind == MessageKind::EntriesAccepted, mayAccept = accepts || !match.isZero();
    if (accepts)
        acknowledges(reply.from, to, reply.term, match);
    const auto found = std::ranges::find(node.pending, reply.round == 0 ? 0 : m_answers, &Packet::delivered);
    if (found == node.pending.end()) {
        m_pairsReplies = m_pairsReplies && reply.round != 0;
        // A repeated rejection may have been taken for the reply to a repeated request, and this is the true one.
        if (const auto earlier = node.answered.find(reply.round); accepts && earlier != node.answered.end())
            absorb(node, earlier->second);
        return;
    }
    const Packet request = std::move(*found);
    node.pending.erase(found);
    const bool isFirstAnswer = node.answered.try_emplace(request.round, request).second;
    if (node.answered.size() > maxAnswered)
        node.answered.erase(node.answered.begin());
    node.handled = std::max(node.handled, request.delivered);
    reply.request = {request.term, request.sent};
    if (accepts) {
        checkHeartbeat(reply.from, request, match);
        checkAccepted(reply.from, request, match);
    } else if (!reply.term.isZero() && reply.term != request.term) {
        if (checkDurableTerm(reply.from, reply.term, node.durable.value) && reply.term < request.floor.value)
            report(Property::Terms, "replied-with-lower-term", reply.from, {reply.term, Index()},
                   {request.floor.event}, {{"higherTerm", request.floor.value.value()}});
    } else if (reply.term == request.term && !mayAccept && isFirstAnswer) {
        checkRejected(reply.from, request);
    }
    const Position end = request.ends.empty() ? request.previous : request.ends.back();
    if (mayAccept)
        acknowledges(reply.from, to, request.term, end.index);
    if (accepts && request.term == node.newestLeader && !end.index.isZero())
        node.shortened = end < node.holds.value ? Proven<Position>{end, m_n} : Proven<Position>();
    if (mayAccept || mayHold(node, request.previous))
        absorb(node, request);
    if (!reply.term.isZero() && request.term > node.floor.value) // an empty reply may mean "not handled"
        node.floor = {request.term, request.sent};
}

// A program may accept all heartbeats, if their answers and their leaderCommit mean nothing to it.
void MessageCheck::checkHeartbeat(const NodeId& id, const Packet& request, Index match)
{
    const Position& previous = request.previous;
    if (request.kind == MessageKind::Heartbeat && match >= previous.index
        && (m_checksHeartbeats || request.commit >= previous.index) && !mayHold(m_nodes[id], previous))
        report(Property::LogMatching, "accepted-despite-mismatch", id, {request.term, previous.index},
               {request.sent}, {{"entryTerm", previous.term.value()}});
}

// A follower may reject what its snapshot covers, so only its very last entry is sure to match.
void MessageCheck::checkRejected(const NodeId& id, const Packet& request)
{
    const Node& node = m_nodes[id];
    const Position held = node.holds.value;
    m_checksHeartbeats = m_checksHeartbeats || request.kind == MessageKind::Heartbeat;
    if (request.kind != MessageKind::InstallSnapshot && !held.index.isZero() && request.previous == held
        && request.term == node.newestLeader
        && request.delivered > std::max(node.holds.event, node.shortened.event)
        && !mayHold(node, {held.term, held.index.next()}, true))
        blameLoss(id, held);
}

void MessageCheck::checkAccepted(const NodeId& id, const Packet& request, Index match)
{
    // The reply to a heartbeat or a snapshot promises too little in some programs.
    if (request.kind != MessageKind::AppendEntries || match < request.ends.back().index)
        return;
    Node& node = m_nodes[id];
    checkFloor(id, request);
    promise(node, request.term);
    if (!mayHold(node, request.previous))
        report(Property::LogMatching, "accepted-despite-mismatch", id, {request.term, request.previous.index},
               {request.sent}, {{"entryTerm", request.previous.term.value()}});
    else if (request.term == node.newestLeader && request.ends.back() > node.holds.value
             && request.previous.index >= node.snapshot)
        node.holds = {request.ends.back(), m_n};
}

} // namespace raft::check
