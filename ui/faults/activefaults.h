// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/trace/clusterstate.h"
#include "ui/faults/failures.h"

#include <functional>
#include <vector>

class QLabel;

namespace ui {

class FittingArea;
class Session;
class ThemeManager;

// One button for the faults of each action, which heals them. The list is as high as its buttons, but leaves a third of its
// parent to the link matrix above it. Beyond that, it scrolls.
class ActiveFaults : public QWidget {
    Q_OBJECT

public:
    ActiveFaults(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void rebuild();
    void refresh();
    void addButton(const QString& words, const QString& help, const QString& name,
                   std::function<void()> heal);
    void breakWords();

    Session& m_session;
    ThemeManager& m_themes;
    QLabel* m_heading;
    QLabel* m_none;
    QWidget* m_buttons;
    FittingArea* m_area = nullptr;
    std::vector<std::pair<std::vector<raft::trace::FaultId>, QString>> m_shownFaults; // one for each button
    std::vector<faults::Failure> m_shownFailures;
};

} // namespace ui
