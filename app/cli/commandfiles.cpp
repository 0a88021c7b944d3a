// SPDX-License-Identifier: MIT
#include "app/cli/commandfiles.h"

#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/support/console.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/storage/clusterdirectory.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace cli {

using raft::files::Location;
using raft::files::Reservation;
using raft::storage::ClusterDirectory;

namespace {

// "scenario run --junit *.json" makes the first scenario the output. The file is not parsed, because a
// scenario with a mistake in it is still somebody's work.
bool holdsScenario(const Location& location)
{
    if (!location.isRegularFile() || location.descriptor >= 0)
        return false;
    const auto text = raft::files::readText(location.path, raft::files::limit::scenarioBytes);
    const auto json = text ? raft::files::cleanJson(*text) : text;
    static const QRegularExpression scenario(QStringLiteral(R"(\A\s*\{(?!"raftlog").*?"scenario"\s*:\s*\d)"),
                                             QRegularExpression::DotMatchesEverythingOption);
    return json && QString::fromStdString(*json).contains(scenario);
}

} // namespace

void CommandFiles::addInput(const std::string& path)
{
    if (!path.empty())
        m_inputs.push_back(Reservation::forInput(path));
}

void CommandFiles::addCluster(const QString& directory)
{
    if (directory.isEmpty())
        return;
    m_inputs.push_back(ClusterDirectory::reserveFiles(directory));
    m_createsDirectory = !QFileInfo::exists(directory);
}

void CommandFiles::addOutput(const std::optional<std::string>& path)
{
    if (path)
        m_outputs.push_back({*path, false});
}

void CommandFiles::addScenarioOutput(const std::string& path)
{
    m_outputs.push_back({path, true});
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
        reserved.push_back(*reservation);
        if (printsJson && location.isStandardOutput())
            return raft::files::cannotWrite(output.path,
                                            Tr::tr("--json already uses standard output").toStdString());
        if (!output.isScenario && holdsScenario(location))
            return raft::files::cannotWrite(
                output.path,
                Tr::tr("that would overwrite a scenario; choose another name or delete it first")
                    .toStdString());
    }
    return raft::Ok{};
}

int CommandFiles::check(bool printsJson)
{
    if (const auto distinct = checkConflicts(printsJson); !distinct) {
        Terminal::problem(QString::fromStdString(distinct.error().message));
        return 2;
    }
    for (const Output& output : m_outputs) {
        if (const auto writable = raft::files::checkWritable(output.path); !writable && !m_createsDirectory) {
            Terminal::problem(QString::fromStdString(writable.error().message));
            return 3;
        }
        if (Location::ofOutput(output.path).isStandardOutput())
            app::console::leaveStandardOutput();
    }
    return 0;
}

} // namespace cli
