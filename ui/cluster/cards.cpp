// SPDX-License-Identifier: MIT
#include "ui/cluster/cards.h"

#include "ui/cluster/clients.h"
#include "ui/cluster/frames.h"
#include "ui/cluster/freeroom.h"
#include "ui/cluster/ruler.h"

#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <ranges>
#include <utility>

namespace ui::picture {

namespace {

constexpr double cardMargin = 6; // at the edges of the picture

bool touches(const QRectF& room, const SideShape& side)
{
    if (side.strangers.isEmpty()) {
        QPainterPath hull;
        hull.addPolygon(side.hull);
        hull.closeSubpath();
        return hull.intersects(room);
    }
    return std::ranges::any_of(side.centers, [&](QPointF center) {
        const QPointF nearest(std::clamp(center.x(), room.left(), room.right()),
                              std::clamp(center.y(), room.top(), room.bottom()));
        return QLineF(center, nearest).length() < side.reach;
    });
}

// A label shows by its place which side it means. Where it cannot, it is left out.
bool pointsAt(const QRectF& room, const SideShape& side, const Picture& picture)
{
    const auto isOther = [&](const SideShape& other) { return &other != &side && touches(room, other); };
    return touches(room.adjusted(-2, -2, 2, 2), side) && std::ranges::none_of(picture.sides, isOther);
}

// Messages between the nodes of a side would fly over its label, and so would those that a single node sends.
void addLinksOf(const SideShape& side, const Picture& picture, std::vector<QRectF>& taken)
{
    const auto add = [&taken](const QLineF& link, int pieces) {
        constexpr double halfWidth = 14;
        for (int piece = 1; piece < pieces; ++piece) {
            const QPointF point = link.pointAt(static_cast<double>(piece) / pieces);
            taken.emplace_back(point.x() - halfWidth, point.y() - halfWidth, 2 * halfWidth, 2 * halfWidth);
        }
    };
    for (qsizetype i = 0; i < side.centers.size(); ++i) {
        for (qsizetype k = 0; k < i; ++k)
            add({side.centers[i], side.centers[k]}, 5);
    }
    if (side.centers.size() == 1) {
        for (const NodeShape& node : picture.nodes)
            add({side.centers.front(), node.center}, 8);
    }
}

bool isInWayOfMessages(const QRectF& room, const Picture& picture)
{
    if (!picture.frames.empty())
        return std::ranges::any_of(picture.pairs,
                                   [&](const PairShape& pair) { return crosses(pair.line, room); });
    QPointF radii(1, 1);
    for (const NodeShape& node : picture.nodes) {
        const QPointF off = node.center - picture.middle;
        radii = {std::max(radii.x(), std::abs(off.x())), std::max(radii.y(), std::abs(off.y()))};
    }
    const QPointF off = room.center() - picture.middle;
    return std::hypot(off.x() / radii.x(), off.y() / radii.y()) < 1;
}

std::vector<QRectF> withBoxes(std::vector<QRectF> taken, const Picture& picture)
{
    taken.append_range(picture.frames | std::views::transform(&FrameShape::box));
    return taken;
}

QRectF areaForCards(const Picture& picture)
{
    return QRectF(QPointF(), picture.size).adjusted(cardMargin, cardMargin, -cardMargin, -cardMargin);
}

} // namespace

FontRole fontOf(Notice::Kind kind)
{
    return kind == Notice::Kind::Neutral || kind == Notice::Kind::Members ? FontRole::Small
                                                                          : FontRole::SmallStrong;
}

Cards::Cards(const Picture& picture, const Look& look)
    : m_area(areaForCards(picture))
    , m_scale(picture.cardScale)
    , m_avoidsRing(picture.arrangement == Arrangement::Ring && look.layout.camera.isFit())
{
    addNotices(picture, false);
    addSides(picture);
    addClient(picture);
    addNotices(picture, true);
}

// `share` of the picture's width is the most that it may take.
Cards::Form Cards::formOf(const QString& words, FontRole font, double share, Nearness nearness) const
{
    const int widest =
        std::max(1, static_cast<int>(m_area.width() * share - cardRim.left() - cardRim.right()) - 1);
    return {(sizeOfWords(words, font, m_scale, widest) + QSizeF(1, 0)).grownBy(cardRim), nearness};
}

void Cards::addNotices(const Picture& picture, bool areNeutral)
{
    for (std::size_t i = 0; i < picture.notices.size(); ++i) {
        const Notice& notice = picture.notices[i];
        if ((notice.kind == Notice::Kind::Neutral) != areNeutral)
            continue;
        Card card{.owner = Owner::Notice, .number = i, .forms = {}};
        // The counts of joint consensus and the state machines are tables, whose lines must not wrap.
        const bool wraps = notice.kind != Notice::Kind::Members && notice.kind != Notice::Kind::Machines;
        for (const double share : wraps ? std::vector{0.42, 0.33, 0.26} : std::vector{1.0})
            card.forms.push_back(formOf(notice.words, fontOf(notice.kind), share, Nearness::Anywhere));
        card.inBand = formOf(notice.words, fontOf(notice.kind), 1, Nearness::Anywhere);
        m_cards.push_back(std::move(card));
    }
}

void Cards::addSides(const Picture& picture)
{
    constexpr std::size_t maxNodesWithLinks = 5; // Between more, the links leave no gap.
    for (std::size_t i = 0; i < picture.sides.size(); ++i) {
        const SideShape& side = picture.sides[i];
        if (side.label.isEmpty())
            continue;
        Card card{.owner = Owner::Side, .number = i, .forms = {}};
        if (side.nodes.size() <= maxNodesWithLinks)
            card.forms.push_back(formOf(side.label, FontRole::SmallStrong, 0.5, Nearness::BesideItsLinks));
        for (const double share : {0.5, 0.25, 0.16})
            card.forms.push_back(formOf(side.label, FontRole::SmallStrong, share, Nearness::AtItsSide));
        m_cards.push_back(std::move(card));
    }
}

// The card has room for more rows than it shows, so that it stays in its place while requests come and go.
void Cards::addClient(const Picture& picture)
{
    if (picture.requests.empty())
        return;
    const auto formWith = [&](std::size_t rows) {
        return Form{sizeOfCard(picture, rows), Nearness::Anywhere, rows};
    };
    const bool hasDoubtful = std::ranges::any_of(picture.requests, [&](const RequestShape& each) {
        const NodeShape* asked = each.outcome ? nullptr : picture.node(each.arrowAt);
        return each.showsLoss || each.mayBeStale || (asked != nullptr && asked->lacksMajority);
    });
    Card card{
        .owner = Owner::Client, .forms = {}, .inBand = formWith(hasDoubtful ? picture.requests.size() : 1)};
    card.forms = {formWith(scene::maxRequestsShown), formWith(picture.requests.size()), *card.inBand};
    m_cards.push_back(std::move(card));
}

double Cards::band() const
{
    double bottom = 0;
    for (const Card& card : m_cards)
        bottom = card.isInBand ? std::max(bottom, card.room.bottom()) : bottom;
    return bottom;
}

void Cards::moveToBand(Card& card)
{
    constexpr double maxShare = 0.45; // of the picture's height
    const auto taken = m_cards | std::views::filter(&Card::isInBand) | std::views::transform(&Card::room)
        | std::ranges::to<std::vector<QRectF>>();
    card.form = card.inBand.value_or(Form());
    card.inBand.reset();
    // The band grows only if the card has no room beside the others.
    for (const double bottom : {band(), m_area.height() * maxShare}) {
        QRectF area = m_area;
        area.setBottom(bottom);
        card.room = freeRoom(card.form.size, m_area.topLeft(), area, taken);
        card.isInBand = !card.room.isNull();
        if (card.isInBand)
            return;
    }
}

QRectF Cards::roomFor(const Card& card, const Form& form, const Picture& picture,
                      const std::vector<QRectF>& taken) const
{
    if (card.owner != Owner::Side) {
        return freeRoom(
            form.size, m_area.topLeft(), m_area, withBoxes(taken, picture),
            [&](const QRectF& room) { return !m_avoidsRing || !isInWayOfMessages(room, picture); });
    }
    const SideShape& side = picture.sides[card.number];
    const QPointF middle = std::accumulate(side.centers.begin(), side.centers.end(), QPointF())
        / static_cast<double>(side.centers.size());
    std::vector<QRectF> avoided = taken;
    if (form.nearness == Nearness::BesideItsLinks)
        addLinksOf(side, picture, avoided);
    return freeRoom(form.size, middle, m_area, avoided,
                    [&](const QRectF& room) { return pointsAt(room, side, picture); });
}

bool Cards::place(const Picture& picture)
{
    std::vector<QRectF> taken;
    for (const NodeShape& node : picture.nodes) {
        // Every node gets the room of a crown and of a full log, so that an election moves no card.
        if (picture.isInView(node.center, node.radius + node.room.width()))
            taken.insert(taken.end(), {roomOfDisc(node.center, node.radius), node.room});
    }
    addRoomsOfCards(taken, picture); // So far, only the data centers have any.
    for (const Card& card : m_cards) {
        if (card.isInBand)
            taken.push_back(card.room);
    }
    for (Card& card : m_cards) {
        if (card.isInBand)
            continue;
        card.room = {};
        for (auto form = card.forms.begin(); form != card.forms.end() && card.room.isNull(); ++form) {
            card.form = *form;
            card.room = roomFor(card, *form, picture, taken);
        }
        if (card.room.isNull() && card.inBand) {
            moveToBand(card);
            return false;
        }
        taken.push_back(card.room);
    }
    return true;
}

void Cards::putInto(Picture& picture) const
{
    for (const Card& card : m_cards) {
        switch (card.owner) {
        case Owner::Notice:
            picture.notices[card.number].room = card.room;
            break;
        case Owner::Side:
            picture.sides[card.number].labelRoom = card.room;
            break;
        case Owner::Client:
            putCard(picture, card.room, card.form.rows);
            break;
        }
    }
}

void addRoomsOfCards(std::vector<QRectF>& taken, const Picture& picture)
{
    taken.append_range(picture.sides | std::views::transform(&SideShape::labelRoom));
    taken.append_range(picture.notices | std::views::transform(&Notice::room));
    taken.append_range(picture.frames | std::views::transform(&FrameShape::room));
    taken.append_range(picture.pairs | std::views::transform(&PairShape::room));
    for (const NodeShape& node : picture.nodes) {
        if (!node.noteRoom.isNull())
            taken.push_back(node.noteRoom);
    }
}

std::vector<QRectF> takenRooms(const Picture& picture)
{
    std::vector<QRectF> taken{picture.client, picture.whyLink};
    for (const NodeShape& node : picture.nodes) {
        const QPointF reach = QPointF(1, 1) * (node.radius * 1.12);
        taken.insert(taken.end(),
                     {{node.center - reach, node.center + reach},
                      picture.wordsOf(node),
                      picture.crownOf(node) | node.flag()});
    }
    taken.append_range(picture.seats | std::views::transform(&SeatsShape::room));
    addRoomsOfCards(taken, picture);
    return taken;
}

void placeWhyLink(Picture& picture, QSizeF size)
{
    if (size.isEmpty())
        return;
    const QRectF area = areaForCards(picture);
    const std::vector<QRectF> taken = takenRooms(picture);
    picture.whyLink = freeRoom(size, area.topRight(), area, withBoxes(taken, picture));
    if (picture.whyLink.isNull())
        picture.whyLink = freeRoom(size, area.topRight(), area, taken);
}

} // namespace ui::picture
