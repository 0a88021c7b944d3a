// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/focus.h"

namespace ui {

class Session;

// What the user points at, or else has selected, or else has stepped to. Nothing if there is no such thing.
std::optional<scene::Focus> focusIn(const Session& session);

inline constexpr std::chrono::milliseconds fadeOfEnded{650}; // of a packet, in wall time

// The speed that the views draw for. A pause does not change it. It is 0 while they show single steps.
double rateOfScene(const Session& session);

} // namespace ui
