// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/paths.h"
#include "tests/support/syntheticcluster.h"
#include "tests/ui/pictures/comparison.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/actions/actionregistry.h"
#include "ui/alight/pageview.h"
#include "ui/charts/chartsview.h"
#include "ui/clients/historyview.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/faults/linkmatrix.h"
#include "ui/logs/logsview.h"
#include "ui/logs/minimapview.h"
#include "ui/members/membersboard.h"
#include "raftcore/analysis/index/runindex.h"
#include "ui/session/session.h"
#include "ui/spacetime/spacetimeview.h"
#include "ui/spacetime/stepsview.h"
#include "ui/theme/thememanager.h"
#include "ui/timeline/timelinepainter.h"

#include <QApplication>
#include <QDir>
#include <QPainter>

using namespace raft;
using namespace ui;

namespace {

// A whole run: an election, entries, the leader killed, the next election, two sides that do not hear each other, healed.
std::shared_ptr<trace::TraceStore> sampleRun()
{
    raft::test::SyntheticCluster cluster({.nodes = 5, .seed = 4, .betweenRequests = Duration(90'000)});
    cluster.runUntil(Time(500'000));
    const NodeId first = cluster.leader();
    cluster.begin(trace::fault::Down{first});
    cluster.runUntil(Time(1'100'000));
    cluster.healOldest();
    cluster.begin(trace::fault::Partition{{}, {{NodeId("S1"), NodeId("S2")}, {NodeId("S3"), NodeId("S4"), NodeId("S5")}}});
    cluster.runUntil(Time(1'700'000));
    return cluster.trace();
}

// The first instant at which somebody asks for votes, a little later: they are on their way.
Time firstCandidacy(const trace::TraceStore& run)
{
    Time at{};
    run.forEach(1, run.size(), [&at](const trace::Event& event) {
        const auto* role = std::get_if<RoleChanged>(&event.body);
        at = event.t;
        return !(role && role->to == Role::Candidate);
    });
    return at + Duration(14'000);
}

struct Scene {
    const char* name;
    QSize size;
    std::function<void(QPainter&, QSizeF, const Theme&, double ratio)> draw;
};

ThemePreference preferenceFor(ThemeKind kind)
{
    return kind == ThemeKind::Light ? ThemePreference::Light : kind == ThemeKind::Dark ? ThemePreference::Dark : ThemePreference::HighContrast;
}

// A view that draws on the screen only, as it stands there once it has read the run.
template <class View>
void drawWidget(QPainter& painter, QSizeF size, View& view, const std::function<bool()>& isReady = [] { return true; })
{
    view.setAttribute(Qt::WA_DontShowOnScreen);
    view.resize(size.toSize());
    view.setVisible(true);
    QVERIFY(QTest::qWaitFor(isReady));
    view.render(&painter, {}, {}, QWidget::DrawChildren); // on the ground that is there
}

const QString references = testclass::sourcePath("tests/ui/pictures/references/");
const QString differences = testclass::buildPath("pictures/");
constexpr double mostDiffering = 0.0004; // of all pixels

} // namespace

// The pictures that the painters make, against those that somebody has looked at and found good.
class PicturesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        run = sampleRun();
        cluster = std::make_shared<ui::test::FakeCluster>(run);
        cluster->reading = {run->lastTime(), 1.0 / 25, true, false};
        session.open(cluster, run);
        QVERIFY(QDir().mkpath(differences));
        renews = qEnvironmentVariableIsSet("RAFTARIUM_RENEW_PICTURES");
    }

    void eachPictureIsAsItWas_data()
    {
        QTest::addColumn<int>("scene");
        QTest::addColumn<int>("kind");
        QTest::addColumn<int>("ratio");
        const std::vector<Scene> all = scenes();
        for (std::size_t scene = 0; scene < all.size(); ++scene) {
            for (const auto& [kind, theme] : {std::pair(ThemeKind::Light, "light"), {ThemeKind::Dark, "dark"}, {ThemeKind::HighContrast, "contrast"}}) {
                for (const int ratio : {1, 2})
                    QTest::addRow("%s-%s-%dx", all[scene].name, theme, ratio) << static_cast<int>(scene) << static_cast<int>(kind) << ratio;
            }
        }
    }
    void eachPictureIsAsItWas()
    {
        QFETCH(int, scene);
        QFETCH(int, kind);
        QFETCH(int, ratio);
        const Scene drawn = scenes()[static_cast<std::size_t>(scene)];
        const QString name = QString::fromLatin1(QTest::currentDataTag()) + QStringLiteral(".png");
        const Theme theme(static_cast<ThemeKind>(kind));
        QImage now(drawn.size * ratio, QImage::Format_RGB32);
        now.fill(theme.color(ColorRole::Surface));
        now.setDevicePixelRatio(ratio);
        {
            QPainter painter(&now);
            painter.setRenderHint(QPainter::Antialiasing);
            drawn.draw(painter, drawn.size, theme, ratio);
        }
        now.setDevicePixelRatio(1);
        if (renews) {
            QVERIFY(now.save(references + name, "PNG", 0)); // the smallest file
            return;
        }
        const QImage kept(references + name);
        QVERIFY2(!kept.isNull(), qPrintable(name + QStringLiteral(" was never kept: RAFTARIUM_RENEW_PICTURES=1 does")));
        const ui::test::PictureDifference difference = ui::test::compare(kept, now);
        const QString path = differences + name;
        QFile::remove(path);
        if (difference.pixels <= mostDiffering * now.width() * now.height())
            return;
        QVERIFY(difference.threeParts.save(path));
        QFAIL(qPrintable(QStringLiteral("%1 pixels differ: look at %2 (as it was, as it is, where)").arg(difference.pixels).arg(path)));
    }

    void aMovedShapeIsADifferenceAndASoftEdgeIsNone()
    {
        const auto disc = [](double x) {
            QImage image(60, 60, QImage::Format_RGB32);
            image.fill(Qt::white);
            QPainter painter(&image);
            painter.setRenderHint(QPainter::Antialiasing);
            painter.setBrush(Qt::black);
            painter.drawEllipse(QPointF(x, 30), 15, 15);
            return image;
        };
        QCOMPARE(ui::test::compare(disc(30), disc(30.3)).pixels, 0);
        const ui::test::PictureDifference moved = ui::test::compare(disc(30), disc(34));
        QVERIFY(moved.pixels > 40);
        QVERIFY(moved.threeParts.width() > 180);
    }

private:
    std::vector<Scene> scenes()
    {
        const auto clusterAt = [this](Time at) {
            return [this, at](QPainter& painter, QSizeF size, const Theme& theme, double ratio) {
                session.seek(at);
                picture::Look look;
                look.playhead = at;
                look.size = size;
                look.isSlow = true;
                look.news = scene::NewsReader().at(*run, session.state(), at, 0);
                picture::Highlight still;
                still.paused = true;
                picture::ClusterPainter(theme).paint(painter, picture::build(session.state(), look), still, ratio);
            };
        };
        const auto logs = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(Time(1'600'000));
            LogsView(session, themes).drawOn(painter, size, theme);
        };
        const auto spaceTime = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(firstCandidacy(*run));
            SpaceTimeView(session, themes).drawOn(painter, size, theme);
        };
        const auto messages = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(firstCandidacy(*run) + raft::Duration(60'000));
            StepsView(session, themes).drawOn(painter, size, theme);
        };
        const auto line = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            const auto& model = session.index().timeline();
            const timeline::Layout layout = timeline::layOut(model, timeline::measuresOf(theme), size, timeline::wholeRun(run->lastTime()), run->lastTime(), 0);
            timeline::TimelinePainter(painter, theme, model, layout).draw(QRectF(QPointF(), size), {});
        };
        const auto charts = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(Time(1'000'000));
            ChartsView(session, themes).drawOn(painter, size, theme);
        };
        const auto page = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(firstCandidacy(*run));
            themes.setPreference(preferenceFor(theme.kind()));
            PageView view(session, themes);
            view.setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
            drawWidget(painter, size, view, [&] { return !session.isReading(); });
        };
        const auto minimap = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(Time(1'600'000));
            themes.setPreference(preferenceFor(theme.kind()));
            MinimapView view(session, themes, nullptr);
            view.show({4, 9, 0, 5});
            drawWidget(painter, size, view);
        };
        const auto histories = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(Time(1'600'000));
            themes.setPreference(preferenceFor(theme.kind()));
            HistoryView view(session, themes);
            view.setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
            drawWidget(painter, size, view);
        };
        const auto members = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(Time(1'000'000));
            themes.setPreference(preferenceFor(theme.kind()));
            ActionRegistry actions(themes);
            MembersBoard view(session, themes, actions);
            drawWidget(painter, size, view);
        };
        const auto links = [this](QPainter& painter, QSizeF size, const Theme& theme, double) {
            session.seek(Time(1'600'000));
            themes.setPreference(preferenceFor(theme.kind()));
            LinkMatrix view(session, themes);
            drawWidget(painter, size, view);
        };
        return {{"cluster-election", {420, 300}, clusterAt(firstCandidacy(*run))},
                {"cluster-parted", {420, 300}, clusterAt(Time(1'600'000))},
                {"logs", {420, 190}, logs},
                {"space-time", {420, 220}, spaceTime},
                {"messages", {640, 280}, messages},
                {"timeline", {420, 150}, line},
                {"charts", {560, 470}, charts},
                {"page", {420, 300}, page},
                {"minimap", {420, 60}, minimap},
                {"histories", {420, 160}, histories},
                {"members", {240, 400}, members},
                {"links", {240, 160}, links}};
    }

    std::shared_ptr<trace::TraceStore> run;
    std::shared_ptr<ui::test::FakeCluster> cluster;
    Session session;
    ThemeManager themes;
    bool renews = false;
};

// The font of this folder alone, before Qt looks for others.
int main(int argc, char** argv)
{
    qputenv("FONTCONFIG_FILE", testclass::sourcePath("tests/ui/pictures/font/fonts.conf").toLocal8Bit());
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qputenv("LC_ALL", "C.UTF-8");
    QApplication application(argc, argv);
    PicturesTest test;
    return QTest::qExec(&test, argc, argv);
}
#include "tst_pictures.moc"
