// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/gradebook/gradebook.h"

namespace cli {

// Prints a row for each file, and one for each student if there is a roster.
void printGrades(const raft::gradebook::Gradebook& book);

} // namespace cli
