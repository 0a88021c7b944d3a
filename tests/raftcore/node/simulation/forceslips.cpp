// SPDX-License-Identifier: MIT
// Slips in forcing a recovery. None of them may cost a write that a running member holds.
#include "tests/raftcore/node/simulation/operator.h"

#include <algorithm>

namespace raft::simulation {

// No member has a vote. The recovery is forced at one with an older, an empty or an equal log, or at all of them.
bool Operator::forceCarelessly()
{
    if (m_members.size() < 3)
        return false;
    Host& best = *m_dice.pick(m_members);
    Host& other = *m_dice.pick(allBut(best));
    const File backup = *other.file;
    m_clients.setBusy(false);
    const std::string keepsake = writeKeepsake();
    for (Host* host : m_members)
        m_world.kill(*host);
    m_clients.forget();
    m_world.run(100ms);
    const bool areEqual = m_dice.oneIn(2), isEverywhere = m_dice.oneIn(2);
    for (Host* host : m_members) {
        host->log.clear();
        if (!areEqual && host == &other)
            host->file = backup;
        if (host != &best && m_dice.oneIn(3)) {
            giveNewFile(*host);
        } else {
            host->file->restored.hasForgotten = true;
            m_world.start(*host);
        }
    }
    m_world.run(20ms);
    const bool isOlder = other.status().lastIndex < best.status().lastIndex;
    // Nodes that are parted just then still count each other as running, so each of them begins an epoch.
    const bool areParted = isEverywhere && m_dice.oneIn(2);
    m_world.run(areParted ? 300ms : 0ms);
    int side = 0;
    for (Host* host : areParted ? m_members : Hosts())
        host->side = ++side;
    for (Host* host : isEverywhere ? m_members : Hosts{&other}) {
        m_world.forceRecovery(*host);
        m_world.run(!areParted && m_dice.oneIn(4) ? 300ms : 0ms);
    }
    awaitLine({&other}, "Leave forceRecovery out");
    const bool hasJoined = other.log.find("has not joined a cluster") == std::string::npos;
    if (isOlder && hasJoined && !isEverywhere) // Otherwise a leader may come first.
        awaitLine({&other}, "forceRecovery is refused");
    m_world.run(areParted ? 1s : 0s);
    const bool hasRestarts = areParted && m_dice.oneIn(2);
    for (Host* host : areParted ? m_members : Hosts()) {
        host->side = 0;
        if (hasRestarts && m_dice.oneIn(2))
            restart(*host);
    }
    if (!isEverywhere || hasRestarts)
        mend({.onlyCopy = &best});
    requireKeepsake(keepsake);
    m_clients.setBusy(true);
    return true;
}

// A node with an older log begins an epoch, and is cut off before its first commit. Then the newer logs return.
bool Operator::interruptForce()
{
    if (m_members.size() < 3)
        return false;
    Host& behind = *m_dice.pick(m_members);
    m_world.kill(behind);
    requireService(allBut(behind));
    m_clients.setBusy(false);
    const std::string keepsake = writeKeepsake();
    for (Host* host : m_members)
        m_world.kill(*host);
    m_clients.forget();
    m_world.run(100ms);
    Hosts kept = allBut(behind), lost;
    while (lost.size() < m_members.size() / 2) {
        lost.push_back(m_dice.pick(kept));
        std::erase(kept, lost.back());
        giveNewFile(*lost.back());
    }
    m_world.start(behind);
    const std::uint64_t epoch = behind.status().epoch;
    const Index lastIndex = behind.file->restored.log.lastIndex();
    forceDeliberately(behind);
    await([&] { return behind.status().epoch > epoch; }, "a forced recovery does not begin");
    const auto isElected = [&] { return behind.status().lastIndex > lastIndex; };
    if (m_dice.oneIn(3)) { // It is elected unseen, so it cannot return to the former epoch.
        await(isElected, "the forced node is not elected");
        behind.side = 1;
        for (Host* host : kept)
            m_world.start(*host);
        forceDeliberately(*kept.front());
        // A member that has got its first entry cannot return either, and the messages say what to do with it.
        skipMessages();
        for (int round = 0; round < 40; ++round, m_world.run(100ms))
            followAdvice({.onlyCopy = kept.front()});
        requireService(allBut(behind));
        behind.side = 0;
        skipMessages();
        mend({.onlyCopy = kept.front()});
        requireKeepsake(keepsake);
        m_clients.setBusy(true);
        return true;
    }
    for (Host* host : lost)
        host->side = 1;
    m_world.run(200ms);
    const bool isRestarted = m_dice.oneIn(2);
    if (isRestarted)
        restart(behind);
    for (Host* host : kept)
        m_world.start(*host);
    m_world.run(500ms);
    for (Host* host : lost)
        host->side = 0;
    skipMessages();
    // The intact majority needs no help, unless the forced node still runs, and so recovers, or has just been elected.
    if (!isRestarted || isElected() || m_members.size() % 2 == 0)
        mend({.onlyCopy = kept.front()});
    requireKeepsake(keepsake);
    m_clients.setBusy(true);
    return true;
}

// The backup is not where the operator thinks. Then a node of that empty cluster meets the real one.
bool Operator::forceEmptyLog()
{
    const auto isFounder = [this](const Host* host) {
        return !host->options.joins && !host->wasAdded && host->options.members.size() == m_members.size();
    };
    if (m_members.size() < 3 || !std::ranges::all_of(m_members, isFounder))
        return false;
    const std::string keepsake = writeKeepsake();
    m_clients.setBusy(false);
    std::map<Host*, File> files;
    for (Host* host : m_members) {
        m_world.kill(*host);
        files.emplace(host, *host->file);
        host->log.clear();
    }
    m_clients.forget();
    m_world.run(2s); // for late packets
    for (Host* host : m_members)
        giveNewFile(*host);
    Host& empty = *m_dice.pick(m_members);
    m_world.forceRecovery(empty);
    awaitLine({&empty}, "forces a recovery with an empty log");
    await([&] { return !empty.status().identity.empty(); }, "a forced recovery fails");
    m_world.run(2s);
    require(std::ranges::all_of(m_members, [this](const Host* host) { return isWell(*host); }),
            "a forced recovery does not last");
    for (Host* host : m_members)
        m_world.kill(*host);
    m_clients.forget();
    m_world.run(2s);
    const bool hasSnapshot = empty.file->restored.snapshot != nullptr;
    for (Host* host : allBut(empty))
        host->file = files.at(host);
    for (Host* host : m_members)
        m_world.start(*host);
    await([&] { return empty.failure.has_value(); }, "the node of the empty cluster does not stop");
    require(hasSnapshot || empty.failure->find("holds no data") != std::string::npos,
            "a node without data says: " + *empty.failure);
    skipMessages();
    mend({});
    requireKeepsake(keepsake);
    m_clients.setBusy(true);
    return true;
}

} // namespace raft::simulation
