// SPDX-License-Identifier: MIT
#include "ui/scenarios/exercisepanel.h"

#include "ui/theme/fittingarea.h"
#include "ui/theme/kind.h"

#include <QBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPushButton>
#include <QRadioButton>
#include <QScrollBar>
#include <QTimer>

#include <algorithm>

namespace ui::scenarios {

namespace {

QWidget* newColumn(QWidget* parent)
{
    auto* column = new QWidget(parent);
    auto* rows = new QVBoxLayout(column);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(3);
    return column;
}

QLabel* addLine(QWidget* column, const QString& text = {})
{
    QLabel* label = lessonLabel(column);
    label->setText(text);
    column->layout()->addWidget(label);
    return label;
}

// The text of a radio button, which cannot wrap its own.
class AnswerLabel : public QLabel {
public:
    explicit AnswerLabel(QRadioButton& button)
        : QLabel(button.accessibleName(), button.parentWidget())
        , m_button(button)
    {
        setTextFormat(Qt::PlainText);
        setWordWrap(true);
    }

protected:
    void mousePressEvent(QMouseEvent*) override { m_button.click(); }

private:
    QRadioButton& m_button;
};

} // namespace

ExercisePanel::ExercisePanel(ThemeManager& themes, QWidget* parent) : LessonBar(themes, parent)
{
    QWidget* sheet = newColumn(this);
    m_task = addLine(sheet);
    m_goal = newColumn(sheet);
    m_questions = newColumn(sheet);
    sheet->layout()->addWidget(m_goal);
    sheet->layout()->addWidget(m_questions);
    m_hints = addLine(sheet);
    setKind(m_hints, "link");
    m_message = addLine(sheet);
    qobject_cast<QBoxLayout*>(sheet->layout())->addStretch();
    sheet->layout()->setSpacing(6);
    QWidget* body = newColumn(this);
    m_scroll = new FittingArea(sheet, body);
    body->layout()->addWidget(m_scroll);
    m_scroll->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Expanding);
    setBody(body);
    m_hint = addButton([] { return tr("Hint"); },
                       [this] {
                           ++m_hintsShown;
                           showQuestions(false);
                       });
    connect(m_scroll->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int, int end) {
        if (m_hints->isVisible() || (!areQuestionsShown() && qstrcmp(m_status.kind, "muted") != 0))
            m_scroll->verticalScrollBar()->setValue(end);
    });
    m_ask = addButton([] { return tr("Questions"); }, [this] { showQuestions(m_ask->isChecked()); });
    m_ask->setCheckable(true);
}

void ExercisePanel::reset(Answers answers)
{
    m_answers = std::move(answers);
    m_hintsShown = 0;
    m_ask->setChecked(false);
}

void ExercisePanel::setSheet(Sheet sheet)
{
    m_sheet = std::move(sheet);
    m_answers.resize(m_sheet.questions.size());
    for (const QWidget* column : {m_goal, m_questions})
        qDeleteAll(column->findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    for (const QString& part : m_sheet.goal)
        addLine(m_goal, part);
    for (std::size_t i = 0; i < m_sheet.questions.size(); ++i)
        addQuestion(i);
    refresh();
}

void ExercisePanel::addQuestion(std::size_t index)
{
    const Question& question = m_sheet.questions[index];
    QWidget* column = newColumn(m_questions);
    m_questions->layout()->addWidget(column);
    addLine(column, question.text);
    QLabel* feedback = addLine(column);
    feedback->hide();
    for (int i = 0; i < question.answers.size(); ++i) {
        auto* choice = new QRadioButton(column);
        choice->setAccessibleName(question.answers[i]);
        auto* row = new QHBoxLayout;
        row->addWidget(choice);
        row->addWidget(new AnswerLabel(*choice), 1);
        static_cast<QBoxLayout*>(column->layout())->insertLayout(i + 1, row);
        connect(choice, &QRadioButton::clicked, this, [this, index, i, feedback, question] {
            if (const auto chosen = static_cast<std::size_t>(i);
                std::exchange(m_answers[index], chosen) != chosen)
                Q_EMIT answered();
            const QString why = question.explanations.value(i);
            feedback->setText(i == question.right
                                  ? tr("Correct. %1", "the explanation")
                                        .arg((why + QLatin1Char(' ') + question.why).trimmed())
                                  : tr("Not quite. %1", "the explanation").arg(why));
            setKind(feedback, i == question.right ? "good" : "muted");
            feedback->setVisible(question.right >= 0);
            QTimer::singleShot(0, feedback, [this, feedback] {
                if (feedback->isVisible())
                    m_scroll->ensureWidgetVisible(feedback, 0, 0);
            });
        });
        if (m_answers[index] == static_cast<std::size_t>(i))
            choice->click();
    }
}

void ExercisePanel::setStatus(const Status& status)
{
    if (status == m_status)
        return;
    m_status = status;
    refresh();
}

void ExercisePanel::showQuestions(bool areShown)
{
    m_ask->setChecked(areShown);
    if (areShown)
        m_scroll->verticalScrollBar()->setValue(0);
    else if (QWidget* answer = m_questions->focusWidget())
        answer->clearFocus(); // Qt would hand the focus to some other control, which Space would then press.
    refresh();
    Q_EMIT questionsToggled();
}

bool ExercisePanel::areQuestionsShown() const
{
    return m_ask->isChecked();
}

void ExercisePanel::addAround(QWidget* above, const QList<QWidget*>& below)
{
    qobject_cast<QBoxLayout*>(m_scroll->widget()->layout())->insertWidget(0, above);
    for (QWidget* each : below) {
        if (QLayout* former = each->parentWidget()->layout())
            former->removeWidget(each);
        qobject_cast<QBoxLayout*>(m_scroll->parentWidget()->layout())
            ->addWidget(each, 0, each->layout() != nullptr ? Qt::Alignment() : Qt::AlignRight);
    }
}

void ExercisePanel::refresh()
{
    const bool asks = m_ask->isChecked();
    m_task->setText(m_status.task);
    m_task->setVisible(!asks && !m_status.task.isEmpty());
    m_goal->setVisible(!asks);
    m_questions->setVisible(asks);
    const auto lines = m_goal->findChildren<QLabel*>();
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const bool holds = i < std::ssize(m_status.parts) && m_status.parts[static_cast<std::size_t>(i)];
        lines[i]->setText((holds ? QStringLiteral("✓  ") : QStringLiteral("○  ")) + m_sheet.goal[i]);
        lines[i]->setAccessibleName((holds ? tr("Holds: %1") : tr("Does not hold: %1")).arg(m_sheet.goal[i]));
        setKind(lines[i], holds ? "good" : "");
    }
    QStringList hints;
    for (const QString& hint : m_sheet.hints.mid(0, m_hintsShown))
        hints << tr("Hint %1 of %2: %3").arg(hints.size() + 1).arg(m_sheet.hints.size()).arg(hint);
    m_hints->setText(hints.join(QLatin1Char('\n')));
    m_hints->setVisible(!asks && !hints.isEmpty());
    m_hint->setVisible(!m_sheet.hints.isEmpty());
    m_hint->setEnabled(m_hintsShown < m_sheet.hints.size());
    m_ask->setVisible(!m_sheet.questions.empty());
    m_message->setText(m_status.message);
    m_message->setVisible(!m_status.message.isEmpty());
    setKind(m_message, m_status.kind);
}

void ExercisePanel::resizeEvent(QResizeEvent* event)
{
    m_scroll->setMaximumHeight(parentWidget() == window() ? window()->height() / 4
                                                          : QWIDGETSIZE_MAX); // in presenter mode
    LessonBar::resizeEvent(event);
}

} // namespace ui::scenarios

#include "moc_exercisepanel.cpp" // NOLINT(bugprone-suspicious-include)
