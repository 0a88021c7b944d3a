// SPDX-License-Identifier: MIT
#pragma once

#include "ui/theme/elidedlabel.h"

#include <QAbstractScrollArea>
#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QScrollBar>
#include <QStyleOptionComboBox>
#include <QTabBar>
#include <QToolButton>

// Finds the texts of widgets that do not fit their room.
namespace clippedtext {

inline QString textOf(const QWidget& widget)
{
    if (const auto* tabs = qobject_cast<const QTabBar*>(&widget))
        return tabs->tabText(tabs->count() - 1);
    if (const auto* header = qobject_cast<const QHeaderView*>(&widget))
        return header->model()->headerData(0, header->orientation()).toString();
    if (const auto* box = qobject_cast<const QComboBox*>(&widget))
        return box->currentText();
    if (const auto* label = qobject_cast<const QLabel*>(&widget))
        return label->text();
    const auto* button = qobject_cast<const QAbstractButton*>(&widget);
    const auto* tool = qobject_cast<const QToolButton*>(&widget);
    const bool showsText =
        button != nullptr && (tool == nullptr || tool->toolButtonStyle() != Qt::ToolButtonIconOnly);
    return showsText ? button->text() : QString();
}

inline QString nameOf(const QWidget& widget)
{
    const QString text = textOf(widget);
    const QWidget* parent = widget.parentWidget();
    return QStringLiteral("%1 “%2” in %3")
        .arg(QLatin1String(widget.metaObject()->className()), text.isEmpty() ? widget.objectName() : text,
             QLatin1String(parent != nullptr ? parent->metaObject()->className() : ""));
}

inline bool fits(const QLabel& label)
{
    if (dynamic_cast<const ui::ElidedLabel*>(&label) != nullptr)
        return true; // It ends with "…", and its tool tip has the rest.
    return label.wordWrap() ? label.heightForWidth(label.width()) <= label.height()
                            : label.sizeHint().width() <= label.width();
}

inline bool fits(const QAbstractButton& button)
{
    const QSize text = button.fontMetrics().size(Qt::TextShowMnemonic, button.text());
    const int beside = qobject_cast<const QCheckBox*>(&button) != nullptr
        ? button.style()->pixelMetric(QStyle::PM_IndicatorWidth, nullptr, &button)
        : button.icon().isNull() ? 0
                                 : button.iconSize().width();
    return text.width() + beside <= button.width() && text.height() <= button.height();
}

inline bool fits(const QComboBox& box)
{
    QStyleOptionComboBox option;
    option.initFrom(&box);
    const QRect field =
        box.style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, &box);
    // Only the ink counts, because half of a Chinese closing bracket is blank.
    return box.fontMetrics().boundingRect(box.currentText()).width() <= field.width();
}

inline bool fits(const QHeaderView& header)
{
    for (int section = 0; header.orientation() == Qt::Horizontal && section < header.count(); ++section) {
        const QString text = header.model()->headerData(section, Qt::Horizontal).toString();
        if (!header.isSectionHidden(section)
            && header.fontMetrics().size(0, text).width() > header.sectionSize(section))
            return false;
    }
    return true;
}

inline bool fitsItself(const QWidget& widget)
{
    if (const auto* tabs = qobject_cast<const QTabBar*>(&widget))
        return tabs->sizeHint().width() <= tabs->width();
    if (const auto* header = qobject_cast<const QHeaderView*>(&widget))
        return fits(*header);
    if (const auto* box = qobject_cast<const QComboBox*>(&widget))
        return fits(*box);
    if (const auto* label = qobject_cast<const QLabel*>(&widget))
        return fits(*label);
    return fits(*qobject_cast<const QAbstractButton*>(&widget));
}

// A widget may reach beyond a viewport in a direction in which that scrolls, but beyond no other parent.
inline bool fitsItsParents(const QWidget& widget)
{
    QRect place = widget.geometry();
    for (const QWidget* parent = widget.parentWidget(); parent != nullptr; parent = parent->parentWidget()) {
        const auto* area = qobject_cast<const QAbstractScrollArea*>(parent->parentWidget());
        if (area != nullptr && area->viewport() == parent) {
            return area->horizontalScrollBar()->isVisible()
                || (place.left() >= 0 && place.right() < parent->width());
        }
        if (!parent->rect().contains(place))
            return false;
        place.translate(parent->pos());
    }
    return true;
}

inline QStringList findIn(const QWidget& window)
{
    QStringList clipped;
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        // Qt parks the tab bars that it does not need outside the window.
        const bool isParked =
            qobject_cast<const QTabBar*>(widget) != nullptr && widget->visibleRegion().isEmpty();
        if (widget->isVisible() && !isParked && !textOf(*widget).isEmpty()
            && (!fitsItself(*widget) || !fitsItsParents(*widget)))
            clipped << nameOf(*widget);
    }
    return clipped;
}

} // namespace clippedtext
