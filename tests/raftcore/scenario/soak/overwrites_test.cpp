// SPDX-License-Identifier: MIT
// Under tampered rules, a follower overwrites committed entries, as in Figure 2. The recording in kept-commits was made
// from the scenario beside it, before followers did so. There, S2 wins without the entry that S1 has applied.
#include <QTest>

#include "raftcore/analysis/check/verdict.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/soak/run.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QFile>
#include <QRegularExpression>

namespace overwrites_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

constexpr Duration lengthOfChaos = 8s;

LabOptions chaosOf(std::uint64_t seed, const std::vector<Rule>& deviations)
{
    LabOptions options;
    options.seed = seed;
    options.nodes = seed % 2 == 0 ? 3 : 5;
    options.rules = rulesOf(allRuleSets.at(seed % allRuleSets.size()));
    options.rules.set(Rule::SaveCommitIndex, seed % 5 == 0);
    if (seed % 4 == 1) { // Snapshots then often cover the entries in dispute.
        options.snapshotEntries = 30;
        options.keptEntries = 3;
    }
    for (const Rule rule : deviations)
        deviate(options.rules, rule);
    options.schedule = soak::scheduleOf(soak::caseOf(seed, options, lengthOfChaos).operations);
    return options;
}

// The last entry of a request that its receiver has accepted, but does not store. Zero if there is none.
Index unstoredEntry(const AppendEntries& request, const trace::NodeState& node, const RuleBook& rules)
{
    const Index inSnapshot = node.snapshot ? node.snapshot->index : node.log.baseIndex();
    if (request.prevLogIndex < inSnapshot) // The node can only assume that its snapshot matches.
        return {};
    Index unstored;
    Index index = request.prevLogIndex;
    for (const EntryPtr& entry : request.entries) {
        index = index.next();
        // The shortcut's reply ends at the commit index.
        const bool isAcknowledged = !rules.isOn(Rule::Shortcuts) || index <= node.commitIndex;
        if (isAcknowledged && index <= node.log.lastIndex() && node.log.termAt(index) != entry->term)
            unstored = index;
    }
    return unstored;
}

// Plays a Lab step by step, and compares its nodes with what their events say.
class Audit {
public:
    explicit Audit(const LabOptions& options) : m_lab(options, judges()), m_state(m_lab.trace()->header()) { }

    // Returns the first problem, if any.
    QString play()
    {
        while (m_lab.now() < lengthOfChaos && m_lab.step()) {
            if (const QString problem = problemOfStep(); !problem.isEmpty())
                return QStringLiteral("event %1: %2").arg(m_state.n).arg(problem);
        }
        return QString::fromStdString(replayStore(*m_lab.trace()).reason);
    }

    int overwrites = 0;
    int shortLogs = 0; // overwrites after which the log ends before the commit index

private:
    QString problemOfStep()
    {
        std::optional<trace::PacketState> taken;
        bool hasOverwritten = false;
        m_lab.trace()->forEach(m_state.n + 1, m_lab.trace()->size(), [&](const trace::Event& event) {
            if (const auto* delivered = std::get_if<trace::PacketDelivered>(&event.body))
                taken = m_state.inFlight.at(delivered->id);
            else if (std::holds_alternative<MessageIgnored>(event.body)
                     || std::holds_alternative<trace::Stopped>(event.body))
                taken.reset();
            else if (const auto* truncated = std::get_if<LogTruncated>(&event.body))
                hasOverwritten = truncated->from <= m_state.node(event.node)->commitIndex;
            m_state.apply(event);
            return true;
        });
        overwrites += hasOverwritten ? 1 : 0;
        for (const trace::NodeState& node : m_state.nodes) {
            const ServerNode* server = m_lab.core().node(node.id);
            if (!node.up || server == nullptr || !server->replica)
                continue;
            shortLogs += hasOverwritten && node.commitIndex > node.log.lastIndex() ? 1 : 0;
            const Raft& raft = server->replica->raft();
            if (raft.hasDeletedCommitted() && raft.brokenInvariant() != nullptr)
                return QString::fromLatin1(raft.brokenInvariant());
            if (std::tuple(raft.commitIndex(), raft.lastApplied(), raft.log().lastIndex(),
                           raft.configuration())
                != std::tuple(node.commitIndex, node.lastApplied, node.log.lastIndex(), node.configuration))
                return QStringLiteral("the fold differs from the node");
            const auto* request =
                taken && taken->to == node.id ? std::get_if<AppendEntries>(taken->msg.get()) : nullptr;
            if (request != nullptr && !unstoredEntry(*request, node, raft.rules()).isZero())
                return QStringLiteral("the follower has accepted an entry that it does not store");
        }
        return {};
    }

    Lab m_lab;
    trace::ClusterState m_state;
};

std::string pathOf(const char* name)
{
    return testclass::sourcePath("tests/raftcore/scenario/soak/kept-commits/").toStdString() + name;
}

QByteArray oldScenario()
{
    QFile file(QString::fromStdString(pathOf("overwrite.json")));
    return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed() : QByteArray();
}

std::shared_ptr<const trace::TraceStore> played(const LabOptions& options, Time end)
{
    Lab lab(options, judges());
    lab.runUntil(end);
    return lab.trace();
}

// The term of the first entry of S1, which is 1 until that is overwritten.
std::uint64_t termAtFirst(const trace::TraceStore& run)
{
    return stateOf(run).nodes.front().log.termAt(Index(1)).value_or(Term()).value();
}

} // namespace

class OverwritesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFollowerStoresWhatItAcceptsAndStaysSound()
    {
        const std::vector<std::vector<Rule>> deviations{{Rule::ElectionRestriction},
                                                        {Rule::Copies1},
                                                        {Rule::VoteByIndex},
                                                        {Rule::TruncateOnConflictOnly},
                                                        {Rule::Votes1},
                                                        {Rule::ElectionRestriction, Rule::Copies1},
                                                        {Rule::MatchIsLastIndex, Rule::VoteByTerm}};
        int overwrites = 0;
        int shortLogs = 0;
        for (std::uint64_t seed = 1; seed <= testclass::sample(42U, 105U, 2'100U); ++seed) {
            Audit audit(chaosOf(seed, deviations.at(seed % deviations.size())));
            const QString problem = audit.play();
            QVERIFY2(problem.isEmpty(), qPrintable(QStringLiteral("seed %1, %2").arg(seed).arg(problem)));
            overwrites += audit.overwrites;
            shortLogs += audit.shortLogs;
        }
        qInfo("%d overwrites of committed entries, %d short logs", overwrites, shortLogs);
        QVERIFY(overwrites > 20 && shortLogs > 5);
    }

    void raftAsWrittenHasTheSameEvents()
    {
        for (std::uint64_t seed = 1; seed <= 6; ++seed) {
            LabOptions options = chaosOf(seed, {});
            const std::uint64_t today = played(options, lengthOfChaos)->hash();
            options.corrections[OldBehavior::KeepsCommitted] = Corrections::never;
            QCOMPARE(played(options, lengthOfChaos)->hash(), today);
        }
    }

    void theStateMachineKeepsWhatTheLogHasLost()
    {
        const page::LinkedRun run =
            *page::runOfLink("#run=" + oldScenario().toBase64(QByteArray::Base64UrlEncoding).toStdString());
        LabOptions options = run.options;
        options.corrections = {};
        const auto today = played(options, run.end);
        QCOMPARE(termAtFirst(*today), 2U);
        QCOMPARE(QString(ui::scene::machinesNotice(stateOf(*today))),
                 "The state machines differ\nS1: x = 1\nS2: no x");
    }

    void anOldRecordingReplaysAndItsForkOverwrites()
    {
        const auto old = trace::loadFile(pathOf("overwrite.raftlog.gz"))->store;
        QCOMPARE(termAtFirst(*old), 1U);
        QCOMPARE(replayStore(*old).reason, "");
        const Rebuilt fork = rebuildLab(*old, old->firstAtOrAfter(400ms) - 1, judges());
        fork.lab->runUntil(400ms);
        QVERIFY(fork.lab->give(command::Move{command::Move::Kind::Write, NodeId("S2"), {NodeId("S1")}}));
        fork.lab->runUntil(500ms);
        QCOMPARE(termAtFirst(*fork.lab->trace()), 2U);
        QCOMPARE(replayStore(*fork.lab->trace()).reason, "");
    }

    void aLinkIsPlayedAsItWasMade()
    {
        const page::LinkedRun old =
            *page::runOfLink("#run=" + oldScenario().toBase64(QByteArray::Base64UrlEncoding).toStdString());
        page::LinkedRun today = old;
        today.options.corrections = {};
        for (const auto& [run, term] : {std::pair(old, 1U), std::pair(today, 2U)}) {
            const page::LinkedRun opened = *page::runOfLink(*page::linkTo(run));
            QCOMPARE(termAtFirst(*played(opened.options, opened.end)), term);
        }
    }

    // Only the old follower reaches this goal.
    void anOldSubmissionKeepsItsGrade()
    {
        const QByteArray exercise = oldScenario().chopped(1) + R"(, "exercise": {"allow": ["kill"],
            "goal": [{"node": "S1", "log": [1]}, {"node": "S3", "up": false}], "forStudents": true}})";
        const Result<scenario::Scenario> lecturers = scenario::fromJson(exercise.toStdString());
        QVERIFY2(lecturers, lecturers ? "" : lecturers.error().message.c_str());
        for (const bool isOld : {true, false}) {
            course::Submission attempt{"a", *lecturers, {}, 0, {}};
            attempt.corrections[OldBehavior::KeepsCommitted] =
                isOld ? Corrections::never : Corrections::always;
            const auto assignment = course::assignFor(attempt, *lecturers, "a");
            const std::unique_ptr<Lab> lab = course::startLab(*assignment);
            QVERIFY(lab->give(command::KillNode{NodeId("S3")}));
            QString file = QString::fromStdString(
                toJson(course::submissionOf(*assignment, *lab->trace(), lab->trace()->size())));
            if (isOld)
                file.remove(QRegularExpression(QStringLiteral(R"(,\s*"overwritesFrom": \d+)")));
            const course::Grade grade =
                course::grade(*lecturers, *course::submissionFromJson(file.toStdString()));
            QCOMPARE(toString(grade.verdict), isOld ? "solved" : "unsolved");
        }
    }
};

RAFTARIUM_TEST(OverwritesTest, QCoreApplication)

} // namespace overwrites_test

#include "overwrites_test.moc"
