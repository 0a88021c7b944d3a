// SPDX-License-Identifier: MIT
// Figure 2 written in the styles that people use, on a simulated lab network. No correct style may be accused, and no
// style may hide a bug.
#include "app/addons/observe/deriver.h"
#include "raftcore/analysis/check/verdict.h"
#include "tests/support/testclass.h"

#include <QRandomGenerator>
#include <QTest>

#include <deque>
#include <set>

namespace tst_styles {

using namespace raft;
using namespace raft::trace;

namespace {

enum Habit : std::uint16_t {
    Retries = 1U << 0,      // repeats a request unchanged until it gets a reply
    Queues = 1U << 1,       // has one request open to each peer, and the others wait
    SendsLate = 1U << 2,    // some requests leave seconds after they were built
    Overlaps = 1U << 3,     // handlers start and finish in any order
    Caches = 1U << 4,       // answers a repeated request with its first reply
    AddsNoOp = 1U << 5,     // a new leader appends an entry at once
    SendsOne = 1U << 6,     // one entry in each request
    TellsOldTerm = 1U << 7, // fills in a reply's term before it adopts the request's
    AllHabits = (1U << 8) - 1,
    // The bugs.
    ForgetsVote = 1U << 8,
    SkipsLogComparison = 1U << 9,
    AcceptsOldLeader = 1U << 10,
    SkipsConsistencyCheck = 1U << 11,
    CommitsEarly = 1U << 12,
};

class Simulation {
public:
    Simulation(unsigned habits, quint32 seed) : m_habits(habits), m_random(seed)
    {
        for (std::size_t me = 0; me < size; ++me) {
            m_deriver.start(idOf(me));
            m_nodes[me].deadline = within(1'000);
            tick(me);
        }
        disturb();
        while (m_now < std::chrono::seconds(40)) {
            const auto next = m_agenda.extract(m_agenda.begin());
            m_now = next.key();
            next.mapped()();
        }
    }

    check::Verdict verdict() const { return m_checker.verdict(); }
    std::size_t committed() const { return std::ranges::max(m_nodes, {}, &Node::commit).commit; }

private:
    static constexpr std::size_t size = 5;
    struct Call {
        std::size_t from = 0, to = 0;
        int life = 0;
        Message request;
        std::uint64_t round = 0;
    };
    struct Node {
        Term term;
        std::optional<std::size_t> vote;
        std::vector<Term> log{Term()};
        int life = 0;
        Role role = Role::Follower;
        std::size_t commit = 0;
        Time deadline{};
        std::set<std::size_t> votes;
        std::array<std::size_t, size> next{}, match{};
        std::array<std::deque<Call>, size> queues;
        std::map<std::uint64_t, Message> replies;
    };

    static NodeId idOf(std::size_t node) { return NodeId::numbered(node); }
    bool has(Habit habit) const { return (m_habits & habit) != 0; }
    bool oneIn(int count) { return m_random.bounded(count) == 0; }
    Duration within(int milliseconds) { return Duration(m_random.bounded(milliseconds * 1'000)); }
    Duration timeout() { return std::chrono::milliseconds(400) + within(oneIn(5) ? 4'000 : 600); }
    void after(Duration delay, std::function<void()> step)
    {
        m_agenda.emplace(m_now + delay, std::move(step));
    }
    void record(const NodeId& id, EventBody body)
    {
        m_checker.observe({++m_events, m_now, id, std::move(body)});
    }

    void disturb()
    {
        for (bool& side : m_sides)
            side = oneIn(3);
        if (oneIn(3))
            m_sides = {};
        if (const std::size_t me = m_random.bounded(quint32{size}); oneIn(4)) {
            const Node old = std::exchange(m_nodes[me], {});
            Node& node = m_nodes[me];
            std::tie(node.term, node.vote, node.log) = std::tie(old.term, old.vote, old.log);
            node.life = old.life + 1;
            node.deadline = m_now + timeout();
            m_deriver.stop(idOf(me));
            m_deriver.start(idOf(me));
        }
        after(within(5'000), [this] { disturb(); });
    }

    // As in the labs, the caller learns of a loss only after a long delay.
    void carry(const Call& call, bool isReply, const Message& message, const std::function<void()>& arrive)
    {
        const NodeId from = idOf(isReply ? call.to : call.from), to = idOf(isReply ? call.from : call.to);
        const PacketId id{m_events, 0};
        m_deriver.sending(from, to, message);
        record(from, PacketSent{id, to, message});
        after(within(oneIn(30) ? 1'500 : 30), [=, this] {
            if (m_sides[call.from] != m_sides[call.to] || oneIn(20)) {
                record(to, PacketLost{id, LossCause::Loss});
                return after(within(has(Queues) ? 500 : 7'000), [=, this] { fail(call); });
            }
            record(to, PacketDelivered{id, from});
            m_deriver.received(to, message);
            arrive();
        });
    }

    void transmit(Call call)
    {
        if (call.life != m_nodes[call.from].life)
            return;
        if (call.round == 0 || !has(Caches))
            call.round = ++m_rounds;
        if (auto* append = std::get_if<AppendEntries>(&call.request))
            append->round = call.round;
        carry(call, false, call.request, [=, this] {
            inHandler(call, [=, this] {
                auto& replies = m_nodes[call.to].replies;
                if (!replies.contains(call.round))
                    replies[call.round] = handle(call);
                inHandler(call, [=, this, reply = replies[call.round]] {
                    carry(call, true, reply, [=, this] { finish(call, &reply); });
                });
            });
        });
    }

    void inHandler(const Call& call, const std::function<void()>& step)
    {
        after(
            has(Overlaps) ? within(oneIn(20) ? 1'000 : 20) : Duration(),
            [=, this, life = m_nodes[call.to].life] { life == m_nodes[call.to].life ? step() : fail(call); });
    }

    void fail(const Call& call) { has(Retries) ? transmit(call) : finish(call, nullptr); }

    void finish(const Call& call, const Message* reply)
    {
        Node& node = m_nodes[call.from];
        if (call.life != node.life)
            return;
        if (std::deque<Call>& queue = node.queues[call.to]; has(Queues)) {
            queue.pop_front();
            if (!queue.empty())
                transmit(queue.front());
        }
        if (reply != nullptr)
            readReply(call, *reply);
    }

    void send(std::size_t from, std::size_t to, const Message& request)
    {
        const Call call{from, to, m_nodes[from].life, request};
        after(has(SendsLate) && oneIn(3) ? within(4'000) : Duration(), [=, this] {
            std::deque<Call>& queue = m_nodes[from].queues[to];
            if (call.life != m_nodes[from].life)
                return;
            if (has(Queues))
                queue.push_back(call);
            if (queue.size() <= 1)
                transmit(call);
        });
    }

    static void adopt(Node& node, Term term)
    {
        if (term > node.term)
            std::tie(node.term, node.vote, node.role) = std::tuple(term, std::nullopt, Role::Follower);
    }

    void tick(std::size_t me)
    {
        after(std::chrono::milliseconds(100), [=, this] { tick(me); });
        Node& node = m_nodes[me];
        const bool leads = node.role == Role::Leader;
        if (leads && oneIn(4))
            node.log.push_back(node.term);
        if (!leads && m_now < node.deadline)
            return;
        if (!leads) {
            adopt(node, node.term.next());
            node.role = Role::Candidate;
            node.vote = me;
            node.votes = {me};
        }
        node.deadline = m_now + timeout();
        for (std::size_t peer = 0; peer < size; ++peer) {
            if (peer != me && leads)
                send(me, peer, entriesFor(me, peer));
            else if (peer != me)
                send(me, peer, RequestVote{node.term, idOf(me), Index(node.log.size() - 1), node.log.back()});
        }
    }

    AppendEntries entriesFor(std::size_t me, std::size_t peer) const
    {
        const Node& node = m_nodes[me];
        const std::size_t previous = node.next[peer] - 1;
        AppendEntries request{node.term,          idOf(me), Index(previous),
                              node.log[previous], {},       Index(node.commit)};
        for (std::size_t k = previous + 1; k < node.log.size() && (k == previous + 1 || !has(SendsOne));
             ++k) {
            Entry entry;
            entry.term = node.log[k];
            request.entries.push_back(std::make_shared<const Entry>(entry));
        }
        return request;
    }

    Message handle(const Call& call)
    {
        Node& node = m_nodes[call.to];
        const Term term = termOf(call.request),
                   told = has(TellsOldTerm) ? node.term : std::max(node.term, term);
        adopt(node, term);
        if (const auto* ballot = std::get_if<RequestVote>(&call.request)) {
            const bool isUpToDate = std::pair(ballot->lastLogTerm, ballot->lastLogIndex)
                >= std::pair(node.log.back(), Index(node.log.size() - 1));
            if (term < node.term || (node.vote.value_or(call.from) != call.from && !has(ForgetsVote))
                || (!isUpToDate && !has(SkipsLogComparison)))
                return VoteRejected{told, NodeId(), false};
            node.vote = call.from;
            node.deadline = m_now + timeout();
            return VoteAccepted{term, false};
        }
        const auto& request = std::get<AppendEntries>(call.request);
        EntriesRejected rejection{told, request.prevLogIndex, Index(), Term(), call.round};
        if (term < node.term && !has(AcceptsOldLeader))
            return rejection;
        node.role = Role::Follower;
        node.deadline = m_now + timeout();
        std::size_t index = request.prevLogIndex.value();
        if (index >= node.log.size()
            || (node.log[index] != request.prevLogTerm && !has(SkipsConsistencyCheck)))
            return rejection;
        for (const EntryPtr& entry : request.entries) {
            if (++index == node.log.size() || node.log[index] != entry->term) {
                node.log.resize(index);
                node.log.push_back(entry->term);
            }
        }
        node.commit = std::max(node.commit, std::min<std::size_t>(index, request.leaderCommit.value()));
        return EntriesAccepted{term, request.prevLogIndex, Index(index), call.round};
    }

    void readReply(const Call& call, const Message& reply)
    {
        Node& node = m_nodes[call.from];
        adopt(node, termOf(reply));
        if (node.term != termOf(call.request))
            return;
        if (std::holds_alternative<VoteAccepted>(reply) && node.role == Role::Candidate) {
            node.votes.insert(call.to);
            if (node.votes.size() <= size / 2)
                return;
            node.role = Role::Leader;
            node.next.fill(node.log.size());
            node.match = {};
            if (has(AddsNoOp))
                node.log.push_back(node.term);
        } else if (node.role != Role::Leader) {
            return;
        } else if (const auto* rejected = std::get_if<EntriesRejected>(&reply)) {
            node.next[call.to] =
                std::max<std::size_t>(node.match[call.to], rejected->prevLogIndex.value() / 2) + 1;
        } else if (const auto* accepted = std::get_if<EntriesAccepted>(&reply)) {
            const std::size_t match =
                std::max<std::size_t>(node.match[call.to], accepted->matchIndex.value());
            node.match[call.to] = match;
            node.next[call.to] = match + 1;
            const auto copies =
                std::ranges::count_if(node.match, [&](std::size_t each) { return each >= match; });
            if (copies >= (has(CommitsEarly) ? 1 : 2) && node.log[match] == node.term)
                node.commit = std::max(node.commit, match);
        }
    }

    unsigned m_habits;
    QRandomGenerator m_random;
    Time m_now{};
    std::multimap<Time, std::function<void()>> m_agenda;
    std::array<Node, size> m_nodes;
    std::array<bool, size> m_sides{};
    std::uint64_t m_events = 0, m_rounds = 0;
    // A lab's violations would need probes.
    Header m_header = observedHeader(
        "exec", {idOf(0), idOf(1), idOf(2), idOf(3), idOf(4)},
        {Known::Terms, Known::Roles, Known::Votes, Known::Messages, Known::Replies, Known::Handling});
    check::TraceChecker m_checker{m_header};
    Deriver m_deriver{m_header.configuration,
                      [this](const NodeId& id, EventBody body) { record(id, std::move(body)); }};
};

} // namespace

class StylesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noMixtureOfHabitsIsAccused()
    {
        std::size_t committed = 0;
        const int runs =
            std::max(testclass::sample(24, 96), qEnvironmentVariableIntValue("RAFTARIUM_STYLE_RUNS"));
        for (unsigned seed = 0; seed < static_cast<unsigned>(runs); ++seed) {
            const Simulation run((seed * 37) & AllHabits, seed); // 256 runs have each mixture once
            const check::Verdict verdict = run.verdict();
            for (const Violated& violated : verdict.violations)
                QFAIL(qPrintable(QString("seed %1: %2").arg(seed).arg(violated.why.code.c_str())));
            QCOMPARE(verdict.judged.size(), 9U);
            committed += run.committed();
        }
        QVERIFY(committed > 10 * static_cast<std::size_t>(runs));
    }

    void noHabitHidesABug()
    {
        for (const auto& [bug, code] : {std::pair(ForgetsVote, "granted-two-votes"),
                                        {SkipsLogComparison, "granted-to-stale-log"},
                                        {AcceptsOldLeader, "accepted-stale-term"},
                                        {SkipsConsistencyCheck, "accepted-despite-mismatch"},
                                        {CommitsEarly, "committed-without-majority"}}) {
            for (unsigned habit = 1; habit <= AllHabits; habit *= 2) {
                bool isFound = false;
                for (quint32 seed = 0; seed < 200 && !isFound; ++seed) {
                    for (const Violated& violated : Simulation(habit | bug, seed).verdict().violations)
                        isFound = isFound || violated.why.code == code;
                }
                QVERIFY2(isFound, qPrintable(QString("%1 with habit %2").arg(code).arg(habit)));
            }
        }
    }
};

RAFTARIUM_TEST(StylesTest, QCoreApplication)

} // namespace tst_styles

#include "tst_styles.moc"
