// SPDX-License-Identifier: MIT
// What the student's way through a lesson changes in the course's progress and in the score of a test.
#include "app/window/scenarios/lessoncontroller.h"

#include "app/window/layout/panels.h"
#include "app/window/scenarios/exerciseplayer.h"
#include "app/window/scenarios/firsttries.h"
#include "app/window/scenarios/lessonplayer.h"
#include "app/window/scenarios/syllabus.h"
#include "raftcore/scenario/library.h"

namespace app {

void LessonController::connectProgress()
{
    const auto complete = [this] {
        if (isTellingAttempt() && !m_lesson->teller().story().passed)
            m_context.panels.show(QStringLiteral("why"));
        else if (isOfCourse() && !isRefuting() && (isPresenting() || neighborVariant(1).isEmpty()))
            m_syllabus->completeCurrent();
    };
    connect(m_lesson, &LessonPlayer::completed, this, complete);
    connect(m_exercise, &ExercisePlayer::completed, this, complete);
    connect(&m_lesson->teller(), &StoryTeller::begun, this, [this] {
        if (isOfCourse())
            m_syllabus->enter(*playing());
        if (isAtSelfPacedStop())
            m_lesson->teller().makeSelfPaced();
    });
    connect(m_lesson, &LessonPlayer::reached, this, [this](int caption) {
        if (!isOfCourse() || isRefuting())
            return;
        m_syllabus->noteCaption(QString::fromStdString(m_lesson->teller().player()->variant()), caption);
        m_lesson->panel().setPlace(m_syllabus->standing());
    });
    connect(m_lesson, &LessonPlayer::answered, this, [this](bool isRight) {
        if (isOfCourse() && !isPresenting())
            m_syllabus->noteAnswer(isRight, m_lesson->lessonToReview());
    });
    connect(&bar(), &ui::scenarios::StoryPanel::checked, this, [this](const ui::scenarios::Picks& picks) {
        const StoryTeller& teller = m_lesson->teller();
        if (!teller.isOn() || !isOfCourse() || isRefuting() || isPresenting())
            return;
        const int caption = teller.position().caption;
        if (picks == teller.story().captions.at(static_cast<std::size_t>(caption)).question->right)
            m_syllabus->noteSolved(caption);
    });
}

void LessonController::connectScore()
{
    using ui::scenarios::ScoreCard;
    connect(m_lesson, &LessonPlayer::answered, this, [this](bool isRight) {
        if (!isOfCourse() || isPresenting() || m_lesson->lessonToReview().isEmpty())
            return;
        firsttries::note(*playing(), m_lesson->moment()->step, isRight);
        showScore();
    });
    connect(&m_lesson->scoreCard(), &ScoreCard::reviewWanted, this, [this](const QString& id) {
        if (const auto lesson = raft::scenario::find(id.toStdString())) {
            m_syllabus->begin({.lesson = id, .isOnPath = true, .returnsTo = Syllabus::idOf(*playing())});
            play(freshly(*lesson), {}, Entry::AtStart);
        }
    });
    connect(&m_lesson->scoreCard(), &ScoreCard::retakeWanted, this, [this] {
        firsttries::forget(*playing());
        openInCourse(Syllabus::idOf(*playing()), {}, m_syllabus->current().isOnPath);
    });
}

// A class answers together, so a presenter has no score.
void LessonController::showScore()
{
    const raft::scenario::ScenarioPlayer* player = lessonPlayer();
    m_lesson->setScore(player != nullptr && isOfCourse() && !isPresenting() && !isRefuting()
                           ? firsttries::scoreOf(player->scenario(), player->variant(), *m_syllabus)
                           : ui::scenarios::Score());
}

} // namespace app
