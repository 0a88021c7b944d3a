// SPDX-License-Identifier: MIT
// Finds the lanes and the steps that are shown, from the index alone.
#include "raftcore/analysis/index/standingof.h"
#include "raftcore/analysis/narration/folding.h"
#include "raftcore/analysis/sequence/plot.h"
#include "raftcore/analysis/sequence/words.h"

#include <algorithm>
#include <ranges>

namespace ui::sequence {

using namespace raft;
using namespace raft::trace;
using index::EventClass;

namespace {

// If most lanes are hidden, most steps show nothing. This bounds the search for those that do.
constexpr std::size_t maxSkippedSteps = 4'000;

} // namespace

std::uint64_t messagesSentIn(const index::RunIndex& run, EventRange events)
{
    const auto sentBefore = [&packets = run.packets()](std::uint64_t event) {
        const auto positions = std::views::iota(std::size_t(0), packets.size());
        return std::ranges::partition_point(positions,
                                            [&](std::size_t at) { return packets[at].sentN < event; })
            - positions.begin();
    };
    return events.last < events.first
        ? 0
        : static_cast<std::uint64_t>(sentBefore(events.last + 1) - sentBefore(events.first));
}

// The timeline knows a node's standing only by time, but a whole election can happen within one instant.
index::Span spanBefore(const View& view, std::size_t row, std::uint64_t event)
{
    using index::Standing;
    const index::Timeline& timeline = view.run.timeline();
    const index::EventTable& table = view.run.events();
    const index::NodeLife& life = timeline.nodes()[row];
    const auto standingAt = [&life](Time time) {
        return life.spans[index::Timeline::spanAt(life, time)].standing;
    };
    const Time time = table.timeOf(event - 1);
    index::Span span{{}, timeline.termAfter(row, event - 1), standingAt(time - Duration(1))};
    if (time == Time() && span.standing > Standing::Learner) // Every node starts as a follower.
        span.standing = Standing::Follower;
    Event change;
    for (std::uint64_t n = table.firstAtOrAfter(time); n < event; ++n) {
        const EventClass& kind = table.classOf(n);
        if (kind.row != row)
            continue;
        if (kind.is<Stopped, trace::Paused>()) {
            span.standing = kind.is<Stopped>() ? Standing::Down : Standing::Paused;
        } else if (kind.is<Started, Resumed>()) {
            const bool isKept = kind.is<Resumed>() ? standingAt(time) > Standing::Paused
                                                   : standingAt(time) == Standing::Learner;
            span.standing = isKept ? standingAt(time) : Standing::Follower;
        } else if (kind.is<RoleChanged>() && view.trace.read(n, change)) {
            span.standing = index::standingOf(std::get<RoleChanged>(change.body).to);
        }
    }
    return span;
}

Plotter::Plotter(const View& view, std::span<const NodeId> hidden, std::vector<EventRange> unfolded)
    : m_view(view)
    , m_unfolded(std::move(unfolded))
    , m_hasHidden(!hidden.empty())
    , m_steps(view.run)
    , m_news(view.run.events(), [](const EventClass& each) { return foldOf(each.label) == Fold::News; })
    , m_foldable(view.run.events(), [](const EventClass& each) { return foldOf(each.label) != Fold::Never; })
{
    const auto isOfClient = [](const EventClass& each) { return each.is<Requested, Responded>(); };
    if (view.run.knows(Known::Clients) || std::ranges::any_of(view.run.events().classes(), isOfClient))
        m_lanes.push_back({std::nullopt, measured(view, SequenceTr::tr("Client"), Type::Strong)});
    constexpr std::size_t maxNameChars = 14;
    for (const index::NodeLife& node : view.run.timeline().nodes()) {
        const bool isShown = !std::ranges::contains(hidden, node.id);
        if (isShown) {
            m_lanes.push_back(
                {m_laneOfRow.size(),
                 measured(view, text::plain(text::nameOf(node.id), maxNameChars), Type::Strong)});
        }
        m_laneOfRow.push_back(isShown ? std::optional(m_lanes.size() - 1) : std::nullopt);
    }
}

std::optional<std::size_t> Plotter::laneOf(std::size_t row) const
{
    return row < m_laneOfRow.size() ? m_laneOfRow[row] : std::nullopt;
}

bool Plotter::isUnfolded(std::uint64_t event) const
{
    return std::ranges::any_of(m_unfolded, [event](EventRange range) { return range.contains(event); });
}

std::uint64_t Plotter::shownBefore(std::uint64_t event) const
{
    std::uint64_t found = m_news.before(event);
    for (const EventRange range : m_unfolded) {
        if (range.first < event && range.last > found) {
            if (const std::uint64_t own = m_foldable.before(std::min(event, range.last + 1));
                range.contains(own))
                found = std::max(found, own);
        }
    }
    return found;
}

std::uint64_t Plotter::shownAfter(std::uint64_t event) const
{
    std::uint64_t found = m_news.after(event);
    for (const EventRange range : m_unfolded) {
        if (range.last > event && (found == 0 || range.first < found)) {
            if (const std::uint64_t own = m_foldable.after(std::max(event, range.first - 1));
                range.contains(own))
                found = found == 0 ? own : std::min(found, own);
        }
    }
    return found <= m_view.horizon ? found : 0;
}

bool Plotter::isOnLanes(std::uint64_t event) const
{
    const EventClass& kind = m_view.run.events().classOf(event);
    if (kind.row == index::noRow || kind.is<FaultBegan, FaultHealed, Violated>())
        return true;
    if (!laneOf(kind.row))
        return false;
    const auto position = m_hasHidden && kind.is<PacketSent, PacketDelivered, PacketLost>()
        ? m_view.run.packets().ofEvent(event)
        : std::nullopt;
    return !position
        || (laneOf(m_view.run.packets()[*position].from) && laneOf(m_view.run.packets()[*position].to));
}

StepSpan Plotter::stepOf(std::uint64_t event) const
{
    const std::optional<StepSpan> step = m_steps.at(event);
    return step && event <= step->last ? *step : StepSpan{event, event};
}

std::uint64_t Plotter::stepsBefore(std::uint64_t event, std::size_t steps) const
{
    for (std::size_t skipped = 0; steps > 0 && skipped < maxSkippedSteps;) {
        event = shownBefore(event);
        if (event == 0)
            return 1;
        if (isOnLanes(event)) {
            event = stepOf(event).first;
            --steps;
        } else {
            ++skipped;
        }
    }
    return event;
}

std::uint64_t Plotter::stepsAfter(std::uint64_t event, std::size_t steps) const
{
    const std::uint64_t next = event + 1; // One step can have events on hidden lanes and on others.
    for (std::size_t skipped = 0; steps > 0 && skipped < maxSkippedSteps;) {
        const bool isDrawn = isOnLanes(event);
        event = shownAfter(isDrawn ? stepOf(event).last : event);
        if (event == 0)
            return m_view.horizon + 1;
        isOnLanes(event) ? --steps : ++skipped;
    }
    return std::max(next, stepOf(event).first);
}

} // namespace ui::sequence
