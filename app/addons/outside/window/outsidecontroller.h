// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/exam.h"
#include "app/addons/outside/window/labplay.h"
#include "app/window/common/extensions.h"
#include "app/window/common/windowcontext.h"
#include "app/window/document/activity.h"

class QComboBox;
class QPlainTextEdit;
class QPushButton;

namespace ui {
class ElidedLabel;
} // namespace ui

namespace app {

// Runs another program's Raft. A bar under the picture lists its runs and shows its output. The program ends when the
// window shows something else, unless that is an item of its exam on our own nodes.
class OutsideController : public QObject, public Activity {
    Q_OBJECT

public:
    explicit OutsideController(const WindowParts& parts);

    // With items, the program takes that exam.
    void start(const raft::outside::Options& options, std::vector<raft::exam::Item> items = {});
    void refresh();

private:
    struct JudgedRun;
    using Run = std::shared_ptr<JudgedRun>;

    void launch();
    void leave();
    bool showsNewestRun() const;
    void launchProgram();
    void launchInLab();
    void tellOfLab();
    void launchExam();
    void notice(const QString& hint);
    void takeRuns();
    void addRun(std::shared_ptr<raft::outside::OutsideCluster> cluster);
    void show(const Run& run, const std::function<void()>& then = {});
    void print(const QString& text);
    void report(const QString& problem, bool isDiagnosed);
    void finish(raft::outside::Program::Outcome outcome, const QString& text);
    void review();
    bool tellAttempt();
    void askWhyItFailed();
    void showFailureOfRecording();
    void keep(const std::shared_ptr<const raft::trace::TraceStore>& trace);

    const WindowContext& m_context;
    LessonController& m_lessons;
    raft::outside::Options m_options;
    std::vector<raft::exam::Item> m_items;
    std::unique_ptr<raft::exam::Exam> m_exam;
    std::vector<Run> m_runs;
    Run m_shown;
    std::unique_ptr<raft::outside::Program> m_program;
    std::unique_ptr<LabPlay> m_play;
    bool m_isInLab = false; // the keeper has its branches, so there is no list of runs
    bool m_isRunning = false;
    bool m_hasFailed = false;
    bool m_isReviewed = false; // the first failed run has been shown and saved
    BackgroundWork m_saving;
    QWidget* m_bar;
    QComboBox* m_choice;
    ui::ElidedLabel* m_news;
    QPushButton* m_showOutput;
    QPushButton* m_stop;
    QPlainTextEdit* m_output;
    QStringList m_unprinted; // Lines are added in batches, because a program may flood its output.
};

} // namespace app
