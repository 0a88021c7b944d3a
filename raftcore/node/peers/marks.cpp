// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/marks.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

// A restored node goes unnoticed if it starts this often without meeting a member that knows better.
constexpr std::size_t maxStarts = 32;

} // namespace

void Marks::readNote(std::string_view kind, const std::string& rest)
{
    if (kind == "start") {
        if (const auto mark = wire::markFromString(rest))
            m_starts.push_back(*mark);
    } else if (const std::size_t blank = rest.find(' '); kind == "seen" && blank != std::string::npos) {
        if (const auto sighting = wire::sightingFromString(rest.substr(blank + 1)))
            m_sightings.emplace(NodeId(rest.substr(0, blank)), *sighting);
    }
}

std::string Marks::notes() const
{
    std::string notes;
    for (const wire::Mark& start : m_starts)
        notes += "\nstart " + wire::toString(start);
    for (const auto& [member, sighting] : m_sightings)
        notes += "\nseen " + member.toString() + ' ' + wire::toString(sighting);
    return notes;
}

void Marks::beginStart(Incarnation incarnation, std::uint64_t number)
{
    m_starts.push_back({incarnation.value(), number, 1});
    if (m_starts.size() > maxStarts)
        m_starts.erase(m_starts.begin());
}

void Marks::advance()
{
    ++m_starts.back().count;
}

bool Marks::isOutdated(const std::string& disk, const wire::Sighting& seen) const
{
    if (seen.disk != disk)
        return std::ranges::contains(seen.formerDisks, disk);
    const auto start = std::ranges::find(m_starts, seen.mark.start, &wire::Mark::start);
    if (start != m_starts.end())
        return seen.mark.count > start->count;
    // The notes lack the oldest starts, and all that came before a start with an earlier release.
    return seen.mark.incarnation >= m_starts.front().incarnation;
}

bool Marks::see(const NodeId& member, const std::string& disk, const wire::Mark& mark)
{
    wire::Sighting& known = m_sightings.try_emplace(member, wire::Sighting{disk, {}}).first->second;
    const auto order = [](const wire::Mark& each) { return std::pair(each.incarnation, each.count); };
    const bool isLate = known.disk == disk ? order(mark) <= order(known.mark)
                                           : std::ranges::contains(known.formerDisks, disk);
    if (isLate)
        return false;
    if (known.disk != disk) {
        known.formerDisks.insert(known.formerDisks.begin(), std::exchange(known.disk, disk));
        known.formerDisks.resize(std::min(known.formerDisks.size(), wire::Sighting::maxFormerDisks));
    }
    known.mark = mark;
    return true;
}

std::optional<wire::Sighting> Marks::sightingOf(const NodeId& member) const
{
    const auto known = m_sightings.find(member);
    return known == m_sightings.end() ? std::nullopt : std::optional(known->second);
}

} // namespace raft
