// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/lab/runchange.h"
#include "raftcore/consensus/rulebook.h"
#include "raftcore/consensus/types.h"
#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/position.h"
#include "raftcore/analysis/why/finding.h"
#include "raftcore/analysis/why/selection.h"
#include "raftcore/analysis/why/symptom.h"

#include <optional>
#include <vector>

// "Why?" and "why not?" about anything in a run, answered from its state and its events.
namespace ui::why {

// What can be asked. A question that does not fit what it is asked about is not offered.
enum class Ask : std::uint8_t {
    // of the cluster
    NoLeader,         // why is there no leader?
    // of a node
    NoLeaderHere,     // why does it hear no leader?
    Leads,            // why does it lead?
    CommitsNothing,   // why does this leader get no further?
    Down, Paused,     // why is it?
    Behind,           // why does it know less than the leader?
    Term,             // why is it in its term?
    NoVote,           // why does it not count?
    // of an entry in the log of a node
    NotCommitted, Committed, NotApplied,
    Removed, Missing, Compacted, // why is it not there?
    // of the others
    Event,            // why did this happen?
    Packet,           // what became of it, and why?
    Link,             // why does nothing come through?
    Request,          // why is this client's request not answered?
    Span,             // what happened in this time?
    Period,           // what did the clients see in this time, and which fault is to blame?
    Fault,            // what does it do to the cluster?
    Warning,          // why does this node have a warning sign?
    TwoLeaders,       // why does this node still lead, though a newer one does?
    Failure,          // why did another program's test fail, or its cluster stand still?
    Unstable,         // why does the leader keep changing?
    CannotCommit,     // why could this leader not commit a new entry?
    MemberChange,     // why has this leader's membership change not finished?
    Winners,          // who can win an election?
    Fate,             // what becomes of this entry?
    LostOffice,       // why did the leader that this event elected lose its office?
    FailedElection,   // why did the election that this event began have no winner?
    RoundTrip         // which round trip does a commit of this leader wait for?
};

// A range of time, both ends included: a chart's spike.
struct Span {
    raft::Time from{}, to{};
    friend bool operator==(const Span&, const Span&) = default;
};

struct Question {
    Ask ask = Ask::NoLeader;
    Subject about;
    Span span;     // of Ask::Span and Ask::Period
    Text words; // "Why is entry 7 not committed?"

    // The same question, whatever the language.
    bool isSame(const Question& other) const { return ask == other.ask && about == other.about && span == other.span; }
    friend bool operator==(const Question&, const Question&) = default;
};

// A changed run that can be opened beside this one.
struct Experiment {
    raft::cluster::RunChange change;
    Text words;                       // "without the partition"
    std::optional<Symptom> symptom{}; // that the change cures, without its period
    friend bool operator==(const Experiment&, const Experiment&) = default;
};

// One fact that the verdict rests on.
struct Reason {
    enum class Weight : std::uint8_t { Plain, Blocks, Helps }; // what stands in the way, and what is achieved already

    Text sentence;        // whole, with the numbers
    raft::Citation citation; // may be empty
    std::uint64_t event = 0; // that shows it; 0 = it is the state at the playhead
    Subject subject;         // what to look at; may be nothing
    std::optional<raft::Rule> rule;
    Weight weight = Weight::Plain;
    std::optional<Experiment> experiment{};
    std::string lesson{}; // the name of a shipped one
    bool hasPlace = false; // it names a line of another program, and its event shows that code
    std::optional<raft::position::Demonstration> future{}; // plays what the sentence says can happen
    friend bool operator==(const Reason&, const Reason&) = default;
    Text toText() const; // with its citation
};

// A mistake of another program.
struct Finding {
    std::string code;
    bool isProven = false; // otherwise it is a wrong step or a guess
    raft::NodeId node;     // may be empty
    std::vector<std::uint64_t> events;
    std::vector<program::Claim> claims{}; // the evidence
    Text text{};
    raft::Citation citation{};
    std::optional<raft::Rule> rule{};
    std::string lesson{};
    std::optional<program::CodePlace> place{};
    bool isAlsoFound = false; // it does not explain this failure
    bool isSeen = false;      // the probes show the wrong step itself, so it is no guess
    friend bool operator==(const Finding&, const Finding&) = default;
};

// Advice that the Lab has tried.
struct Action {
    Text words;                        // "Restart S1"
    std::vector<std::string> commands; // as JSON (docs/reference/scenarios.md)
    friend bool operator==(const Action&, const Action&) = default;
};

struct Answer {
    Question question;
    Text verdict; // one sentence, except in a diagnosis
    std::vector<Reason> reasons;
    Text help;    // what a person can do about it; may be empty
    Text limit;   // what the run does not record, and why no cause is named
    std::vector<Finding> findings{}; // of Ask::Failure: the earliest mistake, what it led to, what was also found
    std::vector<Action> actions{};   // Each of them does what `help` says.
    friend bool operator==(const Answer&, const Answer&) = default;
    Text toText() const;
};

} // namespace ui::why
