// SPDX-License-Identifier: MIT
// The nodes and entries of the picture as the answers to a question.
#include "ui/cluster/clusterview.h"

#include "ui/theme/thememanager.h"

#include <algorithm>

namespace ui {

void ClusterView::setChoices(Choices choices)
{
    if (const Choices before = std::exchange(m_choices, std::move(choices));
        !before.all.empty() || !m_choices.all.empty())
        update();
}

// A packet that passes over a node must not take its click.
std::optional<std::size_t> ClusterView::choiceAt(QPointF point) const
{
    const Subject pressed = m_picture.subjectAt(point);
    for (const picture::NodeShape& node : m_picture.nodes) {
        if (m_picture.isOnBody(node, point) || pressed == Subject(NodeRef{node.id}))
            return m_choices.ofNode(node.id);
        for (const picture::Cell& cell : node.log) {
            if (pressed == Subject(EntryRef{node.id, cell.index}))
                return m_choices.ofEntry(cell.index, cell.term);
        }
    }
    return std::nullopt;
}

void ClusterView::paintChoices(QPainter& painter) const
{
    if (m_choices.all.empty())
        return;
    const Theme& theme = m_themes.theme();
    for (const picture::NodeShape& node : m_picture.nodes) {
        const double reach = node.radius * 1.3; // outside the ring of its timer
        const QPointF corner(reach, reach);
        m_choices.draw(painter, m_choices.ofNode(node.id), {node.center - corner, node.center + corner},
                       reach, theme);
        for (const picture::Cell& cell : node.log)
            m_choices.draw(painter, m_choices.ofEntry(cell.index, cell.term), cell.rect, 2, theme);
    }
}

} // namespace ui
