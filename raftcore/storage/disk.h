// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/raft.h"
#include "raftcore/consensus/result.h"

#include <QObject>

#include <functional>
#include <string>
#include <vector>

namespace raft::storage {

// What a node finds on its disk when it comes up. The incarnation is already counted up, and durably so.
struct Contents {
    Restored restored;
    std::string diskId; // 16 hex digits, drawn when the file was made: another id is another disk
    bool isNew = false; // no node has come up with it before
    std::vector<std::string> remarks; // for a person: what was odd, though nothing was lost
    std::string notes{}; // see Disk::setNotes()
};

// The disk of one node. The object outlives the node: kill and restart are abandon() and open().
//
// Thread: all functions belong to the thread in which the object lives (move it with its parent); the handlers
// are called there, from the event loop or from within open(), never from within write().
class Disk : public QObject {
public:
    struct Handlers {
        // This write, and all before it, are durable. Writes that became durable together are reported once,
        // with the newest token. May come after abandon(): a write that had begun is not called back.
        std::function<void(WriteToken)> finished;
        // The oldest write that is not durable, and why. Comes once; the disk takes nothing from then on until
        // it is opened again: after a failed fsync nobody knows what the kernel kept.
        std::function<void(WriteToken, const std::string& error)> failed;
    };
    using Opened = std::function<void(Result<Contents>)>;

    explicit Disk(QObject* parent = nullptr) : QObject(parent) { }

    void setHandlers(Handlers handlers) { m_handlers = std::move(handlers); }

    // Makes the disk or finds what it holds. Whatever an earlier incarnation still had in flight is reported
    // before it is done. A disk that cannot be trusted is refused and left as it is.
    virtual Result<Contents> open() = 0;       // waits for the disk
    virtual void openLater(Opened opened) = 0; // does not wait; `opened` is called from the event loop

    virtual void write(Persist persist) = 0;
    // Replaces a text that the node keeps beside Raft's state. It becomes durable in order with the writes, and then
    // `stored` is called. A disk that keeps no notes calls it at once.
    virtual void setNotes(const std::string& /*notes*/, const std::function<void()>& stored) { stored(); }
    // Writes a snapshot's data between other writes, so that the write that later names it is short.
    virtual void stage(const SnapshotPtr& /*snapshot*/, const std::function<void()>& staged) { staged(); }
    // After the writes so far, it removes the last traces of what they have deleted, at the latest in close().
    virtual void scrub() { }
    virtual bool isDisplaced() const { return false; } // It has failed because its files are no longer at their path.
    virtual void close() = 0;   // after everything that was handed over is durable and reported
    virtual void abandon() = 0; // the node was killed: what has not begun is dropped

    // Abandons it too; the next open finds an empty disk with another id, and `hasForgotten` as it is said here.
    virtual void wipe(bool hasForgotten) = 0;

protected:
    const Handlers& handlers() const { return m_handlers; }

private:
    Handlers m_handlers;
};

} // namespace raft::storage
