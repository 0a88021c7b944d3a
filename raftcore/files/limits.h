// SPDX-License-Identifier: MIT
#pragma once

#include <cstddef>

// The limits of every file that the programs read. Sizes count UTF-8 text after decompression.
// Readers check them as they go, so refusing a file costs no more memory than the largest valid one.
namespace raft::files::limit {

inline constexpr std::size_t KiB = 1024;
inline constexpr std::size_t MiB = 1024 * KiB;

inline constexpr std::size_t recordingLineBytes =
    8 * MiB;                                        // JSON can make six bytes of each of an entry's 1 MiB
inline constexpr std::size_t recordingNodes = 1024; // also in an imported log

inline constexpr std::size_t logBytes = 256 * MiB;
inline constexpr std::size_t logLines = 2'000'000;
inline constexpr std::size_t logLineBytes = 16 * MiB;
inline constexpr std::size_t logLineKeptBytes = 128 * KiB;   // longer lines are shortened, with a warning
inline constexpr std::size_t logLineSearchedBytes = 4 * KiB; // for roles and terms: std::regex recurses
inline constexpr std::size_t logClockEntries = 8'000'000;    // in all vector clocks together

inline constexpr std::size_t scenarioBytes = 4 * MiB; // also each translation
inline constexpr std::size_t scenarioSteps = 1'000;
inline constexpr std::size_t scenarioVariants = 16;
inline constexpr std::size_t scenarioAnswers = 8;    // per question
inline constexpr std::size_t scenarioCommands = 256; // per step
inline constexpr std::size_t scenarioTextBytes = 4'000;
inline constexpr std::size_t scenarioLogEntries = 10'000; // per initial disk

inline constexpr std::size_t scheduleBytes = 64 * MiB;
inline constexpr std::size_t scheduleCommands = 100'000;

inline constexpr std::size_t jsonDepth = 64;
inline constexpr std::size_t jsonValues = 4'000'000;
inline constexpr std::size_t jsonLines = 4'000'000;

inline constexpr std::size_t experimentBytes = 64 * MiB;
inline constexpr std::size_t experimentTrials = 1'000'000;

inline constexpr std::size_t manifestBytes = 16 * MiB; // cluster.json
inline constexpr std::size_t keyBytes = 4 * KiB;       // the part of a key file that is used

} // namespace raft::files::limit
