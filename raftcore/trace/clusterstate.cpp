// SPDX-License-Identifier: MIT
#include "raftcore/trace/clusterstate.h"

#include "raftcore/consensus/changedlines.h"
#include "raftcore/trace/fold.h"
#include "raftcore/trace/json.h"
#include "raftcore/trace/jsonlines.h"
#include "raftcore/trace/rulesoff.h"

#include <algorithm>
#include <ranges>

namespace raft::trace {

namespace {

constexpr std::size_t maxNodes = 1024;
constexpr std::size_t maxFaults = 4096;
constexpr std::size_t maxViolations = 1000;
constexpr std::size_t maxEnded = 512;
constexpr Duration endedFor{2'000'000};

bool matches(const std::vector<NodeId>& nodes, const NodeId& id)
{
    return nodes.empty() || std::ranges::contains(nodes, id);
}

bool shareGroup(const fault::Partition& partition, const NodeId& a, const NodeId& b)
{
    return std::any_of(partition.groups.begin(), partition.groups.end(),
                       [&](const std::vector<NodeId>& group) {
                           return std::ranges::contains(group, a)
                               && std::ranges::contains(group, b);
                       });
}

NodeState freshNode(const NodeId& id, const Configuration& configuration)
{
    NodeState node;
    node.id = id;
    node.configuration = configuration;
    node.keyValues = std::make_shared<KeyValues>();
    node.unwritten = Index(1);
    return node;
}

} // namespace

std::uint64_t PacketCounts::lostTotal() const
{
    std::uint64_t total = 0;
    for (const auto& [cause, count] : lost)
        total += count;
    return total;
}

std::uint64_t PacketCounts::inFlight() const
{
    const std::uint64_t begun = sent + copies;
    const std::uint64_t ended = delivered + lostTotal();
    return begun > ended ? begun - ended : 0;
}

bool cuts(const Fault& fault, const NodeId& from, const NodeId& to)
{
    if (from == to)
        return false;
    if (const auto* cut = std::get_if<fault::Cut>(&fault))
        return matches(cut->from, from) && matches(cut->to, to);
    if (const auto* partition = std::get_if<fault::Partition>(&fault))
        return !shareGroup(*partition, from, to);
    return false;
}

bool holds(const Fault& fault, const NodeId& from, const NodeId& to)
{
    const auto* hold = std::get_if<fault::Hold>(&fault);
    return hold && from != to && matches(hold->from, from) && matches(hold->to, to);
}

ClusterState::ClusterState(const Header& header)
    : rulesOff(header.rulesOff), rulesEverOff(header.rulesOff), tuning(header.tuning()), electionsByHand(header.electionsByHand),
      dataCenters(header.dataCenters), m_corrections(header.corrections)
{
    for (const NodeId& id : header.nodes) {
        if (nodes.size() < maxNodes && !node(id)) {
            nodes.push_back(freshNode(id, header.configuration));
            m_ids.push_back(id);
        }
    }
}

void ClusterState::apply(const Event& event)
{
    n = event.n;
    t = std::max(t, event.t);
    while (!ended.empty() && ended.front().endedAt + endedFor < t)
        ended.pop_front();
    Fold(*this, event).run();
    if (ended.size() > maxEnded)
        ended.pop_front();
}

Index ClusterState::lastGuardedBy(const NodeState& node) const
{
    if (m_corrections.isOldAt(OldBehavior::KeepsCommitted, n + 1) || !rulesOf(node.id).isTamperedWith())
        return std::min(node.commitIndex, node.log.lastIndex());
    return std::max(node.log.baseIndex(), node.snapshot ? node.snapshot->index : Index());
}

const NodeState* ClusterState::node(const NodeId& id) const
{
    if (m_ids.size() == nodes.size()) {
        for (std::size_t i = 0; i < m_ids.size(); ++i) {
            if (m_ids[i] == id)
                return &nodes[i];
        }
        return nullptr;
    }
    const auto found = std::ranges::find(nodes, id, &NodeState::id);
    return found == nodes.end() ? nullptr : &*found; // a state that was put together by hand
}

NodeState* ClusterState::node(const NodeId& id)
{
    return const_cast<NodeState*>(std::as_const(*this).node(id));
}

std::vector<NodeId> ClusterState::nodeIds() const
{
    return nodes | std::views::transform(&NodeState::id) | std::ranges::to<std::vector>();
}

const NodeState* ClusterState::leader() const
{
    const NodeState* found = nullptr;
    for (const NodeState& node : nodes) {
        if (node.up && node.role == Role::Leader && (!found || node.currentTerm > found->currentTerm))
            found = &node;
    }
    return found;
}

const NodeState* ClusterState::memberSource() const
{
    if (const NodeState* leading = leader())
        return leading;
    const NodeState* found = nullptr;
    const auto lead = [](const NodeState& node) { return std::pair(node.log.lastTerm(), node.log.lastIndex()); };
    for (const NodeState& node : nodes) {
        if (!found || lead(node) > lead(*found))
            found = &node;
    }
    return found;
}

const Configuration* ClusterState::members() const
{
    const NodeState* source = memberSource();
    return source ? &source->configuration : nullptr;
}

Index ClusterState::membersIndex() const
{
    const NodeState* source = memberSource();
    return source ? source->configurationIndex : Index();
}

const ClientView* ClusterState::client(std::string_view id) const
{
    const auto found = std::ranges::find(clients, id, &ClientView::id);
    return found == clients.end() ? nullptr : &*found;
}

RuleBook ClusterState::rules() const
{
    RuleBook book;
    deviate(book, rulesOff);
    for (const std::string& name : rulesOn) {
        if (const std::optional<Rule> rule = ruleFromString(name))
            book.set(*rule, true);
    }
    return book;
}

RuleBook ClusterState::rulesOf(const NodeId& id) const
{
    const NodeState* of = node(id);
    return of != nullptr ? withOwnRules(rules(), of->ownRules) : rules();
}

const RaftTuning& ClusterState::tuningOf(const NodeId& id) const
{
    const NodeState* of = node(id);
    return of != nullptr && of->ownTuning ? *of->ownTuning : tuning;
}

bool ClusterState::isCut(const NodeId& from, const NodeId& to) const
{
    return std::any_of(faults.begin(), faults.end(),
                       [&](const ActiveFault& f) { return cuts(f.fault, from, to); });
}

bool ClusterState::isHeld(const NodeId& from, const NodeId& to) const
{
    return std::any_of(faults.begin(), faults.end(),
                       [&](const ActiveFault& f) { return holds(f.fault, from, to); });
}

// ------------------------------------------------------------ the fold

Fold::Fold(ClusterState& state, const Event& event) : m_state(state), m_event(event) { }

NodeState* Fold::ensure(const NodeId& id)
{
    if (NodeState* node = m_state.node(id))
        return node;
    if (id.isEmpty() || m_state.nodes.size() >= maxNodes)
        return nullptr;
    m_state.nodes.push_back(freshNode(id, {}));
    m_state.m_ids.resize(m_state.nodes.size() - 1);
    m_state.m_ids.push_back(id);
    return &m_state.nodes.back();
}

void Fold::run()
{
    NodeState* me = ensure(m_event.node);
    if (me)
        me->lastEvent = m_event.n;
    visitSealed(
        [&](const auto& body) {
            if constexpr (requires { on(body); })
                on(body);
            else if (me)
                on(*me, body);
        },
        m_event.body);
}

// Only its command says how long a fault lasts that does not repeat.
void Fold::noteTimedFault(const CommandGiven& event)
{
    m_state.m_timedFault = {};
    if (!event.command.contains(R"("lastsUs":)"))
        return;
    const Result<JsonLines> command = JsonLines::parse(event.command);
    if (!command || !command->root().IsObject())
        return;
    const Json* lastsUs = find(command->root(), "lastsUs");
    const Json* asked = find(command->root(), "fault");
    const Json* what = asked != nullptr && asked->IsObject() ? find(*asked, "what") : nullptr;
    const std::optional<Duration> lasts = lastsUs != nullptr ? durationFromJson(*lastsUs) : std::nullopt;
    if (lasts && what != nullptr && what->IsString())
        m_state.m_timedFault = {std::string(viewOf(*what)), m_state.t, m_state.t + *lasts};
}

void Fold::noteAction(const CommandGiven& event)
{
    std::uint64_t number = 0;
    if (event.command.contains(R"("action":)")) {
        const Result<JsonLines> command = JsonLines::parse(event.command);
        const Json* action = command && command->root().IsObject() ? find(command->root(), "action") : nullptr;
        number = action != nullptr && action->IsUint64() ? action->GetUint64() : 0;
    }
    if (number == 0 || number != m_state.m_action.number || m_state.t != m_state.m_action.at)
        m_state.m_action = {number, m_event.n, m_state.t};
}

// A later round belongs to the action of the first. A fault that no command began stands alone.
std::uint64_t Fold::actionOf(const FaultBegan& event) const
{
    for (const ActiveFault& last : m_state.repeating) {
        if (event.repeat && last.repeat->id == event.repeat->id)
            return last.action;
    }
    return m_state.m_action.first != 0 && m_state.m_action.at == m_state.t ? m_state.m_action.first : m_event.n;
}

void Fold::on(const FaultBegan& event)
{
    auto& faults = m_state.faults;
    std::erase_if(faults, [&](const ActiveFault& active) { return active.id == event.id; });
    ActiveFault began{event.id, event.fault, m_state.t, m_event.n, std::nullopt, event.repeat, actionOf(event)};
    if (const std::optional<Repeat>& repeat = event.repeat) {
        if (repeat->lasts > Duration::zero())
            began.until = m_state.t + repeat->lasts;
        std::erase_if(m_state.repeating, [&](const ActiveFault& last) {
            return last.repeat->id == repeat->id && last.repeat->round != repeat->round;
        });
        if (m_state.repeating.size() < maxFaults)
            m_state.repeating.push_back(began);
    } else if (const auto& timed = m_state.m_timedFault; timed.from == m_state.t && timed.what == whatOf(event.fault)) {
        began.until = timed.until;
    }
    if (faults.size() < maxFaults)
        faults.push_back(std::move(began));
}

void Fold::on(const FaultHealed& event)
{
    std::erase_if(m_state.repeating, [&](const ActiveFault& last) { return last.repeat->id == event.id; });
    std::erase_if(m_state.faults, [&](const ActiveFault& active) { return active.id == event.id; });
}

void Fold::on(const AdminGiven& event)
{
    m_state.electionsByHand = event.electionsByHand().value_or(m_state.electionsByHand);
    if (event.dataCenters)
        m_state.dataCenters = *event.dataCenters;
    if (NodeState* me = known(m_event.node))
        on(*me, event);
}

void Fold::on(const RuleSwitched& event)
{
    if (m_state.rulesEverOff.size() < maxFaults)
        noteRule(event, m_state.rulesEverOff);
    const std::optional<Rule> rule = ruleFromString(event.name);
    const bool isForAll = m_event.node.isEmpty();
    const RuleBook before = m_state.rules();
    RuleBook common = before;
    if (rule && isForAll)
        common.set(*rule, event.on);
    for (NodeState& each : m_state.nodes) {
        if (!rule || (!isForAll && each.id != m_event.node))
            continue;
        each.ownRules = ownRulesAfter(withOwnRules(before, each.ownRules), *rule, event.on, common);
    }
    if (!isForAll)
        return;
    auto& off = m_state.rulesOff;
    if (rule && isChange(*rule)) {
        for (const Rule change : before.changes())
            std::erase(off, toString(change));
        for (const Rule change : common.changes())
            off.emplace_back(toString(change));
        return;
    }
    std::erase(off, event.name);
    std::erase(m_state.rulesOn, event.name);
    if (rule && !RuleBook().isOn(*rule)) {
        if (event.on)
            m_state.rulesOn.push_back(event.name);
        return;
    }
    if (!event.on && off.size() < maxFaults)
        off.push_back(event.name);
}

void Fold::on(const Violated& event)
{
    ++m_state.violationCount;
    m_state.excusedCount += event.assumption ? 1U : 0U;
    if (m_state.violations.size() < maxViolations)
        m_state.violations.push_back(event);
}

void Fold::on(const Noted&) { }
void Fold::on(const Ended&) { }

} // namespace raft::trace
