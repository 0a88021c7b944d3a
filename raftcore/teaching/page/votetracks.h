// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/votetable.h"
#include "raftcore/teaching/page/track.h"

#include <functional>

namespace raft::page {

// The tracks of a film that hold the view Votes. Each call adds what has changed by that frame.
class VoteTracks {
public:
    using TextOf = std::function<std::int64_t(const Text&)>; // its position in the film's texts

    explicit VoteTracks(TextOf textOf) : m_textOf(std::move(textOf)) { }

    void followVotes(std::int64_t frame, const index::RunIndex& run, const trace::ClusterState& state,
                     bool mayHaveNewRoles);
    // The columns of another table, from position `first` on.
    void shootColumns(std::int64_t frame, const ui::scene::VoteTable& votes, const trace::ClusterState& state,
                      std::size_t first);
    void shootRace(std::int64_t frame, const trace::ClusterState& state, const trace::Header& header,
                   Time now);
    void shootFocus(std::int64_t frame, const trace::ClusterState& state, Time now);
    Value::Members take();

private:
    TextOf m_textOf;
    ui::scene::VoteTable m_votes;
    std::vector<ui::scene::VoteColumn> m_shownColumns; // the last that the film has at each position
    std::size_t m_firstCurrentColumn = 0;              // or else their number
    std::size_t m_rows = 0;
    Track m_table, m_columns, m_race, m_nextTimeouts, m_electionFocus;
};

} // namespace raft::page
