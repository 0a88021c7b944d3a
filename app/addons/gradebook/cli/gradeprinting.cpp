// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/cli/gradeprinting.h"

#include "app/cli/terminal.h"
#include "app/support/console.h"

#include <QRegularExpression>

namespace cli {

using namespace Qt::StringLiterals;
using namespace raft::gradebook;

namespace {

// A terminal gives an East Asian character two columns, and a combining accent none.
qsizetype widthInTerminal(const QString& text)
{
    static const QRegularExpression wide(
        uR"([\p{Han}\x{3000}-\x{30FF}\x{AC00}-\x{D7A3}\x{FF01}-\x{FF60}])"_s);
    static const QRegularExpression mark(uR"(\p{Mn})"_s);
    return QString(text).remove(mark).replace(wide, u"##"_s).toUcs4().size();
}

void printTable(const Table& table)
{
    // This fits a platform's paths. Longer cells lose their middle, so that one of them cannot widen all rows further.
    constexpr qsizetype longestCell = 160;
    QList<QStringList> lines(table.size());
    for (qsizetype column = 0; column < table.first().size(); ++column) {
        qsizetype width = 0;
        for (qsizetype row = 0; row < table.size(); ++row) {
            const QVariant& value = table[row][column];
            QString cell = app::console::oneLine(value.typeId() == QMetaType::QString ? value.toString()
                                                                                      : cellText(value));
            if (cell.size() > longestCell && column + 1 < table.first().size())
                cell = cell.first(longestCell / 2) + u'…' + cell.last(longestCell / 2);
            width = std::max(width, widthInTerminal(cell));
            lines[row] << cell;
        }
        for (QStringList& cells : lines)
            cells.last() += QString(width - widthInTerminal(cells.last()), u' ');
    }
    for (const QStringList& cells : lines)
        print(cells.join(u"  "_s).trimmed() + u'\n');
}

} // namespace

void printGrades(const Gradebook& book)
{
    const auto share = [](auto part, auto all) { return u"%1/%2"_s.arg(part).arg(all); };
    Table table{{GradeTr::tr("File"), GradeTr::tr("Student"), GradeTr::tr("Result"), GradeTr::tr("Goals"),
                 GradeTr::tr("Moves"), GradeTr::tr("Answers"), GradeTr::tr("Points"), GradeTr::tr("Exercise"),
                 GradeTr::tr("Reason")}};
    for (const GradedFile& file : book.files) {
        const GradedExercise& exercise = book.exercises[file.exercise];
        const raft::course::Grade& grade = file.grade;
        QStringList notes{
            QString::fromStdString(grade.reason),
            grade.isHandEdited ? GradeTr::tr("edited by hand") : QString(),
            file.sameMovesAs.empty()
                ? QString()
                : GradeTr::tr("same moves as %1").arg(QString::fromStdString(file.sameMovesAs))};
        notes.removeAll(QString());
        table.append({QString::fromStdString(file.path),
                      file.isDuplicate
                          ? GradeTr::tr("%1 (duplicate)").arg(QString::fromStdString(grade.student))
                          : QString::fromStdString(grade.student),
                      file.result(), share(grade.partsMet, exercise.scenario.exercise->goal.size()),
                      QString::number(grade.moves), share(grade.rightAnswers, exercise.weights.size() - 1),
                      share(file.total(), exercise.mostPoints()), file.madeFor, notes.join(u"; "_s)});
    }
    if (book.exercises.size() == 1) {
        for (QVariantList& row : table)
            row.removeAt(row.size() - 2);
    }
    printTable(table);
    const auto solved = std::ranges::count(book.files, raft::course::Verdict::Solved,
                                           [](const GradedFile& file) { return file.grade.verdict; });
    print(GradeTr::tr("Solved: %1 of %2").arg(solved).arg(book.files.size()) + u'\n');
    if (book.hasRoster) {
        print(u"\n"_s);
        printTable(studentsToShow(book));
    }
}

} // namespace cli
