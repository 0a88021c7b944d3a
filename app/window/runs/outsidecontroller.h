// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/runs/backgroundwork.h"
#include "app/window/windowcontext.h"
#include "raftcore/outside/program.h"

class QComboBox;
class QPlainTextEdit;
class QPushButton;

namespace app {

class ElidedLabel;

// Runs another program's Raft. A bar under the picture lists its runs and shows its output. The program ends when the
// window shows something else.
class OutsideController : public QObject {
    Q_OBJECT

public:
    explicit OutsideController(const WindowContext& context);

    void start(const raft::outside::Options& options);
    void refresh();

private:
    struct JudgedRun;
    using Run = std::shared_ptr<JudgedRun>;

    void launch();
    void takeRuns();
    void show(const Run& run);
    void print(const QString& text);
    void report(const QString& problem);
    void finish(raft::outside::Program::Outcome outcome, const QString& text);
    void review();
    void keep(const Run& run);

    const WindowContext& m_context;
    raft::outside::Options m_options;
    std::vector<Run> m_runs;
    Run m_shown;
    std::unique_ptr<raft::outside::Program> m_program;
    bool m_isRunning = false;
    bool m_hasFailed = false;
    bool m_isReviewed = false; // the first failed run has been shown and saved
    BackgroundWork m_saving;
    QWidget* m_bar;
    QComboBox* m_choice;
    ElidedLabel* m_news;
    QPushButton* m_showOutput;
    QPushButton* m_stop;
    QPlainTextEdit* m_output;
    QStringList m_unprinted; // Lines are added in batches, because a program may flood its output.
};

} // namespace app
