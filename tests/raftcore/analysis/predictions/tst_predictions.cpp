// SPDX-License-Identifier: MIT
// The Lab judges what the judge predicts under many faults at once. RAFTARIUM_SEEDS=FIRST-LAST chooses other seeds,
// and a single seed prints its story.
#include <QtTest>

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/sides.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/leadership.h"
#include "tests/raftcore/analysis/predictions/moment.h"
#include "tests/support/testclass.h"

#include <map>
#include <set>

namespace predictions {

using trace::ClusterState;
using trace::NodeState;

namespace {

// Counts the statements by their kind, and keeps those that the Lab contradicts.
struct Tally {
    void judge(const char* kind, bool isTrue, const QString& statement)
    {
        ++judged[QLatin1String(kind)];
        if (!isTrue)
            wrong << QStringLiteral("seed %1, %2: %3").arg(seed).arg(QLatin1String(kind), statement);
    }

    std::uint64_t seed = 0;
    QMap<QString, int> judged;
    QStringList wrong;
};

// A statement about votes is about the present logs. Entries that are on their way can overtake it, and so can
// those of a rival that wins first.
bool hasLogChanged(const cluster::Lab& lab, std::uint64_t since, const NodeId& candidate)
{
    bool hasChanged = false;
    lab.trace()->forEach(since + 1, lab.trace()->size(), [&](const trace::Event& event) {
        const auto* role = std::get_if<RoleChanged>(&event.body);
        hasChanged = std::holds_alternative<EntryAppended>(event.body)
            || std::holds_alternative<SnapshotNoted>(event.body);
        return !hasChanged && (role == nullptr || role->to != Role::Leader || event.node != candidate);
    });
    return hasChanged;
}

// The label of a side speaks of that side alone.
std::unique_ptr<cluster::Lab> forkOfSide(const Moment& moment, const ClusterState& state,
                                         const ui::Side& side)
{
    auto lab = moment.fork();
    stopElections(*lab);
    std::vector<NodeId> nodes;
    for (const std::size_t i : side)
        nodes.push_back(state.nodes[i].id);
    (void)lab->give(command::Inflict{fault::Partition{"free", {nodes}}});
    return lab;
}

// A side has a majority if one of its nodes leads or can win, and then commits.
void judgeSides(const Moment& moment, Tally& tally)
{
    const ClusterState state = stateOf(*moment.fork());
    for (const ui::Side& side : ui::sidesOf(state)) {
        const ui::SideStanding standing = ui::standingOf(side, state);
        bool commits = false;
        bool isOvertaken = false;
        for (const std::size_t i : side) {
            const NodeId& id = state.nodes[i].id;
            const auto lab = forkOfSide(moment, state, side);
            const bool isLeader = leads(*lab, id) || winsElection(*lab, id);
            isOvertaken = isOvertaken || hasLogChanged(*lab, state.n, id);
            // A leader whose term is over can win the next one.
            commits =
                isLeader && (timeToCommit(*lab, id) || (winsElection(*lab, id) && timeToCommit(*lab, id)));
            if (commits)
                break;
        }
        if (commits == standing.hasMajority || !isOvertaken)
            tally.judge(standing.hasMajority ? "majority" : "no majority", commits == standing.hasMajority,
                        QString(ui::text::of(state.nodes[side.front()].id)) + u' ' + QString(standing.label));
    }
}

void judgeCommits(const Moment& moment, Tally& tally)
{
    const ClusterState state = stateOf(*moment.fork());
    for (const NodeState& node : state.nodes) {
        if (!node.up || node.role != Role::Leader)
            continue;
        const auto lab = moment.fork();
        stopElections(*lab);
        const bool commits = timeToCommit(*lab, node.id).has_value();
        const bool canCommit = raft::index::canCommit(state, node);
        // The leader may learn of a later term first, go on to its next configuration, or commit its own removal.
        const Raft* after = raftOf(*lab, node.id);
        const bool isOvertaken = after != nullptr
            && (after->currentTerm() > node.currentTerm || after->configuration() != node.configuration
                || (!leads(*lab, node.id) && after->commitIndex() > node.commitIndex));
        if (commits || !isOvertaken)
            tally.judge(canCommit ? "can commit" : "cannot commit", commits == canCommit,
                        ui::text::of(node.id));
    }
}

void judgeWinners(const Moment& moment, Tally& tally)
{
    const ClusterState state = stateOf(*moment.fork());
    for (const NodeState& node : state.nodes) {
        if (node.role == Role::Leader) // No command makes a leader campaign.
            continue;
        const auto lab = moment.fork();
        stopElections(*lab);
        const bool wins = winsElection(*lab, node.id);
        const bool canWin = raft::index::Judge(state).canWin(node).isPossible();
        if (!hasLogChanged(*lab, state.n, node.id))
            tally.judge(canWin ? "can win" : "cannot win", wins == canWin, ui::text::of(node.id));
    }
}

void printStory(const Moment& moment)
{
    const auto lab = moment.fork();
    lab->trace()->forEach(1, lab->trace()->size(), [&](const trace::Event& event) {
        if (const ui::Story story = ui::Narrator().tell(event); story.weight == ui::Weight::Headline)
            qInfo().noquote() << QString(ui::text::clock(event.t)) << QString(story.subject)
                              << QString(story.sentence);
        return true;
    });
}

// Sides and commits are quick to judge, and only one seed in 60 has a leader that lacks nothing but the replies.
constexpr auto smallSample = "1-80";
constexpr auto largeSample = "1-200";

void judgeSeeds(void (*judge)(const Moment&, Tally&), qsizetype kinds, const char* sample = smallSample)
{
    const QStringList range =
        qEnvironmentVariable("RAFTARIUM_SEEDS", QLatin1String(testclass::triesEverySeed() ? "1-500" : sample))
            .split(u'-');
    const std::uint64_t first = range.front().toULongLong();
    const std::uint64_t last = range.back().toULongLong();
    QVERIFY2(first >= 1 && first <= last, "RAFTARIUM_SEEDS must be FIRST-LAST");
    Tally tally;
    for (tally.seed = first; tally.seed <= last; ++tally.seed)
        judge(Moment(tally.seed), tally);
    if (first == last)
        printStory(Moment(first));
    qInfo() << tally.judged;
    for (const QString& each : std::as_const(tally.wrong))
        qWarning("%s", qPrintable(each));
    QCOMPARE(tally.wrong.size(), 0);
    if (!qEnvironmentVariableIsSet("RAFTARIUM_SEEDS"))
        QCOMPARE(tally.judged.size(), kinds);
}

} // namespace

class PredictionsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSideWithAMajorityCommits() { judgeSeeds(judgeSides, 2, largeSample); }
    void aLeaderThatCanCommitDoes() { judgeSeeds(judgeCommits, 2, largeSample); }
    void aNodeThatCanWinDoes() { judgeSeeds(judgeWinners, 2); }

    // The old voters that are cut off have stored the joint entry. It waits only for the leader's slow disk.
    void aLeaderThatLeavesJointConsensusNeedsOnlyTheNewVoters()
    {
        Tally tally;
        tally.seed = 794;
        judgeSides(Moment(tally.seed), tally);
        judgeCommits(Moment(tally.seed), tally);
        QCOMPARE(tally.wrong, QStringList());
        QCOMPARE(tally.judged.value("can commit"), 1);
    }

    // Its followers are a majority without it, but it stops at its next write.
    void aLeaderWithAFullDiskCannotCommit()
    {
        Tally tally;
        for (const std::uint64_t seed : {1274U, 1983U})
            judgeCommits(Moment(seed), tally);
        QCOMPARE(tally.wrong, QStringList());
        QCOMPARE(tally.judged.value("cannot commit"), 2);
    }

    // The joint configuration has not reached S2 and S3, so they go by the old one.
    void aSideGoesByTheConfigurationOfItsOwnNodes()
    {
        const auto run = scenario::run(*scenario::find("25-membership-joint"));
        QVERIFY(run);
        std::vector<scenario::Moment> captions = run->report.moments;
        std::erase_if(captions, [](const scenario::Moment& each) { return each.caption.empty(); });
        const ClusterState state = trace::History(run->lab->trace()).stateAfter(captions.at(1).n);
        QStringList labels;
        for (const ui::Side& side : ui::sidesOf(state))
            labels << ui::standingOf(side, state).label;
        QCOMPARE(labels, (QStringList{"no majority, 1 of 3 old and 3 of 5 new", "majority, 2 of 3"}));
    }
};

RAFTARIUM_TEST(PredictionsTest, QCoreApplication)

} // namespace predictions

#include "tst_predictions.moc"
