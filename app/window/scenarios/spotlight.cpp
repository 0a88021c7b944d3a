// SPDX-License-Identifier: MIT
#include "app/window/scenarios/spotlight.h"

#include "app/window/windowcontext.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/director.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QPainter>

#include <algorithm>

namespace app {

namespace {

using ui::picture::NodeShape;
using ui::picture::Picture;

void keepParts(Picture& picture, const QStringList& parts)
{
    const auto hides = [&parts](const char* part) { return !parts.contains(QLatin1String(part)); };
    picture.badges.clear();
    picture.roles = picture.roles && !hides("roles");
    const auto isHidden = [&](const auto& traffic) {
        return hides(traffic.faint ? "heartbeats" : "messages");
    };
    std::erase_if(picture.packets, isHidden);
    std::erase_if(picture.flows, isHidden);
    for (NodeShape& node : picture.nodes) {
        node.showsTerm = !hides("terms");
        node.timerRest.reset();
        if (hides("terms"))
            node.term = raft::Term(1); // The color would show it too.
        if (hides("roles"))
            node.role = raft::Role::Follower;
        if (hides("timers"))
            node.timerLeft.reset();
        if (hides("votes")) {
            node.votes.clear();
            node.words.tally.clear();
        }
        if (hides("logs")) {
            node.log.clear();
            node.landing.clear();
            node.overwritten.clear();
            node.commit = {};
            node.hiddenEntries = 0;
        }
    }
}

void drawFirstValue(QPainter& painter, const NodeShape& node, const raft::trace::KeyValues& values,
                    const ui::Theme& theme)
{
    if (!node.up || values.empty())
        return;
    const auto& [key, value] = *values.begin();
    const QString text = QStringLiteral("%1 = %2").arg(ui::text::plain(key, 8), ui::text::plain(value, 8));
    painter.setFont(theme.font(node.showsTerm ? ui::FontRole::SmallStrong : ui::FontRole::Heading));
    QRectF box(QPointF(), painter.fontMetrics().size(0, text) + QSizeF(theme.scaled(10), 2));
    box.moveCenter(node.center + QPointF(0, node.showsTerm ? node.radius * 0.35 + box.height() / 2 : 0));
    painter.setPen(theme.color(ui::ColorRole::Border));
    painter.setBrush(theme.color(ui::ColorRole::Raised));
    painter.drawRoundedRect(box, 5, 5);
    painter.setPen(theme.color(ui::ColorRole::Text));
    painter.drawText(box, Qt::AlignCenter, text);
}

void drawEmphasis(QPainter& painter, const NodeShape& node, bool isHighlighted, const ui::Theme& theme)
{
    painter.setPen(isHighlighted ? QPen(theme.color(ui::ColorRole::Accent, 0.4), node.radius * 0.16)
                                 : QPen(Qt::NoPen));
    painter.setBrush(isHighlighted ? QBrush() : QBrush(theme.color(ui::ColorRole::Canvas, 0.45)));
    const double radius = node.radius * (isHighlighted ? 1.22 : 1.12);
    painter.drawEllipse(node.center, radius, radius);
}

} // namespace

void setSpotlight(const WindowContext& context, const raft::scenario::Moment* moment, bool highlights)
{
    if (moment == nullptr || (!moment->show && moment->highlight.empty()))
        return context.picture.setRetouch({}, {});
    QStringList parts;
    std::function<void(Picture&)> edit;
    if (moment->show) {
        for (const std::string& part : *moment->show)
            parts << QString::fromStdString(part);
        edit = [parts](Picture& picture) { keepParts(picture, parts); };
    }
    const auto nodes = highlights ? moment->highlight : std::vector<raft::NodeId>();
    context.picture.setRetouch(edit, [&context, parts, nodes](QPainter& painter, const Picture& picture) {
        painter.setRenderHint(QPainter::Antialiasing);
        for (const NodeShape& node : picture.nodes) {
            if (!nodes.empty())
                drawEmphasis(painter, node, std::ranges::count(nodes, node.id) > 0, context.themes.theme());
            if (const auto* state = context.session.state().node(node.id);
                state && parts.contains(QLatin1String("values")))
                drawFirstValue(painter, node, *state->keyValues, context.themes.theme());
        }
    });
}

} // namespace app
