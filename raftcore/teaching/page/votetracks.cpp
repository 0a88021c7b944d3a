// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/votetracks.h"

#include "raftcore/analysis/narration/timerrace.h"
#include "raftcore/teaching/page/sceneparts.h"

#include <algorithm>

namespace raft::page {

// Only the columns from the first that may have changed are made again.
void VoteTracks::followVotes(std::int64_t frame, const index::RunIndex& run, const trace::ClusterState& state,
                             bool mayHaveNewRoles)
{
    if (!m_votes.moveTo(run, state) && !mayHaveNewRoles)
        return;
    const bool hasNewRows = std::exchange(m_rows, state.nodes.size()) != state.nodes.size();
    shootColumns(frame, m_votes, state,
                 hasNewRows ? 0 : std::min(m_votes.unchangedCount(), m_firstCurrentColumn));
}

void VoteTracks::shootColumns(std::int64_t frame, const ui::scene::VoteTable& votes,
                              const trace::ClusterState& state, std::size_t first)
{
    m_table.set(frame, {whole(votes.size()), m_textOf(votes.emptyNotice())});
    m_shownColumns.resize(std::max(m_shownColumns.size(), votes.size()));
    m_firstCurrentColumn = votes.size();
    for (std::size_t position = first; position < votes.size(); ++position) {
        const ui::scene::VoteColumn column = votes.column(position, state);
        if (column.isCurrent)
            m_firstCurrentColumn = std::min(m_firstCurrentColumn, position);
        if (column == m_shownColumns[position])
            continue;
        m_shownColumns[position] = column;
        Row row{whole(position)};
        for (const Value& part : partsOfColumn(column))
            row.push_back(m_textOf(part.json()));
        m_columns.add(frame, std::move(row));
    }
}

// The length of a running bar, and the time beside it, follow from the track of its node's timer.
void VoteTracks::shootRace(std::int64_t frame, const trace::ClusterState& state, const trace::Header& header,
                           Time now)
{
    const ui::scene::TimerRace race = ui::scene::raceOf(state, header, now);
    Row row{m_textOf(race.title), m_textOf(race.notice), race.scale.count()};
    Row next;
    for (const ui::scene::TimerBar& bar : race.bars) {
        row.push_back(bar.timer ? 0 : m_textOf(bar.words));
        if (bar.isNext)
            next.push_back(&bar - race.bars.data());
    }
    m_race.set(frame, row);
    m_nextTimeouts.set(frame, next);
}

void VoteTracks::shootFocus(std::int64_t frame, const trace::ClusterState& state, Time now)
{
    constexpr Duration staysAtSpeed{1'500'000}; // so that the outcome can be read in a run that plays fast
    m_electionFocus.set(frame,
                        {ui::scene::isElectionInFocus(state, now, {}) ? 1 : 0,
                         ui::scene::isElectionInFocus(state, now, staysAtSpeed) ? 1 : 0});
}

Value::Members VoteTracks::take()
{
    return {{"voteTable", m_table.take()},
            {"voteColumns", m_columns.take()},
            {"race", m_race.take()},
            {"nextTimeouts", m_nextTimeouts.take()},
            {"electionFocus", m_electionFocus.take()}};
}

} // namespace raft::page
