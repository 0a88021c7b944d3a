// SPDX-License-Identifier: MIT
// Which charts there are, and which of them are shown.
#include "ui/charts/chartsview.h"

#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartchooser.h"
#include "ui/charts/chartpane.h"
#include "ui/charts/plots.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QSettings>
#include <QToolButton>
#include <QToolTip>

#include <algorithm>
#include <array>

namespace ui {

namespace {

// In the settings.
constexpr std::array<const char*, ChartsView::ChartCount> chartIds{"requests", "entries", "latency", "terms", "commits", "behind", "elections", "messages",
                                                                   "bytes", "fates", "writes", "pending", "outages", "leaders"};
constexpr QLatin1String shownKey("charts/shown"), stackedKey("charts/stacked");

} // namespace

std::unique_ptr<Plot> ChartsView::makePlot(Chart chart, ThemeManager& themes, QWidget* parent)
{
    auto* pane = new ChartPane(themes, parent);
    switch (chart) {
    case Terms: return std::make_unique<NodesPlot>(NodesPlot::What::Terms, pane);
    case Commits: return std::make_unique<NodesPlot>(NodesPlot::What::Commits, pane);
    case Behind: return std::make_unique<NodesPlot>(NodesPlot::What::Behind, pane);
    case Entries: return std::make_unique<TrafficPlot>(TrafficPlot::What::Entries, pane);
    case Latency: return std::make_unique<LatencyPlot>(LatencyPlot::What::Commits, pane);
    case Requests: return std::make_unique<RequestPlot>(pane);
    case Elections: return std::make_unique<LatencyPlot>(LatencyPlot::What::Elections, pane);
    case Messages: return std::make_unique<TrafficPlot>(TrafficPlot::What::Messages, pane);
    case Bytes: return std::make_unique<TrafficPlot>(TrafficPlot::What::Bytes, pane);
    case Fates: return std::make_unique<TrafficPlot>(TrafficPlot::What::Fates, pane);
    case Writes: return std::make_unique<LatencyPlot>(LatencyPlot::What::Writes, pane);
    case Pending: return std::make_unique<NodesPlot>(NodesPlot::What::Pending, pane);
    case Outages: return std::make_unique<OutagePlot>(pane);
    case Leaders:
    case ChartCount: break;
    }
    return std::make_unique<LeaderPlot>(pane);
}

QString ChartsView::nameOf(Chart chart)
{
    switch (chart) {
    case Terms: return tr("Terms");
    case Commits: return tr("Commit index");
    case Behind: return tr("Commit lag");
    case Entries: return tr("Throughput");
    case Latency: return tr("Commit latency");
    case Requests: return tr("Request latency");
    case Elections: return tr("Elections");
    case Messages: return tr("Messages");
    case Bytes: return tr("Bytes");
    case Fates: return tr("Lost packets");
    case Writes: return tr("Disk writes");
    case Pending: return tr("Pending writes");
    case Outages: return tr("Time in outages");
    case Leaders:
    case ChartCount: break;
    }
    return tr("Leaders");
}

bool ChartsView::isKnown(Chart chart) const
{
    using raft::trace::Known;
    const raft::index::RunIndex& run = m_session.index();
    switch (chart) {
    case Terms: return run.reveals(Known::Terms);
    case Commits:
    case Behind:
    case Entries: return run.reveals(Known::Commits);
    case Latency: return run.reveals(Known::Commits) && run.reveals(Known::Logs);
    case Requests: return run.reveals(Known::Clients);
    case Messages:
    case Fates: return run.reveals(Known::Messages);
    case Bytes: return run.reveals(Known::Messages) && run.reveals(Known::Rules); // the sizes are those of our own protocol
    case Writes:
    case Pending: return run.reveals(Known::Disks);
    case Elections:
    case Outages:
    case Leaders:
    case ChartCount: break;
    }
    return run.reveals(Known::Roles);
}

Plot& ChartsView::plot(Chart chart)
{
    std::unique_ptr<Plot>& made = m_plots[chart];
    if (!made) {
        made = makePlot(chart, m_themes, m_all);
        ChartPane* pane = made->pane();
        pane->setTitle(made->title());
        made->takeTheme(m_themes.theme());
        pane->canvas()->setBrush(brush());
        pane->hide();
        listen(chart, pane);
    }
    return *made;
}

ChartPane* ChartsView::pane(Chart chart)
{
    return plot(chart).pane();
}

void ChartsView::listen(Chart chart, ChartPane* pane)
{
    ChartCanvas* canvas = pane->canvas();
    connect(canvas, &ChartCanvas::clicked, &m_session, &Session::seek);
    connect(canvas, &ChartCanvas::stepped, &m_session, [this](raft::Duration by) {
        m_session.seek(std::max(raft::Time{}, m_session.playhead() + by));
        showInstants();
        if (m_marked)
            setBrush(Range(std::min(*m_marked, m_session.playhead()), std::max(*m_marked, m_session.playhead())));
    });
    connect(canvas, &ChartCanvas::brushed, this, [this](raft::Time from, raft::Time to) {
        m_marked.reset();
        setBrush(Range(from, to));
    });
    connect(canvas, &ChartCanvas::brushDropped, this, [this] { setBrush(std::nullopt); });
    connect(canvas, &ChartCanvas::markWanted, this, &ChartsView::mark);
    connect(canvas, &ChartCanvas::hovered, this, [this, chart, canvas](raft::Time time, QPoint global) {
        m_session.timeMarks().pointAt(time);
        QToolTip::showText(global, explain(chart, time), canvas);
    });
    connect(canvas, &ChartCanvas::left, this, [this] {
        m_session.timeMarks().pointAt({});
        QToolTip::hideText();
    });
}

void ChartsView::setShown(std::vector<Chart> charts)
{
    std::sort(charts.begin(), charts.end());
    charts.erase(std::unique(charts.begin(), charts.end()), charts.end());
    for (const Chart chart : m_shown)
        pane(chart)->setVisible(std::binary_search(charts.begin(), charts.end(), chart));
    m_shown = std::move(charts);
    arrange();
    for (const Chart chart : m_shown)
        pane(chart)->show();
    updatePlots();
    wake(); // once more, when they have their sizes
}

void ChartsView::choose()
{
    QStringList names;
    QList<bool> on;
    for (int i = 0; i < ChartCount; ++i) {
        names.append(nameOf(static_cast<Chart>(i)));
        on.append(std::binary_search(m_shown.begin(), m_shown.end(), static_cast<Chart>(i)));
    }
    m_chooser->setItems(names, on);
    m_chooser->openUnder(m_choose, static_cast<int>(m_themes.theme().scaled(330)));
}

void ChartsView::load(const QSettings& settings)
{
    if (!settings.contains(shownKey))
        return;
    const QStringList ids = settings.value(shownKey).toStringList();
    // Before the charts were stacked, their default was saved as if the user had chosen it.
    if (!settings.contains(stackedKey) && ids.join(u' ') == u"commits latency leaders")
        return;
    std::vector<Chart> charts;
    for (std::size_t i = 0; i < chartIds.size(); ++i) {
        if (ids.contains(QLatin1String(chartIds[i])))
            charts.push_back(static_cast<Chart>(i));
    }
    setShown(std::move(charts));
}

void ChartsView::save(QSettings& settings) const
{
    QStringList ids;
    for (const Chart chart : m_shown)
        ids.append(QLatin1String(chartIds[chart]));
    settings.setValue(shownKey, ids);
    settings.setValue(stackedKey, true);
}

} // namespace ui
