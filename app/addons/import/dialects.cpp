// SPDX-License-Identifier: MIT
// Lines with fixed wording: Go's test runner and our own exports.
#include "app/addons/import/phrases.h"

namespace raft::trace::logs {

bool mentions(const Line& line, std::string_view part)
{
    return line.text.contains(part);
}

QRegularExpressionMatch matchPhrase(const std::vector<Phrase>& phrases, const QString& text, Line& line)
{
    for (const Phrase& phrase : phrases) {
        auto found = phrase.words.match(text);
        if (!found.hasMatch())
            continue;
        line.meaning = phrase.meaning == Meaning::None ? roleNamed(found.captured(u"role")) : phrase.meaning;
        line.term = termFrom(found.captured(u"term"));
        line.evidence = line.term.isZero() ? Evidence::Change : Evidence::Proof;
        return found;
    }
    return {};
}

void giveToOnlyWriter(Lines& lines)
{
    const std::set<NodeId> writers = writersOf(lines);
    for (Line& line : lines) {
        if (writers.size() == 1 && line.node.isEmpty() && (line.time || line.hasFixedWords)
            && !line.isInterpreted)
            line.node = *writers.begin();
        if (line.node.isEmpty() && !line.isInterpreted) {
            line.forget();
            line.peer = NodeId();
        }
    }
}

// Panics, timeouts and the race detector print stacks, whose frames name functions such as becomeLeader.
void readStackTraces(Lines& lines)
{
    // "\t/lab/raft.go:88 +0x1d". Inlined calls have no offset.
    static const auto location = expression(R"((?:^\s*\S+\.(?:go|s):\d+\s*$|[\w\]] ?\+0x[\da-f]+\b))");
    // Other output may come between a frame and its location, so the usual forms are recognized alone:
    // "lab/raft.(*Raft).becomeLeader(0xc0001a, ...)", "created by lab/raft.Make" and "goroutine 7 [running]:".
    static const auto frame = expression(
        R"((?:\.\(\*\w+(?:\[\.\.\.\])?\)\.[\w.-]+\((?:0x[\da-f]+|[{}, ?._])*\)|\w\.\w+\(\{?0x(?:0x|[\da-f{}, ?._])*\)|)"
        R"(\bcreated by \S+\.\S+(?: in goroutine \d+)?|\bgoroutine \d+ (?:\w+=\S+ )*\[[^\]]+\]:|)"
        R"((?:\bat 0x[\da-f]+ by (?:main )?goroutine(?: \d+)?|\bGoroutine \d+ \(\w+\) created at):)\s*$)");
    static const auto call = expression(R"(^\s*\S+\.\S+\((?:\.\.\.)?\)\s*$)"); // "main.becomeLeader()"
    for (std::size_t i = 0; i < lines.size(); ++i) {
        Line& line = lines[i];
        if (!mentions(line, "0x") && !mentions(line, ".go:") && !mentions(line, ".(*")
            && !mentions(line, "oroutine ") && !mentions(line, "created by "))
            continue;
        const QString text = searchedPart(line.text);
        const bool isLocation = text.contains(location);
        line.isInterpreted = isLocation || text.contains(frame);
        if (isLocation && i > 0 && searchedPart(lines[i - 1].text).contains(call))
            lines[i - 1].isInterpreted = true;
    }
}

Term termWithRivals(const Line& line)
{
    static const auto verdict = expression(R"(\bterm (\d+) has \d+ \(>1\) leaders)");
    return mentions(line, "(>1)") ? termFrom(verdict.match(searchedPart(line.text)).captured(1)) : Term();
}

void readTestLines(Lines& lines)
{
    static const std::vector<Phrase> phrases{
        {Meaning::RunStart,
         expression(
             R"(^\W*(?:(?:TEST|INFO) |\w+\.go:\d+: )?(?|(Test ?(?:\([^)]{1,20}\):?|:) .*?)\s*(?:\.\.\..*)?$|RUN +(Test\S+)))")},
        {Meaning::RunStart,
         expression(R"((Test \(\d[A-D]\): .*?) ?\.\.\.)")}, // after a line without its break
        {Meaning::Passed, expression(R"(\.\.\. Passed|^--- PASS: (\S+)|^PASS$|^ok\s+\S+\s+[\d.]+s$)")},
        {Meaning::Failed,
         expression(
             R"(^--- FAIL: (\S+)|^FAIL(?:$|\s+\S+\s+[\d.]+s$)|^(?:panic|Fatal|fatal error): |^exit status \d)")},
    };
    // The labs end a test's name with dots, and students' own remarks often imitate the rest of that line.
    const auto isTitle = [](const Line& line) {
        return line.words.starts_with("Test") && mentions(line, "...");
    };
    const bool hasTitles = std::any_of(lines.begin(), lines.end(), isTitle);
    for (Line& line : lines) {
        line.isInterpreted = line.isInterpreted || !termWithRivals(line).isZero(); // no node wrote it
        if (hasTitles && line.words.starts_with("Test") && !isTitle(line))
            continue;
        const QString text = searchedPart(std::string_view(line.words).substr(0, 200));
        if (const auto found = matchPhrase(phrases, text, line); found.hasMatch()) {
            line.words = found.captured(1).toStdString(); // the test's name
            line.isInterpreted = true;
        }
    }
}

std::string_view afterNode(const Line& line)
{
    const std::string_view words = line.words;
    const std::size_t end = 5 + line.node.size();
    const bool hasPrefix = words.size() > end && words[4] == ' ' && words[end] == ' '
        && words.substr(5).starts_with(line.node.view());
    return hasPrefix ? words.substr(end + 1) : words;
}

void readExportedLines(Lines& lines)
{
    static const auto prefix = expression(R"(^[A-Z][A-Z\d]{3} (S\d{1,6}) )");
    static const std::vector<Phrase> anywhere{
        {Meaning::LogChange,
         expression(R"(^(?:appends entry \d+ of term \d+: |truncates its log from \d|commits up to \d))")},
        {Meaning::Up, expression(R"(^starts in term (?<term>\d+) with a log up to \d)")},
        {Meaning::Down, expression(R"(^stops(?:$| \(|: ))")},
        {Meaning::Loss, expression(R"(^never gets from (?<peer>S\d+) .* \([a-z-]+\)$)")},
    };
    static const std::vector<Phrase> inExports{
        {Meaning::Send, expression(R"(^-> (?<peer>S\d+) )")},
        {Meaning::Receive, expression(R"(^<- (?<peer>S\d+) )")},
        {Meaning::None, expression(R"(^becomes (?<role>\w+) of term (?<term>\d+))")},
        {Meaning::None, expression(R"(^goes from term \d+ to term (?<term>\d+))")},
        {Meaning::Vote, expression(R"(^grants (?<peer>\S+) its vote in term (?<term>\d+))")},
        {Meaning::Denial, expression(R"(^refuses (?<peer>\S+) its vote in term (?<term>\d+))")},
    };
    static const auto ownMessage = expression(
        R"((?:(?:Pre|Request)Vote term \d+, last|(?:Heartbeat|AppendEntries) term \d+, prev) \d+ \(term \d+\))");
    const bool isExport = std::any_of(lines.begin(), lines.end(), [](const Line& line) {
        return mentions(line, " (term ") && searchedPart(line.words).contains(ownMessage);
    });
    for (Line& line : lines) {
        if (line.isInterpreted)
            continue;
        QString text = searchedPart(line.words);
        NodeId node = line.node;
        if (const auto start = prefix.match(text); start.hasMatch() && node.isEmpty()) {
            node = NodeId(start.captured(1).toStdString());
            text.remove(0, start.capturedLength());
        }
        line.isInterpreted = isExport;
        if (node.isEmpty())
            continue;
        auto found = matchPhrase(anywhere, text, line);
        if (!found.hasMatch() && isExport)
            found = matchPhrase(inExports, text, line);
        if (!found.hasMatch() && !isExport)
            continue;
        line.node = node;
        line.peer = NodeId::parse(found.captured(u"peer").toStdString()).value_or(NodeId());
        line.isInterpreted = line.isExported = true;
    }
}

} // namespace raft::trace::logs
