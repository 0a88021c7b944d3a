// SPDX-License-Identifier: MIT
#include "app/window/layout/presenter.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/windowcontext.h"
#include "app/window/document/comparison.h"
#include "app/window/layout/ink.h"
#include "app/window/layout/presenterline.h"
#include "app/window/layout/stage.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"
#include "ui/theme/absolute.h"
#include "ui/theme/thememanager.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QBoxLayout>
#include <QComboBox>
#include <QDockWidget>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMainWindow>
#include <QScreen>
#include <QTimer>
#include <QWindow>

#include <algorithm>

namespace app {

namespace {

constexpr int resizedSoon = 150; // ms
constexpr double larger = 1.5;             // than the type that the person has chosen …
constexpr QSizeF slide(910, 560);         // … and growing with the screen, as if it showed a slide of this size

} // namespace

Presenter::Presenter(const WindowContext& context, Parts parts)
    : QObject(&context.window), m_context(context), m_window(context.window), m_parts(std::move(parts)), m_ink(new Ink(context))
{
    declareActions();
    m_line = new PresenterLine(context);
}

void Presenter::declareActions()
{
    ActionBuilder(m_context.actions, QStringLiteral("view"), "view.presenter", "presentation")
        .words(QT_TRANSLATE_NOOP("app::actions", "Presenter mode"),
               QT_TRANSLATE_NOOP("app::actions", "Shows the cluster, logs and caption full screen in large type. Works with a presentation remote; Esc exits."))
        .keys({QKeySequence(Qt::Key_F5)})
        .checkedIf([this] { return m_isOn; })
        .does([this] { toggle(); });
    const auto addTool = [this](ActionBuilder action, Ink::Tool tool) {
        action
            .unless(
                [this] { return m_isOn ? std::nullopt : std::optional(tr("Start presenter mode first.")); })
            .checkedIf([this, tool] { return m_ink->tool() == tool; })
            .does([this, tool] { m_ink->setTool(m_ink->tool() == tool ? Ink::Tool::None : tool); });
    };
    addTool(ActionBuilder(m_context.actions, QStringLiteral("view"), "view.pen", "pen")
                .words(QT_TRANSLATE_NOOP("app::actions", "Pen"), QT_TRANSLATE_NOOP("app::actions", "Draws over any view. The ink goes when the picture moves on."))
                .keys({QKeySequence(Qt::Key_F7)}),
            Ink::Tool::Pen);
    addTool(ActionBuilder(m_context.actions, QStringLiteral("view"), "view.spotlight", "focus-centered")
                .words(QT_TRANSLATE_NOOP("app::actions", "Spotlight"), QT_TRANSLATE_NOOP("app::actions", "Dims everything but a circle around the pointer."))
                .keys({QKeySequence(Qt::Key_F8)}),
            Ink::Tool::Spotlight);
}

bool Presenter::isBlack() const
{
    return m_black != nullptr;
}

void Presenter::enter()
{
    if (m_isOn)
        return;
    m_isOn = true;
    m_windowState = m_window.windowState();
    m_place = m_window.geometry();
    m_fontScale = m_context.themes.fontScale();
    m_focus = m_window.focusWidget();
    Q_EMIT entering();
    for (QWidget* caption : m_parts.captions) {
        const bool isShown = !caption->isHidden();
        caption->setParent(&m_window);
        caption->setVisible(isShown);
    }
    showPanels();
    scaleType(m_window.screen()->size());
    m_window.setWindowState(m_windowState | Qt::WindowFullScreen);
    m_context.picture.setPresenting(true);
    m_line->show();
    m_line->showKeys();
    qApp->installEventFilter(this);
    Q_EMIT changed();
}

// The type grows no faster than the width or the height, so a larger screen never shows less.
void Presenter::scaleType(QSize screen)
{
    const double forScreen = std::min(screen.width() / slide.width(), screen.height() / slide.height());
    const double scale = std::clamp(std::max(m_fontScale * larger, forScreen), m_fontScale, ui::ThemeManager::largestFontScale);
    if (!qFuzzyCompare(scale, m_context.themes.fontScale()))
        m_context.themes.setFontScale(scale);
}

void Presenter::setPanels(std::vector<QDockWidget*> panels)
{
    if (panels == m_parts.stays)
        return giveRoom();
    m_parts.stays = std::move(panels);
    if (m_isOn)
        showPanels();
}

// A clicker cannot switch tabs, so each panel gets its own place beside the picture. Only the timeline stays below it.
void Presenter::showPanels()
{
    for (QDockWidget* dock : m_window.findChildren<QDockWidget*>(QString(), Qt::FindDirectChildrenOnly))
        dock->hide();
    for (QDockWidget* dock : m_parts.stays) {
        dock->setFloating(false);
        if (dock->objectName() != QLatin1String("time"))
            m_window.addDockWidget(Qt::RightDockWidgetArea, dock, Qt::Vertical);
        dock->show();
    }
    for (const int after : {0, resizedSoon}) // the window system makes the window larger when it likes
        QTimer::singleShot(after, this, &Presenter::giveRoom);
}

void Presenter::leave()
{
    if (!m_isOn)
        return;
    m_isOn = false;
    qApp->removeEventFilter(this);
    m_context.picture.setPresenting(false);
    m_line->hide();
    m_ink->putAway();
    setBlack(false);
    m_context.themes.setFontScale(m_fontScale);
    for (QWidget* caption : m_parts.captions) {
        const bool isShown = !caption->isHidden();
        m_parts.home->addWidget(caption);
        caption->setVisible(isShown);
    }
    m_window.setWindowState(m_windowState);
    if (!m_window.isFullScreen() && !m_window.isMaximized())
        m_window.setGeometry(m_place); // else it is moved down where a title bar might not fit
    Q_EMIT changed();
    (m_focus && m_focus->isVisible() ? m_focus.data() : &m_context.stage.middle())->setFocus();
}

void Presenter::setBlack(bool black)
{
    if (black == isBlack() || (black && !m_isOn))
        return;
    if (!black) {
        m_black->hide();
        m_black->deleteLater(); // a click on it may be on its way
        m_black = nullptr;
        return;
    }
    m_black = new QWidget(&m_window);
    QPalette night;
    night.setColor(QPalette::Window, ui::darkScreen());
    m_black->setPalette(night);
    m_black->setAutoFillBackground(true);
    m_black->setCursor(Qt::BlankCursor);
    m_black->setAccessibleName(tr("The screen is blank. Press B to continue."));
    m_black->setGeometry(m_window.rect());
    m_black->show();
    if (m_context.session.isOnWay())
        m_context.session.pause();
}

void Presenter::giveRoom()
{
    if (!m_isOn)
        return;
    // The picture is round and the screen is wide, so the logs cost it least at its side.
    const int title = 2 * m_window.fontMetrics().height();
    const QSize logs = m_parts.logsRoom() + QSize(m_context.themes.theme().pixels(ui::SizeRole::Gap), title);
    QList<QDockWidget*> beside;
    int width = 0;
    for (QDockWidget* dock : m_parts.stays) {
        if (m_window.dockWidgetArea(dock) != Qt::RightDockWidgetArea) {
            m_window.resizeDocks({dock}, {std::clamp(dock->widget()->sizeHint().height(), 1, std::max(1, m_window.height() / 5))}, Qt::Vertical);
            continue;
        }
        beside << dock;
        width = std::max(width, dock == m_parts.logs ? logs.width() : m_window.width() * 2 / 5);
    }
    if (beside.isEmpty())
        return;
    m_window.resizeDocks(beside, QList<int>(beside.size(), std::min(width, m_window.width() / 2)), Qt::Horizontal);
    const int column = m_window.contentsRect().height();
    const int ofLogs = beside.contains(m_parts.logs) ? std::min(logs.height(), column / 2) : 0;
    const int others = std::max(1, static_cast<int>(beside.size()) - (ofLogs > 0 ? 1 : 0));
    QList<int> heights;
    for (const QDockWidget* dock : beside)
        heights << (dock == m_parts.logs ? ofLogs : (column - ofLogs) / others);
    m_window.resizeDocks(beside, heights, Qt::Vertical);
}

// ------------------------------------------------------------ keys

// Clickers send Page up and down, or arrows, and a full stop or B for black.
Presenter::Deed Presenter::deedOf(const QKeyEvent& event)
{
    if ((event.modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier)) != Qt::NoModifier)
        return Deed::None;
    switch (event.key()) {
    case Qt::Key_PageDown:
    case Qt::Key_Down:
    case Qt::Key_Right: return Deed::Next;
    case Qt::Key_PageUp:
    case Qt::Key_Up:
    case Qt::Key_Left: return Deed::Back;
    case Qt::Key_B:
    case Qt::Key_Period: return Deed::Black;
    case Qt::Key_Escape: return QGuiApplication::mouseButtons() == Qt::NoButton ? Deed::Escape : Deed::None; // It cancels a drag.
    default: return Deed::None;
    }
}

bool Presenter::listens(const QObject* watched) const
{
    const auto* widget = qobject_cast<const QWidget*>(watched);
    const bool isHere = watched == m_window.windowHandle() || (widget && widget->window() == &m_window);
    if (!isHere || QApplication::activePopupWidget() || QApplication::activeModalWidget())
        return false;
    const QWidget* focus = m_window.focusWidget();
    const bool isTyping = focus && focus->isVisible()
                          && (qobject_cast<const QLineEdit*>(focus) || qobject_cast<const QAbstractSpinBox*>(focus) || qobject_cast<const QComboBox*>(focus));
    return !isTyping;
}

void Presenter::perform(Deed deed)
{
    if (isBlack()) // any key shows the picture first
        return setBlack(false);
    switch (deed) {
    case Deed::Next: m_parts.next(); return;
    case Deed::Back: m_parts.back(); return;
    case Deed::Black: setBlack(true); return;
    case Deed::Escape: endInnermost(); return;
    case Deed::None: return;
    }
}

// An experiment is not among these, because some clickers send Esc.
void Presenter::endInnermost()
{
    ui::Session& session = m_context.session;
    const auto isOpenedByHand = [this](QDockWidget* dock) { return !dock->isHidden() && !std::ranges::contains(m_parts.stays, dock); };
    if (m_ink->tool() != Ink::Tool::None || m_ink->hasStrokes()) {
        m_ink->putAway();
    } else if (std::ranges::any_of(m_window.findChildren<QDockWidget*>(Qt::FindDirectChildrenOnly), isOpenedByHand)) {
        m_context.stage.middle().setFocus();
        showPanels();
    } else if (session.hasChosenViewpoint()) {
        session.seeAs({});
    } else if (session.selected() != ui::Subject()) {
        session.select({});
    } else if (m_context.comparison.isOn()) {
        m_context.comparison.end();
    } else {
        leave();
    }
}

bool Presenter::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize && watched == &m_window) { // as on the way to a projector
        if (m_black)
            m_black->setGeometry(m_window.rect());
        QTimer::singleShot(0, this, [this] {
            if (m_isOn)
                scaleType(m_window.size());
            QTimer::singleShot(0, this, &Presenter::giveRoom); // after the layout
        });
    }
    if (m_black && watched == m_black.data() && event->type() == QEvent::MouseButtonPress) {
        setBlack(false);
        return true;
    }
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride)
        return QObject::eventFilter(watched, event);
    const auto* key = static_cast<const QKeyEvent*>(event);
    const Deed deed = deedOf(*key);
    if (deed == Deed::None || !listens(watched))
        return QObject::eventFilter(watched, event);
    event->accept(); // no shortcut of the window
    const bool holds = key->isAutoRepeat() && (deed == Deed::Black || deed == Deed::Escape);
    if (event->type() == QEvent::KeyPress && !holds)
        perform(deed);
    return true;
}

} // namespace app
