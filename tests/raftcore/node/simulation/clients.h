// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/operation.h"
#include "tests/raftcore/node/simulation/answerjudge.h"
#include "tests/raftcore/node/simulation/logclient.h"
#include "tests/raftcore/node/simulation/orderjudge.h"

namespace raft::simulation {

// Writes and reads at any member all the time, and judges what the clients saw and what the nodes applied.
class Clients {
public:
    using Fail = std::function<void(const std::string&)>;

    Clients(World& world, const std::vector<Host*>& members, Fail fail);

    void beginLog(PlainList::Keeps keeps); // with a new LogClient
    LogClient& log() { return *m_log; }
    void setBusy(bool isBusy) { m_isBusy = isBusy; }
    // Writes once. The result is "ok" or the rejection's code, and empty until then.
    std::shared_ptr<std::string> write(Host& at, std::size_t bytes = 0);
    bool hasAcknowledged() const { return m_hasAcknowledged; } // a write, since forget()

    void readAll(Host& at);
    void judge();
    void forget(); // The operator has given up the data so far.
    // Until forget(), writes can be lost. Two nodes that apply the same write must still arrive at the same state.
    void expectLoss() { m_expectsLoss = true; }
    const std::string& firstLoss() const { return m_firstLoss; } // of those that were expected
    std::uint64_t acknowledged() const { return m_acknowledged; }

private:
    void keepAsking();
    void noteLoss(const std::string& text);
    std::string anyKey();
    std::shared_ptr<std::string> ask(Host& at, const std::string& command, std::optional<ReadMode> mode);

    World& m_world;
    const std::vector<Host*>& m_members;
    Fail m_fail;
    AnswerJudge m_answers;
    OrderJudge m_order;
    bool m_isBusy = true, m_hasAcknowledged = false, m_expectsLoss = false;
    PlainList::Keeps m_keeps = PlainList::Keeps::Everything;
    std::shared_ptr<LogClient> m_log;
    std::string m_firstLoss;
    std::uint64_t m_events = 0, m_writes = 0, m_acknowledged = 0;
    std::vector<std::string> m_keys;
    std::map<std::uint64_t, check::Operation> m_history; // by call; without those that were refused
    std::map<std::pair<int, Index>, std::pair<Term, std::string>> m_applied; // by cluster and index
    std::map<std::pair<Index, std::string>, std::uint64_t> m_states; // after each write; never forgotten
    std::set<std::tuple<Index, Term, std::string>> m_everApplied;
    std::map<std::string, Index> m_places; // of each write
};

std::string outcomeOf(const Answer& answer); // "ok", or the rejection's code and any detail

} // namespace raft::simulation
