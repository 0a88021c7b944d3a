// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/import/log.h"

namespace raft::trace::logs {

// What the lines of one shape (shape.h) say. A slot is the position of a number in the line.
struct Sentence {
    static constexpr int none = -1;

    Meaning meaning = Meaning::None;
    Evidence evidence = Evidence::Change;
    bool showsLeader = false; // besides its meaning: "S1 role=leader sends …"
    bool mayQuote = false;    // A role was not taken, because it may be that of a message's sender.
    int node = none;
    bool isNodeNamed = false; // "node 7" is certainly a node; a bare 7 may be anything
    int subject = none;       // the node that the verb is about; the meaning holds only if that is `node`
    std::string label;        // the word before `node`; empty if there is none, or only a tag
    int peer = none;
    bool isPeerInRange = false; // In "entries 3 to 7", it is probably an index.
    bool isPeerAlike = false;   // It is labeled like `node`, or plainly as a node or a role.
    bool isOfRaft = false; // The line names one of Raft's own messages, and not just a request or a reply.
    int ownAddress = none; // the writer's
    int group = none;
    int state = none;          // a role given as a number
    std::vector<int> terms;    // the highest one is the node's
    std::vector<int> allTerms; // also those of messages and other nodes

    // Of an election: the words and numbers that might tell one cluster from another.
    std::string otherWords;
    std::vector<int> otherNumbers;
};

Sentence parseSentence(const std::string& shape, const std::string& hints);
// The other reading of a line whose first numbers may belong to a tag, as in "[Thread-11] node 1 becomes leader".
// Neither the number in `slot` nor any other before the next named node is taken for a node.
Sentence parseBehindTag(const std::string& shape, const std::string& hints, int slot);
// Whether the word calls the number after it a node, as "server" and "leader" do.
bool isNodeLabel(const std::string& word);

} // namespace raft::trace::logs
