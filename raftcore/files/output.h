// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/files/reservation.h"
#include "raftcore/platform/replacement.h"

#include <memory>
#include <ostream>
#include <string>
#include <string_view>

namespace raft::files {

// Every file that the programs write for the user goes through this class. Like QSaveFile, it writes to a
// temporary file that replaces the target on commit(), so a failure leaves the old file as it was.
// Permissions and symbolic links are kept. Pipes, devices and "-" (standard output) are written directly.
// A reserved file is refused: an input, or another open output. Errors name the file.
class OutputFile : private std::streambuf {
public:
    static Result<std::unique_ptr<OutputFile>> create(const std::string& path);
    ~OutputFile() override; // discards the file unless it was published or committed
    OutputFile(const OutputFile&) = delete;
    OutputFile& operator=(const OutputFile&) = delete;

    std::ostream& stream() { return m_stream; } // the calls below report its errors
    Result<Ok> write(std::string_view bytes);
    Result<Ok> flush();
    // Replaces the target now and keeps the file open, for output that must be readable while it grows.
    Result<Ok> publish();
    Result<Ok> commit();

    // The path at which another program can write the contents before commit().
    Result<std::string> pathForProgram();

private:
    OutputFile(const std::string& path, Reservation reservation);
    bool drain(std::size_t count);
    bool check(bool succeeded);
    Result<Ok> result() const;

    std::streamsize xsputn(const char* bytes, std::streamsize count) override;
    int_type overflow(int_type byte) override;
    int sync() override;

    std::string m_path; // as the user gave it
    Reservation m_reservation;
    platform::Replacement m_file;
    int m_error = 0; // the first errno
    std::string m_buffer;
    std::ostream m_stream{this};
};

Result<Ok> writeFile(const std::string& path, std::string_view bytes);
Result<Ok> makeFolder(const std::string& path); // with its parents, unless it exists

// Reports before long work that a file cannot be written. Changes nothing.
Result<Ok> checkWritable(const std::string& path);

} // namespace raft::files
