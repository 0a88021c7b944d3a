// SPDX-License-Identifier: MIT
#include "app/window/scenarios/syllabus.h"

#include "app/window/scenarios/scenariocatalog.h"

#include <QFileInfo>
#include <QSettings>

namespace app {

namespace {

constexpr QLatin1String courseSetting("lessons/course");
constexpr QLatin1String lastLessonSetting("lessons/last");
constexpr QLatin1String completedSetting("lessons/completed");

bool isShippedLesson(const raft::scenario::Scenario& lesson)
{
    return lesson.path.starts_with(':');
}

// The same for every spelling of its name or path.
QString lessonId(const raft::scenario::Scenario& lesson)
{
    const QFileInfo file(QString::fromStdString(lesson.path));
    return isShippedLesson(lesson) ? file.completeBaseName() : file.canonicalFilePath();
}

} // namespace

raft::Result<raft::Ok> Syllabus::open(const QString& path)
{
    auto loaded = path.isEmpty() ? raft::course::shippedCourse(spokenLanguages())
                                 : raft::course::loadCourse(path.toStdString(), spokenLanguages());
    if (!loaded)
        return loaded.error();
    m_course = std::move(*loaded);
    m_path = path.isEmpty() ? path : QFileInfo(path).absoluteFilePath();
    QSettings().setValue(courseSetting, m_path);
    return raft::Ok{};
}

const raft::course::Course& Syllabus::course()
{
    if (!m_course && !open(QSettings().value(courseSetting).toString()))
        (void)open({}); // The folder is gone.
    return *m_course;
}

std::vector<ui::scenarios::Offer> Syllabus::offers()
{
    const QStringList completed = QSettings().value(completedSetting).toStringList();
    std::vector<ui::scenarios::Offer> all;
    int chapters = 0;
    for (const raft::course::Chapter& chapter : course().chapters) {
        const QString number = QString::number(++chapters);
        int lessons = 0;
        for (const raft::course::Lesson& lesson : chapter.lessons) {
            ui::scenarios::Offer& offer =
                all.emplace_back(offerOf(lesson.scenario, lessonId(lesson.scenario)));
            offer.group = ui::scenarios::Group::Others;
            offer.chapter = number + QLatin1String("  ") + QString::fromStdString(chapter.title).simplified();
            offer.place = number + QLatin1Char('.') + QString::number(++lessons);
            offer.isDone = completed.contains(offer.id);
        }
    }
    return all;
}

void Syllabus::enter(const raft::scenario::Scenario& lesson)
{
    m_current = lessonId(lesson);
    QSettings().setValue(lastLessonSetting, m_current);
    if (isShippedLesson(lesson) && neighbor(0).isEmpty())
        (void)open({});
}

QString Syllabus::lastEntered()
{
    return QSettings().value(lastLessonSetting).toString();
}

void Syllabus::completeCurrent() const
{
    QSettings settings;
    QStringList completed = settings.value(completedSetting).toStringList();
    if (!completed.contains(m_current))
        settings.setValue(completedSetting, completed << m_current);
}

void Syllabus::forgetProgress()
{
    QSettings().remove(completedSetting);
    QSettings().remove(lastLessonSetting);
}

QString Syllabus::neighbor(int step, bool skipsExercises)
{
    QStringList ids;
    for (const raft::course::Chapter& chapter : course().chapters) {
        for (const raft::course::Lesson& lesson : chapter.lessons) {
            if (const QString id = lessonId(lesson.scenario);
                !skipsExercises || !lesson.scenario.exercise || id == m_current)
                ids << id;
        }
    }
    ids.removeDuplicates();
    return ids.contains(m_current) ? ids.value(ids.indexOf(m_current) + step) : QString();
}

} // namespace app
