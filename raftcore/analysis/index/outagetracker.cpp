// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/outagetracker.h"

#include <algorithm>
#include <ranges>

namespace raft::index {

namespace {

// A write that is forwarded to the leader takes up to twice as long as the leader's own round of messages.
constexpr int roundsOfUsualWrite = 2;
// A node that a heal or a command has stirred up starts its election within one timeout, and the leader learns of it
// within another.
constexpr int timeoutsUntilEffect = 2;

void addFailedTerm(Outage& outage, Term term)
{
    const auto place = std::ranges::lower_bound(outage.failedTerms, term);
    if (place == outage.failedTerms.end() || *place != term)
        outage.failedTerms.insert(place, term);
}

} // namespace

Outage* OutageTracker::current()
{
    if (!m_stretch)
        return nullptr;
    return m_stretch->isListed ? &m_outages->back() : &m_stretch->unlisted;
}

void OutageTracker::changed(Trigger::Kind kind)
{
    if (kind != Trigger::Kind::Fault)
        m_commands.push_back({kind, m_now, m_event});
    if (!m_stretch)
        return;
    const bool canCatchWrite = kind == Trigger::Kind::Fault ? m_timeline->faults().back().mayMatterAt(m_event)
                                                            : kind != Trigger::Kind::Heal;
    if (m_stretch->isListed) {
        if (kind == Trigger::Kind::Fault)
            m_outages->back().faults.push_back(m_timeline->faults().size() - 1);
        if (Outage& outage = m_outages->back(); outage.from == m_now)
            outage.trigger = triggerOf(outage);
    } else if (canCatchWrite && !m_stretch->isStruck
               && m_now - m_stretch->since <= roundsOfUsualWrite * m_lastCommitTook) {
        m_stretch->isStruck = true;
        m_stretch->from = m_now;
        m_stretch->began = m_event;
    }
}

void OutageTracker::timedOut(const NodeId& node, Term term)
{
    if (Outage* outage = current(); outage != nullptr && !outage->noticed && !outage->won)
        outage->noticed = {m_now, m_event, node, term};
}

void OutageTracker::campaigned(Term term)
{
    if (Outage* outage = current(); outage != nullptr && (!outage->won || outage->won->term < term))
        addFailedTerm(*outage, term); // until it is won
}

void OutageTracker::elected(const NodeId& node, Term term)
{
    Outage* outage = current();
    if (outage == nullptr || (outage->won && outage->won->term > term))
        return;
    if (outage->won)
        addFailedTerm(*outage, outage->won->term);
    std::erase(outage->failedTerms, term);
    outage->won = {m_now, m_event, node, term};
}

void OutageTracker::committed(Duration took)
{
    if (took <= m_service.limit) // A write that sat out an outage does not show how long writes usually take.
        m_lastCommitTook = took;
    end(true);
    m_ended.reset();
}

void OutageTracker::accepted(Duration took)
{
    if (took <= m_service.limit)
        m_lastRequestTook = took;
}

Duration OutageTracker::usualWay() const
{
    return roundsOfUsualWrite * std::max(m_lastCommitTook, m_lastRequestTook);
}

// Of several waits at one instant, the last one counts.
void OutageTracker::waitFor(Wait wait)
{
    if (wait.kind == Wait::Kind::Election && m_timeline->leadership().elections().contains(wait.term))
        campaigned(wait.term); // The term that deposed the leader began before the outage.
    if (!m_waits->empty() && m_waits->back().from == m_now)
        m_waits->pop_back();
    if (!m_waits->empty()) {
        wait.from = m_waits->back().from;
        wait.event = m_waits->back().event;
        if (wait == m_waits->back())
            return;
    }
    wait.from = m_now;
    wait.event = m_event;
    m_waits->push_back(std::move(wait));
}

bool OutageTracker::awaitsLoss(Term term)
{
    const std::vector<LeaderLoss>& losses = current()->losses;
    return losses.empty() || losses.back().term != term || losses.back().at == m_now;
}

void OutageTracker::lostLeader(LeaderLoss loss)
{
    loss.at = m_now;
    loss.event = m_event;
    std::vector<LeaderLoss>& losses = current()->losses;
    if (!losses.empty() && losses.back().term == loss.term)
        losses.pop_back();
    losses.push_back(loss);
}

void OutageTracker::update(const Service& service)
{
    m_service = service;
    if (!service.isBlocked()) {
        end(false);
        return;
    }
    if (!m_stretch && m_ended && m_endedAt == m_now) {
        Stretch& resumed = m_stretch.emplace(std::move(*m_ended));
        if (resumed.isListed)
            list(resumed, m_outages->back().from, m_outages->back().began);
    }
    m_ended.reset();
    if (!m_stretch) { // The waits since the last outage were part of none.
        const Time over = m_outages->empty() ? Time::min() : m_outages->back().until.value_or(m_now);
        while (!m_waits->empty() && m_waits->back().from > over)
            m_waits->pop_back();
    }
    Stretch& stretch = m_stretch ? *m_stretch : m_stretch.emplace(Stretch{m_now, m_now, m_event});
    if (!service.canCommit) {
        if (!stretch.isListed)
            list(stretch, m_now, m_event);
        m_outages->back().lacksLeader = true;
    } else if (stretch.isListed && !stretch.isOverdue && m_outages->back().from == m_now) {
        // The leader was unable only between two events of one instant.
        m_outages->pop_back();
        stretch.isListed = false;
    }
    m_due = stretch.isOverdue ? Time::max() : stretch.since + std::min(service.limit, Time::max() - m_now);
}

void OutageTracker::becomeOverdue()
{
    m_due = Time::max();
    if (!m_stretch)
        return;
    m_stretch->isOverdue = true;
    list(*m_stretch, m_stretch->from, m_stretch->began);
}

// Makes the stretch an outage that still lasts, or moves the beginning of that outage.
void OutageTracker::list(Stretch& stretch, Time from, std::uint64_t began)
{
    if (!std::exchange(stretch.isListed, true))
        m_outages->push_back(std::exchange(stretch.unlisted, {}));
    Outage& outage = m_outages->back();
    outage.from = from;
    outage.began = began;
    outage.until.reset();
    outage.ended = 0;
    if (outage.noticed && outage.noticed->at < from) // That timeout brought the outage about.
        outage.noticed.reset();

    outage.faults.clear();
    for (const std::size_t position : m_timeline->actions().healedIn(from, Time::max())) {
        if (const FaultSpan& fault = m_timeline->faults()[position]; fault.to > from || fault.from >= from)
            outage.faults.push_back(position);
    }
    outage.faults.append_range(m_timeline->actions().acting() | std::views::values);
    std::ranges::sort(outage.faults);
    outage.trigger = triggerOf(outage);
}

void OutageTracker::end(bool isByCommit)
{
    if (!m_stretch)
        return;
    if (m_stretch->isListed) {
        Outage& outage = m_outages->back();
        // Replies that were already on their way can commit an entry after the majority is gone.
        const bool wasStillServing =
            isByCommit && !m_service.canCommit && !m_stretch->isOverdue && !outage.won;
        outage.until = m_now;
        outage.ended = m_event;
        outage.endsWithCommit = isByCommit;
        if (outage.from == m_now || wasStillServing) {
            m_outages->pop_back();
            m_stretch->isListed = false;
        }
    }
    m_ended = std::exchange(m_stretch, std::nullopt);
    m_endedAt = m_now;
    m_due = Time::max();
}

Trigger OutageTracker::triggerOf(const Outage& outage) const
{
    Trigger latest;
    for (const std::size_t position : outage.faults) {
        const FaultSpan& fault = m_timeline->faults()[position];
        if (fault.from <= outage.from && fault.mayMatterAt(m_event))
            latest = {Trigger::Kind::Fault, fault.from, fault.began};
    }
    const auto later = std::ranges::upper_bound(m_commands, outage.from, {}, &Trigger::at);
    if (later == m_commands.begin())
        return latest;
    const Trigger& command = *std::prev(later);
    const bool isNewer = latest.kind == Trigger::Kind::None || command.at > latest.at;
    return isNewer && (outage.from - command.at) / timeoutsUntilEffect <= m_service.limit ? command : latest;
}

} // namespace raft::index
