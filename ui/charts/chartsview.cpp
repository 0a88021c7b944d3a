// SPDX-License-Identifier: MIT
#include "ui/charts/chartsview.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/costwords.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartchooser.h"
#include "ui/charts/chartpane.h"
#include "ui/charts/plots.h"
#include "ui/session/runextent.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QToolButton>
#include <QToolTip>

#include <algorithm>

namespace ui {

using raft::Duration;
using raft::Time;

namespace {

constexpr int updateMs = 230; // four to five times a second

// The faults of one action share one shade, and its rounds share one name.
std::vector<ChartCanvas::Period> faultPeriods(const PlotInput& input, const Theme& theme, bool areNamed)
{
    constexpr std::size_t maxNamed = 100; // More have no room.
    const raft::index::Timeline& timeline = input.run.timeline();
    std::vector<ChartCanvas::Period> periods;
    std::size_t named = 0;
    for (const raft::index::ActionPeriod& period : timeline.actions().periodsIn(input.window.from, input.window.to)) {
        const bool hasName = areNamed && period.isFirst && named++ < maxNamed;
        periods.push_back({period.from, period.to.value_or(input.until), hasName ? QString(why::nameOf(timeline, timeline.actions().all()[period.action])) : QString(),
                           theme.color(ColorRole::Fault)});
    }
    return periods;
}

} // namespace

ChartsView::ChartsView(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_choose(new QToolButton(this))
    , m_chooser(new ChartChooser(this))
    , m_brushRow(new QWidget(this))
    , m_brushWords(new QLabel(m_brushRow))
    , m_brushWhy(new QPushButton(m_brushRow))
    , m_brushDrop(new QToolButton(m_brushRow))
    , m_scroll(new QScrollArea(this))
    , m_all(new QWidget)
    , m_stack(new QVBoxLayout(m_all))
    , m_nothing(new QLabel(m_all))
{
    m_all->setObjectName(QStringLiteral("charts"));
    m_nothing->setWordWrap(true);
    m_nothing->setAlignment(Qt::AlignCenter);
    setKind(m_nothing, "muted");
    m_scroll->setWidget(m_all);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setMinimumHeight(40);
    m_scroll->setFocusPolicy(Qt::NoFocus); // the charts have it
    setKind(m_choose, "quiet");
    m_choose->setIcon(themedIcon(QStringLiteral("adjustments"), m_themes));
    m_choose->setStyleSheet(QStringLiteral("padding: 0; min-height: 0;"));
    m_choose->setFocusPolicy(Qt::StrongFocus);
    connect(m_choose, &QToolButton::clicked, this, &ChartsView::choose);
    connect(m_chooser, &ChartChooser::toggled, this, [this](int item, bool on) {
        std::vector<Chart> charts = m_shown;
        std::erase(charts, static_cast<Chart>(item));
        if (on)
            charts.push_back(static_cast<Chart>(item));
        setShown(std::move(charts));
    });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    makeBrush();
    layout->addWidget(m_scroll, 1);
    m_timer.setSingleShot(true);
    m_timer.setInterval(updateMs);
    connect(&m_timer, &QTimer::timeout, this, &ChartsView::updatePlots);
    connect(&m_themes, &ThemeManager::changed, this, &ChartsView::takeTheme);
    // The scroll bar comes and goes a moment after its range changes, and takes some of the width.
    connect(m_scroll->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] { placeTools(); wake(); }, Qt::QueuedConnection);
    connect(&m_session, &Session::opened, this, &ChartsView::open);
    connect(&m_session, &Session::refreshed, this, &ChartsView::wake);
    connect(&m_session, &Session::selectionChanged, this, &ChartsView::wake);
    connect(&m_session.timeMarks(), &TimeMarks::changed, this, &ChartsView::showTimeMarks);
    retranslate();
    setShown({Requests, Entries, Leaders});
    takeTheme();
    open();
}

ChartsView::~ChartsView() = default;

QSize ChartsView::sizeHint() const
{
    const Theme& theme = m_themes.theme();
    return {static_cast<int>(theme.scaled(420)), static_cast<int>(theme.scaled(240))};
}

void ChartsView::retranslate()
{
    setAccessibleName(tr("Charts"));
    m_brushWhy->setText(tr("Why?"));
    m_brushWhy->setToolTip(tr("Explain what happened in the selected time range"));
    m_brushDrop->setToolTip(tr("Clear the selection"));
    m_brushDrop->setAccessibleName(tr("Clear the selection"));
    showBrush();
    m_choose->setToolTip(tr("Choose which charts to show"));
    m_choose->setAccessibleName(tr("Choose which charts to show"));
    m_nothing->setText(tr("No charts are selected. Click the button at the top left to add some."));
    for (const auto& [chart, plot] : m_plots)
        plot->pane()->setTitle(plot->title());
}

void ChartsView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        takeTheme();
    }
    QWidget::changeEvent(event);
}

void ChartsView::takeTheme()
{
    const Theme& theme = m_themes.theme();
    const int gap = theme.pixels(SizeRole::GapTiny);
    m_stack->setContentsMargins(0, gap, 0, 0);
    m_stack->setSpacing(gap);
    m_brushRow->layout()->setContentsMargins(2 * gap, 0, gap, 0);
    m_brushRow->setStyleSheet(QStringLiteral("#brush { background: %1; } QAbstractButton { padding: 0 8px; min-height: 0; }").arg(theme.color(ColorRole::Surface).name()));
    for (const auto& [chart, plot] : m_plots)
        plot->takeTheme(theme);
    placeTools();
    updatePlots();
}

void ChartsView::arrange()
{
    while (QLayoutItem* item = m_stack->takeAt(0))
        delete item;
    for (const Chart chart : m_shown)
        m_stack->addWidget(pane(chart), pane(chart)->isLow() ? 0 : static_cast<int>(pane(chart)->leastHeight()));
    m_nothing->setVisible(m_shown.empty());
    m_stack->addWidget(m_nothing, 1);
    m_stack->addStretch();
}

void ChartsView::alignPanes()
{
    const Theme& theme = m_themes.theme();
    double left = theme.scaled(54), right = theme.scaled(14);
    const std::optional<Axis> axis = m_axis ? m_axis() : std::nullopt;
    const QRectF below = axis ? QRectF(mapFromGlobal(axis->area.topLeft()), axis->area.size()) : QRectF();
    const double room = m_scroll->viewport()->width();
    const bool isAligned = axis && below.left() >= left / 2 && below.left() <= 2 * left && std::abs(room - below.right()) <= left;
    if (isAligned) {
        left = below.left();
        right = room - below.right();
    }
    for (const Chart chart : m_shown)
        pane(chart)->setFrame(left, right, !isAligned && chart == m_shown.back());
}

// They lie over the line of the first title, so that the charts keep all the height, and never move.
void ChartsView::placeTools()
{
    const int side = static_cast<int>(m_themes.theme().scaled(20));
    m_choose->setGeometry(side / 4, 0, side, side);
    const int wide = std::min(m_brushRow->sizeHint().width(), width() - 2 * side);
    m_brushRow->setGeometry(m_scroll->viewport()->width() - wide, 0, wide, std::max(side, m_brushRow->sizeHint().height()));
    m_choose->raise();
    m_brushRow->raise();
}

void ChartsView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    placeTools();
    wake(); // higher charts have room for more ticks
}

// ------------------------------------------------------------ the run

void ChartsView::open()
{
    for (const auto& [chart, plot] : m_plots)
        plot->forgetRun();
    setBrush(std::nullopt);
    updatePlots();
}

void ChartsView::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    updatePlots();
}

void ChartsView::wake()
{
    if (isVisible() && !m_timer.isActive())
        m_timer.start();
}

// What was not read yet is not drawn: the curves end there.
PlotInput ChartsView::input() const
{
    const RunExtent extent = extentOf(m_session);
    const std::optional<Axis> axis = m_axis ? m_axis() : std::nullopt;
    const charts::Window window = axis ? charts::Window{axis->from, axis->to} : charts::wholeWindow(extent.end);
    return {m_session.index(), window, extent.known, m_session.selectedNode(), &m_session.state(), m_session.isFollowing() || m_session.isAtLiveEdge()};
}

void ChartsView::fill(Chart chart, Plot& plot, const Theme& theme) const
{
    const PlotInput now = input();
    plot.pane()->canvas()->setWindow(now.window);
    plot.pane()->canvas()->setUnread(extentOf(m_session).hasUnread ? std::optional(now.until) : std::nullopt, theme);
    plot.pane()->canvas()->setFaults(faultPeriods(now, theme, chart == m_shown.front() && chart != Leaders));
    if (isKnown(chart)) {
        if (chart == Outages || chart == Leaders) // these have no text of their own to replace the one below
            plot.pane()->setEmptyText({});
        plot.update(now);
        return;
    }
    plot.update({raft::index::RunIndex(), now.window, {}, {}, now.state});
    plot.pane()->setFigures({});
    plot.pane()->setEmptyText(tr("Unknown: this run does not record it."));
}

void ChartsView::updatePlots()
{
    if (!isVisible() || !m_session.isOpen())
        return;
    ++m_updates;
    alignPanes();
    for (const Chart chart : m_shown)
        fill(chart, plot(chart), m_themes.theme());
    showInstants();
}

void ChartsView::showInstants()
{
    for (const auto& [chart, plot] : m_plots)
        plot->pane()->canvas()->setInstants(m_session.playhead(), m_session.timeMarks().pointedAt());
}

// ------------------------------------------------------------ a range

void ChartsView::makeBrush()
{
    auto* row = new QHBoxLayout(m_brushRow);
    row->addWidget(m_brushWords, 1);
    row->addWidget(m_brushWhy);
    row->addWidget(m_brushDrop);
    m_brushDrop->setText(QStringLiteral("×"));
    m_brushDrop->setAutoRaise(true);
    m_brushRow->hide();
    m_brushRow->setObjectName(QStringLiteral("brush"));
    connect(m_brushWhy, &QPushButton::clicked, this, &ChartsView::askWhy);
    connect(m_brushDrop, &QToolButton::clicked, this, [this] { setBrush(std::nullopt); });
}

const std::optional<ChartsView::Range>& ChartsView::brush() const
{
    return m_session.timeMarks().stretch();
}

void ChartsView::setBrush(std::optional<Range> brush)
{
    m_session.timeMarks().choose(brush);
}

void ChartsView::showTimeMarks()
{
    if (!brush() || (brush()->first != m_marked && brush()->second != m_marked))
        m_marked.reset(); // another view chose another stretch
    for (const auto& [chart, plot] : m_plots)
        plot->pane()->canvas()->setBrush(brush());
    showInstants();
    showBrush();
}

void ChartsView::showBrush()
{
    m_brushRow->setVisible(brush().has_value());
    if (!brush())
        return;
    const auto [from, to] = *brush();
    m_brushWords->setText(m_marked && from == to ? tr("Selecting from %1: extend with the arrow keys, then press Return", "an instant").arg(text::clock(from))
                                                 : tr("%1 – %2 (%3)", "two instants, and the time between them").arg(text::clock(from), text::clock(to), text::duration(to - from)));
    placeTools();
}

void ChartsView::mark()
{
    if (!m_session.isOpen())
        return;
    if (brush() && brush()->first != brush()->second) {
        askWhy();
        return;
    }
    m_marked = m_session.playhead();
    setBrush(Range(*m_marked, *m_marked));
}

void ChartsView::askWhy()
{
    m_marked.reset();
    if (brush())
        Q_EMIT whyWanted(brush()->first, brush()->second);
}

QString ChartsView::explain(Chart chart, Time time)
{
    const QString values = isKnown(chart) && time <= input().until ? plot(chart).explain(input(), time) : QString();
    return values.isEmpty() ? text::clock(time) : tr("%1\n%2", "instant, values").arg(text::clock(time), values);
}

} // namespace ui
