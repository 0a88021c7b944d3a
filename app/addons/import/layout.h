// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/import/reading.h"

// A logging library puts columns around each message: a level, a thread, a logger, a line number. They can look just
// like a node, as "RaftNode:212" does, and no list could name their styles. So a sample of the log is read with and
// without them. Columns are left out if the rest says more about Raft, or says as much and names its nodes as plainly.
namespace raft::trace::logs {

// How a line writes its node, from the least convincing way to the most.
enum class Naming : std::uint8_t {
    Odd,   // "[Thread-11]"
    Large, // "node 212"
    Bare,  // "[1]", "Follower 1", or an address
    Plain, // "node 1"
};

class Layout {
public:
    using Read = std::function<std::vector<Naming>(Lines&)>; // interprets the lines

    Layout(const Lines& lines, const Read& read);

    struct Parts {
        std::string message, columns;
    };
    Parts split(const std::string& words) const { return m_cut.split(words); }
    Naming naming() const { return m_naming; } // of most messages

private:
    struct Cut { // of the columns from `from` up to, but without, `to`
        std::size_t from = 0, to = 0;
        bool countsFromEnd = false;
        bool endsInNumber = false; // on nearly every line

        Parts split(const std::string& words) const;
    };
    struct Statement { // what one line says about Raft
        NodeId node;   // empty if it says nothing
        Naming naming = Naming::Odd;
        bool acts = false;     // It gives a role, a vote or a message.
        std::size_t facts = 0; // also its term and the like
    };
    using Reading = std::vector<Statement>;

    std::vector<bool> numberedColumns(bool countsFromEnd) const;
    std::vector<Cut> possibleCuts() const;
    Reading readSample(const Cut& cut, const Read& read) const;
    static Naming usualNaming(const Reading& reading);
    static bool isBetter(const Reading& without, const Reading& with, const Cut& cut);

    Lines m_sample;
    Cut m_cut;
    Naming m_naming = Naming::Plain;
};

} // namespace raft::trace::logs
