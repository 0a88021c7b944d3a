// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/costs.h"

#include <algorithm>
#include <tuple>

namespace raft::index {

namespace {

using State = AttemptMark::State;

constexpr Duration timingNoise = std::chrono::milliseconds(2); // Jitter and a real disk move a time by less.

// Adds a request in one state to a counter, or takes it away.
void tally(std::uint64_t& counter, bool counts, bool isAdded)
{
    if (counts)
        counter = isAdded ? counter + 1 : counter - 1;
}

// Twice the median time of the latest accepted requests. None if there are none yet.
std::optional<Duration> usualWayAt(const Timeline& timeline, Time now)
{
    constexpr std::size_t latest = 9;
    constexpr std::ptrdiff_t maxSearched = 10'000; // replies; during an outage, none is an acceptance
    const auto& all = timeline.replies();
    const auto end =
        std::partition_point(all.begin(), all.end(), [now](const ReplyMark& each) { return each.at <= now; });
    std::vector<Duration> times;
    for (auto reply = end; reply != all.begin() && times.size() < latest && end - reply < maxSearched;) {
        if ((--reply)->outcome == trace::Outcome::Ok)
            times.push_back(reply->took);
    }
    std::ranges::sort(times);
    return times.empty() ? std::nullopt : std::optional(2 * times[(times.size() - 1) / 2]);
}

} // namespace

Duration deadlineOf(const Timeline& timeline, Duration deadline)
{
    return deadline > Duration() ? deadline : timeline.requestTimeout();
}

std::vector<Lag> lagsAt(const Timeline& timeline, Time time)
{
    std::vector<Lag> lags;
    for (std::size_t row = 0; row < timeline.nodes().size(); ++row) {
        const LagMark lag = timeline.lagAt(row, time);
        const NodeLife& life = timeline.nodes()[row];
        if (lag.where != LagMark::Where::Nowhere
            && life.spans[Timeline::spanAt(life, time)].standing >= Standing::Follower
            && lag.index < timeline.highestCommitAt(time - timeline.electionTimeout()))
            lags.push_back({life.id, distance(lag.index, timeline.highestCommitAt(time)),
                            lag.where == LagMark::Where::OnDisk});
    }
    return lags;
}

bool Cost::hasSlowMedian() const
{
    return usualMedian && median && *median - *usualMedian > std::max(timingNoise, *usualMedian / 4);
}

// The slowest of a few requests varies much more than their median.
bool Cost::hasSlowTail() const
{
    return usualP90 && p99 && *p99 > 3 * *usualP90 + timingNoise;
}

bool Cost::isBetterThan(const Cost& other) const
{
    const auto harm = [](const Cost& cost) {
        return std::tuple(cost.withoutCommits, cost.unserved(),
                          cost.hasSlowMedian() || cost.hasSlowTail() ? cost.mean : std::nullopt,
                          cost.lags.size());
    };
    return harm(*this) < harm(other);
}

void RequestTally::add(const AttemptMark& mark, Duration deadline, Time until)
{
    const auto count = [&](State state, Time at, bool isAdded) {
        const Duration took = at - mark.sent;
        const bool hasFailed = state >= State::Rejected;
        tally(m_counted.failed, hasFailed, isAdded);
        tally(m_counted.onTime, state == State::Accepted && took <= deadline, isAdded);
        tally(m_counted.late, state == State::Accepted && took > deadline, isAdded);
        if (state == State::Accepted || (hasFailed && took > Duration()))
            isAdded ? m_times.add(took) : m_times.remove(took);
        if (state == State::Waiting && isAdded)
            m_waiting.emplace(mark.sent, mark.due);
        else if (state == State::Waiting)
            std::ignore = m_waiting.extract({mark.sent, mark.due});
        if (hasFailed && isAdded)
            m_failed.insert(std::ranges::upper_bound(m_failed, mark.sent), mark.sent);
        else if (hasFailed)
            m_failed.erase(std::ranges::upper_bound(m_failed, mark.sent) - 1);
    };
    m_counted.requests += mark.before == State::Unsent ? 1U : 0U;
    count(mark.before, mark.since, false);
    count(mark.after, mark.at, true);
    const bool endsFirstWait = mark.before == State::Waiting && mark.since == mark.sent;
    if (endsFirstWait && mark.due >= until && mark.at >= until
        && (mark.at > mark.due || mark.after != State::Accepted))
        ++m_caught;
    if (mark.after == State::Accepted && mark.at - mark.sent > deadline)
        m_late.insert(std::ranges::upper_bound(m_late, mark.sent), mark.sent);
}

std::uint64_t RequestTally::caughtAt(Time until, Time now) const
{
    const auto isCaught = [&](const std::pair<Time, Time>& waiting) {
        return waiting.second >= until && waiting.second < now;
    };
    return m_caught + static_cast<std::uint64_t>(std::ranges::count_if(m_waiting, isCaught));
}

std::vector<BadStreak> RequestTally::badStreaks(const Timeline& timeline, Time now) const
{
    std::vector<Time> times = m_failed;
    times.append_range(m_late);
    const std::optional<Duration> usual = usualWayAt(timeline, now);
    for (const auto& [sent, due] : m_waiting) {
        if (now - sent > std::max(usual.value_or(due - sent), timeline.electionTimeout()))
            times.push_back(sent);
    }
    std::ranges::sort(times);
    std::vector<BadStreak> streaks;
    for (const Time sent : times) {
        if (streaks.empty() || sent - streaks.back().until > timeline.requestTimeout())
            streaks.push_back({sent});
        streaks.back().until = sent + Duration(1);
        ++streaks.back().requests;
    }
    return streaks;
}

Figures RequestTally::figures(const Timeline& timeline, Time from, Time until, Time now,
                              Duration deadline) const
{
    const Outages& outages = timeline.outages();
    Figures all = m_counted;
    for (const Outage& outage : outagesIn(outages, from, std::min(until, now))) {
        ++all.outages;
        const auto first = std::ranges::lower_bound(m_failed, outage.from);
        all.failedInOutages += static_cast<std::uint64_t>(
            std::ranges::lower_bound(m_failed, outage.until.value_or(Time::max())) - first);
    }
    all.withoutCommits = timeInOutages(outages, from, std::min(until, now));
    all.unanswered = m_waiting.size();
    Durations times = m_times;
    const std::optional<Duration> usual = m_waiting.empty() ? std::nullopt : usualWayAt(timeline, now);
    for (const auto& [sent, due] : m_waiting) {
        const bool isLate = now - sent > deadline;
        if (!isLate && now - sent <= usual.value_or(due - sent))
            continue;
        ++(isLate ? all.late : all.hanging);
        all.stuck += !isLate && now - sent > timeline.electionTimeout() ? 1U : 0U;
        times.add(now - sent);
    }
    if (times.count() > 0) {
        all.median = times.percentile(50);
        all.p99 = times.percentile(99);
        all.mean = times.mean();
    }
    return all;
}

void CostLedger::readUpTo(const Timeline& timeline, std::uint64_t n, Duration deadline)
{
    // A fault at the instant of a request begins the period to which that request belongs.
    const std::span periods =
        std::span(timeline.actions().periods()).first(timeline.actions().periodAt(Time::max(), n) + 1);
    const bool hasMovedRequests = m_marks > 0 && m_tallies.size() != periods.size()
        && periods[std::min(m_tallies.size(), periods.size() - 1)].from
            <= timeline.attempts()[m_marks - 1].at;
    if (n < m_read || deadline != m_deadline || hasMovedRequests || m_tallies.size() > periods.size())
        *this = {};
    m_read = n;
    m_deadline = deadline;
    m_tallies.resize(periods.size());
    for (const auto& all = timeline.attempts(); m_marks < all.size() && all[m_marks].event <= n; ++m_marks) {
        const AttemptMark& mark = all[m_marks];
        const std::size_t period = timeline.actions().periodAt(mark.sent, n);
        m_tallies[period].add(mark, deadline,
                              period + 1 < periods.size() ? periods[period + 1].from : Time::max());
        m_total.add(mark, deadline);
    }
}

Costs CostLedger::costsAt(const Timeline& timeline, std::uint64_t n, Time now, Duration deadline)
{
    readUpTo(timeline, n, deadlineOf(timeline, deadline));
    const std::vector<Period>& periods = timeline.actions().periods();
    const std::size_t last = timeline.actions().periodAt(now, n);
    Costs costs{.total = m_total.figures(timeline, periods.front().from, now, now, m_deadline)};
    Durations usual;
    for (std::size_t i = 0; i <= last; ++i) {
        const Time from = periods[i].from;
        const Time until = i < last ? periods[i + 1].from : std::max(now, from);
        Cost& row = costs.rows.emplace_back(Cost{m_tallies[i].figures(timeline, from, until, now, m_deadline),
                                                 i, from, until, m_tallies[i].caughtAt(until, now),
                                                 lagsAt(timeline, i < last ? until - Duration(1) : until)});
        if (usual.count() > 0)
            std::tie(row.usualMedian, row.usualP90) = std::pair(usual.percentile(50), usual.percentile(90));
        if (periods[i].hasActingFault())
            continue;
        if (periods[i].change != 0)
            usual = {};
        usual.add(m_tallies[i].times());
    }
    return costs;
}

std::vector<BadStreak> CostLedger::badStreaksAt(const Timeline& timeline, std::uint64_t n, Time now,
                                                Duration deadline)
{
    readUpTo(timeline, n, deadlineOf(timeline, deadline));
    return m_total.badStreaks(timeline, now);
}

Costs costsAt(const Timeline& timeline, std::uint64_t n, Time now, Duration deadline)
{
    return CostLedger().costsAt(timeline, n, now, deadline);
}

Figures figuresOf(const Timeline& timeline, Time from, Time until, Time now, Duration deadline,
                  std::uint64_t n)
{
    deadline = deadlineOf(timeline, deadline);
    RequestTally requests;
    const auto& all = timeline.attempts();
    for (auto mark = std::partition_point(all.begin(), all.end(),
                                          [from](const AttemptMark& each) { return each.at < from; });
         mark != all.end() && mark->at <= now && mark->event <= n
         && (mark->at <= until || !requests.isSettled());
         ++mark) {
        if (mark->sent >= from && (mark->sent < until || until >= now))
            requests.add(*mark, deadline);
    }
    return requests.figures(timeline, from, until, now, deadline);
}

std::vector<AffectedRequests> requestsByOutage(const Timeline& timeline)
{
    const Outages& outages = timeline.outages();
    std::vector<AffectedRequests> all(outages.size());
    for (const AttemptMark& mark : timeline.attempts()) {
        const Outage* met = outageAt(outages, mark.sent);
        if (met == nullptr)
            continue;
        AffectedRequests& requests = all[static_cast<std::size_t>(met - outages.data())];
        for (const auto& [state, isAdded] : {std::pair(mark.before, false), std::pair(mark.after, true)}) {
            tally(requests.unanswered, state == State::Waiting, isAdded);
            tally(requests.rejected, state == State::Rejected, isAdded);
            tally(requests.timedOut, state == State::TimedOut, isAdded);
            tally(requests.unknown, state == State::Unknown, isAdded);
        }
        tally(requests.delayed, mark.after == State::Accepted && met->until && mark.at >= *met->until, true);
    }
    return all;
}

} // namespace raft::index
