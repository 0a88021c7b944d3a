// SPDX-License-Identifier: MIT
#pragma once

#include <QLabel>

namespace ui {

// Words in a fixed number of lines, so that a change of them moves nothing. They end with "…" where there is no room,
// and are whole in the tool tip.
class ElidedLabel : public QLabel {
public:
    explicit ElidedLabel(QWidget* parent = nullptr);

    void setWords(const QString& words);
    void setLines(int lines); // one at first
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int m_lines = 1;
};

} // namespace ui
