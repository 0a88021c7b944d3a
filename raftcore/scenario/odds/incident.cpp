// SPDX-License-Identifier: MIT
#include "raftcore/scenario/odds/incident.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/why/ending.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/outagewords.h"
#include "raftcore/cluster/packets/packetrules.h"
#include "raftcore/scenario/keptrun.h"
#include "raftcore/scenario/odds/commandhistory.h"
#include "raftcore/scenario/odds/measureddelays.h"
#include "raftcore/scenario/odds/obstacles.h"
#include "raftcore/scenario/odds/repair.h"
#include "raftcore/scenario/odds/startingdisks.h"
#include "raftcore/trace/faultof.h"

#include <algorithm>
#include <ranges>

namespace raft::odds {

namespace command = cluster::command;
namespace fault = trace::fault;

namespace {

// What an older change has done shows in the terms and logs. A follower that has just restarted is still catching up.
constexpr int timeoutsOfLeadIn = 2;

// The numbers of packets, requests, entries and writes are different in each run.
Text unrepeatablePartOf(const cluster::Command& given)
{
    if (scenario::isOfOnePacket(given))
        return Tr::tr("a command for a single packet");
    if (std::holds_alternative<command::Move>(given))
        return Tr::tr("a move of Break it");
    if (std::holds_alternative<command::ForceRecovery>(given))
        return Tr::tr("a forced recovery");
    if (std::holds_alternative<command::RetryRequest>(given))
        return Tr::tr("the retry of a single request");
    if (const auto* append = std::get_if<command::AppendCommand>(&given);
        append != nullptr && append->prevLogIndex)
        return Tr::tr("a write that expects a certain index");
    const auto* inflict = std::get_if<command::Inflict>(&given);
    if (inflict != nullptr && std::holds_alternative<fault::RollBack>(inflict->fault))
        return Tr::tr("the earlier writes of a disk that is rolled back");
    return {};
}

Text unrepeatablePartOf(const Moments& moments)
{
    const trace::ClusterState& state = moments.start;
    for (std::size_t i = 0; i < moments.end.nodes.size(); ++i) {
        if ((i < state.nodes.size() ? state : moments.end).node(NodeId::numbered(i + 1)) == nullptr)
            return Tr::tr("nodes with other names than S1, S2, and so on");
    }
    const trace::NodeState* leader = state.leader();
    if (leader == nullptr || !ui::why::leadsItsTerm(*leader))
        return Tr::tr("an election that was already under way");
    if (std::ranges::any_of(state.nodes, [leader](const trace::NodeState& node) {
            return std::max(node.log.lastTerm(), node.disk.log.lastTerm()) > leader->currentTerm;
        }))
        return Tr::tr("%1 as the leader of an older term").arg(ui::text::of(leader->id));
    if (leader->configuration.isJoint() || (leader->change && leader->change->isUnderWay()))
        return Tr::tr("a membership change that was already under way");
    if (leader->transfer && leader->transfer->isUnderWay())
        return Tr::tr("a leadership transfer that was already under way");
    return {};
}

// Such a fault waits for the next write or packet. The warm-up has some that the user's run did not have.
bool isTrap(const trace::Fault& what)
{
    const auto* rule = std::get_if<fault::PacketRule>(&what);
    return holdsAny<fault::CrashAt, fault::FullDisk, fault::BrokenDisk>(what)
        || (rule != nullptr && rule->count > 0);
}

// If a new leader is deposed at once, the next outage is luck that belongs to the same incident.
const index::Outage& firstOutageOfIncident(const index::Outages& all, const index::Outage& asked,
                                           Duration timeout)
{
    const index::Outage* first = &asked;
    for (auto later = std::ranges::lower_bound(all, asked.from, {}, &index::Outage::from);
         later != all.begin(); --later) {
        const index::Outage& before = *std::prev(later);
        if (before.trigger != asked.trigger || !before.won || before.until < first->from - timeout)
            break;
        first = &before;
    }
    return asked.trigger.event != 0 && first->from - asked.trigger.at <= timeoutsUntilOutage * timeout
        ? *first
        : asked;
}

class IncidentReader {
public:
    IncidentReader(trace::History& history, const index::RunIndex& run, const index::Outage& outage)
        : m_history(&history)
        , m_run(&run)
        , m_last(outage.until ? outage.ended : run.size())
        , m_given(history.store(), m_last)
    {
        m_made.outage = outage;
        m_made.length = outage.length(run.lastTime());
        m_made.story = ui::why::outageSentence(run.timeline(), outage, run.lastTime());
    }

    Result<Incident> read()
    {
        findMoments();
        if (const Text part = unrepeatablePartOf(m_at); !part.isEmpty())
            return cannotCarryOver(part);
        if (std::ranges::any_of(m_at.start.faults,
                                [this](const auto& active) { return mayBePartlySpent(active); }))
            return cannotCarryOver(Tr::tr("how many packets an older packet rule has left"));
        copySettings(m_made, m_history->store().header(), m_at.start);
        copyFaults();
        copyCommands();
        copyRepeats();
        for (const Step& step : m_made.steps) {
            if (const Text part = unrepeatablePartOf(step.command); !part.isEmpty())
                return cannotCarryOver(part);
        }
        if (std::max(m_made.tuning.electionTimeoutMax, m_made.options.electionTimeoutMax) > longestTimeout)
            return cannotCarryOver(
                Tr::tr("election timeouts of more than %1").arg(ui::text::duration(longestTimeout)));
        auto disks = startingDisks(m_at, m_run->timeline());
        if (!disks)
            return disks.error();
        m_made.options.disks = std::move(disks->disks);
        m_made.options.leader = disks->leader;
        if (const Result<Ok> sound = checkLab(m_made.options); !sound)
            return sound.error();
        if (ranLive(m_history->store().header(), m_made.outage.began))
            addMeasuredDelays(m_made, measureDelays(m_history->store(), m_run->timeline(), m_last));
        m_made.hop =
            std::max(slowestHop(m_made.options, m_at.start), slowestHop(m_made.options, m_at.before));
        findCutOff();
        findHorizon();
        m_made.obstacles = findObstacles(m_made, m_at, *m_history, *m_run);
        m_made.repair = findRepair(m_made);
        return std::move(m_made);
    }

private:
    // The event after which the cluster had the leader of event n, and no outage before this one.
    [[nodiscard]] std::uint64_t calmSince(std::uint64_t n) const
    {
        const auto& leaderships = m_run->timeline().leadership().reigns();
        std::uint64_t since = leaderships.front().elected;
        for (const auto& each : leaderships)
            since = each.elected < n ? each.elected : since;
        for (const index::Outage& each : m_run->timeline().outages())
            since = each.from < m_made.outage.from ? std::max(since, each.ended) : since;
        return since;
    }

    // The first command or end of a fault from a time on, if it lies in the calm before `latest`.
    [[nodiscard]] std::pair<std::uint64_t, Time> firstChange(Time from,
                                                             std::pair<std::uint64_t, Time> latest) const
    {
        const std::uint64_t calm = calmSince(latest.first);
        const auto consider = [&](std::uint64_t n, Time at) {
            if (n > calm && at >= from)
                latest = std::min(latest, {n, at});
        };
        for (const CommandHistory::Given& each : m_given.commands())
            consider(each.n, each.at);
        for (const index::FaultSpan& span : m_run->timeline().faults()) {
            consider(span.began, span.from);
            consider(span.healed, span.to.value_or(Time()));
        }
        return latest;
    }

    void findMoments()
    {
        const index::Outage& outage = m_made.outage;
        const index::Trigger& trigger = outage.trigger;
        m_made.tuning = m_history->stateAfter(outage.began).tuning;
        m_made.rules = m_history->current().rules();
        const Duration timeout = m_made.tuning.electionTimeoutMax;
        m_made.hasTrigger = trigger.event > calmSince(trigger.event)
            && outage.from - trigger.at <= timeoutsUntilOutage * timeout;
        m_made.at = m_made.hasTrigger ? trigger.at : outage.from;
        const std::uint64_t first =
            m_made.hasTrigger ? trigger.event : m_history->store().firstAtOrAfter(m_made.at);
        const auto incident = firstChange(m_made.at, {std::min(first, outage.began), m_made.at});
        const auto start = firstChange(m_made.at - timeoutsOfLeadIn * timeout, incident);
        m_made.leadIn = m_made.at - start.second;
        m_at.start = m_history->stateAfter(start.first - 1);
        m_at.before = m_history->stateAfter(incident.first - 1);
        m_at.end = m_history->stateAfter(std::min(m_last, ui::why::lastEventOfRun(m_history->store())));
    }

    // The trace does not say which packets a rule has counted, so the count is known only while none could match.
    [[nodiscard]] bool mayBePartlySpent(const trace::ActiveFault& active) const
    {
        const auto* rule = std::get_if<fault::PacketRule>(&active.fault);
        if (rule == nullptr || rule->count <= 1)
            return false;
        const std::uint32_t kinds = cluster::toNetwork(active.id, *rule).kinds;
        auto before = m_history->stateAfter(active.event).sentByType;
        return std::ranges::any_of(m_at.start.sentByType, [&](const auto& sent) {
            return sent.second != before[sent.first]
                && (kinds == 0 || (kinds & cluster::kindsOf(sent.first).value_or(0)) != 0);
        });
    }

    void copyFaults()
    {
        m_made.faults.append_range(m_at.before.faults | std::views::transform(&trace::ActiveFault::fault));
        const Time start = m_made.at - m_made.leadIn;
        for (const trace::ActiveFault& active : m_at.start.faults) {
            const Duration lasts = active.until ? std::max(*active.until - start, Duration(1)) : Duration();
            m_made.steps.push_back({isTrap(active.fault) ? std::optional(-m_made.leadIn) : std::nullopt,
                                    command::Inflict{active.fault, lasts}});
        }
        for (const trace::NodeState& node :
             m_at.start.nodes) { // A failed disk stops a node without such a fault.
            if (!node.up && trace::faultOf<fault::Down>(m_at.start, node.id) == nullptr)
                m_made.steps.push_back({{}, command::KillNode{node.id}});
        }
    }

    void copyCommands()
    {
        std::map<std::string, command::AppendStream> streams;
        std::map<std::string, command::ConfigureClient> clients;
        for (const CommandHistory::Given& each : m_given.commands()) {
            if (each.n > m_at.start.n) {
                if (each.repeat == 0 || each.at <= m_made.at)
                    m_made.steps.push_back({each.at - m_made.at, each.command, each.n > m_at.before.n,
                                            each.followsInput, each.endsFault});
            } else if (const auto* stream = std::get_if<command::AppendStream>(&each.command)) {
                streams[stream->client] = *stream;
            } else if (const auto* client = std::get_if<command::ConfigureClient>(&each.command)) {
                clients[client->client] = *client;
            } else if (const auto* pin = std::get_if<command::PinTimeout>(&each.command)) {
                copyPin(*pin, m_given.drawsOf(pin->node, each.n, m_at.start.n));
            }
        }
        for (const auto& [name, client] : clients)
            m_made.steps.push_back({{}, client});
        for (const auto& [name, stream] : streams) {
            if (stream.perSecond > 0)
                m_made.streams.push_back(stream);
        }
    }

    void copyPin(const command::PinTimeout& pin, std::ptrdiff_t drawsSince)
    {
        if (drawsSince == 0)
            m_made.steps.push_back({{}, pin});
        else if (drawsSince == 1) // It is the node's present timeout.
            m_made.nodeSettings.emplace_back(pin);
    }

    // The rounds after the incident choose their nodes again, because "the leader" is then a matter of luck.
    void copyRepeats()
    {
        for (const auto& [id, repeating] : m_given.repeats()) {
            command::Inflict rest = repeating.asked;
            const Duration age = m_made.at - repeating.first;
            const std::int64_t done = age < Duration() ? 0 : age / rest.every + 1;
            const Time next = repeating.first + done * rest.every;
            if (next >= repeating.stopped || (rest.times != 0 && std::cmp_greater_equal(done, rest.times)))
                continue;
            rest.times -= rest.times != 0 ? static_cast<std::uint64_t>(done) : 0;
            const bool isOfIncident =
                age < Duration() || age % rest.every == Duration() || age % rest.every == rest.lasts;
            m_made.steps.push_back({next - m_made.at, rest, isOfIncident});
        }
    }

    void findCutOff()
    {
        const trace::NodeState& leader = *m_at.start.leader();
        const index::Judge judge(m_at.start);
        for (const trace::NodeState& node : m_at.start.nodes) {
            const index::NodeObstacle ruling = judge.acknowledges(node.id, leader.id);
            if (!ui::why::isRunning(&node) || (ruling.isInTouch() && leader.configuration.isMember(node.id)))
                continue;
            const auto cause = std::ranges::find_if(m_at.start.faults, [&](const trace::ActiveFault& active) {
                return ruling.fault != nullptr && active.fault == *ruling.fault;
            });
            const Time since = cause != m_at.start.faults.end() ? cause->since : leader.roleSince;
            m_made.cutOff.push_back(node.id);
            m_made.cutOffFor = std::max(m_made.cutOffFor, m_made.at - m_made.leadIn - since);
        }
    }

    void findHorizon()
    {
        Time until = m_made.outage.until.value_or(m_made.at);
        if (!m_made.outage.until) {
            for (const CommandHistory::Given& each : m_given.commands())
                until = each.repeat == 0 ? std::max(until, each.at) : until;
            for (const trace::ActiveFault& active : m_at.end.faults)
                until = active.repeat ? until : std::max(until, active.until.value_or(until));
        }
        m_made.horizon = until - m_made.at;
    }

    trace::History* m_history;
    const index::RunIndex* m_run;
    std::uint64_t m_last; // Later commands are answers to the user's own luck, and are not repeated.
    CommandHistory m_given;
    Moments m_at;
    Incident m_made;
};

} // namespace

Error cannotCarryOver(const Text& what)
{
    return {Tr::tr("There is no figure for this outage, because a repetition cannot carry over %1.")
                .arg(what)
                .toStdString()};
}

trace::Fault* faultIn(cluster::Command& command)
{
    auto* inflict = std::get_if<command::Inflict>(&command);
    auto* heal = std::get_if<command::HealSame>(&command);
    if (inflict != nullptr)
        return &inflict->fault;
    return heal != nullptr ? &heal->fault : nullptr;
}

Duration slowestHop(const cluster::LabOptions& options, const trace::ClusterState& state)
{
    Duration added{};
    for (const trace::ActiveFault& active : state.faults) {
        visitSealed(
            [&added](const auto& of) {
                if constexpr (requires { of.delay; })
                    added = std::max(added, of.delay);
                else if constexpr (requires { of.latency; })
                    added = std::max(added, of.latency);
            },
            active.fault);
    }
    // A node that is slower than a timeout is far behind either way, and the warm-up should stay short.
    return options.dataCenters.longestDelay(options.delay) + options.jitter + options.diskLatency
        + std::min(added, options.electionTimeoutMax);
}

void copySettings(Incident& incident, const trace::Header& header, const trace::ClusterState& state)
{
    cluster::LabOptions& options = incident.options;
    options = cluster::labOptionsOf(header);
    static_cast<RaftTuning&>(options) = state.tuning;
    options.nodes = state.nodes.size();
    options.rules = state.rules();
    options.dataCenters = state.dataCenters;
    options.electionsByHand = state.electionsByHand;
    options.firstElectionAfter = {};
    if (options.requestTimeout == Duration())
        options.requestTimeout = cluster::usualRequestTimeout(header);
    for (const trace::NodeState& node : state.nodes) {
        for (const auto& [rule, isOn] : node.ownRules)
            incident.nodeSettings.emplace_back(command::SetRule{rule, isOn, node.id});
        if (node.ownTuning)
            incident.nodeSettings.emplace_back(command::Tune{*node.ownTuning, node.id});
    }
}

bool recordsCommands(const index::RunIndex& run)
{
    const index::EventSet commands(
        run.events(), [](const index::EventClass& event) { return event.is<trace::CommandGiven>(); });
    return commands.after(0) != 0 || run.timeline().faults().empty();
}

Result<Incident> incidentOf(trace::History& history, const index::RunIndex& run, const index::Outage& outage)
{
    if (!run.knows(trace::Known::Inputs))
        return cannotCarryOver(Tr::tr("the code and the timers of another program"));
    if (!recordsCommands(run))
        return cannotCarryOver(Tr::tr("faults whose commands are not recorded"));
    const index::Outage& first = firstOutageOfIncident(
        run.timeline().outages(), outage, history.stateAfter(outage.began).tuning.electionTimeoutMax);
    Result<Incident> incident = IncidentReader(history, run, first).read();
    if (incident && first.from != outage.from)
        ui::why::addSentence(incident->story,
                             Tr::tr("That leader did not last, which led to the outage at %1.")
                                 .arg(ui::text::clock(outage.from)));
    return incident;
}

} // namespace raft::odds
