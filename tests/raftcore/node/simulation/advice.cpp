// SPDX-License-Identifier: MIT
// An operator who does what the nodes' messages say, and nothing else.
#include "tests/raftcore/node/simulation/operator.h"

#include <algorithm>

namespace raft::simulation {

namespace {

bool says(const std::string& message, std::string_view part)
{
    return message.find(part) != std::string::npos;
}

} // namespace

void Operator::mend(const Knowledge& known)
{
    const auto serves = [this](const Host* host) {
        return isWell(*host) && leader() != nullptr && host->status().leader == leader()->id();
    };
    for (const Time end = m_world.now() + 40s; !std::ranges::all_of(m_members, serves); m_world.run(100ms)) {
        require(m_world.now() < end, "no message says how to bring the cluster back");
        followAdvice(known);
    }
}

void Operator::followAdvice(const Knowledge& known)
{
    for (Host* host : Hosts(m_members)) { // A restore changes their order.
        while (!host->unread.empty()) {
            const std::string line = host->unread.front();
            host->unread.pop_front();
            followLine(*host, line, known);
        }
        if (host->failure)
            followStop(*host, known);
    }
}

void Operator::skipMessages()
{
    for (Host& host : m_world.hosts)
        host.unread.clear();
}

void Operator::followStop(Host& host, const Knowledge& known)
{
    const std::string message = *host.failure;
    note("The operator reads: " + message);
    if (&host == known.onlyCopy && says(message, "restore a new cluster from this node's file")) {
        if (m_dice.oneIn(2))
            return restoreAt(host, *host.file);
        note("The operator forces a recovery instead, as with earlier releases.");
        for (Host* other : allBut(host))
            m_world.kill(*other);
        for (Host* other : allBut(host))
            moveFilesAway(*other, known);
        restart(host);
        forceDeliberately(host);
    } else if (says(message, "start it with lostFile")) {
        moveFilesAway(host, known);
    } else {
        require(false, host.id().toString() + " stops without advice: " + message);
    }
}

void Operator::followLine(Host& host, const std::string& line, const Knowledge& known)
{
    if (says(line, "start it with restoredFile") && &host == known.restored) {
        note("The operator reads: " + line);
        host.options.restoredFile = true;
        restart(host);
    } else if (says(line, "Leave that option out")) {
        host.options.restoredFile = false;
    } else if ((says(line, "First start these members") || says(line, "Start the other members"))
               && startThoseWithFiles()) {
        note("The operator has read: " + line);
        return skipMessages();
    }
    if (says(line, "If members were added later, start them") && startThoseWithFiles())
        return skipMessages();
    const std::size_t unfit = line.find("These members do not count");
    for (Host* member : Hosts(m_members)) {
        const std::string id = ' ' + member->id().toString();
        if (unfit != std::string::npos
            && (says(line.substr(unfit), id + ',') || says(line.substr(unfit), id + '.')))
            moveFilesAway(*member, known);
        if (says(line, "cannot prove") && says(line, "Move the files of" + id + ' ')) {
            note("The operator reads: " + line);
            moveFilesAway(*member, known);
        }
        if (says(line, "restore a new cluster from the file of" + id + ',') && member->file) {
            note("The operator reads: " + line);
            if (m_dice.oneIn(2))
                return restoreAt(*member, *member->file);
            note("The operator forces a recovery instead, as with earlier releases.");
            forceDeliberately(*member);
        }
    }
    const auto isAdvised = [&line](const auto& move) {
        return says(line,
                    "movedMembers " + move.first.toString() + '=' + move.second.toString().toStdString());
    };
    if (host.options.movedMembers.empty() && std::ranges::any_of(known.moved, isAdvised)) {
        note("The operator reads: " + line);
        for (Host* member : m_members) {
            member->options.movedMembers = known.moved;
            restart(*member);
        }
    }
}

void Operator::moveFilesAway(Host& host, const Knowledge& known)
{
    require(&host != known.onlyCopy, "the advice leads to the loss of the only copy");
    host.cluster = m_cluster;
    giveNewFile(host);
}

bool Operator::startThoseWithFiles()
{
    bool hasStarted = false;
    for (Host* host : m_members) {
        hasStarted = hasStarted || (!host->process && host->file);
        if (host->file)
            m_world.start(*host);
    }
    return hasStarted;
}

} // namespace raft::simulation
