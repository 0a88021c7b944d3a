// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/teaching/page/value.h"

namespace raft::page {

Value labels(); // the page's own words, in the current language

} // namespace raft::page
