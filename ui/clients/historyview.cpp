// SPDX-License-Identifier: MIT
#include "ui/clients/historyview.h"

#include "raftcore/analysis/index/staleread.h"
#include "raftcore/analysis/narration/narrator.h"
#include "ui/clients/requestsmodel.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

namespace ui {

using histories::Interval;
using histories::Lane;
using raft::Time;

namespace {

constexpr std::size_t mostOfClient = 12;
constexpr raft::Duration leastShown{20'000};

} // namespace

HistoryView::HistoryView(Session& session, ThemeManager& themes, QWidget* parent)
    : QAbstractScrollArea(parent), m_session(session), m_themes(themes)
{
    accessible::install();
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Client history"));
    connect(&m_session, &Session::refreshed, this, &HistoryView::refresh);
    connect(&m_session, &Session::opened, this, [this] {
        m_missed.clear();
        refresh();
    });
    connect(&m_themes, &ThemeManager::changed, this, &HistoryView::lay);
}

void HistoryView::refresh()
{
    if (!isVisible())
        return;
    const auto known = std::exchange(m_missed, {});
    const auto missedBy = [&](const raft::trace::ClientRequestView& read) {
        const auto found = known.find(read.answerEvent);
        return m_missed[read.answerEvent] = found != known.end() ? found->second : raft::index::missedWrite(read, *m_session.trace(), m_session.index());
    };
    m_lanes = histories::lanesOf(m_session.state(), m_session.playhead(), mostOfClient, missedBy);
    m_verdict = histories::verdictOf(m_session.state(), m_lanes, m_session.judgement());
    setAccessibleDescription(verdict());
    lay();
}

bool HistoryView::isProved() const
{
    const bool isJudged = m_verdict.scope == Judgement::Scope::Trace || m_verdict.scope == Judgement::Scope::Whole;
    return !m_verdict.broken && m_verdict.answered > 0 && isJudged && m_verdict.undecided == 0 && !m_verdict.hasLocalReads;
}

QString HistoryView::wordsOfWrite(raft::Index entry) const
{
    for (const raft::trace::NodeState& node : m_session.state().nodes) {
        if (node.log.firstIndex() <= entry && entry <= std::min(node.commitIndex, node.log.lastIndex()))
            return tr("%1 (entry %2)", "a write, its index").arg(QString(Narrator::entry(*node.log.at(entry))), QString(text::of(entry)));
    }
    return tr("the write in entry %1").arg(text::of(entry));
}

QString HistoryView::aboutStaleRead(const Interval& read) const
{
    const auto& request = read.request;
    return (read.isLocalRead() ? tr("Stale read: %1 at %2 returned %3 and missed %4. A local read may do that, so this is no violation.", "request, node, result, write")
                               : tr("Stale read: %1 at %2 returned %3 and missed %4.", "request, node, result, write"))
        .arg(QString(text::data(request.request.query)), QString(text::of(request.node)), QString(text::data(request.response->result)), wordsOfWrite(*read.missed));
}

QString HistoryView::verdict() const
{
    if (!m_verdict.stale)
        return aboutOrder();
    const QString stale = aboutStaleRead(*m_verdict.stale);
    return m_verdict.broken ? aboutOrder() + u'\n' + stale : stale + u'\n' + aboutOrder();
}

QString HistoryView::aboutOrder() const
{
    if (m_lanes.empty() && m_session.isOpen() && !m_session.header().knows(raft::trace::Known::Clients))
        return tr("This run does not record its clients' requests.");
    if (m_lanes.empty())
        return tr("No requests yet. Send “set x 3” or “get x”. Each request appears as a bar that ends when the reply arrives.");
    if (m_verdict.broken && m_verdict.broken->assumption)
        return tr("– Not linearizable after a fault that Raft does not tolerate: no valid order of the requests explains the replies.");
    if (m_verdict.broken)
        return tr("✕ Not linearizable: these replies are impossible if each request takes effect at one instant within its bar.");
    if (m_verdict.answered == 0)
        return tr("These requests have no reply yet.");
    if (m_verdict.scope == Judgement::Scope::LeadersOnly)
        return tr("? Not checked: an imported log has too little information about requests and replies.");
    if (m_verdict.scope == Judgement::Scope::Pending)
        return tr("… Checking this recording.");
    if (m_verdict.undecided > 0)
        return tr("? Undecided for %n keys: the check would take too long. All other keys are linearizable.", nullptr,
                  static_cast<int>(std::min<std::uint64_t>(m_verdict.undecided, 1'000'000)));
    if (m_verdict.hasLocalReads)
        return tr("Apart from local reads, the requests are linearizable as far as checked.");
    if (m_verdict.scope == Judgement::Scope::Trace) // what its monitor gave up deciding is not told in a trace
        return tr("✓ Linearizable as far as checked: each request appears to take effect at one instant within its bar.");
    return tr("✓ Linearizable: each request appears to take effect at one instant within its bar.");
}

// ------------------------------------------------------------ layout

double HistoryView::xOf(Time time) const
{
    const auto length = static_cast<double>(std::max<std::int64_t>(1, (m_to - m_from).count()));
    return m_left + std::clamp(static_cast<double>((time - m_from).count()) / length, 0.0, 1.0) * (m_right - m_left);
}

void HistoryView::lay()
{
    const Theme& theme = m_themes.theme();
    const double margin = theme.size(SizeRole::PanelMargin), row = theme.scaled(20);
    const QFontMetricsF words(theme.font(FontRole::Small)), small(theme.font(FontRole::Caption));
    double widest = 0;
    m_to = m_session.playhead();
    m_from = m_to - leastShown;
    for (const Lane& lane : m_lanes) {
        widest = std::max(widest, small.horizontalAdvance(text::plain(lane.client, 16)));
        m_from = std::min(m_from, lane.intervals.front().from);
    }
    m_from = std::max(Time(), m_from);
    m_left = margin + widest + theme.scaled(8);
    m_right = viewport()->width() - margin - theme.scaled(14); // room for what goes on
    const QRectF room(margin, 0, viewport()->width() - 2 * margin, 1e6);
    m_top = theme.scaled(4) + words.boundingRect(room, Qt::TextWordWrap, verdict()).height() + theme.scaled(8);
    double y = m_top;
    m_bars.clear();
    m_laneTops.clear();
    for (std::size_t lane = 0; lane < m_lanes.size(); ++lane) {
        m_laneTops.push_back(y);
        for (std::size_t i = 0; i < m_lanes[lane].intervals.size(); ++i) {
            const Interval& interval = m_lanes[lane].intervals[i];
            const double left = xOf(interval.from);
            const double right = std::max(left + theme.scaled(4), interval.fate == histories::Fate::Waiting ? m_right : xOf(interval.to));
            m_bars.push_back({lane, i, QRectF(left, y + interval.row * row + theme.scaled(2), right - left, row - theme.scaled(5))});
        }
        y += m_lanes[lane].rows * row + theme.scaled(6);
    }
    y += small.height(); // the ends of the axis
    if (m_current >= itemCount())
        m_current = -1;
    verticalScrollBar()->setSingleStep(static_cast<int>(row));
    verticalScrollBar()->setPageStep(viewport()->height());
    verticalScrollBar()->setRange(0, std::max(0, static_cast<int>(y) - viewport()->height()));
    viewport()->update();
}

QRectF HistoryView::barOf(int item) const
{
    return item >= 0 && item < itemCount() ? m_bars[static_cast<std::size_t>(item)].rect : QRectF();
}

// ------------------------------------------------------------ painting

QColor HistoryView::colorOf(const Interval& interval) const
{
    const Theme& theme = m_themes.theme();
    switch (interval.fate) {
    case histories::Fate::Done: return theme.color(interval.missed ? ColorRole::Fault : ColorRole::Good);
    case histories::Fate::Refused:
    case histories::Fate::Unknown: return theme.color(ColorRole::Fault);
    case histories::Fate::Waiting: break;
    }
    return theme.color(ColorRole::TextMuted);
}

void HistoryView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    const Theme& theme = m_themes.theme();
    painter.fillRect(viewport()->rect(), theme.color(ColorRole::Surface));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(0, -verticalScrollBar()->value());
    const double margin = theme.size(SizeRole::PanelMargin);
    painter.setFont(theme.font(FontRole::Small));
    painter.setPen(theme.color(m_verdict.broken ? (m_verdict.broken->assumption ? ColorRole::Fault : ColorRole::Alarm) : m_verdict.stale ? ColorRole::Fault : isProved() ? ColorRole::Good : ColorRole::TextMuted));
    painter.drawText(QRectF(margin, theme.scaled(4), viewport()->width() - 2 * margin, m_top), Qt::TextWordWrap, verdict());
    painter.setFont(theme.font(FontRole::Caption));
    double bottom = m_top;
    for (std::size_t lane = 0; lane < m_lanes.size(); ++lane) {
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(QRectF(margin, m_laneTops[lane], m_left - margin, theme.scaled(19)), Qt::AlignVCenter, text::plain(m_lanes[lane].client, 16));
        bottom = m_laneTops[lane] + m_lanes[lane].rows * theme.scaled(20) + theme.scaled(2);
        painter.setPen(QPen(theme.color(ColorRole::Grid), 1));
        painter.drawLine(QPointF(m_left, bottom), QPointF(viewport()->width() - margin, bottom));
        bottom += theme.scaled(4);
    }
    for (const Bar& bar : m_bars) {
        if (intervalOf(bar).missed)
            paintMiss(painter, bar);
    }
    for (std::size_t i = 0; i < m_bars.size(); ++i)
        paintBar(painter, m_bars[i], hasFocus() && m_current == static_cast<int>(i));
    if (!m_lanes.empty()) {
        const double high = QFontMetricsF(theme.font(FontRole::Caption)).height();
        painter.setFont(theme.font(FontRole::Caption));
        painter.setPen(theme.color(ColorRole::TextFaint));
        painter.drawText(QRectF(m_left, bottom, m_right - m_left, high), Qt::AlignLeft, text::clock(m_from));
        painter.drawText(QRectF(m_left, bottom, m_right - m_left, high), Qt::AlignRight, text::clock(m_to));
    }
    painter.resetTransform();
    if (hasFocus()) {
        painter.setRenderHint(QPainter::Antialiasing, false);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(theme.color(ColorRole::Focus));
        painter.drawRect(viewport()->rect().adjusted(0, 0, -1, -1));
    }
}

// A dotted line leads from the write that a stale read has missed to the read. The words stand as near to the read as they fit.
void HistoryView::paintMiss(QPainter& painter, const Bar& read) const
{
    const Theme& theme = m_themes.theme();
    const raft::Index entry = *intervalOf(read).missed;
    const double y = read.rect.center().y(), gap = theme.scaled(6);
    double freeFrom = m_left, freeTo = m_right;
    std::optional<QPointF> write;
    for (const Bar& other : m_bars) {
        const Interval& interval = intervalOf(other);
        const auto& request = interval.request;
        if (interval.fate == histories::Fate::Done && request.request.op == raft::trace::ClientOp::Append && entry <= request.response->index
            && request.response->index.value() < entry.value() + request.request.entries.size())
            write = other.rect.center();
        if (other.lane != read.lane || !interval.missed)
            continue;
        if (other.interval < read.interval)
            freeFrom = std::max(freeFrom, other.rect.right());
        else if (other.interval > read.interval)
            freeTo = read.rect.right(); // The next stale read writes there.
    }
    if (write) {
        painter.setPen(QPen(theme.color(ColorRole::Fault), theme.scaled(1.3), Qt::DotLine));
        painter.drawPolyline(QPolygonF({*write, QPointF(write->x(), y), QPointF(read.rect.left(), y)}));
    }
    const double turn = write ? std::max(freeFrom, write->x()) : freeFrom;
    painter.setPen(theme.color(ColorRole::Fault));
    // On the dotted line, after the read, or before the line.
    for (const auto& [from, to] : {std::pair(turn + gap, read.rect.left()), std::pair(read.rect.right(), freeTo), std::pair(freeFrom, turn)}) {
        const bool isAfter = from > read.rect.left();
        for (const QString& words : {tr("stale, missed %1", "a read; a write").arg(wordsOfWrite(entry)), tr("stale", "a read")}) {
            const double width = QFontMetricsF(painter.font()).horizontalAdvance(words) + gap;
            if (width + 1 > to - from)
                continue;
            const QRectF room(isAfter ? from + 1 : to - width - 1, read.rect.top(), width, read.rect.height());
            painter.fillRect(room, theme.color(ColorRole::Surface));
            painter.drawText(room, Qt::AlignCenter, words);
            return;
        }
    }
}

// Full: done. An outline with a cross: refused. Dashed, and on to the edge: nobody knows. An outline: it waits.
void HistoryView::paintBar(QPainter& painter, const Bar& bar, bool isCurrent) const
{
    const Theme& theme = m_themes.theme();
    const Interval& interval = intervalOf(bar);
    const QColor color = colorOf(interval);
    const double radius = theme.scaled(3);
    if (interval.fate == histories::Fate::Unknown) { // it may take effect any time from here on
        QPen pen(color, theme.scaled(1.4), Qt::DashLine);
        painter.setPen(pen);
        painter.drawLine(QPointF(bar.rect.right(), bar.rect.center().y()), QPointF(m_right + theme.scaled(4), bar.rect.center().y()));
        painter.drawText(QRectF(m_right + theme.scaled(5), bar.rect.top(), theme.scaled(10), bar.rect.height()), Qt::AlignVCenter, tr("?", "outcome not known"));
    }
    const bool isDone = interval.fate == histories::Fate::Done;
    painter.setBrush(isDone ? QBrush(theme.color(interval.missed ? ColorRole::Fault : ColorRole::GoodSoft)) : QBrush(Qt::NoBrush));
    painter.setPen(QPen(color, theme.scaled(1.3), interval.fate == histories::Fate::Unknown ? Qt::DashLine : Qt::SolidLine));
    painter.drawRoundedRect(bar.rect, radius, radius);
    if (interval.fate == histories::Fate::Refused) {
        const double r = theme.scaled(3);
        const QPointF at(bar.rect.right() + theme.scaled(6), bar.rect.center().y());
        painter.drawLine(at + QPointF(-r, -r), at + QPointF(r, r));
        painter.drawLine(at + QPointF(-r, r), at + QPointF(r, -r));
    }
    if (const QRectF room = bar.rect.adjusted(theme.scaled(4), 0, -theme.scaled(3), 0); room.width() > theme.scaled(24)) {
        painter.setFont(theme.font(FontRole::Caption));
        painter.setPen(theme.color(interval.missed ? ColorRole::FaultText : ColorRole::Text));
        painter.drawText(room, Qt::AlignVCenter, QFontMetricsF(painter.font()).elidedText(RequestsModel::words(interval.request.request), Qt::ElideRight, room.width()));
    }
    if (isCurrent) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(theme.color(ColorRole::Focus), 1.6));
        painter.drawRoundedRect(bar.rect.adjusted(-2, -2, 2, 2), radius, radius);
    }
}

// ------------------------------------------------------------ items

QString HistoryView::itemName(int item) const
{
    if (item < 0 || item >= itemCount())
        return {};
    const Bar& bar = m_bars[static_cast<std::size_t>(item)];
    const Interval& interval = intervalOf(bar);
    const auto& request = interval.request;
    const QString client = text::plain(m_lanes[bar.lane].client, 40), words = RequestsModel::words(request.request);
    if (interval.fate == histories::Fate::Waiting)
        return tr("%1, request %2: %3. Sent at %4, no reply yet.", "client, serial, request, instant").arg(client, QString::number(request.request.serial), words, text::clock(interval.from));
    if (interval.fate == histories::Fate::Unknown)
        return tr("%1, request %2: %3. Sent at %4, outcome unknown: it may have taken effect, or may still do so.", "client, serial, request, instant")
            .arg(client, QString::number(request.request.serial), words, text::clock(interval.from));
    const QString name = tr("%1, request %2: %3. Sent at %4, took %5, %6", "client, serial, request, instant, duration, outcome")
        .arg(client, QString::number(request.request.serial), words, text::clock(interval.from), text::duration(interval.to - interval.from), RequestsModel::outcome(request));
    return interval.missed ? name + u'\n' + aboutStaleRead(interval) : name;
}

QRect HistoryView::itemRect(int item) const
{
    return barOf(item).translated(viewport()->pos()).translated(0, -verticalScrollBar()->value()).toAlignedRect();
}

void HistoryView::selectItem(int item)
{
    if (item < 0 || item >= itemCount())
        return;
    m_current = item;
    const QRectF bar = barOf(item);
    QScrollBar* scroll = verticalScrollBar();
    const int margin = static_cast<int>(m_themes.theme().scaled(20));
    if (bar.top() - margin < scroll->value())
        scroll->setValue(static_cast<int>(bar.top()) - margin);
    else if (bar.bottom() + margin > scroll->value() + viewport()->height())
        scroll->setValue(static_cast<int>(bar.bottom()) + margin - viewport()->height());
    accessible::announce(this, item);
    viewport()->update();
}

void HistoryView::activate(int item)
{
    if (item < 0 || item >= itemCount())
        return;
    const auto& request = intervalOf(m_bars[static_cast<std::size_t>(item)]).request;
    const std::uint64_t event = request.answerEvent != 0 ? request.answerEvent : request.event;
    m_session.seekEvent(event);
    m_session.select(EventRef{event});
}

// ------------------------------------------------------------ pointer and keys

int HistoryView::itemAt(QPoint point) const
{
    const QPointF at = QPointF(point) + QPointF(0, verticalScrollBar()->value());
    for (int i = 0; i < itemCount(); ++i) {
        if (barOf(i).adjusted(-2, -2, 2, 2).contains(at))
            return i;
    }
    return -1;
}

void HistoryView::mousePressEvent(QMouseEvent* event)
{
    const int item = event->button() == Qt::LeftButton ? itemAt(event->position().toPoint()) : -1;
    if (item < 0)
        return;
    selectItem(item);
    activate(item);
}

void HistoryView::keyPressEvent(QKeyEvent* event)
{
    const int last = itemCount() - 1;
    const bool isPlain = !(event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
    if (isPlain && last >= 0 && (event->key() == Qt::Key_Right || event->key() == Qt::Key_Down))
        selectItem(std::min(last, m_current + 1));
    else if (isPlain && last >= 0 && (event->key() == Qt::Key_Left || event->key() == Qt::Key_Up))
        selectItem(m_current < 0 ? last : std::max(0, m_current - 1));
    else if (isPlain && last >= 0 && event->key() == Qt::Key_Home)
        selectItem(0);
    else if (isPlain && last >= 0 && event->key() == Qt::Key_End)
        selectItem(last);
    else if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && m_current >= 0)
        activate(m_current);
    else
        QAbstractScrollArea::keyPressEvent(event);
}

void HistoryView::focusInEvent(QFocusEvent* event)
{
    QAbstractScrollArea::focusInEvent(event);
    viewport()->update();
}

void HistoryView::focusOutEvent(QFocusEvent* event)
{
    QAbstractScrollArea::focusOutEvent(event);
    viewport()->update();
}

bool HistoryView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        QToolTip::showText(help->globalPos(), itemName(itemAt(help->pos())), this);
        return true;
    }
    return QAbstractScrollArea::viewportEvent(event);
}

void HistoryView::showEvent(QShowEvent* event)
{
    QAbstractScrollArea::showEvent(event);
    refresh();
}

void HistoryView::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    lay();
}

void HistoryView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        setAccessibleName(tr("Client history"));
        refresh();
    }
    QAbstractScrollArea::changeEvent(event);
}

} // namespace ui
