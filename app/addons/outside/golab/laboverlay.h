// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/host/child.h"
#include "app/addons/outside/host/options.h"

namespace raft::outside {

struct TappedLab {
    Child::Setup setup; // the command, and an environment in which Go builds with the overlay
    bool seesPersister = false;
    QString outputCopy; // of the tests, as they print it; the file appears when "go test" starts one
    QString usersFlags; // GOFLAGS, without ours
};

// Finds the lab around the working directory, and writes the shim (shim/) and hooked copies of the lab's
// files to `scratch`. The lab is only read. Without `hooksTester`, only its network is tapped.
Result<TappedLab> overlayLab(const Options& options, const QString& scratch, bool hooksTester);
// Whether this line of output is the compiler's complaint about one of those hooks.
bool blamesHook(const QString& line);
Result<Ok> writeScratchFile(const QString& path, const QByteArray& bytes);

} // namespace raft::outside
