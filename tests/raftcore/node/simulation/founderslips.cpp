// SPDX-License-Identifier: MIT
// Slips while a cluster is founded, and in one that has grown from one founder, as every restored cluster has.
#include "raftcore/node/operations/newcluster.h"
#include "tests/raftcore/node/simulation/operator.h"

#include <algorithm>
#include <utility>

namespace raft::simulation {

Host& Operator::foundAlone()
{
    for (Host* host : std::exchange(m_members, {}))
        m_world.kill(*host);
    m_clients.forget();
    m_members.push_back(&newJoiner());
    found();
    m_world.start(*m_members.front());
    return *m_members.front();
}

Host& Operator::restoreAlone()
{
    Host& founder = foundAlone();
    requireService(m_members);
    m_world.kill(founder);
    m_clients.forget();
    restoreAt(founder, *founder.file);
    return founder;
}

void Operator::grow(std::size_t added)
{
    for (std::size_t left = added; left > 0; --left) {
        Host& joiner = newJoiner();
        m_world.start(joiner);
        add(joiner);
    }
    for (Host* host : m_members) // As the manual says, the only founder gets this option for its next start.
        host->options.joins = host->options.joins || host->options.members.size() == 1;
    requireHealth();
}

// The founder's machine goes back to a time before it had company, and starts first. So it leads alone.
bool Operator::rollBackOnlyFounder()
{
    Host& founder = m_dice.oneIn(2) ? foundAlone() : restoreAlone();
    requireService(m_members);
    const File copy = *founder.file;
    if (m_dice.oneIn(2))
        restart(founder);
    grow(2 + m_dice.below(2));
    elect(m_members, m_dice.below(8));
    const std::string keepsake = writeKeepsake();
    m_clients.setBusy(false);
    m_world.run(2s);
    for (Host* host : m_members)
        m_world.kill(*host);
    m_clients.forget();
    m_clients.expectLoss();
    m_world.run(100ms);
    note("The founder goes back to a copy in which it is alone.");
    founder.file = copy;
    for (std::size_t starts = 1 + m_dice.below(12); starts > 0; --starts) {
        restart(founder);
        requireService({&founder});
    }

    const Hosts others = allBut(founder);
    skipMessages();
    m_world.start(*others.front());
    await([&] { return founder.status().isRecovering; }, "the old copy goes on leading", 2s);
    m_world.run(100ms); // for its disk
    restart(founder);
    m_world.run(m_dice.between(0ms, 2s));
    require(founder.status().role != Role::Leader, "the old copy leads again after a restart");
    for (Host* host : others)
        m_world.start(*host);
    await([&] { return founder.failure.has_value(); }, "the old copy does not stop");
    requireService(others);
    skipMessages();
    mend({});
    requireKeepsake(keepsake);
    m_clients.forget();
    m_clients.setBusy(true);
    return true;
}

// The founder comes back first, with an empty disk and the start command that it was given.
bool Operator::emptyRestoredFounder()
{
    Host& founder = restoreAlone();
    grow(2);
    founder.options.joins = founder.options.lostFile = false;
    restart(founder);
    require(founder.failure.value_or("").find("with the option joins") != std::string::npos,
            "a founder starts that could found again");
    founder.options.joins = true;
    restart(founder);
    requireHealth();
    const std::string keepsake = writeKeepsake();
    for (Host* host : m_members)
        m_world.kill(*host);
    deleteFile(founder);
    m_world.run(2s); // for late packets
    founder.options.lostFile = false;
    m_world.start(founder);
    const auto written = m_clients.write(founder);
    await([&] { return !written->empty(); }, "a write gets no answer");
    require(*written != "ok", "the founder has founded an empty cluster");
    awaitLine({&founder}, "hears no member that has data");
    for (Host* host : m_members)
        m_world.start(*host);
    requireKeepsake(keepsake);
    return true;
}

// Returns a node that knows of its removal. No write follows, so its log is as new as any.
Host& Operator::removeAndTell()
{
    if (m_dice.oneIn(2))
        makeThreeFounders();
    else
        growFromOneFounder(2);
    grow(1);
    m_clients.setBusy(false);
    Host& removed = *m_dice.pick(m_members);
    std::erase(m_members, &removed);
    insist(m_members, client::RemoveMember{removed.id()});
    awaitLine({&removed}, "has been removed");
    return removed;
}

bool Operator::forceRemovedNode()
{
    Host& removed = removeAndTell();
    restart(removed);
    m_world.forceRecovery(removed);
    m_world.run(5s);
    require(std::ranges::none_of(m_members, [](const Host* host) { return host->status().epoch > 0; }),
            "a removed node forces a healthy cluster");
    awaitLine({&removed}, "this node is not a member");
    m_world.kill(removed);
    m_clients.setBusy(true);
    return true;
}

// The operator picks any file, and takes another if the restore refuses it.
bool Operator::restoreRemovedNode()
{
    Host& removed = removeAndTell();
    m_world.run(m_dice.between(100ms, 1s));
    m_world.kill(removed);
    const std::string keepsake = writeKeepsake();
    const auto isRefused = [](const Host* host) {
        return hasLeftCluster(host->file->restored.snapshot, host->file->restored.log, host->id());
    };
    require(std::ranges::none_of(m_members, isRefused), "a restore refuses a member's file");
    const Host& source = isRefused(&removed) ? *m_dice.pick(m_members) : removed;
    m_clients.forget();
    restoreAt(*m_members.front(), File(*source.file));
    requireKeepsake(keepsake);
    m_clients.setBusy(true);
    return true;
}

// The founders come and go in any order, and one loses its disk without saying so. The clients write all the time.
bool Operator::startFoundersInAnyOrder()
{
    for (Host* host : std::exchange(m_members, {}))
        m_world.kill(*host);
    m_clients.forget();
    for (std::size_t left = m_dice.oneIn(3) ? 5 : 3; left > 0; --left)
        m_members.push_back(&newJoiner());
    found();
    Host& last = *m_dice.pick(m_members);
    for (Host* host : allBut(last))
        m_world.start(*host);
    m_world.run(m_dice.between(1500ms, 2500ms));
    require(leader() == nullptr, "a cluster is founded without " + last.id().toString());
    awaitLine(allBut(last), "It waits for " + last.id().toString() + '.');
    bool isDiskLost = false;
    for (std::size_t left = m_dice.below(15); left > 0; --left) {
        Host& host = *m_dice.pick(m_members);
        if (!host.process) {
            m_world.start(host);
        } else if (m_dice.oneIn(3) && !std::exchange(isDiskLost, true)) {
            note(host.id().toString() + " loses its file.");
            deleteFile(host);
        } else {
            m_world.kill(host);
        }
        m_world.run(m_dice.between(0ms, m_dice.oneIn(2) ? 20ms : 600ms));
    }
    for (Host* host : m_members)
        m_world.start(*host);
    awaitLine(m_members, "Founded the new cluster");
    return true;
}

// Two founders of an earlier release have not waited for the third. It cannot know whether it has ever run.
bool Operator::startUnknownFounder()
{
    makeThreeFounders();
    Host& unknown = *m_dice.pick(m_members);
    const std::string disk = unknown.file->diskId;
    deleteFile(unknown);
    for (Host* host : allBut(unknown)) {
        m_world.kill(*host);
        std::string& notes = host->file->notes;
        const std::string record = unknown.id().toString() + ' ' + disk + " first";
        const std::size_t place = notes.find(record);
        require(place != std::string::npos, "a founder does not know the disk of another");
        notes.erase(place - 1, record.size() + 1);
    }
    m_world.run(100ms);
    unknown.log.clear();
    for (Host* host : m_members)
        m_world.start(*host);
    awaitLine({&unknown}, "or with none. This node recovers");
    awaitLine({&unknown}, "no longer recovering");
    return true;
}

} // namespace raft::simulation
