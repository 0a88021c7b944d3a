// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/text.h"
#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/cluster/clusterview.h"
#include "ui/cluster/motion.h"
#include "ui/events/eventsview.h"
#include "ui/events/headline.h"
#include "ui/faults/faultspanel.h"
#include "ui/inspector/inspectorview.h"
#include "ui/logs/logsview.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QAccessible>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QSignalSpy>
#include <QToolButton>

namespace tst_views {

using namespace raft;
using namespace ui;
namespace command = raft::cluster::command;

namespace {

QStringList& warnings()
{
    static QStringList list;
    return list;
}

void catchWarnings(QtMsgType type, const QMessageLogContext&, const QString& words)
{
    const bool ofThePlatform = words.contains(QLatin1String("propagateSizeHints")) || words.contains(QLatin1String("XDG_RUNTIME_DIR"));
    if (type != QtDebugMsg && type != QtInfoMsg && !ofThePlatform)
        warnings().append(words);
}

bool hasPicture(const QImage& image)
{
    const QRgb first = image.pixel(image.width() / 2, image.height() / 2);
    int others = 0;
    for (int y = 0; y < image.height(); y += 3) {
        for (int x = 0; x < image.width(); x += 3)
            others += image.pixel(x, y) != first ? 1 : 0;
    }
    return others > 50;
}

} // namespace

// The views as a person uses them: drawn in each theme, with the mouse, the keyboard and a screen reader.
class ViewsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        trace = raft::test::syntheticBusyCluster(5, 4'000, 3);
        cluster = std::make_shared<ui::test::FakeCluster>(trace);
        cluster->reading = {trace->lastTime(), 1.0 / 25, true, false};
    }

    void theRulesThatAreOffStandInAPictureWithNothingElse()
    {
        const ThemeManager themes;
        const auto drawn = [&themes](std::vector<picture::Notice> notices) {
            picture::Picture picture;
            picture.size = {600, 400};
            picture.notices = std::move(notices);
            QImage image(600, 400, QImage::Format_ARGB32_Premultiplied);
            QPainter painter(&image);
            painter.setPen(Qt::NoPen); // as nodes leave it
            picture::ClusterPainter(themes.theme()).paint(painter, picture, {}, 1);
            return image.copy(20, 12, 60, 12);
        };
        QVERIFY(drawn({}) != drawn({{picture::Notice::Kind::RulesOff, "Rules off", {10, 6, 90, 24}}}));
    }

    void repaintingWhatMovedGivesTheWholePicture()
    {
        const ThemeManager themes;
        picture::ClusterPainter painting(themes.theme());
        raft::trace::History history(raft::test::syntheticElection());
        int tried = 0, moved = 0;
        for (std::uint64_t n = 1; n < history.store().size(); n += history.store().size() / 40) {
            const int ratio = 1 + ++tried % 2;
            const auto paint = [&](QImage image, const picture::Picture& shown, const QRegion& region) {
                image.setDevicePixelRatio(ratio);
                for (const QRect& part : region) {
                    QPainter painter(&image);
                    painter.setClipRect(part);
                    painting.paint(painter, shown, {}, ratio);
                }
                return image;
            };
            const QRect all(0, 0, 640, 480);
            picture::Look look;
            look.size = all.size();
            look.playhead = history.stateAfter(n).t;
            const picture::Picture before = picture::build(history.current(), look);
            look.playhead += Time(tried % 3 == 0 ? 20'000 : 700);
            const picture::Picture after = picture::build(tried % 4 < 2 ? history.current() : history.stateAt(look.playhead), look);
            const auto region = picture::movedBetween(before, after, painting);
            if (!region || region->isEmpty())
                continue;
            ++moved;
            const QImage old = paint(QImage(all.size() * ratio, QImage::Format_RGB32), before, all);
            const QImage patched = paint(old, after, *region), whole = paint(old, after, all);
            // Qt rounds differently where it clips an outline.
            QVERIFY(std::equal(whole.bits(), whole.bits() + whole.sizeInBytes(), patched.bits(), [](int a, int b) { return std::abs(a - b) <= 2; }));
        }
        QVERIFY(moved > 10);
    }

    // At teaching speed, messages are large and named, entries land, and commits fade.
    void repaintingWhatMovedInSlowMotionGivesTheWholePicture()
    {
        const ThemeManager themes;
        picture::ClusterPainter painting(themes.theme());
        const auto run = raft::test::syntheticElection();
        raft::trace::History history(run);
        scene::NewsReader news;
        const QRect all(0, 0, 720, 420);
        const auto pictureAt = [&](Time time) {
            const raft::trace::ClusterState& state = history.stateAt(time);
            picture::Look look;
            look.size = all.size();
            look.playhead = time;
            look.frame = Duration(16);
            look.isSlow = look.client = true;
            look.news = news.at(*run, state, time, 0.04);
            return picture::build(state, look);
        };
        const auto paint = [&](QImage image, const picture::Picture& shown, const QRegion& region) {
            QPainter painter(&image);
            painting.paintParts(painter, region, shown, {}, 1);
            painter.end();
            return image;
        };
        int named = 0, landing = 0, fading = 0;
        for (Time time{}; time < run->lastTime(); time += run->lastTime() / 300) {
            const picture::Picture before = pictureAt(time), after = pictureAt(time + Time(640));
            const QImage old = paint(QImage(all.size(), QImage::Format_RGB32), before, all);
            const auto region = picture::movedBetween(before, after, painting);
            if (!region)
                continue;
            named += painting.labelsOfPackets(after).empty() ? 0 : 1;
            for (std::size_t i = 0; i < after.nodes.size(); ++i) {
                landing += after.nodes[i].landing.empty() ? 0 : 1;
                fading += after.nodes[i].commit == before.nodes[i].commit ? 0 : 1;
            }
            const QImage patched = paint(old, after, *region), whole = paint(old, after, all);
            QVERIFY2(std::equal(whole.bits(), whole.bits() + whole.sizeInBytes(), patched.bits(), [](int a, int b) { return std::abs(a - b) <= 2; }),
                     qPrintable(QString::number(time.count())));
        }
        QVERIFY2(named > 0 && landing > 0 && fading > 0, qPrintable(QStringLiteral("%1 %2 %3").arg(named).arg(landing).arg(fading)));
    }

    void pausingChangesNothing()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(nullptr, trace);
        ClusterView view(session, themes, actions);
        LogsView logs(session, themes);
        view.resize(700, 450);
        logs.resize(500, 450);
        logs.show();
        int ribbons = 0, names = 0;
        for (const double rate : {0.01, 0.04, 0.2, 1.0}) {
            session.setRate(rate);
            for (int part = 1; part < 12; ++part) {
                session.seek(trace->lastTime() * part / 12);
                session.play();
                QVERIFY(session.isRunning());
                view.grab();
                const picture::Picture running = view.shownPicture();
                const QImage grid = logs.grab().toImage();
                session.pause();
                view.grab();
                QVERIFY(view.shownPicture() == running && logs.grab().toImage() == grid);
                ribbons += running.ribbons.empty() ? 0 : 1;
                names += view.sceneNow().packetNames.empty() ? 0 : 1;
            }
        }
        QVERIFY(ribbons > 0 && names > 0);
    }

    // Only the right half has a partition, cards and a sixth node.
    void bothHalvesOfAComparisonHaveOneLayout()
    {
        using namespace raft::trace;
        ThemeManager themes;
        ActionRegistry actions(themes);
        themes.setMotion(MotionPreference::Reduced);
        std::array<Session, 2> sessions;
        for (Session& session : sessions) {
            Header header = trace->header();
            if (&session == &sessions[1]) {
                header.nodes.emplace_back("S6");
                header.rulesOff = {"durableVote", "electionRestriction"};
            }
            const auto run = std::make_shared<TraceStore>(header);
            run->append(Time(0), NodeId("S1"), Started{});
            Requested request;
            request.client = "a client with a long name";
            request.entries = {"set a long key to a long value"};
            if (&session == &sessions[1])
                run->append(Time(0), NodeId("S1"), request);
            if (&session == &sessions[1])
                run->append(Time(0), {}, FaultBegan{1, fault::Partition{"free", {{NodeId("S1"), NodeId("S3")}, {NodeId("S2"), NodeId("S4"), NodeId("S5"), NodeId("S6")}}}});
            session.open(nullptr, run);
            session.follow();
        }
        ClusterView left(sessions[0], themes, actions), right(sessions[1], themes, actions);
        right.mirror(&left);
        left.show();
        right.show();
        int bands = 0;
        for (int width = 260; width <= 700; width += 40) {
            for (ClusterView* view : {&left, &right, &left}) {
                view->resize(width, 380);
                view->grab();
            }
            bands += right.shownPicture().band > 0 ? 1 : 0;
            QVERIFY(!right.shownPicture().sides.empty() && !right.shownPicture().notices.empty());
            for (const picture::NodeShape& node : left.shownPicture().nodes) {
                const picture::NodeShape& twin = *right.shownPicture().node(node.id);
                QCOMPARE(std::tuple(node.center, node.radius, node.room), std::tuple(twin.center, twin.radius, twin.room));
            }
        }
        QVERIFY(bands > 0);
    }

    void theNodesHaveRowsOnlyWhileTheLogsAreHiddenOrSomebodyAsks()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        LogsView logs(session, themes);
        view.setLogsView(&logs, nullptr, [&logs] { return logs.room(); });
        const auto hasRows = [&view] {
            view.grab();
            return !view.shownPicture().nodes.at(0).logRect.isNull();
        };
        QVERIFY(hasRows());
        logs.show();
        QVERIFY(!hasRows());
        view.setCaption(ClusterView::Caption{ui::scene::Focus{ui::scene::Focus::Source::Caption}, true});
        QVERIFY(hasRows());
        view.setCaption({});
        view.setShow({.logs = true});
        QVERIFY(hasRows());
    }

    void noLabelOfALostPacketLiesOnAClientsLineOrCard()
    {
        using namespace raft::trace;
        const ThemeManager themes;
        const picture::ClusterPainter painting(themes.theme());
        const Header header = raft::test::syntheticElection()->header();
        std::size_t labels = 0;
        const std::size_t nodes = header.nodes.size();
        for (std::size_t code = 0; code < nodes * nodes * nodes; ++code) {
            ClusterState state(header);
            Requested request;
            request.client = "you";
            state.apply({1, Time(), header.nodes[code % nodes], request});
            PacketState packet;
            packet.from = header.nodes[code / nodes % nodes];
            packet.to = header.nodes[code / nodes / nodes];
            packet.msg = std::make_shared<const Message>(RequestVote{});
            state.ended.push_back({packet, LossCause::Loss, Time(), 1});
            picture::Look look;
            look.size = {690, 450};
            look.client = true;
            const picture::Picture shown = picture::build(state, look);
            for (const picture::PacketLabel& label : painting.labelsOfPackets(shown)) {
                ++labels;
                QVERIFY(!label.room.intersects(shown.client));
                for (int step = 0; step <= 100; ++step)
                    QVERIFY(!label.room.contains(shown.requests.at(0).line.value().at(step / 100.0)));
            }
        }
        QVERIFY(labels > 25);
    }

    void unknownFactsAreNotShownAsKnown()
    {
        using namespace raft::trace;
        const NodeId id("S1");
        Header header = trace->header();
        header.known = KnownFacts{Known::Terms, Known::Roles, Known::Logs};
        const auto observed = std::make_shared<TraceStore>(header);
        Started started;
        started.disk = "unknown";
        observed->append(Time(0), id, started);
        observed->append(Time(0), id, EntryAppended{Index(1), std::make_shared<Entry>()});
        observed->append(Time(9), id, Stopped{});
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(nullptr, observed);
        ClusterView view(session, themes, actions);
        view.grab();
        QCOMPARE(view.shownPicture().notices.size(), 1U);
        QCOMPARE(view.shownPicture().notices[0].words, QStringLiteral("Timers and disks are unknown"));
        QVERIFY(view.shownPicture().node(id)->log.at(0).durable); // not hatched
        QCOMPARE(view.describeNode(id), QStringLiteral("S1 has not revealed its term yet.\nIts timers are unknown."));
        QVERIFY(view.explain(EntryRef{id, Index(1)}).endsWith(u"durability unknown"));
        QVERIFY(!LogsView(session, themes).itemName(0).contains(u"durable"));
        session.follow();
        QCOMPARE(view.describeNode(id), QStringLiteral("S1 is down. What its disk holds is unknown."));
        QCOMPARE(session.state().node(id)->log.lastIndex(), Index(1));
    }

    void everyViewDrawsInEveryThemeAndSizeWithoutWarnings()
    {
        warnings().clear();
        const auto former = qInstallMessageHandler(catchWarnings);
        int drawn = 0;
        for (const ThemePreference theme : {ThemePreference::Dark, ThemePreference::Light, ThemePreference::HighContrast}) {
            ThemeManager themes;
            themes.setPreference(theme);
            ActionRegistry actions(themes);
            Session session;
            session.open(cluster, trace);
            session.select(NodeRef{NodeId("S1")});
            std::vector<std::unique_ptr<QWidget>> views;
            views.push_back(std::make_unique<ClusterView>(session, themes, actions));
            views.push_back(std::make_unique<LogsView>(session, themes));
            views.push_back(std::make_unique<EventsView>(session, themes));
            views.push_back(std::make_unique<InspectorView>(session, themes));
            views.push_back(std::make_unique<FaultsPanel>(session, themes));
            for (const double scale : {1.0, 2.0}) {
                themes.setFontScale(scale);
                for (const QSize size : {QSize(320, 300), QSize(720, 540), QSize(1100, 750)}) {
                    for (const auto& view : views) {
                        view->setAttribute(Qt::WA_DontShowOnScreen);
                        view->resize(size);
                        view->show();
                        drawn += hasPicture(view->grab().toImage()) ? 1 : 0;
                    }
                }
            }
        }
        qInstallMessageHandler(former);
        QCOMPARE(drawn, 3 * 2 * 3 * 5);
        QVERIFY2(warnings().isEmpty(), qPrintable(warnings().join(QLatin1Char('\n'))));
    }

    void theFiltersOfTheEventsAreAMenu()
    {
        ThemeManager themes;
        Session session;
        session.open(cluster, trace);
        EventsView view(session, themes);
        QMenu* menu = view.findChild<QMenu*>();
        for (const bool isOn : {true, false}) {
            Q_EMIT menu->aboutToShow();
            QCOMPARE(menu->actions().size(), 13);
            QCOMPARE(menu->actions().at(2)->isChecked(), isOn);
            menu->actions().at(2)->trigger();
            QCOMPARE(view.list().index().filter().has(Category::Elections), !isOn);
        }
    }

    void aRowOfAPacketAndThePacketAreOneThing()
    {
        ThemeManager themes;
        Session session;
        session.open(nullptr, trace);
        session.seekEvent(trace->size());
        EventsView view(session, themes);
        view.setAttribute(Qt::WA_DontShowOnScreen);
        view.resize(700, 500);
        view.show();
        events::Filter filter;
        filter.packets = true;
        for (int i = 0; i < categoryCount; ++i)
            filter.set(static_cast<Category>(i), true);
        view.list().setFilter(filter);
        QTRY_COMPARE(view.list().index().lookedAt(), trace->size());
        view.grab();
        for (std::size_t row = 0; row < 15; ++row) {
            trace::Event event;
            QVERIFY(trace->read(view.list().eventOfRow(row), event));
            const QPointF at = view.list().itemRect(static_cast<int>(row)).center() - view.list().viewport()->pos();
            QMouseEvent move(QEvent::MouseMove, at, view.list().viewport()->mapToGlobal(at), Qt::NoButton, Qt::NoButton, Qt::NoModifier);
            QCoreApplication::sendEvent(view.list().viewport(), &move);
            const auto packet = events::packetOf(event);
            QCOMPARE(session.hovered(), packet ? Subject(PacketRef{*packet}) : Subject(EventRef{event.n}));
        }
    }

    void docksFitWhereTheyAreNarrow()
    {
        ThemeManager themes;
        Session session;
        session.open(cluster, trace);
        EventsView events(session, themes);
        QVERIFY2(events.minimumSizeHint().width() <= 300, qPrintable(QString::number(events.minimumSizeHint().width())));
        FaultsPanel faults(session, themes);
        QVERIFY2(faults.minimumSizeHint().width() <= 210, qPrintable(QString::number(faults.minimumSizeHint().width())));
    }

    void clicksSelectAndDragsCutAndMend()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        trace = raft::test::syntheticElection(); // nothing is wrong at its end
        cluster = std::make_shared<ui::test::FakeCluster>(trace);
        cluster->reading = {trace->lastTime(), 1.0 / 25, true, false};
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        view.setShow({false, false, false, false});
        view.setAttribute(Qt::WA_DontShowOnScreen);
        view.resize(720, 540);
        view.show();
        view.grab();
        const auto at = [&](const char* node) { return view.shownPicture().node(NodeId(node))->center.toPoint(); };
        QTest::mouseClick(&view, Qt::LeftButton, {}, at("S3"));
        QCOMPARE(session.selected(), Subject(NodeRef{NodeId("S3")}));
        QSignalSpy opened(&view, &ClusterView::opened);
        QTest::mouseDClick(&view, Qt::LeftButton, {}, at("S3"));
        QCOMPARE(opened.size(), 1);
        QTest::mouseRelease(&view, Qt::LeftButton, {}, at("S3"));

        const bool wasCut = session.state().isCut(NodeId("S2"), NodeId("S4"));
        QTest::mousePress(&view, Qt::LeftButton, {}, at("S2"));
        QTest::mouseMove(&view, (at("S2") + at("S4")) / 2);
        QTest::mouseMove(&view, at("S4"));
        QTest::mouseRelease(&view, Qt::LeftButton, {}, at("S4"));
        const auto* cut = cluster->last<command::CutLink>();
        QVERIFY(cut);
        QCOMPARE(cut->from, NodeId("S2"));
        QCOMPARE(cut->to, NodeId("S4"));
        QCOMPARE(cut->on, !wasCut);

        const int x = static_cast<int>(view.shownPicture().middle.x()) + 20;
        QTest::mousePress(&view, Qt::LeftButton, {}, QPoint(x, 530));
        for (int y = 520; y >= 10; y -= 10)
            QTest::mouseMove(&view, QPoint(x, y));
        QTest::mouseRelease(&view, Qt::LeftButton, {}, QPoint(x, 10));
        const auto* inflicted = cluster->last<command::Inflict>();
        QVERIFY(inflicted);
        const auto* partition = std::get_if<trace::fault::Partition>(&inflicted->fault);
        QVERIFY(partition);
        QCOMPARE(partition->groups.size(), std::size_t(2));
    }

    void aCrownIsHandedOverOnlyWhereThatCanBe()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        actions.addCategory(QStringLiteral("node"), [] { return QStringLiteral("Node"); });
        QStringList asked;
        ActionSpec transfer;
        transfer.id = QStringLiteral("node.transfer");
        transfer.category = QStringLiteral("node");
        transfer.title = [] { return QStringLiteral("Make leader"); };
        transfer.run = [&asked](const QVariant& node) { asked << node.toString(); };
        actions.add(std::move(transfer));
        trace = raft::test::syntheticElection();
        Session session;
        session.open(std::make_shared<ui::test::FakeCluster>(trace), trace);
        session.seekEvent(trace->size());
        const NodeId leader = session.state().leader()->id, other = session.state().nodes[session.state().nodes.front().id == leader ? 1 : 0].id;
        ClusterView view(session, themes, actions);
        view.setShow({false, false, false, false, false});
        view.resize(720, 540);
        QSignalSpy refused(&session, &Session::commandRefused);
        const auto dragCrown = [&] {
            view.grab();
            const picture::Picture& picture = view.shownPicture();
            const QPoint from = picture.crownOf(*picture.node(leader)).center().toPoint(), to = picture.node(other)->center.toPoint();
            QTest::mousePress(&view, Qt::LeftButton, {}, from);
            QMouseEvent move(QEvent::MouseMove, to, view.mapToGlobal(to), Qt::NoButton, Qt::LeftButton, Qt::NoModifier);
            QCoreApplication::sendEvent(&view, &move);
            QTest::mouseRelease(&view, Qt::LeftButton, {}, to);
        };
        dragCrown();
        QCOMPARE(asked, QStringList{text::of(other)});
        const Term term = session.state().highestTerm, next(term.value() + 1);
        trace->append(trace->lastTime(), other, TermChanged{term, next, raft::why::Unknown{}});
        trace->append(trace->lastTime(), other, RoleChanged{Role::Follower, Role::Leader, next, raft::why::Unknown{}});
        session.seekEvent(trace->size());
        QCOMPARE(session.state().leader()->id, other);
        dragCrown(); // the old leader's: the new one would be told
        QCOMPARE(asked.size(), 1);
        QCOMPARE(refused.count(), 1);
    }

    void theWheelZoomsAtThePointerAndClicksFollow()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        view.setShow({false, false, false, false, false});
        view.setAttribute(Qt::WA_DontShowOnScreen);
        view.resize(720, 540);
        view.show();
        view.grab();
        const QPointF at = view.shownPicture().node(NodeId("S3"))->center;
        const double radius = view.shownPicture().radius;
        QWheelEvent wheel(at, view.mapToGlobal(at), {}, {0, 360}, Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&view, &wheel);
        view.grab();
        const picture::NodeShape* near = view.shownPicture().node(NodeId("S3"));
        QVERIFY(QLineF(near->center, at).length() < 1);
        QVERIFY(near->radius > radius * 1.4);
        QVERIFY(view.itemRect(2).contains(at.toPoint())); // for a screen reader, too
        QTest::mouseClick(&view, Qt::LeftButton, {}, at.toPoint());
        QCOMPARE(session.selectedNode(), std::optional(NodeId("S3")));
        QTest::mousePress(&view, Qt::MiddleButton, {}, {300, 300});
        QTest::mouseMove(&view, {340, 320});
        QTest::mouseRelease(&view, Qt::MiddleButton, {}, {340, 320});
        view.grab();
        QVERIFY(QLineF(view.shownPicture().node(NodeId("S3"))->center, at + QPointF(40, 20)).length() < 1);
        QVERIFY(cluster->commands.empty());
        view.fit();
        QVERIFY(view.layoutOfNodes().camera.isFit());
    }

    void nodesStayWhereTheyWerePutWhenTheRunIsForked()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        view.resize(720, 540);
        view.grab();
        session.select(NodeRef{NodeId("S2")});
        view.beginMoving();
        for (int i = 0; i < 4; ++i)
            QTest::keyClick(&view, Qt::Key_Left);
        QTest::keyClick(&view, Qt::Key_Return);
        view.grab();
        QCOMPARE(view.layoutOfNodes().arrangement, picture::Arrangement::Free);
        const QPointF put = view.shownPicture().node(NodeId("S2"))->center;
        session.open(nullptr, trace); // the same cluster, as after undo
        view.grab();
        QCOMPARE(view.shownPicture().node(NodeId("S2"))->center, put);

        view.beginMoving(); // Escape: as it was
        QTest::keyClick(&view, Qt::Key_Up);
        QTest::keyClick(&view, Qt::Key_Escape);
        view.grab();
        QCOMPARE(view.shownPicture().node(NodeId("S2"))->center, put);

        trace::Header header = trace->header();
        header.cluster = "another";
        session.open(nullptr, std::make_shared<trace::TraceStore>(header)); // of the same nodes
        view.grab();
        QCOMPARE(view.shownPicture().node(NodeId("S2"))->center, put);
        header.cluster = "a smaller one";
        header.nodes.pop_back();
        session.open(nullptr, std::make_shared<trace::TraceStore>(header));
        QCOMPARE(view.layoutOfNodes().arrangement, picture::Arrangement::Ring);
    }

    void whatWasMovedGoesBackAndIsMovedAgain()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        view.resize(720, 540);
        view.grab();
        const auto placeOf = [&view](const char* node) {
            view.grab();
            return view.shownPicture().node(NodeId(node))->center;
        };
        const QPointF at = placeOf("S2");
        QCOMPARE(view.movedAt(), std::uint64_t(0));
        QTest::mousePress(&view, Qt::LeftButton, Qt::ShiftModifier, at.toPoint());
        QMouseEvent move(QEvent::MouseMove, at + QPointF(40, 30), view.mapToGlobal(at + QPointF(40, 30)), Qt::NoButton, Qt::LeftButton, Qt::ShiftModifier);
        QCoreApplication::sendEvent(&view, &move);
        QCoreApplication::sendEvent(&view, &move);
        QTest::mouseRelease(&view, Qt::LeftButton, Qt::ShiftModifier, (at + QPointF(40, 30)).toPoint());
        const QPointF put = placeOf("S2");
        QVERIFY(QLineF(put, at).length() > 20);
        QCOMPARE(view.movedAt(), trace->size());
        view.moveBack();
        QCOMPARE(placeOf("S2"), at);
        QVERIFY(view.movedAt() == 0 && view.canMoveAgain());
        view.moveAgain();
        QCOMPARE(placeOf("S2"), put);
        QVERIFY(view.movedAt() > 0 && !view.canMoveAgain());
    }

    void aPartitionLineStartsAnywhereButOnANode()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        view.resize(900, 540);
        view.grab();
        const picture::Picture shown = view.shownPicture();
        std::vector<QPointF> starts{shown.links.front().middle()};
        for (const picture::NodeShape& node : shown.nodes)
            starts.insert(starts.end(), {node.label.center() - QPointF(50, 0), node.label.center() + QPointF(50, 0), node.logRect.center()});
        for (const QPointF start : starts) {
            cluster->commands.clear();
            QTest::mousePress(&view, Qt::LeftButton, {}, start.toPoint());
            QMouseEvent move(QEvent::MouseMove, shown.middle, view.mapToGlobal(shown.middle), Qt::NoButton, Qt::LeftButton, Qt::NoModifier);
            QCoreApplication::sendEvent(&view, &move); // a quick stroke arrives as one move
            QTest::mouseRelease(&view, Qt::LeftButton, {}, shown.middle.toPoint());
            QCOMPARE(cluster->commands.size(), 1U);
            const auto* given = cluster->last<command::Inflict>();
            QVERIFY(given && std::holds_alternative<raft::trace::fault::Partition>(given->fault));
        }
    }

    void aLineThatPartsNothingSaysSo()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        view.resize(720, 540);
        view.grab();
        QSignalSpy refused(&session, &Session::commandRefused);
        QTest::mousePress(&view, Qt::LeftButton, {}, QPoint(4, 4));
        for (int x = 10; x <= 100; x += 10) {
            QMouseEvent move(QEvent::MouseMove, QPointF(x, 4), view.mapToGlobal(QPointF(x, 4)), Qt::NoButton, Qt::LeftButton, Qt::NoModifier);
            QCoreApplication::sendEvent(&view, &move);
        }
        QTest::mouseRelease(&view, Qt::LeftButton, {}, QPoint(100, 4));
        QVERIFY(cluster->commands.empty());
        QCOMPARE(refused.count(), 1);
    }

    void linksAndPacketsCanBeChosenWithoutTheMouse()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        session.select(NodeRef{NodeId("S2")});
        std::vector<LinkRef> links;
        for (int i = 0; i < 8; ++i) {
            view.selectNextLink(1);
            const auto* link = std::get_if<LinkRef>(&session.selected());
            QVERIFY(link && (link->from == NodeId("S2") || link->to == NodeId("S2")));
            QVERIFY(std::find(links.begin(), links.end(), *link) == links.end());
            links.push_back(*link);
        }
        view.selectNextLink(1);
        QCOMPARE(session.selected(), Subject(links.front()));
        view.selectNextLink(-1);
        QCOMPARE(session.selected(), Subject(links.back()));
        const auto& flying = session.state().inFlight;
        if (!flying.empty()) {
            view.selectNextPacket(1);
            QCOMPARE(session.selected(), Subject(PacketRef{flying.begin()->first}));
            view.selectNextPacket(-1);
            QCOMPARE(session.selected(), Subject(PacketRef{std::prev(flying.end())->first}));
        }
    }

    void theKeyboardReachesEveryNodeAndEntry()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        ClusterView view(session, themes, actions);
        QTest::keyClick(&view, Qt::Key_Right);
        QCOMPARE(session.selectedNode(), std::optional(NodeId("S1")));
        QTest::keyClick(&view, Qt::Key_Left);
        QCOMPARE(session.selectedNode(), std::optional(NodeId("S5")));
        for (const Qt::KeyboardModifier other : {Qt::ControlModifier, Qt::AltModifier, Qt::MetaModifier}) { // captions, branches, menus
            QTest::keyClick(&view, Qt::Key_Right, other);
            QTest::keyClick(&view, Qt::Key_Up, other);
            QCOMPARE(session.selectedNode(), std::optional(NodeId("S5")));
        }
        QTest::keyClick(&view, Qt::Key_Escape);
        QVERIFY(!session.selectedNode());
        LogsView logs(session, themes);
        logs.setAttribute(Qt::WA_DontShowOnScreen);
        logs.resize(440, 300);
        logs.show();
        QTest::keyClick(&logs, Qt::Key_Left);
        QVERIFY(std::holds_alternative<EntryRef>(session.selected()));
    }

    void aScreenReaderFindsANodeARowAndAnEvent()
    {
        ThemeManager themes;
        ActionRegistry actions(themes);
        Session session;
        session.open(cluster, trace);
        session.select(NodeRef{NodeId("S2")});
        std::vector<std::unique_ptr<QWidget>> views;
        views.push_back(std::make_unique<ClusterView>(session, themes, actions));
        views.push_back(std::make_unique<LogsView>(session, themes));
        views.push_back(std::make_unique<EventList>(session, themes));
        views.push_back(std::make_unique<InspectorView>(session, themes));
        for (const auto& view : views) {
            view->setAttribute(Qt::WA_DontShowOnScreen);
            view->resize(500, 400);
            view->show();
            view->grab();
            QAccessibleInterface* list = QAccessible::queryAccessibleInterface(view.get());
            QVERIFY(list);
            QVERIFY(!list->text(QAccessible::Name).isEmpty());
            QVERIFY2(list->childCount() >= 5, qPrintable(QString::number(list->childCount())));
            for (int i = 0; i < list->childCount(); ++i) {
                QAccessibleInterface* child = list->child(i);
                QVERIFY(child && child->isValid());
                QCOMPARE(child->role(), QAccessible::ListItem);
                QVERIFY(!child->text(QAccessible::Name).isEmpty());
                QVERIFY(!child->rect().isEmpty());
                QCOMPARE(list->indexOfChild(child), i);
            }
            QVERIFY(!list->child(list->childCount()));
        }
        QAccessibleInterface* picture = QAccessible::queryAccessibleInterface(views.front().get());
        QVERIFY(picture->child(1)->state().selected);
        QVERIFY(!picture->child(0)->state().selected);
        picture->child(3)->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QCOMPARE(session.selectedNode(), std::optional(NodeId("S4")));
        // What is chosen between the nodes stands behind them.
        const int nodes = picture->childCount();
        session.select(LinkRef{NodeId("S1"), NodeId("S3")});
        QCOMPARE(picture->childCount(), nodes + 1);
        QVERIFY(picture->child(nodes)->state().selected);
        QVERIFY(picture->child(nodes)->text(QAccessible::Name).contains(QStringLiteral("S1 → S3")));
        QVERIFY(!picture->child(nodes)->rect().isEmpty());
        session.select({});
        QCOMPARE(picture->childCount(), nodes);
    }

    void theHeadlineTellsWhatHappenedLast()
    {
        ThemeManager themes;
        Session session;
        session.open(nullptr, trace);
        session.seekEvent(trace->size());
        Headline headline(session, themes);
        QVERIFY(headline.shownEvent() > 0);
        QVERIFY(headline.shownEvent() <= trace->size());
        QVERIFY(!headline.sentence().contains(QLatin1String("%1")));
        session.select(EventRef{20});
        QCOMPARE(headline.shownEvent(), 20U);
    }

private:
    std::shared_ptr<trace::TraceStore> trace;
    std::shared_ptr<ui::test::FakeCluster> cluster;
};

RAFTARIUM_TEST(ViewsTest, QApplication)

} // namespace tst_views

#include "tst_views.moc"
