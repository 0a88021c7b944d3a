// SPDX-License-Identifier: MIT
// The leaders and the outages: as a ribbon, and summed up.
#include "ui/charts/plots.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/outagewords.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpane.h"
#include "ui/theme/textlines.h"

#include <QLocale>
#include <QToolTip>

#include <algorithm>

namespace ui {

using namespace charts;
using raft::Duration;
using raft::Time;

namespace {

const std::vector<LeaderSpan>& claimsOf(const PlotInput& input)
{
    return input.run.timeline().leadership().claims();
}

// Without the faults, it is only known who claims to lead.
std::vector<LeaderSpan> leadersOf(const PlotInput& input)
{
    return input.run.knowsOutages() ? servingLeaders(input.run.timeline()) : claimsOf(input);
}

// Only the spans of outages have no leader.
std::vector<LeaderSpan> outageSpans(const PlotInput& input)
{
    if (!input.run.knowsOutages())
        return claimsOf(input);
    std::vector<LeaderSpan> spans{{Time(), raft::NodeId()}};
    for (const raft::index::Outage& outage : input.run.timeline().outages()) {
        spans.push_back({outage.from});
        if (outage.until)
            spans.push_back({*outage.until, raft::NodeId()});
    }
    return spans;
}

QString outagesUntil(const PlotInput& input, Time time)
{
    if (!input.run.knowsOutages())
        return OutagePlot::tr("%1 without a known leader so far").arg(text::duration(downtimeOf(claimsOf(input), time).total));
    const QString totals = ui::why::outageTotals(input.run.timeline().outages(), time);
    const raft::index::Outages& all = input.run.timeline().outages();
    const bool drawsMore = !all.empty() && time < all.back().until.value_or(input.until);
    return drawsMore ? OutagePlot::tr("so far: %1").arg(totals) : totals;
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
    for (int i = 0; i < Theme::termCycle(); ++i)
        m_ribbons.push_back(ribbon());
    m_gap = ribbon(); // It lies on top, so that its border shows the shortest outage.
    pane->canvas()->hideValues();
    pane->canvas()->setScale({1, 1});
    pane->setLow(19);
}

QString LeaderPlot::title() const
{
    return tr("Leaders and outages");
}

void LeaderPlot::takeTheme(const Theme& theme)
{
    m_theme = theme;
    for (std::size_t i = 0; i < m_ribbons.size(); ++i) {
        m_ribbons[i].area->setBrush(theme.termColor(i + 1));
        m_ribbons[i].area->setPen(QPen(theme.color(ColorRole::Surface), 1));
    }
    m_gap.area->setBrush(QBrush(theme.color(ColorRole::Fault, 0.45), Qt::BDiagPattern));
    m_gap.area->setPen(QPen(theme.color(ColorRole::Fault), 1));
}

void LeaderPlot::update(const PlotInput& input)
{
    const std::vector<LeaderSpan> reigns = leadersOf(input);
    const std::vector<QList<QPointF>> all = ribbons(reigns, input.window, input.until, Theme::termCycle());
    for (std::size_t i = 0; i < all.size(); ++i)
        m_ribbons[i].edge->replace(all[i]);
    std::vector<LeaderSpan> gaps; // with a leader where there is an outage
    for (const LeaderSpan& reign : outageSpans(input))
        gaps.push_back({reign.from, reign.leader ? std::nullopt : std::optional(raft::NodeId()), raft::Term(1)});
    m_gap.edge->replace(ribbons(gaps, input.window, input.until, 1).front());
    std::vector<ChartCanvas::Period> labels;
    const auto label = [&](Time from, Time to, const auto& words, const QColor& ink) {
        constexpr int maxLabels = 100; // A shorter period has no room for one.
        if (std::min(to, input.window.to) - std::max(from, input.window.from) > (input.window.to - input.window.from) / maxLabels)
            labels.push_back({from, to, words(), ink});
    };
    for (std::size_t i = 0; i < reigns.size(); ++i) {
        if (reigns[i].leader)
            label(reigns[i].from, i + 1 < reigns.size() ? reigns[i + 1].from : input.until, [&] { return text::of(*reigns[i].leader); }, m_theme.termText(reigns[i].term.value()));
    }
    for (const raft::index::Outage& outage : input.run.timeline().outages())
        label(outage.from, outage.until.value_or(input.until), [&] { return text::duration(outage.length(input.until)); }, m_theme.color(ColorRole::Text));
    pane()->canvas()->setLabels(std::move(labels));
    pane()->setFigures(outagesUntil(input, input.told()));
}

QString LeaderPlot::explain(const PlotInput& input, Time time) const
{
    const Duration reach = (input.window.to - input.window.from) / 400; // An outage may be narrower than the pointer.
    if (const raft::index::Outage* outage = longestOutage(input.run.timeline().outages(), time - reach, time + reach))
        return inLines(ui::why::outageSentence(input.run.timeline(), *outage, input.until), QToolTip::font(), m_theme.scaled(380), 8).join(u'\n');
    const std::vector<LeaderSpan> reigns = leadersOf(input);
    const auto after = std::upper_bound(reigns.begin(), reigns.end(), time, [](Time t, const LeaderSpan& r) { return t < r.from; });
    if (after == reigns.begin() || time > input.until)
        return {};
    const LeaderSpan& reign = *std::prev(after);
    const Time to = after == reigns.end() ? input.until : after->from;
    const QString length = text::duration(to - reign.from);
    if (!input.run.knowsOutages())
        return reign.leader ? tr("%1 claims to lead in term %2 (%3). Whether it can commit is unknown.").arg(text::of(*reign.leader), text::of(reign.term), length)
                            : tr("No known leader for %1").arg(length);
    return reign.leader ? tr("%1 is the leader in term %2 and can reach a majority (%3)").arg(text::of(*reign.leader), text::of(reign.term), length)
                        : tr("No leader for %1").arg(length);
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
                                {tr("in outages"), theme.color(ColorRole::Down), LegendItem::Shape::Hatch, Qt::NoPen}});
}

void OutagePlot::update(const PlotInput& input)
{
    const QList<QPointF> points = outageCurve(outageSpans(input), input.window, input.until);
    m_edge->replace(points);
    m_sum->setVisible(input.run.knowsOutages());
    m_leaderless->replace(outageCurve(claimsOf(input), input.window, input.until));
    pane()->canvas()->setScale(scaleFor(std::max({0.1, points.isEmpty() ? 0 : points.last().y(), seconds(downtimeOf(claimsOf(input), input.until).total)}), false, pane()->canvas()->ticks()));
    pane()->setFigures(outagesUntil(input, input.told()));
}

QString OutagePlot::explain(const PlotInput& input, Time time) const
{
    if (time > input.until)
        return {};
    return outagesUntil(input, time);
}

} // namespace ui
