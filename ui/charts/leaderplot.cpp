// SPDX-License-Identifier: MIT
// Whether there was a leader that could commit: as a ribbon, and the time without one summed up.
#include "ui/charts/plots.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpane.h"

#include <QLocale>

#include <algorithm>

namespace ui {

using namespace charts;
using raft::Duration;
using raft::Time;

namespace {

bool knowsFaults(const PlotInput& input)
{
    return input.run.knows(raft::trace::Known::Faults);
}

const std::vector<LeaderSpan>& claimsOf(const PlotInput& input)
{
    return input.run.timeline().leadership().claims();
}

// Without the faults, it is only known who claims to lead.
const std::vector<LeaderSpan>& leadersOf(const PlotInput& input)
{
    return knowsFaults(input) ? input.run.timeline().committers() : claimsOf(input);
}

QString outagesUntil(const PlotInput& input, Time time)
{
    const QString leaderless = text::duration(outageOf(claimsOf(input), time).total);
    return knowsFaults(input) ? OutagePlot::tr("%1 without a leader, %2 unable to commit", "two durations").arg(leaderless, text::duration(outageOf(leadersOf(input), time).total))
                              : OutagePlot::tr("%1 without a leader so far").arg(leaderless);
}

} // namespace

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
    const std::vector<LeaderSpan>& reigns = leadersOf(input);
    const std::vector<QList<QPointF>> all = ribbons(reigns, input.window, input.until, Theme::termCycle());
    for (std::size_t i = 0; i < all.size(); ++i)
        m_ribbons[i].edge->replace(all[i]);
    std::vector<LeaderSpan> gaps; // the same, the other way round
    for (const LeaderSpan& reign : reigns)
        gaps.push_back({reign.from, reign.leader ? std::nullopt : std::optional(raft::NodeId()), raft::Term(1)});
    m_gap.edge->replace(ribbons(gaps, input.window, input.until, 1).front());
    const raft::index::Outage outage = outageOf(leadersOf(input), input.until);
    const double share = input.until.count() > 0 ? 100.0 * static_cast<double>(outage.total.count()) / static_cast<double>(input.until.count()) : 0;
    if (!knowsFaults(input))
        pane()->setFigures(outagesUntil(input, input.until));
    else if (outage.times == 0)
        pane()->setFigures(tr("no outages"));
    else
        pane()->setFigures(tr("unable to commit for %1 of %2 (%3%)", "unavailability").arg(text::duration(outage.total), text::duration(input.until), rounded(share)));
}

QString LeaderPlot::explain(const PlotInput& input, Time time) const
{
    const std::vector<LeaderSpan>& reigns = leadersOf(input);
    const auto after = std::upper_bound(reigns.begin(), reigns.end(), time, [](Time t, const LeaderSpan& r) { return t < r.from; });
    if (after == reigns.begin() || time > input.until)
        return {};
    const LeaderSpan& reign = *std::prev(after);
    const Time to = after == reigns.end() ? input.until : after->from;
    const QString length = text::duration(to - reign.from);
    if (!knowsFaults(input))
        return reign.leader ? tr("%1 claims to lead in term %2 (%3). Whether it can commit is unknown.").arg(text::of(*reign.leader), text::of(reign.term), length)
                            : tr("No known leader for %1").arg(length);
    return reign.leader ? tr("%1 is the leader in term %2 and can reach a majority (%3)").arg(text::of(*reign.leader), text::of(reign.term), length)
                        : tr("Unavailable for %1: no leader can reach a majority of nodes with working disks").arg(length);
}

// ------------------------------------------------------------ summed up

OutagePlot::OutagePlot(ChartPane* pane) : Plot(pane), m_edge(new QLineSeries(pane)), m_sum(new QAreaSeries(m_edge)), m_leaderless(new QLineSeries)
{
    pane->canvas()->addSeries(m_sum);
    pane->canvas()->addSeries(m_leaderless);
}

QString OutagePlot::title() const
{
    return tr("Total outage time (s)");
}

void OutagePlot::takeTheme(const Theme& theme)
{
    m_sum->setBrush(QBrush(theme.color(ColorRole::Down), Qt::BDiagPattern));
    m_sum->setPen(QPen(theme.color(ColorRole::Down), theme.scaled(1.6)));
    m_leaderless->setPen(QPen(theme.color(ColorRole::Text), theme.scaled(1.6), Qt::DashLine));
    pane()->legend()->setItems({{tr("without a leader"), theme.color(ColorRole::Text), LegendItem::Shape::None, Qt::DashLine},
                                {tr("unable to commit"), theme.color(ColorRole::Down), LegendItem::Shape::Hatch, Qt::NoPen}});
}

void OutagePlot::update(const PlotInput& input)
{
    const QList<QPointF> points = outageCurve(leadersOf(input), input.window, input.until);
    m_edge->replace(points);
    m_sum->setVisible(knowsFaults(input));
    m_leaderless->replace(outageCurve(claimsOf(input), input.window, input.until));
    pane()->canvas()->setScale(scaleFor(std::max(0.1, points.isEmpty() ? 0 : points.last().y()), false, pane()->canvas()->ticks()));
    pane()->setFigures(outagesUntil(input, input.until));
}

QString OutagePlot::explain(const PlotInput& input, Time time) const
{
    if (time > input.until)
        return {};
    const raft::index::Outage outage = outageOf(leadersOf(input), time);
    return outagesUntil(input, time) + QLatin1Char('\n')
        + tr("%1 in %Ln outage(s), longest %2", "a duration; how often; a duration", static_cast<int>(outage.times)).arg(text::duration(outage.total), text::duration(outage.longest));
}

} // namespace ui
