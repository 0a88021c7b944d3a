// SPDX-License-Identifier: MIT
#include "app/addons/outside/host/child.h"

#include "app/addons/outside/host/supervisor.h"
#include "app/addons/outside/host/tr.h"
#include "raftcore/files/errortext.h"
#include "raftcore/platform/process.h"

#include <QDir>
#include <QStandardPaths>

#include <array>
#include <cerrno>

namespace raft::outside {

namespace {

// If Qt finds no descriptors for a program's pipes, it reports the error of a later call.
QString whyNotStarted(const QProcess& process)
{
    std::array<QFile, 16> spares;
    for (QFile& spare : spares) {
        spare.setFileName(QProcess::nullDevice());
        if (!spare.open(QIODevice::ReadOnly) && spare.error() == QFileDevice::ResourceError)
            return QString::fromStdString(files::systemReason(EMFILE));
    }
    return process.errorString();
}

} // namespace

Result<Ok> checkCanRunPrograms()
{
    if (platform::canSupervise())
        return Ok{};
    return Error{
        OutsideText::tr("On Windows, Raftarium cannot start other programs, so run this command in WSL "
                        "(the Windows Subsystem for Linux).")
            .toStdString()};
}

Result<QString> locateProgram(const QString& name, const QString& directory)
{
    if (const Result<Ok> possible = checkCanRunPrograms(); !possible)
        return possible.error();
    const QFileInfo local(QDir(directory).absoluteFilePath(name));
    QString problem;
    if (!name.contains(u'/')) {
        if (QString path = QStandardPaths::findExecutable(name); !path.isEmpty())
            return path;
        problem = local.isFile()
            ? OutsideText::tr("“%1” is not on the PATH. To run the file in this directory, write ./%1")
            : OutsideText::tr("“%1” is not installed, or not on the PATH.");
    } else if (!local.isFile()) {
        problem = OutsideText::tr("There is no program at “%1”.");
    } else if (!local.isExecutable()) {
        problem = OutsideText::tr("“%1” is not executable. Use chmod +x, or name its interpreter first.");
    } else {
        return local.filePath();
    }
    return Error{problem.arg(name).toStdString()};
}

class Child::Impl {
public:
    Setup setup;
    platform::Supervision supervision;
    QProcess process;
    QByteArray unread, errors;
    bool isKilled = false;

    void keep(const QByteArray& bytes)
    {
        constexpr qsizetype mostBytes = 4'096;
        errors = (errors + bytes.right(mostBytes)).right(mostBytes);
        if (setup.onTail && !bytes.isEmpty() && !isKilled)
            setup.onTail(tail());
    }

    QString tail() const
    {
        constexpr int mostLines = 20;
        const QStringList lines = QString::fromUtf8(errors).trimmed().split(u'\n');
        return lines.last(std::min<qsizetype>(lines.size(), mostLines)).join(u'\n');
    }

    void read(bool isLast)
    {
        const QByteArray bytes = process.readAllStandardOutput();
        if (setup.mergesOutput)
            keep(bytes);
        if (!setup.onLine || isKilled)
            return;
        unread += bytes;
        const bool takesAll = isLast || unread.size() >= longestLine;
        if (!takesAll && !bytes.contains('\n'))
            return;
        QByteArrayList lines = std::exchange(unread, {}).split('\n');
        if (!takesAll || lines.last().isEmpty())
            unread = lines.takeLast();
        for (const QByteArray& line : lines) {
            if (!isKilled)
                setup.onLine(line);
        }
    }

    void ended(int code)
    {
        using platform::afterSignal;
        if (process.exitStatus() == QProcess::CrashExit)
            code = platform::afterKill;
        read(true);
        if (isKilled || !setup.onEnd)
            return;
        const QString& name = setup.command.first();
        if (code == platform::cannotExecute)
            return setup.onEnd(
                code,
                OutsideText::tr("“%1” could not start. If it is a script, check its #! line.").arg(name));
        const char* signalName = code > afterSignal ? platform::signalName(code - afterSignal) : nullptr;
        setup.onEnd(code,
                    signalName != nullptr
                        ? OutsideText::tr("“%1” was ended by SIG%2.").arg(name, QLatin1String(signalName))
                        : OutsideText::tr("“%1” exited with code %2.").arg(name, QString::number(code)));
    }
};

Child::Child() : m_impl(std::make_unique<Impl>()) { }

Child::~Child()
{
    kill();
}

Result<std::unique_ptr<Child>> Child::start(Setup setup)
{
    const QString name = setup.command.value(0);
    const Result<QString> path = locateProgram(name, setup.directory);
    if (!path)
        return path.error();
    std::unique_ptr<Child> child(new Child);
    Impl* impl = child->m_impl.get();
    impl->setup = std::move(setup);
    QProcess& process = impl->process;
    process.setWorkingDirectory(impl->setup.directory);
    process.setProcessEnvironment(impl->setup.environment);
    if (impl->setup.mergesOutput)
        process.setProcessChannelMode(QProcess::MergedChannels);
    if (!startSupervised(process, impl->supervision, QStringList{*path} + impl->setup.command.mid(1)))
        return Error{
            OutsideText::tr("“%1” could not start: %2").arg(name, whyNotStarted(process)).toStdString()};
    QObject::connect(&process, &QProcess::readyReadStandardOutput, &process, [impl] { impl->read(false); });
    QObject::connect(&process, &QProcess::readyReadStandardError, &process,
                     [impl] { impl->keep(impl->process.readAllStandardError()); });
    QObject::connect(&process, &QProcess::finished, &process, [impl](int code) { impl->ended(code); });
    return child;
}

bool Child::write(const QByteArray& bytes)
{
    if (m_impl->process.bytesToWrite() > 2 * longestLine)
        return false;
    if (m_impl->process.state() == QProcess::Running)
        m_impl->process.write(bytes);
    return true;
}

void Child::setPaused(bool paused)
{
    m_impl->supervision.setPaused(paused);
}

void Child::kill()
{
    m_impl->isKilled = true;
    if (m_impl->process.state() == QProcess::NotRunning)
        return;
    m_impl->process.terminate();
    m_impl->process.waitForFinished();
}

QString Child::tail() const
{
    return m_impl->tail();
}

QString Child::withTail(const QString& text) const
{
    const QString last = tail();
    if (last.isEmpty())
        return text;
    const QString title = m_impl->setup.mergesOutput ? OutsideText::tr("Its output ends with:")
                                                     : OutsideText::tr("Its standard error ends with:");
    return text + u'\n' + title + QString(u'\n' + last).replace(u'\n', QStringLiteral("\n    "));
}

} // namespace raft::outside
