// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

namespace ui::picture {

// The clients' card, step by step. Until it is put into its room, its requests are in the order of their importance.
void addRequests(Picture& picture, const raft::trace::ClusterState& state, const scene::Scene& scene,
                 const Look& look);
QSizeF sizeOfCard(const Picture& picture, std::size_t rows);
void putCard(Picture& picture, const QRectF& room, std::size_t rows); // drops the requests that have no row
void addArrows(Picture& picture);                                     // from each request's own row

// Small rectangles that together cover a request's line and its arrowhead.
std::vector<QRectF> boxesAlong(const LinkShape& line);

} // namespace ui::picture
