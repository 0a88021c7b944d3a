// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/decision.h"

#include <QSet>
#include <QStringList>

#include <set>

// Reads the English words of a decision as a student would, and compares them with the node before and after
// the step. It has its own idea of Figure 2.
namespace decisionjudge {

struct Step {
    raft::trace::Event input;
    std::shared_ptr<const raft::Message> message;
    raft::NodeId from;
    raft::RuleBook rules;
    raft::trace::NodeState before, after;
    std::vector<raft::trace::EventBody> effects;
    std::multiset<raft::NodeId> granted; // whose votes or pre-votes have arrived in the present campaign
    std::map<raft::NodeId, raft::Time> replied; // when each node's latest reply about entries arrived
    std::optional<std::pair<raft::NodeId, raft::Time>> leaderContact; // the latest, unless it was forgotten
    raft::Duration minElectionTimeout{};
};

// Visits the steps of a Lab's run until `visit` returns false.
void forEachStep(const raft::trace::TraceStore& run, const std::function<bool(const Step&)>& visit);

class Judge {
public:
    QString objectionTo(const std::vector<ui::decision::Check>& checks, const Step& step); // empty if none
    [[nodiscard]] QStringList unmetCases() const; // the facts and outcomes that no decision has had

private:
    QString objectionToFacts(QString words, const Step& step, QChar& kind, std::optional<bool>& passes);

    QSet<QString> m_met;
};

} // namespace decisionjudge
