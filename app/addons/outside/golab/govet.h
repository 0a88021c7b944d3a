// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include "raftcore/consensus/result.h"

namespace raft::outside {

// Returns the flag for GOFLAGS with which "go test" vets the student's own files, although it compiles an overlay.
// Go itself still chooses the checks, and obeys -vet. The flag names a script that this writes into the folder.
// `usersWords` are the user's command and GOFLAGS.
Result<QString> prepareVet(const QString& folder, const QStringList& usersWords);

} // namespace raft::outside
