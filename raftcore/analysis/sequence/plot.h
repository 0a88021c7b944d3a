// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/steps.h"
#include "raftcore/analysis/sequence/diagram.h"

#include <span>

// What a stretch of a run has to show, in its true order and with its words, before anything has a place.
namespace ui::sequence {

// A text and its width in ems.
struct Words {
    Text text;
    Type type = Type::Plain;
    double width = 0;

    [[nodiscard]] bool isEmpty() const { return text.isEmpty(); }
};

// A message between nodes, a client's request, or the reply to it.
struct Arrow {
    enum class End : std::uint8_t {
        Arrived,
        Ignored, // It arrived, and its receiver had no use for it.
        Lost,
        Cut,
        ReceiverDown,
        UnderWay, // at the horizon
    };

    std::size_t from = 0, to = 0;      // lanes
    std::uint64_t sent = 0, ended = 0; // events; the second is 0 while it is under way
    std::uint64_t sendingStep = 0, endingStep = 0;
    End end = End::Arrived;
    bool isHeld = false;
    Ink ink = Ink::Text;
    std::size_t broadcast = 0; // the first of the arrows that share a name
    bool mayName = true;       // false for a lost one if another of its broadcast has a better place for that
    Words name{}, remark{};    // It has the second if another arrow names its broadcast.
    Text description{};
    std::optional<raft::PacketId> packet{};
    std::shared_ptr<const raft::Message> message{};
    std::string client{}; // of a request or its reply, and the serials that it covers
    std::uint64_t firstSerial = 0, lastSerial = 0;

    [[nodiscard]] bool isLost() const
    {
        return end == End::Lost || end == End::Cut || end == End::ReceiverDown;
    }
    [[nodiscard]] bool isCopy() const { return packet && packet->copies > 0; }
};

// The symbols that stand on a lane.
enum class Symbol : std::uint8_t { None, Timeout, Crown, Term, Entry, Commit, Crash, Dot };

struct Departure {
    std::size_t arrow = 0;
};
struct Arrival { // or loss
    std::size_t arrow = 0;
};
struct Note { // of what happened at a node
    Symbol symbol = Symbol::None;
    Words inside{}, above{};
    Ink ink = Ink::Text; // of the words above
    raft::Term term{};
    bool changesLane = false;    // It is another term or role from here on.
    raft::Index first{}, last{}; // the entries that it appends or commits
    raft::Entries entries{};     // that it appends
    std::string client{};        // who gets no answer, and to which request
    std::uint64_t serial = 0;
};
struct Incident { // A fault begins or ends, or a property is violated.
    Words words{};
    Ink ink = Ink::Fault;
};
struct Band {
    EventRange events{}; // It may be empty.
    raft::Time until{};
    std::uint64_t messages = 0;
    std::vector<Words> lines{};
};

// One thing that needs a place along the lanes.
struct Beat {
    std::uint64_t event = 0;
    std::uint64_t step = 0; // its first event
    raft::Time time{};
    std::size_t lane = 0;
    std::variant<Departure, Arrival, Note, Incident, Band> what;
    std::vector<bool> cuts{}; // whether each lane is cut off from the one above it

    template <class What>
    [[nodiscard]] const What* as() const
    {
        return std::get_if<What>(&what);
    }
};

struct Lane {
    std::optional<std::size_t> row; // of the index; none for the clients
    Words name;
};

struct Plot {
    std::vector<Lane> lanes;
    std::vector<Arrow> arrows; // in the order of their sending
    std::vector<Beat> beats;
    EventRange events;
};

// Finds what is to be shown. It is cheap to make, and valid as long as the view.
class Plotter {
public:
    Plotter(const View& view, std::span<const raft::NodeId> hidden, std::vector<EventRange> unfolded);

    [[nodiscard]] const std::vector<Lane>& lanes() const { return m_lanes; }
    // The first event of the step that is `steps` shown steps before or after an event. The first is 1 if there are
    // not that many, and the second is past the horizon.
    [[nodiscard]] std::uint64_t stepsBefore(std::uint64_t event, std::size_t steps) const;
    [[nodiscard]] std::uint64_t stepsAfter(std::uint64_t event, std::size_t steps) const;
    [[nodiscard]] Plot plot(EventRange events) const;

private:
    class Reader;

    [[nodiscard]] bool isUnfolded(std::uint64_t event) const;
    [[nodiscard]] std::uint64_t shownBefore(std::uint64_t event) const; // 0 if there is none
    [[nodiscard]] std::uint64_t shownAfter(std::uint64_t event) const;  // likewise
    [[nodiscard]] bool isOnLanes(std::uint64_t event) const;
    [[nodiscard]] StepSpan stepOf(std::uint64_t event) const;
    [[nodiscard]] std::optional<std::size_t> laneOf(std::size_t row) const;

    const View& m_view;
    std::vector<EventRange> m_unfolded;
    std::vector<Lane> m_lanes;
    std::vector<std::optional<std::size_t>> m_laneOfRow;
    bool m_hasHidden;
    RunSteps m_steps;
    raft::index::EventSet m_news, m_foldable;
};

raft::index::Span spanBefore(const View& view, std::size_t row, std::uint64_t event); // its term and standing
std::uint64_t messagesSentIn(const raft::index::RunIndex& run, EventRange events);

} // namespace ui::sequence
