// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/why/contrast.h"
#include "raftcore/cluster/lab/changedrun.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/runner.h"
#include "tests/raftcore/analysis/why/figures.h"
#include "tests/raftcore/analysis/why/runs.h"
#include "tests/support/testclass.h"

namespace tst_stories {

using namespace raft;
using namespace std::chrono_literals;
using namespace whyruns;

namespace {

struct Story {
    const char* name;
    const char* options; // of `raftarium-cli lab`; N1 and N2 stand for two nodes beyond the cluster's
    int atMs;
    const char* first;               // a regular expression for the first sentence
    const char* withPreVote = first; // likewise, under the production rules
};

#define NEWCOMERS "--add N1@1s --add N2@1s --members S1,N1,N2@1200ms "

// clang-format off
constexpr Story stories[] = {
    {"comeback", "--isolate follower-1@0.5s --heal-at 2s", 3200,
     R"(S\d came back with a higher term and deposed the healthy leader S\d, which PreVote prevents\.)",
     R"(S\d came back without deposing S\d, because PreVote kept it from raising its term\.)"},
    {"comeback with a stale log", "--append 20/s --isolate follower-1@0.5s --heal-at 2s", 2100,
     R"(S\d came back with a higher term and deposed the healthy leader S\d, which PreVote prevents\.)",
     R"(S\d came back without deposing S\d.*)"},
    {"fast clock", "--election 150ms-200ms --heartbeat 120ms --drift follower-1=200%@1s", 4000,
     R"(S\d's clock ran fast, so it timed out early and deposed the healthy leader S\d\.)",
     R"(S\d's clock runs fast and it has timed out early, but PreVote has kept it from deposing S\d\.)"},
    {"harmless fast clock", "--drift follower-1=200%@1s", 2000,
     R"(S\d's clock runs fast, but S\d's heartbeats have always arrived before it timed out\.)"},
    {"slow leader", "--slow-node leader=300ms@1s", 2500, R"(S\d was a slow leader: .*)"},
    {"slow leader in office", "--slow-node leader=5ms@1s", 2000,
     R"(S\d is a slow leader, but it stays in office, because no follower has timed out\.)"},
    {"dead newcomers", NEWCOMERS "--kill N1@1100ms --kill N2@1100ms", 4000,
     R"(The membership change waits for S\d, S\d, which are down\.)"},
    {"unreachable newcomer", NEWCOMERS "--isolate N2@1100ms", 2000,
     R"(The membership change waits for S\d, which the leader cannot reach\.)"},
    {"dead new voters", NEWCOMERS "--rule catchUpFirst=off@900ms --kill N1@1100ms --kill N2@1100ms", 2500,
     R"(The membership change waits for S\d, S\d, which are down\.)"},
};
// clang-format on

constexpr auto network = "--delay 12ms --jitter 3ms --disk-latency 5ms ";

// A run, and Why's answers at its end.
struct Ending {
    Ending(const QString& options, Time until) : at(until)
    {
        record(options, at, lab);
        if (!QTest::currentTestFailed())
            state = trace::History(lab->trace()).stateAt(at);
    }

    // It also checks the answer's figures.
    [[nodiscard]] ui::why::Answer answer(const ui::Subject& subject = {}) const
    {
        const auto facts = ui::indexOf(*lab->trace());
        ui::why::Answer told = firstAnswer(*lab->trace(), facts, state, at, subject);
        if (const QStringList wrong = ui::test::FigureCheck(told, facts, state, at).wrong; !wrong.isEmpty())
            QTest::qFail(qPrintable(wrong.join(u'|') + u'\n' + told.toText()), __FILE__, __LINE__);
        return told;
    }

    Time at;
    std::unique_ptr<cluster::Lab> lab;
    trace::ClusterState state;
};

QString winnersIn(const Ending& run)
{
    const auto facts = ui::indexOf(*run.lab->trace());
    const ui::why::Evidence evidence(run.state, run.at, *run.lab->trace(), facts);
    return ui::why::answerTo({ui::why::Ask::Winners, {}, {}, {}}, evidence).toText();
}

// The whole answer at the end of a run that the monitors have watched.
QString watchedAnswer(const QString& options, Time until, const ui::Subject& subject)
{
    std::unique_ptr<cluster::Lab> lab;
    record("--seed 1 --delay 100us " + options, until, lab, false, scenario::monitors());
    if (QTest::currentTestFailed())
        return {};
    trace::History history(lab->trace());
    return firstAnswer(history.store(), ui::indexOf(history.store()), history.stateAt(until), until, subject)
        .toText();
}

} // namespace

class StoriesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }

    void theFirstSentenceTellsTheStory_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("atMs");
        QTest::addColumn<QString>("first");
        for (const Story& story : stories) {
            for (int seed = 1; seed <= (testclass::triesEverySeed() ? 12 : 3); ++seed) {
                const int nodes = 3 + 2 * (seed % 3);
                for (const QString rules : {"basic", "figure-2", "production"}) {
                    QTest::addRow("%s, %s, seed %d", story.name, qPrintable(rules), seed)
                        << QStringLiteral("--seed %1 --nodes %2 --rules %3 ").arg(seed).arg(nodes).arg(rules)
                            + QString::fromUtf8(story.options)
                                  .replace(u"N1"_qs, QStringLiteral("S%1").arg(nodes + 1))
                                  .replace(u"N2"_qs, QStringLiteral("S%1").arg(nodes + 2))
                        << story.atMs
                        << QString::fromUtf8(rules == u"production" ? story.withPreVote : story.first);
                }
            }
        }
    }

    void theFirstSentenceTellsTheStory()
    {
        QFETCH(QString, options);
        QFETCH(int, atMs);
        QFETCH(QString, first);
        const Ending run(network + options, atMs * 1ms);
        QVERIFY(!QTest::currentTestFailed());
        const ui::why::Answer answer = run.answer();
        const QRegularExpression expected(QRegularExpression::anchoredPattern(first));
        QVERIFY2(QString(answer.pattern).contains(expected), qPrintable(answer.toText()));
        QVERIFY2(QString(answer.verdict).startsWith(QString(answer.pattern)), qPrintable(answer.toText()));
    }

    void aLeaderWithoutAMajorityIsNotCalledHealthy()
    {
        const Ending run(network
                             + u"--seed 1 --rules basic --isolate S1@0.5s,for=1500ms --kill S2@1s "
                               "--kill S3@1s"_qs,
                         2600ms);
        const QString text = run.answer().toText();
        QVERIFY2(text.contains(u"won the election") && !text.contains(u"healthy"), qPrintable(text));
    }

    void everyFaultThatIsNeededIsNamed()
    {
        const Ending run(network + u"--seed 1 --nodes 3 --cut S1->S2@1s --cut S2->S1@1s --kill S3@1s"_qs, 3s);
        const QString verdict = run.answer().verdict;
        QVERIFY2(verdict.endsWith(u"Causes: the link from S1 to S2 is cut; the link from S2 to S1 is cut; "
                                  "S3 is down."),
                 qPrintable(verdict));
    }

    void aCrashIsNotBlamedForASlowDisk()
    {
        const Ending run(network
                             + u"--seed 1 --rules basic --partition S4,S1,S5|others@1s "
                               "--disk-slow S4=400ms@1100ms --kill S3@1120ms"_qs,
                         1130ms);
        const QString verdict = run.answer().verdict;
        QVERIFY2(verdict.startsWith(u"Commits are slow")
                     && verdict.contains(u"on S4, a disk write takes 400 ms")
                     && verdict.endsWith(u"These causes do not include the crash of S3.")
                     && !verdict.contains(u"is down"),
                 qPrintable(verdict));
    }

    void aLeaderTellsOfTheElectionsThatFailedBeforeIt_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("sentence");
        const QString stale =
            u"--cut S4->S5,for=100ms@1s --write x@1010ms,node=S4 --kill S4@1080ms --time-out S5@1090ms"_qs;
        QTest::newRow("split vote") << "--rules basic --partition S4,S5|others@1s"
                                    << "In term 2, the vote was split between S2, S3, and no candidate won.";
        QTest::newRow("stale log")
            << "--rules figure-2 " + stale
            << "S5 did not win term 2. S1, S2, S3 denied it a vote, because S5's log was less up-to-date.";
    }

    void aLeaderTellsOfTheElectionsThatFailedBeforeIt()
    {
        QFETCH(QString, options);
        QFETCH(QString, sentence);
        const Ending run(network + u"--seed 1 "_qs + options, 2s);
        const ui::why::Answer answer = run.answer(ui::NodeRef{run.state.leader()->id});
        QCOMPARE(answer.question.ask, ui::why::Ask::Leads);
        QVERIFY2(QString(answer.verdict).contains(sentence), qPrintable(answer.toText()));
    }

    void aCandidateIsToldWhichFaultCostsItAVote()
    {
        const Ending run(network + u"--seed 1 --nodes 3 --cut S2->S1@1s --disk-stall S3@1s"_qs, 1010ms);
        const QString text = winnersIn(run);
        QVERIFY2(
            text.contains(u"too, but faults are in the way: the link from S2 to S1 is cut; the disk of S3"),
            qPrintable(text));
    }

    void aNodeThatIsLeavingIsNotSaidToLackADisk()
    {
        const Ending run(
            network
                + u"--seed 1 --nodes 3 --rules basic --elections-by-hand on@900ms --transfer S1@500ms "
                  "--write x@800ms --members-single S2,S3@1s --cut S1->S2@1001ms --cut S1->S3@1001ms"_qs,
            1100ms);
        const QString text = winnersIn(run);
        QVERIFY2(text.contains(u"S1 cannot win: it gets no vote, and its own does not count. It would get"),
                 qPrintable(text));
    }

    void votesThatComeAfterTheTimeoutWinNoElection()
    {
        const Ending run(
            network + u"--seed 1 --nodes 3 --transfer S1@500ms --disk-slow S3=400ms@1s --kill S1@1s"_qs,
            1010ms);
        const QString text = winnersIn(run);
        QVERIFY2(text.contains(u"No node can win an election now. S2, S3 could get enough votes, but"),
                 qPrintable(text));
    }

    void aRequestAtARemovedNodeWaitsInVain()
    {
        const Ending run(network
                             + u"--seed 1 --nodes 3 --rules basic --transfer S3@500ms --isolate S3@900ms "
                               "--write x@950ms,node=S3 --members-single S1,S2@1600ms"_qs,
                         1900ms);
        const QString verdict = run.answer(ui::EventRef{run.state.requests.at(0).event}).verdict;
        QVERIFY2(verdict.startsWith(u"The request waits at S3, which is not a member."), qPrintable(verdict));
    }

    void onlyTheCutTowardAFollowerKeepsItFromHearing()
    {
        const Ending run(network + u"--seed 1 --transfer S1@500ms --cut S1->S2@1s --cut S2->S1@1s"_qs,
                         1500ms);
        const QString verdict = run.answer(ui::NodeRef{NodeId("S2")}).verdict;
        QVERIFY2(verdict.endsWith(u"Cause: the link from S1 to S2 is cut."), qPrintable(verdict));
    }

    void learnersAreNotAddedByASingleServerChange()
    {
        const Ending run(network + u"--seed 1 --nodes 3 --add S4@1s --members-single S1,S2,S3,S4@1100ms"_qs,
                         2s);
        const trace::TraceStore& trace = *run.lab->trace();
        const ui::Narrator narrator({}, [&trace] { return &trace; });
        QStringList told;
        trace.forEach(1, trace.size(), [&](const trace::Event& event) {
            const auto* change = std::get_if<MembersChanging>(&event.body);
            if (change != nullptr && change->what == MembersChanging::What::Single)
                told << QString(narrator.tell(event).sentence).section(u" with"_qs, 0, 0);
            return true;
        });
        QCOMPARE(told,
                 (QStringList{"first adds the new nodes as learners", "changes the membership in one step"}));
    }

    void aPacketThatIsCutOffOnItsWayToADeadNodeNamesBoth()
    {
        const Ending run(network + u"--seed 1 --kill S1@1s --write x@1100ms,node=S4 --cut S4->S1@1105ms"_qs,
                         1200ms);
        const auto lost =
            std::ranges::find(run.state.ended, LossCause::CutInFlight, &trace::EndedPacket::lost);
        QVERIFY(lost != run.state.ended.end());
        const QString text = run.answer(ui::PacketRef{lost->packet.id}).toText();
        QVERIFY2(text.contains(u"has been cut") && text.contains(u"S1 was also down"), qPrintable(text));
    }

    void aLeaderOfOneMomentDoesNotHideTheComeback()
    {
        const Ending run(
            network
                + u"--nodes 7 --seed 83 --rules figure-2 --append 20/s --isolate S5,for=700ms@1s --write x@1020ms"_qs,
            3s);
        QCOMPARE(ui::indexOf(*run.lab->trace()).timeline().leadership().reigns().size(), 3U);
        QVERIFY2(run.answer().pattern.contains("S5 came back"), qPrintable(run.answer().toText()));
    }

    void aCommittedRequestWaitsForItsReply()
    {
        for (const auto& [options, reason] :
             {std::pair("--kill S4@1030ms", "S4 stopped at 1.030 s before it replied"),
              std::pair("--cut S4->S1,for=60ms@1020ms", "The reply was lost on S4 → S1")}) {
            const Ending run(network + u"--seed 1 --rules figure-2 --write x@1s,node=S1 "_qs + options, 2s);
            const ui::why::Answer answer = run.answer();
            QVERIFY2(answer.pattern.contains("is committed, but no reply")
                         && answer.toText().contains(reason),
                     qPrintable(answer.toText()));
        }
    }

    void aRequestWaitsForAnEntryThatTheLeaderLacks()
    {
        const Ending run(
            network + u"--seed 1 --rules basic --write x@1s,node=S4 --isolate S4,for=400ms@1.005s"_qs, 2s);
        QCOMPARE(QString(run.answer().pattern),
                 u"The request waits because the new leader, S3, does not have its entry."_qs);
    }

    void twoLeadersOverlap()
    {
        const QString verdict =
            Ending(network + u"--rules production --seed 1 --isolate leader@1s"_qs, 2s).answer().verdict;
        QVERIFY2(verdict.contains(u"Before that: S3 started an election for term 2 at 1.178 s")
                     && verdict.contains(u"The two leaders, S4 and S3, overlapped for 46 ms. S4 stepped down "
                                         "at 1.259 s"),
                 qPrintable(verdict));
    }

    // The elections that follow the first partition fail, because no group has a majority.
    void twoLeadersNameTheElectionThatWasWon()
    {
        for (int seed = 1; seed <= 5; ++seed) {
            const Ending run(
                u"--rules basic --seed %1 --time-out S1@0.2s --partition S1,S2|S3,S4|S5,for=1s@0.5s "
                "--partition S1,S2|others@1.5s"_qs.arg(seed),
                3s);
            const trace::NodeState* newest = run.state.leader();
            QVERIFY(newest != nullptr && newest->currentTerm > Term(3));
            const auto facts = ui::indexOf(*run.lab->trace());
            const ui::why::Evidence evidence(run.state, run.at, *run.lab->trace(), facts);
            const QString verdict =
                ui::why::answerTo({ui::why::Ask::TwoLeaders, ui::NodeRef{NodeId("S1")}, {}, {}}, evidence)
                    .verdict;
            const QString victory =
                u"%1 won the election for term %2 at %3. It had the votes of S3, S4, S5."_qs.arg(
                    QString(ui::text::of(newest->id)), QString(ui::text::of(newest->currentTerm)),
                    QString(ui::text::clock(newest->roleSince)));
            QVERIFY2(verdict.startsWith(u"S1 is a stale leader.") && verdict.contains(victory),
                     qPrintable(verdict));
        }
    }

    void aStaleLeaderIsToldWithAllThatFollowed_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("isOfLastEntry"); // or else of S1 itself
        QTest::addColumn<QStringList>("says");
        const QString isolated = u"--isolate S1@500ms --time-out S2@520ms "_qs;
        // S1's entry reaches the others, but their acknowledgments are late.
        const QString late = u"--rule noOpAtTermStart=on@510ms --write x@490ms,node=S1 "
                             "--cut S1->others@505ms --time-out S2@520ms --link-delay %1,to=S1@480ms"_qs;
        QTest::newRow("three leaders")
            << isolated + "--isolate S2@1s --time-out S3@1020ms" << false
            << QStringList{"Why are there 3 leaders?", "S3 was elected", "S2 also acts as leader"};
        QTest::newRow("a successor that was replaced")
            << isolated + "--kill S2@1s --time-out S3@1020ms" << false
            << QStringList{"Why are there two leaders?", "S2 won the election", "S2 was the leader of term",
                           "until 1.000 s"};
        QTest::newRow("a successor that was deposed")
            << isolated + "--time-out S3@1s" << false
            << QStringList{"S1 is a stale leader. S3 was elected", "S2 won the election", "at 0.540 s."};
        QTest::newRow("a successor that is gone")
            << isolated + "--kill S2@1990ms" << false
            << QStringList{"Why is S1 the leader?", "S2 was the leader of term", "until 1.990 s"};
        QTest::newRow("another fault keeps it stale")
            << "--isolate S1,for=600ms@500ms --time-out S2@520ms --cut S1->others@1s --cut others->S1@1010ms"
            << false << QStringList{"Fault injected at 1.010 s: the links from S2–S5 to S1 are cut."};
        QTest::newRow("before its acknowledgments")
            << late.arg("2s") << false
            << QStringList{"Why doesn't S1 know that entry", "S2 has since been elected"};
        QTest::newRow("after its acknowledgments")
            << late.arg("1490ms") << true
            << QStringList{"S2 committed entry",
                           "S1 learned of the commit at 1.990 s, when it was itself a leader"};
    }

    void aStaleLeaderIsToldWithAllThatFollowed()
    {
        QFETCH(QString, options);
        QFETCH(bool, isOfLastEntry);
        QFETCH(QStringList, says);
        const NodeId stale("S1");
        for (int seed = 1; seed <= 5; ++seed) {
            const Ending run(u"--rules basic --seed %1 --time-out S1@0.2s "_qs.arg(seed) + options, 2s);
            QVERIFY(!QTest::currentTestFailed());
            const ui::EntryRef last{stale, run.state.node(stale)->log.lastIndex()};
            const QString text =
                run.answer(isOfLastEntry ? ui::Subject(last) : ui::Subject(ui::NodeRef{stale})).toText();
            for (const QString& phrase : std::as_const(says))
                QVERIFY2(text.contains(phrase), qPrintable(phrase + u'\n' + text));
        }
    }

    // The nodes that are down have forgotten their commit indexes.
    void aCommitOutlivesAllWhoKnewOfIt()
    {
        for (int seed = 1; seed <= 5; ++seed) {
            const Ending run(
                u"--rules basic --seed %1 --time-out S1@0.2s --partition S1,S5|others@500ms "
                "--write a@510ms,node=S1 --time-out S2@520ms --write b@1s,node=S2 --write c@1100ms,node=S2 "
                "--kill S2@1500ms --kill S3@1500ms --kill S4@1500ms"_qs.arg(seed),
                2s);
            const QString doomed = run.answer(ui::EntryRef{NodeId("S1"), Index(1)}).toText();
            QVERIFY2(doomed.contains(u"will be overwritten"), qPrintable(doomed));
            const QString missing = run.answer(ui::EntryRef{NodeId("S1"), Index(2)}).toText();
            QVERIFY2(missing.contains(u"S2 committed entry 2 at 1.120 s")
                         && missing.contains(u"S2 was the leader of term") && !missing.contains(u"either"),
                     qPrintable(missing));
        }
    }

    void anEntryWasCommittedByItsFirstLeader()
    {
        for (const QString rules : {"basic", "production"}) {
            const Ending run(
                "--nodes 3 --seed 1 --delay 2ms --write x@1s,client=w,node=S3 --isolate S3@1.0065s "
                "--rules "
                    + rules,
                3s);
            const Index index = run.state.node(NodeId("S3"))->log.lastIndex();
            for (const char* node : {"S1", "S2", "S3"}) {
                const QString verdict = run.answer(ui::EntryRef{NodeId(node), index}).verdict;
                QVERIFY2(
                    verdict.contains(QStringLiteral("S3 committed entry %1 at 1.004 s, after a majority "
                                                    "acknowledged it. S3 replied to the client at 1.004 s.")
                                         .arg(index.value())),
                    qPrintable(verdict));
            }
        }
    }

    void aCommitIsToldAsItHappened_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("node");
        QTest::addColumn<int>("index");
        QTest::addColumn<QString>("pattern");
        QTest::newRow("a lost entry of the same term")
            << "--nodes 3 --write x@500ms --wipe S1@1s --wipe S3@1s --restart S1@1.1s --restart S3@1.1s "
               "--force-recovery S1@2s"
            << "S1" << 2
            << R"(\nS1 committed entry 2 at 2\.\d+ s, after a majority acknowledged it\. Two different entries were committed at index 2\. At 0\.500 s, S3 committed)";
        const QString restart = u"--nodes 3 --write x@500ms --kill all,for=100ms@1s"_qs;
        QTest::newRow("a restarted leader")
            << restart << "S3" << 2
            << R"(\nS3 committed entry 2 at 0\.500 s, .* client at 0\.500 s\. After a restart, S3 learned of the commit again at 1\.\d+ s\.\n)";
        QTest::newRow("a restarted follower")
            << restart << "S2" << 2
            << R"(S2 learned at 0\.5\d+ s that .* After a restart, S2 learned of the commit again at 1\.\d+ s\.\n)";
        const QString halves =
            u"--nodes 4 --off strictMajority --partition S1,S2|S3,S4@1s --write x@2s,node=S1 --write y@2s,node=S3"_qs;
        QTest::newRow("half of the voters")
            << halves << "S1" << 2
            << R"(after only 2 of 4 voters acknowledged it\. That is not a majority, but the rule “Strict majority” was off\..* Two different entries were committed at index 2\.)";
    }

    void aCommitIsToldAsItHappened()
    {
        QFETCH(QString, options);
        QFETCH(QString, node);
        QFETCH(int, index);
        QFETCH(QString, pattern);
        const QString text = watchedAnswer(
            options, 3s, ui::EntryRef{NodeId(node.toStdString()), Index(static_cast<std::uint64_t>(index))});
        QVERIFY2(text.contains(QRegularExpression(pattern)), qPrintable(text));
    }

    void aSlowNodeIsNotWaitingForItsDisk()
    {
        const QString text = watchedAnswer(u"--slow-node followers=100ms@1s --append 10/s"_qs, 3s, {});
        QVERIFY2(text.contains(u"but it takes 100 ms to handle each input")
                     && !text.contains(u"waiting for its disk"),
                 qPrintable(text));
    }

    void showMeComparesTheVoters()
    {
        const Ending run(network
                             + u"--nodes 3 --seed 1 --add S4@1s --add S5@1s --kill S4@1.1s --kill S5@1.1s "
                               "--members S1,S4,S5@1.2s"_qs,
                         4s);
        const ui::why::Answer answer = run.answer();
        QCOMPARE(run.answer(ui::NodeRef{NodeId("S3")}), answer);
        QVERIFY2(answer.verdict.contains("Cause: S4, S5 are down."), qPrintable(answer.toText()));
        const auto checked = std::ranges::find_if(
            answer.reasons, [](const auto& each) { return each.experiment.has_value(); });
        QVERIFY(checked != answer.reasons.end());
        const auto lab = cluster::runChanged(*run.lab->trace(), checked->experiment->change, {run.at});
        QVERIFY(lab);
        trace::History real(run.lab->trace());
        trace::History changed((*lab)->trace());
        const QString sentence = ui::why::contrastOf(*checked->experiment, real, changed, run.at).sentence;
        QVERIFY2(sentence.contains(u"the voters are S1, S2, S3 on the left, but S1, S4, S5"),
                 qPrintable(sentence));
    }

    void aChangeIsGivenUp()
    {
        const Ending run(u"--nodes 3 --add S4@1s --kill S4@1.1s --members S1,S2,S3,S4@1.2s"_qs, 32s);
        QCOMPARE(QString(run.answer().pattern),
                 u"The membership change was given up, because S4 did not catch up in time."_qs);
    }

    // The leader is killed before any reply arrives, and its successor has no entry of its own.
    void aRequestWaitsForAnEntryFromAnEarlierTerm()
    {
        const Ending run(network + u"--rules basic --seed 1 --write x@1s,node=S1 --kill leader@1030ms"_qs,
                         2s);
        QCOMPARE(run.state.requests.size(), 1U);
        for (const ui::Subject& subject :
             {ui::Subject(), ui::Subject(ui::EventRef{run.state.requests.front().event}),
              ui::Subject(ui::NodeRef{run.state.leader()->id})})
            QCOMPARE(QString(run.answer(subject).pattern),
                     QStringLiteral("The request waits because its entry is from an earlier term."));
    }

    void theStepsOfAViolationAreAboutTheEntryOfItsVerdict()
    {
        // Figure 8, but first S5 commits entry 1 of an earlier term, which does no harm.
        std::unique_ptr<cluster::Lab> lab;
        record(u"--rules basic --off commitOwnTermOnly --election 60s-120s --delay 10ms --time-out S1@100ms "
               "--write a@200ms,node=S1 --partition S1,S2|S3,S4,S5@215ms --write b@220ms,node=S1 "
               "--kill S1@300ms --time-out S5@310ms --isolate S5@400ms --write c@401ms,node=S5 "
               "--heal-at 450ms --kill S5@450ms --time-out S1@500ms --time-out S1@600ms --kill S1@900ms "
               "--restart S5@910ms --time-out S5@950ms --time-out S5@1050ms"_qs,
               2s, lab, false, scenario::monitors());
        QVERIFY(!QTest::currentTestFailed());
        const trace::ClusterState state = trace::History(lab->trace()).stateAt(2s);
        QVERIFY(!state.violations.empty());
        QCOMPARE(state.violations.front().index, Index(1));
        const QString told = firstAnswer(*lab->trace(), ui::indexOf(*lab->trace()), state, 2s).toText();
        QVERIFY2(told.contains(u"The violation is at index 2") && !told.contains(u"entry 1"),
                 qPrintable(told));
    }

    void figure8WithoutItsRuleCommitsTwoEntries()
    {
        const auto run = scenario::run(*scenario::find("09-figure-8"), "old-terms-count");
        QVERIFY(run);
        const auto verdictAt = [&run](Time at) {
            run->lab->runUntil(at);
            trace::History history(run->lab->trace());
            return QString(
                firstAnswer(history.store(), ui::indexOf(history.store()), history.stateAt(at), at).verdict);
        };
        QString verdict = verdictAt(run->lab->now());
        QVERIFY2(verdict.startsWith(u"A committed entry was deleted at index 2."), qPrintable(verdict));
        for (const Time at : {1s, 60s}) {
            verdict = verdictAt(at);
            QVERIFY2(verdict.startsWith(u"Two different entries were committed at index 2. At 0.217 s, S1")
                         && verdict.contains(u"S5 committed the entry from term 3")
                         && verdict.contains(u"as in Figure 8"),
                     qPrintable(verdict));
        }
    }

    // No fault makes a commit impossible here, and yet there is none.
    void theToolbarAsksAboutWhatWaits()
    {
        const auto askedAfter = [](const char* options) {
            const Ending run(network + u"--rules basic --seed 1 "_qs + options, 2500ms);
            const auto facts = ui::indexOf(*run.lab->trace());
            ui::why::Evidence evidence(run.state, run.at, *run.lab->trace(), facts);
            evidence.prover = ui::why::proverFor(*run.lab->trace());
            const ui::why::Question question = ui::why::aboutCommitting(run.state);
            return QString(ui::why::explain(evidence, question.about, question).answer.toText());
        };
        for (const char* options : {"--loss 99%,to=leader@1s --write x@1.1s,node=S4",
                                    "--loss 99%,to=leader@1s --append 20/s,node=S4"}) {
            const QString text = askedAfter(options);
            QVERIFY2(text.contains(u"not committed yet?\nThe leader is still waiting for a majority.")
                         && text.contains(u"Cause: 99% packet loss"),
                     qPrintable(text));
        }
        for (const char* options : {"--loss 99%,to=leader@1s --write x@1.1s,node=S1",
                                    "--rule-packet drop,types=forward@1s --append 20/s,node=S1"}) {
            const QString text = askedAfter(options);
            QVERIFY2(text.contains(u"?\nThe request was lost on its way"), qPrintable(text));
        }
    }

    void aRepeatedSentenceIsDroppedInAnyLanguage()
    {
        ui::why::Answer answer;
        answer.verdict = "S1 is down. It was at 1.5 s. S1 is down. S2 leads.";
        answer.help = "重启 S1。重启 S1。";
        for (const std::uint64_t event : {1U, 2U})
            answer.reasons.push_back({"S3 voted.", {}, event, {}, {}});
        answer.reasons.push_back({"S2 leads.", {}, 3, {}, {}});
        ui::why::dropRepeats(answer);
        QCOMPARE(QString(answer.toText()),
                 u"\nS1 is down. It was at 1.5 s. S2 leads.\nS3 voted.\n重启 S1。"_qs);
    }
};

RAFTARIUM_TEST(StoriesTest, QCoreApplication)

} // namespace tst_stories

#include "tst_stories.moc"
