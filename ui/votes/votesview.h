// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/analysis/why/selection.h"
#include "raftcore/trace/store.h"
#include "ui/accessible/items.h"
#include "ui/theme/focusframe.h"
#include "ui/theme/wheelturn.h"
#include "ui/votes/votespainter.h"

class QScrollBar;

namespace ui {

class Session;
class ThemeManager;

// Who voted for whom in each term up to the playhead, and below that the race of the election timers. It follows the
// newest term until the user scrolls away.
class VotesView : public QWidget, public accessible::Items {
    Q_OBJECT

public:
    VotesView(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    // For the other run of a comparison, which stands wherever that session's playhead does.
    void followPlayheadOf(Session& leading);
    void setMagnified(bool isMagnified); // Its rows, cells and type then grow with its room.
    void drawOn(QPainter& painter, QSizeF size, const Theme& theme);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {200, 90}; }

    // The cells in view, column by column with its outcome last, and then the timers.
    [[nodiscard]] int itemCount() const override;
    [[nodiscard]] QString itemName(int item) const override;
    [[nodiscard]] QRect itemRect(int item) const override;
    [[nodiscard]] bool isItemSelected(int item) const override;
    void selectItem(int item) override;

Q_SIGNALS:
    void whyWanted(const ui::Subject& subject);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    // The first click has moved the grid, so the second would hit another cell.
    void mouseDoubleClickEvent(QMouseEvent* /*event*/) override { }
    void mouseMoveEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Place {
        std::size_t column = 0; // of those in view
        std::size_t row = 0;    // of all nodes; after them comes the row of the outcomes
    };
    struct Campaigner {
        raft::NodeId node;
        raft::Term term;
        raft::Role role = raft::Role::Follower;
        bool isUp = false;
        friend bool operator==(const Campaigner&, const Campaigner&) = default;
    };

    bool moveTable(); // true if it has changed
    void onFrame();
    void layOut();
    void renewGrid();
    void retranslate();
    [[nodiscard]] scene::TimerRace race() const;
    [[nodiscard]] int cellCount() const;
    [[nodiscard]] Place placeOf(int item) const;
    [[nodiscard]] int itemOf(const Place& place) const; // -1 if it is not in view
    [[nodiscard]] int itemAt(QPointF point) const;      // a cell or an outcome; -1 if there is none
    [[nodiscard]] int selectedItem() const;
    [[nodiscard]] Subject subjectOf(const Place& place) const;
    void goTo(int item);
    void moveSelection(std::ptrdiff_t columns, std::ptrdiff_t rows);

    Session& m_session;
    Session* m_leading;
    ThemeManager& m_themes;
    Theme m_theme; // of the last layout, which may be magnified
    bool m_isMagnified = false;
    std::weak_ptr<const raft::trace::TraceStore> m_run; // of the table
    scene::VoteTable m_table;
    std::vector<Campaigner> m_nodes; // The grid depends on nothing else of the state.
    votes::Geometry m_geometry;
    votes::Grid m_grid;
    QScrollBar* m_across;
    QScrollBar* m_down;
    bool m_following = true;
    std::size_t m_selectedRow = 0; // Several cells of a column can have the same event.
    std::optional<std::pair<std::uint64_t, Subject>>
        m_visited; // the event that a click went to, and what it selected
    WheelSteps m_wheel;
    FocusFrame m_focusFrame;
};

} // namespace ui
