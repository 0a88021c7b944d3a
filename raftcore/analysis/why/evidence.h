// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/costs.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/analysis/why/answer.h"
#include "raftcore/analysis/why/blame.h"
#include "raftcore/analysis/why/proof.h"

#include <any>
#include <functional>
#include <map>
#include <string>

namespace ui::why {

// What searches of a trace have found, so that the next one about the same thing looks at new events only. Belongs to
// one trace: clear it when another is shown.
struct Memory {
    struct Found {
        std::uint64_t n = 0;  // 0 = nothing …
        std::uint64_t to = 0; // … up to this event
    };
    std::map<std::string, Found> found;
    raft::index::CostLedger ledger;
    std::any diagnosis; // what the diagnosis has read of another program's run
};

// What became of a message between two nodes.
struct Trip {
    enum class Fate : std::uint8_t { NotSent, Flying, Delivered, Lost };
    Fate fate = Fate::NotSent;
    raft::PacketId packet;
    std::uint64_t sent = 0;  // n of its `sent` …
    std::uint64_t ended = 0; // … and of its end
    raft::Time endedAt{};
    raft::LossCause cause = raft::LossCause::Loss;
};
// What was asked of a node, and what it answered; the newest of each.
struct Talk {
    Trip request, reply;
    std::uint64_t gotAt = 0; // the last event at which one of its answers arrived
};

// A packet whose beginning, and maybe end, was found.
struct PacketStory {
    raft::NodeId from, to;
    std::shared_ptr<const raft::Message> msg;
    raft::Time sentAt{};
    Trip trip;
    bool isCopy = false;
};

// All that an answer may rest on: the state at the playhead and the events before it. A search covers the whole run,
// and reads only the events that the index lists for its kinds and node. GUI thread.
class Evidence {
public:
    Evidence(const raft::trace::ClusterState& now, raft::Time at, const raft::trace::TraceStore& trace, const raft::index::RunIndex& index,
             Memory* remembered = nullptr);

    using Events = raft::index::EventSet;
    template <class... Body>
    Events all(const raft::NodeId& node = {}) const // of any node if none is given
    {
        return select(&raft::index::EventClass::is<Body...>, node);
    }
    Events all(raft::index::Milestone milestone, const raft::NodeId& node = {}) const;
    using Test = std::function<bool(const raft::trace::Event&)>; // an empty one passes all
    // These return the newest event up to `upTo` (0 = the state's last), or the first in from … to, that passes; 0 if none
    // does. A search that may read many events should have a `key` that names it, so that its result is remembered.
    std::uint64_t last(const Events& events, const std::string& key = {}, const Test& test = {}, std::uint64_t upTo = 0) const;
    std::uint64_t first(const Events& events, std::uint64_t from, std::uint64_t to, const Test& test = {}, const std::string& key = {}) const;
    void each(const Events& events, std::uint64_t from, std::uint64_t to, const std::function<void(const raft::trace::Event&)>& visit) const;
    std::optional<raft::trace::Event> event(std::uint64_t n) const;
    std::uint64_t firstAt(raft::Time time) const; // the first event at or after this instant
    raft::Time timeOf(std::uint64_t n) const;
    template <class Body>
    std::optional<Body> as(std::uint64_t n) const
    {
        const auto found = event(n);
        const Body* body = found ? std::get_if<Body>(&found->body) : nullptr;
        return body ? std::optional<Body>(*body) : std::nullopt;
    }

    // What `asker` asked each of the others last, and what they answered.
    using IsMessage = std::function<bool(const raft::Message&)>;
    std::map<raft::NodeId, Talk> talks(Category category, const raft::NodeId& asker, std::uint64_t from, std::uint64_t to, const IsMessage& isRequest, const IsMessage& isReply) const;
    std::optional<PacketStory> packet(raft::PacketId id) const;
    raft::index::Costs costs() const { return memory ? memory->ledger.costsAt(run.timeline(), state.n, playhead, deadline) : costsAt(run.timeline(), state.n, playhead, deadline); }
    Narrator narrator() const { return narratorFor(store, run); }

    // The input that made a node do what event n tells: a packet that was delivered to it, a timer, a client or the disk.
    std::uint64_t causeOf(const raft::trace::Event& event) const;
    // The reason of event n, as Narrator::why() has it; but an election timer that was fired by hand is named.
    Text whyOf(std::uint64_t n, const raft::Why& why) const;

    const raft::trace::ClusterState& state;
    const raft::Time playhead;
    const raft::trace::TraceStore& store;
    const raft::index::RunIndex& run;
    Memory* const memory; // may be null
    Prover prover;        // without one, no cause is named
    raft::Duration deadline{}; // after which an answer is late; 0 = the request timeout
    bool isOfWholeRun = false; // The reader asks about a finished recording, and not about its last moment.

private:
    Events select(bool (raft::index::EventClass::*isKind)() const, const raft::NodeId& node) const;
};

// ------------------------------------------------------------ what answers have in common

struct Tr {
    RAFT_TR_CONTEXT(ui::why)
};

bool isOn(const raft::trace::ClusterState& state, raft::Rule rule, const raft::NodeId& node); // an empty node: the cluster
bool leads(const raft::trace::NodeState* node); // up, and in the role of leader
bool leadsItsTerm(const raft::trace::NodeState& node); // A leader adopts a higher term one event before it steps down.
bool isRunning(const raft::trace::NodeState* node); // up, and not paused

std::vector<raft::NodeId> votersOf(const raft::Configuration& configuration); // of both halves, each once

// What keeps messages from coming through from one node to the other; null when nothing does.
const raft::trace::ActiveFault* blockOf(const raft::trace::ClusterState& state, const raft::NodeId& from, const raft::NodeId& to);

Text nodesInRows(const std::vector<raft::NodeId>& list); // "S1, S3"; of many in a row the ends only, "S1–S25"
void addSentence(Text& text, const Text& sentence);

// The newest leadership that began by event n, of this node or of any. Null if there is none.
const raft::index::Reign* lastLeadership(const Evidence& evidence, std::uint64_t n, const raft::NodeId& node = {});
std::uint64_t endOf(const Evidence& evidence, const raft::index::Reign& leadership); // 0 while it lasts
raft::Configuration configurationAt(const Evidence& evidence, const raft::NodeId& node, std::uint64_t n);
bool wasOn(const Evidence& evidence, raft::Rule rule, const raft::trace::Event& at); // for the event's node
// A generous bound on how long a healthy follower takes to acknowledge an entry.
raft::Duration usualReplicationTime(const Evidence& evidence);
raft::Duration usualVoteTime(const Evidence& evidence); // at most, with both disk writes
raft::Duration localVoteTime(const raft::trace::Header& header); // the same within one data center
// An election timeout, but not one that is so long that it is never meant to expire.
raft::Duration usualTimeout(const Evidence& evidence);

} // namespace ui::why
