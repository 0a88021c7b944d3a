// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/position/report.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/positionlesson.h"
#include "raftcore/scenario/practice.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/history.h"
#include "tests/raftcore/analysis/position/model.h"
#include "tests/raftcore/analysis/position/seeds.h"
#include "tests/support/testclass.h"

#include <set>

namespace tst_positionlessons {

using namespace raft;
using position::Demonstration;
using position::Position;

// Plays the lesson as its file would be played. `end` gets the last state.
void play(const Result<scenario::Scenario>& lesson, trace::ClusterState& end,
          const std::string& variant = "standard")
{
    QVERIFY2(lesson, lesson ? "" : lesson.error().message.c_str());
    const auto read = scenario::fromJson(toJson(*lesson));
    const auto run = read ? scenario::run(*read, variant) : read.error();
    QVERIFY2(run, run ? "" : run.error().message.c_str());
    QVERIFY2(run->report.passed(),
             run->report.passed() ? ""
                                  : (lesson->about + ": " + run->report.failures.front().message).c_str());
    QVERIFY2(!scenario::objectionToDisks(*read->clusterOf(variant)), lesson->about.c_str());
    end = trace::History(run->lab->trace()).stateAfter(run->lab->trace()->size());
}

Position positionIn(const trace::ClusterState& state)
{
    return model::read(*position::textOfLogs(state));
}

class PositionLessonsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyRunFromEmptyDisksEndsInItsPosition()
    {
        for (unsigned seed = 0; seed < model::seedsOr(200); ++seed) {
            Position position = seed % 5 < 2 ? model::positionWithLeader(seed) : model::randomPosition(seed);
            position[seed % position.size()].isDown = seed % 3 == 0;
            if (seed % 7 == 0)
                position.front().log.reset();
            if (position::reportOn(position).occurrence.isPossible != true)
                continue;
            const auto lesson = scenario::lessonOf({position});
            trace::ClusterState end;
            play(lesson, end);
            if (QTest::currentTestFailed())
                return;
            QVERIFY(lesson->cluster.disks.empty() && scenario::isLessonOfPosition(*lesson));
            for (std::size_t i = 0; i < position.size(); ++i) {
                const position::Node& wanted = position[i];
                const trace::NodeState& node = end.nodes[i];
                position::Terms log;
                for (Index index(1); index <= node.log.lastIndex(); index = index.next())
                    log.push_back(node.log.at(index)->term.value());
                QVERIFY2(wanted.log.value_or(log) == log && node.up != wanted.isDown
                             && node.role == (wanted.isLeader && node.up ? Role::Leader : Role::Follower),
                         lesson->about.c_str());
                QVERIFY2(!wanted.term || Term(*wanted.term) == node.currentTerm, lesson->about.c_str());
                QVERIFY2(!wanted.votedFor || position::idOf(*wanted.votedFor) == node.votedFor,
                         lesson->about.c_str());
            }
        }
    }

    void everyFutureKeepsOrLosesItsEntry()
    {
        std::vector<Position> positions{model::read("1 2 4 / 1 3 down / 1 2 2 5 / 1 2 2 5 / -"),
                                        model::read("- / 1 1 / 3 / 3 / 1 2"),
                                        model::read("1 term 3 leader / 1 2 term 4 / 1 2 down")};
        for (unsigned seed = 0; seed < model::seedsOr(60); ++seed)
            positions.push_back(seed % 3 == 0 ? model::positionWithLeader(seed)
                                              : model::randomPosition(seed));
        unsigned longer = 0;
        for (const Position& position : positions) {
            const position::Report report = position::reportOn(position);
            std::set<std::string> shown;
            for (const position::EntryFate& told : report.entries) {
                if (told.judgement.fate != position::Fate::Open
                    || !shown.insert(told.keeps + told.loses).second)
                    continue;
                longer +=
                    told.judgement.keeps->rounds.size() + told.judgement.loses->rounds.size() > 2 ? 1U : 0U;
                for (const bool keeps : {true, false}) {
                    trace::ClusterState end;
                    play(scenario::lessonOf({position,
                                             keeps ? Demonstration::Kind::Keeps : Demonstration::Kind::Loses,
                                             told.entry}),
                         end);
                    if (QTest::currentTestFailed())
                        return;
                    for (const trace::NodeState& node : end.nodes) {
                        QCOMPARE(node.log.termAt(Index(told.entry.index)) == Term(told.entry.term), keeps);
                        QVERIFY(!keeps || node.commitIndex >= Index(told.entry.index));
                    }
                }
            }
        }
        QVERIFY(longer >= 2);
    }

    void playedRepairAgreesWithItsTableAndReplays()
    {
        unsigned played = 0;
        for (unsigned seed = 0; seed < model::seedsOr(150); ++seed) {
            Position position = model::positionWithLeader(seed);
            position.back().isDown = seed % 7 == 0;
            if (position::leaderOf(position) && seed % 3 == 0)
                position[1].nextIndex = 1 + seed % position::maxNextIndex(position);
            const position::Report report = position::reportOn(position, seed % 2 == 0);
            if (!report.hasRepair())
                continue;
            ++played;
            const auto lesson = scenario::lessonOf(
                {position, seed % 2 == 0 ? Demonstration::Kind::FastRepair : Demonstration::Kind::Repair});
            const auto run = scenario::run(*scenario::fromJson(toJson(*lesson)));
            QVERIFY2(run->report.passed(), lesson->about.c_str());
            const trace::TraceStore& events = *run->lab->trace();
            std::map<NodeId, std::vector<std::pair<std::uint64_t, bool>>> replies;
            events.forEach(1, events.size(), [&](const trace::Event& event) {
                const auto* sent = std::get_if<trace::PacketSent>(&event.body);
                if (const auto* yes = sent ? std::get_if<EntriesAccepted>(&sent->msg) : nullptr)
                    replies[event.node].emplace_back(yes->prevLogIndex.value(), true);
                if (const auto* no = sent ? std::get_if<EntriesRejected>(&sent->msg) : nullptr)
                    replies[event.node].emplace_back(no->prevLogIndex.value(), false);
                return true;
            });
            const Position end = positionIn(trace::History(run->lab->trace()).stateAfter(events.size()));
            for (const position::Repair& repair : report.repairs->followers) {
                const auto replyOf = [](const position::Exchange& each) {
                    return std::pair(each.previous.index, each.success);
                };
                QVERIFY2(std::ranges::equal(repair.exchanges, replies[position::idOf(repair.follower)], {},
                                            replyOf)
                             && end[repair.follower].log == repair.log,
                         lesson->about.c_str());
            }
            QVERIFY(trace::headerFromJson(trace::toJsonLine(events.header()))->leader
                    == lesson->cluster.leader);
            QVERIFY2(cluster::rebuildLab(events, events.size()).lab, lesson->about.c_str());
        }
        QVERIFY(played > 20);
    }

    void highTermsArePlayedOrRefused()
    {
        trace::ClusterState end;
        play(scenario::lessonOf({model::read("17 18 / 17 18 / 17 18 50")}), end);
        play(scenario::lessonOf({model::read("7 90000 leader / 7 8 / 7"), Demonstration::Kind::Repair}), end);
        QVERIFY(!scenario::lessonOf({model::read("7 90000 / 7 8 / 7")}));
    }

    // As the paper tells it, the nodes with the longest logs of terms 2, 3, 4, 6 and 7 have led those terms.
    void runToFigure7IsNatural()
    {
        const position::Report report =
            position::reportOn(model::read(std::string(position::examples().front().text)));
        const std::vector<position::Round>& rounds = report.occurrence.plan->rounds;
        QCOMPARE(rounds.size(), 8U);
        for (const auto& [term, leader] :
             std::map<std::size_t, std::size_t>{{2, 6}, {3, 6}, {4, 5}, {6, 3}, {7, 4}})
            QCOMPARE(rounds[term - 1].candidate, leader);
        QVERIFY(rounds[0].candidate != rounds[1].candidate);
        QCOMPARE(rounds[0].sent.size(), 6U);
        QCOMPARE(scenario::lessonOf({report.position})->cluster.maxAppendBytes, 0U);
    }

    void everyShippedStartCanOccur()
    {
        std::vector<scenario::Shipped> all = scenario::shipped();
        all.insert(all.end(), scenario::shippedExercises().begin(), scenario::shippedExercises().end());
        for (const scenario::Shipped& each : all) {
            const scenario::Scenario lesson = *scenario::find(each.name);
            for (const std::string& variant : lesson.variantNames()) {
                const cluster::LabOptions& cluster = *lesson.clusterOf(variant);
                const auto objection = scenario::objectionToDisks(cluster);
                QVERIFY2(!objection,
                         objection ? (each.name + ": " + objection->sentence.toStdString()).c_str() : "");
                cluster::Lab lab(cluster);
                lab.runUntil({});
                const trace::ClusterState start = trace::History(lab.trace()).stateAt({});
                if (cluster.disks.empty() || !position::textOfLogs(start))
                    continue;
                Position disks = positionIn(start);
                for (std::size_t i = 0; i < disks.size(); ++i) {
                    disks[i].term = start.nodes[i].currentTerm.value();
                    if (const auto vote = start.nodes[i].votedFor)
                        disks[i].votedFor = static_cast<std::size_t>(start.node(*vote) - start.nodes.data());
                }
                QVERIFY2(position::findHistory(disks).plan, each.name.c_str());
            }
        }
    }

    void commitIndexOnDiskMustBeSafe()
    {
        const auto lesson = scenario::fromJson(
            R"({"scenario": 1, "title": "t", "steps": [{}], "cluster": {"nodes": 3, "disks":
            {"S1": {"term": 1, "commit": 2, "log": [1, 1]}, "S2": {"term": 1, "log": [1]}}}})");
        QCOMPARE(QString(scenario::objectionToDisks(lesson->cluster).value().sentence),
                 "S1 has committed index 2, but S2 can become leader without that entry.");
    }

    void formerPracticePlaysTheRunsOfItsRelease()
    {
        const scenario::Scenario lesson = scenario::drawFormerPractice(*scenario::find("practice"), 1);
        std::vector<std::uint64_t> hashes;
        for (const std::string& variant : lesson.variantNames())
            hashes.push_back(scenario::run(lesson, variant)->report.hash);
        const std::vector<std::uint64_t> released{0x8d46e3e2a63a9962, 0x6f89c0d423b5d66e, 0x4576b5cc7015356d,
                                                  0x6d9d62ed4e5c2c34, 0xd5bc9f1af2ef9f20, 0x4576b5cc7015356d};
        QCOMPARE(hashes, released);
    }

    void practiceRefutesEachWrongAnswer()
    {
        const scenario::Scenario shipped = *scenario::find("practice");
        std::set<std::string> starts;
        std::array<std::set<std::size_t>, 3> rightAnswers;
        const unsigned seeds = model::seedsOr(30);
        for (unsigned seed = 1; seed <= seeds; ++seed) {
            scenario::Scenario lesson = scenario::drawPractice(shipped, seed);
            QCOMPARE(lesson.offeredVariants().size(), 1U);
            trace::ClusterState last;
            play(lesson, last);
            const Position drawn =
                positionIn(trace::History(scenario::run(lesson)->lab->trace()).stateAt({}));
            starts.insert(toText(drawn));
            const position::Report report = position::reportOn(drawn);
            for (std::size_t i = 0; i < rightAnswers.size(); ++i) {
                const scenario::Question& question = *lesson.steps[i].ask;
                rightAnswers[i].insert_range(question.right);
                for (std::size_t k = 0; i > 0 && k < question.answers.size();
                     ++k) // No run refutes an answer about the past.
                    QCOMPARE(question.keys[k].plays.empty(), question.right.contains(k));
            }
            QCOMPARE(lesson.steps[1].ask->answers[*lesson.steps[1].ask->right.begin()],
                     position::namesOf(report.electable()).toStdString());
            for (const std::string& answer : lesson.steps[1].ask->answers)
                QCOMPARE(std::ranges::count(answer, 'S'), std::ssize(report.electable()));
            const auto run = scenario::run(lesson);
            int stepQuestions = 0;
            for (const scenario::Moment& moment : run->report.moments) {
                trace::Event next;
                if (moment.highlight.empty())
                    continue;
                ++stepQuestions;
                QCOMPARE(moment.n, lesson.steps[moment.step].until->number.value);
                QVERIFY(run->lab->trace()->read(moment.n + 1, next) && next.node == moment.highlight.front()
                        && std::holds_alternative<trace::PacketDelivered>(next.body));
            }
            QCOMPARE(stepQuestions, 4);
            QCOMPARE(last.leader()->commitIndex, last.leader()->log.lastIndex());
            lesson.isPractice = seed % 2 == 0; // The editor writes it out in full.
            for (const scenario::Variant& variant : lesson.variants) {
                trace::ClusterState end;
                play(lesson, end, variant.name);
                if (QTest::currentTestFailed())
                    return;
            }
        }
        QVERIFY(10 * starts.size() > 9 * std::min<std::size_t>(seeds, 100));
        QVERIFY(rightAnswers[0].size() > 2 && rightAnswers[1].size() > 2 && rightAnswers[2].size() == 3);
    }
};

RAFTARIUM_TEST(PositionLessonsTest, QCoreApplication)

} // namespace tst_positionlessons

#include "tst_positionlessons.moc"
