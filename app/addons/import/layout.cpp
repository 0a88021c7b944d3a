// SPDX-License-Identifier: MIT
#include "app/addons/import/layout.h"

#include "app/addons/import/shape.h"

#include <algorithm>
#include <array>
#include <span>
#include <unordered_map>

namespace raft::trace::logs {

namespace {

// A layout in JSON has a column for each key and each value.
constexpr std::size_t maxColumns = 14;

// Where each column begins, and then where the text ends. "[pool 1][INFO] a::b:212 - x" has the columns "[pool 1]",
// "[INFO]", "a::b:", "212", "-" and "x".
std::vector<std::size_t> columnsOf(std::string_view text)
{
    std::vector<std::size_t> starts;
    for (std::size_t at = text.find_first_not_of(' '); at < text.size();
         at = text.find_first_not_of(' ', at)) {
        starts.push_back(at);
        for (bool hasEnded = false; !hasEnded && at < text.size() && text[at] != ' '; ++at) {
            const char c = text[at];
            const std::size_t closing = c == '[' ? text.find(']', at)
                : c == '('                       ? text.find(')', at)
                                                 : std::string_view::npos;
            const bool isScope = text.substr(at).starts_with("::");
            hasEnded = closing != std::string_view::npos || c == '|' || c == ',' || (c == ':' && !isScope);
            at = closing != std::string_view::npos ? closing : at + (isScope ? 1 : 0);
        }
    }
    starts.push_back(text.size());
    return starts;
}

// A few lines of each print statement, so that heartbeats do not outweigh the elections.
Lines sampleOf(const Lines& lines)
{
    constexpr std::size_t maxSearched = 20'000, maxShapes = 60, maxPerShape = 6;
    static const auto ofRaft =
        expression(" (?:@\\S+ )?[a-z]*(?:lead|candid|follow|vot|elect|heart|append|term)[a-z]* | t # ");
    Lines sample;
    std::unordered_map<std::string, std::size_t> counts;
    for (const Line& line : std::span(lines).first(std::min(lines.size(), maxSearched))) {
        const std::string shape = line.isInterpreted ? std::string() : shapeOf(line.words).words;
        if (!counts.contains(shape) && (counts.size() == maxShapes || !searchedPart(shape).contains(ofRaft)))
            continue;
        if (++counts[shape] <= maxPerShape)
            sample.push_back(line);
    }
    return sample;
}

} // namespace

Layout::Layout(const Lines& lines, const Read& read) : m_sample(sampleOf(lines))
{
    // Fewer lines show no habit.
    if (constexpr std::size_t minLines = 4; m_sample.size() < minLines)
        return;
    Reading best = readSample({}, read);
    for (const Cut& cut : possibleCuts()) {
        if (cut.from > 0 && m_cut.from == 0 && m_cut.to > 0 && usualNaming(best) >= Naming::Bare)
            continue; // The node has been found behind the columns, so it is not before them.
        if (Reading reading = readSample(cut, read); isBetter(reading, best, cut)) {
            best = std::move(reading);
            m_cut = cut;
        }
    }
    m_naming = usualNaming(best);
}

// Shorter cuts come first, so that no more is left out than helps.
std::vector<Layout::Cut> Layout::possibleCuts() const
{
    // A logger without a number may follow the last column that has one, or stand alone, and so may a separator.
    constexpr std::size_t moreColumns = 3;
    const std::vector<bool> numbered = numberedColumns(false), numberedFromEnd = numberedColumns(true);
    std::vector<Cut> cuts;
    for (std::size_t to = 1; to <= numbered.size() + moreColumns; ++to)
        cuts.push_back({0, to, false, to <= numbered.size() && numbered[to - 1]});
    // Other layouts begin with the node.
    for (std::size_t from = 1; from < numbered.size(); ++from) {
        for (std::size_t to = from + 1; to <= numbered.size(); ++to) {
            if (numbered[from - 1] && numbered[to - 1])
                cuts.push_back({from, to, false, true});
        }
    }
    for (std::size_t to = 1; to <= numberedFromEnd.size() + 1; ++to)
        cuts.push_back({0, to, true, !numberedFromEnd.empty() && numberedFromEnd.front()});
    return cuts;
}

Layout::Parts Layout::Cut::split(const std::string& words) const
{
    const std::vector<std::size_t> starts = to == 0 ? std::vector<std::size_t>() : columnsOf(words);
    if (to + 1 >= starts.size())
        return {words, {}};
    const std::size_t count = starts.size() - 1;
    const std::size_t begin = starts[countsFromEnd ? count - to : from];
    const std::size_t size = starts[countsFromEnd ? count - from : to] - begin;
    // Two numbers that meet would read as a node and its term, so a tag stays between them.
    return {std::string(words).replace(begin, size, from > 0 ? "[column] " : ""), words.substr(begin, size)};
}

// Whether nearly every line has a digit in each column, up to the last such column.
std::vector<bool> Layout::numberedColumns(bool countsFromEnd) const
{
    std::vector<std::size_t> counts(maxColumns);
    for (const Line& line : m_sample) {
        const std::string& message = line.words;
        const std::vector<std::size_t> starts = columnsOf(message);
        for (std::size_t k = 0; k + 1 < starts.size() && k < maxColumns; ++k) {
            const std::size_t column = countsFromEnd ? starts.size() - 2 - k : k;
            counts[k] += message.find_first_of("0123456789", starts[column]) < starts[column + 1] ? 1U : 0U;
        }
    }
    std::vector<bool> numbered;
    numbered.reserve(counts.size());
    for (const std::size_t count : counts)
        numbered.push_back(count * 10 >= m_sample.size() * 9);
    while (!numbered.empty() && !numbered.back())
        numbered.pop_back();
    return numbered;
}

Layout::Reading Layout::readSample(const Cut& cut, const Read& read) const
{
    Lines lines = m_sample;
    for (Line& line : lines)
        line.words = cut.split(line.words).message;
    const std::vector<Naming> namings = read(lines);
    const std::set<NodeId> writers = writersOf(lines);
    Reading reading;
    for (const Line& line : lines) {
        const bool acts = line.meaning != Meaning::None && line.evidence != Evidence::Behavior;
        // Real nodes speak of each other. No node votes for a thread.
        const std::array facts{acts, !line.term.isZero() || line.isInTermZero, !line.group.empty(),
                               writers.contains(line.peer)};
        reading.push_back({line.isUnderstood() ? line.node : NodeId(), namings[reading.size()], acts,
                           static_cast<std::size_t>(std::ranges::count(facts, true))});
    }
    return reading;
}

Naming Layout::usualNaming(const Reading& reading)
{
    constexpr std::array all{Naming::Odd, Naming::Large, Naming::Bare, Naming::Plain};
    return std::ranges::max(all, {}, [&reading](Naming naming) {
        return std::ranges::count_if(reading, [naming](const Statement& each) {
            return !each.node.isEmpty() && each.naming == naming;
        });
    });
}

bool Layout::isBetter(const Reading& without, const Reading& with, const Cut& cut)
{
    const Naming naming = usualNaming(without), formerNaming = usualNaming(with);
    std::size_t facts = 0, formerFacts = 0, acts = 0, formerActs = 0, kept = 0, lost = 0, renamed = 0,
                unmasked = 0;
    for (std::size_t i = 0; i < with.size(); ++i) {
        const Statement &now = without[i], &before = with[i];
        facts += now.facts;
        acts += now.acts ? 1U : 0U;
        kept += now.node.isEmpty() ? 0U : 1U;
        // A line that names no node has borrowed one from a column.
        if (!before.node.isEmpty() && now.node.isEmpty() && before.naming < std::min(naming, Naming::Bare)) {
            ++unmasked;
            continue;
        }
        formerFacts += before.facts;
        formerActs += before.acts ? 1U : 0U;
        if (!before.node.isEmpty() && before.node != now.node)
            ++(now.node.isEmpty() ? lost : renamed);
    }
    const auto isClearlyMore = [](std::size_t one, std::size_t other) { return one * 4 > other * 5; };
    if (facts < formerFacts || isClearlyMore(formerActs, acts) || unmasked > kept)
        return false;
    // The cut has taken the label that tells "Node 7" from "Client 7", or the node itself.
    if (naming < formerNaming && ((renamed == 0 && !cut.endsInNumber) || cut.from > 0))
        return false;
    // A word such as "client" rightly hides a few lines, so it takes a clear gain to leave it out.
    if (isClearlyMore(facts, formerFacts)
        || (cut.endsInNumber && lost == 0 && facts + unmasked > formerFacts))
        return true;
    if (renamed == 0 || naming != formerNaming)
        return renamed > 0 && naming > formerNaming;
    // Of two names with labels, the one next to the message is its node. Two bare numbers may be anything.
    const bool haveLabels = naming == Naming::Plain || naming == Naming::Large;
    return (haveLabels && cut.from == 0 && !cut.countsFromEnd)
        || (cut.endsInNumber && lost == 0 && renamed * 2 < kept);
}

} // namespace raft::trace::logs
