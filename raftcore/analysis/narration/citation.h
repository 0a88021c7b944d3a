// SPDX-License-Identifier: MIT
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace raft {

// A section of one of Raft's sources. It can only name a section that exists, or be empty.
// Citations sort in reading order, the paper first.
class Citation {
public:
    enum class Document : std::uint8_t {
        None,
        Paper, // Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)"
        Dissertation, // Ongaro, "Consensus: Bridging Theory and Practice"
        Erratum,      // the dissertation as corrected in 2015
    };

    constexpr Citation() = default;

    static constexpr std::optional<Citation> find(Document document, std::string_view section)
    {
        const auto all = sectionsOf(document);
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (all[i] == section)
                return Citation(document, i);
        }
        return std::nullopt;
    }

    // Accepts exactly what toString() writes.
    static std::optional<Citation> fromString(std::string_view text)
    {
        for (const Document document : {Document::Paper, Document::Dissertation, Document::Erratum}) {
            for (std::size_t i = 0; i < sectionsOf(document).size(); ++i) {
                if (const Citation citation(document, i); citation.toString() == text)
                    return citation;
            }
        }
        return std::nullopt;
    }

    constexpr bool isEmpty() const { return m_document == Document::None; }
    constexpr Document document() const { return m_document; }
    constexpr std::string_view section() const
    {
        return isEmpty() ? std::string_view() : sectionsOf(m_document)[m_position];
    }

    // The form used in files: "§5.2", "dissertation §9.6".
    std::string toString() const
    {
        if (isEmpty())
            return {};
        std::string text = m_document == Document::Paper ? "§" : "dissertation §";
        text += section();
        if (m_document == Document::Erratum)
            text += " (erratum of 2015)";
        return text;
    }

    friend constexpr auto operator<=>(const Citation&, const Citation&) = default;

private:
    constexpr Citation(Document document, std::size_t position)
        : m_document(document)
        , m_position(static_cast<std::uint8_t>(position))
    { }

    static constexpr auto paperSections = std::to_array<std::string_view>(
        {"1",   "2",   "3", "4", "5", "5.1", "5.2", "5.3", "5.4", "5.4.1", "5.4.2", "5.4.3",
         "5.5", "5.6", "6", "7", "8", "9",   "9.1", "9.2", "9.3", "10",    "11"});
    static constexpr auto dissertationSections = std::to_array<std::string_view>(
        {"1",    "2",      "2.1",    "2.2",    "2.3",    "3",      "3.1",    "3.2",    "3.3",    "3.4",
         "3.5",  "3.6",    "3.6.1",  "3.6.2",  "3.6.3",  "3.7",    "3.8",    "3.9",    "3.10",   "3.11",
         "4",    "4.1",    "4.2",    "4.2.1",  "4.2.2",  "4.2.3",  "4.2.4",  "4.3",    "4.4",    "4.5",
         "5",    "5.1",    "5.1.1",  "5.1.2",  "5.1.3",  "5.2",    "5.3",    "5.3.1",  "5.3.2",  "5.3.3",
         "5.4",  "5.4.1",  "5.4.2",  "5.5",    "6",      "6.1",    "6.2",    "6.3",    "6.4",    "6.4.1",
         "6.5",  "7",      "7.1",    "7.2",    "7.2.1",  "7.2.2",  "7.2.3",  "7.2.4",  "7.2.5",  "7.2.6",
         "7.3",  "7.3.1",  "7.3.2",  "7.3.3",  "7.3.4",  "7.3.5",  "7.4",    "7.4.1",  "7.4.2",  "7.5",
         "7.6",  "8",      "8.1",    "8.2",    "8.3",    "8.4",    "9",      "9.1",    "9.2",    "9.3",
         "9.4",  "9.5",    "9.6",    "9.7",    "10",     "10.1",   "10.1.1", "10.2",   "10.2.1", "10.2.2",
         "10.3", "10.4",   "11",     "11.1",   "11.1.1", "11.1.2", "11.2",   "11.2.1", "11.2.2", "11.3",
         "11.4", "11.4.1", "11.4.2", "11.4.3", "11.5",   "11.6",   "11.7",   "11.7.1", "11.7.2", "11.7.3",
         "11.8", "11.9",   "12",     "12.1",   "12.1.1", "12.1.2", "12.1.3", "12.2"});
    static constexpr auto correctedSections = std::to_array<std::string_view>({"4.1"});

    static constexpr std::span<const std::string_view> sectionsOf(Document document)
    {
        switch (document) {
        case Document::Paper:
            return paperSections;
        case Document::Dissertation:
            return dissertationSections;
        case Document::Erratum:
            return correctedSections;
        case Document::None:
            break;
        }
        return {};
    }

    Document m_document = Document::None;
    std::uint8_t m_position = 0;
};

// Citations in source code. Naming a section that does not exist is a compile error.
namespace cite {

consteval Citation paper(std::string_view section)
{
    return Citation::find(Citation::Document::Paper, section).value();
}

consteval Citation dissertation(std::string_view section)
{
    return Citation::find(Citation::Document::Dissertation, section).value();
}

consteval Citation erratum(std::string_view section)
{
    return Citation::find(Citation::Document::Erratum, section).value();
}

} // namespace cite

} // namespace raft
