// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/pasted.h"

#include "raftcore/text/ascii.h"
#include "raftcore/text/utf8.h"

#include <algorithm>

namespace raft::position {

namespace {

// The engine of the web page has no Unicode tables, so these are spelled out. Each character stays one character, which
// keeps the columns of a table aligned.
char32_t plainCharacterOf(char32_t character)
{
    const auto isIn = [character](char32_t first, char32_t last) {
        return character >= first && character <= last;
    };
    if (isIn(U'！', U'～')) // The full-width forms are in the order of ASCII.
        return character - U'！' + U'!';
    if (isIn(0x2000, 0x200F) || isIn(0x202A, 0x202F) || isIn(0x205F, 0x2069) || character == 0x3000
        || character == 0xA0)
        return U' ';
    constexpr std::u32string_view foreign = U"、､。｡【】〔〕〖〗〈〉《》「」『』‘’‐‑‒―";
    constexpr std::u32string_view ascii = U",,..[][][]<><>\"\"\"\"''----";
    static_assert(foreign.size() == ascii.size());
    const std::size_t place = foreign.find(character);
    return place == std::u32string_view::npos ? character : ascii[place];
}

std::string_view withoutLeading(std::string_view text, std::string_view characters)
{
    return text.substr(std::min(text.find_first_not_of(characters), text.size()));
}

// "```", "~~~ text" or "```c++". Anything but one word after the marks is a log, as some chats allow.
bool isFence(std::string_view line)
{
    line = withoutLeading(line, " \t");
    if (!line.starts_with("```") && !line.starts_with("~~~"))
        return false;
    const std::string language = toAsciiLower(withoutLeading(line, "`~ \t"));
    const std::string_view rest = withoutLeading(language, "abcdefghijklmnopqrstuvwxyz0123456789+#-_.");
    return language.empty() || (language.front() >= 'a' && withoutLeading(rest, " \t").empty());
}

} // namespace

std::string plainTextOf(std::string_view pasted)
{
    if (pasted.starts_with("\uFEFF"))
        takeCharacter(pasted);
    std::string narrow;
    while (!pasted.empty())
        appendUtf8(narrow, plainCharacterOf(takeCharacter(pasted)));
    std::string plain;
    for (std::string_view rest = narrow; !rest.empty();) {
        const std::size_t end = std::min(rest.find_first_of("\r\n"), rest.size());
        std::string_view line = rest.substr(0, end);
        while (line.starts_with('>'))
            line.remove_prefix(line.starts_with("> ") ? 2 : 1);
        plain.append(isFence(line) ? "" : line).append(rest.substr(end, 1));
        rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    return plain;
}

} // namespace raft::position
