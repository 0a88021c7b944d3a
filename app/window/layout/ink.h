// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include <QPolygonF>

#include <optional>
#include <vector>

class QMouseEvent;

namespace app {

struct WindowContext;

// The pen and the spotlight of presenter mode. It lies over the whole window, so it works on any view. The ink marks
// places on the screen, so it goes when anything under it moves.
class Ink : public QWidget {
public:
    enum class Tool : std::uint8_t { None, Pen, Spotlight };

    explicit Ink(const WindowContext& context);

    [[nodiscard]] Tool tool() const { return m_tool; }
    void setTool(Tool tool);
    [[nodiscard]] bool hasStrokes() const { return !m_strokes.empty(); }
    void erase();
    void putAway(); // Leaves no tool and no ink.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    using Instant = std::pair<std::uint64_t, std::int64_t>; // the event that is shown, and the playhead

    [[nodiscard]] Instant shownInstant() const;
    [[nodiscard]] QRect spot() const;
    [[nodiscard]] double penWidth() const;
    bool draw(const QMouseEvent& event); // false if the event is for the widget under the pointer
    void refresh();

    const WindowContext& m_context;
    Tool m_tool = Tool::None;
    std::vector<QPolygonF> m_strokes;
    std::optional<Instant> m_drawnAt; // none while the last stroke is still being drawn
    QPointF m_pointer;
};

} // namespace app
