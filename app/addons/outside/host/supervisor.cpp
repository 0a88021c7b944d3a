// SPDX-License-Identifier: MIT
#include "app/addons/outside/host/supervisor.h"

#include "raftcore/platform/process.h"

#include <QDir>

namespace raft::outside {

namespace {

// GOFLAGS cannot name a path with a space before Go 1.21.
QDir scratchParent()
{
    return QDir::temp().absolutePath().contains(u' ') ? QDir(QStringLiteral("/tmp")) : QDir::temp();
}

// Only where processes fork does QProcess have this function.
template <class Process>
void callBeforeExec(Process& process, const std::function<void()>& call)
{
    if constexpr (requires { process.setChildProcessModifier(call); })
        process.setChildProcessModifier(call);
}

} // namespace

bool startSupervised(QProcess& process, const platform::Supervision& supervision, const QStringList& command)
{
    if (!platform::canSupervise())
        return false;
    QStringList words;
    for (const std::string& word : supervision.command())
        words << QString::fromStdString(word);
    callBeforeExec(process, [&supervision] { supervision.handOver(); });
    process.start(words.first(), words.mid(1) + command);
    return process.waitForStarted();
}

Scratch::Scratch() : m_directory(scratchParent().absoluteFilePath(QStringLiteral("raftarium-outside-XXXXXX")))
{
    if (!m_directory.isValid() || !platform::canSupervise())
        return;
    // The second attempt removes what the children wrote while they were being killed.
    const QString script =
        QStringLiteral(R"(read -r _; rm -rf -- "$SCRATCH"; sleep 1; rm -rf -- "$SCRATCH")");
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("SCRATCH"), m_directory.path());
    environment.remove(QStringLiteral("PATH")); // the shell's default finds rm
    m_janitor.setProcessEnvironment(environment);
    m_janitor.setStandardErrorFile(QProcess::nullDevice());
    callBeforeExec(m_janitor, platform::startSession); // Ctrl+C must not reach it.
    m_janitor.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), script});
    m_janitor.waitForStarted();
    m_janitor.moveToThread(nullptr); // Any thread may destroy it.
}

Scratch::~Scratch()
{
    m_directory.remove();
    m_janitor.kill();
    m_janitor.waitForFinished();
}

} // namespace raft::outside
