// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/streamnarrator.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/narration/timing.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/text/language.h"
#include "raftcore/trace/store.h"
#include "tests/support/testclass.h"

#include <QRegularExpression>

namespace tst_narrator {

using namespace raft;
using namespace raft::trace;
using ui::Narrator;

namespace {

template <class Variant, std::size_t... I>
std::vector<Variant> oneOfEach(std::index_sequence<I...>)
{
    return {Variant(std::variant_alternative_t<I, Variant>())...};
}

template <class Variant>
std::vector<Variant> oneOfEach()
{
    return oneOfEach<Variant>(std::make_index_sequence<std::variant_size_v<Variant>>());
}

// Nothing left to fill in. (The names and errors of an empty event are empty, so blanks may stand at its ends.)
bool isFinished(const QString& sentence)
{
    static const QRegularExpression left(QStringLiteral("%[0-9nL]"));
    return !sentence.trimmed().isEmpty() && !sentence.contains(left);
}

} // namespace

class NarratorTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyEventHasASentence()
    {
        const Narrator narrator;
        for (EventBody& body : oneOfEach<EventBody>()) {
            if (auto* appended = std::get_if<EntryAppended>(&body))
                appended->entry = std::make_shared<const Entry>();
            if (auto* loaded = std::get_if<Loaded>(&body))
                loaded->entry = std::make_shared<const Entry>();
            const Event event{7, Time(1'000), NodeId("S1"), body};
            const ui::Story story = narrator.tell(event);
            QVERIFY2(isFinished(story.sentence), qPrintable(QStringLiteral("%1: %2").arg(body.index()).arg(story.sentence)));
            QCOMPARE(story.category, narrator.categoryOf(event));
            QCOMPARE(story.weight, narrator.weightOf(event));
        }
    }

    void everyReasonHasWords()
    {
        for (const Why& why : oneOfEach<Why>()) {
            const QString words = Narrator::why(why);
            const std::string_view code = codeOf(why);
            if (std::holds_alternative<why::BadRequest>(why) || std::holds_alternative<why::BadMembers>(why)) // say what they were given: nothing here
                continue;
            QVERIFY2(isFinished(words), code.data());
            QVERIFY2(words != QLatin1String(code.data(), static_cast<qsizetype>(code.size())), code.data());
        }
    }

    void theSectionIsWhereThePaperSaysSo()
    {
        QCOMPARE(Narrator::section(why::HigherTerm{}), QStringLiteral("§5.1"));
        QCOMPARE(Narrator::section(why::ElectionTimeout{}), QStringLiteral("§5.2"));
        QCOMPARE(Narrator::section(why::LogTooShort{}), QStringLiteral("§5.3"));
        QCOMPARE(Narrator::section(why::LogBehind{}), QStringLiteral("§5.4.1"));
        QCOMPARE(Narrator::section(why::QuorumReached{}), QStringLiteral("§5.4.2"));
    }

    void onlyExistingSectionsCanBeCited()
    {
        for (const char* wrong : {"", "5.2", "§4.2.3", "§6.4.1", "§9.6", "§5.", "dissertation §5.6", "dissertation §4.2 (erratum of 2015)"})
            QVERIFY2(!Citation::fromString(wrong), wrong);
        static_assert(cite::paper("5.2") != cite::dissertation("5.2"));
        static_assert(cite::dissertation("3.9") < cite::dissertation("3.10"));
        QCOMPARE(ui::text::fullCitation(cite::paper("5.2")), QStringLiteral("Raft paper §5.2"));
        QCOMPARE(ui::text::fullCitation(cite::dissertation("4.2.3")), QStringLiteral("Dissertation §4.2.3"));
        for (const RuleInfo& info : allRules())
            QCOMPARE(ui::rules::section(info.rule), QString::fromStdString(std::string(info.section)));
    }

    void aReasonIsReadInTheContextOfItsEvent()
    {
        const auto tell = [](EventBody body) { return Narrator().tell({1, Time(), NodeId("S2"), std::move(body)}); };
        QCOMPARE(tell(RoleChanged{Role::Follower, Role::PreCandidate, Term(1), why::ElectionTimeout{}}).section, QStringLiteral("dissertation §9.6"));
        QCOMPARE(tell(RoleChanged{Role::Follower, Role::Candidate, Term(1), why::ElectionTimeout{}}).section, QStringLiteral("§5.2"));
        QCOMPARE(tell(RoleChanged{Role::Candidate, Role::Follower, Term(1), why::ElectionLost{}}).section, QString());
        QCOMPARE(tell(RoleChanged{Role::Candidate, Role::Leader, Term(1), why::ElectionWon{1, 2}}).section, QString());
        QCOMPARE(tell(MembersChanging{MembersChanging::What::Refused, {}, 0, {}, why::NoCommitInTerm{}}).section,
                 QStringLiteral("dissertation §4.1 (erratum of 2015)"));
        const auto ignored = [](MessageKind kind, Why reason) {
            MessageIgnored event;
            event.from = NodeId("S1");
            event.message = kind;
            event.why = std::move(reason);
            return EventBody(event);
        };
        QVERIFY(ui::reasons::of(ignored(MessageKind::VoteAccepted, why::StaleTerm{})).rule == Rule::IgnoreStaleReplies);
        QVERIFY(!ui::reasons::of(ignored(MessageKind::Heartbeat, why::StaleTerm{})).rule);
        QVERIFY(QString(tell(ignored(MessageKind::Heartbeat, why::StaleTerm{})).sentence).startsWith(QLatin1String("rejects")));
        QVERIFY(QString(tell(ignored(MessageKind::VoteAccepted, why::Overtaken{})).sentence).startsWith(QLatin1String("discards its reply to S1")));
        QCOMPARE(tell(RuleSwitched{"preVote", false}).sentence, QStringLiteral("turn off the rule “PreVote” for S2"));
        QCOMPARE(Narrator::why(why::BadRequest{"not a question: %1 <b>"}), QStringLiteral("“%1 <b>” is not a valid read"));
    }

    void aSlowLinkIsNotSaidToCauseElections()
    {
        const QString warning = ui::timing::warning(RaftTuning(), Duration(800'000), true);
        QVERIFY(warning.contains(QLatin1String("may time out")) && warning.contains(QLatin1String("only if a majority")));
        QVERIFY(!ui::timing::warning(RaftTuning(), Duration(800'000), false).contains("PreVote"));
    }

    void aRefusalTellsTheNumbersThatDecidedIt()
    {
        const Event event{1, Time(), NodeId("S2"), VoteDecided{NodeId("S1"), Term(4), false, false, why::LogBehind{Term(2), Index(9), Term(3), Index(7)}}};
        const ui::Story story = Narrator().tell(event);
        QCOMPARE(story.subject, QStringLiteral("S2"));
        QCOMPARE(story.sentence, QStringLiteral("denies S1 its vote in term 4: the candidate's log (last term 2, index 9) is less up-to-date than its own (last term 3, index 7)"));
        QCOMPARE(story.section, QStringLiteral("§5.4.1"));
    }

    void aFirstVoteDoesNotCompareEmptyLogs()
    {
        TraceStore run{Header{}};
        const Narrator narrator({}, [&run] { return &run; });
        const auto tell = [&](EventBody body) {
            const Event event{run.size() + 1, {}, NodeId("S2"), std::move(body)};
            run.append(event);
            return QString(narrator.tell(event).sentence);
        };
        const auto vote = [](const char* candidate, bool isPre) { return VoteDecided{NodeId(candidate), Term(1), true, isPre, why::LogUpToDate{}}; };
        QCOMPARE(tell(vote("S1", true)), QStringLiteral("grants S1 a pre-vote for term 1"));
        tell(TermChanged{Term(0), Term(1), why::HigherTerm{}});
        QCOMPARE(tell(vote("S1", false)), QStringLiteral("votes for S1 in term 1: its vote in this term is still free"));
        QCOMPARE(tell(vote("S3", false)), QStringLiteral("votes for S3 in term 1")); // as it may if a rule is off
    }

    void aVoteForALogThatIsBehindSaysThatTheRuleIsOff()
    {
        QCOMPARE(Narrator::why(why::LogUpToDate{Term(1), Index(2), Term(1), Index(2)}),
                 QStringLiteral("the candidate's log (last term 1, index 2) is at least as up-to-date as its own (last term 1, index 2)"));
        QCOMPARE(Narrator::why(why::LogUpToDate{Term(0), Index(0), Term(1), Index(1)}),
                 QStringLiteral("the candidate's log (last term 0, index 0) is less up-to-date than its own (last term 1, index 1), "
                                "but the election restriction is off or changed"));
    }

    void everyRuleHasWordsOfItsOwn()
    {
        QStringList titles;
        for (const RuleInfo& info : allRules()) {
            for (const ui::Text& words : {ui::rules::title(info.rule), ui::rules::what(info.rule), ui::rules::without(info.rule), ui::rules::section(info.rule), ui::rules::harm(info.harm)})
                QVERIFY2(isFinished(words), info.name.data());
            QVERIFY2(!titles.contains(ui::rules::title(info.rule)), info.name.data());
            titles << ui::rules::title(info.rule);
        }
        const ui::Story story = Narrator().tell({1, Time(), NodeId(), RuleSwitched{"oneVoteATerm", false}});
        QCOMPARE(story.sentence, QStringLiteral("turn off the rule “One vote per term”"));
    }

    void preVotesTransfersAndChangesAreToldWithTheirNumbers()
    {
        const auto tell = [](EventBody body) { return Narrator().tell({1, Time(), NodeId("S2"), std::move(body)}); };
        const ui::Story pre = tell(VoteDecided{NodeId("S5"), Term(9), false, true, why::LeaderAlive{NodeId("S1"), Duration(40'000), Duration(150'000)}});
        QCOMPARE(pre.sentence, QStringLiteral("denies S5 a pre-vote for term 9: it heard from leader S1 only 40 ms ago, within the minimum election timeout of 150 ms"));
        QCOMPARE(pre.section, QStringLiteral("dissertation §9.6"));
        QCOMPARE(tell(VoteDecided{NodeId("S5"), Term(9), false, true, why::LeaderAlive{NodeId("S2"), Duration(0), Duration(150'000)}}).sentence,
                 QStringLiteral("denies S5 a pre-vote for term 9: S2 is the leader"));
        QCOMPARE(tell(Stopped{why::DiskFailed{"There is no room left. Free some space."}}).sentence,
                 QStringLiteral("stops: its disk failed: There is no room left. Free some space. Its volatile state is lost"));
        MembersChanging round;
        round.what = MembersChanging::What::Round;
        round.peer = NodeId("S4");
        round.round = 2;
        round.target = Index(17);
        QCOMPARE(tell(round).sentence, QStringLiteral("starts catch-up round 2 for S4, up to index 17"));
        QCOMPARE(tell(TransferChanged{TransferChanged::What::Begun, NodeId("S3"), why::Asked{}}).weight, ui::Weight::Headline);
        QCOMPARE(tell(TransferChanged{TransferChanged::What::TimeoutNow, NodeId("S3"), why::RestOnItsWay{NodeId("S3"), Index(7), Index(9)}}).sentence,
                 QStringLiteral("tells S3 to start an election now: S3 has the log up to index 7, and the entries up to index 9 are in flight"));
        QCOMPARE(tell(TransferChanged{TransferChanged::What::Done, NodeId("S3"), why::TransferEnded{NodeId("S1"), Term(3)}}).sentence,
                 QStringLiteral("steps down so that S3 can take over: a message from S1 shows that term 3 has begun"));
        QCOMPARE(tell(TransferChanged{TransferChanged::What::GivenUp, NodeId("S3"), why::Aborted{}}).sentence,
                 QStringLiteral("cancels the leadership transfer to S3: the request was canceled"));
        Configuration joint;
        joint.voters = {NodeId("S1"), NodeId("S4")};
        joint.outgoing = {NodeId("S1"), NodeId("S2")};
        QCOMPARE(Narrator::members(joint), QStringLiteral("old voters S1, S2; new voters S1, S4"));
    }

    void anErrorIsToldWholeAndNotAsDone()
    {
        const std::string error = "error: not a command: expected set, get, del or cas";
        QCOMPARE(Narrator().tell({1, Time(), NodeId("S1"), Responded{"you", 4, Outcome::Ok, Index(2), {}, error, {}}}).sentence,
                 QStringLiteral("replies to “you”: “%1”, index 2").arg(QString::fromStdString(error)));
    }

    void whatAClientGivesUpIsNoAnswerOfTheNode()
    {
        const ui::Story story = Narrator().tell({1, Time(), NodeId("S1"), Responded{"c", 4, Outcome::Unknown, Index(), {}, {}, why::Aborted{}}});
        QCOMPARE(story.subject, QStringLiteral("“c”"));
        QVERIFY2(QString(story.sentence).startsWith(QStringLiteral("stops waiting for a reply from S1")), qPrintable(story.sentence));
    }

    void aWipedNodeComesUpWithAnEmptyDisk()
    {
        Started started;
        started.incarnation = Incarnation(3);
        QCOMPARE(Narrator().tell({1, Time(), NodeId("S1"), started}).sentence, QStringLiteral("starts with an empty disk"));
    }

    void aPreVoteIsForTheNextTerm()
    {
        const RoleChanged asks{Role::Follower, Role::PreCandidate, Term(4), why::ElectionTimeout{Duration(200'000), NodeId("S2")}};
        QVERIFY(QString(Narrator().tell({7, Time(1'000), NodeId("S1"), asks}).sentence).contains(QLatin1String("term 5")));
    }

    void aTimeoutIsToldAsTheNodeMeasuredIt()
    {
        QCOMPARE(QString(Narrator::why(why::ElectionTimeout{Duration(184'000), NodeId("S4")})),
                 QStringLiteral("its election timer ran for 184 ms by its own clock without word from S4"));
        QCOMPARE(QString(Narrator::why(why::ElectionTimeout{Duration(155'000), {}})),
                 QStringLiteral("its election timer ran for 155 ms by its own clock without word from a leader"));
    }

    void aViolationNamesEachViolatorOnce()
    {
        const auto subjectOf = [](const char* code) {
            Violated violated;
            violated.nodes = {NodeId("S1"), NodeId("S3"), NodeId("S1")};
            violated.why.code = code;
            return QString(Narrator().tell({1, Time(), NodeId(), violated}).subject);
        };
        QCOMPARE(subjectOf("second-vote"), QStringLiteral("S1"));
        QCOMPARE(subjectOf("candidate-behind"), QStringLiteral("S1"));
        QCOMPARE(subjectOf("two-leaders"), QStringLiteral("S1, S3"));
    }

    void everyFaultAndMessageAndNameHasWords()
    {
        for (const Fault& fault : oneOfEach<Fault>())
            QVERIFY(isFinished(QString(Narrator::fault(fault)).trimmed()));
        for (const Message& message : oneOfEach<Message>())
            QVERIFY(isFinished(Narrator::message(message)));
        const fault::Partition three{"free", {{NodeId("S1")}, {NodeId("S2"), NodeId("S3")}, {NodeId("S4")}}};
        const QString words = Narrator::fault(three);
        for (const char* node : {"S1", "S2", "S3", "S4"})
            QVERIFY(words.contains(QString::fromLatin1(node)));
        QCOMPARE(words.count(QLatin1Char('|')), 2);
    }

    void everyCommandIsToldInWords()
    {
        namespace c = cluster::command;
        for (const cluster::Command& command : oneOfEach<cluster::Command>()) {
            const bool isOfTheClock = std::holds_alternative<c::SetRate>(command) || std::holds_alternative<c::Pause>(command) || std::holds_alternative<c::Resume>(command)
                || std::holds_alternative<c::Step>(command);
            const std::string json = cluster::toJson(command);
            QVERIFY2(isOfTheClock ? ui::deedOf(json).isEmpty() : isFinished(ui::deedOf(json)), json.c_str());
        }
        const auto deed = [](const cluster::Command& command) { return ui::deedOf(cluster::toJson(command, true)); };
        QCOMPARE(deed(c::AppendCommand{NodeId("S2"), "you", {"set x 5"}, {}, {}}), QStringLiteral("append “set x 5” at S2"));
        QCOMPARE(deed(c::CutLink{NodeId("S1"), NodeId("S2"), false}), QStringLiteral("restore the link from S1 to S2"));
        QCOMPARE(deed(c::HandlePacket{7, 0, c::HandlePacket::What::Drop, 1, {}}), QStringLiteral("drop packet 7"));
        QCOMPARE(deed(c::Inflict{fault::Loss{{}, {}, 50'000}}), QStringLiteral("drop 5% of packets on all links"));
        QCOMPARE(ui::deedAt(Time(489'935), cluster::toJson(c::KillLeader{})), QStringLiteral("At 0.490 s you kill the leader."));
        TraceStore run{Header()};
        run.append(Time(1), NodeId("S3"), PacketSent{PacketId{7, 0}, NodeId("S4"), RequestVote{}});
        run.append(Time(2), NodeId(), FaultBegan{1, fault::Cut{{NodeId("S1")}, {NodeId("S2")}}});
        const auto inRun = [&run](const cluster::Command& command) { return ui::deedAt(Time(3), cluster::toJson(command), &run); };
        QCOMPARE(inRun(c::HandlePacket{7, 0, c::HandlePacket::What::Drop, 1, {}}), QStringLiteral("At 0.000 s you drop the packet “RequestVote” from S3 to S4."));
        QCOMPARE(inRun(c::Heal{1}), QStringLiteral("At 0.000 s you restore S1 → S2."));
        const ui::Story story = Narrator().tell({1, Time(), NodeId(), CommandGiven{0, R"({"do":"kill-leader"})"}});
        QCOMPARE(story.subject + QLatin1Char(' ') + story.sentence, QStringLiteral("you kill the leader"));
    }

    void whatYouDidReadsAsASentence()
    {
        const auto told = [](const Fault& fault) {
            const ui::Story story = Narrator().tell(Event{1, Time(), NodeId(), FaultBegan{1, fault}});
            return story.subject + QLatin1Char(' ') + story.sentence;
        };
        QCOMPARE(told(fault::Down{NodeId("S5")}), QStringLiteral("you kill S5"));
        QCOMPARE(told(fault::Partition{"isolate", {{NodeId("S5")}, {NodeId("S1"), NodeId("S2")}}}), QStringLiteral("you cut S5 off from the rest"));
        QCOMPARE(told(fault::Cut{{NodeId("S1")}, {NodeId("S2")}}), QStringLiteral("you cut S1 → S2"));
        QCOMPARE(Narrator::fault(fault::Cut{{NodeId("S1")}, {NodeId("S2")}}), QStringLiteral("S1 → S2 cut"));
        QCOMPARE(told(fault::Loss{{}, {}, 50'000}), QStringLiteral("you drop 5% of packets on all links"));
        QCOMPARE(told(fault::Loss{{}, {}, 125'000}), QStringLiteral("you drop 12.5% of packets on all links"));
        QCOMPARE(told(fault::Loss{{}, {}, 100}), QStringLiteral("you drop 0.01% of packets on all links"));
        const fault::Delay spread{{}, {}, Duration(5'000), Duration(5'000), DelayShape::Exponential};
        QCOMPARE(told(spread), QStringLiteral("you set the delay to 5 ms plus an average of 5 ms jitter on all links"));
        for (const Fault& fault : oneOfEach<Fault>()) {
            QVERIFY(isFinished(Narrator::deed(fault)));
            QVERIFY(isFinished(Narrator::mending(fault)));
        }
    }

    void aChangeOfSettingsNamesWhatItSets()
    {
        RaftTuning tuning;
        tuning.keptEntries = 5;
        TraceStore run(Header{});
        run.append({}, {}, CommandGiven{0, R"({"do":"tune","tuning":{"keptEntries":5},"only":["keptEntries"]})"});
        run.append({}, NodeId("S1"), AdminGiven{"timeouts", {}, {}, false, tuning});
        const Narrator narrator({}, [&run] { return &run; });
        Event event;
        QVERIFY(run.read(1, event));
        QCOMPARE(narrator.tell(event).sentence, QStringLiteral("change the settings of all nodes: entries kept 5"));
        QVERIFY(run.read(2, event));
        QCOMPARE(narrator.tell(event).sentence, QStringLiteral("gets new settings: entries kept 5"));
        const QString alone = Narrator().tell(event).sentence;
        QVERIFY2(alone.contains(u"heartbeat interval 50 ms") && alone.endsWith(u"entries kept 5") && !alone.contains(u"snapshot"), qPrintable(alone));
    }

    // A healing bears a number only: the run knows what it was.
    void aHealingTellsWhatWasHealed()
    {
        TraceStore run(Header{});
        const Time now(1'000);
        run.append(now, {}, FaultBegan{4, fault::Cut{{NodeId("S2")}, {NodeId("S4")}}});
        for (int i = 0; i < 10'000; ++i)
            run.append(now, NodeId("S1"), TimerFired{Timer::Heartbeat});
        run.append(now, {}, CommandGiven{0, R"({"do":"heal-all"})"});
        run.append(now, {}, FaultHealed{4});
        run.append(now, {}, FaultHealed{5});
        const Narrator narrator({}, [&run] { return &run; });
        Event event;
        QVERIFY(run.read(10'003, event));
        QCOMPARE(narrator.tell(event).sentence, QStringLiteral("restore S2 → S4"));
        QVERIFY(run.read(10'004, event)); // of one that this run has not seen
        QCOMPARE(narrator.tell(event).sentence, QStringLiteral("heal a fault"));
    }

    void whatHappensByItselfIsNotYourDeed()
    {
        cluster::Lab lab{cluster::LabOptions()};
        lab.runUntil(Time(2'000'000));
        cluster::command::Inflict stall{fault::StallDisk{NodeId("S2")}};
        stall.lasts = Duration(100'000);
        fault::PacketRule drop;
        drop.count = 2;
        const std::vector<cluster::Command> commands{stall, cluster::command::Inflict{drop}, cluster::command::Inflict{fault::CrashAt{NodeId("S4"), CrashPoint::BeforeAppendDurable}},
                                                     cluster::command::AppendCommand{{}, "you", {"set x 1"}, {}, {}}};
        for (const cluster::Command& command : commands) {
            QVERIFY(lab.give(command));
            lab.runUntil(lab.trace()->lastTime() + Duration(300'000));
        }
        QVERIFY(lab.give(cluster::command::HealAll{}));
        const Narrator narrator({}, [&lab] { return lab.trace().get(); });
        QStringList told;
        lab.trace()->forEach(1, lab.trace()->size(), [&](const Event& event) {
            if (std::holds_alternative<FaultBegan>(event.body) || std::holds_alternative<FaultHealed>(event.body))
                told << narrator.tell(event).subject + QLatin1Char(' ') + narrator.tell(event).sentence;
            return true;
        });
        QVERIFY2(told.filter(QStringLiteral("a fault ends: ")).size() == 3, qPrintable(told.join(QLatin1Char('\n'))));
        QVERIFY2(told.contains(QStringLiteral("S4 reaches its crash point")), qPrintable(told.join(QLatin1Char('\n'))));
        QCOMPARE(told.last(), QStringLiteral("you restart S4"));
        QVERIFY(told.filter(QStringLiteral("you heal")).isEmpty() && told.filter(QStringLiteral("you kill")).isEmpty());
    }

    void restoringOneLinkCutsNoOther()
    {
        cluster::Lab lab(cluster::LabOptions{});
        lab.runUntil(Time(1'000));
        QVERIFY(lab.give(cluster::command::Inflict{fault::Cut{{NodeId("S1")}, {NodeId("S2"), NodeId("S3")}}}));
        QVERIFY(lab.give(cluster::command::CutLink{NodeId("S1"), NodeId("S2"), false}));
        const Narrator narrator({}, [&lab] { return lab.trace().get(); });
        QStringList subjects;
        lab.trace()->forEach(1, lab.trace()->size(), [&](const Event& event) {
            if (std::holds_alternative<FaultBegan>(event.body))
                subjects << narrator.tell(event).subject;
            return true;
        });
        QCOMPARE(subjects, (QStringList{QStringLiteral("you"), QStringLiteral("a fault")}));
    }

    void onlyTheFirstRoundOfARepeatingFaultIsYours()
    {
        cluster::Lab lab{cluster::LabOptions()};
        lab.runUntil(Time(1'000));
        cluster::command::Inflict flap{fault::Down{NodeId("S2")}};
        flap.lasts = Duration(100'000);
        flap.every = Duration(300'000);
        flap.times = 2;
        QVERIFY(lab.give(flap));
        lab.runUntil(Time(1'000'000));
        const Narrator narrator({}, [&lab] { return lab.trace().get(); });
        QStringList told;
        lab.trace()->forEach(1, lab.trace()->size(), [&](const Event& event) {
            if (std::holds_alternative<FaultBegan>(event.body) || std::holds_alternative<FaultHealed>(event.body))
                told << QString(narrator.tell(event).sentence).section(QLatin1Char(':'), 0, 0);
            return true;
        });
        QCOMPARE(told.join(QLatin1Char('|')), QStringLiteral("kill S2 (for 100 ms every 300 ms, 2 times)|ends|repeats|ends|stops repeating"));
    }

    void dataOfStrangersIsHarmless()
    {
        QCOMPARE(ui::text::data("set x 3"), QStringLiteral("“set x 3”"));
        QVERIFY(QString(ui::text::data(std::string("\xE2\x80\xAE" "evil"))).startsWith(QLatin1String("0x"))); // U+202E turns the line
        QVERIFY(QString(ui::text::data(std::string("a\0b", 3))).startsWith(QLatin1String("0x")));
        QVERIFY(QString(ui::text::data("\xF0\x9F\x91\x91")).contains(QString::fromUtf8("\xF0\x9F\x91\x91"))); // an emoji is text
        QVERIFY(!QString(ui::text::plain("a\x1b[31mb")).contains(QChar(0x1b)));
        QVERIFY(QString(ui::text::plain(std::string(5'000, 'x'))).size() <= 300);
        QVERIFY(QString(ui::text::data("\xD7\xA9\xD7\x9C\xD7\x95\xD7\x9D")).contains(QChar(0x2068))); // Hebrew stays in its place
    }

    void aCellLeavesOutWhatOnlyFillsALog()
    {
        Entry entry = *scenario::plainEntry(Term(2), Index(14));
        QVERIFY(ui::scene::wordsOf(entry).isEmpty());
        for (const char* command : {"set e t2", "set e14 t3", "set e14", "set", "set x 1"}) {
            entry.data = command;
            QVERIFY2(!ui::scene::wordsOf(entry).isEmpty(), command);
        }
    }

    void aJointDecisionNamesBothMajoritiesAndAShortenedTimeoutSaysSo()
    {
        namespace command = cluster::command;
        using namespace std::chrono_literals;
        cluster::LabOptions options;
        options.nodes = 3;
        cluster::Lab lab(options);
        lab.runUntil(1s);
        const NodeId s1("S1"), s2("S2"), s3("S3"), s4("S4"), s5("S5");
        QVERIFY(lab.give(command::AddNode{s4}) && lab.give(command::AddNode{s5}));
        QVERIFY(lab.give(command::ChangeMembers{{s1, s2, s3, s4, s5}, {}, true}));
        // The leader crashes in joint consensus, so the next election needs both majorities too.
        ClusterState state(lab.trace()->header());
        const auto isJoint = [](const NodeState& node) { return node.configuration.isJoint(); };
        while (!std::ranges::all_of(state.nodes, isJoint) && lab.now() < 2s && lab.step()) {
            lab.trace()->forEach(state.n + 1, lab.trace()->size(), [&state](const Event& event) {
                state.apply(event);
                return true;
            });
        }
        QVERIFY(lab.give(command::KillLeader{}));
        lab.runUntil(3s);

        const TraceStore& run = *lab.trace();
        const raft::index::RunIndex index = ui::indexOf(run);
        ui::StreamNarrator stream(&run);
        QStringList told;
        for (Event event; run.read(event.n + 1, event);) {
            stream.remember(event);
            if (!std::holds_alternative<RoleChanged>(event.body) && !std::holds_alternative<CommitAdvanced>(event.body) && !std::holds_alternative<RandomDrawn>(event.body))
                continue;
            told << stream.tell(event).sentence;
            QCOMPARE(QString(ui::narratorFor(run, index).tell(event).sentence), told.last());
            QCOMPARE(QString(Narrator({}, [&run] { return &run; }).tell(event).sentence), told.last());
        }
        const QStringList joint = told.filter(QStringLiteral("a majority of both the old voters (S1, S2, S3) and the new voters (S1, S2, S3, S4, S5)"));
        for (const char* decision : {"has pre-votes from", "has votes from", "is stored on"})
            QVERIFY2(joint.filter(QLatin1String(decision)).size() == 1, qPrintable(told.join(u'\n')));
        QVERIFY(told.filter(QStringLiteral("is stored on")).last().contains(u"needed: 3"));
        QCOMPARE(told.filter(QStringLiteral(" 2 ms")).size(), 2); // its draw, and the pre-vote
        QCOMPARE(told.filter(QStringLiteral("to get the run going")), told.filter(QStringLiteral(" 2 ms")));
    }

    void durationsAreShortAndByLocale()
    {
        const QLocale before;
        raft::useQtLanguage();
        QLocale::setDefault(QLocale(QLocale::German));
        QCOMPARE(ui::text::duration(Duration(2'400'000)), QStringLiteral("2,4 s"));
        QLocale::setDefault(QLocale(QLocale::English));
        QCOMPARE(ui::text::duration(Duration(850)), QStringLiteral("850 µs"));
        QCOMPARE(ui::text::duration(Duration(12'000)), QStringLiteral("12 ms"));
        QCOMPARE(ui::text::duration(Duration(2'400'000)), QStringLiteral("2.4 s"));
        QCOMPARE(ui::text::of(std::uint64_t{12'345}), QStringLiteral("12,345"));
        QLocale::setDefault(before);
    }
};

RAFTARIUM_TEST(NarratorTest, QCoreApplication)

} // namespace tst_narrator

#include "tst_narrator.moc"
