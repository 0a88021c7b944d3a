// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/virtual/blockingrun.h"

#include "app/addons/outside/host/child.h"
#include "app/addons/outside/host/supervisor.h"
#include "app/addons/outside/host/tr.h"

namespace raft::outside {

Result<BlockingRun::End> BlockingRun::run(const IsCanceled& isCanceled) const
{
    // Silence is counted in waits, and not by the clock, so that a suspended computer is not taken for it.
    constexpr std::chrono::milliseconds wait{50};
    const Result<QString> path = locateProgram(command.value(0), directory);
    if (!path)
        return path.error();
    const platform::Supervision supervision;
    QProcess process;
    process.setWorkingDirectory(directory);
    process.setProcessEnvironment(environment);
    process.setStandardInputFile(QProcess::nullDevice());
    if (errorFile.isEmpty())
        process.setProcessChannelMode(QProcess::MergedChannels);
    else
        process.setStandardErrorFile(errorFile);
    if (!startSupervised(process, supervision, QStringList{*path} + command.mid(1)))
        return Error{OutsideText::tr("“%1” could not start: %2")
                         .arg(command.first(), process.errorString())
                         .toStdString()};
    QByteArray unread;
    std::chrono::milliseconds silence{};
    for (bool isRunning = true; isRunning;) {
        silence =
            process.waitForReadyRead(static_cast<int>(wait.count())) ? decltype(silence){} : silence + wait;
        isRunning = process.state() != QProcess::NotRunning;
        qsizetype done = 0, searched = unread.size();
        unread += process.readAllStandardOutput();
        if (!isRunning && !unread.isEmpty() && !unread.endsWith('\n'))
            unread += '\n';
        for (qsizetype end = 0; (end = unread.indexOf('\n', searched)) >= 0; done = searched = end + 1)
            onLine(QByteArrayView(unread).sliced(done, end - done));
        unread.remove(0, done);
        const bool isSilent = maxSilence.count() > 0 && silence > maxSilence;
        if (const bool mustStop = isCanceled && isCanceled(); mustStop || (isRunning && isSilent)) {
            process.terminate();
            process.waitForFinished();
            return mustStop ? End::Canceled : End::Silent;
        }
    }
    return process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0 ? End::Succeeded
                                                                                   : End::Failed;
}

} // namespace raft::outside
