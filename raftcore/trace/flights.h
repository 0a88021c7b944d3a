// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

#include <algorithm>
#include <map>
#include <optional>

namespace raft::trace {

// The packets in flight, with what the index or an exporter wants to know of each; and the newest that have ended,
// since a person may send them once more.
template <class T>
class Flights {
public:
    struct Flight {
        NodeId from, to;
        Time sentAt{};
        T data;
    };
    void sent(const NodeId& from, const PacketSent& packet, Time at, T data)
    {
        insert(packet.id, {from, packet.to, at, std::move(data)});
    }
    void copied(const PacketDuplicated& packet, Time at)
    {
        const Flight* original = find(packet.id);
        for (auto past = m_past.begin(); !original && past != m_past.end(); ++past)
            original = past->first == packet.id ? &past->second : nullptr;
        if (original)
            insert(packet.copy, {original->from, original->to, at, original->data});
    }
    Flight* find(PacketId id) // null unless it is in flight
    {
        for (Known& known : bucketOf(id)) {
            if (known.first == id)
                return &known.second;
        }
        return nullptr;
    }
    std::optional<Flight> ended(PacketId id)
    {
        const Flight* flight = find(id);
        if (!flight)
            return std::nullopt;
        Known& past = m_past.size() < mostPast ? m_past.emplace_back() : m_past[m_oldest++ % mostPast];
        past = {id, *flight};
        std::erase_if(bucketOf(id), [id](const Known& known) { return known.first == id; });
        return past.second;
    }

private:
    using Known = std::pair<PacketId, Flight>;
    static constexpr std::size_t mostPast = 4'096; // a cluster can send fewer than these once more
    static constexpr std::size_t buckets = 4'093;

    std::vector<Known>& bucketOf(PacketId id) { return m_flights[id.number % buckets]; }
    void insert(PacketId id, Flight flight)
    {
        if (Flight* known = find(id))
            *known = std::move(flight);
        else
            bucketOf(id).emplace_back(id, std::move(flight));
    }

    // A hash table whose buckets keep their memory, so that a packet costs no allocation.
    std::vector<std::vector<Known>> m_flights{buckets};
    std::vector<Known> m_past;
    std::size_t m_oldest = 0;
};

} // namespace raft::trace
