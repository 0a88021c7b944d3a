// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/runs/backgroundwork.h"
#include "app/window/scenarios/lessondraft.h"
#include "app/window/windowcontext.h"
#include "raftcore/files/reservation.h"

class QListWidget;
class QMessageBox;
class QPushButton;

namespace raft::cluster {
class LabCluster;
} // namespace raft::cluster
namespace ui::scenarios {
class LessonBar;
} // namespace ui::scenarios

namespace app {

// Writes a lesson or an exercise from what the author does in the Lab.
class LessonEditor : public QObject {
    Q_OBJECT

public:
    LessonEditor(const WindowContext& context, QObject* parent);

    void begin(LessonDraft draft); // The window shows its Lab.
    void end();
    bool mayEnd(); // offers to save changes; false if the author stays
    bool isOn() const { return m_lab != nullptr; }
    // While a preview has the window, the editor keeps its draft and its Lab.
    void suspend() { m_isSuspended = true; }
    void resume();
    // As it would be saved. None if it is incomplete, which the author is told.
    std::optional<raft::scenario::Scenario> lesson();
    bool save(bool asksForName);
    ui::scenarios::LessonBar& panel() { return *m_panel; }
    void refresh();

Q_SIGNALS:
    void previewWanted();
    void resumed();

private:
    enum Row : std::int8_t {
        StartRow = -1,
        GoalRow = -2,
        NoRow = -3
    }; // The other rows are indexes of notes.

    void followLab();
    raft::scenario::Scenario built() const;
    std::optional<RunPlace> pauseAtPlayhead();
    int selectedRow() const;
    void addNote(bool withQuestion);
    void setStart();
    void editGoal();
    void editDetails();
    void editSelected();
    void deleteSelected();
    void seekSelected();
    void saveForStudents();
    void check(const raft::scenario::Scenario& saved, const QString& path);
    void showProblems(const QString& path, const std::vector<std::string>& problems);
    void warn(const QString& text);

    const WindowContext& m_context;
    ui::scenarios::LessonBar* m_panel;
    QListWidget* m_list;
    QPushButton *m_edit, *m_delete, *m_handOut;
    LessonDraft m_draft;
    std::shared_ptr<raft::cluster::LabCluster> m_lab; // the one shown last
    raft::files::Reservation m_file; // Neither the students' copy nor an export may replace it.
    std::string m_saved;             // as JSON
    BackgroundWork m_checking;
    QPointer<QMessageBox> m_problems; // of the last check
    bool m_isSuspended = false;
    bool m_hasLostScript = false; // in the saved file
};

} // namespace app
