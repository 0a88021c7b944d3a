// SPDX-License-Identifier: MIT
#include "ui/logs/minimapview.h"

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/logs/logsgeometry.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace ui {

using logs::Minimap;
using raft::Index;

namespace {

constexpr double laneMargin = 3;   // above and below the lanes, for the frame around what is seen
constexpr double narrowestFrame = 7;

} // namespace

MinimapView::MinimapView(Session& session, ThemeManager& themes, QWidget* parent) : QWidget(parent), m_session(session), m_themes(themes)
{
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    connect(&m_session.bookmarks(), &Bookmarks::changed, this, qOverload<>(&QWidget::update));
    connect(&m_session, &Session::opened, this, [this] {
        m_map = {};
    });
    retranslate();
}

void MinimapView::retranslate()
{
    setAccessibleName(tr("Overview of all logs"));
    setAccessibleDescription(tr("Left and Right scroll by a page. Home and End go to the first and last entry."));
}

void MinimapView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

int MinimapView::heightFor(const Theme& theme, std::size_t nodes)
{
    const auto count = static_cast<double>(std::max<std::size_t>(1, nodes));
    return static_cast<int>(std::ceil(std::clamp(count * theme.scaled(4), theme.scaled(12), std::max(theme.scaled(26), count)) + 2 * laneMargin));
}

QSize MinimapView::sizeHint() const
{
    return {200, heightFor(m_themes.theme(), m_session.shownState().nodes.size())};
}

double MinimapView::laneHeight() const
{
    return (height() - 2 * laneMargin) / static_cast<double>(std::max<std::size_t>(1, m_map.lanes().size()));
}

void MinimapView::show(const Seen& seen)
{
    m_map.update(m_session.shownState(), std::max(1, width()));
    m_seen = seen;
    update();
}

// ------------------------------------------------------------ painting

void MinimapView::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const Theme& theme = m_themes.theme();
    painter.fillRect(rect(), theme.color(ColorRole::Surface));
    painter.fillRect(QRectF(0, laneMargin, width(), height() - 2 * laneMargin), theme.color(ColorRole::Sunken));
    const double lane = laneHeight();
    for (std::size_t i = 0; i < m_map.lanes().size(); ++i) // a hairline of the ground between two, where there is room
        drawLane(painter, m_map.lanes()[i], laneMargin + static_cast<double>(i) * lane, lane >= 3 ? lane - 1 : lane);
    painter.setRenderHint(QPainter::Antialiasing);
    drawBookmarks(painter);
    drawSeen(painter);
}

// Runs of a term in its colour, paler where it is not committed; then the edge of what is, and what differs.
void MinimapView::drawLane(QPainter& painter, const Minimap::Lane& lane, double top, double height) const
{
    const Theme& theme = m_themes.theme();
    const double committed = m_map.xOf(lane.commit.next());
    const std::vector<raft::Term>& terms = lane.terms;
    const auto fill = [&](double from, double to, const QColor& color) {
        if (to > from)
            painter.fillRect(QRectF(from, top, to - from, height), color);
    };
    for (std::size_t from = lane.readFrom; from < terms.size();) {
        std::size_t to = from + 1;
        while (to < terms.size() && terms[to] == terms[from])
            ++to;
        const auto left = static_cast<double>(from), right = std::min(static_cast<double>(to), m_map.xOf(lane.last.next()));
        fill(left, std::min(right, committed), theme.termColor(terms[from].value()));
        fill(std::max(left, committed), right, theme.termFill(terms[from].value()));
        from = to;
    }
    if (!lane.snapshotTo.isZero())
        fill(0, m_map.xOf(lane.snapshotTo.next()), theme.color(ColorRole::Outline, 0.55));
    if (!lane.differsFrom.isZero()) {
        const double left = std::min(m_map.xOf(lane.differsFrom), m_map.xOf(lane.last.next()) - 3);
        fill(left, m_map.xOf(lane.last.next()), theme.color(ColorRole::Fault));
    }
    if (!lane.commit.isZero())
        fill(committed - 1, committed + 0.5, theme.color(ColorRole::Text));
}

// Pennants as on the timeline, at the entry that had been committed then.
void MinimapView::drawBookmarks(QPainter& painter)
{
    const Theme& theme = m_themes.theme();
    const double wide = theme.scaled(6), high = theme.scaled(6);
    for (const Bookmark& bookmark : m_session.bookmarks().list()) {
        const Index index = m_session.index().timeline().highestCommitAt(bookmark.at);
        if (index.isZero() || !m_session.viewpoint().isEmpty() || index > logs::lastIndexOf(m_session.shownState()))
            continue;
        const double x = std::floor(m_map.xOf(index.next())) + 0.5;
        painter.setPen(QPen(theme.color(ColorRole::Accent), 1));
        painter.drawLine(QPointF(x, 0), QPointF(x, height()));
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme.color(ColorRole::Accent));
        painter.drawPolygon(QPolygonF({QPointF(x, 0), QPointF(x + wide, high / 2), QPointF(x, high)}));
    }
}

void MinimapView::drawSeen(QPainter& painter) const
{
    const Theme& theme = m_themes.theme();
    double left = m_map.xOf(m_seen.from), right = m_map.xOf(m_seen.to);
    if (right - left < narrowestFrame) {
        const double middle = std::clamp((left + right) / 2, narrowestFrame / 2, width() - narrowestFrame / 2);
        left = middle - narrowestFrame / 2;
        right = middle + narrowestFrame / 2;
    }
    const double lane = laneHeight();
    const QRectF frame(QPointF(left, std::max(0.0, m_seen.firstRow * lane)), QPointF(std::min<double>(right, width()), std::min<double>(height(), m_seen.endRow * lane + 2 * laneMargin)));
    painter.setBrush(theme.color(ColorRole::Text, 0.1));
    painter.setPen(QPen(theme.color(hasFocus() ? ColorRole::Focus : ColorRole::Text), hasFocus() ? 2 : 1.4));
    painter.drawRoundedRect(frame.adjusted(1, 1, -1, -1), 3, 3);
}

// ------------------------------------------------------------ pointer and keys

void MinimapView::go(QPointF point)
{
    const double index = 1 + point.x() * static_cast<double>(m_map.capacity()) / std::max(1, width());
    Q_EMIT wanted(index, (point.y() - laneMargin) / laneHeight());
}

void MinimapView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        go(event->position());
}

void MinimapView::mouseMoveEvent(QMouseEvent* event)
{
    if (event->buttons().testFlag(Qt::LeftButton))
        go(event->position());
}

void MinimapView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
    case Qt::Key_PageUp: Q_EMIT stepped(-1); return;
    case Qt::Key_Right:
    case Qt::Key_PageDown: Q_EMIT stepped(1); return;
    case Qt::Key_Home: Q_EMIT endWanted(false); return;
    case Qt::Key_End: Q_EMIT endWanted(true); return;
    default: QWidget::keyPressEvent(event);
    }
}

bool MinimapView::event(QEvent* event)
{
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut)
        update();
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), tr("All logs, one line per node. Click to go to index %1, or drag to scroll.").arg(text::of(m_map.indexAt(help->pos().x()))), this);
    return true;
}

} // namespace ui
