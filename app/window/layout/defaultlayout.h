// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"
#include "app/window/layout/panels.h"

#include <optional>

namespace ui {
class BranchStrip;
class LogsView;
} // namespace ui

namespace app {

// Where each panel stands in a workspace, and how large it is. The sizes follow from the size of the window and from
// the panels that are open, and none of them shrinks when the window grows.
class DefaultLayout {
public:
    DefaultLayout(const WindowContext& context, const ui::LogsView& logs, ui::BranchStrip& branches);

    // Also opens the workspace's panels and the extra ones, and closes the others.
    void apply(Workspace workspace, const QStringList& extras);
    // Renews the widths, the heights or both. It does nothing if the user has moved a panel elsewhere.
    // With `mayBeEarlier`, the default up to release 0.9 counts as not moved.
    void fit(Workspace workspace, Qt::Orientations sizes, bool mayBeEarlier);
    // The picture keeps half of the window's height. The words under it come next, and then the timeline.
    [[nodiscard]] int roomForLesson() const; // 0 in a window that is too small for that rule
    [[nodiscard]] bool hasRoomForTimeline(bool mayBeThin) const;
    [[nodiscard]] bool hasRoomForTabs(
        bool hasTimeline) const; // of the stage; true in a window that is too small

private:
    using Place = PanelSpec::Place;

    // With very large text, there is no room for two columns, or for the logs above another panel.
    struct Shape {
        Workspace workspace = Workspace::Learn;
        bool isNarrow = false;
        bool isLow = false;
        bool hasTask = false;   // of an exercise, which must be seen together with the panels that it names
        bool isEarlier = false; // Up to release 0.9, Faults and Analyze also had a left column.
        friend bool operator==(const Shape&, const Shape&) = default;
    };

    [[nodiscard]] Shape shapeFor(Workspace workspace) const;
    [[nodiscard]] static Place placeOf(const PanelSpec& panel, const Shape& shape);
    [[nodiscard]] QList<QDockWidget*> openAt(Place place, const Shape& shape) const;
    [[nodiscard]] bool hasShape(const Shape& shape) const;
    [[nodiscard]] int scaled(double length) const;
    [[nodiscard]] bool keepsHalfForPicture() const;
    [[nodiscard]] int columnHeight() const;
    [[nodiscard]] int roomBesideHalfPicture() const;
    [[nodiscard]] int roomForTimeline() const;
    [[nodiscard]] int timelineHeight(Workspace workspace) const;
    [[nodiscard]] int heightOfControls(const QList<QDockWidget*>& upper) const;
    void place(const Shape& shape);
    void addWidths(const Shape& shape, QList<QDockWidget*>& docks, QList<int>& widths) const;
    void addHeights(const Shape& shape, QList<QDockWidget*>& docks, QList<int>& heights) const;

    const WindowContext& m_context;
    QMainWindow& m_window;
    const ui::LogsView& m_logs;
    ui::BranchStrip& m_branches;
    QList<int>
        m_lastRequest; // with the sizes before it, so that a request that Qt cannot meet is not repeated for ever
};

} // namespace app
