// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/selection.h"

#include <optional>
#include <vector>

// One screen of the view Messages, by steps. It is a list of plain figures, so that the window, its exports and the
// page draw the same diagram without knowing anything about Raft. Lengths are pixels, and y grows downward.
namespace ui::sequence {

struct Point {
    double x = 0, y = 0;
};

struct Box {
    double left = 0, top = 0, right = 0, bottom = 0;

    [[nodiscard]] static Box around(Point center, double width, double height)
    {
        return {center.x - width / 2, center.y - height / 2, center.x + width / 2, center.y + height / 2};
    }
    [[nodiscard]] Point center() const { return {(left + right) / 2, (top + bottom) / 2}; }
    [[nodiscard]] Box grown(double x, double y) const { return {left - x, top - y, right + x, bottom + y}; }
    [[nodiscard]] bool overlaps(const Box& other) const
    {
        return left < other.right && other.left < right && top < other.bottom && other.top < bottom;
    }
};

// Both ends are included.
struct EventRange {
    std::uint64_t first = 0, last = 0;

    [[nodiscard]] bool contains(std::uint64_t event) const { return first <= event && event <= last; }
    friend bool operator==(const EventRange&, const EventRange&) = default;
};

// A color of the theme. The last three are those of the figure's term: its color, its calm fill, and the text on that.
enum class Ink : std::uint8_t {
    None,
    Ground,
    Band,
    Line,
    Text,
    Muted,
    Good,
    Fault,
    Alarm,
    Focus,
    Term,
    TermFill,
    OnTermFill
};

enum class Dash : std::uint8_t { Solid, Dashed, Dotted };

// Small is 0.85 em high, the others 1 em. Strong is bold.
enum class Type : std::uint8_t { Plain, Strong, Small };
inline constexpr double smallType = 0.85;

struct Figure {
    enum class Form : std::uint8_t {
        Line,    // through `points`
        Polygon, // likewise, and closed
        Box,     // `box`, with corners of `radius`
        Words,   // `text` in the color `fill`, centered in `box`, which is large enough
    };

    Form form = Form::Line;
    std::vector<Point> points{};
    sequence::Box box{};
    double radius = 0;
    Ink fill = Ink::None, stroke = Ink::None;
    double strokeWidth = 1;
    Dash dash = Dash::Solid;
    Text text{};
    Type type = Type::Plain;
    std::uint64_t term = 0;
    bool isDim = false;                // It is no part of the selected story.
    std::optional<std::size_t> item{}; // into Sheet::items
};

// Something that the user can point at, and that a screen reader names.
struct Item {
    enum class Kind : std::uint8_t {
        Lane,    // the name of a node or of the clients
        Message, // between two nodes
        Request, // from a client, or the reply to it
        Note,    // what happened at a node, or to the cluster
        Band,    // folded time; a click unfolds `events`
        Rest,    // counts the messages that are folded between the steps; likewise
    };

    Kind kind = Kind::Note;
    EventRange events{}; // of a message: its sending, and its end or else its sending again
    Subject subject{};   // that a click selects; none for a band
    Text description{};  // one line
    Box box{};           // of its words or its symbol
    std::optional<std::pair<Point, Point>> arrow{}; // from the tail to the tip
    std::uint64_t messages = 0;                     // that a band hides
};

struct Sheet {
    double width = 0, height = 0;  // It is higher than was asked for if the lanes need that.
    double em = 0;                 // It is smaller than was asked for if the lanes or the story need that.
    std::vector<Figure> figures{}; // from back to front
    std::vector<Item> items{};     // the lanes, and then the others in the order of their first events
    EventRange events{};           // that it covers
    bool hasEarlier = false, hasLater = false;

    [[nodiscard]] std::optional<std::size_t> itemAt(Point point) const;
};

} // namespace ui::sequence
