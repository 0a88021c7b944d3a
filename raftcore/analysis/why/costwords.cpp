// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/costwords.h"

#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/why/evidence.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using raft::index::Cost, raft::index::Timeline;

namespace {

// The name of a node or a data center keeps its spelling.
Text capitalized(const Text& words, const Timeline& timeline, const raft::index::Action& action)
{
    const auto opens = [&words](const NodeId& name) {
        return words.toStdString().starts_with(std::string(name.view()) + ' ');
    };
    const bool opensWithName = std::ranges::any_of(timeline.nodes(), opens, &raft::index::NodeLife::id)
        || std::ranges::any_of(action.dataCenters->all, opens, &trace::DataCenter::name);
    return opensWithName ? words : words.capitalized();
}

void addFigures(CostLine& line, const Cost& cost)
{
    line.cells[CostLine::Outage] =
        cost.outages == 0 ? Tr::tr("none", "no outage") : text::duration(cost.inOutages);
    line.cells[CostLine::Failed] = text::of(cost.failed);
    line.cells[CostLine::Hanging] = text::of(cost.hanging);
    line.isHarm[CostLine::Outage] = cost.outages > 0;
    line.isHarm[CostLine::Failed] = cost.failed > 0;
    line.isHarm[CostLine::Hanging] = cost.hanging > 0;
}

Text othersOf(const Timeline& timeline, const Cost& cost)
{
    constexpr std::size_t maxNamed = 2; // A row has no room for more.
    TextList names;
    for (const std::size_t other :
         std::span(cost.alsoActive).last(std::min(cost.alsoActive.size(), maxNamed))) {
        const raft::index::Action& action = timeline.actions().all()[other];
        names.push_back(nameOf(timeline,
                               raft::index::Action{.from = action.from,
                                                   .faults = action.faults,
                                                   .dataCenters = action.dataCenters}));
    }
    if (const std::size_t more = cost.alsoActive.size() - names.size(); more > 0)
        names.push_back(Tr::tr("%1 more", "faults").arg(more));
    return names.empty() ? Text()
                         : Tr::tr("also: %1", "other faults that were active")
                               .arg(Text::join(names, Tr::tr("; ", "between clauses")));
}

} // namespace

CostLine titlesOfCosts()
{
    return {{Tr::tr("You did"), Tr::tr("Lasted"), Tr::tr("Outage"), Tr::tr("Failed", "requests"),
             Tr::tr("Hanging", "requests"), Tr::tr("Median write")}};
}

CostLine lineOf(const Timeline& timeline, const Cost& cost)
{
    const Text dash("–");
    CostLine line{.others = othersOf(timeline, cost)};
    line.cells[CostLine::Name] =
        capitalized(nameOf(timeline, cost), timeline, timeline.actions().all()[cost.action]);
    const std::optional<Duration> lasted = cost.action == 0 ? cost.until - cost.from : cost.lasted;
    line.cells[CostLine::Lasted] = !lasted ? dash
        : cost.isActive                    ? Text("%1 …").arg(text::duration(*lasted))
                                           : text::duration(*lasted);
    addFigures(line, cost);
    line.cells[CostLine::MedianWrite] = cost.medianWrite ? text::duration(*cost.medianWrite) : dash;
    line.isHarm[CostLine::MedianWrite] = cost.isSlower();
    return line;
}

CostLine totalOf(const raft::index::Costs& costs)
{
    Cost sum;
    for (const Cost& cost : costs) {
        sum.outages += cost.outages;
        sum.inOutages += cost.inOutages;
        sum.failed += cost.failed;
        sum.hanging += cost.hanging;
    }
    CostLine line{{Tr::tr("Whole run")}};
    addFigures(line, sum);
    line.isHarm = {};
    return line;
}

raft::index::Costs keepCostliest(raft::index::Costs& costs, std::size_t maxCount)
{
    if (costs.size() - 1 <= maxCount)
        return {};
    std::stable_sort(costs.begin() + 1, costs.end(),
                     [](const Cost& one, const Cost& other) { return other.costsLessThan(one); });
    raft::index::Costs others(costs.begin() + 1 + static_cast<std::ptrdiff_t>(maxCount), costs.end());
    costs.resize(1 + maxCount);
    std::ranges::sort(costs, {}, &Cost::action);
    return others;
}

Text nameOf(const Timeline& timeline, const raft::index::Action& action)
{
    const auto exists = [&action](const raft::index::NodeLife& life) {
        return life.spans[Timeline::spanAt(life, action.from)].standing != raft::index::Standing::Absent;
    };
    return nameOfAction(action, static_cast<std::size_t>(std::ranges::count_if(timeline.nodes(), exists)));
}

Text nameOf(const Timeline& timeline, const Cost& cost)
{
    const Text name = nameOf(timeline, timeline.actions().all()[cost.action]);
    return cost.rounds > 1 ? Tr::tr("%1, %2 times", "a fault; two or more").arg(name, text::of(cost.rounds))
                           : name;
}

Text costSentence(const Timeline& timeline, const Cost& cost)
{
    const Text time = text::duration(cost.inOutages);
    TextList parts{cost.outages == 0 ? Tr::tr("no outage")
                       : cost.outages == 1
                       ? Tr::tr("an outage of %1").arg(time)
                       : Tr::tr("%1 outages (%2 in total)", "two or more").arg(cost.outages, time)};
    if (cost.failed > 0)
        parts.push_back(Tr::tr("%Ln failed requests", nullptr, static_cast<int>(cost.failed)));
    if (cost.hanging > 0)
        parts.push_back(Tr::tr("%Ln hanging requests", nullptr, static_cast<int>(cost.hanging)));
    if (cost.medianWrite && cost.usualWrite && cost.isSlower())
        parts.push_back(Tr::tr("a median write of %1 instead of %2")
                            .arg(text::duration(*cost.medianWrite), text::duration(*cost.usualWrite)));
    else if (cost.medianWrite)
        parts.push_back(Tr::tr("a median write of %1").arg(text::duration(*cost.medianWrite)));
    Text name = capitalized(nameOf(timeline, cost), timeline, timeline.actions().all()[cost.action]);
    if (const Text others = othersOf(timeline, cost); !others.isEmpty())
        name = Tr::tr("%1 (%2)", "a fault; also: others").arg(name, others);
    return Tr::tr("%1: %2.").arg(name, Text::list(parts));
}

} // namespace ui::why
