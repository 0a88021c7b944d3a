// SPDX-License-Identifier: MIT
#include "app/cli/commandfiles.h"

#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/support/console.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/files/linereader.h"
#include "raftcore/files/output.h"
#include "raftcore/storage/clusterdirectory.h"
#include "raftcore/storage/witness.h"

#include <QCommandLineParser>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace cli {

using app::Option;
using raft::files::Reservation;
using raft::platform::Location;
using raft::storage::ClusterDirectory;

namespace {

// The suffix of both "a.log" and "b.LOG.gz" is "log".
QString plainSuffix(const std::string& path)
{
    const QString name = QString::fromStdString(path).toLower();
    return QFileInfo(name.endsWith(u".gz") ? name.chopped(3) : name).suffix();
}

bool isSourceName(const std::string& path)
{
    static const QStringList sources = QStringLiteral("go py js ts rb clj java jar rs c cpp sh").split(u' ');
    return sources.contains(plainSuffix(path));
}

bool looksLikeProgram(const ExistingFile& file)
{
    return file.kind == FileKind::Program
        || (file.kind == FileKind::Other && (file.hasInputSuffix || isSourceName(file.path)));
}

// An embedded node has no cluster directory, but a witness beside its database: "S1.witness" beside "S1.db".
bool isFileOfNode(const std::string& path)
{
    static const QRegularExpression companion(QStringLiteral(R"((-wal|-shm|\.lock)$)"));
    const QString name = QString::fromStdString(path);
    const QString database = QString(name).remove(companion);
    if (name.endsWith(u".witness"))
        return QFileInfo::exists(name);
    QFile file(database);
    return QFileInfo::exists(raft::storage::Witness(database).path()) && QFileInfo(database).isFile()
        && file.open(QIODevice::ReadOnly) && file.read(15) == "SQLite format 3";
}

} // namespace

int reportFileProblem(const raft::Error& error, int code)
{
    Terminal::problem(QString::fromStdString(error.message));
    return code;
}

Option forceOption()
{
    return {QStringLiteral("force"),
            {},
            Tr::tr("Replace a protected file. Saved runs, submissions, scenarios and files that look like "
                   "this command's inputs are protected.")};
}

bool isForced(const QCommandLineParser& line)
{
    return line.isSet(QStringLiteral("force"));
}

QString unusedName(const QString& stem, const QString& suffix)
{
    QString name = stem + suffix;
    for (int copy = 2; QFileInfo::exists(name) || QFileInfo(name).isSymLink(); ++copy)
        name = stem + u'-' + QString::number(copy) + suffix;
    return name;
}

void CommandFiles::addInput(const std::string& path)
{
    if (path.empty())
        return;
    m_required.push_back(path);
    protectInput(path);
}

void CommandFiles::protectInput(const std::string& path)
{
    m_inputSuffixes.insert(plainSuffix(path));
    m_reservations.push_back(Reservation::forInput(path));
}

void CommandFiles::protectScenario(const std::string& path)
{
    m_reservations.push_back(Reservation::forInput(path));
}

void CommandFiles::addProgram(const QStringList& command)
{
    recognizeInputs(looksLikeProgram);
    for (const QString& word : command) {
        if (QFileInfo(word).isFile())
            protectInput(word.toStdString());
    }
    // In "python3 node.py", the script must exist. What other arguments mean is the program's business.
    static const QRegularExpression interpreter(
        QStringLiteral(R"((^|/)(python[\d.]*|node|ruby|bb|sh|bash)$)"));
    const std::string script = command.value(1).toStdString();
    if (command.value(0).contains(interpreter) && !script.starts_with('-') && isSourceName(script))
        addInput(script);
}

void CommandFiles::addCluster(const QString& directory)
{
    if (directory.isEmpty())
        return;
    m_reservations.push_back(ClusterDirectory::reserveFiles(directory));
    m_createsDirectory = !QFileInfo::exists(directory);
}

void CommandFiles::addOutput(const std::optional<std::string>& path, FileKind writes)
{
    if (path)
        m_outputs.push_back({*path, writes});
}

void CommandFiles::recognizeInputs(std::function<bool(const ExistingFile&)> looksLikeInput)
{
    m_looksLikeInput = std::move(looksLikeInput);
}

QString CommandFiles::whyProtected(const Output& output) const
{
    const FileKind kind = kindOfFile(output.path);
    if (kind == FileKind::Empty || (kind == output.kind && kind != FileKind::Other))
        return {};
    if (kind == FileKind::Submission)
        return Tr::tr("that would overwrite a student's submission; choose another name, or add --force");
    if (kind == FileKind::SavedRun)
        return Tr::tr("that would overwrite a saved run; choose another name, or add --force");
    if (kind == FileKind::Scenario)
        return Tr::tr("that would overwrite a scenario; choose another name, or add --force");
    if (kind == FileKind::Course || kind == FileKind::Translation)
        return Tr::tr("that would overwrite a course or a translation; choose another name, or add --force");
    if (raft::files::checkReadable(output.path) && !raft::files::LineReader::open(output.path))
        return Tr::tr("the file cannot be read as text, so it may be somebody's work; choose another name, "
                      "or add --force");
    const QString suffix = plainSuffix(output.path);
    const bool hasInputSuffix = !suffix.isEmpty() && m_inputSuffixes.contains(suffix);
    if (m_looksLikeInput && m_looksLikeInput({output.path, kind, hasInputSuffix}))
        return Tr::tr(
            "the file looks like one more input of this command; choose another name, or add --force");
    return {};
}

raft::Result<raft::Ok> CommandFiles::checkConflicts(bool printsJson) const
{
    std::vector<Reservation> reserved;
    for (const Output& output : m_outputs) {
        const Location location = Location::ofOutput(output.path);
        if (const QString folder = QFileInfo(QString::fromStdString(location.path)).path();
            ClusterDirectory::holdsCluster(folder))
            reserved.push_back(ClusterDirectory::reserveFiles(folder));
        const auto reservation = Reservation::forOutput(output.path);
        if (!reservation)
            return reservation.error();
        if (isFileOfNode(location.path))
            return raft::files::cannotWrite(output.path,
                                            Tr::tr("that would overwrite the disk of a node").toStdString());
        reserved.push_back(*reservation);
        if (printsJson && location.isStandardOutput())
            return raft::files::cannotWrite(output.path,
                                            Tr::tr("--json already uses standard output").toStdString());
        if (m_force || !location.isRegularFile() || location.descriptor >= 0)
            continue;
        if (const QString reason = whyProtected(output); !reason.isEmpty())
            return raft::files::cannotWrite(output.path, reason.toStdString());
    }
    return raft::Ok{};
}

int CommandFiles::check(bool printsJson)
{
    if (const auto distinct = checkConflicts(printsJson); !distinct)
        return reportFileProblem(distinct.error(), 2);
    for (const std::string& input : m_required) {
        if (const auto readable = raft::files::checkReadable(input); !readable)
            return reportFileProblem(readable.error(), 3);
    }
    for (const Output& output : m_outputs) {
        if (const auto writable = raft::files::checkWritable(output.path); !writable && !m_createsDirectory)
            return reportFileProblem(writable.error(), 3);
        if (Location::ofOutput(output.path).isStandardOutput())
            app::console::leaveStandardOutput();
    }
    return 0;
}

} // namespace cli
