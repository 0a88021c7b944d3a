// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/storage/sqlitefile.h"
#include "raftcore/storage/volume.h"

#include <QThread>

#include <condition_variable>
#include <deque>
#include <future>
#include <mutex>
#include <variant>

namespace raft::storage {

// The thread on which one node's file is opened, written and closed: a queue of orders in, notices out. Orders
// are carried out one after another; writes that wait together become one transaction. It never waits for the
// thread that gives the orders, so whoever waits for it cannot deadlock.
class DiskThread final : public QThread {
public:
    struct Finished {
        WriteToken token;
    };
    struct Failed {
        std::uint64_t run = 0;
        WriteToken token;
        std::string error;
        bool isDisplaced = false;
    };
    struct OpenDone {
        std::uint64_t run = 0;
        Disk::Opened opened;
        Result<Contents> contents;
    };
    struct Stored { // a staged snapshot, or notes
        std::uint64_t run = 0;
        std::function<void()> then;
    };
    using Notice = std::variant<Finished, Failed, OpenDone, Stored>;

    // `wake` is called on this thread when the first notice after takeNotices() is there.
    DiskThread(SqliteFileOptions options, std::shared_ptr<Volume> volume, std::function<void()> wake);
    ~DiskThread() override;

    // Any thread. `run` numbers the stretch from one open to the next and comes back in the notices.
    void open(std::uint64_t run, Disk::Opened opened);
    Result<Contents> openAndWait(std::uint64_t run);
    void write(Persist persist);
    void setNotes(std::string notes, std::function<void()> stored);
    void stage(SnapshotPtr snapshot, std::function<void()> staged);
    void scrub();
    void close();
    void abandon();
    void wipe(bool hasForgotten);
    void end(); // carries out what is in the queue and stops; returns when it has
    std::vector<Notice> takeNotices();

protected:
    void run() override;

private:
    struct Open {
        std::uint64_t run = 0;
        Disk::Opened opened;
        std::shared_ptr<std::promise<Result<Contents>>> waiting; // instead of a notice
    };
    struct Close { };
    struct Wipe {
        bool hasForgotten = false;
    };
    struct Notes {
        std::string text;
        std::function<void()> stored;
    };
    struct Stage {
        SnapshotPtr snapshot;
        std::function<void()> staged;
    };
    struct Scrub { };
    struct Idle { };
    using Batch = std::vector<Persist>;
    using Order = std::variant<Open, Persist, Close, Wipe, Notes, Stage, Scrub>;
    using Work = std::variant<std::monostate, Open, Batch, Close, Wipe, Notes, Stage, Scrub, Idle>; // monostate: the end

    void give(Order order);
    Work next(bool waits);
    void writeSlice(SqliteFile& file);
    void tend(SqliteFile& file);
    void fail(SqliteFile& file, WriteToken token, const Error& error);
    void notify(Notice notice);
    void carryOut(SqliteFile& file, Open& open);
    void carryOut(SqliteFile& file, const Batch& batch);
    void carryOut(SqliteFile& file, Notes& notes);
    void wipeFile(SqliteFile& file, bool hasForgotten);
    Result<Ok> writeBatch(SqliteFile& file, const Batch& batch);
    QString path() const;

    const SqliteFileOptions m_options;
    const std::shared_ptr<Volume> m_volume; // null: the file stays where it is
    const std::function<void()> m_wake;

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<Order> m_orders; // these under m_mutex
    std::vector<Notice> m_notices;
    bool m_ending = false;

    std::uint64_t m_run = 0;           // these on this thread only
    bool m_usable = false;             // opened and never failed since
    bool m_owesScrub = false;
    std::optional<Error> m_wipeFailed; // the next open says so
    std::optional<Error> m_late;       // a checkpoint failed: the next write says so
    std::function<void()> m_staged;    // of the snapshot that is being staged
};

} // namespace raft::storage
