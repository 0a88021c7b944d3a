// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <map>
#include <set>
#include <string>

namespace raft::scenario {

// Answers to one question, by their positions. A person is right only with exactly the right ones.
using Picks = std::set<std::size_t>;

// The node or the entry that an answer stands for. A click on that thing picks the answer.
struct AnswerTarget {
    NodeId node{}; // In a file, this may be a name that a step gives.
    Index index{}; // of an entry, in any log; 0 = no entry
    Term term{};   // of that entry; 0 = any

    [[nodiscard]] bool isEmpty() const { return node.isEmpty() && index == Index(); }
    [[nodiscard]] bool isEntry(Index at, Term of) const
    {
        return index != Index() && index == at && (term == Term() || term == of);
    }
    [[nodiscard]] bool overlaps(const AnswerTarget& other) const
    {
        return (!node.isEmpty() && node == other.node) || isEntry(other.index, other.term)
            || other.isEntry(index, term);
    }
    // With the real node in place of a name: "old" → "S3".
    [[nodiscard]] AnswerTarget resolved(const std::map<std::string, std::string>& names) const
    {
        const auto found = names.find(node.toString());
        return {found == names.end() ? node : NodeId::parse(found->second).value_or(node), index, term};
    }
    friend bool operator==(const AnswerTarget&, const AnswerTarget&) = default;
};

} // namespace raft::scenario
