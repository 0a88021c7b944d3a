// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/condition.h"

namespace raft::scenario {

// The members of an event as they stand in a trace, for the conditions that ask for one; made only when needed. To what
// became of a packet it adds what docs/reference/trace-format.md leaves to be looked up: `from`, `to` and `msg`.
class EventText {
public:
    // `before`: the state before the event.
    EventText(const trace::Event& event, const trace::ClusterState& before);
    bool is(const Condition& wanted, const trace::ClusterState& after, const Names& names);
    std::string member(const std::string& name); // as JSON; empty = it has none of this name

private:
    const rapidjson::Document& document();

    const trace::Event& m_event;
    std::optional<trace::PacketState> m_packet;
    std::unique_ptr<rapidjson::Document> m_document;
};

std::optional<PacketId> packetOf(const trace::EventBody& body);

} // namespace raft::scenario
