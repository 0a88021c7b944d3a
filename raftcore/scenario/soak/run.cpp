// SPDX-License-Identifier: MIT
#include "raftcore/scenario/soak/run.h"

#include "raftcore/analysis/check/liveness.h"
#include "raftcore/analysis/check/safetymonitor.h"
#include "raftcore/network/coin.h"
#include "raftcore/scenario/director.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace raft::soak {

namespace command = cluster::command;
using cluster::Lab;

namespace {

// What is seen of a run while it goes on; outlives the observers.
struct Seen {
    std::optional<Found> found;
    Term term;
    Index committed;
    std::optional<check::SafetyMonitor> safety;
    std::optional<check::LivenessMonitor> liveness;
    std::map<NodeId, Configuration> configurations; // the newest in each node's log
};

class Judge final : public cluster::EventObserver {
public:
    Judge(Seen& seen, const Goal* goal) : m_seen(seen), m_goal(goal) {}
    void begin(const trace::Header& header) override
    {
        m_seen.safety.emplace(header);
        m_seen.liveness.emplace(header);
        if (m_goal != nullptr)
            m_watch.emplace(m_noSteps, std::string(scenario::standard), header).watch(m_goal->condition);
    }
    void observe(const trace::Event& event, std::vector<trace::EventBody>& out) override
    {
        const std::size_t before = out.size();
        m_latest = event.n;
        m_seen.safety->observe(event, out);
        m_seen.liveness->observe(event);
        if (const auto* term = std::get_if<TermChanged>(&event.body))
            m_seen.term = std::max(m_seen.term, term->to);
        else if (const auto* commit = std::get_if<CommitAdvanced>(&event.body))
            m_seen.committed = std::max(m_seen.committed, commit->to);
        else if (const auto* taken = std::get_if<ConfigurationTaken>(&event.body))
            m_seen.configurations[event.node] = taken->configuration;
        if (m_seen.found)
            return;
        if (!m_watch) {
            for (std::size_t k = before; k < out.size() && !m_seen.found; ++k) {
                if (const auto* violated = std::get_if<trace::Violated>(&out[k]); violated != nullptr && !violated->assumption)
                    m_seen.found = Found{"violates " + std::string(toString(violated->property)), violated->why.code, event.t, event.n};
            }
            return;
        }
        look(event);
        for (std::size_t k = before; k < out.size(); ++k)
            look(trace::Event{event.n, event.t, NodeId(), out[k]});
    }
    void conclude(Time end, std::vector<trace::EventBody>& out) override
    {
        observe(trace::Event{m_latest + 1, end, NodeId(), trace::Ended{}}, out);
    }

private:
    // A goal is about elections, violations or one kind of event, so the watch need not follow packets and logs.
    bool concernsGoal(const trace::EventBody& body) const
    {
        using Always = std::variant<trace::Started, trace::Stopped, RoleChanged, TermChanged, VoteDecided, trace::Violated>;
        const scenario::Condition& wanted = m_goal->condition;
        return visitSealed([&]<class Body>(const Body&) { return AlternativeOf<Body, Always> || Body::kind == wanted.event; }, body)
            || (wanted.kind == scenario::Condition::Kind::Leaderless && m_watch->state().leader() == nullptr);
    }
    void look(const trace::Event& event)
    {
        if (!concernsGoal(event.body))
            return;
        m_watch->observe(event);
        if (m_seen.found || !m_watch->isTrue(m_goal->condition))
            return;
        // Shrinking keeps the code, so it cannot replace this violation with one of another kind.
        const auto* violated = std::get_if<trace::Violated>(&event.body);
        m_seen.found = Found{m_goal->text, violated != nullptr ? violated->why.code : std::string(), event.t, event.n};
    }

    Seen& m_seen;
    const Goal* m_goal;
    scenario::Scenario m_noSteps;
    std::optional<scenario::Director> m_watch;
    std::uint64_t m_latest = 0;
};

// The second phase: check::LivenessMonitor says what must come, and by when.
class Aftermath {
public:
    Aftermath(Lab& lab, const Case& of, Seen& seen) : m_lab(lab), m_case(of), m_seen(seen), m_liveness(*seen.liveness) {}

    void run()
    {
        if (m_case.losesDisks)
            return recoverDisks();
        heal();
        if (m_seen.found)
            return;
        m_liveness.healed(m_lab.now(), m_healthy);
        // A leader within fifty timeouts; all that it holds applied everywhere forty later.
        if (!settles(timeouts(check::LivenessMonitor::timeoutsAtMost * 3)))
            return;
        give(command::AppendCommand{m_liveness.leader(), "afterwards", {"set healed 1"}, {}, {}});
        if (!settles(timeouts(check::LivenessMonitor::timeoutsAtMost)))
            return;
        runFor(timeouts(check::LivenessMonitor::timeoutsAllowed), [] { return false; }); // quiet is demanded, too
    }

private:
    Duration timeouts(std::int64_t n) const { return m_case.lab.electionTimeoutMax * n; }
    void give(const cluster::Command& command) { (void)m_lab.give(command); }

    // Goes on until `done`, something is found, or so much time has passed.
    template <class Done>
    void runFor(Duration atMost, Done&& done)
    {
        const Time end = m_lab.now() + atMost;
        m_lab.runUntil(end, [&] { return m_seen.found || m_liveness.hasFailure() || done(); });
        m_liveness.reach(m_lab.now());
        if (m_seen.found || !m_liveness.hasFailure())
            return;
        const auto& all = m_liveness.findings();
        const auto failure = std::find_if(all.begin(), all.end(), [](const auto& each) { return each.isFailure(); });
        say(std::string(toString(failure->kind)));
        m_seen.found->nodes = failure->nodes;
        m_seen.found->index = failure->index;
        m_seen.found->term = failure->term;
    }
    // Whether all that is to happen has happened.
    bool settles(Duration atMost)
    {
        runFor(atMost, [this] { return m_liveness.isSettled(); });
        if (!m_seen.found && !m_liveness.isSettled())
            say("not-settled");
        return !m_seen.found;
    }
    void say(std::string code)
    {
        m_seen.found = Found{"violates " + std::string(toString(trace::Property::Liveness)), std::move(code), m_lab.now(), m_lab.trace()->size()};
    }

    // Clients read every key at the end, so that their history shows a lost write even if the logs' checks miss it.
    void recoverDisks()
    {
        give(command::AppendStream{{}, "stream", 0});
        give(command::HealAll{});
        give(command::StartAll{});
        runFor(timeouts(2), [] { return false; });
        for (int round = 0; !m_seen.found && !hasRecovered() && (round < 3 || canRecover()); ++round) {
            if (round == check::LivenessMonitor::timeoutsAtMost)
                return say("lost-disks");
            runFor(timeouts(1), [] { return false; });
        }
        for (const char* query : {"get x0", "get x1", "get x2"})
            give(command::ReadState{bestNode().id(), "afterwards", query, ReadMode::Log});
        runFor(timeouts(1), [] { return false; });
        m_lab.core().conclude();
    }
    const Raft& bestNode() const { return m_lab.core().node(m_lab.core().nodeWithBestLog())->replica->raft(); }
    bool hasRecovered() const
    {
        const Raft& best = bestNode();
        const std::vector<NodeId> members = best.configuration().members();
        return best.role() == Role::Leader && best.commitIndex() == best.log().lastIndex()
            && std::all_of(members.begin(), members.end(), [this](const NodeId& id) { return m_lab.core().hasIntactDisk(id); });
    }
    // The promise of docs/reference/recovery.md: the best log is on an intact voter, and enough other voters are intact.
    bool canRecover() const
    {
        const cluster::ClusterCore& core = m_lab.core();
        const bool isHalfEnough = core.allowsAbstentions();
        const auto hasEnough = [&](const std::vector<NodeId>& voters) {
            const auto intact = std::count_if(voters.begin(), voters.end(), [&](const NodeId& id) { return core.hasIntactDisk(id); });
            return voters.empty() || 2 * static_cast<std::size_t>(intact) >= voters.size() + (isHalfEnough ? 0U : 1U);
        };
        const Configuration voters = bestNode().recoveryConfiguration();
        return !bestNode().hasForgotten() && voters.isVoter(bestNode().id()) && hasEnough(voters.voters) && hasEnough(voters.outgoing);
    }

    // A random majority is healed: its nodes, and what touches their links. All else stays as broken as it is, from now on
    // for ever. Only who is down, paused, deaf or mute can stay outside: anybody else might lead, and a leader with a slow
    // disk or lossy links owes nobody anything.
    void heal()
    {
        give(command::AppendStream{{}, "stream", 0});
        give(command::AbortChange{}); // else the members may still change, and the majority with them
        chooseMajority();
        const std::vector<NodeId> chosen = m_healthy;
        const cluster::ClusterCore& core = m_lab.core();
        std::vector<NodeId> deaf, mute; // to all of them
        for (const NodeId& id : core.nodeIds()) {
            if (isHealthy(id))
                continue;
            const cluster::ServerNode& node = *core.node(id);
            const bool isDeaf = std::all_of(chosen.begin(), chosen.end(), [&](const NodeId& other) { return core.faults().isCut(other, id); });
            const bool isMute = std::all_of(chosen.begin(), chosen.end(), [&](const NodeId& other) { return core.faults().isCut(id, other); });
            if (isDeaf)
                deaf.push_back(id);
            if (isMute)
                mute.push_back(id);
            if (!isDeaf && !isMute && !node.paused && (node.isUp() || node.opening))
                m_healthy.push_back(id);
        }
        const cluster::FaultList::Map faults = core.faults().all();
        for (const auto& [id, fault] : faults) {
            // Nobody crashes any more. And a clock that stands still for ever is nothing that Raft bears: a deaf candidate whose
            // timer is held asks for the same votes again and again, and who gives them again does not stand.
            const bool mustEnd = std::holds_alternative<trace::fault::CrashAt>(fault) || std::holds_alternative<trace::fault::HoldTimer>(fault);
            if (mustEnd || touchesHealthy(fault))
                give(command::Heal{id});
        }
        if (!deaf.empty())
            give(command::Inflict{trace::fault::Cut{m_healthy, deaf}});
        if (!mute.empty())
            give(command::Inflict{trace::fault::Cut{mute, m_healthy}});
        startHealthy();
        constexpr Duration slowestDisk{500'000};
        runFor(slowestDisk, [] { return false; }); // a write that has failed before stops its node only when the disk says so
        startHealthy();
    }
    void startHealthy()
    {
        for (const NodeId& id : m_healthy) {
            if (const cluster::ServerNode& node = *m_lab.core().node(id); !node.isUp() && !node.opening)
                give(command::StartNode{id});
        }
    }

    bool isHealthy(const NodeId& id) const { return std::ranges::contains(m_healthy, id); }
    bool touchesHealthy(const trace::Fault& fault) const
    {
        if (const std::optional<NodeId> target = trace::targetOf(fault))
            return isHealthy(*target);
        const std::vector<NodeId>& all = m_lab.core().nodeIds();
        return std::any_of(all.begin(), all.end(), [&](const NodeId& from) {
            return std::any_of(all.begin(), all.end(), [&](const NodeId& to) {
                return (isHealthy(from) || isHealthy(to)) && cluster::actsOn(fault, from, to);
            });
        });
    }

    // As few as can be, drawn by the seed, that are a majority of the members whichever configuration turns out to be in force.
    void chooseMajority()
    {
        m_healthy = m_lab.core().nodeIds();
        for (std::size_t left = m_healthy.size(); left > 0; --left) {
            const auto at = m_healthy.begin() + static_cast<std::ptrdiff_t>(coinBelow(drawCoin(m_case.lab.seed, CoinStream::Chaos, 3, left), left));
            const NodeId id = *at;
            m_healthy.erase(at);
            if (!isMajority())
                m_healthy.push_back(id); // behind those that may still go
        }
    }
    bool isMajority() const
    {
        const auto hasMost = [this](const std::vector<NodeId>& voters) {
            const auto count = std::count_if(voters.begin(), voters.end(), [this](const NodeId& id) { return isHealthy(id); });
            return voters.empty() || static_cast<std::size_t>(count) > voters.size() / 2;
        };
        return std::all_of(m_seen.configurations.begin(), m_seen.configurations.end(), [&](const auto& each) {
            return hasMost(each.second.voters) && hasMost(each.second.outgoing);
        });
    }

    Lab& m_lab;
    const Case& m_case;
    Seen& m_seen;
    check::LivenessMonitor& m_liveness;
    std::vector<NodeId> m_healthy;
};

} // namespace

Case caseOf(std::uint64_t seed, const cluster::LabOptions& like, Duration length, bool members, bool beyondModel)
{
    Case made;
    made.lab = like;
    made.lab.seed = seed;
    made.lab.schedule.clear();
    made.length = length;
    ChaosOptions options;
    options.seed = seed;
    options.nodes = like.nodes;
    options.length = length;
    options.members = members;
    options.beyondModel = beyondModel;
    made.isHealed = !beyondModel; // nobody owes progress to a disk that has forgotten
    made.operations = planClients(options);
    std::vector<Operation> chaos = planChaos(options);
    made.operations.insert(made.operations.end(), std::make_move_iterator(chaos.begin()), std::make_move_iterator(chaos.end()));
    made.operations.append_range(planLateTerms(options) | std::views::as_rvalue);
    return made;
}

Case lostDisksCaseOf(std::uint64_t seed, const cluster::LabOptions& like, Duration length, bool members)
{
    Case made{like, {}, length, true, true};
    made.lab.seed = seed;
    made.lab.schedule.clear();
    if (members && like.nodes > 2)
        made.lab.nodes = 2 + static_cast<std::size_t>(seed % (like.nodes - 1));
    const ChaosOptions options{.seed = seed, .nodes = like.nodes, .length = length, .least = Duration(1'000), .most = Duration(900'000), .members = members,
                               .latePackets = like.latePackets};
    made.operations = planClients(options);
    made.operations.append_range(planLostDisks(options, made.lab.nodes) | std::views::as_rvalue);
    for (Operation& operation : like.latePackets ? planLateTerms(options) : std::vector<Operation>())
        made.operations.push_back(std::move(operation));
    return made;
}

Outcome run(const Case& of, const Goal* goal, std::vector<std::unique_ptr<cluster::EventObserver>> witnesses)
{
    Seen seen;
    auto observers = std::move(witnesses);
    observers.push_back(std::make_unique<Judge>(seen, goal));
    cluster::LabOptions options = of.lab;
    options.schedule = scheduleOf(of.operations);
    std::erase_if(options.schedule, [&](const cluster::Planned& each) { return each.at >= of.length; }); // what lasts longer stays
    Lab lab(std::move(options), std::move(observers));
    lab.runUntil(of.length, [&seen] { return seen.found.has_value(); });
    if (!seen.found && of.isHealed && (goal == nullptr || goal->isOfRecovery))
        Aftermath(lab, of, seen).run();
    // With a rule off, the core is meant to break its invariants.
    if (const char* broken = lab.core().brokenInvariant(); broken != nullptr && !seen.found && goal == nullptr && of.lab.rules == RuleBook())
        seen.found = Found{"fails an assertion", broken, lab.now(), lab.trace()->size()};
    Outcome outcome;
    outcome.found = seen.found;
    outcome.events = lab.trace()->size();
    outcome.hash = lab.trace()->hash();
    outcome.ended = lab.now();
    outcome.term = seen.term;
    outcome.committed = seen.committed;
    outcome.isUndecided = seen.safety->linearizability().undecided > 0;
    outcome.schedule = lab.schedule();
    return outcome;
}

} // namespace raft::soak
