// SPDX-License-Identifier: MIT
#include "ui/charts/chartpane.h"

#include "ui/charts/chartcanvas.h"
#include "ui/charts/chartlegend.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QLabel>
#include <QVBoxLayout>

namespace ui {

ChartPane::ChartPane(ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_themes(themes)
    , m_head(new QBoxLayout(QBoxLayout::LeftToRight))
    , m_title(new QLabel(this))
    , m_figures(new QLabel(this))
    , m_canvas(new ChartCanvas(this))
    , m_legend(new ChartLegend(themes, this))
    , m_empty(new QLabel(m_canvas))
{
    setKind(m_title, "section");
    setKind(m_figures, "caption");
    setKind(m_empty, "muted");
    m_figures->setWordWrap(true);
    m_empty->setWordWrap(true);
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_empty->hide();
    m_figures->hide();
    m_legend->hide();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    m_head->addWidget(m_title);
    m_head->addWidget(m_legend, 1);
    m_head->addWidget(m_figures);
    layout->addLayout(m_head);
    layout->addWidget(m_canvas, 1);
    connect(&themes, &ThemeManager::changed, this, &ChartPane::takeTheme);
    takeTheme();
}

void ChartPane::takeTheme()
{
    const Theme& theme = m_themes.theme();
    layout()->setSpacing(theme.pixels(SizeRole::GapTiny) / 2);
    m_canvas->takeTheme(theme);
    m_canvas->setMinimumHeight(static_cast<int>(theme.scaled(m_height + (m_showsTimes ? ChartCanvas::timesHeight : 0))));
    m_canvas->setMaximumHeight(m_isLow ? m_canvas->minimumHeight() : QWIDGETSIZE_MAX);
    m_empty->setStyleSheet(QStringLiteral("background: %1").arg(theme.color(ColorRole::Surface).name()));
    placeEmpty();
}

void ChartPane::setLow(double height)
{
    m_height = height;
    m_isLow = true;
    takeTheme();
}

void ChartPane::setLeastHeight(double height)
{
    m_height = height;
    takeTheme();
}

void ChartPane::setFrame(double left, double right, bool showsTimes)
{
    m_canvas->setFrame(left, right, showsTimes);
    m_head->setContentsMargins(static_cast<int>(left), 0, static_cast<int>(right), 0);
    if (std::exchange(m_showsTimes, showsTimes) != showsTimes)
        takeTheme();
}

void ChartPane::setTitle(const QString& title)
{
    m_title->setText(title);
    setAccessibleName(title);
    m_canvas->setAccessibleName(title);
    m_canvas->setAccessibleDescription(tr("Left and Right move the playhead. Home and End go to the start and end of the chart."));
}

void ChartPane::setFigures(const QString& text)
{
    if (text == m_figures->text())
        return;
    m_figures->setText(text);
    m_figures->setVisible(!text.isEmpty());
    setAccessibleDescription(text);
    placeFigures();
}

// The legend and the figures stand beside the title where there is room, else below it.
void ChartPane::placeFigures()
{
    const int gap = m_themes.theme().pixels(SizeRole::GapLarge);
    const int needed = m_title->sizeHint().width() + gap + m_figures->fontMetrics().horizontalAdvance(m_figures->text()) + 4;
    const double left = m_canvas->plot().width() - needed;
    const bool isBeside = left >= (m_legend->items().isEmpty() ? 0 : m_legend->sizeHint().width());
    m_figures->setWordWrap(!isBeside);
    m_figures->setMinimumWidth(1); // A long line must not keep the panel from getting narrower.
    m_head->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_head->setSpacing(isBeside ? gap : 0);
    m_figures->setAlignment(isBeside ? Qt::AlignRight | Qt::AlignVCenter : Qt::AlignLeft | Qt::AlignTop);
}

QString ChartPane::figures() const
{
    return m_figures->text();
}

QString ChartPane::emptyText() const
{
    return m_empty->isHidden() ? QString() : m_empty->text();
}

void ChartPane::setEmptyText(const QString& text)
{
    if (text != emptyText()) {
        m_empty->setText(text);
        m_empty->setVisible(!text.isEmpty());
    }
    if (!text.isEmpty())
        placeEmpty(); // the axes may have other numbers
}

void ChartPane::placeEmpty()
{
    const QRect plot = m_canvas->plot().toAlignedRect();
    const QRect words = m_empty->fontMetrics().boundingRect(plot, Qt::AlignCenter | Qt::TextWordWrap, m_empty->text());
    const int gap = m_themes.theme().pixels(SizeRole::Gap);
    m_empty->setGeometry(words.adjusted(-gap, -gap / 2, gap, gap / 2) & plot); // hides the lines behind its words, and no more
    m_empty->raise();
}

void ChartPane::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    placeFigures();
    layout()->activate();
    placeEmpty();
}

} // namespace ui
