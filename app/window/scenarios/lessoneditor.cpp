// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessoneditor.h"

#include "app/window/document/comparison.h"
#include "app/window/document/document.h"
#include "app/window/document/undo.h"
#include "app/window/scenarios/lessonforms.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/moves.h"
#include "ui/scenarios/lessonbar.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QListWidget>
#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

namespace app {

LessonEditor::LessonEditor(const WindowContext& context, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_panel(new ui::scenarios::LessonBar(context.themes, context.task.parentWidget()))
    , m_list(new QListWidget(m_panel))
    , m_checking(&context.window)
{
    context.document.addKind(QStringLiteral("editor"), *this);
    context.task.addWidget(m_panel);
    m_panel->setObjectName(QStringLiteral("lessonEditor"));
    m_panel->setBody(m_list);
    m_panel->letButtonsScroll();
    // The list gives way first.
    m_list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_list->setMinimumHeight(m_list->fontMetrics().lineSpacing() * 3);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setWordWrap(true);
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
    return m_preview != nullptr ? m_preview->wantedLayout()
                                : WantedLayout{.isTemporary = true, .hasTask = true};
}

void LessonEditor::preview(Opening opening)
{
    ClusterKeeper& keeper = m_context.keeper;
    m_context.comparison.end();
    endPreview();
    m_restoreRedo = m_context.undo.setRedoAside();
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
    m_context.say({});
    std::exchange(m_restoreRedo, {})();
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
    if (const auto lab = keeper.labOf(m_branch); std::exchange(m_lab, lab) != lab)
        m_context.document.noteEdit(); // The lesson has other commands now.
}

void LessonEditor::change(const char* words, LessonDraft draft)
{
    const auto take = [this](LessonDraft taken) {
        taken.lesson.path = m_draft.lesson.path;
        m_draft = std::move(taken);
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
    m_handOut->setEnabled(m_draft.start.has_value());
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
    if (withQuestion && !edited.start && caption != edited.notes.rend()) {
        caption->step.ask = note.step.ask;
        caption->subject.reset();
    } else {
        edited.add(std::move(note));
    }
    change(withQuestion ? QT_TR_NOOP("You add a question") : QT_TR_NOOP("You add a caption"), edited);
}

void LessonEditor::setStart()
{
    LessonDraft edited = m_draft;
    if (const std::optional<RunPlace> place = pauseAtPlayhead()) {
        edited.startAt(*place);
        change(QT_TR_NOOP("You set where the student starts"), edited);
    }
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

} // namespace app
