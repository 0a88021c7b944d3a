// SPDX-License-Identifier: MIT
#include "raftcore/storage/memorydisk.h"

#include "raftcore/storage/durablefiles.h"

namespace raft::storage {

MemoryDisk::MemoryDisk(QObject* parent) : Disk(parent)
{
    wipe(false);
}

void MemoryDisk::wipe(bool hasForgotten)
{
    abandon();
    m_diskId = newRandomId().toStdString();
    m_durable = Restored();
    m_durable.incarnation = Incarnation();
    m_durable.hasForgotten = hasForgotten;
}

Result<Contents> MemoryDisk::open()
{
    report();
    ++m_run;
    m_open = true;
    const bool isNew = m_durable.incarnation.isZero();
    m_durable.incarnation = m_durable.incarnation.next();
    return Contents{m_durable, m_diskId, isNew, {}};
}

void MemoryDisk::openLater(Opened opened)
{
    const std::uint64_t run = ++m_run;
    QMetaObject::invokeMethod(
        this,
        [this, run, opened = std::move(opened)] {
            if (run == m_run)
                opened(open());
        },
        Qt::QueuedConnection);
}

void MemoryDisk::write(Persist persist)
{
    if (!m_open)
        return;
    takeWrite(m_durable, persist);
    if (!std::exchange(m_unreported, persist.token)) // Otherwise the event that is on its way reports this write too.
        QMetaObject::invokeMethod(this, [this] { report(); }, Qt::QueuedConnection);
}

void MemoryDisk::report()
{
    const auto token = std::exchange(m_unreported, std::nullopt);
    if (token && handlers().finished)
        handlers().finished(*token);
}

void MemoryDisk::abandon()
{
    m_open = false;
    ++m_run;
}

} // namespace raft::storage
