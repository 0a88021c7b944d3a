// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/text.h"

#include "raftcore/text/utf8.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace ui::text {

namespace {

struct Tr {
    RAFT_TR_CONTEXT(ui::text)
};

constexpr char32_t beginIsolate = 0x2068, endIsolate = 0x2069;

// One character more than `maxChars` is enough to see that a text is too long.
std::u32string firstCharacters(std::string_view& bytes, std::size_t maxChars)
{
    std::u32string characters;
    while (!bytes.empty() && characters.size() <= maxChars)
        characters += raft::takeCharacter(bytes);
    return characters;
}

// Joiners and direction marks are harmless: Persian, Hebrew, Indic scripts and emoji need them.
bool isHarmless(char32_t c)
{
    const bool controlsLayout = (c >= 0x2028 && c <= 0x202E) || (c >= 0x2066 && c <= 0x206F) || (c >= 0xFFF9 && c <= 0xFFFB);
    const bool isNoCharacter = (c >= 0xFDD0 && c <= 0xFDEF) || (c & 0xFFFEU) == 0xFFFE;
    return !controlsLayout && !isNoCharacter && c >= 0x20 && (c < 0x7F || c > 0x9F);
}

// The blocks that Unicode reserves for such scripts, and the right-to-left mark.
bool isRightToLeft(char32_t c)
{
    return (c >= 0x590 && c <= 0x8FF) || c == 0x200F || (c >= 0xFB1D && c <= 0xFDFF) || (c >= 0xFE70 && c <= 0xFEFC)
        || (c >= 0x10800 && c <= 0x10FFF) || (c >= 0x1E800 && c <= 0x1EFFF);
}

// Words written from right to left do not turn the sentence around them (Unicode's isolates).
Text shortenedAndIsolated(std::u32string text, std::size_t maxChars)
{
    if (text.size() > maxChars)
        text = text.substr(0, maxChars - 1) + U'…';
    if (std::any_of(text.begin(), text.end(), isRightToLeft))
        text = beginIsolate + text + endIsolate;
    std::string bytes;
    for (const char32_t c : text)
        raft::appendUtf8(bytes, c);
    return bytes;
}

Text inHex(std::string_view bytes)
{
    constexpr std::size_t most = 12;
    constexpr std::string_view digits = "0123456789abcdef";
    std::string text = "0x";
    for (const char byte : bytes.substr(0, most))
        text.append({digits[static_cast<unsigned char>(byte) >> 4U], digits[static_cast<unsigned char>(byte) & 0xFU]});
    return bytes.size() > most ? text + "…" : text;
}

TextList namesOf(std::span<const raft::NodeId> list)
{
    return list | std::views::transform([](const raft::NodeId& node) { return of(node); })
        | std::ranges::to<TextList>();
}

} // namespace

Text nodes(std::span<const raft::NodeId> list)
{
    return list.empty() ? raft::translate("ui::text", "none") : Text::list(namesOf(list));
}

Text twoSentences(const Text& first, const Text& second)
{
    return first.isEmpty() || second.isEmpty() ? first + second : raft::translate("ui::text", "%1 %2", "two sentences").arg(first, second);
}

Text nodesInShort(std::span<const raft::NodeId> list)
{
    constexpr std::size_t most = 10, told = 8;
    if (list.size() <= most)
        return nodes(list);
    TextList names = namesOf(list.first(told));
    const int others = static_cast<int>(list.size() - told);
    names.push_back(raft::translate("ui::text", "%n more", "nodes, at the end of a list behind “on”", others));
    return Text::list(names);
}

Text duration(raft::Duration value)
{
    const double us = static_cast<double>(value.count());
    if (us < 0)
        return "−" + duration(-value);
    if (us < 1'000)
        return raft::translate("ui::text", "%1 µs").arg(value.count());
    if (us < 999'500) // More would be rounded to 1000 ms.
        return raft::translate("ui::text", "%1 ms").arg(Text::shortDecimal(us / 1e3, us < 10'000 ? 1 : 0));
    if (us < 60'000'000)
        return raft::translate("ui::text", "%1 s").arg(Text::shortDecimal(us / 1e6, us < 10'000'000 ? 2 : 1));
    const std::int64_t seconds = value.count() / 1'000'000;
    return raft::translate("ui::text", "%1 min %2 s").arg(seconds / 60, seconds % 60);
}

Text percent(std::uint64_t ppm)
{
    return Text::shortDecimal(static_cast<double>(ppm) / 1e4, 4, Text::Digits::Grouped);
}

Text bytes(std::uint64_t count)
{
    if (count == 1)
        return raft::translate("ui::text", "1 byte");
    if (count < 1'024)
        return raft::translate("ui::text", "%1 bytes").arg(of(count));
    constexpr std::array units{" KiB", " MiB", " GiB", " TiB", " PiB", " EiB"};
    double size = static_cast<double>(count) / 1'024;
    std::size_t unit = 0;
    for (; size >= 1'024; ++unit)
        size /= 1'024;
    return Text::decimal(size, count < 10'000 ? 0 : 1, Text::Digits::Grouped) + units[unit];
}

Text standing(raft::Index index, raft::Index committed, raft::Index durable)
{
    return index <= committed ? Tr::tr("committed") : index <= durable ? Tr::tr("durable, not known to be committed") : Tr::tr("written, not yet durable");
}

Text clock(raft::Time time)
{
    return Tr::tr("%1 s").arg(Text::decimal(static_cast<double>(time.count()) / 1e6, 3));
}

Text data(std::string_view bytes, std::size_t maxChars)
{
    std::string_view rest = bytes;
    std::u32string text = firstCharacters(rest, maxChars * 4);
    std::replace(text.begin(), text.end(), U'\n', U'↵');
    std::replace(text.begin(), text.end(), U'\t', U' ');
    if (!raft::isUtf8(bytes.substr(0, bytes.size() - rest.size())) || !std::all_of(text.begin(), text.end(), isHarmless))
        return inHex(bytes);
    return raft::translate("ui::text", "“%1”").arg(shortenedAndIsolated(std::move(text), maxChars));
}

Text plain(std::string_view bytes, std::size_t maxChars)
{
    std::u32string text;
    for (const char32_t c : firstCharacters(bytes, maxChars * 4)) {
        if (c == beginIsolate || c == endIsolate)
            continue; // The text may have passed through here before.
        const bool space = c == U'\n' || c == U'\t' || c == U'\r';
        text += space ? U' ' : isHarmless(c) ? c : raft::replacementCharacter;
    }
    return shortenedAndIsolated(std::move(text), maxChars);
}

} // namespace ui::text
