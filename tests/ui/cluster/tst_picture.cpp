// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/analysis/narration/keymoments.h"
#include "raftcore/trace/history.h"
#include "raftcore/analysis/narration/rules.h"
#include "tests/support/syntheticcluster.h"
#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/ui/logs/longlogs.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/cluster/lineparting.h"
#include "ui/cluster/picture.h"
#include "ui/cluster/sides.h"

#include <cmath>

namespace tst_picture {

using namespace raft;
using namespace raft::trace;
using namespace ui::picture;
using ui::test::clusterOf;
using ui::test::entryOf;

namespace {

double distanceOf(QPointF a, QPointF b)
{
    return std::hypot(a.x() - b.x(), a.y() - b.y());
}

Look lookAt(QSizeF size, Time playhead = {})
{
    Look look;
    look.size = size;
    look.playhead = playhead;
    look.fade = Duration(20'000);
    return look;
}

PacketState packetFrom(const char* from, const char* to)
{
    PacketState packet;
    packet.id = PacketId{1, 0};
    packet.from = NodeId(from);
    packet.to = NodeId(to);
    AppendEntries append;
    append.term = Term(1);
    append.entries.push_back(std::make_shared<const Entry>());
    packet.msg = std::make_shared<const Message>(append);
    packet.sentAt = Time(1'000);
    packet.due = Time(2'000);
    return packet;
}

} // namespace

class PictureTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void nodesNeitherOverlapNorLeaveThePicture_data()
    {
        QTest::addColumn<unsigned>("nodes");
        for (const unsigned n : {1U, 2U, 3U, 4U, 5U, 7U, 9U, 15U, 16U, 50U})
            QTest::addRow("%u", n) << n;
    }
    void nodesNeitherOverlapNorLeaveThePicture()
    {
        QFETCH(unsigned, nodes);
        for (const QSizeF size : {QSizeF(380, 420), QSizeF(720, 540), QSizeF(1100, 750), QSizeF(1900, 500)}) {
            const Picture picture = build(clusterOf(nodes), lookAt(size));
            const QRectF area(QPointF(), size);
            QCOMPARE(picture.nodes.size(), std::size_t(nodes));
            for (std::size_t i = 0; i < picture.nodes.size(); ++i) {
                const NodeShape& node = picture.nodes[i];
                const QPointF reach(node.radius, node.radius);
                QVERIFY(area.contains(QRectF(node.center - reach, node.center + reach)));
                QVERIFY(!picture.labelled || area.contains(node.label));
                for (std::size_t k = i + 1; k < picture.nodes.size(); ++k)
                    QVERIFY2(distanceOf(node.center, picture.nodes[k].center) > node.radius * 2, qPrintable(QString::number(size.width())));
            }
        }
    }

    void eachDirectionHasALaneOfItsOwn()
    {
        const Picture picture = build(clusterOf(5), lookAt({720, 540}));
        const LinkShape there = linkBetween(picture.nodes[0], picture.nodes[2]), back = linkBetween(picture.nodes[2], picture.nodes[0]);
        QVERIFY(distanceOf(there.at(0.5), back.at(0.5)) > 12);
        QVERIFY(distanceOf(there.centered().at(0.3), back.centered().at(0.7)) < 0.01); // An idle link is one line.
        QVERIFY(std::ranges::all_of(picture.links, &LinkShape::isTwoWay));
        QVERIFY(distanceOf(there.start, picture.nodes[0].center) >= picture.radius);
    }

    void aPacketsPlaceFollowsFromTheTimeAlone()
    {
        ClusterState state = clusterOf(5);
        state.inFlight.emplace(PacketId{1, 0}, packetFrom("S1", "S3"));
        double before = -1;
        for (const std::int64_t t : {1'000, 1'250, 1'500, 1'750, 2'000}) {
            const Picture picture = build(state, lookAt({720, 540}, Time(t)));
            QCOMPARE(picture.packets.size(), std::size_t(1));
            const LinkShape lane = linkBetween(*picture.node(NodeId("S1")), *picture.node(NodeId("S3")));
            const double share = static_cast<double>(t - 1'000) / 1'000;
            QVERIFY(distanceOf(picture.packets.front().center, lane.at(share)) < 0.01);
            QVERIFY(share > before);
            before = share;
            QCOMPARE(build(state, lookAt({720, 540}, Time(t))).packets.front().center, picture.packets.front().center);
        }
    }

    void aLostPacketDiesWhereItWas()
    {
        ClusterState state = clusterOf(5);
        state.ended.push_back({packetFrom("S1", "S3"), LossCause::Loss, Time(1'400), 9});
        Picture picture = build(state, lookAt({720, 540}, Time(1'500)));
        LinkShape lane = linkBetween(picture.nodes[0], picture.nodes[2]);
        QCOMPARE(picture.packets.front().fate, ui::picture::Fate::Lost);
        QVERIFY(distanceOf(picture.packets.front().center, lane.at(0.4)) < 0.01);
        QVERIFY(build(state, lookAt({720, 540}, Time(1'400 + 20'000))).packets.empty()); // it has faded

        state.ended.front().lost = LossCause::Cut;
        state.faults.push_back({1, fault::Partition{"free", {{NodeId("S1"), NodeId("S2")}, {NodeId("S3"), NodeId("S4"), NodeId("S5")}}}, Time(), 1});
        picture = build(state, lookAt({720, 540}, Time(1'500)));
        lane = linkBetween(picture.nodes[0], picture.nodes[2]);
        const auto wall = borderOn(lane, picture);
        QVERIFY(wall);
        QVERIFY(distanceOf(picture.packets.front().center, lane.at(*wall)) < 1.0); // at the wall
    }

    void heartbeatsGoWhenTheyAreNotWanted()
    {
        ClusterState state = clusterOf(3);
        PacketState packet = packetFrom("S1", "S2");
        packet.msg = std::make_shared<const Message>(AppendEntries{});
        state.inFlight.emplace(packet.id, packet);
        Look look = lookAt({720, 540}, Time(1'500));
        QCOMPARE(build(state, look).packets.size(), std::size_t(1));
        QVERIFY(build(state, look).packets.front().faint);
        look.show.heartbeats = false;
        QVERIFY(build(state, look).packets.empty());
    }

    void aVoteLeadsFromItsVoterToItsCandidate()
    {
        ClusterState state = clusterOf(5);
        NodeState& candidate = state.nodes[0];
        candidate.up = true;
        candidate.role = Role::Candidate;
        candidate.votes = {{NodeId("S2"), VoteStanding::Granted}, {NodeId("S3"), VoteStanding::Refused, trace::Denial::LogBehind}, {NodeId("S4")}};
        const Picture picture = build(state, lookAt({720, 540}));
        QCOMPARE(picture.votes.size(), std::size_t(2));
        const LinkShape &vote = picture.votes[0].way, &denial = picture.votes[1].way;
        QVERIFY(distanceOf(vote.start, picture.nodes[1].center) < 1.2 * picture.radius);
        QVERIFY(distanceOf(vote.end, picture.nodes[0].center) < 1.2 * picture.radius);
        QVERIFY(distanceOf(denial.end, picture.nodes[2].center) < 2 * picture.radius);
        QCOMPARE(picture.seats.at(0).rows.at(0).boxes.size(), std::size_t(3));
    }

    void withManyNodesOnlyTheCandidateInFocusHasArrows()
    {
        ClusterState state = clusterOf(50);
        for (std::size_t i = 0; i < 50; ++i) {
            state.nodes[i].up = true;
            if (i < 2)
                state.nodes[i].role = Role::Candidate;
            else
                state.nodes[i % 2].votes.push_back({state.nodes[i].id, VoteStanding::Granted});
        }
        Look look = lookAt({900, 600});
        for (const auto& [focus, candidate] : {std::pair("S1", "S1"), std::pair("S2", "S2"), std::pair("S4", "S2")}) {
            look.focus = ui::scene::Focus{ui::scene::Focus::Source::User, {NodeId(focus)}};
            const Picture picture = build(state, look);
            QCOMPARE(picture.votes.size(), std::size_t(24));
            for (const VoteShape& vote : picture.votes)
                QVERIFY(vote.arrow.candidate == NodeId(candidate));
            QCOMPARE(picture.seats.size(), std::size_t(2));
            QCOMPARE(picture.seats[0].rows.at(0).boxes.size(), std::size_t(1));
            QCOMPARE(QString(picture.seats[0].seats.rows[0].count), QStringLiteral("25 of 26"));
        }
    }

    void theTimerIsWhatIsLeftOfIt()
    {
        ClusterState state = clusterOf(3);
        state.nodes[0].up = true;
        state.nodes[0].electionTimer = ArmedTimer{Time(1'000), Time(5'000)};
        QCOMPARE(build(state, lookAt({720, 540}, Time(2'000))).nodes[0].timerLeft, std::optional(0.75));
        QCOMPARE(build(state, lookAt({720, 540}, Time(9'000))).nodes[0].timerLeft, std::optional(0.0));
        QVERIFY(!build(state, lookAt({720, 540})).nodes[1].timerLeft);
    }

    // "+48,467" needs more room than "+10": cells make place for it, and the whole grows no wider.
    void aLongLogTakesNoMoreRoomThanAShortOne()
    {
        const auto withLogs = [](std::uint64_t entries) {
            ClusterState state = clusterOf(5);
            for (NodeState& node : state.nodes) {
                for (std::uint64_t i = 0; i < entries; ++i)
                    node.log.append(std::make_shared<const Entry>());
            }
            return build(state, lookAt({720, 540}));
        };
        const Picture small = withLogs(20), large = withLogs(48'477);
        const NodeShape &right = large.nodes[1], &left = large.nodes[4];
        QCOMPARE(right.side, LabelSide::Right);
        QCOMPARE(left.side, LabelSide::Left);
        QVERIFY(right.log.size() >= 3 && right.log.front().showsTerm && right.log.size() < small.nodes[1].log.size());
        for (const NodeShape& node : large.nodes) { // "+48,467" stands right before the cells
            const Stretch& hidden = node.stretches.at(0);
            QCOMPARE(hidden.last.value() + node.log.size(), std::uint64_t{48'477});
            QVERIFY(hidden.rect.width() >= 6 * static_cast<double>(hidden.words.size()));
            QVERIFY(hidden.rect.right() < node.log.front().rect.left() && node.room.adjusted(-1, 0, 1, 0).contains(node.logRect));
        }
        QVERIFY(withLogs(3).nodes[1].stretches.empty());
    }

    void noBorderCrossesALinkThatWorks()
    {
        for (unsigned code = 0; code < 1024; ++code) { // each of five nodes is in neither group, in one, or in both
            ClusterState state = clusterOf(5);
            std::vector<std::vector<NodeId>> groups(2);
            for (unsigned bit = 0; bit < 10; ++bit) {
                if ((code >> bit & 1U) != 0)
                    groups[bit / 5].push_back(state.nodes[bit % 5].id);
            }
            state.faults.push_back({1, fault::Partition{"free", groups}, Time(), 1});
            for (const Arrangement arrangement : {Arrangement::Ring, Arrangement::Grid}) {
                Look look = lookAt({900, 540});
                look.layout.arrangement = arrangement;
                const Picture picture = build(state, look);
                QCOMPARE(picture.links.size(), 20U);
                for (const LinkShape& link : picture.links) {
                    QCOMPARE(link.cut, state.isCut(link.from, link.to));
                    QVERIFY2(link.cut || !borderOn(link, picture), qPrintable(QString::number(code)));
                }
            }
        }
    }

    void aLinkIsDrawnBlockedWhateverBlocksIt()
    {
        const std::vector<NodeId> s1{NodeId("S1")}, s2{NodeId("S2")};
        const auto drawn = [](const Fault& fault) {
            ClusterState state = clusterOf(2);
            state.faults.push_back({1, fault, Time(), 1});
            QByteArray looks;
            for (const LinkShape& link : build(state, lookAt({720, 540})).links)
                looks += link.cut ? "cut " : link.held ? "held " : link.impaired ? "impaired " : "intact ";
            return looks.trimmed();
        };
        QCOMPARE(drawn(fault::Loss{s1, s2, 1'000'000}), "cut intact");
        QCOMPARE(drawn(fault::Corrupt{{}, s1, 1'000'000}), "intact cut");
        QCOMPARE(drawn(fault::Burst{{}, {}, 1'000'000, 0, 1'000'000}), "cut cut");
        QCOMPARE(drawn(fault::Loss{s1, s2, 500'000}), "impaired intact");
        QCOMPARE(drawn(fault::Loss{{}, {}, 10'000}), "intact intact");
        fault::PacketRule rule;
        rule.from = s1;
        QCOMPARE(drawn(rule), "cut intact");
        rule.deed = PacketDeed::Hold;
        QCOMPARE(drawn(rule), "held intact");
        rule.types = {"append_entries"};
        QCOMPARE(drawn(rule), "impaired intact");
        rule.since = Time(1);
        QCOMPARE(drawn(rule), "intact intact");
    }

    void onlyARuleThatRaftNeedsIsWorthAWarning()
    {
        ClusterState state = clusterOf(3);
        Look look = lookAt({720, 540});
        look.badges = true;
        QVERIFY(build(state, look).notices.empty());
        state.rulesOff = {"preVote"};
        QCOMPARE(build(state, look).notices.size(), 1U);
        QCOMPARE(build(state, look).notices[0].words, QStringLiteral("PreVote off"));
        QVERIFY(build(state, look).notices[0].kind == Notice::Kind::Neutral);
        state.rulesOff = {"preVote", "checkQuorum", "leaderStickiness"};
        state.rulesOff.insert(state.rulesOff.end(), {"noOpAtTermStart", "fastBacktracking"});
        QCOMPARE(std::ranges::count(build(state, look).notices, Notice::Kind::RulesOff, &Notice::kind), 0);
        state.nodes[1].ownRules[Rule::DurableVote] = false;
        const Picture picture = build(state, look);
        QVERIFY(picture.notices.at(0).kind == Notice::Kind::RulesOff);
        QCOMPARE(picture.notices[0].words, "Rules off: " + QString(ui::rules::titles({"durableVote"})));
        QVERIFY(picture.notices.back().words.contains(u"S2") && picture.nodes[1].hasOwnSettings && !picture.nodes[0].hasOwnSettings);
    }

    void preVotesAreNotCalledVotes()
    {
        ClusterState state = clusterOf(5);
        state.nodes[0].up = state.nodes[1].up = true;
        state.nodes[0].role = Role::PreCandidate;
        state.nodes[1].role = Role::Candidate;
        Look look = lookAt({720, 540});
        look.isSlow = true;
        const Picture picture = build(state, look);
        QCOMPARE(QString(ui::scene::about(picture.seats.at(0).seats)), QStringLiteral("S1 has 1 of the 3 pre-votes that it needs: S1."));
        QCOMPARE(QString(ui::scene::about(picture.seats.at(1).seats)), QStringLiteral("S2 has 1 of the 3 votes that it needs: S2."));
    }

    // Each of five nodes is in one of three groups, and S1 is the leader.
    void everyPartitionShowsWhoCanCommit()
    {
        for (unsigned code = 0; code < 243; ++code) {
            ClusterState state = clusterOf(5);
            std::vector<std::vector<NodeId>> groups(3);
            for (unsigned rest = code; NodeState& node : state.nodes) {
                node.up = true;
                node.configuration = Configuration{{NodeId("S1"), NodeId("S2"), NodeId("S3"), NodeId("S4"), NodeId("S5")}, {}, {}};
                groups[std::exchange(rest, rest / 3) % 3].push_back(node.id);
            }
            state.nodes[0].role = Role::Leader;
            const bool isInMajority = groups[code % 3].size() >= 3;
            std::erase(groups, std::vector<NodeId>());
            state.faults.push_back({1, fault::Partition{"free", groups}, Time(), 1});
            const Picture picture = build(state, lookAt({720, 540}));
            QCOMPARE(picture.nodes[0].lacksMajority, !isInMajority);
            QCOMPARE(picture.sides.size(), groups.size() > 1 ? groups.size() : 0);
            for (const SideShape& side : picture.sides) {
                QVERIFY(std::ranges::count(groups, side.nodes) == 1);
                QCOMPARE(side.hasMajority, std::optional(side.nodes.size() >= 3));
                const QString label = QStringLiteral("%1, %2 of 5").arg(side.nodes.size() >= 3 ? u"majority" : u"minority").arg(side.nodes.size());
                QVERIFY(side.label == label || side.label.isEmpty());
                QCOMPARE(std::ranges::count(picture.sides, label, &SideShape::label), 1); // Equal labels are one.
            }
        }
    }

    void aBridgeIsOnBothSides()
    {
        ClusterState state = clusterOf(5);
        state.faults.push_back({1, fault::Partition{"bridge", {{NodeId("S1"), NodeId("S2"), NodeId("S3")}, {NodeId("S3"), NodeId("S4"), NodeId("S5")}}}, Time(), 1});
        const Picture picture = build(state, lookAt({720, 540}));
        QCOMPARE(picture.sides.size(), 2U);
        for (const SideShape& side : picture.sides)
            QVERIFY(regionOf(side).contains(picture.nodes[2].center));
    }

    void aRingOfMajoritiesSaysWhatEachNodeReaches_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("groupSize");
        QTest::addColumn<int>("step"); // from one group to the next
        QTest::addColumn<QString>("label");
        QTest::newRow("ring of five") << 5 << 2 << 1 << "each node reaches 3 of 5";
        QTest::newRow("ring of nine") << 9 << 3 << 1 << "each node reaches 5 of 9";
        QTest::newRow("bridge") << 5 << 3 << 2 << "majority, 3 of 5, bridge S3";
    }

    void aRingOfMajoritiesSaysWhatEachNodeReaches()
    {
        QFETCH(int, nodes);
        QFETCH(int, groupSize);
        QFETCH(int, step);
        QFETCH(QString, label);
        ClusterState state = clusterOf(static_cast<unsigned>(nodes));
        std::vector<std::vector<NodeId>> groups;
        for (int first = 0; first + step <= nodes; first += step) {
            groups.emplace_back();
            for (int k = 0; k < groupSize; ++k)
                groups.back().push_back(NodeId::numbered(static_cast<std::size_t>((first + k) % nodes + 1)));
        }
        for (NodeState& node : state.nodes)
            node.up = true;
        state.faults.push_back({1, fault::Partition{"free", groups}, Time(), 1});
        const Picture picture = build(state, lookAt({720, 540}));
        QCOMPARE(picture.sides.at(0).label, label);
    }

    void aSideCountsOnlyTheNodesThatCanVote()
    {
        ClusterState state = clusterOf(5);
        for (NodeState& node : state.nodes)
            node.up = node.id != NodeId("S2");
        state.faults.push_back({1, fault::Partition{"free", {{NodeId("S1"), NodeId("S2"), NodeId("S3"), NodeId("S4")}, {NodeId("S5")}}}, Time(), 1});
        QCOMPARE(build(state, lookAt({720, 540})).sides.at(0).label, QStringLiteral("majority, 3 of 5 can vote"));
        state.nodes[2].paused = true;
        QCOMPARE(build(state, lookAt({720, 540})).sides.at(0).label, QStringLiteral("no majority, 2 of 5 can vote"));
    }

    void aStarIsOneSideThatNamesItsCenter()
    {
        ClusterState state = clusterOf(5);
        std::vector<std::vector<NodeId>> groups;
        for (NodeState& node : state.nodes) {
            node.up = true;
            groups.push_back({NodeId("S1"), node.id});
        }
        state.faults.push_back({1, fault::Partition{"free", groups}, Time(), 1});
        const Picture picture = build(state, lookAt({720, 540}));
        QCOMPARE(picture.sides.size(), 1U);
        QCOMPARE(picture.sides[0].label, QStringLiteral("majority only for bridge S1"));
        QCOMPARE(std::ranges::count_if(picture.links, [](const LinkShape& link) { return link.cut && !link.walled; }), 12);
    }

    void theClientWaitsAndThenHasItsReply()
    {
        ClusterState state = clusterOf(3);
        Look look = lookAt({720, 540});
        look.client = true;
        Requested request;
        request.client = "you";
        request.serial = 1;
        request.entries = {"set x 3"};
        state.apply({1, Time(), NodeId("S2"), request});
        Picture picture = build(state, look);
        QCOMPARE(picture.requests.size(), 1U);
        QCOMPARE(picture.requests[0].what + picture.requests[0].where, QStringLiteral("set x 3→ S2"));
        QVERIFY(!picture.requests[0].outcome && picture.requests[0].line);
        for (const NodeShape& node : picture.nodes)
            QVERIFY(!picture.client.contains(node.center));

        Responded reply;
        reply.client = "you";
        reply.serial = 1;
        state.apply({2, Time(), NodeId("S2"), reply});
        QCOMPARE(build(state, look).requests.at(0).state, QStringLiteral("accepted"));
        QVERIFY(!build(state, look).requests.at(0).line); // No reply leaves a node that is down …
        state.nodes[1].up = true;
        QVERIFY(build(state, look).requests.at(0).line);
        look.playhead = state.nodes[1].roleSince = Time(1);
        QVERIFY(!build(state, look).requests.at(0).line); // … or that has restarted since.
        state.nodes[1].roleSince = Time();
        QVERIFY(!build(state, look).requests.at(0).isPast);
        look.playhead = Time(1'000'000);
        QVERIFY(build(state, look).requests.at(0).isPast);
    }

    void aClientsLineKeepsClearOfNodesCrownsAndWords()
    {
        for (const QSizeF size : {QSizeF(690, 450), QSizeF(1036, 510), QSizeF(1036, 680), QSizeF(1500, 850)}) {
            for (const unsigned nodes : {3U, 4U, 5U, size.width() > 1000 ? 7U : 2U}) { // In a small picture, seven leave no gap.
                for (unsigned code = 0; code < nodes * nodes; ++code) {
                    ClusterState state = clusterOf(nodes);
                    state.nodes[code / nodes].up = true;
                    state.nodes[code / nodes].role = Role::Leader;
                    Requested request;
                    request.client = "you";
                    state.apply({1, Time(), state.nodes[code % nodes].id, request});
                    Look look = lookAt(size);
                    look.client = true;
                    const Picture picture = build(state, look);
                    for (double share = 0.05; share < 1; share += 0.01) {
                        const QPointF point = picture.requests.at(0).line.value().at(share);
                        for (const NodeShape& node : picture.nodes) {
                            QVERIFY2(!picture.isOnBody(node, point) && (nodes > 5 || !picture.wordsOf(node).contains(point)),
                                     qPrintable(QStringLiteral("%1 wide, %2 nodes, case %3").arg(size.width()).arg(nodes).arg(code)));
                        }
                    }
                }
            }
        }
    }

    void aMessageShowsItsEntriesOnlyInSlowMotion()
    {
        PacketState packet = packetFrom("S1", "S3");
        AppendEntries append;
        append.term = Term(4);
        append.prevLogIndex = Index(6);
        append.leaderCommit = Index(7);
        for (const unsigned term : {2U, 3U, 4U, 4U, 4U})
            append.entries.push_back(entryOf(term));
        packet.msg = std::make_shared<const Message>(append);
        const auto shown = [&packet](unsigned nodes, unsigned packets, bool isSlow) {
            ClusterState state = clusterOf(nodes);
            for (packet.id.number = 1; packet.id.number <= packets; ++packet.id.number)
                state.inFlight.emplace(packet.id, packet);
            Look look = lookAt({1036, 680}, Time(1'500));
            look.isSlow = isSlow;
            return build(state, look);
        };
        const Picture picture = shown(5, 1, true);
        const PacketShape& large = picture.packets.at(0);
        QByteArray cargo;
        for (const Cell& cell : large.cargo)
            cargo += QByteArray::number(qulonglong{cell.index.value()}) + ':' + QByteArray::number(qulonglong{cell.term.value()}) + (cell.committed ? "! " : " ");
        QCOMPARE(cargo, "7:2! 8:3 9:4 ");
        QCOMPARE(large.moreCargo, 2U);
        QVERIFY(large.flown > 0);
        QCOMPARE(picture.subjectAt(large.center + large.cargo.front().rect.center()), ui::Subject(ui::PacketRef{large.id}));
        for (const Picture& calm : {shown(5, 1, false), shown(5, 17, true), shown(10, 1, true)})
            QVERIFY(calm.packets.at(0).size.isEmpty() && calm.packets.at(0).flown == 0);
    }

    void onlyEntriesThatAreAcceptedLandInTheLog()
    {
        ClusterState state = clusterOf(5);
        state.ended.push_back({packetFrom("S1", "S3"), std::nullopt, Time(2'000), 9});
        const auto at = [&state](std::int64_t time) {
            Look look = lookAt({1036, 680}, Time(time));
            look.isSlow = true;
            look.frame = Duration(100);
            return build(state, look);
        };
        QVERIFY(at(3'000).nodes[2].landing.empty());
        state.nodes[2].log.append(std::make_shared<const Entry>());
        const Picture first = at(2'000), last = at(11'990);
        QVERIFY(distanceOf(first.nodes[2].landing.at(0).rect.center(), linkBetween(first.nodes[0], first.nodes[2]).end) < 1);
        QVERIFY(distanceOf(last.nodes[2].landing.at(0).rect.center(), last.nodes[2].log.at(0).rect.center()) < 1);
        QVERIFY(at(12'000).nodes[2].landing.empty() && at(12'000).packets.empty());
    }

    // The fold knows what a log held before each truncation, and the reader has to find the same in the trace.
    void whatWasOverwrittenIsStruckOutHoweverThePlayheadGotThere()
    {
        int truncations = 0;
        for (std::uint64_t seed = 1; seed <= 4; ++seed) {
            raft::test::SyntheticCluster run({.nodes = 5, .seed = seed, .lossPpm = 50'000, .chaos = true});
            run.runEvents(40'000);
            const TraceStore& trace = *run.trace();
            ClusterState state(trace.header());
            ui::scene::NewsReader playing, jumping;
            for (Event event; trace.read(state.n + 1, event);) {
                const auto* truncated = std::get_if<LogTruncated>(&event.body);
                const Log before = truncated ? state.node(event.node)->log : Log();
                state.apply(event);
                if (state.n % 50 == 0)
                    playing.at(trace, state, state.t, 0);
                if (!truncated)
                    continue;
                ++truncations;
                ClusterState later(trace.header());
                later.n = state.n + 500;
                jumping.at(trace, later, state.t + Duration(50'000), 0);
                Look look = lookAt(truncations % 2 == 0 ? QSizeF(1036, 680) : QSizeF(420, 300), state.t);
                for (ui::scene::NewsReader* reader : {&playing, &jumping}) {
                    look.news = reader->at(trace, state, state.t, 0);
                    const auto& removed = look.news.overwrites.at(event.node).entries;
                    QCOMPARE(removed.size(), std::min<std::size_t>(ui::scene::maxOverwrittenShown, before.lastIndex().value() + 1 - truncated->from.value()));
                    QVERIFY(std::ranges::all_of(removed, [&](const auto& each) { return *before.at(each.first) == *each.second; }));
                }
                const NodeShape node = *build(state, look).node(event.node);
                QCOMPARE(node.overwritten.at(0).index, truncated->from);
                for (const Cell& cell : node.overwritten)
                    QVERIFY(QRectF(QPointF(), look.size).contains(cell.rect) && !cell.rect.intersects(node.logRect));
                QVERIFY(jumping.at(trace, state, state.t + ui::scene::overwriteStays, 0).isEmpty());
            }
        }
        QVERIFY2(truncations >= 5, qPrintable(QString::number(truncations)));
    }

    void aCommitIsMarkedInSlowMotionAndAnOverwriteIsTheCaptionOfItsInstant()
    {
        const NodeId id("S1");
        Header header;
        header.nodes = {id, NodeId("S2"), NodeId("S3")};
        const auto trace = std::make_shared<TraceStore>(header);
        for (const unsigned index : {1U, 2U, 3U})
            trace->append(Time(0), id, EntryAppended{Index(index), entryOf(1)});
        const std::uint64_t commit = trace->append(Time(10), id, CommitAdvanced{Index(1), Index(2), raft::why::QuorumReached{}});
        const std::uint64_t truncation = trace->append(Time(20), id, LogTruncated{Index(3), {}});
        const std::uint64_t reply = trace->append(Time(20), id, Responded{});
        const std::uint64_t later = trace->append(Time(21), id, Responded{});
        QCOMPARE(ui::captionFor(reply, later, *trace), truncation);
        QCOMPARE(ui::captionFor(later, later, *trace), later);

        History history(trace);
        const auto shown = [&](Time playhead, double rate) {
            Look look = lookAt({1036, 680}, playhead);
            look.news = ui::scene::NewsReader().at(*trace, history.stateAfter(commit), playhead, rate);
            return build(history.stateAfter(commit), look).nodes[0];
        };
        const NodeShape node = shown(Time(10), 0.04);
        QVERIFY(node.commit.cells == node.log.at(1).rect);
        QVERIFY(shown(Time(10), 0.5).commit.cells.isEmpty());
        QVERIFY(shown(Time(10) + ui::scene::commitStays, 0.04).commit.cells.isEmpty());
    }

    // Two leaders, one on each side of a partition: each server goes by the configuration that it has itself.
    void aVoterIsDrawnAsItKnowsItself()
    {
        ClusterState state = clusterOf(4);
        for (NodeState& node : state.nodes) {
            node.up = true;
            node.configuration = Configuration{{NodeId("S1"), NodeId("S2")}, {}, {NodeId("S3")}};
        }
        state.nodes[0].role = Role::Leader;
        state.nodes[2].configuration = Configuration::ofVoters({NodeId("S1"), NodeId("S2"), NodeId("S3")});
        QVERIFY(build(state, lookAt({720, 540})).node(NodeId("S3"))->voter);
        state.nodes[2].configuration = {}; // it has heard of none yet
        const Picture picture = build(state, lookAt({720, 540}));
        QVERIFY(!picture.node(NodeId("S3"))->voter && !picture.node(NodeId("S4"))->voter);
        QCOMPARE(QString(picture.node(NodeId("S4"))->words.status), "not a member");
    }

    void whatIsUnderThePointerIsFound()
    {
        ClusterState state = clusterOf(5);
        state.inFlight.emplace(PacketId{1, 0}, packetFrom("S1", "S3"));
        const Picture picture = build(state, lookAt({720, 540}, Time(1'500)));
        QCOMPARE(picture.subjectAt(picture.nodes[3].center), ui::Subject(ui::NodeRef{NodeId("S4")}));
        QCOMPARE(picture.subjectAt(picture.packets.front().center), ui::Subject(ui::PacketRef{PacketId{1, 0}}));
        const LinkShape lane = linkBetween(picture.nodes[1], picture.nodes[2]);
        QCOMPARE(picture.subjectAt(lane.at(0.5)), ui::Subject(ui::LinkRef{NodeId("S2"), NodeId("S3")}));
        QCOMPARE(picture.subjectAt({2, 2}), ui::Subject());
    }

    void aDrawnLinePartsItsTwoSides()
    {
        const Picture picture = build(clusterOf(5), lookAt({720, 540}));
        const QPointF middle = picture.middle;
        QPolygonF line;
        for (int i = 0; i <= 10; ++i)
            line.append(QPointF(middle.x() + 20, 60 + 40 * i)); // S2 and S3 stand to the right of it
        auto groups = partedBy(line, picture);
        QCOMPARE(groups.size(), std::size_t(2));
        if (groups[0].size() > groups[1].size())
            std::swap(groups[0], groups[1]);
        QCOMPARE(groups[0], (std::vector<NodeId>{NodeId("S2"), NodeId("S3")}));
        QVERIFY(partedBy(QPolygonF{{QPointF(1, 1)}}, picture).empty());
    }

    void realTracesBuildAtEveryInstant()
    {
        const auto trace = raft::test::syntheticBusyCluster(5, 3'000, 7);
        History history(trace);
        std::size_t packets = 0;
        for (std::uint64_t n = 1; n <= trace->size(); n += 23) {
            const ClusterState& state = history.stateAfter(n);
            const Picture picture = build(state, lookAt({720, 540}, state.t));
            QCOMPARE(picture.nodes.size(), state.nodes.size());
            packets += picture.packets.size();
            for (const PacketShape& packet : picture.packets)
                QVERIFY(QRectF(0, 0, 720, 540).contains(packet.center));
        }
        QVERIFY(packets > 100);
    }
};

RAFTARIUM_TEST(PictureTest, QApplication)

} // namespace tst_picture

#include "tst_picture.moc"
