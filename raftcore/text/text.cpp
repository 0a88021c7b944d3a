// SPDX-License-Identifier: MIT
#include "raftcore/text/text.h"

#include "raftcore/text/language.h"
#include "raftcore/text/utf8.h"

#include <array>
#include <charconv>
#include <cmath>

namespace raft {

namespace {

std::string withGroups(std::string digits)
{
    const std::string separator = Language::current().groupSeparator();
    for (std::size_t end = digits.size(); end > 3; end -= 3)
        digits.insert(end - 3, separator);
    return digits;
}

Text decimalText(double number, int decimals, Text::Digits style, bool keepsZeros)
{
    // People round 12.5 up to 13, and so does Qt. std::to_chars would round it to the even 12.
    const bool isTie = std::fmod(std::ldexp(std::abs(number), decimals + 1), 2) == 1;
    const double size = isTie ? std::nextafter(std::abs(number), HUGE_VAL) : std::abs(number);
    std::array<char, 400> buffer{}; // The largest double has 309 digits.
    const auto written =
        std::to_chars(buffer.data(), buffer.data() + buffer.size(), size, std::chars_format::fixed, decimals);
    std::string whole(buffer.data(), written.ptr), fraction;
    if (const std::size_t point = whole.find('.'); point != std::string::npos) {
        fraction = whole.substr(point + 1);
        whole.resize(point);
    }
    if (!keepsZeros)
        fraction.resize(fraction.find_last_not_of('0') + 1);
    return (number < 0 ? "-" : "") + (style == Text::Digits::Grouped ? withGroups(whole) : whole)
        + (fraction.empty() ? fraction : Language::current().decimalPoint() + fraction);
}

void replaceAll(std::string& words, std::string_view placeholder, const std::string& value)
{
    for (std::size_t at = words.find(placeholder); at != std::string::npos; at = words.find(placeholder, at))
        words.replace(at, placeholder.size(), value);
}

} // namespace

Text Text::grouped(std::uint64_t number)
{
    return number < 1'000 ? std::to_string(number) : withGroups(std::to_string(number));
}

Text Text::decimal(double number, int decimals, Digits digits)
{
    return decimalText(number, decimals, digits, true);
}

Text Text::shortDecimal(double number, int decimals, Digits digits)
{
    return decimalText(number, decimals, digits, false);
}

Text Text::list(std::span<const Text> items)
{
    return Language::current().list(items);
}

Text Text::join(std::span<const Text> items, const Text& separator)
{
    Text all;
    for (const Text& item : items) {
        if (&item != items.data())
            all += separator;
        all += item;
    }
    return all;
}

Text Text::filled(std::initializer_list<std::string> values) const
{
    const auto placeholderAt = [this](std::size_t at) -> std::size_t { // 0 if there is none
        const char digit = m_words[at] == '%' ? m_words[at + 1] : '0';
        return digit >= '1' && digit <= '9' ? static_cast<std::size_t>(digit - '0') : 0;
    };
    std::array<bool, 10> isUsed{};
    for (std::size_t at = 0; at < m_words.size(); ++at)
        isUsed[placeholderAt(at)] = true;
    std::array<const std::string*, 10> valueOf{};
    const std::string* next = values.begin();
    for (std::size_t number = 1; number < isUsed.size() && next != values.end(); ++number)
        valueOf[number] = isUsed[number] ? next++ : nullptr;
    std::string words;
    for (std::size_t at = 0; at < m_words.size(); ++at) {
        if (const std::string* value = valueOf[placeholderAt(at)]) {
            words += *value;
            ++at;
        } else {
            words += m_words[at];
        }
    }
    return words;
}

// Our sentences begin with a Latin-1, Greek or Cyrillic letter, or with one that has no case.
Text Text::capitalized() const
{
    if (isEmpty())
        return {};
    std::string_view rest = m_words;
    const char32_t first = takeCharacter(rest);
    const bool isLower = (first >= U'a' && first <= U'z') || (first >= U'à' && first <= U'þ' && first != U'÷')
        || (first >= U'α' && first <= U'ω') || (first >= U'а' && first <= U'я');
    std::string words;
    appendUtf8(words, isLower ? first - 0x20 : first);
    return words.append(rest);
}

Text translate(const char* context, const char* source, const char* comment, int count)
{
    if (source == nullptr)
        return {};
    std::string words = Language::current().translation(context, source, comment, count);
    if (count >= 0) {
        replaceAll(words, "%n", std::to_string(count));
        replaceAll(words, "%Ln", Text::grouped(static_cast<std::uint64_t>(count)));
    }
    return words;
}

} // namespace raft
