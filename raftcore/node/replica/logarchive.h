// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raft {

// The entries that a snapshot keeps (docs/reference/storage.md). They are read in place, so an entry takes little more memory
// than its own bytes. Indexes rise, and may have gaps.
class LogArchive {
public:
    struct Item {
        Index index;
        Term term;
        std::optional<std::string_view> value;
    };
    using Visit = std::function<bool(const Item&)>; // false ends the walk

    class Writer {
    public:
        explicit Writer(std::string& out) : m_out(out) { }
        void add(const Item& item);
        void flush(); // after the last item

    private:
        std::string& m_out;
        std::string m_values;
        Index m_written, m_last; // the ends of the previous block and of this one
        Term m_term;
        std::uint64_t m_count = 0;
    };

    // `bytes` must outlive the archive. Fails if they are malformed, or hold an index beyond `end`.
    static std::optional<LogArchive> open(std::string_view bytes, Index end);

    bool forEach(Index from, Index to, const Visit& visit) const; // false if `visit` ended the walk
    bool contains(Index index) const;
    std::size_t bytes() const { return m_bytes; }

private:
    struct Block { // consecutive entries of one term
        Index first, last;
        Term term;
        std::string_view values;
    };
    using Blocks = std::vector<Block>;
    std::shared_ptr<const Blocks> m_blocks =
        std::make_shared<Blocks>(); // Each reader of a range takes a copy of this.
    std::size_t m_bytes = 0;
};

} // namespace raft
