// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractScrollArea>
#include <QElapsedTimer>
#include <QPixmap>

#include "raftcore/analysis/why/selection.h"
#include "ui/accessible/items.h"
#include "ui/theme/focusframe.h"
#include "ui/timeline/timelinegeometry.h"

namespace ui {

class Session;
class ThemeManager;

// The whole run, one strip a node in the colours of its terms, with faults, elections and violations above, and the
// playhead across. Click or drag to look at an instant, beyond the end to follow the run; wheel to zoom, drag the axis
// to move what is seen, double click for the whole run.
class TimelineView : public QAbstractScrollArea, public accessible::Items {
    Q_OBJECT

public:
    TimelineView(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    int readableHeight() const; // rows with their names and numbers; with very large type the minimum is less

    const timeline::Timeline& model() const { return m_model; }
    timeline::Range range() const { return m_range; }
    void drawOn(QPainter& painter) const; // all that rests while the playhead moves
    QRectF timeArea() const; // between the ends of that range, in global coordinates
    bool showsWholeRun() const { return m_whole; }
    void showWholeRun();
    void setRange(const timeline::Range& range);
    void zoom(double factor, raft::Time around);
    timeline::Layout layoutNow() const;
    // How often the resting part was drawn anew; for measuring.
    std::uint64_t drawings() const { return m_drawings; }
    QString explain(QPointF point) const; // what a tool tip says there
    // Where a second run, that is compared with this one, takes another course.
    void setParting(std::optional<raft::Time> at);
    void setRowsShown(bool shown); // not needed while the space-time diagram shows them
    // For the second run of a comparison: shows the same range as `original`, and passes clicks and the wheel to it.
    void mirror(TimelineView& original);

    // The playhead is the first item, the nodes follow.
    int itemCount() const override;
    QString itemName(int item) const override;
    QRect itemRect(int item) const override;
    bool isItemSelected(int item) const override;
    void selectItem(int item) override;

Q_SIGNALS:
    void spanChanged(raft::Time from, raft::Time to, double left, double right); // which time lies between which x
    void menuWanted(QPoint global); // at the instant where the playhead is now
    void bookmarkMenuWanted(quint64 bookmark, QPoint global);

protected:
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    enum class Drag { None, Playhead, Range, Stretch };

    int heightWith(double pitch) const;
    void takeTheme();
    void retranslate();
    void open();
    void refresh();
    void updateRange();
    void updateScrollBar();
    void redraw();
    void movePlayhead();
    void drawResting();
    void drawPlayhead(QPainter& painter) const;
    void drawOverview(QPainter& painter) const;
    void drawBookmarks(QPainter& painter) const;
    void drawParting(QPainter& painter) const;
    void drawTimeMarks(QPainter& painter) const;
    const Bookmark* bookmarkAt(QPointF point) const;
    double playheadX() const;
    raft::Time edge() const;
    void seekTo(double x);
    void stepPlayhead(double share);
    void chooseRow(int by);
    void showRow(std::size_t row);
    void onSelectionChanged();
    bool isOverTime(QPointF point) const;
    Subject subjectAt(QPointF point) const;
    QString explainFaults(double x, double y, const timeline::Layout& layout) const;
    QString explainBand(QPointF point, const timeline::Layout& layout) const;
    QString describeNode(const timeline::NodeLife& life, raft::Time time) const;
    QString explainMark(QPointF point, const timeline::Layout& layout) const;

    Session& m_session;
    ThemeManager& m_themes;
    TimelineView* m_original = nullptr;
    timeline::Timeline m_model;
    timeline::Measures m_measures;
    timeline::Range m_range;
    raft::Time m_edge{};          // how far m_model is known to hold
    raft::Time m_unreadTo{};      // nothing is unread unless this is beyond m_edge
    bool m_whole = true;
    raft::Time m_lastPlayhead{};  // when the range was last updated
    bool m_keepsUp = true;        // a part of the run is shown, and moves along with the playhead
    QPixmap m_resting;            // null: to be drawn anew
    std::uint64_t m_indexed = 0;  // the events that m_model covers
    std::uint64_t m_drawings = 0;
    QElapsedTimer m_sinceDrawn;
    double m_drawnPlayhead = -1;
    Drag m_drag = Drag::None;
    double m_dragX = 0;
    bool m_dragged = false;
    FocusFrame m_focusFrame;
    std::optional<raft::Time> m_parting;
    // Where the playhead stood before a press, for the double click that it may become.
    raft::Time m_before{};
    bool m_followedBefore = true;
};

} // namespace ui
