// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/common/windowcontext.h"
#include "app/window/document/activity.h"
#include "app/window/scenarios/lessonfilm.h"
#include "raftcore/files/reservation.h"
#include "raftcore/jobs/job.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/teaching/course/submission.h"

class QPushButton;

namespace ui::scenarios {
class ExercisePanel;
class StoryPanel;
} // namespace ui::scenarios

namespace app {

class ChallengeBar;
class ChallengePlayer;
class ExerciseCommands;

// Plays an exercise in the window. It keeps no score of its own: everything follows from the trace of the branch
// that is shown, so undo, forks and looking back need no special care.
class ExercisePlayer : public QObject, public Activity {
    Q_OBJECT

public:
    enum class Purpose : std::uint8_t { Attempt, Preview, Submission, Solution };

    ExercisePlayer(const WindowContext& context, ui::scenarios::StoryPanel& bar, QObject* parent);

    [[nodiscard]] WantedLayout wantedLayout() const override;
    [[nodiscard]] QJsonObject state() const override;
    raft::Result<BackgroundWork::Finish> prepareToResume(const QJsonObject& state, const ResumedRun& run,
                                                         const BackgroundWork::Progress& progress) override;
    void end() override;
    void followEdit() override;
    [[nodiscard]] bool keepsCommandsOf(ui::branches::BranchId branch) const override
    {
        return branch == m_kept;
    }

    // That branch and its forks are the attempts.
    void begin(raft::course::Assignment assignment, ui::branches::BranchId branch, Purpose purpose,
               raft::course::Answers answers);
    void setRejection(const std::string& reason); // why the submission that is shown does not count as solved
    // In the course. `onward` labels the button that leads on.
    void setPlace(const QString& place, bool isOnPath, const QString& onward);
    [[nodiscard]] Purpose purpose() const { return m_purpose; }
    bool isOn() const { return m_assignment.has_value(); }
    const raft::course::Assignment& assignment() const { return *m_assignment; }
    ui::scenarios::ExercisePanel& panel() { return *m_panel; }
    ChallengeBar& challengeBar() { return *m_bar; }
    ExerciseCommands& commands() { return *m_commands; }
    [[nodiscard]] Footage footage() const; // of the attempt that is shown
    void retranslate();

    QString whyForbidden(const raft::cluster::Command& command) const; // empty if it is allowed
    bool rejects(const std::vector<raft::cluster::Command>& commands); // and says why
    bool isShown() const;                        // false in a what-if run, whose rules or seed differ
    [[nodiscard]] bool withholdsAnswers() const; // A question is open, and the author has not allowed Why.
    [[nodiscard]] bool withholdsWhy() const;     // also until the goal is reached, because Why advises moves
    void handIn();
    // The attempt that is shown is kept in the settings, for the next time that the exercise is opened.
    void keepAttempt();
    std::optional<std::string> askStudentId(); // none if the user cancels

Q_SIGNALS:
    void ended();
    void completed();
    void nextWanted();
    void previousWanted();
    void commandsChanged(); // commands() or isShown()
    void helpChanged();     // what is withheld, or the panel's choices

private:
    [[nodiscard]] bool allowsWhy() const;
    void followBranches();
    void evaluate();
    void lookAhead();
    void forgetRun();
    [[nodiscard]] std::optional<raft::course::DeadEnd> deadEnd() const; // at the playhead
    void showStatus();
    void showExercise(const QString& wrong, bool isSolved); // `wrong` is problem().
    void showChallenge(const QString& wrong, bool isSolved);
    [[nodiscard]] QString problem() const; // why the run that is shown cannot count; empty if it can
    [[nodiscard]] QString title() const;
    [[nodiscard]] QString caption() const; // the preparation's latest one before the playhead
    [[nodiscard]] QString movesAnd(const QString& place) const;
    static QString noteOfSolution();
    void restart();
    void noteKept(const raft::course::Submission& attempt);
    bool confirmsHandIn(const raft::course::Submission& submission);
    QString whyForbidden(const raft::cluster::Command& command, const raft::course::GoalStatus& status) const;
    QString translated(const std::string& text) const;

    const WindowContext& m_context;
    ui::scenarios::ExercisePanel* m_panel;
    ExerciseCommands* m_commands;
    ChallengePlayer* m_challenge;
    ChallengeBar* m_bar;
    QPushButton *m_undo, *m_handIn, *m_previous, *m_next, *m_edit;
    std::optional<raft::course::Assignment> m_assignment;
    std::optional<raft::course::GoalTracker> m_tracker; // of the branch that is shown
    std::optional<raft::course::Grade> m_grade;         // of that branch, once the goal holds
    std::vector<ui::branches::BranchId> m_attempts;
    ui::branches::BranchId m_kept = 0; // whose moves are all in the settings, or in a file that was handed in
    raft::course::GoalStatus m_status; // at the playhead
    raft::scenario::Texts m_texts;
    raft::files::Reservation m_file;
    QString m_rejection, m_place, m_onward;
    bool m_isOnPath = false;
    bool m_wasSolved = false;  // at any time since it was opened
    bool m_isUnstored = false; // The settings cannot be written.
    std::vector<std::string> m_goalWords;
    Purpose m_purpose = Purpose::Attempt;
    std::optional<bool> m_failsByWaiting; // the branch that is shown, after the last move of its budget
    raft::Job m_lookAhead;                // finds that out
};

} // namespace app
