// SPDX-License-Identifier: MIT
#include "ui/timeline/timelineview.h"

#include "ui/session/runextent.h"
#include "ui/theme/thememanager.h"
#include "ui/theme/unread.h"
#include "ui/timeline/markpainting.h"
#include "ui/timeline/timelinepainter.h"

#include <QPaintEvent>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

namespace ui {

using raft::Duration;
using raft::Time;
using namespace timeline;

TimelineView::TimelineView(Session& session, ThemeManager& themes, QWidget* parent)
    : QAbstractScrollArea(parent), m_session(session), m_themes(themes)
{
    accessible::install();
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    viewport()->setMouseTracking(true);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    connect(&m_themes, &ThemeManager::changed, this, &TimelineView::takeTheme);
    connect(&m_session, &Session::opened, this, &TimelineView::open);
    connect(&m_session, &Session::refreshed, this, &TimelineView::refresh);
    connect(&m_session, &Session::transportChanged, this, &TimelineView::refresh);
    connect(&m_session, &Session::viewpointChanged, this, &TimelineView::redraw);
    connect(&m_session, &Session::frameChanged, this, &TimelineView::movePlayhead);
    connect(&m_session.bookmarks(), &Bookmarks::changed, viewport(), qOverload<>(&QWidget::update));
    connect(&m_session.timeMarks(), &TimeMarks::changed, this, [this, known = std::optional<TimeMarks::Stretch>()]() mutable {
        const auto& chosen = m_session.timeMarks().stretch();
        if (std::exchange(known, chosen) != chosen && chosen && (chosen->second < m_range.from || chosen->first > m_range.to))
            showWholeRun(); // A period that is chosen elsewhere comes into view.
    });
    connect(&m_session.timeMarks(), &TimeMarks::changed, viewport(), qOverload<>(&QWidget::update));
    connect(&m_session, &Session::selectionChanged, this, &TimelineView::onSelectionChanged);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &TimelineView::redraw);
    retranslate();
    takeTheme();
    if (m_session.isOpen())
        open();
}

void TimelineView::retranslate()
{
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(tr("The whole run, one row per node. Left and Right move the playhead. Home goes to the start "
                                "and End to the latest event. Plus and Minus zoom, and 0 shows the whole run."));
}

void TimelineView::takeTheme()
{
    const bool hasRows = m_measures.hasRows;
    m_measures = measuresOf(m_themes.theme());
    m_measures.hasRows = hasRows;
    if (!hasRows) // The panel above shows the faults too.
        m_measures.thinLane = 2;
    updateGeometry();
    updateScrollBar();
    redraw();
}

void TimelineView::setRowsShown(bool shown)
{
    if (std::exchange(m_measures.hasRows, shown) != shown)
        takeTheme();
}

void TimelineView::mirror(TimelineView& original)
{
    m_original = &original;
    setFocusPolicy(Qt::NoFocus);
    connect(&original, &TimelineView::spanChanged, this, &TimelineView::refresh, Qt::QueuedConnection); // It is being painted.
}

void TimelineView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        redraw();
    }
    QAbstractScrollArea::changeEvent(event);
}

QSize TimelineView::sizeHint() const
{
    if (!m_measures.hasRows)
        return {900, readableHeight()};
    const auto rows = static_cast<double>(std::clamp<std::size_t>(m_model.nodes().size(), 5, mostNamed));
    const double pitch = m_themes.theme().size(SizeRole::TimelineRow) * (rows > 7 ? 0.75 : 1.0);
    const double fixed = m_measures.topMargin + m_measures.markHeight + m_measures.commitHeight + m_measures.axisHeight;
    return {900, static_cast<int>(std::ceil(fixed + std::min(m_model.lanes(), timeline::maxFullLanes) * m_measures.laneHeight + rows * pitch))};
}

int TimelineView::heightWith(double pitch) const
{
    const auto rows = static_cast<double>(std::clamp<std::size_t>(m_model.nodes().size(), 3, 5));
    const double fixed = m_measures.topMargin + m_measures.markHeight + m_measures.commitHeight + m_measures.axisHeight;
    const std::size_t nodes = m_model.nodes().size();
    const double least = nodes <= mostNamed && !m_measures.isCrowded ? m_measures.smallestPitch : m_measures.thinnestPitch;
    const double all = std::max(rows * pitch, static_cast<double>(std::min<std::size_t>(nodes, 50)) * least);
    const double rounding = 2; // a dock may get a pixel less than it asks for, and all would scroll by that
    return static_cast<int>(std::ceil(fixed + std::min(m_model.lanes(), timeline::maxFullLanes) * m_measures.thinLane + (m_measures.hasRows ? all : 0) + rounding));
}

int TimelineView::readableHeight() const
{
    return heightWith(m_measures.comfortPitch);
}

// Up to five rows stay wide enough for their numbers; more of them shrink. With very large type all do, or little would be left
// for the picture.
QSize TimelineView::minimumSizeHint() const
{
    return {240, m_measures.isCrowded ? heightWith(1.5 * m_measures.thinnestPitch) : readableHeight()};
}

// ------------------------------------------------------------ the run

void TimelineView::open()
{
    m_model = m_session.index().timeline();
    m_indexed = 0;
    m_edge = m_unreadTo = {};
    m_whole = m_keepsUp = true;
    m_drag = Drag::None;
    m_range = wholeRun(edge());
    m_resting = {};
    updateGeometry();
    refresh();
}

Time TimelineView::edge() const
{
    return extentOf(m_session).end;
}

void TimelineView::showEvent(QShowEvent* event)
{
    QAbstractScrollArea::showEvent(event);
    refresh();
}

void TimelineView::refresh()
{
    if (!isVisible() || !m_session.isOpen())
        return;
    updateRange();
    movePlayhead();
}

void TimelineView::updateRange()
{
    const RunExtent extent = extentOf(m_session);
    const Time end = extent.end, unreadTo = extent.hasUnread ? end : Time();
    const bool hasGrown = m_indexed != m_session.index().size();
    if (hasGrown) {
        const int lanesBefore = m_model.lanes();
        m_model = m_session.index().timeline();
        m_indexed = m_session.index().size();
        if (m_model.lanes() != lanesBefore)
            updateGeometry();
        updateScrollBar();
    }
    const Range whole = wholeRun(end);
    Range range = m_range;
    const Time playhead = m_session.playhead();
    const Duration step = std::chrono::abs(playhead - std::exchange(m_lastPlayhead, playhead));
    const bool hasJumped = step > (m_session.isRunning() ? m_session.clusterTimeFor(std::chrono::seconds(1)) : Duration());
    const bool hasJumpedAway = hasJumped && m_drag == Drag::None && (playhead < range.from || playhead > range.to);
    if (m_original) {
        range = m_original->m_range;
        m_whole = m_original->m_whole;
    } else if (m_whole) {
        range = whole;
    } else if (hasJumpedAway) {
        range = moved(range, playhead - range.from - range.length() / 2, whole);
        m_keepsUp = true;
    } else if (m_keepsUp && m_session.isRunning() && m_drag == Drag::None) {
        const Time limit = range.to - range.length() / 64;
        if (m_session.isFollowing() && end > limit)
            range = moved(range, end - limit, whole);
        else if (!m_session.isFollowing() && m_session.playhead() > range.to)
            range = moved(range, m_session.playhead() - range.from - range.length() / 20, whole);
    }
    if (range == m_range && extent.known == m_edge && unreadTo == m_unreadTo && !hasGrown)
        return;
    m_edge = extent.known;
    m_unreadTo = unreadTo;
    m_range = range;
    redraw();
}

void TimelineView::showWholeRun()
{
    m_whole = m_keepsUp = true;
    updateRange();
}

void TimelineView::setRange(const Range& range)
{
    const Range whole = wholeRun(edge());
    m_range = moved(range, {}, whole);
    m_whole = m_range == whole;
    const Time playhead = m_lastPlayhead = m_session.playhead();
    m_keepsUp = m_whole || (playhead >= m_range.from && playhead <= m_range.to);
    redraw();
}

void TimelineView::zoom(double factor, Time around)
{
    setRange(zoomed(m_range, around, factor, wholeRun(edge())));
}

QRectF TimelineView::timeArea() const
{
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    return {viewport()->mapToGlobal(QPointF(frame.left, 0)), QSizeF(frame.right - frame.left, viewport()->height())};
}

Layout TimelineView::layoutNow() const
{
    Layout layout = layOut(m_model, m_measures, viewport()->size(), m_range, m_edge, verticalScrollBar()->value());
    if (m_session.viewpoint().isEmpty())
        return layout;
    Layout bare; // The rest knows more than a node, and it knows the future.
    bare.frame = layout.frame;
    bare.ticks = std::move(layout.ticks);
    bare.tick = layout.tick;
    return bare;
}

void TimelineView::updateScrollBar()
{
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    QScrollBar* bar = verticalScrollBar();
    bar->setSingleStep(static_cast<int>(m_measures.smallestPitch));
    bar->setPageStep(std::max(1, static_cast<int>(frame.rows.height())));
    bar->setRange(0, std::max(0, static_cast<int>(std::ceil(frame.content - frame.rows.height()))));
}

void TimelineView::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    updateScrollBar();
    redraw();
}

// ------------------------------------------------------------ painting

void TimelineView::redraw()
{
    m_resting = {};
    viewport()->update();
}

double TimelineView::playheadX() const
{
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    const double x = xOf(m_session.playhead(), m_range, frame);
    return x < frame.left - 1 ? -1 : m_whole ? std::min(x, frame.right) : x;
}

// Only the strip that it leaves and the one that it enters are painted.
void TimelineView::movePlayhead()
{
    if (!isVisible())
        return;
    const double x = playheadX();
    if (std::abs(x - m_drawnPlayhead) < 0.2)
        return;
    constexpr double mostAhead = 2; // pixels, of what is drawn: a short run grows fast
    constexpr int calmMs = 30;
    if (m_session.isFollowing() && m_sinceDrawn.isValid() && m_sinceDrawn.elapsed() >= calmMs
        && x - xOf(m_edge, m_range, frameOf(m_model, m_measures, viewport()->size())) > mostAhead)
        updateRange();
    const int reach = static_cast<int>(std::ceil(m_themes.theme().scaled(8)));
    for (const double at : {x, m_drawnPlayhead})
        viewport()->update(static_cast<int>(at) - reach, 0, 2 * reach + 1, viewport()->height());
}

void TimelineView::drawOn(QPainter& painter) const
{
    const Layout layout = layoutNow();
    TimelinePainter(painter, m_themes.theme(), m_model, layout).draw(QRectF(viewport()->rect()), m_session.selectedNode());
    if (!m_session.viewpoint().isEmpty()) {
        painter.setFont(m_themes.theme().font(FontRole::Small));
        painter.setPen(m_themes.theme().color(ColorRole::TextMuted));
        painter.drawText(QRectF(layout.frame.faults.topLeft(), layout.frame.commits.bottomRight()), Qt::AlignCenter, scene::aboutCover(m_session.viewpoint()));
    }
    if (const Frame& frame = layout.frame; m_unreadTo > m_edge && m_edge < m_range.to)
        paintUnread(painter, QRectF(QPointF(std::max(frame.left, xOf(m_edge, m_range, frame)), frame.faults.top()), frame.commits.bottomRight()), m_themes.theme());
}

void TimelineView::drawResting()
{
    const double ratio = devicePixelRatioF();
    m_resting = QPixmap((QSizeF(viewport()->size()) * ratio).toSize());
    m_resting.setDevicePixelRatio(ratio);
    QPainter painter(&m_resting);
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    Q_EMIT spanChanged(m_range.from, m_range.to, frame.left, frame.right);
    drawOn(painter);
    m_sinceDrawn.start();
    ++m_drawings;
}

void TimelineView::paintEvent(QPaintEvent* event)
{
    if (m_resting.isNull())
        drawResting();
    QPainter painter(viewport());
    const double ratio = m_resting.devicePixelRatio();
    const QRectF area = event->rect();
    painter.drawPixmap(area, m_resting, QRectF(area.topLeft() * ratio, area.size() * ratio));
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_session.isOpen()) {
        drawTimeMarks(painter);
        if (m_session.viewpoint().isEmpty())
            drawParting(painter);
        drawBookmarks(painter);
        drawPlayhead(painter);
    }
    if (!m_whole)
        drawOverview(painter);
    m_focusFrame.paint(painter, viewport()->rect(), m_themes.theme());
    m_drawnPlayhead = playheadX();
}

void TimelineView::drawPlayhead(QPainter& painter) const
{
    const Theme& theme = m_themes.theme();
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    if (!m_session.isFollowing() && m_edge <= m_range.to) { // how far the run has come meanwhile
        const double x = std::floor(xOf(m_edge, m_range, frame)) + 0.5;
        painter.setPen(QPen(theme.color(ColorRole::TextFaint), 1, Qt::DotLine));
        painter.drawLine(QPointF(x, frame.faults.top()), QPointF(x, frame.commits.bottom()));
    }
    const double x = playheadX();
    if (x < 0 || x > frame.right + 1)
        return;
    const QColor color = theme.color(ColorRole::Playhead);
    const double half = theme.scaled(5.5);
    painter.setPen(QPen(theme.color(ColorRole::Surface, 0.75), 3.4));
    painter.drawLine(QPointF(x, half), QPointF(x, frame.commits.bottom()));
    painter.setPen(QPen(color, 1.6));
    painter.drawLine(QPointF(x, half), QPointF(x, frame.commits.bottom() + 1));
    painter.setPen(QPen(color, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({QPointF(x - half, 1.5), QPointF(x + half, 1.5), QPointF(x, 1.5 + half * 1.35)}));
}

// The instant that is pointed at, here or in another view, and the stretch of time that was chosen there.
void TimelineView::drawTimeMarks(QPainter& painter) const
{
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    const double top = frame.faults.top(), bottom = frame.commits.bottom();
    const Axis axis{[&](Time time) { return xOf(time, m_range, frame); }, frame.left, frame.right,
                    [&](double x) { return QLineF(x, top, x, bottom); },
                    [&](double left, double right) { return QRectF(left, top, right - left, bottom - top); }};
    timeline::drawTimeMarks(painter, m_themes.theme(), m_session.timeMarks(), axis);
}

// A pennant at the top, on a thin pole.
void TimelineView::drawBookmarks(QPainter& painter) const
{
    const Theme& theme = m_themes.theme();
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    const double wide = theme.scaled(7), high = theme.scaled(7);
    for (const BookmarkShape& shape : layOutBookmarks(m_session.bookmarks().list(), m_range, frame)) {
        const double x = std::floor(shape.x) + 0.5;
        painter.setPen(QPen(theme.color(ColorRole::Accent, 0.65), 1));
        painter.drawLine(QPointF(x, 1), QPointF(x, frame.commits.bottom()));
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme.color(ColorRole::Accent));
        painter.drawPolygon(QPolygonF({QPointF(x, 1), QPointF(x + wide, 1), QPointF(x + wide * 0.65, 1 + high / 2), QPointF(x + wide, 1 + high), QPointF(x, 1 + high)}));
    }
}

void TimelineView::setParting(std::optional<Time> at)
{
    m_parting = at;
    viewport()->update();
}

void TimelineView::drawParting(QPainter& painter) const
{
    if (!m_parting)
        return;
    const Theme& theme = m_themes.theme();
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    const double x = std::floor(xOf(*m_parting, m_range, frame)) + 0.5;
    if (x < frame.left - 1 || x > frame.right + 1)
        return;
    painter.setPen(QPen(theme.color(ColorRole::Fault), theme.scaled(1.4), Qt::DashLine));
    painter.drawLine(QPointF(x, 0), QPointF(x, viewport()->height()));
}

// Which part of the whole run is seen, when it is a part.
void TimelineView::drawOverview(QPainter& painter) const
{
    const Theme& theme = m_themes.theme();
    const Frame frame = frameOf(m_model, m_measures, viewport()->size());
    const Range whole = wholeRun(edge());
    const double y = frame.axis.bottom() - theme.scaled(2.5);
    const double left = xOf(m_range.from, whole, frame);
    const double right = std::max(left + theme.scaled(8), xOf(m_range.to, whole, frame));
    painter.setPen(QPen(theme.color(ColorRole::Track), theme.scaled(3), Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(QPointF(frame.left, y), QPointF(frame.right, y));
    painter.setPen(QPen(theme.color(ColorRole::Accent), theme.scaled(3), Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(QPointF(left, y), QPointF(std::min(right, frame.right), y));
}

} // namespace ui
