// SPDX-License-Identifier: MIT
#pragma once

#include "ui/narration/citation.h"

#include <QString>

#include <span>

// Citations in the reader's language. An empty citation gives an empty string.
namespace ui::text {

QString citation(raft::Citation cited);                  // "§5.2", "dissertation §9.6"
QString citations(std::span<const raft::Citation> list); // "§5.2, dissertation §3.8"
QString fullCitation(raft::Citation cited); // for use on its own: "Raft paper §5.2", "Dissertation §9.6"

} // namespace ui::text
