// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/items.h"

#include <atomic>

// Attempts in virtual time, on the caller's thread.
namespace raft::exam {

// Takes a Lab that has not run yet. The report means nothing once `isCanceled` is set.
AttemptReport attemptIn(cluster::Lab& lab, const Item& item, const std::atomic<bool>& isCanceled);

// An item on our own nodes, with more rules off. The seed 1 stands for the item's own.
ItemResult takeInLab(const Item& item, const std::vector<Rule>& off, std::uint64_t seed);

} // namespace raft::exam
