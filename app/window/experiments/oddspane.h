// SPDX-License-Identifier: MIT
#pragma once

#include <QFrame>

#include "raftcore/scenario/odds/odds.h"

class QLabel;
class QPushButton;
class QTableWidget;

namespace ui {
class ChartLegend;
class HistogramView;
class ThemeManager;
} // namespace ui

namespace app {

void setUpGroupTable(QTableWidget& table); // of any experiment: read-only, and one row can be selected

// The answer to "Was that luck?": a sentence, the histogram and the winners. If a setting is varied, a table compares
// its values, and the rest is about the selected row.
class OddsPane : public QFrame {
    Q_OBJECT

public:
    explicit OddsPane(ui::ThemeManager& themes, QWidget* parent = nullptr);

    void showMessage(const QString& words);
    void showResults(std::shared_ptr<const raft::odds::Experiment> experiment); // as far as it has got
    [[nodiscard]] const std::vector<raft::odds::Group>& groups() const { return m_groups; }

Q_SIGNALS:
    void watchWanted(const raft::odds::Incident& varied, const raft::odds::Trial& trial);
    void applyWanted(const raft::odds::Value& value);

private:
    void makeTable();
    void fillTable();
    void showSelected();
    [[nodiscard]] const raft::odds::Group& selected() const;
    void watch(std::size_t run);

    std::shared_ptr<const raft::odds::Experiment> m_experiment;
    std::vector<raft::odds::Group> m_groups; // Each has a trial.
    QLabel* m_message;
    QWidget* m_results;
    QTableWidget* m_table;
    QLabel *m_price, *m_verdict, *m_details, *m_hint;
    ui::HistogramView* m_histogram;
    ui::ChartLegend* m_legend;
    QPushButton* m_worst;
};

} // namespace app
