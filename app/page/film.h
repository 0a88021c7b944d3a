// SPDX-License-Identifier: MIT
#pragma once

#include "app/page/page.h"

#include <QJsonObject>

#include <set>

namespace app::page {

constexpr std::uint64_t mostPageEvents = 200'000;

// Everything that the player draws of a run, as resources/page/film.js describes it.
// There is a frame for each instant in the options' range, and one after each event in `stops`.
raft::Result<QJsonObject> filmOf(const raft::trace::TraceStore& run, const Options& options,
                                 const std::set<std::uint64_t>& stops = {});

} // namespace app::page
