// SPDX-License-Identifier: MIT
// New lesson from this run: what its captions say, where they stand, and whether it plays the recorded run.
#include <QtTest>

#include "app/window/scenarios/lessondraft.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/retrace.h"
#include "raftcore/trace/history.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/scenarios/lessonroom.h"
#include "tests/support/testclass.h"
#include "ui/session/session.h"

#include <QListWidget>
#include <QMessageBox>

#include <random>

namespace tst_runlessons {

using namespace lessonroom;
using namespace std::chrono_literals;
using raft::NodeId;
using raft::cluster::Lab;
using raft::trace::TraceStore;
namespace command = raft::cluster::command;
namespace scenario = raft::scenario;

namespace {

raft::cluster::LabOptions optionsWith(std::uint64_t seed)
{
    raft::cluster::LabOptions options;
    options.seed = seed;
    options.delay = 5ms;
    options.jitter = 2ms;
    options.rules = raft::rulesOf(seed % 2 == 0 ? raft::RuleSet::Basic : raft::RuleSet::Production);
    return options;
}

// Returns the number of actions that the Lab has carried out.
int actAtRandom(Lab& lab, std::uint64_t seed)
{
    std::mt19937_64 random(seed);
    raft::trace::History history(lab.trace());
    const auto state = [&] { return &history.stateAfter(lab.trace()->size()); };
    int done = 0;
    lab.runUntil(1ms);
    for (int i = 0; i < 10; ++i) {
        const NodeId node("S" + std::to_string(1 + random() % 5));
        lab.runUntil(lab.now() + raft::Duration(random() % 600'000));
        std::vector<raft::cluster::Command> choices{
            command::KillLeader{},      command::KillNode{node},
            command::StartNode{node},   command::StartAll{},
            command::TimeOutNode{node}, command::AppendCommand{node, "you", {"set x 1"}, {}, {}}};
        const std::size_t choice = random() % (choices.size() + 2);
        if (choice >= choices.size()) {
            lab.runUntil(lab.now() + 300ms,
                         [&] { return !state()->inFlight.empty() && state()->inFlight.begin()->second.due; });
            if (state()->inFlight.empty())
                continue;
            choices.resize(choice + 1, command::HandlePacket{state()->inFlight.begin()->first.number});
        }
        done += lab.give(choices[choice]) ? 1 : 0;
    }
    lab.runUntil(lab.now() + 1s);
    return done;
}

// Who won which term, and which messages were dropped by hand.
QStringList storyOf(const TraceStore& run)
{
    QStringList story;
    std::map<std::uint64_t, QString> packets;
    run.forEach(1, run.size(), [&](const raft::trace::Event& event) {
        const QString node = QString::fromStdString(event.node.toString());
        const auto* role = std::get_if<raft::RoleChanged>(&event.body);
        const auto* lost = std::get_if<raft::trace::PacketLost>(&event.body);
        if (const auto* sent = std::get_if<raft::trace::PacketSent>(&event.body))
            packets[sent->id.number] = QString("%1 sent kind %2").arg(node).arg(int(kindOf(sent->msg)));
        else if (role != nullptr && role->to == raft::Role::Leader)
            story << QString("%1 wins term %2").arg(node).arg(role->term.value());
        else if (lost != nullptr && lost->cause == raft::LossCause::ByHand)
            story << node + " misses what " + packets[lost->id.number];
        return true;
    });
    return story;
}

QStringList captionsIn(Room& room)
{
    const auto* list = room.window.findChild<QWidget*>("lessonEditor")->findChild<QListWidget*>();
    room.window.actions().spec(QStringLiteral("cluster.saveScenario"))->run({});
    QStringList captions;
    for (int i = 0; eventually([list] { return list->isVisible(); }) && i < list->count(); ++i)
        captions << list->item(i)->text().section(QStringLiteral("   "), 1);
    return captions;
}

} // namespace

class RunLessonsTest : public QObject {
    Q_OBJECT

    std::optional<OwnSettings> m_settings;

private Q_SLOTS:
    void init() { m_settings.emplace(); }

    void thePictureShowsWhatEachCaptionSays()
    {
        const QRegularExpression claim(
            R"(^(You kill|You restart|)\s*(S\d)(\.| wins the election for term (\d+)))");
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            Lab lab(optionsWith(seed), raft::scenario::monitors());
            const int actions = actAtRandom(lab, seed);
            app::LessonDraft draft = app::LessonDraft::describing(*lab.trace());
            draft.lesson.title = "A run";
            const auto read =
                scenario::fromJson(toJson(draft.build(lab.options(), lab.schedule(), *lab.trace())));
            const auto played = scenario::run(*read);
            QVERIFY(played->report.passed());
            const QStringList story = storyOf(*lab.trace());
            QCOMPARE(storyOf(*played->lab->trace()), story);
            raft::trace::History history(played->lab->trace());
            QStringList captions;
            for (const scenario::Moment& moment : played->report.moments) {
                captions << QString::fromStdString(moment.caption);
                const QByteArray place = QString("seed %1: %2").arg(seed).arg(captions.back()).toUtf8();
                const raft::trace::ClusterState& state = history.stateAfter(moment.n);
                const QRegularExpressionMatch said = claim.match(captions.back());
                const raft::trace::NodeState* node =
                    said.hasMatch() ? state.node(NodeId(said.captured(2).toStdString())) : nullptr;
                if (captions.back() == u"You kill the leader.")
                    QVERIFY2(state.leader() == nullptr || state.leader()->currentTerm < state.highestTerm,
                             place);
                else if (node != nullptr && said.hasCaptured(4))
                    QVERIFY2(node->role == raft::Role::Leader
                                 && node->currentTerm.value() == said.captured(4).toULong(),
                             place);
                else if (node != nullptr)
                    QVERIFY2(node->up == (said.captured(1) == u"You restart"), place);
            }
            QCOMPARE(captions.filter(QRegularExpression("^You ")).size(), actions);
            QCOMPARE(captions.filter(" wins ").size(), story.filter(" wins ").size());
        }
    }

    void anOutageWithoutAnElectionHasItsOwnCaption()
    {
        raft::cluster::LabOptions options = optionsWith(2);
        options.nodes = 1;
        Lab lab(options);
        lab.runUntil(1s);
        QVERIFY(lab.give(command::PauseNode{NodeId("S1")}));
        lab.runUntil(3s);
        QVERIFY(lab.give(command::ResumeNode{NodeId("S1")}));
        lab.runUntil(4s);
        QVERIFY(app::captionsOf(*lab.trace(), {}).size() == 4);
        QVERIFY(std::ranges::any_of(app::captionsOf(*lab.trace(), {}), [](const app::RunCaption& caption) {
            return caption.words.startsWith(u"The cluster can commit again. The outage has lasted 2");
        }));
    }

    // A Lab with slower disks plays the part of a live cluster.
    void aLabFollowsARunOrSaysThatItDiffers()
    {
        constexpr std::uint64_t seeds = 60;
        std::uint64_t followed = 0;
        qsizetype drops = 0;
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            raft::cluster::LabOptions slower = optionsWith(seed);
            slower.diskLatency += 300us;
            Lab recorded(slower);
            actAtRandom(recorded, seed);
            const scenario::Retraced exact = scenario::retrace(*recorded.trace(), slower);
            QVERIFY2(!exact.differsAt, QByteArray::number(qulonglong(seed)));
            QCOMPARE(storyOf(*exact.lab->trace()), storyOf(*recorded.trace()));
            const scenario::Retraced other = scenario::retrace(*recorded.trace(), optionsWith(seed + seeds));
            QVERIFY(other.differsAt || storyOf(*other.lab->trace()) == storyOf(*recorded.trace()));
            if (const scenario::Retraced near = scenario::retrace(*recorded.trace(), optionsWith(seed));
                !near.differsAt) {
                QCOMPARE(storyOf(*near.lab->trace()), storyOf(*recorded.trace()));
                ++followed;
                drops += storyOf(*near.lab->trace()).filter(" misses ").size();
            }
        }
        QCOMPARE_GE(drops, qsizetype(seeds));
        QCOMPARE_GE(followed, seeds * 3 / 4);
    }

    void aScriptIsToldByItsResults()
    {
        Room room;
        QVERIFY(room.open(QStringLiteral("09-figure-8"))
                && room.goTo(room.teller.story().captions.size() - 1));
        QCOMPARE(captionsIn(room).join(u'\n'),
                 "S1 wins the election for term 2.\n"
                 "S1 is down. S5 wins the election for term 3.\n"
                 "S5 is down. S1 wins the election for term 4.\n"
                 "S1 is down. S5 wins the election for term 5.\n"
                 "The leader of term 5 overwrites the log of S2 and S3 from index 2 on.");
    }

    void aMessageThatWasDroppedInALiveClusterIsLostAgain()
    {
        Room room;
        ui::Session& session = room.window.session();
        raft::cluster::LiveOptions live;
        live.startPaused = true;
        live.diskLatency = 5ms;
        live.delay = 10ms;
        live.rules = raft::rulesOf(raft::RuleSet::Basic);
        QVERIFY(room.window.startLive(live));
        QVERIFY(eventually([&] {
            return std::ranges::count(session.state().nodes, true, &raft::trace::NodeState::up) == 5;
        }));
        session.submit(command::TimeOutNode{NodeId("S1")});
        QVERIFY(eventually([&] { return session.state().nodes.front().role == raft::Role::Candidate; }));
        while (session.state().inFlight.empty()) {
            const std::uint64_t before = session.state().n;
            session.stepForward();
            QVERIFY(eventually([&] { return session.state().n > before; }));
        }
        QVERIFY(eventually([&] { return session.state().packets.sent >= 4; }));
        session.submit(command::HandlePacket{session.state().inFlight.rbegin()->first.number});
        QVERIFY(eventually([&] { return !storyOf(*session.trace()).isEmpty(); }));
        const QStringList story = storyOf(*session.trace());
        QCOMPARE(
            captionsIn(room).join(u'\n'),
            "You make the election timer of S1 expire.\nYou drop the packet “RequestVote” from S1 to S5.");
        QVERIFY(session.isLab() && room.window.findChild<QMessageBox*>() == nullptr);
        QCOMPARE(storyOf(*session.trace()), story);
    }

    void aRunThatCannotBeRepeatedIsReported()
    {
        raft::cluster::LabOptions options = optionsWith(2);
        options.disks[NodeId("S1")].currentTerm = raft::Term(7); // The header of a recording has no disks.
        Lab lab(options);
        lab.runUntil(1s);
        Room room;
        room.window.session().open(nullptr, lab.trace());
        QVERIFY(!captionsIn(room).isEmpty());
        const auto* box = room.window.findChild<QMessageBox*>();
        QVERIFY(box != nullptr && box->text().contains(u"could not repeat your run"));
    }
};

RAFTARIUM_TEST(RunLessonsTest, QApplication)

} // namespace tst_runlessons

#include "tst_runlessons.moc"
