// SPDX-License-Identifier: MIT
#include "raftcore/trace/import/foreign.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"
#include "raftcore/files/reservation.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <deque>
#include <set>

namespace raft::trace {

namespace {

using Clock = std::map<NodeId, std::uint64_t>;

struct Happened {
    NodeId host;
    Clock clock;
    std::string words;
    std::vector<std::pair<NodeId, std::uint64_t>> from; // events whose messages it received
    std::vector<std::size_t> to;                        // events that received its messages
    std::map<std::size_t, PacketId> packets;            // by receiver
};

// Hosts have names of any length ("frontend.example.org:8080"); what does not fit here gets a shorter one.
class Names {
public:
    NodeId of(const std::string& host)
    {
        const auto known = m_names.find(host);
        if (known != m_names.end())
            return known->second;
        if (areTooMany())
            return {};
        auto name = NodeId::parse(host);
        for (std::size_t k = 1; !name || m_taken.contains(*name); ++k)
            name = NodeId::parse("host-" + std::to_string(k));
        m_taken.insert(*name);
        return m_names.emplace(host, *name).first->second;
    }
    bool areTooMany() const { return m_names.size() > files::limit::recordingNodes; }
    const std::map<std::string, NodeId>& all() const { return m_names; }

private:
    std::map<std::string, NodeId> m_names;
    std::set<NodeId> m_taken;
};

// "S1 {"S1":3,"S2":1}". Something may stand before the host, such as GoVector's time; a host always counts itself.
std::optional<std::pair<NodeId, Clock>> clockOf(const std::string& line, Names& names)
{
    const std::size_t blank = line.find(" {");
    if (blank == std::string::npos || blank == 0 || line.back() != '}')
        return std::nullopt;
    const std::size_t before = line.rfind(' ', blank - 1);
    const std::size_t begin = before == std::string::npos ? 0 : before + 1;
    const std::string host = line.substr(begin, blank - begin);
    rapidjson::Document json;
    json.Parse<rapidjson::kParseIterativeFlag>(line.c_str() + blank + 1);
    if (json.HasParseError() || !json.IsObject() || !json.HasMember(host.c_str()))
        return std::nullopt;
    const auto& members = json.GetObject();
    if (!std::all_of(members.begin(), members.end(), [](const auto& member) { return member.value.IsUint64(); }))
        return std::nullopt;
    Clock clock;
    for (const auto& member : members)
        clock[names.of(member.name.GetString())] = member.value.GetUint64();
    return std::pair{names.of(host), clock};
}

bool isPattern(const std::string& line)
{
    return line.find("(?<clock>") != std::string::npos;
}

bool isClock(const std::string& line)
{
    Names unused;
    return clockOf(line, unused).has_value();
}

// An event's text follows its clock, as GoVector writes it, or comes before it. A file for upload says which: its first
// line is the pattern of an event.
bool textFollowsClock(const std::vector<std::string>& lines)
{
    const auto hasText = [](const std::string& line) { return !line.empty(); };
    const auto first = std::find_if(lines.begin(), lines.end(), hasText);
    if (first == lines.end())
        return true;
    if (isPattern(*first))
        return first->find("(?<clock>") < first->find("(?<event>");
    return isClock(*first) || !isClock(*std::find_if(lines.rbegin(), lines.rend(), hasText));
}

// Whether the line after a clock is the event's text. Text may end like a clock: set x {"x":1}.
bool isText(const std::string& line, bool hasPattern)
{
    if (hasPattern || !isClock(line))
        return true;
    const bool startsWithTime = line.front() >= '0' && line.front() <= '9';
    return !startsWithTime && line.find(' ') != line.find(" {");
}

struct Events {
    std::vector<Happened> list;
    std::uint64_t skipped = 0; // lines
};

Result<Events> eventsOf(const std::vector<std::string>& lines, Names& names, const std::string& path)
{
    Events events;
    const bool isBehind = textFollowsClock(lines);
    bool hasPattern = false;
    std::size_t entries = 0;
    std::string before;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (lines[i].empty())
            continue;
        if (isPattern(lines[i])) {
            hasPattern = true;
            continue;
        }
        auto clock = clockOf(lines[i], names);
        if (names.areTooMany())
            return tooManyNodes(path);
        if (!clock) {
            before = lines[i];
            events.skipped += hasPattern && events.list.empty() ? 0U : 1U; // the rest of the header does not count
            continue;
        }
        entries += clock->second.size();
        if (entries > files::limit::logClockEntries)
            return Error{files::ErrorText::tr("%1: the vector clocks have more than %2 entries").arg(path, files::limit::logClockEntries)};
        Happened& event = events.list.emplace_back();
        std::tie(event.host, event.clock) = std::move(*clock);
        if (!isBehind) {
            events.skipped -= !before.empty() && events.skipped > 0 ? 1U : 0U;
            event.words = std::exchange(before, {});
            continue;
        }
        std::size_t next = i + 1;
        while (next < lines.size() && lines[next].empty())
            ++next;
        if (next < lines.size() && isText(lines[next], hasPattern && next == i + 1)) {
            event.words = lines[next];
            i = next;
        }
    }
    return events;
}

using Places = std::map<std::pair<NodeId, std::uint64_t>, std::size_t>;

// Who brought news: of the events that a clock knows and the one before it on the host did not, those that no other of
// them knows.
void findMessages(std::vector<Happened>& events, const Places& places)
{
    for (std::size_t i = 0; i < events.size(); ++i) {
        Happened& event = events[i];
        const auto before = places.find({event.host, event.clock[event.host] - 1});
        std::vector<std::pair<NodeId, std::uint64_t>> news;
        for (const auto& [id, count] : event.clock) {
            if (id == event.host || !places.contains({id, count}))
                continue;
            const auto known = before == places.end() ? std::uint64_t{0} : events[before->second].clock[id];
            if (count > known)
                news.emplace_back(id, count);
        }
        for (const auto& each : news) {
            const bool isOlder = std::any_of(news.begin(), news.end(), [&](const auto& other) {
                if (other == each)
                    return false;
                const Clock& clock = events[places.at(other)].clock;
                const auto knows = clock.find(each.first);
                return knows != clock.end() && knows->second >= each.second;
            });
            if (!isOlder) {
                event.from.push_back(each);
                events[places.at(each)].to.push_back(i);
            }
        }
    }
}

// "sends S2 VoteAccepted term 1": what the message is, in words of our own exports; else all of them.
std::string messageWords(const std::string& words, const NodeId& to)
{
    const std::string begin = "sends " + to.toString() + " ";
    return words.starts_with(begin) ? words.substr(begin.size()) : words;
}

} // namespace

Result<Imported> importShiviz(const std::string& path, const std::string& to)
{
    const auto input = files::Reservation::forInput(path);
    const auto log = readForeignLog(path);
    if (!log)
        return log.error();
    Names names;
    auto found = eventsOf(log->lines, names, path);
    if (!found)
        return found.error();
    std::vector<Happened>& events = found->list;
    Places places;
    std::vector<NodeId> nodes;
    for (std::size_t i = 0; i < events.size(); ++i) {
        const Happened& event = events[i];
        const auto own = event.clock.find(event.host);
        if (own == event.clock.end() || own->second == 0 || !places.emplace(std::pair(event.host, own->second), i).second)
            return Error{files::ErrorText::tr("%1: the vector clock of “%2” does not increase by 1 with each of its events").arg(path, event.host.view())};
        if (std::find(nodes.begin(), nodes.end(), event.host) == nodes.end())
            nodes.push_back(event.host);
    }
    if (events.empty())
        return Error{files::ErrorText::tr("%1: no line looks like a host and its clock, such as %2").arg(path, "S1 {\"S1\":1}")};
    findMessages(events, places);
    auto trace = ForeignTrace::create(to, "shiviz", nodes);
    if (!trace)
        return trace.error();
    trace->note("Imported from vector clocks: the order of events is known, but their times are not.");
    for (const auto& [host, name] : names.all()) {
        if (host != name.toString())
            trace->note(name.toString() + " is “" + host + "”.");
    }

    // An order that keeps what the clocks say; by the file's own order where they leave it open.
    std::vector<std::size_t> waitsFor(events.size(), 0);
    const auto previous = [&](const Happened& event) { return places.find({event.host, event.clock.at(event.host) - 1}); };
    for (std::size_t i = 0; i < events.size(); ++i)
        waitsFor[i] = events[i].from.size() + (previous(events[i]) == places.end() ? 0 : 1);
    std::deque<std::size_t> ready;
    for (std::size_t i = 0; i < events.size(); ++i) {
        if (waitsFor[i] == 0)
            ready.push_back(i);
    }
    std::size_t told = 0;
    while (!ready.empty()) {
        const std::size_t i = ready.front();
        ready.pop_front();
        Happened& event = events[i];
        trace->at(Time(static_cast<Time::rep>(++told) * 1000));
        for (const auto& sender : event.from) {
            Happened& other = events[places.at(sender)];
            trace->deliver(other.packets.at(i), sender.first, event.host);
        }
        trace->tell(event.host, event.words);
        for (const std::size_t receiver : event.to) {
            const NodeId& host = events[receiver].host;
            event.packets[receiver] = trace->send(event.host, host, messageWords(event.words, host));
            if (--waitsFor[receiver] == 0)
                ready.push_back(receiver);
        }
        const auto next = places.find({event.host, event.clock[event.host] + 1});
        if (next != places.end() && --waitsFor[next->second] == 0)
            ready.push_back(next->second);
    }
    if (told != events.size())
        return Error{files::ErrorText::tr("%1: the clocks contradict each other: an event would be its own cause").arg(path)};
    return trace->finish(found->skipped, log->shortened);
}

} // namespace raft::trace
