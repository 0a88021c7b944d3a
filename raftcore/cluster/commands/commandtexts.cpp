// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/commandtexts.h"

#include "raftcore/text/text.h"

namespace raft::cluster::text {

namespace {

Text name(const NodeId& node) { return Text(node.toString()); }
Error error(const Text& text) { return Error{text.toStdString()}; }

} // namespace

Error unknownNode(const NodeId& node)
{
    return error(translate("Cluster", "There is no node %1 in this cluster.").arg(name(node)));
}
Error nameOfDataCenter(const NodeId& node)
{
    return error(translate("Cluster", "%1 is a data center, so it cannot be the name of a new node.").arg(name(node)));
}
Error nodeDoesNotLead(const NodeId& node)
{
    return error(translate("Cluster", "%1 is not a leader.").arg(name(node)));
}
Error leaderCannotStand(const NodeId& node)
{
    return error(translate("Cluster", "%1 is a leader, so it does not stand for election.").arg(name(node)));
}
Error diskIsStalled(const NodeId& node)
{
    return error(translate("Cluster", "The disk of %1 is already stalled.").arg(name(node)));
}
Error noSuchOldPacket(const NodeId& node, std::uint64_t packet)
{
    return error(translate("Cluster", "Packet %1 is not a recent message to %2.").arg(packet, name(node)));
}
Error moveIsPlaying()
{
    return error(translate("Cluster", "A move must wait until all nodes are up and no packet is in flight."));
}
Error moveNeedsOwnNodes()
{
    return error(translate("Cluster", "Only Raftarium's own nodes can make a move."));
}
Error nodeIsUp(const NodeId& node)
{
    return error(translate("Cluster", "%1 is already running.").arg(name(node)));
}
Error nodeExists(const NodeId& node)
{
    return error(translate("Cluster", "A node named %1 already exists.").arg(name(node)));
}
Error nodeIsStarting(const NodeId& node)
{
    return error(translate("Cluster", "%1 is still starting.").arg(name(node)));
}
Error nodeIsDown(const NodeId& node)
{
    return error(translate("Cluster", "%1 is down.").arg(name(node)));
}
Error nodeIsPaused(const NodeId& node)
{
    return error(translate("Cluster", "%1 is paused.").arg(name(node)));
}
Error nodeIsNotPaused(const NodeId& node)
{
    return error(translate("Cluster", "%1 is not paused.").arg(name(node)));
}
Error noLeader()
{
    return error(translate("Cluster", "There is no leader right now."));
}
Error noTransfer(const NodeId& leader)
{
    return error(translate("Cluster", "The leader, %1, is not transferring leadership.").arg(name(leader)));
}
Error noLeaderToForget(const NodeId& node)
{
    return error(translate("Cluster", "%1 has no leader to forget.").arg(name(node)));
}
Error nothingToSnapshot(const NodeId& node)
{
    return error(translate("Cluster", "%1 has applied no new entries, so there is nothing to snapshot.").arg(name(node)));
}
Error noPartition()
{
    return error(translate("Cluster", "“Minority” and “majority” can only be chosen during a partition."));
}
Error noNodeMatches(const NodeId& selector)
{
    return error(translate("Cluster", "No node matches “%1” right now.").arg(name(selector)));
}
Error severalNodesMatch(const NodeId& selector)
{
    return error(translate("Cluster", "“%1” matches several nodes, but this command takes only one.").arg(name(selector)));
}
Error unknownSetting(const std::string& setting)
{
    return error(translate("Cluster", "There is no timer or limit named “%1”.").arg(Text(setting)));
}
Error roundsNeedInterval()
{
    return error(translate("Cluster", "A number of rounds (“times”) also needs a repeat interval (“every”)."));
}
Error badRepeatInterval()
{
    return error(translate("Cluster", "The repeat interval must be between 1 ms and one hour."));
}
Error repeatNeedsEnd()
{
    return error(translate("Cluster", "A repeating fault needs a duration (“for”) that is shorter than its interval (“every”)."));
}
Error noNodeIsUp()
{
    return error(translate("Cluster", "No node is running."));
}
Error noSuchFault(std::uint64_t id)
{
    return error(translate("Cluster", "Fault %1 is not active.").arg(id));
}
Error notAWorldFault()
{
    return error(translate("Cluster", "Use the command “kill” or “pause-node”, or give this fault a duration."));
}
Error badProbability()
{
    return error(translate("Cluster", "A probability must be between 0% and 100%."));
}
Error sameNode(const NodeId& node)
{
    return error(translate("Cluster", "There is no link from %1 to itself.").arg(name(node)));
}
Error packetHasEnded()
{
    return error(translate("Cluster", "That packet is no longer in flight."));
}
Error packetHasArrived()
{
    return error(translate("Cluster", "That packet has already left its link, so it can only be dropped."));
}
Error packetIsNotHeld()
{
    return error(translate("Cluster", "That packet is not held."));
}
Error packetIsForgotten()
{
    return error(translate("Cluster", "That packet is too old. Only recent packets can be sent again."));
}
Error badReordering(std::uint64_t most)
{
    return error(translate("Cluster", "A packet can be overtaken by 1 to %1 packets, and must wait between 1 µs and one hour.").arg(most));
}
Error nothingToAppend()
{
    return error(translate("Cluster", "There is nothing to append."));
}
Error tooMuchHeld(const std::string& client)
{
    return error(translate("Cluster", "Client “%1” has too many commands waiting for its session to open.")
                     .arg(Text(client)));
}
Error tooManyRetries(std::uint64_t most)
{
    return error(translate("Cluster", "A request can be retried at most %1 times.").arg(most));
}
Error noSuchRequest(const std::string& client, std::uint64_t serial)
{
    return error(translate("Cluster", "Client “%1” has no request %2 to retry.")
                     .arg(Text(client), serial));
}
Error badStream()
{
    return error(translate("Cluster", "A stream can send between 0 and 100,000 entries per second."));
}
Error badRate(double slowest, double fastest)
{
    return error(translate("Cluster", "The rate must be between %1 and %2.").arg(Text::shortDecimal(slowest, 6), Text::shortDecimal(fastest, 6)));
}
Error noRequestWaits(const std::string& client, std::uint64_t serial)
{
    return error(translate("Cluster", "Client “%1” is not waiting for a reply to request %2.")
                     .arg(Text(client), serial));
}
Error badTimeout()
{
    return error(translate("Cluster", "An election timeout must be between 1 µs and one hour."));
}
Error badDuration()
{
    return error(translate("Cluster", "The duration must be between 1 µs and one hour."));
}
Error badDrift()
{
    return error(translate("Cluster", "A clock rate must be between 50% and 200%."));
}
Error badWriteCount()
{
    return error(translate("Cluster", "A disk must be rolled back by at least one write."));
}
Error tooFarBack(std::size_t writes)
{
    return error(translate("Cluster", "Only the last %1 writes of this disk can be rolled back.").arg(writes));
}
Error tornOnlyInLab()
{
    return error(translate("Cluster", "Only in the Lab: a real database never writes part of a transaction."));
}
Error lieOnlyInLab()
{
    return error(translate("Cluster", "Only in the Lab: a real disk cannot be made to lose durable writes."));
}
Error rollBackOnlyInLab()
{
    return error(translate("Cluster", "Only in the Lab: a real database does not keep its earlier states."));
}
Error rotOnlyInLab()
{
    return error(translate("Cluster", "Only in the Lab: a real database could not be repaired afterward."));
}
Error needsKey(const std::string& address)
{
    return error(translate("Cluster", "%1 is not a loopback address, so listening on it requires a key.")
                     .arg(Text(address)));
}
Error needsOwnAddress(const std::string& address)
{
    return error(translate("Cluster", "Packets cannot be sent to %1. Use one of this machine's own addresses.")
                     .arg(Text(address)));
}
Error badNodeCount(std::size_t most)
{
    return error(translate("Cluster", "A cluster must have between 1 and %1 nodes.").arg(most));
}
Error tooFewFiles(std::size_t needed, std::size_t limit)
{
    return error(translate("Cluster", "This cluster needs %1 open files, but the limit is %2. Raise it with ulimit -n, start fewer nodes, or use the Lab.").arg(needed, limit));
}
Error badTimeouts()
{
    return error(translate(
        "Cluster", "The heartbeat interval must be shorter than the minimum election timeout, which must not exceed the maximum. Timers and flow control limits must be greater than 0."));
}
Error notOnDisk()
{
    return error(translate("Cluster", "This cluster keeps its disks in memory, so it cannot be saved."));
}
Error strangerOnDisk(const NodeId& node, const NodeId& stranger)
{
    return error(translate("Cluster", "The disk of %1 lists %2 as a member, but there is no node %2 in this cluster.")
                     .arg(name(node), name(stranger)));
}

} // namespace raft::cluster::text
