// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/commands.h"

#include "raftcore/text/ascii.h"
#include "raftcore/text/utf8.h"

#include <algorithm>
#include <array>

namespace raft::position {

using namespace std::string_view_literals;

namespace {

std::string_view without(std::string_view text, std::string_view leading)
{
    return text.substr(std::min(text.find_first_not_of(leading), text.size()));
}

// Latin, Greek, Cyrillic or Chinese; a dash or a bracket of another script is none.
bool beginsWithLetter(std::string_view text)
{
    const char32_t first = text.empty() ? 0 : takeCharacter(text);
    return (first >= 'a' && first <= 'z') || (first >= 'A' && first <= 'Z')
        || (first >= U'\u00C0' && first < U'\u0500') || (first >= U'\u4E00' && first < U'\uA000');
}

// "2:" or "T2:"; also "2 mov", if only a blank has joined the previous command to its term
bool beginsEntry(std::string_view text, char joint)
{
    const std::string_view number = without(text, "Tt");
    const std::string_view rest = without(number, "0123456789");
    return rest.size() < number.size()
        && (rest.starts_with(':')
            || (joint == ' ' && rest.starts_with(' ') && beginsWithLetter(without(rest, " "))));
}

// The length of "cmd:" or "command =", if the text begins with such a key.
std::size_t keyLength(std::string_view text)
{
    const std::string_view word = without(text, "\"'");
    for (const std::string_view key : {"command", "cmd", "op", "value", "data"}) {
        const std::string_view rest = without(word.substr(std::min(key.size(), word.size())), "\"' ");
        if (toAsciiLower(word.substr(0, key.size())) == key && !rest.empty() && ":="sv.contains(rest.front()))
            return text.size() - without(rest.substr(1), " ").size();
    }
    return 0;
}

constexpr std::array<std::string_view, 4> assignmentSigns{"\u2190", "<-", ":=", "="};

// Where the value begins in "x←3", "x<-y" or "x = 3", as in the figures of the paper; 0 in any other text.
std::size_t assignedValueAt(std::string_view text)
{
    const std::string_view rest = beginsWithLetter(text) ? without(text.substr(1), " ") : "";
    for (const std::string_view sign : assignmentSigns) {
        if (!rest.starts_with(sign))
            continue;
        const std::string_view value = without(rest.substr(sign.size()), " ");
        if (!value.empty() && "0123456789"sv.contains(value.front()))
            return text.size() - value.size();
        return rest.size() + 1 == text.size() ? 1 + sign.size() : 0; // "a <- leader" points to a word.
    }
    return 0;
}

// In "[2: add (T1)]", "[2: add term=1]" and "[2:add@1]", the first number is no term.
bool mentionsTerm(std::string_view command)
{
    const std::string text = toAsciiLower(command);
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string_view rest = std::string_view(text).substr(i);
        const bool beginsWord = i == 0 || " ([{"sv.contains(text[i - 1]);
        const bool digitFollows = rest.size() > 1 && "0123456789"sv.contains(rest[1]);
        if ((rest.front() == '@' && digitFollows)
            || (beginsWord && (rest.starts_with("term") || (rest.front() == 't' && digitFollows))))
            return true;
    }
    return false;
}

// A command ends with its bracket, its cell or its line, and at a comma. It has blanks only inside brackets or
// quotes, and around the sign of an assignment.
std::size_t endOfCommand(std::string_view text, std::string_view bracket, char joint)
{
    int depth = 0;
    char quote = 0;
    std::size_t end = assignedValueAt(text);
    for (; end < text.size() && !"\n\r\t"sv.contains(text[end]); ++end) {
        const char character = text[end];
        if (quote != 0 || "\"'"sv.contains(character)) {
            quote = quote == 0 ? character : quote == character ? '\0' : quote;
            continue;
        }
        depth += "([{"sv.contains(character) ? 1 : ")]}"sv.contains(character) ? -1 : 0;
        const bool endsAtBlank = bracket.empty() || beginsEntry(without(text.substr(end), " "), joint);
        if (depth < 0 || (bracket == "<" && character == '>') || text.substr(end).starts_with("\u27E9")
            || (depth == 0
                && ((bracket.empty() ? ",;|/"sv : ",;|"sv).contains(character)
                    || (character == ' ' && endsAtBlank))))
            break;
    }
    return text.substr(0, end).find_last_not_of(' ') + 1;
}

} // namespace

WrittenCommand commandAfterTerm(std::string_view rest, std::string_view bracket, bool isFirst,
                                bool takesAnyWord)
{
    std::string_view text = without(rest, " ");
    // Outside an entry's brackets, a bar separates cells or logs.
    const char joint =
        !text.empty() && (isFirst ? ":,(|"sv : ":,("sv).contains(text.front()) ? text.front() : ' ';
    text = without(text.substr(joint == ' ' ? 0 : 1), " ");
    const std::size_t key = keyLength(text);
    const bool isJoined = joint == ':' && (!bracket.empty() || text.data() == rest.data() + 1);
    const bool isMarked = key > 0 || isJoined || assignedValueAt(text) > 0;
    const bool mayFollow =
        isMarked || joint == '(' || (isFirst && joint != ':') || (takesAnyWord && joint == ' ');
    text.remove_prefix(key);
    const bool isText = beginsWithLetter(without(text, "\"'"));
    if (!mayFollow || (key == 0 && !isText) || text.data() == rest.data())
        return {};
    const std::size_t end = endOfCommand(text,
                                         joint == '('                   ? "("
                                             : joint == ' ' && !isFirst ? ""
                                                                        : bracket,
                                         joint);
    if (end == 0 || mentionsTerm(text.substr(0, end))
        || (joint == '(' && !without(text.substr(end), " ").starts_with(')')))
        return {};
    const std::string_view after = joint == '(' ? without(text.substr(end), " ").substr(1) : text.substr(end);
    return {text.substr(0, end), rest.size() - after.size(), !isMarked && " ("sv.contains(joint)};
}

std::string normalizedCommand(std::string command)
{
    for (const std::string_view sign : assignmentSigns) {
        if (const std::size_t at = command.find(sign); at != std::string::npos)
            command.replace(at, sign.size(), "=");
    }
    std::erase_if(command, [](char each) { return "\"'"sv.contains(each); });
    const auto isOfWord = [](char each) {
        return "0123456789abcdefghijklmnopqrstuvwxyz"sv.contains(toAsciiLower(each));
    };
    std::string normalized;
    for (std::size_t i = 0; i < command.size(); ++i) {
        const bool isBetweenWords = !normalized.empty() && isOfWord(normalized.back())
            && i + 1 < command.size() && isOfWord(command[i + 1]);
        if (command[i] != ' ' || isBetweenWords)
            normalized += command[i];
    }
    return normalized;
}

} // namespace raft::position
