// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"

#include <QString>

#include <functional>
#include <optional>

namespace ui {
class ActionRegistry;
class Session;
} // namespace ui

namespace app {

class BookmarkController;
class BranchController;
class Exporter;
class FileOpener;
class Languages;
class LessonController;
class RunController;
struct WindowContext;

// What actions ask of views and controllers that are made after them.
struct WindowDeeds {
    std::function<void()> open, openLink, copyLink, append, partition, resetLayout, saveLayout;
    std::function<void(const raft::NodeId&)> appendAt, inspect, pinTimeout, whyNode;
    std::function<bool()> areFatesMarked;
    std::function<QString()> entryOfTurn; // that a lesson asks the student to append now; empty if none
};

void choosePartition(const WindowContext& context);
void choosePin(const WindowContext& context, const raft::NodeId& node);

// These declare everything that the user can do, in one registry.
void declareClusterActions(const WindowContext& context, RunController& runs, const WindowDeeds& deeds);
void declareExportActions(ui::ActionRegistry& registry, Exporter& exporter);
void declareNodeActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds);
void declareNodeFaultActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds);
void declareNamesAction(const WindowContext& context);
void declareMemberActions(ui::ActionRegistry& registry, ui::Session& session);
void declareReadActions(ui::ActionRegistry& registry, ui::Session& session);
void declareFaultActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds);
void declareRunActions(ui::ActionRegistry& registry, ui::Session& session);
void declareEditActions(const WindowContext& context);
void declareTimeActions(const WindowContext& context, BranchController& branches, BookmarkController& bookmarks);
void declareViewActions(const WindowContext& context, Languages& languages, const WindowDeeds& deeds);
void declarePictureActions(const WindowContext& context);
void declareHelpActions(const WindowContext& context, const WindowDeeds& deeds);
void makeMenus(const WindowContext& context, FileOpener& opener); // after all of those
void makePalette(const WindowContext& context, Languages& languages, LessonController& controller);

} // namespace app
