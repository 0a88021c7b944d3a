// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/useraction.h"

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/trace/jsonin.h"
#include "raftcore/trace/jsonlines.h"

#include <algorithm>

namespace ui {

namespace {

struct RecordedCommand {
    std::uint64_t event = 0;
    std::string json;
    std::uint64_t action = 0;
    std::size_t healedFaults = 0;

    template <class T>
    T field(std::string_view name, T usual = {}) const
    {
        raft::trace::JsonIn in;
        if (const auto lines = raft::trace::JsonLines::parse(json); lines && lines->root().IsObject())
            in.lenient([&] { in.member(lines->root(), name, usual); });
        return usual;
    }
};

struct LinkChange {
    raft::NodeId from, to;
    bool cuts = true;
    bool operator==(const LinkChange&) const = default;
};

std::optional<LinkChange> linkChangeOf(const RecordedCommand& given)
{
    const auto verb = given.field<std::string>("do");
    if (verb == "cut-link")
        return LinkChange{given.field<raft::NodeId>("from"), given.field<raft::NodeId>("to"),
                          given.field("on", true)};
    const auto injected = given.field<raft::trace::Fault>("fault");
    const auto* cut = std::get_if<raft::trace::fault::Cut>(&injected);
    const bool isTimed = given.field<raft::Duration>("lastsUs") != raft::Duration::zero();
    if (verb != "inflict" || cut == nullptr || cut->from.size() != 1 || cut->to.size() != 1 || isTimed)
        return std::nullopt;
    return LinkChange{cut->from.front(), cut->to.front()};
}

Text wordsOfAction(std::span<const RecordedCommand> commands, const raft::trace::TraceStore& run)
{
    const RecordedCommand& first = commands.front();
    if (const auto set = raft::ruleSetFromString(first.field<std::string>("ruleSet"))) {
        const auto node = first.field<raft::NodeId>("node");
        return node.isEmpty() ? Narrator::tr("choose the rule set “%1”", "you …").arg(scene::titleOf(*set))
                              : Narrator::tr("choose the rule set “%1” for %2", "you …")
                                    .arg(scene::titleOf(*set), text::of(node));
    }
    if (const auto link = commands.size() == 2 ? linkChangeOf(first) : std::nullopt;
        link && linkChangeOf(commands.back()) == LinkChange{link->to, link->from, link->cuts}) {
        return (link->cuts ? Narrator::tr("cut the link between %1 and %2", "you …")
                           : Narrator::tr("restore the link between %1 and %2", "you …"))
            .arg(nameOrRole(link->from), nameOrRole(link->to));
    }
    constexpr std::size_t maxListed = 3; // More would not fit under the picture or in a menu.
    const std::size_t listed = commands.size() <= maxListed ? commands.size() : 1;
    Text words = deedOf(first.json, &run, first.event);
    for (std::size_t i = 1; i < listed; ++i) {
        words = (i + 1 < listed ? Narrator::tr("%1, %2", "you do this, do that")
                                : Narrator::tr("%1 and %2", "you do this and do that"))
                    .arg(words, deedOf(commands[i].json, &run, commands[i].event));
    }
    return listed == commands.size()
        ? words
        : Narrator::tr("%1 and give %n more commands", "you …", static_cast<int>(commands.size() - listed))
              .arg(words);
}

} // namespace

std::optional<UserAction> userActionAt(const raft::trace::TraceStore& run, std::uint64_t n)
{
    // An action on every link of 50 nodes has about 5,000 events. An instant that loads long logs has far more.
    constexpr std::uint64_t reach = 16'384;
    raft::trace::Event asked;
    if (!run.read(n, asked))
        return std::nullopt;
    std::vector<RecordedCommand> commands;
    run.forEach(std::max(run.firstAtOrAfter(asked.t), n - std::min(n, reach)),
                std::min(run.size(), n + reach), [&](const raft::trace::Event& event) {
                    if (event.t != asked.t)
                        return false;
                    if (std::holds_alternative<raft::trace::FaultHealed>(event.body) && !commands.empty())
                        ++commands.back().healedFaults;
                    const auto* given = std::get_if<raft::trace::CommandGiven>(&event.body);
                    if (given == nullptr)
                        return true;
                    RecordedCommand next{event.n, given->command};
                    next.action = next.field<std::uint64_t>("action");
                    if (commands.empty() || next.action == 0 || next.action != commands.back().action) {
                        if (event.n > n)
                            return false;
                        commands.clear();
                    }
                    commands.push_back(std::move(next));
                    return true;
                });
    if (commands.empty())
        return std::nullopt;
    const RecordedCommand& first = commands.front();
    return UserAction{first.event,
                      commands.back().event,
                      asked.t,
                      wordsOfAction(commands, run),
                      commands.size() > 1 || first.healedFaults > 1
                          || !first.field<std::string>("ruleSet").empty(),
                      first.field<std::string>("ruleSet")};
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
