// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/complaint.h"
#include "app/window/common/windowcontext.h"
#include "app/window/document/activity.h"
#include "app/window/document/clusterkeeper.h"
#include "app/window/document/recoverycopy.h"

#include <QDateTime>

namespace app {

// What replaces the document.
struct Opening {
    NewRun run;
    std::function<Activity*()> begin{}; // begins the activity on that run; none for a free run
    std::function<void()> then{};       // when the window has its new layout
    bool isNewCluster = false;          // The user has started it, and nothing has happened in it.
    ui::text::NodeNames names{};
};

// Owns the user's work: the run with its branches, and the activity. It alone decides what is unsaved, asks before that
// is discarded, saves it, and brings it back after a crash. GUI thread.
class Document : public QObject {
    Q_OBJECT

public:
    using Then = std::function<void()>;
    using Progress = BackgroundWork::Progress;
    using Prepare = std::function<raft::Result<Opening>(const Progress&)>;

    // Saved runs keep which view is on the stage, by its name.
    struct StageAccess {
        std::function<QString()> name;
        std::function<void(const QString&)> choose;
    };

    // The context refers to the document, so it is complete only later.
    Document(const WindowContext* context, ui::Session& session, QWidget* window);

    [[nodiscard]] ClusterKeeper& keeper() { return m_keeper; }
    [[nodiscard]] const Activity& activity() const { return *m_activity; }
    [[nodiscard]] bool isFreeRun() const { return m_activity == &m_freeRun; }
    [[nodiscard]] bool isNewCluster() const { return m_isNewCluster; }
    void addKind(const QString& kind, Activity& activity) { m_kinds[kind] = &activity; }
    void setStage(StageAccess stage) { m_stage = std::move(stage); }

    // The one way to another run. It offers to save unsaved work, and then prepares the run: in the background if there
    // is a label for the progress dialog, and otherwise at once. A failure is reported, and changes nothing.
    // It returns false if the user stays, or if it has failed already.
    bool replace(Deed deed, const QString& label, const Prepare& prepare, const Then& ifFailed = {});
    bool replace(Opening opening);
    void giveUpReplacing() { m_preparing.giveUp(); }
    // The run stays, and the former activity ends unless it is this one. Null stands for a free run.
    void setActivity(Activity* activity);
    bool mayEndActivity(); // offers to save its own file
    // Offers to save unsaved work that will be replaced later. What the user discards no longer counts as unsaved.
    bool abandon(const Then& then);
    void close();
    // While this is on, replace() asks nothing. It saves unsaved work to a new file, and tells of that afterward.
    void setPresenting(bool isPresenting);

    // Of the nodes. They belong to the document, and go with it. The window then renews all of its text.
    void setNames(const ui::text::NodeNames& names);

    void noteEdit(); // The keeper's commands and changes to branches count by themselves.
    [[nodiscard]] bool hasUnsavedWork() const;
    void refresh(); // after the activity has saved something
    void showTitle(const QString& kindOfRun);

    void save(); // the activity's own file if it has one, and otherwise the run
    // They write in the background, and call `then` only after success. False: the user canceled.
    bool saveRun(Then then = {});
    bool saveRunAs(Then then = {});
    [[nodiscard]] bool isSaving() const { return m_saving.isBusy(); }
    void open(const QString& path) { read(path, nullptr); }
    // Keeps a copy of unsaved work from now on, and offers to reopen one that a crash left behind.
    void startRecovery();

Q_SIGNALS:
    void replacing(); // Other work that would lead to a new run or branch must stop.
    void changed();   // There is another run or activity, or the activity wants another layout.
    void edited();

private:
    using Claim = std::shared_ptr<RecoveryCopy::Claim>;

    int askToSave(bool endsRun);
    bool offerToSave(const std::function<bool()>& then);
    bool keepWork(
        const std::function<bool()>& then); // in a new file while presenting, or else as the user wants
    void install(Opening opening);
    [[nodiscard]] SavedRun snapshot() const;
    void write(const QString& path, Then then);
    void read(const QString& path, const Claim& copy);
    void restoreView(const SavedRun& saved);
    void adoptFile(const SavedRun& saved, const QString& problem, const QString& path, const Claim& copy);
    void setFile(const QString& path);
    void offer(const Claim& copy);

    const WindowContext& m_context;
    ClusterKeeper m_keeper;
    StageAccess m_stage;
    Activity m_freeRun;
    Activity* m_activity = &m_freeRun;
    std::map<QString, Activity*> m_kinds;
    bool m_isNewCluster = false;
    bool m_isPresenting = false;
    bool m_hasSavedUnasked = false; // during this presentation
    std::uint64_t m_edits = 0, m_savedEdits = 0;
    QString m_path;                  // empty while the run has no file
    QDateTime m_fileTime;            // when we last read or wrote it, to notice another writer
    raft::files::Reservation m_file; // keeps exports from overwriting it
    QString m_kindOfRun;
    Then m_afterSaving; // what the user asked for while a save was in progress
    std::unique_ptr<RecoveryCopy> m_recovery;
    BackgroundWork m_preparing, m_saving;
};

} // namespace app
