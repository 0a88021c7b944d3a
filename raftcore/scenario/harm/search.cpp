// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/search.h"

#include "raftcore/consensus/changedlines.h"

#include <algorithm>
#include <cassert>

namespace raft::harm {

namespace {

// To compute a step of a node takes about as long as this many moves whose steps are known, and it stores a node state.
constexpr std::uint64_t workOfNewStep = 12;

constexpr std::uint64_t workForClearerRun = 200'000; // of the same length

constexpr std::size_t manyNodes = 5; // From here on, a move takes twice as long.

} // namespace

std::optional<MoreMoves> movesThatReach(Rule deviation)
{
    using enum Rule;
    const auto isAnyOf = [deviation](std::initializer_list<Rule> rules) {
        return std::ranges::contains(rules, deviation);
    };
    if (isAnyOf({PersistVotes, DurableVote, DurableEntries, OwnDiskCounts}))
        return MoreMoves{.disks = true};
    if (isAnyOf({CountVotersOnce, TruncateOnConflictOnly, AnswerWhatWasAsked, IgnoreStaleReplies,
                 MatchIsLastIndex}))
        return MoreMoves{.lateMessages = true};
    if (isChange(deviation)
        || isAnyOf({StepDownOnHigherTerm, OneVoteATerm, ElectionRestriction, StrictMajority, LogMatchingCheck,
                    CommitWithinMatch, CommitOwnTermOnly}))
        return MoreMoves{};
    return std::nullopt;
}

MoreMoves movesFor(const RuleBook& rules)
{
    MoreMoves all;
    for (const Rule rule : deviationsOf(rules)) {
        const MoreMoves more = movesThatReach(rule).value_or(MoreMoves());
        all = {all.disks || more.disks, all.lateMessages || more.lateMessages};
    }
    return all;
}

Search::Search(Model& model, const World& start, MoreMoves more, const std::vector<Id>& earlier)
    : m_model(model)
    , m_more(more)
    , m_seen(64)
{
    add({start});
    for (const Id packet : more.lateMessages ? earlier : std::vector<Id>())
        add({start, packet});
    m_roots = m_endOfDepth = m_visits.size();
}

std::vector<PackedMove> Search::movesIn(const Visit& visit) const
{
    std::vector<PackedMove> moves;
    for (std::size_t node = 0; node < m_model.size(); ++node) {
        const unsigned alone = 1U << node;
        const auto offer = [&](Kind kind, unsigned group) {
            if (m_model.allows(visit.world, kind, node))
                moves.push_back({kind, static_cast<std::uint8_t>(node), static_cast<std::uint8_t>(group)});
        };
        // This counts through the groups that have the node.
        for (unsigned group = alone; group < 1U << m_model.size(); group = (group + 1) | alone) {
            offer(Kind::Election, group);
            offer(Kind::Write, group);
            if (group != alone)
                offer(Kind::Heartbeat, group);
        }
        if (m_more.disks) {
            offer(Kind::Restart, alone);
            offer(Kind::StallDisk, alone);
        }
    }
    if (visit.kept != 0)
        moves.push_back(m_model.lateMove(visit.kept));
    return moves;
}

void Search::expand()
{
    assert(!isOver());
    const std::size_t depth = m_depth;
    expandNext();
    for (const std::uint64_t limit = m_work + workForClearerRun;
         m_harm && !m_isHarmInView && m_depth == depth && m_work < limit;)
        expandNext();
}

void Search::noteHarm(const Visit& visit, const Incident& incident)
{
    const auto leadsByOwnVote = [&](std::size_t node) {
        const Raft& raft = m_model.nodeAt(visit.world, node).raft;
        return raft.role() == Role::Leader && raft.votedFor() == raft.id();
    };
    m_isHarmInView = incident.harm != check::RealHarm::TwoLeaders
        || (leadsByOwnVote(incident.firstLeader) && leadsByOwnVote(incident.node));
    if (m_harm && !m_isHarmInView)
        return;
    Path path = pathTo(visit.parent);
    path.push_back(visit.move);
    m_harm = std::move(path);
}

void Search::expandNext()
{
    const Visit from = m_visits[m_next];
    const std::size_t stepsBefore = m_model.stepsComputed();
    for (const PackedMove& move : movesIn(from)) {
        Visit next{from.world, move.kind == Kind::LateMessage ? 0 : from.kept, static_cast<Id>(m_next), move};
        const Model::Played& played = m_model.play(next.world, move);
        if (played.incident && !m_ignoresHarm)
            noteHarm(next, *played.incident);
        if (m_isHarmInView)
            return;
        add(next);
        if (!m_more.lateMessages || next.kept != 0)
            continue;
        for (const Id packet : played.sent) {
            next.kept = packet;
            add(next);
        }
    }
    m_work += workOfNewStep * (m_model.stepsComputed() - stepsBefore);
    if (++m_next == m_endOfDepth) {
        ++m_depth;
        m_endOfDepth = m_visits.size();
    }
}

Hash& Search::slotOf(Hash hash)
{
    const std::size_t mask = m_seen.size() - 1;
    auto at = static_cast<std::size_t>((hash >> 1U) & mask);
    while (m_seen[at] != 0 && m_seen[at] != hash)
        at = (at + 1) & mask;
    return m_seen[at];
}

void Search::add(const Visit& visit)
{
    m_work += m_model.size() < manyNodes ? 1U : 2U;
    if (2 * m_visits.size() >= m_seen.size()) {
        for (const Hash hash : std::exchange(m_seen, std::vector<Hash>(2 * m_seen.size()))) {
            if (hash != 0)
                slotOf(hash) = hash;
        }
    }
    const Hash hash = m_model.hashOf(visit.world, visit.kept) | 1U;
    if (std::exchange(slotOf(hash), hash) == 0)
        m_visits.push_back(visit);
}

Path Search::pathTo(std::size_t visit) const
{
    Path path;
    for (; visit >= m_roots; visit = m_visits[visit].parent)
        path.push_back(m_visits[visit].move);
    std::ranges::reverse(path);
    return path;
}

} // namespace raft::harm
