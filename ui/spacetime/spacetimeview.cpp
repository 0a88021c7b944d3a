// SPDX-License-Identifier: MIT
#include "ui/spacetime/spacetimeview.h"

#include "ui/session/runextent.h"
#include "ui/theme/keytext.h"
#include "ui/theme/thememanager.h"
#include "ui/theme/unread.h"

#include <QPaintEvent>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

namespace ui {

using raft::Duration;
using raft::Time;
using namespace spacetime;

namespace {

constexpr Duration firstLength{500'000};
constexpr Duration shortest{40};
constexpr double playheadAt = 0.86;   // of what is seen, while it follows
// While something moves by itself, drawing takes an eighth of the time at most.
constexpr qint64 restFactor = 8;

} // namespace

SpaceTimeView::SpaceTimeView(Session& session, ThemeManager& themes, QWidget* parent)
    : QAbstractScrollArea(parent), m_session(session), m_themes(themes)
{
    accessible::install();
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setMouseTracking(true);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    m_later.setSingleShot(true);
    connect(&m_later, &QTimer::timeout, this, &SpaceTimeView::onFrame);
    connect(&m_themes, &ThemeManager::changed, this, &SpaceTimeView::takeTheme);
    connect(&m_session, &Session::opened, this, &SpaceTimeView::open);
    connect(&m_session, &Session::refreshed, this, &SpaceTimeView::onFrame);
    connect(&m_session, &Session::transportChanged, this, &SpaceTimeView::onFrame);
    connect(&m_session, &Session::frameChanged, this, &SpaceTimeView::onFrame);
    connect(&m_session, &Session::selectionChanged, this, &SpaceTimeView::onSelectionChanged);
    connect(&m_session, &Session::hoverChanged, this, &SpaceTimeView::onHoverChanged);
    connect(&m_session.timeMarks(), &TimeMarks::changed, viewport(), qOverload<>(&QWidget::update));
    for (QScrollBar* bar : {horizontalScrollBar(), verticalScrollBar()})
        connect(bar, &QScrollBar::valueChanged, this, &SpaceTimeView::redraw);
    retranslate();
    takeTheme();
    open();
}

SpaceTimeView::~SpaceTimeView() = default;

void SpaceTimeView::retranslate()
{
    setAccessibleName(tr("Messages by time"));
    setAccessibleDescription(tr("Each node has a lane. Messages are arrows and events are marks. The arrow keys move between events and lanes. "
                                "Hold Shift to scroll instead. Plus and Minus zoom, and 0 shows the whole run. "
                                "Return goes to the selected event. End returns to the present."));
}

void SpaceTimeView::takeTheme()
{
    m_measures = measuresOf(m_themes.theme(), m_direction);
    m_sprites = std::make_unique<MarkSprites>(m_themes.theme(), devicePixelRatioF());
    updateGeometry();
    redraw();
}

void SpaceTimeView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        redraw();
    }
    QAbstractScrollArea::changeEvent(event);
}

QSize SpaceTimeView::sizeHint() const
{
    return {900, static_cast<int>(m_themes.theme().scaled(300))};
}

QSize SpaceTimeView::minimumSizeHint() const
{
    return {static_cast<int>(m_themes.theme().scaled(220)), static_cast<int>(m_themes.theme().scaled(96))};
}

// ------------------------------------------------------------ the run

void SpaceTimeView::open()
{
    m_index.open(m_session.trace(), m_session.index());
    m_diagram = {};
    takeRun();
    updateScrollBar();
    m_cone.reset();
    m_selected.reset();
    m_hovered.reset();
    m_lane.reset();
    m_drag = Drag::None;
    m_keepsUp = true;
    m_whole = m_session.isOpen() && !m_session.hasCluster(); // a recording is looked at from afar first
    m_range = {Time{}, Time(firstLength)};
    redraw();
    onFrame();
    Q_EMIT changed();
}

void SpaceTimeView::showEvent(QShowEvent* event)
{
    QAbstractScrollArea::showEvent(event);
    onFrame();
}

bool SpaceTimeView::takeRun()
{
    const RunExtent extent = extentOf(m_session);
    const std::size_t lanesBefore = m_index.lanes();
    const bool hasGrown = m_index.update(m_session.index());
    if (m_index.lanes() != lanesBefore)
        updateScrollBar();
    const bool seesEdge = (extent.known != m_drawnEdge || extent.hasUnread != m_hasUnread) && std::min(extent.known, m_drawnEdge) < m_range.to;
    m_drawnEdge = extent.known;
    m_hasUnread = extent.hasUnread;
    return hasGrown || seesEdge;
}

Range SpaceTimeView::whole() const
{
    return timeline::wholeRun(extentOf(m_session).end);
}

// Where what is seen moves to, so that the playhead stays in it. By whole pixels: then lines do not tremble.
Range SpaceTimeView::followed() const
{
    if (m_whole)
        return whole();
    if (!m_keepsUp || m_drag != Drag::None)
        return m_range;
    const Time playhead = m_session.playhead();
    const double length = static_cast<double>(m_range.length().count());
    const double share = static_cast<double>((playhead - m_range.from).count()) / std::max(1.0, length);
    const bool runsAway = share > playheadAt && (m_session.isRunning() || share > 1);
    if (share >= 0 && !runsAway)
        return m_range;
    const double perPixel = std::max(1.0, frameNow().microsecondsPerPixel());
    const double wanted = (share < 0 ? 1 - playheadAt : playheadAt) * length;
    const double by = static_cast<double>((playhead - m_range.from).count()) - wanted;
    Range limit = whole();
    limit.to = std::max(limit.to, playhead + Duration(static_cast<std::int64_t>((1 - playheadAt) * length)));
    return timeline::moved(m_range, Duration(static_cast<std::int64_t>(std::ceil(by / perPixel) * perPixel)), limit);
}

// Something moved: what is drawn follows, but never takes all the time.
void SpaceTimeView::onFrame()
{
    if (!isVisible() || !m_session.isOpen())
        return;
    viewport()->update();
    const qint64 pause = m_sinceDrawn.isValid() ? m_drawNs * restFactor - m_sinceDrawn.nsecsElapsed() : 0;
    if (pause > 0) {
        if (!m_later.isActive())
            m_later.start(static_cast<int>(pause / 1'000'000) + 1);
        return;
    }
    const bool hasChanged = takeRun();
    const Range range = followed();
    if (range == m_range && !hasChanged)
        return;
    const bool moves = range != m_range;
    m_range = range;
    redraw();
    if (moves || !m_session.isRunning()) // else the session tells that it has grown
        Q_EMIT changed();
}

void SpaceTimeView::showWholeRun()
{
    m_whole = m_keepsUp = true;
    m_range = whole();
    redraw();
    Q_EMIT changed();
}

void SpaceTimeView::keepUp()
{
    m_keepsUp = true;
    if (m_whole) {
        m_whole = false;
        const Duration length = std::min<Duration>(firstLength, whole().length());
        m_range = {m_session.playhead(), m_session.playhead() + length};
    }
    showAt(m_session.playhead());
}

void SpaceTimeView::setRange(const Range& range)
{
    m_range = timeline::moved(range, {}, whole());
    m_whole = m_range == whole();
    const Time playhead = m_session.playhead();
    m_keepsUp = m_whole || (playhead >= m_range.from && playhead <= m_range.to);
    redraw();
    Q_EMIT changed();
}

void SpaceTimeView::zoom(double factor, Time around)
{
    setRange(timeline::zoomed(m_range, around, factor, whole(), shortest));
}

void SpaceTimeView::zoomHere(double factor)
{
    const Time playhead = m_session.playhead();
    const bool isSeen = playhead >= m_range.from && playhead <= m_range.to;
    zoom(factor, m_selected && m_selected->at >= m_range.from && m_selected->at <= m_range.to ? m_selected->at : isSeen ? playhead : m_range.from + m_range.length() / 2);
}

void SpaceTimeView::showAt(Time time)
{
    if (time >= m_range.from && time <= m_range.to) {
        redraw();
        return;
    }
    m_whole = false;
    m_range = timeline::moved(m_range, time - m_range.from - m_range.length() / 2, whole());
    redraw();
    Q_EMIT changed();
}

void SpaceTimeView::setFilter(const Filter& filter)
{
    m_index.setFilter(filter);
    updateScrollBar();
    redraw();
    Q_EMIT changed();
}

void SpaceTimeView::setDirection(Direction direction)
{
    if (direction == m_direction)
        return;
    m_direction = direction;
    takeTheme();
    updateScrollBar();
    Q_EMIT changed();
}

void SpaceTimeView::setShowsCone(bool on)
{
    m_showsCone = on;
    updateCone();
    Q_EMIT changed();
}

// ------------------------------------------------------------ painting

double SpaceTimeView::scrolled() const
{
    return (m_direction == Direction::Downwards ? horizontalScrollBar() : verticalScrollBar())->value();
}

Frame SpaceTimeView::frameNow() const
{
    return frameOf(m_index, m_measures, viewport()->size(), m_direction, m_range, scrolled());
}

void SpaceTimeView::updateScrollBar()
{
    const Frame frame = frameNow();
    const int most = std::max(0, static_cast<int>(std::ceil(frame.content - (frame.lanesTo - frame.lanesFrom) - 0.5)));
    QScrollBar* across = m_direction == Direction::Downwards ? horizontalScrollBar() : verticalScrollBar();
    QScrollBar* along = m_direction == Direction::Downwards ? verticalScrollBar() : horizontalScrollBar();
    across->setPageStep(std::max(1, static_cast<int>(frame.lanesTo - frame.lanesFrom)));
    across->setSingleStep(static_cast<int>(m_measures.smallestPitch));
    across->setRange(0, most);
    along->setRange(0, 0);
}

void SpaceTimeView::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    updateScrollBar();
    redraw();
}

void SpaceTimeView::redraw()
{
    m_resting = {};
    viewport()->update();
}

const Diagram& SpaceTimeView::diagram()
{
    if (m_resting.isNull())
        drawResting();
    return m_diagram;
}

void SpaceTimeView::drawResting()
{
    QElapsedTimer timer;
    timer.start();
    const double ratio = devicePixelRatioF();
    m_resting = QPixmap((QSizeF(viewport()->size()) * ratio).toSize());
    m_resting.setDevicePixelRatio(ratio);
    m_diagram = layOut(m_index, m_measures, frameNow(), m_drawnEdge);
    QPainter painter(&m_resting);
    DiagramPainter(painter, m_themes.theme(), m_index, m_diagram, *m_sprites).draw();
    drawUnread(painter, m_diagram.frame, m_themes.theme());
    m_sinceDrawn.start();
    m_drawNs = timer.nsecsElapsed();
    updateCone();
}

void SpaceTimeView::drawUnread(QPainter& painter, const Frame& frame, const Theme& theme) const
{
    if (const double from = std::max(frame.from, frame.alongOf(m_drawnEdge)); m_hasUnread && from < frame.to)
        paintUnread(painter, frame.rect(from, frame.faultsFrom, frame.to - from, frame.lanesTo - frame.faultsFrom), theme);
}

void SpaceTimeView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    if (!m_session.isOpen() || m_index.lanes() == 0) {
        const Theme& theme = m_themes.theme();
        painter.fillRect(viewport()->rect(), theme.color(ColorRole::Surface));
        painter.setFont(theme.font(FontRole::Small));
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(viewport()->rect().adjusted(16, 12, -16, -12), Qt::AlignCenter | Qt::TextWordWrap,
                         tr("Nothing has happened yet. Start a cluster with %1, or open a recording with %2.")
                             .arg(keyText(Qt::CTRL | Qt::Key_N), keyText(Qt::CTRL | Qt::Key_O)));
        return;
    }
    if (m_resting.isNull())
        drawResting();
    painter.drawPixmap(0, 0, m_resting);
    drawOverlay(painter);
}

void SpaceTimeView::drawOverlay(QPainter& painter)
{
    const Theme& theme = m_themes.theme();
    painter.setRenderHint(QPainter::Antialiasing);
    DiagramPainter of(painter, theme, m_index, m_diagram, *m_sprites);
    if (m_cone)
        of.drawCone(*m_cone);
    if (m_hovered)
        emphasise(of, *m_hovered);
    if (m_selected)
        emphasise(of, *m_selected);
    const auto lane = chosenLane();
    // While it follows, it stands where the picture ends: nothing lies in its future.
    const Time playhead = m_session.isFollowing() ? m_drawnEdge : m_session.playhead();
    of.drawLabels(playhead, lane ? std::optional<std::size_t>(*lane) : std::nullopt);
    of.drawTimeMarks(m_session.timeMarks());
    of.drawPlayhead(playhead);
    m_focusFrame.paint(painter, viewport()->rect(), theme);
}

void SpaceTimeView::emphasise(DiagramPainter& painter, const Place& place)
{
    if (place.line) {
        painter.emphasise(shapeOf(m_index, *place.line, m_diagram.frame, m_drawnEdge));
        return;
    }
    const auto mark = std::find_if(m_diagram.marks.begin(), m_diagram.marks.end(), [&](const MarkShape& shape) { return shape.n == place.n; });
    if (mark != m_diagram.marks.end())
        painter.emphasise(*mark);
    else if (place.lane && place.at >= m_diagram.frame.range.from && place.at <= m_diagram.frame.range.to)
        painter.ring(m_diagram.frame.at(m_diagram.frame.alongOf(place.at), m_diagram.frame.centre(*place.lane)));
}

// For files: larger or smaller than on the screen, without what the pointer is at.
void SpaceTimeView::drawOn(QPainter& painter, QSizeF size)
{
    drawOn(painter, size, m_themes.theme());
}

void SpaceTimeView::drawOn(QPainter& painter, QSizeF size, const Theme& theme)
{
    if (takeRun() || !isVisible()) {
        m_range = followed();
        redraw();
    }
    const Frame frame = frameOf(m_index, measuresOf(theme, m_direction), size, m_direction, m_range, scrolled());
    const Diagram picture = layOut(m_index, measuresOf(theme, m_direction), frame, m_drawnEdge);
    MarkSprites sprites = MarkSprites::shapesOnly(theme);
    DiagramPainter of(painter, theme, m_index, picture, sprites);
    of.draw();
    drawUnread(painter, frame, theme);
    of.drawLabels(std::clamp(m_session.playhead(), m_range.from, m_range.to), {});
    of.drawPlayhead(m_session.playhead());
}

} // namespace ui
