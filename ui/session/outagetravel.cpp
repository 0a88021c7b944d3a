// SPDX-License-Identifier: MIT
#include "ui/session/outagetravel.h"

#include "raftcore/analysis/index/runindex.h"
#include "ui/session/session.h"

#include <algorithm>

namespace ui {

namespace {

TimeMarks::Stretch periodOf(const raft::index::Outage& outage, const Session& session)
{
    return {outage.from, outage.until.value_or(session.liveEdge())};
}

void chooseAndPause(Session& session, TimeMarks::Stretch period, raft::Time at)
{
    session.select({});
    session.timeMarks().choose(period);
    session.seek(at);
    if (!session.isFollowing())
        session.pause();
}

} // namespace

const raft::index::Outage* chosenOutage(const Session& session)
{
    const auto& stretch = session.timeMarks().stretch();
    const raft::index::Outage* outage = outageAt(session.index().timeline().outages(), session.playhead());
    return outage != nullptr && stretch && stretch->first == outage->from && !session.timeMarks().row()
        ? outage
        : nullptr;
}

const raft::index::Outage* longestOutageOf(const Session& session)
{
    return longestOutage(session.index().timeline().outages(), {}, session.liveEdge());
}

const raft::index::Outage* nearestOutage(const Session& session)
{
    const raft::index::Outages& all = session.index().timeline().outages();
    if (all.empty())
        return nullptr;
    const auto later = std::ranges::upper_bound(all, session.playhead(), {}, &raft::index::Outage::from);
    return later == all.begin() ? &all.front() : &*std::prev(later);
}

void goToOutage(Session& session, const raft::index::Outage& outage)
{
    const auto period = periodOf(outage, session);
    chooseAndPause(session, period, period.first + (period.second - period.first) / 2);
}

void goToPhase(Session& session, raft::Time from)
{
    if (const raft::index::Outage* outage = outageAt(session.index().timeline().outages(), from))
        chooseAndPause(session, periodOf(*outage, session), from);
}

void replayOutage(Session& session, const raft::index::Outage& outage)
{
    constexpr double teachingRate = 1.0 / 25;
    constexpr double longestSeconds = 30; // of wall time; a long outage plays faster, up to real time
    const auto [from, to] = periodOf(outage, session);
    const raft::Duration leadIn = session.state().tuning.heartbeatInterval;
    const double seconds = std::chrono::duration<double>(to - from).count();
    session.select({});
    session.timeMarks().choose(std::pair(from, to));
    session.replay(std::max(raft::Time(), from - leadIn), to,
                   std::clamp(seconds / longestSeconds, teachingRate, 1.0));
}

} // namespace ui
