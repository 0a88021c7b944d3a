// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessonforms.h"

#include "app/window/common/windowcontext.h"
#include "app/window/layout/panels.h"
#include "app/window/layout/stage.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/authoring.h"
#include "ui/actions/actionregistry.h"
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
#include <QPushButton>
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

using raft::scenario::AnswerTarget;

QString titleOf(const AnswerTarget& target)
{
    if (!target.node.isEmpty())
        return QString::fromStdString(target.node.toString());
    if (target.isEmpty())
        return LessonForms::tr("Text only");
    return target.term == raft::Term()
        ? LessonForms::tr("Index %1").arg(target.index.value())
        : LessonForms::tr("Index %1, term %2").arg(target.index.value()).arg(target.term.value());
}

// Nothing, then the nodes, then the different entries at the ends of their logs.
std::vector<AnswerTarget> targetsIn(const raft::trace::ClusterState& state)
{
    constexpr std::uint64_t mostEntriesOfLog = 20; // about as many as Logs shows without scrolling
    std::vector<AnswerTarget> targets(1);
    std::set<std::pair<raft::Index, raft::Term>> entries;
    for (const raft::trace::NodeState& node : state.nodes) {
        targets.push_back({node.id});
        raft::Index at = node.log.lastIndex();
        for (std::uint64_t i = 0; i < mostEntriesOfLog && node.log.contains(at); ++i, at = at.previous())
            entries.emplace(at, node.log.at(at)->term);
    }
    for (const auto& [index, term] : entries)
        targets.push_back({{}, index, term});
    return targets;
}

class QuestionFields {
public:
    QuestionFields(LessonForm& form, raft::scenario::Question question,
                   const raft::trace::ClusterState& state)
        : m_question(std::move(question))
        , m_targets(targetsIn(state))
        , m_text(form.add(LessonForms::tr("Question"), LessonForm::line(m_question.text)))
        , m_isMultiple(new QCheckBox(LessonForms::tr("Several answers can be picked")))
    {
        const std::size_t count =
            std::clamp<std::size_t>(std::max(m_question.answers.size() + 1, state.nodes.size()), 4,
                                    raft::files::limit::scenarioAnswers);
        m_question.answers.resize(count);
        m_question.keys.resize(count);
        m_question.targets.resize(count);
        for (const AnswerTarget& target : m_question.targets) {
            if (!std::ranges::contains(m_targets, target))
                m_targets.push_back(target);
        }
        m_isMultiple->setChecked(m_question.isMultiple);
        QObject::connect(m_isMultiple, &QCheckBox::toggled, &form, [this] { keepOneRight(nullptr); });
        auto* nodes = new QPushButton(LessonForms::tr("Use the nodes"));
        nodes->setObjectName(QStringLiteral("useNodes"));
        nodes->setAutoDefault(false);
        nodes->setEnabled(state.nodes.size() <= count);
        QObject::connect(nodes, &QPushButton::clicked, &form,
                         [this, number = state.nodes.size()] { useNodes(number); });
        auto* kind = new QHBoxLayout;
        kind->addWidget(m_isMultiple, 1);
        kind->addWidget(nodes);
        form.rows().addRow(LessonForms::tr("Answers"), kind);
        for (std::size_t i = 0; i < count; ++i)
            addRow(form, i);
        m_why = form.add(
            LessonForms::tr("Explanation"),
            LessonForm::line(m_question.why, LessonForms::tr("Shown with the correct answer (optional)")));
    }

    // None if all fields are empty.
    [[nodiscard]] std::optional<raft::scenario::Question> question() const
    {
        raft::scenario::Question edited{m_question.in,     typedIn(m_text), {}, {}, typedIn(m_why), {},
                                        m_question.checkAt};
        edited.isMultiple = m_isMultiple->isChecked();
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            if (typedIn(m_rows[i].answer).empty())
                continue;
            if (m_rows[i].isRight->isChecked())
                edited.right.insert(edited.answers.size());
            if (const int target = m_rows[i].target->currentIndex(); target > 0) {
                edited.targets.resize(edited.answers.size());
                edited.targets.push_back(m_targets.at(static_cast<std::size_t>(target)));
            }
            edited.answers.push_back(typedIn(m_rows[i].answer));
            edited.keys.push_back({typedIn(m_rows[i].why), m_question.keys[i].check});
        }
        return edited.text.empty() && edited.answers.empty() ? std::nullopt : std::optional(edited);
    }

private:
    struct Row {
        QLineEdit* answer;
        QComboBox* target;
        QLineEdit* why;
        QCheckBox* isRight;
    };

    void addRow(LessonForm& form, std::size_t i)
    {
        const Row row{LessonForm::line(m_question.answers[i], LessonForms::tr("Answer %1").arg(i + 1)),
                      new QComboBox,
                      LessonForm::line(m_question.keys[i].why, LessonForms::tr("Feedback (optional)")),
                      new QCheckBox(LessonForms::tr("Correct"))};
        for (const AnswerTarget& target : m_targets)
            row.target->addItem(titleOf(target));
        row.target->setCurrentIndex(
            static_cast<int>(std::ranges::find(m_targets, m_question.targets[i]) - m_targets.begin()));
        row.target->setToolTip(LessonForms::tr("A click on this node or entry picks the answer."));
        row.target->setAccessibleName(row.target->toolTip());
        QObject::connect(row.target, &QComboBox::activated, &form, [row](int chosen) {
            if (chosen > 0 && (typedIn(row.answer).empty() || row.target->findText(row.answer->text()) > 0))
                row.answer->setText(row.target->currentText());
        });
        QObject::connect(row.isRight, &QCheckBox::clicked, &form, [this, row] { keepOneRight(row.isRight); });
        row.isRight->setChecked(m_question.right.contains(i));
        auto* columns = new QHBoxLayout;
        columns->addWidget(row.answer, 1);
        columns->addWidget(row.target);
        columns->addWidget(row.why, 1);
        columns->addWidget(row.isRight);
        form.rows().addRow(QString(), columns);
        m_rows.push_back(row);
    }

    // In a single choice, this box stays checked, or else the first. Tab would skip the boxes of a QButtonGroup.
    void keepOneRight(const QCheckBox* kept)
    {
        for (const Row& row : m_rows) {
            if (m_isMultiple->isChecked() || !row.isRight->isChecked())
                continue;
            if (kept == nullptr)
                kept = row.isRight;
            row.isRight->setChecked(row.isRight == kept);
        }
    }

    // It replaces the answers, so their feedback and their checks go too.
    void useNodes(std::size_t number)
    {
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            m_rows[i].target->setCurrentIndex(i < number ? static_cast<int>(i) + 1 : 0);
            const QString name = i < number ? m_rows[i].target->currentText() : QString();
            if (name == m_rows[i].answer->text())
                continue;
            m_rows[i].answer->setText(name);
            m_rows[i].why->clear();
            m_question.keys[i] = {};
        }
    }

    raft::scenario::Question m_question;
    std::vector<AnswerTarget> m_targets; // in the order of each row's box
    QLineEdit *m_text, *m_why = nullptr;
    QCheckBox* m_isMultiple;
    std::vector<Row> m_rows;
};

QString problemOf(const raft::scenario::Question& question)
{
    if (question.text.empty() || question.answers.size() < 2)
        return LessonForms::tr("Enter the question and at least two answers.");
    for (auto target = question.targets.begin(); target != question.targets.end(); ++target) {
        if (std::any_of(question.targets.begin(), target, std::bind_front(&AnswerTarget::overlaps, &*target)))
            return LessonForms::tr("Two answers stand for the same node or entry. Change one of them.");
    }
    return question.hasKey() ? QString() : LessonForms::tr("Mark the correct answer.");
}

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
        fields.emplace(form, step.ask.value_or(raft::scenario::Question()), context.session.state());
    std::optional<raft::scenario::Question> question;
    const bool isAccepted = form.ask([&] {
        question = fields ? fields->question() : std::nullopt;
        if (!question && !isOnlyQuestion)
            return typedIn(caption).empty() ? tr("Enter a caption.") : QString();
        return problemOf(question.value_or(raft::scenario::Question()));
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
        const QDockWidget* dock = context.panels.dock(QString::fromStdString(id));
        addChoice(panels,
                  dock != nullptr ? dock->windowTitle()
                                  : context.actions.title(Stage::actionOf(Stage::ofFormerPanels({id}))),
                  id, lesson.panels ? std::ranges::contains(*lesson.panels, id) : id == "logs");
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
                      std::ranges::contains(exercise.allow, kind, raft::scenario::moveKindNamed));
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
    auto* varies = new QCheckBox(tr("Vary by student ID"));
    varies->setChecked(exercise.seedByStudent);
    auto* allowsWhy = new QCheckBox(tr("Allow Why and the fates"));
    allowsWhy->setChecked(exercise.allowsWhy);
    auto* options = new QHBoxLayout;
    options->addWidget(varies);
    options->addWidget(allowsWhy, 1);
    form.rows().addRow(tr("Options"), options);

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
    exercise.allowsWhy = allowsWhy->isChecked();
    exercise.hints.clear();
    for (const QString& hint : hints->toPlainText().split(QLatin1Char('\n'))) {
        if (!hint.trimmed().isEmpty())
            exercise.hints.push_back(hint.trimmed().toStdString());
    }
    return true;
}

} // namespace app
