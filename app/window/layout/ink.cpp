// SPDX-License-Identifier: MIT
#include "app/window/layout/ink.h"

#include "app/window/common/windowcontext.h"
#include "app/window/layout/stage.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"
#include "ui/theme/absolute.h"
#include "ui/theme/thememanager.h"

#include <QAbstractButton>
#include <QApplication>
#include <QDockWidget>
#include <QMainWindow>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QWindow>

namespace app {

namespace {

constexpr double spotShare = 0.16; // its radius, of the window's height: a node with its words, or three logs
constexpr float dimming = 0.55F;   // The rest stays readable.

} // namespace

Ink::Ink(const WindowContext& context) : QWidget(&context.window), m_context(context)
{
    setObjectName(QStringLiteral("ink"));
    setAttribute(Qt::WA_TransparentForMouseEvents);
    hide();
    connect(&context.session, &ui::Session::frameChanged, this, [this] {
        if (m_drawnAt && *m_drawnAt != shownInstant())
            erase();
    });
    connect(&context.session, &ui::Session::opened, this, &Ink::erase);
    connect(&context.session, &ui::Session::viewpointChanged, this, &Ink::erase);
    connect(&context.stage, &Stage::changed, this, &Ink::erase);
    connect(&context.picture, &ui::ClusterView::layoutChanged, this, &Ink::erase);
}

void Ink::setTool(Tool tool)
{
    m_tool = tool;
    m_pointer = parentWidget()->mapFromGlobal(QCursor::pos());
    m_drawnAt = shownInstant();
    tool == Tool::Pen ? parentWidget()->setCursor(Qt::CrossCursor) : parentWidget()->unsetCursor();
    refresh();
    m_context.actions.refresh();
}

void Ink::erase()
{
    if (m_strokes.empty())
        return;
    m_strokes.clear();
    refresh();
}

void Ink::putAway()
{
    erase();
    setTool(Tool::None);
}

Ink::Instant Ink::shownInstant() const
{
    return {m_context.session.state().n, m_context.session.playhead().count()};
}

QRect Ink::spot() const
{
    const QPointF corner = QPointF(1, 1) * spotShare * height();
    return QRectF(m_pointer - corner, m_pointer + corner).toAlignedRect();
}

double Ink::penWidth() const
{
    return m_context.themes.theme().scaled(3);
}

// While it has nothing to do, it costs the window neither painting nor filtering.
void Ink::refresh()
{
    const bool isInUse = m_tool != Tool::None || !m_strokes.empty();
    isInUse ? qApp->installEventFilter(this) : qApp->removeEventFilter(this);
    setGeometry(parentWidget()->rect());
    setVisible(isInUse);
    raise();
    update();
}

// Buttons keep working under the pen, so that the pointer can still go on, answer, and put the pen away.
bool Ink::draw(const QMouseEvent& event)
{
    const QPointF point = event.position();
    const bool isDrawing = !m_strokes.empty() && !m_drawnAt;
    if (isDrawing && point != m_strokes.back().last()) {
        const QPointF margin(2 * penWidth(), 2 * penWidth());
        const QRectF segment = QRectF(m_strokes.back().last(), point).normalized();
        m_strokes.back() << point;
        update(QRectF(segment.topLeft() - margin, segment.bottomRight() + margin).toAlignedRect());
    }
    if (event.button() != Qt::LeftButton)
        return isDrawing;
    if (event.type() == QEvent::MouseButtonRelease) {
        m_drawnAt = shownInstant();
        return isDrawing;
    }
    if (qobject_cast<QAbstractButton*>(parentWidget()->childAt(point.toPoint())) != nullptr)
        return false;
    if (m_context.session.isRunning())
        m_context.session.pause();
    m_drawnAt.reset();
    m_strokes.emplace_back() << point;
    refresh();
    return true;
}

bool Ink::eventFilter(QObject* watched, QEvent* event)
{
    using enum QEvent::Type;
    const QEvent::Type type = event->type();
    const bool isPanel = qobject_cast<QDockWidget*>(watched) != nullptr;
    if ((type == Resize && (watched == parent() || isPanel)) || (type == Move && isPanel) || type == Wheel) {
        erase();
        setGeometry(parentWidget()->rect());
    }
    if (type == ToolTip && m_tool != Tool::None) // It would cover what the lecturer points at.
        return qobject_cast<QAbstractButton*>(watched) == nullptr;
    const bool isOfMouse = type == MouseMove || type == MouseButtonPress || type == MouseButtonRelease
        || type == MouseButtonDblClick;
    // The window gets every move, also over a widget that does not track the pointer.
    if (!isOfMouse || watched != parentWidget()->windowHandle()
        || QApplication::activePopupWidget() != nullptr)
        return false;
    const auto& mouse = *static_cast<QMouseEvent*>(event);
    if (m_tool == Tool::Spotlight) {
        update(spot());
        m_pointer = mouse.position();
        update(spot());
    }
    return m_tool == Tool::Pen && draw(mouse);
}

void Ink::paintEvent(QPaintEvent* /*event*/)
{
    const ui::Theme& theme = m_context.themes.theme();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const QPolygonF& stroke : m_strokes) {
        // The pale edge sets the ink off from a cell of any color.
        for (const auto& [role, width] : {std::pair(ui::ColorRole::Surface, 1.7 * penWidth()),
                                          std::pair(ui::ColorRole::Fault, penWidth())}) {
            painter.setPen(QPen(theme.color(role), width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
            stroke.size() == 1 ? painter.drawPoint(stroke.first()) : painter.drawPolyline(stroke);
        }
    }
    if (m_tool != Tool::Spotlight)
        return;
    QPainterPath outside;
    outside.addRect(rect().united(spot()));
    outside.addEllipse(spot().adjusted(1, 1, -1, -1));
    QColor shade = ui::darkScreen();
    shade.setAlphaF(dimming);
    painter.fillPath(outside, shade);
}

} // namespace app
