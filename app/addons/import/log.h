// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/trace/event.h"
#include "raftcore/trace/header.h"

#include <functional>
#include <map>
#include <memory>

// Reads other programs' logs (docs/reference/logs.md). Each line is interpreted, the lines are split into runs, and the
// claims within a run are checked against each other. Only then does a run become events.
namespace raft::trace::logs {

enum class Meaning : std::uint8_t {
    None,
    Leader,
    Candidate,
    PreCandidate,
    Follower,
    Vote, // `node` votes for `peer`
    Denial,
    Send,
    Receive,
    VoteByPeer, // `node` receives the vote of `peer`
    DenialByPeer,
    Loss,
    Up,
    Down,
    LogChange,     // only in our own exports
    DeniedPreVote, // `node` hears a no from a peer that the line does not identify
    RunStart,
    Passed,
    Failed,
    Ignored,
};

// How firmly a line gives a node its role.
enum class Evidence : std::uint8_t {
    Behavior, // "S1 sends a heartbeat"
    Status,   // "S1 role=leader"
    Change,   // "S1 is about to become leader"
    Proof,    // "S1 becomes leader in term 3": the only kind that can lead to a violation
};

struct Line {
    std::string text;
    std::string words; // the text without its time
    SourceLine source;
    std::optional<Time> time;
    NodeId node, peer;
    Term term;            // the node's; 0 = unknown
    Term mentionedTerm;   // the highest one, whoever has it
    NodeId mentionedNode; // the next one after `node`
    Meaning meaning = Meaning::None;
    Evidence evidence = Evidence::Change;
    bool isInterpreted = false; // later readers leave it alone
    bool showsLeader = false;   // besides its meaning, the line gives its writer as the leader
    bool isInTermZero = false;  // it says so, whereas a `term` of 0 is only unknown
    bool isExported = false;    // worded as in our own exports
    bool isHearsay = false;     // written by another node than `node`
    bool isDisputed = false;    // another node leads the same term, but the log proves no violation
    bool hasFixedWords = false; // A Raft library has printed it, so nothing about it is a guess.
    bool isPreVote = false;     // Its vote or message belongs to a pre-vote.
    bool mayQuote = false;      // It names a role, but in what may be the words of another node.
    bool mayBePreVote = false;  // It begins a campaign, and the log does not say of which kind.
    bool timesOut = false;      // The node's election timer expires, so it does not lead.
    // It begins an election, even if the node is a candidate already and no term tells the two apart.
    bool isNewCandidacy = false;
    // The node steps down or hands over, so it was the leader until this line. The term is 0 if it is unknown.
    std::optional<Term> ledUntilHere{};
    // The run shows the node as the leader of this term from here on, although it lacks that election.
    std::optional<Term> leadsFromHere{};
    // In a line with fixed words, the term for which `peer` has asked for a vote; 0 = unknown.
    Term candidatesTerm{};
    std::shared_ptr<const Why> reason{}; // of a denial, or the higher term that the node has seen
    std::string group{};                 // the Raft group, if the line names one
    std::size_t context = 0;             // a hash of whatever else in the line might name a cluster
    NodeId otherReading{}; // who might have written the line instead of `node`, if the log leaves that open
    // The words that were taken for `node` and `peer`. They are empty if a known format or a pattern has named them.
    std::string nodeWords{}, peerWords{};

    bool isUnderstood() const { return meaning != Meaning::None || !term.isZero() || ledUntilHere; }
    Term termLed() const { return leadsFromHere.value_or(term); } // for a line of Run::elections
    bool isElection() const { return meaning == Meaning::Leader && evidence >= Evidence::Change; }
    bool claimsToLead() const { return meaning == Meaning::Leader || showsLeader; }
    void forget() // it stays in the run as a note
    {
        term = mentionedTerm = candidatesTerm = Term();
        meaning = Meaning::None;
        showsLeader = false;
        ledUntilHere.reset();
        reason.reset();
    }
};

struct Transmission { // positions in Run::lines
    std::size_t sent = 0;
    std::optional<std::size_t> ended;
    NodeId to;
};

enum class TestResult : std::uint8_t { Unknown, Passed, Failed };

struct Run {
    std::size_t number = 0; // from 1, in the order of the log
    std::string name;       // of the test, if any
    TestResult result = TestResult::Unknown;
    std::vector<Line> lines; // in order of time
    std::vector<NodeId> nodes;
    std::vector<Transmission> messages;
    std::vector<std::size_t> elections; // positions in `lines`
    std::vector<std::string> notes;     // for the trace, in English
    std::vector<std::string> warnings;  // for the user, translated
    bool hasTimes = false;
    bool mayBeMixed = false; // its lines may come from more than one cluster
    // For each node whose name is a guess, the words that were taken for it most often.
    std::map<NodeId, std::vector<std::string>> guessedNames{};
};

struct Log {
    std::string format; // one of formatNames()
    std::vector<std::string> files;
    std::vector<Run> runs;        // failed tests first
    std::uint64_t lines = 0;      // not counting blank ones
    std::uint64_t understood = 0; // lines that gave a role, term, vote, message or test
    std::uint64_t skipped = 0;    // lines without a node
    std::uint64_t shortened = 0;
    std::optional<Error> problem; // too little was understood; the runs are only good for a preview
};

using Progress = std::function<bool(double)>; // 0 to 1; false cancels

struct Options {
    std::string format{};                // empty: detect it
    std::vector<std::string> patterns{}; // see patterns.h
    Progress progress{};
};

const std::vector<std::string>& formatNames();
// Replaces each folder by the log files in it.
std::vector<std::string> filesIn(const std::vector<std::string>& paths);
Result<Log> readLog(const std::vector<std::string>& paths, const Options& options = {});

Header headerOf(const Log& log, const Run& run);
void forEachEvent(const Run& run, const std::function<void(const Event&)>& take,
                  const Progress& progress = {});
Result<std::uint64_t> saveRun(const Log& log, const Run& run, const std::string& path); // counts the events

// For previews, in the user's language.
std::string summaryText(const Log& log);
std::string titleText(const Run& run);
std::string resultText(const Run& run);
std::string meaningText(const Line& line); // empty if it was not understood
// "S1 (1), S2 (?), …": the first leaders with their terms.
std::string leadersText(const Run& run, std::size_t most);

} // namespace raft::trace::logs
