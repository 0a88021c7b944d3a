// SPDX-License-Identifier: MIT
#include "ui/export/handout.h"

#include "ui/theme/textlines.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPdfWriter>

#include <algorithm>
#include <cmath>

namespace ui::exports {

namespace {

struct HandoutTr {
    Q_DECLARE_TR_FUNCTIONS(ui::exports)
};

// In pixels of the layout.
constexpr QMarginsF pageMargins(48, 48, 48, 64); // The footer is in the lower one.
constexpr double labelWidth = 28;
constexpr double paragraphGap = 3, sectionGap = 16;
constexpr double lineHeight = 1.4; // in ems, which leaves room for Chinese

double heightOfLine(const QFont& font)
{
    return std::ceil(font.pixelSize() * lineHeight);
}

void drawLine(QPainter& painter, QPointF corner, const QString& text, const QFont& font, const QColor& color)
{
    painter.setFont(font);
    painter.setPen(color);
    painter.drawText(corner + QPointF(0, font.pixelSize()), text);
}

QStringList linesOf(const QString& text, const QFont& font, double width)
{
    QStringList lines;
    for (const QString& paragraph : text.split(u'\n', Qt::SkipEmptyParts))
        lines << inLines(paragraph, font, width, std::numeric_limits<int>::max());
    return lines;
}

} // namespace

Handout::Handout(const QString& title, const QPageSize& pageSize)
    : m_title(title.simplified())
    , m_pageSize(pageSize)
    , m_area(QSizeF(pageSize.sizePixels(static_cast<int>(layoutDotsPerInch))).shrunkBy(pageMargins))
{
    addText(m_title, Style::Title);
}

QFont Handout::fontOf(Style style) const
{
    QFont font = m_theme.font(style == Style::Title         ? FontRole::Title
                                  : style == Style::Heading ? FontRole::Heading
                                  : style == Style::Note    ? FontRole::Small
                                  : style == Style::Body    ? FontRole::Body
                                                            : FontRole::BodyStrong);
    font.setHintingPreference(QFont::PreferNoHinting); // A PDF has none, so this measures what it prints.
    return font;
}

QColor Handout::colorOf(Style style) const
{
    return m_theme.color(style == Style::Note        ? ColorRole::TextMuted
                             : style == Style::Alarm ? ColorRole::Alarm
                                                     : ColorRole::Text);
}

void Handout::beginSection()
{
    m_sections.emplace_back();
}

void Handout::endPage()
{
    m_sections.back().endsPage = true;
    beginSection();
}

void Handout::addLines(const QString& text, Style style, double left, const Paint& besideFirst)
{
    const QFont font = fontOf(style);
    const QStringList lines = linesOf(text, font, m_area.width() - left);
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const auto paint = [=, line = lines[i], color = colorOf(style)](QPainter& painter) {
            drawLine(painter, {left, 0}, line, font, color);
            if (i == 0 && besideFirst)
                besideFirst(painter);
        };
        m_sections.back().blocks.push_back(
            {heightOfLine(font) + (i + 1 == lines.size() ? paragraphGap : 0), paint, lines[i]});
    }
}

void Handout::addText(const QString& text, Style style, const QString& label)
{
    QFont font = fontOf(Style::Strong);
    font.setPixelSize(fontOf(style).pixelSize());
    addLines(text, style, labelWidth, [=, color = m_theme.color(ColorRole::Accent)](QPainter& painter) {
        drawLine(painter, {}, label, font, color);
    });
}

void Handout::addChoice(const QString& text, bool isOneOfSeveral, bool isTicked)
{
    constexpr QRectF box(labelWidth + 1, 2.5, 11, 11);
    const auto paintBox = [=, color = colorOf(Style::Body)](QPainter& painter) {
        painter.setPen(QPen(color, 1));
        painter.setBrush(Qt::NoBrush);
        const double radius = isOneOfSeveral ? 1.5 : box.width() / 2;
        painter.drawRoundedRect(box, radius, radius);
        painter.setPen(QPen(color, 1.8, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        if (isTicked)
            painter.drawPolyline(QPolygonF{{{2.5, 5.5}, {5, 8.5}, {12, 0}}}.translated(box.topLeft()));
    };
    addLines(text, isTicked ? Style::Strong : Style::Body, box.right() + 8, paintBox);
}

void Handout::addFigure(const Figure& figure)
{
    constexpr double highestShare = 0.7; // of a page, so that its sentence fits above it
    const double scale = std::min({1.0, (m_area.width() - labelWidth) / figure.size.width(),
                                   highestShare * m_area.height() / figure.size.height()});
    m_sections.back().blocks.push_back(
        {figure.size.height() * scale + 3 * paragraphGap, [figure, scale](QPainter& painter) {
             painter.translate(labelWidth, 0);
             painter.scale(scale, scale);
             painter.setClipRect(QRectF(QPointF(), figure.size));
             figure.paint(painter);
         }});
}

void Handout::addTable(const std::vector<QStringList>& rows, qsizetype wrappingColumn)
{
    constexpr double columnGap = 12, padding = 2;
    const QFont plain = fontOf(Style::Note);
    QFont strong = plain;
    strong.setWeight(QFont::DemiBold);
    QList<double> widths(rows.front().size());
    double rest = m_area.width() - labelWidth;
    for (qsizetype column = 0; column < widths.size(); ++column) {
        if (column == wrappingColumn)
            continue;
        for (const QStringList& row : rows)
            widths[column] = std::max(widths[column], QFontMetricsF(strong).horizontalAdvance(row[column]));
        rest -= widths[column] + columnGap;
    }
    widths[wrappingColumn] = rest;
    for (const QStringList& row : rows) {
        const QFont font = &row == &rows.front() || &row == &rows.back() ? strong : plain;
        const QStringList lines = linesOf(row[wrappingColumn], font, rest);
        const double height =
            static_cast<double>(std::max<qsizetype>(1, lines.size())) * heightOfLine(font) + 2 * padding;
        const auto paint = [=, theme = m_theme, right = m_area.width()](QPainter& painter) {
            const QColor ink = theme.color(ColorRole::Text);
            double left = labelWidth;
            for (qsizetype column = 0; column < row.size(); ++column) {
                const bool wraps = column == wrappingColumn;
                QPointF corner(
                    wraps ? left : left + widths[column] - QFontMetricsF(font).horizontalAdvance(row[column]),
                    padding);
                for (const QString& line : wraps ? lines : QStringList{row[column]}) {
                    drawLine(painter, corner, line, font, ink);
                    corner.ry() += heightOfLine(font);
                }
                left += widths[column] + columnGap;
            }
            painter.setPen(QPen(theme.color(ColorRole::Border), 0.6));
            painter.drawLine(QLineF(labelWidth, height, right, height));
        };
        m_sections.back().blocks.push_back({height, paint, row.join(u" | ")});
    }
}

std::vector<std::vector<Handout::Placed>> Handout::pages() const
{
    std::vector<std::vector<Placed>> pages(1);
    double top = 0;
    bool isFull = false;
    for (const Section& section : m_sections) {
        double height = 0;
        for (const Block& block : section.blocks)
            height += block.height;
        isFull = isFull || (top + height > m_area.height() && height <= m_area.height());
        for (const Block& block : section.blocks) {
            if (std::exchange(isFull, false) || top + block.height > m_area.height()) {
                pages.emplace_back();
                top = 0;
            }
            pages.back().push_back({top, &block});
            top += block.height;
        }
        top += section.blocks.empty() ? 0 : sectionGap;
        isFull = isFull || section.endsPage;
    }
    return pages;
}

std::vector<QStringList> Handout::textByPage() const
{
    std::vector<QStringList> texts;
    for (const std::vector<Placed>& page : pages()) {
        texts.emplace_back();
        for (const Placed& placed : page)
            texts.back() << placed.block->text;
    }
    return texts;
}

void Handout::drawFooter(QPainter& painter, std::size_t page, std::size_t count) const
{
    const QFont font = fontOf(Style::Note);
    const QFontMetricsF metrics(font);
    const QString number = HandoutTr::tr("Page %1 of %2").arg(page + 1).arg(count);
    const double left = m_area.width() - metrics.horizontalAdvance(number),
                 top = m_area.height() + sectionGap;
    drawLine(painter, {labelWidth, top}, metrics.elidedText(m_title, Qt::ElideRight, left - 2 * labelWidth),
             font, colorOf(Style::Note));
    drawLine(painter, {left, top}, number, font, colorOf(Style::Note));
}

bool Handout::write(QIODevice& out, const std::function<bool(double)>& progress) const
{
    QPdfWriter pdf(&out);
    pdf.setResolution(static_cast<int>(layoutDotsPerInch));
    pdf.setPageSize(m_pageSize);
    pdf.setPageMargins(QMarginsF());
    pdf.setTitle(m_title);
    pdf.setCreator(QStringLiteral("Raftarium"));
    QPainter painter;
    if (!painter.begin(&pdf))
        return false;
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(pageMargins.left(), pageMargins.top());
    const std::vector<std::vector<Placed>> all = pages();
    for (std::size_t page = 0; page < all.size(); ++page) {
        if (!progress(static_cast<double>(page) / static_cast<double>(all.size()))
            || (page > 0 && !pdf.newPage()))
            return false;
        for (const auto& [top, block] : all[page]) {
            painter.save();
            painter.translate(0, top);
            block->paint(painter);
            painter.restore();
        }
        drawFooter(painter, page, all.size());
    }
    return painter.end();
}

} // namespace ui::exports
