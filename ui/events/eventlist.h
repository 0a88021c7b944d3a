// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractScrollArea>
#include <QHash>
#include <QTimer>

#include "raftcore/analysis/why/selection.h"
#include "ui/accessible/items.h"
#include "ui/events/eventrows.h"
#include "ui/theme/focusframe.h"

#include <vector>

namespace ui {

class Session;
class ThemeManager;

// The newest event on top, one a row, in words. A row is as high as its sentence needs; only those in sight are measured and
// drawn. Follows while it stands at the top.
class EventList : public QAbstractScrollArea, public accessible::Items {
    Q_OBJECT

public:
    EventList(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    const events::EventRows& index() const { return m_index; }
    void setFilter(const events::Filter& filter);
    std::size_t rows() const { return m_rows; }
    std::uint64_t eventOfRow(std::size_t row) const; // its n; row 0 is the newest
    QString rowText(std::size_t row) const;

    // One item a row in sight.
    int itemCount() const override;
    QString itemName(int item) const override;
    QRect itemRect(int item) const override;
    bool isItemSelected(int item) const override;
    void selectItem(int item) override;

    QSize sizeHint() const override { return {440, 240}; }
    QSize minimumSizeHint() const override { return {160, 40}; }

Q_SIGNALS:
    void rowsChanged(); // their number, or how far the search has come
    void whyWanted(const ui::Subject& subject);
    void repetitionsWanted(const raft::index::Outage& outage);
    void whyOfPeriodWanted(raft::Time from, raft::Time to);
    void sourceRequested(raft::trace::SourceLine line);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void focusInEvent(QFocusEvent* event) override
    {
        m_focusFrame.take(*event);
        QAbstractScrollArea::focusInEvent(event);
        viewport()->update();
    }
    void focusOutEvent(QFocusEvent* event) override
    {
        m_focusFrame.take(*event);
        QAbstractScrollArea::focusOutEvent(event);
        viewport()->update();
    }

private:
    struct Told {
        raft::trace::Event event;
        Story story;
        QStringList lines; // the sentence, broken for the room behind the subject
        std::size_t folded = 0;  // events in this row, up to the playhead
        QString source;          // "lab.log:120", a link below the sentence; empty if it has none
        bool isSelected = false;
        QStringList more{};        // what an open row shows: votes, effects, or the details of an outage
        QString outage{};          // that it begins or ends
        qsizetype outageLines = 0; // the first of `lines`, which tell of an outage
        bool opens = false;        // It is an election or an action, which opens when it is selected.
        std::uint64_t toldAt = 0;  // changes with the playhead and the run, if its words depend on those
    };
    struct Columns { // from the left of a row, in pixels
        double timeWidth = 0; // 0: there is no room for it
        double dot = 0, subject = 0, sentence = 0;
    };
    struct Row {
        std::size_t row;
        QRectF area;
    };

    void takeTheme();
    void refresh();
    void updateRows();
    void selectRow(std::ptrdiff_t row);
    std::ptrdiff_t selectedRow() const;
    std::vector<Row> rowsInSight() const;
    double heightOf(std::size_t row) const;
    std::size_t firstAbove(std::size_t row) const; // of the rows that fill the view when this one stands at its bottom
    Columns columnsFor(const QString& subject) const;
    std::optional<std::size_t> rowAt(QPointF point) const;
    QRectF linkOf(const Told& words, const QRectF& area) const;
    bool isOverLink(QPointF point) const;
    Subject hoverOf(std::size_t row) const; // what it tells of: its packet where it has one, else itself
    void drawRow(QPainter& painter, std::size_t row, const QRectF& area) const;
    const Told& told(std::uint64_t n) const;
    void tellTimedFaults(Told& words) const;
    void tellAction(Told& words) const;
    void sumUp(Told& words) const;
    bool scrollWithinRow(double by);
    void goTo(std::uint64_t n);
    QString inOneLine(std::uint64_t n) const; // when, who and what

    Session& m_session;
    ThemeManager& m_themes;
    events::EventRows m_index;
    QTimer m_poll; // while a search runs
    std::size_t m_rows = 0;
    double m_within = 0; // how far the top row is scrolled, if it is higher than the view
    double m_rowHeight = 22, m_lineHeight = 15; // of a row with one line, and of each more
    mutable QHash<quint64, Told> m_stories; // of the rows in sight; thrown away when it has grown
    FocusFrame m_focusFrame;
};

} // namespace ui
