// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/repeats.h"

#include "raftcore/trace/observe/messages.h"

#include <algorithm>

namespace ui {

using namespace raft;
using namespace raft::trace;

namespace {

constexpr Duration quietPeriod{1'000'000};

bool changesSituation(const Event& event)
{
    if (const auto* change = std::get_if<RoleChanged>(&event.body))
        return change->to == Role::Leader || change->from == Role::Leader;
    return holdsAny<FaultBegan, FaultHealed, Started, Stopped, RuleSwitched, AdminGiven, Ended>(event.body);
}

} // namespace

std::optional<Repeats::Key> Repeats::keyOf(const Event& event, const PacketLookup& packets)
{
    const auto key = [&event](const NodeId& other, auto what, auto cause) {
        return Key(event.body.index(), event.node, other, static_cast<std::uint64_t>(what),
                   static_cast<std::uint64_t>(cause));
    };
    if (const auto* lost = std::get_if<PacketLost>(&event.body)) {
        const KnownPacket packet = packets(lost->id);
        if (packet.msg && lost->cause != LossCause::ByHand)
            return key(packet.from, kindOf(*packet.msg), lost->cause);
    } else if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
        if (isResent(sent->msg))
            return key(sent->to, 0, 0);
    } else if (const auto* ignored = std::get_if<MessageIgnored>(&event.body)) {
        // Each failed consistency check is one step in the repair of a log.
        if (!holdsAny<why::LogTooShort, why::TermMismatch>(ignored->why))
            return key(ignored->from, ignored->message, ignored->why.index());
    } else if (const auto* vote = std::get_if<VoteDecided>(&event.body)) {
        if (vote->pre || holdsAny<why::VoteRepeated>(vote->why))
            return key(vote->candidate, vote->term.value(), vote->why.index());
    } else if (const auto* change = std::get_if<RoleChanged>(&event.body)) {
        if (change->to == Role::PreCandidate
            || (change->from == Role::PreCandidate && change->to == Role::Follower))
            return key(NodeId(), change->term.value(), change->why.index());
    } else if (const auto* fired = std::get_if<TimerFired>(&event.body)) {
        return key(NodeId(), fired->timer, 0);
    }
    return std::nullopt;
}

std::optional<Repeats::Series> Repeats::add(const Event& event, const PacketLookup& packets)
{
    const std::optional<Key> key = keyOf(event, packets);
    if (!key)
        return std::nullopt;
    const auto [place, isNew] = m_open.try_emplace(*key, Series{event.n});
    Series& series = place->second;
    if (!isNew)
        ++series.repeats;
    series.last = event.t;
    return series;
}

std::vector<Repeats::Series> Repeats::advance(const Event& event)
{
    if (changesSituation(event))
        return finish();
    if (event.t - m_checkedAt
        < quietPeriod / 10) // so that a busy run does not scan all series for every event
        return {};
    m_checkedAt = event.t;
    return closeBefore(event.t - quietPeriod);
}

std::vector<Repeats::Series> Repeats::finish()
{
    return closeBefore(Time::max());
}

std::vector<Repeats::Series> Repeats::closeBefore(Time time)
{
    std::vector<Series> closed;
    for (auto it = m_open.begin(); it != m_open.end();) {
        if (it->second.last < time) {
            closed.push_back(it->second);
            it = m_open.erase(it);
        } else {
            ++it;
        }
    }
    std::sort(closed.begin(), closed.end(),
              [](const Series& a, const Series& b) { return a.first < b.first; });
    return closed;
}

} // namespace ui
