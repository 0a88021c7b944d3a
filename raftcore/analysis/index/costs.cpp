// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/costs.h"

#include <algorithm>

namespace raft::index {

namespace {

using What = AttemptMark::What;

Costs emptyRows(const Timeline& timeline, std::uint64_t n, Time now)
{
    const std::vector<Action>& actions = timeline.actions().all();
    Costs costs(timeline.actions().positionAt(now, n) + 1);
    std::vector<std::size_t> active;
    for (std::size_t i = 0; i < costs.size(); ++i) {
        const Action& action = actions[i];
        Cost& cost = costs[i];
        cost.action = i;
        cost.from = action.from;
        cost.until = i + 1 < costs.size() ? actions[i + 1].from : std::max(now, action.from);
        std::erase_if(active, [&](std::size_t each) {
            return !actions[each].actsAt(n) && actions[each].until <= action.from;
        });
        cost.alsoActive = active;
        if (action.spans.empty())
            continue;
        active.push_back(i);
        cost.isActive = action.actsAt(n);
        cost.lasted = (cost.isActive ? now : action.until.value_or(now)) - action.from;
        cost.rounds = timeline.actions().roundsOf(action, n);
    }
    return costs;
}

void addOutages(Costs& costs, const Timeline& timeline, std::uint64_t n, Time now)
{
    const Outages& outages = timeline.outages();
    for (std::size_t i = 0; i < outages.size() && outages[i].began <= n && outages[i].from <= now; ++i) {
        Cost& cost = costs[timeline.actions().positionAt(outages[i].from, n)];
        if (cost.outages++ == 0)
            cost.firstOutage = i;
        cost.inOutages += outages[i].length(now);
    }
}

// The first row and changes of the cluster apply for good, and a fault while it acts.
void addUsualWrites(Costs& costs)
{
    std::optional<std::size_t> lasting;
    for (Cost& cost : costs) {
        std::optional<std::size_t> usual = lasting;
        for (const std::size_t each : cost.alsoActive) {
            if (costs[each].medianWrite && each > usual)
                usual = each;
        }
        if (usual)
            cost.usualWrite = costs[*usual].medianWrite;
        if (!cost.lasted && cost.medianWrite && cost.alsoActive.empty())
            lasting = cost.action;
    }
}

} // namespace

bool Cost::isSlower() const
{
    // Jitter and a real disk move the median by less than this.
    constexpr Duration noise = std::chrono::milliseconds(2);
    return usualWrite && medianWrite && *medianWrite - *usualWrite > std::max(noise, *usualWrite / 4);
}

bool Cost::costsLessThan(const Cost& other) const
{
    const auto harm = [](const Cost& cost) {
        return std::tuple(cost.inOutages, cost.failed + cost.hanging,
                          cost.isSlower() ? cost.medianWrite : std::nullopt);
    };
    return harm(*this) < harm(other);
}

void CostLedger::readUpTo(const Timeline& timeline, std::uint64_t n)
{
    if (n < m_read)
        *this = {};
    m_read = n;
    const Actions& actions = timeline.actions();
    m_tallies.resize(std::max(m_tallies.size(), actions.all().size()));
    for (const auto& all = timeline.attempts(); m_attempts < all.size() && all[m_attempts].event <= n;
         ++m_attempts) {
        const AttemptMark& mark = all[m_attempts];
        if (mark.what == What::Sent)
            m_open.insert(mark.due);
        else if (mark.wasOpen)
            m_open.extract(mark.due);
        if (mark.isFailure() || mark.what == What::Retried) {
            Tally& tally = m_tallies[actions.positionAt(mark.due, mark.event)];
            ++(mark.isFailure() ? tally.failed : tally.retried);
        }
    }
    for (const auto& all = timeline.replies(); m_replies < all.size() && all[m_replies].event <= n;
         ++m_replies) {
        const ReplyMark& reply = all[m_replies];
        const Time sent = reply.at - reply.took;
        const std::size_t row = actions.positionAt(sent, reply.event);
        const Action& action = actions.all()[row];
        if (reply.op == trace::ClientOp::Append && reply.outcome == trace::Outcome::Ok
            && (action.ended == 0 || action.ended > reply.event || sent < action.until))
            m_tallies[row].writes.add(reply.took);
    }
}

Costs CostLedger::costsAt(const Timeline& timeline, std::uint64_t n, Time now)
{
    readUpTo(timeline, n);
    Costs costs = emptyRows(timeline, n, now);
    addOutages(costs, timeline, n, now);
    for (Cost& cost : costs) {
        const Tally& tally = m_tallies[cost.action];
        cost.failed = tally.failed;
        cost.unanswered = tally.retried;
        cost.writes = tally.writes.count();
        if (cost.writes > 0)
            cost.medianWrite = tally.writes.percentile(50);
    }
    for (const Time due : m_open) {
        Cost& cost = costs[std::min(timeline.actions().positionAt(due, n), costs.size() - 1)];
        ++cost.unanswered;
        cost.hanging += due < now ? 1U : 0U;
    }
    addUsualWrites(costs);
    return costs;
}

Costs costsAt(const Timeline& timeline, std::uint64_t n, Time now)
{
    return CostLedger().costsAt(timeline, n, now);
}

std::span<const Outage> outagesOf(const Timeline& timeline, const Cost& cost)
{
    return std::span(timeline.outages()).subspan(cost.firstOutage, cost.outages);
}

const Outage* longestOutageOf(const Timeline& timeline, const Cost& cost, Time now)
{
    const std::span own = outagesOf(timeline, cost);
    return own.empty()
        ? nullptr
        : &*std::ranges::max_element(own, {}, [now](const Outage& each) { return each.length(now); });
}

Phases phasesOf(const Timeline& timeline, const Cost& cost, Time now)
{
    Phases all;
    for (const Outage& outage : outagesOf(timeline, cost))
        std::ranges::move(phasesOf(timeline, outage, now), std::back_inserter(all));
    return all;
}

const Cost* highestOf(const Costs& costs)
{
    const auto found = std::ranges::max_element(costs, &Cost::costsLessThan);
    return found != costs.end() && Cost().costsLessThan(*found) ? &*found : nullptr;
}

std::vector<AffectedRequests> requestsByOutage(const Timeline& timeline)
{
    const Outages& outages = timeline.outages();
    std::vector<AffectedRequests> all(outages.size());
    for (const AttemptMark& mark : timeline.attempts()) {
        const auto met = std::ranges::partition_point(
            outages, [&mark](const Outage& each) { return each.until && *each.until <= mark.sent; });
        if (met == outages.end() || mark.due < met->from)
            continue;
        AffectedRequests& requests = all[static_cast<std::size_t>(met - outages.begin())];
        requests.unanswered += mark.what == What::Sent ? 1U : 0U;
        requests.unanswered -= mark.wasOpen ? 1U : 0U;
        if (mark.at < met->from)
            continue;
        requests.rejected += mark.what == What::Rejected ? 1U : 0U;
        requests.timedOut += mark.what == What::TimedOut ? 1U : 0U;
        requests.unknown += mark.what == What::Unknown ? 1U : 0U;
        requests.delayed += mark.what == What::Accepted && met->until && mark.at >= *met->until ? 1U : 0U;
    }
    return all;
}

} // namespace raft::index
