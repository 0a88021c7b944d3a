// SPDX-License-Identifier: MIT
#pragma once

#include "app/cli/whytext.h"

#include <future>

namespace cli {

// The failures of many runs, grouped by their diagnosis.
class FailureGroups {
public:
    struct Group {
        QString code;
        std::uint64_t count = 0;
        QStringList tests{};
        Diagnosis diagnosis{}; // of its first failure, which is the one that is recorded
        QString recording{};
        QString repeat{}; // the command that repeats that failure, if there is one
        std::uint64_t seed = 0;
        std::future<raft::Result<raft::Ok>> saving{};

        void record(std::shared_ptr<const raft::trace::TraceStore> store);
    };

    // The result is valid until the next call. A failure without a cluster has no test's name in real time.
    Group& add(const QString& test, const Diagnosis& diagnosis, bool hasCluster);
    void finish(); // waits for the recordings, and puts the largest group first
    void printTable(Terminal& terminal, std::uint64_t runs, std::uint64_t failed);
    void printJson(std::uint64_t runs, std::uint64_t failed);

private:
    std::vector<Group> m_groups;
};

} // namespace cli
