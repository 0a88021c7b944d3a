// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

namespace ui {

class ThemeManager;

// Explains the symbols of the cluster picture and the logs. The picture's own painter draws the samples.
class Legend : public QWidget {
    Q_OBJECT

public:
    explicit Legend(ThemeManager& themes, QWidget* parent = nullptr);

protected:
    void changeEvent(QEvent* event) override;

private:
    void fill();

    ThemeManager& m_themes;
};

} // namespace ui
