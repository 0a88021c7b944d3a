// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/objection.h"
#include "raftcore/scenario/scenario.h"

// Lessons that show an answer about a position on real nodes. Their texts are in the reader's language.
namespace raft::scenario {

// The error says that no such run is known.
Result<Scenario> lessonOf(const position::Demonstration& demonstration);

bool isLessonOfPosition(const Scenario& lesson); // Its member `about` then holds that position.

// These begin with the position, whose logs must be known and have no objection.
Scenario lessonAt(const position::Position& position);
Scenario lessonOfElection(const position::Position& position, std::size_t candidate);

// Why Raft cannot produce the disks with which this cluster begins, if a sentence proves that.
std::optional<position::Objection> objectionToDisks(const cluster::LabOptions& cluster);

} // namespace raft::scenario
