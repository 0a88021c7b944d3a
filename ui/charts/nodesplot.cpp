// SPDX-License-Identifier: MIT
#include "ui/charts/plots.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpane.h"

#include <algorithm>
#include <array>

namespace ui {

using namespace charts;

namespace {

constexpr std::array shapes{LegendItem::Shape::Dot,     LegendItem::Shape::Square,   LegendItem::Shape::Triangle,
                            LegendItem::Shape::Diamond, LegendItem::Shape::Pentagon, LegendItem::Shape::Star};
constexpr std::array markerShapes{QScatterSeries::MarkerShapeCircle,           QScatterSeries::MarkerShapeRectangle,
                                  QScatterSeries::MarkerShapeTriangle,         QScatterSeries::MarkerShapeRotatedRectangle,
                                  QScatterSeries::MarkerShapePentagon,         QScatterSeries::MarkerShapeStar};

} // namespace

// Lines that would lie upon each other are drawn side by side, all of them within a fifth of one index or term: so each is still
// seen where it belongs.
double liftOf(std::size_t nodes, const Scale& scale)
{
    constexpr double beside = 0.011, most = 0.2; // of the scale; of a whole number
    return nodes > mostStyledNodes || nodes < 2 ? 0 : std::min(scale.top * beside, most / static_cast<double>(nodes - 1));
}

NodeStyle nodeStyle(const Theme& theme, std::size_t node)
{
    const QColor accent = theme.color(ColorRole::Accent);
    const QColor text = theme.color(ColorRole::Text);
    const QColor muted = theme.color(ColorRole::TextFaint);
    const std::array colors{accent, text, muted, mixed(accent, text, 0.55), mixed(accent, muted, 0.5)};
    return {colors[node % colors.size()], dashes[node % dashes.size()], markerShapes[node % markerShapes.size()],
            static_cast<int>(node % shapes.size())};
}

NodesPlot::NodesPlot(What what, ChartPane* pane) : Plot(pane), m_what(what)
{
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

void NodesPlot::addNodes(std::size_t count)
{
    while (m_nodes.size() < count) {
        Lines lines{new QLineSeries, new QScatterSeries};
        pane()->canvas()->addSeries(lines.line);
        pane()->canvas()->addSeries(lines.marks);
        m_nodes.push_back(lines);
    }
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

void NodesPlot::dress(const PlotInput& input)
{
    const std::vector<NodeTracks>& nodes = input.run.samples().nodes;
    const bool many = nodes.size() > mostStyledNodes;
    QList<LegendItem> legend;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        NodeStyle style = nodeStyle(m_theme, i);
        const bool chosen = input.selected == nodes[i].id;
        if (many) {
            style.color = m_theme.color(chosen ? ColorRole::Accent : ColorRole::Link);
            style.line = Qt::SolidLine;
        }
        m_nodes[i].line->setPen(QPen(style.color, m_theme.scaled(chosen ? 2.6 : many ? 1.0 : 1.5), style.line));
        m_nodes[i].marks->setMarkerShape(style.marker);
        m_nodes[i].marks->setMarkerSize(m_theme.scaled(chosen ? 10 : 8));
        m_nodes[i].marks->setColor(style.color);
        m_nodes[i].marks->setBorderColor(m_theme.color(ColorRole::Surface));
        m_nodes[i].marks->setVisible(!many || chosen);
        if (!many || chosen)
            legend.append({text::of(nodes[i].id), style.color, shapes[static_cast<std::size_t>(style.shape)], style.line});
    }
    if (many && legend.isEmpty())
        legend.append({tr("one line per node"), m_theme.color(ColorRole::Link), LegendItem::Shape::Dot, Qt::SolidLine});
    pane()->legend()->setItems(legend);
}

void NodesPlot::updateTermDots(const PlotInput& input, double lift)
{
    if (m_terms.empty())
        return;
    std::vector<QList<QPointF>> points(m_terms.size());
    for (std::size_t i = 0; i < input.run.samples().nodes.size(); ++i) {
        for (const QPointF& dot : dots(input.run.samples().nodes[i].term, input.window, 300)) {
            const auto term = static_cast<std::uint64_t>(dot.y());
            if (term > 0)
                points[(term - 1) % points.size()].append(dot + QPointF(0, lift * static_cast<double>(i)));
        }
    }
    for (std::size_t i = 0; i < m_terms.size(); ++i)
        m_terms[i]->replace(points[i]);
}

void NodesPlot::update(const PlotInput& input)
{
    const std::vector<NodeTracks>& nodes = input.run.samples().nodes;
    addNodes(nodes.size());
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
    const double lift = liftOf(nodes.size(), scale);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        const double up = lift * static_cast<double>(i);
        m_nodes[i].line->replace(staircase(*tracks[i], input.window, input.until, up));
        m_nodes[i].marks->replace(markers(*tracks[i], input.window, input.until, up, i, nodes.size()));
    }
    for (std::size_t i = nodes.size(); i < m_nodes.size(); ++i) { // an earlier run had more
        m_nodes[i].line->clear();
        m_nodes[i].marks->clear();
    }
    updateTermDots(input, lift);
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
        figures = tr("latest term: %1").arg(text::of(input.run.timeline().highestTerm()));
        break;
    case What::Commits:
        empty = tr("Nothing is committed yet. Append an entry.");
        figures = tr("committed up to %1").arg(text::of(input.run.timeline().highestCommit()));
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
