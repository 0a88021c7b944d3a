// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/cli/limits.h"
#include "app/cli/liveoptions.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/commands/commandfields.h"
#include "tests/support/testclass.h"

namespace tst_options {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;
using raft::NodeId;
using raft::trace::ClusterState;
using raft::trace::Fault;

class LiveOptionsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void nothingGivenIsAClusterOfFiveAtTrueSpeed()
    {
        const auto parsed = parse({});
        QVERIFY(parsed);
        QCOMPARE(parsed->cluster.nodes, std::size_t(5));
        QCOMPARE(parsed->cluster.rate, 1.0);
        QVERIFY(parsed->schedule.empty());
        QVERIFY(parsed->cluster.rules == raft::RuleBook());
        // What --help calls the default is what is run with.
        for (const cli::Limit& limit : cli::limits()) {
            raft::RaftTuning named;
            QVERIFY2(limit.set(named, QLatin1String(limit.byDefault)), limit.name);
            QVERIFY2(named == raft::RaftTuning(), limit.name);
        }
    }

    void everyFaultAndCommandHasOneVerb()
    {
        using namespace raft::cluster;
        QSet<const Verb*> used;
        for (const Command& each : blankCommands())
            used << &verbOf(each);
        for (const Fault& each : blankFaults())
            used << &verbOf(command::Inflict{each});
        QCOMPARE(std::size_t(used.size()), verbs().size());
        for (const Verb& verb : verbsAndVariants()) {
            Command blank = verb.blank();
            QStringList fields{"*"};
            for (const CommandField& field : fieldsOf(blank))
                fields << QString::fromUtf8(field.name);
            for (const Parameter& parameter : verb.parameters)
                QVERIFY2(fields.contains(parameter.field), verb.texts.title);
        }
    }

    void everyExampleIsValidAndWhateverIsAcceptedCanBeRecorded()
    {
        QRandomGenerator random(1);
        const QString letters = ",@=:+|->% 019sS";
        for (const raft::cluster::Verb& verb : raft::cluster::verbsAndVariants()) {
            for (int round = 0; verb.option.name && round < 40; ++round) {
                QString text = verb.option.example;
                for (int edit = 0; edit < round % 4; ++edit)
                    text.replace(random.bounded(text.size() + 1), random.bounded(3), letters[random.bounded(letters.size())]);
                const auto parsed = cli::parseScheduled(verb, text, false);
                QVERIFY2(parsed || round > 0, verb.option.name);
                if (!parsed)
                    continue;
                const std::string json = toJson(parsed->front().make(ClusterState()));
                const auto again = raft::cluster::commandFromTrace(json);
                QVERIFY2(again && toJson(*again) == json, qPrintable(text));
            }
        }
    }

    void aFaultIsAlsoAVerbOfSchedules()
    {
        const auto read = [](const char* json) {
            const auto given = raft::cluster::commandFromTrace(json);
            return QString::fromStdString(given ? toJson(*given) : given.error().message);
        };
        const auto asOption = [this](const QStringList& arguments) { return QString::fromStdString(raft::cluster::toJson(only<command::Inflict>(arguments))); };
        QCOMPARE(read(R"({"do":"stall-disk","node":"S2","for":"1s"})"), asOption({"--disk-stall", "S2,for=1s@0s"}));
        QCOMPARE(read(R"({"do":"isolate","node":"leader"})"), asOption({"--isolate", "leader@0s"}));
        QCOMPARE(read(R"({"do":"burst","enterPpm":20000,"to":["S1"]})"), asOption({"--burst", "2%,to=S1"}));
        QVERIFY(read(R"({"do":"slow-disk","node":"S2"})").contains("“latencyUs” is missing"));
        QVERIFY(read(R"({"do":"disk-stall","node":"S2"})").contains("Did you mean “stall-disk”?"));
    }

    void membersAreVotersAndBehindAPlusTheLearners()
    {
        const auto change = only<command::ChangeMembers>({"--members", "S1,S3, S2+S4,S5@2s"});
        QCOMPARE(change.voters, (std::vector<NodeId>{NodeId("S1"), NodeId("S3"), NodeId("S2")}));
        QCOMPARE(change.learners, (std::vector<NodeId>{NodeId("S4"), NodeId("S5")}));
        QVERIFY(change.joint);
        QCOMPARE(m_at.count(), 2'000'000);
        QVERIFY(!only<command::ChangeMembers>({"--members-single", "S1@1s"}).joint);
    }

    void aNodeMayBeLeftOutWhereTheClusterCanChoose()
    {
        QVERIFY(only<command::Transfer>({"--transfer", "2s"}).to.isEmpty());
        QCOMPARE(only<command::Transfer>({"--transfer", "S3@2s"}).to, NodeId("S3"));
        QVERIFY(only<command::ForceRecovery>({"--force-recovery", "2s"}).node.isEmpty());
        QVERIFY(only<command::AddNode>({"--add", "1s"}).node.isEmpty());
        QCOMPARE(only<command::AddNode>({"--add", "S6@1s"}).node, NodeId("S6"));
    }

    void aClientIsConfiguredAtTheBeginningOrLater()
    {
        const auto bob = only<command::ConfigureClient>({"--client", "bob,node=S2,session,retries=3"});
        QCOMPARE(bob.client, std::string("bob"));
        QCOMPARE(bob.node, NodeId("S2"));
        QVERIFY(bob.session);
        QCOMPARE(bob.retries, std::uint64_t(3));
        QCOMPARE(m_at.count(), 0);
        QCOMPARE(bob.sessionLimit, std::uint64_t(0)); // as usual
        const auto few = only<command::ConfigureClient>({"--client", "bob,session=2"});
        QVERIFY(few.session && few.sessionLimit == 2);
        QVERIFY(!only<command::ConfigureClient>({"--client", "bob@3s,session=off"}).session);
        QCOMPARE(m_at.count(), 3'000'000);
        const auto later = only<command::ConfigureClient>({"--client", "a,node=S3@0.3s"});
        QVERIFY(later.client == "a" && later.node == raft::NodeId("S3"));
    }

    void whatIsAskedNamesModeClientAndNode()
    {
        const auto read = only<command::ReadState>({"--read", "get x@1s,mode=lease,client=bob,node=S2"});
        QCOMPARE(read.query, std::string("get x"));
        QVERIFY(read.mode == raft::ReadMode::Lease);
        QCOMPARE(read.client, std::string("bob"));
        QCOMPARE(read.node, NodeId("S2"));
        const auto write = only<command::AppendCommand>({"--write", "set mail a@b,c@1s"});
        QCOMPARE(write.entries, std::vector<std::string>{"set mail a@b,c"}); // the last @ says when
        const auto retry = only<command::RetryRequest>({"--retry", "bob:7@2s,node=S4"});
        QCOMPARE(retry.serial, std::uint64_t(7));
        QCOMPARE(retry.node, NodeId("S4"));
        const auto stream = only<command::AppendStream>({"--append", "20/s,client=bob"});
        QCOMPARE(stream.perSecond, 20.0);
        QCOMPARE(stream.client, std::string("bob"));
    }

    void tuningChangesWhatItNamesAndLeavesTheRest()
    {
        const auto parsed = parse({"--tune", "heartbeat=20ms kept-entries=5@2s"});
        QVERIFY(parsed);
        ClusterState state;
        state.tuning.snapshotEntries = 77;
        const auto tune = std::get<command::Tune>(parsed->schedule.front().make(state));
        QCOMPARE(tune.tuning.heartbeatInterval.count(), 20'000);
        QCOMPARE(tune.tuning.keptEntries, std::uint64_t(5));
        QCOMPARE(tune.tuning.snapshotEntries, std::uint64_t(77));
    }

    void limitsAreThoseOfTheClusterFromTheBeginning()
    {
        const auto parsed = parse({"--election", "100ms-200ms", "--heartbeat", "20ms", "--snapshot-entries", "50",
                                   "--snapshot-bytes", "1MiB", "--kept-entries", "0", "--max-inflight", "2",
                                   "--max-inflight-bytes", "64KiB", "--max-inflight-chunks", "4", "--max-uncommitted",
                                   "65536", "--max-reads", "9"});
        QVERIFY(parsed);
        raft::RaftTuning wanted;
        wanted.electionTimeoutMin = raft::Duration(100'000);
        wanted.electionTimeoutMax = raft::Duration(200'000);
        wanted.heartbeatInterval = raft::Duration(20'000);
        wanted.snapshotEntries = 50;
        wanted.snapshotBytes = 1U << 20U;
        wanted.keptEntries = 0;
        wanted.maxInflightMessages = 2;
        wanted.maxInflightBytes = wanted.maxUncommittedBytes = 1U << 16U;
        wanted.maxInflightChunks = 4;
        wanted.maxPendingReads = 9;
        QVERIFY(static_cast<const raft::RaftTuning&>(parsed->cluster) == wanted);
    }

    void anIsolatedNodeIsCutOffFromThoseThatCameLaterToo()
    {
        const auto parsed = parse({"--nodes", "2", "--isolate", "S1@2s"});
        QVERIFY(parsed);
        ClusterState state;
        for (const char* name : {"S1", "S2", "S9"}) {
            state.nodes.emplace_back();
            state.nodes.back().id = NodeId(name);
        }
        const auto inflicted = std::get<command::Inflict>(parsed->schedule.front().make(state));
        const auto groups = std::get<fault::Partition>(inflicted.fault).groups;
        QCOMPARE(groups.at(1), (std::vector<NodeId>{NodeId("S2"), NodeId("S9")}));
    }

    void faultsOfLinksComeWithAllTheirSettings()
    {
        const NodeId s1("S1"), s2("S2"), s3("S3");
        const auto inflicted = [this](const QStringList& arguments) { return only<command::Inflict>(arguments).fault; };
        QVERIFY(inflicted({"--link-delay", "20ms,jitter=5ms,shape=normal,from=S1+S2@3s"})
                == Fault(fault::Delay{{s1, s2}, {}, raft::Duration(20'000), raft::Duration(5'000), raft::trace::DelayShape::Normal}));
        QVERIFY(inflicted({"--offset", "20ms,to=S3"}) == Fault(fault::Offset{{}, {s3}, raft::Duration(20'000)}));
        QVERIFY(inflicted({"--burst", "2%,leave=10%,loss=50%"}) == Fault(fault::Burst{{}, {}, 20'000, 100'000, 500'000}));
        QVERIFY(inflicted({"--corrupt", "1%@2s,from=S1"}) == Fault(fault::Corrupt{{s1}, {}, 10'000}));
        QVERIFY(inflicted({"--reorder", "10%,packets=2,most=50ms"}) == Fault(fault::Reorder{{}, {}, 100'000, 2, raft::Duration(50'000)}));
        QVERIFY(inflicted({"--rate-limit", "50/s,burst=5,queue=8,to=S3"}) == Fault(fault::Rate{{}, {s3}, 50, 5, 8}));
        fault::PacketRule rule;
        rule.fromParty = raft::trace::Party::Leader;
        rule.to = {s3};
        rule.types = {"append_entries", "heartbeat"};
        rule.count = 1;
        rule.delay = raft::Duration(100'000);
        QVERIFY(inflicted({"--rule-packet", "drop,types=append_entries+heartbeat,from=leader,to=S3,count=1@3s"}) == Fault(rule));
        const auto held = only<command::HandlePacket>({"--packet", "hold:42'@3s"});
        QVERIFY(held.what == command::HandlePacket::What::Hold && held.packet == 42 && held.copies == 1);
        QCOMPARE(only<command::ReplayPacket>({"--packet", "replay:42@3s"}).packet, std::uint64_t(42));
    }

    void rulesAreOffFromTheBeginningOrSwitched()
    {
        const auto parsed = parse({"--rule-off", "preVote", "--rule-off", "commitOwnTermOnly"});
        QVERIFY(parsed);
        QCOMPARE(parsed->cluster.rules.off(), (std::vector<raft::Rule>{raft::Rule::PreVote, raft::Rule::CommitOwnTermOnly}));
        const auto off = only<command::SetRule>({"--rule", "sessions=off@2s"});
        QVERIFY(off.rule == raft::Rule::Sessions && !off.on);
        for (const raft::RuleInfo& info : raft::allRules()) { // every rule by its name
            const QString name = QString::fromUtf8(info.name.data(), static_cast<qsizetype>(info.name.size()));
            QCOMPARE(parse({"--rule-off", name}).operator bool(), info.onByDefault);
            QVERIFY(only<command::SetRule>({"--rule", name + QStringLiteral("=on@0s")}).rule == info.rule);
        }
    }

    void aRuleSetComesBeforeSingleRules()
    {
        QVERIFY(parse({"--rules", "production"})->cluster.rules == raft::RuleBook());
        raft::RuleBook wanted = raft::RuleBook::paper();
        wanted.set(raft::Rule::Sessions, false);
        QVERIFY(parse({"--rule-off", "SESSIONS", "--rules", "figure-2"})->cluster.rules == wanted);
    }

    void everyFaultEndsAndRepeats()
    {
        for (const char* line : {"--cut S3->S1%1@1s", "--loss 5%%1,to=S2@1s", "--kill S2%1@1s", "--kill-leader-at 1s%1", "--pause-node leader@1s%1",
                                 "--isolate leader%1@1s", "--partition S1,S2|S3%1@1s", "--disk-slow S2=40ms%1@1s", "--roll-back S2%1@1s",
                                 "--crash-at S2:mid-append@1s%1"}) {
            const auto given = only<command::Inflict>(QString::fromLatin1(line).arg(QStringLiteral(",for=200ms,every=2s,times=3")).split(QLatin1Char(' ')));
            QVERIFY2(given.lasts.count() == 200'000 && given.every.count() == 2'000'000 && given.times == 3 && m_at.count() == 1'000'000, line);
        }
        QCOMPARE(only<command::Note>({"--note", "wait,for=it@1s"}).text, std::string("wait,for=it"));
    }

    void rulesAndTimersCanBeSetPerNode()
    {
        for (const char* value : {"PreVote=off,node=S2@1s", "prevote=OFF@1s,node=S2", "node=S2,preVote=off@1s"}) {
            const auto given = only<command::SetRule>({"--rule", value});
            QVERIFY2(given.rule == raft::Rule::PreVote && !given.on && given.node == NodeId("S2"), value);
        }
        QCOMPARE(parse({"--rule", "preVote=off,node=S2+S3@1s"})->schedule.size(), std::size_t(2));
        const auto tune = only<command::Tune>({"--tune", "heartbeat=50ms node=leader kept-entries=5@1s"});
        QCOMPARE(tune.node, NodeId("leader"));
        QCOMPARE(tune.only, (std::vector<std::string>{"heartbeatUs", "keptEntries"}));
        QVERIFY(only<command::Tune>({"--tune", "heartbeat=30ms@1s"}).only.empty());
    }

    void whatHappensIsOrderedByTimeAndThenAsWritten()
    {
        const auto parsed = parse({"--note", "third@2s", "--kill", "S1@1s", "--note", "first@1s", "--restart", "S1@2s"});
        QVERIFY(parsed);
        QCOMPARE(parsed->schedule.size(), std::size_t(4));
        const ClusterState state;
        QVERIFY(std::holds_alternative<command::KillNode>(parsed->schedule[0].make(state)));
        QVERIFY(std::holds_alternative<command::Note>(parsed->schedule[1].make(state)));
        QVERIFY(std::holds_alternative<command::Note>(parsed->schedule[2].make(state)));
        QVERIFY(std::holds_alternative<command::StartNode>(parsed->schedule[3].make(state)));
    }

    void everyBadValueIsRefusedWithTheOptionAndTheReason_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char* option, const char* value, const char* reason) {
            QTest::addRow("%s %s", option, value) << QStringList{QLatin1String(option), QString::fromUtf8(value)} << QString::fromUtf8(reason);
        };
        row("--add", "S6", "not a duration");
        row("--add", "@", "not a duration");
        row("--add", "a b@1s", "not a node name");
        row("--members", "S1,S2", "does not say when");
        row("--members", "S1,S2@soon", "invalid time");
        row("--members", "S1,S1@1s", "named twice");
        row("--members", "S1+S1@1s", "voter and learner");
        row("--members", "S1+S2+S3@1s", "more than one");
        row("--members", "@1s", "not a node name");
        row("--members", "S1,S2@1s,joint", "cannot be set here");
        row("--transfer", "S3@later", "invalid time");
        row("--abort-transfer-at", "S3@1s", "not a duration");
        row("--snapshot", "S1", "does not say when");
        row("--tune", "speed=3@1s", "not a timer or limit");
        row("--tune", "heartbeat@1s", "not a timer or limit");
        row("--tune", "heartbeat=5@1s", "not a duration");
        row("--tune", "@1s", "expected a setting");
        row("--client", "bob,retries=many", "not a whole number");
        row("--client", "bob,session=maybe", "expected on, off, or how many");
        row("--client", "bob,session=0", "expected on, off, or how many");
        row("--client", "bob,colour=red", "cannot be set here");
        row("--client", "node=S3", "not a client's name");
        row("--write", "x@1s,client=a=b", "not a client's name");
        row("--give-up", "bob,session:3@1s", "not a client's name");
        row("--write", "set x 1,node=S3@1s", "write settings after it");
        row("--read", "get x, mode=lease@1s", "write settings after it");
        row("--retry", "bob,node=S2:3@1s", "write settings after it");
        row("--client", "session", "does not name a client");
        row("--client", ",session", "does not name a client");
        row("--read", "get x@1s,mode=quick", "not a read mode");
        row("--read", "@1s", "does not say what to read");
        row("--read", "get x", "does not say when");
        row("--write", "set x 1", "does not say when");
        row("--retry", "bob@1s", "does not name a request");
        row("--retry", "bob:0@1s", "not a whole number");
        row("--rule", "preVote@1s", "needs =on or =off");
        row("--rule", "noRule=off@1s", "there is no rule");
        row("--rule-off", "noRule", "there is no rule");
        row("--rule-off", "saveCommitIndex", "off already");
        row("--snapshot-entries", "-1", "not a whole number");
        row("--snapshot-bytes", "64MB", "not a size");
        row("--max-inflight", "0", "not a whole number");
        row("--max-uncommitted", "0", "too small");
        row("--partition", "S1|@1s", "not a node name");
        row("--hold", "S1-S2@1s", "not a link");
        row("--cut", "S1->S2->S3@1s", "not a link");
        row("--append", "fast", "not a rate");
        row("--loss", "120%", "not a probability");
        row("--link-delay", "20ms,shape=odd", "not a delay distribution");
        row("--burst", "2%,lost=3%", "cannot be set here");
        row("--rate-limit", "0.5/s", "not a whole number of packets");
        row("--reorder", "10%,packets=1,packets=2", "set twice");
        row("--rule-packet", "burn,count=1", "not an action of a packet rule");
        row("--rule-packet", "drop,from=everybody,count=-1", "not a whole number");
        row("--packet", "burn:42@1s", "not an action on a packet");
        row("--cut", "S1->S2,every=1s@1s", "needs a duration");
        row("--cut", "S1->S2,for=1s,every=1s@1s", "shorter than its interval");
        row("--cut", "S1->S2,for=1us,every=2us@1s", "between 1 ms");
        row("--cut", "S1->S2,for=1s,every=0s@1s", "between 1 ms");
        row("--kill", "S1,for=1s,times=2@1s", "needs a repeat interval");
        row("--kill", "S1,for=1s@1s,for=2s", "set twice");
        row("--kill", "S1,for=0s@1s", "greater than 0");
        row("--drift", "S1=nan@1s", "not a clock rate");
        row("--snapshot", "S1,for=1s@1s", "only to faults");
        row("--rule", "preVote=off,node=@1s", "not a node name");
        row("--rules", "strict", "not a rule set");
        row("--heartbeat", "1s", "less than the shortest");
    }
    void everyBadValueIsRefusedWithTheOptionAndTheReason()
    {
        QFETCH(QStringList, arguments);
        QFETCH(QString, reason);
        const auto parsed = parse(arguments);
        QVERIFY(!parsed);
        const QString why = QString::fromStdString(parsed.error().message);
        QVERIFY2(why.contains(arguments.constFirst()) && why.contains(reason), qPrintable(why));
    }

private:
    static raft::Result<cli::LiveArguments> parse(const QStringList& arguments)
    {
        return cli::parseLiveArguments(QStringList{QStringLiteral("live")} + arguments);
    }
    // The one command that the arguments ask for; m_at says when.
    template <class Given>
    Given only(const QStringList& arguments)
    {
        const auto parsed = parse(arguments);
        if (!parsed || parsed->schedule.size() != 1)
            qFatal("%s", parsed ? "not one command" : parsed.error().message.c_str());
        m_at = parsed->schedule.front().at;
        return std::get<Given>(parsed->schedule.front().make(ClusterState()));
    }
    raft::Time m_at{};
};

RAFTARIUM_TEST(LiveOptionsTest, QCoreApplication)

} // namespace tst_options

#include "tst_options.moc"
