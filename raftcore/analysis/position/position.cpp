// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/position.h"

#include <algorithm>

namespace raft::position {

bool isWithinLimits(const Position& position)
{
    const auto isShort = [](const Node& node) { return !node.log || node.log->size() <= maxEntries; };
    return !position.empty() && position.size() <= maxNodes && std::ranges::all_of(position, isShort)
        && highestTermOf(position) <= maxTerm && differentTermsOf(position).size() <= maxDifferentTerms;
}

std::uint64_t highestTermOf(const Position& position)
{
    const Terms terms = differentTermsOf(position);
    return terms.empty() ? 0 : terms.back();
}

Terms differentTermsOf(const Position& position)
{
    std::set<std::uint64_t> terms;
    for (const Node& node : position) {
        terms.insert(node.term.value_or(0));
        if (node.log)
            terms.insert_range(*node.log);
    }
    return {terms.upper_bound(0), terms.end()};
}

Terms termsToOffer(const Position& position)
{
    std::set<std::uint64_t> terms;
    for (std::uint64_t term = 1; term <= maxDifferentTerms; ++term)
        terms.insert(term);
    for (const std::uint64_t term : differentTermsOf(position))
        terms.insert({term - 1, term, term + 1});
    return {terms.upper_bound(0), terms.upper_bound(maxTerm)};
}

Nodes nodesWhere(const Position& position, const std::function<bool(const Node&)>& test)
{
    Nodes nodes;
    for (std::size_t i = 0; i < position.size(); ++i) {
        if (test(position[i]))
            nodes.push_back(i);
    }
    return nodes;
}

std::optional<std::size_t> leaderOf(const Position& position)
{
    const Nodes leaders = nodesWhere(position, &Node::isLeader);
    return leaders.empty() ? std::nullopt : std::optional(leaders.front());
}

std::uint64_t maxNextIndex(const Position& position)
{
    const auto leader = leaderOf(position);
    return leader && position[*leader].log ? position[*leader].log->size() + 1 : 0;
}

std::map<std::uint64_t, Votes> votesByTerm(const Position& position)
{
    std::map<std::uint64_t, Votes> votes;
    for (std::size_t i = 0; i < position.size(); ++i) {
        if (const Node& node = position[i]; node.term && node.votedFor)
            votes[*node.term][*node.votedFor].insert({i, *node.votedFor});
    }
    return votes;
}

Text namesOf(const Nodes& nodes)
{
    TextList names;
    for (const std::size_t node : nodes)
        names.push_back(nameOf(node));
    return Text::list(names);
}

} // namespace raft::position
