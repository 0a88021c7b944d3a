// SPDX-License-Identifier: MIT
// A log often begins long after the last election, and is saved because that leadership went wrong. Only a leader
// can step down or hand over, so such a line shows a leader whose election the log does not have.
#include "raftcore/trace/import/reading.h"

#include <algorithm>

namespace raft::trace::logs {

namespace {

// What the lines so far say about one node.
struct NodeSoFar {
    Line* firstLine = nullptr;
    bool mayHaveLedAllAlong = true; // It has not started, timed out, voted, or changed its role or its term.
    bool leads = false;
    Term term;

    void read(const Line& line)
    {
        const bool isNewTerm = !term.isZero() && line.term > term;
        const bool acts = line.timesOut || (line.meaning != Meaning::None && line.meaning != Meaning::Denial);
        const bool endsLeadership =
            givesRole(line) || line.meaning == Meaning::Down || line.meaning == Meaning::Up;
        mayHaveLedAllAlong = mayHaveLedAllAlong && !acts && !isNewTerm;
        leads = line.meaning == Meaning::Leader || (leads && !endsLeadership && !isNewTerm);
        term = std::max(term, line.term);
    }
};

} // namespace

void dateLateStepDown(Lines& lines, Line& remark, const NodeId& node)
{
    Line* stepDown = nullptr;
    for (Line& line : lines) {
        // Some log viewers copy the newest line first.
        const bool isEarlier = &line < &remark || (line.time && line.time < remark.time);
        if (line.node != node || !isEarlier)
            continue;
        if (line.meaning == Meaning::Leader || line.ledUntilHere)
            return;
        if (line.meaning == Meaning::Follower)
            stepDown = &line;
    }
    if (stepDown == nullptr && remark.node == node && remark.meaning == Meaning::None) {
        stepDown = &remark;
        remark.meaning = Meaning::Follower;
    }
    if (stepDown != nullptr)
        stepDown->ledUntilHere = Term();
}

void addUnseenLeaders(Run& run)
{
    std::map<Term, NodeId> leaders;
    for (const std::size_t election : run.elections)
        leaders.emplace(run.lines[election].term, run.lines[election].node);
    std::map<NodeId, NodeSoFar> nodes;
    for (Line& line : run.lines) {
        if (line.node.isEmpty())
            continue;
        NodeSoFar& node = nodes[line.node];
        if (node.firstLine == nullptr)
            node.firstLine = &line;
        if (line.ledUntilHere && !node.leads) {
            const Term term = line.ledUntilHere->isZero() ? node.term : *line.ledUntilHere;
            Line& start = node.mayHaveLedAllAlong ? *node.firstLine : line;
            start.leadsFromHere = term;
            // Such a line is too little evidence for two leaders in one term.
            start.isDisputed = !term.isZero() && leaders.emplace(term, line.node).first->second != line.node;
            run.elections.push_back(static_cast<std::size_t>(&start - run.lines.data()));
            node.leads = true;
            node.mayHaveLedAllAlong = false;
            node.term = std::max(node.term, term);
        }
        node.read(line);
    }
    std::ranges::sort(run.elections);
}

} // namespace raft::trace::logs
