// SPDX-License-Identifier: MIT
// The lines of text beside a node: its name and role above its log, and its remark and ballot below it.
#include "raftcore/analysis/narration/text.h"
#include "ui/cluster/picture.h"
#include "ui/cluster/ruler.h"
#include "ui/cluster/smalllog.h"

#include <algorithm>

namespace ui::picture {

// The asterisk refers to the notice that lists the node's own settings.
QString markedName(const NodeShape& node)
{
    return text::of(node.id) + QLatin1String(node.hasOwnSettings ? "*" : "")
        + (node.isImpaired ? QStringLiteral(" ⚠") : QString());
}

std::vector<Words> Picture::linesOf(const NodeShape& node) const
{
    const auto widthOf = [this](const QString& words, FontRole font) {
        return words.isEmpty() ? 0 : sizeOfWords(words, font, typeScale).width();
    };
    const QString name = markedName(node);
    const QString role = roles ? QString(node.words.status) : QString();
    // A long name is read whole, and its role goes below it.
    const bool hasOwnLine = text::of(node.id) != text::id(node.id)
        && widthOf(name, FontRole::NodeName) + widthOf(role, FontRole::Small) > node.room.width();
    const QString status = hasOwnLine ? QString() : role;
    const ColorRole statusColor = node.words.isTroubled ? ColorRole::Fault : ColorRole::TextMuted;
    const double space = status.isEmpty() ? 0 : 5 * typeScale;
    const double nameWidth = widthOf(name, FontRole::NodeName);
    const double statusWidth = widthOf(status, FontRole::Small);
    const double squeeze = std::min(1.0, node.room.width() / (nameWidth + space + statusWidth));
    QRectF rect = node.label;
    rect.setLeft(leftIn(node, (nameWidth + space + statusWidth) * squeeze));
    rect.setWidth(nameWidth * squeeze);
    std::vector<Words> lines{
        {name, rect, FontRole::NodeName, node.isImpaired ? ColorRole::Fault : ColorRole::Text}};
    if (!status.isEmpty())
        lines.push_back({status,
                         {rect.right() + space * squeeze, rect.top(), statusWidth * squeeze, rect.height()},
                         FontRole::Small,
                         statusColor});

    double top = node.logRect.isNull() ? node.label.bottom() : node.logRect.bottom() + belowLog * typeScale;
    const auto addBelow = [&](Words line) {
        const double eye = line.hasEye ? eyeWidth * typeScale : 0;
        const double width = std::min(node.room.width(), eye + widthOf(line.text, line.font));
        line.room = {leftIn(node, width), top, width, noteHeight * typeScale};
        if (line.text.isEmpty() || !node.overwritten.empty() || line.room.bottom() > node.room.bottom() + 1)
            return;
        top = line.room.bottom();
        lines.push_back(std::move(line));
    };
    addBelow({hasOwnLine ? role : QString(), {}, FontRole::Small, statusColor});
    addBelow({node.words.remark, {}, FontRole::Small, ColorRole::Fault, true});
    for (const QString& line : QString(node.words.ballot).split(u'\n'))
        addBelow({line, {}, FontRole::Small, node.isOutline ? ColorRole::TextMuted : ColorRole::Text});
    return lines;
}

QRectF Picture::wordsOf(const NodeShape& node) const
{
    if (!labelled)
        return node.label;
    QRectF used = node.logRect;
    for (const Words& line : linesOf(node))
        used |= line.room;
    for (const Cell& cell : node.overwritten)
        used |= cell.rect;
    return used;
}

} // namespace ui::picture
