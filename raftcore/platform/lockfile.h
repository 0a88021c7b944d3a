// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>

namespace raft::platform {

// A file with an exclusive lock that the kernel releases when its process ends. A call that fails sets errno.
class LockFile {
public:
    explicit LockFile(std::string path); // It creates and opens the file, but does not lock it yet.
    ~LockFile();                         // It removes the file, if claim() succeeded.
    LockFile(const LockFile&) = delete;
    LockFile& operator=(const LockFile&) = delete;

    bool isOpen() const { return m_descriptor >= 0; }
    int openError() const
    {
        return m_openError;
    } // EACCES for a file of another user, which is open for reading

    bool lock() const; // EWOULDBLOCK: another process has it.
    bool claim();      // False if the previous holder has removed the file since we opened it.
    bool setContents(std::string_view bytes) const;

private:
    std::string m_path;
    int m_descriptor;
    int m_openError;
    bool m_isClaimed = false;
};

} // namespace raft::platform
