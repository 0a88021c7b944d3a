// SPDX-License-Identifier: MIT
#include "raftcore/files/decoder.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"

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

std::string cleanText(std::string_view bytes)
{
    std::string decoded, text, line;
    Decoder decoder;
    decoder.add(bytes, decoded);
    decoder.finish(decoded);
    text.reserve(decoded.size());
    for (std::size_t start = 0; start < decoded.size();) {
        const std::size_t end = std::min(decoded.find('\n', start), decoded.size());
        cleanLine(line.assign(decoded, start, end - start));
        text += line;
        if (end < decoded.size())
            text += '\n';
        start = end + 1;
    }
    return text;
}

Result<std::string> cleanJson(std::string_view bytes)
{
    std::string text = cleanText(bytes);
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
