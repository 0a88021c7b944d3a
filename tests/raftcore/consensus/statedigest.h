// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/raft.h"

namespace raft {

// A 64-bit hash of everything that decides what a node does next in the exhaustive search. It leaves out what
// the search never uses: clocks, pending writes, snapshots, reads and leadership transfer.
struct StateDigest {
    std::uint64_t value = 0;

    void add(std::uint64_t number)
    {
        value = (value ^ number) * 0x9e37'79b9'7f4a'7c15U + 1;
        value ^= value >> 29U;
    }
    template <class Tag>
    void add(Strong<Tag> number)
    {
        add(number.value());
    }
    template <class T>
    void add(const std::optional<T>& maybe)
    {
        addAll(maybe.has_value(), maybe.value_or(T()));
    }
    template <class T>
    void add(const std::vector<T>& list)
    {
        add(list.size());
        for (const T& each : list)
            add(each);
    }
    void add(const NodeId& id) { add(id.hash()); }
    void add(const EntryPtr& entry) { addAll(entry->term, std::hash<std::string>()(entry->data)); }
    void add(const Inflight& sent) { addAll(sent.prev, sent.last, sent.round); }
    void add(const CatchUp& each) { addAll(each.peer, each.round, each.target, each.done); }
    void add(const Progress& progress);
    void add(const RaftMessage& message);
    void add(const Raft& raft);

    template <class... T>
    void addAll(const T&... values)
    {
        (add(values), ...);
    }
};

} // namespace raft
