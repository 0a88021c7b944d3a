// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/nearestname.h"

#include "raftcore/files/errortext.h"
#include "raftcore/text/ascii.h"

#include <algorithm>
#include <numeric>

namespace raft {

namespace {

std::string significantLetters(std::string_view name)
{
    std::string letters;
    for (const char c : name) {
        if (c != '-' && c != '_' && c != ' ')
            letters += toAsciiLower(c);
    }
    return letters;
}

// Counts insertions, deletions, replacements and swaps of neighbors.
std::size_t editDistance(const std::string& a, const std::string& b)
{
    std::vector<std::size_t> row(b.size() + 1);
    std::iota(row.begin(), row.end(), 0U);
    std::vector<std::size_t> above = row;
    std::vector<std::size_t> twoAbove = row;
    for (std::size_t i = 1; i <= a.size(); ++i) {
        twoAbove.swap(above);
        above.swap(row);
        row.at(0) = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            row[j] =
                std::min({above[j] + 1, row[j - 1] + 1, above[j - 1] + (a[i - 1] == b[j - 1] ? 0U : 1U)});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                row[j] = std::min(row[j], twoAbove[j - 2] + 1);
        }
    }
    return row.at(b.size());
}

} // namespace

std::string nearestName(std::string_view typed, const std::vector<std::string>& names)
{
    constexpr std::size_t longestWord = 100;
    const std::string word = significantLetters(typed.substr(0, longestWord));
    std::string nearest;
    std::size_t best = std::string::npos;
    for (const std::string& name : names) {
        const std::string known = significantLetters(name);
        // "stall-disk" is as close to "disk-stall" as a typo is.
        const bool isRotated = word != known && word.size() == known.size() && (word + word).contains(known);
        const std::size_t distance = isRotated ? 1 : editDistance(word, known);
        const bool isPart =
            (word.size() >= 3 && known.contains(word)) || (known.size() >= 4 && word.starts_with(known));
        // Swapped letters win a tie: "form" means "from" rather than "for".
        const std::size_t cost = 2 * distance + (word.size() == known.size() ? 0U : 1U);
        if ((isPart || distance <= word.size() / 3) && cost < best) {
            best = cost;
            nearest = name;
        }
    }
    return nearest;
}

std::string withSuggestion(std::string message, std::string_view typed, const std::vector<std::string>& names)
{
    const std::string nearest = nearestName(typed, names);
    if (nearest.empty())
        return message;
    if (message.ends_with('.'))
        message.pop_back();
    //: %1 is an error message without its final period.
    return files::ErrorText::tr("%1. Did you mean “%2”?").arg(message, nearest);
}

} // namespace raft
