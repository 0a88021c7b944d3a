// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/platform/supervisor.h"

#include <QProcess>
#include <QTemporaryDir>

// Cleaning up that must also happen when our process is killed, and so is left to other processes.
namespace raft::outside {

// Puts a supervisor between us and the program that `process` starts. The supervision must outlive the program.
bool startSupervised(QProcess& process, const platform::Supervision& supervision, const QStringList& command);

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
