// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/runlink.h"

#include "raftcore/teaching/page/film.h"

#include <algorithm>

namespace raft::page {

namespace {

constexpr std::string_view linkMark = "#run=";
constexpr std::string_view linkDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

// A link's cluster names the end of every old behavior. If it lacks one, an earlier release made it, whose nodes had
// that behavior. The links of 0.8.0 also leave out these two, although its nodes no longer had them.
constexpr std::array correctedWithoutSaying{OldBehavior::StaleRounds, OldBehavior::UnconfirmedRefusals};

bool lacks(const trace::Json& file, const OldBehaviorInfo& old)
{
    const trace::Json* setup = trace::find(file, "cluster");
    return !old.isOnlyInRecordings && (setup == nullptr || trace::find(*setup, old.member) == nullptr);
}

Corrections asPlayed(const trace::Json& file, Corrections named)
{
    for (const OldBehaviorInfo& old : oldBehaviors) {
        if (lacks(file, old) && !std::ranges::contains(correctedWithoutSaying, old.behavior))
            named[old.behavior] = Corrections::never;
    }
    return named;
}

// Reads values of `from` bits and writes values of `to` bits.
std::string regrouped(std::string_view values, unsigned from, unsigned to)
{
    std::string out;
    unsigned bits = 0;
    unsigned count = 0;
    for (const char value : values) {
        bits = bits << from | static_cast<unsigned char>(value);
        for (count += from; count >= to; count -= to)
            out += static_cast<char>(bits >> (count - to) & ((1U << to) - 1));
    }
    if (count > 0 && to < from)
        out += static_cast<char>(bits << (to - count) & ((1U << to) - 1));
    return out;
}

Error linkTooLarge()
{
    return {PageTr::tr("a link holds at most %1 characters, %2 events and one hour of cluster time")
                .arg(Text::grouped(longestLink), Text::grouped(mostPageEvents))};
}

} // namespace

scenario::Scenario asScenario(const LinkedRun& run)
{
    std::vector<cluster::Planned> schedule = run.options.schedule;
    std::erase_if(schedule, [&run](const cluster::Planned& each) { return each.at > run.end; });
    return scenario::fromRun(run.options, schedule, "Raft", run.end);
}

Result<std::string> linkTo(const LinkedRun& run)
{
    const scenario::Scenario linked = asScenario(run);
    const std::string file = scenario::toJson(linked);
    const Result<trace::JsonLines> json = trace::JsonLines::parse(file);
    if (!json)
        return json.error();
    rapidjson::Document root;
    root.CopyFrom(json->root(), root.GetAllocator());
    for (const OldBehaviorInfo& old : oldBehaviors) {
        if (lacks(root, old))
            root.FindMember("cluster")->value.AddMember(rapidjson::StringRef(old.member), 1,
                                                        root.GetAllocator());
    }
    std::string link(linkMark);
    for (const char digit : regrouped(trace::serialized(root), 8, 6))
        link += linkDigits[static_cast<std::size_t>(digit)];
    if (link.size() > longestLink || run.end > longestLinkedRun)
        return linkTooLarge();
    return link;
}

bool isRunLink(std::string_view text)
{
    return text.contains(linkMark);
}

Result<LinkedRun> runOfLink(std::string_view link)
{
    const Error damaged{PageTr::tr("the link is damaged or incomplete")};
    if (!isRunLink(link))
        return damaged;
    link.remove_prefix(link.find(linkMark) + linkMark.size());
    if (link.size() > longestLink)
        return linkTooLarge();
    std::string digits;
    for (const char letter : link.substr(0, link.find_first_not_of(linkDigits)))
        digits += static_cast<char>(linkDigits.find(letter));
    const std::string file = regrouped(digits, 6, 8);
    const Result<scenario::Scenario> read = scenario::fromJson(file);
    if (!read || read->steps.size() != 1 || !cluster::checkLab(read->cluster))
        return damaged;
    const std::optional<scenario::Condition>& until = read->steps.front().until;
    if (!until || until->kind != scenario::Condition::Kind::Time)
        return damaged;
    if (until->time > longestLinkedRun)
        return linkTooLarge();
    cluster::LabOptions options = read->cluster;
    const Result<trace::JsonLines> json = trace::JsonLines::parse(file);
    if (!json)
        return damaged;
    options.corrections = asPlayed(json->root(), options.corrections);
    cluster::Lab lab(options);
    // A page stops its run in the instant that passes the limit, so a link may still finish that instant.
    const auto isTooLong = [&] {
        return std::max(lab.trace()->size(), lab.steps())
            > (lab.now() < until->time ? mostPageEvents : 2 * mostPageEvents);
    };
    lab.runUntil(until->time, isTooLong);
    if (isTooLong())
        return linkTooLarge();
    options.corrections = options.corrections.continuedAfter(lab.trace()->size(), read->cluster.corrections);
    return LinkedRun{std::move(options), until->time};
}

} // namespace raft::page
