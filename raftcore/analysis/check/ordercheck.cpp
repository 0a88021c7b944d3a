// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/ordercheck.h"

namespace raft::check {

OrderCheck::OrderCheck(World& world, const trace::Header& header)
    : m_world(world)
    , m_corrections(header.corrections)
    , m_isOurs(header.knows(trace::Known::Inputs))
{ }

void OrderCheck::observe(const trace::Event& event)
{
    if (!m_isOurs)
        return;
    if (const auto* applied = std::get_if<trace::Applied>(&event.body)) {
        on(*applied);
    } else if (const auto* request = std::get_if<trace::Requested>(&event.body)) {
        on(m_world.place(event.node), *request);
    } else if (const auto* response = std::get_if<trace::Responded>(&event.body)) {
        if (response->outcome != trace::Outcome::Unknown)
            m_open.erase({m_world.client(response->client), response->serial});
    } else if (std::holds_alternative<trace::Started>(event.body)) {
        m_nodes[m_world.place(event.node)] = {m_world.n};
    }
}

void OrderCheck::on(NodeIndex place, const trace::Requested& request)
{
    if (request.op != trace::ClientOp::Append)
        return;
    const Key key{m_world.client(request.client), request.serial};
    std::uint64_t& newest = m_newestSerials[key.first];
    if (request.serial <= newest) { // The trace does not tell the attempts of a client's retry apart.
        m_open.erase(key);
        return;
    }
    newest = request.serial;
    if (!m_corrections.isOldAt(OldBehavior::Unordered, m_world.n)
        && !m_corrections.isOldAt(OldBehavior::ForwardsOnce, m_world.n))
        m_open.emplace(key, Append{place, m_world.n});
}

void OrderCheck::on(const trace::Applied& applied)
{
    if (applied.index <= m_applied)
        return;
    m_applied = applied.index;
    const ChosenLog::Record* record = std::as_const(m_world.chosen).at(applied.index);
    if (record == nullptr || applied.duplicate)
        return;
    const auto open = m_open.find({record->client, record->serial});
    if (open == m_open.end())
        return;
    const Append append = m_open.extract(open).mapped();
    Node& node = m_nodes[append.node];
    if (append.askedIn < node.startedIn)
        return;
    if (append.askedIn > node.newestAskedIn) {
        node.newestAskedIn = append.askedIn;
        node.newestAppliedIn = m_world.n;
    } else if (!m_world.isBlind
               && m_world.reporter.reported() == 0) { // After another violation, logs mean nothing.
        m_world.report({.property = trace::Property::Acknowledged,
                        .code = "append-overtaken",
                        .nodes = {m_world.nameOf(append.node)},
                        .term = applied.term,
                        .events = {append.askedIn, node.newestAskedIn, node.newestAppliedIn, m_world.n},
                        .numbers = {{"serial", record->serial}},
                        .scope = m_world.n});
    }
}

} // namespace raft::check
