// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/applycheck.h"
#include "raftcore/analysis/check/crosscheck.h"
#include "raftcore/analysis/check/history.h"
#include "raftcore/analysis/check/messagecheck.h"
#include "raftcore/analysis/check/safetymonitor.h"

namespace raft::check {

// The warning that event `n` suggests a violation which nothing confirms.
trace::Witnessed warningFor(const trace::Violated& suspected, std::uint64_t n);

// The safety monitor for a run that reveals only some facts (Header::knows). For a course lab it also adds warnings
// (witness::unconfirmed and witness::disagrees) to `out`.
class ObservedMonitor {
public:
    explicit ObservedMonitor(const trace::Header& header);
    static bool isNeededFor(const trace::Header& header);

    void observe(const trace::Event& event, std::vector<trace::EventBody>& out);
    void conclude(std::vector<trace::EventBody>& out);

    std::vector<trace::Property> judged() const;
    // The violations that a lab's messages suggested in the latest event, and that nothing confirms.
    const std::vector<trace::EventBody>& unconfirmed() const { return m_unconfirmed; }
    std::uint64_t observed() const { return m_observed; }
    const Reporter& reporter() const { return m_reporter; }
    const LinearizabilitySummary& linearizability() const { return m_summary; }

private:
    using Statement = std::pair<NodeId, std::uint64_t>; // a leader or candidate, and the event that names it

    void checkStatement(const trace::Event& event);
    void setAsideUnconfirmed(const trace::Event& event, std::vector<trace::EventBody>& out);
    void checkHistory(std::size_t mostSteps);
    void flush(std::vector<trace::EventBody>& out);

    bool m_knowsVotes;
    std::optional<MessageCheck> m_messages;
    std::optional<CrossCheck> m_crossCheck;
    std::optional<ApplyCheck> m_applies;
    std::optional<HistoryGatherer> m_history;
    std::map<Term, Statement> m_leaders;
    std::map<std::pair<NodeId, Term>, Statement> m_votes;
    std::set<std::string> m_brokenKeys;
    std::set<std::pair<std::string, std::uint64_t>> m_reads; // unanswered, by client and serial
    std::uint64_t m_observed = 0, m_replies = 0, m_nextSearch = 1;
    LinearizabilitySummary m_summary;
    std::vector<Breach> m_found;
    std::vector<trace::EventBody> m_unconfirmed;
    Reporter m_reporter, m_warner;
    Assumptions m_assumptions;
};

} // namespace raft::check
