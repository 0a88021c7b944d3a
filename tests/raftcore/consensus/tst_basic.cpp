// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/consensus/ruleset.h"
#include "tests/raftcore/consensus/figure2.h"
#include "tests/support/consensus/machine.h"
#include "tests/support/consensus/prng.h"
#include "tests/support/testclass.h"

namespace tst_basic {

using namespace raft;
using namespace raft::test;
using figure2::Number;
using State = figure2::Server::State;

namespace {

ClusterSetup basic(std::size_t nodes)
{
    ClusterSetup setup = ClusterSetup::ofSize(nodes);
    setup.adjust = [](RaftOptions& options) { options.rules = rulesOf(RuleSet::Basic); };
    return setup;
}

Number numberOf(const NodeId& id)
{
    return id.isEmpty() ? 0 : std::stoull(id.toString().substr(1));
}

figure2::RequestVote plain(const RequestVote& rpc)
{
    return {rpc.term.value(), numberOf(rpc.candidateId), rpc.lastLogIndex.value(), rpc.lastLogTerm.value()};
}

figure2::AppendEntries plain(const AppendEntries& rpc)
{
    std::vector<Number> terms;
    for (const EntryPtr& entry : rpc.entries)
        terms.push_back(entry->term.value());
    return {rpc.term.value(),
            numberOf(rpc.leaderId),
            rpc.prevLogIndex.value(),
            rpc.prevLogTerm.value(),
            terms,
            rpc.leaderCommit.value()};
}

std::optional<figure2::Results> resultsIn(const RaftMessage& message)
{
    return std::visit(
        []<class T>(const T& reply) -> std::optional<figure2::Results> {
            if constexpr (std::is_same_v<T, VoteAccepted> || std::is_same_v<T, EntriesAccepted>)
                return figure2::Results{reply.term.value(), true};
            else if constexpr (std::is_same_v<T, VoteRejected> || std::is_same_v<T, EntriesRejected>)
                return figure2::Results{reply.term.value(), false};
            else
                return std::nullopt;
        },
        message);
}

// Gives the same inputs to our nodes and to the transcription, and compares their states and messages after each.
class Lockstep : StepWatcher {
public:
    Lockstep(std::uint64_t seed, ClusterSetup setup) : m_prng(seed), m_cluster(std::move(setup))
    {
        m_cluster.start();
        m_cluster.watch(this);
        for (Number id = 1; id <= m_cluster.members().size(); ++id)
            m_servers.push_back({id, m_cluster.members().size()});
    }

    // The first difference; empty if there is none.
    std::string run(int steps)
    {
        for (int i = 0; i < steps && m_difference.empty(); ++i) {
            step();
            if (!m_difference.empty())
                m_difference += " in step " + std::to_string(i);
        }
        return m_difference;
    }

    int retries = 0, overwrites = 0, commits = 0;

private:
    struct Flight {
        Packet packet;
        figure2::AppendEntries asked{}; // if it is a reply
    };
    struct Duty { // what the figure makes the server send
        std::optional<figure2::Results> reply{};
        std::set<Number> calls{};
        figure2::AppendEntries asked{};
    };

    void beforeEffects(const Member& /*member*/, const Input* /*input*/, const Effects& effects) override
    {
        for (const SetTimer& timer : only<SetTimer>(effects))
            m_hasSetTimer = m_hasSetTimer || (timer.timer == Timer::Election && timer.deadline);
        overwrites += static_cast<int>(only<LogTruncated>(effects).size());
        commits += static_cast<int>(only<CommitAdvanced>(effects).size());
    }
    void afterEffects(const Member& /*member*/) override { }

    void expect(bool holds, const char* what)
    {
        if (!holds && m_difference.empty())
            m_difference = what;
    }

    static Duty callAll(const figure2::Server& server)
    {
        Duty duty;
        for (Number each = 1; each <= server.servers; ++each) {
            if (each != server.id)
                duty.calls.insert(each);
        }
        return duty;
    }

    void step()
    {
        const std::uint64_t kind = m_prng.below(100);
        if (kind < 80 && !m_flights.empty()) {
            const auto at = m_flights.begin()
                + static_cast<std::ptrdiff_t>(m_prng.below(std::min<std::size_t>(m_flights.size(), 12)));
            const Flight flight = std::move(*at);
            if (m_prng.chance(90))
                m_flights.erase(at);
            else // It arrives twice.
                *at = flight;
            if (m_prng.chance(80))
                deliver(flight);
            return;
        }
        figure2::Server& server = m_servers[m_prng.below(m_servers.size())];
        const State before = begin(server);
        if (kind >= 98) {
            m_cluster.crash(S(server.id));
            m_cluster.restart(S(server.id));
            server.restart();
            server.hasResetTimer = true;
            compare(server, before, {});
        } else if (server.state != State::Leader && m_prng.chance(15)) {
            m_cluster.campaign(server.id);
            server.timeOut();
            compare(server, before, callAll(server));
        } else if (server.state == State::Leader) {
            const bool isCommand = m_prng.chance(60) && server.log.size() < 25;
            if (isCommand) {
                m_cluster.propose(server.id, "x");
                server.command();
            } else {
                m_cluster.heartbeat(server.id);
            }
            compare(server, before, callAll(server));
        }
    }

    State begin(figure2::Server& server)
    {
        server.hasResetTimer = m_hasSetTimer = false;
        return server.state;
    }

    void deliver(const Flight& flight)
    {
        const RaftMessage& message = flight.packet.message;
        const Number from = numberOf(flight.packet.from);
        figure2::Server& server = m_servers[numberOf(flight.packet.to) - 1];
        const State before = begin(server);
        m_cluster.step(flight.packet.to, Receive{flight.packet.from, message});
        Duty duty;
        const figure2::Results results = resultsIn(message).value_or(figure2::Results{});
        if (const auto* vote = std::get_if<RequestVote>(&message)) {
            duty.reply = server.receive(plain(*vote));
        } else if (const auto* append = std::get_if<AppendEntries>(&message)) {
            duty = {server.receive(plain(*append)), {}, plain(*append)};
        } else if (std::holds_alternative<VoteAccepted>(message)
                   || std::holds_alternative<VoteRejected>(message)) {
            server.countVote(from, results);
            if (server.state == State::Leader && before != State::Leader)
                duty = callAll(server);
        } else if (server.takeResults(from, flight.asked, results)) {
            duty.calls = {from};
            ++retries;
        }
        compare(server, before, duty);
    }

    void compare(const figure2::Server& server, State before, Duty duty)
    {
        const Raft& ours = m_cluster.raft(server.id);
        expect(ours.currentTerm().value() == server.currentTerm, "currentTerm");
        expect(numberOf(ours.votedFor().value_or(NodeId())) == server.votedFor, "votedFor");
        expect(termsOf(ours.log()) == server.log, "log");
        expect(ours.commitIndex().value() == server.commitIndex, "commitIndex");
        expect(ours.lastApplied().value() == server.commitIndex, "lastApplied");
        expect((ours.role() == Role::Leader) == (server.state == State::Leader), "leader");
        expect((ours.role() == Role::Candidate) == (server.state == State::Candidate), "candidate");
        if (before != State::Leader && server.state != State::Leader) // A leader has no election timer.
            expect(m_hasSetTimer == server.hasResetTimer, "election timer");
        if (!m_difference.empty())
            return;
        for (const PeerProgress& peer : ours.progress()) {
            expect(peer.next.value() == server.nextIndex.at(numberOf(peer.peer)), "nextIndex");
            expect(peer.match.value() == server.matchIndex.at(numberOf(peer.peer)), "matchIndex");
        }
        for (const Packet& packet : std::exchange(m_cluster.packets(), {})) {
            const Number to = numberOf(packet.to);
            if (const auto* vote = std::get_if<RequestVote>(&packet.message))
                expect(duty.calls.erase(to) == 1 && plain(*vote) == server.requestVote(), "RequestVote");
            else if (const auto* append = std::get_if<AppendEntries>(&packet.message))
                expect(duty.calls.erase(to) == 1 && plain(*append) == server.appendEntries(to),
                       "AppendEntries");
            else
                expect(duty.reply && resultsIn(packet.message) == std::exchange(duty.reply, std::nullopt),
                       "results");
            m_flights.push_back({packet, duty.asked});
        }
        expect(!duty.reply, "a missing reply");
        expect(duty.calls.empty(), "a missing request");
    }

    Prng m_prng;
    TestCluster m_cluster;
    std::vector<figure2::Server> m_servers;
    std::vector<Flight> m_flights;
    bool m_hasSetTimer = false;
    std::string m_difference;
};

} // namespace

class BasicTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void basicDoesWhatFigure2SaysAtEveryStep()
    {
        int retries = 0;
        int overwrites = 0;
        int commits = 0;
        for (std::uint64_t seed = 1; seed <= testclass::sample(80U, 400U); ++seed) {
            Lockstep both(seed, basic(1 + seed % 5));
            const std::string difference = both.run(2'000);
            QVERIFY2(difference.empty(), ("seed " + std::to_string(seed) + ": " + difference).c_str());
            retries += both.retries;
            overwrites += both.overwrites;
            commits += both.commits;
        }
        qInfo("%d retries, %d overwrites, %d commits", retries, overwrites, commits);
        QVERIFY(testclass::triesFewSeeds() || (retries > 500 && overwrites > 200 && commits > 5'000));
    }

    void eachOptimizationIsNoticed()
    {
        for (const Rule rule :
             {Rule::NoOpAtTermStart, Rule::FastBacktracking, Rule::Pipelining, Rule::Shortcuts}) {
            ClusterSetup setup = ClusterSetup::ofSize(5);
            setup.adjust = [rule](RaftOptions& options) {
                options.rules = rulesOf(RuleSet::Basic);
                options.rules.set(rule, true);
            };
            std::uint64_t seed = 1;
            while (seed < 100 && Lockstep(seed, setup).run(2'000).empty())
                ++seed;
            QVERIFY2(seed < 100, std::string(toString(rule)).c_str());
        }
    }

    void nextIndexIs3InFigure8c()
    {
        ClusterSetup setup = basic(3);
        setup.disks = {{S(1), diskWith(3, {1, 2})}, {S(2), diskWith(3, {1, 2})}, {S(3), diskWith(3, {1})}};
        TestCluster cluster(std::move(setup));
        cluster.startLedBy(1);
        cluster.isolate(1);
        cluster.propose(1, "x");
        QCOMPARE(termsOf(cluster.raft(1).log()), (std::vector<std::uint64_t>{1, 2, 4}));
        for (const PeerProgress& peer : cluster.raft(1).progress())
            QCOMPARE(peer.next, Index(3));
    }

    void aReadOrAMembershipChangeGetsItsNoOpWhenItNeedsIt()
    {
        for (const bool isRead : {true, false}) {
            TestCluster cluster(basic(3));
            cluster.startLedBy(1);
            QCOMPARE(cluster.raft(1).log().lastIndex(), Index());
            cluster.step(1,
                         isRead ? Input(Read{1, ReadMode::ReadIndex})
                                : Input(ChangeMembers{{{S(1), S(2)}, {}, {}}, false}));
            cluster.deliverAll();
            QCOMPARE(cluster.raft(1).commitIndex(), Index(isRead ? 1 : 2));
            QCOMPARE(cluster.raft(1).configuration().voters.size(), isRead ? 3U : 2U);
        }
    }
};

RAFTARIUM_TEST(BasicTest, QCoreApplication)

} // namespace tst_basic

#include "tst_basic.moc"
