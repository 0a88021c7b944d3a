// SPDX-License-Identifier: MIT
#include "raftcore/scenario/odds/sweepsetup.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/ending.h"
#include "raftcore/scenario/odds/commandhistory.h"
#include "raftcore/scenario/odds/measureddelays.h"

#include <algorithm>

namespace raft::odds {

namespace command = cluster::command;

namespace {

// Faults with a strength that the user gave together.
struct GivenFaults {
    std::vector<command::Inflict> faults;
    Time from{};
    Time until = Time::max();

    [[nodiscard]] bool areActiveAt(std::optional<Time> time) const
    {
        return time && from <= *time && *time < until;
    }
};

bool haveSameAmounts(const command::Inflict& one, const command::Inflict& other)
{
    const std::vector<Strength> strengths = strengthsOf(one);
    return one.fault.index() == other.fault.index() && strengths == strengthsOf(other)
        && std::ranges::all_of(strengths,
                               [&](Strength each) { return amountOf(one, each) == amountOf(other, each); });
}

// Two such sweeps differ only in the amount that the user happened to have.
bool sweepsTheSame(const SweepSetup& setup, const GivenFaults& given, Strength strength)
{
    const auto isSame = [strength](const command::Inflict& one, const command::Inflict& other) {
        return withAmount(one, strength, 0).fault == withAmount(other, strength, 0).fault;
    };
    return setup.strength == strength && std::ranges::equal(setup.faults, given.faults, isSame);
}

Error cannotSweep(const Text& what)
{
    return {
        Tr::tr("This run cannot be swept, because the Lab cannot carry over %1.").arg(what).toStdString()};
}

// Every node has voted for the leader, and knows the members.
void startWithLeader(cluster::LabOptions& options, const NodeId& leader, const Configuration& members)
{
    const std::vector<NodeId> nodes = cluster::numberedNodes(options.nodes);
    Restored disk;
    disk.currentTerm = Term(1);
    disk.votedFor = leader;
    if (members != Configuration::ofVoters(nodes)) {
        Entry entry;
        entry.term = Term(1);
        entry.type = EntryType::Configuration;
        entry.data = encodeConfiguration(members);
        disk.log.append(std::make_shared<const Entry>(std::move(entry)));
    }
    for (const NodeId& node : nodes)
        options.disks.emplace(node, disk);
    options.leader = {leader};
}

class SweepReader {
public:
    SweepReader(trace::History& history, const index::RunIndex& run, std::optional<Time> at)
        : m_history(&history)
        , m_run(&run)
        , m_last(std::min(run.size(), ui::why::lastEventOfRun(history.store())))
        , m_given(history.store(), m_last)
        , m_at(at)
    {
        if (ranLive(history.store().header(), m_last))
            m_measured = measureDelays(history.store(), run.timeline(), m_last);
    }

    Result<std::vector<SweepSetup>> read()
    {
        for (const GivenFaults& given : faultsOfRun()) {
            for (const Strength strength : strengthsOf(given.faults.front())) {
                const auto isKnown = [&](const SweepSetup& each) {
                    return sweepsTheSame(each, given, strength);
                };
                if (std::ranges::none_of(m_setups, isKnown))
                    add(given, strength, true);
            }
        }
        const Time moment = m_at.value_or(m_run->lastTime());
        for (const trace::Fault& each : usualFaults()) {
            const GivenFaults given{{command::Inflict{each}}, moment};
            for (const Strength strength : strengthsOf(given.faults.front())) {
                if (!std::ranges::contains(m_setups, strength, &SweepSetup::strength))
                    add(given, strength, false);
            }
        }
        if (m_problem)
            return *m_problem;
        return std::move(m_setups);
    }

private:
    [[nodiscard]] std::vector<trace::Fault> usualFaults() const
    {
        const trace::Header& header = m_history->store().header();
        return {trace::fault::Loss{}, trace::fault::Delay{{}, {}, header.delay, header.jitter},
                trace::fault::SlowDisk{NodeId("all"), header.diskLatency}};
    }

    // In the order of sweepSetupsOf().
    [[nodiscard]] std::vector<GivenFaults> faultsOfRun() const
    {
        std::vector<GivenFaults> all;
        const auto take = [&all](const command::Inflict& given, Time from, Time until) {
            if (strengthsOf(given).empty() || from == until)
                return;
            if (all.empty() || all.back().from != from || !haveSameAmounts(all.back().faults.front(), given))
                all.push_back({{}, from, until});
            all.back().faults.push_back(given);
            all.back().until = std::min(all.back().until, until);
        };
        std::set<trace::FaultId> seenRepeats;
        for (const index::FaultSpan& span : m_run->timeline().faults()) {
            if (!span.repeat) {
                take({span.fault}, span.from, span.to.value_or(Time::max()));
                continue;
            }
            const auto found = m_given.repeats().find(span.repeat->id);
            if (found != m_given.repeats().end() && seenRepeats.insert(found->first).second)
                take(endlessly(found->second.asked), found->second.first, found->second.stopped);
        }
        std::ranges::reverse(all);
        std::ranges::stable_partition(all,
                                      [this](const GivenFaults& each) { return each.areActiveAt(m_at); });
        return all;
    }

    static command::Inflict endlessly(command::Inflict given)
    {
        given.times = 0;
        if (auto* rule = std::get_if<trace::fault::PacketRule>(&given.fault))
            rule->since = rule->until = {};
        return given;
    }

    void add(const GivenFaults& given, Strength strength, bool isOfRun)
    {
        SweepSetup setup{strength, given.faults, isOfRun, {}};
        setup.givenAt = given.from;
        Incident& made = setup.cluster;
        made.at = given.areActiveAt(m_at) ? *m_at : std::min(given.until - Duration(1), m_run->lastTime());
        made.hasTrigger = true;
        trace::ClusterState state = m_history->stateAfter(
            std::min(m_last, m_history->store().firstAtOrAfter(made.at + Duration(1)) - 1));
        if (const Text part = unsweptPartOf(state); !part.isEmpty()) {
            m_problem = cannotSweep(part);
            return;
        }
        std::erase_if(state.faults, [&](const trace::ActiveFault& active) {
            return active.repeat || std::ranges::any_of(given.faults, [&](const command::Inflict& own) {
                       return own.every == Duration() && own.fault == active.fault;
                   });
        });
        copySettings(made, m_history->store().header(), state);
        made.tuning = state.tuning;
        made.rules = state.rules();
        startWithLeader(made.options, leaderBefore(given.from, state), *state.members());
        copyOtherFaults(made, state, given);
        copyLoad(setup);
        if (m_measured)
            addMeasuredDelays(made, *m_measured);
        made.hop = slowestHop(made.options, state);
        if (const Result<Ok> sound = checkLab(made.options); !sound)
            m_problem = sound.error();
        m_setups.push_back(std::move(setup));
    }

    static Text unsweptPartOf(const trace::ClusterState& state)
    {
        for (std::size_t i = 0; i < state.nodes.size(); ++i) {
            if (state.node(NodeId::numbered(i + 1)) == nullptr)
                return Tr::tr("nodes with other names than S1, S2, and so on");
        }
        if (state.members() == nullptr || state.members()->voters.empty())
            return Tr::tr("a cluster whose members are not known yet");
        if (state.tuning.electionTimeoutMax > longestTimeout)
            return Tr::tr("election timeouts of more than %1").arg(ui::text::duration(longestTimeout));
        return {};
    }

    // A fault on the leader should meet the leader again, although it may have deposed that node in the user's run.
    // If that node is down by now, its successor leads.
    [[nodiscard]] NodeId leaderBefore(Time time, const trace::ClusterState& state) const
    {
        const Configuration& members = *state.members();
        NodeId leader;
        for (const index::ElectionMark& mark : m_run->timeline().elections()) {
            if (!mark.won || !members.isVoter(mark.node))
                continue;
            if (leader.isEmpty() || mark.at <= time || (mark.at <= state.t && !state.node(leader)->up))
                leader = mark.node;
        }
        return leader.isEmpty() ? members.voters.front() : leader;
    }

    // They last throughout, and begin early enough for an election that they cause to be over.
    void copyOtherFaults(Incident& made, const trace::ClusterState& state, const GivenFaults& swept) const
    {
        const Duration leadIn = timeoutsUntilOutage * state.tuning.electionTimeoutMax;
        for (const trace::ActiveFault& active : state.faults) {
            const auto* rule = std::get_if<trace::fault::PacketRule>(&active.fault);
            if (rule != nullptr && rule->since > made.at)
                continue;
            made.faults.push_back(active.fault);
            made.steps.push_back({-leadIn, endlessly({active.fault})});
        }
        for (const auto& [id, repeating] : m_given.repeats()) {
            const command::Inflict other = endlessly(repeating.asked);
            const auto isSwept = [&other](const command::Inflict& own) {
                return own.fault == other.fault && own.every == other.every;
            };
            if (repeating.first <= made.at && made.at < repeating.stopped
                && std::ranges::none_of(swept.faults, isSwept))
                made.steps.push_back({-leadIn, other});
        }
        for (const trace::NodeState& node :
             state.nodes) { // A failed disk stops a node without a fault::Down.
            if (node.failure() != nullptr) {
                made.faults.emplace_back(trace::fault::Down{node.id});
                made.steps.push_back({-leadIn, command::KillNode{node.id}});
            }
        }
        made.leadIn = leadIn; // It is there without them too, so that a harmless fault changes no result.
    }

    void copyLoad(SweepSetup& setup) const
    {
        Incident& made = setup.cluster;
        std::map<std::string, command::AppendStream> running, latest;
        std::map<std::string, command::ConfigureClient> clients;
        for (const CommandHistory::Given& each : m_given.commands()) {
            const auto* stream = std::get_if<command::AppendStream>(&each.command);
            const auto* client = std::get_if<command::ConfigureClient>(&each.command);
            if (stream != nullptr && stream->perSecond > 0)
                latest[stream->client] = *stream;
            if (stream != nullptr && each.at <= made.at)
                running[stream->client] = *stream;
            if (client != nullptr && each.at <= made.at)
                clients[client->client] = *client;
        }
        std::erase_if(running, [](const auto& each) { return each.second.perSecond <= 0; });
        for (const auto& [name, client] : clients)
            made.steps.push_back({{}, client});
        for (const auto& [name, stream] : running.empty() ? latest : running)
            made.streams.push_back(stream);
        if (made.streams.empty()) {
            made.streams.push_back({.node = {}, .perSecond = assumedWritesPerSecond});
            setup.load = SweepSetup::Load::Assumed;
        } else if (running.empty()) {
            setup.load = SweepSetup::Load::Stopped;
        }
    }

    trace::History* m_history;
    const index::RunIndex* m_run;
    std::uint64_t m_last; // the event
    CommandHistory m_given;
    std::optional<Time> m_at;
    std::optional<MeasuredDelays> m_measured;
    std::vector<SweepSetup> m_setups;
    std::optional<Error> m_problem;
};

} // namespace

Result<std::vector<SweepSetup>> sweepSetupsOf(trace::History& history, const index::RunIndex& run,
                                              std::optional<Time> at)
{
    if (!run.knows(trace::Known::Inputs))
        return cannotSweep(Tr::tr("the code and the timers of another program"));
    if (!recordsCommands(run))
        return cannotSweep(Tr::tr("faults whose commands are not recorded"));
    return SweepReader(history, run, at).read();
}

} // namespace raft::odds
