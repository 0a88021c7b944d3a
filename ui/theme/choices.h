// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <QRectF>

#include <functional>
#include <optional>
#include <vector>

class QPainter;

namespace ui {

class Theme;

// The nodes and entries that are the answers to a question. The picture and the logs mark them, and take clicks on them.
struct Choices {
    enum class Mark : std::uint8_t { None, Offered, Picked, Right, Wrong };
    struct Target { // a node, an entry in any log, or nothing
        raft::NodeId node{};
        raft::Index index{};
        raft::Term term{}; // 0 = any
        friend bool operator==(const Target&, const Target&) = default;
    };
    struct Choice {
        Target target;
        Mark mark = Mark::None;
    };

    std::vector<Choice> all{};               // in the order of the answers
    std::function<void(std::size_t)> pick{}; // empty once the question is closed

    [[nodiscard]] std::optional<std::size_t> ofNode(const raft::NodeId& node) const;
    [[nodiscard]] std::optional<std::size_t> ofEntry(raft::Index index, raft::Term term) const;
    [[nodiscard]] bool take(
        std::optional<std::size_t> answer) const; // false if the click means something else
    // A frame around the answer's node or entry. A sign tells the marks apart without their colors.
    void draw(QPainter& painter, std::optional<std::size_t> answer, const QRectF& around, double radius,
              const Theme& theme) const;
};

} // namespace ui
