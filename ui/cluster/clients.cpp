// SPDX-License-Identifier: MIT
#include "ui/cluster/clients.h"

#include "raftcore/narration/text.h"

#include <QCoreApplication>
#include <QLineF>

#include <algorithm>
#include <cmath>

namespace ui::picture {

using namespace raft::trace;

namespace {

struct ClientsTr {
    Q_DECLARE_TR_FUNCTIONS(ui::ClusterPainter)
};

constexpr std::size_t mostRequests = 3;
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
                for (const QRectF& part : {QRectF(node.center - reach, node.center + reach),
                                           node.label.adjusted(0, 0, 0, picture.labelled ? 16 * scale : 0)})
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

QString stateOf(const ClientRequestView& asked)
{
    if (!asked.response)
        return ClientsTr::tr("waiting…");
    const bool isRead = asked.request.entries.empty() && !asked.response->result.empty();
    switch (asked.response->outcome) {
    case Outcome::Ok:
        return isRead ? QStringLiteral("✓ ") + QString(text::plain(asked.response->result, 10))
                      : ClientsTr::tr("accepted");
    case Outcome::Refused:
        return ClientsTr::tr("rejected");
    case Outcome::Unknown:
        break;
    }
    return ClientsTr::tr("unknown", "the outcome of a request");
}

// It bends toward the middle of the ring, where no node is in the way.
LinkShape lineBetween(const QRectF& card, const NodeShape& node, QPointF middle, bool isReply)
{
    LinkShape line;
    const QPointF straight = (card.center() + node.center) / 2;
    line.control = straight + (middle - straight) * 0.6;
    line.start = {std::clamp(line.control.x(), card.left(), card.right()),
                  std::clamp(line.control.y(), card.top(), card.bottom())};
    QLineF toRim(node.center, line.control);
    toRim.setLength(node.radius * 1.16);
    line.end = toRim.p2();
    if (isReply)
        std::swap(line.start, line.end);
    return line;
}

} // namespace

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
        const Requested& request = asked->request;
        QString what = text::plain(request.entries.empty() ? request.query : request.entries.front(), 16);
        if (what.isEmpty())
            what = request.op == ClientOp::Range ? ClientsTr::tr("range") : ClientsTr::tr("session");
        if (!isOne)
            what.prepend(QString(text::plain(request.client, 8)) + QStringLiteral(": "));
        RequestShape& shape = picture.requests.emplace_back();
        shape.what = what + QStringLiteral(" → ") + QString(text::of(asked->node));
        shape.state = stateOf(*asked);
        shape.outcome = asked->response ? std::optional(asked->response->outcome) : std::nullopt;
        if (const NodeShape* node = picture.node(asked->node);
            node != nullptr && isFresh(*asked) && picture.flows.empty())
            shape.line = lineBetween(picture.client, *node, picture.middle, asked->response.has_value());
    }
}

} // namespace ui::picture
