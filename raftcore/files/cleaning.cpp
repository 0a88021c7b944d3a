// SPDX-License-Identifier: MIT
#include "raftcore/files/cleaning.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/files/terminaltext.h"

#include <algorithm>

namespace raft::files {

namespace {

// The position of the quote that closes the string at `start`, or the end of the text.
std::size_t closingQuote(std::string_view text, std::size_t start)
{
    std::size_t end = start + 1;
    while (end < text.size() && text[end] != '"')
        end += text[end] == '\\' ? 2U : 1U;
    return end;
}

// An unclosed comment has length 0, so that the parser reports it with its line.
std::size_t commentLength(std::string_view text)
{
    if (text.starts_with("//") || text.starts_with('#'))
        return std::min(text.find('\n'), text.size());
    const std::size_t end = text.starts_with("/*") ? text.find("*/", 2) : std::string_view::npos;
    return end == std::string_view::npos ? 0 : end + 2;
}

} // namespace

void unifyLineBreaks(std::string& text)
{
    std::size_t kept = std::min(text.find('\r'), text.size());
    for (std::size_t next = kept; next < text.size(); ++next) {
        const std::string_view rest = std::string_view(text).substr(next);
        if (!rest.starts_with("\r\n") && !rest.starts_with("\r\r\n"))
            text[kept++] = text[next] == '\r' ? '\n' : text[next];
    }
    text.resize(kept);
}

void cleanLine(std::string& line)
{
    constexpr std::string_view mark = "\xEF\xBB\xBF"; // on any line, because files get concatenated
    removeEscapes(line);
    std::size_t start = 0;
    while (std::string_view(line).substr(start).starts_with(mark))
        start += mark.size();
    line.erase(0, start);
    line.resize(line.find_last_not_of(" \t\x1a") + 1); // DOS tools end a file with Ctrl+Z
}

std::string cleanText(std::string_view utf8)
{
    std::string lines(utf8), text, line;
    unifyLineBreaks(lines);
    text.reserve(lines.size());
    for (std::size_t start = 0; start < lines.size();) {
        const std::size_t end = std::min(lines.find('\n', start), lines.size());
        cleanLine(line.assign(lines, start, end - start));
        text += line;
        if (end < lines.size())
            text += '\n';
        start = end + 1;
    }
    return text;
}

Result<std::string> cleanJson(std::string_view utf8)
{
    std::string text = cleanText(utf8);
    if (static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) > limit::jsonLines)
        return Error{ErrorText::tr("the file has more than %1 lines").arg(limit::jsonLines)};
    std::size_t depth = 0, values = 0;
    bool isAfterValue = false;
    char* comma = nullptr; // the previous token, if it is a comma after a value
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '/' || text[i] == '#') {
            const std::size_t length = commentLength(std::string_view(text).substr(i));
            if (length == 0)
                break;
            std::replace_if(&text[i], &text[i] + length, [](char each) { return each != '\n'; }, ' ');
        }
        const char c = text[i];
        if (c == ' ' || c == '\t' || c == '\n')
            continue;
        const bool opens = c == '[' || c == '{', closes = c == ']' || c == '}';
        if (opens && ++depth > limit::jsonDepth)
            return Error{ErrorText::tr("the JSON is nested too deeply")};
        if ((opens || c == ',') && ++values > limit::jsonValues)
            return Error{ErrorText::tr("the JSON has more than %1 values").arg(limit::jsonValues)};
        if (closes && depth > 0)
            --depth;
        if (closes && comma)
            *comma = ' ';
        comma = c == ',' && isAfterValue ? &text[i] : nullptr;
        isAfterValue = !opens && c != ',' && c != ':';
        if (c == '"')
            i = closingQuote(text, i);
    }
    return text;
}

} // namespace raft::files
