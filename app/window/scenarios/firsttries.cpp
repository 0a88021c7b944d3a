// SPDX-License-Identifier: MIT
#include "app/window/scenarios/firsttries.h"

#include "app/window/scenarios/syllabus.h"

#include <QSettings>

#include <algorithm>
#include <map>

namespace app::firsttries {

using raft::scenario::Scenario;
using ui::scenarios::TopicScore;

namespace {

// Both are lists of keys such as "37-test#4", which name a lesson and one of its steps.
constexpr QLatin1String triedSetting("lessons/tried");
constexpr QLatin1String rightSetting("lessons/rightAtFirstTry");

QString prefixOf(const Scenario& test)
{
    return Syllabus::idOf(test) + u'#';
}

// The lesson to review, by the key of each question that names one.
std::map<QString, QString> reviewsOf(const Scenario& lesson, std::string_view variant)
{
    std::map<QString, QString> reviews;
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        const raft::scenario::Question* question = questionOf(lesson.steps[step], variant);
        if (question != nullptr && !question->review.empty()
            && raft::scenario::isIn(lesson.steps[step].in, variant))
            reviews[prefixOf(lesson) + QString::number(step)] = QString::fromStdString(question->review);
    }
    return reviews;
}

} // namespace

void note(const Scenario& test, std::size_t step, bool isRight)
{
    QSettings settings;
    const QString key = prefixOf(test) + QString::number(step);
    if (settings.value(triedSetting).toStringList().contains(key))
        return;
    settings.setValue(triedSetting, settings.value(triedSetting).toStringList() << key);
    if (isRight)
        settings.setValue(rightSetting, settings.value(rightSetting).toStringList() << key);
}

void forget(const Scenario& test)
{
    QSettings settings;
    for (const QLatin1String setting : {triedSetting, rightSetting}) {
        QStringList keys = settings.value(setting).toStringList();
        keys.removeIf([prefix = prefixOf(test)](const QString& key) { return key.startsWith(prefix); });
        settings.setValue(setting, keys);
    }
}

void forgetAll()
{
    QSettings().remove(triedSetting);
    QSettings().remove(rightSetting);
}

bool isFinished(const Scenario& lesson)
{
    const auto reviews = reviewsOf(lesson, raft::scenario::standard);
    const QStringList tried = QSettings().value(triedSetting).toStringList();
    return !reviews.empty()
        && std::ranges::all_of(reviews, [&tried](const auto& each) { return tried.contains(each.first); });
}

ui::scenarios::Score scoreOf(const Scenario& lesson, std::string_view variant, Syllabus& syllabus)
{
    const QStringList right = QSettings().value(rightSetting).toStringList();
    std::vector<std::pair<Syllabus::Reference, bool>> tries;
    for (const auto& [key, name] : reviewsOf(lesson, variant))
        tries.emplace_back(syllabus.referenceTo(name), right.contains(key));
    std::ranges::stable_sort(tries, {}, [](const auto& each) { return each.first.order; });
    ui::scenarios::Score score;
    for (const auto& [taught, isRight] : tries) {
        auto topic = std::ranges::find(score, taught.chapter, &TopicScore::title);
        if (topic == score.end())
            topic = score.insert(topic, {taught.chapter});
        ++topic->asked;
        topic->right += isRight ? 1 : 0;
        const TopicScore::Review review{taught.lesson, taught.title};
        if (!isRight && !review.lesson.isEmpty() && !std::ranges::contains(topic->reviews, review))
            topic->reviews.push_back(review);
    }
    return score;
}

} // namespace app::firsttries
