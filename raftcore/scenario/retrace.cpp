// SPDX-License-Identifier: MIT
#include "raftcore/scenario/retrace.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/scenario/monitorobserver.h"

#include <algorithm>
#include <set>

namespace raft::scenario {

namespace {

namespace command = cluster::command;
using trace::Event;

// Which packet it is, apart from its number: sender, receiver, kind, term, and the last index that it speaks of.
using Content = std::tuple<NodeId, NodeId, MessageKind, Term, Index>;

Content contentOf(const NodeId& from, const trace::PacketSent& sent)
{
    Index last;
    if (const auto* request = std::get_if<AppendEntries>(&sent.msg))
        last = request->prevLogIndex + request->entries.size();
    else if (const auto* reply = std::get_if<EntriesAccepted>(&sent.msg))
        last = reply->matchIndex;
    return {from, sent.to, kindOf(sent.msg), termOf(sent.msg), last};
}

// What has happened in a run so far, without the times, in which two runs may differ.
class Outline {
public:
    struct Sent {
        Content content;
        Time at{};
        std::size_t twins = 0; // packets with that content that were sent less than slack() before it

        [[nodiscard]] bool isLike(const Sent& other) const
        {
            return content == other.content && twins == other.twins;
        }
    };

    explicit Outline(const trace::Header& header) : m_state(header) { }

    void take(const Event& event)
    {
        if (event.t != m_state.t)
            m_inputs = 0;
        const std::pair before(m_milestones.size(), m_state.highestCommit);
        m_state.apply(event);
        std::visit([&](const auto& body) { note(event, body); }, event.body);
        if (before.first != m_milestones.size() || (before.second != m_state.highestCommit && !m_hasStream))
            m_changedAt = event.t;
    }

    // How many requests of a stream are committed at some instant depends on microseconds, so commits no longer count.
    void beginStream() { m_hasStream = true; }

    [[nodiscard]] bool isBehind(const Outline& other) const
    {
        return m_milestones.size() < other.m_milestones.size() || commit() < other.commit();
    }
    [[nodiscard]] bool isSame(const Outline& other) const
    {
        return m_milestones == other.m_milestones && commit() == other.commit()
            && (m_state.violationCount == 0) == (other.m_state.violationCount == 0);
    }

    [[nodiscard]] const trace::ClusterState& state() const { return m_state; }
    // Heartbeats repeat the same content, so half of their interval tells them apart.
    [[nodiscard]] Duration slack() const { return m_state.tuning.heartbeatInterval / 2; }
    [[nodiscard]] Time changedAt() const { return m_changedAt; }
    // The timers, packets, writes and starts that the nodes have handled at that instant.
    [[nodiscard]] std::size_t inputsAt(Time time) const { return time == m_state.t ? m_inputs : 0; }
    [[nodiscard]] const std::map<std::uint64_t, Sent>& packets() const { return m_packets; } // by number

private:
    enum class Milestone : std::uint8_t { Candidacy, Victory, Overwrite };

    template <class Body>
    void note(const Event& event, const Body& body)
    {
        constexpr std::size_t keptPackets = 4'096; // A command can name the newest 2,048 that have ended.
        if constexpr (std::is_same_v<Body, VoteDecided>) {
            // Whether a second candidate still joins in can depend on a millisecond. If it matters, the leaders differ.
            if (body.candidate == event.node && !body.pre && m_terms.insert(body.term).second)
                m_milestones.emplace(Milestone::Candidacy, event.node, body.term.value());
        } else if constexpr (std::is_same_v<Body, RoleChanged>) {
            if (body.to == Role::Leader)
                m_milestones.emplace(Milestone::Victory, event.node, body.term.value());
        } else if constexpr (std::is_same_v<Body, LogTruncated>) {
            m_milestones.emplace(Milestone::Overwrite, event.node, m_hasStream ? 0 : body.from.value());
        } else if constexpr (std::is_same_v<Body, trace::PacketSent>) {
            Sent sent{contentOf(event.node, body), event.t};
            for (auto each = m_packets.rbegin();
                 each != m_packets.rend() && event.t - each->second.at < slack(); ++each)
                sent.twins += each->second.content == sent.content ? 1U : 0U;
            m_packets[body.id.number] = std::move(sent);
            if (m_packets.size() > keptPackets)
                m_packets.erase(m_packets.begin());
        } else if constexpr (std::is_same_v<Body, trace::PacketDelivered>
                             || std::is_same_v<Body, trace::TimerFired>
                             || std::is_same_v<Body, trace::WriteDurable>
                             || std::is_same_v<Body, trace::Started>) {
            ++m_inputs;
        }
    }

    [[nodiscard]] Index commit() const { return m_hasStream ? Index() : m_state.highestCommit; }

    trace::ClusterState m_state;
    std::multiset<std::tuple<Milestone, NodeId, std::uint64_t>> m_milestones; // with the term or the index
    std::set<Term> m_terms;                                                   // that have had a candidate
    std::map<std::uint64_t, Sent> m_packets;
    Time m_changedAt{};
    std::size_t m_inputs = 0;
    bool m_hasStream = false;
};

std::uint64_t* packetIn(cluster::Command& given)
{
    if (auto* hand = std::get_if<command::HandlePacket>(&given))
        return &hand->packet;
    auto* replay = std::get_if<command::ReplayPacket>(&given);
    return replay != nullptr ? &replay->packet : nullptr;
}

// Each function that returns a bool says whether the Lab still follows the recorded run.
class Retracer {
public:
    Retracer(const trace::Header& header, cluster::Lab& lab)
        : m_lab(lab)
        , m_recorded(header)
        , m_played(lab.trace()->header())
    {
        follow();
    }

    bool take(const Event& event)
    {
        const auto* given = std::get_if<trace::CommandGiven>(&event.body);
        if (given != nullptr) {
            auto read = cluster::commandFromTrace(given->command);
            if (!read || !(isOfTheClock(*read) || give(std::move(*read), event.t)))
                return false;
        }
        m_recorded.take(event);
        return true;
    }

    // Brings the Lab to the place that corresponds to the recorded run's present. It stops before `packet` arrives.
    bool reach(Time time, const std::optional<Outline::Sent>& packet = {})
    {
        const Time limit = std::max(m_lab.now(), inLab(time)) + m_recorded.state().tuning.electionTimeoutMin;
        while (m_played.isBehind(m_recorded) && stepUntil(limit)) { }
        m_shift = m_played.changedAt() - m_recorded.changedAt();
        const Time target = std::max(m_lab.now(), inLab(time));
        const auto isThere = [&] {
            const Time next = m_lab.nextTime().value_or(Time::max());
            return (packet && next < target && arrivesBy(*packet, next))
                || (next >= target && m_played.inputsAt(target) >= m_recorded.inputsAt(time));
        };
        while (!isThere() && stepUntil(target)) { }
        m_lab.moveTo(target);
        while (packet && !hasLeftSender(*packet) && stepUntil(target + m_recorded.slack())) { }
        return m_played.isSame(m_recorded);
    }

private:
    bool give(cluster::Command given, Time time)
    {
        std::uint64_t* number = packetIn(given);
        std::optional<Outline::Sent> packet;
        if (number != nullptr && !m_numbers.contains(*number)) {
            const auto sent = m_recorded.packets().find(*number);
            if (sent == m_recorded.packets().end())
                return false;
            packet = sent->second;
        }
        const bool mustBeInFlight = std::holds_alternative<command::HandlePacket>(given);
        if (!reach(time, mustBeInFlight ? packet : std::nullopt))
            return false;
        if (packet) {
            const std::optional<std::uint64_t> same = counterpartOf(*packet);
            if (!same)
                return false;
            m_numbers[*number] = *same;
        }
        if (number != nullptr)
            *number = m_numbers.at(*number);
        if (std::holds_alternative<command::AppendStream>(given)) {
            m_recorded.beginStream();
            m_played.beginStream();
        }
        const bool isDone = bool(m_lab.give(given));
        follow();
        return isDone;
    }

    [[nodiscard]] Time inLab(Time recorded) const { return recorded + m_shift; }

    [[nodiscard]] std::optional<std::uint64_t> counterpartOf(const Outline::Sent& recorded) const
    {
        std::optional<std::uint64_t> nearest;
        Duration least = m_recorded.slack();
        for (const auto& [number, sent] : m_played.packets()) {
            const Duration distance = std::chrono::abs(sent.at - inLab(recorded.at));
            if (distance < least && sent.isLike(recorded)) {
                nearest = number;
                least = distance;
            }
        }
        return nearest;
    }

    // The network takes a packet in a step after the one that sends it, and only then can a command reach it.
    [[nodiscard]] bool hasLeftSender(const Outline::Sent& recorded) const
    {
        const std::optional<std::uint64_t> number = counterpartOf(recorded);
        if (!number)
            return false;
        const auto flight = m_played.state().inFlight.find(PacketId{*number, 0});
        return flight == m_played.state().inFlight.end() || flight->second.due
            || flight->second.where != PacketPlace::Link;
    }

    [[nodiscard]] bool arrivesBy(const Outline::Sent& recorded, Time time) const
    {
        return std::ranges::any_of(m_played.state().inFlight, [&](const auto& each) {
            const auto sent = m_played.packets().find(each.first.number);
            return each.second.due && *each.second.due <= time && sent != m_played.packets().end()
                && sent->second.isLike(recorded) && sent->first == counterpartOf(recorded);
        });
    }

    bool stepUntil(Time limit) // false if nothing is left to happen until then
    {
        const std::optional<Time> next = m_lab.nextTime();
        if (!next || *next > limit || !m_lab.step())
            return false;
        follow();
        return true;
    }

    void follow()
    {
        m_lab.trace()->forEach(m_played.state().n + 1, m_lab.trace()->size(), [this](const Event& event) {
            m_played.take(event);
            return true;
        });
    }

    cluster::Lab& m_lab;
    Outline m_recorded, m_played;
    Duration m_shift{}; // by which the Lab reached the latest milestone or commit later
    std::map<std::uint64_t, std::uint64_t>
        m_numbers; // of the packets that commands have named, and theirs in the Lab
};

} // namespace

Retraced retrace(const trace::TraceStore& run, const cluster::LabOptions& options, const Progress& progress)
{
    constexpr std::uint64_t eventsPerReport = 10'000;
    Retraced retraced{std::make_unique<cluster::Lab>(options, monitors()), {}};
    Retracer retracer(run.header(), *retraced.lab);
    const std::uint64_t size = run.size();
    Time end{};
    run.forEach(1, size, [&](const Event& event) {
        end = event.t;
        const bool isCanceled = progress && event.n % eventsPerReport == 0
            && !progress(static_cast<double>(event.n) / static_cast<double>(size));
        if (isCanceled || !retracer.take(event))
            retraced.differsAt = event.t;
        return !retraced.differsAt;
    });
    if (!retraced.differsAt && !retracer.reach(end))
        retraced.differsAt = end;
    return retraced;
}

} // namespace raft::scenario
