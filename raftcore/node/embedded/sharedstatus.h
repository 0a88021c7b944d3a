// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/admin.h"

#include <mutex>

namespace raft {

// A node's status, which any thread may read without waiting for the node.
class SharedStatus {
public:
    NodeStatus get() const
    {
        const std::scoped_lock lock(m_mutex);
        return m_status;
    }

    template <class Change>
    void update(const Change& change)
    {
        const std::scoped_lock lock(m_mutex);
        change(m_status);
    }

private:
    mutable std::mutex m_mutex;
    NodeStatus m_status;
};

} // namespace raft
