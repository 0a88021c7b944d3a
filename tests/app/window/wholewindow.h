// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/mainwindow.h"
#include "tests/app/window/clippedtext.h"
#include "tests/app/window/labelcount.h"
#include "ui/cluster/clusterview.h"
#include "ui/logs/logsview.h"
#include "ui/spacetime/spacetimeview.h"
#include "ui/timeline/timelineview.h"

#include <QLineEdit>
#include <QPointer>

// Checks the rules for the whole window: its text can be read, the picture and the logs have six labels at most, the
// picture has half of its height, and nothing moves.
namespace wholewindow {

inline ui::ClusterView& pictureOf(const QMainWindow& window)
{
    return *window.centralWidget()->findChild<ui::ClusterView*>(QString(), Qt::FindDirectChildrenOnly);
}

// Some views keep their text in pixmaps, so they draw it once more. The picture has a check of its own.
inline std::vector<legibility::Written> textsOf(QWidget& widget)
{
    legibility::Recorder recorder(widget.size());
    const auto* area = qobject_cast<QAbstractScrollArea*>(widget.parentWidget());
    QWidget* view = area != nullptr && area->viewport() == &widget ? widget.parentWidget() : &widget;
    if (auto* diagram = qobject_cast<ui::SpaceTimeView*>(view); diagram != nullptr && view != &widget) {
        QPainter painter(&recorder);
        diagram->drawOn(painter, widget.size());
    } else if (qobject_cast<ui::ClusterView*>(view) == nullptr) {
        widget.render(&recorder, {}, {}, {});
    }
    if (const auto* timeline = qobject_cast<ui::TimelineView*>(view);
        timeline != nullptr && view != &widget) {
        QPainter painter(&recorder);
        timeline->drawOn(painter);
    }
    return recorder.written();
}

// A text field scrolls with its cursor, and the logs with the small map under them.
inline bool scrolls(const QWidget* widget, Qt::Orientation way)
{
    for (; widget != nullptr; widget = widget->parentWidget()) {
        const auto* area = qobject_cast<const QAbstractScrollArea*>(widget);
        const QScrollBar* bar = area == nullptr ? nullptr
            : way == Qt::Vertical               ? area->verticalScrollBar()
                                                : area->horizontalScrollBar();
        if (bar != nullptr && bar->maximum() > bar->minimum()
            && (bar->isVisible() || qobject_cast<const ui::LogsView*>(area) != nullptr))
            return true;
        if (way == Qt::Horizontal && qobject_cast<const QLineEdit*>(widget) != nullptr)
            return true;
    }
    return false;
}

// The nearest class of our own says where to look.
inline QLatin1String viewOf(const QWidget* widget)
{
    while (widget->parentWidget() != nullptr && *widget->metaObject()->className() == 'Q')
        widget = widget->parentWidget();
    return QLatin1String(widget->metaObject()->className());
}

// See as S1 hides the panels that know more.
inline bool hasCoverAt(const QWidget& window, QPoint place)
{
    const QWidget* top = window.childAt(place);
    return top != nullptr && top->objectName() == u"viewpointCover";
}

// The field of Go to index opens over the logs like a popup, and closes when it loses the focus.
inline bool floatsOverLogs(const QWidget& widget)
{
    return qobject_cast<const QLineEdit*>(&widget) != nullptr
        && qobject_cast<const ui::LogsView*>(widget.parentWidget()) != nullptr;
}

inline QStringList illegibleTextIn(QWidget& window)
{
    QStringList problems;
    std::vector<std::pair<QString, QRectF>> seen;
    for (QWidget* widget : window.findChildren<QWidget*>()) {
        QRectF room = widget->isVisible() && widget->window() == &window ? widget->rect() : QRect();
        for (const QWidget* above = widget->parentWidget(); above != nullptr && !room.isEmpty();
             above = above->parentWidget())
            room &= QRect(widget->mapFrom(above, QPoint()), above->size());
        for (const legibility::Written& text :
             room.isEmpty() ? std::vector<legibility::Written>() : textsOf(*widget)) {
            const QRectF ink = text.ink & (text.clip.isNull() ? room : room & text.clip);
            const QRectF place = ink.translated(widget->mapTo(&window, QPoint()));
            if (ink.isEmpty() || (!widget->isEnabled() && hasCoverAt(window, place.center().toPoint())))
                continue;
            const QString name = QStringLiteral("“%1” in %2").arg(text.text, viewOf(widget));
            if (ink.width() + 1 < text.ink.width() && !scrolls(widget, Qt::Horizontal))
                problems << name + " is cut off at its side";
            if (ink.height() + 1 < text.ink.height() && !scrolls(widget, Qt::Vertical))
                problems << name + " is cut off above or below";
            if (floatsOverLogs(*widget))
                continue;
            for (const auto& [other, itsPlace] : seen) {
                if (place.intersects(itsPlace)
                    && (other != name || place != itsPlace)) // Selected text is drawn twice.
                    problems << name + " covers " + other;
            }
            seen.emplace_back(name, place);
        }
    }
    if (seen.empty())
        problems << "no text was recorded";
    return problems;
}

inline QStringList labelsIn(app::MainWindow& window)
{
    ui::ClusterView& picture = pictureOf(window);
    picture.repaint();
    const ui::picture::Picture& shown = picture.shownPicture();
    QStringList labels;
    if (!picture.isHidden()) // Another view may be on the stage.
        labels = labelcount::labelsOf(shown, ui::Theme(ui::ThemeKind::Light, shown.cardScale));
    if (auto* logs = window.findChild<ui::LogsView*>(); logs->isVisible())
        labels += labelcount::labelsOf(*logs, window.session().state());
    return labels;
}

inline QStringList problemsOf(app::MainWindow& window)
{
    const auto isOn = [&window](const char* action) { return window.actions().spec(action)->checked(); };
    QStringList problems = clippedtext::findIn(window) + illegibleTextIn(window);
    if (const QStringList labels = labelsIn(window); labels.size() > 6)
        problems << "more than six labels: " + labels.join(" | ");
    const auto* output = window.findChild<QWidget*>("programOutput");
    const bool sharesHeight = isOn("view.workspace.analyze") || (output != nullptr && output->isVisible());
    const int height = pictureOf(window).height();
    if (window.width() >= 1280 && window.height() >= 720 && !sharesHeight && !isOn("view.presenter")
        && isOn("view.stage.cluster") && 2 * height < window.height())
        problems << QStringLiteral("the picture has %1 of %2 pixels").arg(height).arg(window.height());
    return problems;
}

// Remembers where the picture and each button first stood. Buttons in a scrolled area belong to its text, and the
// link to Why belongs to the picture.
class Places {
public:
    QStringList movedIn(app::MainWindow& window)
    {
        const std::size_t nodes = window.session().state().nodes.size();
        if (std::exchange(m_nodes, nodes) != nodes) // The ring and the logs make room for a new node.
            m_places.clear();
        QStringList moved;
        QList<QWidget*> widgets{&pictureOf(window)};
        for (QAbstractButton* button : window.findChildren<QAbstractButton*>()) {
            if (!button->visibleRegion().isEmpty() && !scrolls(button, Qt::Vertical)
                && button->parentWidget() != widgets.first() && !button->inherits("QTableCornerButton"))
                widgets << button;
        }
        for (QWidget* widget : widgets) {
            const QRect now(widget->mapTo(&window, QPoint()),
                            widget == widgets.first() ? widget->size() : QSize());
            auto& [known, place] = m_places[widget];
            if (!known.isNull() && place != now)
                moved << clippedtext::nameOf(*widget) + " has moved from " + QDebug::toString(place) + " to "
                        + QDebug::toString(now);
            known = widget;
            place = now;
        }
        return moved;
    }

private:
    QHash<const QWidget*, std::pair<QPointer<QWidget>, QRect>> m_places;
    std::size_t m_nodes = 0;
};

} // namespace wholewindow
