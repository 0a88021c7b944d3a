// SPDX-License-Identifier: MIT
#include "raftcore/text/catalog.h"

#include "raftcore/text/utf8.h"

#include <utility>

// A .qm file is a signature and a row of fields. A field has a tag of one byte, a big-endian size of four, and its
// contents. The field with the messages is such a row again, in which a bare tag ends each message.
namespace raft {

namespace {

constexpr std::string_view qmSignature = "\x3c\xb8\x64\x18\xca\xef\x9c\x95\xcd\x21\x1c\xbf\x60\xa1\xbd\xdd";

enum QmTag : std::uint8_t {
    EndOfMessage = 1,
    PluralForm = 3,
    Source = 6,
    Context = 7,
    Comment = 8,
    Messages = 0x69,
    PluralRules = 0x88,
};

// Missing bytes count as zeros.
std::uint32_t takeNumber(std::string_view& bytes, std::size_t size)
{
    std::uint32_t number = 0;
    for (const char byte : bytes.substr(0, size))
        number = (number << 8U) | static_cast<unsigned char>(byte);
    bytes.remove_prefix(std::min(size, bytes.size()));
    return number;
}

std::optional<std::string_view> takeContents(std::string_view& bytes)
{
    constexpr std::uint32_t nullString = 0xFFFF'FFFF;
    if (bytes.size() < 4)
        return std::nullopt;
    const std::uint32_t size = takeNumber(bytes, 4);
    if (size == nullString)
        return std::string_view();
    if (size > bytes.size())
        return std::nullopt;
    return std::exchange(bytes, bytes.substr(size)).substr(0, size);
}

std::string fromUtf16(std::string_view bytes)
{
    std::string words;
    while (!bytes.empty()) {
        char32_t character = takeNumber(bytes, 2);
        if (character >= 0xD800 && character < 0xDC00)
            character = 0x10000 + ((character & 0x3FFU) << 10U) + (takeNumber(bytes, 2) & 0x3FFU);
        appendUtf8(words, character);
    }
    return words;
}

// A test is an operation and one operand, or two for a range. Flags select the digits that it looks at.
bool takeTest(std::string_view& rules, std::uint32_t count)
{
    constexpr std::uint32_t equal = 1, less = 2, atMost = 3, operations = 7;
    constexpr std::uint32_t negated = 0x08, lastDigit = 0x10, lastTwoDigits = 0x20, firstGroup = 0x40;
    const std::uint32_t code = takeNumber(rules, 1), operation = code & operations;
    const std::uint32_t operand = takeNumber(rules, 1);
    if ((code & (lastDigit | lastTwoDigits)) != 0)
        count %= (code & lastDigit) != 0 ? 10U : 100U;
    while ((code & firstGroup) != 0 && count >= 1'000)
        count /= 1'000;
    const bool holds = operation == equal ? count == operand
        : operation == less               ? count < operand
        : operation == atMost             ? count <= operand
                                          : count <= takeNumber(rules, 1) && count >= operand;
    return holds != ((code & negated) != 0);
}

} // namespace

std::optional<Catalog> Catalog::fromQm(std::string_view bytes)
{
    if (!bytes.starts_with(qmSignature))
        return std::nullopt;
    bytes.remove_prefix(qmSignature.size());
    Catalog catalog;
    while (!bytes.empty()) {
        const std::uint32_t tag = takeNumber(bytes, 1);
        const auto contents = takeContents(bytes);
        if (!contents || (tag == Messages && !catalog.readMessages(*contents)))
            return std::nullopt;
        if (tag == PluralRules)
            catalog.m_pluralRules = *contents;
    }
    return catalog;
}

std::string Catalog::withoutIndex(std::string_view qm)
{
    std::string kept(qm.substr(0, qmSignature.size()));
    for (qm.remove_prefix(kept.size()); !qm.empty();) {
        const std::string_view field = qm;
        const std::uint32_t tag = takeNumber(qm, 1);
        if (!takeContents(qm))
            return {};
        if (tag == Messages || tag == PluralRules)
            kept += field.substr(0, field.size() - qm.size());
    }
    return kept;
}

bool Catalog::readMessages(std::string_view bytes)
{
    Key key;
    std::vector<std::string> forms;
    while (!bytes.empty()) {
        const std::uint32_t tag = takeNumber(bytes, 1);
        if (tag == EndOfMessage) {
            m_forms.emplace(std::exchange(key, {}), std::exchange(forms, {}));
            continue;
        }
        const auto contents = takeContents(bytes);
        if (!contents)
            return false;
        if (tag == PluralForm)
            forms.push_back(fromUtf16(*contents));
        else if (tag == Context)
            std::get<0>(key) = *contents;
        else if (tag == Source)
            std::get<1>(key) = *contents;
        else if (tag == Comment)
            std::get<2>(key) = *contents;
    }
    return true;
}

// Each form but the last has a rule: tests that are joined by "and", which binds more tightly, and by "or".
std::size_t Catalog::pluralForm(int count) const
{
    constexpr std::uint32_t andNext = 0xFD, orNext = 0xFE;
    std::size_t form = 0;
    bool allHold = true;
    for (std::string_view rules = m_pluralRules; count >= 0 && !rules.empty();) {
        allHold = takeTest(rules, static_cast<std::uint32_t>(count)) && allHold;
        const std::uint32_t joint = takeNumber(rules, 1);
        if (joint == andNext)
            continue;
        if (std::exchange(allHold, true))
            break;
        if (joint != orNext)
            ++form;
    }
    return form;
}

std::string Catalog::translation(const char* context, const char* source, const char* comment,
                                 int count) const
{
    // lrelease leaves out a comment that is not needed to tell messages apart.
    auto found = m_forms.find(Key(context, source, comment != nullptr ? comment : ""));
    if (found == m_forms.end())
        found = m_forms.find(Key(context, source, ""));
    const std::size_t form = pluralForm(count);
    const bool isThere =
        found != m_forms.end() && form < found->second.size() && !found->second[form].empty();
    return isThere ? found->second[form] : source;
}

std::string Catalog::decimalPoint() const
{
    return translate("raft::Catalog", ".", "the decimal point");
}

std::string Catalog::groupSeparator() const
{
    return translate("raft::Catalog", ",", "between thousands");
}

Text Catalog::list(std::span<const Text> items) const
{
    if (items.size() < 2)
        return Text::join(items, {});
    const Text pattern = items.size() == 2
        ? translate("raft::Catalog", "%1 and %2", "a list of two")
        : translate("raft::Catalog", "%1, and %2", "the end of a longer list");
    const Text separator = translate("raft::Catalog", ", ", "between the items of a list");
    return pattern.arg(Text::join(items.first(items.size() - 1), separator), items.back());
}

} // namespace raft
