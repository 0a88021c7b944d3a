// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/common/windowcontext.h"
#include "app/window/document/document.h"
#include "app/window/scenarios/lessonlogs.h"
#include "raftcore/analysis/position/position.h"
#include "raftcore/consensus/result.h"
#include "raftcore/consensus/rulebook.h"
#include "ui/branches/branchtree.h"

#include <memory>
#include <optional>

namespace raft::course {
struct Lesson;
} // namespace raft::course
namespace raft::scenario {
class ScenarioPlayer;
struct Report;
struct Scenario;
} // namespace raft::scenario
namespace ui {
struct Choices;
} // namespace ui
namespace ui::scenarios {
class StoryPanel;
} // namespace ui::scenarios

namespace app {

class ExerciseCommands;
class ExercisePlayer;
class LessonEditor;
class LessonPlayer;
class Presenter;
class QuizPlayer;
class ScenarioPictures;
class Syllabus;
struct Footage;

// Opens lessons, exercises and courses, and shows the bar of the player or the editor that is on. GUI thread.
class LessonController : public QObject {
    Q_OBJECT

public:
    explicit LessonController(const WindowContext& context);
    ~LessonController() override;

    // Whether the path looks like a lesson, an exercise, a submission or a course, even a damaged one.
    static bool recognizes(const QString& path);
    void open(const QStringList& paths); // one of those, or a submission with its exercise
    void openScenario(const QString& nameOrPath, const QString& variant);
    void openLesson(raft::Rule rule, bool without); // the lesson that shows what the rule is for
    void askAboutLogs(
        const QString& text = {}); // File › New from logs; without a text, it shows the last one
    void showFuture(
        const raft::position::Demonstration& wanted); // Its end leads back to the lesson that is on.
    // Tells the run in the window as the lesson that it has played. Returns false while the user is busy with another.
    bool tellFinishedRun(raft::scenario::Scenario scenario, raft::scenario::Report report);

    const raft::scenario::Scenario* playing() const;            // null if no lesson or exercise is on
    const raft::scenario::ScenarioPlayer* lessonPlayer() const; // null if no lesson is on
    bool isOn() const;
    bool isPresenting() const;
    bool lessonLeads() const;                   // The student has not taken over.
    bool isGuided() const;                      // a part of the Introduction
    bool keepsToKnownWords() const;             // on the path: no seed, no rule set and no link to Why
    bool hasOpenQuestion() const;               // Nothing on the screen may answer it.
    bool withholdsAnswer() const;               // also on the way to a question, and in an exercise
    bool withholdsWhy() const;                  // in an exercise, for its questions or its goal
    ui::Choices choices() const;                // the nodes and entries that answer a question
    bool isAsking() const;                      // Ask me is on.
    ExerciseCommands* exerciseCommands() const; // for the toolbar; null unless an attempt is shown
    Footage footage() const;     // the run in the window, with what its lesson or exercise adds to a film
    QString entryOfTurn() const; // that the lesson asks the student to append now; empty if none
    bool dropsPlanOnFork() const;
    bool returnTo(ui::branches::BranchId branch); // false unless it is the lesson's branch
    void retranslate();
    bool isDraft(ui::branches::BranchId branch) const;
    Presenter& presenter() const { return *m_presenter; }
    ui::scenarios::StoryPanel& bar() const; // of a lesson

Q_SIGNALS:
    void viewChanged();    // that the lesson wants beside the picture
    void changed();        // isOn() or isPresenting()
    void toolbarChanged(); // anything about questions, exerciseCommands(), lessonLeads() or isGuided()
    void choicesChanged();
    void introductionClosed(); // Another cluster should replace it, because its own is of no further use.

private:
    using Scenario = raft::scenario::Scenario;
    using Prepared = raft::Result<Opening>;
    enum class Entry : std::uint8_t {
        AtStart,
        AtEnd,
        AtParting,  // where a variant begins to differ, or else at the first caption
        AtQuestion, // whose answer has played the variant that is on
        AtBookmark,
        AskingMe, // at the start
        Preview
    };
    struct Bookmark {
        std::shared_ptr<const Scenario> lesson;
        QString variant;
        int caption = 0;
    };

    void declarePlayingActions();
    void declareAuthoringActions();
    void connectProgress();
    void connectScore();
    void showScore();
    void makePresenter();
    bool isTellingAttempt() const;
    bool isOfCourse() const; // The lesson or exercise that is on counts for the progress, and has neighbors.
    const raft::course::Lesson* stop() const;        // null unless what is on is played on the path
    bool isAtSelfPacedStop() const;                  // It lists what it introduces.
    bool isRefuting() const;                         // A wrong answer has played this variant.
    static Scenario freshly(const Scenario& lesson); // A practice gets new logs.
    void next();                                     // in the question of Ask me, or else in the bar
    void nextInBar();
    void previous();
    bool hasBar() const; // A lesson or a challenge is on.
    void arrange();
    void showBars();
    void measureLogs();
    void arrangeStage();
    void arrangePresenter();
    void endActivity();
    void labelNeighbors();
    QString onwardInCourse() const; // the label of Next at the last caption
    void close();

    // Runs `work` in the background. What it returns replaces the document, or becomes the editor's preview.
    void prepare(const std::string& title, bool isPreview, const Document::Prepare& work);
    void play(const Scenario& scenario, const QString& variant, Entry entry);
    void markPlaceInLesson(); // The end of the next run leads back to it.
    bool hasInterruptedLesson() const;
    void backToLesson(); // from an experiment, or else from such a run
    void demonstrate(const raft::position::Demonstration& wanted, Entry entry);
    void playExercise(const Scenario& scenario, const std::string& title, bool isPreview);
    void openSubmission(const QString& path, const QString& exercisePath);
    void showSolution();
    void goToNeighbor(int step);
    QString neighborVariant(int step) const; // of a stop, or while presenting; empty if there is none
    bool loadCourse(const QString& path, QWidget* parent);
    static void reportOmissions(QWidget* parent, const QString& heading,
                                const std::vector<std::string>& omitted);
    void continueCourse(bool isOffPath);
    static Entry entryInto(const Scenario& lesson, bool isPresenting);
    void openInCourse(const QString& nameOrPath, const QString& variant, bool isOnPath);
    void showGallery();
    void chooseFile();

    void edit();
    void editRun();
    void editNew();
    void exportPage(bool isCourse);

    const WindowContext& m_context;
    std::unique_ptr<Syllabus> m_syllabus;
    LessonPlayer* m_lesson;
    ExercisePlayer* m_exercise;
    LessonEditor* m_editor;
    QuizPlayer* m_quiz;
    Presenter* m_presenter = nullptr;
    ScenarioPictures* m_pictures = nullptr; // once the gallery was opened
    BackgroundWork m_exporting;
    BackgroundWork m_preparing;         // a branch for the editor
    QString m_logsText;                 // in the dialog for a position
    std::optional<Bookmark> m_bookmark; // where a future has interrupted a lesson
    LogExtent m_logs;                   // of the whole lesson, and of what has been shown since
};

} // namespace app
