// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/scenario/soak/chaosplan.h"
#include "tests/raftcore/cluster/labscene.h"
#include "tests/support/paths.h"
#include "tests/support/testclass.h"
#include "tests/ui/cluster/legibility.h"
#include "ui/cluster/frames.h"

#include <array>

namespace tst_legibility {

using namespace raft;
using namespace std::chrono_literals;
using namespace ui::picture;

class LegibilityTest : public QObject {
    Q_OBJECT

    const ui::Theme m_theme{ui::ThemeKind::Light};

    static Look lookAt(QSizeF size)
    {
        Look look;
        look.size = size;
        look.isSlow = look.client = look.badges = true;
        return look;
    }

    static trace::ClusterState clusterOf(int nodes)
    {
        trace::Header header;
        for (int i = 1; i <= nodes; ++i)
            header.nodes.emplace_back("S" + std::to_string(i));
        header.configuration = Configuration::ofVoters(header.nodes);
        trace::ClusterState state(header);
        Entry entry;
        entry.term = Term(1);
        for (trace::NodeState& node : state.nodes) {
            node.up = true;
            for (int i = 0; i < 20; ++i)
                node.log.append(std::make_shared<const Entry>(entry));
        }
        return state;
    }

    // Keeps a picture that fails in build/pictures.
    [[nodiscard]] QString problemsOf(const Picture& picture, const QString& name) const
    {
        const QStringList problems = legibility::problemsOf(picture, m_theme);
        if (problems.isEmpty())
            return {};
        QImage image(picture.size.toSize(), QImage::Format_RGB32);
        QPainter painter(&image);
        ClusterPainter(m_theme).paint(painter, picture, {}, 1);
        QDir().mkpath(testclass::buildPath("pictures"));
        image.save(testclass::buildPath("pictures/legibility-") + name + ".png");
        return name + ": " + problems.join("; ") + u'\n';
    }

private Q_SLOTS:
    void theCheckFindsWhatIsCoveredOrClipped()
    {
        const Picture plain = build(clusterOf(5), lookAt({800, 500}));
        QCOMPARE(legibility::problemsOf(plain, m_theme), QStringList());
        Picture covered = plain;
        covered.notices.push_back({Notice::Kind::Violation, "violated", plain.nodes[1].logRect});
        QVERIFY(legibility::problemsOf(covered, m_theme).contains("the card violated covers an entry of S2"));
        Picture clipped = plain;
        clipped.nodes[1].words.ballot = std::string(90, 'x');
        QCOMPARE(legibility::problemsOf(clipped, m_theme).filter("is clipped").size(), 1);
    }

    // 400×220 is the least that a workspace leaves to the picture.
    void upToSevenNodesHaveReadableLogsInEverySize()
    {
        QString problems;
        for (int nodes = 1; nodes <= 7; ++nodes) {
            const trace::ClusterState state = clusterOf(nodes);
            for (const int width : {400, 470, 560, 700, 950, 1500}) {
                for (const int height : {220, 280, 360, 520, 900}) {
                    problems += problemsOf(build(state, lookAt(QSize(width, height))),
                                           QStringLiteral("%1-%2x%3").arg(nodes).arg(width).arg(height));
                }
            }
        }
        QVERIFY2(problems.isEmpty(), qPrintable(problems));
    }

    void nodesWithoutRowsAreLegibleToo()
    {
        for (int nodes = 3; nodes <= 7; ++nodes) {
            for (const QSize size : {QSize(400, 280), QSize(512, 420), QSize(700, 260), QSize(1400, 800)}) {
                for (const double scale : {1.0, 1.5}) {
                    Look look;
                    look.size = size;
                    look.scale = scale;
                    look.hasRows = false;
                    const Picture picture = build(clusterOf(nodes), look);
                    QCOMPARE(problemsOf(picture, QStringLiteral("logs-%1-%2").arg(nodes).arg(size.width())),
                             "");
                    QVERIFY(picture.nodes[0].log.empty() && picture.radius >= 0.05 * size.height());
                }
            }
        }
    }

    // The nodes are dealt out to the data centers, so a partition of the first nodes goes through all of them.
    void aDataCenterIsABoxAndEachPairHasALine()
    {
        QString problems;
        for (const QSize size : {QSize(550, 355), QSize(858, 460), QSize(1400, 800)}) {
            for (const std::size_t nodes : {5U, 9U, 14U, 25U}) {
                for (std::size_t code = 0; code < 16; ++code) {
                    const std::size_t centers = 2 + code % 4;
                    trace::ClusterState state = clusterOf(static_cast<int>(nodes));
                    trace::fault::Partition partition{{}, {{}, {}}};
                    for (std::size_t i = 0; i < centers; ++i)
                        state.dataCenters.all.push_back({NodeId("site-" + std::to_string(i))});
                    for (std::size_t i = 0; i < nodes; ++i) {
                        state.dataCenters.all[i % centers].nodes.push_back(state.nodes[i].id);
                        partition.groups[3 * i < nodes ? 0 : 1].push_back(state.nodes[i].id);
                    }
                    state.dataCenters.delays = {{110ms}};
                    if ((code & 4U) != 0)
                        state.faults.emplace_back().fault = partition;
                    Look look = lookAt(size);
                    look.hasRows = (code & 8U) != 0;
                    const Picture picture = build(state, look);
                    const QString name =
                        QStringLiteral("centers-%1-%2-%3").arg(size.width()).arg(nodes).arg(code);
                    problems += problemsOf(picture, name);
                    QCOMPARE(picture.pairs.size(), centers * (centers - 1) / 2);
                    for (const NodeShape& node : picture.nodes) {
                        const auto home = static_cast<std::size_t>(&node - picture.nodes.data()) % centers;
                        QVERIFY2(picture.frames.at(home).box.contains(roomOfDisc(node.center, node.radius)
                                                                      | node.label),
                                 qPrintable(name));
                    }
                    for (const PairShape& pair : picture.pairs) {
                        for (const FrameShape& frame : picture.frames)
                            QVERIFY2(!crosses(pair.line, frame.box.adjusted(1, 1, -1, -1)), qPrintable(name));
                    }
                }
            }
        }
        QVERIFY2(problems.isEmpty(), qPrintable(problems));
    }

    void theLineOfTwoDataCentersHasTheDelayThatHoldsNow()
    {
        const std::vector east{NodeId("S1"), NodeId("S2")};
        const std::vector west{NodeId("S3")};
        const auto delayWith = [&](const std::vector<trace::Fault>& faults) {
            trace::ClusterState state = clusterOf(3);
            state.dataCenters = {{{NodeId("east"), east}, {NodeId("west"), west}}, {{40ms}}};
            for (const trace::Fault& fault : faults)
                state.faults.emplace_back().fault = fault;
            return build(state, lookAt({800, 500})).pairs.at(0).words;
        };
        QCOMPARE(delayWith({}), "40 ms");
        QCOMPARE(delayWith({trace::fault::Delay{{}, {}, 200ms}}), "200 ms");
        QCOMPARE(delayWith({trace::fault::Delay{{}, {}, 5ms}}), "40 ms");
        QCOMPARE(delayWith({trace::fault::Offset{east, west, 100ms}}), "40 ms – 140 ms");
        QCOMPARE(delayWith({trace::fault::Partition{{}, {east, west}}}), "cut");
        QCOMPARE(delayWith({trace::fault::Partition{{}, {{east[0]}, {east[1], west[0]}}}}),
                 "40 ms, partly cut");
    }

    void aDataCenterCannotBeLostIfThatLeavesTheMajorityToASlowNode()
    {
        trace::ClusterState state = clusterOf(3);
        for (trace::NodeState& node : state.nodes) {
            node.configuration = *state.members();
            state.dataCenters.all.push_back({NodeId("site-" + node.id.toString()), {node.id}});
        }
        QCOMPARE(QString(ui::scene::labelsOfFrames(state).at(0).verdict), "can be lost");
        state.faults.emplace_back().fault = trace::fault::SlowNode{NodeId("S3"), 200ms};
        QCOMPARE(QString(ui::scene::labelsOfFrames(state).at(0).verdict), "may be essential");
        QCOMPARE(QString(ui::scene::labelsOfFrames(state).at(2).verdict), "can be lost");
    }

    void eachSideOfAPartitionHasItsLabelWhereThereIsRoom()
    {
        for (const std::size_t minority : {1U, 2U}) {
            trace::ClusterState state = clusterOf(5);
            trace::fault::Partition partition{{}, {{}, {}}};
            for (std::size_t i = 0; i < state.nodes.size(); ++i)
                partition.groups[i < minority ? 0 : 1].push_back(state.nodes[i].id);
            state.faults.emplace_back().fault = partition;
            for (const QSize size : {QSize(680, 400), QSize(858, 460), QSize(1400, 800)}) {
                Picture picture = build(state, lookAt(size));
                QCOMPARE(problemsOf(picture, "sides"), "");
                std::swap(picture.sides.at(0).labelRoom, picture.sides.at(1).labelRoom);
                QCOMPARE(legibility::problemsOf(picture, m_theme).filter("touches another side").size(), 2);
            }
        }
    }

    void theRolesDifferInGray()
    {
        for (const ui::ThemeKind kind : {ui::ThemeKind::Light, ui::ThemeKind::Dark}) {
            const ui::Theme theme(kind);
            for (int term = 1; term <= ui::Theme::termCycle(); ++term) {
                std::vector<int> inks; // how far each disc differs from the ground
                for (const Role role : {Role::Candidate, Role::Follower, Role::Leader}) {
                    NodeShape node;
                    node.center = {50, 50};
                    node.radius = 30;
                    node.term = Term(static_cast<std::uint64_t>(term));
                    node.role = role;
                    node.up = true;
                    QImage image(100, 100, QImage::Format_RGB32);
                    image.fill(theme.color(ui::ColorRole::Canvas));
                    QPainter painter(&image);
                    ClusterPainter(theme).drawSymbol(painter, node);
                    inks.push_back(std::abs(qGray(image.pixel(50, 64)) - qGray(image.pixel(0, 0))));
                    QCOMPARE(image.pixel(50, 8) == image.pixel(0, 0),
                             role == Role::Follower); // a flag or a crown
                }
                QVERIFY(inks[0] + 15 < inks[1] && inks[1] + 40 < inks[2]);
            }
        }
    }

    void aPacketTellsItsFieldsInWords()
    {
        const trace::ClusterState state = clusterOf(3);
        Picture picture = build(state, lookAt({800, 500}));
        AppendEntries append;
        append.prevLogIndex = Index(3);
        append.prevLogTerm = Term(2);
        append.entries = {state.nodes[0].log.at(Index(4))};
        PacketShape& packet = picture.packets.emplace_back();
        packet.center = picture.middle;
        packet.msg = std::make_shared<const Message>(append);
        legibility::Recorder recorder(picture.size);
        QPainter painter(&recorder);
        ClusterPainter(m_theme).paint(painter, picture, {}, 1);
        for (const QString line :
             {"carries entry 4", "expects term 2 at index 3", "the leader's commit index is 0"})
            QCOMPARE(std::ranges::count(recorder.written(), line, &legibility::Written::text), 1);
    }

    void nothingIsCoveredInRandomRuns()
    {
        constexpr std::array sizes{QSize(510, 380), QSize(680, 400), QSize(858, 460), QSize(1400, 800)};
        QString problems;
        for (std::uint64_t seed = 1; seed <= (testclass::triesEverySeed() ? 60U : 12U); ++seed) {
            const soak::ChaosOptions chaos{.seed = seed, .nodes = 3 + seed % 4, .length = 3s, .most = 1s};
            std::vector<soak::Operation> plan = soak::planChaos(chaos);
            std::ranges::copy(soak::planClients(chaos), std::back_inserter(plan));
            cluster::LabOptions options;
            options.seed = seed;
            options.nodes = chaos.nodes;
            options.snapshotEntries = 30;
            options.rules = rulesOf(seed % 3 == 0 ? RuleSet::Production : RuleSet::Basic);
            options.schedule = soak::scheduleOf(plan);
            cluster::Lab lab(options, test::judges());
            lab.runUntil(Time(3s));
            const trace::TraceStore& run = *lab.trace();
            trace::ClusterState state(run.header());
            ui::scene::NewsReader news;
            run.forEach(1, run.size(), [&](const trace::Event& event) {
                state.apply(event);
                if (event.n % (run.size() / 24) != 0 || state.nodes.size() > 7)
                    return true;
                Look look = lookAt(sizes.at(event.n / (run.size() / 24) % sizes.size()));
                look.playhead = event.t;
                look.news = news.at(run, state, event.t, 0);
                look.hasRows = seed % 2 != 0;
                look.whyLink = {60, 24};
                problems +=
                    problemsOf(build(state, look), QStringLiteral("seed-%1-event-%2").arg(seed).arg(event.n));
                return true;
            });
        }
        QVERIFY2(problems.isEmpty(), qPrintable(problems));
    }

    void aSmallPictureKeepsTheRequestThatWaitsAtALeaderWithoutAMajority()
    {
        trace::ClusterState state = clusterOf(5);
        state.nodes[2].up = state.nodes[3].up = state.nodes[4].up = false;
        for (std::size_t i = 0; i < 3; ++i) {
            trace::Requested request;
            request.client = "you";
            request.serial = i + 1;
            request.entries = {"set something " + std::to_string(i)};
            state.apply({i + 1, Time(), state.nodes[i].id, request});
        }
        int shortened = 0;
        for (int width = 400; width <= 700; width += 20) {
            const Look look = lookAt(QSizeF(width, 420));
            state.nodes[0].role = Role::Follower;
            shortened += build(state, look).requests.size() == 1 ? 1 : 0;
            state.nodes[0].role = Role::Leader;
            QCOMPARE(build(state, look).requests.size(), 3U);
        }
        QVERIFY(shortened > 0);
    }

    void eachRequestHasItsOwnRowAndArrow()
    {
        for (const QSizeF size : {QSizeF(520, 400), QSizeF(858, 460), QSizeF(1500, 850)}) {
            for (std::size_t targets = 0; targets < 125; ++targets) {
                trace::ClusterState state = clusterOf(5);
                for (std::size_t i = 0, rest = targets; i < 3; ++i, rest /= 5) {
                    trace::Requested request;
                    request.client = "you";
                    request.serial = i + 1;
                    request.entries = {"set x " + std::to_string(i)};
                    state.apply({i + 1, Time(), state.nodes[rest % 5].id, request});
                }
                const Picture picture = build(state, lookAt(size));
                QVERIFY(picture.requests.size() == 3 || (picture.requests.size() == 1 && size.width() < 600));
                for (const RequestShape& request : picture.requests) {
                    QVERIFY(request.line && picture.client.contains(request.row));
                    QCOMPARE(request.line.value_or(LinkShape()).start.y(), request.row.center().y());
                    const NodeShape* node = picture.node(NodeId(request.where.mid(2).toStdString()));
                    QVERIFY(QLineF(request.line.value_or(LinkShape()).end, node->center).length()
                            < node->radius * 1.2);
                }
            }
        }
    }
};

RAFTARIUM_TEST(LegibilityTest, QApplication)

} // namespace tst_legibility

#include "tst_legibility.moc"
