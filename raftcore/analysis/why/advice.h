// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/claim.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/cluster/commands/command.h"

// Finds the smallest command that ends a symptom, by trying commands in the Lab at the playhead.
namespace ui::why {

// Tries to repair each fault, then the `extras`, and then to change a setting that is among the `causes`. Nothing if
// the symptom soon ends by itself, or if none of this helps. A repair that costs an outage is told with that price.
std::optional<Claim> adviceFor(const Evidence& evidence, Symptom symptom,
                               const std::vector<raft::cluster::Command>& extras, const Changes& causes);
Text remedyWords(const Evidence& evidence, const Remedies& remedies); // "restart any one of S1 and S2"

} // namespace ui::why
