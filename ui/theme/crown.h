// SPDX-License-Identifier: MIT
#pragma once

#include <QPolygonF>

namespace ui {

// A leader's crown, which stands on `base`. Its outer points reach a little beyond its width.
inline QPolygonF crownOn(QPointF base, QSizeF size)
{
    QPolygonF crown{
        {{-0.5, 0}, {-0.58, -0.82}, {-0.24, -0.38}, {0, -1}, {0.24, -0.38}, {0.58, -0.82}, {0.5, 0}}};
    for (QPointF& corner : crown)
        corner = base + QPointF(corner.x() * size.width(), corner.y() * size.height());
    return crown;
}

} // namespace ui
