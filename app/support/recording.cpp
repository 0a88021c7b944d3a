// SPDX-License-Identifier: MIT
#include "app/support/recording.h"

#include "raftcore/files/errortext.h"
#include "raftcore/scenario/saved/oldwarnings.h"
#include "raftcore/scenario/saved/savedrun.h"

#include <algorithm>

namespace app {

using raft::Error;
using raft::Result;

namespace {

constexpr double shareOfReading = 0.8; // of the time; the rest goes into the fold
constexpr std::uint64_t portion = 50'000;

} // namespace

Result<Recording> loadRecording(const QString& path, const std::function<bool(double)>& progress)
{
    const auto goesOn = [&progress](double share) { return !progress || progress(share); };
    const auto reads = [&](double share) { return goesOn(share * shareOfReading); };
    auto loaded = raft::scenario::isSavedRun(path) ? raft::scenario::loadRun(path, reads) : raft::trace::openFile(path.toStdString(), reads);
    if (!loaded)
        return loaded.error();
    loaded->store = raft::scenario::withUnconfirmedAsWarnings(std::move(loaded->store));
    Recording recording{std::move(*loaded), nullptr, raft::files::Reservation::forInput(path.toStdString())};
    if (!recording.trace.store->loading().isDone)
        return recording;
    recording.history = std::make_unique<raft::trace::History>(recording.trace.store);
    const std::uint64_t size = recording.trace.store->size();
    for (std::uint64_t n = 0; n < size;) {
        n = std::min(size, n + portion);
        recording.history->stateAfter(n);
        if (!goesOn(shareOfReading + (1 - shareOfReading) * static_cast<double>(n) / static_cast<double>(size)))
            return Error{raft::files::ErrorText::tr("%1: loading was canceled").arg(path.toStdString())};
    }
    return recording;
}

} // namespace app
