// SPDX-License-Identifier: MIT
#include "app/window/scenarios/syllabus.h"

#include "app/window/common/storesettings.h"
#include "app/window/scenarios/scenariocatalog.h"

#include <QFileInfo>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace app {

namespace {

constexpr QLatin1String courseSetting("lessons/course");
constexpr QLatin1String lastLessonSetting("lessons/last");
constexpr QLatin1String completedSetting("lessons/completed");
constexpr QLatin1String repeatSetting("lessons/repeat");
constexpr QLatin1String placeSettings("lessons/place");

bool isShippedLesson(const raft::scenario::Scenario& lesson)
{
    return lesson.path.starts_with(':');
}

bool isListed(QLatin1String setting, const QString& id)
{
    return QSettings().value(setting).toStringList().contains(id);
}

void setListed(QLatin1String setting, const QString& id, bool isIn)
{
    QStringList ids = QSettings().value(setting).toStringList();
    if ((ids.removeAll(id) > 0) != isIn)
        QSettings().setValue(setting, isIn ? ids << id : ids);
}

} // namespace

QString Syllabus::idOf(const raft::scenario::Scenario& lesson)
{
    const QFileInfo file(QString::fromStdString(lesson.path));
    return isShippedLesson(lesson) ? file.completeBaseName() : file.canonicalFilePath();
}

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

std::vector<Syllabus::Item> Syllabus::items(bool ofPath)
{
    std::vector<Item> all;
    int chapters = 0;
    for (const raft::course::Chapter& chapter : course().chapters) {
        ++chapters;
        for (int lessons = 0; const raft::course::Lesson& lesson : chapter.lessons)
            all.push_back({idOf(lesson.scenario), QStringLiteral("%1.%2").arg(chapters).arg(++lessons),
                           QString::fromStdString(chapter.title).simplified(), &lesson});
    }
    if (ofPath) {
        std::erase_if(all, [](const Item& item) { return item.lesson->stop == 0; });
        std::ranges::sort(all, {}, [](const Item& item) { return item.lesson->stop; });
    }
    return all;
}

QString Syllabus::numberOf(const QString& id)
{
    const std::vector<Item> all = items(false);
    const auto found = std::ranges::find(all, id, &Item::id);
    return found != all.end() ? found->number : QString();
}

const raft::course::Lesson* Syllabus::stopOf(const Place& place)
{
    const std::vector<Item> path = place.isOnPath ? items(true) : std::vector<Item>();
    const auto found = std::ranges::find(path, place.lesson, &Item::id);
    return found != path.end() ? found->lesson : nullptr;
}

std::vector<ui::scenarios::Offer> Syllabus::offers()
{
    const QStringList completed = QSettings().value(completedSetting).toStringList();
    const QStringList toRepeat = QSettings().value(repeatSetting).toStringList();
    const std::vector<Item> path = items(true);
    int minutes = 0;
    for (const Item& item : path)
        minutes += item.lesson->minutes;
    const QString pathHeading = !path.empty() && completed.contains(path.back().id)
        ? tr("You have reached the end of the path")
        : tr("The path: %1 minutes").arg(minutes);
    std::vector<ui::scenarios::Offer> all;
    for (const bool ofPath : {true, false}) {
        for (const Item& item : ofPath ? path : items(false)) {
            ui::scenarios::Offer& offer = all.emplace_back(offerOf(item.lesson->scenario, item.id));
            offer.group = ui::scenarios::Group::Others;
            offer.chapter = ofPath
                ? pathHeading
                : QString(item.number.section(u'.', 0, 0) + QLatin1String("  ") + item.chapter);
            offer.place = ofPath ? QString::number(item.lesson->stop) : item.number;
            offer.isDone = completed.contains(item.id);
            offer.isToRepeat = toRepeat.contains(item.id);
            offer.minutes = ofPath ? item.lesson->minutes : 0;
        }
    }
    return all;
}

Syllabus::Place Syllabus::keptPlace()
{
    QSettings settings;
    const QString lesson = settings.value(lastLessonSetting).toString();
    settings.beginGroup(placeSettings);
    if (settings.value("lesson") != lesson) // An earlier release keeps only the lesson.
        return {lesson};
    return {lesson,
            settings.value("number").toString(),
            settings.value("variant").toString(),
            settings.value("caption").toInt(),
            settings.value("seed").toULongLong(),
            settings.value("onPath").toBool(),
            settings.value("answered").toBool(),
            settings.value("missed").toBool(),
            settings.value("stop").toInt()};
}

// A lesson from outside of the course does not cost the user their place in it.
void Syllabus::keep(const Place& place)
{
    QSettings settings;
    if (!m_current.number.isEmpty()) {
        const raft::course::Lesson* stop = stopOf(place);
        settings.setValue(lastLessonSetting, place.lesson);
        settings.beginGroup(placeSettings);
        const std::initializer_list<std::pair<const char*, QVariant>> values{
            {"lesson", place.lesson},
            {"number", place.number},
            {"variant", place.variant},
            {"caption", place.caption},
            {"seed", place.seed},
            {"onPath", place.isOnPath},
            {"answered", place.hasAnswered},
            {"missed", place.hasMissed},
            {"stop", stop != nullptr ? stop->stop : 0}};
        for (const auto& [key, value] : values)
            settings.setValue(key, value);
    }
    m_isStored = storeSettings(settings);
}

Syllabus::Place Syllabus::placeToContinue()
{
    Place kept = keptPlace();
    const bool hasLeftPath = kept.isOnPath && stopOf(kept) == nullptr; // The path has changed since then.
    return numberOf(kept.lesson).isEmpty() || hasLeftPath ? firstOpenPlace() : kept;
}

Syllabus::Place Syllabus::firstOpenPlace()
{
    for (const bool ofPath : {true, false}) {
        for (const Item& item : items(ofPath)) {
            if (!isListed(completedSetting, item.id) || isListed(repeatSetting, item.id))
                return {.lesson = item.id, .number = item.number, .isOnPath = ofPath};
        }
    }
    return {};
}

void Syllabus::begin(const Place& place)
{
    m_next = place;
}

// Another variant of the current lesson continues it.
void Syllabus::enter(const raft::scenario::Scenario& lesson)
{
    const QString id = idOf(lesson);
    if (const Place next = std::exchange(m_next, {}); next.lesson == id)
        m_current = next;
    else if (m_current.lesson != id)
        m_current = {id};
    if (isShippedLesson(lesson) && numberOf(id).isEmpty())
        (void)open({});
    m_current.number = numberOf(id);
    m_current.seed = lesson.cluster.seed;
    m_current.isOnPath = m_current.isOnPath && !neighbor(0).isEmpty();
    keep(m_current);
}

void Syllabus::noteCaption(const QString& variant, int caption)
{
    if (m_current.variant == variant && m_current.caption == caption)
        return;
    m_current.variant = variant;
    m_current.caption = caption;
    keep(m_current);
}

void Syllabus::noteAnswer(bool isRight, const QString& lessonToReview)
{
    m_current.hasAnswered = true;
    m_current.hasMissed |= !isRight;
    if (!isRight) {
        setListed(repeatSetting, m_current.lesson, true);
        for (const Item& item : items(false)) {
            const QFileInfo file(QString::fromStdString(item.lesson->scenario.path));
            if (!lessonToReview.isEmpty() && file.completeBaseName() == lessonToReview)
                setListed(repeatSetting, item.id, true);
        }
    }
    keep(m_current);
}

void Syllabus::completeCurrent()
{
    setListed(completedSetting, m_current.lesson, true);
    if (m_current.hasAnswered && !m_current.hasMissed)
        setListed(repeatSetting, m_current.lesson, false);
    const QString next = neighbor(1);
    keep(next.isEmpty() ? firstOpenPlace()
                        : Place{.lesson = next, .number = numberOf(next), .isOnPath = m_current.isOnPath});
}

bool Syllabus::isRepetition(const Place& place)
{
    return place.caption < 0 && isListed(repeatSetting, place.lesson);
}

void Syllabus::forgetProgress()
{
    QSettings settings;
    for (const QLatin1String setting : {completedSetting, repeatSetting, lastLessonSetting, placeSettings})
        settings.remove(setting);
}

QString Syllabus::neighbor(int step, bool skipsExercises)
{
    QStringList ids;
    for (const Item& item : items(m_current.isOnPath)) {
        if (!skipsExercises || !item.lesson->scenario.exercise || item.id == m_current.lesson)
            ids << item.id;
    }
    ids.removeDuplicates();
    return ids.contains(m_current.lesson) ? ids.value(ids.indexOf(m_current.lesson) + step) : QString();
}

QString Syllabus::standing()
{
    if (!m_isStored)
        return tr("Your progress cannot be saved in %1.").arg(QSettings().fileName());
    const std::vector<Item> all = items(m_current.isOnPath);
    const auto item = std::ranges::find(all, m_current.lesson, &Item::id);
    if (item == all.end())
        return {};
    return m_current.isOnPath
        ? tr("Stop %1 of %2 · %3 min").arg(item->lesson->stop).arg(all.size()).arg(item->lesson->minutes)
        : tr("Lesson %1 · %2", "its number, its chapter").arg(item->number, item->chapter);
}

} // namespace app
