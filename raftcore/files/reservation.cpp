// SPDX-License-Identifier: MIT
#include "raftcore/files/reservation.h"

#include "raftcore/files/errortext.h"
#include "raftcore/platform/location.h"
#include "raftcore/platform/paths.h"
#include "raftcore/text/ascii.h"

#include <algorithm>
#include <filesystem>
#include <mutex>
#include <vector>

namespace raft::files {

using platform::Location;

// Holds a name, not an inode: the file may be replaced while it is reserved.
struct Reservation::Entry {
    std::string path;
    bool isOutput = false;
    bool (*isReserved)(std::string_view) = nullptr; // set for a directory

    bool covers(const Location& output) const
    {
        namespace fs = std::filesystem;
        if (output.isSameFile(isOutput ? Location::ofOutput(path) : Location::ofInput(path)))
            return true;
        if (!isReserved)
            return false;
        const auto isOutputFile = [&](const std::string& name) {
            return isReserved(name) && output.isSameFile(Location::ofInput(path + '/' + name));
        };
        std::error_code error;
        for (fs::directory_iterator each(platform::toPath(path), error), end; !error && each != end;
             each.increment(error)) {
            if (isOutputFile(platform::toName(each->path().filename())))
                return true;
        }
        // Where letter case does not count, a new "S9.DB" would be the disk of S9.
        const std::string name = output.path.substr(output.path.rfind('/') + 1);
        return isOutputFile(name) || isOutputFile(toAsciiLower(name));
    }

    std::string reason() const
    {
        if (isReserved)
            return ErrorText::tr("that would overwrite a file of the cluster in “%1”").arg(path);
        return isOutput ? ErrorText::tr("that would overwrite another output, “%1”").arg(path)
                        : ErrorText::tr("that would overwrite the input “%1”").arg(path);
    }
};

Result<Reservation> Reservation::add(Entry entry)
{
    static std::mutex mutex;
    static std::vector<std::weak_ptr<const Entry>> entries;
    const std::lock_guard lock(mutex);
    std::erase_if(entries, [](const auto& each) { return each.expired(); });
    if (entry.isOutput) {
        const Location output = Location::ofOutput(entry.path);
        for (const auto& each : entries) {
            if (const auto other = each.lock(); other && other->covers(output))
                return cannotWrite(entry.path, other->reason());
        }
    }
    Reservation reservation;
    reservation.m_entry = std::make_shared<const Entry>(std::move(entry));
    entries.emplace_back(reservation.m_entry);
    return reservation;
}

Reservation Reservation::forInput(const std::string& path)
{
    return *add({path, false, nullptr});
}

Reservation Reservation::forDirectory(const std::string& path, bool (*isReserved)(std::string_view))
{
    return *add({path, false, isReserved});
}

Result<Reservation> Reservation::forOutput(const std::string& path)
{
    return add({path, true, nullptr});
}

} // namespace raft::files
