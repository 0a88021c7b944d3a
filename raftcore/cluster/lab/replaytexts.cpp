// SPDX-License-Identifier: MIT
#include "raftcore/cluster/lab/replaytexts.h"

#include "raftcore/text/text.h"
#include "raftcore/trace/file.h"

#include <algorithm>

namespace raft::cluster::text {

namespace {

Text nodeName(const NodeId& node) { return Text(node.toString()); }
Error replayError(const Text& text) { return Error{text.toStdString()}; }

Text tell(const std::optional<trace::EventBody>& body)
{
    if (!body)
        return translate("Cluster", "nothing");
    std::string line = trace::toJson(*body);
    std::replace(line.begin(), line.end(), '\n', ' ');
    line.erase(std::unique(line.begin(), line.end(), [](char a, char b) { return a == ' ' && b == ' '; }), line.end());
    return line;
}

} // namespace

Error replayOfImport()
{
    return replayError(translate(
        "Cluster", "This run was recorded by another program. Only Raftarium's own runs can be replayed."));
}
Error replayOfUnknownRule(const std::string& rule)
{
    return replayError(translate("Cluster", "The recording turns off the rule “%1”, which this version does not know.")
                     .arg(Text(rule)));
}
Error replayLacksCommands()
{
    return replayError(translate("Cluster", "The recording was made by an older version and does not contain the commands that were given."));
}
Error replayIsSilent()
{
    return replayError(translate("Cluster", "The replay is stuck: the cluster produces no more events."));
}
Error replayLacksSnapshot(const NodeId& node, Index index)
{
    return replayError(translate(
                     "Cluster", "%1 started with a snapshot up to entry %2 that was too large to record.")
                     .arg(nodeName(node), index.value()));
}
Error replayLacksEntries(const NodeId& node)
{
    return replayError(translate(
                     "Cluster", "%1 started with entries on its disk that are not in the recording.").arg(nodeName(node)));
}
Error replayLacksDisk(const NodeId& node)
{
    return replayError(translate(
                     "Cluster", "%1 started with a different disk, whose contents are not in the recording.").arg(nodeName(node)));
}
Error replayDiffers(const ReplayDifference& difference)
{
    return replayError(translate("Cluster", "Event %1 (%2): recorded %3, replayed %4")
                     .arg(Text::number(difference.n),
                          difference.node.isEmpty() ? translate("Cluster", "the cluster") : nodeName(difference.node),
                          tell(difference.recorded), tell(difference.replayed)));
}
Error replayEndsBefore(std::uint64_t n)
{
    return replayError(translate("Cluster", "The recording ends before event %1.").arg(n));
}

Error programDiffers(std::uint64_t n)
{
    return replayError(translate("Cluster", "Your program acted differently at event %1 when it ran again, so this run does not repeat. "
                                            "It may read files, or range over a map whose keys are pointers.").arg(n));
}

} // namespace raft::cluster::text
