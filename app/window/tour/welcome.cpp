// SPDX-License-Identifier: MIT
#include "app/window/tour/welcome.h"

#include "ui/actions/actionregistry.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QAction>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace app {

Welcome::Welcome(ui::ThemeManager& themes, ui::ActionRegistry& actions, QWidget* parent)
    : QWidget(parent)
    , m_themes(themes)
    , m_title(new QLabel(this))
    , m_text(new QLabel(this))
    , m_course(new QPushButton(this))
    , m_skip(new QToolButton(this))
{
    ui::setKind(m_title, "title");
    ui::setKind(m_skip, "quiet");
    m_title->setWordWrap(true);
    m_text->setWordWrap(true);
    m_skip->setFocusPolicy(Qt::TabFocus);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(18, 4, 12, 4);
    grid->setVerticalSpacing(2);
    grid->addWidget(m_title, 1, 0, 1, 3);
    grid->addWidget(m_text, 2, 0);
    grid->addWidget(m_course, 2, 1);
    grid->addWidget(m_skip, 2, 2);
    grid->setColumnStretch(0, 1);
    grid->setRowStretch(0, 1);
    grid->setRowStretch(3, 1);
    connect(m_skip, &QToolButton::clicked, this, &Welcome::skipped);
    const QString course = QStringLiteral("lessons.continue");
    const auto follow = [this, &actions, course] { m_course->setText(actions.title(course)); };
    m_course->setFocusPolicy(Qt::TabFocus);
    connect(actions.action(course), &QAction::changed, this, follow);
    connect(m_course, &QPushButton::clicked, this, [&actions, course] { actions.trigger(course); });
    follow();
    retranslate();
}

void Welcome::retranslate()
{
    m_title->setText(
        tr("Raft is an algorithm that keeps the same data on several servers, even if some fail."));
    m_text->setText(tr("This is a real Raft cluster in slow motion. Watch it work, and then break it."));
    m_skip->setText(tr("Skip the tour"));
}

void Welcome::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void Welcome::paintEvent(QPaintEvent* /*event*/)
{
    QPainter(this).fillRect(rect(), m_themes.theme().color(ui::ColorRole::AccentSoft));
}

} // namespace app
