// SPDX-License-Identifier: MIT
#pragma once

#include <concepts>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace raft {

// Words for a person, in UTF-8. The engine makes every sentence this way:
//     tr("%1 has %n entries", nullptr, count).arg(name)
// The calls are spelled as in Qt, so that lupdate collects them into the same .ts files as the window's.
// A translated text must never go into a trace, which is the same in every language.
class Text {
public:
    Text() = default;
    Text(const char* words) : m_words(words) { }
    Text(std::string words) : m_words(std::move(words)) { }
    explicit Text(std::string_view words) : m_words(words) { }

    // These follow the reader's language.
    static Text grouped(std::uint64_t number); // "1,234"
    enum class Digits : std::uint8_t { Plain, Grouped };
    static Text decimal(double number, int decimals, Digits digits = Digits::Plain);      // "2.50"
    static Text shortDecimal(double number, int decimals, Digits digits = Digits::Plain); // "2.5"
    static Text list(std::span<const Text> items);                                        // "a, b, and c"

    static Text number(std::integral auto number) { return std::to_string(number); }
    static Text join(std::span<const Text> items, const Text& separator);

    // Fills in the lowest of the placeholders %1 to %9. It takes one pass, so a "%2" in a value stays as it is.
    template <class... Values>
    Text arg(const Values&... values) const
    {
        return filled({spelled(values)...});
    }
    Text capitalized() const;

    bool isEmpty() const { return m_words.empty(); }
    void clear() { m_words.clear(); }
    bool contains(const Text& part) const { return m_words.contains(part.m_words); }
    const std::string& toStdString() const { return m_words; }
    operator const std::string&() const { return m_words; }
    operator std::string_view() const { return m_words; }
    // Widgets take a Text wherever they take a QString, although the engine does not know that class.
    template <class String>
        requires requires(std::u16string wide) { String::fromStdU16String(wide); }
    operator String() const
    {
        return String::fromStdString(m_words);
    }

    Text& operator+=(const Text& more)
    {
        m_words += more.m_words;
        return *this;
    }
    friend Text operator+(const Text& first, const Text& second) { return first.m_words + second.m_words; }
    friend bool operator==(const Text&, const Text&) = default;

private:
    static std::string spelled(std::string_view words) { return std::string(words); }
    static std::string spelled(std::integral auto number) { return std::to_string(number); }
    Text filled(std::initializer_list<std::string> values) const;

    std::string m_words;
};

using TextList = std::vector<Text>;

// `comment` tells equal sources apart. A count of 0 or more selects the plural form, and fills in %n, or %Ln
// with grouped digits. Any thread.
Text translate(const char* context, const char* source, const char* comment = nullptr, int count = -1);

} // namespace raft

// translations/update.py tells lupdate that these are Q_DECLARE_TR_FUNCTIONS, QT_TR_NOOP and QT_TRANSLATE_NOOP.
#define RAFT_TR_CONTEXT(context)                                                                             \
public:                                                                                                      \
    static raft::Text tr(const char* source, const char* comment = nullptr, int count = -1)                  \
    {                                                                                                        \
        return raft::translate(#context, source, comment, count);                                            \
    }                                                                                                        \
                                                                                                             \
private:
#define RAFT_TR_NOOP(source) source
#define RAFT_TRANSLATE_NOOP(context, source) source
