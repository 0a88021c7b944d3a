// SPDX-License-Identifier: MIT
#include "app/window/layout/onscreen.h"

#include <QEvent>
#include <QLayout>
#include <QScreen>
#include <QWidget>
#include <QWindow>

namespace app {

namespace {

class ScreenKeeper : public QObject {
public:
    explicit ScreenKeeper(QWidget& window) : QObject(&window), m_window(window) { }

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        if (event->type() == QEvent::Show) {
            connect(m_window.windowHandle(), &QWindow::screenChanged, this, &ScreenKeeper::followScreen,
                    Qt::UniqueConnection);
            followScreen();
        } else if (event->type() == QEvent::LayoutRequest && m_window.isVisible()) {
            limitMinimum();
        }
        return false;
    }

private:
    [[nodiscard]] QSize room() const
    {
        return m_window.screen()->availableSize() - (m_window.frameSize() - m_window.size());
    }

    void limitMinimum() { m_window.setMinimumSize(m_window.layout()->totalMinimumSize().boundedTo(room())); }

    void followScreen()
    {
        connect(m_window.screen(), &QScreen::availableGeometryChanged, this, &ScreenKeeper::followScreen,
                Qt::UniqueConnection);
        m_window.setMinimumSize(m_window.minimumSize().boundedTo(room()));
        const QSize size = m_window.size().boundedTo(room());
        if (size == m_window.size() || m_window.isMaximized() || m_window.isFullScreen())
            return;
        m_window.resize(size);
        m_window.move(m_window.screen()->availableGeometry().topLeft());
    }

    QWidget& m_window;
};

} // namespace

void keepOnScreen(QWidget& window)
{
    // The window manager adds a title bar and borders, whose size is not known yet.
    constexpr QSize frame(16, 56);
    window.layout()->setSizeConstraint(QLayout::SetNoConstraint);
    window.installEventFilter(new ScreenKeeper(window));
    if (!window.isMaximized() && !window.isFullScreen())
        window.resize(window.size().boundedTo(window.screen()->availableSize() - frame));
}

} // namespace app
