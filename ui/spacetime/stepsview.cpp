// SPDX-License-Identifier: MIT
#include "ui/spacetime/stepsview.h"

#include "raftcore/analysis/narration/steps.h"
#include "ui/session/session.h"
#include "ui/spacetime/sheetpainter.h"
#include "ui/theme/thememanager.h"
#include "ui/theme/zoomkey.h"

#include <QContextMenuEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace ui {

using sequence::Item;
using sequence::Sheet;

namespace {

constexpr QSizeF slide(64,
                       22); // in ems: the type grows with the view, as if that showed a slide of this size
constexpr double zoomStep = 1.15;
constexpr int maxZoom = 5;
constexpr int stepsPerNotch = 4;

bool isFolded(const Item& item)
{
    return item.kind == Item::Kind::Band || item.kind == Item::Kind::Rest;
}

} // namespace

StepsView::StepsView(Session& session, ThemeManager& themes, QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_session(session)
    , m_themes(themes)
{
    accessible::install();
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    connect(&session, &Session::opened, this, [this] {
        m_diagram = {};
        m_furthest = 0;
        outdate();
    });
    // Steps come and go whole, so a run that plays needs no more than the rate of the panels.
    connect(&session, &Session::frameChanged, this, [this] {
        if (!m_session.isRunning())
            outdate();
    });
    for (const auto signal : {&Session::refreshed, &Session::transportChanged, &Session::selectionChanged})
        connect(&session, signal, this, &StepsView::outdate);
    connect(&themes, &ThemeManager::changed, this, &StepsView::outdate);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update));
    retranslate();
}

void StepsView::retranslate()
{
    setAccessibleName(tr("Messages by steps"));
    setAccessibleDescription(
        tr("Each node has a lane, and messages are arrows. Left and Right go to the previous or next "
           "message or event. Return unfolds a band. Page Up and Page Down turn the page. End "
           "returns to the playhead."));
    outdate();
}

QSize StepsView::sizeHint() const
{
    return {900, static_cast<int>(m_themes.theme().scaled(300))};
}

QSize StepsView::minimumSizeHint() const
{
    return {static_cast<int>(m_themes.theme().scaled(220)), static_cast<int>(m_themes.theme().scaled(60))};
}

// ------------------------------------------------------------ the sheet

// A lesson's run may be ahead of the playhead, and its future would answer the question. What the user has seen
// here stays after a click that leads back.
std::uint64_t StepsView::horizon() const
{
    const std::uint64_t playhead = m_session.state().n;
    if (m_session.isFollowing() || m_session.hasStops())
        return playhead;
    return m_session.isPlanned() ? std::max(playhead, m_furthest) : m_session.index().size();
}

sequence::View StepsView::viewOf(QSizeF size, const Theme& theme) const
{
    const double body = theme.font(FontRole::Body).pixelSize();
    const double em = std::min(size.width() / slide.width(), size.height() / slide.height());
    return {.trace = *m_session.trace(),
            .run = m_session.index(),
            .width = size.width(),
            .height = size.height(),
            .em = std::round(std::clamp(em, body, 2.4 * body) * std::pow(zoomStep, m_zoom)),
            .widthOf = spacetime::textWidthIn(theme),
            .playhead = m_session.state().n,
            .now = m_session.playhead(),
            .horizon = horizon(),
            .told = m_session.toldStep().value_or(StepSpan()).first,
            .selected = m_session.selected(),
            .isPlaying = m_session.isRunning() && !m_session.isOnWay(),
            .smallestEm = std::round(0.85 * body)};
}

sequence::View StepsView::viewNow() const
{
    return viewOf(viewport()->size(), m_themes.theme());
}

const Sheet& StepsView::sheet() const
{
    if (!m_sheet) {
        m_sheet = m_session.isOpen() ? m_diagram.layOut(viewNow()) : Sheet();
        QMetaObject::invokeMethod(
            verticalScrollBar(),
            [this, height = static_cast<int>(m_sheet->height)] { // Painting must not resize the viewport.
                verticalScrollBar()->setPageStep(viewport()->height());
                verticalScrollBar()->setSingleStep(fontMetrics().height());
                verticalScrollBar()->setRange(0, std::max(0, height - viewport()->height()));
            },
            Qt::QueuedConnection);
    }
    return *m_sheet;
}

void StepsView::outdate()
{
    m_sheet.reset();
    viewport()->update();
    Q_EMIT changed();
}

std::pair<raft::Time, raft::Time> StepsView::times() const
{
    const sequence::EventRange events = sheet().events;
    const raft::index::EventTable& table = m_session.index().events();
    return {table.timeOf(events.first),
            std::max(table.timeOf(events.last), hasPlayhead() ? m_session.playhead() : raft::Time())};
}

bool StepsView::hasPlayhead() const
{
    return !m_session.isOpen() || sheet().events.last == 0 || sheet().events.contains(m_session.state().n);
}

void StepsView::showUpTo(raft::Time time)
{
    if (m_session.isOpen())
        m_diagram.showUpTo(viewNow(),
                           m_session.index().events().firstAtOrAfter(time + raft::Duration(1)) - 1);
    outdate();
}

void StepsView::follow()
{
    m_diagram.follow();
    outdate();
}

void StepsView::foldAll()
{
    m_diagram.foldAll();
    outdate();
}

void StepsView::zoom(int steps)
{
    m_zoom = std::clamp(m_zoom + steps, -maxZoom, maxZoom);
    outdate();
}

void StepsView::setHiddenNodes(std::vector<raft::NodeId> nodes)
{
    m_diagram.setHiddenNodes(std::move(nodes));
    outdate();
}

void StepsView::paintEvent(QPaintEvent* /*event*/)
{
    const Theme& theme = m_themes.theme();
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), theme.color(ColorRole::Surface));
    if (sheet().figures.empty()) {
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(viewport()->rect(), Qt::AlignCenter | Qt::TextWordWrap,
                         m_diagram.hiddenNodes().empty() ? tr("Nothing has happened yet.")
                                                         : tr("Choose a node under Lanes."));
    }
    painter.translate(0, -verticalScrollBar()->value());
    spacetime::paintSheet(painter, sheet(), theme);
    painter.resetTransform();
    if (const int item = cursorItem(); m_band && item >= 0) {
        painter.setPen(QPen(theme.color(ColorRole::Focus), theme.size(SizeRole::FocusRing)));
        painter.drawRect(itemRect(item).translated(-viewport()->pos()));
    }
    m_focusFrame.paint(painter, viewport()->rect(), theme);
}

void StepsView::drawOn(QPainter& painter, QSizeF size, const Theme& theme) const
{
    painter.fillRect(QRectF(QPointF(), size), theme.color(ColorRole::Surface));
    if (!m_session.isOpen())
        return;
    sequence::View view = viewOf(size, theme);
    view.hasPlayhead = false;
    view.selected = {};
    const Sheet figure = sequence::Diagram(m_diagram).layOut(view);
    const double scale =
        std::min(size.width() / figure.width, size.height() / figure.height); // A file cannot scroll.
    if (scale < 1) {
        view.width /= scale;
        view.height /= scale;
    }
    painter.save();
    painter.scale(scale, scale);
    spacetime::paintSheet(painter, scale < 1 ? sequence::Diagram(m_diagram).layOut(view) : figure, theme);
    painter.restore();
}

// ------------------------------------------------------------ items

int StepsView::itemCount() const
{
    return static_cast<int>(sheet().items.size());
}

QString StepsView::itemName(int item) const
{
    return sheet().items.at(static_cast<std::size_t>(item)).description;
}

QRect StepsView::itemRect(int item) const
{
    const auto [left, top, right, bottom] = sheet().items.at(static_cast<std::size_t>(item)).box;
    return QRectF(QPointF(left, top), QPointF(right, bottom))
        .toAlignedRect()
        .translated(viewport()->pos() - QPoint(0, verticalScrollBar()->value()));
}

bool StepsView::isItemSelected(int item) const
{
    const Item& own = sheet().items.at(static_cast<std::size_t>(item));
    return m_band ? isFolded(own) && own.events == *m_band
                  : own.subject != Subject() && own.subject == m_session.selected();
}

int StepsView::cursorItem() const
{
    for (int item = 0; item < itemCount(); ++item) {
        if (isItemSelected(item))
            return item;
    }
    return -1;
}

// Ask me would stop a step with a question.
void StepsView::stepTo(std::uint64_t event)
{
    m_furthest = std::max(m_furthest, m_session.state().n);
    const std::optional<StepSpan> step = RunSteps(m_session.index()).at(event);
    if (!step || step->first == 1 || step->last > horizon() || m_session.hasStops())
        return m_session.seekEvent(event);
    m_session.seekEvent(step->first - 1);
    m_session.stepForwardTo(Waypoint::Event);
}

void StepsView::selectItem(int item)
{
    const Item chosen = sheet().items.at(static_cast<std::size_t>(item));
    m_band.reset();
    if (isFolded(chosen)) {
        m_diagram.unfold(chosen.events);
        return outdate();
    }
    if (chosen.kind != Item::Kind::Lane)
        stepTo(chosen.events.last);
    m_session.select(chosen.subject);
}

int StepsView::itemAt(QPointF point) const
{
    const auto item = sheet().itemAt({point.x(), point.y() + verticalScrollBar()->value()});
    return item ? static_cast<int>(*item) : -1;
}

// ------------------------------------------------------------ pointer and keys

void StepsView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    if (const int item = itemAt(event->position()); item >= 0)
        selectItem(item);
    else
        m_session.select({});
}

void StepsView::mouseMoveEvent(QMouseEvent* event)
{
    const int item = itemAt(event->position());
    const Item* found = item >= 0 ? &sheet().items[static_cast<std::size_t>(item)] : nullptr;
    const bool isActive = found != nullptr && (found->messages > 0 || found->subject != Subject());
    viewport()->setCursor(isActive ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void StepsView::scrollBy(int steps)
{
    if (sheet().events.last != 0)
        m_diagram.scroll(viewNow(), steps);
    outdate();
}

void StepsView::turnPage(bool isForward)
{
    if (isForward && sheet().hasLater)
        m_diagram.showFrom(sheet().events.last + 1);
    else if (!isForward && sheet().hasEarlier)
        m_diagram.showUpTo(viewNow(), sheet().events.first - 1);
    outdate();
}

void StepsView::wheelEvent(QWheelEvent* event)
{
    const bool isAlong = turnOf(*event).isSideways || event->modifiers() != Qt::NoModifier;
    if (!isAlong && verticalScrollBar()->maximum() > 0)
        return QAbstractScrollArea::wheelEvent(event);
    const int notch = m_wheel.stepFor(*event);
    if (notch != 0 && event->modifiers().testFlag(Qt::ControlModifier))
        zoom(notch);
    else if (notch != 0)
        scrollBy(-notch * stepsPerNotch);
}

// From the selection, or else from the playhead, in the order of the steps that the items lead to. A band takes the
// cursor, and waits for Return.
void StepsView::moveCursor(bool isForward)
{
    using Stop = std::pair<std::uint64_t, int>; // an event, and an item
    std::vector<Stop> stops;
    for (int item = 0; item < itemCount(); ++item) {
        const Item& each = sheet().items[static_cast<std::size_t>(item)];
        if (each.kind != Item::Kind::Lane && (!isFolded(each) || each.messages > 0)
            && each.events.last <= sheet().events.last)
            stops.emplace_back(each.events.last, item);
    }
    std::ranges::sort(stops);
    const auto cursor = std::ranges::find(stops, cursorItem(), &Stop::second);
    const auto after = cursor != stops.end()
        ? cursor + 1
        : std::ranges::upper_bound(stops, m_session.state().n, {}, &Stop::first);
    const auto from = cursor != stops.end() ? cursor : after;
    if (isForward ? after == stops.end() : from == stops.begin()) {
        m_band.reset();
        m_session.select({});
        return turnPage(isForward);
    }
    const int item = isForward ? after->second : (from - 1)->second;
    if (const Item& next = sheet().items[static_cast<std::size_t>(item)]; isFolded(next)) {
        m_band = next.events;
        viewport()->update();
    } else {
        selectItem(item);
    }
    if (const int now = cursorItem(); now >= 0)
        accessible::announce(this, now);
}

void StepsView::keyPressEvent(QKeyEvent* event)
{
    const int key =
        (event->modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier)) == Qt::NoModifier ? event->key() : 0;
    const bool isShifted = event->modifiers().testFlag(Qt::ShiftModifier);
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        isShifted ? scrollBy(key == Qt::Key_Left ? -stepsPerNotch : stepsPerNotch)
                  : moveCursor(key == Qt::Key_Right);
    } else if (key == Qt::Key_PageUp || key == Qt::Key_PageDown) {
        turnPage(key == Qt::Key_PageDown);
    } else if (key == Qt::Key_Home) {
        m_diagram.showFrom(1);
        outdate();
    } else if (key == Qt::Key_End) {
        follow();
    } else if (isZoomKey(*event) && event->key() == Qt::Key_0) {
        zoom(-m_zoom);
    } else if (isZoomKey(*event)) {
        zoom(event->key() == Qt::Key_Minus ? -1 : 1);
    } else if ((key == Qt::Key_Return || key == Qt::Key_Enter) && cursorItem() >= 0) {
        selectItem(cursorItem());
    } else if (key == Qt::Key_Escape) {
        m_band.reset();
        m_session.select({});
        outdate();
    } else {
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void StepsView::contextMenuEvent(QContextMenuEvent* event)
{
    if (!m_session.isOpen())
        return;
    const int item = event->reason() == QContextMenuEvent::Mouse ? itemAt(event->pos()) : -1;
    if (item >= 0 && !isFolded(sheet().items[static_cast<std::size_t>(item)]))
        selectItem(item);
    Q_EMIT menuWanted(event->globalPos());
}

bool StepsView::event(QEvent* event)
{
    if (claimsZoomKey(*event))
        return true;
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
        m_focusFrame.take(static_cast<const QFocusEvent&>(*event));
        m_band.reset();
        viewport()->update();
    } else if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
    return QAbstractScrollArea::event(event);
}

bool StepsView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Resize)
        outdate();
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto& help = static_cast<const QHelpEvent&>(*event);
    const int item = itemAt(help.pos());
    QString words = item >= 0 ? itemName(item) : QString();
    if (item >= 0 && sheet().items[static_cast<std::size_t>(item)].messages > 0)
        words += u'\n' + tr("Click to unfold them.");
    QToolTip::showText(help.globalPos(), words, this);
    return true;
}

} // namespace ui
