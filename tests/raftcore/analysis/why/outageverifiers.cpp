// SPDX-License-Identifier: MIT
// Verifies what Why says of outages, and of what the clients saw.
#include "tests/raftcore/analysis/why/countedoutages.h"
#include "tests/raftcore/analysis/why/verifiers.h"

namespace whyclaims {

namespace {

using ui::why::Instant;

// The outage that has this beginning. A write that a fault caught on its way has waited a little longer.
std::optional<counted::Gap> gapFrom(In s, Time from)
{
    for (const counted::Gap& gap : counted::outagesOf(*s.run)) {
        if (gap.from <= from && (from < gap.until || from == s.run->lastTime())
            && from - gap.from <= s.state.tuning.electionTimeoutMax)
            return gap;
    }
    return std::nullopt;
}

bool lasts(In s, Time from, Duration length)
{
    const auto gap = gapFrom(s, from);
    return gap && gap->until == from + length;
}

bool isVictory(In s, At at, Id id, Term term)
{
    const auto* role = s.as<RoleChanged>(at.n, id);
    return role != nullptr && role->to == Role::Leader && role->term == term;
}

// Some writes are left out of a median, so the value need only be that of a write near the middle.
bool isTypical(Duration value, const std::vector<Duration>& all)
{
    const auto shorter = std::ranges::count_if(all, [value](Duration each) { return each < value; });
    return std::ranges::count(all, value) > 0 && 4 * shorter <= 3 * std::ssize(all);
}

} // namespace

void Verifiers::addOutageFacts()
{
    add(says::outageLasted, [](In s, Duration length, Instant from, Instant until) {
        return until.time == from.time + length && until.time <= s.now && lasts(s, from.time, length);
    });
    add(says::outageLasts, [](In s, Instant from) {
        const auto gap = gapFrom(s, from.time);
        return gap && gap->until >= s.state.t;
    });
    add(says::outageAhead, [](In s, Duration length, Instant from) {
        return from.time >= s.now && lasts(s, from.time, length);
    });
    add(says::officeEndsAhead, [](In s, Id id, Instant at) {
        return isLeader(*s.history.stateAt(at.time - Duration(1)).node(id))
            && !isLeader(*s.history.stateAt(at.time).node(id));
    });
    add(says::noOutageSince, [](In s, At at) {
        return counted::timeIn(counted::outagesOf(*s.run), s.event(at.n).t, s.now) == Duration();
    });
    add(says::outageFollowed, [](In s, const Faults& faults, At at, Instant from) {
        return std::ranges::count(faults, s.as<FaultBegan>(at.n)->fault) > 0 && s.event(at.n).t <= from.time
            && gapFrom(s, from.time);
    });
    add(says::roundsOutlastTimeout, [](In s, Count leaders, Duration round, Duration timeout, At at) {
        return s.find<RoleChanged>({}, 1, UINT64_MAX, [](auto& role) { return role.to == Role::Leader; })
                   .size()
            == leaders
            && s.as<FaultBegan>(at.n)->repeat->lasts == round && round > timeout
            && timeout == s.state.tuning.electionTimeoutMax;
    });
    add(says::timedOutAndWon, [](In s, Id first, At timeout, Id winner, Term term, At won) {
        const std::uint64_t instant = s.run->firstAtOrAfter(s.event(timeout.n).t);
        const bool hasFired = !s.find<TimerFired>(first, instant, timeout.n).empty()
            || !s.find<AdminGiven>(first, instant, timeout.n).empty();
        return hasFired && timeout.n < won.n && isVictory(s, won, winner, term);
    });
    add(says::wonAfter, [](In s, Id winner, Term term, Duration after, At won, Instant from) {
        return isVictory(s, won, winner, term) && after >= Duration()
            && s.event(won.n).t == from.time + after;
    });
    add(says::failedInOutage, [](In s, Count count, Instant from, At end) {
        Time previousEnd{};
        for (const counted::Gap& gap : counted::outagesOf(*s.run))
            previousEnd = gap.until <= from.time ? gap.until : previousEnd;
        // A request from the very instant at which the previous outage ended may belong to either.
        const auto failedSince = [&](Time time) {
            return std::ranges::count_if(counted::repliesOf(*s.run), [&](const auto& each) {
                return !each.isAccepted && each.at >= from.time && each.request <= end.n
                    && each.request >= s.run->firstAtOrAfter(time);
            });
        };
        return std::cmp_less_equal(failedSince(previousEnd + Duration(1)), count)
            && std::cmp_less_equal(count, failedSince(previousEnd));
    });
    add(says::failedSince, [](In s, Count count, Instant from) {
        return std::cmp_equal(count, std::ranges::count_if(counted::repliesOf(*s.run), [&](const auto& each) {
                                  return !each.isAccepted && each.sent >= from.time && each.at <= s.now;
                              }));
    });
    add(says::writeTimes, [](In s, Duration after, Duration before, Instant from, Instant until) {
        std::vector<Duration> earlier, later;
        for (const counted::Answered& each : counted::repliesOf(*s.run)) {
            if (each.isWrite && each.isAccepted && each.at <= until.time
                && (each.at < from.time || each.sent >= from.time))
                (each.at < from.time ? earlier : later).push_back(each.at - each.sent);
        }
        return std::ranges::count(earlier, before) > 0 && isTypical(after, later);
    });
    add(says::followsByEntries, [](In s, Id id, Id leader, Index own, Index all) {
        const std::uint64_t recently =
            s.run->firstAtOrAfter(s.state.t - s.state.tuningOf(id).electionTimeoutMin);
        return !s.find<PacketDelivered>(id, recently, UINT64_MAX,
                                        [&](auto& each) { return each.from == leader; })
                    .empty()
            && s.node(id).leader == leader && s.node(id).log.lastIndex() == own
            && s.node(leader).log.lastIndex() == all;
    });
}

} // namespace whyclaims
