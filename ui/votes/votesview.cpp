// SPDX-License-Identifier: MIT
#include "ui/votes/votesview.h"

#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QContextMenuEvent>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>

namespace ui {

VotesView::VotesView(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_leading(&session)
    , m_themes(themes)
    , m_theme(themes.theme())
    , m_across(new QScrollBar(Qt::Horizontal, this))
    , m_down(new QScrollBar(Qt::Vertical, this))
{
    accessible::install();
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    retranslate();
    connect(&m_themes, &ThemeManager::changed, this, &VotesView::layOut);
    connect(&m_session, &Session::frameChanged, this, &VotesView::onFrame);
    connect(&m_session, &Session::viewpointChanged, this, &VotesView::layOut);
    connect(&m_session, &Session::selectionChanged, this, qOverload<>(&QWidget::update));
    connect(&m_session, &Session::opened, this, &VotesView::layOut);
    connect(m_down, &QScrollBar::valueChanged, this, &VotesView::renewGrid);
    connect(m_across, &QScrollBar::valueChanged, this, [this](int value) {
        m_following = value == m_across->maximum();
        renewGrid();
    });
}

void VotesView::followPlayheadOf(Session& leading)
{
    m_leading = &leading;
    connect(m_leading, &Session::frameChanged, this, &VotesView::onFrame);
}

void VotesView::setMagnified(bool isMagnified)
{
    if (std::exchange(m_isMagnified, isMagnified) != isMagnified)
        layOut();
}

void VotesView::retranslate()
{
    setAccessibleName(tr("Votes"));
    setAccessibleDescription(
        tr("One row per node and one column per term. The arrow keys move between cells, and "
           "Return goes to that moment."));
    m_across->setAccessibleName(tr("Terms"));
    m_down->setAccessibleName(tr("Nodes"));
}

QSize VotesView::sizeHint() const
{
    constexpr std::size_t mostRows = 9;
    const std::size_t rows = std::min(m_session.shownState().nodes.size(), mostRows);
    return {440, static_cast<int>(votes::roomyHeight(rows, m_themes.theme()))};
}

scene::TimerRace VotesView::race() const
{
    return scene::raceOf(m_session.shownState(), m_session.header(), m_leading->playhead());
}

bool VotesView::moveTable()
{
    // The view may be resized or shown before it hears that another run is open.
    const bool isOtherRun = m_run.lock() != m_session.trace() || !m_session.isOpen();
    if (isOtherRun) {
        m_run = m_session.trace();
        m_table = {};
        m_following = true;
    }
    return m_table.moveTo(m_session.index(), m_session.shownState()) || isOtherRun;
}

// Most frames move only the timers.
void VotesView::onFrame()
{
    if (m_visited
        && m_visited->first != m_session.state().n) { // The sentence would go on telling of that cell.
        if (m_session.selected() == std::exchange(m_visited, std::nullopt)->second)
            m_session.select({});
    }
    if (!isVisible())
        return;
    const raft::trace::ClusterState& state = m_session.shownState();
    std::vector<Campaigner> nodes;
    nodes.reserve(state.nodes.size());
    for (const raft::trace::NodeState& node : state.nodes)
        nodes.push_back({node.id, node.currentTerm, node.role, node.up});
    const bool hasNewVotes = moveTable();
    if (std::exchange(m_nodes, std::move(nodes)) != m_nodes || hasNewVotes)
        layOut();
    else
        update(m_geometry.race.toAlignedRect());
}

void VotesView::layOut()
{
    if (!isVisible())
        return;
    moveTable();
    m_theme = m_isMagnified
        ? votes::themeToFill(size(), m_session.shownState().nodes.size(), m_themes.theme())
        : m_themes.theme();
    m_geometry = votes::geometryFor(m_session.shownState(), size(), m_theme,
                                    m_isMagnified ? votes::RacePlace::Beside : votes::RacePlace::Below);
    const auto fit = [](QScrollBar& bar, std::size_t all, std::size_t inView, const QRectF& room) {
        bar.setRange(0, static_cast<int>(all - std::min(all, inView)));
        bar.setPageStep(static_cast<int>(inView));
        bar.setGeometry(room.toRect());
        bar.setVisible(all > inView);
    };
    const QSignalBlocker across(m_across);
    const QSignalBlocker down(m_down);
    const double thickness = m_geometry.scrollBar.height();
    fit(*m_across, m_table.size(), m_geometry.columns, m_geometry.scrollBar);
    fit(*m_down, m_geometry.nodes, m_geometry.rows,
        {width() - thickness, m_geometry.headerHeight, thickness,
         static_cast<double>(m_geometry.rows) * m_geometry.rowHeight});
    m_following = m_following || m_across->maximum() == 0;
    if (m_following)
        m_across->setValue(m_across->maximum());
    renewGrid();
}

void VotesView::renewGrid()
{
    m_grid =
        votes::gridOf(m_table, m_session.shownState(), m_geometry,
                      static_cast<std::size_t>(m_across->value()), static_cast<std::size_t>(m_down->value()));
    update();
}

void VotesView::paintEvent(QPaintEvent* event)
{
    if (m_geometry.nodes
        != m_session.shownState().nodes.size()) // The run was closed, or has moved without a frame.
        layOut();
    const Theme& theme = m_theme;
    QPainter painter(this);
    painter.fillRect(event->rect(), theme.color(ColorRole::Surface));
    if (!m_session.isOpen())
        return;
    if (!m_geometry.race.toAlignedRect().contains(event->rect())) {
        votes::drawGrid(painter, m_grid, m_session.shownState(), m_geometry, theme);
        if (const int item = selectedItem(); item >= 0) {
            painter.setPen(QPen(theme.color(ColorRole::Focus), theme.size(SizeRole::FocusRing)));
            painter.setBrush(Qt::NoBrush);
            painter.drawRoundedRect(itemRect(item).adjusted(2, 1, -2, -1), theme.scaled(6), theme.scaled(6));
        }
    }
    votes::drawRace(painter, race(), m_geometry, theme);
    m_focusFrame.paint(painter, rect(), theme);
}

void VotesView::drawOn(QPainter& painter, QSizeF size, const Theme& theme)
{
    moveTable();
    // The race is no wider than the terms, so that a figure can be cropped to them.
    constexpr std::size_t fewestColumns = 3;
    const votes::Geometry whole = votes::geometryFor(m_session.shownState(), size, theme);
    if (const std::size_t columns = std::max(m_table.size(), fewestColumns);
        columns < whole.columns && whole.nodes <= whole.columns)
        size.setWidth(whole.cell(columns, 0).left() + theme.size(SizeRole::Gap));
    votes::drawWhole(painter, size, m_table, m_session.shownState(), race(), theme,
                     m_following ? std::nullopt : std::optional(static_cast<std::size_t>(m_across->value())));
}

bool VotesView::event(QEvent* event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const int item = itemAt(help->pos());
        const bool isOnRace = m_geometry.race.contains(help->pos()) && race().notice.isEmpty();
        QToolTip::showText(
            help->globalPos(),
            isOnRace ? tr("Each node draws a random timeout. A heartbeat, or a vote that it grants, starts "
                          "its timer again. The first whose bar runs out starts an election.")
                     : itemName(item),
            this);
        return true;
    }
    if (type == QEvent::FocusIn || type == QEvent::FocusOut) {
        m_focusFrame.take(*static_cast<QFocusEvent*>(event));
        update();
    }
    if (type == QEvent::LanguageChange)
        retranslate();
    if (type == QEvent::LanguageChange || type == QEvent::Resize || type == QEvent::Show)
        layOut();
    return QWidget::event(event);
}

// ------------------------------------------------------------ items

int VotesView::cellCount() const
{
    return static_cast<int>(m_grid.columns.size() * (m_geometry.rows + 1));
}

VotesView::Place VotesView::placeOf(int item) const
{
    const std::size_t row = static_cast<std::size_t>(item) % (m_geometry.rows + 1);
    return {static_cast<std::size_t>(item) / (m_geometry.rows + 1),
            row == m_geometry.rows ? m_geometry.nodes : m_grid.firstRow + row};
}

int VotesView::itemOf(const Place& place) const
{
    const bool isOutcome = place.row == m_geometry.nodes;
    const bool isInView = place.row >= m_grid.firstRow && place.row < m_grid.firstRow + m_geometry.rows;
    if (place.column >= m_grid.columns.size() || (!isOutcome && !isInView))
        return -1;
    return static_cast<int>(place.column * (m_geometry.rows + 1)
                            + (isOutcome ? m_geometry.rows : place.row - m_grid.firstRow));
}

int VotesView::itemAt(QPointF point) const
{
    for (int item = 0; item < cellCount(); ++item) {
        if (itemRect(item).contains(point.toPoint()))
            return item;
    }
    return -1;
}

Subject VotesView::subjectOf(const Place& place) const
{
    const scene::VoteColumn& column = m_grid.columns[place.column];
    return EventRef{place.row < column.cells.size() ? column.cells[place.row].event : column.outcome.subject};
}

int VotesView::selectedItem() const
{
    for (Place place{0, m_selectedRow}; place.column < m_grid.columns.size(); ++place.column) {
        if (itemOf(place) >= 0 && subjectOf(place) == m_session.selected())
            return itemOf(place);
    }
    return -1;
}

int VotesView::itemCount() const
{
    return cellCount() + (m_geometry.race.isNull() ? 0 : static_cast<int>(race().bars.size()));
}

QString VotesView::itemName(int item) const
{
    if (item < 0 || item >= itemCount())
        return {};
    if (item >= cellCount()) {
        const scene::TimerBar bar = race().bars[static_cast<std::size_t>(item - cellCount())];
        return tr("Election timer of %1: %2").arg(text::of(bar.node), bar.words);
    }
    const Place place = placeOf(item);
    const scene::VoteColumn& column = m_grid.columns[place.column];
    return place.row < column.cells.size() ? column.cells[place.row].about : column.outcome.about;
}

QRect VotesView::itemRect(int item) const
{
    if (item >= cellCount())
        return m_geometry.bar(static_cast<std::size_t>(item - cellCount())).toRect();
    const Place place = placeOf(item);
    return m_geometry.cell(place.column, std::min(place.row - m_grid.firstRow, m_geometry.rows)).toRect();
}

bool VotesView::isItemSelected(int item) const
{
    return item >= 0 && item == selectedItem();
}

void VotesView::selectItem(int item)
{
    if (item < 0 || item >= cellCount())
        return;
    m_visited.reset();
    m_selectedRow = placeOf(item).row;
    m_session.select(subjectOf(placeOf(item)));
    accessible::announce(this, item);
    update();
}

// ------------------------------------------------------------ pointer and keys

void VotesView::goTo(int item)
{
    if (item < 0)
        return;
    const Place place = placeOf(item);
    const scene::VoteColumn& column = m_grid.columns[place.column];
    const std::uint64_t event =
        place.row < column.cells.size() ? column.cells[place.row].event : column.outcome.event;
    const Subject subject = subjectOf(place);
    m_selectedRow = place.row;
    m_visited.reset();
    if (m_leading == &m_session)
        m_session.seekEvent(event);
    else
        m_leading->seek(m_session.index().events().timeOf(event));
    m_session.select(subject);
    m_visited.emplace(m_session.state().n, subject);
}

void VotesView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        goTo(itemAt(event->position()));
}

void VotesView::mouseMoveEvent(QMouseEvent* event)
{
    setCursor(itemAt(event->position()) >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void VotesView::contextMenuEvent(QContextMenuEvent* event)
{
    const int item = event->reason() == QContextMenuEvent::Mouse ? itemAt(event->pos()) : selectedItem();
    if (item < 0 || m_leading != &m_session) // Why answers about the first run.
        return;
    selectItem(item);
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Ask why"), this,
                    [this, subject = m_session.selected()] { Q_EMIT whyWanted(subject); });
    menu->popup(event->globalPos());
}

void VotesView::wheelEvent(QWheelEvent* event)
{
    const bool goesAcross =
        turnOf(*event).isSideways || m_down->maximum() == 0 || event->modifiers().testFlag(Qt::ShiftModifier);
    QScrollBar* bar = goesAcross ? m_across : m_down;
    bar->setValue(bar->value() - m_wheel.stepFor(*event) * (goesAcross ? 1 : 3));
    event->accept();
}

// Without a selection, an arrow key begins at the last outcome in view.
void VotesView::moveSelection(std::ptrdiff_t columns, std::ptrdiff_t rows)
{
    if (m_grid.columns.empty())
        return;
    const int selected = selectedItem();
    if (selected < 0 && std::abs(columns + rows) == 1) {
        selectItem(cellCount() - 1);
        return;
    }
    const int item = selected < 0 ? cellCount() - 1 : selected;
    const auto moved = [](std::size_t from, std::ptrdiff_t by, std::size_t last) {
        return static_cast<int>(std::clamp<std::ptrdiff_t>(static_cast<std::ptrdiff_t>(from) + by, 0,
                                                           static_cast<std::ptrdiff_t>(last)));
    };
    const auto reveal = [](QScrollBar& bar, int position) {
        bar.setValue(std::clamp(bar.value(), position - bar.pageStep() + 1, position));
    };
    const Place from = placeOf(item);
    const int column =
        moved(static_cast<std::size_t>(m_across->value()) + from.column, columns, m_table.size() - 1);
    const auto row = static_cast<std::size_t>(moved(from.row, rows, m_geometry.nodes));
    reveal(*m_across, column);
    if (row < m_geometry.nodes)
        reveal(*m_down, static_cast<int>(row));
    selectItem(itemOf({static_cast<std::size_t>(column - m_across->value()), row}));
}

void VotesView::keyPressEvent(QKeyEvent* event)
{
    const auto all = static_cast<std::ptrdiff_t>(m_table.size());
    const int key = event->key();
    if (key == Qt::Key_Left || key == Qt::Key_Right)
        moveSelection(key == Qt::Key_Left ? -1 : 1, 0);
    else if (key == Qt::Key_Up || key == Qt::Key_Down)
        moveSelection(0, key == Qt::Key_Up ? -1 : 1);
    else if (key == Qt::Key_Home || key == Qt::Key_End)
        moveSelection(key == Qt::Key_Home ? -all : all, 0);
    else if (key == Qt::Key_Return || key == Qt::Key_Enter)
        goTo(selectedItem());
    else
        QWidget::keyPressEvent(event);
}

} // namespace ui
