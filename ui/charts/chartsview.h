// SPDX-License-Identifier: MIT
#pragma once

#include <QTimer>
#include <QWidget>

#include "raftcore/consensus/types.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>

class QBoxLayout;
class QLabel;
class QPushButton;
class QScrollArea;
class QSettings;
class QToolButton;

namespace ui {

class ChartChooser;
class ChartPane;
class Plot;
class Session;
class Theme;
class ThemeManager;
struct PlotInput;

// The run in figures, as many charts of it as a person wants to see, stacked on one axis of time.
// Drawn anew a few times a second, and only while visible. A click moves the playhead.
class ChartsView : public QWidget {
    Q_OBJECT

public:
    // In the order in which they are shown; the ribbon of leaders lies under all.
    enum Chart { Requests, Entries, Latency, Terms, Commits, Behind, Elections, Messages, Bytes, Fates, Writes, Pending, Outages, Leaders, ChartCount };

    ChartsView(Session& session, ThemeManager& themes, QWidget* parent = nullptr);
    ~ChartsView() override;

    QSize sizeHint() const override;
    ChartPane* pane(Chart chart); // made when it is first asked for
    const std::vector<Chart>& shown() const { return m_shown; } // in order
    void setShown(std::vector<Chart> charts);
    void load(const QSettings& settings); // which are shown
    void save(QSettings& settings) const;
    std::uint64_t updates() const { return m_updates; } // how often the charts were drawn anew
    QString explain(Chart chart, raft::Time time); // what a tool tip says
    // The charts show the timeline's range. Where they stand right above it, they also line up with it.
    struct Axis {
        raft::Time from{}, to{};
        QRectF area; // in global coordinates
    };
    void setAxis(std::function<std::optional<Axis>()> axis) { m_axis = std::move(axis); } // none: the whole run
    void wake(); // They are drawn anew soon.
    void drawOn(QPainter& painter, QSizeF size, const Theme& theme); // all of them as one picture

    // A range of time that was chosen by a drag, or with Return at both of its ends.
    // It belongs to the session: other views show it, too.
    using Range = std::pair<raft::Time, raft::Time>;
    const std::optional<Range>& brush() const;
    void setBrush(std::optional<Range> brush);
    void mark(); // begins a range at the playhead; the second time it asks about it

Q_SIGNALS:
    void whyWanted(raft::Time from, raft::Time to); // what happened there?

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void open();
    void updatePlots();
    void fill(Chart chart, Plot& plot, const Theme& theme) const;
    bool isKnown(Chart chart) const;
    void showInstants();
    void makeBrush();
    void showBrush();
    void showTimeMarks();
    void askWhy();
    void arrange();
    void alignPanes();
    void placeTools();
    void takeTheme();
    void retranslate();
    PlotInput input() const;
    static std::unique_ptr<Plot> makePlot(Chart chart, ThemeManager& themes, QWidget* parent);
    static QString nameOf(Chart chart);
    Plot& plot(Chart chart);
    void listen(Chart chart, ChartPane* pane);
    void choose();

    Session& m_session;
    ThemeManager& m_themes;
    std::map<Chart, std::unique_ptr<Plot>> m_plots; // those that were ever shown
    std::vector<Chart> m_shown;
    std::function<std::optional<Axis>()> m_axis;
    QToolButton* m_choose;
    ChartChooser* m_chooser;
    QWidget* m_brushRow;
    QLabel* m_brushWords;
    QPushButton* m_brushWhy;
    QToolButton* m_brushDrop;
    std::optional<raft::Time> m_marked; // where a range began, with the keys
    QScrollArea* m_scroll;
    QWidget* m_all;
    QBoxLayout* m_stack;
    QLabel* m_nothing; // while no chart is chosen
    QTimer m_timer; // until the next update
    std::uint64_t m_updates = 0;
};

} // namespace ui
