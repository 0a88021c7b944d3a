// SPDX-License-Identifier: MIT
#include "ui/charts/plots.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/why/costwords.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartpane.h"

#include <algorithm>
#include <cmath>

namespace ui {

namespace {

// They are as high as they have waited so far.
QList<QPointF> waitingRequests(const PlotInput& input)
{
    QList<QPointF> points;
    if (!input.isAtEnd)
        return points;
    const double pixel = charts::seconds(input.window.to - input.window.from) / 1'000;
    for (const raft::trace::PendingRequest& each : input.state->requests) {
        const raft::Duration waited = input.state->t - each.askedAt;
        const double x = charts::seconds(each.askedAt);
        if (waited > input.state->tuning.electionTimeoutMin && each.askedAt >= input.window.from
            && each.askedAt <= input.window.to
            && (points.isEmpty() || std::abs(x - points.last().x()) >= pixel))
            points.append({x, charts::seconds(waited) * 1e3});
    }
    return points;
}

// Only the figures of requests are filled in.
raft::index::Statistics requestsByPlayhead(const PlotInput& input)
{
    using raft::trace::Outcome;
    if (input.isAtEnd || input.state == nullptr)
        return input.run.statistics();
    raft::index::Statistics some;
    for (const raft::index::ReplyMark& reply : input.run.timeline().replies()) {
        if (reply.event > input.state->n)
            break;
        if (reply.outcome == Outcome::Ok)
            some.requestLatency.add(reply.took);
        else
            ++(reply.outcome == Outcome::Refused ? some.refused : some.unknown);
    }
    return some;
}

} // namespace

RequestPlot::RequestPlot(ChartPane* pane) : Plot(pane)
{
    pane->setLeastHeight(80);
}

QString RequestPlot::title() const
{
    return tr("Request latency");
}

void RequestPlot::update(const PlotInput& input)
{
    using raft::trace::Outcome;
    using Shape = LegendItem::Shape;
    m_dots.update(input.run.timeline(), input.window);
    const raft::index::Statistics all = requestsByPlayhead(input);
    std::vector<ChartCanvas::Dots> sets;
    QList<LegendItem> legend;
    std::optional<double> lowest;
    double highest = 1;
    const auto add = [&](const QList<QPointF>& points, const QString& name, ColorRole color, Shape shape) {
        for (const QPointF& point : points) {
            highest = std::max(highest, point.y());
            if (point.y() > 0 && shape == Shape::Dot) // A rejection may take no time at all.
                lowest = std::min(lowest.value_or(point.y()), point.y());
        }
        sets.push_back({points, m_theme.color(color), shape});
        legend.append({name, m_theme.color(color), shape});
    };
    add(m_dots.points(Outcome::Ok, input.window), tr("accepted"), ColorRole::Accent, Shape::Dot);
    add(m_dots.points(Outcome::Refused, input.window), tr("rejected: %1").arg(text::of(all.refused)),
        ColorRole::Text, Shape::Cross);
    add(m_dots.points(Outcome::Unknown, input.window), tr("unknown: %1").arg(text::of(all.unknown)),
        ColorRole::Fault, Shape::Triangle);
    add(waitingRequests(input), tr("waiting"), ColorRole::TextMuted, Shape::Ring);
    pane()->canvas()->setDots(std::move(sets));
    pane()->canvas()->setLogScale(lowest.value_or(1), highest);
    pane()->legend()->setItems(legend);
    pane()->setEmptyText(input.run.timeline().attempts().empty()
                             ? tr("No requests yet. Append an entry, or start a stream of writes.")
                             : QString());
    const charts::Durations& took = all.requestLatency;
    pane()->setFigures(took.count() == 0
                           ? QString()
                           : tr("p50 %1 · p99 %2 · max %3")
                                 .arg(text::duration(took.percentile(50)),
                                      text::duration(took.percentile(99)), text::duration(took.max())));
}

QString RequestPlot::explain(const PlotInput& input, raft::Time time) const
{
    using raft::trace::Outcome;
    QStringList lines;
    for (const auto& [outcome, milliseconds] : m_dots.slowestNear(time)) {
        const QString form = outcome == Outcome::Ok ? tr("accepted after up to %1")
            : outcome == Outcome::Refused           ? tr("rejected after up to %1")
                                                    : tr("outcome unknown after up to %1");
        lines << form.arg(text::duration(raft::Duration(std::llround(milliseconds * 1e3))));
    }
    if (lines.isEmpty())
        lines << tr("no request with a reply");
    constexpr qsizetype maxLines = 10;
    const raft::index::Timeline& timeline = input.run.timeline();
    for (const raft::index::ActionPeriod& period : timeline.actions().periodsIn(time, time)) {
        if (period.fault && lines.size() < maxLines)
            lines << tr("Fault: %1").arg(why::nameOf(timeline, timeline.actions().all()[period.action]));
    }
    return lines.join(u'\n');
}

} // namespace ui
