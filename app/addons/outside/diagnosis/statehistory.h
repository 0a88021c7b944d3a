// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/inquiry.h"
#include "raftcore/trace/observe/probed.h"

namespace addon::diagnosis {

namespace probed = raft::trace::probed;
using probed::Variable;

// A node's variables, from one report of the probes until the next.
struct ProbedState : probed::State {
    const Sighting* seen = nullptr;
    const ProbedState* before = nullptr; // null if Make has just returned
    const ProbedState* after = nullptr;  // null if the node crashed, or the run ended
    // The last entry of each term in its log. States share it until the log changes.
    std::shared_ptr<const std::vector<probed::Position>> termEnds;

    // Zero if the log has no such entry, which includes those before the snapshot's last.
    Term termAt(Index index) const;
    Index base() const { return snapshot ? snapshot->index : Index(); }
    Index lastIndex() const { return last ? last->index : Index(); }
    bool has(LogPosition entry) const { return !entry.term.isZero() && termAt(entry.index) == entry.term; }
    bool hasOrCovers(LogPosition entry) const { return entry.index <= base() || has(entry); }
};

// One run of a handler.
struct Handling {
    const Rpc* rpc = nullptr;
    const Sighting* handled = nullptr;
    const ProbedState *before = nullptr, *after = nullptr;
    // No other goroutine changed the term, vote, log or commit index meanwhile, so the handler saw `before` and left `after`.
    bool isAlone = false;
};

// What the probes have read in a run. It is empty if there were none.
class StateHistory {
public:
    static const StateHistory& of(const Inquiry& inquiry); // reads it when it is first needed
    explicit StateHistory(const Inquiry& inquiry);

    // The latest state up to an event, even if the node has crashed since; null if there is none.
    const ProbedState* at(const NodeId& node, std::uint64_t event) const;
    // The latest state of that life in which a variable changed; null if it has kept its value since Make.
    static const ProbedState* lastChange(const ProbedState* state, Variable variable);
    const Handling* handlingOf(const Rpc& rpc) const;
    // The path on which the sender dealt with the reply; null unless it can be told from those of other replies.
    const Sighting* replyPathOf(const Rpc& rpc) const;
    // Whether a variable changed on the path that this `handled` or `replied` ends.
    bool changes(const Sighting& path, Variable variable) const;
    std::string nameOf(Variable variable) const; // the lab's own

    // A field may have a familiar name and another meaning, and an index may count from elsewhere. So a variable is
    // judged only if it agrees with most of the messages that reveal it.
    bool trusts(Variable variable) const;
    bool trustsLog(const ProbedState& state) const;
    bool doubts(Variable variable) const; // the run has revealed it, and not as the probes read it

    std::map<NodeId, std::deque<ProbedState>> states;
    std::map<Term, std::set<NodeId>> leaders; // also those that never sent a request
    std::vector<Handling> handlings;          // in the order of their replies
    const Sighting* fields = nullptr;

private:
    struct Tally {
        Count agreed = 0, disagreed = 0;
        bool isRefuted = false;
        void add(bool agrees) { ++(agrees ? agreed : disagreed); }
        bool isSound() const { return !isRefuted && agreed > disagreed; }
    };

    void readState(const Inquiry& inquiry, const Sighting& seen);
    void readHandlings(const Inquiry& inquiry);
    void compareWithMessages(const Inquiry& inquiry);
    void compareWithService(const Inquiry& inquiry);

    const Inquiry& m_inquiry;
    std::map<Variable, std::string> m_names;
    std::map<Variable, Tally> m_tallies; // that of the snapshot is about logs that follow one
};

} // namespace addon::diagnosis
