// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/files/reservation.h"

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace cli {

// The files that a command reads and writes. Its inputs are protected for as long as this object exists.
class CommandFiles {
public:
    void addInput(const std::string& path);
    void addCluster(const QString& directory);
    void addOutput(const std::optional<std::string>& path);
    void addScenarioOutput(const std::string& path); // only such an output may replace a scenario

    // Call this before any work. It reports the first problem and returns the exit code: 2 if an output would
    // destroy an input, a scenario or another output, 3 if it cannot be written, otherwise 0.
    // If an output goes to standard output, the command's own text goes to standard error.
    int check(bool printsJson = false);

private:
    struct Output {
        std::string path;
        bool isScenario = false;
    };
    raft::Result<raft::Ok> checkConflicts(bool printsJson) const;

    std::vector<raft::files::Reservation> m_inputs;
    std::vector<Output> m_outputs;
    bool m_createsDirectory = false; // an output may be inside it, and cannot be tried yet
};

} // namespace cli
