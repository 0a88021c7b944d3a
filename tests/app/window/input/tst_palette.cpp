// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/actions/palette.h"
#include "app/window/common/verbplaces.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/scenario/library.h"
#include "tests/app/window/input/labwindow.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "ui/actions/commandpalette.h"
#include "ui/actions/palettemodel.h"

#include <QLineEdit>
#include <QMenu>

#include <random>

namespace tst_palette {

namespace fault = raft::trace::fault;
using namespace std::chrono_literals;
using raft::NodeId;

class PaletteTest : public QObject {
    Q_OBJECT

    std::unique_ptr<LabWindow> m_lab;
    ui::CommandPalette* m_palette = nullptr;

    ui::PaletteRow first(const QString& query)
    {
        m_palette->model()->setQuery(query);
        return m_palette->model()->rowCount() > 0 ? m_palette->model()->row(0) : ui::PaletteRow();
    }

    // Whether Return ran a command.
    bool enter(const char* query)
    {
        m_palette->open(QString::fromUtf8(query));
        LabWindow::press(Qt::Key_Return);
        return !m_palette->isVisible();
    }

    bool becomesActive(const raft::trace::Fault& wanted)
    {
        return LabWindow::eventually([&] {
            const auto& faults = m_lab->state().faults;
            return std::any_of(faults.begin(), faults.end(),
                               [&](const auto& each) { return each.fault == wanted; });
        });
    }

    // Returns the share of queries.txt whose first row is right and is not a guess.
    double hitRate()
    {
        QFile file(testclass::sourcePath("tests/app/window/input/queries.txt"));
        int count = 0, hits = 0;
        if (!file.open(QIODevice::ReadOnly))
            return 0;
        while (!file.atEnd()) {
            const QString line = QString::fromUtf8(file.readLine()).trimmed();
            if (line.startsWith(u'#'))
                continue;
            for (const QString& query : line.section(QStringLiteral(": "), 1).split(QStringLiteral("; "))) {
                const ui::PaletteRow row = first(query);
                ++count;
                if (row.id == line.section(u':', 0, 0) && !row.isGuess)
                    ++hits;
                else
                    qInfo() << query << (row.isGuess ? "guesses" : "finds") << row.id << row.title;
            }
        }
        qInfo() << hits << "of" << count;
        return count == 0 ? 0 : static_cast<double>(hits) / count;
    }

private Q_SLOTS:
    void init()
    {
        m_lab = std::make_unique<LabWindow>();
        QVERIFY(m_lab->start());
        m_palette = m_lab->window.findChild<ui::CommandPalette*>();
    }

    void cleanup() { m_lab.reset(); }

    void ordinaryQueriesPutTheRightActionFirst() { QCOMPARE(hitRate(), 1.0); }

    void anActionIsFoundByItsTitleInANodesMenu()
    {
        ui::ActionRegistry& actions = m_lab->window.actions();
        QStringList misses;
        for (const QString& id : actions.ids()) {
            if (!actions.spec(id)->titleFor || !actions.spec(id)->inPalette || actions.reason(id, "S2"))
                continue;
            const QString title = actions.title(id, {"S2", "S2"});
            if (const ui::PaletteRow row = first(title); row.id != id || row.isGuess)
                misses << title + " finds " + row.id;
        }
        QVERIFY2(misses.isEmpty(), qPrintable(misses.join("; ")));
        QCOMPARE(first("cut links to s3").title, QStringLiteral("Cut links to S3"));
    }

    void englishWordsWorkInOtherLanguages()
    {
        const QString id = QStringLiteral("cluster.killLeader");
        for (const char* language : {"de", "zh_CN"}) {
            m_lab->environment.languages.use(QString::fromLatin1(language));
            m_palette->model()->reload();
            const QString title = m_lab->window.actions().title(id);
            QVERIFY(title != QStringLiteral("Kill leader"));
            QCOMPARE(first(title).id, id);
            QVERIFY(hitRate() >= 0.95);
        }
    }

    void everyRuleLessonAndDialIsListed()
    {
        first({});
        QStringList ids;
        bool hasPassedDisabled = false;
        for (int at = 0; at < m_palette->model()->rowCount(); ++at) {
            const ui::PaletteRow& row = m_palette->model()->row(at);
            QVERIFY2(!row.title.isEmpty() && !(hasPassedDisabled && row.reason.isEmpty()),
                     qPrintable(row.id));
            hasPassedDisabled = !row.reason.isEmpty();
            ids << row.id;
        }
        for (const QString& id : app::idsInVocabulary())
            QVERIFY2(ids.contains(id), qPrintable(id));
        for (const raft::RuleInfo& rule : raft::allRules()) {
            const QString name = QString::fromStdString(std::string(rule.name));
            QCOMPARE(first(name).id, QStringLiteral("rule.") + name);
        }
        for (const auto& lesson : raft::scenario::shipped())
            QCOMPARE(first(QString::fromStdString("lesson " + lesson.name)).id,
                     QString::fromStdString("lesson." + lesson.name));
        const auto dials = static_cast<qsizetype>(std::tuple_size_v<decltype(raft::RaftTuning::fields())>);
        QCOMPARE(ids.filter(QStringLiteral("tuning.")).size(),
                 dials + 1); // the election timeout is also there as a range
    }

    void argumentsReachTheCluster()
    {
        const NodeId s1("S1"), s2("S2"), s3("S3"), s4("S4"), s5("S5");
        const std::vector<std::pair<const char*, raft::trace::Fault>> cases{
            {"cut s1 s2", fault::Cut{{s2}, {s1}}},
            {"hold link from s4 to s5", fault::Hold{{s4}, {s5}}},
            {"fsync leader 0.4 s", fault::SlowDisk{s3, 400ms}},
            {"loss 2,5%", fault::Loss{{}, {}, 25'000}},
            {"delay s3->s2 1,200", fault::Delay{{s3}, {s2}, 1200ms, m_lab->window.session().header().jitter}},
            {"jitter s3->s2 7ms", fault::Delay{{s3}, {s2}, 1200ms, 7ms}},
            {"clock drift node 4 120%", fault::Drift{s4, 1'200'000}},
            {"partition s1 s2", fault::Partition{"free", {{s1, s2}, {s3, s4, s5}}}},
            {"hold timer minority", fault::HoldTimer{s2}},
            {"pause follower-3 for 2s", fault::Pause{s4}},
            {"stop s2", fault::Down{s2}}};
        for (const auto& [query, wanted] : cases)
            QVERIFY2(enter(query) && becomesActive(wanted), query);
        QVERIFY(!m_lab->state().isHeld(s5, s4));

        QVERIFY(!enter("cut s1 s2")); // it is already cut
        QVERIFY(enter("restart"));    // only S2 is down
        QVERIFY(enter("play"));       // reading its disk takes time
        QTRY_VERIFY(m_lab->state().node(s2)->up);
        QVERIFY(enter("reconnect s1"));
        QTRY_VERIFY(!m_lab->state().isCut(s5, s1));
        QVERIFY(m_lab->state().isCut(s5, s2));
        QVERIFY(enter("disable prevote on s5"));
        QTRY_VERIFY(!m_lab->state().rulesOf(s5).isOn(raft::Rule::PreVote));
        QVERIFY(m_lab->state().rulesOf(s1).isOn(raft::Rule::PreVote));
        QVERIFY(enter("election timeout 1-3s"));
        QTRY_VERIFY(m_lab->state().tuning.electionTimeoutMin == 1s
                    && m_lab->state().tuning.electionTimeoutMax == 3s);
    }

    void toAndFromGiveEveryLinkFaultItsDirection()
    {
        const std::vector<std::pair<const char*, const char*>> phrases{
            {"to s2", "all → S2"},
            {"toward the leader", "all → S3"},
            {"-> s2", "all → S2"},
            {"from node 2", "S2 → all"},
            {"to s2 and s4", "all → S2, S4"},
            {"to s2 and to s4", "all → S2, S4"},
            {"from s1 to s2", "S1 → S2"},
            {"to s2 from s1", "S1 → S2"},
            {"from s1 s2 to s4", "S1, S2 → S4"},
            {"s1 -> s2", "S1 → S2"},
            {"s1 <- s2", "S2 → S1"},
            {"s1←s2", "S2 → S1"},
            {"<- s2", "S2 → all"},
            {"s1 <-> s2", "S1 ↔ S2"},
            {"s1 s2", "S1 ↔ S2"},
            {"to the link between s1 and s2", "S1 ↔ S2"}};
        QStringList misses;
        for (const raft::cluster::Verb& verb : raft::cluster::verbsAndVariants()) {
            if (app::placeOf(verb).menu != app::VerbPlace::Menu::LinkPalette)
                continue;
            for (const auto& [phrase, links] : phrases) {
                const QString query = QString::fromUtf8(verb.name) + u' ' + phrase;
                const ui::PaletteRow row = first(query);
                const bool followsRole = verb.name == "flap" && query.contains("leader");
                const QString shown = followsRole ? QString(links).replace("S3", "leader") : links;
                // A node's own action may say the same: "Cut links to S2".
                const bool isOfNode =
                    row.id == (QString(links).startsWith(u"all") ? u"node.deaf" : u"node.mute")
                    && QString(links).contains(u"all") && verb.name == "cut";
                if (!isOfNode
                    && (row.id != app::placeOf(verb).id.c_str() || !row.title.contains(shown) || row.isGuess))
                    misses << query + " finds " + row.title;
            }
        }
        QVERIFY2(misses.isEmpty(), qPrintable(misses.join('\n')));
        for (const char* both :
             {"loss 30% to and from s2", "set loss to 30% on s2", "loss s2 to 30%", "out of order s2"})
            QVERIFY2(!first(both).title.contains(u'→') && first(both).title.contains(u"S2"), both);
        QVERIFY(first("disconnect s1 from s2").title.contains(u"S1 ↔ S2"));
        QVERIFY(first("loss 5% at s1 from s2").title.contains(u"S2 → S1"));
        QVERIFY(first("incoming loss 5% s1").title.contains(u"all → S1"));

        const std::vector<NodeId> s2{NodeId("S2")};
        const fault::Loss outgoing{s2, {}, 100'000};
        QVERIFY(enter("loss 30% to s2") && becomesActive(fault::Loss{{}, s2, 300'000}));
        QVERIFY(enter("10% loss from s2") && becomesActive(outgoing));
        QCOMPARE(m_lab->state().faults.size(), std::size_t{2});
        QVERIFY(enter("loss to s2 off"));
        QTRY_COMPARE(m_lab->state().faults.size(), std::size_t{1});
        QVERIFY(becomesActive(outgoing));
    }

    void faultsRepeatAndAreTurnedOff()
    {
        for (const auto& [on, off] :
             {std::pair("loss 5% for 200ms every 1s", "loss off"), std::pair("flap s1 s2", "heal s1"),
              std::pair("flap s1 s2", "reconnect s1 s2")}) {
            QVERIFY(enter(on));
            QTRY_VERIFY(!m_lab->state().repeating.empty());
            QVERIFY(m_lab->state().repeating.front().repeat->every == 1s);
            QVERIFY(enter(off));
            QTRY_VERIFY(m_lab->state().repeating.empty() && m_lab->state().faults.empty());
        }
    }

    void forbiddenCommandsAreDisabledWithTheReason()
    {
        const QString reason = QStringLiteral("Only kills are allowed.");
        m_lab->window.session().setCommandPolicy({[reason](const raft::cluster::Command& given) {
            return verbOf(given).name == "kill" ? QString() : reason;
        }});
        for (const raft::cluster::Verb& verb : raft::cluster::verbsAndVariants()) {
            const std::string id = app::placeOf(verb).id;
            if (m_lab->window.actions().spec(id.c_str()) && !verb.name.starts_with("kill"))
                QVERIFY2(m_lab->window.actions().reason(id.c_str(), "S1") == reason, id.c_str());
        }
        for (const char* query : {"cut link", "cut s1 s2", "loss 5%", "stall disk", "partition s1 s2",
                                  "disable prevote", "pause s1 for 1s"})
            QVERIFY2(first(query).reason == reason && !enter(query), query);
        QVERIFY(enter("kill s2 for 1s") && becomesActive(fault::Down{NodeId("S2")}));
    }

    void anExercisesMenuHasOnlyWhatCanBeDone()
    {
        const auto entries = [this] {
            const std::unique_ptr<QMenu> menu(m_lab->window.actions().createContextMenu(
                {"node.kill", "node.start", "", "node.wipe"}, {"S2", "S2"}, nullptr));
            QStringList ids;
            for (const QAction* each : menu->actions()) {
                if (!each->isSeparator())
                    ids << each->objectName();
            }
            return ids;
        };
        QVERIFY(entries().contains("node.wipe"));
        m_lab->window.open({testclass::sourcePath("resources/exercises/e01-choose-the-leader.json")});
        QVERIFY(LabWindow::eventually([&] { return entries() == QStringList{"node.kill"}; }));
    }

    // None of these words names a fault, but most are a part of a fault's name, or begin a word of it.
    void aQueryNeverInjectsAFaultThatItDoesNotName()
    {
        const QStringList words =
            QStringLiteral("append entries entry write vote commit apply snapshot log term check leader "
                           "election timer clock disk link packet message network node state data reply send "
                           "after before durable "
                           "show set add read start up next time over fire st de pa")
                .split(u' ');
        const QStringList arguments{"", "5", "s2", "s1 s2", "leader", "s4 20ms"};
        QStringList queries;
        for (const QString& word : words) {
            for (const QString& argument : arguments)
                queries << word + u' ' + argument;
        }
        for (unsigned seed = 0; seed < testclass::sample(40U, 400U); ++seed) {
            std::mt19937 random(seed);
            const auto any = [&random](const QStringList& list) {
                return list[static_cast<qsizetype>(random()) % list.size()];
            };
            queries << QStringList{any(words), any(arguments), any(words),
                                   seed % 3 == 0 ? any(words) : QString()}
                           .join(u' ');
        }
        m_lab->window.session().select(ui::NodeRef{NodeId("S1")});
        QStringList injected;
        int offered = 0;
        for (const QString& query : queries) {
            const ui::PaletteRow row = first(query);
            offered += row.harmful ? 1 : 0;
            if (row.harmful && !row.isGuess)
                injected << query + " runs " + row.title;
        }
        QVERIFY2(injected.isEmpty(), qPrintable(injected.join('\n')));
        QVERIFY(offered > testclass::sample(20, 100));

        QVERIFY(!enter("isol s2")); // It is offered, and the user may choose it.
        LabWindow::press(Qt::Key_Down);
        LabWindow::press(Qt::Key_Return);
        QTRY_VERIFY(m_lab->state().isCut(NodeId("S2"), NodeId("S1")));
    }

    void aRowIsOneAction()
    {
        std::vector<app::Commands> actions;
        m_lab->window.session().setCommandPolicy({{}, [&actions](const app::Commands& commands) {
                                                      actions.push_back(commands);
                                                      return true;
                                                  }});
        for (const char* query :
             {"kill s1 s2", "pause followers", "cut s1 s2", "snapshot all", "start election s1 s2",
              "append s1 s2", "wipe s1 s2", "prevote off s1 s2", "local read s1 s2", "basic rules"}) {
            QVERIFY2(enter(query) && actions.size() == 1 && actions.front().size() > 1, query);
            actions.clear();
        }
        QVERIFY(enter("append s1 set y 7") && enter("append 5 entries"));
        QVERIFY(!enter("append s9 set y 7") && !enter("append 0 entries"));
        const auto& one = std::get<raft::cluster::command::AppendCommand>(actions.at(0).front());
        QVERIFY(one.node == NodeId("S1") && one.entries == std::vector<std::string>{"set y 7"});
        QCOMPARE(std::get<raft::cluster::command::AppendCommand>(actions.at(1).front()).entries.size(),
                 std::size_t{5});
    }

    void returnAsksForMissingArguments()
    {
        QVERIFY(!enter("delay"));
        QCOMPARE(m_palette->field()->selectedText(), QStringLiteral("50ms"));
        LabWindow::type(QStringLiteral("80"));
        LabWindow::press(Qt::Key_Return);
        QVERIFY(becomesActive(fault::Delay{{}, {}, 80ms, m_lab->window.session().header().jitter}));
        QVERIFY(!enter("cut"));
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Return, Qt::Key_Return})
            LabWindow::press(key);
        QVERIFY(becomesActive(fault::Cut{{NodeId("S2")}, {NodeId("S1")}}));
    }

    void returnNeverRunsAGuessOrAnInvalidValue()
    {
        m_lab->window.session().select(ui::NodeRef{NodeId("S1")});
        for (const char* query : {"kl",
                                  "klldr",
                                  "kill s9",
                                  "kill node 9",
                                  "kill candidate",
                                  "restart s2",
                                  "kill leadr",
                                  "do not kill",
                                  "loss 200%",
                                  "delay -5ms",
                                  "delay 5%",
                                  "delay nan",
                                  "cut s1 s1",
                                  "cut s3 -> leader",
                                  "cut leader s3",
                                  "disconnect s3 from leader",
                                  "cut s1 s2 every 1s",
                                  "election timeout 300-100ms",
                                  "speed 0",
                                  "(["})
            QVERIFY2(!enter(query), query);
    }
};

RAFTARIUM_TEST(PaletteTest, QApplication)

} // namespace tst_palette

#include "tst_palette.moc"
