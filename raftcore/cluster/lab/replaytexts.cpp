// SPDX-License-Identifier: MIT
#include "raftcore/cluster/lab/replaytexts.h"

#include "raftcore/trace/file.h"

#include <QCoreApplication>

namespace raft::cluster::text {

namespace {

QString nodeName(const NodeId& node) { return QString::fromStdString(node.toString()); }
Error replayError(const QString& text) { return Error{text.toStdString()}; }

QString tell(const std::optional<trace::EventBody>& body)
{
    if (!body)
        return QCoreApplication::translate("Cluster", "nothing");
    return QString::fromStdString(trace::toJson(*body)).simplified();
}

} // namespace

Error replayOfImport()
{
    return replayError(QCoreApplication::translate(
        "Cluster", "This run was recorded by another program. Only Raftarium's own runs can be replayed."));
}
Error replayOfUnknownRule(const std::string& rule)
{
    return replayError(QCoreApplication::translate("Cluster", "The recording turns off the rule “%1”, which this version does not know.")
                     .arg(QString::fromStdString(rule)));
}
Error replayLacksCommands()
{
    return replayError(QCoreApplication::translate("Cluster", "The recording was made by an older version and does not contain the commands that were given."));
}
Error replayIsSilent()
{
    return replayError(QCoreApplication::translate("Cluster", "The replay is stuck: the cluster produces no more events."));
}
Error replayLacksSnapshot(const NodeId& node, Index index)
{
    return replayError(QCoreApplication::translate(
                     "Cluster", "%1 started with a snapshot up to entry %2 that was too large to record.")
                     .arg(nodeName(node))
                     .arg(index.value()));
}
Error replayLacksEntries(const NodeId& node)
{
    return replayError(QCoreApplication::translate(
                     "Cluster", "%1 started with entries on its disk that are not in the recording.").arg(nodeName(node)));
}
Error replayLacksDisk(const NodeId& node)
{
    return replayError(QCoreApplication::translate(
                     "Cluster", "%1 started with a different disk, whose contents are not in the recording.").arg(nodeName(node)));
}
Error replayDiffers(const ReplayDifference& difference)
{
    return replayError(QCoreApplication::translate("Cluster", "Event %1 (%2): recorded %3, replayed %4")
                     .arg(QString::number(difference.n),
                          difference.node.isEmpty() ? QCoreApplication::translate("Cluster", "the cluster") : nodeName(difference.node),
                          tell(difference.recorded), tell(difference.replayed)));
}
Error replayEndsBefore(std::uint64_t n)
{
    return replayError(QCoreApplication::translate("Cluster", "The recording ends before event %1.").arg(n));
}

} // namespace raft::cluster::text
