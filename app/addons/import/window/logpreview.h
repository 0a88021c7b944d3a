// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>
#include <QDialog>

#include "app/addons/import/log.h"
#include "raftcore/jobs/job.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QListWidget;
class QProgressBar;
class QTableView;
class QTreeWidget;

namespace app {

namespace logs = raft::trace::logs;

// Shows how a log was read, and lets the user pick a run and add patterns. It reads on a thread of its own.
class LogPreview : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(app::LogPreview)

public:
    explicit LogPreview(const QStringList& paths, QWidget* parent = nullptr);
    ~LogPreview() override;

    std::shared_ptr<const logs::Log> log() const { return m_log; }
    const logs::Run* run() const; // the selected one, which belongs to log()

private:
    class LineModel;

    void buildTables();
    QWidget* buildPatterns();
    std::vector<std::string> patterns() const;
    void addPattern();
    void read();
    void showLog(std::shared_ptr<const logs::Log> log);
    void showRun();

    std::vector<std::string> m_paths;
    std::shared_ptr<const logs::Log> m_log;
    raft::Job m_reader;

    QLabel* m_summary;
    QProgressBar* m_progress;
    QTreeWidget* m_runs;
    QLabel* m_warning;
    QComboBox* m_filter;
    QTableView* m_lines;
    LineModel* m_model;
    QComboBox* m_meaning = nullptr;
    QLineEdit* m_pattern = nullptr;
    QListWidget* m_patterns = nullptr;
    QLabel* m_advice = nullptr;
    QPushButton* m_save = nullptr;
    QPushButton* m_open = nullptr;
};

} // namespace app
