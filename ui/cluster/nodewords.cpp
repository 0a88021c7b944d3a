// SPDX-License-Identifier: MIT
// The lines of text beside a node: its name and role above its log, and notes below it.
#include "raftcore/analysis/narration/text.h"
#include "ui/cluster/picture.h"
#include "ui/cluster/ruler.h"
#include "ui/cluster/smalllog.h"

#include <algorithm>
#include <utility>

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
    const QString status = roles ? QString(node.words.status) : QString();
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
                         node.words.isTroubled ? ColorRole::Fault : ColorRole::TextMuted});

    if (!node.overwritten.empty()) // They have the room of the notes.
        return lines;
    const bool hasCommitted = node.commit.isDecision && !node.commit.cells.isEmpty();
    double top = node.logRect.isNull() ? node.label.bottom() : node.logRect.bottom() + belowLog * typeScale;
    int left = notes;
    const auto addLine = [&](const QString& words, FontRole font, ColorRole color) {
        if (words.isEmpty() || left == 0)
            return;
        const double width = std::min(node.room.width(), widthOf(words, font));
        lines.push_back({words, {leftIn(node, width), top, width, noteHeight * typeScale}, font, color});
        top += noteHeight * typeScale;
        --left;
    };
    // Words that would have to shrink much are broken near their middle, if two lines are left.
    constexpr double mildSqueeze = 0.85;
    const auto add = [&](const QString& words, FontRole font, ColorRole color) {
        const bool wraps = left > 1 && widthOf(words, font) * mildSqueeze > node.room.width();
        const qsizetype at = wraps ? words.lastIndexOf(u' ', words.size() * 2 / 3) : -1;
        if (at > 0)
            addLine(words.first(at), font, color);
        addLine(words.sliced(at + 1), font, color);
    };
    add(node.words.vote, FontRole::SmallStrong, ColorRole::Text);
    for (const QString& line : QString(node.words.denial).split(u'\n'))
        add(line, FontRole::Caption, ColorRole::Text);
    add(node.words.note, FontRole::SmallStrong, ColorRole::Accent);
    const QString committed =
        hasCommitted ? QStringLiteral("✓ commitIndex ") + text::of(node.commit.last) : QString();
    if (widthOf(committed, FontRole::SmallStrong) * mildSqueeze <= node.room.width())
        add(committed, FontRole::SmallStrong, ColorRole::Good);
    return lines;
}

QRectF Picture::wordsOf(const NodeShape& node) const
{
    if (!labelled)
        return node.label;
    QRectF used = node.logRect | node.removedRoom;
    for (const Words& line : linesOf(node))
        used |= line.room;
    for (const Cell& cell : node.overwritten)
        used |= cell.rect;
    return used;
}

} // namespace ui::picture
