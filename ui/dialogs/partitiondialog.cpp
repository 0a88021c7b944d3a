// SPDX-License-Identifier: MIT
#include "ui/dialogs/partitiondialog.h"

#include "raftcore/analysis/narration/sides.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/theme/thememanager.h"

#include <QButtonGroup>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

PartitionDialog::PartitionDialog(const raft::trace::ClusterState& state, ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent), m_members(state.members() ? *state.members() : raft::Configuration()), m_remark(new QLabel(this)), m_buttons(new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this))
{
    const std::vector<Side> sides = sidesOf(state);
    m_isParted = sides.size() > 1;
    m_groupCount = std::max(m_groupCount, static_cast<int>(sides.size()));
    auto* content = new QWidget(this);
    auto* grid = new QGridLayout(content);
    grid->setHorizontalSpacing(18);
    for (int group = 0; group < m_groupCount; ++group)
        grid->addWidget(say(new QLabel(content), [group] { return tr("Group %1").arg(group + 1); }), 0, group + 1, Qt::AlignCenter);
    if (m_members.voters.empty()) {
        m_members.voters.append_range(state.nodeIds());
    }
    const raft::trace::NodeState* leader = state.leader();
    // The leader and its neighbors are proposed as the minority, which is the partition that shows the most.
    const std::size_t count = state.nodes.size(), minority = std::max<std::size_t>(1, (count - 1) / 2);
    const std::size_t first = leader ? static_cast<std::size_t>(leader - state.nodes.data()) : 0;
    const raft::trace::DataCenter* site = leader ? state.dataCenters.of(leader->id) : nullptr; // Its nodes are the neighbors.
    for (std::size_t i = 0; i < state.nodes.size(); ++i) {
        const raft::trace::NodeState& node = state.nodes[i];
        const int row = static_cast<int>(i) + 1;
        const QString name = text::of(node.id);
        auto* label = say(new QLabel(content), [name, leads = leader == &node] { return leads ? tr("%1 (leader)").arg(name) : name; });
        label->setFont(themes.theme().font(FontRole::BodyStrong));
        grid->addWidget(label, row, 0);
        const raft::trace::DataCenter* home = state.dataCenters.of(node.id);
        if (home)
            grid->addWidget(new QLabel(text::of(home->name), content), row, m_groupCount + 1);
        auto* choice = new QButtonGroup(this);
        for (int group = 0; group < m_groupCount; ++group) {
            auto* button = new QRadioButton(content);
            say([button, name, group] { button->setAccessibleName(tr("%1 in group %2").arg(name).arg(group + 1)); });
            choice->addButton(button, group);
            grid->addWidget(button, row, group + 1, Qt::AlignCenter);
        }
        const auto side = std::ranges::find_if(sides, [i](const Side& each) { return std::ranges::contains(each, i); });
        const int proposed = (site && site->nodes.size() < count ? home == site : (i + count - first) % count < minority) ? 0 : 1;
        choice->button(m_isParted && side != sides.end() ? static_cast<int>(side - sides.begin()) : proposed)->setChecked(true);
        connect(choice, &QButtonGroup::idToggled, this, &PartitionDialog::check);
        m_nodes.push_back(node.id);
        if (node.up && !node.paused)
            m_running.push_back(node.id);
        m_choices.push_back(choice);
    }
    auto* area = new QScrollArea(this);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(content);
    m_remark->setWordWrap(true);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->addWidget(area, 1);
    layout->addWidget(m_remark);
    layout->addWidget(m_buttons);
    m_buttons->button(QDialogButtonBox::Ok)->setProperty("kind", QStringLiteral("danger"));
    connect(m_buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    takeRoom({460, std::min(640, 150 + static_cast<int>(state.nodes.size()) * 32)}, themes.theme());
    say([this] {
        setWindowTitle(tr("Partition"));
        check();
    });
}

std::vector<std::vector<raft::NodeId>> PartitionDialog::groups() const
{
    std::vector<std::vector<raft::NodeId>> all(static_cast<std::size_t>(m_groupCount));
    for (std::size_t i = 0; i < m_nodes.size(); ++i)
        all[static_cast<std::size_t>(std::max(0, m_choices[i]->checkedId()))].push_back(m_nodes[i]);
    std::erase_if(all, [](const std::vector<raft::NodeId>& group) { return group.empty(); });
    return all;
}

raft::trace::fault::Partition PartitionDialog::partition() const
{
    return {"free", groups()};
}

std::vector<raft::cluster::Command> PartitionDialog::commandsFor(const raft::trace::ClusterState& state) const
{
    namespace command = raft::cluster::command;
    const raft::trace::Fault wanted = partition();
    const bool heals = groups().size() < 2;
    std::vector<raft::cluster::Command> commands;
    if (!heals)
        commands.emplace_back(command::Inflict{wanted}); // It replaces a present partition.
    raft::trace::fault::Partition present;
    for (const Side& side : sidesOf(state))
        std::ranges::transform(side, std::back_inserter(present.groups.emplace_back()), [&](std::size_t i) { return state.nodes[i].id; });
    for (const raft::trace::ActiveFault& active : state.faults) {
        const auto partsAGroup = [&](const raft::NodeId& from) {
            return std::ranges::any_of(m_nodes, [&](const raft::NodeId& to) { return cuts(active.fault, from, to) && raft::trace::cuts(present, from, to) && !cuts(wanted, from, to); });
        };
        if (std::holds_alternative<raft::trace::fault::Partition>(active.fault) ? heals : present.groups.size() > 1 && std::ranges::any_of(m_nodes, partsAGroup))
            commands.emplace_back(command::Heal{active.id});
    }
    return commands;
}

void PartitionDialog::check()
{
    const auto parts = groups();
    const auto holds = [](const std::vector<raft::NodeId>& nodes, const raft::NodeId& node) { return std::ranges::contains(nodes, node); };
    const auto someHasMajority = [&](bool ofRunning) {
        return std::any_of(parts.begin(), parts.end(), [&](const std::vector<raft::NodeId>& group) {
            const auto counts = [&](const raft::NodeId& voter) { return std::optional(holds(group, voter) && (!ofRunning || holds(m_running, voter))); };
            return raft::quorumState(m_members, counts, raft::majorityOf) == raft::QuorumState::Won;
        });
    };
    m_buttons->button(QDialogButtonBox::Ok)->setEnabled(parts.size() > 1 || m_isParted);
    const bool heals = parts.size() < 2 && m_isParted;
    m_buttons->button(QDialogButtonBox::Ok)->setText(heals ? tr("Heal") : tr("Partition"));
    if (heals)
        m_remark->setText(tr("All nodes are in one group, so the partition ends."));
    else if (parts.size() < 2)
        m_remark->setText(tr("Put at least one node into another group."));
    else if (someHasMajority(true))
        m_remark->setText(tr("One group has a majority: it can elect a leader and commit."));
    else if (someHasMajority(false))
        m_remark->setText(tr("One group has a majority, but too many of its nodes are down or paused. Nothing can be committed."));
    else
        m_remark->setText(tr("No group has a majority, so nothing can be committed."));
}

} // namespace ui
