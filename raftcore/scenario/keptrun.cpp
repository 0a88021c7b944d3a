// SPDX-License-Identifier: MIT
#include "raftcore/scenario/keptrun.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/packets/selectors.h"
#include "raftcore/scenario/director.h"
#include "raftcore/text/text.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

namespace raft::scenario {

using trace::ClusterState;
using trace::Event;

namespace {

namespace command = cluster::command;

constexpr Duration patience{10'000'000};       // beyond the time at which a step came in the run
constexpr std::size_t maxKeptCommands = mostSteps - 10;

// What such a scenario says, in the language of whoever did it.
struct Tr {
    RAFT_TR_CONTEXT(Scenario)
};

Condition conditionOf(const std::string& json)
{
    Result<Condition> made = conditionFromText(json);
    return made ? std::move(*made) : Condition();
}

std::string titleOfLab(std::uint64_t seed)
{
    return translate("Scenario", "Lab run with seed %1").arg(seed).toStdString();
}

std::string timeJson(raft::Time time) { return "{\"time\": \"" + trace::toText(time) + "\"}"; }

// Just behind the last event, so that all of its instant belongs to the run.
raft::Time endOf(const trace::TraceStore& run) { return run.lastTime() + Duration(1); }

ClusterState foldedState(const trace::TraceStore& run)
{
    ClusterState state(run.header());
    run.forEach(1, run.size(), [&state](const Event& event) {
        state.apply(event);
        return true;
    });
    return state;
}

void expectViolations(const ClusterState& state, Scenario& out)
{
    const auto broken = state.violations | std::views::transform(&trace::Violated::property)
        | std::ranges::to<std::set<trace::Property>>();
    for (const trace::Property property : broken)
        out.expect.push_back({conditionOf("{\"violation\": \"" + std::string(trace::toString(property)) + "\"}"), {}, Tr::tr("the violation of the original run occurs").toStdString()});
}

Result<cluster::LabOptions> optionsOf(const trace::Header& header)
{
    if (header.mode == trace::Mode::Imported)
        return Error{Tr::tr("this run was recorded by another program, so its commands are unknown").toStdString()};
    cluster::LabOptions options = cluster::labOptionsOf(header);
    if (header.nodes != cluster::numberedNodes(options.nodes))
        return Error{Tr::tr("a scenario needs nodes named S1, S2 and so on, but this cluster uses other names").toStdString()};
    if (const auto sound = cluster::checkLab(options); !sound)
        return sound.error();
    return options;
}

// Goes through a trace, and turns each command into a step.
class Keeper {
public:
    Keeper(const trace::Header& header, const Words& words) : m_words(words), m_state(header) {}

    void take(const Event& event)
    {
        if (const auto* given = std::get_if<trace::CommandGiven>(&event.body)) {
            // After a step to a commit, the user's command has the commit's time, and must still come after it.
            if (std::exchange(m_lastInput, std::nullopt) == event.t)
                m_delay += Duration(1);
            takeCommand(event.t + m_delay, given->command);
        } else if (holdsAny<trace::PacketDelivered, trace::TimerFired, trace::WriteDurable>(event.body)) {
            m_lastInput = event.t;
        }
        const bool isOfADisk = std::holds_alternative<trace::Loaded>(event.body) || std::holds_alternative<trace::StateLoaded>(event.body);
        m_hadDisks = m_hadDisks || (isOfADisk && event.t <= raft::Time(1'000'000));
        if (std::holds_alternative<trace::Started>(event.body) && m_kept.commands > 0)
            m_earliest = m_before + Duration(1); // A command in the same pause must find this node running.
        if (const auto* began = std::get_if<trace::FaultBegan>(&event.body))
            begin(*began);
        if (const auto* healed = std::get_if<trace::FaultHealed>(&event.body))
            m_faults.erase(healed->id);
        const Index before = m_state.highestCommit;
        m_state.apply(event);
        if (m_state.highestCommit > before)
            countCommitted(event.node, before);
    }

    KeptRun finish(cluster::LabOptions options, raft::Time end)
    {
        closeFault();
        m_kept.scenario.cluster = std::move(options);
        if (m_hadDisks)
            m_kept.leftOut.push_back(Tr::tr("the initial contents of the disks (the scenario starts with empty disks)").toStdString());
        Step last;
        const std::string enough = "{\"committed\": \">= " + std::to_string(m_committed) + "\"}";
        last.until = conditionOf("{\"all\": [" + timeJson(end + m_delay) + ", " + enough + "]}");
        last.within = std::max(end, m_before) - m_before + patience;
        last.caption = Tr::tr("The original run ended here, with %n client entries committed.", nullptr, static_cast<int>(m_committed)).toStdString();
        m_kept.scenario.steps.push_back(std::move(last));
        if (m_state.leader() != nullptr)
            m_kept.scenario.expect.push_back({conditionOf("{\"leaders\": \">= 1\"}"), {}, Tr::tr("there is a leader").toStdString()});
        expectViolations(m_state, m_kept.scenario);
        return std::move(m_kept);
    }

private:
    // Now, for a snapshot may take their place later. How many empty ones of new leaders stand between them is chance.
    void countCommitted(const NodeId& node, Index before)
    {
        const Log& log = m_state.node(node)->log;
        for (Index i = std::max(before.next(), log.firstIndex()); i <= m_state.highestCommit && log.contains(i); i = i.next()) {
            if (log.at(i)->type == EntryType::Command)
                ++m_committed;
        }
    }

    void takeCommand(raft::Time at, const std::string& json)
    {
        closeFault();
        m_inflicted.reset(); // it was refused
        const Result<cluster::Command> read = cluster::commandFromTrace(json);
        if (!read)
            return m_kept.leftOut.push_back(read.error().message);
        if (isOfTheClock(*read))
            return; // how fast it was watched
        if (isOfOnePacket(*read) || m_kept.scenario.steps.size() >= maxKeptCommands)
            return m_kept.leftOut.push_back(m_words ? m_words(at, *read) : std::string(cluster::wordOf(*read)));
        if (const auto* heal = std::get_if<command::HealSame>(&*read); heal != nullptr && healChosen(at, heal->fault))
            return;
        const std::vector<NodeId> nodes = nodesIn(*read);
        const auto* inflict = std::get_if<command::Inflict>(&*read);
        const bool beginsOneFault = inflict != nullptr && inflict->every == Duration::zero() && !trace::targetOf(inflict->fault);
        if (beginsOneFault && std::any_of(nodes.begin(), nodes.end(), cluster::isSelector))
            m_open = {at, *inflict};
        else
            add(at, general(*read));
    }

    void begin(const trace::FaultBegan& began)
    {
        Fault fault{began.fault, began.fault, began.fault};
        if (m_open) {
            fault.asked = m_open->second.fault;
            m_open->second.fault = began.fault;
        }
        closeFault();
        fault.kept = std::exchange(m_inflicted, std::nullopt).value_or(began.fault);
        if (began.repeat) { // healing any round, or the repetition, must name the fault as the scenario injected it
            fault.repeats = true;
            fault.kept = m_faults.try_emplace(began.repeat->id, fault).first->second.kept;
        }
        m_faults[began.id] = std::move(fault);
    }

    // In the words in which it was asked for: what had begun so is healed, one after the other.
    bool healChosen(raft::Time at, const trace::Fault& asked)
    {
        bool isAny = false;
        for (const auto& [id, fault] : m_faults) {
            if (fault.repeats || !(fault.asked == asked))
                continue;
            add(at, command::HealSame{fault.began});
            isAny = true;
        }
        return isAny;
    }

    void closeFault()
    {
        if (const auto open = std::exchange(m_open, std::nullopt))
            add(open->first, open->second);
    }

    // Faults go by what they are: their numbers may be others.
    cluster::Command general(const cluster::Command& given) const
    {
        const auto* heal = std::get_if<command::Heal>(&given);
        const auto fault = heal != nullptr ? m_faults.find(heal->id) : m_faults.end();
        if (fault == m_faults.end())
            return given;
        if (fault->second.repeats)
            return command::HealSame{fault->second.kept};
        if (const auto* down = std::get_if<trace::fault::Down>(&fault->second.began))
            return command::StartNode{down->node};
        if (const auto* pause = std::get_if<trace::fault::Pause>(&fault->second.began))
            return command::ResumeNode{pause->node};
        return command::HealSame{fault->second.began};
    }

    // A fault is healed in the words in which the scenario began it.
    cluster::Command inItsWords(const cluster::Command& given) const
    {
        if (const auto* heal = std::get_if<command::HealSame>(&given)) {
            const auto same = std::find_if(m_faults.begin(), m_faults.end(), [heal](const auto& each) { return each.second.began == heal->fault; });
            if (same != m_faults.end())
                return command::HealSame{same->second.kept};
        }
        return given;
    }

    // Whoever leads then takes the name of the one who led here, and the two exchange theirs: a partition stays one.
    void add(raft::Time at, const cluster::Command& given)
    {
        at = std::max(at, m_earliest);
        Step step;
        const trace::NodeState* leader = m_state.leader();
        const std::vector<NodeId> nodes = nodesIn(given);
        const bool isLeaderMeant = std::holds_alternative<command::KillLeader>(given);
        const bool isToLeader = leader != nullptr && !std::holds_alternative<command::HealSame>(given)
            && (isLeaderMeant || std::ranges::contains(nodes, leader->id));
        if (isToLeader)
            step.as.emplace_back(leader->id, NodeId("leader"));
        const bool needsLeader = isToLeader || isLeaderMeant || (leader != nullptr && std::any_of(nodes.begin(), nodes.end(), isRole));
        step.until = conditionOf(needsLeader ? "{\"all\": [" + timeJson(at) + ", {\"leaders\": \">= 1\"}]}" : timeJson(at));
        step.within = at - m_before + patience;
        step.commands.push_back(inItsWords(given));
        if (const auto* inflict = std::get_if<command::Inflict>(&step.commands.back()))
            m_inflicted = inflict->fault;
        step.mayBeRefused = true; // another run: what it asks may be so already
        m_kept.scenario.steps.push_back(std::move(step));
        m_before = at;
        ++m_kept.commands;
    }

    const Words& m_words;
    ClusterState m_state;
    KeptRun m_kept;
    std::uint64_t m_committed = 0; // entries of clients
    struct Fault { // as it was asked for, as it began, and as the scenario begins it
        trace::Fault asked, began, kept;
        bool repeats = false;
    };
    std::map<trace::FaultId, Fault> m_faults; // that act
    std::optional<trace::Fault> m_inflicted;  // by the scenario; it is about to begin
    std::optional<std::pair<raft::Time, command::Inflict>> m_open; // whom it chose is told when it begins
    raft::Time m_before{};
    raft::Time m_earliest{}; // of the next command
    std::optional<raft::Time> m_lastInput; // of a node, since the last command
    Duration m_delay{};      // of all commands from here on; it adds up, because their effects are late too
    bool m_hadDisks = false;
};

} // namespace

bool isOfOnePacket(const cluster::Command& given)
{
    return std::holds_alternative<command::HandlePacket>(given) || std::holds_alternative<command::ReplayPacket>(given);
}

Result<KeptRun> keepLab(const cluster::LabOptions& options, const std::vector<cluster::Planned>& given, const trace::TraceStore& run)
{
    const raft::Time end = endOf(run);
    const ClusterState state = foldedState(run);
    std::vector<cluster::Planned> schedule;
    for (const cluster::Planned& each : given) {
        if (each.at >= end || each.refused || isOfTheClock(each.command))
            continue;
        schedule.push_back({each.at, each.command, each.step});
    }
    KeptRun kept;
    kept.isExact = true;
    kept.commands = schedule.size();
    kept.scenario = fromRun(options, schedule, Tr::tr("The end of the run.").toStdString(), end);
    kept.scenario.title = titleOfLab(options.seed);
    kept.scenario.about = Tr::tr("Repeats a run with %n nodes exactly.", nullptr, static_cast<int>(options.nodes)).toStdString();
    kept.scenario.expect.push_back({conditionOf("{\"committed\": " + std::to_string(state.highestCommit.value()) + "}"), {}, {}});
    if (const trace::NodeState* leader = state.leader())
        kept.scenario.expect.push_back({conditionOf("{\"node\": \"" + leader->id.toString() + "\", \"role\": \"leader\", \"term\": "
                                                    + std::to_string(leader->currentTerm.value()) + "}"), {}, {}});
    expectViolations(state, kept.scenario);
    return kept;
}

Result<KeptRun> keepRun(const trace::TraceStore& run, const Words& words)
{
    Result<cluster::LabOptions> options = optionsOf(run.header());
    if (!options)
        return options.error();
    Keeper keeper(run.header(), words);
    run.forEach(1, run.size(), [&keeper](const Event& event) {
        keeper.take(event);
        return true;
    });
    KeptRun kept = keeper.finish(std::move(*options), endOf(run));
    const bool isLive = run.header().mode == trace::Mode::Live || run.header().origin;
    kept.scenario.title = isLive ? Tr::tr("Run of a live cluster").toStdString() : titleOfLab(run.header().seed);
    kept.scenario.about = Tr::tr("Repeats the commands of a run with %n nodes at their original times. Commands for the leader go to the current leader.", nullptr,
                                 static_cast<int>(run.header().nodes.size())).toStdString();
    return kept;
}

} // namespace raft::scenario
