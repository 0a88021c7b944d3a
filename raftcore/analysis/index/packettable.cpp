// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/packettable.h"

#include <atomic>

namespace raft::index {

Packet PacketTable::operator[](std::size_t at) const
{
    const Record& record = m_records[at];
    Packet packet{record.departure, std::atomic_ref(record.progress).load(std::memory_order_acquire),
                  std::atomic_ref(record.endAt).load(std::memory_order_relaxed)};
    if (packet.endN > m_lastEnd) { // it ended after this copy was made
        packet.endN = 0;
        packet.fate = PacketFate::UnderWay;
    }
    return packet;
}

void PacketTable::update(std::uint32_t at, const Packet& packet)
{
    std::atomic_ref(m_records[at].endAt).store(packet.endAt, std::memory_order_relaxed);
    std::atomic_ref(m_records[at].progress)
        .store(static_cast<const Progress&>(packet), std::memory_order_release);
}

void PacketTable::add(const Packet& packet)
{
    if (size() % blockSize == 0)
        m_blocks.push_back({packet.sentAt});
    Block& block = m_blocks.back();
    ++block.underWay;
    block.lowest = std::min(block.lowest, packet.number);
    block.highest = std::max(block.highest, packet.number);
    m_byCategory.at(packet.category).push_back(static_cast<std::uint32_t>(size()));
    m_records.push_back(
        {static_cast<const Departure&>(packet), static_cast<const Progress&>(packet), packet.endAt});
}

void PacketTable::end(std::uint32_t at, const trace::Event& event)
{
    Packet packet = (*this)[at];
    const std::int64_t now = event.t.count();
    packet.fate = PacketFate::Delivered;
    if (const auto* loss = std::get_if<trace::PacketLost>(&event.body)) {
        const bool wasDue = packet.endAt != Packet::never && packet.endAt > packet.sentAt;
        const double share = wasDue
            ? static_cast<double>(now - packet.sentAt) / static_cast<double>(packet.endAt - packet.sentAt)
            : 0;
        packet.reach = static_cast<std::uint8_t>(std::clamp(share, 0.0, 1.0) * Packet::wholeWay);
        packet.fate = PacketFate::Lost;
        packet.cause = loss->cause;
        m_lost.push_back(at);
    }
    packet.endAt = m_blocks[at / blockSize].lastEnd = now;
    packet.endN = m_lastEnd = static_cast<std::uint32_t>(event.n);
    update(at, packet);
    m_ended.push_back(at);
    --m_blocks[at / blockSize].underWay;
}

std::optional<std::uint32_t> PacketTable::find(PacketId id) const
{
    // Numbers mostly count up, so the search starts at the block that the number suggests and wraps around.
    const std::size_t likely = (id.number - 1) / blockSize;
    for (std::size_t step = 0; step < m_blocks.size(); ++step) {
        const std::size_t b = (likely + step) % m_blocks.size();
        if (id.number < m_blocks[b].lowest || id.number > m_blocks[b].highest)
            continue;
        for (std::size_t i = b * blockSize; i < std::min(size(), (b + 1) * blockSize); ++i) {
            if (m_records[i].departure.number == id.number && m_records[i].departure.copies == id.copies)
                return static_cast<std::uint32_t>(i);
        }
    }
    return std::nullopt;
}

std::optional<std::uint32_t> PacketTable::ofEvent(std::uint64_t n) const
{
    const auto sent = std::partition_point(m_records.begin(), m_records.end(),
                                           [n](const Record& record) { return record.departure.sentN < n; });
    if (sent != m_records.end() && sent->departure.sentN == n)
        return static_cast<std::uint32_t>(sent - m_records.begin());
    const auto over = std::partition_point(m_ended.begin(), m_ended.end(),
                                           [&](std::uint32_t at) { return (*this)[at].endN < n; });
    return over != m_ended.end() && (*this)[*over].endN == n ? std::optional(*over) : std::nullopt;
}

void PacketTable::forEachUnderWayAt(std::int64_t time, const std::function<void(std::uint32_t)>& visit) const
{
    for (std::size_t b = 0; b < m_blocks.size() && m_blocks[b].firstSent < time; ++b) {
        if (m_blocks[b].underWay == 0 && m_blocks[b].lastEnd < time)
            continue;
        for (std::size_t i = b * blockSize; i < std::min(size(), (b + 1) * blockSize); ++i) {
            if (const Packet packet = (*this)[i];
                packet.sentAt < time && (packet.isUnderWay() || packet.endAt >= time))
                visit(static_cast<std::uint32_t>(i));
        }
    }
}

} // namespace raft::index
