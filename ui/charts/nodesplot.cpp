// SPDX-License-Identifier: MIT
#include "ui/charts/plots.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpane.h"

#include <algorithm>

namespace ui {

using namespace charts;

NodesPlot::NodesPlot(What what, ChartPane* pane)
    : Plot(pane), m_what(what), m_highest(new QLineSeries), m_lowest(new QLineSeries), m_selected(new QLineSeries)
{
    for (QLineSeries* line : {m_highest, m_lowest, m_selected})
        pane->canvas()->addSeries(line);
    if (what != What::Terms)
        return;
    for (int i = 0; i < Theme::termCycle(); ++i) {
        auto* series = new QScatterSeries;
        series->setPen(Qt::NoPen);
        m_terms.push_back(series);
        pane->canvas()->addSeries(series);
    }
}

QString NodesPlot::title() const
{
    switch (m_what) {
    case What::Terms: return tr("Terms");
    case What::Commits: return tr("Commit index");
    case What::Behind: return tr("Commit lag (entries)");
    case What::Pending: return tr("Pending disk writes");
    }
    return {};
}

const Track& NodesPlot::trackOf(const NodeTracks& node, Track& room) const
{
    switch (m_what) {
    case What::Terms: return node.term;
    case What::Commits: return node.commit;
    case What::Behind: room = node.behind.track(); break;
    case What::Pending: room = node.pending.track(); break;
    }
    return room;
}

void NodesPlot::takeTheme(const Theme& theme)
{
    m_theme = theme;
    for (std::size_t i = 0; i < m_terms.size(); ++i) {
        m_terms[i]->setColor(theme.termColor(i + 1));
        m_terms[i]->setBorderColor(theme.color(ColorRole::Surface));
        m_terms[i]->setMarkerSize(theme.scaled(8));
    }
}

// The highest is broad and pale, so that the other two can be seen where they lie on it.
void NodesPlot::dress(const PlotInput& input)
{
    QList<LegendItem> legend;
    const auto add = [&](QLineSeries* series, const QString& name, const QColor& color, double width, Qt::PenStyle style) {
        series->setPen(QPen(color, m_theme.scaled(width), style, style == Qt::SolidLine ? Qt::SquareCap : Qt::FlatCap));
        legend.append({name, color, LegendItem::Shape::None, style, width});
    };
    add(m_highest, tr("highest of all nodes"), mixed(m_theme.color(ColorRole::Accent), m_theme.color(ColorRole::Surface), 0.45), 5, Qt::SolidLine);
    add(m_lowest, tr("lowest"), m_theme.color(ColorRole::Text), 1.3, Qt::SolidLine);
    if (input.selected)
        add(m_selected, text::of(*input.selected), m_theme.color(ColorRole::Text), 3, Qt::DotLine);
    pane()->legend()->setItems(legend);
}

void NodesPlot::updateTermDots(const PlotInput& input)
{
    if (m_terms.empty())
        return;
    std::vector<QList<QPointF>> points(m_terms.size());
    for (std::size_t i = 0; i < input.run.samples().nodes.size(); ++i) {
        for (const QPointF& dot : dots(input.run.samples().nodes[i].term, input.window, 300)) {
            const auto term = static_cast<std::uint64_t>(dot.y());
            if (term > 0)
                points[(term - 1) % points.size()].append(dot);
        }
    }
    for (std::size_t i = 0; i < m_terms.size(); ++i)
        m_terms[i]->replace(points[i]);
}

void NodesPlot::update(const PlotInput& input)
{
    const std::vector<NodeTracks>& nodes = input.run.samples().nodes;
    dress(input);
    std::vector<Track> rooms(nodes.size());
    std::vector<const Track*> tracks;
    double highest = 0;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        tracks.push_back(&trackOf(nodes[i], rooms[i]));
        for (const Sample& sample : rooms[i].samples())
            highest = std::max(highest, sample.value);
    }
    if (m_what == What::Terms || m_what == What::Commits)
        highest = static_cast<double>(m_what == What::Terms ? input.run.timeline().highestTerm().value() : input.run.timeline().highestCommit().value());
    const Scale scale = scaleFor(highest, true, pane()->canvas()->ticks());
    const Extremes extremes = extremesOf(tracks, input.window, input.until);
    m_highest->replace(staircase(extremes.highest, input.window, input.until));
    m_lowest->replace(staircase(extremes.lowest, input.window, input.until));
    const auto selected = static_cast<std::size_t>(std::ranges::find(nodes, input.selected.value_or(raft::NodeId()), &NodeTracks::id) - nodes.begin());
    m_selected->replace(selected < nodes.size() ? staircase(*tracks[selected], input.window, input.until) : QList<QPointF>());
    updateTermDots(input);
    pane()->canvas()->setScale(scale);
    sumUp(input, highest);
}

void NodesPlot::sumUp(const PlotInput& input, double highest)
{
    const auto most = [&input](const auto& level) {
        const std::vector<NodeTracks>& nodes = input.run.samples().nodes;
        const auto found = std::max_element(nodes.begin(), nodes.end(), [&](const NodeTracks& a, const NodeTracks& b) { return level(a) < level(b); });
        return found == nodes.end() || level(*found) <= 0 ? nullptr : &*found;
    };
    const auto told = [](double value) { return text::of(static_cast<std::uint64_t>(value)); };
    QString figures, empty;
    switch (m_what) {
    case What::Terms:
        empty = tr("No elections yet.");
        figures = tr("latest term: %1").arg(text::of(input.state->highestTerm));
        break;
    case What::Commits:
        empty = tr("Nothing is committed yet. Append an entry.");
        figures = tr("committed up to %1").arg(text::of(input.state->highestCommit));
        break;
    case What::Behind:
        empty = input.run.timeline().highestCommit().isZero() ? tr("Nothing is committed yet. Append an entry.") : tr("No node has fallen behind.");
        if (const NodeTracks* last = most([](const NodeTracks& node) { return node.behind.now(); }))
            figures = tr("%1 is behind by %2", "a node; so many entries").arg(text::of(last->id), told(last->behind.now()));
        else
            figures = tr("no node is behind");
        break;
    case What::Pending:
        empty = tr("No disk writes yet.");
        if (const NodeTracks* last = most([](const NodeTracks& node) { return node.pending.now(); }))
            figures = tr("%1 pending on %2", "so many writes; a node").arg(told(last->pending.now()), text::of(last->id));
        else
            figures = tr("none pending");
        break;
    }
    const bool isEmpty = highest <= 0;
    pane()->setEmptyText(isEmpty ? empty : QString());
    pane()->setFigures(isEmpty ? QString() : figures);
}

QString NodesPlot::line(const QString& number, const QString& names) const
{
    switch (m_what) {
    case What::Terms: return tr("term %1: %2").arg(number, names);
    case What::Commits: return tr("commit index %1: %2").arg(number, names);
    case What::Behind: return tr("behind by %1: %2", "so many entries; nodes").arg(number, names);
    case What::Pending: return tr("%1 pending: %2", "so many writes; nodes").arg(number, names);
    }
    return {};
}

QString NodesPlot::explain(const PlotInput& input, raft::Time time) const
{
    // Nodes that agree share a line.
    std::map<double, std::vector<raft::NodeId>, std::greater<>> byValue;
    for (const NodeTracks& node : input.run.samples().nodes) {
        Track room;
        if (const auto value = trackOf(node, room).valueAt(time))
            byValue[*value].push_back(node.id);
    }
    QStringList lines;
    for (const auto& [value, who] : byValue)
        lines.append(line(text::of(static_cast<std::uint64_t>(value)), text::nodes(who)));
    return lines.join(QLatin1Char('\n'));
}

} // namespace ui
