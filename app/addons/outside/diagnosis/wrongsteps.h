// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/statechecks.h"
#include "app/addons/outside/diagnosis/suspicion.h"

namespace addon::diagnosis {

// A step that breaks Figure 2 or 13. The probes show it in a node's variables, or the monitor in its messages.
struct WrongStep : StateBreach {
    Code code;
    Mark until;                           // its damage was repaired by then
    const Violation* violation = nullptr; // if the monitor found it
};
using WrongSteps = std::vector<WrongStep>;

// All of the run, in their order, whatever the tester said.
WrongSteps wrongStepsOf(const Inquiry& inquiry);
// With its sentence and its place.
Suspicion toSuspicion(const Inquiry& inquiry, const WrongStep& step);

} // namespace addon::diagnosis
