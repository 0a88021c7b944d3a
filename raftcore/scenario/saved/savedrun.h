// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/names.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/trace/file.h"

#include <QByteArray>
#include <QString>

// A saved run (.raftrun) has every branch of a run, and what the window showed. It begins with an ordinary recording of
// the branch shown, so whatever reads recordings reads that branch. docs/reference/trace-format.md describes the rest.
namespace raft::scenario {

struct SavedBookmark {
    std::uint64_t event = 0;
    Time at{};
    QString name;
};

// Branches refer to each other by their places in the list, counted from 1. The place 0 means none.
struct SavedBranch {
    QString name;
    int number = 0;         // as in ui::branches::Branch
    std::size_t parent = 0; // It comes earlier in the list. Only the first branch has none.
    std::uint64_t forkEvent = 0;
    Time forkAt{};
    std::optional<std::pair<std::uint64_t, Time>> commandedAt; // as in ui::branches::Branch
    std::vector<SavedBookmark> bookmarks;

    std::shared_ptr<const trace::TraceStore> trace;
    std::uint64_t events = 0; // The trace may grow further, and has none if Events::OnlyNeeded left them out.
    bool continues = false;   // Our own nodes ran it. Otherwise it is a recording.
    Time now{};               // where their clock stood
    std::optional<cluster::LabOptions> setup; // with the whole schedule, if they repeat the branch
};

struct SavedRun {
    std::vector<SavedBranch> branches;
    std::size_t shown = 1;
    std::size_t compared = 0;
    bool isFollowing = false; // Otherwise the playhead is in the past.
    Time playhead{};
    std::uint64_t event = 0; // The playhead stands right after it; 0 if it stands between events.
    double rate = 1;
    QString stage; // of stageNames; empty in a file of 0.9.0 or earlier
    QString file;  // only in a recovery copy: where the user last saved this run
    QByteArray
        activity; // The window's JSON object about a lesson or the like, or empty. It comes back byte for byte.
    QString remark; // The reader says here what was damaged or left out. It is empty for a whole file.
    ui::text::NodeNames names;
};

// It gets 0 … 1, and cancels the work by returning false.
using SaveProgress = std::function<bool(double)>;

inline constexpr int savedRunVersion = 1;

// OnlyNeeded leaves out the events of branches that have a setup. That is quick however long they are, but only the
// same release is sure to repeat them.
enum class Events : std::uint8_t { All, OnlyNeeded };

// An older file is replaced only when the new one is complete. Any thread, while the traces grow.
Result<Ok> writeSavedRun(const QString& path, const SavedRun& run, Events events,
                         const SaveProgress& progress);
// Of a damaged file, it gives the whole branches and what is left of the one shown. It fails if that is nothing.
Result<SavedRun> readSavedRun(const QString& path, const SaveProgress& progress);
bool isSavedRun(const QString& path); // judging by its name or its first line; never for a pipe

trace::LoadedTrace shownRecording(
    const SavedRun& run); // the branch shown, with an `end` and the run's remark
// Reads a recording, or that branch of a saved run.
Result<trace::LoadedTrace> loadRun(const QString& path, const SaveProgress& progress = {});

std::shared_ptr<trace::TraceStore> copyEvents(const trace::TraceStore& from, std::uint64_t count,
                                              trace::Header header);
// How many of their first `limit` events two traces have in common.
std::uint64_t countCommonEvents(const trace::TraceStore& one, const trace::TraceStore& other,
                                std::uint64_t limit);

} // namespace raft::scenario
