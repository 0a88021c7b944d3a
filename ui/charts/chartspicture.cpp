// SPDX-License-Identifier: MIT
// The charts that are shown as one picture for a file.
#include "ui/charts/chartsview.h"

#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpane.h"
#include "ui/charts/plots.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QtCharts/QChart>

#include <QGraphicsLayout>

#include <cmath>

namespace ui {

namespace {

ThemePreference preferenceFor(ThemeKind kind)
{
    switch (kind) {
    case ThemeKind::Dark: return ThemePreference::Dark;
    case ThemeKind::Light:
    case ThemeKind::Paper: return ThemePreference::Light;
    case ThemeKind::HighContrast: return ThemePreference::HighContrast;
    }
    return ThemePreference::Light;
}

// One chart with its title, its figures and its legend, in a place of the picture.
void drawPane(QPainter& painter, ChartPane& pane, const QString& title, const QRectF& place, const Theme& theme)
{
    const double gap = theme.size(SizeRole::GapTiny);
    double top = place.top();
    const auto line = [&](const QString& words, FontRole role, ColorRole color) {
        if (words.isEmpty())
            return;
        painter.setFont(theme.font(role));
        painter.setPen(theme.color(color));
        const QRectF tall(place.left(), top, place.width(), place.height());
        const QRectF needed = painter.boundingRect(tall, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap, words);
        painter.drawText(tall, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap, words);
        top = needed.bottom() + gap;
    };
    line(title, FontRole::BodyStrong, ColorRole::Text);
    line(pane.figures(), FontRole::Caption, ColorRole::TextMuted);
    const double legend = pane.legend()->heightFor(place.width(), theme);
    const QRectF area(place.left(), top, place.width(), std::max(20.0, place.bottom() - top - (legend > 0 ? legend + gap : 0)));
    if (pane.emptyText().isEmpty()) {
        ChartCanvas& canvas = *pane.canvas();
        canvas.setMinimumSize(0, 0);
        canvas.setMaximumSize(QWIDGETSIZE_MAX, QWIDGETSIZE_MAX);
        canvas.setParent(nullptr);
        canvas.setAttribute(Qt::WA_DontShowOnScreen);
        canvas.resize(area.size().toSize());
        canvas.show(); // its chart takes the size …
        canvas.chart()->layout()->activate(); // … and is laid out
        canvas.render(&painter, area, canvas.viewport()->rect());
        canvas.hide();
        canvas.setParent(&pane);
    } else {
        painter.setFont(theme.font(FontRole::Small));
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(area, Qt::AlignCenter | Qt::TextWordWrap, pane.emptyText());
    }
    painter.save();
    painter.translate(place.left(), place.bottom() - legend);
    pane.legend()->drawOn(painter, place.width(), theme);
    painter.restore();
}

} // namespace

// They are stacked as on the screen. On a small paper all is smaller.
void ChartsView::drawOn(QPainter& painter, QSizeF paper, const Theme& theme)
{
    painter.fillRect(QRectF(QPointF(), paper), theme.color(ColorRole::Surface));
    const double least = theme.scaled(170) * static_cast<double>(std::max<std::size_t>(1, m_shown.size()));
    const double share = std::min({1.0, paper.width() / theme.scaled(560), paper.height() / least});
    const QSizeF size = paper / share;
    painter.save();
    painter.scale(share, share);
    ThemeManager themes; // of the file alone
    themes.setFontScale(theme.scale());
    themes.setPreference(preferenceFor(theme.kind()));
    QWidget holder;
    const double margin = theme.size(SizeRole::GapLarge), gap = 2 * theme.size(SizeRole::Gap);
    const bool hasRibbon = !m_shown.empty() && m_shown.back() == Leaders;
    const int charts = static_cast<int>(m_shown.size()) - (hasRibbon ? 1 : 0);
    const double ribbon = hasRibbon ? theme.scaled(100) : 0;
    const double height = (size.height() - 2 * margin - ribbon - charts * gap) / std::max(1, charts);
    for (int i = 0; i < static_cast<int>(m_shown.size()); ++i) {
        const Chart chart = m_shown[static_cast<std::size_t>(i)];
        const std::unique_ptr<Plot> plot = makePlot(chart, themes, &holder);
        plot->takeTheme(theme);
        plot->pane()->setFrame(theme.scaled(54), theme.scaled(14), chart == m_shown.back());
        fill(chart, *plot, theme);
        plot->pane()->canvas()->takeTheme(theme); // last, because the pane gives it that of `themes`
        plot->pane()->canvas()->setInstants(m_session.playhead(), {});
        const QRectF place(margin, margin + i * (height + gap), size.width() - 2 * margin, chart == Leaders ? ribbon : height);
        drawPane(painter, *plot->pane(), plot->title(), place, theme);
    }
    painter.restore();
}

} // namespace ui
