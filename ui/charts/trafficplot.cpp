// SPDX-License-Identifier: MIT
#include "ui/charts/plots.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpane.h"

#include <algorithm>
#include <climits>

namespace ui {

using namespace charts;
using raft::Time;

namespace {

constexpr double kibibyte = 1'024;

std::size_t layersIn(TrafficPlot::What what)
{
    switch (what) {
    case TrafficPlot::What::Messages:
    case TrafficPlot::What::Bytes: return trafficCount;
    case TrafficPlot::What::Fates: return fateCount;
    case TrafficPlot::What::Entries: return 1;
    }
    return 1;
}

// Not the colours of terms: traffic is drawn in tones of the accent and of the text.
QColor trafficColor(const Theme& theme, Traffic kind)
{
    const QColor surface = theme.color(ColorRole::Surface);
    const QColor accent = theme.color(ColorRole::Accent);
    const QColor text = theme.color(ColorRole::Text);
    switch (kind) {
    case Traffic::Heartbeats: return mixed(surface, theme.color(ColorRole::TextFaint), 0.5);
    case Traffic::AppendReplies: return mixed(surface, accent, 0.5);
    case Traffic::Appends: return accent;
    case Traffic::VoteReplies: return mixed(surface, text, 0.62);
    case Traffic::Votes: return text;
    case Traffic::Clients: return mixed(accent, text, 0.6);
    case Traffic::Snapshots: return mixed(surface, accent, 0.25);
    }
    return accent;
}

// What a person or chance did to packets has the colour of faults, in tones.
QColor fateColor(const Theme& theme, Fate fate)
{
    const QColor surface = theme.color(ColorRole::Surface);
    const QColor fault = theme.color(ColorRole::Fault);
    switch (fate) {
    case Fate::Delivered: return mixed(surface, theme.color(ColorRole::Accent), 0.5);
    case Fate::ByChance: return fault;
    case Fate::Cut: return mixed(fault, theme.color(ColorRole::Text), 0.55);
    case Fate::ReceiverDown: return theme.color(ColorRole::Down);
    case Fate::ByRule: return mixed(surface, fault, 0.5);
    case Fate::Full: return theme.color(ColorRole::Text);
    }
    return fault;
}

// The burst after an outage would flatten the usual rate, so the scale ends at twice the median.
double usualTopOf(const Layers& layers)
{
    std::vector<double> rates;
    for (const QPointF& point : layers.upper[0]) {
        if (point.y() > 0)
            rates.push_back(point.y());
    }
    std::ranges::sort(rates);
    return rates.empty() ? 0 : std::min(layers.highest, 2 * rates[rates.size() / 2]);
}

int shown(std::uint64_t count) // for plurals
{
    return static_cast<int>(std::min<std::uint64_t>(count, INT_MAX));
}

} // namespace

TrafficPlot::TrafficPlot(What what, ChartPane* pane) : Plot(pane), m_what(what)
{
    if (what == What::Entries)
        pane->setLeastHeight(32);
    const std::size_t count = layersIn(what);
    for (std::size_t i = 0; i <= count; ++i)
        m_edges.push_back(new QLineSeries(pane));
    for (std::size_t i = 0; i < count; ++i) {
        auto* layer = new QAreaSeries(m_edges[i + 1], m_edges[i]);
        m_layers.push_back(layer);
        pane->canvas()->addSeries(layer);
    }
}

const Counts& TrafficPlot::countsOf(const Samples& samples) const
{
    switch (m_what) {
    case What::Messages: return samples.traffic;
    case What::Bytes: return samples.bytes;
    case What::Fates: return samples.fates;
    case What::Entries: return samples.committed;
    }
    return samples.traffic;
}

QString TrafficPlot::title() const
{
    switch (m_what) {
    case What::Messages: return tr("Messages per second");
    case What::Bytes: return tr("KiB per second");
    case What::Fates: return tr("Packets per second, by outcome");
    case What::Entries: return tr("Entries committed per second");
    }
    return {};
}

QString TrafficPlot::name(std::size_t kind) const
{
    if (m_what == What::Entries)
        return tr("entries");
    if (m_what == What::Fates) {
        switch (static_cast<Fate>(kind)) {
        case Fate::Delivered: return tr("delivered");
        case Fate::ByChance: return tr("random loss");
        case Fate::Cut: return tr("link cut");
        case Fate::ReceiverDown: return tr("receiver down");
        case Fate::ByRule: return tr("dropped on purpose");
        case Fate::Full: return tr("overflow or invalid");
        }
        return {};
    }
    switch (static_cast<Traffic>(kind)) {
    case Traffic::Heartbeats: return tr("heartbeats");
    case Traffic::AppendReplies: return tr("AppendEntries replies");
    case Traffic::Appends: return tr("entries");
    case Traffic::VoteReplies: return tr("vote replies");
    case Traffic::Votes: return tr("vote requests");
    case Traffic::Clients: return tr("forwarded requests");
    case Traffic::Snapshots: return tr("snapshots");
    }
    return {};
}

QColor TrafficPlot::color(std::size_t kind) const
{
    switch (m_what) {
    case What::Messages:
    case What::Bytes: return trafficColor(m_theme, static_cast<Traffic>(kind));
    case What::Fates: return fateColor(m_theme, static_cast<Fate>(kind));
    case What::Entries: break;
    }
    return m_theme.color(ColorRole::Accent);
}

void TrafficPlot::takeTheme(const Theme& theme)
{
    m_theme = theme;
    for (std::size_t i = 0; i < m_layers.size(); ++i) {
        m_layers[i]->setBrush(color(i));
        m_layers[i]->setPen(QPen(theme.color(ColorRole::Surface), 1));
    }
}

void TrafficPlot::update(const PlotInput& input)
{
    const Counts& counts = countsOf(input.run.samples());
    const Layers layers = layersOf(counts, input.window, input.until, m_what == What::Bytes ? kibibyte : 1, m_what == What::Entries);
    QList<QPointF> ground;
    for (const QPointF& point : layers.upper[0])
        ground.append({point.x(), 0});
    m_edges[0]->replace(ground);
    QList<LegendItem> legend;
    for (std::size_t i = m_layers.size(); i-- > 0;) {
        const bool isThere = counts.totals()[i] > 0;
        m_edges[i + 1]->replace(layers.upper[i]);
        m_layers[i]->setVisible(isThere);
        if (isThere && m_layers.size() > 1) // in the order in which they lie
            legend.append({name(i), color(i), LegendItem::Shape::Block, Qt::NoPen});
    }
    pane()->legend()->setItems(legend);
    const Scale scale = scaleFor(m_what == What::Entries ? usualTopOf(layers) : layers.highest, false, pane()->canvas()->ticks());
    pane()->canvas()->setScale(scale);
    const QString sum = counts.total() > 0 ? figures(counts, input) : QString();
    pane()->setFigures(layers.highest > scale.top ? tr("peak %1, off the scale · %2").arg(rounded(layers.highest), sum) : sum);
    pane()->setEmptyText(counts.total() > 0 ? QString() : emptyText());
}

QString TrafficPlot::figures(const Counts& counts, const PlotInput& input) const
{
    const std::uint64_t total = counts.total();
    switch (m_what) {
    case What::Messages: return tr("%Ln message(s) so far", nullptr, shown(total));
    case What::Bytes: return tr("%1 so far", "an amount of data").arg(text::bytes(total));
    case What::Entries: return tr("committed up to %1").arg(text::of(input.state->highestCommit));
    case What::Fates: break;
    }
    const std::uint64_t lost = total - counts.totals()[static_cast<std::size_t>(Fate::Delivered)];
    return tr("%1 of %2 lost (%3%)").arg(text::of(lost), text::of(total), rounded(100 * static_cast<double>(lost) / static_cast<double>(total)));
}

QString TrafficPlot::emptyText() const
{
    return m_what == What::Entries ? tr("Nothing is committed yet. Append an entry.") : tr("No messages yet.");
}

QString TrafficPlot::explain(const PlotInput& input, Time time) const
{
    const Rates rates = ratesAt(countsOf(input.run.samples()), input.window, time);
    QStringList lines;
    for (std::size_t i = m_layers.size(); i-- > 0;) {
        if (rates[i] > 0)
            lines.append(tr("%1: %2 per second").arg(name(i), m_what == What::Bytes ? text::bytes(static_cast<std::uint64_t>(rates[i])) : rounded(rates[i])));
    }
    if (!lines.isEmpty())
        return lines.join(QLatin1Char('\n'));
    return m_what == What::Entries ? tr("nothing was committed") : tr("no messages");
}

} // namespace ui
