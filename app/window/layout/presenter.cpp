// SPDX-License-Identifier: MIT
#include "app/window/layout/presenter.h"

#include "ui/theme/absolute.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QBoxLayout>
#include <QComboBox>
#include <QDockWidget>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMainWindow>
#include <QScreen>
#include <QWindow>

#include <algorithm>

namespace app {

namespace {

constexpr int hintMs = 6'000;
constexpr int resizedSoon = 150; // ms
constexpr double larger = 1.5;             // than the type that the person has chosen …
constexpr QSizeF slide(910, 560);         // … and growing with the screen, as if it showed a slide of this size

} // namespace

Presenter::Presenter(QMainWindow& window, ui::ThemeManager& themes, Parts parts)
    : QObject(&window), m_window(window), m_themes(themes), m_parts(std::move(parts))
{
    m_hintTimer.setSingleShot(true);
    m_hintTimer.setInterval(hintMs);
    connect(&m_hintTimer, &QTimer::timeout, this, [this] { delete m_hint; });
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
    m_fontScale = m_themes.fontScale();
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
    m_hint = new QLabel(tr("→  Next\n←  Back\nB  Blank screen\nEsc  Exit"), &m_window);
    m_hint->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_hint->setMargin(m_themes.theme().pixels(ui::SizeRole::Gap));
    ui::setKind(m_hint, "popover");
    m_hint->show();
    m_hintTimer.start();
    place();
    qApp->installEventFilter(this);
    Q_EMIT changed();
}

// The type grows no faster than the width or the height, so a larger screen never shows less.
void Presenter::scaleType(QSize screen)
{
    const double forScreen = std::min(screen.width() / slide.width(), screen.height() / slide.height());
    const double scale = std::clamp(std::max(m_fontScale * larger, forScreen), m_fontScale, ui::ThemeManager::largestFontScale);
    if (!qFuzzyCompare(scale, m_themes.fontScale()))
        m_themes.setFontScale(scale);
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
    m_hintTimer.stop();
    delete m_hint;
    setBlack(false);
    m_themes.setFontScale(m_fontScale);
    for (QWidget* caption : m_parts.captions) {
        const bool isShown = !caption->isHidden();
        m_parts.home->addWidget(caption);
        caption->setVisible(isShown);
    }
    m_window.setWindowState(m_windowState);
    if (!m_window.isFullScreen() && !m_window.isMaximized())
        m_window.setGeometry(m_place); // else it is moved down where a title bar might not fit
    Q_EMIT changed();
    (m_focus && m_focus->isVisible() ? m_focus.data() : m_parts.middle())->setFocus();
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
    place();
    m_black->show();
    if (m_parts.blanked)
        m_parts.blanked();
}

void Presenter::giveRoom()
{
    if (!m_isOn)
        return;
    // The picture is round and the screen is wide, so the logs cost it least at its side.
    const int title = 2 * m_window.fontMetrics().height();
    const QSize logs = m_parts.logsRoom() + QSize(m_themes.theme().pixels(ui::SizeRole::Gap), title);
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

void Presenter::place()
{
    if (m_hint) {
        m_hint->adjustSize();
        const int gap = m_themes.theme().pixels(ui::SizeRole::Gap);
        const QPoint corner = m_parts.middle()->mapTo(&m_window, m_parts.middle()->rect().bottomRight()); // where nothing else stands
        m_hint->move(corner.x() - m_hint->width() - gap, std::max(0, corner.y() - m_hint->height() - gap));
        m_hint->raise();
    }
    if (m_black) {
        m_black->setGeometry(m_window.rect());
        m_black->raise();
    }
}

// ------------------------------------------------------------ keys

// Clickers send Page up and down, or arrows, and a full stop or B for black.
Presenter::Deed Presenter::deedOf(const QKeyEvent& event)
{
    if ((event.modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier)) != Qt::NoModifier)
        return Deed::None;
    switch (event.key()) {
    case Qt::Key_PageDown:
    case Qt::Key_Right: return Deed::Next;
    case Qt::Key_PageUp:
    case Qt::Key_Left: return Deed::Back;
    case Qt::Key_B:
    case Qt::Key_Period: return Deed::Black;
    case Qt::Key_Escape: return Deed::Leave;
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
    delete m_hint;
    if (isBlack()) { // any key shows the picture first
        setBlack(false);
        if (deed != Deed::Leave)
            return;
    }
    switch (deed) {
    case Deed::Next: m_parts.next(); return;
    case Deed::Back: m_parts.back(); return;
    case Deed::Black: setBlack(true); return;
    case Deed::Leave: leave(); return;
    case Deed::None: return;
    }
}

bool Presenter::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize && (watched == &m_window || watched == m_parts.middle()))
        QTimer::singleShot(0, this, &Presenter::place);
    if (event->type() == QEvent::Resize && watched == &m_window) { // as on the way to a projector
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
    const bool holds = key->isAutoRepeat() && (deed == Deed::Black || deed == Deed::Leave);
    if (event->type() == QEvent::KeyPress && !holds)
        perform(deed);
    return true;
}

} // namespace app

#include "moc_presenter.cpp"
