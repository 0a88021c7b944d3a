// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/storage/disk.h"

namespace raft::storage {

// A disk without a file: what is durable outlives kill and restart of the node, not the process. A write is durable when
// it is handed over, and one event from the event loop reports all since the last.
class MemoryDisk final : public Disk {
public:
    explicit MemoryDisk(QObject* parent = nullptr);

    Result<Contents> open() override;
    void openLater(Opened opened) override;
    void write(Persist persist) override;
    void close() override { m_open = false; }
    void abandon() override;
    void wipe(bool hasForgotten) override;

private:
    void report();

    bool m_open = false;
    std::uint64_t m_run = 0;
    std::string m_diskId;
    Restored m_durable;
    std::optional<WriteToken> m_unreported;
};

} // namespace raft::storage
