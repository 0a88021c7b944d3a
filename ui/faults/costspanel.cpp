// SPDX-License-Identifier: MIT
#include "ui/faults/costspanel.h"

#include "raftcore/analysis/index/runindex.h"
#include "ui/session/outagetravel.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QContextMenuEvent>
#include <QHeaderView>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

#include <algorithm>

namespace ui {

using raft::index::Cost;
using why::CostLine;

namespace {

constexpr int cellPadding = 5;

// A name wraps, with the other faults below it in small print. The figures share its first line.
// If that leaves the name too little room, it takes the row's whole width, and they get a line below it.
class CostDelegate : public QStyledItemDelegate {
public:
    static constexpr int othersRole = Qt::UserRole;

    CostDelegate(const ThemeManager& themes, QTableView* table)
        : QStyledItemDelegate(table)
        , m_themes(themes)
        , m_table(table)
    { }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        drawGround(*painter, option, index);
        if (index.column() == CostLine::Name)
            return;
        painter->setFont(index.data(Qt::FontRole).value<QFont>());
        painter->setPen(index.data(Qt::ForegroundRole).value<QBrush>().color());
        painter->drawText(option.rect.adjusted(0, cellPadding, -cellPadding, -cellPadding),
                          int{Qt::AlignRight} | (isStacked() ? Qt::AlignBottom : Qt::AlignTop),
                          index.data().toString());
    }

    // It may reach across the other cells, so it is drawn after them.
    void drawName(QPainter& painter, int row) const
    {
        const QModelIndex name = m_table->model()->index(row, CostLine::Name);
        const QRect cell = m_table->visualRect(name);
        const QRect area(cell.left() + cellPadding, cell.top() + cellPadding, widthOfName(),
                         cell.height() - 2 * cellPadding - heightBelowName());
        painter.setFont(name.data(Qt::FontRole).value<QFont>());
        painter.setPen(theme().color(ColorRole::Text));
        painter.drawText(area, Qt::TextWordWrap, name.data().toString());
        painter.setFont(theme().font(FontRole::Caption));
        painter.setPen(theme().color(ColorRole::TextMuted));
        painter.drawText(
            area, Qt::AlignBottom,
            painter.fontMetrics().elidedText(name.data(othersRole).toString(), Qt::ElideRight, area.width()));
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& /*option*/,
                                 const QModelIndex& index) const override
    {
        if (index.column() != CostLine::Name)
            return {};
        const QFontMetrics name(index.data(Qt::FontRole).value<QFont>()),
            others(theme().font(FontRole::Caption));
        return {widthOfName(),
                name.boundingRect(QRect(0, 0, widthOfName(), 0), Qt::TextWordWrap, index.data().toString())
                        .height()
                    + (index.data(othersRole).toString().isEmpty() ? 0 : others.height()) + heightBelowName()
                    + 2 * cellPadding};
    }

private:
    [[nodiscard]] const Theme& theme() const { return m_themes.theme(); }
    [[nodiscard]] bool isStacked() const
    {
        constexpr double narrowestName = 112;
        return m_table->columnWidth(CostLine::Name) < theme().scaled(narrowestName);
    }
    [[nodiscard]] int widthOfName() const
    {
        return isStacked() ? m_table->viewport()->width() - 2 * cellPadding
                           : m_table->columnWidth(CostLine::Name) - cellPadding;
    }
    [[nodiscard]] int heightBelowName() const
    {
        return isStacked() ? QFontMetrics(theme().font(FontRole::SmallStrong)).height() : 0;
    }

    // A line sets off the totals, and each row of two lines.
    void drawGround(QPainter& painter, QStyleOptionViewItem option, const QModelIndex& index) const
    {
        initStyleOption(&option, index);
        option.text.clear();
        m_table->style()->drawControl(QStyle::CE_ItemViewItem, &option, &painter, m_table);
        if (index.row() > 0 && (isStacked() || index.row() == index.model()->rowCount() - 1))
            painter.fillRect(QRect(option.rect.topLeft(), QSize(option.rect.width(), 1)),
                             theme().color(ColorRole::Outline));
    }

    const ThemeManager& m_themes;
    const QTableView* m_table;
};

} // namespace

CostsPanel::CostsPanel(Session& session, ThemeManager& themes, QWidget* parent)
    : QTableWidget(0, CostLine::columns, parent)
    , m_session(session)
    , m_themes(themes)
{
    setKind(this, "bare");
    setEditTriggers(NoEditTriggers);
    setSelectionMode(SingleSelection);
    setSelectionBehavior(SelectRows);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollMode(ScrollPerPixel);
    setItemDelegate(new CostDelegate(themes, this));
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(1);
    // Even while it is hidden, its padding makes the rows higher.
    verticalHeader()->setStyleSheet(QStringLiteral("QHeaderView::section { padding: 0; }"));
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setMinimumSectionSize(1);
    horizontalHeader()->setStyleSheet(
        QStringLiteral("QHeaderView::section { padding: 2px %1px 2px 2px; }").arg(cellPadding));
    connect(&session, &Session::opened, this, &CostsPanel::forgetRun);
    connect(&session, &Session::refreshed, this, &CostsPanel::dropOutdatedChoice);
    connect(&session, &Session::refreshed, this, &CostsPanel::refresh);
    connect(&session, &Session::transportChanged, this, &CostsPanel::refresh);
    connect(&session.timeMarks(), &TimeMarks::changed, this, &CostsPanel::showChoice);
    connect(&themes, &ThemeManager::changed, this, &CostsPanel::refill);
    connect(this, &QTableWidget::itemSelectionChanged, this,
            [this] { choose(selectedItems().isEmpty() ? -1 : selectedItems().front()->row()); });
    refill();
}

void CostsPanel::forgetRun()
{
    m_ledger = {};
    refill();
}

void CostsPanel::refill()
{
    const QSignalBlocker silent(this);
    setAccessibleName(tr("Costs"));
    setAccessibleDescription(
        tr("One row for each thing that you did. Select a row to see where its time went."));
    const std::array tips{tr("Select a row to see where its time went."),
                          tr("How long the fault was active"),
                          tr("The time without commits, in the outages that began before your next action"),
                          tr("Requests that were rejected, or whose outcome is unknown"),
                          tr("Requests that are overdue and have no reply yet"),
                          tr("The median time of an accepted write while the fault was active")};
    const CostLine titles = why::titlesOfCosts();
    for (std::size_t column = 0; column < tips.size(); ++column) {
        // The longest title takes two lines, which leaves its width to the names.
        auto* title = new QTableWidgetItem(
            QString(titles.cells.at(column)).replace(u' ', column == CostLine::Name ? u' ' : u'\n'));
        title->setToolTip(tips.at(column));
        title->setTextAlignment(Qt::AlignBottom
                                | (column == CostLine::Name ? Qt::AlignLeft : Qt::AlignRight));
        setHorizontalHeaderItem(static_cast<int>(column), title);
    }
    m_costs.clear();
    setRowCount(0);
    refresh();
}

void CostsPanel::fill(int row, const CostLine& line, bool isStrong)
{
    const Theme& theme = m_themes.theme();
    const QTableWidgetItem* name = item(row, CostLine::Name);
    const bool keepsHeight = name != nullptr && name->text() == QString(line.cells[CostLine::Name])
        && name->data(CostDelegate::othersRole) == QString(line.others)
        && name->font() == theme.font(isStrong ? FontRole::SmallStrong : FontRole::Small);
    for (std::size_t i = 0; i < line.cells.size(); ++i) {
        const auto column = static_cast<int>(i);
        if (item(row, column) == nullptr)
            setItem(row, column, new QTableWidgetItem);
        QTableWidgetItem& cell = *item(row, column);
        cell.setText(line.cells.at(i));
        cell.setFont(theme.font(isStrong ? FontRole::SmallStrong : FontRole::Small));
        cell.setForeground(theme.color(line.isHarm.at(i) ? ColorRole::Fault : ColorRole::Text));
    }
    QTableWidgetItem& first = *item(row, CostLine::Name);
    first.setData(CostDelegate::othersRole, QString(line.others));
    first.setData(Qt::AccessibleDescriptionRole, QString(line.others));
    first.setToolTip(line.others);
    if (!keepsHeight) {
        resizeRowToContents(row);
        viewport()->update(); // The name may reach across the other cells.
    }
}

void CostsPanel::refresh()
{
    if (!isVisible() || !m_session.isOpen())
        return;
    const QSignalBlocker silent(this);
    const raft::index::Timeline& timeline = m_session.index().timeline();
    if (!m_session.index().knowsOutages()) {
        setRowCount(1);
        fill(0, {{Text(tr("The faults of this run are unknown.").toStdString())}}, false);
        return fitColumns();
    }
    const bool isAtEnd = verticalScrollBar()->value() == verticalScrollBar()->maximum();
    const raft::index::Costs before =
        std::exchange(m_costs, m_ledger.costsAt(timeline, m_session.state().n, m_session.playhead()));
    const Cost* top = m_costs.size() > 2 ? highestOf(m_costs) : nullptr;
    const std::optional<std::size_t> former =
        std::exchange(m_highest, top != nullptr ? std::optional(top->action) : std::nullopt);
    setRowCount(static_cast<int>(m_costs.size()) + 1);
    for (const Cost& cost : m_costs) {
        const std::size_t row = cost.action;
        if (row >= before.size() || before[row] != cost || (row == former) != (row == m_highest))
            fill(static_cast<int>(row), why::lineOf(timeline, cost), row == m_highest);
    }
    fill(rowCount() - 1, why::totalOf(m_costs), false);
    const bool hasHanging = std::ranges::any_of(m_costs, [](const Cost& cost) { return cost.hanging > 0; });
    // It stays for a while, so that the names do not jump with each late reply.
    constexpr std::chrono::seconds stays{5};
    if (hasHanging)
        m_hangingShown.setRemainingTime(stays);
    setColumnHidden(CostLine::Hanging,
                    !hasHanging && (m_hangingShown.hasExpired() || !m_session.isRunning()));
    fitColumns();
    showChoice();
    if (isAtEnd && m_costs.size() > before.size())
        scrollToBottom();
}

// The columns are as wide as their widest usual figure, so that they stand still while the figures change.
void CostsPanel::fitColumns()
{
    const Theme& theme = m_themes.theme();
    const QFontMetrics figures(theme.font(FontRole::SmallStrong));
    const QString time = text::duration(std::chrono::milliseconds(888));
    const std::array widest{
        QString(), time + QStringLiteral(" …"), time, QStringLiteral("888"), QStringLiteral("888"), time};
    int rest = viewport()->width();
    for (int column = CostLine::Lasted; column < columnCount(); ++column) {
        const int width =
            std::max(figures.horizontalAdvance(widest.at(static_cast<std::size_t>(column))) + 2 * cellPadding,
                     horizontalHeader()->sectionSizeHint(column));
        setColumnWidth(column, width);
        rest -= isColumnHidden(column) ? 0 : width;
    }
    if (const int name = std::max(rest, 1); name != columnWidth(CostLine::Name)) {
        setColumnWidth(CostLine::Name, name);
        resizeRowsToContents();
    }
    const QString title = why::titlesOfCosts().cells[CostLine::Name];
    if (QTableWidgetItem* header = horizontalHeaderItem(CostLine::Name))
        header->setText(figures.horizontalAdvance(title) + 2 * cellPadding <= rest ? title : QString());
}

// The playhead stays, because moving it back would take the later rows away.
void CostsPanel::choose(int row)
{
    if (row < 0 || std::cmp_greater_equal(row, m_costs.size()))
        return m_session.timeMarks().choose({});
    const Cost cost = m_costs[static_cast<std::size_t>(row)];
    m_chosenAfter = m_session.trace()->size();
    m_chosenAt = m_session.state().n;
    m_session.timeMarks().choose(TimeMarks::Stretch(cost.from, cost.until), cost.action);
}

void CostsPanel::showChoice()
{
    const QSignalBlocker silent(this);
    const std::optional<std::size_t> row = m_session.timeMarks().row();
    if (!row || *row >= m_costs.size()) {
        if (!selectedItems().isEmpty() && selectedItems().front()->row() != rowCount() - 1)
            clearSelection();
    } else if (!selectionModel()->isRowSelected(static_cast<int>(*row))) {
        selectRow(static_cast<int>(*row));
    }
}

// The sentence under the picture tells a chosen row, and the user's next command or step needs that place.
void CostsPanel::dropOutdatedChoice()
{
    if (!m_session.timeMarks().row())
        return;
    const raft::index::EventSet commands(m_session.index().events(),
                                         &raft::index::EventClass::is<raft::trace::CommandGiven>);
    if (commands.before(m_session.index().size() + 1) > m_chosenAfter
        || (m_session.isStepping() && m_session.state().n != m_chosenAt))
        m_session.timeMarks().choose({});
}

void CostsPanel::askWhy(const Cost& cost)
{
    const raft::index::Timeline& timeline = m_session.index().timeline();
    if (const std::vector<std::size_t>& spans = timeline.actions().all()[cost.action].spans; !spans.empty()) {
        const raft::index::FaultSpan& first = timeline.faults()[spans.front()];
        Q_EMIT whyOfFaultWanted(cost.rounds > 0 && first.repeat ? first.repeat->id : first.id);
    } else {
        Q_EMIT whyOfPeriodWanted(cost.from, cost.until);
    }
}

void CostsPanel::contextMenuEvent(QContextMenuEvent* event)
{
    const int row = event->reason() == QContextMenuEvent::Mouse ? rowAt(event->pos().y()) : currentRow();
    if (row < 0 || std::cmp_greater_equal(row, m_costs.size()))
        return;
    const Cost cost = m_costs[static_cast<std::size_t>(row)];
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    connect(&m_session, &Session::opened, menu, &QMenu::close);
    menu->addAction(tr("Ask why"), this, [this, cost] { askWhy(cost); });
    if (const raft::index::Outage* longest =
            longestOutageOf(m_session.index().timeline(), cost, m_session.playhead())) {
        menu->addAction(tr("Replay outage"), this,
                        [this, outage = *longest] { replayOutage(m_session, outage); });
        menu->addAction(tr("Was that luck?"), this,
                        [this, outage = *longest] { Q_EMIT repetitionsWanted(outage); });
    }
    menu->popup(event->globalPos());
}

void CostsPanel::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && !selectedItems().isEmpty())
        clearSelection();
    else if (event->text().isEmpty()) // Letters are the window's commands, and no search.
        QTableWidget::keyPressEvent(event);
    else
        event->ignore();
}

void CostsPanel::paintEvent(QPaintEvent* event)
{
    QTableWidget::paintEvent(event);
    const auto* delegate = dynamic_cast<const CostDelegate*>(itemDelegate());
    QPainter painter(viewport());
    for (int row = rowAt(event->rect().top());
         row >= 0 && row < rowCount() && rowViewportPosition(row) <= event->rect().bottom(); ++row)
        delegate->drawName(painter, row);
}

void CostsPanel::showEvent(QShowEvent* event)
{
    QTableWidget::showEvent(event);
    refresh();
}

void CostsPanel::resizeEvent(QResizeEvent* event)
{
    QTableWidget::resizeEvent(event);
    fitColumns();
}

void CostsPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        refill();
    QTableWidget::changeEvent(event);
}

} // namespace ui

#include "moc_costspanel.cpp" // NOLINT(bugprone-suspicious-include)
