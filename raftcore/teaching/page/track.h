// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/teaching/page/value.h"

#include <optional>
#include <utility>

namespace raft::page {

using Row = std::vector<std::int64_t>;

inline std::int64_t whole(std::uint64_t number)
{
    return static_cast<std::int64_t>(number);
}

// Rows that begin with a frame. Small numbers compress better, so it counts from that of the previous row.
class Track {
public:
    void add(std::int64_t frame, Row row)
    {
        row.insert(row.begin(), frame - std::exchange(m_frame, frame));
        m_rows.emplace_back(row);
    }
    // Returns whether the value is new.
    bool set(std::int64_t frame, const Row& value)
    {
        if (m_last == value)
            return false;
        m_last = value;
        add(frame, value);
        return true;
    }
    [[nodiscard]] bool isSet() const { return m_last.has_value(); }
    Value take() { return std::exchange(m_rows, {}); }

private:
    Values m_rows;
    std::optional<Row> m_last;
    std::int64_t m_frame = 0;
};

} // namespace raft::page
