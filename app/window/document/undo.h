// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/windowcontext.h"
#include "app/window/document/forker.h"
#include "raftcore/analysis/narration/useraction.h"
#include "ui/branches/branchtree.h"

namespace app {

// Undo and Redo. An action on the cluster is found in the trace, so it can also be undone in a fork and after reopening.
// Undoing it takes its branch back to the moment before. Other changes say themselves how they are undone.
class Undo : public QObject {
    Q_OBJECT

public:
    using BranchId = ui::branches::BranchId;

    // Something that is not in the trace, such as a bookmark.
    struct Change {
        std::function<QString()> words; // "You move a node"
        std::function<void()> undo, redo;
        std::function<bool()> applies; // false while what it changed is not there
        BranchId branch = 0;           // record() sets these two: where the user was, …
        std::uint64_t events = 0;      // … and how long that branch was
    };

    // What an action on the cluster has also changed outside of the trace. It is undone and redone with that action.
    struct SideEffect {
        std::function<bool(const ui::UserAction&)> belongsTo;
        std::function<void()> undo, redo;
    };

    explicit Undo(const WindowContext& context);

    void record(Change change);             // It is ignored while Undo or Redo makes it.
    [[nodiscard]] QString nextUndo() const; // its words; empty if there is nothing to undo
    [[nodiscard]] QString nextRedo() const;
    [[nodiscard]] bool canRedo() const { return !m_undone.empty() && m_undone.back().applies(); }
    void refresh(); // also after the language has changed
    void attach(SideEffect effect) { m_sideEffects.push_back(std::move(effect)); }
    void undo();
    void redo();
    // For a detour that leaves the branches as they were. What it returns makes Redo possible again.
    std::function<void()> setRedoAside();
    // Takes the branch that is shown back to this Lab, in one step that Redo reverses.
    void startOver(std::unique_ptr<raft::cluster::Lab> lab);

private:
    struct Side { // A comparison gives an action to two branches.
        BranchId branch = 0;
        ForkPlan plan;
        raft::Result<Forked> past = Forked{};
    };

    [[nodiscard]] const Change* newerChange() const; // than the last action
    [[nodiscard]] std::vector<Side> sidesToRewind() const;
    [[nodiscard]] bool removesBranch() const;
    void undoAction();
    void undoSideEffect();
    void rewind(std::vector<Side>& sides, bool wasRunning);
    void rememberBranches(std::function<QString()> words);

    const WindowContext& m_context;
    std::optional<ui::UserAction> m_action; // the last one in the branch that is shown
    std::vector<Change> m_done, m_undone;   // the newest last
    std::vector<SideEffect> m_sideEffects;  // likewise
    bool m_isApplying = false;
    int m_waitingUndos = 0; // that the user asked for while a long run was replayed
    BackgroundWork m_replaying;
};

} // namespace app
