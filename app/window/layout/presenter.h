// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QPointer>
#include <QRect>

#include <functional>
#include <vector>

class QBoxLayout;
class QDockWidget;
class QKeyEvent;
class QMainWindow;
class QWidget;

namespace app {

class Ink;
class PresenterLine;
struct WindowContext;

// Before a class: the whole screen, large type, nothing but what is to be seen, and the keys of a clicker. Workspaces hides
// the bars meanwhile, and brings the panels back afterward.
class Presenter : public QObject {
    Q_OBJECT

public:
    struct Parts {
        std::vector<QDockWidget*> stays; // those that are seen
        std::function<void()> next, back; // a step, or a caption
        std::vector<QWidget*> captions{}; // They become children of the window, which the Footer places.
        QBoxLayout* home = nullptr;       // where they are otherwise
        QDockWidget* logs = nullptr;
        std::function<QSize()> logsRoom{}; // what their rows and columns need
    };

    Presenter(const WindowContext& context, Parts parts);

    bool isOn() const { return m_isOn; }
    bool isBlack() const;
    void enter();
    void leave();
    void toggle() { m_isOn ? leave() : enter(); }
    void setPanels(std::vector<QDockWidget*> panels); // replaces Parts::stays
    void setBlack(bool black); // as if the projector were off
    Ink& ink() const { return *m_ink; }
    PresenterLine& line() const { return *m_line; }

Q_SIGNALS:
    void entering(); // isOn() is true, but the window is still as it was
    void changed(); // it was entered or left

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Deed { None, Next, Back, Black, Escape };
    static Deed deedOf(const QKeyEvent& event);
    bool listens(const QObject* watched) const; // else the key means something else: in a line, in a dialog
    void perform(Deed deed);
    void declareActions();
    void endInnermost();
    void showPanels();
    void giveRoom(); // to the panels that stay: large type needs more of it
    void scaleType(QSize screen);

    const WindowContext& m_context;
    QMainWindow& m_window;
    Parts m_parts;
    QPointer<QWidget> m_black;
    Ink* m_ink;
    PresenterLine* m_line = nullptr;
    QRect m_place;
    Qt::WindowStates m_windowState;
    double m_fontScale = 1;
    QPointer<QWidget> m_focus;
    bool m_isOn = false;
};

} // namespace app
