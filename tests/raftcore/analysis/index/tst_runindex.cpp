// SPDX-License-Identifier: MIT
// The index against a naive fold of the same trace, on seeded runs under chaos.
#include <QTest>

#include "raftcore/analysis/index/indexer.h"
#include "raftcore/analysis/index/outcome.h"
#include "raftcore/scenario/soak/run.h"
#include "raftcore/trace/clusterstate.h"
#include "tests/support/testclass.h"

#include <future>
#include <random>

namespace tst_runindex {

using namespace raft;
using namespace raft::index;
using namespace raft::trace;
using namespace std::chrono_literals;

namespace {

std::shared_ptr<const TraceStore> chaos(std::uint64_t seed)
{
    cluster::LabOptions like;
    like.nodes = 3 + seed % 3;
    like.rules.set(Rule::PreVote, seed % 2 == 0);
    like.rules.set(Rule::CheckQuorum, seed % 2 == 0);
    soak::Case plan = soak::caseOf(seed, like, 5s);
    plan.lab.schedule = soak::scheduleOf(plan.operations);
    cluster::Lab lab(plan.lab);
    lab.runUntil(5s);
    return lab.trace();
}

Annotation anyLabel(const Event& event, const Packet* /*unused*/, const Timeline& /*unused*/)
{
    return {{.category = static_cast<std::uint8_t>(event.n % 3)}};
}

std::vector<Event> eventsOf(const TraceStore& store, std::uint64_t last)
{
    std::vector<Event> events;
    store.forEach(1, last, [&](const Event& event) {
        events.push_back(event);
        return true;
    });
    return events;
}

bool canCommit(const ClusterState& state, const NodeState& leader)
{
    const auto helps = [&](const NodeId& id) {
        const NodeState* node = state.node(id);
        bool does = node && node->up && !node->paused && node->currentTerm <= leader.currentTerm
            && (node->role != Role::Learner || !node->configuration.isVoter(id));
        for (const ActiveFault& active : state.faults) {
            const Fault& what = active.fault;
            does = does && !cuts(what, id, leader.id) && !cuts(what, leader.id, id)
                && !holds(what, id, leader.id) && !holds(what, leader.id, id)
                && what != Fault(fault::StallDisk{id}) && what != Fault(fault::FullDisk{id})
                && what != Fault(fault::BrokenDisk{id});
        }
        return does;
    };
    const auto hasMajority = [&](const std::vector<NodeId>& voters) {
        return voters.empty() || 2 * std::count_if(voters.begin(), voters.end(), helps) > std::ssize(voters);
    };
    return !leader.paused && hasMajority(leader.configuration.voters)
        && hasMajority(leader.configuration.outgoing);
}

void compareInstant(const Timeline& timeline, const ClusterState& state)
{
    for (const NodeState& node : state.nodes) {
        const std::size_t row = timeline.find(node.id).value_or(noRow);
        const NodeLife& life = timeline.nodes().at(row);
        const Span& span = life.spans[Timeline::spanAt(life, state.t)];
        QCOMPARE(span.standing > Standing::Down, node.up);
        if (!node.up)
            continue;
        QCOMPARE(span.standing == Standing::Paused, node.paused);
        QCOMPARE(span.standing == Standing::Leader, !node.paused && node.role == Role::Leader);
        QCOMPARE(span.standing == Standing::Candidate, !node.paused && node.role == Role::Candidate);
        QCOMPARE(span.term, node.currentTerm);
        QCOMPARE(timeline.termAfter(row, state.n), node.currentTerm);
    }
    const auto acts = [&](const FaultSpan& span) {
        return span.from <= state.t && span.to.value_or(Time::max()) > state.t;
    };
    QCOMPARE(std::count_if(timeline.faults().begin(), timeline.faults().end(), acts),
             std::ssize(state.faults));
    QCOMPARE(timeline.highestCommitAt(state.t), state.highestCommit);
    QCOMPARE(timeline.committedUpTo(state.n), state.highestCommit.value());
}

void compareWithFold(const RunIndex& run, const Header& header, const std::vector<Event>& events)
{
    ClusterState state(header);
    Duration leaderless{}, unavailable{};
    std::map<Term, Time> begun;
    Durations elections;
    std::uint64_t accepted = 0, campaigns = 0;
    std::set<std::pair<std::string, std::uint64_t>> waiting;
    for (const Event& event : events) {
        if (event.t > state.t) {
            compareInstant(run.timeline(), state);
            QVERIFY(!QTest::currentTestFailed());
            const auto commits = [&](const NodeState& node) {
                return node.up && node.role == Role::Leader && canCommit(state, node);
            };
            leaderless += state.leader() ? 0us : event.t - state.t;
            unavailable +=
                std::any_of(state.nodes.begin(), state.nodes.end(), commits) ? 0us : event.t - state.t;
        }
        state.apply(event);
        if (const auto* vote = std::get_if<VoteDecided>(&event.body);
            vote && !vote->pre && vote->candidate == event.node) {
            begun.try_emplace(vote->term, event.t);
            ++campaigns;
        }
        if (const auto* role = std::get_if<RoleChanged>(&event.body); role && role->to == Role::Leader)
            elections.add(event.t - begun.at(role->term));
        if (const auto* reply = std::get_if<Responded>(&event.body)) {
            accepted += reply->outcome == Outcome::Ok ? 1U : 0U;
            waiting.erase({reply->client, reply->serial});
        }
        if (const auto* request = std::get_if<Requested>(&event.body))
            waiting.emplace(request->client, request->serial);
    }
    const Statistics all = run.statistics();
    QCOMPARE(all.leaderless.count(), leaderless.count());
    QCOMPARE(all.unavailable.value_or(Downtime()).total.count(), unavailable.count());
    QCOMPARE(all.elections.campaigns, campaigns);
    QCOMPARE(all.elections.durations, elections);
    QCOMPARE(all.committed, state.highestCommit.value());
    QCOMPARE(all.ok, accepted);
    QCOMPARE(all.unanswered, waiting.size());
    QCOMPARE(run.statistics(state.t + 1s).leaderless, leaderless + (state.leader() ? 0s : 1s));
    QCOMPARE(all.packets.inFlight(), state.inFlight.size());
    QCOMPARE(run.samples().traffic.total(), all.packets.sent);
}

void comparePackets(const RunIndex& run, const std::vector<Event>& events)
{
    std::map<PacketId, std::pair<const Event*, const Event*>> trips;
    for (const Event& event : events) {
        if (const auto* sent = std::get_if<PacketSent>(&event.body))
            trips[sent->id].first = &event;
        else if (const auto* copied = std::get_if<PacketDuplicated>(&event.body))
            trips[copied->copy].first = &event;
        else if (const auto* arrived = std::get_if<PacketDelivered>(&event.body))
            trips[arrived->id].second = &event;
        else if (const auto* lost = std::get_if<PacketLost>(&event.body))
            trips[lost->id].second = &event;
    }
    QCOMPARE(run.packets().size(), trips.size());
    for (const auto& [id, trip] : trips) {
        const auto [begin, end] = trip;
        const auto at = run.packets().find(id);
        QVERIFY(at && at == run.packets().ofEvent(begin->n));
        const Packet packet = run.packets()[at.value_or(0)];
        QCOMPARE(packet.sentAt, begin->t.count());
        QCOMPARE(run.timeline().nodes()[packet.from].id, trips.at({id.number, 0}).first->node);
        QCOMPARE(packet.isUnderWay(), end == nullptr);
        if (!end)
            continue;
        QCOMPARE(run.packets().ofEvent(end->n), at);
        QCOMPARE(packet.endAt, end->t.count());
        QCOMPARE(run.timeline().nodes()[packet.to].id, end->node);
        QCOMPARE(packet.hasArrived(), std::holds_alternative<PacketDelivered>(end->body));
    }
}

void compareSets(const RunIndex& run, const std::vector<Event>& events, std::mt19937_64& random)
{
    for (std::size_t kind = 0; kind < std::variant_size_v<EventBody::variant>; ++kind) {
        const std::size_t row = random() % run.timeline().nodes().size();
        const EventSet set(run.events(), [&](const EventClass& each) {
            return each.kind == kind && each.row == row && each.label.category != 0;
        });
        std::vector<std::uint64_t> naive;
        for (const Event& event : events) {
            if (event.body.index() == kind && event.node == run.timeline().nodes()[row].id
                && event.n % 3 != 0)
                naive.push_back(event.n);
        }
        for (int i = 0; i < 20; ++i) {
            std::uint64_t n = random() % (events.size() + 2);
            if (i % 2 == 0) // near the end of a block
                n = (n | (EventTable::blockSize - 1)) + random() % 3;
            const auto [from, to] = std::equal_range(naive.begin(), naive.end(), n);
            QCOMPARE(set.countUpTo(n), static_cast<std::uint64_t>(to - naive.begin()));
            QCOMPARE(set.before(n), from == naive.begin() ? 0 : from[-1]);
            QCOMPARE(set.after(n), to == naive.end() ? 0 : *to);
            QCOMPARE(set.at(set.countUpTo(n)), set.after(n));
            QCOMPARE(run.events().timeOf(n % events.size() + 1), events[n % events.size()].t);
        }
    }
}

} // namespace

class RunIndexTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSnapshotAgreesWithTheFoldWhileTheIndexerGoesOn()
    {
        int withCutOffLeader = 0;
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            std::mt19937_64 random(seed);
            const auto store = chaos(seed);
            const std::uint64_t cut = store->firstAtOrAfter(3s + Duration(random() % 2'000'000)) - 1;
            const std::vector<Event> events = eventsOf(*store, cut);
            Indexer indexer(store->header(), anyLabel);
            indexer.catchUp(*store, cut);
            const RunIndex run = indexer.index();
            const auto rest = std::async(std::launch::async, [&] { indexer.catchUp(*store); });
            compareWithFold(run, store->header(), events);
            comparePackets(run, events);
            compareSets(run, events, random);
            rest.wait();
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(QStringLiteral("seed %1").arg(seed)));
            withCutOffLeader += run.timeline().committers() != run.timeline().leadership().claims() ? 1 : 0;
        }
        QVERIFY(withCutOffLeader >= 3);
    }

    void theOutcomeTellsUnknownFromZero()
    {
        Header header;
        EventBody last = Noted{};
        const auto text = [&](const std::string& key, const SafetyResult& safety = {}) {
            Indexer indexer(header);
            indexer.add({1, 0us, NodeId("S1"), Started{}});
            indexer.add({2, 1'050us, NodeId("S1"), RoleChanged{Role::Candidate, Role::Leader, Term(1), {}}});
            indexer.add({3, 2'004'600us, NodeId("S1"), last});
            const auto rows = outcomeOf(indexer.index(), safety);
            return std::find_if(rows.begin(), rows.end(),
                                [&](const OutcomeRow& row) { return row.key == key; })
                ->text;
        };
        QCOMPARE(text("committed"), "0");
        QCOMPARE(text("commitLatencyP50Us"), "–");
        QCOMPARE(text("spanUs"), "2.005 s");
        QCOMPARE(text("safety", {2, 1}), "violated");
        QCOMPARE(text("safety", {2, 2}), "assumption broken");
        header.mode = Mode::Imported;
        QCOMPARE(text("leaderlessUs"), "1.05 ms");
        for (const char* key : {"committed", "unavailableUs", "ok", "commitLatencyP50Us"})
            QCOMPARE(text(key), "unknown");
        last = CommitAdvanced{Index(), Index(3), {}};
        QCOMPARE(text("committed"), "at least 3");
    }
};

RAFTARIUM_TEST(RunIndexTest, QCoreApplication)

} // namespace tst_runindex

#include "tst_runindex.moc"
