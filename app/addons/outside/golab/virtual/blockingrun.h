// SPDX-License-Identifier: MIT
#pragma once

#include <QProcessEnvironment>

#include "raftcore/consensus/result.h"

#include <chrono>
#include <functional>

namespace raft::outside {

using IsCanceled = std::function<bool()>;

// A supervised program that runs to its end on the caller's thread, which needs no event loop.
struct BlockingRun {
    QStringList command;
    QString directory;
    QProcessEnvironment environment;
    QString errorFile{}; // takes its standard error; empty = that goes to `onLine` too
    std::function<void(QByteArrayView)> onLine{}; // of standard output
    std::chrono::seconds maxSilence{};            // on standard output; 0 = no limit

    enum class End : std::uint8_t { Succeeded, Failed, Silent, Canceled };
    Result<End> run(const IsCanceled& isCanceled) const; // the error says why it could not start
};

} // namespace raft::outside
