// SPDX-License-Identifier: MIT
// A log often begins long after the last election, and is saved because that leadership went wrong. Only a leader
// can step down or hand over, so such a line shows a leader whose election the log does not have.
#include "app/addons/import/reading.h"

#include <algorithm>

namespace raft::trace::logs {

namespace {

bool fitsSittingLeader(const Line& line)
{
    return !line.timesOut
        && (line.meaning == Meaning::None || line.meaning == Meaning::Denial
            || line.meaning == Meaning::Receive);
}

// What the lines so far say about one node.
struct NodeSoFar {
    Line* firstLine = nullptr;
    bool mayHaveLedAllAlong = true; // It has not started, timed out, voted, or changed its role or its term.
    bool leads = false;
    Term term;
    Line* unseenStart = nullptr; // of its present leadership, if the log lacks that election

    void read(const Line& line)
    {
        const bool isNewTerm = !term.isZero() && line.term > term;
        const bool endsLeadership =
            givesRole(line) || line.meaning == Meaning::Down || line.meaning == Meaning::Up;
        mayHaveLedAllAlong = mayHaveLedAllAlong && fitsSittingLeader(line) && !isNewTerm;
        leads = line.meaning == Meaning::Leader || (leads && !endsLeadership && !isNewTerm);
        term = std::max(term, line.term);
        if (!leads || line.meaning == Meaning::Leader)
            unseenStart = nullptr;
    }
};

// The term of a leader that prints this line, or 0. "8a0d lost leader 8a0d at term 5" may have the next one already.
Term termOfLeader(const Line& line)
{
    if (line.ledUntilHere)
        return *line.ledUntilHere;
    return fitsSittingLeader(line) && line.peer != line.node ? line.term : Term();
}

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
    const auto setTermLed = [&leaders](NodeSoFar& node, Term term) {
        Line& start = *node.unseenStart;
        start.leadsFromHere = term;
        // Such a line is too little evidence for two leaders in one term.
        start.isDisputed = !term.isZero() && leaders.emplace(term, start.node).first->second != start.node;
        node.term = std::max(node.term, term);
    };
    std::map<NodeId, NodeSoFar> nodes;
    for (Line& line : run.lines) {
        if (line.node.isEmpty())
            continue;
        NodeSoFar& node = nodes[line.node];
        if (node.firstLine == nullptr)
            node.firstLine = &line;
        if (line.ledUntilHere && !node.leads) {
            node.unseenStart = node.mayHaveLedAllAlong ? node.firstLine : &line;
            run.elections.push_back(static_cast<std::size_t>(node.unseenStart - run.lines.data()));
            node.leads = true;
            node.mayHaveLedAllAlong = false;
            setTermLed(node, line.ledUntilHere->isZero() ? node.term : *line.ledUntilHere);
        } else if (node.unseenStart != nullptr && node.term.isZero()) {
            setTermLed(node, termOfLeader(line)); // A handover has several lines, and not all name the term.
        }
        node.read(line);
    }
    std::ranges::sort(run.elections);
}

} // namespace raft::trace::logs
