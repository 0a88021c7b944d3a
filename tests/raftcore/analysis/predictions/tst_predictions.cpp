// SPDX-License-Identifier: MIT
// The Lab judges what the picture, the toolbar and Why predict. RAFTARIUM_SEEDS=FIRST-LAST chooses other seeds,
// and a single seed prints its story.
#include <QtTest>

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/narration/sides.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/commitstatus.h"
#include "raftcore/analysis/why/questions.h"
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

// A moment as the views and Why see it.
struct View {
    explicit View(const Moment& moment)
        : lab(moment.fork())
        , state(stateOf(*lab))
        , index(ui::indexOf(*lab->trace()))
        , evidence(state, lab->now(), *lab->trace(), index)
    {
        evidence.prover = [this](const ui::why::Claim& claim) {
            ui::why::Proof proof = ui::why::prove(claim, *lab->trace()).value();
            for (const ui::why::Proof::Cause& cause : proof.causes) {
                if (claim.symptom.lasts())
                    blamed.insert(cause.change.without.begin(), cause.change.without.end());
            }
            return proof;
        };
    }

    std::unique_ptr<cluster::Lab> lab;
    ClusterState state;
    raft::index::RunIndex index;
    ui::why::Evidence evidence;
    std::set<std::uint64_t> blamed; // the commands whose faults Why has named for something that lasts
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

// The label of a side speaks of nodes and cut links only, so the fork has no other faults.
std::unique_ptr<cluster::Lab> forkOfSide(const Moment& moment, const ClusterState& state,
                                         const ui::Side& side)
{
    auto lab = moment.fork();
    stopElections(*lab);
    std::vector<NodeId> nodes;
    for (const std::size_t i : side)
        nodes.push_back(state.nodes[i].id);
    (void)lab->give(command::Inflict{fault::Partition{"free", {nodes}}});
    for (const trace::ActiveFault& active : state.faults) {
        if (!std::holds_alternative<fault::Partition>(active.fault)
            && !std::holds_alternative<fault::Cut>(active.fault)
            && !std::holds_alternative<fault::Down>(active.fault)
            && !std::holds_alternative<fault::Pause>(active.fault))
            (void)lab->give(command::Heal{active.id});
    }
    return lab;
}

// A side has a majority if one of its nodes leads or can win, and then commits.
void judgeSides(const Moment& moment, Tally& tally)
{
    const ClusterState state = stateOf(*moment.fork());
    for (const ui::Side& side : ui::sidesOf(state)) {
        const ui::Standing standing = ui::standingOf(side, state);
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
    const View view(moment);
    const ui::why::Answer answer = ui::why::answerTo({ui::why::Ask::Winners, {}, {}, {}}, view.evidence);
    for (const ui::why::Reason& reason : answer.reasons) {
        const auto* node = std::get_if<ui::NodeRef>(&reason.subject);
        if (node == nullptr || leads(*view.lab, node->node)) // No command makes a leader campaign.
            continue;
        const auto lab = moment.fork();
        stopElections(*lab);
        const bool wins = winsElection(*lab, node->node);
        const bool canWin = reason.weight == ui::why::Reason::Weight::Helps;
        if (!hasLogChanged(*lab, view.state.n, node->node))
            tally.judge(canWin ? "can win" : "cannot win", wins == canWin, reason.sentence);
    }
}

// The active faults, each with the nodes that it has stopped, as bits of a set.
class Faults {
public:
    using Set = unsigned;

    explicit Faults(const View& view)
    {
        std::map<std::uint64_t, std::vector<cluster::Command>> cures;
        for (const trace::ActiveFault& active : view.state.faults)
            cures[ui::why::commandOf(view.evidence, active)].emplace_back(command::Heal{active.id});
        for (const NodeState& node : view.state.nodes) {
            if (!node.up) {
                const std::uint64_t stopped = ui::why::notRunning(view.evidence, node).event;
                cures[ui::why::commandOf(view.evidence, {0, fault::Down{node.id}, {}, stopped})].emplace_back(
                    command::StartNode{node.id});
            }
        }
        m_cures.assign(cures.begin(), cures.end());
    }

    [[nodiscard]] Set all() const { return (1U << m_cures.size()) - 1; }
    [[nodiscard]] Set injectedBy(std::uint64_t command) const
    {
        const auto found =
            std::ranges::find_if(m_cures, [&](const auto& each) { return each.first == command; });
        return found == m_cures.end() ? 0 : 1U << (found - m_cures.begin());
    }
    [[nodiscard]] Set blamedIn(const View& view) const
    {
        Set named = 0;
        for (const std::uint64_t command : view.blamed)
            named |= injectedBy(command);
        return named;
    }
    void keepOnly(Set kept, cluster::Lab& lab) const
    {
        for (std::size_t i = 0; i < m_cures.size(); ++i) {
            for (const cluster::Command& cure : m_cures[i].second) {
                if ((kept >> i & 1U) == 0)
                    (void)lab.give(cure);
            }
        }
    }

private:
    std::vector<std::pair<std::uint64_t, std::vector<cluster::Command>>> m_cures;
};

// How the cluster does if only these faults stay.
using Outlook = std::function<Health(Faults::Set)>;

void judgeNamed(const Faults& faults, Faults::Set named, const Outlook& with, const QString& statement,
                Tally& tally)
{
    tally.judge("the trouble ends without the named faults", with(faults.all() & ~named) != Health::Stuck,
                statement);
    if (named == 0)
        return;
    tally.judge("the named faults are enough", with(named) != Health::Well, statement);
    // Of four crashes, any three may be enough. So a fault is needed if it tips the balance beside some of the others.
    for (Faults::Set fault = 1; fault <= named; fault <<= 1U) {
        if ((named & fault) == 0)
            continue;
        bool isNeeded = false;
        for (Faults::Set others = faults.all() + 1; !isNeeded && others-- > 0;)
            isNeeded = (others & fault) == 0 && with(others) < with(others | fault);
        tally.judge("a named fault is needed", isNeeded, statement);
    }
}

// Runs each experiment only once.
Outlook outlookOf(const Moment& moment, const Faults& faults, std::function<Health(cluster::Lab&)> examine)
{
    return [&moment, &faults, examine = std::move(examine),
            known = std::map<Faults::Set, Health>()](Faults::Set kept) mutable {
        if (!known.contains(kept)) {
            const auto lab = moment.fork();
            faults.keepOnly(kept, *lab);
            known[kept] = examine(*lab);
        }
        return known[kept];
    };
}

// Why is a cluster without a leader, if it stays so?
void judgeStandstill(const Moment& moment, Tally& tally)
{
    View view(moment);
    const Faults faults(view);
    const Outlook with = outlookOf(moment, faults, healthOf);
    const auto isStuck = [&with](Faults::Set kept) { return with(kept) == Health::Stuck; };
    if (trace::leaderInForce(view.state) != nullptr)
        return;
    const ui::why::Answer answer = ui::why::answerTo(ui::why::aboutCommitting(view.state), view.evidence);
    const Text toolbar = ui::why::commitStatusOf(view.state, view.lab->trace()->header()).reason;
    if (answer.verdict.contains("Too few voters") || answer.verdict.contains("No node can win")
        || toolbar.contains("running") || toolbar.contains("no majority"))
        tally.judge("no election can succeed", isStuck(faults.all()),
                    QString(toolbar) + u'\n' + QString(answer.toText()));
    if (isStuck(faults.all()) && !isStuck(0))
        judgeNamed(faults, faults.blamedIn(view), with, answer.toText(), tally);
}

// How does a fault affect the cluster? An answer that tells of trouble and names no other cause blames that fault.
void judgeEffect(const Moment& moment, Tally& tally)
{
    View view(moment);
    const NodeState* leader = trace::leaderInForce(view.state);
    if (leader == nullptr || view.state.faults.empty())
        return;
    const trace::ActiveFault& asked = view.state.faults.back();
    const ui::why::Answer answer =
        ui::why::answerTo({ui::why::Ask::Fault, ui::FaultRef{asked.id}, {}, {}}, view.evidence);
    if (!answer.pattern.contains("Commits are slow") && !answer.pattern.contains("cannot commit"))
        return;
    const auto commitTime = [id = leader->id](cluster::Lab& lab) -> Duration {
        stopElections(lab);
        (void)lab.give(command::AbortChange{});
        (void)timeToCommit(lab, id); // The first write may wait behind older ones.
        constexpr int writes = 12;   // Lost and reordered packets leave a single one to chance.
        Duration sum{};
        for (int i = 0; i < writes; ++i) {
            const auto took = timeToCommit(lab, id);
            if (!took)
                return writes * patience;
            sum += *took;
        }
        return sum;
    };
    const Duration now = commitTime(*moment.fork());
    const Faults faults(view);
    const Outlook with = outlookOf(moment, faults, [&](cluster::Lab& lab) {
        return 2 * commitTime(lab) <= now ? Health::Well : Health::Stuck;
    });
    // Only a clear case is judged. The leader may also lose its office as soon as it hears the others.
    const auto healed = moment.fork();
    faults.keepOnly(0, *healed);
    if (4 * commitTime(*healed) > now)
        return;
    const Faults::Set named = faults.blamedIn(view);
    judgeNamed(faults, named != 0 ? named : faults.injectedBy(ui::why::commandOf(view.evidence, asked)), with,
               answer.toText(), tally);
}

void printStory(const Moment& moment)
{
    const View view(moment);
    view.lab->trace()->forEach(1, view.state.n, [&](const trace::Event& event) {
        if (const ui::Story story = view.evidence.narrator().tell(event);
            story.weight == ui::Weight::Headline)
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
    void theCausesOfAStandstillAreNamed() { judgeSeeds(judgeStandstill, 4); }
    void theCausesOfSlowCommitsAreNamed() { judgeSeeds(judgeEffect, 3); }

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
