// SPDX-License-Identifier: MIT
#pragma once

#include "ui/accessible/items.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/cluster/knownplaces.h"
#include "ui/cluster/picture.h"
#include "ui/theme/choices.h"
#include "ui/theme/focusframe.h"

#include <QPointer>
#include <QVariantAnimation>
#include <QWidget>

class QMenu;
class QPushButton;
class QSettings;

namespace ui {

class ActionRegistry;
class Session;
class ThemeManager;

// The cluster, alive: nodes, timers, votes, logs and every message. Draws the session's state at the playhead, and
// takes clicks: select, menus of actions, cut and mend by dragging from node to node, partitions by drawing a line.
class ClusterView : public QWidget, public accessible::Items {
    Q_OBJECT

public:
    ClusterView(Session& session, ThemeManager& themes, ActionRegistry& actions, QWidget* parent = nullptr);
    ~ClusterView() override;

    const picture::Picture& shownPicture() const { return m_picture; }
    const picture::Show& shown() const { return m_show; }
    void setShow(const picture::Show& show);
    void setPresenting(bool isPresenting) { m_isPresenting = isPresenting; } // A node's menu is short then.
    void setAwaitsProgram(bool awaits); // whose cluster will be shown
    const picture::Layout& layoutOfNodes() const { return m_layout; }
    void setArrangement(picture::Arrangement arrangement);
    picture::KnownPlaces& knownPlaces() { return m_known; }
    void resetPlaces(); // back to the ring, all of it in view
    // What a person did to the places of nodes, the newest first: to be taken back and done again.
    std::uint64_t movedAt() const { return m_moves.empty() ? 0 : m_moves.back().events; } // so long the trace was then
    bool canMoveAgain() const { return !m_movesBack.empty(); }
    void moveBack();
    void moveAgain();
    void zoomBy(double factor); // at the chosen node, or in the middle
    void fit();
    void load(const QSettings& settings); // the arrangement, and the places of nodes
    void save(QSettings& settings);

    // Gives this child of the view a place where it covers nothing.
    void setLink(QWidget* link);
    // The view that shows the logs of the same run, and what it has room for. While neither it nor the view of the
    // votes, which may be null, is visible, the nodes have rows of entries.
    void setLogsView(QWidget* logs, QWidget* votes, std::function<scene::LogsRoom()> room);
    scene::Scene sceneNow(bool isFigure = false) const; // which that view draws too; a figure shows no selection and no pointer

    struct Caption { // of a lesson, while its own run is shown
        std::optional<scene::Focus> focus; // while the picture stands at its instant
        std::optional<bool> hasRows;     // if the lesson says which parts the picture has
        friend bool operator==(const Caption&, const Caption&) = default;
    };
    void setCaption(std::optional<Caption> caption);

    // Beside another picture, of another branch: stands, looks and moves as that one does. It must live longer.
    void mirror(ClusterView* original);

    // For lessons: `edit` changes each picture before it is drawn, and `overlay` draws on top. Either may be empty.
    void setRetouch(std::function<void(picture::Picture&)> edit, std::function<void(QPainter&, const picture::Picture&, const Theme&)> overlay);

    // While it is set, a click on a node calls it instead of selecting the node.
    void setNodePicker(std::function<void(const raft::NodeId&)> picker) { m_picker = std::move(picker); }
    void setChoices(Choices choices);
    void setNamesRulesOff(bool names); // A challenge must not give its rule away.
    void prependToNodeMenu(const QString& action) { m_firstOfNodeMenu.prepend(action); }

    // For the keyboard: what else can be done with the pointer.
    void beginMoving();              // the chosen node, with the arrow keys
    void selectNextLink(int step);   // of the chosen node
    void selectNextPacket(int step); // on its way

    // The same picture for a file: of any size, in any theme, without what is selected or pointed at.
    void drawOn(QPainter& painter, QSizeF size, const Theme& theme) const;
    // The look of the picture at that size; its playhead is the session's.
    picture::Look lookAt(QSizeF size, const Theme& theme) const;

    QSize sizeHint() const override { return {720, 560}; }
    QSize minimumSizeHint() const override { return {260, 170}; }

    // For tool tips, F1 and screen readers: what is under the pointer, or the node, in words.
    QString explain(const Subject& subject) const;
    QString describeNode(const raft::NodeId& node) const;

    // One item a node.
    int itemCount() const override;
    QString itemName(int item) const override;
    QRect itemRect(int item) const override;
    bool isItemSelected(int item) const override;
    void selectItem(int item) override;

Q_SIGNALS:
    void opened(const ui::Subject& subject); // double click: show it in the inspector
    void whyWanted(const ui::Subject& subject);
    void captionChanged();
    void moved(); // by the person, who may want it back
    void layoutChanged(); // places, camera or what is shown; each frame while things travel

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Gesture : std::uint8_t { None, PressedNode, PressedRing, PressedCrown, Crown, Link, Move, Relocate, Line, Pan, KeyMove };
    struct Standing { // what places follow from, beside the layout
        std::size_t nodes = 0;
        bool hasDataCenters = false;
        std::vector<std::size_t> places{};
        friend bool operator==(const Standing&, const Standing&) = default;
    };
    struct Move {
        picture::Layout before;
        std::uint64_t events = 0; // of the trace, at that time
    };

    void onOpened();
    void onFrame();
    void travel(int slowness = 1);
    void keepPlaces(); // as they are now: from here on the person puts them
    void noteMove(picture::Layout before);
    std::uint64_t eventsNow() const; // in the trace
    void standAs(picture::Layout layout);
    void look(const picture::Camera& camera);
    void showFit();
    void retranslate();
    picture::Look lookNow() const; // with the focus
    void shareLayout(picture::Look& look) const;
    picture::Picture rebuild(); // returns the picture that it replaces
    void paintHint(QPainter& painter, const QString& words) const;
    bool moveByKey(int key, bool finely);
    void paintChoices(QPainter& painter) const;
    std::optional<std::size_t> choiceAt(QPointF point) const;
    void paintNothing(QPainter& painter) const;
    void onSelectionChanged();
    QRect rectOfChosen() const;
    std::optional<raft::NodeId> nodeOf(int item) const;
    void hoverAt(QPointF point);
    void hoverRing(const raft::NodeId& node);
    void focusOnCenters(std::optional<picture::CenterFocus>& focus, std::optional<picture::CenterFocus> centers);
    void finishLine();
    void finishLink(QPointF point);
    const picture::FrameShape* frameToEnter(Gesture gesture, QPointF point) const; // for the dragged node; null if it stays
    void finishCrown(QPointF point);
    void addWhy(QMenu* menu, const Subject& subject);
    void showNodeMenu(const raft::NodeId& node, QPoint global);
    void showPacketMenu(const PacketRef& packet, QPoint global);
    void showLinkMenu(const LinkRef& link, QPoint global);
    bool showFrameMenu(QPointF point, QPoint global); // false if there is no data center
    QString explainFrame(QPointF point) const;
    QString explainMark(QPointF point) const; // one that cannot be selected; empty if there is none
    QString explainPacket(const raft::PacketId& id) const;
    QString explainLink(const LinkRef& link) const;
    QString explainFlows(const LinkRef& link) const;
    QString explainEntry(const EntryRef& entry) const;
    void selectNeighbour(int step);

    Session& m_session;
    ThemeManager& m_themes;
    ActionRegistry& m_actions;
    picture::ClusterPainter m_painter;
    picture::Picture m_picture;
    mutable scene::NewsReader m_news;
    std::function<void(const raft::NodeId&)> m_picker;
    Choices m_choices;
    std::function<void(picture::Picture&)> m_edit;
    std::function<void(QPainter&, const picture::Picture&, const Theme&)> m_overlay;
    mutable std::optional<std::uint64_t> m_badgesAfter; // the event after which m_badges were worded
    mutable QStringList m_badges;
    QRegion m_moved; // since the last paint, if nothing else changed
    picture::Show m_show;
    picture::Layout m_layout, m_layoutBefore; // before a node was moved
    std::vector<Move> m_moves;
    std::vector<picture::Layout> m_movesBack; // taken back; the newest last
    std::string m_cluster; // whose nodes were put there …
    picture::KnownPlaces::Nodes m_founders; // … and which they were at first
    picture::KnownPlaces m_known;
    Standing m_standing;
    QVariantAnimation m_travel;
    std::vector<std::pair<raft::NodeId, QPointF>> m_before;
    double m_radiusBefore = 0;
    QPushButton* m_fit;
    QWidget* m_link = nullptr;
    QPointer<QWidget> m_logs, m_votes;
    std::function<scene::LogsRoom()> m_logsRoom;
    std::optional<Caption> m_caption;
    const ClusterView* m_original = nullptr;
    QPointer<ClusterView> m_twin; // the other half of a comparison
    Gesture m_gesture = Gesture::None;
    raft::NodeId m_gestureNode, m_linksOf, m_hoveredRing;
    std::optional<picture::CenterFocus> m_hoveredCenters, m_selectedCenters; // Only this view knows them.
    QPointF m_pressedAt;
    QPointF m_pointer;
    QPolygonF m_line;
    FocusFrame m_focusFrame;
    bool m_awaitsProgram = false;
    bool m_isPresenting = false;
    bool m_namesRulesOff = true;
    QStringList m_firstOfNodeMenu;
};

} // namespace ui
