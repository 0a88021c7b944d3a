// SPDX-License-Identifier: MIT
#include "ui/cluster/ruler.h"

#include <QFontMetricsF>

#include <cmath>
#include <map>
#include <tuple>

namespace ui::picture {

QFont fontOf(FontRole role, double scale)
{
    return Theme(ThemeKind::Light, scale).font(role);
}

// Qt shapes a text to measure it, which costs more than drawing a frame's stamps.
QSizeF sizeOfWords(const QString& words, FontRole role, double scale, int maxWidth)
{
    constexpr std::size_t maxKept = 2'048; // Counts and commands come and go.
    thread_local std::map<std::tuple<QString, FontRole, double, int>, QSizeF> known;
    if (known.size() > maxKept)
        known.clear();
    QSizeF& size = known[{words, role, scale, maxWidth}];
    if (!size.isValid()) {
        const QRectF bounds =
            QFontMetricsF(fontOf(role, scale))
                .boundingRect(QRectF(0, 0, maxWidth, 0), maxWidth > 0 ? Qt::TextWordWrap : 0, words);
        size = {std::ceil(bounds.width()), std::ceil(bounds.height())};
    }
    return size;
}

} // namespace ui::picture
