// SPDX-License-Identifier: MIT
// Up to release 0.3.0, the reply to a request of an earlier term repeated that request's round, which could confirm a
// stale read. That release wrote the files in release-0.3.0. All but one hold the same run, which has such a read.
#include <QTest>

#include "raftcore/analysis/check/verdict.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/scenario/player.h"
#include "raftcore/scenario/soak/run.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/teaching/page/player.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/trace/file.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>

namespace stalerounds_test {

using namespace raft;
using namespace raft::cluster;
using namespace raft::test;
using namespace std::chrono_literals;

namespace {

std::string oldPath(const std::string& name)
{
    return testclass::sourcePath("tests/raftcore/scenario/soak/release-0.3.0/").toStdString() + name;
}

std::string oldText(const std::string& name)
{
    QFile file(QString::fromStdString(oldPath(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

template <class Body>
std::vector<trace::Event> eventsOf(const trace::TraceStore& run)
{
    std::vector<trace::Event> events;
    run.forEach(1, run.size(), [&events](const trace::Event& event) {
        if (std::holds_alternative<Body>(event.body))
            events.push_back(event);
        return true;
    });
    return events;
}

QJsonObject ask(page::Player& player, const QJsonObject& request)
{
    const std::string reply = player.answer(QJsonDocument(request).toJson().toStdString());
    return QJsonDocument::fromJson(QByteArray::fromStdString(reply)).object();
}

// The soak's own network.
LabOptions soakOptions(std::size_t nodes)
{
    LabOptions options;
    options.nodes = nodes;
    options.delay = 5ms;
    options.jitter = 4ms;
    options.diskLatency = 2ms;
    options.snapshotEntries = 200;
    return options;
}

class IgnoredReasons final : public EventObserver {
public:
    explicit IgnoredReasons(std::set<std::string_view>& codes) : m_codes(codes) { }
    void begin(const trace::Header& /*header*/) override { }
    void observe(const trace::Event& event, std::vector<trace::EventBody>& /*out*/) override
    {
        if (const auto* ignored = std::get_if<MessageIgnored>(&event.body))
            m_codes.insert(codeOf(ignored->why));
    }

private:
    std::set<std::string_view>& m_codes;
};

} // namespace

class StaleRoundsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anOldRecordingReplaysWithItsStaleRead()
    {
        QCOMPARE(replayFile(oldPath("stale-read.raftlog.gz"))->reason, "");
        QVERIFY(check::checkTrace(*trace::loadFile(oldPath("stale-read.raftlog.gz"))->store).hasBug());
    }

    // The late heartbeat arrives at 1.01 s, so the fork decides how it is answered.
    void aForkOfItContinuesUnderTodaysRules()
    {
        const auto old = trace::loadFile(oldPath("stale-read.raftlog.gz"))->store;
        const LabOptions saved = scenario::load(oldPath("saved-run.json"))->cluster;
        for (const Time forkedAt : {Time(900ms), Time(1'020ms)}) {
            const Rebuilt fork = rebuildLab(*old, old->firstAtOrAfter(forkedAt) - 1, judges());
            QVERIFY2(fork.lab, fork.report.reason.c_str());
            for (const Planned& each : saved.schedule) {
                if (each.at < forkedAt)
                    continue;
                fork.lab->runUntil(each.at);
                QVERIFY(fork.lab->give(each.command));
            }
            QCOMPARE(stateOf(*fork.lab->trace()).violationCount > 0, forkedAt > 1s);
            QCOMPARE(replayStore(*fork.lab->trace()).reason, "");
        }
    }

    void anOldSubmissionKeepsItsGrade()
    {
        Result<course::Submission> submission = course::submissionFromJson(oldText("submission.json"));
        QVERIFY(submission);
        const course::Grade grade = course::grade(submission->exercise, *submission);
        QCOMPARE(toString(grade.verdict), "solved");
        QVERIFY(!grade.isHandEdited);

        submission->corrections[OldBehavior::StaleRounds] = 1; // The same moves, handed in today.
        const auto today = course::submissionFromJson(toJson(*submission));
        QCOMPARE(toString(course::grade(today->exercise, *today).verdict), "unsolved");
    }

    void aResumedAttemptContinuesUnderTodaysRulesAndKeepsItsGrade()
    {
        const auto old = course::submissionFromJson(oldText("submission.json"));
        const auto assignment = course::assign(old->exercise);
        const std::unique_ptr<Lab> lab = course::replay(*assignment, *old).lab;
        QVERIFY(lab->core().has(OldBehavior::StaleRounds));
        lab->runUntil(2s);
        QVERIFY(!lab->core().has(OldBehavior::StaleRounds));
        QVERIFY(!lab->core().node(NodeId("S1"))->replica->raft().options().has(OldBehavior::StaleRounds));
        QCOMPARE(replayStore(*lab->trace()).reason, "");

        const course::Submission again =
            course::submissionOf(*assignment, *lab->trace(), lab->trace()->size());
        QCOMPARE(toString(course::grade(old->exercise, *course::submissionFromJson(toJson(again))).verdict),
                 "solved");

        const std::unique_ptr<Lab> undone = forkLab(*lab, lab->trace()->firstAtOrAfter(900ms));
        undone->runUntil(1s);
        QVERIFY(!undone->core().has(OldBehavior::StaleRounds));
    }

    void anOldLinkRunsUnderTodaysRulesWithItsCommandsOnTime()
    {
        const Result<page::LinkedRun> link = page::runOfLink(oldText("link.txt"));
        QVERIFY(link);
        Lab lab(link->options, judges());
        lab.runUntil(link->end);
        QCOMPARE(stateOf(*lab.trace()).violationCount, 0U);

        // The runs differ so much that the saved step of the last command is no longer its place.
        QVERIFY(lab.schedule().back().step != link->options.schedule.back().step);
        const std::vector<trace::Event> commands = eventsOf<trace::CommandGiven>(*lab.trace());
        QCOMPARE(commands.size(), link->options.schedule.size());
        for (std::size_t i = 0; i < commands.size(); ++i)
            QCOMPARE(commands[i].t.count(), link->options.schedule[i].at.count());
    }

    // It expects the violation, which no longer happens.
    void anOldSavedRunOpensInTheWindowsPlayer()
    {
        const auto player = scenario::ScenarioPlayer::prepare(*scenario::load(oldPath("saved-run.json")),
                                                              std::string(scenario::standard), {});
        QVERIFY(player);
        QVERIFY((*player)->report().violations.empty());
        QCOMPARE((*player)->report().end.count(), Time(2s).count());
    }

    void thePageOpensOldLinksSavedRunsAndSubmissions()
    {
        page::Player player;
        const QString link = QString::fromStdString(oldText("link.txt"));
        QVERIFY(ask(player, {{"ask", "run"}, {"link", link}}).contains("film"));
        for (const char* name : {"saved-run.json", "submission.json"}) {
            QJsonObject request =
                ask(player, {{"ask", "identify"}, {"file", QString::fromStdString(oldText(name))}});
            request["ask"] = "lesson";
            QVERIFY2(ask(player, request).contains("piece"), name);
        }
        QVERIFY(ask(player, {{"ask", "goal"}, {"event", 1'000'000}}).value("isSolved").toBool());
    }

    void theSoakFindsTheStaleReadOnlyWithoutTheFix()
    {
        std::set<std::string> found;
        for (std::uint64_t seed = 1; seed <= 120; ++seed) {
            soak::Case of = soak::caseOf(seed, soakOptions(3), 10s);
            const std::optional<soak::Found> withFix = soak::run(of).found;
            QVERIFY2(!withFix, withFix ? (std::to_string(seed) + ": " + withFix->code).c_str() : "");
            of.lab.corrections[OldBehavior::StaleRounds] = Corrections::never;
            if (const std::optional<soak::Found> withoutFix = soak::run(of).found)
                found.insert(withoutFix->code);
            if (testclass::triesFewSeeds() && found.contains("stale-read"))
                break;
        }
        QVERIFY(found.contains("stale-read"));
    }

    void noHonestNodeIsCalledAForger()
    {
        std::set<std::string_view> codes;
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            soak::Case of = soak::caseOf(seed, soakOptions(3), 10s);
            of.operations.push_back({5s, {}, command::ForgetLeader{NodeId("S1")}, {}});
            of.operations.push_back({5s, {}, command::Transfer{NodeId("S1")}, {}});
            std::vector<std::unique_ptr<EventObserver>> witnesses;
            witnesses.push_back(std::make_unique<IgnoredReasons>(codes));
            QVERIFY(!soak::run(of, nullptr, std::move(witnesses)).found);
        }
        QVERIFY(codes.contains(why::LeaderUnknown::code));
        for (const std::string_view code :
             {why::ForgedSender::code, why::ForgedTerm::code, why::BadEntries::code,
              why::SameTermLeader::code, why::SnapshotDamaged::code})
            QVERIFY2(!codes.contains(code), std::string(code).c_str());
    }

    void anOldRecordingOfAForgottenLeaderReplaysAndIsToldTruly()
    {
        const std::string path = oldPath("forgotten-leader.raftlog.gz");
        QCOMPARE(replayFile(path)->reason, "");
        QStringList clauses;
        for (const trace::Event& event : eventsOf<MessageIgnored>(*trace::loadFile(path)->store)) {
            if (std::holds_alternative<why::ForgedSender>(std::get<MessageIgnored>(event.body).why))
                clauses << ui::reasons::of(event.body).clause;
        }
        QCOMPARE(clauses, QStringList{"it does not know S3 as its leader"});
    }
};

RAFTARIUM_TEST(StaleRoundsTest, QCoreApplication)

} // namespace stalerounds_test

#include "stalerounds_test.moc"
