// SPDX-License-Identifier: MIT
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

// Figure 2 of the Raft paper, transcribed with its own names. It shares no code with Raftarium's nodes.
namespace figure2 {

using Number = std::uint64_t; // Servers are numbered from 1, so 0 is "null".

struct RequestVote {
    Number term, candidateId, lastLogIndex, lastLogTerm;
    friend bool operator==(const RequestVote&, const RequestVote&) = default;
};

struct AppendEntries {
    Number term, leaderId, prevLogIndex, prevLogTerm;
    std::vector<Number> entries; // their terms
    Number leaderCommit;
    friend bool operator==(const AppendEntries&, const AppendEntries&) = default;
};

struct Results {
    Number term;
    bool success; // or voteGranted
    friend bool operator==(const Results&, const Results&) = default;
};

struct Server {
    enum class State : std::uint8_t { Follower, Candidate, Leader };

    Number id = 0, servers = 0;
    Number currentTerm = 0, votedFor = 0;
    std::vector<Number> log{};
    Number commitIndex = 0;
    std::map<Number, Number> nextIndex{}, matchIndex{};
    State state = State::Follower;
    std::set<Number> votes{};
    bool hasResetTimer = false;

    [[nodiscard]] Number termAt(Number index) const { return index == 0 ? 0 : log.at(index - 1); }

    void restart() { *this = Server{id, servers, currentTerm, votedFor, log}; }

    // Rules for all servers
    void see(Number term)
    {
        if (term > currentTerm) {
            currentTerm = term;
            votedFor = 0;
            state = State::Follower;
        }
    }

    Results receive(const AppendEntries& rpc)
    {
        see(rpc.term);
        if (rpc.term < currentTerm)
            return {currentTerm, false};
        state = State::Follower;
        hasResetTimer = true;
        if (rpc.prevLogIndex > log.size() || termAt(rpc.prevLogIndex) != rpc.prevLogTerm)
            return {currentTerm, false};
        Number index = rpc.prevLogIndex;
        for (const Number term : rpc.entries) {
            ++index;
            if (index <= log.size() && termAt(index) != term)
                log.resize(index - 1);
            if (index > log.size())
                log.push_back(term);
        }
        if (rpc.leaderCommit > commitIndex) // The figure says that commitIndex increases monotonically.
            commitIndex = std::max(commitIndex, std::min(rpc.leaderCommit, index));
        return {currentTerm, true};
    }

    Results receive(const RequestVote& rpc)
    {
        see(rpc.term);
        const bool isUpToDate = std::pair(rpc.lastLogTerm, rpc.lastLogIndex)
            >= std::pair<Number, Number>(termAt(log.size()), log.size());
        if (rpc.term < currentTerm || (votedFor != 0 && votedFor != rpc.candidateId) || !isUpToDate)
            return {currentTerm, false};
        votedFor = rpc.candidateId;
        hasResetTimer = true;
        return {currentTerm, true};
    }

    // Rules for candidates
    void timeOut()
    {
        state = State::Candidate;
        ++currentTerm;
        votedFor = id;
        votes.clear();
        hasResetTimer = true;
        countVote(id, {currentTerm, true});
    }

    [[nodiscard]] RequestVote requestVote() const
    {
        return {currentTerm, id, log.size(), termAt(log.size())};
    }

    void countVote(Number from, Results results)
    {
        see(results.term);
        if (state != State::Candidate || results.term != currentTerm || !results.success)
            return;
        votes.insert(from);
        if (2 * votes.size() <= servers)
            return;
        state = State::Leader;
        for (Number each = 1; each <= servers; ++each) {
            nextIndex[each] = log.size() + 1;
            matchIndex[each] = 0;
        }
    }

    // Rules for leaders
    void command()
    {
        log.push_back(currentTerm);
        advanceCommitIndex();
    }

    [[nodiscard]] AppendEntries appendEntries(Number to) const
    {
        const Number prev = nextIndex.at(to) - 1;
        return {
            currentTerm, id, prev, termAt(prev), {log.begin() + static_cast<std::ptrdiff_t>(prev), log.end()},
            commitIndex};
    }

    // The figure assumes that a caller knows which request a result belongs to, and a failure does not say why.
    // Returns whether it must retry.
    bool takeResults(Number from, const AppendEntries& asked, Results results)
    {
        see(results.term);
        if (state != State::Leader || results.term != currentTerm)
            return false;
        if (results.success) {
            matchIndex[from] = std::max<Number>(matchIndex[from], asked.prevLogIndex + asked.entries.size());
            nextIndex[from] = std::max(nextIndex[from], matchIndex[from] + 1);
            advanceCommitIndex();
            return false;
        }
        if (asked.prevLogIndex + 1 != nextIndex[from] || asked.prevLogIndex <= matchIndex[from])
            return false; // It has been retried already.
        --nextIndex[from];
        return true;
    }

    void advanceCommitIndex()
    {
        matchIndex[id] = log.size();
        for (Number n = log.size(); n > commitIndex; --n) {
            const auto copies =
                std::ranges::count_if(matchIndex, [n](const auto& each) { return each.second >= n; });
            if (2 * static_cast<Number>(copies) > servers && termAt(n) == currentTerm)
                commitIndex = n;
        }
    }
};

} // namespace figure2
