// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"
#include "raftcore/consensus/types.h"

#include <optional>

namespace cli {

struct Subcommand {
    QStringView name;
    app::Usage (*usage)();
    int (*run)(const QStringList& arguments);
};

// What "trace export" is asked for. Its files have been checked.
struct ExportJob {
    QString recording;
    QString format;
    raft::Time from{};
    std::optional<raft::Time> to{};
    std::string out{};
};

// What add-ons bring to the command line. They fill it in when the application starts.
struct Extensions {
    std::vector<Subcommand> commands;
    QStringList exportFormats;
    QStringList exportExamples;
    int (*exportAs)(const ExportJob&) = nullptr; // in one of those formats; returns the exit code
    QString adviceForOtherFiles;                 // that are no recordings
};

inline Extensions& extensions()
{
    static Extensions added;
    return added;
}

} // namespace cli
