// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/platform/location.h"

namespace raft::platform {

// The new contents of a file. They go to a temporary file, which replaces the target in one step and keeps its
// permissions. Pipes, devices and open descriptors are written directly. A call that fails sets errno.
class Replacement {
public:
    explicit Replacement(Location target) : m_target(std::move(target)) { }
    ~Replacement(); // It discards a temporary file that has not replaced the target.
    Replacement(const Replacement&) = delete;
    Replacement& operator=(const Replacement&) = delete;

    bool open();
    int descriptor() const { return m_descriptor; }
    bool isDirect() const { return m_temporary.empty(); } // Writes go to the target itself.
    bool replaceTarget();                                 // The file stays open.
    bool finish();

    // Gives the temporary file a directory entry, so that another program can write to path().
    bool nameTemporary();
    const std::string& path() const { return isDirect() ? m_target.path : m_temporary; }

private:
    bool openTemporary(const std::string& folder);
    bool copyToTarget();

    Location m_target;
    std::string m_temporary;
    bool m_isUnnamed = false;
    int m_descriptor = -1;
};

} // namespace raft::platform
