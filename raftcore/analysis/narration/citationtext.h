// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/narration/text.h"

#include <span>

// Citations in the reader's language. An empty citation gives an empty string.
namespace ui::text {

Text citation(raft::Citation cited);                  // "§5.2", "dissertation §9.6"
Text citations(std::span<const raft::Citation> list); // "§5.2, dissertation §3.8"
Text fullCitation(raft::Citation cited); // for use on its own: "Raft paper §5.2", "Dissertation §9.6"

} // namespace ui::text
