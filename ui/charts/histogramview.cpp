// SPDX-License-Identifier: MIT
#include "ui/charts/histogramview.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/theme/thememanager.h"

#include <QKeyEvent>
#include <QLocale>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace ui {

using charts::Histogram;

namespace {

using BarKind = Histogram::Bar::Kind;

// Lengths in pixels at the usual size of text.
constexpr double sideBarRoom = 96; // for a bar beside the axis, and its label
constexpr double lowestPart = 3;   // One run in a thousand still shows.
constexpr double labelHeight = 18;

QString inMilliseconds(raft::Duration length)
{
    return QLocale().toString(static_cast<qint64>(length / std::chrono::milliseconds(1)));
}

QString termWords(std::size_t terms)
{
    if (terms == 0)
        return HistogramView::tr("no election");
    return terms == Histogram::maxTerms ? HistogramView::tr("%1 or more terms").arg(terms)
                                        : HistogramView::tr("%n terms", nullptr, static_cast<int>(terms));
}

QString sideBarWords(BarKind kind)
{
    return kind == BarKind::NoOutage ? HistogramView::tr("no outage") : HistogramView::tr("unfinished");
}

} // namespace

HistogramView::HistogramView(ThemeManager& themes, QWidget* parent) : QWidget(parent), m_themes(themes)
{
    accessible::install();
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setMinimumSize(300, 140);
}

void HistogramView::setHistogram(Histogram histogram)
{
    constexpr int gridLines = 4;
    m_histogram = std::move(histogram);
    m_highestCount = 1;
    for (const Histogram::Bar& bar : m_histogram.bars)
        m_highestCount = std::max(m_highestCount, static_cast<std::int64_t>(bar.all.count));
    m_countStep = charts::roundStep(m_highestCount / gridLines);
    m_highestCount += m_highestCount / 10; // Its lowest parts make a bar a little higher.
    m_current = std::min(m_current, itemCount() - 1);
    update();
}

QList<LegendItem> HistogramView::legend() const
{
    QList<LegendItem> items;
    for (std::size_t terms = 0; terms <= Histogram::maxTerms; ++terms) {
        if (std::ranges::any_of(m_histogram.bars, [terms](const Histogram::Bar& bar) {
                return bar.byTerms.at(terms).count > 0;
            }))
            items.append({termWords(terms), m_themes.theme().termColor(terms)});
    }
    return items;
}

QString HistogramView::itemName(int item) const
{
    const Histogram::Bar& bar = barOf(item);
    const raft::Duration from = m_histogram.from + bar.slot * m_histogram.width;
    const QString range = bar.kind == BarKind::Range
        ? tr("%1–%2 ms", "from, to").arg(inMilliseconds(from), inMilliseconds(from + m_histogram.width))
        : sideBarWords(bar.kind);
    QStringList lines{tr("%1: %L2 of %L3 runs").arg(range).arg(bar.all.count).arg(m_histogram.runs)};
    for (std::size_t terms = 0; terms <= Histogram::maxTerms; ++terms) {
        if (const std::size_t count = bar.byTerms.at(terms).count; count > 0)
            lines << tr("%1: %L2", "a number of terms, and of runs").arg(termWords(terms)).arg(count);
    }
    return lines.join(u'\n');
}

void HistogramView::selectItem(int item)
{
    if (std::exchange(m_current, item) == item)
        return;
    update();
    if (item < 0)
        return QToolTip::hideText();
    QToolTip::showText(mapToGlobal(itemRect(item).topRight()), itemName(item), this);
    accessible::announce(this, item);
}

QRectF HistogramView::plot() const
{
    return QRectF(rect())
        - QMarginsF(48, labelHeight + 6, 24, 2 * labelHeight + 2) * m_themes.theme().scale();
}

double HistogramView::xOf(raft::Duration length) const
{
    const double room = m_themes.theme().scaled(sideBarRoom);
    const double left = plot().left() + (m_histogram.bars.front().kind == BarKind::NoOutage ? room : 0);
    const double right = plot().right() - (m_histogram.bars.back().kind == BarKind::Unfinished ? room : 0);
    return left
        + (right - left)
        * (std::chrono::duration<double>(length - m_histogram.from)
           / (m_histogram.ranges * m_histogram.width));
}

QRectF HistogramView::columnOf(int item) const
{
    const Histogram::Bar& bar = barOf(item);
    const QRectF area = plot();
    if (bar.kind != BarKind::Range) {
        const double wide = m_themes.theme().scaled(sideBarRoom) / 2;
        return {bar.kind == BarKind::NoOutage ? area.left() : area.right() - wide, area.top(), wide,
                area.height()};
    }
    const raft::Duration from = m_histogram.from + bar.slot * m_histogram.width;
    return {QPointF(xOf(from), area.top()), QPointF(xOf(from + m_histogram.width), area.bottom())};
}

QRectF HistogramView::partOf(int item, std::size_t terms) const
{
    QRectF part = columnOf(item).adjusted(1, 0, 0, 0);
    const double perRun = part.height() / static_cast<double>(m_highestCount);
    part.setTop(part.bottom());
    for (std::size_t below = 0; below <= terms; ++below) {
        const auto count = static_cast<double>(barOf(item).byTerms.at(below).count);
        part.setBottom(part.top());
        part.setTop(part.top() - (count > 0 ? std::max(lowestPart, count * perRun) : 0));
    }
    return part;
}

int HistogramView::itemAt(QPointF point) const
{
    for (int item = 0; item < itemCount(); ++item) {
        if (columnOf(item).adjusted(0, 0, 0, lowestPart).contains(point))
            return item;
    }
    return -1;
}

void HistogramView::drawAxes(QPainter& painter) const
{
    const Theme& theme = m_themes.theme();
    const QRectF area = plot();
    const double line = theme.scaled(labelHeight);
    const auto label = [&](QPointF anchor, Qt::Alignment side, const QString& words) {
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(QRectF(anchor, QSizeF(0, 0)),
                         static_cast<int>(side | Qt::AlignVCenter) | Qt::TextDontClip, words);
    };
    painter.setFont(theme.font(FontRole::Caption));
    for (std::int64_t count = 0; count <= m_highestCount; count += m_countStep) {
        const double y =
            area.bottom() - area.height() * static_cast<double>(count) / static_cast<double>(m_highestCount);
        painter.fillRect(QRectF(area.left(), y, area.width(), 1),
                         theme.color(count == 0 ? ColorRole::Outline : ColorRole::Grid));
        label({area.left() - line / 3, y}, Qt::AlignRight, QLocale().toString(static_cast<qint64>(count)));
    }
    label({0, line / 2}, Qt::AlignLeft, tr("Runs"));
    const double below = area.bottom() + line * 0.7;
    for (int item = 0; item < itemCount(); ++item) {
        if (barOf(item).kind != BarKind::Range)
            label({columnOf(item).center().x(), below}, Qt::AlignHCenter, sideBarWords(barOf(item).kind));
    }
    if (m_histogram.ranges == 0)
        return;
    const raft::Duration end = m_histogram.from + m_histogram.ranges * m_histogram.width;
    const double needed = painter.fontMetrics().horizontalAdvance(inMilliseconds(end)) + line / 2;
    const auto stride = static_cast<int>(needed / std::max(1.0, xOf(end) - xOf(end - m_histogram.tick))) + 1;
    for (raft::Duration at = m_histogram.from; at <= end; at += stride * m_histogram.tick)
        label({xOf(at), below}, Qt::AlignHCenter, inMilliseconds(at));
    label({area.center().x(), below + line * 0.9}, Qt::AlignHCenter, tr("Time without commits (ms)"));
}

void HistogramView::drawOwn(QPainter& painter, raft::Duration own) const
{
    const Theme& theme = m_themes.theme();
    const QString words = tr("yours: %1", "an outage's length").arg(QString(text::duration(own)));
    painter.setFont(theme.font(FontRole::SmallStrong));
    QRectF box(0, 0, painter.fontMetrics().horizontalAdvance(words) + 2, theme.scaled(labelHeight));
    box.moveLeft(std::min(std::max(xOf(own) - box.width() / 2, plot().left()), width() - box.width()));
    painter.setPen(QPen(theme.color(ColorRole::Text), 2));
    painter.drawLine(QPointF(xOf(own), box.bottom() + 1), QPointF(xOf(own), plot().bottom()));
    painter.drawText(box, Qt::AlignCenter, words);
}

void HistogramView::paintEvent(QPaintEvent* /*event*/)
{
    if (m_histogram.bars.empty())
        return;
    const Theme& theme = m_themes.theme();
    QPainter painter(this);
    if (m_current >= 0)
        painter.fillRect(columnOf(m_current), theme.color(ColorRole::Selection));
    drawAxes(painter);
    for (int item = 0; item < itemCount(); ++item) {
        for (std::size_t terms = 0; terms <= Histogram::maxTerms; ++terms)
            painter.fillRect(partOf(item, terms), theme.termColor(terms));
    }
    if (m_histogram.own)
        drawOwn(painter, *m_histogram.own);
    m_focusFrame.paint(painter, rect(), theme);
}

bool HistogramView::event(QEvent* event)
{
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut)
        m_focusFrame.take(*static_cast<QFocusEvent*>(event));
    if (event->type() == QEvent::Leave)
        selectItem(-1);
    return QWidget::event(event);
}

void HistogramView::mouseMoveEvent(QMouseEvent* event)
{
    selectItem(itemAt(event->position()));
    setCursor(m_current >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void HistogramView::mouseReleaseEvent(QMouseEvent* event)
{
    const int item = itemAt(event->position());
    if (item < 0 || event->button() != Qt::LeftButton)
        return;
    std::size_t run = barOf(item).all.last;
    for (std::size_t terms = 0; terms <= Histogram::maxTerms; ++terms) {
        if (partOf(item, terms).contains(event->position()))
            run = barOf(item).byTerms.at(terms).last;
    }
    Q_EMIT runChosen(run);
}

void HistogramView::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    const int last = itemCount() - 1;
    if (key == Qt::Key_Left || key == Qt::Key_Home)
        selectItem(std::min(last, key == Qt::Key_Home ? 0 : std::max(0, m_current - 1)));
    else if (key == Qt::Key_Right || key == Qt::Key_End)
        selectItem(key == Qt::Key_End ? last : std::min(last, m_current + 1));
    else if (m_current >= 0 && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space))
        Q_EMIT runChosen(barOf(m_current).all.last);
    else
        QWidget::keyPressEvent(event);
}

} // namespace ui
