// SPDX-License-Identifier: MIT
#include "raftcore/node/operations/operatorlog.h"

#include "raftcore/files/terminaltext.h"

#include <QDir>

namespace raft {

namespace {

constexpr Duration repeatInterval = std::chrono::minutes(1);
constexpr std::size_t maxTopics =
    64; // in that interval, so that datagrams from many addresses cannot flood the log

QString nameOf(const NodeId& node)
{
    return QString::fromStdString(node.toString());
}

QString namesOf(const std::vector<NodeId>& nodes)
{
    QStringList names;
    for (const NodeId& node : nodes)
        names += nameOf(node);
    return names.join(QLatin1String(", "));
}

qlonglong millisecondsOf(Duration duration)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

} // namespace

OperatorLog::OperatorLog(const NodeId& self, Sink sink) : m_self(nameOf(self)), m_sink(std::move(sink)) { }

bool OperatorLog::isDue(Time now, const std::string& topic)
{
    std::erase_if(m_writtenAt, [now](const auto& written) { return now - written.second >= repeatInterval; });
    return m_writtenAt.size() < maxTopics && m_writtenAt.emplace(topic, now).second;
}

void OperatorLog::write(const QString& line)
{
    const std::string text = (m_self + QLatin1String(": ") + line).toStdString();
    const std::scoped_lock lock(m_mutex);
    if (m_sink)
        m_sink(text);
    else
        qWarning("%s", text.c_str());
}

void OperatorLog::rejected(Time now, const UdpAddress& from, const wire::Rejection& rejection)
{
    const std::string cause(wire::toString(rejection.cause));
    if (!isDue(now, cause + from.toString().toStdString()))
        return;
    QString line =
        tr("Rejected a datagram from %1 (%2: %3).")
            .arg(from.toString(), QString::fromStdString(cause), QString::fromStdString(rejection.detail));
    if (rejection.cause == wire::Cause::BadMac)
        line += u' '
            + tr("Give all members the same key. Members without one must all run under one user, and be "
                 "of release 0.10.0 or later.");
    else if (rejection.cause == wire::Cause::WrongReceiver)
        line += u' ' + tr("The sender has this node's address for another member.");
    write(line);
}

void OperatorLog::wrongAddress(Time now, const NodeId& sender, const UdpAddress& from,
                               const UdpAddress& expected)
{
    if (isDue(now, "address " + sender.toString()))
        write(tr("Rejected a datagram from %1 at %2, because this node knows %1 at %3.")
                  .arg(nameOf(sender), from.toString(), expected.toString())
              + u' '
              + tr("If %1 has moved, restart every member with movedMembers %1=%2.")
                    .arg(nameOf(sender), from.toString()));
}

void OperatorLog::unproven(Time now, const NodeId& member, bool hasLeader)
{
    QString line = tr("Rejected %1, because this node cannot prove that their two logs belong together. One "
                      "of the two has been away for very many terms, or was left out of a restore.")
                       .arg(nameOf(member));
    if (hasLeader)
        line += u' '
            + tr("Move the files of %1 to a safe place, and start it with lostFile.").arg(nameOf(member));
    if (isDue(now, line.toStdString()))
        write(line);
}

void OperatorLog::ownAddressDiffers(Time now, const UdpAddress& known, const UdpAddress& own)
{
    if (isDue(now, "own address"))
        write(tr("This node hears no leader. It runs at %1, but the members know it at %2.")
                  .arg(own.toString(), known.toString())
              + u' '
              + tr("If %1 has moved, restart every member with movedMembers %1=%2.")
                    .arg(m_self, own.toString()));
}

void OperatorLog::noMember(Time now, const NodeId& sender, const UdpAddress& from)
{
    if (isDue(now, "member " + sender.toString()))
        write(tr("Rejected a datagram from %1 at %2, because it is not a member yet, or was removed.")
                  .arg(nameOf(sender), from.toString()));
}

void OperatorLog::earlierRelease(Time now, const NodeId& sender, const UdpAddress& from)
{
    if (isDue(now, "release " + sender.toString()))
        write(tr("Rejected %1 at %2, because it runs a release before 0.9.0. Stop all members, upgrade them, "
                 "and start them again.")
                  .arg(nameOf(sender), from.toString()));
}

void OperatorLog::otherCluster(Time now, const NodeId& sender, const UdpAddress& from)
{
    if (isDue(now, "cluster " + sender.toString()))
        write(tr("Rejected %1 at %2, because its file belongs to another cluster than this node's.")
                  .arg(nameOf(sender), from.toString()));
}

void OperatorLog::otherFounders(Time now, const NodeId& sender, const UdpAddress& from)
{
    if (isDue(now, "founders " + sender.toString()))
        write(tr("Rejected %1 at %2, because it was started with other founders than this node.")
                  .arg(nameOf(sender), from.toString()));
}

void OperatorLog::otherHistory(Time now, const NodeId& sender, const UdpAddress& from)
{
    if (isDue(now, "history " + sender.toString()))
        write(tr("Rejected %1 at %2, because its log does not fit this node's. One of the two was left out "
                 "of a "
                 "forced recovery or a restore.")
                  .arg(nameOf(sender), from.toString()));
}

void OperatorLog::lostDisk(Time now, const NodeId& sender)
{
    if (isDue(now, "disk " + sender.toString()))
        write(tr("%1 has another file than before. It is ignored until it begins to recover.")
                  .arg(nameOf(sender)));
}

void OperatorLog::moved(Time now, const NodeId& member, const UdpAddress& to)
{
    if (isDue(now, "moved " + member.toString()))
        write(tr("%1 has a newer log and a new address, %2. This node answers it there.")
                  .arg(nameOf(member), to.toString()));
}

void OperatorLog::silent(const NodeId& member, const UdpAddress& address)
{
    write(tr("%1 does not answer at %2. It may be down or cut off, have another address or key, or not know "
             "this node as a member.")
              .arg(nameOf(member), address.toString()));
}

void OperatorLog::answersAgain(const NodeId& member)
{
    write(tr("%1 answers again.").arg(nameOf(member)));
}

void OperatorLog::ownDiskLost(const NodeId& witness)
{
    write(tr("%1 knows this node with another file, or with none. This node recovers, and has no vote until "
             "then.")
              .arg(nameOf(witness)));
}

void OperatorLog::ownDiskOutdated(const NodeId& witness)
{
    write(tr("%1 knows a later state of this node, so its file is an older copy. This node recovers, and has "
             "no vote until then.")
              .arg(nameOf(witness)));
}

void OperatorLog::restoredFileTaken()
{
    write(
        tr("This node recovers because of restoredFile, and has no vote until then. Leave that option out at "
           "the next start."));
}

void OperatorLog::sourceOfOtherName(const std::string& cluster)
{
    write(tr("Warning: the source of this restore is from a cluster named %1. Check that it ran the same "
             "state machine.")
              .arg(QString::fromStdString(cluster)));
}

void OperatorLog::entriesLacking(const NodeId& sender, Index first, Index last)
{
    write(tr("Warning: the snapshot of %1 has none of the entries %2 to %3, because an earlier release has "
             "discarded them. This node keeps its entries before %2.")
              .arg(nameOf(sender), QString::number(first.value()), QString::number(last.value())));
}

void OperatorLog::snapshotLacksEntries(Time now, const NodeId& sender)
{
    if (isDue(now, "snapshot " + sender.toString()))
        write(
            tr("This node refuses the snapshot of %1, which lacks entries that must be kept. It stays behind "
               "until another member leads. If only %1 has run with the option stateMachine, start it "
               "without that option, with a new file and lostFile.")
                .arg(nameOf(sender)));
}

void OperatorLog::machinesDiffer(Time now, const NodeId& member, bool hasOwnMachine)
{
    if (isDue(now, "machine"))
        write(tr("%1 has the option stateMachine, and %2 does not. Give all members the same one. Until "
                 "then, this node takes no snapshots.")
                  .arg(hasOwnMachine ? m_self : nameOf(member), hasOwnMachine ? nameOf(member) : m_self));
}

void OperatorLog::storeKeepsEntries(Time now, std::uint64_t bytes, std::uint64_t limit)
{
    if (isDue(now, "store"))
        write(tr("This cluster was founded as a key-value store. It keeps every entry, and refuses appends "
                 "once it is full. It has %1 of %2 bytes. Give all members a stateMachine that returns a "
                 "KeyValueMachine, or give them plainLog if the cluster is meant to be a log.")
                  .arg(bytes)
                  .arg(limit));
}

void OperatorLog::plainLogAwaitsMachine(Time now, const NodeId& member)
{
    if (isDue(now, "plain log machine"))
        write(tr("The cluster is not a plain log yet, because %1 has the option stateMachine. Remove that "
                 "option there, or start this node without plainLog.")
                  .arg(nameOf(member)));
}

void OperatorLog::plainLogAwaitsEmptyStore(Time now, const std::function<std::string()>& firstKey)
{
    if (isDue(now, "plain log store"))
        write(tr("The cluster is not a plain log yet, because its store has keys, such as %1. Delete them "
                 "with del, or start this node without plainLog.")
                  .arg(QString::fromStdString(wire::printable(firstKey()))));
}

void OperatorLog::foundingWaits(Time now, const std::vector<NodeId>& awaited)
{
    const QString line =
        tr("This node has no data, and founds a cluster only when all founders have said that they are new. "
           "It waits for %1. A founder with lostFile, or the option joins, is not new.")
            .arg(namesOf(awaited));
    if (isDue(now, line.toStdString()))
        write(line);
}

void OperatorLog::founded(const std::string& identity, const QString& file)
{
    write(tr("Founded the new cluster %1 in %2.")
              .arg(QString::fromStdString(identity), QDir::toNativeSeparators(file)));
}

void OperatorLog::soleVoterRecovers(Time now)
{
    if (isDue(now, "sole voter"))
        write(tr("This node cannot recover, because its file names no other voter. If members were added "
                 "later, start them. Otherwise stop this node, and restore a new cluster from its file, with "
                 "lostFile."));
}

void OperatorLog::lostFileIgnored()
{
    write(tr("The option lostFile is ignored, because this node has a whole file. If that file is an older "
             "copy, stop the node now and start it with restoredFile."));
}

void OperatorLog::recoveryWaits(Time now, const std::vector<NodeId>& absent,
                                const std::optional<NodeId>& newestLog)
{
    QStringList sentences{tr("This node cannot recover, because it hears no leader.")};
    if (!absent.empty())
        sentences += tr("First start these members if they still have their files, because they may hold the "
                        "newest writes: %1.")
                         .arg(namesOf(absent));
    sentences +=
        tr("Members that were added later may hold newer writes too, and this node may not know them.");
    sentences += newestLog ? tr("If most members have lost their files, stop all nodes and restore a new "
                                "cluster from the file of %1, because no running member has "
                                "a newer log.")
                                 .arg(nameOf(*newestLog))
                           : tr("If most members have lost their files, stop all nodes and restore a new "
                                "cluster from the file with the newest log.");
    // Other advice is worth a line at once.
    const QString line = sentences.join(u' ');
    if (isDue(now, line.toStdString()))
        write(line);
}

void OperatorLog::strangersRun(Time now, const std::vector<NodeId>& strangers)
{
    if (isDue(now, "strangers"))
        write(tr("There is no leader that this node accepts, and these running members have another history "
                 "or belong to another cluster: %1. If they serve without this node, read their logs first. "
                 "Otherwise start the remaining members. If that does not help, choose whose data to keep, "
                 "stop all nodes, and restore a new cluster from the file of a node that has that data.")
                  .arg(namesOf(strangers)));
}

void OperatorLog::noDataHeard(Time now)
{
    if (isDue(now, "no data"))
        write(
            tr("This node cannot recover, because it hears no member that has data. Start the other members, "
               "including those that were added later, or restore a new cluster from a backup."));
}

void OperatorLog::recovered()
{
    write(tr("This node has caught up and is no longer recovering."));
}

void OperatorLog::endForcing(const QString& line)
{
    write(line + u' '
          + tr("Leave forceRecovery out at the next start, because it could lose writes after a later "
               "failure."));
}

void OperatorLog::forced(Term lastTerm, Index lastIndex)
{
    if (lastIndex.isZero())
        return endForcing(tr(
            "Warning: this node forces a recovery with an empty log, so the cluster begins without any data. "
            "If you meant to restore a backup, stop all nodes and check the backup's name and place."));
    endForcing(tr("Forced recovery with this node's log, which ends at index %1 in term %2. If this node is "
                  "elected, entries that only other nodes have are lost.")
                   .arg(lastIndex.value())
                   .arg(lastTerm.value()));
}

void OperatorLog::cannotForce()
{
    endForcing(tr("This node cannot force a recovery, because it has not joined a cluster yet."));
}

void OperatorLog::forcingByNonMember()
{
    endForcing(
        tr("forceRecovery is refused, because this node is not a member of its cluster. If no member has "
           "a file left, restore a new cluster from this node's file."));
}

void OperatorLog::forcingWaits(Time now, const std::vector<NodeId>& unfit)
{
    QString line =
        tr("The forced recovery waits until a majority of the voters is running. Start those that have "
           "lost their files with lostFile.");
    if (!unfit.empty())
        line += u' '
            + tr("These members do not count, because their logs do not fit this node's: %1. To go on "
                 "without their data, move their files to a safe place and start them with lostFile.")
                  .arg(namesOf(unfit));
    if (isDue(now, line.toStdString()))
        write(line);
}

void OperatorLog::forcingRepeated(Time now)
{
    if (isDue(now, "repeated"))
        endForcing(tr("The forced recovery waits until all voters are running, because the previous start "
                      "had forceRecovery too. If a voter is gone for good, stop all nodes, and restore a new "
                      "cluster from the file with the newest log."));
}

void OperatorLog::forcingIgnored()
{
    endForcing(tr("forceRecovery is ignored, because the cluster has a leader."));
}

void OperatorLog::forcingRefused(const NodeId& newer)
{
    endForcing(
        tr("forceRecovery is refused, because %1 is running and has a newer log. Start all members "
           "that still have their files. If the cluster then finds no leader, stop all nodes, and restore a "
           "new cluster from the file of %1, or from this node's if you want to give up the newer writes.")
            .arg(nameOf(newer)));
}

void OperatorLog::forcingSuperseded(Time now, const NodeId& member)
{
    if (isDue(now, "superseded " + member.toString()))
        write(tr("This node gives up a forced recovery that has not finished, because %1 has a newer log or "
                 "takes part in another one.")
                  .arg(nameOf(member)));
}

void OperatorLog::removed()
{
    write(tr("This node has been removed from the cluster. Stop it."));
}

void OperatorLog::stalled(Duration limit)
{
    write(
        tr("One step has blocked this node for more than %1 ms. The other members may now treat it as down.")
            .arg(millisecondsOf(limit)));
}

void OperatorLog::resumed()
{
    write(tr("This node is no longer blocked."));
}

void OperatorLog::slowStep(Time now, Duration step)
{
    if (isDue(now, "step"))
        write(tr("This node took %1 ms for one step. Requests can time out meanwhile.")
                  .arg(millisecondsOf(step)));
}

void OperatorLog::slowRequests(Time now, Duration wait)
{
    if (isDue(now, "requests"))
        write(tr("A request has waited %1 ms for this node's steps. Requests can time out meanwhile.")
                  .arg(millisecondsOf(wait)));
}

void OperatorLog::diskStalled(Time now, Duration since, bool isNews)
{
    if (isDue(now, "own disk") || isNews)
        write(tr("This node's disk has finished no write for %1 ms. Until it does, the node cannot vote or "
                 "acknowledge entries. Check the disk.")
                  .arg(millisecondsOf(since)));
}

void OperatorLog::diskResumed()
{
    write(tr("This node's disk writes again."));
}

void OperatorLog::givesWay(Time now, const NodeId& successor, bool isForDisk)
{
    const QString line = isForDisk
        ? tr("This node hands the leadership to %1, because its disk does not answer.")
        : tr("This node hands the leadership to %1, because it is too slow.");
    if (isDue(now, line.toStdString() + successor.toString()))
        write(line.arg(nameOf(successor)));
}

void OperatorLog::callbackThrew(const std::string& exception)
{
    write(tr("A callback or a subscriber has thrown an exception: %1")
              .arg(QString::fromStdString(files::printable(exception))));
}

std::string OperatorLog::threw(const std::string& exception)
{
    return tr("An exception has ended a step of this node or its state machine: %1")
        .arg(QString::fromStdString(files::printable(exception)))
        .toStdString();
}

std::string OperatorLog::withRescue(const std::string& error)
{
    return error + ' '
        + tr("The node takes no more writes. Do not end its program yet: backUp() can still save what it "
             "holds.")
              .toStdString();
}

std::string OperatorLog::couldFoundAgain()
{
    return tr("Start this node with the option joins. It is the only founder of a cluster that has grown, so "
              "it would found "
              "an empty cluster if it lost its file.")
        .toStdString();
}

void OperatorLog::stopped(const std::string& reason)
{
    write(tr("This node has stopped. %1").arg(QString::fromStdString(reason)));
}

// A node cannot know which of two sets of data its operator wants, so it names the way to each.
std::string OperatorLog::withChoice(const QString& problem, const NodeId& leader)
{
    const QStringList sentences{
        problem, tr("Do not delete this node's files, because they may be the only copy of their data."),
        tr("To go on with this node's data, stop all nodes, and restore a new cluster from this node's "
           "file."),
        tr("To go on with the data of %1, move this node's files to a safe place and start it with lostFile.")
            .arg(nameOf(leader))};
    return sentences.join(u' ').toStdString();
}

std::string OperatorLog::strayFile(const NodeId& leader)
{
    return withChoice(
        tr("This node's file belongs to another cluster than the one that %1 leads.").arg(nameOf(leader)),
        leader);
}

std::string OperatorLog::strayHistory(const NodeId& leader, bool wasForced)
{
    const QString problem = wasForced
        ? tr("The cluster that %1 leads was restarted by a forced recovery, without this node's newest "
             "entries.")
        : tr("The cluster that %1 leads has gone on without this node's newest entries, as after a forced "
             "recovery or the restore of an older file.");
    return withChoice(problem.arg(nameOf(leader)), leader);
}

std::string OperatorLog::strayEntries(const NodeId& leader, Index first)
{
    return withChoice(
        tr("The leader %1 has another entry at index %2 than this node has committed, as after a "
           "forced recovery at a node with an older log.")
            .arg(nameOf(leader), QString::number(first.value())),
        leader);
}

std::string OperatorLog::strayWithoutData(const NodeId& leader)
{
    return tr("This node's file does not fit the cluster that %1 leads, and holds no data. Move the node's "
              "files away and start it with lostFile.")
        .arg(nameOf(leader))
        .toStdString();
}

std::string OperatorLog::strayFounders(const NodeId& leader)
{
    return tr("The cluster that %1 leads has other founders than this node's options name. Move the node's "
              "files "
              "to a safe place, and start it with the cluster's founders, or to join.")
        .arg(nameOf(leader))
        .toStdString();
}

std::string OperatorLog::oddMachine(bool hasOwnMachine, bool hasPlainLog)
{
    if (hasOwnMachine)
        return tr("This node has the option stateMachine, but its cluster has none, and keeps entries that "
                  "this "
                  "node would discard. Start it without stateMachine.")
            .toStdString();
    return (hasPlainLog
                ? tr("This node has the option plainLog, but its cluster has a state machine. Start it "
                     "with the cluster's stateMachine instead.")
                : tr("This node lacks the option stateMachine, which its cluster has. Start it with the "
                     "cluster's stateMachine."))
        .toStdString();
}

} // namespace raft
