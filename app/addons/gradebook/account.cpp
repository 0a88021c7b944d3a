// SPDX-License-Identifier: MIT
// Accounts for every file and every student, so that no earned point disappears without a warning.
#include "app/addons/gradebook/gradebook.h"

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

QString adviceFor(const Gradebook& book, const GradedFile& file)
{
    if (file.isUnsupported)
        return GradeTr::tr("Unpack it with another program, and grade the folder.");
    if (!file.isSubmission)
        return GradeTr::tr("Look at it, or ask for the file that “Hand in” saved.");
    if (file.grade.reason.contains("--regrade"))
        return GradeTr::tr("If you changed the exercise, add --regrade.");
    return file.madeFor == book.exercises[file.exercise].title()
        ? GradeTr::tr("If you changed the exercise, grade with the version that you handed out.")
        : GradeTr::tr("If it should count, grade its exercise too, with all downloads.");
}

// A report or a picture beside a student's submission needs no warning, and the files of a project need only one.
void warnOfUngraded(Gradebook& book)
{
    const auto senderOf = [](const GradedFile& file) {
        return file.senders.empty() ? QString::fromStdString(file.path) : file.senders.front().key();
    };
    std::set<QString> settled;
    for (const GradedFile& file : book.files) {
        if (file.isGraded())
            settled.insert(senderOf(file));
    }
    for (GradedFile& file : book.files) {
        const QString path = QString::fromStdString(file.path);
        const bool mayBeWork = file.isSubmission || file.isUnsupported || file.isPasted
            || path.contains(u".json", Qt::CaseInsensitive) || path.endsWith(u".zip", Qt::CaseInsensitive);
        if (!file.isGraded() && (settled.insert(senderOf(file)).second || mayBeWork))
            file.warnings.prepend(GradeTr::tr("Not graded: %1. %2")
                                      .arg(QString::fromStdString(file.grade.reason), adviceFor(book, file)));
    }
}

// Whether the file's points reach all its students. A better file of the same student may stand in for it.
bool reachesStudents(const Gradebook& book, GradedFile& file, const std::vector<Upload>& uploads)
{
    bool reaches = !file.owners.empty();
    for (const std::size_t owner : file.owners) {
        const Student& student = book.students[owner];
        const bool hasRow = std::ranges::all_of(
            uploads, [owner](const Upload& upload) { return upload.students.contains(owner); });
        const bool hasGrade = uploads.empty() ? student.isListed : book.hasGrade(owner, file.exercise);
        // The reason comes before any other remark about the file.
        if (hasGrade && !hasRow)
            file.warnings.prepend(
                GradeTr::tr("The platform could not identify %1, whose ID is shared or of another kind "
                            "than the others'. Use its export as the roster, or enter the grade by hand.")
                    .arg(student.id));
        reaches = reaches && hasGrade && hasRow;
        for (const Upload& upload : uploads) {
            if (const auto kept = upload.kept.find({owner, file.exercise}); kept != upload.kept.end()) {
                file.warnings.prepend(GradeTr::tr("%1 keeps the grade “%2” in Canvas. To replace it, clear "
                                                  "that cell in the roster, and grade again.")
                                          .arg(student.label(), kept->second));
                reaches = false;
            }
        }
    }
    return reaches;
}

QString withoutGrades(const Gradebook& book)
{
    const auto listed = std::ranges::count(book.students, true, &Student::isListed);
    return GradeTr::tr("Students without a grade, who are in no upload: %1 of %2")
        .arg(listed - std::ssize(book.gradedStudents()))
        .arg(listed);
}

} // namespace

Account settleAccount(Gradebook& book, const std::vector<Platform>& platforms)
{
    std::vector<Upload> uploads;
    for (const Platform platform : platforms) {
        if (platform != Platform::Gradescope)
            uploads.push_back(uploadFor(book, platform));
    }
    // Gradescope runs a grader for each student, and all files count, whatever their IDs.
    const bool isOnlyGradescope = uploads.empty() && !platforms.empty();
    if (isOnlyGradescope) {
        for (GradedFile& file : book.files) {
            if (file.senders.empty())
                file.warnings.clear();
        }
    }
    warnOfUngraded(book);

    Account account;
    std::set<QString> senders;
    for (GradedFile& file : book.files) {
        const bool isLeftOut = file.isGraded() && !isOnlyGradescope && !reachesStudents(book, file, uploads);
        const bool isLost = isLeftOut && file.total() > 0;
        account.graded += file.isGraded() ? 1U : 0U;
        account.notUploaded += isLost ? 1U : 0U;
        if (isLost && !book.leftOut.contains(file.exercise))
            file.warnings.prepend(GradeTr::tr("Its points (%1) are not in the upload.").arg(file.total()));
        if (!file.warnings.isEmpty())
            account.warnings << QString::fromStdString(file.path) + u": "_s + file.warnings.join(u' ');
        if (!file.senders.empty() && file.isGraded())
            senders.insert(file.senders.front().key());
    }
    if (senders.size() > 1 && uploads.size() < platforms.size())
        account.warnings << GradeTr::tr(
                                "Gradescope's results are for one student, but the files have %1 senders.")
                                .arg(senders.size());
    if (!book.hasRoster
        && std::ranges::any_of(book.files,
                               [](const GradedFile& file) {
                                   return file.isGraded()
                                       && (file.senders.empty()
                                           || file.senders.front().platform == Platform::Moodle);
                               })
        && !uploads.empty())
        account.warnings << GradeTr::tr(
            "The upload has the IDs as the students typed them. To check them, add --roster.");
    for (const Upload& upload : uploads)
        account.warnings << upload.notes;
    account.warnings << book.warnings;
    account.warnings.removeDuplicates();

    account.summary << GradeTr::tr("Files graded: %1 of %2").arg(account.graded).arg(book.files.size());
    if (!platforms.empty())
        account.summary << GradeTr::tr("Files whose points are not in the upload: %1 graded, %2 not graded")
                               .arg(account.notUploaded)
                               .arg(book.files.size() - account.graded);
    if (book.hasRoster)
        account.summary << withoutGrades(book);
    return account;
}

} // namespace raft::gradebook
