// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"

#include <optional>
#include <variant>

// The evidence that an answer gives about another program.
namespace ui::why::program {

using raft::Duration;
using raft::Index;
using raft::NodeId;
using raft::Term;
using Count = std::uint64_t;
using Nodes = std::vector<NodeId>;
using Events = std::vector<std::uint64_t>;

struct Bytes {
    std::uint64_t count = 0;
    friend bool operator==(const Bytes&, const Bytes&) = default;
};
struct Command { // a client's, which is shown in quotes
    std::string text;
    friend bool operator==(const Command&, const Command&) = default;
};

// One sentence of evidence. Its values and events let a test verify it without reading the sentence.
struct Claim {
    // A string is the program's own text, such as a field's name or a place in its code.
    using Value = std::variant<NodeId, Nodes, Term, Index, Count, Duration, Bytes, Command, std::string>;

    std::string_view kind; // the English sentence, with its placeholders
    Events events;         // in the order that its kind describes
    std::vector<Value> values;
    Text text;
    bool hasPlace = false; // it names a line of the program, and its first event shows that code

    friend bool operator==(const Claim&, const Claim&) = default;
};

Text toText(const Claim::Value& value);

// A sentence with the types of its placeholders. Calling it makes a claim.
template <class... Values>
struct ClaimKind {
    const char* sentence; // marked with RAFT_TRANSLATE_NOOP("ui::why", …)
    bool hasPlace = false;

    Claim operator()(Events events, const Values&... values) const
    {
        Text text = raft::translate("ui::why", sentence);
        if constexpr (sizeof...(Values) > 0)
            text = text.arg(program::toText(Claim::Value(values))...);
        return {sentence, std::move(events), {Claim::Value(values)...}, std::move(text), hasPlace};
    }
};

// A place in the student's code. A recording never contains the source text.
struct CodePlace {
    std::string file; // relative to the lab's directory
    std::uint64_t line = 0;
    std::string function;
    std::vector<std::uint64_t> path{}; // the lines of that file that the function ran through, in order
    friend bool operator==(const CodePlace&, const CodePlace&) = default;
};

// Reads a place as a witness records it: "raft.go:212, applier". Of a chain of callers, it takes the first.
std::optional<CodePlace> parsePlace(std::string_view recorded);

} // namespace ui::why::program
