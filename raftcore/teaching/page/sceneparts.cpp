// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/sceneparts.h"

#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/analysis/narration/viewpoint.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace raft::page {

using trace::ClusterState;
using ui::scene::Scene;

namespace {

std::int64_t positionOf(const NodeId& id, const ClusterState& state)
{
    const trace::NodeState* node = state.node(id);
    return node != nullptr ? node - state.nodes.data() : -1;
}

Values positionsOf(const std::vector<NodeId>& ids, const ClusterState& state)
{
    return ids | std::views::filter([&](const NodeId& id) { return state.node(id) != nullptr; })
        | std::views::transform([&](const NodeId& id) { return positionOf(id, state); })
        | std::ranges::to<Values>();
}

// The nodes and the links show these faults, so they need no words unless they repeat.
bool isDrawn(const trace::ActiveFault& active)
{
    using namespace trace::fault;
    return !active.repeat && holdsAny<Down, Pause, Partition>(active.fault);
}

Values noticesIn(const Scene& scene)
{
    constexpr std::array ids{"violation", "", "joint", "faults", "viewpoint", "machines"}; // by kind
    Values notices;
    for (const ui::scene::Notice& notice : scene.notices)
        notices.emplace_back(Values{ids.at(static_cast<std::size_t>(notice.kind)), notice.words});
    return notices;
}

Values requestsIn(const Scene& scene, const ClusterState& state, Duration replyStays)
{
    Values requests;
    for (const trace::ClientRequestView* asked : scene.requests) {
        const ui::scene::RequestLabel label = ui::scene::labelOf(*asked, state);
        const auto& reply = asked->response;
        const char* look = !reply || label.hangs   ? "waiting"
            : label.showsLoss                      ? "wrong"
            : label.mayBeStale                     ? "local"
            : reply->outcome == trace::Outcome::Ok ? "right"
                                                   : "wrong";
        requests.push_back(
            Value::object({{"what", label.what + " " + label.where},
                           {"state", label.state},
                           {"look", look},
                           {"node", ui::scene::hasArrow(*asked, state) ? positionOf(asked->node, state) : -1},
                           {"askedAt", asked->askedAt},
                           {"stays", asked->changedAt + replyStays - asked->askedAt}}));
    }
    return requests;
}

Value partitionIn(const Scene& scene, const ClusterState& state)
{
    std::vector<ui::Side> groups;
    Values sides;
    for (const auto& [nodes, standing] : scene.sides) {
        groups.push_back(nodes);
        sides.push_back(Value::object({{"label", standing.label},
                                       {"look", standing.hasMajority ? "majority" : "minority"},
                                       {"nodes", nodes}}));
    }
    const auto places = groups.empty() ? ui::Side() : ui::placesFor(groups, state.nodes.size(), true);
    return Value::object({{"places", places}, {"sides", sides}});
}

Value centersIn(const Scene& scene, const ClusterState& state)
{
    constexpr std::array looks{"local", "right", "fatal", "wrong"}; // by tone
    Values all;
    for (const ui::scene::DataCenterLabel& label : scene.frames)
        all.push_back(Value::object({{"name", label.name.view()},
                                     {"title", label.title},
                                     {"verdict", label.verdict},
                                     {"look", looks.at(static_cast<std::size_t>(label.tone))},
                                     {"nodes", positionsOf(label.nodes, state)}}));
    Values pairs;
    for (const ui::scene::PairLabel& pair : scene.pairs)
        pairs.push_back(Value::object({{"one", pair.one},
                                       {"other", pair.other},
                                       {"delay", pair.delay},
                                       {"about", pair.about},
                                       {"look",
                                        pair.isCut          ? "wrong cut"
                                            : pair.hasFault ? "wrong"
                                                            : "local"},
                                       {"isEven", pair.isEven}}));
    return Value::object({{"all", all}, {"pairs", pairs}});
}

// A packet is known by its link and its words, because those recur and its number does not.
Values packetNamesIn(const Scene& scene, const ClusterState& state)
{
    Values names;
    const auto add = [&](PacketId id, const Text& words) {
        if (const auto way = ui::scene::focusOnPacket(id, state, scene.focus.source))
            names.emplace_back(Values{positionOf(way->from, state), positionOf(way->to, state), words,
                                      state.viewpoint.isEmpty() && !state.inFlight.contains(id)});
    };
    const auto chosen =
        scene.describesPacket ? state.inFlight.find(*scene.focus.packet) : state.inFlight.end();
    if (chosen != state.inFlight.end() && chosen->second.msg)
        add(chosen->first, ui::scene::nameOf(*chosen->second.msg));
    for (const auto& [id, words] : scene.packetNames)
        add(id, words);
    return names;
}

Value arrowValue(const ui::scene::VoteArrow& arrow, std::int64_t voter, std::int64_t candidate)
{
    constexpr std::array looks{"cast", "received", "missed", "wasted", "denied"}; // by kind
    return Value::object({{"voter", voter},
                          {"candidate", candidate},
                          {"term", arrow.term.value()},
                          {"look", looks.at(static_cast<std::size_t>(arrow.kind))},
                          {"isPre", arrow.isPre},
                          {"about", ui::scene::about(arrow)}});
}

Values arrowsIn(const Scene& scene, const ClusterState& state)
{
    Values arrows;
    for (const ui::scene::VoteArrow& arrow : scene.arrows) {
        const std::int64_t voter = positionOf(arrow.voter, state);
        const std::int64_t candidate = positionOf(arrow.candidate, state);
        if (voter >= 0 && candidate >= 0)
            arrows.push_back(arrowValue(arrow, voter, candidate));
    }
    return arrows;
}

Value seatsValue(const ui::scene::Seats& seats, std::int64_t candidate)
{
    Values rows;
    for (const ui::scene::SeatRow& row : seats.rows) {
        Values taken;
        for (const NodeId& voter : row.taken)
            taken.emplace_back(ui::text::of(voter));
        rows.push_back(Value::object(
            {{"title", row.title}, {"needed", row.needed}, {"taken", taken}, {"count", row.count}}));
    }
    return Value::object({{"candidate", candidate},
                          {"term", seats.term.value()},
                          {"isPre", seats.isPre},
                          {"isBar", seats.isBar},
                          {"rows", rows},
                          {"about", ui::scene::about(seats)}});
}

Values seatsIn(const Scene& scene, const ClusterState& state)
{
    Values all;
    for (const ui::scene::Seats& seats : scene.seats)
        all.push_back(seatsValue(seats, positionOf(seats.candidate, state)));
    return all;
}

const char* lookOfCell(const ui::scene::VoteCell& cell)
{
    using enum ui::scene::VoteCell::Kind;
    switch (cell.kind) {
    case Denied:
        return "denied";
    case Voted:
        return cell.isMissed ? "voted missed" : "voted";
    case Itself:
        return "itself";
    case Twice:
        return "twice";
    case Unknown:
    case NotAsked:
    case Asked:
    case Paused:
    case Down:
        break;
    }
    return "silent";
}

const char* lookOfOutcome(const ui::scene::VoteOutcome& outcome)
{
    using Kind = ui::scene::VoteOutcome::Kind;
    if (outcome.kind == Kind::Won)
        return "won";
    return outcome.kind == Kind::TwoLeaders ? "twice" : "unwon";
}

} // namespace

ui::scene::Viewing viewingOf(const ClusterState& state, const trace::Header& header, Time playhead)
{
    ui::scene::Viewing viewing;
    viewing.playhead = playhead;
    viewing.fade = 2 * ui::scene::usualFlightOf(header);
    viewing.isSlow = true;
    if (header.knows(trace::Known::Logs))
        viewing.logs = {.notes = 2, .hasStrip = true};
    viewing.header = &header;
    viewing.usualDelay = header.delay;
    viewing.votes = ui::scene::knowsSeats(header);
    viewing.progress = header.knows(trace::Known::Progress);
    viewing.client = true;
    TextList faults; // The page has no other place for them.
    for (const ui::FaultGroup& group : ui::groupedByAction(state.faults)) {
        if (!std::ranges::all_of(group, isDrawn))
            faults.push_back(ui::wordsOfFaults(group, state.dataCenters));
    }
    viewing.remark = Text::join(faults, " · ");
    return viewing;
}

Value::Members cardsOf(const Scene& scene, const ClusterState& state, const ui::scene::Viewing& viewing)
{
    return {{"notices", noticesIn(scene)},
            {"requests", requestsIn(scene, state, viewing.playhead - freshSince(viewing))},
            {"partition", partitionIn(scene, state)},
            {"centers", centersIn(scene, state)},
            {"seats", seatsIn(scene, state)}};
}

Value::Members labelsOfFocus(const Scene& scene, const ClusterState& state)
{
    constexpr std::array looks{"count", "count blocked", "progress"}; // by kind
    Values notes;
    for (const auto& [node, words] : scene.nodeNotes)
        notes.emplace_back(Values{positionOf(node, state), words});
    Values logNotes;
    for (const ui::scene::LogNote& note : scene.logNotes)
        logNotes.emplace_back(Values{looks.at(static_cast<std::size_t>(note.kind)), note.words});
    Values marks;
    for (const ui::scene::ProgressMark& mark : scene.marks)
        marks.emplace_back(Values{positionOf(mark.follower, state), mark.next.value(), mark.match.value()});
    const Value counted = scene.counted
        ? Value(Values{scene.counted->index.value(), positionsOf(scene.counted->holders, state)})
        : Value();
    return {{"notes", notes},
            {"names", packetNamesIn(scene, state)},
            {"strip", scene.strip ? valueOf(*scene.strip) : Value()},
            {"logNotes", logNotes},
            {"marks", marks},
            {"counted", counted},
            {"arrows", arrowsIn(scene, state)}};
}

Value partsOfScene(const ClusterState& state, const ui::scene::Viewing& viewing)
{
    const Scene scene = ui::scene::sceneOf(state, viewing);
    Value::Members parts = cardsOf(scene, state, viewing);
    std::ranges::move(labelsOfFocus(scene, state), std::back_inserter(parts));
    return Value::object(parts);
}

Value valueOf(const ui::scene::Strip& strip)
{
    constexpr std::array verdicts{"waiting", "right", "wrong", "wrong"};
    const ui::scene::Overlay& request = strip.request;
    Values terms{request.prevLogTerm.value()};
    for (const EntryPtr& entry : request.entries)
        terms.emplace_back(entry->term.value());
    return Value::object({{"title", strip.title},
                          {"from", request.from.view()},
                          {"to", request.to.view()},
                          {"verdict", verdicts.at(static_cast<std::size_t>(request.verdict))},
                          {"check", strip.check},
                          {"conflict", strip.conflict},
                          {"previous", request.prevLogIndex.value()},
                          {"terms", terms}});
}

Values partsOfColumn(const ui::scene::VoteColumn& column)
{
    const ui::scene::VoteOutcome& outcome = column.outcome;
    Values parts{
        Values{column.title, column.remark, column.first.value(), column.isPre, column.isCurrent},
        Values{lookOfOutcome(outcome), outcome.words, outcome.about, outcome.event, outcome.subject}};
    for (const ui::scene::VoteCell& cell : column.cells)
        parts.emplace_back(Values{lookOfCell(cell), cell.words, cell.about, cell.event});
    return parts;
}

Value legendOfVotes()
{
    using enum ui::scene::VoteArrow::Kind;
    const NodeId candidate("S1");
    const NodeId voter("S2");
    const Term term(1);
    Values arrows;
    for (const auto kind : {Received, Cast, Lost, Wasted, Denied})
        arrows.push_back(arrowValue({voter, candidate, term, kind}, 0, 1));
    arrows.push_back(arrowValue({voter, candidate, term, Received, true}, 0, 1));
    const ui::scene::SeatRow row{.needed = 3, .taken = {candidate, voter}};
    return Value::object({{"arrows", arrows},
                          {"seats", seatsValue({.candidate = candidate, .term = term, .rows = {row}}, 0)}});
}

} // namespace raft::page
