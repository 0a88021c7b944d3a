// SPDX-License-Identifier: MIT
#include "ui/scenarios/lessonbar.h"

#include "ui/theme/elidedlabel.h"
#include "ui/theme/fittingarea.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace ui::scenarios {

QLabel* lessonLabel(QWidget* parent)
{
    auto* label = new QLabel(parent);
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

void paintLessonGround(QWidget& widget, const Theme& theme)
{
    QPainter painter(&widget);
    painter.fillRect(widget.rect(), theme.color(ColorRole::Surface));
    painter.fillRect(QRect(0, 0, widget.width(), 1), theme.color(ColorRole::Border));
    painter.fillRect(QRect(0, 0, 4, widget.height()), theme.color(ColorRole::Accent));
}

LessonBar::LessonBar(ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_themes(themes)
    , m_rows(new QVBoxLayout(this))
    , m_head(new QHBoxLayout)
    , m_title(new ElidedLabel(this))
    , m_note(new ElidedLabel(this))
    , m_buttons(new QWidget(this))
{
    auto* closer = new QToolButton(this);
    closer->setIcon(themedIcon(QStringLiteral("x"), themes));
    closer->setFocusPolicy(Qt::TabFocus);
    connect(closer, &QToolButton::clicked, this, &LessonBar::closeWanted);
    m_close = closer;
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    setKind(m_title, "heading");
    setKind(m_note, "caption");
    m_head->addWidget(m_title, 1);
    m_head->addWidget(m_close);
    (new FlowLayout(m_buttons, 6))->setContentsMargins(0, 0, 0, 0);
    m_rows->setContentsMargins(14, 4, 8, 6);
    m_rows->setSpacing(4);
    m_rows->addLayout(m_head);
    m_rows->addWidget(m_note);
    m_rows->addWidget(m_buttons);
    retranslate();
    hide();
}

void LessonBar::setTitle(const QString& title, const QString& note)
{
    m_title->setWords(title);
    m_note->setWords(note);
    m_note->setVisible(!note.isEmpty());
}

void LessonBar::setClosable(bool isClosable)
{
    m_close->setVisible(isClosable);
}

void LessonBar::setBody(QWidget* body)
{
    m_rows->insertWidget(2, body, 1);
}

void LessonBar::letButtonsScroll()
{
    m_rows->removeWidget(m_buttons);
    m_rows->addWidget(new FittingArea(m_buttons, this));
}

QPushButton* LessonBar::addButton(std::function<QString()> text, std::function<void()> clicked)
{
    auto* button = new QPushButton(text(), m_buttons);
    button->setFocusPolicy(Qt::TabFocus); // After a click, Space still plays and pauses.
    connect(button, &QPushButton::clicked, this, std::move(clicked));
    m_buttons->layout()->addWidget(button);
    m_texts.emplace_back(button, std::move(text));
    return button;
}

void LessonBar::moveToHead(QPushButton* button)
{
    m_buttons->layout()->removeWidget(button);
    m_head->insertWidget(1, button);
}

void LessonBar::retranslate()
{
    m_close->setToolTip(tr("Close and keep the cluster"));
    m_close->setAccessibleName(m_close->toolTip());
    for (const auto& [button, text] : m_texts)
        button->setText(text());
}

bool LessonBar::event(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    return QWidget::event(event);
}

void LessonBar::paintEvent(QPaintEvent*)
{
    paintLessonGround(*this, m_themes.theme());
}

} // namespace ui::scenarios
