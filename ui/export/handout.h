// SPDX-License-Identifier: MIT
#pragma once

#include "ui/export/figure.h"

#include <QPageSize>
#include <QStringList>

#include <vector>

class QIODevice;

namespace ui::exports {

// Sets text, figures and tables on numbered pages, from top to bottom. All text is plain, and wraps instead of being
// cut. Any one thread may use it.
class Handout {
public:
    enum class Style : std::uint8_t { Title, Heading, Body, Strong, Note, Alarm };

    Handout(const QString& title,
            const QPageSize& pageSize); // The title opens the first page, and is in each footer.

    // What follows stays together on one page, unless it is higher than a page.
    void beginSection();
    void endPage();

    // A label, such as a caption's number, goes in the margin.
    void addText(const QString& text, Style style, const QString& label = {});
    void addChoice(const QString& text, bool isOneOfSeveral, bool isTicked); // with a box or a circle
    void addFigure(const Figure& figure);                                    // It shrinks to fit.
    // The first row has the titles, and the last the totals. One column wraps, and the others are aligned right.
    void addTable(const std::vector<QStringList>& rows, qsizetype wrappingColumn);

    // The text of each page, line by line, without that of its figures.
    [[nodiscard]] std::vector<QStringList> textByPage() const;
    // It returns false if `progress` did, or if the PDF cannot be written.
    bool write(QIODevice& out, const std::function<bool(double)>& progress) const;

private:
    struct Block { // No page ends within one.
        double height = 0;
        Paint paint{};
        QString text{};
    };
    struct Section {
        std::vector<Block> blocks{};
        bool endsPage = false;
    };
    struct Placed {
        double top = 0;
        const Block* block = nullptr;
    };

    [[nodiscard]] QFont fontOf(Style style) const;
    [[nodiscard]] QColor colorOf(Style style) const;
    void addLines(const QString& text, Style style, double left, const Paint& besideFirst);
    [[nodiscard]] std::vector<std::vector<Placed>> pages() const;
    void drawFooter(QPainter& painter, std::size_t page, std::size_t count) const;

    QString m_title;
    QPageSize m_pageSize;
    QSizeF m_area; // within the margins
    Theme m_theme{ThemeKind::Paper};
    std::vector<Section> m_sections{1};
};

} // namespace ui::exports
