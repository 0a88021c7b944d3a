// SPDX-License-Identifier: MIT
// Asks every offered question at moments of seeded runs, and verifies each claim of each answer.
// RAFTARIUM_SEEDS=FIRST-LAST chooses other seeds, and RAFTARIUM_PRINT_ANSWERS=1 prints the answers.
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/runner.h"
#include "tests/raftcore/analysis/why/runs.h"
#include "tests/raftcore/analysis/why/verifiers.h"
#include "tests/support/testclass.h"

#include <set>

namespace whyclaims {

using namespace std::chrono_literals;
using ui::why::Account, ui::why::Symptom, whyruns::claimsOf;

namespace {

#define NETWORK "--seed 1 --delay 12ms --jitter 3ms --disk-latency 5ms "
#define SITES                                                                                                \
    "--delay 1ms --disk-latency 2ms --data-center a=S1+S2 --data-center b=S3+S4 --data-center c=S5 "         \
    "--data-center-delay 30ms --data-center-delay 10ms,between=a+b "

struct Run {
    const char* options; // of `raftarium-cli lab`
    int atMs;
};

// Each has a kind of claim that few seeds have.
// clang-format off
constexpr Run rareRuns[] = {
    {SITES, 500},
    {SITES "--kill a@400ms", 600},
    {SITES "--link-delay 20ms@300ms --offset 5ms,to=S1@300ms", 600},
    {"--nodes 1 --data-center a=S1", 100},
    {NETWORK "--nodes 3 --rules basic --off durableEntries --disk-stall followers@200ms --write x@210ms,node=leader", 260},
    {NETWORK "--change copies=4 --kill S1@300ms --kill S2@300ms", 1500},
    {NETWORK "--rules basic --change copies=2 --partition S4,S1|others@300ms --write x@900ms,node=S4", 1000},
    {NETWORK "--nodes 3 --disk-rot S1@200ms --kill S1@300ms --restart S1@350ms --disk-full leader@390ms", 400},
    {NETWORK "--nodes 3 --wipe S1@300ms --wipe S2@300ms --heal-at 400ms", 800},
    {NETWORK "--nodes 3 --wipe S1@300ms --wipe S2@300ms --heal-at 400ms --force-recovery 800ms", 801},
    {NETWORK "--nodes 3 --election 40ms-80ms --heartbeat 10ms --delay 1ms --jitter 0ms --disk-latency 0ms --add S4@200ms --kill S4@210ms --members S1,S2,S3,S4@220ms", 9000},
    {NETWORK "--nodes 3 --rules basic", 3},
    {NETWORK "--nodes 3 --rules basic", 25},
    {NETWORK "--nodes 3 --rules basic --rule-packet drop,types=request_vote_res,count=2@0s", 60},
    {NETWORK "--nodes 3 --rules basic --elections-by-hand on@200ms --kill leader@300ms", 400},
    {NETWORK "--nodes 3 --rules basic --cut S3->S1@200ms --cut S1->S3@200ms", 1500},
    {NETWORK "--nodes 3 --rule-packet drop,types=append_entries_res@100ms", 1500},
    {NETWORK "--nodes 3 --rules basic --isolate leader@200ms --write a@210ms,node=S3 --write b@700ms,node=leader", 800},
    {NETWORK "--nodes 3 --rules basic --isolate leader@200ms --write a@210ms,node=S3", 600},
    {NETWORK "--nodes 3 --add S4@200ms --kill S4@210ms --members S1,S2,S3,S4@220ms", 400},
    {NETWORK "--rules basic --link-delay 160ms@1s --kill-leader-at 1.2s", 2800},
    {NETWORK "--snapshot-entries 20 --kept-entries 2 --append 40/s --kill S1,for=1500ms@300ms", 1830},
    {NETWORK "--rules basic --seed 208 --isolate follower-1,for=800ms@1s", 1950},
    {NETWORK R"(--nodes 3 --isolate S2@200ms --write "set x 2@300ms,node=S3" --read "get x@400ms,node=S2,mode=local")", 410},
    {NETWORK "--nodes 7 --rules basic --seed 8237 --partition S1,S2,S3|others@800ms --append 4/s --heal-at 1.8s", 1900},
    {NETWORK "--nodes 3 --disk-slow followers=400ms@200ms --write x@300ms", 450},
    {NETWORK "--nodes 3 --rules basic --election 150ms-155ms --kill leader@200ms", 900},
    {NETWORK "--rules basic --partition S4,S5|others@1s", 1250},
    {NETWORK "--nodes 3 --rules basic --isolate follower-1@0.3s --heal-at 1s", 1600},
    {NETWORK "--nodes 3 --write x@300ms,node=S3 --rule-packet drop,types=append_entries_res,count=4@310ms", 335},
    {NETWORK "--nodes 3 --pause-node leader,for=500ms,every=700ms@200ms", 1500},
    {NETWORK "--nodes 3 --rules basic --isolate S1@200ms --append 5/s", 4000},
    {NETWORK "--nodes 3 --rules basic --rule-packet drop,types=heartbeat,to=S1@200ms --append 40/s", 700},
    {NETWORK "--nodes 3 --members-single S1,S2@200ms", 900},
    {NETWORK "--nodes 3 --append 20/s --cut S3->S1@200ms", 900},
    {NETWORK "--nodes 3 --disk-full leader,for=100ms@200ms --disk-full S1,for=100ms@400ms", 900},
    {"--nodes 3 --election 1s-2s --kill leader@200ms", 3000},
    {NETWORK "--append 40/s --disk-stall leader@200ms", 900},
    {NETWORK "--nodes 3 --append 40/s,node=leader --disk-stall S1@200ms --skew S2=1s@300ms --crash-at S2:snapshot-installed@400ms", 900},
};
// clang-format on

Scene sceneOf(const QString& options, Time at)
{
    std::unique_ptr<cluster::Lab> lab;
    whyruns::record(options, at, lab, true, scenario::monitors());
    if (!lab)
        qFatal("%s", qPrintable(options));
    return {lab->trace(), lab->trace()->size(), at};
}

Account firstAccount(In scene, const ui::Subject& subject = {})
{
    const raft::index::RunIndex index = ui::indexOf(*scene.run);
    ui::why::Evidence evidence(scene.state, scene.now, *scene.run, index);
    evidence.prover = ui::why::proverFor(*scene.run);
    return ui::why::accountFor(ui::why::questionsFor(subject, evidence).front(), evidence);
}

// The cluster, each node and fault, the entries at which something changes, and a sample of the rest.
std::vector<ui::Subject> subjectsOf(In s, test::Prng& random)
{
    std::vector<ui::Subject> all{{}};
    const auto anyOf = [&](const auto& list) -> decltype(auto) {
        return *std::next(list.begin(), static_cast<std::ptrdiff_t>(random.below(list.size())));
    };
    for (const NodeState& node : s.state.nodes) {
        all.emplace_back(ui::NodeRef{node.id});
        for (const Index index :
             {Index(1), node.commitIndex, node.commitIndex.next(), node.log.lastIndex().next()})
            all.emplace_back(ui::EntryRef{node.id, index});
    }
    constexpr std::size_t maxEnded = 4; // A fault that repeats has many rounds.
    for (std::size_t ended = 0; const std::uint64_t n : s.find<FaultBegan>({})) {
        const FaultId id = s.as<FaultBegan>(n)->id;
        if (std::ranges::count(s.state.faults, id, &ActiveFault::id) > 0 || ended++ < maxEnded)
            all.emplace_back(ui::FaultRef{id});
    }
    if (const ui::LinkRef link{anyOf(s.state.nodes).id, anyOf(s.state.nodes).id}; link.from != link.to)
        all.emplace_back(link);
    if (!s.state.inFlight.empty())
        all.emplace_back(ui::PacketRef{s.state.inFlight.begin()->first});
    if (!s.state.requests.empty())
        all.emplace_back(ui::EventRef{anyOf(s.state.requests).event});
    std::map<std::size_t, std::vector<std::uint64_t>> byKind;
    for (const Event& event : s.events)
        byKind[event.body.index()].push_back(event.n);
    for (const auto& [kind, events] : byKind)
        all.emplace_back(ui::EventRef{anyOf(events)});
    return all;
}

} // namespace

class ClaimsTest : public QObject {
    Q_OBJECT

    // Returns the number of words of each answer. The first one is what Why shows when it is opened.
    std::vector<qsizetype> askEverything(Scene scene, const QString& name, bool usesLab = true)
    {
        const raft::index::RunIndex index = ui::indexOf(*scene.run);
        ui::why::Evidence evidence(scene.state, scene.now, *scene.run, index);
        if (usesLab)
            evidence.prover = ui::why::proverFor(*scene.run);
        test::Prng random(scene.state.n);
        std::vector<ui::why::Question> asked;
        std::vector<Claim> verified;
        std::vector<qsizetype> lengths;
        for (const ui::Subject& subject : subjectsOf(scene, random)) {
            for (const ui::why::Question& question : ui::why::questionsFor(subject, evidence)) {
                if (std::ranges::contains(asked, question)
                    || (!asked.empty() && testclass::leavesOut(m_questions++, 5)))
                    continue;
                scene.question = asked.emplace_back(question);
                const Account account = ui::why::accountFor(question, evidence);
                const ui::why::Answer answer = ui::why::inWords(account, question, evidence);
                const QString text = answer.toText();
                const QString where = name + " at " + QString(ui::text::clock(scene.now)) + u'\n' + text;
                lengths.push_back(text.simplified().count(u' ') + 1);
                if (qEnvironmentVariableIsSet("RAFTARIUM_PRINT_ANSWERS"))
                    std::printf("\n# %s\n", qPrintable(where));
                if ((!account.verdict && question.ask != ui::why::Ask::Fate)
                    || account.reasons.size() > Account::maxReasons)
                    m_wrong << "Not in form: " + where;
                if (scene.state.rules().votesToWin() + scene.state.rules().copiesToCommit() > 0
                    && scene.state.rules().isOn(Rule::StrictMajority) && scene.state.violationCount == 0
                    && !scene.state.members()->isJoint()
                    && text.contains(
                        QRegularExpression(QStringLiteral("(?<!toward )(a|no|Strict) majority(?! of both)"))))
                    m_wrong << "Not the count that is needed: " + where;
                for (const Claim& claim : claimsOf(account)) {
                    if (std::ranges::count(verified, claim) == 0
                        && (usesLab || claim.kind->sort == ClaimKind::Fact)
                        && verify(scene, verified.emplace_back(claim)) == false)
                        m_wrong << "False: " + QString(ui::why::inWords(claim, evidence).sentence) + u'\n'
                                + where;
                }
            }
        }
        return lengths;
    }

    std::vector<qsizetype> askAboutSeed(std::uint64_t seed)
    {
        test::Prng random(seed);
        const QString options = whyruns::generatedOptions(random);
        const Time at = 1400ms + Duration(random.below(900'000));
        return askEverything(sceneOf(options, at), QStringLiteral("seed %1: %2").arg(seed).arg(options));
    }

    void askAboutChangedLine(std::uint64_t seed)
    {
        const RuleInfo& change = allChanges().at(seed % allChanges().size());
        test::Prng random(seed);
        const QString options = whyruns::generatedOptions(random) + " --change " + QString(Text(change.name));
        if (isWorthOffering(change.rule, 5))
            askEverything(sceneOf(options, 1400ms + Duration(random.below(900'000))),
                          QStringLiteral("seed %1: %2").arg(seed).arg(options));
    }

    Truth verify(In scene, const Claim& claim)
    {
        const Truth truth = m_verifiers.at(claim.kind)(scene, claim);
        ++(truth ? m_decided : m_undecided).at(claim.kind->sort);
        if (truth == true)
            m_confirmed.insert(claim.kind);
        return truth;
    }

    Verifiers m_verifiers;
    std::set<const ClaimKind*> m_confirmed;
    std::array<int, 4> m_decided{}, m_undecided{}; // by sort
    QStringList m_wrong;
    int m_questions = 0;

private Q_SLOTS:
    void initTestCase()
    {
        for (const ClaimKind* kind : ui::why::allClaimKinds())
            QVERIFY2(m_verifiers.contains(kind), kind->sentence.one);
    }

    void cleanup()
    {
        for (const QString& each : std::as_const(m_wrong))
            qWarning("%s", qPrintable(each));
        QCOMPARE(std::exchange(m_wrong, {}).size(), 0);
    }

    void seededRuns()
    {
        const QStringList range =
            qEnvironmentVariable("RAFTARIUM_SEEDS", QLatin1String(testclass::sample("1-6", "1-24", "1-200")))
                .split(u'-');
        std::vector<qsizetype> first;
        std::vector<qsizetype> all;
        for (std::uint64_t seed = range.front().toULongLong(); seed <= range.back().toULongLong(); ++seed) {
            const std::vector<qsizetype> lengths = askAboutSeed(seed);
            first.push_back(lengths.front());
            all.insert(all.end(), lengths.begin(), lengths.end());
        }
        QVERIFY2(!first.empty(), "RAFTARIUM_SEEDS must be FIRST-LAST");
        std::ranges::sort(first);
        std::ranges::sort(all);
        qInfo() << all.size() << "answers. Median words:" << all[all.size() / 2]
                << "and of first answers:" << first[first.size() / 2] << "Longest:" << all.back();
        qInfo("Decided: %d facts, %d predictions, %d causes, %d pieces of advice. Undecided: %d predictions.",
              m_decided[0], m_decided[1], m_decided[2], m_decided[3], m_undecided[1]);
        QVERIFY(first[first.size() / 2] <= 90);
        QVERIFY(all.back() <= 150);
    }

    // Each change of five nodes comes once, and most of them lead to violations.
    void changedLines()
    {
        for (std::uint64_t seed = 0; seed < allChanges().size() * (testclass::triesEverySeed() ? 8 : 1);
             seed += testclass::triesFewSeeds() ? 4U : 1U)
            askAboutChangedLine(seed);
    }

    void momentsAfterAViolation()
    {
        for (const char* broken : {"--off electionRestriction", "--change voteByTerm", "--change copies=1",
                                   "--change leaderStays"}) {
            const QString options =
                QLatin1String(NETWORK "--nodes 3 --rules basic --write a@200ms --isolate S1,for=600ms@300ms "
                                      "--write b@350ms,node=leader --isolate leader,for=640ms@860ms "
                                      "--write c@870ms,node=S3 --append 4/s@880ms ")
                + QLatin1String(broken);
            const Scene whole = sceneOf(options, 2500ms);
            const auto violations = whole.find<Violated>({});
            QVERIFY2(!violations.empty(), broken);
            for (const Duration later : {21ms, 400ms})
                askEverything(
                    sceneOf(options, std::max<Time>(whole.event(violations.front()).t, 880ms) + later),
                    options);
        }
    }

    void rareSituations()
    {
        for (const Run& run : rareRuns)
            askEverything(sceneOf(QLatin1String(run.options), run.atMs * 1ms), QLatin1String(run.options));
    }

    void aFaultWhoseOutageIsStillToCome()
    {
        const auto run =
            sceneOf(QLatin1String(NETWORK "--nodes 3 --link-delay 200ms@1s --write x@1.06s,node=S3"), 2s).run;
        askEverything({run, run->firstAtOrAfter(1050ms) - 1, 1050ms}, QStringLiteral("rewound"), false);
    }

    // A caption may stop in the midst of a step, where no fork can begin. So only the facts are verified.
    void lessons()
    {
        for (std::size_t count = 0; const scenario::Shipped& shipped : scenario::shipped()) {
            if (testclass::leavesOut(count++, 5))
                continue;
            const auto lesson = scenario::find(shipped.name);
            std::vector<std::string> variants{std::string(scenario::standard)};
            std::ranges::transform(lesson->variants, std::back_inserter(variants),
                                   [](const auto& each) { return each.name; });
            for (const std::string& variant : variants) {
                const auto run = scenario::run(*lesson, variant);
                QVERIFY2(run, run ? "" : run.error().message.c_str());
                for (const scenario::Moment& moment : run->report.moments) {
                    if (Event last; !moment.caption.empty() && run->lab->trace()->read(moment.n, last))
                        askEverything({run->lab->trace(), moment.n, last.t},
                                      QString::fromStdString(std::string(shipped.name) + ' ' + variant),
                                      false);
                }
            }
        }
    }

    // With these terms on the disks of Figure 7, S4 can win term 7 a second time.
    void anImpossibleStart()
    {
        scenario::Scenario lesson = *scenario::find("figure-7");
        lesson.steps = scenario::fromJson(R"({"scenario": 1, "title": "t", "cluster": {"nodes": 7}, "steps": [
            {"do": [{"do": "kill", "node": "S1"}, {"do": "time-out", "node": "S4"}]},
            {"until": {"leaders": 1}, "do": [{"do": "append", "node": "S4", "entries": ["a", "b"]}]}, {"until": {"after": "1s"}}]})")
                           ->steps;
        for (auto& [node, disk] : lesson.cluster.disks)
            std::tie(disk.currentTerm, disk.votedFor) = std::pair(disk.log.lastTerm(), std::nullopt);
        const auto run = scenario::run(lesson);
        askEverything({run->lab->trace(), run->lab->trace()->size(), run->lab->now()},
                      QStringLiteral("Figure 7"), false);
    }

    void hardCases_data()
    {
        QTest::addColumn<int>("row");
        for (int row = 0; row < 16; ++row)
            QTest::addRow("%d", row + 1) << row;
    }

    // Each first answer makes the claims that matter, and the verifiers refute what is easy to say instead.
    void hardCases()
    {
        const NodeId s1("S1"), s2("S2"), s3("S3"), s4("S4"), s5("S5");
        const auto start = [](Id id) { return cluster::toJson(cluster::command::StartNode{id}); };
        const auto ahead = [](In s, Symptom symptom) {
            symptom.from = s.now;
            symptom.until = s.now + 3s;
            return symptom;
        };
        const auto withoutCommand = [](In s, std::size_t which) {
            const std::uint64_t n = s.find<CommandGiven>({}).at(which);
            return ui::why::Change{n - 1, s.state.n, {n}};
        };
        struct Case {
            Run run;
            std::vector<const ClaimKind*> kinds;
            std::function<Claim(In)> wrong{};
            ui::Subject subject{};
        };
        const std::vector<Case> cases{
            {{NETWORK "--nodes 3 --seed 82 --kill leader@1s --write x@1.1s,node=S3 "
                      "--rule-packet drop,types=forward@1.2s",
              1500},
             {&says::requestLost, &says::advice},
             [&](In s) {
                 return says::advice(
                     {{start(s1)}},
                     ahead(s, {.kind = Symptom::Kind::Unanswered, .event = s.state.requests.at(0).event}));
             }},
            {{NETWORK "--rules basic --kill S4@1s --kill S1@1s --kill S2@1s --heal-at 3s", 4000},
             {&says::won, &says::tooFewRan},
             [&](In s) {
                 const auto denials = s.find<VoteDecided>({}, 1, s.run->firstAtOrAfter(3s),
                                                          [](auto& vote) { return !vote.granted; });
                 return says::splitVote({s3, s5}, s.as<VoteDecided>(denials.at(0))->term);
             }},
            {{NETWORK
              "--nodes 4 --rules basic --transfer S3@0.5s --kill S1@1s --kill S2@1s --write x@1.1s,node=S3",
              1500},
             {&says::acknowledged, &says::causes, &says::advice},
             [&](In s) {
                 return says::advice({{start(s1), start(s2)}}, ahead(s, {Symptom::Kind::CannotCommit}));
             }},
            {{NETWORK "--nodes 3 --seed 33 --partition S2|others@1s --loss 60%@2.5s", 2770},
             {&says::ledUntil, &says::lacksVotes, &says::cause},
             [&](In s) {
                 return says::cause(withoutCommand(s, 1),
                                    ahead(s, {.kind = Symptom::Kind::Unheard, .node = s2, .peer = s3}));
             }},
            {{NETWORK "--nodes 3 --append 50/s,node=leader --disk-slow S1=2s@1s --transfer S1@1.001s", 3100},
             {&says::startedElection, &says::causes}},
            {{NETWORK
              "--seed 34 --rules basic --isolate leader@1s --kill leader@1.4s --partition S2,S5|others@2.3s",
              2570},
             {&says::superseded, &says::noneCanCommit, &says::noneCanWin}},
            {{NETWORK "--seed 90 --partition S5,S3|others@1s --pause-node leader@1.9s", 2500},
             {&says::pausedLeader, &says::noneCanWin},
             [&](In) { return says::canWin({s1}); }},
            {{NETWORK "--cut followers->S4@1s --append 10/s,node=S4", 1100},
             {&says::repliesStopped, &says::stepsDown},
             [&](In s) { return says::stepsDown(s4, {s.now + 10ms}); }},
            {{NETWORK "--nodes 3 --seed 17 --loss 40%@2.5s", 3110}, {&says::commitsByChance}},
            {{"--delay 100us --seed 24 --rules basic --rule-packet drop,types=heartbeat,to=S1@1s", 1085},
             {&says::won, &says::heartbeatsStopped},
             [&](In) { return says::heartbeatsArrive(s2, {s1}); },
             ui::NodeRef{s2}},
            {{"--delay 100us --seed 1 --rules basic --partition S4,S1|others@1s --rule strictMajority=off@2s",
              3000},
             {&says::superseded, &says::canCommit, &says::ruleWasOff},
             [&](In) { return says::noneCanCommit({s4}); }},
            {{NETWORK "--seed 8479 --rules basic --append 10/s --kill S5,for=1500ms@500ms --kill-leader-at "
                      "1500ms --loss 15%@1s",
              1950},
             {&says::splitSoFar, &says::areDown},
             [&](In) { return says::splitVote({s3, s4}, Term(4)); }},
            {{NETWORK "--seed 8473 --nodes 3 --rules basic --append 5/s --rule-off electionRestriction "
                      "--isolate S2,for=1s@1s --kill-leader-at 2s --rule electionRestriction=on@2078ms",
              2500},
             {&says::won, &says::happenedAt, &says::committedOthers},
             [&](In) { return says::canCommit(s2, {2, 3, 2}, 2); },
             ui::NodeRef{s2}},
            {{NETWORK "--nodes 3 --rules basic --seed 83107 --append 5/s --link-delay 200ms@1s", 3000},
             {&says::failedTerms, &says::slowRequest}},
            {{NETWORK "--seed 83112 --nodes 3 --rules basic --off electionRestriction --append 5/s "
                      "--isolate follower-1,for=1500ms@500ms --kill leader@1950ms --rule "
                      "electionRestriction=on@2045ms",
              2100},
             {&says::committedAnother},
             {},
             ui::NodeRef{s1}},
            {{NETWORK "--nodes 3 --partition S1|S2|S3@300ms --heal-at 1500ms", 2000},
             {&says::won, &says::happenedAt, &says::cause}}};
        QFETCH(int, row);
        const Case& each = cases.at(static_cast<std::size_t>(row));
        const Scene scene = sceneOf(QLatin1String(each.run.options), each.run.atMs * 1ms);
        const std::vector<Claim> claims = claimsOf(firstAccount(scene, each.subject));
        for (const ClaimKind* kind : each.kinds)
            QVERIFY2(std::ranges::count(claims, kind, &Claim::kind) == 1, kind->sentence.one);
        if (each.wrong)
            QVERIFY(verify(scene, each.wrong(scene)) == false);
        askEverything({scene.run, scene.state.n, scene.now}, QLatin1String(each.run.options));
    }

    // S2 and S3 store the entry, and the next leader commits it just as soon if no cut is healed.
    void thereIsNoAdviceForAnEntryThatTheNextLeaderCommits()
    {
        const Scene scene = sceneOf(
            QLatin1String(NETWORK "--seed 8617 --nodes 3 --append 5/s --cut S2->S1@1s --cut S3->S1@1s"),
            1250ms);
        const Account account = firstAccount(scene, ui::NodeRef{NodeId("S1")});
        QVERIFY(account.verdict->kind == &says::acknowledged && !account.advice);
    }

    void aCrashedNodeIsSaidToForgetItsVote()
    {
        const QLatin1String options(NETWORK "--rule-off persistVotes --kill S2@1s");
        const Scene scene = sceneOf(options, 1100ms);
        const std::vector<Claim> claims = claimsOf(firstAccount(scene, ui::NodeRef{NodeId("S2")}));
        QCOMPARE(std::ranges::count(claims, &says::diskLacksVote, &Claim::kind), 1);
        askEverything({scene.run, scene.state.n, scene.now}, options);
    }

    void aLearnerIsToldWhomItsPromotionAwaits()
    {
        const Scene scene = sceneOf(
            QLatin1String(
                NETWORK
                "--nodes 3 --add S4@200ms --add S5@200ms --kill S5@210ms --members S1,S2,S3,S4,S5@220ms"),
            900ms);
        const Account account = firstAccount(scene, ui::NodeRef{NodeId("S4")});
        QVERIFY(account.reasons.at(0) == says::awaitsCatchUp({NodeId("S5")}, scene.state.leader()->id));
    }

    // Without the crash, S1 commits no sooner. It helps only to end the crash, because S3 then has lost its commit index.
    // The rule is on again after the election, so that S2 guards its committed entries.
    void aFaultThatTheLabOnlyEndsIsNamedWithThatTime()
    {
        const Scene scene =
            sceneOf(QLatin1String(
                        NETWORK "--seed 83112 --nodes 3 --rules basic --off electionRestriction --append 5/s "
                                "--isolate follower-1,for=1500ms@500ms --kill leader@1950ms --rule "
                                "electionRestriction=on@2045ms"),
                    2300ms);
        const raft::index::RunIndex index = ui::indexOf(*scene.run);
        ui::why::Evidence evidence(scene.state, scene.now, *scene.run, index);
        evidence.prover = ui::why::proverFor(*scene.run);
        const Account account =
            ui::why::accountFor(ui::why::questionsFor(ui::NodeRef{NodeId("S1")}, evidence).front(), evidence);
        QVERIFY(account.reasons.back().kind == &says::cause);
        const QString elected = ui::text::clock(scene.node(NodeId("S1")).roleSince);
        QVERIFY(QString(ui::why::inWords(account.reasons.back(), evidence).sentence).contains(elected));
    }

    // A pre-vote of an earlier round, a leader that half the voters follow, heartbeats behind a long delay, a
    // follower whose leader was elected again, and lucky writes under loss.
    void rareSeeds()
    {
        for (const std::uint64_t seed : {1044U, 1060U, 1043U, 1196U, 113U})
            askAboutSeed(seed);
        // Several leaders of one term, and an old entry that a majority has, but fewer nodes than a commit needs.
        for (const std::uint64_t seed : {34U, 117U, 199U, 211U})
            askAboutChangedLine(seed);
    }

    // This needs the functions above.
    void everyKindWasConfirmed()
    {
        if (testclass::triesFewSeeds())
            QSKIP("This needs the seeds of ./test --ci.");
        for (const ClaimKind* kind : ui::why::allClaimKinds()) {
            if (!m_confirmed.contains(kind))
                m_wrong << "Never confirmed: " + QString::fromUtf8(kind->sentence.one);
        }
    }
};

RAFTARIUM_TEST(ClaimsTest, QCoreApplication)

} // namespace whyclaims

#include "tst_claims.moc"
