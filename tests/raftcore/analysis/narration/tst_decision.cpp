// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/decision.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/analysis/narration/chaosrun.h"
#include "tests/raftcore/analysis/narration/decisionjudge.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

namespace tst_decision {

using namespace raft;
using namespace std::chrono_literals;
using ui::decision::Decision;
using ui::decision::Decisions;

namespace {

// A finished run, and what is needed to ask about it.
struct Asked {
    explicit Asked(const std::shared_ptr<const trace::TraceStore>& store)
        : history(store)
        , index(ui::indexOf(*store))
    { }

    trace::History history;
    index::RunIndex index;
    Decisions decisions{history, index};
};

QStringList wordsOf(const Decision& decision)
{
    QStringList words;
    for (const ui::decision::Check& check : decision.checks)
        words << check.words;
    return words;
}

// The checks of the first step whose last check ends like this.
QStringList firstEndingIn(const char* lesson, const QString& ending)
{
    const auto run = scenario::run(*scenario::find(lesson));
    Asked asked(run->lab->trace());
    for (std::uint64_t n = 1; n <= asked.index.size(); ++n) {
        const std::optional<Decision> decision = asked.decisions.ofInput(n);
        if (decision && wordsOf(*decision).last().endsWith(ending))
            return wordsOf(*decision);
    }
    return {};
}

} // namespace

class DecisionTest : public QObject {
    Q_OBJECT

    decisionjudge::Judge m_judge;
    int m_messages = 0;
    int m_silences = 0; // messages of Raft without a decision

    // Returns the first step whose checks the judge rejects, in words.
    QString judge(const std::shared_ptr<const trace::TraceStore>& store)
    {
        Asked asked(store);
        QString problem;
        decisionjudge::forEachStep(*store, [&](const decisionjudge::Step& step) {
            const std::optional<Decision> decision = asked.decisions.ofInput(step.input.n);
            if (step.message && toRaftMessage(*step.message)) {
                ++m_messages;
                m_silences += decision ? 0 : 1;
            }
            if (const QString wrong = decision ? m_judge.objectionTo(decision->checks, step) : QString();
                !wrong.isEmpty())
                problem = QStringLiteral("event %1, %2: %3\n%4")
                              .arg(QString::number(step.input.n), decision->title, wrong,
                                   wordsOf(*decision).join(u'\n'));
            return problem.isEmpty();
        });
        return problem;
    }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }

    void everyCheckIsTrueAndInOrderAndTheLastOneIsWhatTheNodeDid()
    {
        std::vector<std::pair<QString, RuleBook>> books;
        for (const RuleSet set : allRuleSets) {
            const QString name = QString::fromStdString(std::string(toString(set)));
            books.insert(books.end(), testclass::triesEverySeed() ? 12 : 4, {name, rulesOf(set)});
            for (const Rule rule : {Rule::StepDownOnHigherTerm, Rule::IgnoreStaleReplies, Rule::OneVoteATerm,
                                    Rule::ElectionRestriction, Rule::CountVotersOnce, Rule::StrictMajority,
                                    Rule::TruncateOnConflictOnly, Rule::CommitWithinMatch,
                                    Rule::CommitOwnTermOnly, Rule::OwnDiskCounts, Rule::LeaderStickiness}) {
                books.emplace_back(name + " without " + QString::fromStdString(std::string(toString(rule))),
                                   rulesOf(set));
                books.back().second.set(rule, false);
            }
        }
        const std::uint64_t seeds = books.size() * (testclass::triesEverySeed() ? 4 : 1);
        for (std::uint64_t seed = 0; seed < seeds; seed += testclass::triesFewSeeds() ? 7U : 1U) {
            const auto& [name, rules] = books[seed % books.size()];
            const QString problem = judge(test::chaosRun(seed, rules));
            QVERIFY2(problem.isEmpty(),
                     qPrintable(QStringLiteral("seed %1, %2, %3").arg(QString::number(seed), name, problem)));
        }
        // The lessons stage what is rare by chance, and each broken rule.
        for (int count = 0; const scenario::Shipped& each : scenario::shipped()) {
            if (testclass::leavesOut(count++, 5))
                continue;
            const auto lesson = scenario::find(each.name);
            for (const std::string& variant : lesson->variantNames()) {
                const auto run = scenario::run(*lesson, variant);
                const QString problem = judge(run->lab->trace());
                QVERIFY2(problem.isEmpty(),
                         qPrintable(QString::fromStdString(each.name + ' ' + variant + ", ") + problem));
            }
        }
        // The follower of earlier releases keeps a committed entry that conflicts with the leader's.
        const QString old =
            testclass::sourcePath("tests/raftcore/scenario/soak/kept-commits/overwrite.raftlog.gz");
        QCOMPARE(judge(trace::loadFile(old.toStdString())->store), QString());
        QVERIFY2(testclass::triesFewSeeds() || m_judge.unmetCases().isEmpty(),
                 qPrintable(m_judge.unmetCases().join(u'\n')));
        // Only a crash within the step and a reply from a node that is leaving go without checks.
        QVERIFY2(m_silences * 100 < m_messages,
                 qPrintable(QStringLiteral("%1 of %2").arg(m_silences).arg(m_messages)));
    }

    void aStepThatACrashCutShortHasNoChecks()
    {
        cluster::Lab lab(cluster::LabOptions{});
        QVERIFY(lab.give(cluster::command::Inflict{
            trace::fault::CrashAt{NodeId("S2"), trace::CrashPoint::BeforeVoteDurable}}));
        lab.runUntil(Time(1s));
        Asked asked(lab.trace());
        const auto ofS2 = [&]<class... Body>() {
            return index::EventSet(asked.index.events(), [](const index::EventClass& each) {
                return each.row == 1 && each.is<Body...>();
            });
        };
        const std::uint64_t input =
            ofS2.operator()<trace::PacketDelivered>().before(ofS2.operator()<trace::Stopped>().after(0));
        QVERIFY(input != 0 && !asked.decisions.ofInput(input));
    }

    void aJointCommitNamesBothMajorities()
    {
        Asked asked(scenario::run(*scenario::find("25-membership-joint"))->lab->trace());
        QStringList all;
        for (std::uint64_t n = 1; n <= asked.index.size(); ++n)
            all += wordsOf(asked.decisions.ofInput(n).value_or(Decision()));
        QVERIFY(!all.filter("and the old voters have a majority too").isEmpty());
    }

    void figure7ShowsWhyAFollowerRejects()
    {
        QCOMPARE(firstEndingIn("07-figure-7", "prevLogTerm is 6: reject"),
                 QStringList(
                     {"term is 8, currentTerm is 8: go on", "log[10].term is 3, prevLogTerm is 6: reject"}));
    }

    void figure8ShowsWhyAMajorityIsNotEnough()
    {
        QCOMPARE(firstEndingIn("09-figure-8", "do not commit"),
                 QStringList({"term is 4, currentTerm is 4: go on", "its role is leader: go on",
                              "the reply confirms index 2, matchIndex[S3] is 0: set matchIndex[S3] to 2",
                              "entry 2 is stored on S1, S2, S3, which is a majority: go on",
                              "log[2].term is 2, currentTerm is 4: do not commit"}));
    }

    void aSnapshotThatHasArrivedIsNotSentOn()
    {
        QVERIFY(!firstEndingIn("26-snapshots", "wait until the follower has it on disk").isEmpty());
    }

    void aMessageHasChecksOnlyOnceItHasArrived()
    {
        Asked asked(test::chaosRun(1, RuleBook()));
        const index::PacketTable& packets = asked.index.packets();
        const index::Packet first = packets[packets.ended()[0]];
        const Decision early = asked.decisions.ofMessage(first.packet(), first.endN - 1).value_or(Decision());
        QVERIFY(early.checks.empty() && !early.note.isEmpty());
        QCOMPARE(early.arrival, first.endN);
        const Decision late =
            asked.decisions.ofMessage(first.packet(), asked.index.size()).value_or(Decision());
        QVERIFY(!late.checks.empty());
        QVERIFY(late.title == asked.decisions.latest(first.endN).value_or(Decision()).title);

        const index::Packet lost = packets[packets.lost()[0]];
        QVERIFY(asked.decisions.ofMessage(lost.packet(), lost.endN)
                    .value_or(Decision())
                    .note.contains("was lost"));
    }

    void aRunWithoutReasonsHasNoDecisions()
    {
        const auto own = test::chaosRun(1, RuleBook());
        trace::Header header = own->header();
        header.known = trace::KnownFacts{trace::Known::Terms, trace::Known::Roles, trace::Known::Messages,
                                         trace::Known::Logs};
        const auto other = std::make_shared<trace::TraceStore>(header);
        own->forEach(1, own->size(),
                     [&other](const trace::Event& event) { return other->append(event) > 0; });
        Asked asked(other);
        QVERIFY(Asked(own).decisions.latest(own->size()));
        QVERIFY(!asked.decisions.latest(other->size()));
        QVERIFY(!asked.decisions.ofMessage(asked.index.packets()[0].packet(), other->size()));
    }
};

RAFTARIUM_TEST(DecisionTest, QCoreApplication)

} // namespace tst_decision

#include "tst_decision.moc"
