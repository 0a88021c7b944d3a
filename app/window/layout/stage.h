// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include <array>
#include <optional>

class QSettings;
class QTabBar;

namespace ui {
class ActionRegistry;
class LogsView;
class Session;
class SpaceTimePanel;
class VotesView;
} // namespace ui

namespace app {

class Comparison;
enum class Workspace : std::uint8_t;

// Decides which view is in the middle of the window, and moves Logs or Votes there from its panel. The widget itself
// is the row of tabs above that view. Workspaces hides the panels that give way to it.
//
// A comparison always shows its two pictures. Otherwise a lesson decides, unless the user has chosen since it last did.
// Without a lesson, the user's own view of the workspace is shown.
class Stage : public QWidget {
    Q_OBJECT

public:
    enum class View : std::uint8_t { Cluster, Logs, Votes, Messages, Charts };

    // Logs and Votes are each the first widget in the layout of their parent, which stays behind in the panel.
    struct Views {
        QWidget* picture = nullptr;
        ui::LogsView* logs = nullptr;
        ui::VotesView* votes = nullptr;
        ui::SpaceTimePanel* messages = nullptr;
        QWidget* charts = nullptr;
    };

    Stage(const ui::Session& session, ui::ActionRegistry& actions, QWidget* parent);
    void setUp(const Views& views, const Comparison& comparison);

    [[nodiscard]] static QString nameOf(View view);       // in lessons, saved runs and links
    [[nodiscard]] static View named(const QString& name); // the cluster, if the name is unknown
    [[nodiscard]] static QString actionOf(View view);     // the id of the action that chooses it

    // Up to release 0.9, Messages and Charts were panels, so lessons and settings may name them as such.
    [[nodiscard]] static View ofFormerPanels(
        const std::vector<std::string>& panels); // the cluster, if there is none
    static void takeKeysOfFormerPanels(QSettings& settings);

    [[nodiscard]] View shown() const { return m_shown; }
    [[nodiscard]] View chosen() const;                    // It differs from shown() only during a comparison.
    [[nodiscard]] bool holds(const QString& panel) const; // whether that panel's view is on the stage
    [[nodiscard]] bool showsWholeRun()
        const;                           // Messages and Charts have a time axis, and know more than any node.
    [[nodiscard]] QWidget& room() const; // takes the picture's place for the other views
    [[nodiscard]] QWidget& middle() const; // the picture or the room, whichever is shown

    void choose(View view);
    void setWorkspace(Workspace workspace);
    void setWanted(std::optional<View> view); // by a lesson; each call ends the user's choice in it

Q_SIGNALS:
    void changed(); // of shown()

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    class Room;

    void declareActions();
    void retranslate();
    void follow();
    void moveViews(View from, View to);
    void followViewpoint();
    [[nodiscard]] QWidget* widgetOf(View view) const;

    const ui::Session& m_session;
    ui::ActionRegistry& m_actions;
    const Comparison* m_comparison = nullptr;
    Views m_views;
    QTabBar* m_tabs;
    QWidget* m_tools; // holds the buttons of Messages
    Room* m_room;
    QWidget* m_home = nullptr; // in the panel of the view that is in the room
    Workspace m_workspace{};
    std::array<View, 3> m_own{View::Cluster, View::Cluster, View::Charts}; // by workspace
    std::optional<View> m_wanted;
    std::optional<View> m_chosenInLesson;
    View m_shown = View::Cluster;
};

} // namespace app
