// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "ui/events/eventlist.h"

class QLabel;
class QLineEdit;
class QToolButton;

namespace ui {

// "What happened": the list of events under its search field and its filters.
class EventsView : public QWidget {
    Q_OBJECT

public:
    EventsView(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    EventList& list() { return *m_list; }
    void focusSearch();

Q_SIGNALS:
    void sourceRequested(raft::trace::SourceLine line);

protected:
    void changeEvent(QEvent* event) override;

private:
    void retranslate();
    void showCount();
    void fillMenu();

    EventList* m_list;
    QLineEdit* m_search;
    QLabel* m_count;
    QToolButton* m_filters;
};

} // namespace ui
