// SPDX-License-Identifier: MIT
#include "ui/scenarios/gallerygeometry.h"

#include <algorithm>
#include <cmath>

namespace ui::scenarios {

GalleryLayout layOut(const std::vector<Group>& groups, double width, const GalleryMeasures& measures, const WordsHeight& words,
                     const QStringList& chapters)
{
    const auto headingOf = [&](std::size_t card) { return std::pair(groups[card], chapters.value(static_cast<qsizetype>(card))); };
    GalleryLayout layout;
    const double room = std::max(measures.leastWidth, width - 2 * measures.margin);
    layout.columns = std::max(1, static_cast<int>((room + measures.gap) / (measures.leastWidth + measures.gap)));
    const double cardWidth = std::floor((room - (layout.columns - 1) * measures.gap) / layout.columns);
    double y = measures.margin;
    for (std::size_t i = 0; i < groups.size();) { // row by row
        if (i == 0 || headingOf(i) != headingOf(i - 1)) {
            layout.headings.push_back({groups[i], QRectF(measures.margin, y, room, measures.heading), headingOf(i).second});
            y += measures.heading;
        }
        std::size_t end = i;
        double highest = 0;
        for (; end < groups.size() && end < i + static_cast<std::size_t>(layout.columns) && headingOf(end) == headingOf(i); ++end)
            highest = std::max(highest, words ? words(end, cardWidth) : measures.words);
        const double cardHeight = std::floor(cardWidth * GalleryMeasures::shape) + std::ceil(highest);
        for (double x = measures.margin; i < end; ++i, x += cardWidth + measures.gap)
            layout.cards.emplace_back(x, y, cardWidth, cardHeight);
        y += cardHeight + measures.gap;
    }
    layout.height = groups.empty() ? 0 : y - measures.gap + measures.margin;
    return layout;
}

QRectF pictureIn(const QRectF& card)
{
    return {card.x(), card.y(), card.width(), std::floor(card.width() * GalleryMeasures::shape)};
}

int cardAt(const GalleryLayout& layout, QPointF point)
{
    const auto found = std::find_if(layout.cards.begin(), layout.cards.end(), [point](const QRectF& card) { return card.contains(point); });
    return found == layout.cards.end() ? -1 : static_cast<int>(found - layout.cards.begin());
}

namespace {

// In the nearest row above or below, the card that stands nearest.
int acrossRows(const GalleryLayout& layout, int card, bool down)
{
    const QRectF from = layout.cards[static_cast<std::size_t>(card)];
    int best = card;
    double nearest = 0;
    for (std::size_t i = 0; i < layout.cards.size(); ++i) {
        const QRectF& to = layout.cards[i];
        const double rows = down ? to.y() - from.y() : from.y() - to.y();
        if (rows <= 0)
            continue;
        const double distance = rows * 1'000 + std::abs(to.x() - from.x()); // the row counts first
        if (best == card || distance < nearest) {
            best = static_cast<int>(i);
            nearest = distance;
        }
    }
    return best;
}

} // namespace

int neighbour(const GalleryLayout& layout, int card, Way way)
{
    const int last = static_cast<int>(layout.cards.size()) - 1;
    if (last < 0)
        return -1;
    if (card < 0)
        return 0;
    switch (way) {
    case Way::Left: return std::max(0, card - 1);
    case Way::Right: return std::min(last, card + 1);
    case Way::Up: return acrossRows(layout, card, false);
    case Way::Down: return acrossRows(layout, card, true);
    }
    return card;
}

} // namespace ui::scenarios
