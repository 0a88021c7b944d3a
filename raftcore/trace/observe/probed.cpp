// SPDX-License-Identifier: MIT
#include "raftcore/trace/observe/probed.h"

#include <algorithm>
#include <charconv>

namespace raft::trace::probed {

namespace {

using Words = std::array<std::string_view, variables.size()>;
constexpr Words keys{"term", "vote", "role", "commit", "applied", "snapshot", "log", "next", "match"};

// Removes and returns what comes before the separator, or everything if there is none.
std::string_view takeUntil(std::string_view& text, char separator)
{
    const std::size_t end = std::min(text.find(separator), text.size());
    const std::string_view taken = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    return taken;
}

// A negative number is 0. The limit keeps sums of numbers from overflowing.
std::uint64_t numberIn(std::string_view text, int base = 10)
{
    constexpr std::uint64_t limit = std::uint64_t{1} << 40U;
    std::uint64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number, base);
    return std::min(number, limit);
}

std::uint32_t checksumIn(std::string_view text)
{
    constexpr int hexadecimal = 16;
    return static_cast<std::uint32_t>(numberIn(text, hexadecimal));
}

std::optional<Variable> variableOf(std::string_view key)
{
    const auto place = static_cast<std::size_t>(std::ranges::find(keys, key) - keys.begin());
    return place < keys.size() ? std::optional(variables.at(place)) : std::nullopt;
}

Line lineIn(std::string_view text)
{
    std::string file(takeUntil(text, ':'));
    return {std::move(file), numberIn(text)};
}

Position positionIn(std::string_view text)
{
    const Index index(numberIn(takeUntil(text, ':')));
    return {Term(numberIn(text)), index};
}

NodeId nodeIn(std::string_view text)
{
    constexpr std::uint64_t maxNumber = 9'999; // a NodeId has room for no arbitrary number
    return text.starts_with('-') ? NodeId() : NodeId::numbered(std::min(numberIn(text), maxNumber));
}

std::vector<Index> indexesIn(std::string_view text)
{
    std::vector<Index> indexes;
    while (!text.empty())
        indexes.emplace_back(numberIn(takeUntil(text, ',')));
    return indexes;
}

std::optional<Role> roleIn(std::string_view text)
{
    for (const auto& [name, role] :
         {std::pair("follower", Role::Follower), std::pair("candidate", Role::Candidate),
          std::pair("leader", Role::Leader), std::pair("precandidate", Role::PreCandidate)}) {
        if (text == name)
            return role;
    }
    return std::nullopt;
}

void readValue(Variable variable, std::string_view value, State& state)
{
    switch (variable) {
    case Variable::Term:
        state.term = Term(numberIn(value));
        break;
    case Variable::Vote:
        state.vote = nodeIn(value);
        break;
    case Variable::Role:
        state.role = roleIn(value);
        break;
    case Variable::Commit:
        state.commit = Index(numberIn(value));
        break;
    case Variable::Applied:
        state.applied = Index(numberIn(value));
        break;
    case Variable::Snapshot:
        state.snapshot = positionIn(value);
        break;
    case Variable::Next:
        state.next = indexesIn(value);
        break;
    case Variable::Match:
        state.match = indexesIn(value);
        break;
    case Variable::Log:
        state.logFrom = Index(numberIn(takeUntil(value, ':')));
        while (!value.empty()) {
            const Term term(numberIn(takeUntil(value, 'x')));
            state.runs.push_back({term, numberIn(takeUntil(value, ':'))});
        }
    }
}

} // namespace

std::string_view nameOf(Variable variable)
{
    constexpr Words names{"currentTerm",       "votedFor", "role",      "commitIndex", "lastApplied",
                          "lastIncludedIndex", "log",      "nextIndex", "matchIndex"};
    return names.at(static_cast<std::size_t>(variable));
}

std::map<Variable, std::string> parseFields(std::string_view text)
{
    std::map<Variable, std::string> names;
    while (!text.empty()) {
        std::string_view word = takeUntil(text, ' ');
        if (const std::optional<Variable> variable = variableOf(takeUntil(word, '=')))
            names[*variable] = word;
    }
    return names;
}

std::map<std::string, std::uint32_t> parseChecksums(std::string_view detail)
{
    std::map<std::string, std::uint32_t> checksums;
    while (!detail.empty()) {
        std::string_view word = takeUntil(detail, ' ');
        const std::string file(takeUntil(word, '='));
        checksums[file] = checksumIn(word);
    }
    return checksums;
}

// For example "RequestVote elect.go:24 25-27 27?28-29 raft.go:80-83 ^29".
std::optional<Path> parsePath(std::string_view detail)
{
    Path path;
    path.function = takeUntil(detail, ' ');
    path.start = lineIn(takeUntil(detail, ' '));
    if (path.function.empty() || path.start.number == 0)
        return std::nullopt;
    for (std::string file = path.start.file; !detail.empty();) {
        std::string_view word = takeUntil(detail, ' ');
        if (word.starts_with('^')) {
            path.returned = numberIn(word.substr(1));
            continue;
        }
        if (word.contains(':'))
            file = takeUntil(word, ':');
        const std::uint64_t branch = word.contains('?') ? numberIn(takeUntil(word, '?')) : 0;
        const std::uint64_t from = numberIn(takeUntil(word, '-'));
        if (from != 0)
            path.spans.push_back({file, from, std::max(from, numberIn(word)), branch});
    }
    return path;
}

// For example "term=5 vote=2 role=follower commit=7@log.go:31 snapshot=0:0 last=9:5 log=8:5x2@ unsaved=log".
State parseState(std::string_view text)
{
    State state;
    while (!text.empty()) {
        std::string_view word = takeUntil(text, ' ');
        const std::string_view key = takeUntil(word, '=');
        const bool hasChanged = word.contains('@');
        std::string_view value = takeUntil(word, '@');
        if (const std::optional<Variable> variable = variableOf(key)) {
            readValue(*variable, value, state);
            if (hasChanged)
                state.changes[*variable] = lineIn(word);
        } else if (key == "last") {
            state.last = positionIn(value);
        }
        while (key == "unsaved" && !value.empty()) {
            if (const std::optional<Variable> variable = variableOf(takeUntil(value, ',')))
                state.unsaved.push_back(*variable);
        }
    }
    if (!state.snapshot)
        state.last.reset(); // A log has no meaning without its beginning.
    return state;
}

std::optional<SnapshotBytes> parseSnapshotBytes(std::string_view text)
{
    using enum SnapshotBytes::Stage;
    const std::string_view word = takeUntil(text, ' ');
    for (const auto& [name, stage] :
         {std::pair("give", Give), std::pair("persist", Persist), std::pair("restore", Restore),
          std::pair("send", Send), std::pair("apply", Apply)}) {
        if (word == name)
            return SnapshotBytes{stage, checksumIn(text)};
    }
    return std::nullopt;
}

Reply parseReply(std::string_view text)
{
    std::string_view method = takeUntil(text, ' ');
    method.remove_prefix(method.rfind('.') + 1);
    return {std::string(method), nodeIn(text)};
}

} // namespace raft::trace::probed
