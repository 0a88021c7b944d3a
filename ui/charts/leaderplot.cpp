// SPDX-License-Identifier: MIT
// Whether there was a leader that could commit: as a ribbon, and the time without one summed up.
#include "ui/charts/plots.h"

#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpane.h"
#include "ui/narration/text.h"

#include <algorithm>

namespace ui {

using namespace charts;
using raft::Duration;
using raft::Time;

QString rounded(double value)
{
    return QLocale().toString(value, 'f', value < 10 ? 1 : 0);
}

LeaderPlot::LeaderPlot(ChartPane* pane) : Plot(pane)
{
    const auto ribbon = [pane] {
        Ribbon made;
        made.edge = new QLineSeries(pane);
        made.area = new QAreaSeries(made.edge);
        pane->canvas()->addSeries(made.area);
        return made;
    };
    m_gap = ribbon();
    for (int i = 0; i < Theme::termCycle(); ++i)
        m_ribbons.push_back(ribbon());
    pane->canvas()->hideValues();
    pane->canvas()->setScale({1, 1});
    pane->setLow(66);
}

QString LeaderPlot::title() const
{
    return tr("Leader availability");
}

void LeaderPlot::takeTheme(const Theme& theme)
{
    for (std::size_t i = 0; i < m_ribbons.size(); ++i) {
        m_ribbons[i].area->setBrush(theme.termColor(i + 1));
        m_ribbons[i].area->setPen(QPen(theme.color(ColorRole::Surface), 1));
    }
    m_gap.area->setBrush(QBrush(theme.color(ColorRole::Down), Qt::BDiagPattern));
    m_gap.area->setPen(QPen(theme.color(ColorRole::Down), 1));
}

void LeaderPlot::update(const PlotInput& input)
{
    const std::vector<Reign>& reigns = input.samples.reigns();
    const std::vector<QList<QPointF>> all = ribbons(reigns, input.window, input.until, Theme::termCycle());
    for (std::size_t i = 0; i < all.size(); ++i)
        m_ribbons[i].edge->replace(all[i]);
    std::vector<Reign> gaps; // the same, the other way round
    for (const Reign& reign : reigns)
        gaps.push_back({reign.from, reign.leader ? std::nullopt : std::optional(raft::NodeId()), raft::Term(1)});
    m_gap.edge->replace(ribbons(gaps, input.window, input.until, 1).front());
    const Samples::Outage outage = input.samples.outage(input.until);
    const double share = input.until.count() > 0 ? 100.0 * static_cast<double>(outage.total.count()) / static_cast<double>(input.until.count()) : 0;
    if (outage.times == 0)
        pane()->setFigures(tr("no outages"));
    else
        pane()->setFigures(tr("unavailable for %1 of %2 (%3%)", "unavailability").arg(text::duration(outage.total), text::duration(input.until), rounded(share)));
}

QString LeaderPlot::explain(const PlotInput& input, Time time) const
{
    const std::vector<Reign>& reigns = input.samples.reigns();
    const auto after = std::upper_bound(reigns.begin(), reigns.end(), time, [](Time t, const Reign& r) { return t < r.from; });
    if (after == reigns.begin() || time > input.until)
        return {};
    const Reign& reign = *std::prev(after);
    const Time to = after == reigns.end() ? input.until : after->from;
    const QString length = text::duration(to - reign.from);
    return reign.leader ? tr("%1 is the leader in term %2 and can reach a majority (%3)").arg(text::of(*reign.leader), text::of(reign.term), length)
                        : tr("Unavailable for %1: no leader can reach a majority of nodes with working disks").arg(length);
}

// ------------------------------------------------------------ summed up

OutagePlot::OutagePlot(ChartPane* pane) : Plot(pane), m_edge(new QLineSeries(pane)), m_sum(new QAreaSeries(m_edge))
{
    pane->canvas()->addSeries(m_sum);
}

QString OutagePlot::title() const
{
    return tr("Total time without a leader (s)");
}

void OutagePlot::takeTheme(const Theme& theme)
{
    m_sum->setBrush(QBrush(theme.color(ColorRole::Down), Qt::BDiagPattern));
    m_sum->setPen(QPen(theme.color(ColorRole::Down), theme.scaled(1.6)));
    pane()->legend()->setItems({{tr("rises while no leader can commit"), theme.color(ColorRole::Down), LegendItem::Shape::Hatch, Qt::NoPen}});
}

void OutagePlot::update(const PlotInput& input)
{
    const QList<QPointF> points = outageCurve(input.samples.reigns(), input.samples.forgottenOutage().total, input.window, input.until);
    const Samples::Outage outage = input.samples.outage(input.until);
    m_edge->replace(points);
    pane()->canvas()->setScale(scaleFor(std::max(0.1, points.isEmpty() ? 0 : points.last().y()), false, pane()->canvas()->ticks()));
    pane()->setFigures(tr("%1 in %Ln outage(s), longest %2", "a duration; how often; a duration", outage.times)
                           .arg(text::duration(outage.total), text::duration(outage.longest)));
}

QString OutagePlot::explain(const PlotInput& input, Time time) const
{
    if (time > input.until)
        return {};
    const QList<QPointF> points = outageCurve(input.samples.reigns(), input.samples.forgottenOutage().total, {Time{}, time}, time);
    const double sum = points.isEmpty() ? 0 : points.last().y();
    return tr("%1 without a leader so far").arg(text::duration(Duration(static_cast<std::int64_t>(sum * 1e6))));
}

} // namespace ui
