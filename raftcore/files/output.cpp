// SPDX-License-Identifier: MIT
#include "raftcore/files/output.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/limits.h"
#include "raftcore/files/terminaltext.h"
#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/paths.h"
#include "raftcore/platform/process.h"

#include <cerrno>
#include <filesystem>

namespace raft::files {

namespace {

constexpr std::size_t outputBlockBytes = 128 * limit::KiB;

} // namespace

OutputFile::OutputFile(const std::string& path, Reservation reservation)
    : m_path(path)
    , m_reservation(std::move(reservation))
    , m_file(platform::Location::ofOutput(path))
{ }

OutputFile::~OutputFile()
{
    if (m_file.isDirect())
        drain(m_buffer.size());
}

Result<std::unique_ptr<OutputFile>> OutputFile::create(const std::string& path)
{
    if (path.empty())
        return Error{ErrorText::tr("the name of the output file is empty")};
    auto reservation = Reservation::forOutput(path);
    if (!reservation)
        return reservation.error();
    std::unique_ptr<OutputFile> file(new OutputFile(path, std::move(*reservation)));
    if (!file->check(file->m_file.open()))
        return file->result().error();
    return file;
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
    if (const int descriptor = m_file.descriptor(); m_error == 0 && count > 0)
        check(platform::isTerminal(descriptor) ? platform::writeAll(descriptor, printable(bytes))
                                               : platform::writeAll(descriptor, bytes));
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
    if (drain(m_buffer.size()))
        check(m_file.replaceTarget());
    return result();
}

Result<Ok> OutputFile::commit()
{
    if (publish())
        check(m_file.finish());
    m_reservation = {};
    return result();
}

Result<std::string> OutputFile::pathForProgram()
{
    if (!check(m_file.nameTemporary()))
        return result().error();
    return m_file.path();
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
    std::filesystem::create_directories(platform::toPath(path), error);
    return error ? Result<Ok>(cannotWrite(path, systemReason(error.default_error_condition().value())))
                 : Result<Ok>(Ok{});
}

Result<Ok> checkWritable(const std::string& path)
{
    if (platform::Location::ofOutput(path).isPipe())
        return Ok{}; // its reader would take a trial for the whole output
    const auto file = OutputFile::create(path);
    return file ? Result<Ok>(Ok{}) : Result<Ok>(file.error());
}

} // namespace raft::files
