// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/evidence.h"

#include "raftcore/analysis/index/linkeffect.h"
#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"

#include <algorithm>
#include <charconv>
#include <ranges>
#include <utility>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// Whether a node acts on the one election timeout that was shortened to get the run going.
bool followsShortenedTimeout(const Evidence& evidence, const trace::Event& event)
{
    const Duration shortened = evidence.store.header().firstElectionAfter;
    const auto* timeout = std::get_if<raft::why::ElectionTimeout>(ui::reasons::whyOf(event.body));
    if (!timeout || shortened == Duration::zero() || timeout->waited < shortened || timeout->waited >= evidence.store.header().electionTimeoutMin)
        return false;
    return evidence.causeOf(event) == evidence.all<TimerFired>(event.node).after(0);
}

} // namespace

Evidence::Evidence(const ClusterState& now, Time at, const TraceStore& trace, const raft::index::RunIndex& index, Memory* remembered)
    : state(now), playhead(std::max(at, now.t)), store(trace), run(index), memory(remembered)
{
}

Evidence::Events Evidence::select(bool (raft::index::EventClass::*isKind)() const, const NodeId& node) const
{
    const auto row = run.timeline().find(node);
    return {run.events(), [&](const raft::index::EventClass& one) { return (one.*isKind)() && (node.isEmpty() || row == one.row); }};
}

Evidence::Events Evidence::all(raft::index::Milestone milestone, const NodeId& node) const
{
    const auto row = run.timeline().find(node);
    return {run.events(), [&](const raft::index::EventClass& one) { return one.milestone == milestone && (node.isEmpty() || row == one.row); }};
}

std::uint64_t Evidence::last(const Events& events, const std::string& key, const Test& test, std::uint64_t upTo) const
{
    const std::uint64_t top = upTo == 0 ? state.n : std::min(upTo, state.n);
    Memory::Found once;
    Memory::Found& known = memory && upTo == 0 && !key.empty() ? memory->found[key] : once;
    if (known.n > top)
        known = {};
    trace::Event one;
    for (std::uint64_t n = events.before(top + 1); n > known.to && store.read(n, one); n = events.before(n)) {
        if (!test || test(one)) {
            known.n = n;
            break;
        }
    }
    known.to = std::max(known.to, top);
    return known.n;
}

std::uint64_t Evidence::first(const Events& events, std::uint64_t from, std::uint64_t to, const Test& test, const std::string& key) const
{
    const std::uint64_t top = std::min(to, state.n);
    Memory::Found once;
    Memory::Found& known = memory && !key.empty() ? memory->found[key + " from " + std::to_string(from)] : once;
    trace::Event one;
    for (std::uint64_t n = events.after(std::max(from, known.to + 1) - 1); known.n == 0 && n != 0 && n <= top && store.read(n, one); n = events.after(n))
        known = {!test || test(one) ? n : 0, n};
    return known.n <= top ? known.n : 0;
}

void Evidence::each(const Events& events, std::uint64_t from, std::uint64_t to, const std::function<void(const trace::Event&)>& visit) const
{
    first(events, from, to, [&](const trace::Event& one) {
        visit(one);
        return false;
    });
}

std::optional<trace::Event> Evidence::event(std::uint64_t n) const
{
    trace::Event found;
    return n != 0 && n <= state.n && store.read(n, found) ? std::optional(std::move(found)) : std::nullopt;
}

std::uint64_t Evidence::firstAt(Time time) const
{
    return std::min(store.firstAtOrAfter(time), state.n);
}

Time Evidence::timeOf(std::uint64_t n) const
{
    const auto found = event(n);
    return found ? found->t : Time();
}

// ------------------------------------------------------------ packets

std::map<NodeId, Talk> Evidence::talks(Category category, const NodeId& asker, std::uint64_t from, std::uint64_t to, const IsMessage& isRequest,
                                       const IsMessage& isReply) const
{
    struct Leg {
        NodeId peer;
        bool isReply = false;
    };
    const Events traffic(run.events(), [category](const raft::index::EventClass& one) {
        const auto own = static_cast<Category>(one.label.category);
        return one.is<PacketSent, PacketDuplicated, PacketDelivered, PacketLost>() && (own == Category::Heartbeats ? Category::Replication : own) == category;
    });
    constexpr std::uint64_t newest = 20'000; // unanswered requests are sent again, so the last one is among these
    const std::uint64_t count = traffic.countUpTo(to);
    const std::uint64_t low = std::max(from, count > newest ? traffic.at(count - newest) : 1);
    std::map<NodeId, Talk> talks;
    std::map<PacketId, Leg> legs;
    const auto end = [&](PacketId id, const trace::Event& event, std::optional<LossCause> lost) {
        const auto leg = legs.find(id);
        if (leg == legs.end())
            return;
        Talk& talk = talks[leg->second.peer];
        Trip& trip = leg->second.isReply ? talk.reply : talk.request;
        if (leg->second.isReply && !lost)
            talk.gotAt = event.n;
        // A copy that is lost changes nothing where the original has come through.
        if (trip.packet.number != id.number || (lost && trip.fate == Trip::Fate::Delivered))
            return;
        trip.fate = lost ? Trip::Fate::Lost : Trip::Fate::Delivered;
        trip.cause = lost.value_or(LossCause::Loss);
        trip.ended = event.n;
        trip.endedAt = event.t;
    };
    each(traffic, low, to, [&](const trace::Event& event) {
        if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
            const bool asks = event.node == asker && isRequest(sent->msg);
            const bool answers = sent->to == asker && isReply(sent->msg);
            if (!asks && !answers)
                return;
            const NodeId peer = asks ? sent->to : event.node;
            legs[sent->id] = {peer, answers};
            Talk& talk = talks[peer];
            (answers ? talk.reply : talk.request) = Trip{Trip::Fate::Flying, sent->id, event.n, 0, Time(), LossCause::Loss};
        } else if (const auto* copied = std::get_if<PacketDuplicated>(&event.body)) {
            if (const auto leg = legs.find(copied->id); leg != legs.end())
                legs[copied->copy] = leg->second;
        } else if (const auto* arrived = std::get_if<PacketDelivered>(&event.body)) {
            end(arrived->id, event, std::nullopt);
        } else if (const auto* lost = std::get_if<PacketLost>(&event.body)) {
            end(lost->id, event, lost->cause);
        }
    });
    return talks;
}

std::optional<PacketStory> Evidence::packet(PacketId id) const
{
    const auto listed = run.packets().find(id);
    const raft::index::Packet found = listed ? run.packets()[*listed] : raft::index::Packet();
    const KnownPacket contents = knownPacket(store, run, id);
    if (!contents.msg || found.sentN > state.n)
        return std::nullopt;
    Trip trip{Trip::Fate::Flying, id, found.sentN};
    if (!found.isUnderWay() && found.endN <= state.n)
        trip = {found.hasArrived() ? Trip::Fate::Delivered : Trip::Fate::Lost, id, found.sentN, found.endN, Time(found.endAt), found.cause};
    return PacketStory{contents.from, run.timeline().nodes()[found.to].id, contents.msg, Time(found.sentAt), trip, id.copies > 0};
}

// The events by which a node handles one input stand together, with no other node's between them.
std::uint64_t Evidence::causeOf(const trace::Event& event) const
{
    const raft::index::EventTable& events = run.events();
    const auto row = run.timeline().find(event.node);
    const auto isOwn = [&](std::uint64_t n) { return n > 0 && n <= events.size() && events.classOf(n).row == row; };
    for (std::uint64_t n = event.n - 1; isOwn(n); --n) {
        if (events.classOf(n).is<PacketDelivered, WriteDurable, Requested, RequestsTaken, AdminGiven, trace::Started>())
            return n;
        if (events.classOf(n).is<TimerFired>()) { // the event before may order the election timer to fire
            const auto given = as<AdminGiven>(n - 1);
            return given && given->what == "campaign" && isOwn(n - 1) ? n - 1 : n;
        }
    }
    return 0;
}

Text Evidence::whyOf(std::uint64_t n, const Why& why) const
{
    const auto event = std::holds_alternative<raft::why::ElectionTimeout>(why) ? this->event(n) : std::nullopt;
    if (event && followsShortenedTimeout(*this, *event))
        return Tr::tr("its first election timeout was shortened to get the run going");
    return event && as<AdminGiven>(causeOf(*event)) ? Tr::tr("its election timer was triggered manually") : Narrator::why(why);
}

// ------------------------------------------------------------ rules and majorities

bool isOn(const ClusterState& state, Rule rule, const NodeId& node)
{
    if (const NodeState* own = state.node(node); own && own->ownRules.contains(rule))
        return own->ownRules.at(rule);
    static const RuleBook defaults;
    const std::string_view name = toString(rule);
    const auto holds = [&name](const std::vector<std::string>& list) { return std::ranges::contains(list, name); };
    if (holds(state.rulesOff))
        return isChange(rule);
    return holds(state.rulesOn) || defaults.isOn(rule);
}

bool isRunning(const NodeState* node)
{
    return node && node->up && !node->paused;
}

std::vector<NodeId> votersOf(const Configuration& configuration)
{
    std::vector<NodeId> voters = configuration.members();
    std::erase_if(voters, [&](const NodeId& id) { return !configuration.isVoter(id); });
    return voters;
}

// ------------------------------------------------------------ what stands in the way

const ActiveFault* blockOf(const ClusterState& state, const NodeId& from, const NodeId& to)
{
    const Fault* block = raft::index::LinkFaults(state, state.t).effectOn(from, to).stoppedBy;
    const auto found = std::ranges::find(state.faults, block, [](const ActiveFault& active) { return &active.fault; });
    return found == state.faults.end() ? nullptr : &*found;
}

namespace {

// 12 of "S12"; 0 of a name that is no number of ours.
std::size_t numberOf(const NodeId& id)
{
    const std::string name = text::nameOf(id);
    std::size_t number = 0;
    if (!name.empty())
        std::from_chars(name.data() + 1, name.data() + name.size(), number);
    return number > 0 && NodeId::numbered(number).view() == name ? number : 0;
}

} // namespace

Text nodesInRows(const std::vector<NodeId>& list)
{
    constexpr std::size_t shortest = 4; // nodes, of a row that is told by its ends
    TextList names;
    for (std::size_t i = 0; i < list.size();) {
        const std::size_t first = numberOf(list[i]);
        std::size_t row = 1;
        while (first != 0 && i + row < list.size() && numberOf(list[i + row]) == first + row)
            ++row;
        if (row < shortest)
            row = 1;
        names.push_back((row == 1 ? text::of(list[i]) : Text("%1–%2").arg(text::of(list[i]), text::of(list[i + row - 1]))));
        i += row;
    }
    return names.empty() ? text::nodes(list) : Text::list(names);
}

bool leads(const NodeState* node)
{
    return node && node->up && node->role == Role::Leader;
}

bool leadsItsTerm(const NodeState& node)
{
    return leads(&node) && node.leader == node.id;
}

const raft::index::Reign* lastLeadership(const Evidence& evidence, std::uint64_t n, const NodeId& node)
{
    const auto& all = evidence.run.timeline().leadership().reigns();
    const auto later = std::ranges::upper_bound(all, n, {}, &raft::index::Reign::elected);
    const auto found = std::find_if(std::reverse_iterator(later), all.rend(), [&](const auto& each) { return node.isEmpty() || each.leader == node; });
    return found != all.rend() ? &*found : nullptr;
}

std::uint64_t endOf(const Evidence& evidence, const raft::index::Reign& leadership)
{
    return leadership.ended <= evidence.state.n ? leadership.ended : 0;
}

Configuration configurationAt(const Evidence& evidence, const NodeId& node, std::uint64_t n)
{
    const auto taken = evidence.as<ConfigurationTaken>(evidence.all<ConfigurationTaken>(node).before(n));
    return taken ? taken->configuration : evidence.store.header().configuration;
}

bool wasOn(const Evidence& evidence, Rule rule, const trace::Event& at)
{
    const auto switchesIt = [&](const trace::Event& event) { return std::get<RuleSwitched>(event.body).name == toString(rule) && (event.node.isEmpty() || event.node == at.node); };
    const auto switched = evidence.as<RuleSwitched>(evidence.last(evidence.all<RuleSwitched>(), {}, switchesIt, at.n));
    return switched ? switched->on : !std::ranges::contains(evidence.store.header().rulesOff, toString(rule));
}

Duration localVoteTime(const Header& header)
{
    return 2 * (header.delay + header.jitter + header.diskLatency);
}

Duration usualVoteTime(const Evidence& evidence)
{
    const Header& header = evidence.store.header();
    return 2 * (evidence.state.dataCenters.longestDelay(header.delay) + header.jitter + header.diskLatency);
}

Duration usualReplicationTime(const Evidence& evidence)
{
    const Header& header = evidence.store.header();
    return 3 * (evidence.state.dataCenters.longestDelay(header.delay) + header.jitter + header.diskLatency) + evidence.state.tuning.heartbeatInterval / 2;
}

Duration usualTimeout(const Evidence& evidence)
{
    constexpr int maxRounds = 20;
    const Duration round = usualReplicationTime(evidence);
    return std::clamp(evidence.state.tuning.electionTimeoutMax, round, maxRounds * round);
}

void addSentence(Text& text, const Text& sentence)
{
    if (!text.contains(sentence))
        text = ui::text::twoSentences(text, sentence);
}

Text Reason::toText() const
{
    return citation.isEmpty() ? sentence : Tr::tr("%1 (%2)", "a reason and its citation").arg(sentence, text::citation(citation));
}

Text Answer::toText() const
{
    TextList lines{question.words, verdict};
    lines.append_range(reasons | std::views::transform(&Reason::toText));
    if (!help.isEmpty())
        lines.push_back(help);
    if (!limit.isEmpty())
        lines.push_back(limit);
    return Text::join(lines, "\n");
}

} // namespace ui::why
