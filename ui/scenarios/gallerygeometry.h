// SPDX-License-Identifier: MIT
#pragma once

#include "ui/scenarios/story.h"

#include <QRectF>

#include <functional>
#include <vector>

namespace ui::scenarios {

// Where the cards of the gallery stand, as plain data: a heading for each group, and under it its cards in rows.
// Lengths in pixels; y grows with the contents, whatever is scrolled.

struct GalleryMeasures {
    double margin = 2;       // around everything
    double gap = 12;         // between cards
    double leastWidth = 196; // of a card
    double words = 108;      // height of what stands under a picture, where nobody says it
    double heading = 34;     // height of a group's
    static constexpr double shape = 0.6; // a picture's height, as a share of its width
};

struct GalleryHeading {
    Group group = Group::Others;
    QRectF area;
    QString chapter{};
    friend bool operator==(const GalleryHeading&, const GalleryHeading&) = default;
};

struct GalleryLayout {
    std::vector<QRectF> cards; // one for each scenario, in their order
    std::vector<GalleryHeading> headings;
    int columns = 1;
    double height = 0;
};

// `groups`: of each scenario; those of one group stand together. `words`: how high the words under a picture are, of a card and
// its width; a row is as high as its highest card. `chapters`: of each scenario of a course.
using WordsHeight = std::function<double(std::size_t card, double width)>;
GalleryLayout layOut(const std::vector<Group>& groups, double width, const GalleryMeasures& measures, const WordsHeight& words = {},
                     const QStringList& chapters = {});
QRectF pictureIn(const QRectF& card);
int cardAt(const GalleryLayout& layout, QPointF point); // −1: none

enum class Way : std::uint8_t { Left, Right, Up, Down };
// The card that a key goes to from this one; the same one at the edge.
int neighbour(const GalleryLayout& layout, int card, Way way);

} // namespace ui::scenarios
