// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/analysis/why/phasewords.h"

namespace ui {

class ThemeManager;

// The phases of an outage as one bar, each as wide as its share of the time, with as many words as there is room for.
class PhaseBar : public QWidget {
    Q_OBJECT

public:
    PhaseBar(const ThemeManager& themes, QWidget* parent);

    [[nodiscard]] const std::vector<why::PhaseWords>& parts() const { return m_parts; }
    void setParts(std::vector<why::PhaseWords> parts);
    void setPlayhead(std::optional<raft::Time> time);    // The part that has it is marked.
    [[nodiscard]] QRectF areaOf(std::size_t part) const; // with its words
    [[nodiscard]] int heightWith(int lines) const; // of words below it. With none, they stand on the bar.

Q_SIGNALS:
    void chosen(raft::Time from);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] std::optional<std::size_t> partAt(QPointF point) const;
    [[nodiscard]] std::optional<std::size_t> markedPart() const;
    void drawWords(QPainter& painter, const why::PhaseWords& part, const QRectF& room, bool isOnBar) const;

    const ThemeManager& m_themes;
    std::vector<why::PhaseWords> m_parts;
    std::optional<raft::Time> m_playhead;
};

} // namespace ui
