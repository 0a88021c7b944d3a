// SPDX-License-Identifier: MIT
#include "app/addons/export/sequence.h"

#include "raftcore/files/errortext.h"
#include "app/addons/export/wording.h"

#include <algorithm>
#include <ostream>

namespace raft::trace {

namespace {

// What a person would draw by hand.
bool isDrawn(const EventBody& body)
{
    return holdsAny<Started, Stopped, Paused, Resumed, TermChanged, RoleChanged, LogTruncated, CommitAdvanced, SnapshotNoted, TransferChanged,
                 MembersChanging, Requested, Responded, AdminGiven, FaultBegan, FaultHealed, RuleSwitched, Noted, Violated>(body);
}

std::string at(Time t, const std::string& words)
{
    const auto us = t.count();
    std::string fraction = std::to_string(us % 1000);
    fraction.insert(0, 3 - fraction.size(), '0');
    return std::to_string(us / 1000) + "." + fraction + " ms: " + words;
}

} // namespace

std::string SequenceExporter::idOf(const NodeId& node)
{
    auto found = std::find(m_nodes.begin(), m_nodes.end(), node);
    if (found == m_nodes.end()) {
        m_nodes.push_back(node);
        found = std::prev(m_nodes.end());
        const std::string id = "p" + std::to_string(m_nodes.size());
        participant(*m_out, id, node.toString());
    }
    return "p" + std::to_string(found - m_nodes.begin() + 1);
}

Result<> SequenceExporter::begin(const Header& header, const ExportRange& range, std::ostream& out)
{
    m_range = range;
    m_out = &out;
    open(out);
    for (const NodeId& node : header.nodes)
        idOf(node);
    if (const std::string words = rulesOffOf(header); !words.empty())
        noteToAll(words);
    return Ok{};
}

void SequenceExporter::noteToAll(const std::string& words)
{
    note(*m_out, "p1", "p" + std::to_string(std::max<std::size_t>(m_nodes.size(), 1)), words);
}

Result<> SequenceExporter::take(const Event& event)
{
    m_now = event.t;
    std::optional<PacketId> ended;
    bool isLost = false;
    if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
        m_flights.sent(event.node, *sent, event.t, wordsOf(sent->msg));
    } else if (const auto* copied = std::get_if<PacketDuplicated>(&event.body)) {
        m_flights.copied(*copied, event.t);
    } else if (const auto* delivered = std::get_if<PacketDelivered>(&event.body)) {
        ended = delivered->id;
    } else if (const auto* lost = std::get_if<PacketLost>(&event.body)) {
        ended = lost->id;
        isLost = true;
    }
    const auto flight = ended ? m_flights.ended(*ended) : std::nullopt;
    if (!m_range.holds(event.t))
        return Ok{};
    if (flight) {
        const std::string from = idOf(flight->from);
        message(*m_out, from, idOf(flight->to), at(event.t, flight->data), isLost);
    } else if (const std::string words = isDrawn(event.body) ? wordsOf(event.body) : std::string(); !words.empty()) {
        if (event.node.isEmpty())
            noteToAll(at(event.t, words));
        else
            note(*m_out, idOf(event.node), idOf(event.node), at(event.t, words));
    }
    return Ok{};
}

Result<> SequenceExporter::end()
{
    close(*m_out);
    return Ok{};
}

void SequenceExporter::grow(std::uint64_t amount, std::uint64_t limit)
{
    if (m_size <= limit)
        m_fullAt = m_now;
    m_size += amount;
}

std::string SequenceExporter::howToShorten() const
{
    const auto lastMs = (m_fullAt.count() - 1) / 1000;
    if (Time(lastMs * 1000) <= m_range.from)
        return files::ErrorText::tr("Export a shorter time range with --from and --to of “raftarium-cli trace export”.");
    return files::ErrorText::tr("Export a shorter time range with --from and --to of “raftarium-cli trace export”. The diagram fits with --to %1ms.").arg(lastMs);
}

// ------------------------------------------------------------ Mermaid

namespace {

constexpr std::uint64_t mermaidMaxCharacters = 50'000; // The default of Mermaid's maxTextSize.

// Replaces syntax (; # %% {}), HTML (< > &), line breaks (\n), math ($$) and prefixes (wrap:) with entity codes.
std::string forMermaid(std::string_view text)
{
    constexpr std::string_view special = "#;<>%{}&\\$`";
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (special.contains(c) || (c == ':' && text.substr(i, 2) != ": "))
            out.append("#").append(std::to_string(static_cast<int>(c))).append(";");
        else
            out += c;
    }
    return out;
}

} // namespace

std::string MermaidExporter::warning() const
{
    if (size() <= mermaidMaxCharacters)
        return {};
    return files::ErrorText::tr("Mermaid will not draw this diagram: it has %1 characters, and the limit is 50,000. %2").arg(size(), howToShorten());
}
void MermaidExporter::statement(std::ostream& out, const std::string& text)
{
    out << text << '\n';
    std::uint64_t length = 1; // Mermaid counts UTF-16 code units.
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if ((byte & 0xc0U) != 0x80U)
            length += byte >= 0xf0U ? 2U : 1U;
    }
    grow(length, mermaidMaxCharacters);
}
void MermaidExporter::open(std::ostream& out)
{
    statement(out, "sequenceDiagram");
}
void MermaidExporter::participant(std::ostream& out, const std::string& id, const std::string& name)
{
    statement(out, "    participant " + id + " as " + forMermaid(name));
}
void MermaidExporter::message(std::ostream& out, const std::string& from, const std::string& to, const std::string& text, bool isLost)
{
    statement(out, "    " + from + (isLost ? "-x" : "-)") + to + ": " + forMermaid(text));
}
void MermaidExporter::note(std::ostream& out, const std::string& first, const std::string& last, const std::string& text)
{
    statement(out, "    Note over " + first + (last == first ? "" : "," + last) + ": " + forMermaid(text));
}
void MermaidExporter::close(std::ostream&) { }

// ------------------------------------------------------------ PlantUML

namespace {

// PlantUML silently crops a PNG at this height. The other heights are those of its default style.
constexpr std::uint64_t plantUmlMaxPixels = 4'096;
constexpr std::uint64_t framePixels = 100, arrowPixels = 30, notePixels = 40;

std::string unicode(char c)
{
    constexpr std::string_view digits = "0123456789ABCDEF";
    const auto value = static_cast<unsigned char>(c);
    return std::string("<U+00") + digits[value >> 4U] + digits[value & 15U] + ">";
}

// A backslash makes line breaks there, doubled marks make text bold, slanted and so on, < begins a tag, % a function.
// /' starts a comment and &# an entity. At the start of a text, a single mark makes a heading or a list item.
std::string forPlantUml(std::string_view text)
{
    constexpr std::string_view always = "\\<~%[]|'&{";
    constexpr std::string_view doubled = "*/_-\"=#.";
    std::string out;
    char before = 0;
    for (const char c : text) {
        const bool isMarkup = always.contains(c) || ((c == before || out.empty()) && doubled.contains(c));
        if (isMarkup)
            out += unicode(c);
        else
            out += c;
        before = c;
    }
    return out;
}

} // namespace

std::string PlantUmlExporter::warning() const
{
    if (size() <= plantUmlMaxPixels)
        return {};
    return files::ErrorText::tr("PlantUML crops PNG images at 4,096 pixels, and this diagram is about %1 pixels high. SVG (plantuml -tsvg) has no such limit. %2")
        .arg(size(), howToShorten());
}
void PlantUmlExporter::open(std::ostream& out)
{
    grow(framePixels, plantUmlMaxPixels);
    out << "@startuml\n";
}
void PlantUmlExporter::participant(std::ostream& out, const std::string& id, const std::string& name)
{
    out << "participant \"" << forPlantUml(name) << "\" as " << id << '\n';
}
void PlantUmlExporter::message(std::ostream& out, const std::string& from, const std::string& to, const std::string& text, bool isLost)
{
    grow(arrowPixels, plantUmlMaxPixels);
    out << from << (isLost ? " ->x " : " ->> ") << to << " : " << forPlantUml(text) << '\n';
}
void PlantUmlExporter::note(std::ostream& out, const std::string& first, const std::string& last, const std::string& text)
{
    grow(notePixels, plantUmlMaxPixels);
    out << "note over " << first;
    if (last != first)
        out << ", " << last;
    out << " : " << forPlantUml(text) << '\n';
}
void PlantUmlExporter::close(std::ostream& out)
{
    out << "@enduml\n";
}

} // namespace raft::trace
