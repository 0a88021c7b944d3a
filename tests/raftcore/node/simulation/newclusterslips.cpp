// SPDX-License-Identifier: MIT
// Restores that make a new cluster, and drills. The old cluster and the new one must never affect each other.
#include "raftcore/node/operations/newcluster.h"
#include "tests/raftcore/node/simulation/operator.h"

#include <algorithm>
#include <utility>

namespace raft::simulation {

void Operator::makeFounderOfRestore(Host& host, const File& source)
{
    host.options.members = {{host.id(), host.address()}};
    host.options.movedMembers.clear();
    host.options.joins = true;
    host.options.restoredFile = host.wasAdded = false;
    constexpr Duration sinceEpoch = std::chrono::years(57);
    NodeOptions options = host.options;
    if (m_world.hasOwnMachine)
        options.stateMachine = [] { return std::make_unique<KeyValueMachine>(); };
    const auto cluster = makeNewCluster(source.restored.snapshot, source.restored.log, source.notes, options,
                                        m_dice.next(), sinceEpoch + m_world.now());
    require(static_cast<bool>(cluster), "a file cannot be restored");
    host.file = {cluster->restored, randomId(m_dice.next()), cluster->notes};
}

void Operator::restoreAt(Host& first, const File& source)
{
    note("A new cluster is restored at " + first.id().toString());
    const Hosts others = allBut(first);
    for (Host* host : m_members)
        m_world.kill(*host);
    m_world.run(2s); // for late packets of the old cluster
    makeFounderOfRestore(first, source);
    first.cluster = ++m_cluster;
    m_members = {&first};
    m_world.start(first);
    m_world.run(m_dice.between(0ms, 2500ms));
    for (Host* host : others) {
        host->file.reset();
        host->options.members = {{first.id(), first.address()}, {host->id(), host->address()}};
        host->options.movedMembers.clear();
        host->options.joins = true;
        host->options.lostFile = host->options.restoredFile = false;
        host->cluster = m_cluster;
        host->side = first.side;
        m_world.pause(first, m_dice.between(0ms, 1200ms)); // so that an old member may call first
        m_world.start(*host);
        add(*host);
    }
    skipMessages();
}

// Some members of the old cluster go on running, and call at the addresses that the new members have taken over.
bool Operator::restoreAsNewCluster()
{
    const bool hadOneFounder = m_dice.oneIn(3);
    if (hadOneFounder)
        growFromOneFounder(2);
    const std::string keepsake = writeKeepsake();
    const File backup = *m_dice.pick(m_members)->file;
    storm(1s);
    const std::string identity = awaitLeader().status().identity;
    const Index lastIndex = awaitLeader().status().lastIndex;
    Hosts strangers;
    for (Host* host : Hosts(m_members.begin() + 1, m_members.end())) {
        if (hadOneFounder || m_dice.oneIn(2)) {
            strangers.push_back(host);
            std::erase(m_members, host);
        }
    }
    for (Host* host : m_members)
        m_world.kill(*host);
    m_clients.forget();
    Host* first = m_members.front();
    if (m_dice.oneIn(3)) {
        first = &newJoiner();
        m_members.front() = first;
    }
    restoreAt(*first, backup);
    while (m_members.size() < 3) {
        Host& joiner = newJoiner();
        m_world.start(joiner);
        add(joiner);
    }
    storm(2s);
    requireKeepsake(keepsake);
    const NodeStatus status = awaitLeader().status();
    require(status.identity != identity && status.firstIndex > lastIndex + 1'000,
            "a client cannot see the restore");
    for (Host* host : strangers)
        m_world.kill(*host);
    return true;
}

// The copy has a live member's id. Meanwhile the live cluster often has no leader.
bool Operator::drill()
{
    const std::string keepsake = writeKeepsake();
    Host& source = *m_dice.pick(m_members);
    Host& copy = newJoiner(source.id());
    makeFounderOfRestore(copy, *source.file);
    copy.cluster = -copy.address().port;
    bool hasCalled = false;
    m_world.hold = [&](const Host& from, const Host&, std::string_view) {
        hasCalled = hasCalled || &from == &copy;
        return 0ms;
    };
    m_world.start(copy);
    storm(3s);
    m_world.hold = nullptr;
    require(!hasCalled, "a drill reaches a live member");
    require(read(copy, keepsake) == "yes", "a drill lacks the data");
    m_world.kill(copy);
    return true;
}

// The founders' copies run on other ports, but their log has the live addresses of the added members.
bool Operator::drillByForce()
{
    makeThreeFounders();
    const Hosts founders = m_members;
    Host& added = newJoiner();
    m_world.start(added);
    add(added);
    remove(*founders.front());
    const bool isIdle = m_dice.oneIn(2);
    m_clients.setBusy(!isIdle);
    const std::string keepsake = writeKeepsake();
    const File backup = backUp(*founders[1]);
    Addresses ports;
    for (const Host* host : founders)
        ports[host->id()] = newAddress();
    Hosts copies;
    for (const Host* host : {founders[1], founders[2]}) {
        NodeOptions options = host->options;
        options.members = ports;
        options.lostFile = true;
        copies.push_back(&m_world.addHost(options, -m_ports));
    }
    copies.front()->file = backup;
    for (Host* host : copies)
        m_world.start(*host);
    m_world.forceRecovery(*copies.front());
    await([&] { return copies.front()->status().role == Role::Leader; }, "a drill finds no leader");
    // The added member hears no live leader, and no more of the drill leader's original.
    for (Host* host : {founders[1], founders[2]})
        m_world.kill(*host);
    m_world.run(m_dice.between(500ms, 5s));
    for (Host* host : copies)
        m_world.kill(*host);
    require(!added.failure && added.status().epoch == 0, "a drill takes a live member over");
    m_world.start(*founders[2]);
    requireService({founders[2], &added});
    m_world.start(*founders[1]);
    requireKeepsake(keepsake);
    m_clients.setBusy(true);
    return true;
}

} // namespace raft::simulation
