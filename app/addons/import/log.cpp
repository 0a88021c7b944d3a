// SPDX-License-Identifier: MIT
#include "app/addons/import/log.h"

#include "app/addons/export/wording.h"
#include "app/addons/import/addresses.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"

#include <QDir>

#include <ranges>

namespace raft::trace::logs {

namespace {

namespace limit = files::limit;

// At most `size` bytes, without splitting a character.
std::string_view leadingBytes(std::string_view text, std::size_t size)
{
    while (size > 0 && size < text.size() && (static_cast<unsigned char>(text[size]) & 0xC0U) == 0x80U)
        --size;
    return text.substr(0, size);
}

class LogReader {
public:
    explicit LogReader(const Options& options) : m_options(options), m_report(options.progress)
    {
        m_options.progress = [this](double share) { return report(share); };
    }

    Result<Log> read(const std::vector<std::string>& paths)
    {
        std::vector<Lines> files;
        m_fileCount = paths.size();
        for (const std::string& path : paths) {
            if (const auto loaded = load(path, files.emplace_back()); !loaded)
                return loaded.error();
        }
        const bool hasClocks = m_options.format.empty() ? std::any_of(files.begin(), files.end(), isShiviz)
                                                        : m_options.format == "shiviz";
        if (const auto done = hasClocks ? readClocks(files) : readText(std::move(files)); !done)
            return done.error();
        if (!report(0))
            return canceled();
        settleClaims(m_log);
        std::size_t number = 0;
        for (Run& run : m_log.runs) {
            run.number = ++number;
            if (!hasClocks)
                listNodesAndMessages(run);
            if (run.nodes.size() > limit::recordingNodes || m_names.size() > limit::recordingNodes)
                return tooManyNodes(paths.front());
        }
        assess(paths.front());
        warnOfEncoding();
        std::ranges::for_each(m_log.runs, tellGuessedNames);
        std::stable_partition(m_log.runs.begin(), m_log.runs.end(),
                              [](const Run& run) { return run.result == TestResult::Failed; });
        return std::move(m_log);
    }

private:
    Error canceled() const
    {
        return Error{files::ErrorText::tr("%1: loading was canceled").arg(m_log.files.front())};
    }
    bool report(double share)
    {
        m_done =
            std::max(m_done, (static_cast<double>(m_filesDone) + share) / static_cast<double>(m_fileCount));
        return !m_report || m_report(m_done);
    }

    Result<Ok> load(const std::string& path, Lines& lines)
    {
        SourceLine source{static_cast<std::uint32_t>(m_log.files.size()), 0};
        m_log.files.push_back(
            path == "-" ? path : QFileInfo(QString::fromStdString(path)).absoluteFilePath().toStdString());
        return files::readLines(
            path, limit::logBytes, limit::logLineBytes, [&](std::string_view text) -> Result<Ok> {
                if (++source.line > limit::logLines)
                    return Error{files::ErrorText::tr("%1: the file has more than %2 lines")
                                     .arg(path, limit::logLines)};
                if (source.line % 1024 == 0 && !report(0))
                    return canceled();
                if (text.empty())
                    return Ok{};
                if (lines.empty() && text.starts_with("{\"raftlog\":"))
                    return Error{files::ErrorText::tr("%1 is already a recording").arg(path)};
                m_bytes += text.size();
                if (++m_log.lines > limit::logLines || m_bytes > limit::logBytes)
                    return Error{
                        files::ErrorText::tr("Together, the logs exceed the limit of %1 lines or %2.")
                            .arg(limit::logLines, files::sizeText(limit::logBytes))};
                const std::string_view kept = leadingBytes(text, limit::logLineKeptBytes);
                m_log.shortened += kept.size() < text.size() ? 1U : 0U;
                const QByteArrayView bytes(kept);
                Line& line = lines.emplace_back();
                m_notUtf8 += bytes.isValidUtf8() ? 0U : 1U;
                line.text = onOneLine(QString::fromUtf8(bytes).toStdString());
                if (std::ranges::any_of(kept, [](char c) { return static_cast<unsigned char>(c) >= 0x80U; }))
                    line.text = withPlainSpaces(QString::fromStdString(line.text)).toStdString();
                line.source = source;
                return Ok{};
            });
    }

    Result<Ok> readClocks(std::vector<Lines>& files)
    {
        m_log.format = "shiviz";
        Lines all;
        for (Lines& lines : files)
            std::move(lines.begin(), lines.end(), std::back_inserter(all));
        auto runs = readShiviz(all, m_log);
        if (!runs)
            return runs.error();
        m_log.runs = std::move(*runs);
        for (Run& run : m_log.runs) {
            if (const auto applied = applyPatterns(run.lines, m_options, m_names); !applied)
                return applied.error();
            readExportedLines(run.lines);
            readSentences(run.lines, m_addresses, m_options.progress);
        }
        return Ok{};
    }

    Result<Ok> readText(std::vector<Lines> files)
    {
        std::string& format = m_log.format = m_options.format;
        if (format.empty())
            format = libraryOf(files);
        if (format.empty() && std::any_of(files.begin(), files.end(), isHashicorp))
            format = "hashicorp";
        std::vector<std::string> fileNames = m_log.files;
        if (format == "hashicorp") {
            splitContainers(files, fileNames);
            for (const Lines& lines : files)
                expectServers(lines, m_names);
        }
        bool hasTicks = false;
        for (Lines& lines : files) {
            readStackTraces(lines);
            hasTicks = readTimes(lines) || hasTicks;
            readTestLines(lines);
            if (const auto applied = applyPatterns(lines, m_options, m_names); !applied)
                return applied.error();
            if (isLibrary(format))
                readLibrary(format, lines, m_names);
            else if (format == "hashicorp")
                readHashicorp(lines, m_addresses, [&] {
                    const std::string& name = fileNames[m_filesDone];
                    return name == "-" ? NodeId::numbered(1) : m_names.ofFile(name, fileNames);
                });
            else
                readFreeText(lines);
            ++m_filesDone;
        }
        if (format == "hashicorp" && std::ranges::any_of(files, showsPreVotes))
            std::ranges::for_each(files, readPreVotes);
        dropSharedNames(files);
        if (format.empty())
            format = hasTicks ? "dslogs" : "text";
        if (format == "dslogs") { // The node has a column of its own.
            for (Lines& lines : files) {
                for (Line& line : lines) {
                    if (afterNode(line).size() < line.words.size())
                        line.nodeWords = line.peerWords = {};
                }
            }
        }
        m_addresses.settle(files, fileNames);
        m_log.runs = splitRuns(std::move(files));
        for (Run& run : m_log.runs) {
            settleTimes(run, hasTicks && &run == &m_log.runs.front());
            adoptNamesOfPatterns(run);
        }
        return Ok{};
    }

    // Each container counts as a file.
    void splitContainers(std::vector<Lines>& files, std::vector<std::string>& fileNames)
    {
        for (std::size_t i = 0; i < m_log.files.size(); ++i) {
            for (auto& [name, lines] : splitByContainer(files[i])) {
                files[i].clear();
                files.push_back(std::move(lines));
                fileNames.push_back(name);
            }
        }
        m_fileCount = files.size();
    }

    void readFreeText(Lines& lines)
    {
        readExportedLines(lines);
        Lines unread = m_fileCount > 1 ? lines : Lines();
        const bool hasUsualNames = readSentences(lines, m_addresses, m_options.progress);
        if (m_fileCount == 1)
            return;
        if (std::ranges::all_of(lines, [](const Line& line) { return line.meaning == Meaning::None; })) {
            const std::set<NodeId> writers = writersOf(lines);
            readAsOwnFile(lines, lines, writers.size() == 1 ? *writers.begin() : nodeOfFile(m_filesDone));
        } else if (!hasUsualNames) {
            m_oddlyNamed[m_filesDone] = std::move(unread);
        }
    }

    NodeId nodeOfFile(std::size_t file) { return m_names.ofFile(m_log.files[file], m_log.files); }

    // A node writes to one file at a time. So a name that is in two at once is a logger's or a thread's.
    void dropSharedNames(std::vector<Lines>& files)
    {
        std::set<std::size_t> shared;
        for (const auto& [one, unused] : m_oddlyNamed) {
            const std::set<NodeId> writers = writersOf(files[one]);
            const auto isShared = [&writers](const Line& line) { return writers.contains(line.node); };
            for (const auto& [other, unread] : m_oddlyNamed) {
                if (one != other && overlapInTime(files[one], files[other])
                    && std::ranges::any_of(files[other], isShared))
                    shared.insert(one);
            }
        }
        for (const std::size_t file : shared)
            readAsOwnFile(files[file], std::move(m_oddlyNamed[file]), nodeOfFile(file));
    }

    // A node that has a file of its own need not name itself.
    void readAsOwnFile(Lines& lines, Lines named, const NodeId& node)
    {
        for (Line& line : named) {
            if (line.node != node)
                line.nodeWords =
                    QFileInfo(QString::fromStdString(m_log.files[line.source.file])).fileName().toStdString();
            line.node = node;
        }
        readSentences(named, m_addresses, m_options.progress);
        for (Line& line : named) // the numbers of its peers cannot be matched with file names
            line.peer = NodeId();
        if (std::any_of(named.begin(), named.end(),
                        [](const Line& line) { return line.time && line.meaning != Meaning::None; }))
            lines = std::move(named);
    }

    void listNodesAndMessages(Run& run) const
    {
        std::set<NodeId> nodes;
        for (const Line& line : run.lines)
            nodes.insert({line.node, line.peer});
        nodes.erase(NodeId());
        run.nodes.assign(nodes.begin(), nodes.end());
        m_names.explainIn(run);
        pairMessages(run);
        m_addresses.warnIn(run);
        warnOfDoubtfulNodes(run);
    }

    void assess(const std::string& path)
    {
        std::uint64_t facts = 0, ofNodes = 0;
        for (const Run& run : m_log.runs) {
            for (const Line& line : run.lines) {
                m_log.understood += line.isUnderstood() ? 1U : 0U;
                m_log.skipped += line.node.isEmpty() && !line.isInterpreted ? 1U : 0U;
                ofNodes += line.node.isEmpty() ? 0U : 1U;
                facts += !line.node.isEmpty() && line.isUnderstood() ? 1U : 0U;
            }
        }
        // A few facts are enough if most lines at least name their node, and so is a format that the user chose.
        const bool fitsFormat = ofNodes * 2 > m_log.lines && (facts > 0 || !m_options.format.empty());
        bool isEnough = fitsFormat || (facts > 0 && (facts * 20 >= m_log.lines || facts >= 5));
        if (m_log.format == "shiviz") {
            m_log.understood = m_log.lines - m_log.skipped;
            isEnough = ofNodes > 0 && m_log.understood * 20 >= m_log.lines;
        }
        if (ofNodes == 0 && m_log.understood * 2 > m_log.lines) {
            m_log.problem = Error{
                files::ErrorText::tr("%1: the log has only test results. Turn on your nodes' debug output.")
                    .arg(path)};
        } else if (!isEnough) {
            m_log.problem = Error{
                files::ErrorText::tr(
                    "%1: too few lines were understood (%2 of %3). A line should give a node's number and "
                    "what happened, such as “S1 becomes leader in term 3”. For other wording, or for names "
                    "such as “node-a”, add a pattern such as “leader: [{node}]*became leader*{term}”.")
                    .arg(path, m_log.understood, m_log.lines)};
        } else if (!isFixedFormat(m_log.format) && m_log.understood * 20 < m_log.lines) {
            for (Run& run : m_log.runs)
                run.warnings.push_back(
                    files::ErrorText::tr("Few lines were understood (%1 of %2), so elections may be missing. "
                                         "Add a pattern for other wording.")
                        .arg(m_log.understood, m_log.lines));
        }
    }

    void warnOfEncoding()
    {
        if (m_notUtf8 == 0)
            return;
        const std::string warning =
            files::ErrorText::tr(
                "Some lines are not UTF-8 (%1 of %2), so they may be misread. Save the log as UTF-8.")
                .arg(m_notUtf8, m_log.lines);
        if (m_log.problem) {
            m_log.problem->message += ' ' + warning;
            return;
        }
        for (Run& run : m_log.runs)
            run.warnings.push_back(warning);
    }

    Options m_options;
    Progress m_report;
    Log m_log;
    HostNames m_names;
    Addresses m_addresses{m_names};
    std::map<std::size_t, Lines> m_oddlyNamed; // by file, as they were before their sentences were read
    std::size_t m_bytes = 0, m_fileCount = 0, m_filesDone = 0;
    std::uint64_t m_notUtf8 = 0; // lines
    double m_done = 0;
};

} // namespace

QRegularExpression expression(const std::string& pattern)
{
    return QRegularExpression(QString::fromStdString(pattern));
}

QString searchedPart(std::string_view text)
{
    return QString::fromUtf8(QByteArrayView(leadingBytes(text, limit::logLineSearchedBytes)));
}

QString withPlainSpaces(QString text)
{
    std::ranges::replace_if(
        text, [](QChar c) { return c.category() == QChar::Separator_Space; }, QChar(u' '));
    return text;
}

Term termFrom(const QString& digits)
{
    return Term(digits.size() > 15 ? 0 : digits.toULongLong());
}

Meaning roleNamed(const QString& word)
{
    const auto begins = [&word](const char* start) {
        return word.startsWith(QLatin1String(start), Qt::CaseInsensitive);
    };
    return begins("lead")                  ? Meaning::Leader
        : begins("pre")                    ? Meaning::PreCandidate
        : begins("c")                      ? Meaning::Candidate
        : begins("f") || begins("learner") ? Meaning::Follower
                                           : Meaning::None;
}

bool givesRole(const Line& line)
{
    return line.meaning >= Meaning::Leader && line.meaning <= Meaning::Follower;
}

bool isFixedFormat(std::string_view format)
{
    return format == "hashicorp" || isLibrary(format);
}

Error tooManyNodes(const std::string& path)
{
    return Error{files::ErrorText::tr("%1: the log has more than %2 nodes, the limit for a recording")
                     .arg(path, limit::recordingNodes)};
}

std::set<NodeId> writersOf(const Lines& lines)
{
    return lines
        | std::views::filter([](const Line& line) { return !line.node.isEmpty() && !line.isHearsay; })
        | std::views::transform(&Line::node) | std::ranges::to<std::set>();
}

std::string firstOf(const std::set<std::string>& names)
{
    constexpr std::size_t most = 5;
    std::string text;
    for (std::size_t count = 0; const std::string& name : names) {
        if (count++ == most)
            return text + ", …";
        text.append(text.empty() ? "" : ", ").append(name);
    }
    return text;
}

const std::vector<std::string>& formatNames()
{
    static const std::vector<std::string> names{"dslogs",    "shiviz",  "text",       "etcd",
                                                "hashicorp", "raft-rs", "dragonboat", "nats"};
    return names;
}

std::vector<std::string> filesIn(const std::vector<std::string>& paths)
{
    std::vector<std::string> found;
    for (const std::string& path : paths) {
        const QDir folder(QString::fromStdString(path));
        const QStringList names = path.empty()
            ? QStringList()
            : folder.entryList(QStringLiteral("*.log *.log.* *.txt *.out *.err").split(u' '), QDir::Files);
        for (const QString& name : names)
            found.push_back(folder.filePath(name).toStdString());
        if (names.isEmpty() && !std::ranges::contains(found, path))
            found.push_back(path);
    }
    return found;
}

Result<Log> readLog(const std::vector<std::string>& paths, const Options& options)
{
    const std::vector<std::string> found = filesIn(paths);
    if (found.empty())
        return Error{files::ErrorText::tr("No log file was given.")};
    if (QFileInfo(QString::fromStdString(found.front())).isDir())
        return Error{
            files::ErrorText::tr("%1: the folder has no .log, .txt, .out or .err files").arg(found.front())};
    return LogReader(options).read(found);
}

} // namespace raft::trace::logs
