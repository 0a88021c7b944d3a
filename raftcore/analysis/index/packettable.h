// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"
#include "raftcore/trace/spilledlist.h"

#include <array>
#include <functional>

namespace raft::index {

enum class PacketFate : std::uint8_t { UnderWay, Held, InInbox, Delivered, Ignored, Lost };

struct Departure {
    std::int64_t sentAt = 0; // microseconds
    std::uint32_t sentN = 0; // the event that sent or duplicated it
    std::uint32_t number = 0, term = 0;
    std::uint8_t copies = 0;
    std::uint8_t from = 0, to = 0; // rows
    MessageKind kind = MessageKind::Heartbeat;
};

struct alignas(8) Progress {
    static constexpr std::uint8_t wholeWay = 255;

    std::uint32_t endN = 0; // 0 = in flight
    PacketFate fate = PacketFate::UnderWay;
    LossCause cause = LossCause::Loss; // if it was lost …
    std::uint8_t reach = wholeWay;     // … and how far it got
    std::uint8_t category = 0;         // of its Label
};

// One packet from its sending to its end. The trace has its contents.
struct Packet : Departure, Progress {
    static constexpr std::int64_t never = INT64_MAX;

    std::int64_t endAt = never; // in flight: when it is due

    bool isUnderWay() const { return endN == 0; }
    bool hasArrived() const { return fate == PacketFate::Delivered || fate == PacketFate::Ignored; }
    PacketId packet() const { return {number, copies}; }
};

// All packets between the first `mostRows` nodes, in the order in which they were sent.
class PacketTable {
public:
    static constexpr std::size_t mostRows = 250, mostCategories = 16;
    using Numbers = trace::SpilledList<std::uint32_t>; // positions in this table

    std::size_t size() const { return m_records.size(); }
    Packet operator[](std::size_t at) const;
    const Numbers& ofCategory(std::size_t category) const { return m_byCategory.at(category); }
    const Numbers& ended() const { return m_ended; } // in the order of their ends
    const Numbers& lost() const { return m_lost; }   // likewise

    std::optional<std::uint32_t> find(PacketId id) const;
    std::optional<std::uint32_t> ofEvent(std::uint64_t n) const; // that sent, duplicated or ended it
    // Visits each packet that was sent before `time` and had not ended then.
    void forEachUnderWayAt(std::int64_t time, const std::function<void(std::uint32_t)>& visit) const;
    void rest() const { m_records.rest(); } // frees the memory that reading all of them has taken

private:
    friend class Indexer;
    static constexpr std::size_t blockSize = 256;
    struct Record {
        Departure departure;
        // Copies of the table share the records while the indexer updates these, so every access is atomic.
        mutable Progress progress;
        mutable std::int64_t endAt;
    };
    struct Block {
        std::int64_t firstSent = 0, lastEnd = INT64_MIN;
        std::uint32_t lowest = UINT32_MAX, highest = 0; // packet numbers
        std::uint32_t underWay = 0;
    };

    void add(const Packet& packet);
    void update(std::uint32_t at, const Packet& packet);
    void end(std::uint32_t at, const trace::Event& event);

    trace::SpilledList<Record> m_records;
    std::vector<Block> m_blocks;
    std::array<Numbers, mostCategories> m_byCategory;
    Numbers m_ended, m_lost;
    std::uint32_t m_lastEnd = 0; // the event
};

} // namespace raft::index
