// SPDX-License-Identifier: MIT
#include "raftcore/trace/merge.h"

#include "raftcore/files/errortext.h"
#include "raftcore/trace/file.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <deque>
#include <map>
#include <set>

namespace raft::trace {

namespace {

struct SentPacket {
    std::uint64_t number = 0; // in the merged run; 0 = not sent yet
    std::optional<Time> arrival;
    bool isDelivered = false;
};

// The recording of one node from a start to the next stop.
struct MemberPart {
    std::string path;
    std::shared_ptr<const TraceStore> store;
    NodeId node;
    Started started;
    Time began{}; // by its host's clock
    std::uint64_t firstPacket = 0;
    std::vector<SentPacket> packets; // a node numbers them consecutively
    bool recovers = false;           // from a lost disk
};

// "2026-01-31T12:00:00.123456Z"
std::optional<Time> sinceEpoch(const std::string& text)
{
    namespace chrono = std::chrono;
    const char* rest = text.c_str();
    std::array<int, 6> fields{};
    for (std::size_t i = 0; i < fields.size(); ++i) {
        const auto [end, error] = std::from_chars(rest, text.c_str() + text.size(), fields[i]);
        if (error != std::errc() || fields[i] < 0 || fields[i] > (i == 0 ? 9'999 : 61) || *end != "--T::."[i])
            return std::nullopt;
        rest = end + 1;
    }
    const auto [year, month, day, hour, minute, second] = fields;
    const chrono::year_month_day date = chrono::year(year) / month / day;
    if (!date.ok())
        return std::nullopt;
    return chrono::sys_days(date).time_since_epoch() + chrono::hours(hour) + chrono::minutes(minute)
        + chrono::seconds(second) + Time(std::strtoll(rest, nullptr, 10) % 1'000'000);
}

Result<MemberPart> readPart(const std::string& path)
{
    const auto loaded = loadFile(path);
    if (!loaded)
        return loaded.error();
    const TraceStore& store = *loaded->store;
    const std::optional<Time> began = sinceEpoch(store.header().started);
    Event first;
    const auto* started = store.read(1, first) ? std::get_if<Started>(&first.body) : nullptr;
    if (store.header().importedFrom != memberRecording || !began || started == nullptr)
        return Error{files::ErrorText::tr("%1 is not a recording of an embedded node").arg(path)};
    MemberPart part{path, loaded->store, first.node, *started, *began, 0, {}};
    store.forEach(1, store.size(), [&part](const Event& event) {
        if (const auto* sent = std::get_if<PacketSent>(&event.body)) {
            if (part.packets.empty())
                part.firstPacket = sent->id.number;
            part.packets.emplace_back();
        } else if (const auto* role = std::get_if<RoleChanged>(&event.body)) {
            part.recovers = part.recovers || std::holds_alternative<why::DiskReplaced>(role->why);
        }
        return true;
    });
    return part;
}

// Reads the parts of one node in order.
class MemberCursor {
public:
    MemberCursor(const std::vector<MemberPart>& parts, Time origin) : m_parts(&parts), m_shift(-origin)
    {
        fill();
    }

    bool isAtEnd() const { return m_events.empty(); }
    const Event& next() const { return m_events.front(); }
    Time time() const { return next().t + offset(); }

    // No message arrives before it was sent, so a clock that is behind `now` is set forward.
    Event take(Time now)
    {
        m_shift += std::max(now - time(), Duration::zero());
        Event event = std::move(m_events.front());
        event.t += offset();
        if (auto* timer = std::get_if<TimerSet>(&event.body); timer != nullptr && timer->deadline)
            *timer->deadline += offset();
        if (auto* lease = std::get_if<LeaseChanged>(&event.body); lease != nullptr && lease->until)
            *lease->until += offset();
        m_events.pop_front();
        fill();
        return event;
    }

private:
    Duration offset() const { return (*m_parts)[m_part].began + m_shift; }

    void fill()
    {
        constexpr std::uint64_t atOnce = 4'096;
        while (m_events.empty() && m_part < m_parts->size()) {
            const MemberPart& part = (*m_parts)[m_part];
            if (m_read < part.store->size()) {
                part.store->forEach(m_read + 1, m_read + atOnce,
                                    [this](const Event& event) { return keep(event); });
                m_read += atOnce;
            } else if (m_isUp) {
                keep({0, part.store->lastTime(), part.node, Stopped{why::Killed{}}});
            } else {
                ++m_part;
                m_read = 0;
            }
        }
    }

    bool keep(const Event& event)
    {
        const EventBody& body = event.body;
        const bool isFromDisk =
            std::holds_alternative<Loaded>(body) || std::holds_alternative<StateLoaded>(body);
        const bool isKnown = isFromDisk && m_part > 0; // the earlier parts show how it got there
        if (!isKnown && !std::holds_alternative<Ended>(body)) {
            m_isUp = !std::holds_alternative<Stopped>(body);
            m_events.push_back(event);
        }
        return true;
    }

    const std::vector<MemberPart>* m_parts;
    Duration m_shift;
    std::size_t m_part = 0;
    std::uint64_t m_read = 0;
    bool m_isUp = false;
    std::deque<Event> m_events;
};

class MemberMerge {
public:
    Result<Ok> add(MemberPart part)
    {
        const Header& header = part.store->header();
        if (!m_parts.empty() && header.cluster != m_header.cluster)
            return Error{files::ErrorText::tr("%1 belongs to another cluster").arg(part.path)};
        if (m_header.configuration.voters.empty()) // a node that joined later does not know the founders
            m_header = header;
        m_origin = std::min(m_origin, part.began);
        m_nodes.insert_range(header.nodes);
        std::vector<MemberPart>& parts = m_parts[part.node];
        const auto place = std::ranges::lower_bound(parts, part.began, {}, &MemberPart::began);
        if (place == parts.end() || place->began != part.began) // else the same file, given twice
            parts.insert(place, std::move(part));
        return Ok{};
    }

    Result<Ok> write(const std::string& path)
    {
        for (const auto& [node, parts] : m_parts) {
            for (std::size_t k = 1; k < parts.size(); ++k) {
                if (parts[k].started.disk != parts[k - 1].started.disk && beginsNewCluster(parts[k]))
                    return Error{files::ErrorText::tr(
                                     "%1 is from a new cluster: all nodes started again with empty disks. "
                                     "Merge each cluster's recordings separately")
                                     .arg(parts[k].path)};
            }
        }
        // The first pass finds out when each packet arrives, which a trace states when it is sent.
        if (auto ordered = pass(); !ordered)
            return ordered;
        auto file = FileWriter::createAtomic(path, mergedHeader());
        if (!file)
            return file.error();
        m_file = std::move(*file);
        const auto written = pass();
        return written ? m_file->close(m_now) : written;
    }

private:
    // Nothing outlasts its start: no node is running then, no earlier disk is used again, and no node recovers.
    bool beginsNewCluster(const MemberPart& first) const
    {
        return std::ranges::all_of(m_parts, [&first](const auto& ofNode) {
            const std::vector<MemberPart>& parts = ofNode.second;
            const auto after = std::ranges::lower_bound(parts, first.began, {}, &MemberPart::began);
            if (after == parts.begin())
                return true;
            const MemberPart& before = *std::prev(after);
            return before.began + before.store->lastTime() < first.began
                && (after == parts.end() || (after->started.disk != before.started.disk && !after->recovers));
        });
    }

    Header mergedHeader() const
    {
        Header header = m_header;
        header.mode = Mode::Live;
        header.importedFrom.clear();
        header.nodes.assign(m_nodes.begin(), m_nodes.end());
        bool isComplete = !m_missesSender && !header.configuration.voters.empty();
        for (const auto& [node, parts] : m_parts) {
            header.started = std::min(header.started, parts.front().store->header().started);
            for (std::size_t k = 1; k < parts.size(); ++k) {
                const Started &before = parts[k - 1].started, &after = parts[k].started;
                isComplete =
                    isComplete && after.disk == before.disk && after.incarnation == before.incarnation.next();
            }
        }
        if (isComplete && header.known) {
            header.known->add(Known::Votes);
            header.known->add(Known::Messages);
        }
        return header;
    }

    SentPacket* find(const NodeId& sender, PacketId id)
    {
        const auto parts = m_parts.find(sender);
        if (parts == m_parts.end())
            return nullptr;
        for (MemberPart& part : parts->second) {
            if (id.number >= part.firstPacket && id.number - part.firstPacket < part.packets.size())
                return &part.packets[id.number - part.firstPacket];
        }
        return nullptr;
    }

    bool waitsForSender(const Event& event)
    {
        const auto* delivered = std::get_if<PacketDelivered>(&event.body);
        const SentPacket* packet = delivered != nullptr ? find(delivered->from, delivered->id) : nullptr;
        return packet != nullptr && packet->number == 0;
    }

    Result<Ok> pass()
    {
        std::vector<MemberCursor> cursors;
        for (auto& [node, parts] : m_parts) {
            cursors.emplace_back(parts, m_origin);
            for (MemberPart& part : parts) {
                for (SentPacket& packet : part.packets)
                    packet = {0, packet.arrival, false};
            }
        }
        m_now = {};
        m_packets = 0;
        while (m_written && !cursors.empty()) {
            MemberCursor* first = nullptr;
            for (MemberCursor& cursor : cursors) {
                if ((first == nullptr || cursor.time() < first->time()) && !waitsForSender(cursor.next()))
                    first = &cursor;
            }
            if (first == nullptr)
                return Error{
                    files::ErrorText::tr("the recordings contradict each other about the order of messages")};
            take(first->take(m_now));
            std::erase_if(cursors, [](const MemberCursor& cursor) { return cursor.isAtEnd(); });
        }
        return m_written;
    }

    void take(Event event)
    {
        m_now = event.t;
        if (auto* sent = std::get_if<PacketSent>(&event.body))
            return send(event.node, *sent);
        if (auto* delivered = std::get_if<PacketDelivered>(&event.body)) {
            SentPacket* packet = find(delivered->from, delivered->id);
            m_missesSender = m_missesSender || packet == nullptr;
            if (packet == nullptr || std::exchange(packet->isDelivered, true))
                return;
            packet->arrival = m_now;
            delivered->id = {packet->number, 0};
        } else if (std::holds_alternative<Started>(event.body)) {
            m_up.insert(event.node);
        } else if (std::holds_alternative<Stopped>(event.body)) {
            m_up.erase(event.node);
        }
        put(event.node, std::move(event.body));
    }

    void send(const NodeId& from, PacketSent& sent)
    {
        SentPacket* packet = find(from, sent.id);
        if (packet == nullptr)
            return;
        packet->number = ++m_packets;
        m_nodes.insert(sent.to);
        if (!m_parts.contains(sent.to))
            return; // its fate is unknown
        sent.id = {packet->number, 0};
        put(from, sent);
        if (packet->arrival)
            put(sent.to, PacketDue{sent.id, packet->arrival, PacketPlace::Link});
        else
            put(sent.to,
                PacketLost{sent.id, m_up.contains(sent.to) ? LossCause::Loss : LossCause::ReceiverDown});
    }

    void put(const NodeId& node, EventBody body)
    {
        if (m_file && m_written)
            m_written = m_file->write({++m_events, m_now, node, std::move(body)});
    }

    std::map<NodeId, std::vector<MemberPart>> m_parts;
    std::set<NodeId> m_nodes, m_up;
    Header m_header;
    Time m_origin = Time::max(), m_now{};
    std::uint64_t m_packets = 0, m_events = 0;
    bool m_missesSender = false;
    std::unique_ptr<FileWriter> m_file;
    Result<Ok> m_written = Ok{};
};

} // namespace

bool isMemberRecording(const std::string& path)
{
    bool isMember = false;
    const auto onHeader = [&isMember](const Header& header) {
        isMember = header.importedFrom == memberRecording;
    };
    return streamFile(path, onHeader, [](const Event&) { return false; }) && isMember;
}

Result<Ok> mergeRecordings(const std::vector<std::string>& paths, const std::string& to)
{
    if (paths.empty())
        return Error{files::ErrorText::tr("there are no recordings to merge")};
    MemberMerge merge;
    for (const std::string& path : paths) {
        auto part = readPart(path);
        if (!part)
            return part.error();
        if (auto added = merge.add(std::move(*part)); !added)
            return added;
    }
    return merge.write(to);
}

} // namespace raft::trace
