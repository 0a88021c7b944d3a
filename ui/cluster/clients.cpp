// SPDX-License-Identifier: MIT
#include "ui/cluster/clients.h"

#include "raftcore/analysis/narration/scene.h"

#include <QCoreApplication>
#include <QLineF>

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

namespace ui::picture {

using namespace raft::trace;

namespace {

struct ClientsTr {
    Q_DECLARE_TR_FUNCTIONS(ui::ClusterPainter)
};

constexpr std::size_t mostRequests = 3;
constexpr std::size_t maxNodesToAvoid = 9; // Between more, a line finds no gap.
constexpr std::string_view user = "you";

QSizeF cardSize(double width, std::size_t requests, double scale)
{
    return QSizeF(width, clientRow * (1.5 + static_cast<double>(requests))) * scale;
}

// The room follows from the places alone, not from what the logs hold, so that the card never jumps. The upper
// corners begin below the notices and the Why link.
QRectF roomFor(const Picture& picture, double scale)
{
    constexpr double margin = 10;
    QRectF best;
    double least = 0;
    for (const QSizeF size : {cardSize(200, mostRequests, scale), cardSize(170, 2, scale),
                              cardSize(150, 1, scale), cardSize(78, 0, scale)}) {
        const double right = picture.size.width() - size.width() - margin;
        const double bottom = picture.size.height() - size.height() - margin;
        const double top = 20 + 22 * scale;
        for (const QPointF corner :
             {QPointF(margin, bottom), QPointF(margin, top), QPointF(right, top), QPointF(right, bottom)}) {
            const QRectF room(corner, size);
            double covered = 0;
            for (const NodeShape& node : picture.nodes) {
                const QPointF reach = QPointF(1, 1) * node.radius * 1.1;
                for (const QRectF& part :
                     {QRectF(node.center - reach, node.center + reach),
                      node.label.adjusted(0, 0, 0,
                                          picture.labelled ? 2 * node.logRect.height() + belowLog : 0)})
                    covered += room.intersected(part).width() * room.intersected(part).height();
            }
            if (covered == 0)
                return room;
            if (best.isNull() || covered < least)
                std::tie(best, least) = std::pair(room, covered);
        }
    }
    return best;
}

// Counts the points of the line that lie on a node, a crown or words. Those that only come near another node, where
// they could be taken for its link, count less.
int collisionsOf(const LinkShape& line, const NodeShape& target, const Picture& picture)
{
    constexpr int points = 32;
    constexpr double clearance = 6;
    std::vector<QRectF> words;
    for (const NodeShape& node : picture.nodes) {
        words.push_back(picture.wordsOf(node));
        if (const QRectF crown = picture.crownOf(node); !crown.isNull())
            words.push_back(crown);
    }
    for (const SideShape& side : picture.sides) { // Its label usually stands in the middle.
        QRectF label(0, 0, picture.radius * 2.4, picture.radius * 0.5);
        label.moveCenter(std::accumulate(side.centers.begin(), side.centers.end(), QPointF())
                         / static_cast<double>(side.centers.size()));
        words.push_back(label);
    }
    int collisions = 0;
    for (int i = 1; i <= points; ++i) {
        const QPointF point = line.at(static_cast<double>(i) / points);
        const auto isWithin = [point](const NodeShape& node, double radii) {
            const QPointF off = point - node.center;
            return QPointF::dotProduct(off, off) < std::pow(node.radius * radii, 2);
        };
        const auto isOnNode = [&](const NodeShape& node) { return isWithin(node, 1.14); };
        const auto isNearOther = [&](const NodeShape& node) {
            return &node != &target && isWithin(node, 1.6);
        };
        const auto isOnWords = [point](const QRectF& room) {
            return room.adjusted(-clearance, -clearance, clearance, clearance).contains(point);
        };
        const bool collides =
            std::ranges::any_of(picture.nodes, isOnNode) || std::ranges::any_of(words, isOnWords);
        collisions += collides || !picture.isInView(point, 0) ? points
            : std::ranges::any_of(picture.nodes, isNearOther) ? 1
                                                              : 0;
    }
    return collisions;
}

// It bends to either side as far as it must to pass what is in the way. In a crowd, it bends toward the middle of the
// ring, where no node stands.
LinkShape lineTo(const NodeShape& node, const Picture& picture)
{
    const QRectF& card = picture.client;
    const QPointF way = node.center - card.center();
    const QPointF straight = (card.center() + node.center) / 2;
    const bool isCrowded = picture.nodes.size() > maxNodesToAvoid;
    LinkShape best;
    int fewest = std::numeric_limits<int>::max();
    for (const double along : {0.0, 0.25, -0.25, 0.5, -0.5}) {
        for (const double aside : {0.0, 0.1, -0.1, 0.2, -0.2, 0.35, -0.35, 0.5, -0.5, 0.7, -0.7}) {
            LinkShape line;
            line.control = straight + (isCrowded ? (picture.middle - straight) * 0.6 : QPointF())
                + way * along + QPointF(-way.y(), way.x()) * aside;
            line.start = {std::clamp(line.control.x(), card.left(), card.right()),
                          std::clamp(line.control.y(), card.top(), card.bottom())};
            QLineF toRim(node.center, line.control);
            toRim.setLength(node.radius * 1.16);
            line.end = toRim.p2();
            // A line that bends inside of the card would end there, and the card would hide its arrowhead.
            const int collisions = collisionsOf(line, node, picture) + (card.contains(line.control) ? 1 : 0);
            if (collisions == 0 || isCrowded)
                return line;
            if (collisions < fewest)
                std::tie(best, fewest) = std::pair(line, collisions);
        }
    }
    return best;
}

} // namespace

std::vector<QRectF> boxesAlong(const LinkShape& line)
{
    constexpr int pieces = 32;
    constexpr double halfWidth = 3, head = 12;
    std::vector<QRectF> boxes;
    boxes.reserve(pieces + 1);
    for (int i = 0; i < pieces; ++i) {
        const QRectF piece(line.at(static_cast<double>(i) / pieces),
                           line.at(static_cast<double>(i + 1) / pieces));
        boxes.push_back(piece.normalized().adjusted(-halfWidth, -halfWidth, halfWidth, halfWidth));
    }
    boxes.emplace_back(line.end - QPointF(head, head), line.end + QPointF(head, head));
    return boxes;
}

void addClients(Picture& picture, const ClusterState& state, const Look& look)
{
    if (!look.client || !look.show.clients || picture.nodes.empty())
        return;
    // A reply is fresh for as long as it takes to notice it. The user's own requests come before a stream's.
    const auto isFresh = [&](const ClientRequestView& asked) {
        return !asked.response || look.playhead - asked.changedAt < 4 * look.fade;
    };
    std::vector<const ClientRequestView*> shown;
    for (const ClientView& client : state.clients) {
        const auto latest = std::ranges::max_element(client.history, {}, &ClientRequestView::answerEvent);
        for (const ClientRequestView& asked : client.history) {
            if (&asked == &*latest || (client.id == user ? isFresh(asked) : &asked == &client.history.back()))
                shown.push_back(&asked);
        }
    }
    picture.clientRoom =
        look.way < 1 && !look.clientRoom.isNull() ? look.clientRoom : roomFor(picture, look.scale);
    const auto rows =
        static_cast<std::size_t>(std::lround(picture.clientRoom.height() / look.scale / clientRow - 1.5));
    std::ranges::sort(shown, std::greater(), [](const ClientRequestView* asked) {
        return std::pair(asked->request.client == user, std::max(asked->event, asked->answerEvent));
    });
    shown.resize(std::min(shown.size(), std::max<std::size_t>(rows, 1)));
    std::ranges::sort(shown, {}, &ClientRequestView::event);

    const bool isOne = std::ranges::all_of(
        shown, [&](const auto* asked) { return asked->request.client == shown.front()->request.client; });
    picture.clientName = !isOne ? ClientsTr::tr("Clients")
        : shown.empty() || shown.front()->request.client == user
        ? ClientsTr::tr("Client")
        : QString(text::plain(shown.front()->request.client, 20));
    picture.client = picture.clientRoom;
    const QSizeF size = cardSize(shown.empty() ? 78 : picture.client.width() / look.scale,
                                 std::min(rows, shown.size()), look.scale);
    picture.client.setSize(size);
    if (picture.clientRoom.center().y() > picture.size.height() / 2)
        picture.client.moveBottom(picture.clientRoom.bottom());
    if (picture.clientRoom.center().x() > picture.size.width() / 2)
        picture.client.moveRight(picture.clientRoom.right());

    for (const ClientRequestView* asked : shown) {
        const scene::RequestLabel label = scene::labelOf(*asked);
        RequestShape& shape = picture.requests.emplace_back();
        shape.what = isOne ? label.what : text::plain(asked->request.client, 8) + ": " + label.what;
        shape.state = label.state;
        shape.mayBeStale = label.mayBeStale;
        shape.outcome = asked->response ? std::optional(asked->response->outcome) : std::nullopt;
        const NodeState* node = state.node(asked->node);
        if (node == nullptr || !isFresh(*asked) || !picture.flows.empty())
            continue;
        // A node that has stopped or changed its role since then would seem to be sending the reply now.
        if (asked->response && (!node->up || node->roleSince > asked->changedAt))
            continue;
        shape.line = lineTo(*picture.node(asked->node), picture);
        if (asked->response)
            std::swap(shape.line->start, shape.line->end);
    }
}

} // namespace ui::picture
