// SPDX-License-Identifier: MIT
#include "ui/inspector/labsource.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/snapshot.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>

#include <set>

namespace ui::inspector {

namespace {

struct SourceTr {
    Q_DECLARE_TR_FUNCTIONS(ui::inspector)
};

using LineSet = std::set<qsizetype>;

// Lines are counted from 1. gofmt puts only a function's head and its end at the margin.
struct Extent {
    qsizetype first = 0, last = 0;
};

Extent functionAround(const QStringList& lines, qsizetype line)
{
    Extent extent{line, line};
    while (extent.first > 1 && !lines[extent.first - 1].startsWith(u"func "))
        --extent.first;
    const bool isOneLine = lines[extent.first - 1].trimmed().endsWith(u'}') && extent.first == line;
    while (!isOneLine && extent.last < lines.size() && !lines[extent.last - 1].startsWith(u'}'))
        ++extent.last;
    return extent;
}

LineSet linesRun(const raft::trace::probed::Path& path, const std::string& file, qsizetype size)
{
    const auto limited = [size](std::uint64_t line) {
        return static_cast<qsizetype>(std::min(line, static_cast<std::uint64_t>(size) + 1));
    };
    LineSet lines;
    for (const raft::trace::probed::Path::Span& span : path.spans) {
        if (span.file != file)
            continue;
        for (qsizetype line = limited(span.from); line <= std::min(limited(span.to), size); ++line)
            lines.insert(line);
        if (span.branch != 0 && limited(span.branch) <= size)
            lines.insert(limited(span.branch));
    }
    return lines;
}

// A line that did not run is shown if it is near one that did, because the mistake is often a branch that was not taken.
void addFunction(const QStringList& lines, Extent extent, const LineSet& run, qsizetype context,
                 Section& section)
{
    bool isSkipping = false;
    for (qsizetype line = extent.first; line <= extent.last; ++line) {
        const auto near = run.lower_bound(std::max(line - context, extent.first));
        const bool isShown =
            line == extent.first || (near != run.end() && *near <= std::min(line + context, extent.last));
        if (!isShown && !std::exchange(isSkipping, true))
            section.facts.push_back(
                {.label = QStringLiteral("     ⋮"), .wide = true, .code = Fact::Code::Skipped});
        const QString words = lines[line - 1].trimmed();
        if (!isShown || words.isEmpty())
            continue;
        isSkipping = false;
        const bool hasRun = run.contains(line) && !words.startsWith(u"//");
        const qsizetype tabs = lines[line - 1]
                                   .first(lines[line - 1].indexOf(words))
                                   .replace(QStringLiteral("    "), QStringLiteral("\t"))
                                   .count(u'\t');
        const QString shown = QString::number(line).rightJustified(3) + QString(2 * tabs + 2, u' ')
            + QString(text::plain(words.simplified().toStdString()));
        section.facts.push_back(
            {.label = shown, .wide = true, .code = hasRun ? Fact::Code::Ran : Fact::Code::Skipped});
    }
}

} // namespace

void LabSource::addFolder(const QString& folder)
{
    m_folders.removeAll(folder);
    m_folders.prepend(folder);
}

LabSource::File LabSource::read(const std::string& name, const Checksums& checksums) const
{
    constexpr qint64 maxSize = 4 << 20; // as for the files that are tapped
    static const QRegularExpression goFile(
        QRegularExpression::anchoredPattern(QStringLiteral(R"(\w[\w.+-]*\.go)")),
        QRegularExpression::UseUnicodePropertiesOption);
    const auto checksum = checksums.find(name);
    File found;
    if (checksum == checksums.end() || !QString::fromStdString(name).contains(goFile))
        return found;
    for (const QString& folder : m_folders + QStringList{QDir::currentPath()}) {
        const QFileInfo info(QDir(folder), QString::fromStdString(name));
        QFile file(info.filePath());
        if (!info.isFile() || info.isSymLink() || info.size() > maxSize || !file.open(QIODevice::ReadOnly))
            continue;
        found.exists = true;
        const QByteArray bytes = file.read(maxSize);
        if (raft::crc32(bytes.toStdString()) == checksum->second)
            return {QString::fromUtf8(bytes).split(u'\n'), true};
    }
    return found;
}

Section LabSource::show(const raft::trace::probed::Path& path, const Checksums& checksums) const
{
    // The function that the path is named after shows more of its surroundings than those that it called.
    constexpr qsizetype ownContext = 6, calleeContext = 2;
    Section section{SourceTr::tr("PATH THROUGH YOUR CODE"), {}};
    std::vector<raft::trace::probed::Line> starts{path.start};
    for (const raft::trace::probed::Path::Span& span : path.spans)
        starts.push_back({span.file, span.from});
    std::map<std::string, File> files;
    std::set<std::pair<std::string, qsizetype>> functions;
    bool lacksFile = false;
    for (const raft::trace::probed::Line& start : starts) {
        const auto [entry, isNew] = files.try_emplace(start.file);
        const File& file = isNew ? entry->second = read(start.file, checksums) : entry->second;
        const QString name = text::plain(start.file);
        if (file.lines.isEmpty() && isNew) {
            lacksFile = true;
            const QString problem = file.exists
                ? SourceTr::tr("%1 has changed since this run, so its lines are not shown. Run the test "
                               "again to see them.")
                : SourceTr::tr("%1 is not in the current folder or beside the recording.");
            section.facts.push_back({.label = problem.arg(name), .wide = true});
        }
        if (std::cmp_greater(start.number, file.lines.size()))
            continue;
        const Extent extent = functionAround(file.lines, static_cast<qsizetype>(start.number));
        if (!functions.emplace(start.file, extent.first).second)
            continue;
        section.facts.push_back({.label = name, .wide = true});
        addFunction(file.lines, extent, linesRun(path, start.file, file.lines.size()),
                    &start == starts.data() ? ownContext : calleeContext, section);
    }
    if (lacksFile)
        section.facts.push_back(
            {.label = SourceTr::tr("Choose the lab's folder…"), .wide = true, .choosesFolder = true});
    return section;
}

} // namespace ui::inspector
