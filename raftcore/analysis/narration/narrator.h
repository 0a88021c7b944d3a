// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/event.h"
#include "raftcore/trace/store.h"

#include <functional>
#include <memory>
#include <optional>

namespace ui {

// What a person filters by.
enum class Category : std::uint8_t {
    Elections, Replication, Heartbeats, Clients, Disks, Faults, Timers, Safety, Members, Snapshots
};
inline constexpr int categoryCount = 10;

// How much an event matters to somebody who watches: details are for the list, headlines stand under the picture.
enum class Weight : std::uint8_t { Detail, Normal, Headline };

// One event in words.
struct Story {
    Category category = Category::Elections;
    Weight weight = Weight::Detail;
    Text subject;  // who: "S5", "S5 → S3", "you"
    Text sentence; // what happened and why, with the numbers; begins in lower case behind the subject
    Text section;  // the citation as text, "§5.2"
    raft::Citation citation{}; // empty if neither the paper nor the dissertation covers the event

    Text line() const { return subject.isEmpty() ? sentence : subject + Text(" ") + sentence; }
};

// Who sent a packet and what it carried; empty and null when that is not known.
struct KnownPacket {
    raft::NodeId from;
    std::shared_ptr<const raft::Message> msg;
};
using PacketLookup = std::function<KnownPacket(raft::PacketId)>;
// The trace that the events stand in, for what only earlier ones tell; null when it is not at hand.
using TraceLookup = std::function<const raft::trace::TraceStore*()>;

// The last entry that a leader counted copies of when it committed, and the term that it led then (§5.4.2).
struct Counted {
    raft::Index index;
    raft::Term term, own;
    bool isOlder() const { return term != own; }
};

// The beginning of the fault that event `healed` heals, or of the latest round of a repetition; none if unknown.
using FaultLookup = std::function<std::optional<raft::trace::FaultBegan>(raft::trace::FaultId id, std::uint64_t healed)>;
FaultLookup faultsOf(const raft::trace::TraceStore& run); // looks back in it; the run must live as long

// The configuration that a node used at event n; none if unknown.
using ConfigurationLookup = std::function<std::optional<raft::Configuration>(const raft::NodeId& node, std::uint64_t n)>;

// Makes sentences of events, in the reader's language. Holds no state: a sentence is made when it is shown.
class Narrator {
    RAFT_TR_CONTEXT(ui::Narrator)

public:
    explicit Narrator(PacketLookup packets = {}, TraceLookup trace = {}, FaultLookup faults = {}, ConfigurationLookup configurations = {})
        : m_packets(std::move(packets)), m_trace(std::move(trace)), m_faults(std::move(faults)), m_configurations(std::move(configurations)) {}

    Story tell(const raft::trace::Event& event) const;
    Category categoryOf(const raft::trace::Event& event) const; // cheap: makes no sentence
    Weight weightOf(const raft::trace::Event& event) const;
    std::optional<Counted> counted(const raft::trace::Event& commit) const; // nothing where it is not known
    // The configuration in which a node decided, if it was joint. The numbers in its reason then count only the new voters.
    std::optional<raft::Configuration> jointAt(const raft::trace::Event& decision) const;
    KnownPacket packet(raft::PacketId id) const;

    static Text why(const raft::Why& why);          // a clause: "its log ends at (3, 7), the candidate's at (2, 9)"
    static Text section(const raft::Why& why);      // "§5.4.1", "dissertation §4.2.3"
    static Text dissertation(const Text& number); // "dissertation §4.2.3"
    static Text message(const raft::Message& msg);  // "AppendEntries: prev 10·3, 2 entries, commit 9"
    static Text messageName(raft::MessageKind kind); // "AppendEntries", "heartbeat", …
    static Text packetName(const raft::Message& msg); // the same, but it tells a resend as one
    static Text entry(const raft::Entry& entry);    // what it holds: "“set x 3”", "the empty entry of a new leader"
    static Text cause(raft::LossCause cause);       // "the link was cut while it was on its way"
    static Text fault(const raft::trace::Fault& fault); // as it is: "S5 cut off from the rest"
    static Text crashPoint(std::string_view point); // of a crash that was set up: "before its vote was durable"
    static Text deed(const raft::trace::Fault& fault);  // as what you did, behind "you": "cut S5 off from the rest"
    static Text mending(const raft::trace::Fault& fault); // likewise: "mend the cut S2 → S4"
    static Text role(raft::Role role);
    static Text readMode(raft::ReadMode mode);       // "ReadIndex", "through the log", …
    static Text members(const raft::Configuration& configuration); // "voters S1, S2, S3; learner S4"
    static Text timer(raft::Timer timer);            // "election timer"
    static Text category(Category category);
    static Text property(raft::trace::Property property);
    static Text section(raft::trace::Property property); // where the paper promises it; empty for promises of the program

private:
    friend class Teller; // makes the sentences
    std::optional<raft::trace::FaultBegan> healed(raft::trace::FaultId id, std::uint64_t by) const;

    PacketLookup m_packets;
    TraceLookup m_trace;
    FaultLookup m_faults; // quicker than looking back in the trace
    ConfigurationLookup m_configurations; // likewise
};

} // namespace ui
