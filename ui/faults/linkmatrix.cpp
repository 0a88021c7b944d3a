// SPDX-License-Identifier: MIT
#include "ui/faults/linkmatrix.h"

#include "raftcore/analysis/index/linkeffect.h"
#include "raftcore/analysis/narration/narrator.h"
#include "ui/session/session.h"
#include "ui/theme/keytext.h"
#include "ui/theme/thememanager.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QToolTip>

#include <cmath>

namespace ui {

namespace command = raft::cluster::command;
using raft::index::LinkFaults;
using raft::index::LinkState;

namespace {

constexpr double flatness = 0.74; // of a cell: its height, in widths

// A cross for a blocked link, a pause sign for a held one and a wave for a degraded one, so that color is not the only cue.
void drawSign(QPainter& painter, const QRectF& cell, LinkState state)
{
    const QPointF c = cell.center();
    const double arm = cell.height() * 0.24;
    if (state == LinkState::Blocked) {
        painter.drawLine(c + QPointF(-arm, -arm), c + QPointF(arm, arm));
        painter.drawLine(c + QPointF(-arm, arm), c + QPointF(arm, -arm));
    } else if (state == LinkState::Held) {
        painter.drawLine(c + QPointF(-2.5, -arm), c + QPointF(-2.5, arm));
        painter.drawLine(c + QPointF(2.5, -arm), c + QPointF(2.5, arm));
    } else if (state == LinkState::Degraded) {
        QPainterPath wave(c - QPointF(1.4 * arm, 0));
        wave.cubicTo(c - QPointF(0.3 * arm, 2.2 * arm), c + QPointF(0.3 * arm, 2.2 * arm), c + QPointF(1.4 * arm, 0));
        painter.strokePath(wave, painter.pen());
    }
}

} // namespace

LinkMatrix::LinkMatrix(Session& session, ThemeManager& themes, QWidget* parent) : QWidget(parent), m_session(session), m_themes(themes)
{
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    accessible::install();
    nameIt();
    connect(&m_session, &Session::refreshed, this, qOverload<>(&QWidget::update));
    connect(&m_session, &Session::hoverChanged, this, qOverload<>(&QWidget::update));
    connect(&m_session, &Session::opened, this, &QWidget::updateGeometry);
    connect(&m_themes, &ThemeManager::changed, this, [this] {
        updateGeometry();
        update();
    });
}

double LinkMatrix::nameWidth() const
{
    const auto& nodes = m_session.state().nodes;
    return nodes.empty() ? 0 : QFontMetricsF(m_themes.theme().font(FontRole::Caption)).horizontalAdvance(text::of(nodes.back().id));
}

double LinkMatrix::labelWidth() const
{
    return m_session.state().nodes.size() > 15 ? nameWidth() + 6 : m_themes.theme().scaled(30);
}

double LinkMatrix::pitchIn(double width) const
{
    const auto n = static_cast<double>(std::max<std::size_t>(1, m_session.state().nodes.size()));
    return std::min(m_themes.theme().scaled(34), (width - labelWidth() - 2) / n);
}

double LinkMatrix::pitch() const
{
    const auto n = static_cast<double>(std::max<std::size_t>(1, m_session.state().nodes.size()));
    return std::min(pitchIn(width()), (height() - m_themes.theme().scaled(18)) / (n * flatness)); // the last row is never cut off
}

int LinkMatrix::heightForWidth(int width) const
{
    const auto n = static_cast<double>(m_session.state().nodes.size());
    return static_cast<int>(std::ceil(n * pitchIn(width) * flatness + m_themes.theme().scaled(20)));
}

QSize LinkMatrix::sizeHint() const
{
    const int width = static_cast<int>(m_themes.theme().scaled(200));
    return {width, heightForWidth(width)};
}

QSize LinkMatrix::minimumSizeHint() const
{
    return {120, 60}; // cells shrink before anything is cut off
}

QRectF LinkMatrix::rectOf(Cell cell) const
{
    const double p = pitch(), h = p * flatness;
    const double gap = p > 16 ? 2.5 : 0.75;
    return QRectF(labelWidth() + static_cast<double>(cell.to) * p, m_themes.theme().scaled(18) + static_cast<double>(cell.from) * h, p, h)
        .adjusted(gap, gap, -gap, -gap);
}

std::optional<LinkMatrix::Cell> LinkMatrix::cellAt(QPointF point) const
{
    const std::size_t n = m_session.state().nodes.size();
    const double x = (point.x() - labelWidth()) / pitch(), y = (point.y() - m_themes.theme().scaled(18)) / (pitch() * flatness);
    if (x < 0 || y < 0 || x >= static_cast<double>(n) || y >= static_cast<double>(n))
        return std::nullopt;
    const Cell cell{static_cast<std::size_t>(y), static_cast<std::size_t>(x)};
    return cell.from == cell.to ? std::nullopt : std::optional(cell);
}

void LinkMatrix::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Theme& theme = m_themes.theme();
    const raft::trace::ClusterState& state = m_session.state();
    const std::size_t n = state.nodes.size();
    const bool roomy = pitch() > 16;
    QFont names = theme.font(FontRole::Caption);
    if (roomy && n > 0) { // no wider than their columns
        const int wide = QFontMetrics(names).horizontalAdvance(text::of(state.nodes[n - 1].id));
        if (wide > pitch() - 3)
            names.setPixelSize(std::max(8, static_cast<int>(names.pixelSize() * (pitch() - 3) / wide)));
    }
    painter.setFont(names);
    const auto* hovered = std::get_if<LinkRef>(&m_session.hovered());
    const std::size_t named = roomy ? 1 : pitch() * 5 > nameWidth() + 4 ? 5 : 10; // each so many-th row and column
    for (std::size_t i = 0; i < n; ++i) {
        const QString name = text::of(state.nodes[i].id);
        const QRectF column = rectOf({0, i}), row = rectOf({i, 0});
        painter.setPen(theme.color(ColorRole::TextMuted));
        if (i % named != 0)
            continue;
        painter.drawText(QRectF(column.left() - 10, 0, column.width() + 20, theme.scaled(17)), static_cast<int>(Qt::AlignCenter) | Qt::TextDontClip, name);
        painter.drawText(QRectF(0, row.top() - 4, labelWidth() - 4, row.height() + 8), Qt::AlignVCenter | Qt::AlignLeft, name);
    }
    const LinkFaults faults(state, m_session.playhead());
    for (std::size_t from = 0; from < n; ++from) {
        for (std::size_t to = 0; to < n; ++to) {
            if (from == to)
                continue;
            const raft::NodeId &a = state.nodes[from].id, &b = state.nodes[to].id;
            const bool isPainted = std::ranges::contains(m_painted, Cell{from, to});
            const LinkState link = !isPainted ? faults.effectOn(a, b).state : *m_painting ? LinkState::Blocked : LinkState::Working;
            const QRectF rect = rectOf({from, to});
            const QColor line = theme.color(link == LinkState::Working ? ColorRole::Good : ColorRole::Fault);
            const bool hot = (hovered && hovered->from == a && hovered->to == b) || (hasFocus() && m_cursor == Cell{from, to});
            painter.setPen(QPen(hot ? theme.color(ColorRole::Focus) : line, hot ? 2.0 : 1.2));
            painter.setBrush(theme.color(link == LinkState::Working ? ColorRole::GoodSoft : link == LinkState::Degraded ? ColorRole::Surface : ColorRole::FaultSoft));
            painter.drawRoundedRect(rect, roomy ? 4 : 1, roomy ? 4 : 1);
            if (!roomy)
                continue;
            painter.setPen(QPen(line, 1.6, Qt::SolidLine, Qt::RoundCap));
            drawSign(painter, rect, link);
        }
    }
}

void LinkMatrix::toggle(Cell cell, bool hold)
{
    const raft::trace::ClusterState& state = m_session.state();
    const raft::NodeId from = state.nodes[cell.from].id, to = state.nodes[cell.to].id;
    if (hold)
        m_session.submit(command::HoldLink{from, to, !state.isHeld(from, to)});
    else
        m_session.submit(command::CutLink{from, to, !state.isCut(from, to)});
}

void LinkMatrix::hoverCell(std::optional<Cell> cell)
{
    const auto& nodes = m_session.state().nodes;
    m_session.hover(cell ? Subject(LinkRef{nodes[cell->from].id, nodes[cell->to].id}) : Subject{});
}

void LinkMatrix::mousePressEvent(QMouseEvent* event)
{
    const auto cell = cellAt(event->position());
    if (!cell || event->button() != Qt::LeftButton)
        return;
    m_cursor = *cell;
    const bool hold = event->modifiers().testFlag(Qt::ControlModifier);
    const auto& nodes = m_session.state().nodes;
    if (hold)
        return toggle(*cell, true);
    m_painting = !m_session.state().isCut(nodes[cell->from].id, nodes[cell->to].id);
    m_painted = {*cell};
    update();
}

void LinkMatrix::mouseMoveEvent(QMouseEvent* event)
{
    const auto cell = cellAt(event->position());
    hoverCell(cell);
    if (!m_painting || !cell || std::ranges::contains(m_painted, *cell))
        return;
    m_painted.push_back(*cell);
    update();
}

void LinkMatrix::mouseReleaseEvent(QMouseEvent*)
{
    const bool cuts = std::exchange(m_painting, std::nullopt).value_or(false);
    const auto& nodes = m_session.state().nodes;
    std::vector<raft::cluster::Command> commands;
    for (const auto [from, to] : std::exchange(m_painted, {})) {
        if (std::max(from, to) < nodes.size() && m_session.state().isCut(nodes[from].id, nodes[to].id) != cuts)
            commands.emplace_back(command::CutLink{nodes[from].id, nodes[to].id, cuts});
    }
    update();
    m_session.submitAll(commands);
}

void LinkMatrix::keyPressEvent(QKeyEvent* event)
{
    const std::size_t n = m_session.state().nodes.size();
    if (n < 2) {
        QWidget::keyPressEvent(event);
        return;
    }
    if (m_cursor.from >= n || m_cursor.to >= n) // another cluster, or an instant before a server was added
        m_cursor = {0, 1};
    switch (event->key()) {
    case Qt::Key_Left:
    case Qt::Key_Right:
    case Qt::Key_Up:
    case Qt::Key_Down: moveCursor(event->key()); break;
    case Qt::Key_Return:
    case Qt::Key_Enter: toggle(m_cursor, event->modifiers().testFlag(Qt::ControlModifier)); break;
    default: QWidget::keyPressEvent(event);
    }
}

// Past the diagonal, where there is no link; of two nodes the other link is the only other one.
void LinkMatrix::moveCursor(int key)
{
    const std::size_t n = m_session.state().nodes.size();
    Cell next = m_cursor;
    std::size_t& place = key == Qt::Key_Left || key == Qt::Key_Right ? next.to : next.from;
    const std::size_t step = key == Qt::Key_Right || key == Qt::Key_Down ? 1 : n - 1;
    do
        place = (place + step) % n;
    while (next.from == next.to);
    if (next == m_cursor)
        std::swap(next.from, next.to);
    selectItem(static_cast<int>(next.from * (n - 1) + next.to - (next.to > next.from ? 1 : 0)));
}

int LinkMatrix::itemCount() const
{
    const auto n = static_cast<int>(m_session.state().nodes.size());
    return n * (n - 1);
}

LinkMatrix::Cell LinkMatrix::cellOf(int item) const
{
    const std::size_t others = m_session.state().nodes.size() - 1, at = static_cast<std::size_t>(item);
    const std::size_t from = at / others, to = at % others;
    return {from, to < from ? to : to + 1};
}

QString LinkMatrix::itemName(int item) const
{
    return item >= 0 && item < itemCount() ? describe(cellOf(item)) : QString();
}

QRect LinkMatrix::itemRect(int item) const
{
    return item >= 0 && item < itemCount() ? rectOf(cellOf(item)).toAlignedRect() : QRect();
}

bool LinkMatrix::isItemSelected(int item) const
{
    return item >= 0 && item < itemCount() && cellOf(item) == m_cursor;
}

void LinkMatrix::selectItem(int item)
{
    if (item < 0 || item >= itemCount())
        return;
    m_cursor = cellOf(item);
    accessible::announce(this, item);
    update();
}

void LinkMatrix::leaveEvent(QEvent*)
{
    hoverCell(std::nullopt);
}

void LinkMatrix::nameIt()
{
    setAccessibleName(tr("Links, from row to column"));
    setAccessibleDescription(tr("Arrow keys select a link. Return cuts or restores it. %1+Return holds or releases its packets.").arg(controlKeyText()));
}

QString LinkMatrix::describe(Cell cell) const
{
    const raft::trace::ClusterState& state = m_session.state();
    const raft::NodeId &from = state.nodes[cell.from].id, &to = state.nodes[cell.to].id;
    const QString a = text::of(from), b = text::of(to);
    if (state.isCut(from, to))
        return tr("%1 → %2 is cut. Click to restore it.").arg(a, b);
    if (state.isHeld(from, to))
        return tr("%1 → %2 is holding packets. %3+click to release them.").arg(a, b, controlKeyText());
    const raft::index::LinkEffect effect = LinkFaults(state, m_session.playhead()).effectOn(from, to);
    if (effect.state == LinkState::Working)
        return tr("%1 → %2 is working. Click to cut it, or %3+click to hold its packets.").arg(a, b, controlKeyText());
    TextList causes;
    for (const raft::trace::Fault* cause : effect.causes)
        causes.push_back(Narrator::fault(*cause));
    return (effect.state == LinkState::Blocked ? tr("%1 → %2 drops every packet: %3.", "from, to, faults")
            : effect.state == LinkState::Held  ? tr("%1 → %2 is holding packets: %3.", "from, to, faults")
                                               : tr("%1 → %2 is degraded: %3.", "from, to, faults"))
        .arg(a, b, QString(Text::join(causes, "; ")));
}

bool LinkMatrix::event(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        if (const auto cell = cellAt(help->pos()))
            QToolTip::showText(help->globalPos(), describe(*cell), this);
        else
            QToolTip::hideText();
        return true;
    }
    if (event->type() == QEvent::LanguageChange)
        nameIt();
    return QWidget::event(event);
}

} // namespace ui
