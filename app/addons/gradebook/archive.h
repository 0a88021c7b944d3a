// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

struct zip;

namespace raft::gradebook {

// A zip file in memory. Nothing is unpacked to the disk, so a member's name is only ever a text.
class Archive {
public:
    // Changes the bytes, which must outlive the archive.
    static Result<Archive> open(std::span<char> bytes);

    std::uint64_t count() const;
    std::string nameOf(std::uint64_t member) const; // as it is stored, in any encoding
    std::uint64_t sizeOf(std::uint64_t member) const;
    // For an intact member that is encrypted, or compressed by a method that libzip lacks.
    std::optional<Error> whyUnsupported(std::uint64_t member) const;
    Result<std::string> read(std::uint64_t member) const;

private:
    explicit Archive(zip* opened);

    std::shared_ptr<zip> m_zip;
};

// A zip file with these paths and contents.
Result<std::string> zipped(const std::vector<std::pair<std::string, std::string>>& members);

} // namespace raft::gradebook
