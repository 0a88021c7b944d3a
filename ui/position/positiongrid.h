// SPDX-License-Identifier: MIT
#pragma once

#include <QTableView>

#include "ui/position/positionmodel.h"

namespace ui {

class ThemeManager;

// The logs of a position, to edit with the mouse or the keys. A digit sets an entry and moves on, so a log is typed
// as it is written.
class PositionGrid : public QTableView {
    Q_OBJECT

public:
    PositionGrid(PositionModel& model, ThemeManager& themes, QWidget* parent);

    // These act on the current cell or its row.
    void changeTerm(int step);
    void removeEntry();
    void toggleUnknown();
    void addNode();
    void removeNode();

    [[nodiscard]] QSize sizeHint() const override; // all rows
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void pasteWanted();
    void undoWanted();
    void redoWanted();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool event(QEvent* event) override;

private:
    void fitColumns();
    void type(int term);
    void editNode(const std::function<void(raft::position::Node&)>& change);

    PositionModel& m_model;
};

} // namespace ui
