// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/backgroundwork.h"
#include "raftcore/consensus/result.h"
#include "raftcore/scenario/saved/savedrun.h"
#include "ui/branches/branchtree.h"

#include <QJsonObject>

namespace app {

struct ResumedRun;

// What an activity wants to see. Workspaces computes the layout from this and from the user's own.
struct WantedLayout {
    enum class Timeline : std::uint8_t { Always, IfThereIsRoom, Never };

    bool isTemporary = false;            // What the user arranges meanwhile ends with the activity.
    std::optional<QStringList> panels{}; // With these, it opens in Learn and shows them there.
    // Learn then has only those panels, at their default places, and Logs gets half of the width.
    bool hidesTheRest = false;
    Timeline timeline = Timeline::Always;
    QString view = QStringLiteral("auto"); // in front beside the picture: "auto", "logs" or "votes"
    bool hasTask = false;                  // Its controls are in the panel Task.
};

// What the user does with the run. This class itself is a free run. Its subclasses are a lesson, an exercise, the
// lesson editor and another program. The Document has one at a time.
class Activity {
public:
    Activity() = default;
    virtual ~Activity() = default;
    Q_DISABLE_COPY_MOVE(Activity)

    [[nodiscard]] virtual WantedLayout wantedLayout() const { return {}; }
    // A lesson's steps change it.
    [[nodiscard]] virtual QString wantedView() const { return wantedLayout().view; }
    virtual void end() { } // Its run is still there.

    virtual void followEdit() { } // It is called after each edit, before the next two.
    [[nodiscard]] virtual bool keepsCommandsOf(ui::branches::BranchId /*branch*/) const { return false; }
    [[nodiscard]] virtual bool isModified() const { return false; } // Its own file lacks something.
    // Empty if it never has a file of its own.
    [[nodiscard]] virtual QString ownFileName() const { return {}; }
    virtual bool saveOwnFile() { return true; } // false if the user cancels, or it fails

    // A saved run and a recovery copy hold the state. Its member "kind" is the name in Document::addKind().
    [[nodiscard]] virtual QJsonObject state() const { return {}; }
    // Removes the branches that are never saved.
    virtual void leaveOutTemporary(raft::scenario::SavedRun& /*run*/) const { }
    // This runs in the background. What it returns begins the activity, once the window shows the run.
    virtual raft::Result<BackgroundWork::Finish> prepareToResume(const QJsonObject& /*state*/,
                                                                 const ResumedRun& /*run*/,
                                                                 const BackgroundWork::Progress& /*progress*/)
    {
        return BackgroundWork::Finish([] { });
    }
};

} // namespace app
