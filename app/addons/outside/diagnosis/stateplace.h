// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/causes.h"
#include "app/addons/outside/diagnosis/statehistory.h"

// Points from a finding into the student's code. Most bugs are missing writes, which have no line. So a place says
// what a function did and which way it went, and never that a line is wrong.
namespace addon::diagnosis {

struct Whereabouts {
    const Sighting* report = nullptr;   // that has the path
    std::optional<Variable> variable{}; // that the path changed, or should have changed
};

Whereabouts writerOf(const ProbedState* state, Variable variable);
// Adds the sentence, and returns nothing if the report has no path.
std::optional<CodePlace> tellPlace(const StateHistory& history, Whereabouts where,
                                   std::vector<Claim>& claims);

// Gives a place to a finding that was made from messages alone.
void addPlace(const Inquiry& inquiry, Code code, Finding& finding);
// What the checks lack in this run: a variable, or the probes. It is empty if they lack nothing.
Text missingVariables(const Inquiry& inquiry);

} // namespace addon::diagnosis
