// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "app/window/experiments/experimentrunner.h"
#include "app/window/experiments/oddsform.h"
#include "app/window/experiments/sweepform.h"

#include <QTimer>

#include <map>

class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QSpinBox;
class QTableWidget;
class QVBoxLayout;

namespace ui {
class CurvesPane;
class ThemeManager;
}

namespace app {

class OddsPane;
class SweepPane;

// Many runs that differ in one thing, and the curves of what they come to: chooses an experiment, runs it in the background, shows
// curves and figures as they come, saves and opens the numbers. Its first choice repeats an incident of the user's run,
// its second sweeps a fault of that run, and the others are fixed examples. It does not touch the cluster in the window.
class ExperimentsDialog : public ui::SpokenDialog {
    Q_OBJECT

public:
    explicit ExperimentsDialog(ui::ThemeManager& themes, QWidget* parent = nullptr);
    ~ExperimentsDialog() override;

    void choose(const std::string& experiment);
    void repeat(const OddsForm::ReadIncident& read); // chooses that incident, and runs
    void chooseIncident(); // the one that it has
    void forgetIncident();
    bool isOfIncident() const;
    OddsPane& odds() const { return *m_odds; }
    void sweep(const SweepForm::ReadSetups& read); // chooses the sweep, and runs
    void chooseSweep(); // the one that it has
    void forgetSweep();
    bool isOfSweep() const;
    SweepPane& sweepPane() const { return *m_sweepPane; }
    void setDeadline(raft::Duration deadline) { m_deadline = deadline; } // of the next sweep
    void run(); // what is chosen
    void cancel(); // what has come so far stays
    bool isRunning() const { return m_runner.isBusy() || m_form->isBusy() || m_sweepForm->isBusy(); }
    // What is shown of the chosen experiment; the error is told too.
    bool openNumbers(const QString& path);
    bool saveNumbers(const QString& path);
    bool savePicture(const QString& path);

    void reject() override;

Q_SIGNALS:
    void incidentWanted(); // It has none, and the user wants to repeat one.
    void sweepWanted();    // The user wants to sweep, and it has not read the run.

private:
    struct Result { // of one experiment
        std::vector<raft::soak::Group> groups;
        QString from; // where the numbers are from, in words
    };

    QVBoxLayout* makeControls();
    void makeButtons(QVBoxLayout* rows);
    const raft::soak::Experiment& chosen() const; // if isOfExample()
    bool isOfExample() const;
    QString fileName() const;
    void showOdds();
    void showSweep();
    void showChosen();   // another experiment
    void showNumbers();  // its curves and figures
    void showProgress();
    std::optional<std::string> shownCsv() const; // none if there are no results
    void fillTable(const std::vector<raft::soak::Group>& groups);
    void finish(bool isWhole);
    void complain(const QString& title, const QString& words);
    void askOpen();
    void askSave();
    void askPicture();

    ui::ThemeManager& m_themes;
    ExperimentRunner m_runner;
    std::map<std::string, Result, std::less<>> m_results;
    std::uint64_t m_seed = 1, m_trials = 0; // of what runs
    raft::Duration m_deadline{};
    QTimer m_look; // while it runs
    QComboBox* m_which;
    QLabel *m_about, *m_count;
    OddsForm* m_form;
    SweepForm* m_sweepForm;
    QSpinBox* m_runs;
    QLineEdit* m_seedLine;
    QPushButton *m_run, *m_open, *m_save, *m_picture;
    QProgressBar* m_progress;
    QTableWidget* m_table;
    ui::CurvesPane* m_pane;
    OddsPane* m_odds;
    SweepPane* m_sweepPane;
};

} // namespace app
