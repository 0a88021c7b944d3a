// SPDX-License-Identifier: MIT
#include "ui/dialogs/datacentresdialog.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/theme/thememanager.h"

#include <QButtonGroup>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

DatacentresDialog::DatacentresDialog(const raft::trace::ClusterState& state, const Places& now, ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent)
{
    auto* content = new QWidget(this);
    auto* grid = new QGridLayout(content);
    grid->setHorizontalSpacing(10);
    constexpr int longestName = 40;
    const std::size_t columns = std::clamp<std::size_t>(now.size() + 1, 3, most);
    for (std::size_t place = 0; place < columns; ++place) {
        auto* name = new QLineEdit(place < now.size() ? text::plain(now[place].first) : QString(), content);
        name->setMaxLength(longestName);
        name->setMinimumWidth(themes.theme().pixels(SizeRole::Control) * 4);
        say([name, place] {
            name->setPlaceholderText(tr("Data center %1").arg(place + 1));
            name->setAccessibleName(tr("Name of data center %1").arg(place + 1));
        });
        grid->addWidget(name, 0, static_cast<int>(place) + 1);
        m_names.push_back(name);
    }
    for (const raft::trace::NodeState& node : state.nodes) {
        const int row = static_cast<int>(m_nodes.size()) + 1;
        const QString id = text::of(node.id);
        auto* label = new QLabel(id, content);
        label->setFont(themes.theme().font(FontRole::BodyStrong));
        grid->addWidget(label, row, 0);
        auto* choice = new QButtonGroup(this);
        for (std::size_t place = 0; place < columns; ++place) {
            auto* button = new QRadioButton(content);
            say([button, id, place] { button->setAccessibleName(tr("%1 in data center %2").arg(id).arg(place + 1)); });
            choice->addButton(button, static_cast<int>(place));
            grid->addWidget(button, row, static_cast<int>(place) + 1, Qt::AlignCenter);
        }
        const auto home = std::find_if(now.begin(), now.end(), [&node](const auto& place) { return std::find(place.second.begin(), place.second.end(), node.id) != place.second.end(); });
        choice->button(home == now.end() ? 0 : static_cast<int>(std::min<std::ptrdiff_t>(home - now.begin(), static_cast<std::ptrdiff_t>(columns) - 1)))->setChecked(true);
        m_nodes.push_back(node.id);
        m_choices.push_back(choice);
    }
    auto* area = new QScrollArea(this);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(content);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    auto* forget = buttons->addButton(QString(), QDialogButtonBox::ResetRole);
    say([forget] {
        forget->setText(tr("Reset"));
        forget->setToolTip(tr("Groups the nodes automatically: by their side of a partition, or else into three data centers."));
    });
    connect(forget, &QPushButton::clicked, this, [this] {
        m_isForgotten = true;
        accept();
    });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->addWidget(area, 1);
    layout->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    takeRoom({120 + static_cast<int>(columns) * 126, std::min(640, 130 + static_cast<int>(state.nodes.size()) * 32)}, themes.theme());
    say([this] { setWindowTitle(tr("Data centers")); });
}

DatacentresDialog::Places DatacentresDialog::places() const
{
    if (m_isForgotten)
        return {};
    Places all(m_names.size());
    for (std::size_t i = 0; i < m_names.size(); ++i)
        all[i].first = m_names[i]->text().trimmed().toStdString();
    for (std::size_t i = 0; i < m_nodes.size(); ++i)
        all[static_cast<std::size_t>(std::max(0, m_choices[i]->checkedId()))].second.push_back(m_nodes[i]);
    std::erase_if(all, [](const auto& place) { return place.second.empty(); });
    return all;
}

} // namespace ui

#include "moc_datacentresdialog.cpp"
