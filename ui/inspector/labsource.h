// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/observe/probed.h"
#include "ui/inspector/facts.h"

#include <QStringList>

namespace ui::inspector {

// Shows a path through a student's code. A recording has only the names and checksums of the files, and may come from
// anyone. So it never says where to look: a file is shown only if it is a Go file that lies directly in a folder that
// the user has given, and has that checksum.
class LabSource {
public:
    using Checksums = std::map<std::string, std::uint32_t>;

    void addFolder(const QString& folder); // it is searched first
    Section show(const raft::trace::probed::Path& path, const Checksums& checksums) const;

private:
    struct File {
        QStringList lines; // empty if it cannot be shown
        bool exists = false;
    };
    File read(const std::string& name, const Checksums& checksums) const;

    QStringList m_folders;
};

} // namespace ui::inspector
