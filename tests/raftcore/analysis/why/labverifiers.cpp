// SPDX-License-Identifier: MIT
// Verifies Why's predictions in forks, and its causes and advice in changed runs.
#include "raftcore/analysis/position/report.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/faultlist.h"
#include "raftcore/cluster/lab/changedrun.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/monitorobserver.h"
#include "tests/raftcore/analysis/predictions/moment.h"
#include "tests/raftcore/analysis/why/verifiers.h"

#include <set>

namespace whyclaims {

namespace {

using namespace std::chrono_literals;
using predictions::leads, predictions::raftOf, predictions::stateOf, predictions::timeToCommit,
    predictions::winsElection;
using ui::why::Change, ui::why::Symptom;
namespace command = cluster::command;

void calmDown(cluster::Lab& lab)
{
    predictions::stopElections(lab);
    (void)lab.give(command::AbortChange{});
    (void)lab.give(command::AppendStream{});
}

// The run goes on from the scene, without timeouts and without the stream of writes.
struct Fork {
    explicit Fork(In scene) : s(scene), lab(cluster::rebuildLab(*s.run, s.state.n).lab)
    {
        lab->moveTo(s.now);
        calmDown(*lab);
    }

    void heal(const std::function<bool(const Fault&)>& test)
    {
        for (const ActiveFault& active : s.state.faults) {
            if (test(active.fault))
                (void)lab->give(command::Heal{active.id});
        }
        healed = lab->trace()->size();
    }

    bool saw(const std::function<bool(const Event&)>& test) const
    {
        bool isSeen = false;
        lab->trace()->forEach(s.state.n + 1, lab->trace()->size(), [&](const Event& event) {
            isSeen = test(event);
            return !isSeen;
        });
        return isSeen;
    }

    // Whether a message of this kind, or of any, arrived that was sent in the fork.
    [[nodiscard]] bool carried(Id from, Id to, std::optional<MessageKind> kind = {}) const
    {
        std::set<std::uint64_t> sent;
        return saw([&](const Event& event) {
            const auto* packet = std::get_if<PacketSent>(&event.body);
            if (packet && event.node == from && packet->to == to
                && kind.value_or(kindOf(packet->msg)) == kindOf(packet->msg))
                sent.insert(packet->id.number);
            const auto* arrival = std::get_if<PacketDelivered>(&event.body);
            return arrival && sent.contains(arrival->id.number);
        });
    }

    // A prediction is about the present faults, members and terms, and one about votes is about the present logs.
    [[nodiscard]] Truth judge(bool holds, const std::function<bool(const Event&)>& overtakes = {}) const
    {
        const auto changesConditions = [&](const Event& event) {
            const bool isOfFault = std::holds_alternative<FaultBegan>(event.body)
                || std::holds_alternative<FaultHealed>(event.body);
            return (isOfFault && event.n > healed) || std::holds_alternative<ConfigurationTaken>(event.body)
                || (overtakes && overtakes(event));
        };
        return holds || !saw(changesConditions) ? Truth(holds) : std::nullopt;
    }

    In s;
    std::unique_ptr<cluster::Lab> lab;
    std::uint64_t healed = 0;
};

bool changesOffice(const Event& event)
{
    const auto* role = std::get_if<RoleChanged>(&event.body);
    return std::holds_alternative<TermChanged>(event.body)
        || (role && (role->from == Role::Leader || role->from == Role::Learner));
}

// The faults that leave something to chance or to timing, unlike those that rule it out.
bool isUnreliable(const Fault& what)
{
    return visitSealed(
        []<class Kind>(const Kind& kind) {
            using Certain = std::variant<fault::Cut, fault::Partition, fault::Hold, fault::Down, fault::Pause,
                                         fault::StallDisk, fault::FullDisk, fault::BrokenDisk>;
            if constexpr (std::is_same_v<Kind, fault::PacketRule>)
                return kind.ppm < 1'000'000 || kind.count > 0 || kind.nth > 1
                    || kind.deed == PacketDeed::Delay;
            return !AlternativeOf<Kind, Certain>;
        },
        what);
}

Truth allOf(const Nodes& nodes, const std::function<Truth(Id)>& test)
{
    Truth all = nodes.empty() ? Truth(false) : std::nullopt;
    for (const NodeId& id : nodes) {
        if (const Truth one = test(id))
            all = all.value_or(true) && *one;
    }
    return all;
}

Truth commits(In s, Id id, bool expected, bool isLucky = false)
{
    Fork fork(s);
    fork.heal([isLucky](const Fault& what) { return isLucky && isUnreliable(what); });
    return fork.judge(timeToCommit(*fork.lab, id, expected ? 60s : 2s).has_value() == expected,
                      expected ? changesOffice : nullptr);
}

// With luck and time, exactly the counted voters acknowledge a new entry.
Truth acknowledge(In s, Id id, const VoterCount& count)
{
    Fork fork(s);
    fork.heal(isUnreliable);
    const Index entry = s.node(id).log.lastIndex().next();
    (void)fork.lab->give(command::AppendCommand{id, "judge", {"set y 1"}, {}, {}});
    fork.lab->runUntil(s.now + 3s + 100ms * entry.value()); // The leader may go back one entry at a time.
    const NodeState after = *stateOf(*fork.lab).node(id);
    return fork.judge(isCountOf(count, s.node(id).configuration,
                                [&](Id voter) {
                                    const auto known =
                                        std::ranges::find(after.progress, voter, &ProgressView::peer);
                                    return voter == id ? after.durableIndex >= entry
                                            || !s.state.rulesOf(id).isOn(Rule::OwnDiskCounts)
                                                       : known != after.progress.end()
                                            && known->match >= entry && !s.node(voter).hasLostDisk();
                                }),
                      changesOffice);
}

Truth wins(Fork& fork, Id id, bool expected)
{
    if (leads(*fork.lab, id)) // No command makes a leader campaign.
        return std::nullopt;
    bool hasWon = false;
    return fork.judge(winsElection(*fork.lab, id) == expected, [&](const Event& event) {
        const auto* role = std::get_if<RoleChanged>(&event.body);
        hasWon = hasWon || (role && role->to == Role::Leader && event.node == id);
        return !hasWon
            && (std::holds_alternative<EntryAppended>(event.body)
                || std::holds_alternative<SnapshotNoted>(event.body));
    });
}

Truth eachWins(In s, const Nodes& nodes, bool expected, const std::function<void(Fork&)>& prepare = {})
{
    return allOf(nodes, [&](Id id) {
        Fork fork(s);
        if (prepare)
            prepare(fork);
        return wins(fork, id, expected);
    });
}

Truth both(Truth one, Truth other)
{
    return one == false || other == false ? Truth(false) : one ? one : other;
}

Nodes allNodes(In s)
{
    Nodes all;
    std::ranges::transform(s.state.nodes, std::back_inserter(all), &NodeState::id);
    return all;
}

bool actOn(In s, const Faults& faults, Id from, Id to)
{
    return std::ranges::any_of(faults, [&](const Fault& what) {
        return std::ranges::count(s.state.faults, what, &ActiveFault::fault) > 0
            && cluster::actsOn(what, from, to);
    });
}

// Makes a node send to all others.
void provoke(Fork& fork, Id id)
{
    (void)fork.lab->give(leads(*fork.lab, id)
                             ? cluster::Command(command::AppendCommand{id, "judge", {"set y 1"}, {}, {}})
                             : command::TimeOutNode{id});
    fork.lab->runUntil(fork.s.now + 500ms);
}

// Whether a node that wins an election in a healed cluster has the entry, for each node that does win.
std::set<bool> keptByWinners(In s, Index index, Id holder)
{
    std::set<bool> outcomes;
    for (const NodeId& id : allNodes(s)) {
        const Fork fork(s);
        (void)fork.lab->give(command::HealAll{});
        if (winsElection(*fork.lab, id) && index > raftOf(*fork.lab, id)->log().baseIndex())
            outcomes.insert(raftOf(*fork.lab, id)->log().termAt(index) == s.node(holder).log.termAt(index));
    }
    return outcomes;
}

// ------------------------------------------------------------ causes and advice

// Whether a viewer sees the trouble in a state.
bool isSeen(const Symptom& symptom, const ClusterState& state)
{
    using enum Symptom::Kind;
    const NodeState* leader = state.leader();
    const NodeState* node = symptom.node.isEmpty() ? leader : state.node(symptom.node);
    const auto hasHeard = [&](Id from) {
        return from == node->id || std::ranges::any_of(state.ended, [&](const EndedPacket& each) {
                   return !each.lost && each.packet.from == from && each.packet.to == node->id
                       && state.t - each.endedAt <= 2 * state.tuning.electionTimeoutMax;
               });
    };
    if (node == nullptr || (leader == nullptr && symptom.kind == TermAhead))
        return true;
    const bool lacksEntry = symptom.index > node->log.baseIndex()
        && node->log.termAt(symptom.index).value_or(Term()) != symptom.term;
    const std::map<Symptom::Kind, bool> seen{
        {NoLeader, symptom.kind == NoLeader && (node->paused || !isQuorum(state, *node, hasHeard))},
        {Uncommitted, node->commitIndex < symptom.index || lacksEntry},
        {Unaware, node->commitIndex < symptom.index},
        {Lagging, symptom.term.isZero() ? node->log.lastIndex() < symptom.index : lacksEntry},
        {TermAhead, leader && node->currentTerm > leader->currentTerm},
        {Stale, isLeader(*node) && (node != leader || !node->configuration.isVoter(node->id))},
        {Deposed,
         node != leader || node->currentTerm != symptom.term
             || !isQuorum(state, *node, [&](Id id) { return state.node(id)->currentTerm <= symptom.term; })},
        {NotRunning, !node->up || node->paused}};
    return seen.at(symptom.kind);
}

// Whether the leader commits, or the node follows it and gets its heartbeats, as long as it stays in office.
bool works(const Symptom& symptom, In s)
{
    if (s.state.leader() == nullptr)
        return false;
    const bool isOfCommit = symptom.kind == Symptom::Kind::CannotCommit;
    const NodeId leader = !isOfCommit ? symptom.peer
        : symptom.node.isEmpty()      ? s.state.leader()->id
                                      : symptom.node;
    Fork fork(s);
    fork.heal(isUnreliable);
    (void)fork.lab->give(command::SetRule{Rule::StepDownOnHigherTerm, false, leader});
    if (isOfCommit)
        return timeToCommit(*fork.lab, leader).has_value();
    // A leader that waits for an acknowledgment sends its entries again in place of a heartbeat.
    fork.lab->runUntil(s.now + 1500ms);
    const Scene later(fork.lab->trace(), fork.lab->trace()->size(), fork.lab->now());
    const auto arrivals =
        later.find<PacketDelivered>(symptom.node, later.run->firstAtOrAfter(s.now + 1200ms), UINT64_MAX,
                                    [&](auto& each) { return each.from == leader; });
    return s.node(symptom.node).leader == leader && !arrivals.empty();
}

// How bad a symptom is in a run that stands at the beginning of its period, or already at its end.
std::int64_t badness(In s, const Symptom& symptom, cluster::Lab& lab)
{
    using enum Symptom::Kind;
    if (symptom.kind == SlowCommit) {
        (void)lab.give(command::ElectionsByHand{true});
        (void)lab.give(command::SetRule{Rule::CheckQuorum, false});
        std::vector<Duration> times(21);
        std::ranges::generate(times, [&] { return timeToCommit(lab, symptom.node).value_or(1h); });
        std::ranges::sort(times);
        return times[times.size() / 2].count();
    }
    lab.runUntil(std::max(lab.now(), symptom.until));
    if (symptom.kind == NoCommits || symptom.kind == LongPhase) {
        const raft::index::RunIndex index = ui::indexOf(*lab.trace());
        Duration sum{};
        for (const raft::index::Outage& outage : index.timeline().outages()) {
            for (const raft::index::Phase& phase : phasesOf(index.timeline(), outage, symptom.until)) {
                if (symptom.kind == NoCommits || phase.wait.kind == symptom.phase)
                    sum += std::max(Duration(), phase.until - std::max(phase.from, symptom.from));
            }
        }
        return sum.count();
    }
    const Scene run(lab.trace(), lab.trace()->size(), lab.now());
    const std::uint64_t first = run.run->firstAtOrAfter(symptom.from);
    const auto timeOf = [&](const std::vector<std::uint64_t>& ends) {
        return ends.empty() ? INT64_MAX : run.event(ends.front()).t.count();
    };
    if (symptom.kind == Violation)
        return std::ranges::count(run.state.violations, s.as<Violated>(symptom.event)->property,
                                  &Violated::property)
                > 0
            ? 1
            : 0;
    if (symptom.kind == Unstable)
        return static_cast<std::int64_t>(run.state.highestTerm.value()
                                         - run.history.stateAt(symptom.from).highestTerm.value());
    if (symptom.kind == ChangeUnfinished)
        return timeOf(run.find<MembersChanging>(
            {}, first, UINT64_MAX, [](auto& step) { return step.what == MembersChanging::What::Done; }));
    if (const auto* request = s.as<Requested>(symptom.event))
        return timeOf(run.find<Responded>({}, first, UINT64_MAX, [&](auto& reply) {
            return reply.client == request->client && reply.serial == request->serial
                && reply.outcome == Outcome::Ok;
        }));
    if (symptom.kind == Blocked)
        return std::ranges::count_if(run.state.faults,
                                     [&](const ActiveFault& each) {
                                         return cluster::actsOn(each.fault, symptom.node, symptom.peer);
                                     })
            + std::ssize(run.state.repeating);
    // Leaders may come and go, so a period is probed at several instants.
    if (symptom.kind == CannotCommit || symptom.kind == Unheard) {
        constexpr int probes = 6;
        std::set<Time> instants;
        for (int i = 1; i <= probes; ++i)
            instants.insert(symptom.from + (symptom.until - symptom.from) * i / probes);
        return std::ranges::count_if(instants, [&](Time at) {
            return !works(symptom, {run.run, run.run->firstAtOrAfter(at + 1us) - 1, at});
        });
    }
    std::int64_t samples = 0;
    for (Time at = symptom.from; at <= symptom.until; at += 5ms)
        samples += isSeen(symptom, run.history.stateAt(at)) ? 1 : 0;
    return samples;
}

std::int64_t badnessWith(In s, const Symptom& symptom, const Change& change,
                         const std::vector<std::string>& commands = {})
{
    const bool stepsIn = !commands.empty() || symptom.kind == Symptom::Kind::SlowCommit;
    auto observers =
        symptom.kind == Symptom::Kind::Violation ? scenario::monitors() : decltype(scenario::monitors())();
    const auto lab =
        cluster::runChanged(*s.run, change, {stepsIn ? symptom.from : symptom.until, std::move(observers)});
    for (const std::string& json : commands) {
        if (!(*lab)->give(*cluster::commandFromTrace(json)))
            return INT64_MAX;
    }
    return badness(s, symptom, **lab);
}

// The time without commits and the accepted writes of a changed run, until the symptom's period has ended.
std::pair<Duration, std::ptrdiff_t> serviceWith(In s, const Symptom& symptom, const Change& change,
                                                const std::vector<std::string>& commands = {})
{
    const Duration timeout = s.state.tuning.electionTimeoutMax;
    const Time until = std::max(symptom.until, symptom.from + 10 * timeout);
    const auto lab = cluster::runChanged(*s.run, change, {commands.empty() ? until : symptom.from});
    for (const std::string& json : commands)
        (void)(*lab)->give(*cluster::commandFromTrace(json));
    (*lab)->runUntil(until + 2 * timeout);
    const raft::index::RunIndex index = ui::indexOf(*(*lab)->trace());
    const raft::index::Timeline& timeline = index.timeline();
    const auto& leaders = timeline.leadership().reigns();
    return {timeInOutages(timeline.outages(), {}, until) + (leaders.empty() ? until : leaders.front().from),
            std::ranges::count_if(timeline.replies(), [until](const raft::index::ReplyMark& each) {
                return each.op == ClientOp::Append && each.outcome == Outcome::Ok
                    && each.at - each.took <= until;
            })};
}

bool helpsClients(In s, const Symptom& symptom, const Change& change,
                  const std::vector<std::string>& commands = {})
{
    const auto [outagesBefore, writesBefore] = serviceWith(s, symptom, {change.fork, change.last});
    const auto [outages, writes] = serviceWith(s, symptom, change, commands);
    return outages <= outagesBefore && writes >= writesBefore;
}

// The two directions of a link are healed together.
std::vector<std::string> withoutRepair(In s, std::vector<std::string> commands, const std::string& repair)
{
    const auto cutOf = [&](const std::string& json) -> const fault::Cut* {
        const auto healed = std::ranges::find(s.state.faults, json, [](const ActiveFault& each) {
            return cluster::toJson(command::Heal{each.id});
        });
        return healed != s.state.faults.end() ? std::get_if<fault::Cut>(&healed->fault) : nullptr;
    };
    std::erase_if(commands, [&](const std::string& each) {
        return each == repair
            || (cutOf(each) && cutOf(repair)
                && *cutOf(each) == fault::Cut{cutOf(repair)->to, cutOf(repair)->from});
    });
    return commands;
}

bool relieves(In s, const Change& change, const Symptom& symptom)
{
    const bool restoresRaft = !change.with.empty() && rulesOf(RuleSet::Basic).isOn(change.with.front());
    if (change.without.empty() && !restoresRaft && change.with != std::vector{Rule::NoOpAtTermStart}
        && symptom.kind != Symptom::Kind::Violation && !helpsClients(s, symptom, change))
        return false;
    const std::int64_t before = badnessWith(s, symptom, {change.fork, change.last});
    const std::int64_t after = badnessWith(s, symptom, change);
    // Each kind must keep what its sentence promises (reliefWords()), and not just be a little better.
    using enum Symptom::Kind;
    if (symptom.kind == Unstable || symptom.kind == SlowCommit || symptom.kind == NoCommits)
        return before > 0 && 2 * after <= before;
    if (symptom.kind == LongPhase)
        return before > 0 && 3 * after <= 2 * before;
    if (symptom.kind == Deposed || symptom.kind == TermAhead || symptom.kind == Stale
        || symptom.kind == Violation)
        return before > 0 && after == 0;
    return after < before;
}

} // namespace

void Verifiers::addPredictions()
{
    const auto byCount = [](bool expected) {
        return [expected](In s, Id id, const VoterCount& count, Count needed) {
            return needed == neededBy(s.state, id)(count.voters) && (count.have >= needed) == expected
                ? both(commits(s, id, expected), acknowledge(s, id, count))
                : false;
        };
    };
    add(says::canCommit, byCount(true));
    add(says::cannotCommit, byCount(false));
    add(says::commitsByChance, [](In s, Id id) {
        return std::ranges::any_of(s.state.faults, isUnreliable, &ActiveFault::fault)
            ? commits(s, id, true, true)
            : false;
    });
    add(says::noneCanCommit,
        [](In s, const Nodes& all) { return allOf(all, [&](Id id) { return commits(s, id, false); }); });
    add(says::pausedLeader, [](In s, Id id) { return s.node(id).paused ? commits(s, id, false) : false; });
    add(says::failingLeader, [](In s, Id id) {
        const Fork fork(s);
        return fork.judge(!timeToCommit(*fork.lab, id) && stateOf(*fork.lab).node(id)->failure() != nullptr,
                          changesOffice);
    });
    add(says::deposesOnReturn, [](In s, Id id, Term term, Id leader) {
        Fork fork(s);
        fork.heal([](const Fault&) { return true; });
        fork.lab->runUntil(s.now + 3s);
        return fork.judge(s.node(id).currentTerm == term && raftOf(*fork.lab, leader)->currentTerm() >= term);
    });
    add(says::stepsDown, [](In s, Id id, ui::why::Instant by) {
        const Fork fork(s);
        (void)fork.lab->give(
            command::SetRule{Rule::CheckQuorum, s.state.rulesOf(id).isOn(Rule::CheckQuorum)});
        fork.lab->runUntil(by.time);
        return fork.judge(!leads(*fork.lab, id));
    });

    const auto lucky = [](Fork& fork) { fork.heal(isUnreliable); };
    add(says::canWin, [](In s, const Nodes& all) { return eachWins(s, all, true); });
    add(says::winsByChance, [=](In s, const Nodes& all) { return eachWins(s, all, true, lucky); });
    add(says::staleLogs, [](In s, const Nodes& all) {
        return both(eachWins(s, all, false), eachWins(s, all, true, [](Fork& fork) {
                        fork.heal(isUnreliable);
                        (void)fork.lab->give(command::SetRule{Rule::ElectionRestriction, false});
                    }));
    });
    add(says::lacksVotes, [](In s, const Nodes& all, const Faults& faults) {
        // They lose even if only the named faults stay.
        return eachWins(s, all, false, [&](Fork& fork) {
            fork.heal([&](const Fault& what) { return std::ranges::count(faults, what) == 0; });
        });
    });
    add(says::tooFewRunning, [](In s, const VoterCount& count, Count needed) {
        const auto fits = [&](const NodeState& node) {
            return isCountOf(count, node.configuration,
                             [&](Id id) { return s.node(id).up && !s.node(id).paused; });
        };
        return count.have < needed && std::ranges::any_of(s.state.nodes, fits)
            ? eachWins(s, allNodes(s), false)
            : false;
    });
    add(says::noneCanWin, [](In s, const VoterCount& best, Count needed) {
        return allOf(allNodes(s), [&](Id id) {
            Fork fork(s);
            const Truth loses = wins(fork, id, false);
            const Configuration& own = s.node(id).configuration;
            const auto grants = std::ranges::count_if(
                own.voters, [&](Id voter) { return fork.carried(voter, id, MessageKind::VoteAccepted); });
            return both(loses,
                        fork.judge(best.have < needed
                                   && (own.isJoint() || own.voters.size() != best.voters
                                       || std::cmp_less_equal(grants, best.have))));
        });
    });

    const auto areStopped = [](MessageKind kind, bool isReply) {
        return [=](In s, Id leader, const Nodes& all, const Faults& faults) {
            Fork fork(s);
            provoke(fork, leader);
            return fork.judge(eachOf(all,
                                     [&](Id id) {
                                         const auto [from, to] =
                                             isReply ? std::pair(id, leader) : std::pair(leader, id);
                                         return actOn(s, faults, from, to) && !fork.carried(from, to, kind);
                                     }),
                              changesOffice);
        };
    };
    add(says::heartbeatsStopped, areStopped(MessageKind::Heartbeat, false));
    add(says::entriesStopped, areStopped(MessageKind::AppendEntries, false));
    add(says::repliesStopped, areStopped(MessageKind::EntriesAccepted, true));
    add(says::heartbeatsArrive, [](In s, Id leader, const Nodes& all) {
        const Fork fork(s);
        const auto arrive = [&] {
            return eachOf(all, [&](Id id) {
                return fork.carried(leader, id, MessageKind::Heartbeat)
                    || fork.carried(leader, id, MessageKind::AppendEntries);
            });
        };
        for (Duration wait = 200ms; wait < 60s && !arrive(); wait *= 4)
            fork.lab->runUntil(s.now + wait);
        return fork.judge(arrive(), changesOffice);
    });
    add(says::linkStopped, [](In s, Id from, Id to, const Faults& faults) {
        Fork fork(s);
        provoke(fork, from);
        return fork.judge(actOn(s, faults, from, to) && !fork.carried(from, to));
    });
    add(says::linkWorks, [](In s, Id from, Id to) {
        Fork fork(s);
        provoke(fork, from);
        const auto isLost = [&](const EndedPacket& each) {
            return each.packet.event > s.state.n && each.packet.from == from && each.packet.to == to
                && each.lost.value_or(LossCause::ReceiverDown) != LossCause::ReceiverDown;
        };
        return fork.judge(std::ranges::none_of(stateOf(*fork.lab).ended, isLost), changesOffice);
    });
    add(says::linkDisturbed, [](In s, Id from, Id to, const Faults& faults) {
        return !s.state.isCut(from, to) && !s.state.isHeld(from, to)
            && std::ranges::all_of(faults, [&](const Fault& what) { return actOn(s, {what}, from, to); });
    });
}

// The tests of positions play the futures and search all others. Here, each node tries to win once.
void Verifiers::addFates()
{
    const auto isAlways = [](In s, Index index, Id id, std::optional<bool> isKept) {
        const std::set<bool> outcomes = keptByWinners(s, index, id);
        return outcomes.empty() ? Truth() : outcomes == std::set{isKept.value_or(*outcomes.begin())};
    };
    add(says::safe, [=](In s, Index index, Id id) { return isAlways(s, index, id, true); });
    add(says::doomed, [=](In s, Index index, Id id) { return isAlways(s, index, id, false); });
    add(says::provenFate,
        [=](In s, const Text&, Index index, Id id) { return isAlways(s, index, id, std::nullopt); });
    add(says::open, [](In s, Index index, Id id) {
        return index <= s.state.highestCommit         ? Truth(false)
            : keptByWinners(s, index, id).size() == 2 ? Truth(true)
                                                      : std::nullopt;
    });
    const auto canBePlayed = [](In, const Claim& claim) -> Truth {
        if (!claim.future)
            return std::nullopt;
        position::Fates fates(position::prospectsOf(claim.future->position));
        return fates.futureWhere(claim.future->entry, claim.kind == &says::keepingFuture).has_value();
    };
    emplace(&says::keepingFuture, canBePlayed);
    emplace(&says::losingFuture, canBePlayed);
}

void Verifiers::addExperiments()
{
    add(says::cause, relieves);
    add(says::alsoCured, relieves);
    add(says::shortened, relieves);
    add(says::causes, [](In s, const ui::why::Changes& all, const Symptom& symptom) {
        return std::ranges::all_of(all, [&](const Change& each) { return relieves(s, each, symptom); });
    });
    add(says::costlyRepair, [](In s, const ui::why::Remedies& all, Duration price, const Symptom& symptom) {
        const Change none{s.state.n, s.state.n};
        const Duration added =
            serviceWith(s, symptom, none, all.at(0)).first - serviceWith(s, symptom, none).first;
        return badnessWith(s, symptom, none, all.at(0)) < badnessWith(s, symptom, none)
            && std::chrono::abs(added - price) <= s.state.tuning.heartbeatInterval;
    });
    add(says::advice, [](In s, const ui::why::Remedies& all, const Symptom& symptom) {
        const Change none{s.state.n, s.state.n};
        // It helps more than it would with any one command less.
        return !all.empty() && std::ranges::all_of(all, [&](const std::vector<std::string>& commands) {
            const std::int64_t after = badnessWith(s, symptom, none, commands);
            return helpsClients(s, symptom, none, commands)
                && std::ranges::all_of(commands, [&](const std::string& each) {
                       return after < badnessWith(s, symptom, none, withoutRepair(s, commands, each));
                   });
        });
    });
}

} // namespace whyclaims
