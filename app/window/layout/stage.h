// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget> // First, because moc 6.4 cannot read the standard headers otherwise.

#include <optional>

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

// Decides which view is in the middle of the window, and moves it there from its panel and back. The widget itself
// is the row of tabs above that view. Workspaces hides the panels that give way to it.
//
// A comparison always shows its two pictures. Otherwise a lesson decides, unless the user has chosen since it last did.
// Without a lesson, the user's own view is shown.
class Stage : public QWidget {
    Q_OBJECT

public:
    enum class View : std::uint8_t { Cluster, Logs, Votes, Messages }; // as in raft::scenario::stageNames

    // Each of the last three is the only widget in the layout of its parent, which stays behind in the panel.
    struct Views {
        QWidget* picture = nullptr;
        ui::LogsView* logs = nullptr;
        ui::VotesView* votes = nullptr;
        ui::SpaceTimePanel* messages = nullptr;
    };

    Stage(const ui::Session& session, ui::ActionRegistry& actions, QWidget* parent);
    void setUp(const Views& views, const Comparison& comparison);

    [[nodiscard]] static QString nameOf(View view);       // in lessons, saved runs and links
    [[nodiscard]] static View named(const QString& name); // the cluster, if the name is unknown
    [[nodiscard]] static QString actionOf(View view);     // the id of the action that chooses it
    [[nodiscard]] static QString panelOf(View view);      // its id; empty for the cluster

    [[nodiscard]] View shown() const { return m_shown; }
    [[nodiscard]] View chosen() const;                    // It differs from shown() only during a comparison.
    [[nodiscard]] bool holds(const QString& panel) const; // whether that panel's view is on the stage
    [[nodiscard]] QWidget& room() const;                  // takes the picture's place for the other views
    [[nodiscard]] QWidget& middle() const;                // the picture or the room, whichever is shown

    void choose(View view);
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
    View m_own = View::Cluster;
    std::optional<View> m_wanted;
    std::optional<View> m_chosenInLesson;
    View m_shown = View::Cluster;
};

} // namespace app
