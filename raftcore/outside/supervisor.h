// SPDX-License-Identifier: MIT
#pragma once

#include <QProcess>
#include <QTemporaryDir>

#include <csignal>

// Cleaning up that must also happen when our process is killed, and so is left to other processes.
namespace raft::outside {

// Puts a supervisor between us and the program that `process` starts. The supervisor adopts orphaned descendants, and
// kills them all when the program ends, when it gets SIGTERM, or when the calling thread ends. It exits with the
// program's code, or with 128 + N after signal N. SIGRTMIN makes it send the queued value to the program as a signal.
bool startSupervised(QProcess& process, const QStringList& command);
constexpr int cannotExecute = 126; // an exit code, as in a shell

// A private temporary directory.
class Scratch {
public:
    Scratch();
    ~Scratch();
    const QTemporaryDir& directory() const { return m_directory; }

private:
    QTemporaryDir m_directory;
    QProcess m_janitor; // removes the directory when its standard input closes
};

} // namespace raft::outside
