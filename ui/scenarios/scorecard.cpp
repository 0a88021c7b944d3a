// SPDX-License-Identifier: MIT
#include "ui/scenarios/scorecard.h"

#include "ui/scenarios/lessonbar.h"
#include "ui/scenarios/sheet.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace ui::scenarios {

namespace {

QLabel* newLabel(const QString& text, const char* kind, QWidget* parent)
{
    QLabel* label = lessonLabel(parent);
    label->setText(text);
    setKind(label, kind);
    return label;
}

} // namespace

ScoreCard::ScoreCard(ThemeManager& themes, QWidget& covered) : QScrollArea(&covered), m_themes(themes)
{
    setObjectName(QStringLiteral("score"));
    setWidgetResizable(true);
    setFocusPolicy(Qt::NoFocus);
    makeCover(*this);
    connect(&themes, &ThemeManager::changed, this, &ScoreCard::refresh);
}

void ScoreCard::setScore(const Score& score)
{
    if (std::exchange(m_score, score) != score)
        refresh();
}

void ScoreCard::refresh()
{
    if (QWidget* former = takeWidget())
        former->deleteLater(); // A click on one of its buttons may be what led here.
    setVisible(!m_score.empty());
    if (m_score.empty())
        return;
    int right = 0;
    int asked = 0;
    for (const TopicScore& topic : m_score) {
        right += topic.right;
        asked += topic.asked;
    }
    auto* page = new QWidget;
    page->setObjectName(QStringLiteral("scorePage"));
    page->setStyleSheet(QStringLiteral("#scorePage { background: %1; }")
                            .arg(m_themes.theme().color(ColorRole::Canvas).name()));
    auto* rows = new QVBoxLayout(page);
    rows->setContentsMargins(22, 14, 14, 12);
    rows->setSpacing(10);
    rows->addWidget(newLabel(tr("%1 of %2 right at the first try").arg(right).arg(asked), "title", page));
    for (const TopicScore& topic : m_score)
        rows->addWidget(makeRow(topic));
    auto* retake = new QPushButton(tr("Take the test again"), page);
    retake->setFocusPolicy(Qt::TabFocus);
    connect(retake, &QPushButton::clicked, this, &ScoreCard::retakeWanted);
    rows->addStretch();
    rows->addWidget(retake, 0, Qt::AlignLeft);
    setWidget(page);
    setGeometry(parentWidget()->rect());
    raise();
}

QWidget* ScoreCard::makeRow(const TopicScore& topic)
{
    auto* row = new QWidget;
    auto* grid = new QGridLayout(row);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(4);
    const bool isKnown = topic.right == topic.asked;
    const QString count = tr("%1 of %2", "right answers").arg(topic.right).arg(topic.asked);
    QLabel* mark = newLabel((isKnown ? QStringLiteral("✓  ") : QStringLiteral("✗  ")) + count,
                            isKnown ? "good" : "fault", row);
    mark->setWordWrap(false);
    QLabel* title = newLabel(topic.title, "", row);
    title->setStyleSheet(QStringLiteral("font-weight: 600"));
    grid->addWidget(mark, 0, 0);
    grid->addWidget(title, 0, 1);
    grid->setColumnMinimumWidth(0, qRound(m_themes.theme().scaled(84)));
    grid->setColumnStretch(1, 1);
    if (topic.reviews.empty())
        return row;
    auto* buttons = new QWidget(row);
    (new FlowLayout(buttons, 4))->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(buttons, 1, 1);
    for (const TopicScore::Review& review : topic.reviews) {
        auto* button = new QPushButton(withoutMnemonic(review.title), buttons);
        button->setFocusPolicy(Qt::TabFocus);
        setKind(button, "pill");
        connect(button, &QPushButton::clicked, this,
                [this, lesson = review.lesson] { Q_EMIT reviewWanted(lesson); });
        buttons->layout()->addWidget(button);
    }
    return row;
}

bool ScoreCard::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == parentWidget() && event->type() == QEvent::Resize)
        setGeometry(parentWidget()->rect());
    if (watched == parentWidget() && event->type() == QEvent::LanguageChange)
        refresh();
    return QScrollArea::eventFilter(watched, event);
}

} // namespace ui::scenarios
