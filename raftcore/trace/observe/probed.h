// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/observe/witness.h"

#include <map>

// What the probes in a lab's code report (app/addons/outside/golab/shim/probesteps.go), and how to read it. The text comes from a
// recording, so whatever does not parse is left out.
namespace raft::trace::witness {

constexpr std::string_view fields = "fields", state = "state", snapshotBytes = "snapshot-bytes";
constexpr std::string_view made = "made", handled = "handled", replied = "replied"; // each ends a path
// It follows a `waits` or `holds`, and has the path on which a goroutine last came to that place.
constexpr std::string_view ran = "ran";

// The monitor's warnings, where it has compared a message with the probes and hooks. Neither is a violation.
constexpr std::string_view unconfirmed = "unconfirmed", disagrees = "disagrees";

// The `text` of `disagrees`: a message's field, as the trace names it.
namespace field {
constexpr std::string_view term = "term", voteGranted = "vote_granted", lastLogIndex = "last_log_index";
constexpr std::string_view entries = "entries", success = "success", leaderCommit = "leader_commit";
constexpr std::string_view snapshotIndex = "last_included_index";
} // namespace field

inline bool isOfProbe(std::string_view what)
{
    return what == state || what == handled || what == replied || what == fields || what == made
        || what == snapshotBytes;
}

} // namespace raft::trace::witness

namespace raft::trace::probed {

// A goroutine switch takes longer than this, so nothing ran between a handler and a reply that are this close.
constexpr Duration sameInstant{2};

enum class Variable : std::uint8_t { Term, Vote, Role, Commit, Applied, Snapshot, Log, Next, Match };
inline constexpr std::array variables{Variable::Term,   Variable::Vote,    Variable::Role,
                                      Variable::Commit, Variable::Applied, Variable::Snapshot,
                                      Variable::Log,    Variable::Next,    Variable::Match};

// The paper's name, which is also the one for --field.
std::string_view nameOf(Variable variable);

// The lab's own name for each variable that was recognized, from the text of `fields`.
std::map<Variable, std::string> parseFields(std::string_view text);
// The CRC-32 of each source file, from the detail of `fields`.
std::map<std::string, std::uint32_t> parseChecksums(std::string_view detail);

struct Line {
    std::string file; // without a folder
    std::uint64_t number = 0;
    std::string toString() const { return file + ':' + std::to_string(number); }
    friend bool operator==(const Line&, const Line&) = default;
};

// The lines that a goroutine ran through, in a function and in those that it called.
struct Path {
    struct Span {
        std::string file;
        std::uint64_t from = 0, to = 0;
        std::uint64_t branch = 0; // the line of the `if`, `else` or `case` that led here, if any
    };
    std::string function;
    Line start;
    std::vector<Span> spans;
    std::uint64_t returned = 0; // the line of the `return` that ended it, if any
};
std::optional<Path> parsePath(std::string_view detail);

struct Position {
    Term term; // 0 if it is not known
    Index index;
    friend auto operator<=>(const Position&, const Position&) = default;
};

// A node's variables. Those that were not recognized are empty.
struct State {
    struct Run { // consecutive entries of one term
        Term term;
        std::uint64_t length = 0;
    };

    std::optional<Term> term;
    std::optional<NodeId> vote; // an empty id for nobody
    std::optional<Role> role;
    std::optional<Index> commit, applied;
    std::optional<Position> snapshot, last;
    std::vector<Index> next, match; // by node; only a leader has them
    // If the log has changed, `runs` replace its entries from this index on.
    Index logFrom;
    std::vector<Run> runs;
    std::map<Variable, Line> changes; // with the assignment, whose number is 0 if it is not known
    std::vector<Variable> unsaved;    // they have changed since the persister was last written
};
State parseState(std::string_view text);

// The text of `snapshot-bytes`.
struct SnapshotBytes {
    enum class Stage : std::uint8_t { Give, Persist, Restore, Send, Apply };
    Stage stage = Stage::Give;
    std::uint32_t checksum = 0;
};
std::optional<SnapshotBytes> parseSnapshotBytes(std::string_view text);

// The text of `replied`.
struct Reply {
    std::string method;
    NodeId from;
};
Reply parseReply(std::string_view text);

} // namespace raft::trace::probed
