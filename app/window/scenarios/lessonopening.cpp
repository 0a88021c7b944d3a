// SPDX-License-Identifier: MIT
// Opening lessons, exercises, submissions and courses.
#include "app/window/scenarios/lessoncontroller.h"

#include "app/window/common/complaint.h"
#include "app/window/common/filedialogs.h"
#include "app/window/scenarios/exerciseplayer.h"
#include "app/window/scenarios/firsttries.h"
#include "app/window/scenarios/keptattempts.h"
#include "app/window/scenarios/lessoneditor.h"
#include "app/window/scenarios/lessonplayer.h"
#include "app/window/scenarios/quizplayer.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "app/window/scenarios/scenariopictures.h"
#include "app/window/scenarios/syllabus.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/scenario/harm/verdict.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/positionlesson.h"
#include "raftcore/scenario/practice.h"
#include "raftcore/scenario/variantopening.h"
#include "ui/dialogs/scenariosdialog.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/session/session.h"

#include <QApplication>
#include <QDir>
#include <QFileInfo>
#include <QMainWindow>
#include <QMessageBox>
#include <QRandomGenerator>

#include <algorithm>
#include <utility>

namespace app {

namespace {

int captionsBefore(const raft::scenario::ScenarioPlayer& player, std::size_t step)
{
    return static_cast<int>(
        std::ranges::count_if(player.moments(), [step](const auto& moment) { return moment.step < step; }));
}

// The variants that Next leads through. A presentation remote has only two keys, so it gets all of them, unless the
// lesson is a stop that keeps to the words of the path.
std::vector<std::string> variantsInTurn(const raft::scenario::Scenario& lesson,
                                        const raft::course::Lesson* stop, bool isPresenting)
{
    if (isPresenting && (stop == nullptr || !stop->introduces))
        return lesson.offeredVariants();
    std::vector<std::string> names{std::string(raft::scenario::standard)};
    if (stop != nullptr)
        names.append_range(stop->variants);
    return names;
}

Opening openingOfExercise(const WindowContext& context, ExercisePlayer* player,
                          const raft::course::Assignment& assignment, std::unique_ptr<raft::cluster::Lab> lab,
                          ExercisePlayer::Purpose purpose, const raft::course::Answers& answers)
{
    const auto begin = [=, &context] {
        player->begin(assignment, context.keeper.branches().current(), purpose, answers);
        return player;
    };
    return {.run = {std::move(lab)}, .begin = begin, .names = assignment.scenario.names};
}

} // namespace

bool LessonController::recognizes(const QString& path)
{
    const std::string name = path.toStdString();
    if (QFileInfo(path).isDir())
        return QDir(path).exists(QStringLiteral("course.json")) || bool(raft::course::loadCourse(name));
    return raft::scenario::declaresFormat(name, QStringLiteral("scenario"))
        || raft::course::isSubmission(name) || raft::course::isCourse(name);
}

void LessonController::open(const QStringList& paths)
{
    const auto isSubmission = [](const QString& path) {
        return raft::course::isSubmission(path.toStdString());
    };
    const auto submission = std::find_if(paths.begin(), paths.end(), isSubmission);
    const auto other = std::find_if_not(paths.begin(), paths.end(), isSubmission);
    if (submission != paths.end())
        openSubmission(*submission, other != paths.end() ? *other : QString());
    else if (other != paths.end())
        openScenario(*other, {});
}

void LessonController::chooseFile()
{
    open(askOpenPaths(&m_context.window, tr("Open scenario"), tr("Scenarios (*.json);;All files (*)")));
}

void LessonController::openScenario(const QString& nameOrPath, const QString& variant)
{
    openInCourse(nameOrPath, variant, false);
}

void LessonController::openInCourse(const QString& nameOrPath, const QString& variant, bool isOnPath)
{
    const std::string name = nameOrPath.toStdString();
    const bool isStandard = variant.isEmpty() || variant.toStdString() == raft::scenario::standard;
    const auto scenario = raft::scenario::find(name);
    m_syllabus->begin({.lesson = scenario ? Syllabus::idOf(*scenario) : QString(), .isOnPath = isOnPath});
    if (scenario)
        play(freshly(*scenario), variant,
             isStandard ? entryInto(*scenario, isPresenting()) : Entry::AtParting);
    else if (raft::course::isSubmission(name))
        openSubmission(nameOrPath, {});
    else if (!raft::course::isCourse(name))
        complain(&m_context.window, Deed::OpenScenario, scenario.error());
    else if (loadCourse(nameOrPath, &m_context.window))
        QMetaObject::invokeMethod(this, &LessonController::showGallery, Qt::QueuedConnection);
}

// A test that is finished opens at its score, which offers to take it again.
LessonController::Entry LessonController::entryInto(const Scenario& lesson, bool isPresenting)
{
    return !isPresenting && firsttries::isFinished(lesson) ? Entry::AtEnd : Entry::AtStart;
}

raft::scenario::Scenario LessonController::freshly(const Scenario& lesson)
{
    return lesson.isPractice ? raft::scenario::drawPractice(lesson, QRandomGenerator::global()->generate())
                             : lesson;
}

void LessonController::openLesson(raft::Rule rule, bool without)
{
    if (const auto lesson = raft::scenario::lessonAbout(rule))
        openScenario(QString::fromStdString(lesson->name),
                     without ? QString::fromStdString(lesson->variant) : QString());
}

bool LessonController::tellFinishedRun(Scenario scenario, raft::scenario::Report report)
{
    if (m_editor->isOn() || m_exercise->isOn())
        return false;
    m_context.session.setRate(paceFor(report.end));
    m_lesson->teller().begin(
        raft::scenario::ScenarioPlayer::forFinishedRun(std::move(scenario), std::move(report)), nullptr);
    m_context.document.setActivity(m_lesson);
    return true;
}

void LessonController::prepare(const std::string& title, bool isPreview, const Document::Prepare& work)
{
    const QString label = tr("Preparing “%1”…").arg(QString::fromStdString(title));
    if (!isPreview) {
        m_context.document.replace(Deed::OpenScenario, label, work);
        return;
    }
    m_preparing.begin(tr("Scenario"), label, [this, work](const BackgroundWork::Progress& progress) {
        return [this, prepared = std::make_shared<Prepared>(work(progress))] {
            *prepared ? m_editor->preview(std::move(**prepared))
                      : complain(&m_context.window, Deed::OpenScenario, prepared->error());
        };
    });
}

void LessonController::play(const Scenario& scenario, const QString& variant, Entry entry)
{
    const auto texts = spokenTexts(scenario);
    if (!texts)
        complain(&m_context.window, Deed::TranslateScenario, texts.error());
    const std::string title = texts ? texts->of(scenario.title) : scenario.title;
    if (scenario.exercise)
        return playExercise(scenario, title, entry == Entry::Preview);
    const std::string chosen =
        variant.isEmpty() ? std::string(raft::scenario::standard) : variant.toStdString();
    const std::size_t question =
        entry == Entry::AtQuestion ? *scenario.stepThatPlays(m_lesson->teller().player()->variant()) : 0;
    // The user's names last through all variants of a lesson.
    const bool isSameLesson = playing() != nullptr && playing()->title == scenario.title;
    const ui::text::NodeNames names = isSameLesson ? ui::text::names() : scenario.names;
    prepare(
        title,
        entry == Entry::Preview
            || (m_editor->isOn() && (entry == Entry::AtQuestion || scenario.stepThatPlays(chosen))),
        [this, scenario, chosen, entry, question,
         names](const BackgroundWork::Progress& progress) -> Prepared {
            auto made = raft::scenario::ScenarioPlayer::prepare(scenario, chosen, progress);
            if (!made)
                return made.error();
            (*made)->moveToThread(qApp->thread());
            const std::size_t parting =
                raft::scenario::openingCaption(scenario, (*made)->report(), (*made)->expectedRun());
            NewRun run{std::make_unique<raft::cluster::Lab>((*made)->options(), monitors()),
                       {},
                       {.rate = paceFor((*made)->report().end)}};
            return Opening{
                std::move(run),
                [this, entry, question, parting, player = std::make_shared<decltype(made)>(std::move(made))] {
                    m_lesson->begin(std::move(**player), m_context.keeper.branches().current());
                    const auto& captions = m_lesson->teller().story().captions;
                    const bool continues = entry == Entry::AtQuestion || entry == Entry::AtBookmark;
                    for (const int solved :
                         continues&& isOfCourse() ? m_syllabus->current().solved : QList<int>()) {
                        const auto index = static_cast<std::size_t>(solved);
                        if (index < captions.size() && captions[index].question)
                            bar().keepAnswer(solved, captions[index].question->right);
                    }
                    if (entry == Entry::AtParting)
                        m_lesson->teller().skipTo(static_cast<int>(parting));
                    if (entry == Entry::AtQuestion)
                        m_lesson->teller().skipTo(captionsBefore(*m_lesson->teller().player(), question));
                    if (entry == Entry::AtBookmark && m_bookmark) // The lesson may have become shorter.
                        m_lesson->teller().skipTo(std::clamp(std::exchange(m_bookmark, {})->caption, 0,
                                                             static_cast<int>(captions.size()) - 1));
                    if (entry == Entry::AskingMe)
                        m_quiz->setOn(true);
                    if (entry == Entry::AtEnd)
                        m_lesson->teller().skipTo(m_lesson->teller().story().words - 1);
                    return m_lesson;
                },
                {},
                false,
                names};
        });
}

void LessonController::playExercise(const Scenario& scenario, const std::string& title, bool isPreview)
{
    const auto student = scenario.exercise->seedByStudent ? m_exercise->askStudentId() : std::string();
    if (!student)
        return;
    m_exercise->keepAttempt();
    const auto kept = isPreview ? std::nullopt : keptattempts::find(scenario, *student);
    prepare(
        title, isPreview,
        [this, scenario, student, isPreview, kept](const BackgroundWork::Progress&) -> Prepared {
            const auto assignment = raft::course::assign(scenario, *student);
            if (!assignment)
                return assignment.error();
            const bool resumes =
                kept && raft::course::grade(scenario, *kept).verdict != raft::course::Verdict::Changed;
            Opening opening = openingOfExercise(
                m_context, m_exercise, *assignment,
                resumes ? raft::course::replay(*assignment, *kept).lab : raft::course::startLab(*assignment),
                isPreview ? ExercisePlayer::Purpose::Preview : ExercisePlayer::Purpose::Attempt,
                resumes ? kept->answers : raft::course::Answers());
            opening.begin = [this, scenario, isPreview, resumes, begin = opening.begin] {
                if (!isPreview)
                    m_syllabus->enter(scenario);
                if (resumes)
                    m_context.say(tr("You continue where you stopped. To begin again, click Start over."));
                return begin();
            };
            return opening;
        });
}

void LessonController::openSubmission(const QString& path, const QString& exercisePath)
{
    prepare(
        QFileInfo(path).fileName().toStdString(), false,
        [this, path, exercisePath](const BackgroundWork::Progress&) -> Prepared {
            const auto submission = raft::course::loadSubmission(path.toStdString());
            if (!submission)
                return submission.error();
            const auto exercise = exercisePath.isEmpty() ? submission->exercise
                                                         : raft::scenario::find(exercisePath.toStdString());
            const std::string id = raft::course::normalizedId(submission->student);
            const auto assignment =
                exercise ? raft::course::assignFor(*submission, *exercise, id) : exercise.error();
            if (!assignment)
                return assignment.error();
            Opening opening = openingOfExercise(m_context, m_exercise, *assignment,
                                                raft::course::replay(*assignment, *submission).lab,
                                                ExercisePlayer::Purpose::Submission, submission->answers);
            opening.then = [this, exercisePath, reason = raft::course::grade(*exercise, *submission).reason] {
                m_exercise->setRejection(reason);
                if (exercisePath.isEmpty())
                    m_context.say(tr("This uses the student's copy of the exercise. To check against yours, "
                                     "open both files together."));
            };
            return opening;
        });
}

// It falls back to the author's seed, because a solution need not work for a student's.
void LessonController::showSolution()
{
    prepare(playing()->title, m_editor->isOn(),
            [this, own = m_exercise->assignment(),
             answers = m_exercise->panel().answers()](const BackgroundWork::Progress&) -> Prepared {
                const auto assignment = raft::course::solve(own) ? own : raft::course::assign(own.scenario);
                const auto solution = assignment ? raft::course::solve(*assignment) : assignment.error();
                if (!solution)
                    return solution.error();
                return openingOfExercise(m_context, m_exercise, *assignment,
                                         raft::course::replay(*assignment, *solution).lab,
                                         ExercisePlayer::Purpose::Solution, answers);
            });
}

// ------------------------------------------------------------ the course

void LessonController::continueCourse(bool isOffPath)
{
    const Syllabus::Place place = isOffPath ? m_syllabus->placeOffPath() : m_syllabus->placeToContinue();
    auto lesson = place.lesson.isEmpty() ? raft::Error{} : raft::scenario::find(place.lesson.toStdString());
    if (!lesson) {
        showGallery();
        return;
    }
    m_syllabus->begin(place);
    if (place.caption >= 0 && lesson->isPractice)
        *lesson = raft::scenario::drawPractice(*lesson, place.seed);
    if (place.caption < 0 || !std::ranges::contains(lesson->variantNames(), place.variant.toStdString())) {
        play(freshly(*lesson), {}, entryInto(*lesson, isPresenting()));
        return;
    }
    m_bookmark = {std::make_shared<Scenario>(*lesson), place.variant, place.caption};
    play(*lesson, place.variant, Entry::AtBookmark);
}

QString LessonController::neighborVariant(int step) const
{
    const raft::scenario::ScenarioPlayer* player = m_lesson->teller().player();
    if (m_editor->isOn() || player == nullptr)
        return {};
    const std::vector<std::string> names = variantsInTurn(player->scenario(), stop(), isPresenting());
    const auto shown = std::ranges::find(names, player->variant());
    const std::ptrdiff_t at = shown - names.begin() + step;
    return shown != names.end() && at >= 0 && at < std::ssize(names)
        ? QString::fromStdString(names[static_cast<std::size_t>(at)])
        : QString();
}

// A presentation remote cannot solve an exercise, so it leaves them out.
void LessonController::goToNeighbor(int step)
{
    if (isTellingAttempt() || isRefuting()) {
        if (step > 0)
            play(Scenario(*playing()), {}, isRefuting() ? Entry::AtQuestion : Entry::AtStart);
        return;
    }
    if (!m_editor->isOn() && !isOfCourse()) {
        if (step > 0 && m_bookmark)
            play(*m_bookmark->lesson, m_bookmark->variant, Entry::AtBookmark);
        else if (step > 0 && raft::harm::isRunOfVerdict(*playing()))
            showGallery();
        else if (step > 0)
            askAboutLogs(QString::fromStdString(playing()->about));
        return;
    }
    if (const QString variant = neighborVariant(step); !variant.isEmpty()) {
        play(Scenario(*playing()), variant, step > 0 ? Entry::AtParting : Entry::AtEnd);
        return;
    }
    if (const QString test = m_syllabus->current().returnsTo; !test.isEmpty() && !m_editor->isOn()) {
        if (const auto scenario = raft::scenario::find(test.toStdString()); scenario && step > 0) {
            m_syllabus->begin({.lesson = test, .isOnPath = m_syllabus->current().isOnPath});
            play(*scenario, {}, Entry::AtEnd);
        }
        return;
    }
    const QString id = m_editor->isOn() ? QString() : m_syllabus->neighbor(step, isPresenting());
    if (id.isEmpty()) {
        if (step > 0)
            m_editor->isOn() ? m_editor->returnToDraft() : showGallery();
    } else if (const auto scenario = raft::scenario::find(id.toStdString())) {
        const Syllabus::Place place{.lesson = id, .isOnPath = m_syllabus->current().isOnPath};
        const QString variant = step < 0
            ? QString::fromStdString(
                  variantsInTurn(*scenario, m_syllabus->stopOf(place), isPresenting()).back())
            : QString();
        m_syllabus->begin(place);
        play(freshly(*scenario), variant, step > 0 ? entryInto(*scenario, isPresenting()) : Entry::AtEnd);
    } else {
        complain(&m_context.window, Deed::OpenScenario, scenario.error());
    }
}

bool LessonController::loadCourse(const QString& path, QWidget* parent)
{
    if (const auto opened = m_syllabus->open(path); !opened) {
        QMessageBox::warning(
            parent, tr("Open course"),
            tr("This course cannot be opened: %1").arg(QString::fromStdString(opened.error().message)));
        return false;
    }
    reportOmissions(parent, tr("These files are left out of the course:"), m_syllabus->course().problems);
    labelNeighbors();
    return true;
}

void LessonController::reportOmissions(QWidget* parent, const QString& heading,
                                       const std::vector<std::string>& omitted)
{
    constexpr std::size_t most = 10;
    QStringList lines{heading};
    for (std::size_t i = 0; i < std::min(most, omitted.size()); ++i)
        lines << QStringLiteral("• ") + QString::fromStdString(omitted[i]);
    if (omitted.size() > most)
        lines << tr("… and %n more.", nullptr, static_cast<int>(omitted.size() - most));
    if (!omitted.empty())
        QMessageBox::information(parent, QStringLiteral("Raftarium"), lines.join(QLatin1Char('\n')));
}

void LessonController::showGallery()
{
    if (!m_pictures || !m_syllabus->isBuiltIn()) { // A lecturer's files may have changed.
        m_syllabus->reload();
        delete std::exchange(m_pictures, new ScenarioPictures(m_context.themes, this));
    }
    ui::ScenariosDialog dialog([this] { return m_syllabus->offers(); },
                               std::bind_front(&ScenarioPictures::preview, m_pictures), m_context.themes,
                               &m_context.window);
    const auto showCourse = [&] {
        const Syllabus::Place place = m_syllabus->placeToContinue();
        dialog.showCourse(QString::fromStdString(m_syllabus->course().title), m_syllabus->isBuiltIn(),
                          place.lesson, place.isOnPath);
    };
    connect(m_pictures, &ScenarioPictures::arrived, &dialog, &ui::ScenariosDialog::showPreviews);
    connect(&dialog, &ui::ScenariosDialog::builtInWanted, this, [&] {
        loadCourse({}, &dialog);
        showCourse();
    });
    connect(&dialog, &ui::ScenariosDialog::folderWanted, this, [&] {
        if (const QString folder = askFolder(&dialog, tr("Open course"));
            !folder.isEmpty() && loadCourse(folder, &dialog))
            showCourse();
    });
    showCourse();
    if (dialog.exec() == QDialog::Accepted)
        dialog.scenario().isEmpty() ? chooseFile()
                                    : openInCourse(dialog.scenario(), dialog.variant(), dialog.isOnPath());
}

} // namespace app
