// SPDX-License-Identifier: MIT
#pragma once

#include "tests/support/testclass.h"

namespace model {

// RAFTARIUM_SEEDS makes a test run longer.
inline unsigned seedsOr(unsigned usual)
{
    if (qEnvironmentVariableIsSet("RAFTARIUM_SEEDS"))
        return static_cast<unsigned>(qEnvironmentVariableIntValue("RAFTARIUM_SEEDS"));
    return testclass::triesEverySeed() ? usual : usual / 3;
}

} // namespace model
