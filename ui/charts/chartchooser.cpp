// SPDX-License-Identifier: MIT
#include "ui/charts/chartchooser.h"

#include "ui/theme/flowlayout.h"
#include "ui/theme/kind.h"

#include <QLabel>
#include <QScreen>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

ChartChooser::ChartChooser(QWidget* parent)
    : QFrame(parent, Qt::Popup), m_title(new QLabel(this)), m_row(new QWidget(this)), m_flow(new FlowLayout(m_row, 6))
{
    setKind(this, "popover");
    setKind(m_title, "caption");
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(14, 12, 14, 14);
    layout->addWidget(m_title);
    layout->addWidget(m_row, 1);
    m_flow->setContentsMargins(0, 0, 0, 0);
}

void ChartChooser::setItems(const QStringList& names, const QList<bool>& on)
{
    m_title->setText(tr("Charts to show"));
    setAccessibleName(m_title->text());
    qDeleteAll(m_row->findChildren<QToolButton*>(QString(), Qt::FindDirectChildrenOnly));
    for (int i = 0; i < names.size(); ++i) {
        auto* chip = new QToolButton(m_row);
        setKind(chip, "chip");
        chip->setText(names[i]);
        chip->setCheckable(true);
        chip->setChecked(on[i]);
        chip->setFocusPolicy(Qt::StrongFocus);
        connect(chip, &QToolButton::toggled, this, [this, i](bool checked) { Q_EMIT toggled(i, checked); });
        m_flow->addWidget(chip);
    }
}

void ChartChooser::openUnder(QWidget* button, int width)
{
    const QMargins margins = layout()->contentsMargins();
    const int inner = width - margins.left() - margins.right();
    const int height = margins.top() + m_title->sizeHint().height() + layout()->spacing() + m_flow->heightForWidth(inner) + margins.bottom() + 2;
    resize(width, height);
    const QRect room = button->screen()->availableGeometry();
    QPoint at = button->mapToGlobal(QPoint(button->width() - width, button->height() + 4));
    if (at.y() + height > room.bottom())
        at.setY(button->mapToGlobal(QPoint()).y() - height - 4);
    at.setX(std::clamp(at.x(), room.left(), std::max(room.left(), room.right() - width)));
    at.setY(std::clamp(at.y(), room.top(), std::max(room.top(), room.bottom() - height)));
    move(at);
    show();
    if (auto* first = m_row->findChild<QToolButton*>())
        first->setFocus(Qt::PopupFocusReason);
}

} // namespace ui
