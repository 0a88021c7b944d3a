// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/positions.h"

#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/position/report.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace raft::page {

using position::Demonstration;

namespace {

constexpr std::array<std::string_view, 5> demonstrationNames{"run", "keeps", "loses", "repair",
                                                             "fast-repair"};

template <class Item>
Value orNull(const std::optional<Item>& item)
{
    return item ? Value(*item) : Value();
}

Value rowsOf(const position::Report& report)
{
    Values rows;
    for (std::size_t i = 0; i < report.position.size(); ++i) {
        const position::Node& node = report.position[i];
        const auto marked = report.occurrence.cells
            | std::views::filter([&](const position::Cell& cell) { return cell.node == i; })
            | std::views::transform(&position::Cell::index) | std::ranges::to<Values>();
        rows.push_back(Value::object(
            {{"log", orNull(node.log)},
             {"isDown", node.isDown},
             {"term", orNull(node.term)},
             {"vote", orNull(node.votedFor)},
             {"isLeader", node.isLeader},
             {"next", orNull(node.nextIndex)},
             {"implied",
              report.repairs ? Values{*report.completed[i].term,
                                      position::initialLeaderOf(report.position).nextIndex[i].value()}
                             : Values()},
             {"marked", marked}}));
    }
    return rows;
}

Value repairOf(const position::Report& report)
{
    if (!report.repairs)
        return {};
    return Value::object({{"words",
                           Values{position::questionOfRepair(), report.repairs->summary,
                                  Text::join(report.repairs->remarks, " ")}},
                          {"table", report.repairs->table}});
}

Value entryOf(const position::Report& report, const position::EntryFate& told)
{
    Values futures;
    for (const auto& [story, kind] :
         {std::pair(told.keeps, Demonstration::Kind::Keeps), {told.loses, Demonstration::Kind::Loses}}) {
        if (!story.isEmpty())
            futures.push_back(
                Value::object({{"text", story}, {"link", linkOf({report.position, kind, told.entry})}}));
    }
    const position::Fate fate = told.judgement.fate;
    return Value::object(
        {{"index", told.entry.index},
         {"term", told.entry.term},
         {"fate", toString(fate)},
         {"question", position::questionOfFate(told.entry)},
         {"title", titleOf(fate)},
         {"argument", told.argument},
         {"futures", futures},
         {"remark", fate == position::Fate::Safe ? position::aboutSafeAndCommitted() : Text()},
         {"isFirst", &told == report.mostTelling()}});
}

} // namespace

Result<Value> answersAbout(std::string_view logs, bool backtracksFast)
{
    const Result<position::Reading> reading = position::readPosition(logs);
    if (!reading)
        return reading.error();
    const position::Report report = position::reportOn(reading->position, backtracksFast);
    Values offers;
    for (const position::Reading::Offer& offer : reading->offers)
        offers.push_back(Value::object({{"title", offer.title}, {"logs", position::toText(offer.position)}}));
    Values candidacies;
    for (const position::Candidacy& each : report.candidacies)
        candidacies.push_back(
            Value::object({{"wins", orNull(each.wins)}, {"text", each.sentence}, {"denials", each.denials}}));
    Values entries;
    for (const position::EntryFate& each : report.entries)
        entries.push_back(entryOf(report, each));
    return Value::object(
        {{"logs", position::toText(report.position)},
         {"notes", reading->notes},
         {"offers", offers},
         {"maxEntries", position::maxEntries},
         {"terms", position::termsToOffer(report.position)},
         {"repair", repairOf(report)},
         {"rows", rowsOf(report)},
         {"occurrence",
          Values{position::questionOfOccurrence(), report.occurrence.verdict, report.occurrence.reason}},
         {"hasRun", report.occurrence.plan.has_value()},
         {"election", Values{position::questionOfElection(), report.winners, report.order}},
         {"candidacies", candidacies},
         {"entries", entries},
         {"fates", report.fates}});
}

Value examplesOfLogs()
{
    Values examples;
    for (const position::Example& example : position::examples())
        examples.push_back(Value::object({{"title", example.title}, {"logs", example.text}}));
    return examples;
}

Value linkOf(const Demonstration& demonstration)
{
    return Value::object({{"logs", position::toText(demonstration.position)},
                          {"show", demonstrationNames.at(static_cast<std::size_t>(demonstration.kind))},
                          {"index", demonstration.entry.index},
                          {"term", demonstration.entry.term}});
}

Result<Demonstration> demonstrationOf(std::string_view logs, std::string_view show, position::EntryId entry)
{
    Result<position::Reading> reading = position::readPosition(logs);
    if (!reading)
        return reading.error();
    const auto kind = std::ranges::find(demonstrationNames, show) - demonstrationNames.begin();
    const auto hasEntry = [entry](const position::Node& node) {
        return node.log && entry.index - 1 < node.log->size()
            && (*node.log)[static_cast<std::size_t>(entry.index - 1)] == entry.term;
    };
    if (kind == std::ssize(demonstrationNames)
        || ((show == "keeps" || show == "loses") && std::ranges::none_of(reading->position, hasEntry)))
        return Error{PageTr::tr("the link is damaged or incomplete")};
    return Demonstration{std::move(reading->position), static_cast<Demonstration::Kind>(kind), entry};
}

} // namespace raft::page
