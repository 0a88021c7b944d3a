// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/scenelabels.h"
#include "raftcore/consensus/packetid.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/analysis/why/selection.h"
#include "ui/cluster/layout.h"
#include "ui/theme/theme.h"

#include <QLineF>
#include <QPointF>
#include <QPolygonF>
#include <QRectF>
#include <QSizeF>
#include <QStringList>

#include <algorithm>
#include <optional>
#include <vector>

namespace ui::picture {

// The cluster picture as plain data: where everything stands at one instant. A pure function of the state, the
// playhead and the size, so it is tested without a window, and a seek is always exact. Lengths in pixels.

struct Cell { // one entry of the small log under a node
    raft::Index index;
    raft::Term term;
    bool committed = false;
    bool durable = false;
    QRectF rect;
    std::shared_ptr<const raft::Entry> entry; // null where there is no room for its contents
    bool inferred = false; // not seen to be committed, but Figure 2 says that it should be
    bool showsTerm = false;
    QString title{};         // of a configuration
    bool isViolated = false; // a property was violated at its index
    friend bool operator==(const Cell&, const Cell&) = default;
};

struct Stretch { // entries of the small log that are not shown one by one
    raft::Index first, last;
    bool isSnapshot = false;
    QString words; // "1–20", "+12"
    QRectF rect;
    friend bool operator==(const Stretch&, const Stretch&) = default;
};

struct CommitMark { // around the entries that a node has just committed
    QRectF cells;   // empty if there are none
    double strength = 0;
    friend bool operator==(const CommitMark&, const CommitMark&) = default;
};

struct NodeShape {
    raft::NodeId id;
    QPointF center;
    double radius = 0;
    raft::Term term;
    bool isTermKnown = true; // else another program recorded it, and has not said yet
    bool isDiskKnown = true; // else no entry is marked as durable or as waiting for the disk
    bool showsTerm = true;
    raft::Role role = raft::Role::Follower;
    bool up = false;
    bool paused = false;
    bool hasOwnSettings = false;     // its rules or timers differ from the cluster's
    bool isImpaired = false;         // a fault acts on its disk, its clock or its speed
    bool lacksMajority = false;      // a leader that cannot commit
    bool voter = true;               // as far as it knows itself
    bool isOutline = false;          // All that is drawn is what another node has heard of it …
    bool isTakenForLeader = false;   // … and believes.
    scene::NodeLabel words;
    QString note;                    // while it is in focus …
    QRectF noteRoom;                 // … in this room
    std::optional<double> timerLeft; // share of the election timer that is left, 0 … 1; none = not armed
    std::optional<raft::Duration> timerRest; // the same as cluster time
    bool hasRingButton = false;      // in place of the timer (scene::hasRingButton)
    bool showsRingButton = true;     // A lesson hides it until the node is pointed at.
    bool isRingHovered = false;
    bool isPointedOut = false;       // by a lesson's caption
    std::vector<Cell> log;           // the last entries (scene::stripOf) …
    std::vector<Stretch> stretches;  // … and all others
    std::vector<Cell> landing;       // on their way from a message into the log
    std::vector<Cell> overwritten;   // a moment ago; they stand below the log
    double overwriteStrength = 0;
    CommitMark commit;
    std::optional<double> received;  // of a snapshot that arrives: the share that is here
    LabelSide side = LabelSide::Below;
    QRectF room;                     // for all its words, outside of the ring; without labels for a short name
    QRectF label;                    // the first line of that, with the name and the role
    QRectF logRect;
    bool isCampaigning() const { return up && (role == raft::Role::Candidate || role == raft::Role::PreCandidate); }
    QRectF flag() const; // with its pole; null unless it is campaigning
    friend bool operator==(const NodeShape&, const NodeShape&) = default;
};

struct LinkShape { // one direction
    raft::NodeId from, to;
    QPointF start, control, end; // a quadratic curve from rim to rim; most are straight
    QPointF aside;               // from the line between the two nodes to this lane
    bool isTwoWay = false;       // The opposite direction looks the same, so one line stands for both.
    bool cut = false;
    bool held = false;
    bool impaired = false; // a fault on this link drops or delays some of its packets
    double barrier = 0.5; // share of the way at which the wall or the gate stands
    bool walled = false;  // it leads from one side of a partition to another, and is not drawn
    bool isOneWay = false; // only this direction, or only the opposite one, is blocked
    LinkShape centered() const; // on the line between the two nodes
    QPointF middle() const;
    QPointF at(double share) const;
    double bearing(double share) const; // degrees, clockwise from the right
    double distanceTo(QPointF point) const;
    friend bool operator==(const LinkShape&, const LinkShape&) = default;
};

struct VoteShape {
    scene::VoteArrow arrow;
    LinkShape way; // as far as it is drawn
    friend bool operator==(const VoteShape&, const VoteShape&) = default;
};

struct SeatsShape {
    struct Row { // relative to the room
        QRectF title;
        std::vector<QRectF> boxes{}; // the seats, or one bar
        friend bool operator==(const Row&, const Row&) = default;
    };
    scene::Seats seats;
    bool isSmall = false; // a bar without words
    std::vector<Row> rows{};
    QRectF room{};
    friend bool operator==(const SeatsShape&, const SeatsShape&) = default;
};

enum class Fate : std::uint8_t { InFlight, Held, InInbox, Delivered, Lost };

struct PacketShape {
    raft::PacketId id;
    raft::MessageKind kind = raft::MessageKind::Heartbeat;
    raft::NodeId from, to;
    raft::Term term;
    QPointF center;
    double bearing = 0;   // of its flight, degrees
    Fate fate = Fate::InFlight;
    double fade = 1;      // 1 = here, falling to 0 when it has ended or leaves a node's sight
    bool isCopy = false;
    bool faint = false;   // heartbeats and their answers
    std::shared_ptr<const raft::Message> msg; // of the one whose fields are shown
    QSizeF size{0, 0};    // of a large one; a dot has none
    std::vector<Cell> cargo; // the entries that a large one carries, around (0, 0)
    std::size_t moreCargo = 0;
    QString name;         // or why it was lost; most packets have none
    double flown = 0;     // the length of its way so far, if it has a tail
    friend bool operator==(const PacketShape&, const PacketShape&) = default;
};

// Where single packets could not be followed: those of one kind on one directed link, together.
struct FlowShape {
    raft::NodeId from, to;
    raft::MessageKind kind = raft::MessageKind::Heartbeat;
    bool faint = false;
    raft::Term term;        // the newest of them
    std::size_t count = 0;  // all of them: on their way, arrived and lost in the span of the picture …
    std::size_t underway = 0, lost = 0; // … of these
    LinkShape lane;
    friend bool operator==(const FlowShape&, const FlowShape&) = default;
};

// All flows of one directed link, as they are drawn.
struct RibbonShape {
    LinkShape lane;
    raft::Term term;
    bool faint = true;            // It has only heartbeats and their answers.
    std::size_t passing = 0;      // the packets that get through; without any, it ends where they are lost
    std::optional<double> lostAt; // the share of the way at which packets are lost
    double reach() const { return passing > 0 ? 1 : lostAt.value_or(1); }
    friend bool operator==(const RibbonShape&, const RibbonShape&) = default;
};

// All traffic between two data centers, as one ribbon on their line.
struct BundleShape {
    struct Loss {
        double at = 0;         // share of the line
        raft::PacketId packet; // the latest
        friend bool operator==(const Loss&, const Loss&) = default;
    };
    QLineF line;
    raft::Term term{};
    bool faint = true;
    std::size_t passing = 0;             // in both directions; without any, it ends where packets are lost
    std::optional<Loss> there{}, back{}; // in the line's direction, and against it
    friend bool operator==(const BundleShape&, const BundleShape&) = default;
};

struct CenterFocus { // on a data center, or on two and their line; the numbers are those of the frames
    std::size_t one = 0;
    std::optional<std::size_t> other{};
    friend bool operator==(const CenterFocus&, const CenterFocus&) = default;
};

struct SideShape { // one side of a partition, or its part in one data center
    std::vector<raft::NodeId> nodes; // of the whole side
    std::vector<raft::NodeId> enclosed;
    QList<QPointF> centers;
    double reach = 0;         // from a center to the border
    QPolygonF hull;           // around all of them
    QList<QPointF> strangers; // other nodes that stand inside the hull
    QString label;            // "majority, 3 of 5"
    std::optional<bool> hasMajority; // of running voters; a lesson's question withholds it
    QRectF labelRoom;         // null if it has none
    friend bool operator==(const SideShape&, const SideShape&) = default;
};

inline constexpr double clientRow = 18; // of the clients' card, at scale 1

struct RequestShape { // one row of that card
    QString what, where, state;                   // "set x 3", "→ S2", "waiting…"
    std::uint64_t event = 0;                      // of the request
    raft::NodeId arrowAt;                         // empty if it has no line
    QRectF row;
    std::optional<raft::trace::Outcome> outcome;  // none while it waits
    std::optional<LinkShape> line;                // to the node while it waits, and back for the reply
    bool isPast = false;                          // the reply came a while ago, so its line is faint
    bool mayBeStale = false;
    bool showsLoss = false;
    friend bool operator==(const RequestShape&, const RequestShape&) = default;
};

struct FrameShape { // A data center is a box around its nodes.
    scene::DataCenterLabel label;
    QRectF box{};
    QRectF room{}; // of the title and the verdict, at the top of the box
    friend bool operator==(const FrameShape&, const FrameShape&) = default;
};

struct PairShape { // the line between two data centers
    scene::PairLabel label;
    QLineF line{};
    QString words{}; // its delay
    QRectF room{};   // null if they have none
    friend bool operator==(const PairShape&, const PairShape&) = default;
};

struct FocusLink { // the way of the message in focus
    LinkShape link;
    raft::Term term;
    friend bool operator==(const FocusLink&, const FocusLink&) = default;
};

struct TransferMark { // leadership that is being handed over
    raft::NodeId from, to;
    bool told = false; // the next leader was told to start its election
    friend bool operator==(const TransferMark&, const TransferMark&) = default;
};

struct Notice {
    using Kind = scene::Notice::Kind;
    Kind kind = Kind::Neutral;
    QString words;
    QRectF room{}; // null if it has none
    friend bool operator==(const Notice&, const Notice&) = default;
};

// What the person wants to see.
struct Show {
    bool elections = true;
    bool replication = true;
    bool heartbeats = true;
    bool clients = true;
    bool snapshots = true;
    bool logs = false; // beside the nodes, even while the view of all logs is open
    friend bool operator==(const Show&, const Show&) = default;
};

struct Words {
    QString text;
    QRectF room; // The type shrinks a little if that is too narrow.
    FontRole font = FontRole::Caption;
    ColorRole color = ColorRole::Text;
    bool hasEye = false; // at the left of its room; only the viewer knows this
    friend bool operator==(const Words&, const Words&) = default;
};

inline constexpr double eyeWidth = 15; // at scale 1, with the gap behind it

struct Picture {
    QSizeF size;
    raft::NodeId viewpoint; // The light is on this node.
    QPointF middle;    // of the ring
    double radius = 0; // of a node
    std::vector<NodeShape> nodes;
    std::vector<LinkShape> links; // drawn when there are few nodes, or when something is wrong with them
    std::vector<VoteShape> votes;
    std::vector<SeatsShape> seats;
    std::vector<PacketShape> packets;
    std::vector<FlowShape> flows;
    std::vector<RibbonShape> ribbons;
    std::vector<BundleShape> bundles;
    raft::Duration flowSpan{}; // how much cluster time the flows count; 0: only what is on its way now, and was just lost
    std::vector<SideShape> sides;
    QRectF client;      // the clients' card; null where there is none
    std::vector<RequestShape> requests;
    std::vector<FrameShape> frames;
    std::vector<PairShape> pairs;
    Arrangement arrangement = Arrangement::Ring;
    std::optional<TransferMark> transfer;
    std::optional<FocusLink> focusLink;
    double band = 0; // the height that its cards need above the nodes
    std::vector<Notice> notices;
    QRectF whyLink;       // the room for Look::whyLink
    double typeScale = 1; // of the words beside the nodes …
    double cardScale = 1; // … and of the cards between them
    bool labelled = true; // room for names beside the nodes
    bool roles = true;    // for their roles …
    bool contents = false; // … and for what their entries, timers and messages hold: one has come near

    bool isBusy() const { return !flows.empty() || !bundles.empty(); }
    const NodeShape* node(const raft::NodeId& id) const;
    // The crown of the leader, which can be dragged to another node; empty where nobody leads.
    QRectF crownOf(const NodeShape& node) const;
    std::vector<Words> linesOf(const NodeShape& node) const; // its name, its role, and what is below
    QRectF wordsOf(const NodeShape& node) const;             // the part of its room that they and its log fill
    bool isOnBody(const NodeShape& node, QPointF point) const; // its disc or crown, not its label
    raft::NodeId ringButtonAt(QPointF point) const; // whose it is; empty if there is none
    bool isInView(QPointF point, double reach) const;
    // What is under the point: a packet before a node before a link; nothing is monostate. A flow is its link.
    Subject subjectAt(QPointF point) const;
    friend bool operator==(const Picture&, const Picture&) = default;
};

struct Look : scene::Viewing {
    QSizeF size;
    double scale = 1;            // of fonts and what goes with them
    Show show;
    bool allLinks = true;        // draw the mesh (up to 15 nodes)
    bool badges = false;         // name the rule set in a corner …
    std::optional<QStringList> wordedBadges; // … in these words, if the caller keeps them
    QSizeF whyLink;              // of a widget that needs room in the picture
    Layout layout;
    // What passes in one frame of the window at the chosen speed, even while it is paused: packets that fly no longer than
    // a few of them become flows. 0: a single step or a caption is shown, and each packet can be seen.
    raft::Duration frame{};
    std::vector<raft::PacketId> apart; // these are shown by themselves, whatever the traffic
    std::vector<CenterFocus> centers;  // these show their own links in place of a bundle
    // While nodes change their places: where they stood, and which share of the way they have made.
    std::vector<std::pair<raft::NodeId, QPointF>> before;
    double radiusBefore = 0;
    double way = 1;
    bool namesRulesOff = true;
    bool infersCommits = false;
    bool hasRows = true; // of entries, beside the nodes
    // The two halves of a comparison have one layout: that of this state, under a band of at least this height.
    const raft::trace::ClusterState* model = nullptr;
    double leastBand = 0;
};

// Where a node's short name stands without labels: outside of the ring, or below the node.
QRectF nameOf(const NodeShape& shape, const Picture& picture, double scale);

QString markedName(const NodeShape& node); // with the marks of its own settings and of a fault

scene::Scene sceneOf(const raft::trace::ClusterState& state, const Look& look);
Picture build(const raft::trace::ClusterState& state, const Look& look);
// For each node, its place among the others, or its data center. The nodes glide when this changes.
std::vector<std::size_t> orderOf(const raft::trace::ClusterState& state, Arrangement arrangement);

inline constexpr std::size_t mostSingle = 150; // packets on their way; beyond it those of one kind on one link become a flow

// Makes a packet large, with the entries that it carries.
void enlarge(PacketShape& packet, const scene::Cargo& cargo, double scale);

// The way that packets from one node to another fly along; each direction has a lane of its own.
LinkShape linkBetween(const NodeShape& from, const NodeShape& to);
// The same, but it bends if other nodes of the picture's data centers stand on it.
LinkShape linkIn(const Picture& picture, const NodeShape& from, const NodeShape& to);

} // namespace ui::picture
