// SPDX-License-Identifier: MIT
// Finds the exercise that each file is for, and the points that the file earns.
#include "app/addons/gradebook/gradebook.h"
#include "raftcore/scenario/library.h"
#include "raftcore/teaching/course/course.h"

#include <QRegularExpression>

#include <numeric>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

// How many of its texts an exercise has kept since it was handed out.
int likenessOf(const scenario::Scenario& handedIn, const scenario::Scenario& ours)
{
    const auto traits = [](const scenario::Scenario& each) {
        std::array<std::string, 5> texts{each.title, each.about};
        for (const scenario::GoalPart& part : each.exercise->goal)
            texts[2] += part.that.json;
        for (const std::string& hint : each.exercise->hints)
            texts[3] += hint;
        for (const scenario::Question* question : course::questionsOf(each))
            texts[4] += question->text;
        return texts;
    };
    const auto theirs = traits(handedIn);
    return std::inner_product(theirs.begin(), theirs.end(), traits(ours).begin(), 0, std::plus(),
                              [](const std::string& one, const std::string& other) {
                                  return !one.empty() && one == other ? 1 : 0;
                              });
}

// The exercises that a submission fits best. Titles change, so one that is the same in all that affects the grade
// comes first. Next come those that kept their title or their preparation, by how much else they kept.
std::vector<std::size_t> nearestExercises(const std::vector<GradedExercise>& exercises,
                                          const scenario::Scenario& handedIn, bool& isRelated)
{
    using course::Grading;
    std::vector<std::size_t> nearest;
    std::tuple<bool, bool, int, bool> best;
    for (std::size_t i = 0; i < exercises.size(); ++i) {
        const scenario::Scenario& ours = exercises[i].scenario;
        const bool isSame = course::differenceBetween(handedIn, ours).isEmpty();
        const bool mayRegrade = course::differenceBetween(handedIn, ours, Grading::AgainstNewGoal).isEmpty();
        const std::tuple fit(isSame, mayRegrade || ours.title == handedIn.title, likenessOf(handedIn, ours),
                             mayRegrade);
        if (fit > best)
            nearest.clear();
        const bool isCopy =
            isSame && !nearest.empty() && exercises[nearest.front()].scenario.title == ours.title;
        if (fit >= best && !isCopy) {
            best = fit;
            nearest.push_back(i);
        }
    }
    isRelated = std::get<1>(best);
    return nearest;
}

} // namespace

Result<std::vector<GradedExercise>> exercisesNamed(const QStringList& names)
{
    std::vector<GradedExercise> exercises;
    for (const QString& name : names) {
        const std::size_t before = exercises.size();
        if (const bool isOwn = course::isCourse(name.toStdString()); isOwn || name == u"all") {
            const auto course = isOwn ? course::loadCourse(name.toStdString()) : course::shippedCourse();
            if (!course || !course->problems.empty())
                return course ? Error{course->problems.front()} : course.error();
            for (const course::Chapter& chapter : course->chapters) {
                for (const course::Lesson& lesson : chapter.lessons) {
                    if (lesson.scenario.exercise)
                        exercises.push_back({lesson.scenario});
                }
            }
        } else if (auto exercise = scenario::find(name.toStdString())) {
            exercises.push_back({std::move(*exercise)});
        } else {
            return exercise.error();
        }
        if (exercises.size() == before)
            return Error{GradeTr::tr("there is no exercise in “%1”").arg(name).toStdString()};
    }
    for (const GradedExercise& each : exercises) {
        if (const auto assignment = course::assign(each.scenario); !assignment)
            return assignment.error();
        if (each.scenario.exercise->isForStudents)
            return Error{GradeTr::tr("“%1” is the students' copy; grading needs the lecturer's copy")
                             .arg(QString::fromStdString(each.scenario.path))
                             .toStdString()};
    }
    return exercises;
}

Result<Ok> weigh(std::vector<GradedExercise>& exercises, const QStringList& lists)
{
    if (lists.size() > std::ssize(exercises))
        return Error{GradeTr::tr("--points is given more often than there are exercises").toStdString()};
    for (qsizetype i = 0; GradedExercise& exercise : exercises) {
        for (const QString& word : lists.value(std::min(i++, lists.size() - 1), u"1"_s).split(u',')) {
            bool isNumber = false;
            exercise.weights.push_back(word.toDouble(&isNumber));
            if (!isNumber || !(exercise.weights.back() >= 0 && exercise.weights.back() <= 1e6))
                return Error{
                    GradeTr::tr("--points: “%1” is not a number of points; expected a list such as 8,1,0.5")
                        .arg(word)
                        .toStdString()};
        }
        exercise.weights.resize(1 + course::questionsOf(exercise.scenario).size(),
                                exercise.weights.size() > 1 ? exercise.weights.back() : 1);
    }
    return Ok{};
}

void gradeFile(const std::vector<GradedExercise>& exercises, course::Grading how, GradedFile& file)
{
    const auto submission = file.contents ? *file.contents : course::loadSubmission(file.path);
    file.isSubmission = bool(submission);
    if (submission) {
        bool isRelated = false;
        const std::vector<std::size_t> nearest = nearestExercises(exercises, submission->exercise, isRelated);
        file.exercise = nearest.front();
        if (isRelated && nearest.size() > 1) {
            file.grade = {submission->student, course::Verdict::Changed,
                          GradeTr::tr("it was made for “%1”, which may now be “%2” or “%3”")
                              .arg(QString::fromStdString(submission->exercise.title),
                                   exercises[nearest[0]].title(), exercises[nearest[1]].title())
                              .toStdString()};
        } else {
            file.grade = course::grade(exercises[file.exercise].scenario, *submission, how);
        }
        file.madeFor = file.isGraded() ? exercises[file.exercise].title()
                                       : QString::fromStdString(submission->exercise.title);
    } else {
        static const QRegularExpression packed(uR"((?i)\.(7z|rar|tar|tar\.gz|tgz|bz2|xz|zst)\z)"_s);
        const QString method = packed.match(QString::fromStdString(file.path)).captured(1);
        file.isUnsupported = file.isUnsupported || !method.isEmpty();
        file.grade.reason = method.isEmpty()
            ? submission.error().message
            : GradeTr::tr("Raftarium lacks the compression method %1").arg(method).toStdString();
        if (QString::fromStdString(file.path).endsWith(u".raftrun", Qt::CaseInsensitive))
            file.grade.reason =
                GradeTr::tr("it is a saved run; open it in Raftarium and click Hand in").toStdString();
    }
    file.points = exercises[file.exercise].weights;
    for (std::size_t i = 0; i < file.points.size(); ++i) {
        const bool isEarned = i == 0 ? file.grade.verdict == course::Verdict::Solved
                                     : i <= file.grade.answers.size() && file.grade.answers[i - 1] == true;
        file.points[i] = isEarned && file.isGraded() ? file.points[i] : 0;
    }
}

} // namespace raft::gradebook
