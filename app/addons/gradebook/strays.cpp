// SPDX-License-Identifier: MIT
// Finds the files that students sent to the wrong assignment. Such a stray may be an old draft, and must not replace
// the grade that its student has earned before.
#include "app/addons/gradebook/gradebook.h"
#include "app/addons/gradebook/names.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

using Exercises = std::set<std::size_t>;

// "DS-Homework02" becomes " ds homework 2 ".
QString spacedWords(const QString& text)
{
    static const QRegularExpression word(uR"(0*([0-9]+|\p{Han}|[^\P{L}\p{Han}]+))"_s);
    QString words = u" "_s;
    for (const auto& match : word.globalMatch(text.normalized(QString::NormalizationForm_KC).toCaseFolded()))
        words += match.captured(1) + u' ';
    return words;
}

// The phrases by which a download's name can stand for an exercise: the parts of its title, and a file name such as
// "week1". Exercises may share "Homework 1", but a shared phrase without a number, such as "Raft", says nothing.
std::map<QString, Exercises> phrasesOf(const Gradebook& book)
{
    std::map<QString, Exercises> phrases;
    static const QRegularExpression digit(u"[0-9]"_s), letter(uR"(\p{L})"_s);
    for (std::size_t i = 0; i < book.exercises.size(); ++i) {
        const GradedExercise& exercise = book.exercises[i];
        QStringList names = partsOfTitle(exercise.title()) << exercise.title();
        const QString file = QFileInfo(QString::fromStdString(exercise.scenario.path)).completeBaseName();
        if (file.contains(digit))
            names << file;
        for (const QString& name : names)
            phrases[spacedWords(name)].insert(i);
    }
    std::erase_if(phrases, [](const auto& each) {
        return !each.first.contains(letter) || (each.second.size() > 1 && !each.first.contains(digit));
    });
    return phrases;
}

// The exercises that a download's name stands for. None means that the name does not say.
Exercises exercisesNamedBy(const QString& download, const std::map<QString, Exercises>& phrases)
{
    // "Homework 1 and 2". Longer numbers are years, or Moodle's number for the assignment.
    static const QRegularExpression list(u"\\G(?<=[0-9] )(?:(?:and|to|und|bis|和|至) )?[0-9]{1,2} "_s);
    static const QRegularExpression browsersCopy(uR"(\([0-9]+\)(?=\.zip|\z))"_s);
    // The folders around a download say nothing about it.
    const qsizetype zip = download.lastIndexOf(u".zip", Qt::CaseInsensitive);
    const QString name =
        spacedWords(download.mid(download.lastIndexOf(u'/', zip >= 0 ? zip : -2) + 1).remove(browsersCopy));
    Exercises named;
    for (const auto& [phrase, exercises] : phrases) {
        const qsizetype at = name.indexOf(phrase);
        if (at < 0)
            continue;
        if (list.match(name, at + phrase.size()).hasMatch())
            return {};
        named.insert_range(exercises);
    }
    return named;
}

QString downloadOf(const GradedFile& file)
{
    return file.senders.front().download;
}

struct Download {
    Exercises named; // by its name
    // More than half of its senders handed these in. Canvas gives all downloads the same name.
    Exercises usual;

    const Exercises& exercises() const { return named.empty() ? usual : named; }
};

std::map<QString, Download> downloadsOf(const Gradebook& book)
{
    std::map<QString, std::set<QString>> senders;
    std::map<std::pair<QString, std::size_t>, std::set<QString>> sendersOfExercise;
    for (const GradedFile& file : book.files) {
        if (file.isGraded() && !file.senders.empty()) {
            senders[downloadOf(file)].insert(file.senders.front().key());
            sendersOfExercise[{downloadOf(file), file.exercise}].insert(file.senders.front().key());
        }
    }
    const auto phrases = phrasesOf(book);
    std::map<QString, Download> downloads;
    for (const auto& [name, unused] : senders)
        downloads[name].named = exercisesNamedBy(name, phrases);
    for (const auto& [place, some] : sendersOfExercise) {
        if (2 * some.size() > senders[place.first].size())
            downloads[place.first].usual.insert(place.second);
    }
    return downloads;
}

// Without a name, few files may also mean that an exercise was optional. So it must have a download of its own.
bool isStray(const GradedFile& file, const std::map<QString, Download>& downloads)
{
    if (file.senders.empty())
        return false;
    const Download& own = downloads.at(downloadOf(file));
    const auto isItsPlace = [&file](const auto& each) {
        return each.second.exercises().contains(file.exercise);
    };
    return !own.exercises().empty() && !own.exercises().contains(file.exercise)
        && (!own.named.empty() || std::ranges::any_of(downloads, isItsPlace));
}

} // namespace

void findStrays(Gradebook& book)
{
    const std::map<QString, Download> downloads = downloadsOf(book);
    std::vector<GradedFile*> strays;
    for (GradedFile& file : book.files) {
        if (!file.isGraded())
            continue;
        if (isStray(file, downloads)) {
            strays.push_back(&file);
            // What only the other files suggest is worth a warning, but must not withhold a grade.
            if (!downloads.at(downloadOf(file)).named.empty())
                continue;
        }
        for (const std::size_t owner : file.owners)
            book.handedIn.emplace(owner, file.exercise);
    }
    for (GradedFile* file : strays) {
        const bool counts = std::ranges::all_of(
            file->owners, [&](std::size_t owner) { return book.handedIn.contains({owner, file->exercise}); });
        const QString advice = counts
            ? GradeTr::tr("It counts if it is the student's best; check whether it came too late.")
            : GradeTr::tr("Uploads leave it out, because it could replace a better grade. To count it, add "
                          "the title to the download's name, or enter the grade by hand.");
        const QString cause = downloads.at(downloadOf(*file)).named.empty()
            ? GradeTr::tr("It is for “%1”, but most files of its download are for another exercise.")
            : GradeTr::tr("It is for “%1”, but its download is named after another exercise.");
        file->warnings = QStringList{cause.arg(file->madeFor), advice} + file->warnings;
    }
}

} // namespace raft::gradebook
