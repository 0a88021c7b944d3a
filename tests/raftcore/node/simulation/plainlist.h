// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/request.h"

#include <functional>
#include <map>
#include <set>
#include <utility>

namespace raft::simulation {

// The one list that must explain every answer about a log. It knows only what clients were told.
// A *note* is a value that begins with "note ". No two are equal, and none is a key-value command.
class PlainList {
public:
    using Fail = std::function<void(const std::string&)>;
    enum class Keeps : std::uint8_t { Nothing, EverythingAsStore, Everything };

    PlainList(Keeps keeps, Fail fail) : m_keeps(keeps), m_fail(std::move(fail)) { }

    Index end() const { return m_end; } // the last entry that some answer has shown to be committed
    std::optional<Term> termAt(Index index) const;
    void mayTrim(Index upTo) { m_trimmed = std::max(m_trimmed, upTo); }

    // `known` is end() as of the request.
    void appended(const AppendRequest& append, Index known, const Answer& answer);
    void neverAppended(const AppendRequest& append);
    void read(const RangeRequest& range, Index known, const Answer& answer);
    void judge(); // with what later answers have shown
    const std::map<std::string, Index>& notes() const { return m_notes; } // that readers have seen

private:
    struct Slot {
        Term term;
        std::optional<std::string> value;
    };
    struct Span { // the entries after the first index, up to the second
        Index after, last;
    };

    void see(Index index, const Entry& entry, bool isTermSure);
    void seeEnd(std::string_view answer, Index end, Index known);

    Keeps m_keeps;
    Fail m_fail;
    std::map<Index, Slot> m_slots;
    std::map<std::string, Index> m_notes;
    std::set<std::string> m_refused;
    std::vector<Span> m_absent, m_withoutValue, m_withValue;
    Index m_end, m_trimmed;
};

} // namespace raft::simulation
