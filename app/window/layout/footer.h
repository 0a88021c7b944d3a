// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include <vector>

class QWidget;

namespace app {

// Lays a bar across the bottom of the window, below the panels and the play bar, so that none of those can move it.
class Footer : public QObject {
public:
    // It stacks those of `bars` that are visible children of the window itself, the first at the bottom.
    Footer(QWidget& window, std::vector<QWidget*> bars, QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget& m_window;
    std::vector<QWidget*> m_bars;
};

} // namespace app
