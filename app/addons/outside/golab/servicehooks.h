// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/golab/labsources.h"

namespace raft::outside {

// Makes the key-value services among a lab's packages report to shim/keyvalue.go: kvraft up to 2024, and
// kvraft1 with its rsm since 2025. No edit moves a line.
void hookServices(const QStringList& packages, const QString& network, Sources& overlay);

} // namespace raft::outside
