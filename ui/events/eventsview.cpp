// SPDX-License-Identifier: MIT
#include "ui/events/eventsview.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QToolButton>
#include <QVBoxLayout>

namespace ui {

EventsView::EventsView(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent), m_list(new EventList(session, themes, this)), m_search(new QLineEdit(this)), m_count(new QLabel(this)),
      m_filters(new QToolButton(this))
{
    m_search->setClearButtonEnabled(true);
    m_search->setMinimumWidth(80);
    m_count->setProperty("kind", QStringLiteral("caption"));
    auto* top = new QHBoxLayout;
    m_filters->setProperty("kind", QStringLiteral("pill"));
    m_filters->setPopupMode(QToolButton::InstantPopup);
    m_filters->setMenu(new QMenu(m_filters));
    connect(m_filters->menu(), &QMenu::aboutToShow, this, &EventsView::fillMenu);
    top->addWidget(m_search, 1);
    top->addWidget(m_count);
    top->addWidget(m_filters);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 6, 0, 0);
    layout->setSpacing(6);
    top->setContentsMargins(12, 0, 12, 0);
    layout->addLayout(top);
    layout->addWidget(m_list, 1);
    setTabOrder(m_filters, m_list); // the Tab key goes from above to below
    connect(m_search, &QLineEdit::textChanged, this, [this](const QString& words) {
        events::Filter filter = m_list->index().filter();
        filter.text = words.trimmed();
        m_list->setFilter(filter);
    });
    connect(m_list, &EventList::rowsChanged, this, &EventsView::showCount);
    connect(m_list, &EventList::sourceRequested, this, &EventsView::sourceRequested);
    retranslate();
}

void EventsView::fillMenu()
{
    QMenu* menu = m_filters->menu();
    menu->clear();
    const events::Filter now = m_list->index().filter();
    const auto add = [&](const QString& title, bool isOn, std::function<void(events::Filter&, bool)> set) {
        QAction* action = menu->addAction(title);
        action->setCheckable(true);
        action->setChecked(isOn);
        connect(action, &QAction::toggled, this, [this, set = std::move(set)](bool on) {
            events::Filter filter = m_list->index().filter();
            set(filter, on);
            m_list->setFilter(filter);
        });
    };
    add(tr("Outages only"), now.outagesOnly, [](events::Filter& filter, bool on) { filter.outagesOnly = on; });
    if (now.outagesOnly)
        return;
    menu->addSeparator();
    for (const Category category : {Category::Elections, Category::Replication, Category::Heartbeats, Category::Clients, Category::Members, Category::Disks, Category::Faults}) {
        add(Narrator::category(category), now.has(category), [category](events::Filter& filter, bool on) {
            filter.set(category, on);
            if (category == Category::Replication) // a snapshot stands in for entries
                filter.set(Category::Snapshots, on);
        });
    }
    add(tr("Routine"), now.routine, [](events::Filter& filter, bool on) { filter.routine = on; });
    add(tr("Stream of writes"), now.streams, [](events::Filter& filter, bool on) { filter.streams = on; });
    add(tr("Packets"), now.packets, [](events::Filter& filter, bool on) { filter.packets = on; });
    add(tr("Details"), now.details, [](events::Filter& filter, bool on) {
        filter.details = on;
        filter.set(Category::Timers, on);
    });
}

void EventsView::focusSearch()
{
    m_search->setFocus(Qt::ShortcutFocusReason);
}

void EventsView::showCount()
{
    m_filters->setText(m_list->index().filter().outagesOnly ? tr("Outages only") : tr("Filters"));
    m_count->setText(text::of(static_cast<std::uint64_t>(m_list->rows())));
}

void EventsView::retranslate()
{
    m_search->setPlaceholderText(tr("Search events"));
    m_search->setAccessibleName(tr("Search events"));
    showCount();
    m_filters->setToolTip(tr("Choose which kinds of events to show"));
}

void EventsView::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui
