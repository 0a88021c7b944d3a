// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/panels.h"
#include "app/window/windowcontext.h"

#include <optional>

namespace ui {
class TimelineView;
} // namespace ui

namespace app {

class LessonController;

// Arranges the panels: the default layout of each workspace, and how the user has changed it.
class Workspaces : public QObject {
    Q_OBJECT

public:
    // All panels must have been added.
    Workspaces(const WindowContext& context, LessonController& lessons, ui::TimelineView& timeline);

    void restore();
    void save();
    void defaultLayout();
    void revealTimeline();
    // Keeps the timeline as it is for a while. Afterwards, the panels get their sizes back if that is wanted,
    // unless the user has shown or hidden any.
    void holdLayout();
    void releaseLayout(bool restores);

Q_SIGNALS:
    void restored(); // A saved layout also shows or hides the toolbars.

private:
    struct Remembered {
        QByteArray state;
        QList<bool> hidden; // by panel
        bool needsTimeline = false;
    };

    [[nodiscard]] Remembered currentLayout() const;
    void declareWorkspaces();
    void declareToggles();
    void showWorkspace(Workspace workspace);
    void applyLayout(const QByteArray& state);
    void sizeDocks();
    void updateTimeline();
    [[nodiscard]] QDockWidget* dockNamed(const char* id) const;
    void makeRoomBelowLogs(QDockWidget* panel);
    void makeRoomForDiagram(QDockWidget* diagram);
    void takeRoomOfDiagram(QDockWidget* diagram);

    const WindowContext& m_context;
    QMainWindow& m_window;
    LessonController& m_lessons;
    ui::TimelineView& m_timeline;
    QList<QDockWidget*> m_lowered; // the panels that gave up height for the space-time diagram
    QList<int> m_heights;          // their former heights
    std::optional<Remembered> m_held;
    Workspace m_workspace = Workspace::Learn;
    bool m_needsTimeline = false; // even in Learn
};

} // namespace app
