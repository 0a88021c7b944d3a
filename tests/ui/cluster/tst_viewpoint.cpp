// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/consensus/ruleset.h"
#include "tests/support/testclass.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/events/headline.h"
#include "ui/export/film.h"
#include "ui/logs/logsview.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <random>

namespace tst_viewpoint {

using namespace raft;
using namespace std::chrono_literals;
using cluster::Lab;
namespace command = cluster::command;
namespace fault = trace::fault;
using Run = std::shared_ptr<const trace::TraceStore>;

namespace {

// The three views of a run, as the window connects them.
struct Views {
    ui::ThemeManager themes;
    ui::ActionRegistry actions{themes};
    ui::Session session;
    ui::ClusterView picture{session, themes, actions};
    ui::LogsView logs{session, themes};
    ui::Headline sentence{session, themes};

    Views(const Run& run, const NodeId& viewpoint, double rate = 1.0 / 25)
    {
        themes.setMotion(ui::MotionPreference::Reduced);
        picture.setLogsView(&logs, nullptr, [this] { return logs.room(); });
        logs.setScene([this](bool isFigure) { return picture.sceneNow(isFigure); });
        picture.resize(640, 460);
        logs.resize(420, 360);
        sentence.resize(640, 120);
        logs.show();
        sentence.show();
        session.open(nullptr, run);
        session.setRate(rate);
        session.seeAs(viewpoint);
    }

    const ui::picture::Picture& at(Time time)
    {
        session.seek(time);
        Q_EMIT session.refreshed();
        QCoreApplication::processEvents();
        picture.grab();
        return picture.shownPicture();
    }

    std::array<QImage, 3> pixelsAt(Time time)
    {
        at(time);
        return {picture.grab().toImage(), logs.grab().toImage(), sentence.grab().toImage()};
    }
};

// What reaches a node from outside, read from the events and not from the state that the views use.
std::vector<std::pair<Time, std::string>> inputsOf(const NodeId& node, const trace::TraceStore& run)
{
    std::map<std::uint64_t, Message> sent;
    std::vector<std::pair<Time, std::string>> inputs;
    run.forEach(1, run.size(), [&](const trace::Event& event) {
        if (const auto* packet = std::get_if<trace::PacketSent>(&event.body))
            sent.emplace(packet->id.number, packet->msg);
        if (event.node != node)
            return true;
        if (const auto* packet = std::get_if<trace::PacketDelivered>(&event.body))
            inputs.emplace_back(event.t,
                                packet->from.toString()
                                    + ui::Narrator::message(sent.at(packet->id.number)).toStdString());
        else if (const auto* request = std::get_if<trace::Requested>(&event.body))
            inputs.emplace_back(event.t, request->client + std::to_string(request->serial));
        else if (std::holds_alternative<trace::TimerFired>(event.body)
                 || std::holds_alternative<trace::WriteDurable>(event.body))
            inputs.emplace_back(event.t, std::to_string(event.body.index()));
        return true;
    });
    inputs.emplace_back(run.lastTime(), "end");
    return inputs;
}

Time firstDifferentInput(const NodeId& node, const Run& one, const Run& other)
{
    const auto ones = inputsOf(node, *one);
    const auto others = inputsOf(node, *other);
    const auto [a, b] = std::ranges::mismatch(ones, others);
    return a == ones.end() || b == others.end() ? ones.back().first : std::min(a->first, b->first);
}

// Five nodes that have elected a leader and committed two entries.
std::unique_ptr<Lab> settledLab(std::uint64_t seed, RuleSet rules = RuleSet::Basic)
{
    cluster::LabOptions options;
    options.seed = seed;
    options.rules = rulesOf(rules);
    auto lab = std::make_unique<Lab>(options);
    lab->runUntil(300ms);
    (void)lab->give(command::AppendCommand{NodeId("leader"), "you", {"set x 1", "set y 2"}, {}, {}});
    lab->runUntil(600ms + seed * 7ms);
    return lab;
}

trace::ClusterState stateOf(const Lab& lab)
{
    return trace::History(lab.trace()).stateAt(lab.now());
}

std::vector<NodeId> nodesBut(const NodeId& node)
{
    std::vector<NodeId> others = cluster::numberedNodes(5);
    std::erase(others, node);
    return others;
}

// Something that happens out of the node's sight.
cluster::Command unseenCommand(const NodeId& node, std::mt19937_64& random)
{
    const std::vector<NodeId> others = nodesBut(node);
    const NodeId one = others[random() % others.size()];
    const NodeId other = others[random() % others.size()];
    const std::vector<cluster::Command> all{command::KillNode{one},
                                            command::StartAll{},
                                            command::PauseNode{one},
                                            command::TimeOutNode{one},
                                            command::CutLink{one, other},
                                            command::CutLink{node, one},
                                            command::HoldLink{node, one},
                                            command::AppendCommand{one, "stranger", {"set z 9"}, {}, {}},
                                            command::TakeSnapshot{one},
                                            command::AddNode{},
                                            command::Inflict{fault::StallDisk{one}},
                                            command::Inflict{fault::Duplicate{{node}, others, 500'000}}};
    return all[random() % all.size()];
}

} // namespace

class ViewpointTest : public QObject {
    Q_OBJECT

    // Returns the number of instants at which only the truth differs.
    static int compare(const NodeId& node, const Run& one, const Run& other, Time from, double rate)
    {
        const Time until = firstDifferentInput(node, one, other);
        Views left(one, node, rate);
        Views right(other, node, rate);
        constexpr int instants = 8;
        for (int i = 0; i < instants; ++i) {
            const Time time =
                from + (until - from) * i * i / (instants * instants); // Most happens at the beginning.
            const auto [a, b] = std::pair(left.pixelsAt(time), right.pixelsAt(time));
            for (std::size_t view = 0; view < a.size(); ++view) {
                const QString what = QStringLiteral("view %1 of %2 leaks at %3 us")
                                         .arg(view)
                                         .arg(QString::fromStdString(node.toString()))
                                         .arg(time.count());
                [&] { QVERIFY2(a[view] == b[view], qPrintable(what)); }();
            }
        }
        left.session.setPeeking(true);
        right.session.setPeeking(true);
        return left.pixelsAt(until - 1us)[0] != right.pixelsAt(until - 1us)[0] && until > from + 100ms ? 1
                                                                                                       : 0;
    }

private Q_SLOTS:
    void aCrashedLeaderAndACutLinkLookAlike()
    {
        int compared = 0;
        for (std::uint64_t seed = 1; seed <= 4; ++seed) {
            const std::array labs{settledLab(seed), settledLab(seed)};
            for (const auto& lab : labs) { // A cut would lose the packets in flight, and a crash would not.
                while (!stateOf(*lab).inFlight.empty())
                    lab->runUntil(lab->now() + 1ms);
            }
            const NodeId leader = stateOf(*labs[0]).leader()->id;
            const Time from = labs[0]->now();
            QVERIFY(labs[0]->give(command::KillLeader{}));
            QVERIFY(labs[1]->give(command::Inflict{fault::Partition{"free", {{leader}, nodesBut(leader)}}}));
            for (const auto& lab : labs)
                lab->runUntil(from + 600ms);
            compared +=
                compare(nodesBut(leader)[seed % 4], labs[0]->trace(), labs[1]->trace(), from, 1.0 / 25);
        }
        QCOMPARE(compared, 4);
    }

    // Nothing reaches the node from some of the others, and the two runs do different things to them.
    void nothingThatANodeCannotSeeChangesAPixel()
    {
        const std::uint64_t seeds = testclass::sample(5U, 24U, 300U);
        std::uint64_t compared = 0;
        for (std::uint64_t seed = 1; seed <= seeds && !QTest::currentTestFailed(); ++seed) {
            const RuleSet rules = allRuleSets[seed % allRuleSets.size()];
            const std::array labs{settledLab(seed, rules), settledLab(seed, rules)};
            const NodeId leader = stateOf(*labs[0]).leader()->id;
            const NodeId node = seed % 2 == 0 ? leader : nodesBut(leader)[seed / 2 % 4];
            const Time from = labs[0]->now();
            std::mt19937_64 random(seed);
            for (const auto& lab : labs) {
                if (seed % 5 != 0)
                    QVERIFY(lab->give(command::Inflict{fault::Cut{nodesBut(node), {node}}}));
                QVERIFY(lab->give(command::AppendCommand{node, "you", {"set x 3"}, {}, {}}));
                for (Time time = from; time < from + 800ms; time += Duration(random() % 90'000)) {
                    lab->runUntil(time);
                    (void)lab->give(unseenCommand(node, random));
                }
            }
            compared += static_cast<std::uint64_t>(
                compare(node, labs[0]->trace(), labs[1]->trace(), from, seed % 7 < 5 ? 1.0 / 25 : 1.0));
        }
        QVERIFY2(2 * compared > seeds, qPrintable(QString::number(compared)));
    }

    void aCutOffLeaderKnowsWhatWasConfirmedUntilItLearnsOfTheNewTerm()
    {
        const auto lab = settledLab(1);
        const NodeId old = stateOf(*lab).leader()->id;
        QVERIFY(lab->give(command::Inflict{fault::Partition{"free", {{old}, nodesBut(old)}}}));
        QVERIFY(lab->give(command::AppendCommand{old, "you", {"set x 3"}, {}, {}}));
        lab->runUntil(lab->now() + 1s);
        const Time healed = lab->now();
        const trace::ClusterState truth = stateOf(*lab);
        QVERIFY(truth.leader()->id != old && lab->give(command::HealAll{}));
        while (stateOf(*lab).node(old)->role == Role::Leader)
            lab->runUntil(lab->now() + 1ms);
        const Time learned = lab->now();
        lab->runUntil(learned + 200ms);

        Views views(lab->trace(), old);
        const ui::picture::Picture before = views.at(healed - 1us);
        QVERIFY(before.sides.empty() && std::ranges::none_of(before.links, &ui::picture::LinkShape::cut));
        QVERIFY(before.node(old)->role == Role::Leader && before.node(old)->words.remark.isEmpty());
        for (const NodeId& other : nodesBut(old)) {
            QVERIFY(before.node(other)->isOutline && before.node(other)->term == Term(1));
            QVERIFY(QRegularExpression("^(9.0 ms|1(\\..)? s) ago$")
                        .match(QString(before.node(other)->words.status).simplified())
                        .hasMatch());
            QCOMPARE(views.session.shownState().node(other)->log.lastIndex(), Index(2));
        }
        QVERIFY(QString(views.at(learned).node(old)->note).startsWith("learned term 2 from S"));
        const QString told = views.sentence.sentence();
        QVERIFY2(told.contains("term 2") && !told.contains("late"), qPrintable(told));
        QVERIFY(views.at(learned + 150ms).node(truth.leader()->id)->isTakenForLeader);

        views.session.seeAs({});
        const ui::picture::NodeShape stranded = *views.at(healed - 1us).node(old);
        QCOMPARE(QString(stranded.words.status), "leader");
        QCOMPARE(QString(stranded.words.remark), "no majority");
    }

    void aCandidateShowsOnlyTheAnswersThatHaveArrivedInEitherView()
    {
        const auto lab = settledLab(2);
        const NodeId candidate = nodesBut(stateOf(*lab).leader()->id)[0];
        const NodeId voter = nodesBut(stateOf(*lab).leader()->id)[1];
        QVERIFY(lab->give(command::Inflict{fault::Hold{nodesBut(candidate), {candidate}}}));
        QVERIFY(lab->give(command::TimeOutNode{candidate}));
        lab->runUntil(lab->now() + 60ms);
        const Time asked = lab->now();
        QVERIFY(stateOf(*lab).node(voter)->votedFor == candidate
                && lab->give(command::HoldLink{voter, candidate, false}));
        lab->runUntil(asked + 200ms);
        for (const NodeId& viewpoint : {candidate, NodeId()}) {
            Views views(lab->trace(), viewpoint);
            const auto answersAt = [&](Time time) {
                return std::ssize(views.at(time).seats.at(0).seats.rows.at(0).taken) - 1;
            };
            QCOMPARE(answersAt(asked - 1us), 0);
            QCOMPARE(answersAt(asked + 40ms), 1);
        }
    }

    void aNodeThatIsDownShowsItsDisk()
    {
        const auto lab = settledLab(3);
        const NodeId node = stateOf(*lab).leader()->id;
        QVERIFY(lab->give(command::KillLeader{}));
        lab->runUntil(lab->now() + 1s);
        Views views(lab->trace(), node);
        const ui::picture::Picture picture = views.at(lab->now() - 100ms);
        QCOMPARE(QString(picture.node(node)->words.ballot),
                 QString::fromStdString("on disk: term 1\nvoted for " + node.toString()));
        QCOMPARE(views.session.shownState().node(node)->log.lastIndex(), Index(2));
        QVERIFY(picture.packets.empty());
        for (const NodeId& other : nodesBut(node))
            QVERIFY(picture.node(other)->term.isZero() && !picture.node(other)->isTakenForLeader);
    }

    void aFilmAsANodeLeaksNothing()
    {
        const std::array labs{settledLab(4), settledLab(4)};
        const NodeId node = stateOf(*labs[0]).leader()->id;
        for (const auto& lab : labs)
            QVERIFY(lab->give(command::Inflict{fault::Cut{nodesBut(node), {node}}}));
        QVERIFY(labs[1]->give(command::Inflict{fault::Cut{{node}, nodesBut(node)}}));
        const auto frameOf = [&](Lab& lab, const NodeId& viewpoint) {
            lab.runUntil(2s);
            ui::exports::FilmOptions options;
            options.to = 2s;
            options.size = {640, 360};
            options.script.seeAs = viewpoint;
            return ui::exports::FilmScene(lab.trace(), {}, ui::Theme(ui::ThemeKind::Light, 0.8), options)
                .at({1500ms});
        };
        QVERIFY(frameOf(*labs[0], node) == frameOf(*labs[1], node));
        QVERIFY(frameOf(*labs[0], {}) != frameOf(*labs[1], {}));
    }
};

RAFTARIUM_TEST(ViewpointTest, QApplication)

} // namespace tst_viewpoint

#include "tst_viewpoint.moc"
