// SPDX-License-Identifier: MIT
#include "ui/scenarios/exercisepanel.h"

#include "ui/theme/fittingarea.h"
#include "ui/theme/kind.h"

#include <QBoxLayout>
#include <QCheckBox>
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

// The text of a radio button or a check box, which cannot wrap its own.
class AnswerLabel : public QLabel {
public:
    explicit AnswerLabel(QAbstractButton& button)
        : QLabel(button.accessibleName(), button.parentWidget())
        , m_button(button)
    {
        setTextFormat(Qt::PlainText);
        setWordWrap(true);
    }

protected:
    void mousePressEvent(QMouseEvent*) override { m_button.click(); }

private:
    QAbstractButton& m_button;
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
    m_sheet.questions.clear(); // They are not those that these answers belong to.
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
    m_controls.clear();
    const auto takesClicks = [](const Question& question) { return !question.targets.empty(); };
    m_clicked = static_cast<std::size_t>(std::ranges::find_if(m_sheet.questions, takesClicks)
                                         - m_sheet.questions.begin());
    for (std::size_t i = 0; !m_sheet.isChallenge && i < m_sheet.questions.size(); ++i)
        addQuestion(i);
    setClosable(!m_sheet.isChallenge);
    refresh();
}

void ExercisePanel::addQuestion(std::size_t index)
{
    const Question& question = m_sheet.questions[index];
    QWidget* column = newColumn(m_questions);
    m_questions->layout()->addWidget(column);
    addLine(column, question.text);
    QuestionControls& controls = m_controls.emplace_back();
    controls.instruction = addLine(column);
    setKind(controls.instruction, "muted");
    auto* rows = qobject_cast<QBoxLayout*>(column->layout());
    for (std::size_t i = 0; const QString& answer : question.answers) {
        QAbstractButton* choice = nullptr;
        if (question.isMultiple)
            choice = new QCheckBox(column);
        else
            choice = new QRadioButton(column);
        choice->setAccessibleName(answer);
        auto* row = new QHBoxLayout;
        row->addWidget(choice);
        row->addWidget(new AnswerLabel(*choice), 1);
        rows->addLayout(row);
        connect(choice, &QAbstractButton::clicked, this,
                [this, index, position = i++] { pick(index, position); });
        controls.answers << choice;
    }
    if (question.isMultiple && !question.right.empty()) {
        controls.check = new QPushButton(tr("Check", "the picked answers"), column);
        controls.check->setFocusPolicy(Qt::TabFocus);
        rows->addWidget(controls.check, 0, Qt::AlignLeft);
        connect(controls.check, &QPushButton::clicked, this, [this, index] { showFeedback(index); });
    }
    controls.feedback = addLine(column);
    controls.feedback->hide();
    showPicks(index);
    if (!question.isMultiple)
        showFeedback(index);
}

void ExercisePanel::pick(std::size_t index, std::size_t answer)
{
    const Question& question = m_sheet.questions[index];
    const Picks before = std::exchange(m_answers[index], afterClick(question, m_answers[index], answer));
    if (!question.targets.empty())
        m_clicked = index;
    for (std::size_t i = 0; i < m_controls.size(); ++i)
        showPicks(i);
    if (question.isMultiple)
        m_controls[index].feedback->hide();
    else
        showFeedback(index);
    if (m_answers[index] != before)
        Q_EMIT answered();
}

void ExercisePanel::setAnswer(std::size_t question, const Picks& picks)
{
    Q_ASSERT(m_sheet.isChallenge); // The panel's own controls would not follow.
    if (std::exchange(m_answers.at(question), picks) != picks)
        Q_EMIT answered();
}

void ExercisePanel::showPicks(std::size_t index)
{
    const QuestionControls& controls = m_controls[index];
    for (std::size_t i = 0; QAbstractButton* choice : controls.answers)
        choice->setChecked(m_answers[index].contains(i++));
    controls.instruction->setText(instructionFor(m_sheet.questions[index], index == m_clicked));
    controls.instruction->setVisible(!controls.instruction->text().isEmpty());
    if (controls.check != nullptr)
        controls.check->setEnabled(!m_answers[index].empty());
}

void ExercisePanel::showFeedback(std::size_t index)
{
    const Question& question = m_sheet.questions[index];
    if (question.right.empty() || m_answers[index].empty())
        return;
    const bool isRight = m_answers[index] == question.right;
    const QString mistake = question.explanations.value(firstMistake(question, m_answers[index]));
    QLabel* feedback = m_controls[index].feedback;
    feedback->setText(isRight ? tr("Correct. %1", "the explanation").arg(solutionOf(question))
                              : tr("Not quite. %1", "the explanation").arg(mistake));
    setKind(feedback, isRight ? "good" : "muted");
    feedback->show();
    QTimer::singleShot(0, feedback, [this, feedback] {
        if (feedback->isVisible())
            m_scroll->ensureWidgetVisible(feedback, 0, 0);
    });
}

Choices ExercisePanel::choices()
{
    if (!areQuestionsShown() || m_clicked >= m_sheet.questions.size())
        return {};
    Choices choices = choicesOf(m_sheet.questions[m_clicked], m_answers[m_clicked], false);
    choices.pick = [this](std::size_t answer) { pick(m_clicked, answer); };
    return choices;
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

void ExercisePanel::addAround(QWidget* above, QWidget* below)
{
    qobject_cast<QBoxLayout*>(m_scroll->widget()->layout())->insertWidget(0, above);
    m_scroll->parentWidget()->layout()->addWidget(below);
}

void ExercisePanel::refresh()
{
    const bool asks = m_ask->isChecked();
    m_task->setText(m_status.task);
    m_task->setVisible(!asks && !m_status.task.isEmpty());
    m_goal->setVisible(!asks && !m_sheet.isChallenge);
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
    m_ask->setVisible(!m_controls.empty());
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
