// SPDX-License-Identifier: MIT
#pragma once

#include "tests/ui/cluster/legibility.h"
#include "ui/logs/logsview.h"

#include <QRegularExpression>

// Counts the labels of the picture and the logs by the text that is really drawn. Names, roles, terms, seats and cells are no
// labels. The state of a data center counts as its role. So do a node's vote in Break it, and "no majority" below "leader".
namespace labelcount {

using legibility::Written;

// Lines that stand under each other, and pieces of one line, are one label.
inline QStringList joined(const std::vector<Written>& texts)
{
    QStringList labels;
    QRectF line;
    for (const Written& text : texts) {
        const double reach = text.ink.height();
        const bool goesOn = std::abs(text.ink.bottom() - line.bottom()) < 3
            && std::abs(text.ink.left() - line.right()) < reach;
        const bool isUnder = std::abs(text.ink.left() - line.left()) < 3 && text.ink.top() > line.top()
            && text.ink.top() - line.bottom() < 0.9 * reach;
        if (labels.isEmpty() || (!goesOn && !isUnder))
            labels.emplace_back();
        labels.back() += text.text;
        line = goesOn ? line | text.ink : text.ink;
    }
    return labels;
}

inline QStringList labelsOf(const ui::picture::Picture& picture, const ui::Theme& theme)
{
    constexpr std::size_t maxCountedDelays = 3; // Every pair of data centers must show its delay.
    std::vector<QRectF> plain;
    for (const ui::picture::NodeShape& node : picture.nodes) {
        const QPointF reach(node.radius, node.radius);
        plain.insert(plain.end(), {{node.center - reach, node.center + reach}, node.label, node.logRect});
        for (const ui::picture::Cell& cell : node.overwritten)
            plain.push_back(cell.rect);
        if (!node.words.ballot.isEmpty() || !node.words.remark.isEmpty())
            plain.push_back(picture.wordsOf(node));
    }
    for (const ui::picture::SeatsShape& seats : picture.seats)
        plain.push_back(seats.room);
    for (const ui::picture::FrameShape& frame : picture.frames)
        plain.push_back(frame.room);
    for (std::size_t i = maxCountedDelays; i < picture.pairs.size(); ++i)
        plain.push_back(picture.pairs[i].room);
    plain.push_back(picture.client);
    std::vector<Written> texts = legibility::textsOf(picture, theme);
    std::erase_if(texts, [&](const Written& text) {
        const auto isNote = [&](const auto& node) { return node.noteRoom.contains(text.ink.center()); };
        return std::ranges::none_of(picture.nodes, isNote)
            && std::ranges::any_of(plain,
                                   [&](const QRectF& room) { return room.contains(text.ink.center()); });
    });
    QStringList labels = joined(texts);
    for (const ui::picture::RequestShape& request : picture.requests)
        labels << request.what;
    for (const ui::picture::PacketShape& packet : picture.packets) {
        if (packet.msg && packet.fate != ui::picture::Fate::Delivered)
            labels << QStringLiteral("the fields of a packet");
    }
    return labels;
}

// Its cells are pixmaps, so only the hollow cell of the strip and the blocks of snapshots have to be told from labels.
inline QStringList labelsOf(ui::LogsView& logs, const raft::trace::ClusterState& state)
{
    static const QRegularExpression hasWords(QStringLiteral(R"(\p{L})"));
    legibility::Recorder recorder(logs.viewport()->size());
    logs.viewport()->render(&recorder, {}, {}, {});
    std::vector<Written> texts = recorder.written();
    std::erase_if(texts, [&](const Written& text) {
        bool isPlain = text.text.trimmed() == ui::logs::termWord().trimmed()
            || text.ink.bottom() < ui::logs::measuresOf(ui::Theme()).headerHeight;
        for (int row = 0; row < logs.itemCount(); ++row) {
            const raft::trace::NodeState& node = state.nodes[static_cast<std::size_t>(row)];
            const bool hasBlock = node.snapshot || node.incoming || !node.log.baseIndex().isZero();
            isPlain = isPlain || text.text == QString(ui::text::of(node.id))
                || (hasBlock && !text.clip.isNull()
                    && logs.itemRect(row).contains(text.ink.center().toPoint()));
        }
        return isPlain;
    });
    QStringList labels;
    for (auto first = texts.begin(); first != texts.end();) { // Each of its lines is a label of its own.
        const auto last = std::find_if(first, texts.end(), [&](const Written& text) {
            return std::abs(text.ink.bottom() - first->ink.bottom()) > 3;
        });
        labels += joined({first, last});
        first = last;
    }
    return ui::logs::lastIndexOf(state).isZero() ? QStringList() : labels.filter(hasWords);
}

} // namespace labelcount
