// SPDX-License-Identifier: MIT
#include "ui/position/repairview.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/position/repair.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QTableWidget>

namespace ui {

RepairView::RepairView(ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_heading(new QLabel(this))
    , m_summary(new QLabel(this))
    , m_fast(new QCheckBox(this))
    , m_table(new QTableWidget(this))
{
    m_heading->setFont(themes.theme().font(FontRole::Heading));
    m_summary->setFont(themes.theme().font(FontRole::Small));
    m_summary->setWordWrap(true);
    m_table->setFont(themes.theme().font(FontRole::Small));
    m_table->setEditTriggers(QTableWidget::NoEditTriggers);
    m_table->setTabKeyNavigation(false);
    m_table->setWordWrap(false);
    m_table->setShowGrid(false);
    m_table->setVerticalScrollMode(QTableWidget::ScrollPerPixel);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setDefaultSectionSize(static_cast<int>(themes.theme().scaled(22)));
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setStyleSheet(QStringLiteral("QHeaderView::section { padding: 4px 0; }"));
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_table->setMinimumHeight(2 * m_table->verticalHeader()->defaultSectionSize());
    connect(m_fast, &QCheckBox::toggled, this, &RepairView::switched);

    auto* head = new QHBoxLayout;
    head->addWidget(m_heading, 1);
    head->addWidget(m_fast);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins({});
    rows->addLayout(head);
    rows->addWidget(m_summary);
    rows->addWidget(m_table, 1);
    hide();
}

bool RepairView::backtracksFast() const
{
    return m_fast->isChecked();
}

void RepairView::setRepairs(const raft::position::Repairs& repairs)
{
    m_heading->setText(raft::position::questionOfRepair());
    m_summary->setText(repairs.summary + " " + raft::Text::join(repairs.remarks, " "));
    m_fast->setText(rules::title(raft::Rule::FastBacktracking));
    m_fast->setEnabled(!repairs.followers.empty());
    m_table->setAccessibleName(m_heading->text());
    m_table->setRowCount(std::max(0, static_cast<int>(repairs.table.size()) - 1));
    m_table->setColumnCount(repairs.table.empty() ? 0 : static_cast<int>(repairs.table.front().size()));
    for (int row = -1; const raft::TextList& cells : repairs.table) {
        for (int column = 0; const raft::Text& cell : cells) {
            auto* item = new QTableWidgetItem(QString(cell));
            item->setTextAlignment(Qt::AlignCenter);
            row < 0 ? m_table->setHorizontalHeaderItem(column, item) : m_table->setItem(row, column, item);
            ++column;
        }
        ++row;
    }
}

} // namespace ui
