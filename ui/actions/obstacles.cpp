// SPDX-License-Identifier: MIT
#include "ui/actions/obstacles.h"

#include "raftcore/cluster/commands/verbs.h"
#include "ui/session/session.h"

#include <QCoreApplication>

namespace ui {

namespace {

struct ObstacleTr {
    Q_DECLARE_TR_FUNCTIONS(app::actions)
};

bool needsSimulatedDisk(const raft::cluster::Command& given)
{
    const auto* inflict = std::get_if<raft::cluster::command::Inflict>(&given);
    if (!inflict)
        return false;
    if (const auto* crash = std::get_if<raft::trace::fault::CrashAt>(&inflict->fault))
        return crash->point == raft::trace::CrashPoint::MidAppend;
    return verbOf(given).needs == raft::cluster::Verb::Needs::SimulatedDisk;
}

} // namespace

std::optional<QString> missingCluster(const Session& session)
{
    if (session.hasCluster())
        return std::nullopt;
    if (!session.header().knows(raft::trace::Known::Inputs))
        return ObstacleTr::tr("This log was imported from another program and is read-only.");
    return session.isOpen()
        ? ObstacleTr::tr("A recording is read-only. Fork it to continue the run in the Lab.")
        : ObstacleTr::tr("There is no cluster yet.");
}

std::optional<QString> missingSupport(const Session& session, const raft::cluster::Command& given)
{
    if (auto reason = missingCluster(session))
        return reason;
    if (QString reason = session.unsupported(given); !reason.isEmpty())
        return reason;
    if (session.header().mode != raft::trace::Mode::Lab && needsSimulatedDisk(given))
        return ObstacleTr::tr("This fault needs a simulated disk. Fork the run to continue in the Lab.");
    return std::nullopt;
}

} // namespace ui
