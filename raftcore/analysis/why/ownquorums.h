// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/claim.h"

namespace ui::why {

// Where a changed line sets a quorum, a claim about "a majority" names the count that is needed instead. This is its
// sentence then, with the placeholders of its kind. It is empty for all other claims and runs.
Text formWithOwnQuorum(const Claim& claim, const Evidence& evidence);

} // namespace ui::why
