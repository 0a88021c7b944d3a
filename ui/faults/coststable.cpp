// SPDX-License-Identifier: MIT
#include "ui/faults/coststable.h"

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

constexpr int cellPadding = 4;
constexpr int chipPadding = 7, chipGap = 3;

// A row's faults are chips that wrap, with its note below them in small print. The figures share their first line.
// If that leaves the chips too little room, they take the row's whole width, and the figures get a line below them.
class CostDelegate : public QStyledItemDelegate {
public:
    CostDelegate(const ThemeManager& themes, const std::vector<CostLine>& lines, QTableView* table)
        : QStyledItemDelegate(table)
        , m_themes(themes)
        , m_lines(lines)
        , m_table(table)
    { }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        drawGround(*painter, option, index);
        if (index.column() == CostLine::Name)
            return;
        painter->setFont(index.data(Qt::FontRole).value<QFont>());
        painter->setPen(index.data(Qt::ForegroundRole).value<QBrush>().color());
        painter->drawText(option.rect.adjusted(0, cellPadding + 1, -cellPadding, -cellPadding),
                          int{Qt::AlignRight} | (isStacked() ? Qt::AlignBottom : Qt::AlignTop),
                          index.data().toString());
    }

    // It may reach across the other cells, so it is drawn after them.
    void drawName(QPainter& painter, int row) const
    {
        const QModelIndex name = m_table->model()->index(row, CostLine::Name);
        const CostLine& line = m_lines.at(static_cast<std::size_t>(row));
        const Places places = placesOf(line);
        painter.save();
        painter.translate(m_table->visualRect(name).topLeft() + QPoint(cellPadding, cellPadding));
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setFont(name.data(Qt::FontRole).value<QFont>());
        painter.setPen(name.data(Qt::ForegroundRole).value<QBrush>().color());
        if (line.chips.empty())
            painter.drawText(places.chips.front(), Qt::AlignVCenter | Qt::TextWordWrap,
                             name.data().toString());
        for (std::size_t i = 0; i < line.chips.size(); ++i)
            drawChip(painter, line.chips[i], places.chips[i]);
        painter.setFont(theme().font(FontRole::Caption));
        painter.setPen(theme().color(ColorRole::TextMuted));
        painter.drawText(places.note, Qt::TextWordWrap, line.note);
        painter.restore();
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& /*option*/,
                                 const QModelIndex& index) const override
    {
        if (index.column() != CostLine::Name || std::cmp_greater_equal(index.row(), m_lines.size()))
            return {};
        const QRect note = placesOf(m_lines[static_cast<std::size_t>(index.row())]).note;
        return {widthOfName(), note.y() + note.height() + heightBelowName() + 2 * cellPadding};
    }

private:
    struct Places {
        std::vector<QRect> chips; // Without a chip, it has the place of the name.
        QRect note;
    };

    [[nodiscard]] Places placesOf(const CostLine& line) const
    {
        const int width = widthOfName();
        const auto sizeOf = [this](const QString& words, FontRole font, int room) {
            return QFontMetrics(theme().font(font))
                .boundingRect(QRect(0, 0, room, 0), Qt::TextWordWrap, words)
                .size();
        };
        Places places;
        if (line.chips.empty())
            places.chips.emplace_back(
                0, 0, width, sizeOf(line.cells[CostLine::Name], FontRole::SmallStrong, width).height() + 2);
        int bottom = line.chips.empty() ? places.chips.front().height() : 0;
        QPoint next;
        for (const why::Chip& chip : line.chips) {
            const QSize size =
                sizeOf(chip.words, FontRole::Small, width - 2 * chipPadding) + QSize(2 * chipPadding + 1, 2);
            if (next.x() > 0 && next.x() + size.width() > width)
                next = {0, bottom + chipGap};
            places.chips.emplace_back(next, size);
            next.rx() += size.width() + chipGap;
            bottom = std::max(bottom, next.y() + size.height());
        }
        places.note = {0, bottom, width,
                       line.note.isEmpty() ? 0 : sizeOf(line.note, FontRole::Caption, width).height()};
        return places;
    }

    void drawChip(QPainter& painter, const why::Chip& chip, const QRect& place) const
    {
        using enum why::Chip::Kind;
        constexpr double radius = 8;
        QColor edge = theme().color(chip.kind == Change ? ColorRole::Accent : ColorRole::Fault);
        edge.setAlphaF(0.5F);
        painter.setPen(QPen(edge, 1, chip.kind == ArmedFault ? Qt::DashLine : Qt::SolidLine));
        const bool isFilled = chip.kind == NewFault || chip.kind == Change;
        painter.setBrush(
            isFilled ? theme().color(chip.kind == Change ? ColorRole::AccentSoft : ColorRole::FaultSoft)
                     : QBrush());
        painter.drawRoundedRect(QRectF(place).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
        painter.setPen(theme().color(isFilled ? ColorRole::Text : ColorRole::TextMuted));
        painter.drawText(place.adjusted(chipPadding, 1, -chipPadding, -1), Qt::TextWordWrap, chip.words);
    }

    [[nodiscard]] const Theme& theme() const { return m_themes.theme(); }
    [[nodiscard]] bool isStacked() const
    {
        constexpr double narrowestName = 150;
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
    const std::vector<CostLine>& m_lines;
    const QTableView* m_table;
};

} // namespace

CostsTable::CostsTable(Session& session, ThemeManager& themes, QWidget* parent)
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
    setItemDelegate(new CostDelegate(themes, m_lines, this));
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
    connect(&session, &Session::opened, this, &CostsTable::forgetRun);
    connect(&session, &Session::refreshed, this, &CostsTable::dropOutdatedChoice);
    connect(&session, &Session::refreshed, this, &CostsTable::refresh);
    connect(&session, &Session::transportChanged, this, &CostsTable::refresh);
    connect(&session.timeMarks(), &TimeMarks::changed, this, &CostsTable::showChoice);
    connect(&themes, &ThemeManager::changed, this, &CostsTable::refill);
    connect(this, &QTableWidget::itemSelectionChanged, this,
            [this] { choose(selectedItems().isEmpty() ? -1 : selectedItems().front()->row()); });
    refill();
}

void CostsTable::forgetRun()
{
    m_ledger = {};
    refill();
}

void CostsTable::refill()
{
    const QSignalBlocker silent(this);
    setAccessibleName(tr("Costs"));
    setAccessibleDescription(
        tr("One row for each period with the same faults. Select a row to find the cause of its costs."));
    const std::array tips{tr("The faults that were active. Select a row to find the cause of its costs."),
                          tr("How long these faults were active together"),
                          tr("The time in this period in which the cluster served no write"),
                          tr("The requests that clients sent in this period"),
                          tr("Requests that were not accepted, or not within the deadline"),
                          tr("Requests that are overdue and have no reply yet, but are not late so far"),
                          tr("Half of the requests took at most this long, as their clients saw it."),
                          tr("99 of 100 requests took at most this long, as their clients saw it.")};
    const CostLine titles = why::titlesOfCosts();
    for (std::size_t column = 0; column < tips.size(); ++column) {
        // A long title takes two lines, which leaves its width to the chips.
        QString words = titles.cells.at(column);
        if (const qsizetype space = words.indexOf(u' '); space > 0)
            words[space] = u'\n';
        auto* title = new QTableWidgetItem(words);
        title->setToolTip(tips.at(column));
        title->setTextAlignment(Qt::AlignBottom
                                | (column == CostLine::Name ? Qt::AlignLeft : Qt::AlignRight));
        setHorizontalHeaderItem(static_cast<int>(column), title);
    }
    m_costs.clear();
    setRowCount(0);
    m_lines.clear();
    refresh();
}

void CostsTable::fill(int row, const CostLine& line)
{
    const Theme& theme = m_themes.theme();
    const CostLine before = std::exchange(m_lines.at(static_cast<std::size_t>(row)), line);
    const bool isTotal = row == rowCount() - 1 && row > 0;
    for (std::size_t i = 0; i < line.cells.size(); ++i) {
        const auto column = static_cast<int>(i);
        if (item(row, column) == nullptr)
            setItem(row, column, new QTableWidgetItem);
        QTableWidgetItem& cell = *item(row, column);
        const bool isMuted = column == CostLine::Name && !isTotal;
        cell.setText(line.cells.at(i));
        cell.setFont(theme.font(isTotal || line.isHarm.at(i) ? FontRole::SmallStrong : FontRole::Small));
        cell.setForeground(theme.color(line.isHarm.at(i) ? ColorRole::Fault
                                           : isMuted     ? ColorRole::TextMuted
                                                         : ColorRole::Text));
    }
    item(row, CostLine::Name)->setData(Qt::AccessibleDescriptionRole, QString(line.note));
    if (before.cells[CostLine::Name] != line.cells[CostLine::Name] || before.note != line.note) {
        resizeRowToContents(row);
        viewport()->update(); // The chips may reach across the other cells.
    }
}

const Cost* CostsTable::chosenRow() const
{
    const std::optional<std::size_t> row = m_session.timeMarks().row();
    return row && *row < m_costs.size() ? &m_costs[*row] : nullptr;
}

void CostsTable::refresh()
{
    if (!isVisible() || !m_session.isOpen())
        return;
    const QSignalBlocker silent(this);
    const raft::index::Timeline& timeline = m_session.index().timeline();
    if (!m_session.index().knowsOutages()) {
        m_lines.resize(1);
        setRowCount(1);
        fill(0, {{Text(tr("The faults of this run are unknown.").toStdString())}});
        return fitColumns();
    }
    const bool isAtEnd = verticalScrollBar()->value() == verticalScrollBar()->maximum();
    const raft::index::Costs costs =
        m_ledger.costsAt(timeline, m_session.state().n, m_session.playhead(), m_session.deadline());
    const std::vector<Cost> before = std::exchange(m_costs, costs.rows);
    setRowCount(static_cast<int>(m_costs.size()) + 1);
    m_lines.resize(m_costs.size() + 1);
    for (const Cost& cost : m_costs) {
        // The last period can get another fault at the instant at which it began.
        if (cost.period + 1 >= before.size() || before[cost.period] != cost)
            fill(static_cast<int>(cost.period), why::lineOf(timeline, cost));
    }
    fill(rowCount() - 1, why::totalOf(costs));
    const bool hasHanging = costs.total.hanging > 0;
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
void CostsTable::fitColumns()
{
    const Theme& theme = m_themes.theme();
    const QFontMetrics figures(theme.font(FontRole::SmallStrong));
    const QString time = text::duration(std::chrono::milliseconds(888));
    const QString count = item(rowCount() - 1, CostLine::Requests) != nullptr
        ? item(rowCount() - 1, CostLine::Requests)->text()
        : QString();
    const QString digits = QString(count.size(), u'8');
    const std::array widest{QString(), time, time, digits, digits, QString(), time, time};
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
void CostsTable::choose(int row)
{
    if (row < 0 || std::cmp_greater_equal(row, m_costs.size()))
        return m_session.timeMarks().choose({});
    const Cost cost = m_costs[static_cast<std::size_t>(row)];
    m_chosenAfter = m_session.trace()->size();
    m_chosenAt = m_session.state().n;
    m_session.select({}); // Why answers about a selection first.
    m_session.timeMarks().choose(TimeMarks::Stretch(cost.from, cost.until), cost.period);
}

void CostsTable::showChoice()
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
void CostsTable::dropOutdatedChoice()
{
    if (!m_session.timeMarks().row())
        return;
    const raft::index::EventSet commands(m_session.index().events(),
                                         &raft::index::EventClass::is<raft::trace::CommandGiven>);
    if (commands.before(m_session.index().size() + 1) > m_chosenAfter
        || (m_session.isStepping() && m_session.state().n != m_chosenAt))
        m_session.timeMarks().choose({});
}

void CostsTable::contextMenuEvent(QContextMenuEvent* event)
{
    const int row = event->reason() == QContextMenuEvent::Mouse ? rowAt(event->pos().y()) : currentRow();
    if (row < 0 || std::cmp_greater_equal(row, m_costs.size()))
        return;
    const Cost cost = m_costs[static_cast<std::size_t>(row)];
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    connect(&m_session, &Session::opened, menu, &QMenu::close);
    menu->addAction(tr("Ask why"), this, [this, cost] { Q_EMIT whyOfPeriodWanted(cost.from, cost.until); });
    if (const raft::index::Outage* longest =
            longestOutage(m_session.index().timeline().outages(), cost.from, cost.until)) {
        menu->addAction(tr("Replay outage"), this,
                        [this, outage = *longest] { replayOutage(m_session, outage); });
        menu->addAction(tr("Was that luck?"), this,
                        [this, outage = *longest] { Q_EMIT repetitionsWanted(outage); });
    }
    menu->popup(event->globalPos());
}

void CostsTable::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && !selectedItems().isEmpty())
        clearSelection();
    else if (event->text().isEmpty()) // Letters are the window's commands, and no search.
        QTableWidget::keyPressEvent(event);
    else
        event->ignore();
}

void CostsTable::paintEvent(QPaintEvent* event)
{
    QTableWidget::paintEvent(event);
    const auto* delegate = dynamic_cast<const CostDelegate*>(itemDelegate());
    QPainter painter(viewport());
    for (int row = rowAt(event->rect().top());
         row >= 0 && row < rowCount() && rowViewportPosition(row) <= event->rect().bottom(); ++row)
        delegate->drawName(painter, row);
}

void CostsTable::showEvent(QShowEvent* event)
{
    QTableWidget::showEvent(event);
    refresh();
}

void CostsTable::resizeEvent(QResizeEvent* event)
{
    QTableWidget::resizeEvent(event);
    fitColumns();
}

void CostsTable::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        refill();
    QTableWidget::changeEvent(event);
}

} // namespace ui
