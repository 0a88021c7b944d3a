// SPDX-License-Identifier: MIT
#include "ui/cluster/layout.h"

#include "ui/cluster/picture.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ui::picture {

using raft::NodeId;
using raft::trace::ClusterState;

namespace {

constexpr std::size_t mostLabelledOnRing = 15; // beyond it there is no room for logs, unless one looks closer
constexpr double largestNearby = 104;          // however near one looks
constexpr double contentsFrom = 50;            // a node's radius at which one has come near

double distanceTo(const QRectF& rect, QPointF point)
{
    const double x = std::max({rect.left() - point.x(), 0.0, point.x() - rect.right()});
    const double y = std::max({rect.top() - point.y(), 0.0, point.y() - rect.bottom()});
    return std::hypot(x, y);
}

// How many nodes and words of others the words at this side would lie upon.
int obstacles(const Placement& placement, std::size_t self, const QRectF& words, const std::vector<QRectF>& taken)
{
    int found = 0;
    for (std::size_t i = 0; i < placement.centers.size(); ++i)
        found += i != self && distanceTo(words, placement.centers[i]) < placement.radius * 1.1 ? 1 : 0;
    for (const QRectF& other : taken)
        found += other.intersects(words) ? 1 : 0;
    return found;
}

// Away from the middle first: there fly fewer messages.
void chooseSide(Placement& placement, std::size_t i, const QRectF& view, const std::vector<QRectF>& taken)
{
    const QPointF out = placement.centers[i] - placement.middle;
    const LabelSide across = out.x() < 0 ? LabelSide::Left : LabelSide::Right;
    const LabelSide back = out.x() < 0 ? LabelSide::Right : LabelSide::Left;
    const LabelSide down = out.y() < 0 ? LabelSide::Above : LabelSide::Below;
    const LabelSide up = out.y() < 0 ? LabelSide::Below : LabelSide::Above;
    const bool isFlat = std::abs(out.x()) > std::abs(out.y());
    int least = 1 << 20;
    for (const LabelSide side : {placement.sides[i], isFlat ? across : down, isFlat ? down : across, up, back}) {
        const QRectF words = wordsOf(placement.centers[i], placement.radius, side, placement);
        const int found = 2 * obstacles(placement, i, words, taken) + (view.contains(words) ? 0 : 1);
        if (found < least) {
            least = found;
            placement.sides[i] = side;
        }
    }
}

// Puts the words down, one node after the other; how many of them lie upon something, or leave a view that shows everything.
std::size_t layWords(Placement& placement, const QRectF& view, bool isWhole)
{
    std::size_t upon = 0;
    std::vector<QRectF> taken;
    for (std::size_t i = 0; i < placement.centers.size(); ++i) {
        const double reach = placement.radius + placement.labelWidth;
        if (!view.adjusted(-reach, -reach, reach, reach).contains(placement.centers[i]))
            continue; // nobody sees it
        chooseSide(placement, i, view, taken);
        const QRectF words = wordsOf(placement.centers[i], placement.radius, placement.sides[i], placement);
        upon += obstacles(placement, i, words, taken) > 0 || (isWhole && !view.contains(words)) ? 1U : 0U;
        taken.push_back(words);
    }
    return upon;
}

// As much as has room: what stands too close for words has none, and the closer one looks, the more there is to read.
void fitWords(Placement& placement, QSizeF size, double scale, bool isFree, bool isWhole, bool hasRows)
{
    const std::size_t allowed = isFree ? placement.centers.size() / 4 : 0; // a person may put two nodes close together
    std::vector<Letters> choices = choicesOfLetters(placement.centers.size(), scale, hasRows);
    if (placement.radius >= contentsFrom * std::sqrt(scale))
        choices.insert(choices.begin(), lettersOf(Lettering::Contents, scale));
    placement.shifts.clear();
    for (const Letters& letters : choices) {
        static_cast<Letters&>(placement) = letters;
        if (!letters.labelled || layWords(placement, QRectF(QPointF(), size), isWhole) <= allowed)
            return;
    }
}

// The search takes longer than drawing a frame, and its answer rarely changes.
const Placement& searched(const ClusterState& state, Arrangement arrangement, QSizeF size, double scale, bool hasRows)
{
    constexpr std::size_t mostAnswers = 16;
    const std::size_t nodes = state.nodes.size();
    const bool hasBoxes = arrangement == Arrangement::Ring && !state.dataCenters.isEmpty() && nodes > 0;
    const std::vector<std::size_t> boxes = hasBoxes ? orderOf(state, arrangement) : std::vector<std::size_t>();
    const std::tuple key(nodes, boxes, arrangement, size.width(), size.height(), scale, hasRows);
    thread_local std::map<std::remove_const_t<decltype(key)>, Placement> known;
    if (const auto found = known.find(key); found != known.end())
        return found->second;
    if (known.size() >= mostAnswers)
        known.clear();
    if (hasBoxes)
        return known[key] = placeInBoxes(boxes, size, scale, hasRows);
    if (arrangement == Arrangement::Grid)
        return known[key] = placeInGrid(nodes, size, scale, hasRows);
    return known[key] = placeOnRing(nodes, size, scale, nodes <= mostLabelledOnRing, hasRows);
}

Placement unzoomed(const ClusterState& state, const Layout& layout, QSizeF size, double scale, bool hasRows)
{
    const std::size_t nodes = state.nodes.size();
    Placement placement = searched(state, layout.arrangement, size, scale, hasRows);
    if (layout.arrangement == Arrangement::Free) {
        for (std::size_t i = 0; i < nodes; ++i) {
            for (const auto& [id, share] : layout.moved) {
                if (id == state.nodes[i].id)
                    placement.centers[i] = QPointF(share.x() * size.width(), share.y() * size.height());
            }
        }
    }
    return placement;
}

} // namespace

void Layout::move(const NodeId& node, QPointF share)
{
    const QPointF inside(std::clamp(share.x(), 0.02, 0.98), std::clamp(share.y(), 0.02, 0.98));
    const auto found = std::find_if(moved.begin(), moved.end(), [&node](const auto& m) { return m.first == node; });
    if (found == moved.end())
        moved.emplace_back(node, inside);
    else
        found->second = inside;
}

QRectF wordsOf(QPointF center, double r, LabelSide side, const Letters& letters)
{
    const double width = letters.labelWidth, block = letters.block();
    switch (side) {
    case LabelSide::Below: return {center.x() - width / 2, center.y() + r * labelGap + labelMargin - 2, width, block};
    case LabelSide::BelowLeft: return {center.x() + r / 2 - width, center.y() + r * labelGap, width, block};
    case LabelSide::BelowRight: return {center.x() - r / 2, center.y() + r * labelGap, width, block};
    case LabelSide::Above: return {center.x() - width / 2, center.y() - r * crownReach - block, width, block};
    case LabelSide::Left: return {center.x() - r * labelGap - labelMargin - width, center.y() - letters.head() / 2, width, block};
    case LabelSide::Right: return {center.x() + r * labelGap + labelMargin, center.y() - letters.head() / 2, width, block};
    }
    return {};
}

Placement place(const ClusterState& state, const Layout& layout, QSizeF size, double scale, bool hasRows)
{
    Placement placement = unzoomed(state, layout, size, scale, hasRows);
    const Camera& camera = layout.camera;
    if (camera.isFit() && layout.arrangement != Arrangement::Free)
        return placement;
    for (QPointF& center : placement.centers)
        center = camera.toView(center, size);
    for (QRectF& box : placement.boxes)
        box = {camera.toView(box.topLeft(), size), camera.toView(box.bottomRight(), size)};
    placement.middle = camera.toView(placement.middle, size);
    placement.radius = std::min(placement.radius * camera.zoom, std::max(placement.radius, largestNearby * std::sqrt(scale)));
    fitWords(placement, size, scale, layout.arrangement == Arrangement::Free, camera.isFit(), hasRows);
    return placement;
}

} // namespace ui::picture
