// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/answercheck.h"

namespace raft::check {

namespace {

// One reply would do, but the monitor must not depend on how soon a node acts.
constexpr std::size_t minContacts = 10;
// A reply has room for only some of the appends that wait at a busy node.
constexpr std::size_t appendsPerContact = 4;

std::size_t contactsNeeded(std::size_t openAppends)
{
    return minContacts + (openAppends / appendsPerContact);
}

bool isOff(const trace::Header& header, Rule rule)
{
    return std::ranges::contains(header.rulesOff, toString(rule));
}

} // namespace

AnswerCheck::AnswerCheck(World& world, const trace::Header& header)
    : m_world(world)
    , m_corrections(header.corrections)
    , m_isOurs(header.knows(trace::Known::Inputs))
    , m_mayLackNoOps(isOff(header, Rule::NoOpAtTermStart) && !isOff(header, Rule::Shortcuts))
{ }

void AnswerCheck::observe(const trace::Event& event)
{
    if (!m_isOurs)
        return;
    visitSealed(
        [&](const auto& body) {
            if constexpr (requires { this->on(body); })
                on(body);
            else if constexpr (requires { this->on(noNode, body); })
                on(m_world.place(event.node), body);
        },
        event.body);
}

AnswerCheck::Node& AnswerCheck::nodeAt(NodeIndex place)
{
    if (place >= m_nodes.size())
        m_nodes.resize(place + std::size_t{1});
    return m_nodes[place];
}

// ---------------------------------------------------------------- requests

void AnswerCheck::on(NodeIndex place, const trace::Requested& request)
{
    if (request.op != trace::ClientOp::Append || m_corrections.isOldAt(OldBehavior::ForwardsOnce, m_world.n))
        return;
    const Key key{m_world.client(request.client), request.serial};
    std::uint64_t& newest = m_newestSerials[key.first];
    if (request.serial <= newest) { // The trace does not tell the attempts of a client's retry apart.
        if (const auto first = m_open.find(key); first != m_open.end())
            close(first);
        return;
    }
    newest = request.serial;
    m_open.emplace(key, Append{place, now(), now(), m_world.chosen.last()});
    Node& node = nodeAt(place);
    node.maxOpen = std::max(node.maxOpen, ++node.open);
}

void AnswerCheck::on(NodeIndex place, const trace::Responded& response)
{
    const auto open = m_open.find({m_world.client(response.client), response.serial});
    if (open == m_open.end())
        return;
    const Append& append = open->second;
    const bool hasTimedOut = response.outcome == trace::Outcome::Unknown && response.why
        && std::holds_alternative<why::TimedOut>(*response.why);
    // After another violation, the nodes' logs need not mean anything.
    const bool isJudged = hasTimedOut && nodeAt(place).snapshotEvent < append.asked.event && !m_world.isBlind
        && m_world.reporter.reported() == 0;
    if (isJudged && (hasApplied(open->first, append) || wasNeglected(append))) {
        m_world.report({.property = trace::Property::Acknowledged,
                        .code = "answer-withheld",
                        .nodes = {m_world.nameOf(place)},
                        .term = m_world.nodes[place].term,
                        .events = {append.asked.event, append.moved.event, m_world.n},
                        .numbers = {{"serial", response.serial}},
                        .scope = m_world.n});
    }
    close(open);
}

void AnswerCheck::close(std::map<Key, Append>::iterator append)
{
    --nodeAt(append->second.node).open;
    m_byNumber.erase({append->second.node, append->second.number});
    for (const PacketId packet : append->second.packets)
        m_forwards.erase(packet);
    m_open.erase(append);
}

bool AnswerCheck::hasApplied(Key key, const Append& append) const
{
    const Index applied = m_world.nodes[append.node].lastApplied;
    for (Index index = append.chosenBefore.next(); index <= applied; index = index.next()) {
        const ChosenLog::Record* record = std::as_const(m_world.chosen).at(index);
        if (record != nullptr && Key(record->client, record->serial) == key)
            return true;
    }
    return false;
}

bool AnswerCheck::wasNeglected(const Append& append)
{
    const NodeMirror& own = m_world.nodes[append.node];
    const auto leader = std::ranges::find_if(m_world.nodes, [&own](const NodeMirror& each) {
        return each.up && each.role == Role::Leader && each.term == own.term;
    });
    if (leader == m_world.nodes.end() || append.withLeaderIn == own.term)
        return false;
    const Node& node = nodeAt(append.node);
    const Node& leading = nodeAt(m_world.placeOf(*leader));
    const Moment quietSince = std::max({append.moved, node.changed, leading.changed},
                                       [](const Moment& a, const Moment& b) { return a.event < b.event; });
    const auto contacts =
        std::ranges::count_if(node.contacts, [&](auto event) { return event > quietSince.event; });
    if (leading.isTransferring || m_world.t - quietSince.time < quietSince.time - append.asked.time
        || static_cast<std::size_t>(contacts) < contactsNeeded(node.maxOpen))
        return false;
    const bool hasOwnEntry = leader->log.termAt(leader->log.last(), m_world.chosen) == leader->term;
    if (!hasOwnEntry) // The leader is idle, so it is the node's turn, unless it is trying with another batch.
        return !m_mayLackNoOps && node.forwardEvent <= quietSince.event;
    // The node knows the fate of all earlier tries. If it leads, the batch may be among its uncommitted entries.
    return node.appliedTerm == own.term && (&own != &*leader || own.commitIndex == own.log.last());
}

// ---------------------------------------------------------------- packets

void AnswerCheck::on(NodeIndex place, const trace::PacketSent& sent)
{
    if (m_open.empty())
        return;
    if (const auto* reply = std::get_if<EntriesAccepted>(&sent.msg);
        reply != nullptr && nodeAt(place).open > 0) {
        m_replies.emplace(sent.id, Reply{place, reply->term, nodeAt(place).heardEvent});
    } else if (const auto* forward = std::get_if<Forward>(&sent.msg);
               forward != nullptr && forward->op == ForwardOp::Append && !forward->entries.empty()) {
        nodeAt(place).forwardEvent = m_world.n;
        const auto open =
            m_open.find({m_world.client(forward->entries.front().client), forward->entries.front().serial});
        if (open == m_open.end())
            return;
        Append& append = open->second;
        append.moved = now();
        append.packets.push_back(sent.id);
        m_forwards.emplace(sent.id, open->first);
        m_byNumber.erase({place, std::exchange(append.number, forward->request)});
        m_byNumber.emplace(std::pair(place, append.number), open->first);
    } else if (const auto* result = std::get_if<ForwardResult>(&sent.msg)) {
        const auto key = m_byNumber.find({m_world.place(sent.to), result->request});
        if (key == m_byNumber.end())
            return;
        Append& append = m_open.at(key->second);
        append.moved = now();
        if (!result->ok && !result->unknown)
            append.withLeaderIn = Term();
    }
}

void AnswerCheck::on(NodeIndex place, const trace::PacketDelivered& delivered)
{
    if (nodeAt(place).open > 0) {
        const NodeIndex sender = m_world.place(delivered.from);
        if (m_world.nodes[sender].role == Role::Leader)
            nodeAt(place).heardEvent = m_world.n;
    }
    const NodeMirror& receiver = m_world.nodes[place];
    const bool leads = receiver.role == Role::Leader;
    if (const auto reply = m_replies.find(delivered.id); reply != m_replies.end()) {
        if (leads && reply->second.term == receiver.term)
            noteContact(reply->second.from, reply->second.heardEvent);
        m_replies.erase(reply);
    } else if (const auto key = m_forwards.find({delivered.id.number, 0}); key != m_forwards.end() && leads) {
        Append& append = m_open.at(key->second);
        append.withLeaderIn = std::max(append.withLeaderIn, receiver.term);
    }
}

void AnswerCheck::on(const trace::PacketLost& lost)
{
    m_replies.erase(lost.id);
}

// A leader is in touch with itself.
void AnswerCheck::on(NodeIndex place, const trace::TimerFired& fired)
{
    if (fired.timer == Timer::Heartbeat && m_world.nodes[place].role == Role::Leader)
        noteContact(place, m_world.n);
}

void AnswerCheck::noteContact(NodeIndex place, std::uint64_t event)
{
    Node& node = nodeAt(place);
    // A disk that has hung releases many replies at once, perhaps long after the node has lost its leader.
    if (!node.contacts.empty() && node.contacts.back() == event)
        return;
    node.contacts.push_back(event);
    if (node.contacts.size() > contactsNeeded(node.maxOpen))
        node.contacts.pop_front();
}

// ---------------------------------------------------------------- what gives a node a reason to wait

void AnswerCheck::on(NodeIndex place, const trace::Applied& applied)
{
    if (Node& node = nodeAt(place); std::exchange(node.appliedTerm, applied.term) != applied.term)
        node.changed = now();
}

void AnswerCheck::on(const trace::RuleSwitched& switched)
{
    const std::optional<Rule> rule = ruleFromString(switched.name);
    m_mayLackNoOps = m_mayLackNoOps || rule == Rule::NoOpAtTermStart || rule == Rule::Shortcuts;
}

// The writes of Break it cause no no-op.
void AnswerCheck::on(const trace::CommandGiven& given)
{
    m_mayLackNoOps = m_mayLackNoOps || given.command.starts_with(R"({"do":"move")");
}

// A paused or slow node could do nothing for a request before it had taken it.
void AnswerCheck::on(NodeIndex place, const trace::RequestsTaken& /*taken*/)
{
    nodeAt(place).changed = now();
}

void AnswerCheck::on(NodeIndex place, const TermChanged& /*change*/)
{
    nodeAt(place).changed = now();
}

void AnswerCheck::on(NodeIndex place, const SnapshotNoted& snapshot)
{
    if (snapshot.what == SnapshotNoted::What::Installed)
        nodeAt(place).snapshotEvent = m_world.n;
}

void AnswerCheck::on(NodeIndex place, const TransferChanged& transfer)
{
    using enum TransferChanged::What;
    if (transfer.what == Refused)
        return;
    Node& node = nodeAt(place);
    node.changed = now();
    node.isTransferring = transfer.what == Begun || transfer.what == TimeoutNow;
}

void AnswerCheck::on(NodeIndex place, const trace::Started& /*started*/)
{
    nodeAt(place).isTransferring = false;
}

} // namespace raft::check
