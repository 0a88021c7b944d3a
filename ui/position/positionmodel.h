// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractTableModel>

#include "raftcore/analysis/position/report.h"

namespace ui {

// A position as a table, with a row for each node. Every edit leaves it within the limits.
class PositionModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column : std::uint8_t { Leader, Down, Term, Vote, NextIndex, FirstEntry };
    using QAbstractTableModel::QAbstractTableModel;

    [[nodiscard]] const raft::position::Position& position() const { return m_position; }
    void setPosition(raft::position::Position position);
    void edit(const std::function<void(raft::position::Position&)>& change); // as the user does
    void setReport(
        std::shared_ptr<const raft::position::Report> report); // It counts only for its own position.
    // Which of the report's answers the cells may show. At first, they show none.
    void setMarks(bool marksObjection, bool marksFates);
    [[nodiscard]] bool isUsed(Column column) const; // Some node has a value there.

    [[nodiscard]] std::optional<raft::position::EntryId> entryAt(const QModelIndex& cell) const;
    [[nodiscard]] QModelIndex endOf(int row) const; // the cell after the node's last entry
    [[nodiscard]] raft::position::Fate fateAt(const QModelIndex& cell) const;
    [[nodiscard]] bool isObjectedTo(const QModelIndex& cell) const;

    // In the edit role, a cell is a number. 0 leaves it open, and a node's term and vote are one higher than they are.
    [[nodiscard]] std::vector<int> choicesAt(const QModelIndex& cell) const;
    [[nodiscard]] QString textOf(const QModelIndex& cell, int choice) const;
    static bool isBox(const QModelIndex& cell) { return cell.column() == Leader || cell.column() == Down; }

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& cell, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& cell) const override;
    bool setData(const QModelIndex& cell, const QVariant& value, int role) override;

Q_SIGNALS:
    void edited();

private:
    [[nodiscard]] const raft::position::Node& nodeAt(const QModelIndex& cell) const;
    [[nodiscard]] const raft::position::Report* report() const;

    [[nodiscard]] int choiceAt(const QModelIndex& cell) const;

    raft::position::Position m_position;
    std::shared_ptr<const raft::position::Report> m_report;
    bool m_marksObjection = false, m_marksFates = false;
};

} // namespace ui
