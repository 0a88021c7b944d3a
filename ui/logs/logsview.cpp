// SPDX-License-Identifier: MIT
#include "ui/logs/logsview.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/logs/logspainter.h"
#include "ui/logs/minimapview.h"
#include "ui/session/session.h"
#include "ui/session/sessionfocus.h"
#include "ui/session/standing.h"
#include "ui/theme/thememanager.h"
#include "ui/theme/zoomkey.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QLineEdit>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <cmath>

namespace ui {

using namespace raft::trace;

LogsView::LogsView(Session& session, ThemeManager& themes, QWidget* parent)
    : QAbstractScrollArea(parent), m_session(session), m_themes(themes), m_minimap(new MinimapView(session, themes, this)), m_field(new QLineEdit(this))
{
    accessible::install();
    setFrameShape(QFrame::NoFrame);
    viewport()->setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    makeMinimap();
    makeField();
    retranslate();
    takeTheme();
    connect(&m_themes, &ThemeManager::changed, this, &LogsView::takeTheme);
    connect(&m_session, &Session::refreshed, this, [this, shown = std::pair<const TraceStore*, std::uint64_t>()]() mutable {
        const std::pair now(m_session.trace().get(), m_session.shownState().n);
        if (std::exchange(shown, now) != now || !m_session.isRunning() || m_showsNews) // time alone changes no log
            refresh();
    });
    connect(&m_session, &Session::opened, this, [this] {
        m_following = true;
        m_news = {};
    });
    const auto repaint = [this] { viewport()->update(); };
    connect(&m_session, &Session::selectionChanged, this, &LogsView::refresh);
    connect(&m_session, &Session::viewpointChanged, this, &LogsView::refresh);
    connect(&m_session, &Session::hoverChanged, this, repaint);
    connect(horizontalScrollBar(), &QScrollBar::actionTriggered, this, [this] {
        m_following = horizontalScrollBar()->sliderPosition() >= horizontalScrollBar()->maximum();
    });
}

void LogsView::takeTheme()
{
    m_theme = m_themes.theme();
    measure();
    refresh();
}

void LogsView::retranslate()
{
    setAccessibleName(tr("Logs"));
    setAccessibleDescription(tr("One row per node and one column per index. The arrow keys move between entries."));
    m_field->setPlaceholderText(tr("Go to index…"));
    m_field->setAccessibleName(tr("Go to index"));
}

void LogsView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) { // The nodes may have other names too.
        retranslate();
        takeTheme();
    }
    QAbstractScrollArea::changeEvent(event);
}

QSize LogsView::sizeHint() const
{
    const std::size_t rows = m_session.shownState().nodes.size();
    return {440, rows <= logs::fewRows ? namedHeight() : heightWith(lowRow, rows)};
}

int LogsView::namedHeight() const
{
    const std::size_t rows = m_session.shownState().nodes.size();
    const Theme& theme = m_themes.theme();
    return rows <= logs::fewRows ? static_cast<int>(logs::heightFor(rows, theme, hasFooter()) + theme.size(SizeRole::ScrollBar)) : readableHeight();
}

bool LogsView::hasFooter() const
{
    return m_session.header().knows(Known::Messages) && m_session.header().knows(Known::Logs) && !m_isPlain;
}

scene::LogsRoom LogsView::room() const
{
    return {m_measures.notes, m_measures.hasStrip, !m_isWithheld};
}

// An entry that has just been deleted keeps its column.
logs::Contents LogsView::contents() const
{
    logs::Contents contents = logs::contentsOf(m_session.shownState());
    contents.hasFooter = hasFooter();
    if (!m_session.isOpen())
        return contents;
    for (const auto& [node, overwrite] : m_news.at(*m_session.trace(), m_session.shownState(), m_session.playhead(), rateOfScene(m_session)).overwrites)
        contents.last = overwrite.entries.empty() ? contents.last : std::max(contents.last, overwrite.entries.back().first);
    return contents;
}

int LogsView::readableHeight() const
{
    constexpr double lowestRow = 20;
    const std::size_t rows = m_session.shownState().nodes.size();
    return std::max(heightWith(lowRow, std::min<std::size_t>(rows, 5)), rows <= logs::fewRows ? heightWith(lowestRow, rows) : 0);
}

int LogsView::heightWith(double row, std::size_t rows) const
{
    const Theme& theme = m_themes.theme();
    return static_cast<int>(std::ceil(logs::measuresOf(theme).headerHeight + static_cast<double>(std::max<std::size_t>(rows, 1)) * theme.scaled(row)
                                      + theme.size(SizeRole::ScrollBar)));
}

void LogsView::measure()
{
    const std::size_t rows = m_session.shownState().nodes.size();
    const int map = hasRoomForMinimap() ? MinimapView::heightFor(m_themes.theme(), rows) + 4 // it may come at any time
                                        : horizontalScrollBar()->sizeHint().height();
    const QSizeF room(width() - 2 * frameWidth(), height() - 2 * frameWidth() - map);
    if (const double scale = scaleFor(room, m_themes.theme()); scale != m_theme.scale())
        m_theme = Theme(m_theme.kind(), scale, m_theme.reducedMotion());
    m_measures = logs::measuresFor(contents(), m_theme, room, m_zoom);
}

double LogsView::scaleFor(QSizeF room, const Theme& theme) const
{
    return m_isMagnified ? logs::scaleToFill(room, m_session.shownState().nodes.size(), hasFooter(), theme) : theme.scale();
}

void LogsView::setMagnified(bool isMagnified)
{
    if (std::exchange(m_isMagnified, isMagnified) != isMagnified)
        takeTheme();
}

void LogsView::updateScrollBars()
{
    measure();
    const QSize room = viewport()->size();
    const ClusterState& state = m_session.shownState();
    const double width = logs::contentWidth(logs::lastIndexOf(state), m_measures);
    const double height = m_measures.headerHeight + static_cast<double>(state.nodes.size()) * m_measures.rowHeight + m_measures.footer();
    QScrollBar* across = horizontalScrollBar();
    QScrollBar* down = verticalScrollBar();
    const auto range = [](double content, int size) { return std::max(0, static_cast<int>(std::min(content, 2e9)) - size); };
    across->setPageStep(room.width());
    across->setSingleStep(static_cast<int>(m_measures.pitch()));
    // At its end a whole column stands at the left, too.
    const double pitch = m_measures.pitch();
    across->setRange(0, static_cast<int>(std::ceil(range(width, room.width()) / pitch) * pitch));
    down->setPageStep(room.height());
    down->setSingleStep(static_cast<int>(m_measures.rowHeight / 2));
    down->setRange(0, range(height, room.height()));
    if (m_following) {
        // It follows a repair too, which moves to the left. Nothing moves under the pointer.
        double x = across->maximum();
        if (x > 0 && m_session.hovered() != Subject() && m_hasFollowedRepair)
            x = across->value();
        else if (const auto strip = x > 0 && m_session.hovered() == Subject() ? sceneNow().strip : std::nullopt) {
            constexpr double columnsBefore = 3;
            const double column = static_cast<double>(strip->request.prevLogIndex.value()) - static_cast<double>(m_measures.skipped) - columnsBefore;
            x = std::clamp(column * pitch, 0.0, x);
        }
        m_hasFollowedRepair = x < across->maximum();
        across->setValue(static_cast<int>(x));
    }
    placeMinimap();
}

void LogsView::refresh()
{
    if (!isVisible())
        return;
    updateScrollBars();
    showInMinimap();
    viewport()->update();
}

void LogsView::showEvent(QShowEvent* event)
{
    QAbstractScrollArea::showEvent(event);
    refresh();
}

void LogsView::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    updateScrollBars();
    showInMinimap();
}

void LogsView::goTo(raft::Index index)
{
    m_following = false;
    const double x = (static_cast<double>(std::max(index.value(), m_measures.skipped) - m_measures.skipped) - 0.5) * m_measures.pitch();
    horizontalScrollBar()->setValue(static_cast<int>(std::min(2e9, x - (viewport()->width() - m_measures.labelWidth) / 2)));
    viewport()->update();
}

scene::Scene LogsView::sceneNow() const
{
    if (!m_session.isOpen())
        return {};
    return m_scene ? m_scene(false) : sceneWith(focusIn(m_session));
}

scene::Scene LogsView::sceneWith(std::optional<scene::Focus> focus) const
{
    const double rate = rateOfScene(m_session);
    scene::Viewing viewing;
    viewing.playhead = m_session.playhead();
    viewing.isSlow = rate <= scene::fastestSlowMotion;
    viewing.focus = std::move(focus);
    viewing.isAsking = m_session.hasStops();
    viewing.news = m_news.at(*m_session.trace(), m_session.shownState(), viewing.playhead, rate);
    viewing.logs = room();
    viewing.header = &m_session.header();
    viewing.progress = m_session.header().knows(Known::Progress);
    return scene::sceneOf(m_session.shownState(), viewing);
}

logs::Layout LogsView::layoutNow() const
{
    return layOut(m_measures, viewport()->size(), horizontalScrollBar()->value(), verticalScrollBar()->value(), sceneNow());
}

logs::Layout LogsView::layOut(const logs::Measures& measures, QSizeF size, double scrollX, double scrollY, const scene::Scene& scene) const
{
    logs::Layout layout = logs::layOut(m_session.shownState(), measures, size, scrollX, scrollY, scene);
    addFates(layout);
    for (logs::RowShape& row : layout.rows) {
        if (m_session.header().knows(Known::Disks))
            continue;
        const raft::trace::NodeState* node = infersCommits(m_session.header()) ? m_session.shownState().node(row.node) : nullptr;
        for (logs::CellShape& cell : row.cells) {
            cell.durable = true;
            cell.inferred = node != nullptr && isCommitInferred(*node, cell.index);
            cell.committed = cell.committed && !cell.inferred;
        }
    }
    return layout;
}

// ------------------------------------------------------------ painting

void LogsView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    const Theme& theme = m_theme;
    m_sprites.use(theme, m_measures, viewport()->devicePixelRatioF());
    const scene::Scene scene = sceneNow();
    const logs::Layout layout = layOut(m_measures, viewport()->size(), horizontalScrollBar()->value(), verticalScrollBar()->value(), scene);
    logs::LogsPainter(painter, theme, m_measures, viewport()->size(), {m_session.selected(), m_session.hovered()}, &m_sprites).draw(layout);
    paintChoices(painter, layout);
    m_showsNews = !scene.news.isEmpty() || scene.strip;
    if (logs::lastIndexOf(m_session.shownState()).isZero() && m_session.viewpoint().isEmpty())
        drawEmpty(painter);
    m_focusFrame.paint(painter, viewport()->rect(), theme);
}

void LogsView::drawEmpty(QPainter& painter) const
{
    const Theme& theme = m_theme;
    const QRectF room = QRectF(viewport()->rect()).adjusted(m_measures.labelWidth + theme.scaled(8), m_measures.headerHeight, -theme.scaled(12), -m_measures.footer());
    painter.setFont(theme.font(FontRole::Small));
    painter.setPen(theme.color(ColorRole::TextMuted));
    const bool canAppend = m_session.hasCluster() && m_session.unsupported(raft::cluster::command::AppendCommand{}).isEmpty();
    painter.drawText(room, Qt::AlignCenter | Qt::TextWordWrap,
                     !m_session.header().knows(Known::Logs) ? tr("The logs are unknown: this run does not reveal their entries.")
                         : canAppend                        ? tr("No entries yet.")
                                                            : tr("No entries at this time."));
}

// Whole rows, and whole columns from the left; where they are higher than the picture, smaller.
void LogsView::drawOn(QPainter& painter, QSizeF size, const Theme& usual) const
{
    const Theme theme(usual.kind(), scaleFor(size, usual), usual.reducedMotion());
    const scene::Scene scene = !m_session.isOpen() ? scene::Scene() : m_scene ? m_scene(true) : sceneWith(std::nullopt);
    logs::Contents shown = contents();
    shown.hasFooter = scene.strip || !scene.logNotes.empty();
    logs::Measures measures = logs::measuresFor(shown, theme, size, m_zoom);
    measures.notes = std::max(measures.notes, scene.logNotes.size());
    measures.hasStrip = measures.hasStrip || scene.strip;
    const double height = measures.headerHeight + static_cast<double>(shown.rows) * measures.rowHeight + measures.footer();
    const double share = std::min(1.0, size.height() / std::max(1.0, height));
    const QSizeF room = size / share;
    const double pitch = measures.pitch();
    const double most = std::max(0.0, std::ceil((logs::contentWidth(logs::lastIndexOf(m_session.shownState()), measures) - room.width()) / pitch));
    const double column = m_following ? most : std::min(most, std::floor(horizontalScrollBar()->value() / m_measures.pitch()));
    painter.save();
    painter.scale(share, share);
    logs::Layout layout = layOut(measures, room, column * pitch, 0, scene);
    // The numbers of empty columns would keep a figure from being cropped. The first of them may have a mark of nextIndex.
    std::erase_if(layout.ticks, [last = scene.marks.empty() && !scene.strip ? shown.last : shown.last.next()](const auto& tick) { return tick.first > last; });
    logs::LogsPainter(painter, theme, measures, room, {}).draw(layout);
    painter.restore();
}

// ------------------------------------------------------------ pointer and keys

void LogsView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const Subject pressed = layoutNow().subjectAt(event->position(), m_measures);
    if (event->modifiers() == Qt::NoModifier && m_choices.take(choiceOf(pressed)))
        return;
    m_session.select(pressed);
    if (const auto* node = std::get_if<NodeRef>(&m_session.selected()); node && m_session.hasChosenViewpoint() && event->position().x() < m_measures.labelWidth)
        m_session.seeAs(node->node);
}

void LogsView::contextMenuEvent(QContextMenuEvent* event)
{
    if (event->reason() == QContextMenuEvent::Mouse)
        m_session.select(layoutNow().subjectAt(event->pos(), m_measures));
    const Subject subject = m_session.selected();
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (!std::holds_alternative<std::monostate>(subject))
        menu->addAction(tr("Ask why"), this, [this, subject] { Q_EMIT whyWanted(subject); });
    menu->addAction(tr("Go to index…"), this, &LogsView::askIndex);
    QAction* fates = menu->addAction(tr("Mark fates"), this, &LogsView::setMarksFates);
    fates->setCheckable(true);
    fates->setChecked(m_marksFates);
    menu->addSeparator();
    menu->addAction(tr("Wider cells"), this, [this] { setZoom(m_zoom + 1); })->setVisible(m_zoom < logs::widestZoom);
    menu->addAction(tr("Narrower cells"), this, [this] { setZoom(m_zoom - 1); })->setVisible(m_zoom > logs::narrowestZoom);
    menu->popup(event->globalPos());
}

void LogsView::mouseMoveEvent(QMouseEvent* event)
{
    m_session.hover(layoutNow().subjectAt(event->position(), m_measures));
}

void LogsView::wheelEvent(QWheelEvent* event)
{
    if (event->modifiers().testFlag(Qt::ControlModifier)) {
        if (const int step = m_wheel.stepFor(*event); step != 0)
            zoomAt(m_zoom + step, event->position().x());
        event->accept();
        return;
    }
    // A plain wheel goes along the log when there is nothing to scroll downwards.
    if (!turnOf(*event).isSideways && (verticalScrollBar()->maximum() == 0 || event->modifiers().testFlag(Qt::ShiftModifier))) {
        horizontalScrollBar()->setValue(horizontalScrollBar()->value() - event->angleDelta().y());
        m_following = horizontalScrollBar()->value() >= horizontalScrollBar()->maximum();
        event->accept();
        return;
    }
    QAbstractScrollArea::wheelEvent(event);
    m_following = horizontalScrollBar()->value() >= horizontalScrollBar()->maximum();
}

void LogsView::moveSelection(int columns, int rows)
{
    const std::vector<NodeState>& nodes = m_session.shownState().nodes;
    if (nodes.empty())
        return;
    std::ptrdiff_t row = 0;
    raft::Index index = nodes.front().log.lastIndex();
    if (const auto* entry = std::get_if<EntryRef>(&m_session.selected()))
        index = entry->index;
    if (const auto node = m_session.selectedNode()) {
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            if (nodes[i].id == *node)
                row = static_cast<std::ptrdiff_t>(i);
        }
    }
    row = std::clamp<std::ptrdiff_t>(row + rows, 0, static_cast<std::ptrdiff_t>(nodes.size()) - 1);
    const NodeState& node = nodes[static_cast<std::size_t>(row)];
    const auto wanted = static_cast<std::int64_t>(index.value()) + columns;
    const auto last = static_cast<std::int64_t>(node.log.lastIndex().value());
    if (last == 0) {
        m_session.select(NodeRef{node.id});
        return;
    }
    const raft::Index chosen(static_cast<std::uint64_t>(std::clamp<std::int64_t>(wanted, 1, last)));
    m_session.select(EntryRef{node.id, chosen});
    const double x = m_measures.labelWidth + static_cast<double>(chosen.value() - 1 - m_measures.skipped) * m_measures.pitch() - horizontalScrollBar()->value();
    if (x < m_measures.labelWidth || x + m_measures.cell > viewport()->width())
        goTo(chosen);
}

bool LogsView::event(QEvent* event)
{
    return claimsZoomKey(*event) || QAbstractScrollArea::event(event);
}

void LogsView::keyPressEvent(QKeyEvent* event)
{
    if (isZoomKey(*event))
        return setZoom(event->key() == Qt::Key_0 ? 0 : m_zoom + (event->key() == Qt::Key_Minus ? -1 : 1));
    switch (event->key()) {
    case Qt::Key_Left: moveSelection(-1, 0); return;
    case Qt::Key_Right: moveSelection(1, 0); return;
    case Qt::Key_Up: moveSelection(0, -1); return;
    case Qt::Key_Down: moveSelection(0, 1); return;
    case Qt::Key_Home: goTo(raft::Index(1)); return;
    case Qt::Key_End:
        m_following = true;
        refresh();
        return;
    default: QAbstractScrollArea::keyPressEvent(event);
    }
}

bool LogsView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave)
        m_session.hover({});
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const logs::Layout layout = layoutNow();
    if (const QString words = explainMark(layout, help->pos()); !words.isEmpty()) {
        QToolTip::showText(help->globalPos(), words, this);
        return true;
    }
    const Subject subject = layout.subjectAt(help->pos(), m_measures);
    const auto* ref = std::get_if<EntryRef>(&subject);
    const NodeState* node = ref ? m_session.shownState().node(ref->node) : nullptr;
    if (!node || !node->log.contains(ref->index)) {
        QToolTip::hideText();
        return true;
    }
    const raft::Entry& entry = *node->log.at(ref->index);
    const QString standing = entryStanding(m_session.header(), m_session.shownState(), *node, ref->index);
    QToolTip::showText(help->globalPos(),
                       tr("%1 · entry %2, term %3\n%4\n%5")
                           .arg(text::of(ref->node), text::of(ref->index), text::of(entry.term), Narrator::entry(entry), standing)
                           + fateWords(layout, *ref),
                       this);
    return true;
}

QString LogsView::explainMark(const logs::Layout& layout, QPointF point) const
{
    if (const logs::RowShape* row = layout.snapshotAt(point))
        return explainSnapshot(row->node);
    constexpr double reach = 7;
    for (const logs::RowShape& row : layout.rows) {
        if (row.unknown.contains(point))
            return scene::aboutKnownLog(*m_session.shownState().node(row.node), m_session.shownState());
        for (const logs::CellShape& cell : row.overwritten) {
            const bool isReplaced = !row.cells.empty() && cell.index <= row.cells.back().index;
            const QRectF corner(cell.rect.topRight() - QPointF(2 * reach, reach), QSizeF(2 * reach, 2 * reach));
            if ((isReplaced ? corner : cell.rect).contains(point))
                return scene::aboutOverwritten(cell.index, *cell.entry);
        }
        const double belowCells = point.y() - (m_measures.cellTop(row.top) + m_measures.cell);
        if (std::abs(belowCells) > reach)
            continue;
        if (row.next && std::abs(*row.next - point.x()) <= reach)
            return scene::aboutNextIndex();
        if (row.match && std::abs(*row.match - point.x()) <= reach)
            return scene::aboutMatchIndex();
    }
    return {};
}

QString LogsView::explainSnapshot(const raft::NodeId& id) const
{
    const NodeState* node = m_session.shownState().node(id);
    if (!node)
        return {};
    if (m_session.shownState().isHearsay(id))
        return scene::aboutKnownLog(*node, m_session.shownState());
    QStringList lines;
    if (node->incoming && node->incoming->total > 0)
        lines << tr("Receiving a snapshot from %1: %2 of %3.").arg(text::of(node->incoming->peer), text::bytes(node->incoming->offset), text::bytes(node->incoming->total));
    const raft::Index dropped = node->log.baseIndex(), covered = std::max(dropped, node->snapshot ? node->snapshot->index : raft::Index());
    if (covered.isZero())
        return lines.join(QLatin1Char('\n'));
    lines << tr("The latest snapshot on %1 covers the entries up to index %2.").arg(text::of(id), text::of(covered));
    if (covered > dropped)
        lines << tr("The log keeps the entries from index %1, so a follower that is slightly behind needs no snapshot.").arg(text::of(dropped.next()));
    else
        lines << tr("The log starts right after the snapshot.");
    return lines.join(QLatin1Char('\n'));
}

// ------------------------------------------------------------ for screen readers

int LogsView::itemCount() const
{
    return static_cast<int>(m_session.shownState().nodes.size());
}

QString LogsView::itemName(int item) const
{
    if (item < 0 || item >= itemCount())
        return {};
    const NodeState& node = m_session.shownState().nodes[static_cast<std::size_t>(item)];
    if (m_session.shownState().isHearsay(node.id))
        return scene::aboutKnownLog(node, m_session.shownState());
    if (node.log.lastIndex().isZero() && !m_session.header().knows(Known::Logs))
        return tr("Log of %1: unknown").arg(text::of(node.id));
    if (node.log.lastIndex().isZero())
        return tr("Log of %1: empty").arg(text::of(node.id));
    if (!m_session.header().knows(Known::Disks)) {
        return tr("Log of %1, as far as known: last index %2, last term %3, committed up to %4")
            .arg(text::of(node.id), text::of(node.log.lastIndex()), text::of(node.log.lastTerm()), text::of(node.commitIndex));
    }
    return tr("Log of %1: last index %2, last term %3, durable up to %4, committed up to %5")
        .arg(text::of(node.id), text::of(node.log.lastIndex()), text::of(node.log.lastTerm()), text::of(node.durableIndex),
             text::of(node.commitIndex));
}

QRect LogsView::itemRect(int item) const
{
    const double top = m_measures.headerHeight - verticalScrollBar()->value() + item * m_measures.rowHeight;
    return QRectF(viewport()->x(), viewport()->y() + top, viewport()->width(), m_measures.rowHeight).toAlignedRect();
}

bool LogsView::isItemSelected(int item) const
{
    return item >= 0 && item < itemCount() && m_session.selectedNode() == m_session.shownState().nodes[static_cast<std::size_t>(item)].id;
}

void LogsView::selectItem(int item)
{
    if (item >= 0 && item < itemCount())
        m_session.select(NodeRef{m_session.shownState().nodes[static_cast<std::size_t>(item)].id});
}

} // namespace ui
