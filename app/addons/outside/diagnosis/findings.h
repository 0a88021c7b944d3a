// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/suspicion.h"

namespace addon::diagnosis {

struct Diagnosis {
    // The earliest mistake on the trail, the violation or crash that it led to, and then what was also found.
    std::vector<Finding> findings;
    std::vector<Claim> path;    // the steps of the trail
    std::vector<Claim> facts{}; // that this kind of failure always has
};

Diagnosis diagnose(const Inquiry& inquiry);
// What the examiners make of the failure, in their order.
std::vector<Suspicion> suspicionsOf(const Inquiry& inquiry);

} // namespace addon::diagnosis
