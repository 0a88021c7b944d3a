// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <memory>
#include <string>
#include <string_view>

namespace raft::files {

// Marks a file as in use. While a copy of the reservation exists, OutputFile refuses to write to that
// file under any name. Thread-safe.
class Reservation {
public:
    Reservation() = default;

    static Reservation forInput(const std::string& path);
    // The files in a directory whose names `isReserved` accepts, including those created later.
    static Reservation forDirectory(const std::string& path, bool (*isReserved)(std::string_view name));
    // Fails if the file is already reserved.
    static Result<Reservation> forOutput(const std::string& path);

private:
    struct Entry;
    static Result<Reservation> add(Entry entry);

    std::shared_ptr<const Entry> m_entry;
};

} // namespace raft::files
