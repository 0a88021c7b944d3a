// SPDX-License-Identifier: MIT
#include <QTest>

#include "raftcore/cluster/lab/checkpoints.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/file.h"
#include "raftcore/wire/codec.h"
#include "tests/raftcore/cluster/livescene.h"
#include "tests/support/testclass.h"

#include <QTemporaryDir>

namespace replay_test {

using namespace raft;
using namespace raft::test;

namespace {

// What went wrong when a trace was replayed; empty: nothing.
QString replayed(const trace::TraceStore& store, cluster::ReplayReport* report = nullptr)
{
    const cluster::ReplayReport made = cluster::replayStore(store);
    if (report != nullptr)
        *report = made;
    return QString::fromStdString(made.reason);
}

// The forks go backwards, so that each starts from a copy that an earlier one has left behind.
QString checkpointsDiffer(const trace::TraceStore& store)
{
    cluster::Checkpoints checkpoints({std::shared_ptr<void>(), &store});
    for (std::uint64_t sixths = 6; sixths > 0; --sixths) {
        const std::uint64_t n = store.size() * sixths / 6;
        const cluster::Rebuilt rebuilt = cluster::rebuildLab(store, n);
        const auto copy = checkpoints.labAt(n);
        if (!rebuilt.lab || !copy)
            return QStringLiteral("no Lab at %1").arg(n);
        for (cluster::Lab* lab : {rebuilt.lab.get(), copy->get()}) {
            (void)lab->give(cluster::command::KillLeader{});
            (void)lab->give(cluster::command::StartAll{});
            lab->runUntil(lab->now() + Time(500'000));
        }
        const trace::TraceStore& copied = *(*copy)->trace();
        const auto isCopied = [&copied](const trace::Event& event) { return copied.contains(event); };
        const std::uint64_t same = rebuilt.lab->trace()->forEach(n, UINT64_MAX, isCopied) + n - 1;
        if (same != copied.size() || same != rebuilt.lab->trace()->size())
            return QStringLiteral("the checkpoint at %1 differs at %2").arg(n).arg(same);
    }
    return {};
}

// A live run rebuilt at many of its instants: each goes on in a Lab, elects and commits.
QString forksGoOn(const trace::TraceStore& store, std::uint64_t every, std::uint64_t first = 1)
{
    for (std::uint64_t n = first; n <= store.size(); n += every) {
        std::vector<std::unique_ptr<cluster::EventObserver>> observers;
        observers.push_back(std::make_unique<scenario::MonitorObserver>());
        cluster::Rebuilt rebuilt = cluster::rebuildLab(store, n, std::move(observers));
        const QString where = QStringLiteral("fork at %1: ").arg(n);
        if (!rebuilt.lab)
            return where + QString::fromStdString(rebuilt.report.reason);
        cluster::Lab& lab = *rebuilt.lab;
        (void)lab.give(cluster::command::HealAll{});
        const Time from = lab.now();
        lab.runUntil(from + Time(1'500'000));
        (void)lab.give(cluster::command::AppendCommand{{}, "fork", {"set fork 1"}, {}, {}});
        lab.runUntil(from + Time(2'500'000));
        trace::ClusterState state(lab.trace()->header());
        bool isDone = false;
        trace::Event original;
        QString wrong;
        lab.trace()->forEach(1, lab.trace()->size(), [&](const trace::Event& event) {
            if (event.n <= n && (!store.read(event.n, original) || !(original == event)))
                wrong = where + QStringLiteral("event %1 is another one").arg(event.n);
            state.apply(event);
            const auto* response = std::get_if<trace::Responded>(&event.body);
            isDone = isDone || (response != nullptr && response->client == "fork" && response->outcome == trace::Outcome::Ok);
            return wrong.isEmpty();
        });
        if (!wrong.isEmpty())
            return wrong;
        if (state.leader() == nullptr || !isDone)
            return where + QStringLiteral("nothing was committed");
        if (state.violationCount > 0)
            return where + violations(*lab.trace());
        if (const cluster::ReplayReport again = cluster::replayStore(*lab.trace()); !again.reason.empty())
            return where + QStringLiteral("its own trace: ") + QString::fromStdString(again.reason);
    }
    return checkpointsDiffer(store);
}

} // namespace

class ReplayTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void inputsOfOneMicrosecondReplayInTheirOrder();
    void soDoThoseOfAClusterThatComesBackWithSettingsPerNode();
    void freshReplicasFedWithALiveRunReachTheSameStates();
    void soDoThoseOfARunWithEverythingThatAPersonCanAsk();
    void soDoThoseOfARunWithFaultsOfNodesAndPackets();
    void soDoThoseOfARunWithASlowNodeLostWritesAndAnEmptyDisk();
    void soDoThoseOfAClusterThatComesBackWithSnapshots();
    void soDoThoseOfAClusterThatComesBackWithAWipedDisk();
    void soDoThoseOfAClusterThatEndsWhileRequestsWaitAtAPausedNode();
    void aForkWithACorruptedPacketOnItsWayReplays();
};

void ReplayTest::freshReplicasFedWithALiveRunReachTheSameStates()
{
    std::shared_ptr<const trace::TraceStore> store;
    {
        cluster::LiveOptions options = fastOptions(5);
        options.delay = Duration(3'000);
        options.jitter = Duration(3'000);
        options.diskLatency = Duration(2'000);
        auto made = makeCluster(options);
        QVERIFY(made);
        cluster::LiveCluster& cluster = *made.value();
        store = cluster.trace();
        TraceWaiter waiter(cluster);
        QVERIFY(waiter.waitForLeader());
        cluster::command::AppendStream stream;
        stream.perSecond = 200;
        cluster.submit(stream);
        cluster.submit(cluster::command::Inflict{trace::fault::Loss{{}, {}, 50'000}});
        cluster.submit(cluster::command::Inflict{trace::fault::Duplicate{{}, {}, 50'000}});
        const auto waitForAnswers = [&](int wanted) {
            int count = 0;
            return waiter.waitForBody<trace::Responded>([&](const NodeId&, const trace::Responded& response) {
                return response.outcome == trace::Outcome::Ok && ++count == wanted;
            });
        };
        QVERIFY(waitForAnswers(50));
        cluster.submit(cluster::command::KillLeader{});
        QVERIFY(waiter.waitForBody<trace::Stopped>([](const NodeId&, const trace::Stopped&) { return true; }));
        const NodeId killed = waiter.match().node;
        QVERIFY(waiter.waitForLeader());
        QVERIFY(waitForAnswers(50));
        cluster.submit(cluster::command::StartNode{killed});
        const NodeId other = killed == NodeId("S1") ? NodeId("S2") : NodeId("S1");
        cluster.submit(cluster::command::PauseNode{other});
        QVERIFY(waitForAnswers(30));
        cluster.submit(cluster::command::ResumeNode{other});
        QVERIFY(waitForAnswers(50));
        cluster.submit(cluster::command::TimeOutNode{other});
        QVERIFY(waitForAnswers(30));
    }
    QCOMPARE(violations(*store), QString());
    cluster::ReplayReport report;
    QCOMPARE(replayed(*store, &report), QString());
    QVERIFY(report.verdict == cluster::ReplayReport::Verdict::Same);
    QVERIFY(report.inputs > 1'000);
    QVERIFY(report.events > 3'000);
    QCOMPARE(forksGoOn(*store, store->size() / 2), QString());
}

void ReplayTest::soDoThoseOfAClusterThatEndsWhileRequestsWaitAtAPausedNode()
{
    const NodeId paused("S1"); // It is the first to be shut down.
    std::shared_ptr<const trace::TraceStore> store;
    {
        LiveScene scene(fastOptions(3));
        store = scene.cluster().trace();
        scene.submit(cluster::command::PauseNode{paused});
        QVERIFY(scene.waiter().waitForLeader());
        scene.stream(300);
        QVERIFY(scene.done(30));
    }
    std::size_t sent = 0, answered = 0;
    store->forEach(1, store->size(), [&](const trace::Event& event) {
        sent += event.node == paused && std::holds_alternative<trace::Requested>(event.body);
        answered += event.node == paused && std::holds_alternative<trace::Responded>(event.body);
        return true;
    });
    QVERIFY(sent >= 10);
    QCOMPARE(answered, sent);
    QCOMPARE(violations(*store), QString());
    QCOMPARE(replayed(*store), QString());
}

void ReplayTest::soDoThoseOfARunWithEverythingThatAPersonCanAsk()
{
    namespace command = cluster::command;
    std::shared_ptr<const trace::TraceStore> store;
    {
        cluster::LiveOptions options = fastOptions(3);
        options.delay = options.jitter = Duration(3'000);
        options.snapshotEntries = 40;
        options.keptEntries = 5;
        LiveScene scene(options);
        store = scene.cluster().trace();
        QVERIFY(scene.waiter().waitForLeader());
        scene.lose(3);
        scene.submit(command::ConfigureClient{"bob", {}, true, 5});
        scene.stream(100);
        QVERIFY(scene.done(30));
        for (int k = 0; k < 3; ++k)
            scene.append({}, "set bob " + std::to_string(k), "bob");
        const NodeId fresh = scene.add();
        scene.changeMembers({NodeId("S1"), NodeId("S2"), NodeId("S3"), fresh});
        QVERIFY(scene.change(MembersChanging::What::Done));
        for (const ReadMode mode : {ReadMode::Log, ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Local})
            scene.read({}, "get bob", mode, "reader");
        scene.submit(command::RetryRequest{"bob", 2, {}});
        QVERIFY(scene.done(30));
        scene.submit(command::Transfer{fresh});
        QVERIFY(scene.waiter().waitForLeader());
        scene.submit(command::KillNode{NodeId("S1")});
        scene.submit(command::PauseNode{NodeId("S2")});
        RaftTuning tuning = options;
        tuning.heartbeatInterval = Duration(30'000);
        scene.submit(command::Tune{tuning});
        scene.submit(command::SetRule{Rule::FastBacktracking, false});
        scene.submit(command::ResumeNode{NodeId("S2")});
        QVERIFY(scene.done(120));
        scene.submit(command::StartNode{NodeId("S1")}); // behind the log by now
        QVERIFY(scene.waiter().waitForBody<SnapshotNoted>([](const NodeId& node, const SnapshotNoted& snapshot) {
            return node == NodeId("S1") && snapshot.what == SnapshotNoted::What::Installed;
        }));
        for (const NodeId& id : {NodeId("S3"), fresh}) { // one may have nothing new, or lead
            scene.submit(command::TakeSnapshot{id});
            scene.submit(command::ForgetLeader{id});
        }
        scene.submit(command::SetRule{Rule::PreVote, false});
        scene.submit(command::TimeOutNode{NodeId("S3")});
        scene.submit(command::SetRule{Rule::PreVote, true});
        scene.submit(command::ConfigureClient{"bob", {}, false, 0});
        QVERIFY(scene.done(60));
        for (const NodeId& id : {NodeId("S1"), NodeId("S3")}) // Before, all may just have taken one by themselves.
            scene.submit(command::TakeSnapshot{id});
        const NodeId leader = scene.settledLeader({});
        scene.changeMembers(without(numbered({1, 2, 3, 4}), leader));
        scene.submit(command::AbortChange{});
        QVERIFY(scene.change(MembersChanging::What::Done));
        QVERIFY(scene.waiter().waitForLeader());
        scene.submit(command::Transfer{});
        scene.submit(command::AbortTransfer{});
        scene.submit(command::KillLeader{});
        QVERIFY(scene.waiter().waitForLeader());
        QVERIFY(scene.done(30));
    }
    QCOMPARE(violations(*store), QString());
    QCOMPARE(replayed(*store), QString());
    QCOMPARE(forksGoOn(*store, store->size() / 2), QString());
    std::map<std::string, int> given;
    store->forEach(1, store->size(), [&given](const trace::Event& event) {
        if (const auto* admin = std::get_if<trace::AdminGiven>(&event.body))
            ++given[admin->what];
        return true;
    });
    for (const char* what : {"change-members", "transfer", "abort-transfer", "abort-change", "snapshot", "forget-leader", "timeouts"})
        QVERIFY2(given[what] > 0, what);
}

void ReplayTest::soDoThoseOfARunWithFaultsOfNodesAndPackets()
{
    namespace command = cluster::command;
    namespace fault = trace::fault;
    const NodeId s1("S1"), s2("S2"), s3("S3");
    std::shared_ptr<const trace::TraceStore> store;
    {
        cluster::LiveOptions options = fastOptions(3);
        options.delay = options.jitter = Duration(3'000);
        LiveScene scene(options);
        store = scene.cluster().trace();
        QVERIFY(scene.waiter().waitForLeader());
        scene.stream(100);
        const auto inflict = [&scene](trace::Fault fault) { scene.submit(command::Inflict{std::move(fault)}); };
        const auto stopped = [&scene](const NodeId& id) {
            return scene.waiter().waitForBody<trace::Stopped>([&id](const NodeId& node, const trace::Stopped&) { return node == id; });
        };
        inflict(fault::Drift{s1, 1'300'000});
        inflict(fault::Burst{{}, {}, 5'000, 300'000, 900'000});
        inflict(fault::Reorder{{}, {}, 100'000, 2, Duration(20'000)});
        inflict(fault::Corrupt{{}, {}, 20'000});
        inflict(fault::StallDisk{s2});
        for (int k = 0; k < 20; ++k) { // in the name of the stream, and together with it
            scene.append({}, "set by hand", "stream");
            QVERIFY(scene.done(2));
        }
        scene.submit(command::KillNode{s2}); // what its disk has finished comes to light only when it starts again
        scene.submit(command::StartNode{s2});
        QVERIFY(scene.done(10));
        scene.submit(command::HealSame{fault::StallDisk{s2}});
        fault::PacketRule held;
        held.deed = trace::PacketDeed::Hold;
        held.count = 5;
        inflict(held);
        QVERIFY(scene.done(10));
        inflict(fault::CrashAt{s2, trace::CrashPoint::BeforeAppendDurable});
        QVERIFY(stopped(s2));
        scene.submit(command::StartNode{s2});
        inflict(fault::FullDisk{s3});
        QVERIFY(stopped(s3));
        scene.submit(command::HealAll{});
        QVERIFY(scene.done(40));
        inflict(fault::HoldTimer{s2});
        inflict(fault::SlowDisk{s1, Duration(15'000)});
        QVERIFY(scene.done(20));
    }
    QCOMPARE(violations(*store), QString());
    QCOMPARE(replayed(*store), QString());
    QCOMPARE(forksGoOn(*store, store->size() / 2), QString());
}

// A live node finds the damage when the packet arrives. The fork loses the packet as its first event.
void ReplayTest::aForkWithACorruptedPacketOnItsWayReplays()
{
    std::shared_ptr<const trace::TraceStore> store;
    std::vector<std::uint64_t> losses;
    {
        LiveScene scene(fastOptions(3));
        store = scene.cluster().trace();
        QVERIFY(scene.waiter().waitForLeader());
        scene.submit(cluster::command::Inflict{trace::fault::Corrupt{{}, {}, 300'000}});
        while (losses.size() < 20) {
            QVERIFY(scene.waiter().waitForBody<trace::PacketLost>([](const NodeId&, const trace::PacketLost& lost) { return lost.cause == LossCause::Corrupt; }));
            losses.push_back(scene.waiter().match().n);
        }
    }
    for (const std::uint64_t n : losses)
        QCOMPARE(forksGoOn(*store, store->size(), n - 1), QString());
}

void ReplayTest::soDoThoseOfARunWithASlowNodeLostWritesAndAnEmptyDisk()
{
    namespace command = cluster::command;
    namespace fault = trace::fault;
    const NodeId s1("S1"), s2("S2"), s3("S3");
    std::shared_ptr<const trace::TraceStore> store;
    {
        cluster::LiveOptions options = fastOptions(3);
        options.delay = options.jitter = options.diskLatency = Duration(2'000);
        LiveScene scene(options);
        store = scene.cluster().trace();
        QVERIFY(scene.waiter().waitForLeader());
        scene.stream(100);
        scene.submit(command::Inflict{fault::SlowNode{s2, Duration(3'000)}});
        QVERIFY(scene.done(40));
        scene.submit(command::PauseNode{s2});
        QVERIFY(scene.done(10));
        scene.submit(command::ResumeNode{s2});
        QVERIFY(scene.done(20));
        scene.submit(command::KillNode{s2});
        scene.submit(command::StartNode{s2});
        QVERIFY(scene.done(20));
        scene.submit(command::Inflict{fault::LoseWrites{s1}});
        QVERIFY(scene.done(20));
        scene.submit(command::KillNode{s1});
        QVERIFY(scene.done(20));
        scene.submit(command::StartNode{s1});
        QVERIFY(scene.done(20));
        scene.submit(command::Inflict{fault::Wipe{s3}});
        QVERIFY(scene.done(20));
        scene.submit(command::StartNode{s3});
        QVERIFY(scene.done(20));
    }
    QCOMPARE(violations(*store), QString());
    QCOMPARE(replayed(*store), QString());
    QCOMPARE(forksGoOn(*store, store->size() / 2), QString());
}

void ReplayTest::soDoThoseOfAClusterThatComesBackWithSnapshots()
{
    QTemporaryDir directory;
    cluster::LiveOptions options = fastOptions(3);
    options.directory = directory.filePath(QStringLiteral("cluster"));
    options.snapshotEntries = 30;
    options.durable = true; // else the disks are in memory
    options.keptEntries = 5;
    {
        LiveScene scene(options);
        QVERIFY(scene.waiter().waitForLeader());
        scene.submit(cluster::command::ConfigureClient{"bob", {}, true, 5});
        scene.append({}, "set bob 1", "bob");
        scene.stream(200);
        QVERIFY(scene.done(100));
    }
    std::shared_ptr<const trace::TraceStore> store;
    trace::ClusterState state;
    {
        LiveScene scene(options);
        store = scene.cluster().trace();
        QVERIFY(scene.waiter().waitForLeader());
        scene.stream(200);
        QVERIFY(scene.done(40));
        state = scene.state();
    }
    int found = 0;
    store->forEach(1, store->size(), [&found](const trace::Event& event) {
        found += std::holds_alternative<trace::StateLoaded>(event.body) ? 1 : 0;
        return true;
    });
    QCOMPARE(found, 3);
    QVERIFY(state.leader() != nullptr && state.leader()->keyValuesKnown);
    QCOMPARE(state.leader()->keyValues->at("bob"), std::string("1"));
    QCOMPARE(replayed(*store), QString());
    QCOMPARE(forksGoOn(*store, store->size() / 2), QString());

    // A log that begins far behind the snapshot it rests on: nobody has the entries between.
    trace::TraceStore forged(store->header());
    store->forEach(1, store->size(), [&forged](const trace::Event& event) {
        trace::EventBody body = event.body;
        if (auto* started = std::get_if<trace::Started>(&body))
            started->firstIndex = started->lastIndex.next();
        forged.append(event.t, event.node, body);
        return true;
    });
    QVERIFY(replayed(forged).contains(QLatin1String("snapshot")));
}

// The node that lost it has no vote in the next run of the program either, until it has caught up.
void ReplayTest::soDoThoseOfAClusterThatComesBackWithAWipedDisk()
{
    const NodeId s2("S2");
    QTemporaryDir directory;
    cluster::LiveOptions options = fastOptions(3);
    options.directory = directory.filePath(QStringLiteral("cluster"));
    options.durable = true;
    {
        LiveScene scene(options);
        QVERIFY(scene.waiter().waitForLeader());
        scene.stream(100);
        QVERIFY(scene.done(10));
        scene.submit(cluster::command::Inflict{trace::fault::Wipe{s2}}); // and stays down
        QVERIFY(scene.waiter().waitForBody<trace::DiskChanged>([&s2](const NodeId& node, const trace::DiskChanged&) { return node == s2; }));
    }
    std::shared_ptr<const trace::TraceStore> store;
    const auto standing = [&s2](Role to) {
        return [&s2, to](const NodeId& node, const RoleChanged& role) {
            return node == s2 && role.to == to && std::holds_alternative<why::DiskReplaced>(role.why);
        };
    };
    {
        LiveScene scene(options);
        store = scene.cluster().trace();
        QVERIFY(scene.waiter().waitForBody<RoleChanged>(standing(Role::Learner)));
        QVERIFY(scene.waiter().waitForBody<RoleChanged>(standing(Role::Follower)));
        scene.stream(100);
        QVERIFY(scene.done(10));
    }
    QCOMPARE(violations(*store), QString());
    QCOMPARE(replayed(*store), QString());
}

// A stream's tick leaves no event, but its request goes to a node that is up. So it matters whether a node's disk opened
// before or after the tick. The test plays the world, and lets both happen in the same microsecond.
void ReplayTest::inputsOfOneMicrosecondReplayInTheirOrder()
{
    for (const bool ticksFirst : {true, false}) {
        const std::vector<NodeId> nodes = cluster::numberedNodes(3);
        const cluster::ClusterOptions options;
        const auto store = std::make_shared<trace::TraceStore>(cluster::headerOf(trace::Mode::Live, options, nodes, nodes, "test"));
        cluster::Recorder recorder(store, {});
        cluster::LabWorld world(options.seed);
        cluster::ClusterCore core(cluster::coreOptionsOf(options, Configuration::ofVoters(nodes), nodes, wire::CodecOptions()), nodes, world, recorder);
        core.recordOrder();
        world.attach(core);
        const auto runUntil = [&core](Time end) {
            while (core.nextTime() && *core.nextTime() <= end)
                core.handleNext();
        };
        for (const NodeId& id : nodes) {
            world.addDisk(id);
            world.openDisk(id);
        }
        runUntil(Time(0));
        const cluster::Command tick = cluster::command::AppendStream{{}, "stream", 100}, start = cluster::command::StartNode{nodes[0]};
        QVERIFY(core.carryOut(cluster::command::KillNode{nodes[0]}));
        QVERIFY(core.carryOut(ticksFirst ? tick : start, true) && core.carryOut(ticksFirst ? start : tick, true));
        runUntil(Time(100'000));

        QTemporaryDir directory;
        const std::string path = directory.filePath(QStringLiteral("run.raftlog")).toStdString();
        auto file = trace::FileWriter::create(path, store->header());
        QVERIFY(file);
        trace::TraceStore unordered(store->header()); // as older versions recorded it
        store->forEach(1, store->size(), [&](const trace::Event& event) {
            unordered.append(event.t, event.node, event.body);
            return bool((*file)->write(event));
        });
        QVERIFY((*file)->close(core.now()));
        QCOMPARE(replayed(*store), QString());
        QCOMPARE(cluster::replayFile(path)->reason, std::string());
        QCOMPARE(replayed(*trace::loadFile(path)->store), QString());
        QCOMPARE(replayed(unordered).isEmpty(), !ticksFirst);
    }
}

void ReplayTest::soDoThoseOfAClusterThatComesBackWithSettingsPerNode()
{
    const NodeId s2("S2");
    QTemporaryDir directory;
    cluster::LiveOptions options = fastOptions(3);
    options.directory = directory.filePath(QStringLiteral("cluster"));
    options.durable = true;
    RaftTuning own = options;
    own.electionTimeoutMax *= 2;
    const auto isSet = [&](const trace::ClusterState& state) {
        return state.tuningOf(s2) == own && state.tuning != own && !state.rulesOf(s2).isOn(Rule::PreVote) && state.rules().isOn(Rule::PreVote);
    };
    {
        LiveScene scene(options);
        scene.submit(cluster::command::Tune{own, s2});
        scene.submit(cluster::command::SetRule{Rule::PreVote, false, s2});
        QVERIFY(scene.until(isSet));
    }
    std::shared_ptr<const trace::TraceStore> store;
    {
        LiveScene scene(options);
        store = scene.cluster().trace();
        QVERIFY(scene.until(isSet));
        scene.submit(cluster::command::Inflict{trace::fault::Down{s2}, Duration(20'000), Duration(100'000)});
        QVERIFY(scene.until([&](const trace::ClusterState& state) { return state.node(s2)->incarnation >= Incarnation(5); }));
    }
    QCOMPARE(violations(*store), QString());
    QCOMPARE(replayed(*store), QString());
}

RAFTARIUM_TEST(ReplayTest, QCoreApplication)

} // namespace replay_test

#include "replay_test.moc"
