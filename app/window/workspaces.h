// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/defaultlayout.h"

#include <optional>

namespace ui {
class TimelineView;
} // namespace ui

namespace app {

class Comparison;
class LessonController;

// Switches between the workspaces, and remembers how the user has changed each. Panels keep their default widths until
// the user drags a vertical separator, and their default heights until the user drags a horizontal one.
class Workspaces : public QObject {
    Q_OBJECT

public:
    // All panels must have been added.
    Workspaces(const WindowContext& context, LessonController& lessons, const Comparison& comparison,
               ui::TimelineView& timeline, const ui::LogsView& logs);

    void restore();
    void save();
    void defaultLayout(const QStringList& extraPanels = {});
    void revealTimeline();
    // Looking back reveals the timeline for good, unless it is only for a demonstration that is then closed.
    void beginDemonstration();
    void endDemonstration(bool hasReturned);

Q_SIGNALS:
    void shown(app::Workspace workspace);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void declareWorkspaces();
    void declareToggles();
    void showWorkspace(Workspace workspace);
    void applyLayout(const QByteArray& state);
    void settle();
    void followComparison();
    void updateTimeline();
    void fit();
    [[nodiscard]] QList<QSize> panelSizes() const;

    const WindowContext& m_context;
    QMainWindow& m_window;
    LessonController& m_lessons;
    const Comparison& m_comparison;
    ui::TimelineView& m_timeline;
    DefaultLayout m_default;
    QTimer m_fitSoon;
    Workspace m_workspace = Workspace::Learn;
    Qt::Orientations m_resized;               // by the user
    std::optional<QList<QSize>> m_beforeDrag; // while a separator is dragged
    QByteArray m_beforeComparison;            // empty if there is no layout to return to
    bool m_isComparing = false;
    bool m_isInLesson = false;
    bool m_needsTimeline = false;  // even in Learn
    bool m_neededTimeline = false; // before the demonstration
};

} // namespace app
