// SPDX-License-Identifier: MIT
#include "raftcore/scenario/soak/goal.h"

#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/trace/jsonlines.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace raft::soak {

namespace {

struct Named { // what can be counted
    std::string_view one, many;
    std::string_view event; // the members of a scenario's condition
};

constexpr std::array<Named, 8> countable{{
    {"an election", "elections", R"("event": "role", "to": "leader")"},
    {"an overwritten entry", "overwritten entries", R"("event": "truncate")"},
    {"an unknown outcome", "unknown outcomes", R"("event": "response", "class": "unknown")"},
    {"an installed snapshot", "installed snapshots", R"("event": "snapshot", "what": "installed")"},
    {"a joint configuration", "joint configurations", R"("event": "configuration", "outgoing": ">= 1", "distinct": "index")"},
    {"a lost quorum", "lost quorums", R"("event": "role", "why": {"code": "quorum-lost"})"},
    {"a duplicate", "duplicates", R"("event": "apply", "duplicate": true, "distinct": "index")"},
    {"a crash", "crashes", R"("event": "stopped")"},
}};

constexpr std::array<std::string_view, 11> numerals{"zero", "one", "two", "three", "four", "five",
                                                    "six",  "seven", "eight", "nine", "ten"};

std::optional<std::uint64_t> numberOf(std::string_view text)
{
    if (const auto it = std::find(numerals.begin(), numerals.end(), text); it != numerals.end())
        return static_cast<std::uint64_t>(it - numerals.begin());
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    return error == std::errc{} && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

Result<Goal> goal(const std::string& text, const std::string& json, bool isOfRecovery = false)
{
    Result<scenario::Condition> condition = scenario::conditionFromText(json);
    if (!condition)
        return condition.error();
    return Goal{text, std::move(*condition), isOfRecovery};
}

// {"event": …, "times": ">= n"}; `event` stands without its braces.
std::string times(std::string_view event, std::uint64_t n)
{
    return "{" + std::string(event) + ", \"times\": \">= " + std::to_string(n) + "\"}";
}
std::string splitVotes(std::uint64_t n) { return R"({"splitVotes": ">= )" + std::to_string(n) + R"("})"; }

} // namespace

Result<Goal> parseGoal(const std::string& text)
{
    const std::string_view view(text);
    if (view == "two leaders at once")
        return goal(text, R"({"leaders": ">= 2"})");
    if (view == "a violation")
        return goal(text, R"({"violation": "any"})");
    if (view.starts_with("violates ")) {
        if (const auto property = trace::propertyFromString(view.substr(9)))
            return goal(text, R"({"violation": ")" + std::string(toString(*property)) + R"("})", property == trace::Property::Liveness);
        return Error{"there is no property “" + text.substr(9) + "”: docs/reference/correctness.md lists them"};
    }
    if (view.starts_with("no leader for ")) {
        if (const auto length = trace::durationFromText(view.substr(14)); length && *length > Duration::zero())
            return goal(text, R"({"leaderless": ")" + trace::toText(*length) + R"("})");
    }
    if (view.starts_with("term ")) {
        if (const auto term = numberOf(view.substr(5)))
            return goal(text, R"({"term": ">= )" + std::to_string(*term) + R"("})");
    }
    if (view == "a split vote")
        return goal(text, splitVotes(1));
    for (const Named& each : countable) {
        if (view == each.one)
            return goal(text, times(each.event, 1));
    }
    if (const std::size_t blank = view.find(' '); blank != std::string_view::npos) {
        const auto count = numberOf(view.substr(0, blank));
        const std::string_view what = view.substr(blank + 1);
        if (count && *count > 0 && what == "split votes")
            return goal(text, splitVotes(*count));
        for (const Named& each : countable) {
            if (count && *count > 0 && what == each.many)
                return goal(text, times(each.event, *count));
        }
    }
    std::string all;
    for (const std::string& example : goalExamples())
        all += "\n  " + example;
    return Error{withSuggestion("“" + text + "” is not a search goal.", text, goalExamples()) + " Examples:" + all};
}

std::vector<std::string> goalExamples()
{
    std::vector<std::string> examples{"two leaders at once", "a violation", "violates election safety", "violates liveness", "a split vote",
                                      "three split votes", "no leader for 3s", "term 20"};
    for (const Named& each : countable) {
        examples.emplace_back(each.one);
        examples.push_back("5 " + std::string(each.many));
    }
    return examples;
}

} // namespace raft::soak
