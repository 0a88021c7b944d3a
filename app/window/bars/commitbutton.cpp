// SPDX-License-Identifier: MIT
#include "app/window/bars/commitbutton.h"

#include "ui/theme/thememanager.h"

#include <QPainter>

namespace app {

CommitButton::CommitButton(ui::ThemeManager& themes, QWidget* parent)
    : QAbstractButton(parent)
    , m_themes(themes)
{
    setObjectName(QStringLiteral("commitStatus"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    connect(&themes, &ui::ThemeManager::changed, this, &CommitButton::updateGeometry);
}

void CommitButton::setStatus(const ui::why::CommitStatus& status)
{
    if (status.headline == m_status.headline && status.reason == m_status.reason)
        return;
    m_status = status;
    setText(QString(status.headline).replace(u'&', QStringLiteral("&&")));
    setAccessibleDescription(status.reason);
    update();
}

QSize CommitButton::sizeHint() const
{
    const ui::Theme& theme = m_themes.theme();
    return {static_cast<int>(theme.scaled(164)),
            QFontMetrics(theme.font(ui::FontRole::BodyStrong)).height()
                + QFontMetrics(theme.font(ui::FontRole::Caption)).height() + 4};
}

void CommitButton::paintEvent(QPaintEvent* /*event*/)
{
    using Kind = ui::why::CommitStatus::Kind;
    using ui::ColorRole;
    const ui::Theme& theme = m_themes.theme();
    const bool isKnown = m_status.kind != Kind::Unknown;
    const bool canCommit = m_status.kind == Kind::Can;
    const bool isOverdue =
        m_status.kind == Kind::Overdue; // It has a dashed outline, like all that is not final.
    const ColorRole color = !isKnown ? ColorRole::TextMuted : canCommit ? ColorRole::Good : ColorRole::Fault;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus()         ? QPen(theme.color(ColorRole::Focus), 2)
                       : underMouse() ? QPen(theme.color(color))
                       : isOverdue    ? QPen(theme.color(color), 1.4, Qt::DashLine)
                                      : QPen(Qt::NoPen));
    if (isKnown && !isOverdue)
        painter.setBrush(theme.color(canCommit ? ColorRole::GoodSoft : ColorRole::FaultSoft));
    const double corner = theme.size(ui::SizeRole::Radius);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), corner, corner);
    QRect room = rect().adjusted(5, 2, -5, -2);
    const auto write = [&](const QString& words, ui::FontRole font, ColorRole ink) {
        painter.setFont(theme.font(font));
        painter.setPen(theme.color(ink));
        const Qt::Alignment place =
            m_status.reason.isEmpty() ? Qt::Alignment(Qt::AlignCenter) : Qt::AlignHCenter | Qt::AlignTop;
        painter.drawText(room, static_cast<int>(place),
                         painter.fontMetrics().elidedText(words, Qt::ElideRight, room.width()));
        room.setTop(room.top() + painter.fontMetrics().height() - 1);
    };
    write(m_status.headline, ui::FontRole::BodyStrong, color);
    if (!m_status.reason.isEmpty())
        write(m_status.reason + " ›", ui::FontRole::Caption, ColorRole::Text);
}

} // namespace app
