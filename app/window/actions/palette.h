// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"
#include "raftcore/consensus/result.h"
#include "ui/actions/palettecommand.h"

namespace ui {
class Session;
} // namespace ui

// The palette's commands beyond the actions of the menus: those that take nodes, links or values.
namespace app {

using Commands = std::vector<raft::cluster::Command>;
using Amounts = std::vector<std::uint64_t>; // microseconds, parts per million, bytes or a count
using MakeCommands = std::function<raft::Result<Commands>(const ui::PaletteArguments&, const Amounts&)>;

raft::Result<std::uint64_t> amountOf(const QString& value); // "40ms", "5%", "64KiB", "20/s", "8"
raft::Duration durationOf(std::uint64_t amount);
std::vector<raft::NodeId> nodesNamed(const QStringList& names);
raft::Error refusal(const QString& reason);

// Submits what `make` returns. It is disabled if a value is invalid, `make` fails, or a command is not supported.
std::function<ui::PaletteOffer(const ui::PaletteArguments&)> submitting(ui::Session& session,
                                                                        MakeCommands make);

// Adds commands with a common category and icon. Texts are marked with QT_TRANSLATE_NOOP("app::actions", "…").
struct PaletteSection {
    ui::PaletteCatalog& catalog;
    QString category;
    const char* icon;

    ui::PaletteCommand& add(const char* id, const char* title, const char* description) const;
    ui::PaletteCommand& add(const QString& id, const QString& title, const QString& description) const;
};

void joinMemberChanges(ui::PaletteCatalog& catalog, ui::Session& session);
void addFaultCommands(ui::PaletteCatalog& catalog, ui::Session& session);
void addSettingCommands(ui::PaletteCatalog& catalog, ui::Session& session);
void addReadCommands(ui::PaletteCatalog& catalog, ui::Session& session);
void addVocabulary(ui::PaletteCatalog& catalog);
QStringList idsInVocabulary();

} // namespace app
