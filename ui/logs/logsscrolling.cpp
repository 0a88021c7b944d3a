// SPDX-License-Identifier: MIT
// Ways through long logs: the strip under them, a field that asks for an index, and the zoom.
#include "ui/logs/logsview.h"

#include "ui/logs/logspainter.h"
#include "ui/logs/minimapview.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QRegularExpressionValidator>
#include <QScrollBar>
#include <QSettings>

#include <algorithm>
#include <cmath>

namespace ui {

namespace {

constexpr QLatin1String zoomKey("logs/zoom"), fatesKey("logs/fates");

} // namespace

// ------------------------------------------------------------ all logs in small

void LogsView::makeMinimap()
{
    m_minimap->hide();
    connect(m_minimap, &MinimapView::wanted, this, [this](double index, double row) {
        const double room = viewport()->width() - m_measures.labelWidth;
        QScrollBar* across = horizontalScrollBar();
        across->setValue(static_cast<int>(std::clamp((index - 1 - static_cast<double>(m_measures.skipped)) * m_measures.pitch() - room / 2, 0.0, static_cast<double>(across->maximum()))));
        verticalScrollBar()->setValue(static_cast<int>(row * m_measures.rowHeight - (viewport()->height() - m_measures.headerHeight) / 2));
        m_following = across->value() >= across->maximum();
    });
    connect(m_minimap, &MinimapView::stepped, this, [this](int pages) {
        QScrollBar* across = horizontalScrollBar();
        const double page = viewport()->width() - m_measures.labelWidth - m_measures.pitch();
        across->setValue(across->value() + static_cast<int>(pages * page));
        m_following = across->value() >= across->maximum();
    });
    connect(m_minimap, &MinimapView::endWanted, this, [this](bool last) {
        horizontalScrollBar()->setValue(last ? horizontalScrollBar()->maximum() : 0);
        m_following = last;
    });
    for (QScrollBar* bar : {horizontalScrollBar(), verticalScrollBar()})
        connect(bar, &QScrollBar::valueChanged, this, &LogsView::showInMinimap);
}

bool LogsView::hasRoomForMinimap() const
{
    const int map = MinimapView::heightFor(m_themes.theme(), m_session.shownState().nodes.size());
    return height() - 2 * frameWidth() >= std::max(2 * map, readableHeight()) + map;
}

// It stands in place of the scroll bar, where there is something to scroll.
void LogsView::placeMinimap()
{
    const int high = MinimapView::heightFor(m_themes.theme(), m_session.shownState().nodes.size());
    // The viewport's size depends on the strip, so it must not decide whether there is one.
    const bool isWanted = logs::contentWidth(logs::lastIndexOf(m_session.shownState()), m_measures) > width() - 2 * frameWidth() && hasRoomForMinimap();
    if (isWanted != !m_minimap->isHidden()) {
        m_minimap->setVisible(isWanted);
        setHorizontalScrollBarPolicy(isWanted ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
    }
    const int margin = isWanted ? high : 0;
    if (viewportMargins().bottom() != margin)
        setViewportMargins(0, 0, 0, margin);
    const QRect seen = viewport()->geometry();
    const int label = static_cast<int>(m_measures.labelWidth); // its left edge stands where that of the cells does
    m_minimap->setGeometry(seen.left() + label, seen.bottom() + 1, std::max(1, seen.width() - label - 4), high);
}

void LogsView::showInMinimap()
{
    if (m_minimap->isHidden() || !isVisible())
        return;
    const double left = static_cast<double>(m_measures.skipped) + horizontalScrollBar()->value() / m_measures.pitch();
    const double top = verticalScrollBar()->value() / m_measures.rowHeight;
    const auto rows = static_cast<double>(m_session.shownState().nodes.size());
    m_minimap->show({1 + left, 1 + left + (viewport()->width() - m_measures.labelWidth) / m_measures.pitch(), top,
                     std::min(rows, top + (viewport()->height() - m_measures.headerHeight) / m_measures.rowHeight)});
}

// ------------------------------------------------------------ an index

void LogsView::makeField()
{
    m_field->hide();
    m_field->setValidator(new QRegularExpressionValidator(QRegularExpression(QStringLiteral("\\d{1,16}")), m_field));
    m_field->installEventFilter(this);
    connect(m_field, &QLineEdit::returnPressed, this, [this] { endAsking(true); });
}

void LogsView::askIndex()
{
    const int wide = std::min(viewport()->width() - 8, static_cast<int>(m_themes.theme().scaled(150)));
    m_field->clear();
    m_field->setGeometry(viewport()->geometry().right() - wide - 4, viewport()->y() + 2, wide, m_field->sizeHint().height());
    m_field->show();
    m_field->raise();
    m_field->setFocus(Qt::ShortcutFocusReason);
}

void LogsView::endAsking(bool goes)
{
    const QString words = m_field->text();
    m_field->hide();
    setFocus(Qt::OtherFocusReason);
    const raft::Index last = logs::lastIndexOf(m_session.shownState());
    if (!goes || words.isEmpty() || last.isZero())
        return;
    const raft::Index index(std::clamp<std::uint64_t>(words.toULongLong(), 1, last.value()));
    const std::vector<raft::trace::NodeState>& nodes = m_session.shownState().nodes;
    const raft::trace::NodeState* holder = m_session.selectedNode() ? m_session.shownState().node(*m_session.selectedNode()) : logs::comparedWith(m_session.shownState());
    if (!holder || !holder->log.contains(index)) {
        const auto found = std::find_if(nodes.begin(), nodes.end(), [index](const raft::trace::NodeState& node) { return node.log.contains(index); });
        holder = found == nodes.end() ? nullptr : &*found;
    }
    if (holder)
        m_session.select(EntryRef{holder->id, index});
    goTo(index);
}

bool LogsView::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_field && !m_field->isHidden()) {
        if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape) {
            event->accept();
            return true;
        }
        if (event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape) {
            endAsking(false);
            return true;
        }
        if (event->type() == QEvent::FocusOut)
            m_field->hide();
    }
    return QAbstractScrollArea::eventFilter(watched, event);
}

// ------------------------------------------------------------ zoom

void LogsView::setZoom(int zoom)
{
    zoomAt(zoom, m_measures.labelWidth + (viewport()->width() - m_measures.labelWidth) / 2);
}

void LogsView::zoomAt(int zoom, double x)
{
    zoom = std::clamp(zoom, logs::narrowestZoom, logs::widestZoom);
    if (zoom == m_zoom)
        return;
    const double inside = std::max(0.0, x - m_measures.labelWidth);
    const double column = (horizontalScrollBar()->value() + inside) / m_measures.pitch();
    m_zoom = zoom;
    updateScrollBars(); // measures anew
    if (!m_following)
        horizontalScrollBar()->setValue(static_cast<int>(std::min(2e9, column * m_measures.pitch() - inside)));
    refresh();
}

void LogsView::load(const QSettings& settings)
{
    setZoom(settings.value(zoomKey, 0).toInt());
    setMarksFates(settings.value(fatesKey, false).toBool());
}

void LogsView::save(QSettings& settings) const
{
    settings.setValue(zoomKey, m_zoom);
    settings.setValue(fatesKey, m_marksFates);
}

} // namespace ui
