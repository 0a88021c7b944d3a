// SPDX-License-Identifier: MIT
#include "ui/cluster/nodenotes.h"

#include "ui/cluster/cards.h"
#include "ui/cluster/freeroom.h"
#include "ui/cluster/ruler.h"
#include "ui/cluster/smalllog.h"

namespace ui::picture {

void addNodeNotes(Picture& picture, const scene::Scene& scene)
{
    constexpr double widest = 190; // at scale 1; "12 pre-votes; a majority is 13" fits
    constexpr double gap = 3;
    if (scene.nodeNotes.empty())
        return;
    std::vector<QRectF> taken = takenRooms(picture);
    const QRectF area = QRectF(QPointF(), picture.size).adjusted(gap, gap, -gap, -gap);
    for (NodeShape& node : picture.nodes) {
        const auto note = scene.nodeNotes.find(node.id);
        if (note == scene.nodeNotes.end() || !picture.isInView(node.center, 0))
            continue;
        const auto width = static_cast<int>(widest * picture.cardScale);
        const QSizeF size =
            (sizeOfWords(note->second, FontRole::Small, picture.cardScale, width) + QSizeF(1, 0))
                .grownBy(cardRim);
        const QPointF wish(leftIn(node, size.width()) + size.width() / 2,
                           picture.wordsOf(node).bottom() + gap + size.height() / 2);
        node.note = note->second;
        node.noteRoom = freeRoom(size, wish, area, taken);
        taken.push_back(node.noteRoom);
    }
}

} // namespace ui::picture
