// SPDX-License-Identifier: MIT
// What the panel and the lesson's bar say of an exercise or a challenge.
#include "app/window/scenarios/exerciseplayer.h"

#include "app/window/scenarios/challengebar.h"
#include "app/window/scenarios/challengeplayer.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"

#include <QPushButton>

#include <algorithm>

namespace app {

void ExercisePlayer::showStatus()
{
    const QString wrong = problem();
    const bool isSolved = m_status.isSolved && wrong.isEmpty();
    m_challenge->isOn() ? showChallenge(wrong, isSolved) : showExercise(wrong, isSolved);
    m_undo->setEnabled(m_status.moves > 0);
    m_edit->setVisible(m_purpose == Purpose::Preview);
    m_handIn->setVisible(m_purpose != Purpose::Preview);
}

void ExercisePlayer::showExercise(const QString& wrong, bool isSolved)
{
    const raft::scenario::Scenario& scenario = m_assignment->scenario;
    ui::scenarios::ExercisePanel::Status status{
        (caption() + u' ' + translated(scenario.about)).trimmed(), m_status.parts, {}};
    if (!wrong.isEmpty()) {
        status.message = wrong;
        status.kind = "fault";
    } else if (isSolved) {
        status.message = tr("Solved at %1. %2", "an instant, the takeaway")
                             .arg(ui::text::clock(m_status.at), translated(scenario.moral));
        status.kind = "good";
    } else {
        status.message = m_purpose == Purpose::Solution
            ? noteOfSolution()
            : tr("Space runs and pauses the cluster. The toolbar has the commands that you may use.");
    }
    m_panel->setStatus(status);
    m_panel->setTitle(title(), movesAnd(m_place));
    m_previous->setVisible(m_isOnPath);
    m_next->setVisible(m_purpose != Purpose::Preview && m_purpose != Purpose::Submission);
    if (isSolved != (m_next->property("kind").toString() == u"filled"))
        ui::setKind(m_next, isSolved ? "filled" : "");
}

// A challenge has its title, its place and the way to its neighbors in the lesson's bar.
void ExercisePlayer::showChallenge(const QString& wrong, bool isSolved)
{
    const raft::scenario::Scenario& scenario = m_assignment->scenario;
    QStringList goal;
    for (const std::string& part : m_goalWords)
        goal << QString::fromStdString(part);
    const bool offersSolution = m_purpose == Purpose::Solution && m_status.moves == 0;
    const QString news = offersSolution ? noteOfSolution() : m_challenge->message();
    m_bar->setWords({title(), translated(scenario.about), goal.join(QStringLiteral(" · ")),
                     wrong.isEmpty() ? news : wrong, translated(scenario.moral), isSolved});
    m_panel->setStatus({caption(), m_status.parts, {}});
    m_panel->setTitle(movesAnd({}), {});
    m_previous->hide();
    m_next->hide();
}

QString ExercisePlayer::problem() const
{
    if (!isShown())
        return tr("This run is not part of the exercise. Return to your own branch, or start over.");
    if (!m_rejection.isEmpty())
        return tr("This submission does not solve the exercise (%1).").arg(m_rejection);
    if (m_status.isSolved && m_grade->verdict != raft::course::Verdict::Solved)
        return tr("The goal holds, but this run does not count: %1")
            .arg(QString::fromStdString(m_grade->reason));
    const auto end = m_status.isSolved ? std::nullopt : deadEnd();
    return end ? QString(raft::course::wordsOf(*end, m_goalWords, m_status.moves)) : QString();
}

QString ExercisePlayer::title() const
{
    const QString own = translated(m_assignment->scenario.title);
    return m_assignment->student.empty()
        ? own
        : tr("%1 · %2", "an exercise, a student").arg(own, ui::text::plain(m_assignment->student, 60));
}

QString ExercisePlayer::caption() const
{
    const auto& moments = m_assignment->moments;
    const auto moment = std::find_if(moments.rbegin(), moments.rend(), [this](const auto& each) {
        return each.n <= m_context.session.state().n && !each.caption.empty();
    });
    return moment != moments.rend() ? translated(moment->caption) : QString();
}

QString ExercisePlayer::movesAnd(const QString& place) const
{
    const raft::scenario::Exercise& exercise = m_assignment->exercise();
    const std::uint64_t left = exercise.moves - std::min(exercise.moves, m_status.moves);
    const QString moves = exercise.moves == 0 || exercise.par != 0
        ? QString(raft::harm::wordsOfScore(m_status.moves, m_challenge->preparedMoves(),
                                           m_isOnPath ? 0 : exercise.par))
        : tr("Moves left: %1 of %2").arg(left).arg(exercise.moves);
    const QString note = m_isUnstored ? tr("Not saved") : place;
    return note.isEmpty() ? moves : moves + QStringLiteral(" · ") + note;
}

QString ExercisePlayer::noteOfSolution()
{
    return tr("This is the solution. Space plays and pauses it.");
}

} // namespace app
