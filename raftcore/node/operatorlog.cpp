// SPDX-License-Identifier: MIT
#include "raftcore/node/operatorlog.h"

namespace raft {

namespace {

constexpr Duration repeatInterval = std::chrono::minutes(1);
constexpr std::size_t maxTopics =
    64; // in that interval, so that datagrams from many addresses cannot flood the log

QString nameOf(const NodeId& node)
{
    return QString::fromStdString(node.toString());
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
        line += u' ' + tr("Give all members the same key.");
    else if (rejection.cause == wire::Cause::WrongReceiver)
        line += u' ' + tr("The sender has this node's address for another member.");
    write(line);
}

void OperatorLog::wrongAddress(Time now, const NodeId& sender, const UdpAddress& from,
                               const UdpAddress& expected)
{
    if (isDue(now, "address " + sender.toString()))
        write(tr("Rejected a datagram from %1 at %2, because this node knows %1 at %3.")
                  .arg(nameOf(sender), from.toString(), expected.toString()));
}

void OperatorLog::noMember(Time now, const NodeId& sender, const UdpAddress& from)
{
    if (isDue(now, "member " + sender.toString()))
        write(tr("Rejected a datagram from %1 at %2, because it is not a member yet, or was removed.")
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
    write(tr("%1 knows this node with another file. This node recovers, and has no vote until then.")
              .arg(nameOf(witness)));
}

void OperatorLog::ownDiskOutdated(const NodeId& witness)
{
    write(tr("%1 knows a later state of this node, so its file is an older copy. This node recovers, and has "
             "no vote until then.")
              .arg(nameOf(witness)));
}

void OperatorLog::recoveryWaits(Time now)
{
    if (isDue(now, "recovery"))
        write(tr("This node cannot recover, because it hears no leader. If most members have lost their "
                 "files, only a forced recovery restarts the cluster."));
}

void OperatorLog::recovered()
{
    write(tr("This node has caught up and is no longer recovering."));
}

void OperatorLog::forced(Term lastTerm, Index lastIndex)
{
    write(tr("Forced recovery with this node's log, which ends at index %1 in term %2. If this node is "
             "elected, entries that only other nodes have are lost.")
              .arg(lastIndex.value())
              .arg(lastTerm.value()));
}

void OperatorLog::cannotForce()
{
    write(tr("This node cannot force a recovery, because it has not joined a cluster yet."));
}

void OperatorLog::removed()
{
    write(tr("This node has been removed from the cluster. Stop it."));
}

void OperatorLog::stalled(Duration limit)
{
    write(tr("The state machine or a callback has blocked this node for more than %1 ms. The other members "
             "now treat it as down.")
              .arg(std::chrono::duration_cast<std::chrono::milliseconds>(limit).count()));
}

void OperatorLog::resumed()
{
    write(tr("This node is no longer blocked."));
}

void OperatorLog::stopped(const std::string& reason)
{
    write(tr("This node has stopped. %1").arg(QString::fromStdString(reason)));
}

std::string OperatorLog::strayFile(const NodeId& leader)
{
    return tr("This node's file belongs to another cluster than the one that %1 leads. To make the node a "
              "member of that cluster, move its files away and start it with lostFile.")
        .arg(nameOf(leader))
        .toStdString();
}

std::string OperatorLog::strayEntries(const NodeId& leader, Index first)
{
    return tr("The leader %1 has another entry at index %2 than this node has committed, as after a forced "
              "recovery at a node with an older log. Move this node's files away and start it with lostFile.")
        .arg(nameOf(leader), QString::number(first.value()))
        .toStdString();
}

std::string OperatorLog::strayFounders(const NodeId& leader)
{
    return tr("The cluster that %1 leads has other founders than this node's options name. Delete the node's "
              "files, and start it with the cluster's founders, or to join.")
        .arg(nameOf(leader))
        .toStdString();
}

} // namespace raft
