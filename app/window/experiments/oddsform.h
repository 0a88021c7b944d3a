// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/jobs/job.h"
#include "raftcore/scenario/odds/odds.h"

class QComboBox;
class QLabel;
class QLineEdit;

namespace app {

// The part of the experiments' dialog that holds an incident, lets the user choose what to vary, and repeats the
// incident in the background.
class OddsForm : public QWidget {
    Q_OBJECT

public:
    using ReadIncident = std::function<raft::Result<raft::odds::Incident>()>; // runs on another thread

    explicit OddsForm(QWidget* parent = nullptr);

    void setIncident(const ReadIncident& read); // An empty function forgets the incident.
    [[nodiscard]] const raft::odds::Incident* incident() const { return m_incident.get(); }
    void run(std::uint64_t trials, std::uint64_t seed); // It needs an incident.
    void cancel() { m_job.abandon(); }                  // The results so far stay.
    void retranslate();

    [[nodiscard]] bool isBusy() const { return m_job.isBusy(); }
    [[nodiscard]] std::shared_ptr<const raft::odds::Experiment> experiment() const { return m_experiment; }
    [[nodiscard]] QString problem() const
    {
        return m_problem;
    } // why there is no experiment, if that is known

Q_SIGNALS:
    void runWanted(); // The incident is read, or the user has chosen another setting.
    void done();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void showValues();

    QLabel *m_settingLabel, *m_valuesLabel;
    QComboBox* m_setting;
    QLineEdit* m_timeouts;
    std::unique_ptr<const raft::odds::Incident> m_incident;
    std::shared_ptr<raft::odds::Experiment> m_experiment;
    QString m_problem;
    raft::Job m_job;
};

} // namespace app
