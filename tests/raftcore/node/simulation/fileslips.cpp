// SPDX-License-Identifier: MIT
// Slips with files.
#include "tests/raftcore/node/simulation/oldfiles.h"
#include "tests/raftcore/node/simulation/operator.h"
#include "tests/raftcore/node/simulation/process.h"

#include <algorithm>

namespace raft::simulation {

// The cluster is set up again, and one member then gets its old file back. That happens after the first write, or during
// the first election. Then the others may just as well take themselves for members that have lost their files.
bool Operator::setUpAgain()
{
    if (m_members.size() < 3)
        return false;
    Host& stranger = *m_dice.pick(m_members);
    const bool isEarly = m_dice.oneIn(3);
    const Hosts others = allBut(stranger);
    m_world.kill(stranger);
    if (m_dice.oneIn(4))
        makeOld(*stranger.file, m_dice.pick(std::array{Release::WithoutHistories, Release::WithoutProofs}));
    const Host old = stranger;
    foundAgain();
    if (isEarly)
        m_world.run(m_dice.between(100ms, 400ms));
    else
        await([this] { return m_clients.hasAcknowledged(); }, "the new cluster does not serve");
    m_world.kill(stranger);
    stranger = old;
    note(stranger.id().toString() + " starts with its old file.");
    m_world.start(stranger);
    storm(1500ms);
    m_world.runUntil([this] { return m_clients.hasAcknowledged(); }, 3s);

    Hosts strays{&stranger};
    if (!m_clients.hasAcknowledged()) {
        foundAgain();
        return true;
    }
    Host& leader = awaitLeader();
    for (Host* host : others) {
        const auto isDecided = [&] {
            return host->failure || host->status().identity == leader.status().identity;
        };
        await(isDecided, host->id().toString() + " neither joins the new cluster nor stops");
        require(isEarly || !host->failure, host->id().toString() + " has stopped because of a stranger");
        if (host->failure)
            strays.push_back(host);
        else
            requireService({host});
    }
    await([&] { return stranger.failure.has_value(); }, "the node with the old file does not stop");
    require(stranger.failure->find("cluster") != std::string::npos
                && stranger.failure->find(" leads") != std::string::npos,
            "the node with the old file stops without the reason");
    for (Host* host : strays) {
        host->options.members = leader.options.members;
        host->options.joins = host->wasAdded = false;
        host->cluster = m_cluster;
        giveNewFile(*host);
    }
    return true;
}

bool Operator::addLoneNode()
{
    Host& lone = newJoiner();
    const NodeOptions joining = lone.options;
    lone.cluster = -static_cast<int>(m_ids);
    lone.options.members = {{lone.id(), lone.address()}};
    lone.options.joins = false;
    m_world.start(lone);
    for (std::size_t left = 1 + m_dice.below(5); left > 0; --left)
        m_world.submit(lone, AppendRequest{{"set alone 1"}, {}, {}}, [](const Answer&) { });
    m_world.run(500ms);
    lone.options = joining;
    m_world.kill(lone);
    if (m_dice.oneIn(3))
        makeOld(*lone.file, Release::WithoutIdentities);
    if (m_dice.oneIn(3)) // It does not even know the leader.
        lone.options.members.erase(awaitLeader().id());
    m_world.start(lone);
    m_world.run(m_dice.between(0ms, 1s));
    const bool isVoter = !m_dice.oneIn(3);
    const std::string result =
        outcome(*m_dice.pick(m_members), client::AddMember{lone.id(), lone.address(), isVoter});
    require(result.find("safe place and start it with a new file") != std::string::npos,
            "adding a lone node ends with '" + result + "'");
    requireHealth();
    m_world.kill(lone);
    if (m_members.size() >= 5)
        return true;
    lone.file.reset();
    lone.options = joining;
    lone.cluster = m_cluster;
    m_world.start(lone);
    add(lone);
    return true;
}

bool Operator::loseFile()
{
    Host& host = *m_dice.pick(m_members);
    beginStorm();
    m_world.run(m_dice.between(0ms, 1s));
    deleteFile(host);
    host.options.lostFile = host.options.members.size() == 1 || m_dice.oneIn(2);
    if (m_dice.oneIn(4))
        host.options.joins = true; // which is not meant for a member, but must do no harm
    note(host.id().toString() + " loses its file, and starts " + (host.options.lostFile ? "with" : "without")
         + " lostFile.");
    m_world.start(host);
    m_world.run(m_dice.between(0ms, 1500ms));
    endStorm();
    return true;
}

// This breaks an assumption, so the data is given up. But nothing may go wrong before, and the manual's remedy must work.
bool Operator::loseMostFiles()
{
    if (m_members.size() < 3)
        return false;
    Host& survivor = *m_dice.pick(m_members);
    const File backup = *survivor.file;
    const bool restoresCluster = m_dice.oneIn(2);
    m_world.run(1s);
    for (Host* host : restoresCluster ? m_members : Hosts())
        m_world.kill(*host);
    for (Host* host : allBut(survivor))
        giveNewFile(*host);
    if (restoresCluster)
        survivor.file = backup;
    restart(survivor);
    storm(1s);
    m_world.run(2s);
    require(leader() == nullptr, "a cluster that has lost most files elects a leader");
    m_clients.forget();
    note("Forced recovery at " + survivor.id().toString()
         + ", since this does not hold: " + std::string(mostFilesAreKept));
    forceDeliberately(survivor);
    return true;
}

// The recovery is forced at a node that lacks writes. The member that has applied them must not go on unnoticed.
bool Operator::forceWrongNode()
{
    if (m_members.size() != 3)
        return false;
    Host& lost = awaitLeader();
    Host& better = *allBut(lost).front();
    Host& behind = *allBut(lost).back();
    m_world.kill(behind);
    requireService({&lost, &better});
    m_world.run(200ms);
    m_clients.setBusy(false);
    better.side = 1; // Otherwise it might win the election.
    giveNewFile(lost);
    m_world.start(behind);
    m_world.run(3500ms);
    m_clients.forget();
    m_world.forceRecovery(behind);
    awaitLine({&behind}, "Forced recovery with this node's log");
    await([&] { return behind.status().role == Role::Leader && !lost.status().isRecovering; },
          "a forced recovery fails");
    std::erase(m_members, &better); // Until it stops, its clients may see the entries that were given up.
    m_clients.setBusy(m_dice.oneIn(2));
    m_world.run(m_dice.between(0ms, 1s));
    const Index applied = better.status().appliedIndex;
    better.side = 0;
    const auto isReplaced = [&] {
        return better.file->restored.log.firstIndex() > applied.next();
    }; // by the leader's snapshot
    await([&] { return better.failure || isReplaced(); },
          "a node with entries that were given up does not stop");
    m_members.push_back(&better);
    m_clients.setBusy(true);
    if (!better.failure)
        return true;
    require(better.failure->find("forced recovery") != std::string::npos,
            "a node with lost entries stops without the reason");
    giveNewFile(better);
    return true;
}

// The backup is of a stopped node, or a snapshot of a running one's file system.
bool Operator::restoreBackup()
{
    Host& host = *m_dice.pick(m_members);
    const bool isStopped = m_dice.oneIn(2);
    if (isStopped)
        m_world.kill(host);
    const File backup = *host.file;
    note("A backup of " + host.id().toString() + (isStopped ? ", which is stopped." : ", which runs."));
    m_world.start(host);
    m_world.run(isStopped ? 300ms : 2500ms);
    for (std::size_t restarts = m_dice.below(3); restarts > 0; --restarts) {
        restart(host);
        requireService({&host});
    }
    for (std::size_t times = m_dice.oneIn(4) ? 2 : 1; times > 0; --times) {
        // The worst case: one member lacks the last writes, and the leader that has them goes away.
        Host& behind = *m_dice.pick(allBut(host));
        behind.side = m_members.size() > 2 ? 1 : 0;
        m_world.run(m_dice.between(0ms, 800ms));
        m_world.kill(host);
        host.file = backup;
        host.log.clear();
        note("The backup is restored.");
        host.side = 2;
        for (std::size_t starts = 1 + m_dice.below(4); starts > 0; --starts) {
            restart(host);
            m_world.run(20ms);
        }
        host.side = behind.side;
        m_world.run(m_dice.between(0ms, 1s));
        storm(1s);
        requireHealth();
        awaitLine({&host}, "This node recovers");
    }
    return true;
}

// A script deletes the folder of a running member, or puts an older copy in its place.
bool Operator::displaceFile()
{
    if (m_members.size() < 3)
        return false;
    Host& host = *m_dice.pick(m_members);
    const std::optional<File> copy = m_dice.oneIn(2) ? host.file : std::nullopt;
    m_world.run(m_dice.between(0ms, 1s));
    note(host.id().toString()
         + (copy ? " gets an older file while it runs." : " loses its file while it runs."));
    host.process->displaceFile(copy);
    await([&] { return host.failure.has_value(); }, "a node runs on without its file", 2s);
    require(host.status().hasLostFiles && host.failure->find("backUp()") != std::string::npos,
            "a node without its file offers no rescue");
    requireService(allBut(host));
    if (m_dice.oneIn(2)) {
        giveNewFile(host);
        return true;
    }
    const std::optional<File> rescued = m_world.backUp(host);
    m_world.kill(host);
    host.file = rescued;
    m_world.start(host);
    return true;
}

// The same befalls a cluster of one. A write that it accepts must be in the file that a restart finds, or in the rescue.
bool Operator::displaceOnlyCopy()
{
    Host& host = foundAlone();
    requireService(m_members);
    const File older = *host.file;
    const std::string keepsake = writeKeepsake();
    host.process->displaceFile(m_dice.oneIn(2) ? std::optional(older) : std::nullopt);
    const auto written = m_clients.write(host);
    await([&] { return !written->empty(); }, "a write gets no answer");
    require(*written != "ok", "a node accepts a write that a restart cannot find");
    const std::optional<File> rescued = m_world.backUp(host);
    require(rescued.has_value(), "the only copy cannot be rescued");
    m_world.kill(host);
    m_clients.forget();
    restoreAt(host, *rescued);
    requireKeepsake(keepsake);
    grow(2);
    return true;
}

} // namespace raft::simulation
