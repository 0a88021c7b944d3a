// SPDX-License-Identifier: MIT
#include "app/window/experiments/oddspane.h"

#include "raftcore/scenario/odds/oddswords.h"
#include "ui/charts/histogramview.h"
#include "ui/theme/fittingarea.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTableWidget>

#include <algorithm>

namespace app {

namespace odds = raft::odds;

void setUpGroupTable(QTableWidget& table)
{
    table.setSelectionBehavior(QAbstractItemView::SelectRows);
    table.setSelectionMode(QAbstractItemView::SingleSelection);
    table.setEditTriggers(QAbstractItemView::NoEditTriggers);
    table.setShowGrid(false);
    table.setTabKeyNavigation(false);
    table.verticalHeader()->hide();
    table.horizontalHeader()->setHighlightSections(false);
}

OddsPane::OddsPane(ui::ThemeManager& themes, QWidget* parent)
    : QFrame(parent)
    , m_message(new QLabel(this))
    , m_results(new QWidget(this))
    , m_table(new QTableWidget(m_results))
    , m_price(new QLabel(m_results))
    , m_verdict(new QLabel(m_results))
    , m_details(new QLabel(m_results))
    , m_hint(new QLabel(m_results))
    , m_histogram(new ui::HistogramView(themes, m_results))
    , m_legend(new ui::ChartLegend(themes, m_results))
    , m_worst(new QPushButton(m_results))
{
    ui::setKind(this, "panel");
    for (QLabel* label : {m_message, m_price, m_verdict, m_details, m_hint}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
    }
    m_message->setAlignment(Qt::AlignCenter);
    ui::setKind(m_verdict, "heading");
    ui::setKind(m_price, "caption");
    ui::setKind(m_hint, "muted");
    m_worst->setAutoDefault(false);
    makeTable();

    auto* details = new QWidget; // Fifty nodes need many lines.
    (new QVBoxLayout(details))->addWidget(m_details);
    details->layout()->setContentsMargins({});
    auto* last = new QHBoxLayout;
    last->addWidget(m_hint, 1);
    last->addWidget(m_worst);
    auto* rows = new QVBoxLayout(m_results);
    rows->setContentsMargins({});
    rows->addWidget(m_table);
    rows->addWidget(m_price);
    rows->addWidget(m_verdict);
    rows->addWidget(m_histogram, 1);
    rows->addWidget(m_legend);
    rows->addWidget(new ui::FittingArea(details));
    rows->addLayout(last);
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins({});
    outer->addWidget(m_message);
    outer->addWidget(m_results);

    connect(m_histogram, &ui::HistogramView::runChosen, this, &OddsPane::watch);
    connect(m_worst, &QPushButton::clicked, this, [this] { watch(selected().trials.size() - 1); });
    connect(&themes, &ui::ThemeManager::changed, this, &OddsPane::showSelected);
}

void OddsPane::makeTable()
{
    setUpGroupTable(*m_table);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setStretchLastSection(true);
    connect(m_table, &QTableWidget::currentCellChanged, this, &OddsPane::showSelected);
}

void OddsPane::showMessage(const QString& words)
{
    m_groups.clear();
    m_table->setRowCount(0);
    m_message->setText(words);
    m_message->show();
    m_results->hide();
}

void OddsPane::showResults(std::shared_ptr<const odds::Experiment> experiment)
{
    m_experiment = std::move(experiment);
    m_groups = m_experiment->groups();
    if (std::ranges::any_of(m_groups, [](const odds::Group& group) { return group.trials.empty(); }))
        return showMessage(tr("No results yet."));
    const bool isVaried = m_groups.front().value != odds::Value();
    if (isVaried)
        fillTable();
    m_table->setVisible(isVaried);
    m_price->setVisible(isVaried);
    m_price->setText(odds::priceWords());
    m_hint->setText(tr("Click a bar to watch one of its runs."));
    m_worst->setText(tr("Watch the worst"));
    m_histogram->setAccessibleName(tr("Outages of the repetitions"));
    showSelected();
    m_message->hide();
    m_results->show();
}

void OddsPane::fillTable()
{
    constexpr int maxShownRows = 5;
    const raft::TextList titles = columnTitles(m_groups.front().value);
    const int buttons = static_cast<int>(titles.size());
    m_table->setAccessibleName(tr("Values of the setting"));
    m_table->setColumnCount(buttons + 1);
    m_table->setHorizontalHeaderLabels(QStringList(titles.begin(), titles.end()) << QString());
    m_table->setRowCount(static_cast<int>(m_groups.size()));
    for (int row = 0; row < m_table->rowCount(); ++row) {
        const odds::Group& group = m_groups[static_cast<std::size_t>(row)];
        const raft::TextList cells = rowOf(m_experiment->incident(), group);
        for (int column = 0; column < buttons; ++column) {
            const Qt::Alignment side = Qt::AlignVCenter | (column == 0 ? Qt::AlignLeft : Qt::AlignRight);
            m_table->setItem(row, column,
                             new QTableWidgetItem(QString(cells[static_cast<std::size_t>(column)])));
            m_table->item(row, column)->setTextAlignment(side);
            m_table->horizontalHeaderItem(column)->setTextAlignment(side);
        }
        auto* apply = qobject_cast<QPushButton*>(m_table->cellWidget(row, buttons));
        if (apply == nullptr) {
            apply = new QPushButton(tr("Apply"));
            ui::setKind(apply, "link");
            apply->setAutoDefault(false);
            connect(apply, &QPushButton::clicked, this,
                    [this, row] { Q_EMIT applyWanted(m_groups.at(static_cast<std::size_t>(row)).value); });
            m_table->setCellWidget(row, buttons, apply);

            if (row == 0 || group.value.isOwnIn(m_experiment->incident()))
                m_table->selectRow(row);
        }
        apply->setText(tr("Apply"));
        apply->setEnabled(group.value.command().has_value());
        m_table->setItem(row, buttons, new QTableWidgetItem);
        m_table->item(row, buttons)->setSizeHint(apply->sizeHint());
        m_table->resizeRowToContents(row); // The cell's padding lies around the button.
        apply->setAccessibleName(tr("Apply %1 to the cluster").arg(QString(cells.front())));
    }
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() + 2 * m_table->frameWidth()
                            + std::min(maxShownRows, m_table->rowCount()) * m_table->rowHeight(0));
}

const odds::Group& OddsPane::selected() const
{
    return m_groups[std::min(static_cast<std::size_t>(std::max(0, m_table->currentRow())),
                             m_groups.size() - 1)];
}

void OddsPane::showSelected()
{
    if (m_groups.empty())
        return;
    const odds::Incident& incident = m_experiment->incident();
    const odds::Group& group = selected();
    std::vector<ui::charts::Histogram::Run> runs;
    runs.reserve(group.trials.size());
    for (const odds::Trial& trial : group.trials)
        runs.push_back({trial.length, trial.terms});
    m_histogram->setHistogram(
        histogramOf(runs, incident.outage.until ? std::optional(incident.length) : std::nullopt));
    m_legend->setItems(m_histogram->legend());
    m_verdict->setText(verdictWords(incident, group));
    m_details->setText(raft::Text::join(detailWords(incident, group), "\n"));
}

void OddsPane::watch(std::size_t run)
{
    const odds::Trial trial = selected().trials.at(run); // The groups may grow while the signal is handled.
    Q_EMIT watchWanted(withValue(m_experiment->incident(), selected().value), trial);
}

} // namespace app
