// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/storage/databasereader.h"
#include "raftcore/storage/disk.h"
#include "raftcore/storage/filelock.h"
#include "raftcore/storage/openfiles.h"
#include "raftcore/storage/slicedwriter.h"
#include "raftcore/storage/witness.h"

#include <memory>
#include <span>

namespace raft::storage {

struct SqliteFileOptions {
    QString path; // of the database, "…/S1.db"
    NodeId node;
    std::string clusterId; // must be the file's; empty accepts any
    bool rejoining = false; // where the file is missing, the node has lost it: see Restored::hasForgotten
    std::shared_ptr<Opening> opening = {}; // told how far it is
    std::string notes = {};        // of a file that has to be made; see Disk::setNotes()
    bool compactsInSlices = false; // writeSlice() deletes compacted entries if there are many
    // The database says whether it was closed, so that it is refused if it was not and has been moved without its
    // witness. With `rejoining`, the node recovers on it instead.
    bool marksOpen = false;
    bool isRestored = false; // the file is an older copy, so the node recovers on it
    bool isAlone = false;    // it knows no member from which it could recover, so `rejoining` changes no file that is there
    bool isPrivate = false;  // its files are for their owner alone, also those that were there
    bool overwritesDeleted = false; // It writes zeros over the entries and snapshots that it drops.
    bool checksWhileIdle = false;   // Its thread calls checkPlace() once a second, and not only after a write.
};

// The file of one node: opened with suspicion, written in whole transactions. Belongs to one thread, the one
// that calls it; every function may block on the disk.
class SqliteFile {
public:
    explicit SqliteFile(SqliteFileOptions options);
    ~SqliteFile();
    Q_DISABLE_COPY_MOVE(SqliteFile)

    Result<Contents> open();
    // One transaction; when it returns Ok, all of it is durable. After an error nothing more is taken.
    Result<Ok> write(std::span<const Persist> batch);
    Result<Ok> setNotes(const std::string& notes);
    // See SlicedWriter. Each slice is a transaction.
    void stage(SnapshotPtr snapshot);
    bool isStaging() const { return m_slices && m_slices->isStaging(); }
    bool hasSlices() const { return m_slices && m_slices->hasSlices(); }
    Result<Ok> writeSlice();
    // Carries the write-ahead log over into the database when it has grown long. True when it did.
    Result<bool> checkpointIfLong();
    // Fails if another program has deleted, moved or replaced one of its files. Every write ends with this check.
    Result<Ok> checkPlace();
    bool isDisplaced() const { return m_isDisplaced; } // That check has failed since the last open().
    // Empties the write-ahead log, which holds older versions of pages. False if a reader has prevented that.
    Result<bool> scrub();
    void close();

    Result<Ok> erase(); // closes it; the next open() makes an empty one with another id
    // The same, and the empty one is there at once: it knows that the node has lost a disk.
    Result<Ok> eraseForRejoining();

    // Goes on in another file with the same contents, which must be there.
    Result<Ok> continueIn(const QString& path);

    const QString& path() const { return m_options.path; }
    void setPath(const QString& path)
    {
        close();
        m_options.path = path;
    }

private:
    Result<Ok> lock();
    Result<Ok> makeIfMissing();
    Result<Ok> make(bool rejoining);
    Result<Inspected> inspectReadOnly() const;
    Result<Ok> compareWithWitness(const Inspected& found, std::vector<std::string>& remarks) const;
    Result<Ok> openForWriting(int format);
    Result<Ok> transact(const std::function<Result<Ok>()>& change);
    Result<bool> checkpoint(const std::string& mode = "PASSIVE");
    Result<Ok> makeContentsDurable();
    void makeFilesPrivate() const;
    Result<Ok> markOpen();
    Result<Ok> countIncarnation(Inspected& found);
    Result<Ok> carryOver(const Inspected& found);
    Result<Ok> writeRows(std::span<const Persist> batch, schema::State& state);
    Result<Ok> writeLog(const Persist& persist, schema::State& state, std::size_t& bytes);

    SqliteFileOptions m_options;
    std::unique_ptr<FileLock> m_lock;
    std::unique_ptr<SqliteConnection> m_connection;
    std::unique_ptr<OpenFiles> m_files;
    std::unique_ptr<DatabaseWriter> m_writer; // after the connection: goes first
    std::unique_ptr<SlicedWriter> m_slices;   // there whenever m_writer is
    std::unique_ptr<Witness> m_witness;
    schema::State m_state;                  // as it is in the file
    schema::Meta m_meta;                    // likewise
    std::size_t m_pagesSinceCheckpoint = 0; // estimated
    std::size_t m_bytesSinceSlice = 0;
    bool m_isMarked = false;
    bool m_isDisplaced = false;
};

} // namespace raft::storage
