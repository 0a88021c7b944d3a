// SPDX-License-Identifier: MIT
#include "app/addons/import/cli/importcommand.h"
#include "app/addons/import/log.h"
#include "app/addons/import/patterns.h"
#include "app/cli/commandfiles.h"
#include "app/cli/terminal.h"
#include "app/support/commandline.h"
#include "app/support/progress.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"
#include "raftcore/files/terminaltext.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace cli {

using app::Usage;

namespace {

namespace logs = raft::trace::logs;

class ImportCommand {
    Q_DECLARE_TR_FUNCTIONS(cli::ImportCommand)

public:
    int run(const QStringList& arguments)
    {
        if (const auto read = readOptions(arguments); !read)
            return fail(2, read.error());
        const std::string out = m_line.value(QStringLiteral("out")).toStdString();
        if (const int code = checkFiles(out); code != 0)
            return code;
        const std::vector<std::string> givenPatterns = m_options.patterns;
        if (const auto added = addSavedPatterns(); !added)
            return fail(3, added.error());
        app::Progress progress(tr("Reading"));
        m_options.progress = progress.callback();
        const auto log = logs::readLog(m_paths, m_options);
        if (!log)
            return fail(3, log.error());
        if (const auto kept = has("save-patterns") ? keepPatterns(givenPatterns) : raft::Ok{}; !kept)
            return fail(2, kept.error());
        if (log->problem)
            return fail(3, *log->problem);
        const auto chosen = pick(*log);
        if (!chosen)
            return fail(2, chosen.error());
        if (!out.empty()) {
            if (const auto saved = logs::saveRun(*log, **chosen, out); !saved)
                return fail(3, saved.error());
        }
        warn(*log, **chosen);
        if (has("json"))
            printJson(*log, **chosen);
        else if (has("lines"))
            printLines(**chosen);
        else if (out != "-" || log->runs.size() > 1)
            printRuns(*log, **chosen, !out.empty());
        return 0;
    }

private:
    static QString text(std::string_view words) { return QString::fromUtf8(QByteArrayView(words)); }
    static int fail(int code, const raft::Error& error)
    {
        Terminal::problem(text(error.message));
        return code;
    }
    bool has(const char* option) const { return m_line.isSet(text(option)); }

    raft::Result<raft::Ok> readOptions(const QStringList& arguments)
    {
        if (const auto read = m_line.read(arguments); !read)
            return read.error();
        for (const QString& word : m_line.words())
            m_paths.push_back(word.toStdString());
        m_paths = logs::filesIn(m_paths);
        if (m_paths.empty())
            return raft::Error{tr("expected “trace import FILE -o OUT.raftlog”").toStdString()};
        if (has("format")) {
            const auto format = m_line.choice(QStringLiteral("format"));
            if (!format)
                return format.error();
            m_options.format = format->toStdString();
        }
        for (const QString& pattern : m_line.values(QStringLiteral("pattern"))) {
            if (const auto valid = logs::checkPattern(m_options.patterns.emplace_back(pattern.toStdString()));
                !valid)
                return valid.error();
        }
        m_patternFile = has("patterns") ? m_line.value(QStringLiteral("patterns")).toStdString()
                                        : logs::savedPatternsPath();
        return raft::Ok{};
    }

    int checkFiles(const std::string& out) const
    {
        CommandFiles files(isForced(m_line));
        files.recognizeInputs([this](const ExistingFile& file) { return looksLikeLog(file); });
        for (const std::string& path : m_paths)
            files.addInput(path);
        if (m_patternFile == logs::savedPatternsPath())
            files.protectInput(m_patternFile);
        else
            files.addInput(m_patternFile);
        if (!out.empty())
            files.addOutput(out);
        return files.check(has("json"));
    }

    bool looksLikeLog(const ExistingFile& file) const
    {
        if (file.kind == FileKind::Recording)
            return false;
        const QFileInfo place(QString::fromStdString(file.path));
        const std::vector<std::string> logsBeside = logs::filesIn({place.path().toStdString()});
        const auto isThisFile = [&place](const std::string& path) { return QFileInfo(text(path)) == place; };
        if (file.hasInputSuffix || std::ranges::any_of(logsBeside, isThisFile))
            return true;
        const auto log = logs::readLog({file.path}, {{}, m_options.patterns});
        return log && !log->problem;
    }

    static raft::Result<raft::Ok> keepPatterns(const std::vector<std::string>& patterns)
    {
        const auto earlier = logs::loadPatterns(logs::savedPatternsPath());
        return earlier ? logs::savePatterns(logs::savedPatternsPath(), joined(patterns, *earlier))
                       : earlier.error();
    }

    static std::vector<std::string> joined(std::vector<std::string> patterns,
                                           const std::vector<std::string>& others)
    {
        for (const std::string& other : others) {
            if (!std::ranges::contains(patterns, other))
                patterns.push_back(other);
        }
        return patterns;
    }

    raft::Result<raft::Ok> addSavedPatterns()
    {
        const auto saved = logs::loadPatterns(m_patternFile);
        if (!saved)
            return saved.error();
        m_options.patterns = joined(m_options.patterns, *saved);
        return raft::Ok{};
    }

    raft::Result<const logs::Run*> pick(const logs::Log& log) const
    {
        const QString wanted = m_line.value(QStringLiteral("run"));
        bool isNumber = false;
        const auto number = wanted.toULongLong(&isNumber);
        for (const logs::Run& each : log.runs) {
            if (wanted.isEmpty()
                || (isNumber ? each.number == number : text(each.name).contains(wanted, Qt::CaseInsensitive)))
                return &each;
        }
        return raft::Error{
            tr("--run: no run matches “%1”. Give a number from 1 to %2, or part of a test's name.")
                .arg(wanted, QString::number(log.runs.size()))
                .toStdString()};
    }

    static void warn(const logs::Log& log, const logs::Run& chosen)
    {
        if (log.shortened > 0) {
            Terminal::problem(tr("lines shortened to the limit of %1: %2")
                                  .arg(text(raft::files::sizeText(raft::files::limit::logLineKeptBytes)))
                                  .arg(log.shortened));
        }
        for (const std::string& warning : chosen.warnings)
            Terminal::problem(text(warning));
    }

    static void printRuns(const logs::Log& log, const logs::Run& chosen, bool isWritten)
    {
        print(text(logs::summaryText(log)) + QStringLiteral("\n\n"));
        for (const logs::Run& each : log.runs) {
            const QString result = text(logs::resultText(each));
            print(QStringLiteral("%1%2  %3%4\n")
                      .arg(QChar(&each == &chosen ? u'*' : u' '))
                      .arg(each.number, 3)
                      .arg(text(logs::titleText(each)),
                           result.isEmpty() ? result : QStringLiteral(" [%1]").arg(result)));
            const QString leaders =
                each.elections.empty() ? tr("none found") : text(logs::leadersText(each, 5));
            print(QString(6, u' ') + tr("Nodes: %1. Leaders (terms): %2").arg(each.nodes.size()).arg(leaders)
                  + u'\n');
        }
        print(u'\n'
              + (isWritten ? tr("Imported run %1.") : tr("Add -o OUT.raftlog to import run %1."))
                    .arg(chosen.number)
              + u'\n');
        if (log.runs.size() > 1)
            print(tr("Choose another with --run.") + u'\n');
    }

    static void printLines(const logs::Run& chosen)
    {
        for (const logs::Line& line : chosen.lines)
            print(QStringLiteral("%1  %2  %3\n")
                      .arg(line.source.line, 6)
                      .arg(text(logs::meaningText(line)).leftJustified(34), text(line.text)));
    }

    static void printJson(const logs::Log& log, const logs::Run& chosen)
    {
        const auto number = [](std::uint64_t value) { return QJsonValue(static_cast<qint64>(value)); };
        QJsonArray runs;
        for (const logs::Run& each : log.runs) {
            QJsonArray nodes, leaders, warnings;
            for (const std::string& warning : each.warnings)
                warnings << text(warning);
            for (const raft::NodeId& node : each.nodes)
                nodes << text(node.view());
            for (const std::size_t election : each.elections) {
                const logs::Line& line = each.lines[election];
                leaders << QJsonObject{{text("node"), text(line.node.view())},
                                       {text("term"),
                                        line.termLed().isZero() || line.isDisputed
                                            ? QJsonValue()
                                            : number(line.termLed().value())},
                                       {text("file"), text(log.files[line.source.file])},
                                       {text("line"), number(line.source.line)}};
            }
            QJsonObject guessed;
            for (const auto& [node, all] : each.guessedNames) {
                QJsonArray words;
                for (const std::string& word : all)
                    words << text(word);
                guessed.insert(text(node.view()), words);
            }
            const QJsonValue passed = each.result == logs::TestResult::Unknown
                ? QJsonValue()
                : QJsonValue(each.result == logs::TestResult::Passed);
            runs << QJsonObject{{text("run"), number(each.number)}, {text("name"), text(each.name)},
                                {text("passed"), passed},           {text("nodes"), nodes},
                                {text("leaders"), leaders},         {text("warnings"), warnings},
                                {text("guessed"), guessed}};
        }
        const QJsonObject all{{text("format"), text(log.format)},
                              {text("lines"), number(log.lines)},
                              {text("understood"), number(log.understood)},
                              {text("chosen"), number(chosen.number)},
                              {text("runs"), runs}};
        print(
            text(raft::files::printableJson(QJsonDocument(all).toJson(QJsonDocument::Compact).toStdString()))
            + u'\n');
    }

    app::CommandLine m_line{traceImportUsage()};
    std::vector<std::string> m_paths;
    std::string m_patternFile;
    logs::Options m_options;
};

} // namespace

Usage traceImportUsage()
{
    QStringList formats;
    for (const std::string& name : logs::formatNames())
        formats << QString::fromStdString(name);
    return {
        QStringLiteral("raftarium-cli trace import"),
        QStringLiteral("FILE..."),
        ImportCommand::tr("Convert another program's log to a recording."),
        ImportCommand::tr(
            "Reads logs of course labs, of common Raft libraries, and for ShiViz. Files of single nodes "
            "are merged by time. "
            "Without -o, it only lists the runs in the log.\n"
            "A folder stands for the logs in it, and - is standard input. The exit code is 3 "
            "if too few lines "
            "are understood. docs/reference/logs.md describes lines and patterns."),
        {{ImportCommand::tr("Options"),
          {{QStringLiteral("out|output|o"), QStringLiteral("FILE"),
            ImportCommand::tr("The recording to write; - is standard output.")},
           {QStringLiteral("run"), QStringLiteral("RUN"),
            ImportCommand::tr("A run's number, or part of its name. The default is the first failed test, or "
                              "else the first run.")},
           {QStringLiteral("lines"), {}, ImportCommand::tr("Show how each line of the run was read.")},
           {QStringLiteral("pattern"), QStringLiteral("PATTERN"),
            ImportCommand::tr("Say what a kind of line means. You can repeat this option.")},
           {QStringLiteral("save-patterns"), {}, ImportCommand::tr("Keep each --pattern for later imports.")},
           {QStringLiteral("patterns"), QStringLiteral("FILE"),
            ImportCommand::tr("Use these patterns instead of the saved ones.")},
           {QStringLiteral("format"),
            QStringLiteral("NAME"),
            ImportCommand::tr("Use this format instead of detecting it."),
            {},
            formats},
           {QStringLiteral("json"), {}, ImportCommand::tr("Print one JSON object.")},
           forceOption()}}},
        {QStringLiteral("raftarium-cli trace import lab.log"),
         QStringLiteral("raftarium-cli trace import lab.log --run 1 -o lab.raftlog"),
         QStringLiteral("raftarium-cli trace import lab.log --pattern 'leader: {node} rules {term}'")}};
}

int runImport(const QStringList& arguments)
{
    return ImportCommand().run(arguments);
}

} // namespace cli
