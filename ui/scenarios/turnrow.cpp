// SPDX-License-Identifier: MIT
#include "ui/scenarios/turnrow.h"

#include "ui/scenarios/lessonbar.h"
#include "ui/theme/thememanager.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace ui::scenarios {

TurnRow::TurnRow(QWidget* parent)
    : QWidget(parent)
    , m_task(new QLabel(this))
    , m_hint(lessonLabel(this))
    , m_showMe(new QPushButton(tr("Show me"), this))
{
    setObjectName(QStringLiteral("turn"));
    setAttribute(Qt::WA_StyledBackground);
    m_task->setTextFormat(Qt::PlainText);
    m_hint->setObjectName(QStringLiteral("turnHint"));
    m_showMe->setObjectName(QStringLiteral("showMe"));
    m_showMe->setFocusPolicy(Qt::TabFocus);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(10, 2, 2, 2);
    row->setSpacing(14);
    row->addWidget(m_task);
    row->addWidget(m_hint, 1);
    row->addWidget(m_showMe);
}

void TurnRow::setWords(const QString& task, const QString& hint, const Theme& theme)
{
    const QString style = QStringLiteral("#turn { background: %1; border-radius: %2px; }")
                              .arg(theme.color(ColorRole::AccentSoft).name(QColor::HexArgb))
                              .arg(theme.size(SizeRole::Radius));
    if (style != styleSheet())
        setStyleSheet(style);
    m_task->setFont(theme.font(FontRole::BodyStrong));
    // A hint that names the task as a menu entry says it once already.
    m_task->setText(tr("Your turn: %1", "a command").arg(hint.contains(task) ? QString() : task));
    m_hint->setText(hint);
    m_showMe->setText(tr("Show me"));
}

} // namespace ui::scenarios
