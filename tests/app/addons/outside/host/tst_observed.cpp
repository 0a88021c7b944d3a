// SPDX-License-Identifier: MIT
// Messages that look wrong and are not, each next to a variant that is. golab/tap.py has the planted bugs.
#include "app/addons/observe/deriver.h"
#include "app/addons/outside/host/dialect.h"
#include "raftcore/analysis/check/verdict.h"
#include "raftcore/analysis/narration/violationtext.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/observe/messages.h"
#include "tests/support/testclass.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

namespace tst_observed {

using namespace raft;
using namespace raft::trace;
using outside::Dialect;

namespace {

const NodeId s0("S0"), s1("S1"), s2("S2");

struct Wire {
    explicit Wire(const Dialect::Names& names = {},
                  KnownFacts known = {Known::Terms, Known::Roles, Known::Votes, Known::Messages,
                                      Known::Replies, Known::Handling})
        : header(observedHeader("exec", {s0, s1, s2}, known)) // A lab's violations would need probes.
        , dialect(names, [this](const QString& text) { notices << text; })
    {
        for (const NodeId& id : header.nodes)
            deriver.start(id);
    }

    struct Call {
        NodeId from, to;
        Dialect::Request request;
        QString method;
    };

    void record(const NodeId& id, EventBody body)
    {
        const Event event{state.n + 1, now, id, std::move(body)};
        state.apply(event);
        checker.observe(event);
    }
    void deliver(const NodeId& from, const NodeId& to, const Message& message)
    {
        const PacketId id{state.n, 0};
        deriver.sending(from, to, message);
        record(from, PacketSent{id, to, message});
        record(to, PacketDelivered{id, from});
        deriver.received(to, message);
    }
    Call call(const NodeId& from, const NodeId& to, const QString& type, const QJsonObject& body)
    {
        const Message message = dialect.read(from, type, body, state.n);
        deliver(from, to, message);
        return {from, to, Dialect::summary(message), type};
    }
    void reply(const Call& to, const QJsonObject& body = {{"Term", 0}, {"Success", true}})
    {
        deliver(to.to, to.from, dialect.readReply(to.request, to.method, body));
    }
    Call vote(const NodeId& from, const NodeId& to, int term, int index = 0, int lastTerm = 0,
              QJsonObject body = {})
    {
        body["Term"] = term;
        body["LastLogIdx"] = index + base;
        body["last_log_term"] = lastTerm;
        return call(from, to, "RequestVote", body);
    }
    Call append(const NodeId& from, const NodeId& to, int term, std::pair<int, int> previous,
                const QList<int>& terms, int commit = 0)
    {
        QJsonArray entries;
        for (const int each : terms)
            entries << QJsonObject{{"Term", each}, {"Cmd", 5}};
        return call(from, to, "AppendEntries",
                    {{"Term", term},
                     {"PreLogIndex", previous.first + base},
                     {"PreLogTerm", previous.second},
                     {"Logs", entries},
                     {"LeaderCommit", commit + base}});
    }
    QString found() const
    {
        QStringList codes;
        for (const Violated& violated : checker.verdict().violations)
            codes << QString::fromStdString(violated.why.code);
        return codes.join(' ');
    }

    int base = 0;
    Time now{};
    Header header;
    QStringList notices;
    Dialect dialect;
    ClusterState state{header};
    check::TraceChecker checker{header};
    Deriver deriver{header.configuration,
                    [this](const NodeId& id, EventBody body) { record(id, std::move(body)); }};
};

} // namespace

class ObservedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void indexesMayStartAnywhere()
    {
        for (const int base : {-1, 0, 1}) {
            Wire w;
            w.base = base;
            w.reply(w.vote(s0, s1, 1));
            w.reply(w.append(s0, s1, 1, {0, 0}, {1, 1}));
            w.reply(w.append(s0, s1, 1, {2, 1}, {}, 2));
            QCOMPARE(w.state.leader()->id, s0);
            QCOMPARE(w.state.node(s1)->log.lastIndex(), Index(2));
            QCOMPARE(w.state.node(s1)->commitIndex, Index(2));
            QCOMPARE(w.found(), "");
            w.append(s0, s1, 1, {2, 1}, {1}, 3);
            QCOMPARE(w.found(), "committed-without-majority");
        }
    }

    void aCommitIndexFromDiskIsJudgedByTheEntrysReplicas()
    {
        for (const bool hasMajority : {false, true}) {
            Wire w;
            w.reply(w.vote(s0, s1, 1));
            w.append(s0, s1, 1, {0, 0}, {});
            w.reply(w.vote(s0, s1, 2, 1, 1));
            if (hasMajority) // The leader counts an old entry, saves its commit index, and restarts.
                w.reply(w.append(s0, s1, 2, {0, 0}, {1}));
            w.reply(w.vote(s0, s1, 3, 1, 1));
            w.append(s0, s1, 3, {1, 1}, {}, 1);
            QCOMPARE(w.found(), hasMajority ? "committed-earlier-term" : "committed-without-majority");
        }
    }

    void unclearPositionsAreNotJudged()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1));
        w.reply(w.append(s0, s1, 1, {0, 0}, {1}));
        w.reply(w.append(s0, s1, 1, {1, 0}, {1})); // no term after a snapshot
        QCOMPARE(w.state.node(s1)->log.lastIndex(), Index(2));
        QCOMPARE(w.checker.verdict().judged.size(), 9U);
        w.append(s0, s1, 1, {0, 1}, {1}, 3);             // index 0 now seems to be an entry
        QCOMPARE(w.checker.verdict().judged.size(), 3U); // the votes are still clear
        QCOMPARE(w.found(), "");
    }

    void aReadingThatTheProbesContradictProvesNothing()
    {
        const auto probed = [](const char* text) { return Witnessed{.what = "state", .text = text}; };
        for (const bool hasProbes : {false, true}) {
            Wire hidden; // The entry travels in a field that we take for none.
            hidden.reply(hidden.vote(s0, s1, 1));
            const auto call = hidden.append(s0, s1, 1, {0, 0}, {});
            if (hasProbes)
                hidden.record(s1, probed("term=1 role=follower snapshot=0:0 last=1:1 log=1:1x1@"));
            hidden.reply(call);
            hidden.append(s0, s1, 1, {1, 1}, {}, 1);
            QCOMPARE(hidden.found(), hasProbes ? "" : "committed-without-majority");

            Wire ahead; // The field is not the commit index.
            ahead.reply(ahead.vote(s0, s1, 1));
            ahead.append(s0, s1, 1, {0, 0}, {});
            if (hasProbes)
                ahead.record(s0, probed("term=1 role=leader commit=0"));
            ahead.append(s0, s1, 1, {0, 0}, {1}, 1);
            QCOMPARE(ahead.found(), hasProbes ? "" : "committed-without-majority");
        }
    }

    void aFieldIsLearnedOnlyIfItAloneGoesWithTheState()
    {
        std::vector<outside::Evidence> evidence;
        for (const int commit : {0, 1, 5})
            evidence.push_back({{{"Id", 1}, {"Log", QJsonObject{{"Next", commit + 1}}}}, commit});
        const auto learned = outside::learnIndex(evidence);
        QVERIFY(learned);
        QCOMPARE(learned->path, QStringList({"Log", "Next"}));
        QCOMPARE(learned->offset, 1);
        QVERIFY(!outside::learnTerm(evidence));
        QVERIFY(!outside::learnIndex({evidence[0], evidence[0]}));
        for (outside::Evidence& each : evidence)
            each.body["Twin"] = each.truth;
        QVERIFY(!outside::learnIndex(evidence));
    }

    void handlersMayFinishInAnyOrder()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1));
        const auto second = w.append(s0, s1, 1, {1, 1}, {1});
        const auto first = w.append(s0, s1, 1, {0, 0}, {1});
        w.reply(second);
        w.vote(s1, s2, 2, 2, 1);
        w.reply(first);
        QCOMPARE(w.found(), "");
        w.reply(w.append(s0, s1, 1, {2, 1}, {1}));
        QCOMPARE(w.found(), "accepted-stale-term");
    }

    void oldRequestsMayLeaveLate()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1));
        w.append(s0, s1, 1, {0, 0}, {});
        w.vote(s0, s2, 1);
        QVERIFY(w.state.node(s0)->role == Role::Leader);
        w.reply(w.vote(s1, s0, 2));
        w.append(s0, s2, 1, {0, 0}, {});
        QVERIFY(w.state.node(s0)->role == Role::Follower);
        QCOMPARE(w.found(), "");
    }

    void aFormerLeaderMayFinishItsOldRequests()
    {
        enum Excuse : std::uint8_t { None, NamesNewTerm, HasUnansweredRequests, HasWaited };
        for (const Excuse excuse : {None, NamesNewTerm, HasUnansweredRequests, HasWaited}) {
            Wire w;
            w.reply(w.vote(s0, s1, 1));
            for (int count = excuse == HasUnansweredRequests ? 30 : 1; count > 0; --count)
                w.append(s0, s1, 1, {0, 0}, {});
            w.now += std::chrono::seconds(excuse == HasWaited ? 3 : 0);
            const auto isRejected = [&w](int rounds) {
                for (; rounds > 0; --rounds, w.now += std::chrono::milliseconds(100))
                    w.reply(w.append(s0, s1, 1, {0, 0}, {}), {{"Term", 2}, {"Success", false}});
            };
            isRejected(1);
            if (excuse == NamesNewTerm)
                w.reply(w.vote(s2, s0, 2), {{"Term", 2}, {"VoteGranted", false}});
            isRejected(30);
            QCOMPARE(w.found(), excuse == None ? "led-despite-higher-term" : "");
            isRejected(30);
            QCOMPARE(w.found(), excuse == NamesNewTerm ? "" : "led-despite-higher-term");
        }
    }

    void aLeaderHoldsEntriesOfATermInWhichItSentNothing()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1));
        w.reply(w.vote(s0, s1, 2, 1, 1));
        w.reply(w.append(s0, s1, 2, {0, 0}, {1}));
        w.reply(w.vote(s1, s2, 3, 1, 1));
        w.reply(w.append(s1, s0, 3, {1, 1}, {3}));
        QCOMPARE(w.found(), "");
    }

    void heartbeatsProveNoEntries()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1));
        w.append(s0, s1, 1, {0, 0}, {1});
        w.reply(w.append(s0, s2, 1, {1, 1}, {}));
        QCOMPARE(w.state.node(s2)->log.lastIndex(), Index());
        QCOMPARE(w.found(), "");
        w.reply(w.append(s0, s2, 1, {1, 1}, {1}));
        QCOMPARE(w.found(), "accepted-despite-mismatch");
    }

    void snapshotsAndUnansweredRequestsMayFillALog()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1));
        w.append(s0, s1, 1, {0, 0}, {1, 1});
        w.deriver.stop(s1);
        w.deriver.start(s1);
        w.reply(w.append(s0, s1, 1, {2, 1}, {1}));
        w.reply(w.call(s0, s2, "InstallSnapshot",
                       {{"Term", 1}, {"LastIncludedIndex", 2}, {"LastIncludedTerm", 1}}),
                {});
        w.reply(w.append(s0, s2, 1, {2, 1}, {1}));
        QCOMPARE(w.state.node(s2)->log.lastIndex(), Index(3));
        QCOMPARE(w.found(), "");
        QCOMPARE(w.notices, QStringList());
    }

    void aCommitMayBeAnnouncedInALaterTerm()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1));
        w.reply(w.append(s0, s1, 1, {0, 0}, {1}));
        w.reply(w.vote(s0, s1, 2, 2, 1));
        w.reply(w.append(s0, s1, 2, {1, 1}, {1}, 1));
        QCOMPARE(w.found(), "");
        w.append(s0, s1, 2, {2, 1}, {}, 2);
        QCOMPARE(w.found(), "committed-earlier-term");
    }

    void aLeadersEntryWaitsForItsCommandWhileStartRuns()
    {
        Entries appended;
        Deriver deriver(Configuration::ofVoters({s0}), [&](const NodeId&, const EventBody& body) {
            if (const auto* event = std::get_if<EntryAppended>(&body))
                appended.push_back(event->entry);
        });
        deriver.start(s0);
        for (const char* state :
             {"term=1 role=leader commit=0 snapshot=0:0 last=1:1 log=1:1x1 next=1 match=0",
              "term=1 role=leader commit=0 snapshot=0:0 last=1:1 next=2 match=1"})
            deriver.witnessed(s0, {.what = "state", .text = state});
        deriver.witnessed(s0, {.what = "start", .index = Index(1), .term = Term(1), .text = "set x 1"});
        QCOMPARE(appended.size(), 1U);
        QCOMPARE(appended.front()->data, "set x 1");
    }

    void preVotesAreNoVotes()
    {
        for (const QString flag : {"IsPreVote", "Trial", ""}) {
            Wire w;
            const QJsonObject extra = flag.isEmpty() ? QJsonObject() : QJsonObject{{flag, true}};
            w.reply(w.vote(s0, s1, 1, 0, 0, extra));
            w.reply(w.vote(s2, s1, 1, 0, 0, extra));
            QCOMPARE(w.found(), flag.isEmpty() ? "granted-two-votes" : "");
        }
    }

    void whatIsJudgedFollowsFromTheFactsAndNotFromTheProgram()
    {
        const auto judges = [](const char* mode, const char* facts, Property property) {
            std::string line = std::string("{'raftlog':1,'program':'x','nodes':['S1'],'mode':'") + mode
                + "','known':['terms','roles','votes','messages','clients'" + facts + "]}";
            std::ranges::replace(line, '\'', '"');
            const auto header = headerFromJson(line);
            const std::vector<Property> judged = check::judgedProperties(*header);
            return std::ranges::find(judged, property) != judged.end();
        };
        for (const char* mode : {"etcd", "import:tap", "import:other"}) {
            QVERIFY(judges(mode, ",'replies'", Property::LogMatching)
                    && !judges(mode, ",'replies'", Property::Linearizable));
            QVERIFY(!judges(mode, ",'results'", Property::LogMatching)
                    && judges(mode, ",'results'", Property::Linearizable));
        }
        // Release 0.2.0 wrote none of these words.
        QVERIFY(!judges("etcd", "", Property::LogMatching) && judges("etcd", "", Property::Linearizable));
        QVERIFY(judges("import:tap", "", Property::LogMatching)
                && !judges("import:tap", "", Property::Linearizable));
        QVERIFY(judges("import:exec", "", Property::LogMatching)
                && judges("import:exec", "", Property::Linearizable));
    }

    void unknownNamesAreNotJudgedUntilMapped()
    {
        for (const bool isMapped : {false, true}) {
            Wire w(isMapped ? Dialect::Names{{"Aye", "voteGranted"}} : Dialect::Names());
            w.reply(w.vote(s0, s1, 1), {{"Aye", false}, {"Busy", true}});
            w.append(s0, s1, 1, {0, 0}, {});
            QCOMPARE(w.found(), isMapped ? "led-without-majority" : "");
            QCOMPARE(w.checker.verdict().judged.size(), isMapped ? 9U : 5U);
            QCOMPARE(w.notices.join(' ').contains("--field Aye=voteGranted"), !isMapped);
        }
    }

    void theOnlyBooleanOfAReplyIsItsAnswer()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1), {{"Aye", true}});
        w.reply(w.vote(s2, s1, 2), {{"Aye", false}});
        w.append(s2, s1, 2, {0, 0}, {});
        QCOMPARE(w.found(), "led-without-majority");
    }

    void anIndexAndTermHaveOneCommand()
    {
        for (const int command : {5, 6}) {
            Wire w;
            w.reply(w.vote(s0, s1, 1));
            w.reply(w.append(s0, s1, 1, {0, 0}, {1}));
            w.call(s0, s2, "AppendEntries",
                   {{"Term", 1},
                    {"PreLogIndex", 0},
                    {"PreLogTerm", 0},
                    {"Logs", QJsonArray{QJsonObject{{"Term", 1}, {"Cmd", command}}}},
                    {"LeaderCommit", 0}});
            QCOMPARE(w.found(), command == 5 ? "" : "two-commands");
        }
    }

    // A former leader shares its log's array with a request, and overwrites an entry before that is encoded.
    void aMalformedRequestLeavesTheChecksOn()
    {
        Wire w;
        w.reply(w.vote(s0, s1, 1));
        w.reply(w.append(s0, s1, 1, {0, 0}, {1}));
        const std::size_t judged = w.checker.verdict().judged.size();
        w.reply(w.append(s0, s2, 1, {0, 0}, {1, 3, 1}), {{"Term", 1}, {"Success", false}});
        QCOMPARE(w.checker.verdict().judged.size(), judged);
        QCOMPARE(w.notices, QStringList());
        QCOMPARE(w.found(), "");
        w.append(s0, s1, 1, {1, 1}, {1}, 2);
        QCOMPARE(w.found(), "committed-without-majority");
    }

    void statementsAreJudgedOnlyWithTheirTerm()
    {
        Wire w({}, {Known::Terms, Known::Roles});
        w.deriver.role(s0, Role::Leader, Term(1));
        w.deriver.term(s1, Term(1));
        w.deriver.role(s1, Role::Leader, Term());
        w.deriver.vote(s2, s0, Term(1), true);
        w.deriver.vote(s2, s1, Term(1), true);
        QCOMPARE(w.found(), "");
        w.deriver.role(s2, Role::Leader, Term(1));
        QCOMPARE(w.found(), "two-leaders");
        w.header.sources = {"my.log"};
        const Event event{9, Time(), s2, RoleChanged{Role::Follower, Role::Leader, Term(1), why::Unknown{}},
                          0, {0, 41}};
        QCOMPARE(ui::proofText(w.header, event), "my.log:41: S2 becomes leader of term 1");
    }

    void anyMessagesKeepDeriverAndFoldInStep()
    {
        QRandomGenerator random(1);
        const QJsonArray odd{QJsonValue(), true, "x", -7, 1e300, 0.5, QJsonArray{1}, QJsonObject{{"term", 1}},
                             1e15};
        const auto small = [&] { return random.bounded(4); };
        for (int run = 0; run < 100; ++run) {
            Wire w;
            for (int step = 0; step < 40; ++step) {
                const auto place = random.bounded(3U);
                const NodeId from = w.header.nodes[place], to = w.header.nodes[(place + 1) % 3];
                QJsonObject body;
                for (const QString& name : Dialect::standardNames())
                    body[name] = small() == 0 ? odd[random.bounded(odd.size())] : QJsonValue(small());
                w.reply(w.call(from, to, Dialect::standardNames()[small()], body), body);
                w.reply(w.append(from, to, 1 + step / 8, {small(), small()}, {small(), small()}, small()));
                if (small() == 0)
                    w.deriver.stop(to);
                w.deriver.start(to);
                QCOMPARE(w.state.node(to)->log.lastIndex(), w.deriver.node(to).last());
                QCOMPARE(w.state.node(to)->currentTerm, w.deriver.node(to).term);
            }
        }
    }
};

RAFTARIUM_TEST(ObservedTest, QCoreApplication)

} // namespace tst_observed

#include "tst_observed.moc"
