// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/useraction.h"

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/trace/jsonin.h"
#include "raftcore/trace/jsonlines.h"

#include <algorithm>
#include <set>

namespace ui {

namespace {

struct RecordedCommand {
    std::uint64_t event = 0;
    raft::Time at{};
    std::string json;
    std::uint64_t action = 0;
    std::size_t healedFaults = 0;
    std::set<raft::NodeId> struckNodes{};
    raft::trace::FaultId repetition = 0; // that it begins

    template <class T>
    T field(std::string_view name, T usual = {}) const
    {
        raft::trace::JsonIn in;
        if (const auto lines = raft::trace::JsonLines::parse(json); lines && lines->root().IsObject())
            in.lenient([&] { in.member(lines->root(), name, usual); });
        return usual;
    }
};

// The fault that a command begins or ends on some links.
std::optional<raft::trace::Fault> linkFaultOf(const RecordedCommand& given)
{
    const auto verb = given.field<std::string>("do");
    if (verb == "cut-link")
        return raft::trace::fault::Cut{{given.field<raft::NodeId>("from")},
                                       {given.field<raft::NodeId>("to")}};
    return verb == "inflict" ? std::optional(given.field<raft::trace::Fault>("fault")) : std::nullopt;
}

raft::trace::Repeat timingOf(const RecordedCommand& given)
{
    return {0, given.field<raft::Duration>("lastsUs"), given.field<raft::Duration>("everyUs"), 0,
            given.field<std::uint64_t>("times")};
}

// "cut the link between S1 and S2". Empty unless the commands do the same to both directions of a link.
Text wordsForBothDirections(const RecordedCommand& one, const RecordedCommand& other)
{
    const auto there = linkFaultOf(one), back = linkFaultOf(other);
    const auto both = there && back ? inBothDirections(*there, *back) : std::nullopt;
    if (!both || timingOf(one) != timingOf(other) || one.field("on", true) != other.field("on", true))
        return {};
    const Text words = one.field("on", true) ? Narrator::deed(*both) : Narrator::mending(*both);
    return timingOf(one) == raft::trace::Repeat() ? words
                                                  : Text("%1 (%2)").arg(words, repeatText(timingOf(one)));
}

// "kill S1, S2 and S3". Empty unless the commands begin or end the same fault, each on another node.
Text wordsForEachNode(std::span<const RecordedCommand> commands)
{
    constexpr std::array<std::string_view, 5> verbs{"kill", "start", "pause-node", "resume-node", "inflict"};
    const bool isFault = commands.front().field<std::string>("do") == "inflict";
    const std::string_view key = isFault ? R"("target":")" : R"("node":")";
    std::vector<raft::NodeId> nodes;
    std::string pattern; // the command, with a placeholder for its node
    for (const RecordedCommand& given : commands) {
        const std::size_t at = given.json.find(key);
        if (at == std::string::npos || !std::ranges::contains(verbs, given.field<std::string>("do")))
            return {};
        const std::size_t from = at + key.size(), length = given.json.find('"', from) - from;
        nodes.emplace_back(given.json.substr(from, length));
        const std::string own = std::string(given.json).replace(from, length, "%1");
        if (std::exchange(pattern, own) != own && nodes.size() > 1)
            return {};
    }
    return deedOf(pattern).arg(text::nodesInShort(nodes));
}

bool stopsRepetition(const RecordedCommand& given, const raft::trace::TraceStore& run)
{
    if (given.field<std::string>("do") != "heal")
        return false;
    const auto id = given.field<raft::trace::FaultId>("id");
    const auto latest = faultsOf(run)(id, given.event);
    return latest && latest->id != id;
}

Text wordsOfAction(std::span<const RecordedCommand> commands, const raft::trace::TraceStore* run)
{
    const RecordedCommand& first = commands.front();
    if (const auto set = raft::ruleSetFromString(first.field<std::string>("ruleSet"))) {
        const auto node = first.field<raft::NodeId>("node");
        return node.isEmpty() ? Narrator::tr("choose the rule set “%1”", "you …").arg(scene::titleOf(*set))
                              : Narrator::tr("choose the rule set “%1” for %2", "you …")
                                    .arg(scene::titleOf(*set), text::of(node));
    }
    if (Text words = commands.size() == 2 ? wordsForBothDirections(first, commands.back()) : Text();
        !words.isEmpty())
        return words;
    if (Text words = commands.size() > 1 ? wordsForEachNode(commands) : Text(); !words.isEmpty())
        return words;
    if (run != nullptr && std::ranges::all_of(commands, [run](const RecordedCommand& given) {
            return stopsRepetition(given, *run);
        }))
        return deedOf(first.json, run, first.event); // A flapping link has one for each direction.
    constexpr std::size_t maxListed = 3;             // More would not fit under the picture or in a menu.
    const std::size_t listed = commands.size() <= maxListed ? commands.size() : 1;
    Text words = deedOf(first.json, run, first.event);
    for (std::size_t i = 1; i < listed; ++i) {
        words = (i + 1 < listed ? Narrator::tr("%1, %2", "you do this, do that")
                                : Narrator::tr("%1 and %2", "you do this and do that"))
                    .arg(words, deedOf(commands[i].json, run, commands[i].event));
    }
    return listed == commands.size()
        ? words
        : Narrator::tr("%1 and give %n more commands", "you …", static_cast<int>(commands.size() - listed))
              .arg(words);
}

std::vector<RecordedCommand> commandsOfActionAt(const raft::trace::TraceStore& run, std::uint64_t n)
{
    // An action on every link of 50 nodes has about 5,000 events. An instant that loads long logs has far more.
    constexpr std::uint64_t reach = 16'384;
    raft::trace::Event asked;
    if (!run.read(n, asked))
        return {};
    std::vector<RecordedCommand> commands;
    run.forEach(std::max(run.firstAtOrAfter(asked.t), n - std::min(n, reach)),
                std::min(run.size(), n + reach), [&](const raft::trace::Event& event) {
                    if (event.t != asked.t)
                        return false;
                    if (std::holds_alternative<raft::trace::FaultHealed>(event.body) && !commands.empty())
                        ++commands.back().healedFaults;
                    const auto* began = std::get_if<raft::trace::FaultBegan>(&event.body);
                    if (const auto node = began != nullptr ? targetOf(began->fault) : std::nullopt;
                        node && !commands.empty())
                        commands.back().struckNodes.insert(*node);
                    if (began != nullptr && began->repeat && began->repeat->round == 1 && !commands.empty())
                        commands.back().repetition = began->repeat->id;
                    const auto* given = std::get_if<raft::trace::CommandGiven>(&event.body);
                    if (given == nullptr)
                        return true;
                    RecordedCommand next{event.n, event.t, given->command};
                    next.action = next.field<std::uint64_t>("action");
                    if (commands.empty() || next.action == 0 || next.action != commands.back().action) {
                        if (event.n > n)
                            return false;
                        commands.clear();
                    }
                    commands.push_back(std::move(next));
                    return true;
                });
    return commands;
}

} // namespace

std::optional<UserAction> userActionAt(const raft::trace::TraceStore& run, std::uint64_t n)
{
    const std::vector<RecordedCommand> commands = commandsOfActionAt(run, n);
    if (commands.empty())
        return std::nullopt;
    const RecordedCommand& first = commands.front();
    return UserAction{first.event,
                      commands.back().event,
                      first.at,
                      wordsOfAction(commands, &run),
                      commands.size() > 1 || first.healedFaults > 1 || first.struckNodes.size() > 1
                          || first.repetition != 0 || stopsRepetition(first, run)
                          || !first.field<std::string>("ruleSet").empty(),
                      first.field<std::string>("ruleSet")};
}

Text wordsOfRepetitions(const raft::trace::TraceStore& run, std::uint64_t command,
                        std::span<const raft::trace::FaultId> repetitions)
{
    std::vector<RecordedCommand> commands = commandsOfActionAt(run, command);
    std::erase_if(commands, [repetitions](const RecordedCommand& given) {
        return !std::ranges::contains(repetitions, given.repetition);
    });
    return commands.empty() ? Text() : wordsOfAction(commands, &run);
}

Text wordsOfCommands(std::span<const std::string> commands)
{
    std::vector<RecordedCommand> recorded;
    for (const std::string& json : commands)
        recorded.push_back({.json = json});
    return wordsOfAction(recorded, nullptr);
}

std::uint64_t wholeActionOf(const raft::trace::Event& effect, const raft::trace::TraceStore& run)
{
    using namespace raft::trace;
    const bool isDirect = raft::index::EventClass{effect.body.index()}
                              .is<FaultBegan, FaultHealed, RuleSwitched, AdminGiven, Stopped, Started, Paused,
                                  Resumed, Requested>();
    const auto action = isDirect ? userActionAt(run, effect.n) : std::nullopt;
    return action && action->isCompound ? action->first : 0;
}

} // namespace ui
