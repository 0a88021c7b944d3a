// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessoneditor.h"

#include "app/window/document.h"
#include "app/window/runs/comparison.h"
#include "app/window/runs/undo.h"
#include "app/window/savepath.h"
#include "app/window/scenarios/lessonactivity.h"
#include "app/window/scenarios/lessonforms.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/review.h"
#include "ui/scenarios/lessonbar.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QFileInfo>
#include <QListWidget>
#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

namespace app {

LessonEditor::LessonEditor(const WindowContext& context, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_panel(new ui::scenarios::LessonBar(context.themes, context.belowPicture.parentWidget()))
    , m_list(new QListWidget(m_panel))
    , m_checking(&context.window)
{
    context.document.addKind(QStringLiteral("editor"), *this);
    context.belowPicture.addWidget(m_panel);
    m_panel->setObjectName(QStringLiteral("lessonEditor"));
    m_panel->setBody(m_list);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setFocusPolicy(Qt::TabFocus);
    m_panel->addButton([] { return tr("Add caption…"); }, [this] { addNote(false); });
    m_panel->addButton([] { return tr("Add question…"); }, [this] { addNote(true); });
    m_panel->addButton([] { return tr("Student starts here"); }, [this] { setStart(); });
    m_panel->addButton([] { return tr("Goal…"); }, [this] { editGoal(); });
    m_edit = m_panel->addButton([] { return tr("Edit…"); }, [this] { editSelected(); });
    m_delete = m_panel->addButton([] { return tr("Delete"); }, [this] { deleteSelected(); });
    m_panel->addButton([] { return tr("Details…"); }, [this] { editDetails(); });
    m_panel->addButton([] { return tr("Preview"); }, [this] { Q_EMIT previewWanted(); });
    ui::setKind(m_panel->addButton([] { return tr("Save"); }, [this] { m_context.document.save(); }),
                "primary");
    m_handOut = m_panel->addButton([] { return tr("Save students' copy…"); }, [this] { saveForStudents(); });
    connect(m_list, &QListWidget::currentRowChanged, this, &LessonEditor::seekSelected);
    connect(m_list, &QListWidget::itemClicked, this, &LessonEditor::seekSelected);
    connect(m_list, &QListWidget::itemActivated, this, &LessonEditor::editSelected, Qt::QueuedConnection);
    connect(&context.keeper, &ClusterKeeper::branchesChanged, this, &LessonEditor::followLab);
    const auto noticeEndOfPreview = [this] {
        const ui::branches::BranchTree& tree = m_context.keeper.branches();
        if (m_preview != nullptr && (!isPreview(tree.current()) || tree.find(m_firstPreview) == nullptr))
            returnToDraft();
    };
    connect(&context.keeper, &ClusterKeeper::branchesChanged, this, noticeEndOfPreview, Qt::QueuedConnection);
    connect(&context.themes, &ui::ThemeManager::changed, this, &LessonEditor::refresh);
    refresh();
}

void LessonEditor::begin(LessonDraft draft, ui::branches::BranchId branch, bool isModified)
{
    m_draft = std::move(draft);
    m_branch = branch;
    m_lab = m_context.keeper.labOf(branch);
    std::string& path = m_draft.lesson.path;
    if (path.starts_with(':')) // A shipped lesson is saved under a new name.
        path.clear();
    if (!path.empty())
        m_file = raft::files::Reservation::forInput(path);
    m_isModified = isModified;
    m_saved = isModified ? std::string() : raft::scenario::toJson(built());
    refresh();
}

void LessonEditor::end()
{
    endPreview();
    m_lab.reset();
    m_file = {};
    m_isModified = m_hasLostScript = false;
    ++m_draftNumber;
}

WantedLayout LessonEditor::wantedLayout() const
{
    return m_preview != nullptr
        ? m_preview->wantedLayout()
        : WantedLayout{.isTemporary = true, .timeline = WantedLayout::Timeline::Always};
}

QString LessonEditor::ownFileName() const
{
    return m_draft.lesson.path.empty() ? tr("New lesson")
                                       : QFileInfo(QString::fromStdString(m_draft.lesson.path)).fileName();
}

void LessonEditor::followEdit()
{
    m_isModified = raft::scenario::toJson(built()) != m_saved;
}

QJsonObject LessonEditor::state() const
{
    const std::vector<ui::branches::Branch>& all = m_context.keeper.branches().all();
    const auto branch = std::ranges::find(all, m_branch, &ui::branches::Branch::id);
    return {{QStringLiteral("kind"), QStringLiteral("editor")},
            {QStringLiteral("draft"), m_draft.state(*m_lab->trace())},
            {QStringLiteral("branch"), qint64{branch - all.begin()}},
            {QStringLiteral("branchName"), branch == all.end() ? QString() : branch->name},
            {QStringLiteral("modified"), m_isModified}};
}

raft::Result<BackgroundWork::Finish> LessonEditor::prepareToResume(
    const QJsonObject& state, const ResumedRun& run, const BackgroundWork::Progress& /*progress*/)
{
    // The branch moves up if a damaged file has lost others.
    const auto& all = run.saved.branches;
    std::size_t place = all.size();
    for (std::size_t i = 0; i < all.size() && std::cmp_less_equal(i, state[u"branch"].toInteger()); ++i) {
        if (all[i].name == state[u"branchName"].toString())
            place = i;
    }
    LessonDraft draft;
    auto read = checkRunsFromSeed(run, place);
    if (read)
        read = draft.restore(state[u"draft"].toObject(), *run.branches[place].lab->trace());
    if (!read)
        return read.error();
    return BackgroundWork::Finish([this, draft, place, isModified = state[u"modified"].toBool()] {
        const ui::branches::BranchId branch = m_context.keeper.branches().all()[place].id;
        m_context.keeper.showBranch(branch);
        begin(draft, branch, isModified || draft.lesson.path.empty());
    });
}

void LessonEditor::preview(Opening opening)
{
    ClusterKeeper& keeper = m_context.keeper;
    m_context.comparison.end();
    endPreview();
    keeper.withoutEdits([&] {
        m_firstPreview =
            keeper.addBeside(std::get<std::unique_ptr<raft::cluster::Lab>>(std::move(opening.run.source)),
                             nullptr, opening.run.pace.rate, tr("Preview"));
    });
    keeper.showBranch(m_firstPreview);
    m_context.session.follow();
    if (!opening.run.pace.paused)
        m_context.session.play();
    m_context.say({});
    m_preview = opening.begin();
    m_context.document.setActivity(this);
}

void LessonEditor::endPreview()
{
    if (m_preview == nullptr)
        return;
    std::exchange(m_preview, nullptr)->end();
    ClusterKeeper& keeper = m_context.keeper;
    keeper.showBranch(m_branch);
    m_context.session.follow();
    keeper.withoutEdits([&] {
        while (isPreview(keeper.branches().all().back().id))
            keeper.removeBranch(keeper.branches().all().back().id);
    });
    m_firstPreview = 0;
}

void LessonEditor::returnToDraft()
{
    endPreview();
    m_context.keeper.showBranch(m_branch);
    m_context.document.setActivity(this);
}

void LessonEditor::followLab()
{
    if (!isOn())
        return;
    const ClusterKeeper& keeper = m_context.keeper;
    if (keeper.isLab() && !keeper.lab()->isRebuilt() && !keeper.isProgramInLab() && m_firstPreview == 0)
        m_branch = keeper.branches().current();
    Q_ASSERT(keeper.labOf(m_branch)); // The user cannot delete it.
    if (const auto lab = keeper.labOf(m_branch); std::exchange(m_lab, lab) != lab) {
        refresh();
        m_context.document.noteEdit(); // The lesson has other commands now.
    }
}

void LessonEditor::change(const char* words, LessonDraft draft)
{
    const auto take = [this](LessonDraft taken) {
        taken.lesson.path = m_draft.lesson.path;
        m_draft = std::move(taken);
        refresh();
        m_context.document.noteEdit();
    };
    m_context.undo.record(
        {[words] { return tr(words); }, std::bind_front(take, m_draft), std::bind_front(take, draft),
         [this, number = m_draftNumber] { return number == m_draftNumber && m_preview == nullptr; }});
    take(std::move(draft));
}

void LessonEditor::warn(const QString& text)
{
    QMessageBox::warning(&m_context.window, tr("Lesson editor"), text);
}

// ------------------------------------------------------------ the list

void LessonEditor::refresh()
{
    const QSignalBlocker blocker(m_list);
    m_list->clear();
    m_list->setAccessibleName(tr("Captions and questions"));
    m_list->setFixedHeight(m_context.themes.theme().pixels(ui::SizeRole::Row) * 7 / 2);
    const auto insert = [this](int position, int row, const QString& text) {
        m_list->insertItem(position, text);
        m_list->item(position)->setData(Qt::UserRole, row);
        m_list->item(position)->setToolTip(text);
    };
    const auto timed = [](const RunPlace& place, const QString& text) -> QString {
        return ui::text::clock(place.at) + QLatin1String("   ") + text;
    };
    int beforeStart = 0;
    for (const LessonDraft::Note& note : m_draft.notes) {
        const std::string words =
            note.step.caption + ' ' + (note.step.ask ? note.step.ask->text : std::string());
        const QString text = QString::fromStdString(raft::scenario::filled(words, note.names)).simplified();
        const bool isLeftOut = m_draft.isPastStart(note) && !note.step.ask;
        insert(m_list->count(), m_list->count(),
               timed(note.place,
                     m_lab && note.isOutdatedIn(*m_lab->trace())
                         ? tr("Not saved, because the run has changed: %1").arg(text)
                         : isLeftOut ? tr("Not saved, because it follows the start: %1").arg(text)
                                     : text));
        beforeStart += m_draft.isPastStart(note) ? 0 : 1;
    }
    if (m_draft.start) {
        insert(beforeStart, StartRow, timed(*m_draft.start, tr("The student starts here")));
        QStringList parts;
        for (const raft::scenario::GoalPart& part : m_draft.exercise.goal)
            parts << wordsOf({part.that, {}, part.say});
        insert(m_list->count(), GoalRow,
               parts.isEmpty() ? tr("Now solve the exercise yourself, then click Goal.")
                               : tr("Goal: %1").arg(parts.join(QStringLiteral(" · "))));
    }
    if (m_list->count() == 0)
        insert(0, NoRow, tr("Run the cluster with Space, give commands, and add captions at the playhead."));
    m_list->scrollToBottom();
    m_edit->setEnabled(false);
    m_delete->setEnabled(false);
    m_handOut->setVisible(m_draft.start.has_value());
    m_panel->setTitle(m_draft.lesson.title.empty()
                          ? tr("New lesson")
                          : QString::fromStdString(m_draft.lesson.title).simplified(),
                      tr("Lesson editor"));
}

int LessonEditor::selectedRow() const
{
    return m_list->currentItem() ? m_list->currentItem()->data(Qt::UserRole).toInt() : int(NoRow);
}

void LessonEditor::seekSelected()
{
    const int row = selectedRow();
    m_edit->setEnabled(row != NoRow && row != StartRow);
    m_delete->setEnabled(row != NoRow);
    if (row < StartRow || m_context.keeper.lab() != m_lab)
        return;
    const RunPlace& place =
        row == StartRow ? *m_draft.start : m_draft.notes[static_cast<std::size_t>(row)].place;
    m_context.session.seekEvent(place.eventIn(*m_lab->trace()));
    if (place.at > m_context.session.playhead())
        m_context.session.seek(place.at - raft::Duration(1));
}

void LessonEditor::editSelected()
{
    const int row = selectedRow();
    LessonDraft edited = m_draft;
    if (row >= 0) // An edited caption is the user's own, and always stays.
        edited.notes[static_cast<std::size_t>(row)].subject.reset();
    if (row == GoalRow)
        editGoal();
    else if (row >= 0
             && LessonForms::editNote(m_context, edited.notes[static_cast<std::size_t>(row)].step, true))
        change(QT_TR_NOOP("You edit a caption or question"), edited);
}

void LessonEditor::deleteSelected()
{
    const int row = selectedRow();
    LessonDraft edited = m_draft;
    if (row >= 0)
        edited.notes.erase(edited.notes.begin() + row);
    else if (row == StartRow)
        edited.start.reset();
    else if (row == GoalRow)
        edited.exercise.goal.clear();
    change(QT_TR_NOOP("You delete a part of the lesson"), edited);
}

// ------------------------------------------------------------ at the playhead

std::optional<RunPlace> LessonEditor::pauseAtPlayhead()
{
    if (m_context.keeper.lab() != m_lab) {
        warn(tr(
            "A lesson needs a run that started in the Lab. Choose File › Lessons › Edit lesson to return to "
            "yours."));
        return std::nullopt;
    }
    m_context.session.pause();
    const RunPlace place(*m_lab->trace(), m_context.session.state().n, m_context.session.playhead());
    // The playhead stops a microsecond short of a selected caption, but a new one belongs after it.
    const auto isHere = [&place](const LessonDraft::Note& note) {
        return note.place.event.n == place.event.n && note.place.at == place.at + raft::Duration(1);
    };
    const auto selected = std::ranges::find_if(m_draft.notes, isHere);
    return selected != m_draft.notes.end() ? selected->place : place;
}

void LessonEditor::addNote(bool withQuestion)
{
    const auto place = pauseAtPlayhead();
    if (!place)
        return;
    LessonDraft::Note note{*place};
    if (!withQuestion && m_draft.isPastStart(note))
        return warn(tr("Captions must come before the student starts. Move the playhead back, or add a hint "
                       "under Goal."));
    if (!LessonForms::editNote(m_context, note.step, withQuestion))
        return;
    LessonDraft edited = m_draft;
    // A question appears under the caption at its place, if there is one.
    const auto caption =
        std::find_if(edited.notes.rbegin(), edited.notes.rend(), [&place](const LessonDraft::Note& each) {
            return each.place.event.n == place->event.n && !each.step.ask;
        });
    if (withQuestion && !edited.start && caption != edited.notes.rend())
        caption->step.ask = note.step.ask;
    else
        edited.add(std::move(note));
    change(withQuestion ? QT_TR_NOOP("You add a question") : QT_TR_NOOP("You add a caption"), edited);
}

void LessonEditor::setStart()
{
    LessonDraft edited = m_draft;
    edited.start = pauseAtPlayhead();
    if (edited.start)
        change(QT_TR_NOOP("You set where the student starts"), edited);
}

void LessonEditor::editGoal()
{
    if (!pauseAtPlayhead())
        return;
    LessonDraft edited = m_draft;
    const LessonDraft::Schedule given = m_lab->schedule();
    if (!edited.start) // All of the author's commands become the solution.
        edited.start =
            given.empty() ? RunPlace() : RunPlace(*m_lab->trace(), given.front().events, given.front().at);
    for (const raft::cluster::Planned& planned : edited.solution(given))
        edited.exercise.allow.push_back(raft::scenario::moveKind(planned.command));
    if (!LessonForms::editGoal(m_context, edited.exercise, edited.start->eventIn(*m_lab->trace())))
        return;
    change(QT_TR_NOOP("You edit the goal"), edited);
}

void LessonEditor::editDetails()
{
    if (LessonDraft edited = m_draft; LessonForms::editDetails(m_context, edited.lesson))
        change(QT_TR_NOOP("You edit the details"), edited);
}

// ------------------------------------------------------------ files

raft::scenario::Scenario LessonEditor::built() const
{
    return m_draft.build(m_lab->options(), m_lab->schedule(), *m_lab->trace());
}

std::optional<raft::scenario::Scenario> LessonEditor::lesson()
{
    if (m_draft.start && m_draft.exercise.goal.empty()) {
        warn(tr("The exercise has no goal yet. Solve it yourself, then click Goal."));
        return std::nullopt;
    }
    m_lab->submit(raft::cluster::command::Pause{});
    if (m_draft.lesson.title.empty())
        editDetails();
    if (m_draft.lesson.title.empty())
        return std::nullopt;
    // The reader has the format's limits, and a file that it rejects could not be reopened.
    auto read = raft::scenario::fromJson(raft::scenario::toJson(built()));
    if (read)
        return std::move(*read);
    warn(tr("The lesson does not fit in a scenario file: %1")
             .arg(QString::fromStdString(read.error().message)));
    return std::nullopt;
}

// Trying many student IDs takes seconds, so the file is saved first, and the author can go on meanwhile.
void LessonEditor::check(const raft::scenario::Scenario& saved, const QString& path)
{
    constexpr int students = 200;
    m_checking.giveUp();
    delete m_problems;
    if (!saved.exercise)
        return;
    const bool varies = saved.exercise->seedByStudent;
    const bool hasSolution = !saved.exercise->solution.empty() || !saved.exercise->solutionSchedule.empty();
    const QString success = varies
        ? tr("Saved %1. The solution works for %2 student IDs.").arg(path, QString::number(students))
        : tr("Saved %1. The solution works.").arg(path);
    m_checking.begin(tr("Lesson editor"), tr("Checking the solution…"),
                     [=, this](const BackgroundWork::Progress& progress) -> BackgroundWork::Finish {
                         return [=, this, problems = raft::course::problemsOf(saved, students, progress)] {
                             if (!problems.empty())
                                 showProblems(path, problems);
                             else if (hasSolution)
                                 m_context.say(success);
                         };
                     });
}

// The box is not modal, because the author may be typing by now.
void LessonEditor::showProblems(const QString& path, const std::vector<std::string>& problems)
{
    QStringList lines;
    for (const std::string& problem : problems)
        lines << QStringLiteral("• ") + QString::fromStdString(problem);
    m_problems = new QMessageBox(QMessageBox::Warning, tr("Lesson editor"),
                                 tr("%1 is saved, but the exercise has problems:\n%2")
                                     .arg(QFileInfo(path).fileName(), lines.join(QLatin1Char('\n'))),
                                 QMessageBox::Ok, &m_context.window);
    m_problems->setTextFormat(Qt::PlainText);
    m_problems->setAttribute(Qt::WA_DeleteOnClose);
    m_problems->setModal(false);
    m_problems->show();
}

bool LessonEditor::save(bool asksForName)
{
    const auto saved = lesson();
    if (!saved)
        return false;
    QString path = QString::fromStdString(m_draft.lesson.path);
    const bool losesScript = m_draft.losesScript(m_lab->options(), m_lab->schedule());
    if (losesScript && !m_hasLostScript && !path.isEmpty()) {
        warn(tr("After your changes, the lesson is saved as one fixed run, without its variants and "
                "conditions. Choose a new name to keep the original."));
        asksForName = true;
    }
    if (asksForName || path.isEmpty()) {
        const QString proposed = path.isEmpty() ? fileNameFor(saved->title) + QLatin1String(".json") : path;
        path = askSavePath(&m_context.window, tr("Save lesson"), proposed, tr("Scenarios (*.json)"),
                           {QStringLiteral(".json")});
    }
    if (path.isEmpty())
        return false;
    m_file = {};
    const auto written = raft::scenario::save(path.toStdString(), *saved);
    if (written) {
        m_draft.lesson.path = path.toStdString();
        m_saved = raft::scenario::toJson(built());
        m_isModified = false;
        m_hasLostScript = losesScript;
        m_context.document.refresh();
        m_context.say(tr("Saved %1.").arg(path));
        check(*saved, path);
    } else {
        warn(tr("The file was not saved: %1").arg(QString::fromStdString(written.error().message)));
    }
    if (!m_draft.lesson.path.empty())
        m_file = raft::files::Reservation::forInput(m_draft.lesson.path);
    return bool(written);
}

// The lecturer's copy is saved first, because submissions are graded against it.
void LessonEditor::saveForStudents()
{
    const bool isSaved = !m_draft.lesson.path.empty() && raft::scenario::toJson(built()) == m_saved;
    if (!isSaved && !save(false))
        return;
    const QFileInfo own(QString::fromStdString(m_draft.lesson.path));
    const QString proposed =
        own.path() + QLatin1Char('/') + own.completeBaseName() + QLatin1String("-students.json");
    const QString path = askSavePath(&m_context.window, tr("Save students' copy"), proposed,
                                     tr("Scenarios (*.json)"), {QStringLiteral(".json")});
    if (path.isEmpty())
        return;
    const auto saved = raft::scenario::load(m_draft.lesson.path);
    if (const auto written =
            saved ? raft::course::saveStudentsCopy(path.toStdString(), *saved) : saved.error())
        m_context.say(tr("Saved %1, without the solution and the answers.").arg(path));
    else
        warn(tr("The file was not saved: %1").arg(QString::fromStdString(written.error().message)));
}

} // namespace app

#include "moc_lessoneditor.cpp" // NOLINT(bugprone-suspicious-include)
