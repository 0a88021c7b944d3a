// SPDX-License-Identifier: MIT
#include "ui/manual/pictures.h"

#include "ui/theme/theme.h"

#include <QImageReader>
#include <QPainter>
#include <QTextBlock>
#include <QTextList>
#include <QTextTable>

#include <algorithm>
#include <cmath>

namespace ui::manual {

namespace {

constexpr double frameThickness = 10; // pixels at the normal text size

// The width that is left at this position. A table cell is granted an equal share of the page.
// This runs during the layout, so it must not move a QTextCursor, which would start the layout again.
double roomAt(const QTextDocument& document, int position)
{
    const double page = document.textWidth() - 2 * document.documentMargin();
    if (const auto* table = qobject_cast<const QTextTable*>(document.frameAt(position)))
        return page / table->columns() - 2 * (table->format().cellPadding() + table->format().border());
    const QTextBlock block = document.findBlock(position);
    const QTextBlockFormat format = block.blockFormat();
    const int indent = format.indent() + (block.textList() ? block.textList()->format().indent() : 0);
    return page - indent * document.indentWidth() - format.leftMargin() - format.rightMargin();
}

} // namespace

Pictures::Pictures(QTextDocument& document, const QDir& folder, const Theme& theme)
    : QObject(&document)
    , m_folder(folder)
    , m_scale(theme.scale())
    , m_frame(qRound(theme.scaled(frameThickness)))
    , m_frameColor(mixed(theme.color(ColorRole::Surface), theme.color(ColorRole::Text), 0.14))
    , m_edgeColor(theme.color(ColorRole::TextFaint))
{
    document.documentLayout()->registerHandler(QTextFormat::ImageObject, this);
}

QString Pictures::pathOf(const QTextFormat& format) const
{
    return QDir::cleanPath(m_folder.filePath(format.toImageFormat().name()));
}

QSizeF Pictures::intrinsicSize(QTextDocument* document, int position, const QTextFormat& format)
{
    const QString path = pathOf(format);
    if (!m_sizes.contains(path))
        m_sizes.insert(path, QImageReader(path).size());
    const QSizeF own = m_sizes.value(path);
    if (own.isEmpty())
        return {0, 0};
    const double room = roomAt(*document, position) - 2 * m_frame;
    const double width = std::floor(std::max(1.0, std::min(own.width() * m_scale, room)));
    return {width + 2 * m_frame, std::round(own.height() * width / own.width()) + 2 * m_frame};
}

void Pictures::drawObject(QPainter* painter, const QRectF& rect, QTextDocument*, int,
                          const QTextFormat& format)
{
    const QString path = pathOf(format);
    const double ratio = painter->device()->devicePixelRatio();
    const QRectF whole(rect.topLeft().toPoint(), rect.size());
    const QRectF inside = whole.adjusted(m_frame, m_frame, -m_frame, -m_frame);
    const QSize pixels = (inside.size() * ratio).toSize();
    if (pixels.isEmpty())
        return;
    QImage& image = m_scaled[path];
    if (image.size() != pixels)
        image = QImage(path).scaled(pixels, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
    painter->fillRect(whole, m_edgeColor);
    painter->fillRect(whole.adjusted(1, 1, -1, -1), m_frameColor);
    painter->drawImage(inside, image);
}

} // namespace ui::manual
