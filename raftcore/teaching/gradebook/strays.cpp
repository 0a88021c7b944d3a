// SPDX-License-Identifier: MIT
// Finds the files that students sent to the wrong assignment. Such a stray may be an old draft, and must not replace
// the grade that its student has earned before.
#include "raftcore/teaching/gradebook/gradebook.h"
#include "raftcore/teaching/gradebook/names.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

// The exercise that a file was made for. The title tells apart those that are not being graded.
using Topic = std::pair<std::size_t, QString>;

Topic topicOf(const GradedFile& file)
{
    return {file.exercise, file.madeFor};
}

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
std::map<QString, std::set<Topic>> phrasesOf(const Gradebook& book)
{
    std::map<QString, std::set<Topic>> phrases;
    const auto hasNumber = [](const QString& text) {
        return std::ranges::any_of(text, [](QChar c) { return c.isDigit(); });
    };
    for (std::size_t i = 0; i < book.exercises.size(); ++i) {
        const GradedExercise& exercise = book.exercises[i];
        QStringList names = partsOfTitle(exercise.title()) << exercise.title();
        if (const QString file = QFileInfo(QString::fromStdString(exercise.scenario.path)).completeBaseName();
            hasNumber(file))
            names << file;
        for (const QString& name : names)
            phrases[spacedWords(name)].emplace(i, exercise.title());
    }
    std::erase_if(phrases, [&](const auto& each) {
        return std::ranges::none_of(each.first, [](QChar c) { return c.isLetter(); })
            || (each.second.size() > 1 && !hasNumber(each.first));
    });
    return phrases;
}

// The exercises that a download's name stands for. The set is empty for "Homework 2" if only "Homework 1" is graded.
std::optional<std::set<Topic>> topicsNamedBy(const QString& download,
                                             const std::map<QString, std::set<Topic>>& phrases)
{
    // Longer numbers are years, or Moodle's number for the assignment.
    static const QRegularExpression number(uR"(\b[0-9]{1,2}\b)"_s);
    // The folders around a download say nothing about it.
    const qsizetype zip = download.lastIndexOf(u".zip", Qt::CaseInsensitive);
    const QString name = spacedWords(download.mid(download.lastIndexOf(u'/', zip >= 0 ? zip : -2) + 1));
    std::optional<std::set<Topic>> named;
    for (const auto& [phrase, topics] : phrases) {
        if (!named && QString(name).replace(number, u"#"_s).contains(QString(phrase).replace(number, u"#"_s)))
            named.emplace();
        if (named && name.contains(phrase))
            named->insert(topics.begin(), topics.end());
    }
    return named;
}

struct Download {
    std::vector<GradedFile*> files;
    std::map<Topic, std::set<QString>> senders;
    std::set<Topic> topics; // what its assignment asked for

    // Without a telling name, the exercise with the most senders counts, and after a tie none does.
    void chooseTopics(const std::optional<std::set<Topic>>& named)
    {
        // An assignment may have several exercises. So many students do not make the same mistake.
        constexpr std::size_t smallestCrowd = 5;
        const auto count = [](const auto& each) { return each.second.size(); };
        const std::size_t most = count(*std::ranges::max_element(senders, {}, count));
        const bool mostDecide = !named && std::ranges::count(senders, most, count) == 1;
        topics = named.value_or(std::set<Topic>());
        for (const auto& [topic, its] : senders) {
            if ((mostDecide && its.size() == most) || (its.size() >= smallestCrowd && 2 * its.size() > most))
                topics.insert(topic);
        }
    }

    [[nodiscard]] QString titles() const
    {
        QStringList all;
        for (const auto& [topic, its] : senders)
            all << u"“%1” (%2)"_s.arg(topic.second, QString::number(its.size()));
        return all.join(u", ");
    }
};

std::map<QString, Download> downloadsOf(Gradebook& book)
{
    std::map<QString, Download> downloads;
    for (GradedFile& file : book.files) {
        if (!file.isSubmission || file.senders.empty() || file.senders.front().download.isEmpty())
            continue;
        Download& download = downloads[file.senders.front().download];
        download.files.push_back(&file);
        download.senders[topicOf(file)].insert(file.senders.front().number);
    }
    const auto phrases = phrasesOf(book);
    for (auto& [path, download] : downloads) {
        download.chooseTopics(topicsNamedBy(path, phrases));
        for (GradedFile* file : download.files)
            file->isStray = !download.topics.contains(topicOf(*file));
    }
    return downloads;
}

// A stray counts beside its student's regular file. Full points cannot lower a grade, so they count without one,
// unless they would add a column whose empty cells erase the grades of the others.
void withholdStrays(Gradebook& book)
{
    std::set<std::pair<std::size_t, std::size_t>> regular;
    std::set<std::size_t> columns;
    for (const GradedFile& file : book.files) {
        for (const std::size_t owner : file.owners) {
            if (file.isGraded() && !file.isStray && book.students[owner].isListed) {
                regular.emplace(owner, file.exercise);
                columns.insert(file.exercise);
            }
        }
    }
    for (GradedFile& file : book.files) {
        if (!file.isGraded() || !file.isStray)
            continue;
        const bool hasColumn = book.exercises.size() == 1 || columns.contains(file.exercise);
        bool isWithheld = false;
        for (const std::size_t owner : file.owners) {
            const bool isFull = book.students[owner].best[file.exercise]->total()
                >= book.exercises[file.exercise].mostPoints();
            if (!regular.contains({owner, file.exercise}) && !(isFull && hasColumn)) {
                book.withheld.emplace(owner, file.exercise);
                isWithheld = true;
            }
        }
        file.warnings
            << GradeTr::tr("It is for “%1”, but its download may be for another exercise.").arg(file.madeFor)
            << (isWithheld
                    ? GradeTr::tr("Uploads leave it out, because it could replace a better grade or erase "
                                  "those of others. If "
                                  "the download is for this exercise, put the title in the download's name. "
                                  "Otherwise add the student's own download, or enter the grade by hand.")
                    : GradeTr::tr("It counts if it is the student's best; check whether it came too late."));
    }
}

} // namespace

void findStrays(Gradebook& book)
{
    const std::map<QString, Download> downloads = downloadsOf(book);
    withholdStrays(book);
    const auto isRegular = [](const GradedFile& file) { return file.isGraded() && !file.isStray; };
    const bool hasRegularFiles = std::ranges::any_of(book.files, isRegular);
    for (const auto& [path, download] : downloads) {
        // Another week's download is there for its strays, and one line covers its other files.
        QString other;
        if (hasRegularFiles
            && std::ranges::none_of(download.files, isRegular,
                                    [](const GradedFile* file) -> const GradedFile& { return *file; })) {
            for (GradedFile* file : download.files) {
                file->isForOtherUpload = file->madeFor != book.exercises[file->exercise].title()
                    && (!file->isStray || download.topics.empty());
                other = file->isForOtherUpload ? file->madeFor : other;
            }
        }
        if (download.senders.size() > 1)
            book.warnings << GradeTr::tr("%1 mixes exercises (with their numbers of senders): %2. Check that "
                                         "no old file replaces a better grade.")
                                 .arg(path, download.titles());
        if (!other.isEmpty())
            book.warnings
                << GradeTr::tr(
                       "%1: The files for other exercises, such as “%2”, need an upload of their own.")
                       .arg(path, other);
    }
}

} // namespace raft::gradebook
