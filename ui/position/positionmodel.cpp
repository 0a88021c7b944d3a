// SPDX-License-Identifier: MIT
#include "ui/position/positionmodel.h"

#include <algorithm>
#include <numeric>
#include <ranges>

namespace ui {

namespace position = raft::position;

namespace {

std::size_t placeInLog(const QModelIndex& cell)
{
    return static_cast<std::size_t>(cell.column() - PositionModel::FirstEntry);
}

} // namespace

void PositionModel::setPosition(position::Position position)
{
    const int before = rowCount();
    const auto after = static_cast<int>(position.size());
    if (after > before)
        beginInsertRows({}, before, after - 1);
    else if (after < before)
        beginRemoveRows({}, after, before - 1);
    m_position = std::move(position);
    if (after > before)
        endInsertRows();
    else if (after < before)
        endRemoveRows();
    setReport(m_report);
}

void PositionModel::edit(const std::function<void(position::Position&)>& change)
{
    position::Position changed = m_position;
    change(changed);
    for (position::Node& node : changed) {
        while (node.log && !node.log->empty() && node.log->back() == position::hole)
            node.log->pop_back();
        if (!node.term || node.votedFor >= changed.size())
            node.votedFor.reset();
    }
    for (position::Node& node : changed) {
        if (node.nextIndex > position::maxNextIndex(changed))
            node.nextIndex.reset();
    }
    if (changed == m_position || !position::isWithinLimits(changed))
        return;
    setPosition(std::move(changed));
    Q_EMIT edited();
}

void PositionModel::setReport(std::shared_ptr<const position::Report> report)
{
    m_report = std::move(report);
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

void PositionModel::setMarks(bool marksObjection, bool marksFates)
{
    m_marksObjection = marksObjection;
    m_marksFates = marksFates;
    setReport(m_report);
}

bool PositionModel::isUsed(Column column) const
{
    return std::ranges::any_of(std::views::iota(0, rowCount()), [&](int row) {
        const QModelIndex cell = index(row, column);
        return cell.data(isBox(cell) ? Qt::CheckStateRole : Qt::EditRole).toInt() != 0;
    });
}

const position::Report* PositionModel::report() const
{
    return m_report && m_report->position == m_position ? m_report.get() : nullptr;
}

const position::Node& PositionModel::nodeAt(const QModelIndex& cell) const
{
    return m_position.at(static_cast<std::size_t>(cell.row()));
}

std::optional<position::EntryId> PositionModel::entryAt(const QModelIndex& cell) const
{
    if (!cell.isValid() || cell.column() < FirstEntry || cell.column() >= endOf(cell.row()).column())
        return std::nullopt;
    return position::EntryId{nodeAt(cell).log->at(placeInLog(cell)), placeInLog(cell) + 1};
}

QModelIndex PositionModel::endOf(int row) const
{
    const std::optional<position::Terms>& log = nodeAt(index(row, 0)).log;
    return createIndex(row, FirstEntry + static_cast<int>(log ? log->size() : 0));
}

position::Fate PositionModel::fateAt(const QModelIndex& cell) const
{
    const auto entry = entryAt(cell);
    const position::EntryFate* told =
        m_marksFates && entry && report() != nullptr ? report()->find(*entry) : nullptr;
    return told != nullptr ? told->judgement.fate : position::Fate::Undecided;
}

bool PositionModel::isObjectedTo(const QModelIndex& cell) const
{
    const position::Cell wanted{static_cast<std::size_t>(cell.row()),
                                cell.column() < FirstEntry ? 0 : placeInLog(cell) + 1};
    return m_marksObjection && report() != nullptr && !isBox(cell) && cell.column() != NextIndex
        && std::ranges::contains(report()->occurrence.cells, wanted);
}

int PositionModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_position.size());
}

int PositionModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : FirstEntry + static_cast<int>(position::maxEntries);
}

std::vector<int> PositionModel::choicesAt(const QModelIndex& cell) const
{
    if (cell.column() == Vote || cell.column() == NextIndex) {
        std::vector<int> choices(
            1 + (cell.column() == Vote ? m_position.size() : position::maxNextIndex(m_position)));
        std::iota(choices.begin(), choices.end(), 0);
        return choices;
    }
    std::vector<int> choices = cell.column() == Term ? std::vector{0, 1} : std::vector{0};
    for (const std::uint64_t term : position::termsToOffer(m_position))
        choices.push_back(static_cast<int>(term) + (cell.column() == Term ? 1 : 0));
    return choices;
}

QString PositionModel::textOf(const QModelIndex& cell, int choice) const
{
    if (choice != 0)
        return cell.column() == Vote ? QString(position::nameOf(static_cast<std::size_t>(choice - 1)))
                                     : QString::number(choice - (cell.column() == Term ? 1 : 0));
    const auto row = static_cast<std::size_t>(cell.row());
    const bool isImplied = choiceAt(cell) == 0 && report() != nullptr && report()->repairs;
    if (isImplied && cell.column() == Term)
        return QStringLiteral("(%1)").arg(*report()->completed[row].term);
    if (isImplied && cell.column() == NextIndex)
        return QStringLiteral("(%1)").arg(position::initialLeaderOf(m_position).nextIndex[row].value());
    return cell.column() < NextIndex ? tr("any", "term or vote") : QStringLiteral("–");
}

int PositionModel::choiceAt(const QModelIndex& cell) const
{
    const position::Node& node = nodeAt(cell);
    if (cell.column() == Term)
        return node.term ? static_cast<int>(*node.term) + 1 : 0;
    if (cell.column() == Vote)
        return node.votedFor ? static_cast<int>(*node.votedFor) + 1 : 0;
    if (cell.column() == NextIndex)
        return static_cast<int>(node.nextIndex.value_or(0));
    return static_cast<int>(entryAt(cell).value_or(position::EntryId()).term);
}

QVariant PositionModel::data(const QModelIndex& cell, int role) const
{
    if (isBox(cell)) {
        const bool isChecked = cell.column() == Down ? nodeAt(cell).isDown : nodeAt(cell).isLeader;
        return role == Qt::CheckStateRole ? QVariant(isChecked ? Qt::Checked : Qt::Unchecked) : QVariant();
    }
    if (role == Qt::EditRole)
        return choiceAt(cell);

    if (role == Qt::DisplayRole && (cell.column() < FirstEntry || entryAt(cell)))
        return textOf(cell, choiceAt(cell));
    if (role == Qt::DisplayRole && cell == endOf(cell.row()))
        return nodeAt(cell).log ? QStringLiteral("+") : QStringLiteral("?");
    if ((role == Qt::ToolTipRole || role == Qt::AccessibleDescriptionRole)
        && fateAt(cell) != position::Fate::Undecided)
        return QString(position::titleOf(fateAt(cell)));
    if (role == Qt::ToolTipRole && cell == endOf(cell.row()))
        return nodeAt(cell).log ? tr("Click to append an entry.") : tr("This log is unknown.");
    return {};
}

QVariant PositionModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role != Qt::DisplayRole)
        return {};
    if (orientation == Qt::Vertical)
        return QString(position::nameOf(static_cast<std::size_t>(section)));
    return QStringList{tr("Leader"), tr("Down"), tr("Term"), tr("Vote"), QStringLiteral("nextIndex")}.value(
        section, QString::number(section - FirstEntry + 1));
}

Qt::ItemFlags PositionModel::flags(const QModelIndex& cell) const
{
    return QAbstractTableModel::flags(cell) | (isBox(cell) ? Qt::ItemIsUserCheckable : Qt::ItemIsEditable);
}

bool PositionModel::setData(const QModelIndex& cell, const QVariant& value, int /*role*/)
{
    const auto choice = static_cast<std::size_t>(value.toInt());
    edit([&](position::Position& nodes) {
        position::Node& node = nodes.at(static_cast<std::size_t>(cell.row()));
        if (cell.column() == Down) {
            node.isDown = choice != 0;
        } else if (cell.column() == Leader) {
            for (position::Node& each : nodes)
                each.isLeader = &each == &node ? choice != 0 : each.isLeader && choice == 0;
        } else if (cell.column() == NextIndex) {
            node.nextIndex = choice == 0 ? std::nullopt : std::optional<std::uint64_t>(choice);
        } else if (cell.column() == Term) {
            node.term = choice == 0 ? std::nullopt : std::optional<std::uint64_t>(choice - 1);
        } else if (cell.column() == Vote) {
            node.votedFor = choice == 0 ? std::nullopt : std::optional(choice - 1);
            if (node.votedFor && !node.term)
                node.term = std::max<std::uint64_t>(position::highestTermOf(nodes), 1);
        } else if (entryAt(cell)) {
            node.log->at(placeInLog(cell)) = choice;
        } else if (choice != 0) {
            node.log = node.log.value_or(position::Terms());
            node.log->push_back(choice);
        }
    });
    return true;
}

} // namespace ui
