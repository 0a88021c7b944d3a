// SPDX-License-Identifier: MIT
// File › New from logs…, and the lessons that show its answers.
#include "app/window/scenarios/lessoncontroller.h"

#include "app/window/common/complaint.h"
#include "app/window/scenarios/lessoneditor.h"
#include "app/window/scenarios/lessonplayer.h"
#include "raftcore/scenario/positionlesson.h"
#include "ui/position/positiondialog.h"
#include "ui/session/session.h"

#include <QMainWindow>

namespace app {

void LessonController::askAboutLogs(const QString& text)
{
    if (!text.isEmpty())
        m_logsText = text;
    const raft::Result<std::string> onScreen = m_context.session.isOpen()
        ? raft::position::textOfLogs(m_context.session.state())
        : raft::Error{tr("There is no run yet.").toStdString()};
    ui::PositionDialog dialog(m_logsText.isEmpty() ? QStringLiteral("1 2 4 / 1 2 / 1 2 / 1 / 1 3")
                                                   : m_logsText,
                              onScreen, m_context.themes, &m_context.window);
    const bool isAccepted = dialog.exec() == QDialog::Accepted;
    m_logsText = dialog.text();
    if (!isAccepted)
        return;
    isPresenting() ? markPlaceInLesson() : m_bookmark.reset();
    demonstrate(dialog.wanted(), dialog.skipsToEnd() ? Entry::AtEnd : Entry::AtParting);
}

void LessonController::markPlaceInLesson()
{
    const StoryTeller& teller = m_lesson->teller();
    if (!teller.isOn()) {
        m_bookmark.reset();
    } else if (isOfCourse()) {
        auto lesson = std::make_shared<Scenario>(*playing());
        lesson->names = ui::text::names();
        m_bookmark = {std::move(lesson), QString::fromStdString(teller.player()->variant()),
                      teller.position().caption};
    }
}

bool LessonController::hasInterruptedLesson() const
{
    return m_bookmark && m_lesson->teller().isOn() && !m_editor->isOn() && !isTellingAttempt()
        && !isOfCourse();
}

void LessonController::backToLesson()
{
    const bool isExperimenting =
        m_lesson->teller().position().place != ui::scenarios::StoryPanel::Place::Story;
    hasInterruptedLesson() && !isExperimenting ? goToNeighbor(1) : m_lesson->backToLesson();
}

void LessonController::showFuture(const raft::position::Demonstration& wanted)
{
    markPlaceInLesson();
    demonstrate(wanted, Entry::AtParting);
}

void LessonController::demonstrate(const raft::position::Demonstration& wanted, Entry entry)
{
    if (const auto lesson = raft::scenario::lessonOf(wanted))
        play(*lesson, {}, entry);
    else
        complain(&m_context.window, Deed::OpenScenario, lesson.error());
}

} // namespace app
