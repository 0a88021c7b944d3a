// SPDX-License-Identifier: MIT
#include "app/window/layout/footer.h"

#include <QEvent>
#include <QWidget>

namespace app {

Footer::Footer(QWidget& window, std::vector<QWidget*> bars, QObject* parent)
    : QObject(parent)
    , m_window(window)
    , m_bars(std::move(bars))
{
    window.installEventFilter(this);
}

bool Footer::eventFilter(QObject* /*watched*/, QEvent* event)
{
    if (event->type() != QEvent::Resize && event->type() != QEvent::LayoutRequest)
        return false;
    int height = 0;
    for (QWidget* bar : m_bars) {
        if (bar->parentWidget() != &m_window || bar->isHidden())
            continue;
        const int width = m_window.width();
        bar->resize(width, bar->hasHeightForWidth() ? bar->heightForWidth(width) : bar->sizeHint().height());
        height += bar->height(); // A bar may have a fixed height.
        bar->move(0, m_window.height() - height);
    }
    m_window.setContentsMargins(0, 0, 0, height);
    return false;
}

} // namespace app
