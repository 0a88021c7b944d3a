// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/costwords.h"

#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/why/evidence.h"

#include <algorithm>
#include <ranges>

namespace ui::why {

using namespace raft;
using raft::index::Cost, raft::index::Figures, raft::index::Timeline;

namespace {

CostLine lineOfFigures(const Text& name, Duration lasted, const Figures& figures)
{
    const auto timeOrDash = [](const std::optional<Duration>& time) {
        return time ? text::duration(*time) : Text("–");
    };
    return {{name, text::duration(lasted),
             timeOrDash(figures.outages > 0 ? std::optional(figures.withoutCommits) : std::nullopt),
             text::of(figures.requests), text::of(figures.failed + figures.late), text::of(figures.hanging),
             timeOrDash(figures.median), timeOrDash(figures.p99)}};
}

CostLine sumOfRows(std::span<const Cost> rows)
{
    Figures sum;
    Duration lasted{};
    for (const Cost& row : rows) {
        lasted += row.until - row.from;
        sum.outages += row.outages;
        sum.withoutCommits += row.withoutCommits;
        sum.requests += row.requests;
        sum.failed += row.failed + row.late;
        sum.hanging += row.hanging;
    }
    return lineOfFigures(Tr::tr("%Ln more periods", nullptr, static_cast<int>(rows.size())), lasted, sum);
}

bool beginsTrouble(const raft::index::Period& period)
{
    return period.change != 0 || std::ranges::any_of(*period.faults, [](const auto& each) {
               return each.isNew && each.mayMatter();
           });
}

Text requestWords(const Cost& cost)
{
    TextList fates;
    if (cost.failed > 0)
        fates.push_back(Tr::tr("%1 failed", "a number of requests").arg(text::of(cost.failed)));
    if (cost.late > 0)
        fates.push_back(Tr::tr("%1 late", "a number of requests").arg(text::of(cost.late)));
    if (cost.hanging > 0)
        fates.push_back(Tr::tr("%1 hanging", "a number of requests").arg(text::of(cost.hanging)));
    Text all = Tr::tr("%Ln request(s)", nullptr, static_cast<int>(cost.requests));
    return fates.empty() ? all : Tr::tr("%1 (%2)", "20 requests; 2 failed").arg(all, Text::list(fates));
}

} // namespace

Text nameOf(const Timeline& timeline, const raft::index::Action& action)
{
    const auto exists = [&action](const raft::index::NodeLife& life) {
        return life.spans[Timeline::spanAt(life, action.from)].standing != raft::index::Standing::Absent;
    };
    return nameOfAction(action, static_cast<std::size_t>(std::ranges::count_if(timeline.nodes(), exists)));
}

std::vector<Chip> chipsOf(const Timeline& timeline, const Cost& cost)
{
    const raft::index::Period& period = timeline.actions().periods()[cost.period];
    std::vector<Chip> chips;
    for (const raft::index::PeriodFault& each : *period.faults) {
        Text words =
            nameOf(timeline,
                   raft::index::Action{.from = period.from,
                                       .faults = each.faults,
                                       .dataCenters = timeline.actions().all()[each.action].dataCenters});
        if (each.every > Duration())
            words = Tr::tr("%1, every %2", "a fault, a duration").arg(words, text::duration(each.every));
        if (each.isArmed)
            chips.push_back(
                {Tr::tr("armed: %1", "a fault that has not acted").arg(words), Chip::Kind::ArmedFault});
        else
            chips.push_back({words, each.isNew ? Chip::Kind::NewFault : Chip::Kind::OlderFault});
    }
    if (period.change != 0) {
        raft::index::Action change = timeline.actions().all()[period.change];
        change.faults.clear();
        chips.push_back({nameOf(timeline, change), Chip::Kind::Change});
    }
    return chips;
}

Text nameOf(const Timeline& timeline, const Cost& cost)
{
    const auto names =
        chipsOf(timeline, cost) | std::views::transform(&Chip::words) | std::ranges::to<TextList>();
    return names.empty() ? Tr::tr("no fault") : Text::join(names, Tr::tr("; ", "between clauses"));
}

Text noteOf(const Timeline& timeline, const Cost& cost)
{
    Text note;
    const raft::index::Outage* first = outageAt(timeline.outages(), cost.from);
    if (cost.outages > 0 && first != nullptr && first->from < cost.from)
        note = cost.outages == 1 ? Tr::tr("The outage began at %1.").arg(text::clock(first->from))
                                 : Tr::tr("The first of %1 outages began at %2.", "two or more")
                                       .arg(cost.outages, text::clock(first->from));
    if (const std::uint64_t outside = cost.failed - cost.failedInOutages; cost.outages > 0 && outside > 0)
        addSentence(note,
                    Tr::tr("%Ln failed request(s) were sent while the cluster could commit.", nullptr,
                           static_cast<int>(outside)));
    // It takes one request in a hundred to move the 99th percentile.
    if (cost.caught > 0 && cost.period + 1 < timeline.actions().periods().size()
        && (cost.unserved() > 0 || (cost.hasSlowTail() && 100 * cost.caught >= cost.requests))
        && beginsTrouble(timeline.actions().periods().at(cost.period + 1)))
        addSentence(note,
                    Tr::tr("%Ln request(s) sent just before its end ran into the next period.", nullptr,
                           static_cast<int>(cost.caught)));
    if (cost.lags.empty())
        return note;
    auto nodes = cost.lags | std::views::transform(&raft::index::Lag::node) | std::ranges::to<std::vector>();
    const Text entries = text::of(std::ranges::max(cost.lags, {}, &raft::index::Lag::entries).entries);
    const Text ofOne = cost.lags.front().isOfDisk ? Tr::tr("The disk of %1 is %2 entries behind.")
                                                  : Tr::tr("%1 is %2 entries behind.");
    addSentence(note,
                (nodes.size() == 1 ? ofOne : Tr::tr("%1 are up to %2 entries behind."))
                    .arg(nodesInRows(nodes), entries));
    return note;
}

CostLine titlesOfCosts()
{
    return {{Tr::tr("While"), Tr::tr("Lasted"), Tr::tr("No commits"), Tr::tr("Requests"),
             Tr::tr("Failed or late"), Tr::tr("Hanging", "requests"), Tr::tr("Median"),
             Tr::tr("99%", "the 99th percentile")}};
}

CostLine lineOf(const Timeline& timeline, const Cost& cost)
{
    CostLine line = lineOfFigures(nameOf(timeline, cost), cost.until - cost.from, cost);
    line.chips = chipsOf(timeline, cost);
    if (line.chips.empty())
        line.cells[CostLine::Name] = line.cells[CostLine::Name].capitalized();
    line.note = noteOf(timeline, cost);
    line.isHarm[CostLine::Outage] = cost.outages > 0;
    line.isHarm[CostLine::Failed] = cost.failed + cost.late > 0;
    line.isHarm[CostLine::Hanging] = cost.hanging > 0;
    line.isHarm[CostLine::Median] = cost.hasSlowMedian();
    line.isHarm[CostLine::P99] = cost.hasSlowTail();
    return line;
}

CostLine totalOf(const raft::index::Costs& costs)
{
    return lineOfFigures(Tr::tr("Whole run"), costs.rows.back().until - costs.rows.front().from, costs.total);
}

std::vector<TimedLine> tableOf(const Timeline& timeline, const raft::index::Costs& costs, std::size_t maxRows)
{
    std::vector<Cost> rows = costs.rows;
    std::stable_sort(rows.begin() + 1, rows.end(),
                     [](const Cost& one, const Cost& other) { return other.isBetterThan(one); });
    const std::span listed = std::span(rows).first(std::min(rows.size(), maxRows));
    std::ranges::sort(listed, {}, &Cost::period);
    std::vector<TimedLine> table{{Tr::tr("From", "a time"), titlesOfCosts()}};
    for (const Cost& row : listed)
        table.push_back({text::clock(row.from), lineOf(timeline, row)});
    if (listed.size() < rows.size())
        table.push_back({{}, sumOfRows(std::span(rows).subspan(listed.size()))});
    table.push_back({{}, totalOf(costs)});
    return table;
}

Text deadlineWords(const Timeline& timeline, const raft::index::Costs& costs, Duration deadline)
{
    return costs.total.requests == 0
        ? Text()
        : Tr::tr("An answer is late after %1.").arg(text::duration(deadlineOf(timeline, deadline)));
}

Text costSentence(const NamedCost& stretch, Time now)
{
    const Cost& cost = stretch.cost;
    const Text time = text::duration(cost.withoutCommits);
    TextList parts{cost.outages == 0 ? Tr::tr("no outage")
                       : cost.outages == 1
                       ? Tr::tr("%1 without commits").arg(time)
                       : Tr::tr("%1 outages (%2 in total)", "two or more").arg(cost.outages, time)};
    if (cost.requests > 0)
        parts.push_back(requestWords(cost));
    if (cost.median && cost.usualMedian && cost.hasSlowMedian())
        parts.push_back(Tr::tr("a median of %1 instead of %2")
                            .arg(text::duration(*cost.median), text::duration(*cost.usualMedian)));
    else if (cost.median)
        parts.push_back(Tr::tr("a median of %1").arg(text::duration(*cost.median)));
    if (cost.p99 && cost.p99 != cost.median)
        parts.push_back(Tr::tr("a 99th percentile of %1").arg(text::duration(*cost.p99)));
    Text when = cost.until >= now
        ? Tr::tr("Since %1", "a time").arg(text::clock(cost.from))
        : Tr::tr("From %1 to %2", "times").arg(text::clock(cost.from), text::clock(cost.until));
    if (!stretch.names.isEmpty())
        when = Tr::tr("%1 (%2)", "a time; the active faults").arg(when, stretch.names);
    return Tr::tr("%1: %2.").arg(when, Text::list(parts));
}

} // namespace ui::why
