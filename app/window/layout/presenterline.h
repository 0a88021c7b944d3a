// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include <QTimer>

class QLabel;
class QToolButton;

namespace ui {
class ElidedLabel;
} // namespace ui

namespace app {

struct WindowContext;

// The quiet line at the bottom of presenter mode. It says whether the run is paused and whether it has left the
// lesson's script, and has the buttons that a lecturer needs who has only a clicker and a pointer.
class PresenterLine : public QWidget {
    Q_OBJECT

public:
    explicit PresenterLine(const WindowContext& context); // All of its actions are declared by now.

    void setOffScript(bool isOff);
    void setNotice(const QString& words, bool isProblem); // of the status line, which is hidden
    void showKeys();                                      // for a moment

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QToolButton* addButton(const QString& action, Qt::ToolButtonStyle style);
    void showMore();
    void refresh();
    void fit();

    const WindowContext& m_context;
    QToolButton* m_play;
    QLabel* m_state;
    QLabel* m_offScript;
    ui::ElidedLabel* m_notice;
    QToolButton* m_more;
    QList<QToolButton*> m_views;
    QString m_noticeWords;
    bool m_isProblem = false;
    QTimer m_keysTimer;
};

} // namespace app
