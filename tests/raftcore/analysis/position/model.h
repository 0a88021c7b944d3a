// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/position/report.h"

#include <algorithm>
#include <random>

// Figure 2 on plain lists of terms. It shares no code with the engine, and its terms interleave freely.
namespace model {

using raft::position::Terms;

inline raft::position::Position read(const std::string& text)
{
    return raft::position::readPosition(text)->position;
}

struct Server {
    Terms log;
    std::uint64_t term = 0;
    int vote = -1;
    bool leads = false;
    friend auto operator<=>(const Server&, const Server&) = default;
};
using Cluster = std::vector<Server>;

inline bool isAtLeastAsUpToDate(const Terms& one, const Terms& other)
{
    return std::pair(one.empty() ? 0 : one.back(), one.size())
        >= std::pair(other.empty() ? 0 : other.back(), other.size());
}

inline void adopt(Server& server, std::uint64_t term)
{
    if (term > server.term)
        server = {server.log, term};
}

// The nodes in the bit mask get the candidate's request.
inline void elect(Cluster& cluster, std::size_t candidate, std::uint64_t term, unsigned reached)
{
    Server& own = cluster[candidate];
    own = {own.log, term, static_cast<int>(candidate)};
    std::size_t votes = 1;
    for (std::size_t i = 0; i < cluster.size(); ++i) {
        Server& voter = cluster[i];
        if (i == candidate || (reached >> i & 1U) == 0)
            continue;
        adopt(voter, term);
        if (voter.term == term && voter.vote < 0 && isAtLeastAsUpToDate(own.log, voter.log)) {
            voter.vote = own.vote;
            ++votes;
        }
    }
    own.leads = 2 * votes > cluster.size();
}

inline void replicate(const Server& leader, Server& follower, std::size_t length)
{
    if (follower.term > leader.term)
        return;
    adopt(follower, leader.term);
    const Terms sent(leader.log.begin(), leader.log.begin() + static_cast<std::ptrdiff_t>(length));
    if (std::ranges::mismatch(sent, follower.log).in1 != sent.end())
        follower.log = sent;
}

// A random run, in which a node is reached with a probability that the seed also chooses.
inline Cluster randomCluster(std::mt19937& random, std::size_t nodes, std::uint64_t terms,
                             std::size_t entries)
{
    Cluster cluster(nodes);
    const std::size_t pace = 2 + random() % 40;
    for (;;) {
        const std::size_t one = random() % nodes;
        Server& server = cluster[one];
        if (random() % (pace * nodes) < 2) {
            const std::uint64_t term =
                std::ranges::max(cluster, {}, &Server::term).term + random() % 8 / 7 + 1;
            if (term > terms)
                return cluster;
            auto reached = static_cast<unsigned>(random());
            reached |= static_cast<unsigned>(random()); // three nodes in four
            elect(cluster, one, random() % 5 == 0 ? server.term + 1 : term, reached);
        } else if (server.leads && random() % 3 == 0 && server.log.size() < entries) {
            server.log.push_back(server.term);
        } else if (const std::size_t other = random() % nodes; server.leads && other != one) {
            replicate(server, cluster[other],
                      random() % 2 == 0 ? server.log.size() : random() % (server.log.size() + 1));
        }
    }
}

inline raft::position::Position positionOf(const Cluster& cluster, bool withTerms)
{
    raft::position::Position position;
    for (const Server& server : cluster) {
        position.push_back({server.log});
        if (withTerms)
            position.back().term = server.term;
        if (withTerms && server.vote >= 0)
            position.back().votedFor = static_cast<std::size_t>(server.vote);
    }
    return position;
}

// The end of a random run, with one of the nodes that still lead, if there is one.
inline raft::position::Position positionWithLeader(unsigned seed)
{
    std::mt19937 random(seed);
    const Cluster cluster = randomCluster(random, 3 + seed % 3, 2 + seed % 5, 8);
    raft::position::Position position = positionOf(cluster, true);
    const auto rank = [seed](const Server& each) {
        return std::pair(each.leads, seed % 4 == 0 ? 0 : each.term);
    };
    const auto leader = std::ranges::max_element(cluster, {}, rank);
    position[static_cast<std::size_t>(leader - cluster.begin())].isLeader = leader->leads;
    return position;
}

// Changes one entry, the length of a log, or whose log it is.
inline void editAtRandom(std::mt19937& random, raft::position::Position& position)
{
    Terms& log = *position[random() % position.size()].log;
    const std::uint64_t term = 1
        + random() % std::min(raft::position::highestTermOf(position) + 1, raft::position::maxDifferentTerms);
    const auto kind = random() % 4;
    if (kind == 0 && !log.empty())
        log[random() % log.size()] = term;
    else if (kind == 1)
        log.resize(random() % (log.size() + 1));
    else if (kind == 2)
        log = Terms(*position[random() % position.size()].log);
    else if (log.size() < raft::position::maxEntries)
        log.push_back(std::max(term, log.empty() ? 0 : log.back()));
}

// Each term continues a recent log, and each node gets any of the logs. That has more branches than a run makes.
inline raft::position::Position tangledPosition(std::mt19937& random, std::size_t nodes, std::uint64_t terms)
{
    std::vector<Terms> logs(1);
    for (std::uint64_t term = 1; term <= terms; ++term) {
        Terms log = logs[logs.size() - 1 - random() % std::min<std::size_t>(logs.size(), 6)];
        for (auto count = random() % 4; count > 0 && log.size() < raft::position::maxEntries; --count) {
            log.push_back(term);
            logs.push_back(log);
        }
    }
    raft::position::Position position(nodes);
    for (raft::position::Node& node : position)
        node.log = logs[random() % logs.size()];
    return position;
}

// By turns, from a run, from a run with terms and votes, from a run with an edit, and tangled.
inline raft::position::Position randomPosition(unsigned seed)
{
    std::mt19937 random(seed);
    const std::size_t nodes = 1 + random() % raft::position::maxNodes;
    const std::uint64_t terms = 2 + random() % (raft::position::maxDifferentTerms - 1);
    const std::size_t entries = 1 + random() % raft::position::maxEntries;
    if (seed % 4 == 3)
        return tangledPosition(random, nodes, terms);
    raft::position::Position position =
        positionOf(randomCluster(random, nodes, terms, entries), seed % 4 == 1);
    if (seed % 4 == 2)
        editAtRandom(random, position);
    return position;
}

inline bool isUndecided(const raft::position::Report& report)
{
    const auto isUnjudged = [](const auto& each) {
        return each.judgement.fate == raft::position::Fate::Undecided;
    };
    return !report.occurrence.isPossible
        || (*report.occurrence.isPossible && std::ranges::any_of(report.entries, isUnjudged));
}

} // namespace model
