// SPDX-License-Identifier: MIT
#include "ui/charts/chartsview.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartchooser.h"
#include "ui/charts/chartpane.h"
#include "ui/charts/plots.h"
#include "ui/session/runextent.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QComboBox>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QScrollArea>
#include <QSignalBlocker>
#include <QToolButton>
#include <QToolTip>

#include <algorithm>
#include <array>

namespace ui {

using raft::Duration;
using raft::Time;

namespace {

constexpr int updateMs = 230; // four to five times a second
constexpr std::array<std::int64_t, 4> spans{0, 60, 10, 1}; // in seconds; 0 is the whole run
constexpr double narrowest = 200; // of a chart, at scale 1 …
constexpr double usual = 300;     // … and where there is room for more than two beside each other

} // namespace

ChartsView::ChartsView(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_spanLabel(new QLabel(this))
    , m_span(new QComboBox(this))
    , m_choose(new QToolButton(this))
    , m_chooser(new ChartChooser(this))
    , m_brushRow(new QWidget(this))
    , m_brushWords(new QLabel(m_brushRow))
    , m_brushWhy(new QPushButton(m_brushRow))
    , m_brushDrop(new QToolButton(m_brushRow))
    , m_scroll(new QScrollArea(this))
    , m_all(new QWidget)
    , m_grid(nullptr)
    , m_nothing(new QLabel(m_all))
{
    m_grid = new QGridLayout(m_all);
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
    m_span->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_span->setMinimumContentsLength(6); // its words are cut before the panel takes the room of others
    m_span->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_span->setMaximumWidth(300);
    setKind(m_spanLabel, "muted");
    setKind(m_choose, "pill");
    m_choose->setFocusPolicy(Qt::StrongFocus);
    connect(m_choose, &QToolButton::clicked, this, &ChartsView::choose);
    connect(m_chooser, &ChartChooser::toggled, this, [this](int item, bool on) {
        std::vector<Chart> charts = m_shown;
        std::erase(charts, static_cast<Chart>(item));
        if (on)
            charts.push_back(static_cast<Chart>(item));
        setShown(std::move(charts));
    });
    m_spanLabel->setBuddy(m_span);
    auto* top = new QHBoxLayout;
    top->addWidget(m_spanLabel);
    top->addWidget(m_span, 1);
    top->addStretch(0);
    top->addWidget(m_choose);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addLayout(top);
    makeBrush(layout);
    layout->addWidget(m_scroll, 1);
    m_timer.setSingleShot(true);
    m_timer.setInterval(updateMs);
    connect(&m_timer, &QTimer::timeout, this, &ChartsView::updatePlots);
    connect(m_span, &QComboBox::currentIndexChanged, this, &ChartsView::updatePlots);
    connect(&m_themes, &ThemeManager::changed, this, &ChartsView::takeTheme);
    connect(&m_session, &Session::opened, this, &ChartsView::open);
    connect(&m_session, &Session::refreshed, this, &ChartsView::wake);
    connect(&m_session, &Session::selectionChanged, this, &ChartsView::wake);
    connect(&m_session.timeMarks(), &TimeMarks::changed, this, &ChartsView::showTimeMarks);
    retranslate();
    setShown({Commits, Latency, Leaders}); // fit the panel where it stands at first
    takeTheme();
    open();
}

ChartsView::~ChartsView() = default;

QSize ChartsView::sizeHint() const
{
    const Theme& theme = m_themes.theme();
    return {static_cast<int>(theme.scaled(420)), static_cast<int>(theme.scaled(520))};
}

void ChartsView::setSpan(int index)
{
    m_span->setCurrentIndex(index);
}

void ChartsView::retranslate()
{
    setAccessibleName(tr("Charts"));
    m_spanLabel->setText(tr("Show"));
    const QSignalBlocker quiet(m_span);
    const int chosen = std::max(0, m_span->currentIndex());
    m_span->clear();
    for (const std::int64_t span : spans)
        m_span->addItem(span == 0 ? tr("the whole run") : tr("the last %n second(s)", nullptr, static_cast<int>(span)));
    m_span->setCurrentIndex(chosen);
    m_brushWords->setWordWrap(true);
    m_brushWhy->setText(tr("Why?"));
    m_brushWhy->setToolTip(tr("Explain what happened in the selected time range"));
    m_brushDrop->setToolTip(tr("Clear the selection"));
    m_brushDrop->setAccessibleName(tr("Clear the selection"));
    showBrush();
    m_span->setAccessibleName(tr("Time range"));
    m_span->setToolTip(tr("The time range to show, in cluster time"));
    m_choose->setText(tr("Choose"));
    m_choose->setToolTip(tr("Choose which charts to show"));
    m_choose->setAccessibleName(tr("Choose which charts to show"));
    m_nothing->setText(tr("No charts are selected. Click “Choose” to add some."));
    for (const auto& [chart, plot] : m_plots) {
        plot->pane()->setTitle(plot->title());
        plot->pane()->canvas()->chart()->setLocale(QLocale()); // it keeps the one that it was made with
    }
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
    const int margin = theme.pixels(SizeRole::PanelMargin);
    const int gap = theme.pixels(SizeRole::Gap);
    m_grid->setContentsMargins(margin, 0, margin, gap / 2);
    m_grid->setHorizontalSpacing(theme.pixels(SizeRole::GapLarge));
    m_grid->setVerticalSpacing(gap);
    layout()->itemAt(0)->layout()->setContentsMargins(margin, gap / 2, margin, 0);
    m_brushRow->layout()->setContentsMargins(margin, 0, margin, 0);
    for (const auto& [chart, plot] : m_plots)
        plot->takeTheme(theme);
    m_columns = 0;
    arrange();
    updatePlots();
}

// As many columns as there is room for; the ribbon lies under them all.
void ChartsView::arrange()
{
    const bool hasRibbon = !m_shown.empty() && m_shown.back() == Leaders;
    const int charts = static_cast<int>(m_shown.size()) - (hasRibbon ? 1 : 0);
    const double scale = m_themes.theme().scaled(1);
    const int room = std::max(static_cast<int>(width() / (usual * scale)), width() >= 2 * narrowest * scale ? 2 : 1);
    const int columns = std::clamp(room, 1, std::max(1, std::min(charts, 4)));
    if (columns == m_columns)
        return;
    m_columns = columns;
    while (QLayoutItem* item = m_grid->takeAt(0))
        delete item;
    for (int column = 0; column < 4; ++column)
        m_grid->setColumnStretch(column, column < columns ? 1 : 0);
    for (int row = 0; row < m_grid->rowCount(); ++row)
        m_grid->setRowStretch(row, 0);
    for (int i = 0; i < charts; ++i) {
        const bool isLast = i == charts - 1; // takes what is left of its row
        m_grid->addWidget(pane(m_shown[static_cast<std::size_t>(i)]), i / columns, i % columns, 1, isLast ? columns - i % columns : 1);
        m_grid->setRowStretch(i / columns, 1);
    }
    if (hasRibbon)
        m_grid->addWidget(pane(Leaders), (charts + columns - 1) / columns, 0, 1, columns);
    m_nothing->setVisible(m_shown.empty());
    if (m_shown.empty())
        m_grid->addWidget(m_nothing, 0, 0);
}

void ChartsView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
    wake(); // higher charts have room for more ticks
}

// ------------------------------------------------------------ the run

void ChartsView::open()
{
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
    const Time edge = extent.end;
    charts::Window window = charts::wholeWindow(edge);
    const std::int64_t span = spans[static_cast<std::size_t>(std::clamp(m_span->currentIndex(), 0, static_cast<int>(spans.size()) - 1))];
    if (const Duration length = std::chrono::seconds(span); span > 0 && edge > length)
        window = {edge - length, edge};
    return {m_session.index(), window, extent.known, m_session.selectedNode()};
}

void ChartsView::fill(Chart chart, Plot& plot, const Theme& theme) const
{
    const PlotInput now = input();
    plot.pane()->canvas()->setWindow(now.window);
    plot.pane()->canvas()->setUnread(extentOf(m_session).hasUnread ? std::optional(now.until) : std::nullopt, theme);
    if (isKnown(chart)) {
        if (chart == Outages || chart == Leaders) // these have no text of their own to replace the one below
            plot.pane()->setEmptyText({});
        plot.update(now);
        return;
    }
    plot.update({raft::index::RunIndex(), now.window, {}, {}});
    plot.pane()->setFigures({});
    plot.pane()->setEmptyText(tr("Unknown: this run does not record it."));
}

void ChartsView::updatePlots()
{
    if (!isVisible() || !m_session.isOpen())
        return;
    ++m_updates;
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

void ChartsView::makeBrush(QBoxLayout* layout)
{
    auto* row = new QHBoxLayout(m_brushRow);
    row->addWidget(m_brushWords, 1);
    row->addWidget(m_brushWhy);
    row->addWidget(m_brushDrop);
    m_brushDrop->setText(QStringLiteral("×"));
    m_brushDrop->setAutoRaise(true);
    m_brushRow->hide();
    layout->addWidget(m_brushRow);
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

#include "moc_chartsview.cpp"
