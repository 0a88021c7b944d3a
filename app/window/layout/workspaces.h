// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/document/activity.h"
#include "app/window/layout/defaultlayout.h"
#include "app/window/layout/sideview.h"

#include <map>
#include <optional>

namespace ui {
class TimelineView;
} // namespace ui
namespace ui::scenarios {
class StoryPanel;
} // namespace ui::scenarios

namespace app {

class Presenter;

// Owns the user's layouts, and computes what the window shows: the user's layout of the workspace, then what the activity
// wants, then the stage, a comparison or presenter mode. Panels keep their default widths until the user drags a vertical
// separator, and their default heights until the user drags a horizontal one.
class Workspaces : public QObject {
    Q_OBJECT

public:
    struct Views {
        QWidget& toolbar;
        ui::scenarios::StoryPanel& lesson;
        ui::TimelineView& timeline;
        ui::BranchStrip& branches;
        const ui::LogsView& logs;
    };

    // All panels must have been added.
    Workspaces(const WindowContext& context, const Presenter& presenter, const Views& views);

    void restore();
    void save();
    void reset();
    void setTouring(bool isTouring); // The tour has the room of the timeline.
    void setAsking(bool isAsking);   // Ask me is on.
    void setLessonLeads(bool leads); // The window then has no toolbar and no play bar.
    void setToolbarWithheld(bool isWithheld);
    void followView(); // that the activity wants beside the picture

Q_SIGNALS:
    void shown(app::Workspace workspace);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Layout {
        QByteArray state; // as QMainWindow saves it; empty for the default
        std::optional<Qt::Orientations>
            resized;            // by the user; unknown for a layout of release 0.4 or earlier
        bool isEarlier = false; // It was saved by release 0.9 or earlier, and is still in use.
    };
    // A panel that is open in the layout, but hidden for the view on the stage.
    struct Displaced {
        QDockWidget* dock;
        bool wasInFront;
        QSize size;
    };
    enum class Mode : std::uint8_t { Usual, Comparing, Presenting };

    void declareWorkspaces();
    void declareToggles();
    void showWorkspace(Workspace workspace);
    [[nodiscard]] Workspace shownWorkspace() const;
    void followActivity();
    void followMode();
    void followStage();
    void displacePanels();
    void showDisplaced();
    void takeUsersChanges();
    void writeSettings();
    void arrange();
    void apply(const Layout& layout);
    void addNewerPanel(const Layout& layout, const char* id, const char* behind);
    void updateBars();
    void updateTimeline();
    void updateTask();
    void fit();
    [[nodiscard]] QList<QSize> panelSizes() const;

    const WindowContext& m_context;
    QMainWindow& m_window;
    const Presenter& m_presenter;
    QWidget& m_toolbar;
    ui::scenarios::StoryPanel& m_lesson;
    ui::TimelineView& m_timeline;
    DefaultLayout m_default;
    SideView m_sideView;
    QTimer m_fitSoon;
    Workspace m_workspace = Workspace::Learn; // the user's choice
    std::map<Workspace, Layout> m_layouts;
    WantedLayout m_wanted;
    std::optional<Layout> m_inActivity; // how the user has arranged an activity whose layout is temporary
    bool m_hasChosen = false;           // a workspace during this activity
    std::vector<Displaced> m_displaced;
    Mode m_mode = Mode::Usual;
    QSize m_sizeAfterPresenting; // valid until the window system has made the window that small again
    Qt::Orientations m_resized;  // by the user
    std::optional<QList<QSize>> m_beforeDrag; // while a separator is dragged
    bool m_needsTimeline = false;             // The user has opened it during this activity.
    bool m_isArranging = false;
    bool m_isTouring = false;
    bool m_isAsking = false;
    bool m_lessonLeads = false, m_isToolbarWithheld = false;
    QDockWidget* m_behindTask = nullptr; // the tab that was in front before
};

} // namespace app
