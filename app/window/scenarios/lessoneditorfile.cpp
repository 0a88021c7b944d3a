// SPDX-License-Identifier: MIT
// Saving the editor's draft: as a lesson, as the students' copy, and as part of a saved run.
#include "app/window/scenarios/lessoneditor.h"

#include "app/window/common/filedialogs.h"
#include "app/window/document/document.h"
#include "app/window/scenarios/lessonactivity.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/review.h"

#include <QFileInfo>
#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

namespace app {

namespace {

// A saved run has its branches in the same order.
std::size_t branchesBefore(const ui::branches::BranchTree& tree, ui::branches::BranchId branch)
{
    return static_cast<std::size_t>(std::ranges::count_if(
        tree.all(), [branch](const ui::branches::Branch& each) { return each.id < branch; }));
}

} // namespace

QString LessonEditor::ownFileName() const
{
    return m_draft.lesson.path.empty() ? tr("New lesson")
                                       : QFileInfo(QString::fromStdString(m_draft.lesson.path)).fileName();
}

void LessonEditor::followEdit()
{
    m_isModified = raft::scenario::toJson(built()) != m_saved;
    refresh();
}

void LessonEditor::leaveOutTemporary(raft::scenario::SavedRun& run) const
{
    if (m_firstPreview == 0)
        return;
    run.branches.resize(branchesBefore(m_context.keeper.branches(), m_firstPreview));
    run.shown = branchesBefore(m_context.keeper.branches(), m_branch) + 1;
    run.compared = 0;
    run.isFollowing = true;
    run.rate = m_lab->clock().rate;
}

QJsonObject LessonEditor::state() const
{
    const ui::branches::BranchTree& tree = m_context.keeper.branches();
    const ui::branches::Branch* branch = tree.find(m_branch);
    return {{QStringLiteral("kind"), QStringLiteral("editor")},
            {QStringLiteral("draft"), m_draft.state(*m_lab->trace())},
            {QStringLiteral("branch"), static_cast<qint64>(branchesBefore(tree, m_branch))},
            {QStringLiteral("branchName"), branch != nullptr ? branch->name : QString()},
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

raft::scenario::Scenario LessonEditor::built() const
{
    raft::scenario::Scenario lesson = m_draft.build(m_lab->options(), m_lab->schedule(), *m_lab->trace());
    lesson.names = ui::text::names();
    return lesson;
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
                         auto review = raft::course::reviewOf(saved, students, progress);
                         std::ranges::move(review.warnings, std::back_inserter(review.problems));
                         return [=, this, problems = std::move(review.problems)] {
                             if (!problems.empty())
                                 showProblems(path, problems);
                             else if (hasSolution)
                                 m_context.say(success);
                             else
                                 m_context.warn(tr("Saved %1, without a solution. Solve the exercise "
                                                   "yourself, so that it can be checked.")
                                                    .arg(path));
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

// An exercise has no captions after its start. False if the author wants to keep them for now.
bool LessonEditor::dropCaptionsPastStart()
{
    LessonDraft edited = m_draft;
    bool hasAny = false;
    for (LessonDraft::Note& note : edited.notes) {
        if (edited.isPastStart(note) && !note.subject && !note.step.caption.empty()) {
            note.step.caption.clear();
            hasAny = true;
        }
    }
    if (!hasAny)
        return true;
    QMessageBox box(QMessageBox::Warning, tr("Lesson editor"),
                    tr("Captions that follow the student's start cannot be saved. Discard them?"),
                    QMessageBox::Discard | QMessageBox::Cancel, &m_context.window);
    box.button(QMessageBox::Discard)->setText(tr("Discard"));
    if (box.exec() != QMessageBox::Discard)
        return false;
    std::erase_if(edited.notes, [&edited](const LessonDraft::Note& note) {
        return edited.isPastStart(note) && note.step.caption.empty() && !note.step.ask;
    });
    change(QT_TR_NOOP("You delete a part of the lesson"), edited);
    return true;
}

bool LessonEditor::save(bool asksForName)
{
    const auto saved = dropCaptionsPastStart() ? lesson() : std::nullopt;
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
