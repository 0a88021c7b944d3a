// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>
#include <QtCharts/QAreaSeries>
#include <QtCharts/QLineSeries>
#include <QtCharts/QScatterSeries>

#include "raftcore/trace/clusterstate.h"
#include "ui/charts/chartpoints.h"
#include "ui/charts/requestdots.h"
#include "ui/theme/theme.h"

#include <vector>

namespace ui {

class ChartPane;

// What one chart is drawn from.
struct PlotInput {
    const raft::index::RunIndex& run;
    charts::Window window;
    raft::Time until{}; // the newest instant that is known: of the run, or as far as it was read
    std::optional<raft::NodeId> selected;
    const raft::trace::ClusterState* state = nullptr; // at the playhead; figures that the toolbar has too come from it
    bool isAtEnd = false;                             // Its requests have no reply in the run.

    // The curves show the whole run, but the figures beside them tell only what had happened by the playhead.
    raft::Time told() const { return isAtEnd || state == nullptr ? until : std::min(until, state->t); }
};

// One chart: its series in its pane, replaced as a whole at every update. The pane owns the series.
class Plot {
public:
    explicit Plot(ChartPane* pane) : m_pane(pane) {}
    virtual ~Plot() = default;
    Plot(const Plot&) = delete;
    Plot& operator=(const Plot&) = delete;

    ChartPane* pane() const { return m_pane; }
    virtual void update(const PlotInput& input) = 0;
    virtual void takeTheme(const Theme& theme) = 0; // before the first update, and whenever it has changed
    virtual void forgetRun() {}                     // Another one is shown from now on.
    virtual QString title() const = 0;
    virtual QString explain(const PlotInput& input, raft::Time time) const = 0; // the values at an instant, a line each

private:
    ChartPane* m_pane;
};

// What is told node by node: the highest and the lowest value, and that of the selected node. A line for each node would
// mostly lie on the others.
class NodesPlot : public Plot {
    Q_DECLARE_TR_FUNCTIONS(ui::NodesPlot)

public:
    enum class What { Terms, Commits, Behind, Pending };
    NodesPlot(What what, ChartPane* pane);

    void update(const PlotInput& input) override;
    void takeTheme(const Theme& theme) override;
    QString title() const override;
    QString explain(const PlotInput& input, raft::Time time) const override;

private:
    // Levels become steps in `room`.
    const charts::Track& trackOf(const charts::NodeTracks& node, charts::Track& room) const;
    void dress(const PlotInput& input);
    void sumUp(const PlotInput& input, double highest);
    QString line(const QString& number, const QString& names) const;
    void updateTermDots(const PlotInput& input);

    What m_what;
    Theme m_theme;
    QLineSeries* m_highest;
    QLineSeries* m_lowest;
    QLineSeries* m_selected;
    std::vector<QScatterSeries*> m_terms; // one for each colour of the cycle: where a term begins
};

// How many a second of something, in layers by kind.
class TrafficPlot : public Plot {
    Q_DECLARE_TR_FUNCTIONS(ui::TrafficPlot)

public:
    enum class What { Messages, Bytes, Fates, Entries };
    TrafficPlot(What what, ChartPane* pane);

    void update(const PlotInput& input) override;
    void takeTheme(const Theme& theme) override;
    QString title() const override;
    QString explain(const PlotInput& input, raft::Time time) const override;

private:
    const charts::Counts& countsOf(const charts::Samples& samples) const;
    QString name(std::size_t kind) const;
    QColor color(std::size_t kind) const;
    QString figures(const charts::Counts& counts, const PlotInput& input) const;
    QString emptyText() const;

    What m_what;
    std::vector<QLineSeries*> m_edges; // the lowest is the ground
    std::vector<QAreaSeries*> m_layers;
    Theme m_theme;
};

// How long something took, each time; with lines below which half, 95 and 99 of 100 stay, and beside it how often
// which duration came.
class LatencyPlot : public Plot {
    Q_DECLARE_TR_FUNCTIONS(ui::LatencyPlot)

public:
    enum class What { Commits, Elections, Writes };
    LatencyPlot(What what, ChartPane* pane);

    void update(const PlotInput& input) override;
    void takeTheme(const Theme& theme) override;
    QString title() const override;
    QString explain(const PlotInput& input, raft::Time time) const override;

private:
    struct Level {
        double percent;
        QLineSeries* line;
    };
    const charts::Timings& timingsOf(const charts::Samples& samples) const;
    QString figures(const charts::Durations& all) const;
    QString emptyText() const;

    What m_what;
    std::vector<Level> m_levels;
    QColor m_color, m_shade;
};

// Each request as a point with its outcome, at the time of its sending and as high as it took.
class RequestPlot : public Plot {
    Q_DECLARE_TR_FUNCTIONS(ui::RequestPlot)

public:
    explicit RequestPlot(ChartPane* pane);

    void update(const PlotInput& input) override;
    void takeTheme(const Theme& theme) override { m_theme = theme; }
    void forgetRun() override { m_dots = {}; }
    QString title() const override;
    QString explain(const PlotInput& input, raft::Time time) const override;

private:
    Theme m_theme;
    charts::RequestDots m_dots;
};

// A ribbon in the colour of the leader's term, which the outages interrupt.
class LeaderPlot : public Plot {
    Q_DECLARE_TR_FUNCTIONS(ui::LeaderPlot)

public:
    explicit LeaderPlot(ChartPane* pane);

    void update(const PlotInput& input) override;
    void takeTheme(const Theme& theme) override;
    QString title() const override;
    QString explain(const PlotInput& input, raft::Time time) const override;

private:
    struct Ribbon {
        QLineSeries* edge = nullptr;
        QAreaSeries* area = nullptr;
    };
    std::vector<Ribbon> m_ribbons; // one for each colour of the cycle
    Ribbon m_gap;
    Theme m_theme;
};

// The time in outages, and the time without a leader, summed up over the run.
class OutagePlot : public Plot {
    Q_DECLARE_TR_FUNCTIONS(ui::OutagePlot)

public:
    explicit OutagePlot(ChartPane* pane);

    void update(const PlotInput& input) override;
    void takeTheme(const Theme& theme) override;
    QString title() const override;
    QString explain(const PlotInput& input, raft::Time time) const override;

private:
    QLineSeries* m_edge;
    QAreaSeries* m_sum;
    QLineSeries* m_leaderless;
};

// A figure with as many decimals as are worth reading.
QString rounded(double value);

} // namespace ui
