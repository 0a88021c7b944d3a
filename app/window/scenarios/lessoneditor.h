// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "app/window/common/windowcontext.h"
#include "app/window/document/activity.h"
#include "app/window/scenarios/lessondraft.h"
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

struct Opening;

// Writes a lesson or an exercise from what the author does in the Lab.
class LessonEditor : public QObject, public Activity {
    Q_OBJECT

public:
    LessonEditor(const WindowContext& context, QObject* parent);

    [[nodiscard]] WantedLayout wantedLayout() const override;
    [[nodiscard]] QJsonObject state() const override;
    void leaveOutTemporary(raft::scenario::SavedRun& run) const override;
    raft::Result<BackgroundWork::Finish> prepareToResume(const QJsonObject& state, const ResumedRun& run,
                                                         const BackgroundWork::Progress& progress) override;
    void end() override;
    void followEdit() override;
    [[nodiscard]] bool keepsCommandsOf(ui::branches::BranchId branch) const override
    {
        return isDraft(branch) || isPreview(branch);
    }
    [[nodiscard]] bool isModified() const override { return m_isModified; }
    [[nodiscard]] QString ownFileName() const override;
    bool saveOwnFile() override { return save(false); }

    void begin(LessonDraft draft, ui::branches::BranchId branch, bool isModified = false);
    bool isOn() const { return m_lab != nullptr; }
    bool isDraft(ui::branches::BranchId branch) const { return isOn() && branch == m_branch; }
    // A preview plays in branches of its own, beside the draft's. They go when it ends.
    void preview(Opening opening);
    void returnToDraft();
    // As it would be saved. None if it is incomplete, which the author is told.
    std::optional<raft::scenario::Scenario> lesson();
    bool save(bool asksForName);
    ui::scenarios::LessonBar& panel() { return *m_panel; }
    void refresh();

Q_SIGNALS:
    void previewWanted();

private:
    enum Row : std::int8_t {
        StartRow = -1,
        GoalRow = -2,
        NoRow = -3
    }; // The other rows are indexes of notes.

    void followLab();
    bool isPreview(ui::branches::BranchId branch) const
    {
        return m_firstPreview != 0 && branch >= m_firstPreview;
    }
    void endPreview();
    void change(const char* words, LessonDraft draft); // so that it can be undone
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
    bool dropCaptionsPastStart();
    void saveForStudents();
    void check(const raft::scenario::Scenario& saved, const QString& path);
    void showProblems(const QString& path, const std::vector<std::string>& problems);
    void warn(const QString& text);

    const WindowContext& m_context;
    ui::scenarios::LessonBar* m_panel;
    QListWidget* m_list;
    QPushButton *m_edit, *m_delete, *m_handOut;
    LessonDraft m_draft;
    std::shared_ptr<raft::cluster::LabCluster> m_lab; // of the last branch shown that runs from its seed
    ui::branches::BranchId m_branch = 0;
    ui::branches::BranchId m_firstPreview = 0;
    Activity* m_preview = nullptr;
    std::function<void()> m_restoreRedo; // after the preview
    int m_draftNumber = 0;               // Undo must not apply a change to another draft.
    raft::files::Reservation m_file;     // Neither the students' copy nor an export may replace it.
    std::string m_saved;                 // as JSON
    BackgroundWork m_checking;
    QPointer<QMessageBox> m_problems; // of the last check
    bool m_isModified = false;
    bool m_hasLostScript = false; // in the saved file
};

} // namespace app
