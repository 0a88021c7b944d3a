// SPDX-License-Identifier: MIT
#include "ui/dialogs/datacentersdialog.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/dialogs/clusterlayouts.h"
#include "ui/theme/amountbox.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QButtonGroup>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QScrollArea>

namespace ui {

using raft::NodeId;
using raft::trace::DataCenter, raft::trace::DataCenters;

namespace {

const DataCenter* inColumn(const DataCenters& centers, int column)
{
    return column < std::ssize(centers.all) ? &centers.all[static_cast<std::size_t>(column)] : nullptr;
}

QString textInField(const DataCenter& center)
{
    return center.label.empty() ? text::of(center.name) : text::plain(center.label);
}

} // namespace

DataCentersDialog::DataCentersDialog(std::vector<NodeId> nodes, const DataCenters& present,
                                     raft::Duration usualDelay, ThemeManager& themes, QWidget* parent)
    : SpokenDialog(parent)
    , m_nodes(std::move(nodes))
    , m_present(present)
    , m_problem(new QLabel(this))
{
    constexpr std::chrono::milliseconds proposedDelay{20}; // The default timers still suit it.
    const DataCenters shown = present.isEmpty()
        ? sharedOut({{{NodeId("east")}, {NodeId("south")}, {NodeId("west")}},
                     {{std::max<raft::Duration>(proposedDelay, usualDelay)}}},
                    m_nodes)
        : present;
    auto* content = new QWidget(this);
    auto* grid = new QGridLayout(content);
    grid->setContentsMargins(0, 0, 0, 0);
    addNames(*grid, shown, themes.theme());
    addNodes(*grid, shown);
    addDelays(*grid, shown, usualDelay);
    grid->setRowStretch(grid->rowCount(), 1);
    auto* area = new QScrollArea(this);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(content);
    QLabel* remark = say(new QLabel(this), [usualDelay] {
        return tr("Within a data center, and for a node in none, the link delay of %1 holds.")
            .arg(text::duration(usualDelay));
    });
    remark->setWordWrap(true);
    setKind(remark, "muted");
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    m_ok = buttons->button(QDialogButtonBox::Ok);
    QPushButton* remove =
        say(buttons->addButton(QString(), QDialogButtonBox::ResetRole), [] { return tr("Remove all"); });
    remove->setEnabled(!present.isEmpty());
    connect(remove, &QPushButton::clicked, this, [this] {
        for (const QButtonGroup* choice : std::as_const(m_choices))
            choice->buttons().constLast()->setChecked(true);
        accept();
    });
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->addWidget(area, 1);
    layout->addWidget(remark);
    layout->addWidget(m_problem);
    layout->addWidget(buttons);
    say([this] {
        setWindowTitle(tr("Data centers"));
        refresh();
    });
    const QSize whole = content->minimumSizeHint() / themes.theme().scale() + QSize(64, 148);
    takeRoom({whole.width(), std::min(640, whole.height())}, themes.theme());
}

// There is always room for one more.
void DataCentersDialog::addNames(QGridLayout& grid, const DataCenters& shown, const Theme& theme)
{
    constexpr int longestLabel = 40;
    const int columns =
        static_cast<int>(std::clamp<std::size_t>(shown.all.size() + 1, 3, DataCenters::maxCount));
    for (int column = 0; column < columns; ++column) {
        auto* name = m_names.emplace_back(new QLineEdit);
        if (const DataCenter* center = inColumn(shown, column))
            name->setText(textInField(*center));
        name->setMaxLength(longestLabel);
        name->setMinimumWidth(theme.pixels(SizeRole::Control) * 4);
        say([name, column] {
            name->setPlaceholderText(tr("Data center %1").arg(column + 1));
            name->setAccessibleName(tr("Name of data center %1").arg(column + 1));
        });
        connect(name, &QLineEdit::textChanged, this, &DataCentersDialog::refresh);
        grid.addWidget(name, 0, column + 1);
    }
    grid.addWidget(say(new QLabel, [] { return tr("None", "no data center"); }), 0, columns + 1,
                   Qt::AlignCenter);
}

void DataCentersDialog::addNodes(QGridLayout& grid, const DataCenters& shown)
{
    const int none = static_cast<int>(m_names.size());
    for (const NodeId& node : m_nodes) {
        const int row = grid.rowCount();
        const QString id = text::of(node);
        grid.addWidget(new QLabel(id), row, 0);
        auto* choice = m_choices.emplace_back(new QButtonGroup(this));
        for (int column = 0; column <= none; ++column) {
            auto* button = new QRadioButton;
            say([=] {
                button->setAccessibleName(
                    column == none ? tr("%1 in no data center").arg(id)
                                   : tr("%1 in data center %2").arg(id, QString::number(column + 1)));
            });
            choice->addButton(button, column);
            grid.addWidget(button, row, column + 1, Qt::AlignCenter);
        }
        const DataCenter* home = shown.of(node);
        choice->button(home != nullptr ? static_cast<int>(home - shown.all.data()) : none)->setChecked(true);
        connect(choice, &QButtonGroup::idToggled, this, &DataCentersDialog::refresh);
    }
}

void DataCentersDialog::addDelays(QGridLayout& grid, const DataCenters& shown, raft::Duration usualDelay)
{
    constexpr double longestMs = 3'600'000;
    QLabel* heading = say(new QLabel, [] { return tr("DELAY, ONE WAY"); });
    setKind(heading, "section");
    heading->setContentsMargins(0, 10, 0, 0);
    grid.addWidget(heading, grid.rowCount(), 0, 1, -1);
    for (int one = 0; one + 1 < m_names.size(); ++one) {
        const int row = grid.rowCount();
        grid.addWidget(m_delayRows.emplace_back(new QLabel), row, 0);
        for (int other = one + 1; other < m_names.size(); ++other) {
            auto* box = m_delays[{one, other}] = new AmountBox(AmountBox::Unit::Milliseconds, 0, longestMs);
            const DataCenter* first = inColumn(shown, one);
            const DataCenter* second = inColumn(shown, other);
            box->setTime(first != nullptr && second != nullptr
                             ? shown.delayBetween(*first, *second).value_or(usualDelay)
                             : shown.longestDelay(usualDelay));
            grid.addWidget(box, row, other + 1);
        }
    }
}

std::vector<NodeId> DataCentersDialog::nodesIn(int column) const
{
    std::vector<NodeId> found;
    for (qsizetype i = 0; i < m_choices.size(); ++i) {
        if (m_choices[i]->checkedId() == column)
            found.push_back(m_nodes[static_cast<std::size_t>(i)]);
    }
    return found;
}

void DataCentersDialog::refresh()
{
    const auto nameOf = [this](int column) {
        return m_names[column]->text().isEmpty() ? m_names[column]->placeholderText()
                                                 : m_names[column]->text();
    };
    m_problem->clear();
    for (const auto& [columns, box] : m_delays) {
        const auto [one, other] = columns;
        box->setEnabled(!nodesIn(one).empty() && !nodesIn(other).empty());
        box->setAccessibleName(tr("Delay between %1 and %2").arg(nameOf(one), nameOf(other)));
        box->setToolTip(box->accessibleName());
        m_delayRows[one]->setText(nameOf(one) + QStringLiteral(" ↔"));
        if (box->isEnabled()
            && nameOf(one).simplified().compare(nameOf(other).simplified(), Qt::CaseInsensitive) == 0)
            m_problem->setText(tr("Two data centers have the same name."));
    }
    m_ok->setEnabled(m_problem->text().isEmpty());
}

DataCenters DataCentersDialog::dataCenters() const
{
    NamedGroups groups;
    std::map<NodeId, std::string> labels; // Under a label that was not edited, the name stays too.
    for (int column = 0; column < m_names.size(); ++column) {
        groups.emplace_back(m_names[column]->text(), nodesIn(column));
        const DataCenter* was = inColumn(m_present, column);
        if (was != nullptr && textInField(*was) == m_names[column]->text()) {
            groups.back().first = text::of(was->name);
            labels[was->name] = was->label;
        }
    }
    DataCenters centers = dataCentersOf(groups, m_nodes);
    for (DataCenter& center : centers.all) {
        if (center.label.empty())
            center.label = labels[center.name];
    }
    for (const auto& [columns, box] : m_delays) {
        const std::vector<NodeId> one = nodesIn(columns.first), other = nodesIn(columns.second);
        if (!one.empty() && !other.empty())
            centers.delays.push_back(
                {box->time(), {centers.of(one.front())->name, centers.of(other.front())->name}});
    }
    return centers;
}

} // namespace ui
