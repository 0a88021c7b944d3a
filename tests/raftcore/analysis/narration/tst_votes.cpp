// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/scenelabels.h"
#include "raftcore/analysis/narration/timerrace.h"
#include "raftcore/analysis/narration/viewpoint.h"
#include "raftcore/analysis/narration/votetable.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/history.h"
#include "tests/raftcore/analysis/narration/chaosrun.h"
#include "tests/raftcore/analysis/narration/rawvotes.h"
#include "tests/support/testclass.h"

#include <random>

namespace tst_votes {

using namespace raft;
using namespace std::chrono_literals;
using test::RawVotes;
using trace::ClusterState;
using ui::scene::VoteArrow;
using ui::scene::VoteCell;
using ui::scene::VoteColumn;
using ui::scene::VoteOutcome;
using ui::scene::VoteTable;
using Nodes = RawVotes::Nodes;

namespace {

struct IndexedRun {
    explicit IndexedRun(std::shared_ptr<const trace::TraceStore> events)
        : store(std::move(events))
        , indexer(store->header(), ui::annotatorFor(store->header()))
        , history(store)
    {
        indexer.catchUp(*store);
    }
    const ClusterState& last() { return history.stateAfter(store->size()); }

    std::shared_ptr<const trace::TraceStore> store;
    index::Indexer indexer;
    trace::History history;
};

// Each rule set, and each of them without one of the rules of elections.
RuleBook rulesFor(std::uint64_t seed)
{
    constexpr std::array broken{Rule::OneVoteATerm,    Rule::DurableVote,        Rule::ElectionRestriction,
                                Rule::CountVotersOnce, Rule::IgnoreStaleReplies, Rule::StrictMajority};
    RuleBook rules =
        rulesOf(std::array{RuleSet::Basic, RuleSet::Production, RuleSet::Figure2}.at(seed / 3 % 3));
    if (seed % 2 == 0)
        rules.set(broken.at(seed / 2 % broken.size()), false);
    return rules;
}

std::uint64_t seeds()
{
    return testclass::triesEverySeed() ? 600 : 60;
}

std::vector<VoteColumn> columnsOf(VoteTable& table, const IndexedRun& run, const ClusterState& state)
{
    table.moveTo(run.indexer.index(), state);
    std::vector<VoteColumn> columns;
    columns.reserve(table.size());
    for (std::size_t i = 0; i < table.size(); ++i)
        columns.push_back(table.column(i, state));
    return columns;
}

Nodes setOf(const std::vector<NodeId>& nodes)
{
    return {nodes.begin(), nodes.end()};
}

void checkTermCell(const VoteCell& cell, const NodeId& node, const VoteColumn& column, RawVotes& raw)
{
    using enum VoteCell::Kind;
    Nodes named;
    for (Term term = column.first; term <= column.last; term = term.next()) {
        const RawVotes::Voter voter =
            raw.terms.at(term).contains(node) ? raw.terms[term][node] : RawVotes::Voter();
        const Nodes& own = voter.granted.empty() ? voter.denied : voter.granted;
        named.insert(own.begin(), own.end());
        QCOMPARE(cell.kind == Twice, voter.granted.size() > 1);
        QCOMPARE(cell.kind == Voted || cell.kind == Itself, voter.granted.size() == 1);
        QCOMPARE(cell.kind == Denied, voter.granted.empty() && !voter.denied.empty());
        QVERIFY(cell.kind != NotAsked || !voter.wasAsked);
        QVERIFY(cell.kind != Asked || voter.wasAsked);
        QVERIFY((cell.kind != Down && cell.kind != Paused) || voter.wasAway);
        if (cell.kind == Voted && column.count == 1)
            QCOMPARE(cell.isMissed, !voter.received.contains(*own.begin()));
    }
    QVERIFY(cell.kind != Unknown);
    QVERIFY(setOf(cell.candidates) == named);
    if (cell.kind == Voted || cell.kind == Itself)
        QCOMPARE(cell.kind == Itself, named.contains(node));
}

void checkPreVoteCell(const VoteCell& cell, const NodeId& node, Term term, RawVotes& raw)
{
    QVERIFY(cell.kind != VoteCell::Kind::Twice);
    for (const NodeId& candidate : cell.candidates)
        QVERIFY((cell.kind == VoteCell::Kind::Denied ? raw.preDenials : raw.preGrants)[term].contains(
            {node, candidate}));
}

void checkOutcome(const VoteColumn& column, RawVotes& raw)
{
    for (Term term = column.first; term <= column.last; term = term.next())
        QVERIFY(setOf(column.outcome.winners) == raw.leaders[term]);
    if (column.outcome.kind != VoteOutcome::Kind::Split || column.count > 1)
        return;
    std::map<NodeId, int> votes;
    for (const auto& [node, voter] : raw.terms.at(column.first)) {
        for (const NodeId& candidate : voter.granted)
            ++votes[candidate];
    }
    std::vector<int> counts;
    counts.reserve(votes.size());
    for (const auto& [candidate, count] : votes)
        counts.push_back(count);
    std::ranges::sort(counts, std::greater());
    QVERIFY(counts.size() > 1);
    QVERIFY(QString(column.outcome.words)
                .simplified()
                .startsWith(QStringLiteral("split, %1 : %2").arg(counts[0]).arg(counts[1])));
}

void checkColumns(const std::vector<VoteColumn>& columns, const ClusterState& state, RawVotes& raw)
{
    std::vector<Term> terms;
    std::map<Term, std::size_t> preVotes;
    for (const VoteColumn& column : columns) {
        for (std::size_t row = 0; row < state.nodes.size(); ++row) {
            if (column.isPre)
                checkPreVoteCell(column.cells.at(row), state.nodes[row].id, column.first, raw);
            else
                checkTermCell(column.cells.at(row), state.nodes[row].id, column, raw);
        }
        if (column.isPre) {
            preVotes[column.first] = column.count;
            continue;
        }
        checkOutcome(column, raw);
        for (Term term = column.first; term <= column.last; term = term.next())
            terms.push_back(term);
    }
    QVERIFY(std::ranges::equal(terms, raw.terms, {}, {}, [](const auto& each) { return each.first; }));
    std::map<Term, std::size_t> unwon = raw.unwonPreVotes;
    std::erase_if(unwon, [](const auto& each) { return each.second == 0; });
    QVERIFY(preVotes == unwon);
}

void checkArrow(const VoteArrow& arrow, RawVotes& raw)
{
    using enum VoteArrow::Kind;
    const auto campaign = raw.campaigns.find(arrow.candidate);
    const bool runs = campaign != raw.campaigns.end() && campaign->second.isPre == arrow.isPre
        && campaign->second.term == (arrow.isPre ? arrow.term.next() : arrow.term);
    QCOMPARE(arrow.kind == Wasted, !runs);
    if (!runs) {
        QVERIFY(raw.terms[arrow.term][arrow.voter].granted.contains(arrow.candidate));
        QVERIFY(raw.leaders[arrow.term].empty());
        return;
    }
    const auto& [term, isPre, granted, denied, received] = campaign->second;
    const RawVotes::Voter voter = isPre ? RawVotes::Voter() : raw.terms[term][arrow.voter];
    QCOMPARE(arrow.kind == Received, std::ranges::count(received, arrow.voter) > 0);
    if (arrow.kind == Denied)
        QVERIFY(isPre ? raw.preDenials[term].contains({arrow.voter, arrow.candidate})
                      : voter.denied.contains(arrow.candidate));
    else
        QVERIFY(granted.contains(arrow.voter) || voter.granted.contains(arrow.candidate)
                || (isPre && raw.preGrants[term].contains({arrow.voter, arrow.candidate})));
}

void checkPicture(const ui::scene::Scene& scene, RawVotes& raw)
{
    for (const VoteArrow& arrow : scene.arrows)
        checkArrow(arrow, raw);
    QCOMPARE(scene.seats.size(), raw.campaigns.size());
    for (const ui::scene::Seats& seats : scene.seats) {
        const RawVotes::Campaign& campaign = raw.campaigns.at(seats.candidate);
        for (const Nodes* voters : {&campaign.granted, &campaign.denied}) {
            for (const NodeId& voter : *voters) {
                QVERIFY(!raw.configurations[seats.candidate].isVoter(voter)
                        || std::ranges::any_of(scene.arrows, [&](const VoteArrow& arrow) {
                               return arrow.voter == voter && arrow.candidate == seats.candidate
                                   && (arrow.kind != VoteArrow::Kind::Denied || voters == &campaign.denied);
                           }));
            }
        }
        const Configuration& members = raw.configurations[seats.candidate];
        QCOMPARE(seats.rows.size(), members.outgoing.empty() ? 1U : 2U);
        std::vector<NodeId> seated{seats.candidate};
        seated.insert(seated.end(), campaign.received.begin(), campaign.received.end());
        std::erase_if(seated, [&](const NodeId& id) { return std::ranges::count(members.voters, id) == 0; });
        seated.resize(std::min(seated.size(), seats.rows.back().needed));
        QVERIFY(seats.rows.back().taken == seated);
    }
}

// Calls `check` at the end of each instant in which a vote or a role may have changed.
void watchElections(IndexedRun& run, const std::function<void(const ClusterState&, RawVotes&)>& check)
{
    RawVotes raw;
    for (const NodeId& id : run.store->header().nodes)
        raw.configurations[id] = run.store->header().configuration;
    ClusterState state(run.store->header());
    bool hasNews = false;
    run.store->forEach(1, run.store->size(), [&](const trace::Event& event) {
        if (event.t > state.t && std::exchange(hasNews, false))
            check(state, raw);
        raw.take(event);
        state.apply(event);
        hasNews = hasNews || std::holds_alternative<VoteDecided>(event.body)
            || std::holds_alternative<RoleChanged>(event.body)
            || std::holds_alternative<trace::Started>(event.body)
            || (!raw.campaigns.empty() && event.n % 5 == 0);
        return !QTest::currentTestFailed();
    });
}

// Five nodes with the basic rules, whose elections the steps start. `more` adds to their cluster.
IndexedRun played(const std::string& steps,
                  const std::string& more = R"("electionsByHand": true, "rules": "basic")")
{
    const auto lesson =
        scenario::fromJson(R"({"scenario": 1, "title": "t", "cluster": {"nodes": 5, "delay": "10ms",
        "jitter": 0, "diskLatency": "1ms", )"
                           + more + R"(}, "steps": [)" + steps + "]}");
    if (!lesson)
        qFatal("%s", lesson.error().message.c_str());
    const auto result = scenario::run(*lesson, std::string(scenario::standard));
    if (!result)
        qFatal("%s", result.error().message.c_str());
    return IndexedRun(result->lab->trace());
}

// A line for each column: "3: itself|down|for S4 = S4 won".
QStringList linesOf(const IndexedRun& run, const ClusterState& state)
{
    VoteTable table;
    QStringList lines;
    for (const VoteColumn& column : columnsOf(table, run, state)) {
        QStringList cells;
        for (const VoteCell& cell : column.cells)
            cells << cell.words;
        lines << QString(column.title) + ": " + cells.join(u'|') + " = "
                + QString(column.outcome.words).simplified();
    }
    return lines;
}

const std::string splitVote = R"(
    {"do": [{"do": "kill", "node": "S5"}, {"do": "inflict", "fault": {"what": "cut", "from": ["S1"], "to": ["S3"]}}, {"do": "inflict", "fault": {"what": "cut", "from": ["S4"], "to": ["S2"]}},
            {"do": "time-out", "node": "S1"}, {"do": "time-out", "node": "S4"}]},
    {"until": {"after": "50ms"}})";

} // namespace

class VotesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachCellAgreesWithTheEvents()
    {
        std::set<VoteCell::Kind> cells;
        std::set<VoteOutcome::Kind> outcomes;
        bool hasFold = false;
        constexpr std::uint64_t rareSeed =
            263; // A node loses an unsent vote after it has spoken in a later term.
        for (std::uint64_t i = 0; i <= seeds() && !QTest::currentTestFailed(); ++i) {
            const std::uint64_t seed = i == 0 ? rareSeed : i;
            IndexedRun run(test::chaosRun(seed, rulesFor(seed)));
            VoteTable table;
            watchElections(run, [&](const ClusterState& state, RawVotes& raw) {
                const std::vector<VoteColumn> columns = columnsOf(table, run, state);
                checkColumns(columns, state, raw);
                QVERIFY2(!QTest::currentTestFailed(),
                         qPrintable(QStringLiteral("seed %1, event %2").arg(seed).arg(state.n)));
                for (const VoteColumn& column : columns) {
                    outcomes.insert(column.outcome.kind);
                    hasFold = hasFold || column.first != column.last;
                    for (const VoteCell& cell : column.cells) {
                        cells.insert(cell.kind);
                        // Raft as written never votes twice, unless a disk has lost what it had stored.
                        QVERIFY(cell.kind != VoteCell::Kind::Twice || seed % 2 == 0 || seed % 4 == 3);
                    }
                }
            });
        }
        using Cell = VoteCell::Kind;
        using Outcome = VoteOutcome::Kind;
        QVERIFY(hasFold);
        for (const Cell kind :
             {Cell::NotAsked, Cell::Paused, Cell::Down, Cell::Denied, Cell::Voted, Cell::Itself, Cell::Twice})
            QVERIFY2(cells.contains(kind), QByteArray::number(static_cast<int>(kind)));
        for (const Outcome kind : {Outcome::Open, Outcome::Won, Outcome::Split, Outcome::LogBehind,
                                   Outcome::RequestsLost, Outcome::LeaderAlive, Outcome::TooFewVotes})
            QVERIFY2(outcomes.contains(kind), QByteArray::number(static_cast<int>(kind)));
    }

    void eachArrowAndSeatAgreesWithTheEvents()
    {
        std::set<std::pair<VoteArrow::Kind, bool>> seen;
        for (std::uint64_t seed = 1; seed <= seeds() && !QTest::currentTestFailed(); ++seed) {
            IndexedRun run(test::chaosRun(seed, rulesFor(seed)));
            watchElections(run, [&](const ClusterState& state, RawVotes& raw) {
                const ui::scene::Scene scene = ui::scene::sceneOf(state, {});
                checkPicture(scene, raw);
                QVERIFY2(!QTest::currentTestFailed(),
                         qPrintable(QStringLiteral("seed %1, event %2").arg(seed).arg(state.n)));
                for (const VoteArrow& arrow : scene.arrows)
                    seen.insert({arrow.kind, arrow.isPre});
            });
        }
        QCOMPARE(seen.size(), 9U); // A pre-vote is never wasted.
    }

    void theGridDoesNotDependOnTheWayToItsMoment()
    {
        for (std::uint64_t seed = 1; seed <= seeds() / 3; ++seed) {
            IndexedRun run(test::chaosRun(seed, rulesFor(seed)));
            std::mt19937_64 random(seed);
            VoteTable moved;
            for (int jump = 0; jump < 30; ++jump) {
                const ClusterState& truth = run.history.stateAfter(random() % (run.store->size() + 1));
                const ClusterState state = jump / 10 == 1
                    ? ui::scene::stateKnownFrom({NodeId("S2")}, truth, run.store->header(), truth.t)
                    : truth;
                VoteTable fresh;
                QVERIFY(columnsOf(moved, run, state) == columnsOf(fresh, run, state));
            }
        }
    }

    void aNodeSeesOnlyTheVotesThatItGaveOrWasToldOf()
    {
        int told = 0;
        for (std::uint64_t seed = 1; seed <= seeds() / 3 && !QTest::currentTestFailed(); ++seed) {
            IndexedRun run(test::chaosRun(seed, rulesFor(seed)));
            const NodeId viewer("S2");
            VoteTable table;
            watchElections(run, [&](const ClusterState& truth, RawVotes& raw) {
                const ClusterState known =
                    ui::scene::stateKnownFrom({viewer}, truth, run.store->header(), truth.t);
                for (const VoteColumn& column : columnsOf(table, run, known)) {
                    for (std::size_t row = 0; row < known.nodes.size() && !column.isPre && column.count == 1;
                         ++row) {
                        const NodeId& node = known.nodes[row].id;
                        const VoteCell& cell = column.cells[row];
                        if (node == viewer || cell.kind == VoteCell::Kind::Unknown)
                            continue;
                        ++told;
                        QVERIFY(!cell.candidates.empty());
                        for (const NodeId& candidate : cell.candidates)
                            QVERIFY(candidate == viewer || candidate == node);
                        QVERIFY(cell.kind == VoteCell::Kind::Denied
                                    ? raw.terms[column.first][node].denied.contains(viewer)
                                    : raw.terms[column.first][viewer].answered.contains(node));
                    }
                }
                for (const VoteArrow& arrow : ui::scene::sceneOf(known, {}).arrows)
                    QVERIFY(arrow.voter == viewer ? arrow.kind == VoteArrow::Kind::Cast
                                                  : arrow.candidate == viewer);
            });
        }
        QVERIFY(told > 0);
    }

    void aSplitVoteNamesItsVotersAndItsCounts()
    {
        IndexedRun run = played(splitVote);
        QCOMPARE(linesOf(run, run.last()), QStringList{"1: itself|for S1|for S4|itself|down = split, 2 : 2"});
        const ui::scene::Scene scene = ui::scene::sceneOf(run.last(), {});
        QCOMPARE(QString(ui::scene::about(scene.seats.at(0))),
                 "S1 has 2 of the 3 votes that it needs: S1, S2.");
        QCOMPARE(QString(ui::scene::about(scene.seats.at(1))),
                 "S4 has 2 of the 3 votes that it needs: S4, S3.");
        QVERIFY(scene.nodeNotes.empty());
        const ClusterState known =
            ui::scene::stateKnownFrom({NodeId("S2")}, run.last(), run.store->header(), run.last().t);
        QCOMPARE(linesOf(run, known), QStringList{"1: itself|for S1|?|?|? = no known winner"});
    }

    void aVoteOutlastsItsCandidateUntilTheElectionEnds()
    {
        IndexedRun run =
            played(splitVote + R"(, {"do": [{"do": "kill", "node": "S1"}]}, {"until": {"after": "1ms"}})");
        const std::vector<VoteArrow> arrows = ui::scene::sceneOf(run.last(), {}).arrows;
        QCOMPARE(std::ranges::count(arrows,
                                    VoteArrow{NodeId("S2"), NodeId("S1"), Term(1), VoteArrow::Kind::Wasted}),
                 1);
        IndexedRun won = played(R"({"do": [{"do": "time-out", "node": "S1"}]}, {"until": {"after": "50ms"},
                                    "do": [{"do": "kill", "node": "S1"}]}, {"until": {"after": "1ms"}})");
        QVERIFY(ui::scene::sceneOf(won.last(), {}).arrows.empty());
    }

    void lostRepliesAndShortLogsAreNamed()
    {
        IndexedRun lost = played(R"({"do": [{"do": "time-out", "node": "S1"}]},
            {"until": {"after": "11500us"}, "do": [{"do": "inflict", "fault": {"what": "partition", "groups": [["S1"], ["others"]]}}]}, {"until": {"after": "50ms"}})");
        QCOMPARE(linesOf(lost, lost.last()),
                 QStringList{"1: itself|for S1|for S1|for S1|for S1 = votes lost"});
        IndexedRun behind =
            played(R"({"do": [{"do": "kill", "node": "S5"}, {"do": "time-out", "node": "S1"}]},
            {"until": {"after": "50ms"}, "do": [{"do": "append", "node": "S1", "entries": ["set x 1"]}]},
            {"until": {"after": "50ms"}, "do": [{"do": "kill", "node": "S1"}]},
            {"until": {"after": "50ms"}, "do": [{"do": "start", "node": "S5"}]},
            {"until": {"after": "1ms"}, "do": [{"do": "time-out", "node": "S5"}]},
            {"until": {"after": "50ms"}, "do": [{"do": "time-out", "node": "S5"}]}, {"until": {"after": "50ms"}})");
        QCOMPARE(linesOf(behind, behind.last()).last(),
                 "2: down|denied S5|denied S5|denied S5|itself = log is behind");
    }

    void aCrashUndoesAVoteThatWasNeitherStoredNorSent()
    {
        IndexedRun run = played(
            R"({"until": {"after": "5ms"}, "do": [{"do": "kill", "node": "S4"}, {"do": "kill", "node": "S5"},
                {"do": "stall-disk", "node": "S2"}, {"do": "lose-writes", "node": "S2"}, {"do": "time-out", "node": "S1"}]},
            {"until": {"after": "30ms"}, "do": [{"do": "kill", "node": "S2"}]},
            {"until": {"after": "1ms"}, "do": [{"do": "start", "node": "S2"}]}, {"until": {"after": "2ms"}})");
        QCOMPARE(linesOf(run, run.last()),
                 QStringList{"1: itself|vote undone|for S1|down|down = 2 of 3 votes"});
        QCOMPARE(ui::scene::sceneOf(run.last(), {}).arrows.size(), 1U);
    }

    void aCandidateThatCrashesIsTheReason()
    {
        IndexedRun run = played(R"({"do": [{"do": "time-out", "node": "S1"}]},
            {"until": {"after": "15ms"}, "do": [{"do": "kill", "node": "S1"}]}, {"until": {"after": "50ms"}})");
        QCOMPARE(linesOf(run, run.last()),
                 QStringList{"1: itself|for S1|for S1|for S1|for S1 = candidate crashed"});
        VoteTable table;
        trace::Event subject;
        QVERIFY(run.store->read(columnsOf(table, run, run.last()).front().outcome.subject, subject));
        QVERIFY(std::holds_alternative<trace::Stopped>(subject.body));
    }

    void aSecondVoteAndASecondLeaderLeadToTheirViolations()
    {
        cluster::LabOptions options;
        options.rules = rulesOf(RuleSet::Basic);
        options.rules.set(Rule::OneVoteATerm, false);
        options.electionsByHand = true;
        options.jitter = {};
        options.schedule = {{1ms, cluster::command::CutLink{NodeId("S1"), NodeId("S2")}, {}},
                            {1ms, cluster::command::CutLink{NodeId("S2"), NodeId("S1")}, {}},
                            {2ms, cluster::command::TimeOutNode{NodeId("S1")}, {}},
                            {3ms, cluster::command::TimeOutNode{NodeId("S2")}, {}}};
        std::vector<std::unique_ptr<cluster::EventObserver>> monitors;
        monitors.push_back(std::make_unique<scenario::MonitorObserver>());
        cluster::Lab lab(options, std::move(monitors));
        lab.runUntil(Time(100ms));
        IndexedRun run(lab.trace());
        QCOMPARE(linesOf(run, run.last()),
                 QStringList{"1: itself|itself|for S1 + S2|for S1 + S2|for S1 + S2 = leaders: S1 + S2"});
        VoteTable table;
        const VoteColumn column = columnsOf(table, run, run.last()).front();
        for (const std::uint64_t n : {column.outcome.subject, column.cells[2].event}) {
            trace::Event event;
            QVERIFY(run.store->read(n, event) && std::holds_alternative<trace::Violated>(event.body));
        }
        const ClusterState known =
            ui::scene::stateKnownFrom({NodeId("S5")}, run.last(), run.store->header(), run.last().t);
        QVERIFY(linesOf(run, known).front().endsWith("= leaders: S1 + S2"));
    }

    void hundredsOfAlikeTermsAreOneColumn()
    {
        IndexedRun run = played(R"({"do": [{"do": "time-out", "node": "S1"}]},
            {"until": {"after": "50ms"}, "do": [{"do": "inflict", "fault": {"what": "partition", "groups": [["S1", "S2", "S3"], ["S4", "S5"]]}}]},
            {"until": {"term": 400}, "within": "200s"})",
                                R"("rules": "basic")");
        const QStringList lines = linesOf(run, run.last());
        QCOMPARE(lines.size(), 3);
        QCOMPARE(lines[1], "2–399: not asked|not asked|not asked|itself or S5|itself or S4 = requests lost");
    }

    void failedPreVotesAreOneColumnAndTakeNoTerm()
    {
        IndexedRun run = played(
            R"({"until": {"leaders": 1}}, {"until": {"after": "200ms"}, "do": [{"do": "inflict", "fault": {"what": "partition", "groups": [["follower-2"], ["others"]]}}]},
            {"until": {"after": "9s"}})",
            R"("rules": "production")");
        VoteTable table;
        const VoteColumn last = columnsOf(table, run, run.last()).back();
        QVERIFY(last.isPre && last.count > 20 && last.first == run.last().highestTerm.next());
        QCOMPARE(QString(last.outcome.words), "requests lost");
    }

    void theRaceNamesTheNodeThatTimesOutNext()
    {
        int races = 0;
        for (std::uint64_t seed = 1; seed <= seeds() / 3; ++seed) {
            cluster::LabOptions options;
            options.seed = seed;
            options.firstElectionAfter = {};
            cluster::Lab lab(options);
            lab.runUntil(Time(1s));
            IndexedRun run(lab.trace());
            const ui::scene::TimerRace race =
                ui::scene::raceOf(run.history.stateAt(Time(50ms)), run.store->header(), Time(50ms));
            run.store->forEach(1, run.store->size(), [&](const trace::Event& event) {
                if (!std::holds_alternative<trace::TimerFired>(event.body))
                    return true;
                const auto next = std::ranges::find_if(race.bars, &ui::scene::TimerBar::isNext);
                races += next->node == event.node && next->left == event.t - Time(50ms) ? 1 : 0;
                return false;
            });
        }
        QCOMPARE(races, static_cast<int>(seeds() / 3));
    }

    void anElectionIsTheFocusUntilALeaderServes()
    {
        IndexedRun run = played(R"({"until": {"after": "50ms"}, "do": [{"do": "time-out", "node": "S1"}]},
            {"until": {"time": "1s"}, "do": [{"do": "inflict", "fault": {"what": "partition", "groups": [["S5"], ["others"]]}}]},
            {"until": {"time": "2s"}, "do": [{"do": "append", "node": "S1", "entries": ["set x 1"]}]},
            {"until": {"time": "3s"}, "do": [{"do": "kill", "node": "S1"}]}, {"until": {"after": "50ms"}})",
                                R"("rules": "basic")");
        QString views;
        for (const int ms : {10, 60, 150, 900, 1'900, 2'010, 2'900, 3'010})
            views += ui::scene::isElectionInFocus(run.history.stateAt(Time(ms * 1ms)), Time(ms * 1ms), {})
                ? u'V'
                : u'L';
        QCOMPARE(views, "VVVLVLVV");
    }
};

RAFTARIUM_TEST(VotesTest, QCoreApplication)

} // namespace tst_votes

#include "tst_votes.moc"
