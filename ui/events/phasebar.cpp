// SPDX-License-Identifier: MIT
#include "ui/events/phasebar.h"

#include "ui/theme/thememanager.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace ui {

namespace {

constexpr double barHeight = 12, barGap = 2;
constexpr double narrowest = 6; // so that the shortest phase can be seen and clicked

QColor colorOf(const why::PhaseWords& part, const Theme& theme)
{
    using enum raft::index::Wait::Kind;
    const auto soft = [&theme](ColorRole role) {
        return mixed(theme.color(ColorRole::Surface), theme.color(role), 0.5);
    };
    switch (part.kind) {
    case NoMajority:
        return theme.color(ColorRole::Fault);
    case Timeout:
        return soft(ColorRole::Down);
    case Election:
        return soft(part.isFailure ? ColorRole::Fault : ColorRole::Accent);
    case Transfer:
        return theme.color(ColorRole::Down);
    case Repair:
        return soft(ColorRole::Good);
    case Commit:
        break;
    }
    return theme.color(ColorRole::Accent);
}

} // namespace

PhaseBar::PhaseBar(const ThemeManager& themes, QWidget* parent) : QWidget(parent), m_themes(themes)
{
    setFocusPolicy(Qt::TabFocus); // After a click, Space still plays and pauses.
    setCursor(Qt::PointingHandCursor);
}

void PhaseBar::setParts(std::vector<why::PhaseWords> parts)
{
    setAccessibleName(tr("Phases of the outage"));
    if (parts == m_parts)
        return;
    m_parts = std::move(parts);
    setAccessibleDescription(listOf(m_parts));
    update();
}

void PhaseBar::setPlayhead(std::optional<raft::Time> time)
{
    if (std::exchange(m_playhead, time) != time)
        update();
}

int PhaseBar::heightWith(int lines) const
{
    const Theme& theme = m_themes.theme();
    const int line = QFontMetrics(theme.font(FontRole::Small)).height();
    return lines == 0 ? line : static_cast<int>(theme.scaled(barHeight + barGap)) + lines * line;
}

QRectF PhaseBar::areaOf(std::size_t part) const
{
    raft::Duration before{}, total{};
    for (std::size_t i = 0; i < m_parts.size(); ++i) {
        before += i < part ? m_parts[i].length : raft::Duration();
        total += m_parts[i].length;
    }
    const auto count = static_cast<double>(m_parts.size());
    const double least = std::min(m_themes.theme().scaled(narrowest), width() / count);
    const double perMicrosecond =
        (width() - count * least) / static_cast<double>(std::max<std::int64_t>(1, total.count()));
    return {static_cast<double>(part) * least + static_cast<double>(before.count()) * perMicrosecond, 0,
            least + static_cast<double>(m_parts.at(part).length.count()) * perMicrosecond,
            static_cast<double>(height())};
}

std::optional<std::size_t> PhaseBar::partAt(QPointF point) const
{
    for (std::size_t part = 0; part < m_parts.size(); ++part) {
        if (areaOf(part).contains(point))
            return part;
    }
    return std::nullopt;
}

std::optional<std::size_t> PhaseBar::markedPart() const
{
    const auto found = std::ranges::find_if(m_parts, [this](const why::PhaseWords& part) {
        return m_playhead >= part.from && m_playhead < part.until;
    });
    return found != m_parts.end() ? std::optional(static_cast<std::size_t>(found - m_parts.begin()))
                                  : std::nullopt;
}

// If the length and the name do not both fit, the name stays, because the width shows the length.
void PhaseBar::drawWords(QPainter& painter, const why::PhaseWords& part, const QRectF& room,
                         bool isOnBar) const
{
    const Theme& theme = m_themes.theme();
    const QFontMetricsF strong(theme.font(FontRole::SmallStrong)), plain(theme.font(FontRole::Small));
    const QColor onBar = theme.textOn(colorOf(part, theme));
    const auto draw = [&](QPointF at, const QString& words, bool isLength) {
        if (at.x() + (isLength ? strong : plain).horizontalAdvance(words) > room.right())
            return false;
        painter.setFont(theme.font(isLength ? FontRole::SmallStrong : FontRole::Small));
        painter.setPen(isOnBar ? onBar : theme.color(isLength ? ColorRole::Text : ColorRole::TextMuted));
        painter.drawText(at, words);
        return true;
    };
    const QString length = text::duration(part.length);
    const bool hasTwoLines = height() >= heightWith(2);
    const QPointF first(room.left(), room.top() + strong.ascent());
    const QPointF second = first
        + (hasTwoLines ? QPointF(0, plain.height()) : QPointF(strong.horizontalAdvance(length + u' '), 0));
    if (draw(second, part.clause, false) || draw(second, part.brief, false) || hasTwoLines)
        draw(first, length, true);
    else
        draw(first, part.brief, false);
}

void PhaseBar::paintEvent(QPaintEvent* /*event*/)
{
    const Theme& theme = m_themes.theme();
    const bool isLow = height() < heightWith(1);
    const double gap = theme.scaled(barGap),
                 thickness = isLow ? std::min(height(), heightWith(0)) : theme.scaled(barHeight);
    const std::optional<std::size_t> marked = markedPart();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (std::size_t i = 0; i < m_parts.size(); ++i) {
        const QRectF area = areaOf(i);
        const bool hasFrame = i == marked || (hasFocus() && !marked && i == 0);
        painter.setPen(hasFrame ? QPen(theme.color(hasFocus() ? ColorRole::Focus : ColorRole::Playhead), gap)
                                : QPen(Qt::NoPen));
        painter.setBrush(colorOf(m_parts[i], theme));
        const double inset = hasFrame ? gap / 2 : 0;
        painter.drawRoundedRect(QRectF(area.left(), 0, std::max(1.0, area.width() - gap), thickness)
                                    .adjusted(inset, inset, -inset, -inset),
                                gap, gap);
        drawWords(painter, m_parts[i],
                  isLow ? area.adjusted(2 * gap, 0, -2 * gap, 0)
                        : area.adjusted(0, thickness + gap, -2 * gap, 0),
                  isLow);
    }
}

bool PhaseBar::event(QEvent* event)
{
    const auto* help = event->type() == QEvent::ToolTip ? dynamic_cast<QHelpEvent*>(event) : nullptr;
    const std::optional<std::size_t> part = help != nullptr ? partAt(help->pos()) : std::nullopt;
    if (part) {
        const QString words = QString(m_parts[*part].withLength()) + u'\n' + tr("Click to go there.");
        QToolTip::showText(help->globalPos(), words, this, areaOf(*part).toAlignedRect());
        return true;
    }
    if (const auto* key =
            event->type() == QEvent::ShortcutOverride ? dynamic_cast<QKeyEvent*>(event) : nullptr;
        key != nullptr && !key->modifiers().testFlag(Qt::ControlModifier)
        && (key->key() == Qt::Key_Left || key->key() == Qt::Key_Right)) {
        event->accept();
        return true;
    }
    return QWidget::event(event);
}

void PhaseBar::mousePressEvent(QMouseEvent* event)
{
    if (const auto part = partAt(event->position()); part && event->button() == Qt::LeftButton)
        Q_EMIT chosen(m_parts[*part].from);
}

void PhaseBar::keyPressEvent(QKeyEvent* event)
{
    if (m_parts.empty()
        || (event->key() != Qt::Key_Left && event->key() != Qt::Key_Right && event->key() != Qt::Key_Return))
        return QWidget::keyPressEvent(event);
    const std::optional<std::size_t> marked = markedPart();
    std::size_t next = marked.value_or(0);
    if (marked && event->key() == Qt::Key_Right)
        next = std::min(next + 1, m_parts.size() - 1);
    else if (event->key() == Qt::Key_Left && next > 0)
        --next;
    Q_EMIT chosen(m_parts[next].from);
}

} // namespace ui
