// SPDX-License-Identifier: MIT
#pragma once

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
    std::pair<std::uint64_t, Answer> span; // the last answer about a time range, and the last event that it covers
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
    bool gotReply = false;     // one of its answers arrived
    std::uint64_t gotAt = 0;   // n of that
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
    Prover prover;        // without one, every cause is an estimate

private:
    Events select(bool (raft::index::EventClass::*isKind)() const, const raft::NodeId& node) const;
};

// ------------------------------------------------------------ what answers have in common

struct Tr {
    RAFT_TR_CONTEXT(ui::why)
};

bool isOn(const raft::trace::ClusterState& state, raft::Rule rule, const raft::NodeId& node); // an empty node: the cluster
bool isAmong(const std::vector<raft::NodeId>& nodes, const raft::NodeId& node);
bool isCampaigning(const raft::trace::NodeState& node);
bool leadsItsTerm(const raft::trace::NodeState& node); // A leader adopts a higher term one event before it steps down.
bool isRunning(const raft::trace::NodeState* node); // up, and not paused

// The voters that decide: two halves while a configuration is joint, else one.
struct Half {
    enum class Which : std::uint8_t { Only, Old, New };
    Which which = Which::Only;
    std::vector<raft::NodeId> voters;
    std::size_t needed = 0;
};
std::vector<Half> halvesOf(const raft::Configuration& configuration, const raft::trace::ClusterState& state, const raft::NodeId& counter = {});
std::vector<raft::NodeId> votersOf(const raft::Configuration& configuration); // of both halves, each once
using Counts = std::function<bool(const raft::NodeId&)>;
std::size_t countOf(const Half& half, const Counts& counts);
bool isQuorum(const std::vector<Half>& halves, const Counts& counts);

// What keeps messages from coming through from one node to the other; null when nothing does.
const raft::trace::ActiveFault* blockOf(const raft::trace::ClusterState& state, const raft::NodeId& from, const raft::NodeId& to);
Text blockWords(const raft::trace::ActiveFault& block, const raft::NodeId& from, const raft::NodeId& to);
Reason blockReason(const raft::trace::ActiveFault& block, const raft::NodeId& from, const raft::NodeId& to);
template <class Kind>
const raft::trace::ActiveFault* faultOf(const raft::trace::ClusterState& state, const raft::NodeId& node)
{
    for (const raft::trace::ActiveFault& active : state.faults) {
        if (const auto* fault = std::get_if<Kind>(&active.fault); fault && fault->node == node)
            return &active;
    }
    return nullptr;
}

Text place(raft::Index index, raft::Term term); // "index 7 (term 3)"
Text nodesInRows(const std::vector<raft::NodeId>& list); // "S1, S3"; of many in a row the ends only, "S1–S25"
// "S4 has been down since 12.4 s: it was killed"; "S4 is paused …"
Reason notRunning(const Evidence& evidence, const raft::trace::NodeState& node);
// It came up with an empty disk, and counts for no majority until it has caught up.
bool hasLostDisk(const raft::trace::NodeState* node);
Reason lostDisk(const raft::NodeId& node);
Reason notInConfiguration(const raft::NodeId& node, const raft::NodeId& leader);
// A vote waits for the disk: one that stalls gives none.
const raft::trace::ActiveFault* stallOf(const raft::trace::ClusterState& state, const raft::NodeId& node);
Reason stalledDisk(const raft::trace::ActiveFault& stall, const raft::NodeId& node);
Reason ruleOff(const raft::trace::ClusterState& state, raft::Rule rule, const raft::NodeId& node); // that it is; tellRulesOff() names it as a cause
Reason eventReason(const Evidence& evidence, const raft::trace::Event& event); // its time and its sentence

Text told(const Story& story); // "S5 → S3 was lost: …" as a sentence of its own
void addOnce(std::vector<Reason>& reasons, const Reason& reason);
void addSentence(Text& text, const Text& sentence);
// Puts the sentence that names the pattern before the rest of the verdict, unless it has one.
void beginWith(Answer& answer, const Text& pattern);
// Puts a sentence before the rest of the verdict, and makes it the pattern, even if the answer has one.
void leadWith(Answer& answer, const Text& story);
// Keeps only the first of each sentence and reason, because the parts of an answer may rest on the same fact.
void dropRepeats(Answer& answer);
// Continues an answer with the answer to the next "why?".
void continueWith(Answer& answer, const Answer& next);

} // namespace ui::why
