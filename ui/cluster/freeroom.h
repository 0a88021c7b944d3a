// SPDX-License-Identifier: MIT
#pragma once

#include <QRectF>

#include <functional>
#include <vector>

namespace ui::picture {

// The room of that size inside `area` that overlaps nothing in `taken` and whose center is nearest to `wish`.
// `isSuitable` may be empty. The result is null if there is no such room.
QRectF freeRoom(QSizeF size, QPointF wish, const QRectF& area, const std::vector<QRectF>& taken,
                const std::function<bool(const QRectF&)>& isSuitable = {});

} // namespace ui::picture
