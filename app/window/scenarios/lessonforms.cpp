// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessonforms.h"

#include "app/window/common/windowcontext.h"
#include "app/window/layout/panels.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/authoring.h"
#include "ui/dialogs/formarea.h"
#include "ui/dialogs/spokendialog.h"
#include "ui/scenarios/lessonbar.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDockWidget>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QRadioButton>
#include <QSpinBox>

#include <algorithm>

namespace app {

namespace {

std::string typedIn(const QLineEdit* line)
{
    return line->text().trimmed().toStdString();
}

std::vector<std::string> checkedIn(const QListWidget* list)
{
    std::vector<std::string> ids;
    for (int i = 0; i < list->count(); ++i) {
        if (list->item(i)->checkState() == Qt::Checked)
            ids.push_back(list->item(i)->data(Qt::UserRole).toString().toStdString());
    }
    return ids;
}

// The checked ones come first, so that they are seen without scrolling.
void addChoice(QListWidget* list, const QString& title, const std::string& id, bool isChecked)
{
    auto* item = new QListWidgetItem(title);
    item->setData(Qt::UserRole, QString::fromStdString(id));
    item->setCheckState(isChecked ? Qt::Checked : Qt::Unchecked);
    list->insertItem(isChecked ? static_cast<int>(checkedIn(list).size()) : list->count(), item);
}

class LessonForm : public ui::SpokenDialog {
public:
    LessonForm(const WindowContext& context, const QString& title)
        : SpokenDialog(&context.window)
        , m_theme(context.themes.theme())
    {
        setWindowTitle(title);
        m_rows = new QFormLayout(new QWidget(this));
    }

    QFormLayout& rows() { return *m_rows; }
    template <class Widget>
    Widget* add(const QString& label, Widget* widget, int lines = 0)
    {
        widget->setAccessibleName(label);
        if (lines > 0)
            widget->setFixedHeight(lines * m_theme.pixels(ui::SizeRole::Row));
        m_rows->addRow(label, widget);
        return widget;
    }
    static QLineEdit* line(const std::string& text, const QString& placeholder = {})
    {
        auto* edit = new QLineEdit(QString::fromStdString(text));
        edit->setMaxLength(
            static_cast<int>(std::max(raft::scenario::longestText / 3, text.size()))); // up to 3 bytes each
        edit->setPlaceholderText(placeholder);
        edit->setAccessibleName(placeholder);
        edit->setCursorPosition(0);
        return edit;
    }

    // OK closes the dialog only when `problem` has nothing to say.
    bool ask(const std::function<QString()>& problem)
    {
        auto* column = new QVBoxLayout(this);
        column->addWidget(new ui::FormArea(m_rows->parentWidget(), this), 1);
        QLabel* message = ui::scenarios::lessonLabel(this);
        ui::setKind(message, "fault");
        column->addWidget(message);
        auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
        column->addWidget(buttons);
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        connect(buttons, &QDialogButtonBox::accepted, this, [&] {
            message->setText(problem());
            if (message->text().isEmpty())
                accept();
        });
        takeRoom({720, static_cast<int>(sizeHint().height() / m_theme.scale()) + 8}, m_theme);
        return exec() == Accepted;
    }

private:
    ui::Theme m_theme;
    QFormLayout* m_rows;
};

class QuestionFields {
public:
    QuestionFields(LessonForm& form, raft::scenario::Question question) : m_question(std::move(question))
    {
        const std::size_t count = std::clamp<std::size_t>(m_question.answers.size() + 1, 4, 8);
        const bool isNew = m_question.answers.empty();
        m_question.answers.resize(count);
        m_question.keys.resize(count);
        m_text = form.add(LessonForms::tr("Question"), LessonForm::line(m_question.text));
        for (std::size_t i = 0; i < count; ++i) {
            const Row row{LessonForm::line(m_question.answers[i], LessonForms::tr("Answer %1").arg(i + 1)),
                          LessonForm::line(m_question.keys[i].why, LessonForms::tr("Feedback (optional)")),
                          new QRadioButton(LessonForms::tr("Correct"))};
            row.isRight->setChecked(!isNew && i == m_question.right);
            auto* columns = new QHBoxLayout;
            columns->addWidget(row.answer);
            columns->addWidget(row.why);
            columns->addWidget(row.isRight);
            form.rows().addRow(i == 0 ? LessonForms::tr("Answers") : QString(), columns);
            m_rows.push_back(row);
        }
        m_why = form.add(
            LessonForms::tr("Explanation"),
            LessonForm::line(m_question.why, LessonForms::tr("Shown with the correct answer (optional)")));
    }

    // None if all fields are empty. Without a correct answer, `right` is past the last one.
    std::optional<raft::scenario::Question> question() const
    {
        raft::scenario::Question edited{
            m_question.in, typedIn(m_text), {}, m_rows.size(), typedIn(m_why), {}, m_question.checkAt};
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            if (typedIn(m_rows[i].answer).empty())
                continue;
            if (m_rows[i].isRight->isChecked())
                edited.right = edited.answers.size();
            edited.answers.push_back(typedIn(m_rows[i].answer));
            edited.keys.push_back({typedIn(m_rows[i].why), m_question.keys[i].check});
        }
        return edited.text.empty() && edited.answers.empty() ? std::nullopt : std::optional(edited);
    }

private:
    struct Row {
        QLineEdit *answer, *why;
        QRadioButton* isRight;
    };

    raft::scenario::Question m_question;
    QLineEdit *m_text, *m_why;
    std::vector<Row> m_rows;
};

class GoalFields : public QWidget {
public:
    GoalFields() : m_grid(new QGridLayout(this))
    {
        m_grid->setContentsMargins(0, 0, 4, 0);
        m_grid->setAlignment(Qt::AlignTop);
    }

    void offer(const raft::scenario::GoalPart& part, bool isChosen)
    {
        const QString meaning = wordsOf({part.that, {}, {}});
        if (!isChosen && std::ranges::any_of(m_rows, [&meaning](const Row& row) {
                return row.text->placeholderText() == meaning;
            }))
            return;
        const Row row{part, new QCheckBox(this), LessonForm::line(part.say, meaning), new QComboBox};
        row.isChosen->setChecked(isChosen);
        row.isChosen->setAccessibleName(wordsOf({part.that, {}, part.say}));
        row.text->setToolTip(meaning);
        row.when->addItems({LessonForms::tr("At the end"), LessonForms::tr("At some point"),
                            LessonForms::tr("The whole time")});
        row.when->setCurrentIndex(static_cast<int>(part.when));
        row.when->setAccessibleName(LessonForms::tr("When it must hold"));
        const auto line = static_cast<int>(m_rows.size());
        m_grid->addWidget(row.isChosen, line, 0);
        m_grid->addWidget(row.text, line, 1);
        m_grid->addWidget(row.when, line, 2);
        m_rows.push_back(row);
    }

    std::vector<raft::scenario::GoalPart> goal() const
    {
        std::vector<raft::scenario::GoalPart> parts;
        for (const Row& row : m_rows) {
            if (!row.isChosen->isChecked())
                continue;
            parts.push_back(row.part);
            parts.back().say = typedIn(row.text);
            parts.back().when = static_cast<raft::scenario::When>(row.when->currentIndex());
        }
        return parts;
    }

private:
    struct Row {
        raft::scenario::GoalPart part;
        QCheckBox* isChosen;
        QLineEdit* text;
        QComboBox* when;
    };

    QGridLayout* m_grid;
    std::vector<Row> m_rows;
};

} // namespace

bool LessonForms::editNote(const WindowContext& context, raft::scenario::Step& step, bool withQuestion)
{
    const bool isOnlyQuestion = withQuestion && step.caption.empty() && step.why.empty();
    LessonForm form(context, isOnlyQuestion ? tr("Question") : tr("Caption"));
    const QLineEdit* caption =
        form.add(tr("Caption"), LessonForm::line(step.caption, tr("What is on the screen at this point")));
    const QLineEdit* why =
        form.add(tr("Reason"), LessonForm::line(step.why, tr("Shown in smaller type (optional)")));
    for (const int row : {0, 1})
        form.rows().setRowVisible(row, !isOnlyQuestion);
    std::optional<QuestionFields> fields;
    if (withQuestion)
        fields.emplace(form, step.ask.value_or(raft::scenario::Question()));
    std::optional<raft::scenario::Question> question;
    const bool isAccepted = form.ask([&] {
        question = fields ? fields->question() : std::nullopt;
        if (!question && !isOnlyQuestion)
            return typedIn(caption).empty() ? tr("Enter a caption.") : QString();
        if (!question || question->text.empty() || question->answers.size() < 2)
            return tr("Enter the question and at least two answers.");
        return question->right < question->answers.size() ? QString() : tr("Mark the correct answer.");
    });
    if (!isAccepted)
        return false;
    step.caption = typedIn(caption);
    step.why = typedIn(why);
    step.ask = std::move(question);
    return true;
}

bool LessonForms::editDetails(const WindowContext& context, raft::scenario::Scenario& lesson)
{
    LessonForm form(context, tr("Lesson details"));
    QLineEdit* title = form.add(tr("Title"), LessonForm::line(lesson.title));
    title->selectAll();
    const QLineEdit* about =
        form.add(tr("Description"),
                 LessonForm::line(lesson.about, tr("The topic of a lesson, or the task of an exercise")));
    const QLineEdit* moral =
        form.add(tr("Takeaway"), LessonForm::line(lesson.moral, tr("Shown at the end (optional)")));
    QListWidget* panels = form.add(tr("Panels"), new QListWidget, 6);
    for (const std::string_view name : raft::scenario::panelNames) {
        const std::string id(name);
        if (const QDockWidget* dock = context.panels.dock(QString::fromStdString(id)))
            addChoice(panels, dock->windowTitle(), id,
                      lesson.panels ? std::ranges::count(*lesson.panels, id) > 0 : id == "logs");
    }
    if (!form.ask([title] { return typedIn(title).empty() ? tr("Enter a title.") : QString(); }))
        return false;
    lesson.title = typedIn(title);
    lesson.about = typedIn(about);
    lesson.moral = typedIn(moral);
    lesson.panels = checkedIn(panels);
    return true;
}

bool LessonForms::editGoal(const WindowContext& context, raft::scenario::Exercise& exercise,
                           std::uint64_t start)
{
    LessonForm form(context, tr("Goal"));
    form.rows().addRow(
        new QLabel(tr("Check the facts that the student must bring about. You can reword them.")));
    auto* parts = new GoalFields;
    for (const raft::scenario::GoalPart& part : exercise.goal)
        parts->offer(part, true);
    for (const raft::scenario::GoalPart& part :
         raft::course::goalCandidates(context.session.state(), *context.session.trace(), start))
        parts->offer(part, false);
    form.add(tr("Goal"), new ui::FormArea(parts, nullptr), 11);

    QListWidget* allowed = form.add(tr("Allowed commands"), new QListWidget, 5);
    for (const raft::cluster::Verb& verb : raft::cluster::verbs()) {
        if (const std::string kind = raft::scenario::moveKind(verb.blank()); kind == verb.name)
            addChoice(allowed, verb.title(), kind,
                      std::ranges::count(exercise.allow, kind, raft::scenario::moveKindNamed) > 0);
    }
    QSpinBox* moves = form.add(tr("Budget of moves"), new QSpinBox);
    moves->setRange(0, static_cast<int>(raft::scenario::mostMoves));
    moves->setSpecialValueText(tr("No budget"));
    moves->setValue(static_cast<int>(exercise.moves));
    QPlainTextEdit* hints = form.add(tr("Hints"), new QPlainTextEdit, 3);
    hints->setPlaceholderText(tr("One hint per line"));
    hints->setTabChangesFocus(true);
    for (const std::string& hint : exercise.hints)
        hints->appendPlainText(QString::fromStdString(hint).simplified());
    QCheckBox* varies = form.add(tr("Seed"), new QCheckBox(tr("Vary by student ID")));
    varies->setChecked(exercise.seedByStudent);

    const bool isAccepted = form.ask([&] {
        if (parts->goal().empty())
            return tr("Check at least one part of the goal.");
        return checkedIn(allowed).empty() ? tr("Allow at least one command.") : QString();
    });
    if (!isAccepted)
        return false;
    exercise.goal = parts->goal();
    exercise.allow = checkedIn(allowed);
    exercise.moves = static_cast<std::uint64_t>(moves->value());
    exercise.seedByStudent = varies->isChecked();
    exercise.hints.clear();
    for (const QString& hint : hints->toPlainText().split(QLatin1Char('\n'))) {
        if (!hint.trimmed().isEmpty())
            exercise.hints.push_back(hint.trimmed().toStdString());
    }
    return true;
}

} // namespace app
