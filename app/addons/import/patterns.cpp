// SPDX-License-Identifier: MIT
#include "app/addons/import/patterns.h"

#include "app/addons/import/reading.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"

#include <QDir>
#include <QStandardPaths>

namespace raft::trace::logs {

namespace {

constexpr std::pair<const char*, Meaning> patternMeanings[] = {
    {"leader", Meaning::Leader},     {"candidate", Meaning::Candidate},
    {"follower", Meaning::Follower}, {"term", Meaning::None},
    {"vote", Meaning::Vote},         {"send", Meaning::Send},
    {"receive", Meaning::Receive},   {"up", Meaning::Up},
    {"down", Meaning::Down},         {"run", Meaning::RunStart},
    {"ignore", Meaning::Ignored},
};

struct Pattern {
    Meaning meaning;
    QRegularExpression words;
};

QString expandPlaceholders(const QString& text)
{
    static const auto part = expression(R"(\{(node|peer|term)\}|\s+|\w+|.)");
    QString pattern = QStringLiteral("(?i)");
    for (const auto& found : part.globalMatch(text)) {
        const QString piece = found.captured();
        if (found.capturedView(1) == u"term")
            pattern += QStringLiteral(R"((?<!\d)(?<term>\d++))");
        else if (found.capturedLength(1) > 0)
            pattern +=
                QStringLiteral(R"(%1(?<%2>\w++(?:[-.:]\w++)*))")
                    .arg(found.capturedStart() == 0 ? QStringLiteral("\\b") : QString(), found.captured(1));
        else if (piece == u"*")
            pattern += QStringLiteral(".*?");
        else
            pattern += piece[0].isSpace() ? QStringLiteral("\\s+") : QRegularExpression::escape(piece);
    }
    return text.back().isDigit() ? pattern + QStringLiteral("(?!\\d)") : pattern;
}

Result<Pattern> compilePattern(const std::string& source)
{
    const QString whole = withPlainSpaces(QString::fromStdString(source));
    const QString name = whole.section(u':', 0, 0).trimmed().toLower(),
                  text = whole.section(u':', 1).trimmed();
    std::optional<Meaning> meaning;
    std::string names;
    for (const auto& [word, each] : patternMeanings) {
        names.append(names.empty() ? "" : ", ").append(word);
        if (name == QLatin1String(word))
            meaning = each;
    }
    if (!meaning || text.isEmpty() || text.contains(u'\n'))
        return Error{files::ErrorText::tr(
                         "“%1” is not a pattern. Write a meaning (%2), a colon and the text of the line.")
                         .arg(source, names)};
    const QRegularExpression words(QStringLiteral("(*LIMIT_MATCH=1000000)")
                                   + (text.contains(u"(?") ? text : expandPlaceholders(text)));
    if (!words.isValid())
        return Error{files::ErrorText::tr("The pattern “%1” is not valid: %2")
                         .arg(source, words.errorString().toStdString())};
    const std::pair<const char*, bool> needs[] = {
        {"node", meaning != Meaning::RunStart && meaning != Meaning::Ignored},
        {"term", meaning == Meaning::None},
        {"peer", meaning == Meaning::Vote || meaning == Meaning::Send || meaning == Meaning::Receive},
    };
    for (const auto& [group, isNeeded] : needs) {
        if (isNeeded && !words.namedCaptureGroups().contains(QLatin1String(group)))
            return Error{files::ErrorText::tr("The pattern “%1” needs {%2}.").arg(source, group)};
    }
    return Pattern{*meaning, words};
}

// "2", "S2" and "node-2" get the id that the sentence reader gives them.
NodeId capturedNode(const QString& name, HostNames& names)
{
    static const auto numbered =
        expression(R"((?i)^(?:[snpr]|node|server|peer|raft|id|me)?[-_:]?(\d{1,12})$)");
    if (const auto found = numbered.match(name); found.hasMatch())
        return NodeId::numbered(found.captured(1).toULongLong());
    return name.isEmpty() ? NodeId() : names.of(name.toStdString());
}

} // namespace

Result<Ok> checkPattern(const std::string& pattern)
{
    if (const auto compiled = compilePattern(pattern); !compiled)
        return compiled.error();
    return Ok{};
}

Result<Ok> applyPatterns(Lines& lines, const Options& options, HostNames& names)
{
    for (const std::string& source : options.patterns) {
        const auto pattern = compilePattern(source);
        if (!pattern)
            return pattern.error();
        for (Line& line : lines) {
            if (line.isInterpreted || !options.progress(0))
                continue;
            const auto found = pattern->words.match(searchedPart(line.text));
            if (!found.isValid())
                return Error{files::ErrorText::tr("The pattern “%1” takes too long on line %2.")
                                 .arg(source, line.source.line)};
            if (!found.hasMatch())
                continue;
            line.isInterpreted = true;
            line.meaning = pattern->meaning;
            if (line.node.isEmpty())
                line.node = capturedNode(found.captured(u"node"), names);
            line.peer = capturedNode(found.captured(u"peer"), names);
            line.term = termFrom(found.captured(u"term"));
            line.evidence = line.term.isZero() ? Evidence::Change : Evidence::Proof;
        }
    }
    return Ok{};
}

std::string savedPatternsPath()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation).toStdString()
        + "/raftarium/log-patterns.txt";
}

Result<std::vector<std::string>> loadPatterns(const std::string& path)
{
    std::vector<std::string> patterns;
    if (path == savedPatternsPath() && !QFileInfo::exists(QString::fromStdString(path)))
        return patterns;
    constexpr std::size_t largest = 64 * files::limit::KiB;
    const auto read = files::readLines(path, largest, largest, [&](std::string_view line) -> Result<Ok> {
        if (line.empty() || line.starts_with('#'))
            return Ok{};
        if (const auto valid = checkPattern(patterns.emplace_back(line)); !valid)
            return files::cannotRead(path, valid.error().message);
        return Ok{};
    });
    if (!read)
        return read.error();
    return patterns;
}

Result<Ok> savePatterns(const std::string& path, const std::vector<std::string>& patterns)
{
    std::string text;
    for (const std::string& pattern : patterns)
        text.append(pattern).append("\n");
    if (auto made = files::makeFolder(QFileInfo(QString::fromStdString(path)).absolutePath().toStdString());
        !made)
        return made;
    return files::writeFile(path, text);
}

} // namespace raft::trace::logs
