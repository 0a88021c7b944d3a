// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

namespace raft::trace {
class ClusterState;
struct Header;
} // namespace raft::trace

namespace ui {

class ThemeManager;

// Explains the symbols of the cluster picture and the logs. The picture's own painter draws the samples.
class Legend : public QWidget {
    Q_OBJECT

public:
    explicit Legend(ThemeManager& themes, QWidget* parent = nullptr);

    void explain(const raft::trace::Header& run); // leaves out the marks that this run cannot show

protected:
    void changeEvent(QEvent* event) override;

private:
    void fill();

    ThemeManager& m_themes;
    bool m_showsTimers = true, m_showsDisks = true;
};

} // namespace ui
