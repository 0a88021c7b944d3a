// SPDX-License-Identifier: MIT
#include "raftcore/files/output.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"
#include "raftcore/files/terminaltext.h"

#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <filesystem>
#include <random>
#include <unistd.h>

namespace raft::files {

namespace {

constexpr std::size_t outputBlockBytes = 128 * limit::KiB;

bool writeAll(int descriptor, std::string_view bytes)
{
    while (!bytes.empty()) {
        const ssize_t count = ::write(descriptor, bytes.data(), bytes.size());
        if (count >= 0)
            bytes.remove_prefix(static_cast<std::size_t>(count));
        else if (errno != EINTR)
            return false;
    }
    return true;
}

} // namespace

OutputFile::OutputFile(const std::string& path, Reservation reservation)
    : m_path(path)
    , m_target(Location::ofOutput(path))
    , m_reservation(std::move(reservation))
{ }

OutputFile::~OutputFile()
{
    if (m_temporary.empty())
        drain(m_buffer.size());
    else if (!m_isUnnamed)
        unlink(m_temporary.c_str());
    if (m_descriptor >= 0)
        close(m_descriptor);
}

Result<std::unique_ptr<OutputFile>> OutputFile::create(const std::string& path)
{
    if (path.empty())
        return Error{ErrorText::tr("the name of the output file is empty")};
    auto reservation = Reservation::forOutput(path);
    if (!reservation)
        return reservation.error();
    std::unique_ptr<OutputFile> file(new OutputFile(path, std::move(*reservation)));
    if (!file->check(file->open()))
        return file->result().error();
    return file;
}

bool OutputFile::open()
{
    // Opening /dev/stdout again would lose the position, and the append mode of ">>".
    if (const int given = m_target.isStandardOutput() ? STDOUT_FILENO : m_target.descriptor; given >= 0) {
        m_descriptor = fcntl(given, F_DUPFD_CLOEXEC, 0);
        return m_descriptor >= 0;
    }
    const std::string folder = std::filesystem::path(m_target.path).parent_path();
    if (!m_target.status) {
        errno = m_target.error;
        return m_target.error == ENOENT && openTemporary(folder);
    }
    if (!m_target.isRegularFile()) {
        m_descriptor = ::open(m_target.path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY);
        return m_descriptor >= 0;
    }
    if (access(m_target.path.c_str(), W_OK) != 0)
        return false;
    if (access(folder.c_str(), W_OK) != 0) {
        std::error_code error;
        return openTemporary(std::filesystem::temp_directory_path(error));
    }
    if (!openTemporary(folder))
        return false;
    // Only root can keep another owner, and some file systems have no permissions. Neither is an error.
    if (fchown(m_descriptor, m_target.status->st_uid, m_target.status->st_gid) != 0)
        (void)!fchown(m_descriptor, static_cast<uid_t>(-1), m_target.status->st_gid);
    fchmod(m_descriptor, m_target.status->st_mode & 0777U);
    return true;
}

bool OutputFile::openTemporary(const std::string& folder)
{
    std::random_device random;
    std::string name = folder + "/.raftarium-" + std::to_string(random()) + std::to_string(random());
    const mode_t mode = m_target.status ? 0600 : 0666;
#ifdef O_TMPFILE // An unnamed file leaves nothing behind even if the program is killed.
    if (access("/proc/self/fd", F_OK) == 0)
        m_descriptor = ::open(folder.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, mode);
#endif
    m_isUnnamed = m_descriptor >= 0;
    if (!m_isUnnamed)
        m_descriptor = ::open(name.c_str(), O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, mode);
    if (m_descriptor >= 0)
        m_temporary = std::move(name);
    return m_descriptor >= 0;
}

bool OutputFile::nameTemporary()
{
    const std::string self = "/proc/self/fd/" + std::to_string(m_descriptor);
    if (m_isUnnamed)
        m_isUnnamed = linkat(AT_FDCWD, self.c_str(), AT_FDCWD, m_temporary.c_str(), AT_SYMLINK_FOLLOW) != 0;
    return !m_isUnnamed;
}

bool OutputFile::replaceTarget()
{
    // A network file system may report a full disk or an exceeded quota only when a descriptor is closed.
    if (const int copy = fcntl(m_descriptor, F_DUPFD_CLOEXEC, 0); copy >= 0 && close(copy) != 0)
        return false;
    // Without fsync, a power failure could leave an empty file in place of the old one.
    if ((m_target.status && fsync(m_descriptor) != 0 && errno != EINVAL) || !nameTemporary())
        return false;
    if (std::rename(m_temporary.c_str(), m_target.path.c_str()) != 0) {
        const bool isPinned = errno == EACCES || errno == EPERM || errno == EBUSY || errno == EXDEV;
        if (!isPinned || !copyToTarget())
            return false;
        unlink(m_temporary.c_str());
    }
    m_temporary.clear();
    return true;
}

// For a writable file that cannot be replaced: its directory is read-only, or a container mounts it.
bool OutputFile::copyToTarget()
{
    const int target = ::open(m_target.path.c_str(), O_WRONLY | O_CLOEXEC);
    if (target < 0)
        return false;
    // The room is claimed first, so that a full disk leaves the old contents as they are.
    const off_t oldSize = lseek(target, 0, SEEK_END), size = lseek(m_descriptor, 0, SEEK_END);
    const int refusal = size > 0 ? posix_fallocate(target, 0, size) : 0;
    const bool hasRoom = refusal != ENOSPC && refusal != EDQUOT && refusal != EFBIG;
    if (ftruncate(target, hasRoom ? size : oldSize) != 0 || lseek(target, 0, SEEK_SET) != 0 || !hasRoom) {
        const int reason = hasRoom ? errno : refusal;
        close(target);
        errno = reason;
        return false;
    }
    std::string block(outputBlockBytes, '\0');
    for (off_t offset = 0;;) {
        const ssize_t count = pread(m_descriptor, block.data(), block.size(), offset);
        if (count == 0
            || !check(count > 0 && writeAll(target, {block.data(), static_cast<std::size_t>(count)})))
            break;
        offset += count;
    }
    close(std::exchange(m_descriptor, target));
    return m_error == 0;
}

bool OutputFile::check(bool succeeded)
{
    if (!succeeded && m_error == 0)
        m_error = errno == 0 ? EIO : errno;
    return m_error == 0;
}

Result<Ok> OutputFile::result() const
{
    if (m_error != 0)
        return cannotWrite(m_path == "-" ? std::string(ErrorText::tr("standard output")) : m_path,
                           systemReason(m_error));
    return Ok{};
}

bool OutputFile::drain(std::size_t count)
{
    const std::string_view bytes(m_buffer.data(), count);
    if (m_error == 0 && count > 0)
        check(isatty(m_descriptor) == 1 ? writeAll(m_descriptor, printable(bytes))
                                        : writeAll(m_descriptor, bytes));
    m_buffer.erase(0, count);
    return m_error == 0;
}

std::streamsize OutputFile::xsputn(const char* bytes, std::streamsize count)
{
    m_buffer.append(bytes, static_cast<std::size_t>(count));
    if (m_buffer.size() >= outputBlockBytes) { // whole lines if possible, so that no character is split
        const std::size_t lastBreak = m_buffer.rfind('\n');
        drain(lastBreak == std::string::npos ? m_buffer.size() : lastBreak + 1);
    }
    return m_error == 0 ? count : 0;
}

OutputFile::int_type OutputFile::overflow(int_type byte)
{
    const char c = traits_type::to_char_type(byte);
    return byte == traits_type::eof() || xsputn(&c, 1) == 1 ? traits_type::not_eof(byte) : traits_type::eof();
}

int OutputFile::sync()
{
    return drain(m_buffer.size()) ? 0 : -1;
}

Result<Ok> OutputFile::write(std::string_view bytes)
{
    xsputn(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    return result();
}

Result<Ok> OutputFile::flush()
{
    drain(m_buffer.size());
    return result();
}

Result<Ok> OutputFile::publish()
{
    if (drain(m_buffer.size()) && !m_temporary.empty())
        check(replaceTarget());
    return result();
}

Result<Ok> OutputFile::commit()
{
    if (publish())
        check(close(std::exchange(m_descriptor, -1)) == 0);
    m_reservation = {};
    return result();
}

Result<std::string> OutputFile::pathForProgram()
{
    if (!check(nameTemporary()))
        return result().error();
    return m_temporary.empty() ? m_target.path : m_temporary;
}

Result<Ok> writeFile(const std::string& path, std::string_view bytes)
{
    const auto file = OutputFile::create(path);
    if (!file)
        return file.error();
    (*file)->stream() << bytes;
    return (*file)->commit();
}

Result<Ok> makeFolder(const std::string& path)
{
    std::error_code error;
    std::filesystem::create_directories(path, error);
    return error ? Result<Ok>(cannotWrite(path, systemReason(error.value()))) : Result<Ok>(Ok{});
}

Result<Ok> checkWritable(const std::string& path)
{
    const Location location = Location::ofOutput(path);
    if (location.status && S_ISFIFO(location.status->st_mode))
        return Ok{}; // its reader would take a trial for the whole output
    const auto file = OutputFile::create(path);
    return file ? Result<Ok>(Ok{}) : Result<Ok>(file.error());
}

} // namespace raft::files
