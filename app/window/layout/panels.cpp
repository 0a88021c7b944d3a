// SPDX-License-Identifier: MIT
#include "app/window/layout/panels.h"

#include "app/window/common/tr.h"
#include "ui/actions/actionregistry.h"
#include "ui/theme/kind.h"

#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace app {

namespace {

// Scrolls up and down only: it is as wide as its contents need, also when the type has become larger.
class Column : public QScrollArea {
public:
    Column(QWidget* content, QWidget* parent) : QScrollArea(parent)
    {
        setFrameShape(QFrame::NoFrame);
        setWidgetResizable(true);
        setFocusPolicy(Qt::NoFocus); // it scrolls along with the focus inside
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        setWidget(content);
    }
    QSize minimumSizeHint() const override
    {
        return {widget()->minimumSizeHint().width() + verticalScrollBar()->sizeHint().width(), 60};
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (watched == widget() && event->type() == QEvent::LayoutRequest) {
            updateGeometry();
            fit();
        }
        return QScrollArea::eventFilter(watched, event);
    }
    void leaveEvent(QEvent*) override { fit(); }
    void resizeEvent(QResizeEvent* event) override
    {
        fit(); // First, because the scroll area keeps its contents within their maximum width.
        QScrollArea::resizeEvent(event);
    }

    // Contents that shrink would scroll back or lose the scroll bar, so they keep their height under the pointer.
    int heldHeight() const
    {
        return underMouse() && verticalScrollBar()->maximum() > 0 ? widget()->height() : 0;
    }

private:
    virtual void fit()
    {
        const int held = heldHeight();
        widget()->setMinimumHeight(held > 0 ? std::max(held, widget()->minimumSizeHint().height()) : 0);
        widget()->setMaximumWidth(width()
                                  - verticalScrollBar()->sizeHint().width()); // with or without the bar
    }
};

// For a panel that fills its room and has lists of its own: scrolls only where not even its least height is there, which
// would else make the whole window higher than the screen when the type is large.
class Shallow : public Column {
public:
    Shallow(QWidget* content, QWidget* parent) : Column(content, parent) { setWidgetResizable(false); }

private:
    void fit() override
    {
        widget()->resize(
            viewport()->width(),
            std::max({viewport()->height(), widget()->minimumSizeHint().height(), heldHeight()}));
    }
};

// Without a layout, its size hint would be -1, and a dock would count that as its title's height.
QWidget* emptyWidget(QWidget* parent)
{
    auto* empty = new QWidget(parent);
    (new QVBoxLayout(empty))->setContentsMargins(0, 0, 0, 0);
    return empty;
}

QWidget* stacked(QWidget* view, QWidget* footer)
{
    auto* both = new QWidget;
    auto* column = new QVBoxLayout(both);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(view, 1);
    column->addWidget(footer);
    return both;
}

// A detached panel is a window of its own: keys that nothing in it took end here, not at the main window.
class PanelDock : public QDockWidget {
public:
    // `actions` tells, as a filter of events, which keys belong to the widget with the focus and which to the program.
    PanelDock(QObject& actions, QWidget* parent) : QDockWidget(parent), m_actions(actions)
    {
        connect(this, &QDockWidget::topLevelChanged, this, &PanelDock::offerToAttach);
    }

protected:
    bool event(QEvent* event) override
    {
        // Qt 6.11 can move a panel for its new minimum and leave it at its old size, where it covers the play bar.
        if (event->type() == QEvent::LayoutRequest
            && std::exchange(m_minimum, minimumSize()) != minimumSize())
            QMetaObject::invokeMethod(this, &QWidget::updateGeometry, Qt::QueuedConnection);
        if (event->type() == QEvent::Resize || event->type() == QEvent::LanguageChange
            || event->type() == QEvent::Show)
            offerToAttach();
        const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
        return (isFloating() && isKey && m_actions.eventFilter(this, event)) || QDockWidget::event(event);
    }

private:
    // On Wayland, Qt 6.4 can neither drag a panel back (QTBUG-87332) nor show its own button in the title bar.
    void offerToAttach()
    {
        if (isFloating() && m_attach == nullptr) {
            m_attach = new QPushButton(this);
            m_attach->setObjectName(QStringLiteral("attach"));
            connect(m_attach, &QPushButton::clicked, this, [this] {
                setFloating(false);
                raise();
            });
        }
        if (m_attach == nullptr)
            return;
        m_attach->setText(Tr::tr("Attach to the window"));
        m_attach->setVisible(isFloating());
        const int room = isFloating() ? 2 * fontMetrics().height() : 0;
        setContentsMargins(0, 0, 0, room);
        m_attach->setGeometry(0, height() - room, width(), room);
    }

    QObject& m_actions;
    QSize m_minimum;
    QPushButton* m_attach = nullptr;
};

} // namespace

Panels::Panels(QMainWindow& window, ui::ActionRegistry& actions)
    : m_window(window)
    , m_actions(actions)
    , m_tabs(window)
{ }

QDockWidget* Panels::add(PanelSpec spec)
{
    auto* added = new PanelDock(m_actions, &m_window);
    added->setObjectName(QString::fromLatin1(spec.id));
    QLabel* notice = nullptr;
    if (spec.scroll == PanelSpec::Scroll::Never) {
        added->setWidget(spec.view);
    } else {
        auto* area = spec.scroll == PanelSpec::Scroll::Column ? new Column(spec.view, added)
                                                              : new Shallow(spec.view, added);
        added->setWidget(spec.footer != nullptr ? stacked(area, spec.footer) : area);
        if (spec.unavailable) {
            notice = new QLabel(area);
            notice->setWordWrap(true);
            ui::setKind(notice, "muted");
            (new QVBoxLayout(area))->addWidget(notice, 0, Qt::AlignTop);
        }
    }
    m_window.addDockWidget(
        spec.place == PanelSpec::Place::Bottom ? Qt::BottomDockWidgetArea : Qt::RightDockWidgetArea, added);
    if (added->objectName() == u"time") // The timeline needs no title bar, so the picture gets its height.
        added->setTitleBarWidget(emptyWidget(added));
    else
        m_tabs.watch(added);
    m_panels.push_back({std::move(spec), added, notice});
    return added;
}

QDockWidget* Panels::dock(const QString& id) const
{
    return id.isEmpty() ? nullptr : m_window.findChild<QDockWidget*>(id, Qt::FindDirectChildrenOnly);
}

void Panels::show(const QString& id)
{
    if (QDockWidget* found = dock(id)) {
        found->show();
        found->raise();
        Q_EMIT m_tabs.chosen(found);
    }
}

void Panels::refresh()
{
    for (const Panel& panel : m_panels) {
        panel.dock->setWindowTitle(tr(panel.spec.title));
        if (!panel.notice)
            continue;
        panel.notice->setText(panel.spec.unavailable());
        panel.notice->setHidden(panel.notice->text().isEmpty());
        panel.spec.view->setVisible(panel.notice->isHidden());
    }
}

void Panels::focusFirstIn(QWidget& panel)
{
    QWidget* each = &panel;
    do {
        const bool isInside = each == &panel || panel.isAncestorOf(each);
        if (isInside && each->isVisible() && each->isEnabled() && (each->focusPolicy() & Qt::TabFocus))
            return each->setFocus(Qt::ShortcutFocusReason);
        each = each->nextInFocusChain();
    } while (each != &panel);
}

void Panels::moveFocus(int step, QWidget& middle)
{
    std::vector<QWidget*> panels{&middle};
    for (const Panel& each : m_panels) {
        if (each.dock->objectName() == u"legend") // it has nothing to operate
            continue;
        if (!each.dock->isHidden() && !each.dock->isFloating() && !DockTabs::isBehind(*each.dock)
            && each.dock->widget()->maximumHeight() > 0)
            panels.push_back(each.dock->widget());
    }
    const QWidget* focus = m_window.focusWidget();
    const auto at = std::find_if(panels.begin(), panels.end(), [focus](const QWidget* panel) {
        return panel == focus || panel->isAncestorOf(focus);
    });
    const auto count = static_cast<int>(panels.size());
    const int now = at != panels.end() ? static_cast<int>(at - panels.begin()) : step > 0 ? -1 : 0;
    QWidget* next = panels[static_cast<std::size_t>((now + step + count) % count)];
    next == &middle ? middle.setFocus(Qt::ShortcutFocusReason) : focusFirstIn(*next);
}

} // namespace app
