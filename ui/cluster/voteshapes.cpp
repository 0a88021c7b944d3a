// SPDX-License-Identifier: MIT
#include "ui/cluster/voteshapes.h"

#include "ui/cluster/cards.h"
#include "ui/cluster/freeroom.h"
#include "ui/cluster/ruler.h"
#include "ui/cluster/smalllog.h"

namespace ui::picture {

namespace {

// At scale 1.
constexpr double seatHeight = 20;
constexpr double seatGap = 3;
constexpr double seatPadding = 10;
constexpr double widestSeat = 64; // A longer name is shortened.
constexpr double barWidth = 76;
constexpr QSizeF smallBar(26, 6); // where nodes have no room for words

// The part of a lane up to a share of its way.
LinkShape headOf(LinkShape lane, double share)
{
    lane.end = lane.at(share);
    lane.control = lane.start + (lane.control - lane.start) * share;
    return lane;
}

// An arrow from above ends at the flag, which would hide its head.
LinkShape clearOf(const QRectF& flag, const LinkShape& lane)
{
    constexpr int parts = 100, shortest = 60;
    for (int part = shortest; part < parts && !flag.isNull(); ++part) {
        const double share = static_cast<double>(part) / parts;
        if (flag.adjusted(-4, -4, 4, 4).contains(lane.at(share)))
            return headOf(lane, share);
    }
    return lane;
}

LinkShape wayOf(const scene::VoteArrow& arrow, const LinkShape& lane, double radius)
{
    constexpr double lostAt = 0.62;
    constexpr double longestDenial = 0.3;
    const double length = std::max(1.0, QLineF(lane.start, lane.end).length());
    if (arrow.kind == scene::VoteArrow::Kind::Denied)
        return headOf(lane, std::min(longestDenial, std::max(14.0, 0.8 * radius) / length));
    return arrow.kind == scene::VoteArrow::Kind::Lost ? headOf(lane, lostAt) : lane;
}

// The rows stand at (0, 0). Every seat has room for any node's name, so a vote that arrives moves nothing.
SeatsShape layOut(const scene::Seats& seats, const Picture& picture, bool isSmall)
{
    const double scale = picture.typeScale;
    const auto widthOf = [scale](const Text& words, FontRole font) {
        return sizeOfWords(words, font, scale).width();
    };
    double seatWidth = 0;
    for (const NodeShape& node : seats.isBar ? std::span<const NodeShape>() : picture.nodes)
        seatWidth =
            std::max(seatWidth, widthOf(text::of(node.id), FontRole::SmallStrong) + seatPadding * scale);
    seatWidth = std::round(std::min(seatWidth, widestSeat * scale));
    double titleWidth = 0;
    for (const scene::SeatRow& row : seats.rows) {
        if (!row.title.isEmpty() && !isSmall)
            titleWidth = std::max(titleWidth, widthOf(row.title, FontRole::Caption) + 2 * seatGap * scale);
    }

    SeatsShape shape{.seats = seats, .isSmall = isSmall};
    const double gap = std::round(seatGap * scale);
    const double height = std::round((isSmall ? smallBar.height() : seatHeight) * scale);
    for (const scene::SeatRow& row : seats.rows) {
        const double top = shape.rows.empty() ? 0 : shape.room.bottom() + gap;
        SeatsShape::Row& placed = shape.rows.emplace_back(SeatsShape::Row{{0, top, titleWidth, height}});
        if (seats.isBar || isSmall)
            placed.boxes.emplace_back(titleWidth, top, (isSmall ? smallBar.width() : barWidth) * scale,
                                      height);
        for (std::size_t i = 0; !seats.isBar && !isSmall && i < row.needed; ++i)
            placed.boxes.emplace_back(titleWidth + static_cast<double>(i) * (seatWidth + gap), top, seatWidth,
                                      height);
        shape.room |= QRectF(QPointF(0, top), placed.boxes.back().bottomRight());
    }
    return shape;
}

// Below the node's words, or in a crowd on its inner side, opposite its name.
QPointF wishFor(const NodeShape& node, QSizeF size, const Picture& picture)
{
    if (picture.labelled)
        return {leftIn(node, size.width()) + size.width() / 2,
                picture.wordsOf(node).bottom() + seatGap + size.height() / 2};
    const QLineF inward = QLineF(node.label.center(), node.center).unitVector();
    return node.center
        + QPointF(inward.dx() * (1.2 * node.radius + size.width() / 2),
                  inward.dy() * (1.2 * node.radius + size.height() / 2));
}

} // namespace

void addVotes(Picture& picture, const scene::Scene& scene)
{
    for (const scene::VoteArrow& arrow : scene.arrows) {
        const NodeShape* voter = picture.node(arrow.voter);
        const NodeShape* candidate = picture.node(arrow.candidate);
        if (voter != nullptr && candidate != nullptr)
            picture.votes.push_back(
                {arrow,
                 wayOf(arrow, clearOf(candidate->flag(), linkIn(picture, *voter, *candidate)),
                       voter->radius)});
    }
    if (scene.seats.empty())
        return;
    std::vector<QRectF> taken = takenRooms(picture);
    const QRectF area = QRectF(QPointF(), picture.size).adjusted(seatGap, seatGap, -seatGap, -seatGap);
    for (const scene::Seats& seats : scene.seats) {
        const NodeShape* node = picture.node(seats.candidate);
        if (node == nullptr || !picture.isInView(node->center, 0))
            continue;
        SeatsShape shape = layOut(seats, picture, !picture.roles && !scene.focus.has(node->id));
        const QRectF room =
            freeRoom(shape.room.size(), wishFor(*node, shape.room.size(), picture), area, taken);
        if (room.isNull())
            continue;
        shape.room = room;
        taken.push_back(room);
        picture.seats.push_back(std::move(shape));
    }
}

void dropArrivedVotes(Picture& picture)
{
    std::erase_if(picture.packets, [&picture](const PacketShape& packet) {
        const auto isItsArrow = [&packet](const VoteShape& vote) {
            return vote.arrow.kind == scene::VoteArrow::Kind::Received && vote.arrow.voter == packet.from
                && vote.arrow.candidate == packet.to;
        };
        const bool isVote = packet.kind == raft::MessageKind::VoteAccepted
            || packet.kind == raft::MessageKind::PreVoteAccepted;
        const bool isInFocus = packet.msg != nullptr || !packet.name.isEmpty();
        return isVote && packet.fate == Fate::Delivered && !isInFocus
            && std::ranges::any_of(picture.votes, isItsArrow);
    });
}

Text aboutVoteAt(const Picture& picture, QPointF point)
{
    constexpr double reach = 5;
    for (const SeatsShape& shape : picture.seats) {
        if (shape.room.contains(point))
            return scene::about(shape.seats);
    }
    for (const VoteShape& vote : picture.votes) {
        if (vote.way.distanceTo(point) < reach
            && !std::holds_alternative<PacketRef>(picture.subjectAt(point)))
            return scene::about(vote.arrow);
    }
    return {};
}

} // namespace ui::picture
