// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/items.h"
#include "app/support/usage.h"

class QCommandLineParser;

// The options for other programs' clusters that the window and the command line share.
namespace app {

// It makes packets visible in the window. A seed in lockstep gives the same run only with the same delay.
inline constexpr raft::Duration visibleDelay{5'000};

OptionGroup outsideOptions(std::optional<raft::outside::Kind> only = {});
// `options.kind` must be set. An option of another kind is an error.
raft::Result<raft::Ok> readOutsideOptions(const QCommandLineParser& parser, raft::outside::Options& options);

// The options that choose an exam's items.
OptionGroup examOptions();
raft::Result<std::vector<raft::exam::Item>> readExamItems(const QCommandLineParser& parser);

void addOutsideUsage(Usage& window); // Adds the options with which the window runs another program.

} // namespace app
