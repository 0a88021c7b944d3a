// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/cluster/lab/lab.h"
#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/support/tracebuilder.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/clients/clientspanel.h"
#include "ui/clients/historyview.h"
#include "ui/clients/requestwatch.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QSpinBox>

namespace tst_clients {

using namespace raft;
using namespace raft::trace;
namespace command = raft::cluster::command;

class ClientsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void outcomesAreToldApart()
    {
        ClientView client;
        client.id = "you";
        for (std::uint64_t serial = 1; serial <= 3; ++serial) {
            ClientRequestView request;
            request.request.serial = serial;
            request.request.entries = {"set x 3"};
            request.askedAt = Time(1'000);
            request.event = serial;
            client.history.push_back(request);
        }
        client.history[0].response = Responded{"you", 1, Outcome::Ok, Index(7), {}, {}, {}};
        client.history[0].request.op = ClientOp::Register;
        client.history[0].response->result = "ok; session 2 of bob expired";
        client.history[0].changedAt = Time(13'000);
        client.history[1].response = Responded{"you", 2, Outcome::Unknown, {}, {}, {}, why::TimedOut{Duration(5'000)}};
        client.history[1].changedAt = Time(6'000);
        ui::ThemeManager themes;
        ui::RequestsModel model(themes.theme());
        model.show(&client, Time(3'000));
        using C = ui::RequestsModel;
        const auto cell = [&model](int row, int column) { return model.index(row, column).data().toString(); };
        QCOMPARE(cell(0, C::Outcome), QStringLiteral("pending"));
        QCOMPARE(cell(0, C::Latency), QStringLiteral("2 ms"));
        QCOMPARE(cell(1, C::Outcome), QStringLiteral("unknown"));
        QCOMPARE(cell(2, C::Outcome), QStringLiteral("accepted"));
        QCOMPARE(cell(2, C::Answer), QStringLiteral("7"));
        QCOMPARE(cell(2, C::Latency), QStringLiteral("12 ms"));
        QVERIFY(model.index(1, 0).data(Qt::ToolTipRole).toString().contains(QStringLiteral("may still do so")));
        QVERIFY(model.index(2, 0).data(Qt::ToolTipRole).toString().contains(QStringLiteral("of bob expired"))); // too long for the column
    }

    void whyARequestWaitsIsTold()
    {
        raft::test::TraceBuilder builder({"S1", "S2", "S3"});
        builder.startAll();
        builder.role("S1", Role::Leader);
        const auto stateOf = [&builder](TraceStore& store) {
            ClusterState state(builder.header);
            for (std::size_t n = store.size(); n < builder.events.size(); ++n)
                store.append(builder.events[n].t, builder.events[n].node, builder.events[n].body);
            store.forEach(1, store.size(), [&state](const Event& event) {
                state.apply(event);
                return true;
            });
            return state;
        };
        TraceStore store(builder.header);
        ui::RequestWatch watch;
        Requested request;
        request.client = "you";
        request.serial = 1;
        request.entries = {"set x 3"};
        builder.add("S2", request);
        builder.add("S2", TimerSet{Timer::Request, builder.now() + Duration(1'500'000)}); // for an earlier request
        QCOMPARE(watch.tell(stateOf(store), store, 0.04), QString()); // it has only just been asked
        Forward forward;
        forward.entries = {ForwardedEntry{EntryType::Command, "you", 1, {}, 0, "set x 3"}};
        builder.send("S2", "S1", forward);
        builder.stop("S1");
        builder.wait(Duration(1'000'000));
        builder.add("", Noted{"later"});
        const QString told = watch.tell(stateOf(store), store, 0.04);
        QVERIFY2(told.startsWith(QStringLiteral("“set x 3” is pending: S2 forwarded it to S1, which is down.")), qPrintable(told));
        QVERIFY2(told.contains(QStringLiteral("times out in 2 s (50 s at this speed)")), qPrintable(told));
        builder.role("S2", Role::Leader); // that request is not in its log
        QVERIFY(watch.tell(stateOf(store), store, 0.04).contains(QStringLiteral("S2 forwarded it to S1")));
        builder.add("S2", Responded{"you", 1, Outcome::Unknown, {}, {}, {}, why::TimedOut{}});
        QCOMPARE(watch.tell(stateOf(store), store, 0.04), QString());
    }

    void aPendingEntryIsFollowedThroughTheNodesOwnLog()
    {
        raft::test::TraceBuilder builder({"S1", "S2", "S3"});
        builder.startAll();
        builder.term("S1", 1);
        builder.request("S1", "you", 1, {"set x %2"});
        builder.wait(Duration(1'000'000));
        const std::uint64_t leaderless = builder.add("", Noted{"later"});
        builder.lead("S1");
        const std::uint64_t appended = builder.append("S1", raft::test::TraceBuilder::entry(1, "set x %2", "you", 1));
        const std::uint64_t steppedDown = builder.role("S1", Role::Follower);
        builder.truncate("S1", 1);
        const std::uint64_t overwritten = builder.append("S1", raft::test::TraceBuilder::entry(2, "set x %2", "you", 2));
        const std::uint64_t paused = builder.pause("S1");
        TraceStore store(builder.header);
        for (const Event& event : builder.events)
            store.append(event.t, event.node, event.body);
        ui::RequestWatch watch;
        for (const auto& [n, reason] : {std::pair(appended, "the leader S1 has it in its log as entry 1, which is not committed yet."),
                                        std::pair(steppedDown, "S1 has it in its log as uncommitted entry 1, but is not the leader now."),
                                        std::pair(overwritten, "it was entry 1 in the log of S1, but a new leader overwrote it."),
                                        std::pair(paused, "S1 is paused."),
                                        std::pair(leaderless, "S1 will forward it when it hears from a leader.")}) { // The last one rewinds.
            ClusterState state(builder.header);
            store.forEach(1, n, [&state](const Event& event) { return state.apply(event), true; });
            QCOMPARE(watch.tell(state, store, 1), QStringLiteral("“set x %2” is pending: ") + QLatin1String(reason));
        }

        ClusterState overtaken(builder.header); // A later leader has committed it.
        store.forEach(1, steppedDown, [&overtaken](const Event& event) { return overtaken.apply(event), true; });
        overtaken.nodes.at(1).log = overtaken.nodes[0].log;
        overtaken.nodes[1].commitIndex = Index(1);
        QVERIFY(watch.tell(overtaken, store, 1).endsWith(u"entry 1 is committed, but S1 does not know that yet."));
    }

    void historiesAreIntervalsAndOverlapsAreStacked()
    {
        using ui::histories::Fate;
        ClusterState state;
        ClientView client;
        client.id = "you";
        const auto ask = [&client](std::int64_t from, std::optional<Outcome> outcome, std::int64_t to) {
            ClientRequestView request;
            request.request.serial = client.history.size() + 1;
            request.askedAt = Time(from);
            request.changedAt = Time(to);
            if (outcome)
                request.response = Responded{"you", request.request.serial, *outcome, {}, {}, {}, {}};
            client.history.push_back(request);
        };
        ask(10, Outcome::Ok, 30);
        ask(20, Outcome::Unknown, 40); // while the first one was under way
        ask(35, Outcome::Refused, 50); // the first row is free again; the second never is
        ask(60, std::nullopt, 60);
        state.clients.push_back(client);
        const auto lanes = ui::histories::lanesOf(state, Time(100), 12);
        QCOMPARE(lanes.size(), std::size_t(1));
        const auto& all = lanes.front().intervals;
        QCOMPARE(all.size(), std::size_t(4));
        QCOMPARE(all[0].fate, Fate::Done);
        QCOMPARE(all[1].fate, Fate::Unknown);
        QCOMPARE(all[2].fate, Fate::Refused);
        QCOMPARE(all[3].fate, Fate::Waiting);
        QCOMPARE(all[3].to, Time(100)); // until now
        QCOMPARE((std::vector<int>{all[0].row, all[1].row, all[2].row, all[3].row}), (std::vector<int>{0, 1, 0, 0}));
        QCOMPARE(lanes.front().rows, 2);
        QCOMPARE(ui::histories::lanesOf(state, Time(100), 2).front().intervals.size(), std::size_t(2)); // the newest

        QVERIFY(!ui::histories::verdictOf(state, lanes).broken);
        QCOMPARE(ui::histories::verdictOf(state, lanes).answered, std::size_t(1));
        Violated other;
        other.property = Property::LogMatching;
        state.violations.push_back(other);
        QVERIFY(!ui::histories::verdictOf(state, lanes).broken);
        other.property = Property::Linearizable;
        state.violations.push_back(other);
        QVERIFY(ui::histories::verdictOf(state, lanes).broken);
    }

    void intervalsAreReachedByKeyAndLeadToTheirAnswers()
    {
        raft::test::TraceBuilder builder({"S1", "S2", "S3"});
        builder.startAll();
        for (std::uint64_t serial = 1; serial <= 2; ++serial) {
            Requested request;
            request.client = "you";
            request.serial = serial;
            request.entries = {"set x 3"};
            builder.add("S1", request);
            builder.wait(Duration(10'000));
        }
        Responded response;
        response.client = "you";
        response.serial = 1;
        const std::uint64_t answered = builder.add("S1", response);
        auto store = std::make_shared<TraceStore>(builder.header);
        for (const Event& event : builder.events)
            store->append(event.t, event.node, event.body);
        ui::ThemeManager themes;
        ui::Session session;
        ui::ClientsPanel panel(session, themes);
        panel.resize(500, 400);
        panel.show();
        QVERIFY(QTest::qWaitForWindowExposed(&panel));
        QVERIFY(panel.history().verdict().contains(QStringLiteral("No requests yet")));
        session.open(nullptr, store);
        session.seekEvent(store->size());
        ui::HistoryView& view = panel.history();
        QTRY_COMPARE(view.itemCount(), 2);
        QVERIFY2(view.verdict().contains(QStringLiteral("Linearizable")), qPrintable(view.verdict()));
        QVERIFY(view.barOf(0).right() > view.barOf(1).left()); // they overlap, so they stand in two rows
        QVERIFY(view.barOf(0).top() != view.barOf(1).top());
        view.setFocus();
        QTest::keyClick(&view, Qt::Key_Down);
        QVERIFY(view.isItemSelected(0));
        QVERIFY2(view.itemName(0).contains(QStringLiteral("set x 3")) && view.itemName(1).contains(QStringLiteral("no reply yet")), qPrintable(view.itemName(0)));
        session.setJudgement({ui::Judgement::Scope::LeadersOnly});
        QVERIFY2(view.verdict().contains(QStringLiteral("Not checked")), qPrintable(view.verdict()));
        session.setJudgement({ui::Judgement::Scope::Whole, {}, 2});
        QVERIFY2(view.verdict().contains(QStringLiteral("Undecided for 2")), qPrintable(view.verdict()));
        session.setJudgement({});
        session.seekEvent(1);
        QTRY_COMPARE(view.itemCount(), 0);
        session.seekEvent(store->size());
        QTRY_COMPARE(view.itemCount(), 2);
        view.selectItem(0);
        QTest::keyClick(&view, Qt::Key_Return);
        QCOMPARE(session.state().n, answered);
    }

    void aStaleLocalReadIsShownWithTheWriteThatItMissed()
    {
        using namespace std::chrono_literals;
        const NodeId s1("S1"), s2("S2");
        raft::cluster::LabOptions options;
        options.nodes = 3;
        const auto plan = [&options](Time at, raft::cluster::Command given) { options.schedule.push_back({at, std::move(given), {}}); };
        plan(500ms, command::AppendCommand{s2, "you", {"set x 1"}, {}, {}});
        plan(800ms, command::ReadState{s1, "you", "get x", ReadMode::Local});
        plan(1s, command::Inflict{fault::Cut{{}, {s1}}});
        plan(1500ms, command::AppendCommand{s2, "you", {"set x 2"}, {}, {}});
        plan(2s, command::ReadState{s1, "you", "get x", ReadMode::Local});
        raft::cluster::Lab lab(options);
        lab.runUntil(2100ms);
        ui::ThemeManager themes;
        ui::Session session;
        ui::HistoryView view(session, themes);
        view.show();
        session.open(nullptr, lab.trace());
        session.seekEvent(lab.trace()->size());
        QTRY_COMPARE(view.itemCount(), 4);
        const QString stale = QStringLiteral("Stale read: “get x” at S1 returned “1” and missed “set x 2” (entry 3). A local read may do that, so this is no violation.");
        QVERIFY2(view.verdict().startsWith(stale) && !view.verdict().contains(u"each request"), qPrintable(view.verdict()));
        QVERIFY(view.itemName(3).endsWith(stale) && !view.itemName(1).contains(u"Stale"));
        QVERIFY(view.barOf(3).top() > view.barOf(2).top());
        session.seek(900ms);
        QTRY_COMPARE(view.itemCount(), 2);
        QVERIFY2(view.verdict().startsWith(u"Apart from local reads"), qPrintable(view.verdict()));
    }

    void aClientIsShownAsTheRunSaysItAsks()
    {
        raft::test::TraceBuilder builder({"S1", "S2", "S3"});
        builder.startAll();
        builder.add("", CommandGiven{0, R"({"do":"client","client":"bob","node":"S2","session":true,"retries":3,"sessionLimit":7})"});
        auto store = std::make_shared<TraceStore>(builder.header);
        for (const Event& event : builder.events)
            store->append(event.t, event.node, event.body);
        ui::ThemeManager themes;
        ui::Session session;
        ui::ClientsPanel panel(session, themes);
        session.open(nullptr, store);
        session.seekEvent(store->size());
        panel.showClient(QStringLiteral("bob"));
        const auto combo = [&panel](const char* name) {
            const QList<QComboBox*> all = panel.findChildren<QComboBox*>();
            return *std::find_if(all.begin(), all.end(), [name](QComboBox* each) { return each->accessibleName() == QLatin1String(name); });
        };
        QCOMPARE(combo("Target node")->currentText(), QStringLiteral("to S2"));
        QVERIFY(panel.findChild<QCheckBox*>()->isChecked());
        QStringList numbers;
        for (const QSpinBox* box : panel.findChildren<QSpinBox*>())
            numbers << QString::number(box->value());
        QCOMPARE(numbers, (QStringList{QStringLiteral("3"), QStringLiteral("7")}));
        // Another run, in which nobody has heard of bob.
        auto other = std::make_shared<ui::test::FakeCluster>(test::syntheticElection());
        session.open(other, other->trace());
        QCOMPARE(panel.client(), QStringLiteral("you"));
        QCOMPARE(combo("Client")->findText(QStringLiteral("bob")), -1);
        QCOMPARE(combo("Target node")->currentIndex(), 0);
        QVERIFY(other->commands.empty()); // showing something asks for nothing
    }

    void readsAndSessionsAreAskedOfTheCluster()
    {
        ui::ThemeManager themes;
        ui::Session session;
        auto cluster = std::make_shared<ui::test::FakeCluster>(test::syntheticElection());
        session.open(cluster, cluster->trace());
        ui::ClientsPanel panel(session, themes);
        panel.findChild<QCheckBox*>()->setChecked(true);
        const auto* configured = cluster->last<command::ConfigureClient>();
        QVERIFY(configured && configured->session && configured->client == "you");
        const QList<QComboBox*> combos = panel.findChildren<QComboBox*>();
        QComboBox* mode = nullptr;
        for (QComboBox* combo : combos) {
            if (combo->accessibleName() == QStringLiteral("Request type"))
                mode = combo;
        }
        QVERIFY(mode);
        mode->showPopup(); // its choices are whole, however narrow it is
        QVERIFY(mode->view()->viewport()->width() >= mode->view()->sizeHintForColumn(0));
        mode->hidePopup();
        mode->setCurrentIndex(4);
        auto* line = panel.findChild<QLineEdit*>();
        for (QLineEdit* each : panel.findChildren<QLineEdit*>()) {
            if (each->accessibleName() == QStringLiteral("Command or query"))
                line = each;
        }
        line->setText(QStringLiteral("get k1"));
        QTest::keyClick(line, Qt::Key_Return);
        const auto* read = cluster->last<command::ReadState>();
        QVERIFY(read);
        QCOMPARE(read->query, std::string("get k1"));
        QVERIFY(read->mode == ReadMode::Local);

        const auto type = [&panel](const QString& name, const QString& keys) {
            for (QLineEdit* each : panel.findChildren<QLineEdit*>()) {
                if (each->accessibleName() == name && each->isVisibleTo(&panel))
                    QTest::keyClicks(each, keys);
            }
        };
        mode->setCurrentText("Read entries");
        type("First index", "\r");
        const auto* range = cluster->last<command::ReadRange>();
        QVERIFY(range && range->from == Index(1) && range->to.isZero());
        type("First index", "2");
        type("Last index", "1x5\r");
        range = cluster->last<command::ReadRange>();
        QVERIFY(range->from == Index(2) && range->to == Index(15));
        mode->setCurrentText("Append if");
        type("Expected index", "7\r");
        const auto* append = cluster->last<command::AppendCommand>();
        QVERIFY(append && append->prevLogIndex == Index(7) && !append->prevLogTerm);
        type("Expected term", "3\r");
        QVERIFY(cluster->last<command::AppendCommand>()->prevLogTerm == Term(3));
    }
};

RAFTARIUM_TEST(ClientsTest, QApplication)

} // namespace tst_clients

#include "tst_clients.moc"
