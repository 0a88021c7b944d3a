// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/faultcost.h"

#include <algorithm>

namespace raft::index {

namespace {

constexpr std::size_t repliesForBaseline = 50;

std::optional<Duration> medianOf(std::vector<Duration>& all)
{
    if (all.empty())
        return std::nullopt;
    const auto middle = all.begin() + static_cast<std::ptrdiff_t>(all.size() / 2);
    std::ranges::nth_element(all, middle);
    return *middle;
}

bool isAcceptedWrite(const ReplyMark& reply)
{
    return reply.op == trace::ClientOp::Append && reply.outcome == trace::Outcome::Ok;
}

// It met neither the first election nor an outage.
bool isUndisturbed(const Timeline& timeline, const ReplyMark& reply)
{
    const Time sent = reply.at - reply.took;
    const std::vector<Reign>& leaders = timeline.leadership().reigns();
    const auto later = std::ranges::lower_bound(timeline.outages(), reply.at, {}, &Outage::from);
    return !leaders.empty() && leaders.front().from <= sent
        && (later == timeline.outages().begin() || std::prev(later)->until.value_or(Time::max()) <= sent);
}

} // namespace

bool PeriodCost::isSlower() const
{
    // Jitter and a real disk move the median by less than this.
    constexpr Duration noise = std::chrono::milliseconds(2);
    return before && during && *during - *before > std::max(noise, *before / 4);
}

PeriodCost costOf(const Timeline& timeline, Time from, Time to, Time now)
{
    PeriodCost cost{from, to};
    const auto& replies = timeline.replies();
    const auto first = std::partition_point(replies.begin(), replies.end(),
                                            [from](const ReplyMark& reply) { return reply.at < from; });
    std::vector<Duration> before, during;
    for (auto reply = first - std::min<std::ptrdiff_t>(first - replies.begin(), repliesForBaseline);
         reply != replies.end() && reply->at <= now; ++reply) {
        const bool isWithin = reply->at - reply->took >= from && reply->at - reply->took <= to;
        cost.accepted += isWithin && isAcceptedWrite(*reply) ? 1U : 0U;
        cost.failed += isWithin && reply->outcome != trace::Outcome::Ok ? 1U : 0U;
        if ((isWithin || reply->at < from) && isAcceptedWrite(*reply) && isUndisturbed(timeline, *reply))
            (isWithin ? during : before).push_back(reply->took);
    }
    cost.before = medianOf(before);
    cost.during = medianOf(during);
    return cost;
}

PeriodCost costOf(const Timeline& timeline, const FaultSpan& fault, Time now)
{
    return costOf(timeline, fault.from, std::min(fault.to.value_or(now), now), now);
}

} // namespace raft::index
