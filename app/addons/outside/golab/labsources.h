// SPDX-License-Identifier: MIT
#pragma once

#include <QRegularExpression>

#include "raftcore/consensus/result.h"

#include <map>

// The Go files of a lab, and the edits that the overlay makes in them. No edit adds a line before the end of a file, so
// Go's messages keep their line numbers.
namespace raft::outside {

using Sources = std::map<QString, QString>; // by path

Sources sourcesIn(const QString& directory);
QRegularExpression linePattern(const QString& pattern);
// `network` is the name of the course's package for RPCs: "labrpc" at MIT, and "rpc" at CMU.
// Returns its path with the quotation marks, or nothing if none of these files imports it.
QString labrpcImportIn(const Sources& sources, const QString& network);
// The name of the function that makes a Raft, which a student may have changed. It is empty if there is none.
QString constructorIn(const Sources& sources);
// Fails for a name of --field that no Go file in or below this directory has.
Result<Ok> checkFieldNames(const QString& directory, const std::map<QString, QString>& fields);
// Lets an edited file call the shim as raftariumTap.
void importShim(QString& source, const QString& labrpc);

// These hook the course's files in one directory (app/addons/outside/golab/shim/witness.go).
void hookTester(const QString& directory, const QString& network, Sources& overlay);
bool hookPersister(const QString& directory, const QString& network,
                   Sources& overlay); // true if it has one, and the hook fits

} // namespace raft::outside
