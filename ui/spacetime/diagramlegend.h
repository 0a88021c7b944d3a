// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

namespace ui {

class ThemeManager;

// The common symbols of the space-time diagram with their names. It stands beside the diagram, because the lanes have
// no height to spare. The rare symbols explain themselves when the user points at them.
class DiagramLegend : public QWidget {
    Q_OBJECT

public:
    explicit DiagramLegend(ThemeManager& themes, QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    ThemeManager& m_themes;
};

} // namespace ui
