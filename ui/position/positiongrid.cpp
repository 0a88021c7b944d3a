// SPDX-License-Identifier: MIT
#include "ui/position/positiongrid.h"

#include "ui/logs/logspainter.h"
#include "ui/theme/entryfill.h"
#include "ui/theme/thememanager.h"

#include <QComboBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QTimer>

namespace ui {

namespace position = raft::position;

namespace {

class CellDelegate : public QStyledItemDelegate {
public:
    CellDelegate(const PositionModel& model, ThemeManager& themes, QTableView& view)
        : QStyledItemDelegate(&view)
        , m_model(model)
        , m_themes(themes)
        , m_view(view)
    { }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& cell) const override
    {
        if (PositionModel::isBox(cell))
            return QStyledItemDelegate::paint(painter, option, cell);
        const Theme& theme = m_themes.theme();
        const double corner = theme.size(SizeRole::RadiusSmall);
        const QRectF box = QRectF(option.rect).adjusted(3.5, 3.5, -3.5, -3.5);
        const std::uint64_t term = m_model.entryAt(cell).value_or(position::EntryId()).term;
        const bool isObjectedTo = m_model.isObjectedTo(cell);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        if (isObjectedTo)
            painter->fillRect(option.rect, theme.color(ColorRole::Fault));
        if (term != position::hole || isObjectedTo) {
            painter->setPen(QPen(theme.termColor(term), 1.2));
            painter->setBrush(entryFill(theme, term));
            painter->drawRoundedRect(box, corner, corner);
        }
        const bool isFaint = cell.data(Qt::EditRole).toInt() == 0 && cell.data().toString() != u"?";
        painter->setFont(theme.font(isFaint ? FontRole::Small : FontRole::LogCell));
        painter->setPen(term != position::hole
                            ? theme.termFillText(term)
                            : theme.color(isFaint ? ColorRole::TextFaint : ColorRole::Text));
        painter->drawText(box, Qt::AlignCenter, cell.data().toString());
        if (cell == m_view.currentIndex()) {
            painter->setPen(QPen(theme.color(m_view.hasFocus() ? ColorRole::Focus : ColorRole::Outline), 2));
            painter->setBrush(Qt::NoBrush);
            painter->drawRoundedRect(box.adjusted(-2, -2, 2, 2), corner, corner);
        }
        logs::drawFate(*painter, theme, box, m_model.fateAt(cell));
        painter->restore();
    }

    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem& /*option*/,
                          const QModelIndex& cell) const override
    {
        auto* box = new QComboBox(parent);
        for (const int choice : m_model.choicesAt(cell))
            box->addItem(m_model.textOf(cell, choice), choice);
        box->setMaxVisibleItems(box->count());
        connect(box, &QComboBox::activated, this, [self = const_cast<CellDelegate*>(this), box] {
            Q_EMIT self->commitData(box);
            Q_EMIT self->closeEditor(box);
        });
        QTimer::singleShot(0, box, &QComboBox::showPopup);
        return box;
    }
    void updateEditorGeometry(QWidget* editor, const QStyleOptionViewItem& option,
                              const QModelIndex& /*cell*/) const override
    {
        editor->setGeometry({option.rect.topLeft(), option.rect.size().expandedTo(editor->sizeHint())});
    }
    void setEditorData(QWidget* editor, const QModelIndex& cell) const override
    {
        auto* box = static_cast<QComboBox*>(editor);
        box->setCurrentIndex(box->findData(cell.data(Qt::EditRole)));
    }
    void setModelData(QWidget* editor, QAbstractItemModel* model, const QModelIndex& cell) const override
    {
        model->setData(cell, static_cast<QComboBox*>(editor)->currentData());
    }

private:
    const PositionModel& m_model;
    ThemeManager& m_themes;
    QTableView& m_view;
};

} // namespace

PositionGrid::PositionGrid(PositionModel& model, ThemeManager& themes, QWidget* parent)
    : QTableView(parent)
    , m_model(model)
{
    setModel(&model);
    setItemDelegate(new CellDelegate(model, themes, *this));
    setShowGrid(false);
    setSelectionMode(NoSelection);
    setTabKeyNavigation(false);
    setCornerButtonEnabled(false);
    setEditTriggers(DoubleClicked | EditKeyPressed);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    const auto side = static_cast<int>(themes.theme().scaled(34));
    for (QHeaderView* header : {horizontalHeader(), verticalHeader()}) {
        header->setMinimumSectionSize(side);
        header->setDefaultSectionSize(side);
        header->setDefaultAlignment(Qt::AlignCenter);
        header->setSectionResizeMode(QHeaderView::Fixed);
    }
    for (int column = 0; column < PositionModel::FirstEntry; ++column)
        horizontalHeader()->setSectionResizeMode(column, QHeaderView::ResizeToContents);
    connect(&model, &PositionModel::dataChanged, this, [this] {
        fitColumns();
        updateGeometry();
    });
    connect(this, &QTableView::clicked, this, [this](const QModelIndex& cell) {
        if (!PositionModel::isBox(cell) && cell.column() < PositionModel::FirstEntry)
            edit(cell);
        else if (cell == m_model.endOf(cell.row()))
            editNode([](position::Node& node) {
                node.log = node.log.value_or(position::Terms());
                node.log->push_back(node.log->empty() ? 1 : node.log->back());
            });
    });
}

// If the longest log would not be whole, the columns that no node uses give way, from the right.
void PositionGrid::fitColumns()
{
    const int side = horizontalHeader()->defaultSectionSize();
    const auto digits = static_cast<int>(QString::number(position::highestTermOf(m_model.position())).size());
    const int entryWidth = side * std::max(4, digits + 2) / 4;
    for (int column = PositionModel::FirstEntry; column < m_model.columnCount(); ++column)
        setColumnWidth(column, entryWidth);
    int longest = 0;
    for (int row = 0; row < m_model.rowCount(); ++row)
        longest = std::max(longest, m_model.endOf(row).column() - PositionModel::FirstEntry);
    const bool hasNextIndex = position::maxNextIndex(m_model.position()) != 0;
    const auto isOffered = [hasNextIndex](int column) {
        return column != PositionModel::NextIndex || hasNextIndex;
    };
    int needed = (longest + 1) * entryWidth; // with its "+"
    for (int column = 0; column < PositionModel::FirstEntry; ++column) {
        setColumnHidden(column, !isOffered(column));
        needed += isOffered(column) ? horizontalHeader()->sectionSizeHint(column) : 0;
    }
    for (int column = PositionModel::NextIndex; column >= 0 && needed > viewport()->width(); --column) {
        if (isOffered(column) && !m_model.isUsed(static_cast<PositionModel::Column>(column))) {
            needed -= horizontalHeader()->sectionSizeHint(column);
            hideColumn(column);
        }
    }
}

void PositionGrid::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitColumns();
}

// The arrow keys move in the grid, although the dialog has shortcuts for them.
bool PositionGrid::event(QEvent* event)
{
    const auto* key = event->type() == QEvent::ShortcutOverride ? dynamic_cast<QKeyEvent*>(event) : nullptr;
    if (key == nullptr || (key->key() != Qt::Key_Left && key->key() != Qt::Key_Right))
        return QTableView::event(event);
    event->accept();
    return true;
}

QSize PositionGrid::sizeHint() const
{
    const int around = horizontalHeader()->sizeHint().height() + horizontalScrollBar()->sizeHint().height()
        + 2 * frameWidth();
    return {QTableView::sizeHint().width(), verticalHeader()->length() + around};
}

QSize PositionGrid::minimumSizeHint() const
{
    return QTableView::minimumSizeHint().boundedTo(sizeHint());
}

void PositionGrid::editNode(const std::function<void(position::Node&)>& change)
{
    if (currentIndex().isValid())
        m_model.edit([&](position::Position& nodes) {
            change(nodes.at(static_cast<std::size_t>(currentIndex().row())));
        });
}

void PositionGrid::changeTerm(int step)
{
    if (const auto entry = m_model.entryAt(currentIndex()); entry && static_cast<int>(entry->term) + step > 0)
        m_model.setData(currentIndex(), static_cast<int>(entry->term) + step, Qt::EditRole);
}

void PositionGrid::removeEntry()
{
    const auto entry = m_model.entryAt(currentIndex());
    if (!entry)
        return;
    editNode([&](position::Node& node) {
        node.log->erase(node.log->begin() + static_cast<std::ptrdiff_t>(entry->index) - 1);
    });
    if (entry->index > 1 && !m_model.entryAt(currentIndex())) // so that the next click removes the next entry
        setCurrentIndex(currentIndex().siblingAtColumn(currentIndex().column() - 1));
}

void PositionGrid::toggleUnknown()
{
    editNode(
        [](position::Node& node) { node.log = node.log ? std::nullopt : std::optional(position::Terms()); });
}

void PositionGrid::addNode()
{
    m_model.edit([](position::Position& nodes) { nodes.emplace_back(); });
    setCurrentIndex(m_model.index(m_model.rowCount() - 1, PositionModel::FirstEntry));
}

void PositionGrid::removeNode()
{
    const auto removed =
        static_cast<std::size_t>(currentIndex().isValid() ? currentIndex().row() : m_model.rowCount() - 1);
    m_model.edit([removed](position::Position& nodes) {
        nodes.erase(nodes.begin() + static_cast<std::ptrdiff_t>(removed));
        for (position::Node& node : nodes) {
            if (node.votedFor >= removed)
                node.votedFor = node.votedFor == removed ? std::nullopt : std::optional(*node.votedFor - 1);
        }
    });
}

void PositionGrid::type(int term)
{
    const QModelIndex cell = currentIndex();
    if (cell.column() == PositionModel::Term || cell.column() == PositionModel::NextIndex
        || (cell.column() == PositionModel::Vote && term <= m_model.rowCount()))
        m_model.setData(cell, cell.column() == PositionModel::Term ? term + 1 : term, Qt::EditRole);
    if (cell.column() < PositionModel::FirstEntry || term == 0)
        return;
    const int column = std::min(cell.column(), m_model.endOf(cell.row()).column());
    m_model.setData(cell.siblingAtColumn(column), term, Qt::EditRole);
    setCurrentIndex(cell.siblingAtColumn(std::min(column + 1, m_model.columnCount() - 1)));
}

void PositionGrid::keyPressEvent(QKeyEvent* event)
{
    const QModelIndex cell = currentIndex();
    const int key = event->key();
    if (event->matches(QKeySequence::Paste)) {
        Q_EMIT pasteWanted();
    } else if (event->matches(QKeySequence::Undo)) {
        Q_EMIT undoWanted();
    } else if (event->matches(QKeySequence::Redo)) {
        Q_EMIT redoWanted();
    } else if (!cell.isValid() || event->modifiers().testFlag(Qt::ControlModifier)) {
        QTableView::keyPressEvent(event);
    } else if (key >= Qt::Key_0 && key <= Qt::Key_9) {
        type(key - Qt::Key_0);
    } else if (key == Qt::Key_Plus || key == Qt::Key_Minus) {
        changeTerm(key == Qt::Key_Plus ? 1 : -1);
    } else if (key == Qt::Key_Question) {
        toggleUnknown();
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Slash) {
        cell.row() + 1 == m_model.rowCount()
            ? addNode()
            : setCurrentIndex(m_model.index(cell.row() + 1, PositionModel::FirstEntry));
    } else if ((key == Qt::Key_Delete || key == Qt::Key_Backspace)
               && cell.column() < PositionModel::FirstEntry) {
        m_model.setData(cell, 0, Qt::EditRole);
    } else if (key == Qt::Key_Delete) {
        removeEntry();
    } else if (key == Qt::Key_Backspace) {
        const int column = std::min(cell.column(), m_model.endOf(cell.row()).column()) - 1;
        if (column < PositionModel::FirstEntry)
            return;
        setCurrentIndex(cell.siblingAtColumn(column));
        removeEntry();
        setCurrentIndex(cell.siblingAtColumn(column));
    } else if (key != Qt::Key_Space || PositionModel::isBox(cell)) {
        QTableView::keyPressEvent(event);
    }
}

} // namespace ui
