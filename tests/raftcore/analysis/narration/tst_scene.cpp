// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/logstrip.h"
#include "raftcore/analysis/narration/scenelabels.h"
#include "raftcore/scenario/soak/chaosplan.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/testclass.h"

#include <set>

namespace tst_scene {

using namespace raft;
using namespace std::chrono_literals;
using trace::ClusterState;
using trace::NodeState;
using ui::scene::LogPiece;

namespace {

// Calls `check` after each event of a run with random faults, membership changes and snapshots.
void watchRun(std::uint64_t seed, const std::function<void(const trace::Event&, const ClusterState&)>& check)
{
    const soak::ChaosOptions chaos{.seed = seed, .length = 3s, .most = 1s};
    std::vector<soak::Operation> plan = soak::planChaos(chaos);
    std::ranges::copy(soak::planClients(chaos), std::back_inserter(plan));
    cluster::LabOptions options;
    options.seed = seed;
    options.snapshotEntries = 20;
    options.keptEntries = seed % 3 * 4;
    options.rules = rulesOf(seed % 2 == 0 ? RuleSet::Basic : RuleSet::Production);
    options.schedule = soak::scheduleOf(plan);
    cluster::Lab lab(options);
    lab.runUntil(Time(3s));
    ClusterState state(lab.trace()->header());
    lab.trace()->forEach(1, lab.trace()->size(), [&](const trace::Event& event) {
        state.apply(event);
        check(event, state);
        return !QTest::currentTestFailed();
    });
}

std::uint64_t seeds()
{
    return testclass::triesEverySeed() ? 60 : 12;
}

EntryPtr entryOf(const Configuration& members)
{
    Entry entry;
    entry.term = Term(1);
    entry.type = EntryType::Configuration;
    entry.data = encodeConfiguration(members);
    return std::make_shared<const Entry>(entry);
}

QStringList cardsOf(const ui::scene::Scene& scene)
{
    QStringList cards;
    for (const ui::scene::Notice& notice : scene.notices)
        cards << notice.words;
    for (const trace::ClientRequestView* asked : scene.requests)
        cards << QString::number(asked->event);
    for (const ui::scene::SideLabel& side : scene.sides)
        cards << side.standing.label;
    cards.removeAll(QString());
    return cards;
}

QStringList labelsOfFocus(const ui::scene::Scene& scene)
{
    QStringList labels;
    for (const auto& [node, note] : scene.nodeNotes)
        labels << note;
    for (const auto& [packet, name] : scene.packetNames)
        labels << name;
    for (const ui::scene::LogNote& note : scene.logNotes)
        labels << note.words;
    if (scene.strip)
        labels << scene.strip->title << scene.strip->check << scene.strip->conflict;
    labels.removeAll(QString());
    return labels;
}

std::vector<NodeId> idsOf(std::initializer_list<const char*> names)
{
    return {names.begin(), names.end()};
}

} // namespace

class SceneTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRowOfEntriesFitsAndHasNoGapInItsMiddle()
    {
        int gaps = 0;
        int snapshots = 0;
        const auto check = [&](const trace::Event& event, const ClusterState& state) {
            if (event.n % 37 != 0 || !state.violations.empty())
                return;
            for (const NodeState& node : state.nodes) {
                const auto cells = static_cast<double>(4 + event.n % 9);
                Index next(1);
                double width = 0;
                for (const LogPiece& piece : ui::scene::stripOf(node, {cells, 0.31})) {
                    QCOMPARE(piece.first, std::exchange(next, piece.last.next()));
                    width += piece.width;
                    const bool isGap = piece.kind == LogPiece::Kind::Gap;
                    QVERIFY(piece.kind == LogPiece::Kind::Entry || piece.first == Index(1));
                    QVERIFY(!isGap || piece.last < node.log.lastIndex());
                    gaps += isGap ? 1 : 0;
                    snapshots += piece.kind == LogPiece::Kind::Snapshot ? 1 : 0;
                }
                QCOMPARE(next, node.log.lastIndex().next());
                QVERIFY(width <= cells + 1e-9);
            }
        };
        for (std::uint64_t seed = 1; seed <= seeds() && !QTest::currentTestFailed(); ++seed)
            watchRun(seed, check);
        QVERIFY(gaps > 0 && snapshots > 0);
    }

    void aNodeShowsTheDenialThatItHasDecided()
    {
        std::set<QString> reasons;
        const auto check = [&](const trace::Event& event, const ClusterState& state) {
            const auto* decided = std::get_if<VoteDecided>(&event.body);
            if (decided == nullptr || decided->candidate == event.node)
                return;
            const NodeState& voter = *state.node(event.node);
            const NodeState& candidate = *state.node(decided->candidate);
            const QString note = ui::scene::noteOf(voter, state);
            const QString name = ui::text::of(candidate.id);
            const QString denial = note.contains("denied ")
                ? note.sliced(note.indexOf("denied ")).section(u'\n', 0, 1)
                : QString();
            QVERIFY(!decided->granted || decided->term != candidate.currentTerm || decided->pre
                    || candidate.role != Role::Candidate || !denial.startsWith("denied " + name));
            if (decided->granted || decided->pre || candidate.role != Role::Candidate
                || decided->term != candidate.currentTerm || !denial.startsWith("denied " + name))
                return;
            reasons.insert(denial.section(u'\n', 1).remove(name));
            QCOMPARE(denial.endsWith(name + "'s log is behind)"),
                     std::holds_alternative<why::LogBehind>(decided->why));
            QCOMPARE(denial.endsWith("(one vote per term)"),
                     std::holds_alternative<why::AlreadyVoted>(decided->why));
        };
        for (std::uint64_t seed = 1; seed <= seeds() && !QTest::currentTestFailed(); ++seed)
            watchRun(seed, check);
        QVERIFY(reasons.contains("('s log is behind)") && reasons.contains("(one vote per term)"));
    }

    void theFocusGetsItsLabelsAndMovesNoCard()
    {
        using ui::scene::Focus;
        std::set<QString> seen;
        const auto check = [&](const trace::Event& event, const ClusterState& state) {
            if (event.n % 23 != 0)
                return;
            const trace::Header header;
            ui::scene::Viewing viewing;
            viewing.playhead = event.t;
            viewing.isSlow = viewing.client = true;
            viewing.logs = {2, true};
            viewing.header = &header;
            const ui::scene::Scene usual = ui::scene::sceneOf(state, viewing);
            const NodeState& node = state.nodes[event.n % state.nodes.size()];
            viewing.focus = Focus{Focus::Source::User, {node.id}};
            const ui::scene::Scene chosen = ui::scene::sceneOf(state, viewing);
            QCOMPARE(cardsOf(chosen), cardsOf(usual));
            if (const QString note = ui::scene::noteOf(node, state); !note.isEmpty())
                QVERIFY(QString(chosen.nodeNotes.at(node.id)).endsWith(note));
            for (const ui::scene::Scene* scene : {&usual, &chosen}) {
                QStringList labels = labelsOfFocus(*scene);
                seen.insert(labels.begin(), labels.end());
                QVERIFY2(labels.size() + cardsOf(*scene).size() <= 6,
                         qPrintable((labels + cardsOf(*scene)).join(u'|')));
                QCOMPARE(labels.removeDuplicates(), 0);
            }
        };
        for (std::uint64_t seed = 1; seed <= seeds() && !QTest::currentTestFailed(); ++seed)
            watchRun(seed, check);
        for (const char* part : {"AppendEntries from", "prevLogTerm matches", "a majority is", "keeps for",
                                 "lost: ", "denied S"})
            QVERIFY2(std::ranges::any_of(seen,
                                         [&](const QString& label) { return label.contains(QString(part)); }),
                     part);
    }

    void eachRoundOfPreVotesBeginsWithoutAnswers()
    {
        int laterRounds = 0;
        const auto check = [&](const trace::Event& event, const ClusterState& state) {
            const auto* decided = std::get_if<VoteDecided>(&event.body);
            if (decided == nullptr || decided->candidate != event.node || !decided->pre)
                return;
            const NodeState& node = *state.node(event.node);
            laterRounds += node.roleSince < event.t ? 1 : 0;
            for (const trace::VoteView& vote : node.votes)
                QVERIFY(vote.standing == trace::VoteStanding::Unknown);
        };
        for (std::uint64_t seed = 1; seed <= seeds() && !QTest::currentTestFailed(); ++seed)
            watchRun(seed, check);
        QVERIFY(laterRounds > 0);
    }

    void aCandidateThatIsLeavingDoesNotCountItself()
    {
        trace::Header header;
        header.nodes = idsOf({"S1", "S2", "S3", "S4"});
        ClusterState state(header);
        for (NodeState& node : state.nodes) {
            node.up = true;
            node.configuration = Configuration::ofVoters(idsOf({"S2", "S3", "S4"}));
        }
        NodeState& leaving = state.nodes[0];
        leaving.role = Role::Candidate;
        leaving.votes = {{NodeId("S2"), trace::VoteStanding::Granted}};
        QCOMPARE(QString(ui::scene::noteOf(leaving, state)), "not a member");
        QCOMPARE(QString(ui::scene::about(ui::scene::seatsOf(state).at(0))),
                 "S1 has 1 of the 2 votes that it needs: S2.");
    }

    void jointConsensusCountsTheOldAndTheNewVotersApart()
    {
        trace::Header header;
        header.nodes = idsOf({"S1", "S2", "S3", "S4", "S5"});
        ClusterState state(header);
        const Configuration joint{idsOf({"S3", "S4", "S5"}), idsOf({"S1", "S2", "S3"}), {}};
        for (NodeState& node : state.nodes) {
            node.up = true;
            node.configuration = joint;
            node.log.append(entryOf(joint));
        }
        QCOMPARE(QString(ui::scene::jointNotice(state, true)),
                 "Joint consensus\nOld (S1, S2, S3); a majority is 2\nNew (S3, S4, S5); a majority is 2");
        NodeState& first = state.nodes[0];
        first.role = Role::Candidate;
        first.votes = {{NodeId("S3"), trace::VoteStanding::Granted},
                       {NodeId("S4"), trace::VoteStanding::GrantedInFlight}};
        QCOMPARE(QString(ui::scene::noteOf(first, state)), "old voter");
        QCOMPARE(QString(ui::scene::about(ui::scene::seatsOf(state).at(0))),
                 "(old) S1 has 2 of the 2 votes that it needs: S1, S3.\n"
                 "(new) S1 has 1 of the 2 votes that it needs: S3.");

        first.role = Role::Leader;
        first.durableIndex = Index(1);
        first.progress.resize(2);
        first.progress[0].peer = NodeId("S2");
        first.progress[0].match = Index(1);
        first.progress[1].peer = NodeId("S4");
        QCOMPARE(QString(ui::scene::jointNotice(state, true)),
                 "Joint consensus on entry 1\nOld (S1, S2, S3): 2 copies; a majority is 2\nNew (S3, S4, S5): "
                 "0 copies; a majority is 2");
        QStringList notes;
        for (const NodeState& node : state.nodes)
            notes << ui::scene::noteOf(node, state);
        QCOMPARE(notes.join(u'|'), "old voter|old voter|old and new voter|new voter|new voter");
        state.nodes[1].configuration = Configuration::ofVoters(joint.outgoing);
        QVERIFY(ui::scene::noteOf(state.nodes[1], state).isEmpty());

        QCOMPARE(QString(ui::scene::wordsOf(*entryOf(joint))), "C_old,new");
        QCOMPARE(QString(ui::scene::wordsOf(*entryOf({joint.voters, {}, {}}))), "C_new");
        QCOMPARE(QString(ui::scene::wordsOf(*entryOf({joint.outgoing, {}, idsOf({"S4"})}))), "C_learners");
    }
};

RAFTARIUM_TEST(SceneTest, QCoreApplication)

} // namespace tst_scene

#include "tst_scene.moc"
