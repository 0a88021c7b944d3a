// SPDX-License-Identifier: MIT
#include "ui/charts/plots.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpane.h"

#include <algorithm>
#include <cmath>

namespace ui {

using namespace charts;
using raft::Duration;
using raft::Time;

LatencyPlot::LatencyPlot(What what, ChartPane* pane)
    : Plot(pane)
    , m_what(what)
{
    for (const double percent : {50.0, 95.0, 99.0}) {
        m_levels.push_back({percent, new QLineSeries});
        pane->canvas()->addSeries(m_levels.back().line);
    }
}

const Timings& LatencyPlot::timingsOf(const Samples& samples) const
{
    switch (m_what) {
    case What::Commits: return samples.commits;
    case What::Elections: return samples.elections;
    case What::Writes: return samples.writes;
    }
    return samples.commits;
}

QString LatencyPlot::title() const
{
    switch (m_what) {
    case What::Commits: return tr("Commit latency (ms)");
    case What::Elections: return tr("Election duration (ms)");
    case What::Writes: return tr("Disk write latency (ms)");
    }
    return {};
}

void LatencyPlot::takeTheme(const Theme& theme)
{
    const QColor accent = theme.color(ColorRole::Accent), text = theme.color(ColorRole::Text), faint = theme.color(ColorRole::TextFaint);
    m_color = accent;
    m_levels[0].line->setPen(QPen(text, 1.3, Qt::DashLine));
    m_levels[1].line->setPen(QPen(faint, 1.3, Qt::DotLine));
    m_levels[2].line->setPen(QPen(faint, 1.3, Qt::DashDotDotLine));
    m_shade = mixed(theme.color(ColorRole::Surface), accent, 0.35);
    const QString each = m_what == What::Commits ? tr("entry") : m_what == What::Elections ? tr("election") : tr("write");
    pane()->legend()->setItems({{each, accent, LegendItem::Shape::Dot, Qt::NoPen},
                                {tr("median"), text, LegendItem::Shape::None, Qt::DashLine},
                                {tr("p95"), faint, LegendItem::Shape::None, Qt::DotLine},
                                {tr("p99"), faint, LegendItem::Shape::None, Qt::DashDotDotLine},
                                {tr("distribution"), m_shade, LegendItem::Shape::Block, Qt::NoPen}});
}

void LatencyPlot::update(const PlotInput& input)
{
    const Timings& timings = timingsOf(input.run.samples());
    const Durations& all = timings.durations;
    const QList<QPointF> points = dots(timings.track, input.window);
    double highest = 0;
    for (const QPointF& point : points)
        highest = std::max(highest, point.y());
    for (const Level& level : m_levels) {
        const double y = static_cast<double>(all.percentile(level.percent).count()) / 1e3;
        level.line->replace(QList<QPointF>{{input.window.fromSeconds(), y}, {input.window.toSeconds(), y}});
        level.line->setVisible(all.count() > 0);
        highest = std::max(highest, y);
    }
    pane()->canvas()->setDots({{points, m_color}});
    const Scale scale = scaleFor(highest, false, pane()->canvas()->ticks());
    pane()->canvas()->setScale(scale);
    pane()->canvas()->setSpread(distribution(all, scale.top), m_shade);
    pane()->legend()->setVisible(all.count() > 0);
    pane()->setEmptyText(all.count() == 0 ? emptyText() : QString());
    pane()->setFigures(all.count() == 0 ? QString() : figures(all));
}

QString LatencyPlot::figures(const Durations& all) const
{
    const auto after = [&all](double percent) { return text::duration(all.percentile(percent)); };
    return tr("p50 %1 · p95 %2 · p99 %3", "median, 95th and 99th percentile").arg(after(50), after(95), after(99));
}

QString LatencyPlot::emptyText() const
{
    switch (m_what) {
    case What::Commits: return tr("Nothing is committed yet. Append an entry.");
    case What::Elections: return tr("No elections yet.");
    case What::Writes: return tr("No disk writes yet.");
    }
    return {};
}

QString LatencyPlot::explain(const PlotInput& input, Time time) const
{
    const std::vector<Sample>& samples = timingsOf(input.run.samples()).track.samples();
    const auto after = std::lower_bound(samples.begin(), samples.end(), time, [](const Sample& s, Time t) { return s.at < t; });
    auto nearest = after;
    if (after == samples.end() || (after != samples.begin() && time - std::prev(after)->at < after->at - time))
        nearest = after == samples.begin() ? samples.end() : std::prev(after);
    if (nearest == samples.end())
        return {};
    const QString took = text::duration(Duration(static_cast<std::int64_t>(std::llround(nearest->value * 1e3))));
    const QString at = text::clock(nearest->at);
    switch (m_what) {
    case What::Commits: return tr("committed at %1, took %2").arg(at, took);
    case What::Elections: return tr("won at %1, took %2", "an election").arg(at, took);
    case What::Writes: return tr("durable at %1, took %2").arg(at, took);
    }
    return {};
}

} // namespace ui
