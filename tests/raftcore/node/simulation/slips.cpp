// SPDX-License-Identifier: MIT
// Slips with options, admin requests and state machines.
#include "tests/raftcore/node/simulation/operator.h"

#include <algorithm>

namespace raft::simulation {

bool Operator::onlyStorm()
{
    storm(5s);
    return true;
}

// ---------------------------------------------------------------- slow state machines

bool Operator::blockLeader()
{
    if (m_members.size() < 3)
        return false;
    Host& blocked = awaitLeader();
    const Duration stall = m_common.maxStall + 4s;
    blocked.nextStall = stall;
    blocked.log.clear();
    await([&] { return blocked.nextStall == 0ms; }, "the leader applies nothing");
    const Time end = m_world.now() + stall;
    const auto isReplaced = [&] { return leader() != nullptr && leader() != &blocked; };
    await(isReplaced, "a blocked leader stays in office", m_common.maxStall + 2s);
    requireService(allBut(blocked));
    require(m_world.now() < end, "the others serve only when the blocked leader returns");
    require(blocked.whileStalled.isStalled && blocked.whileStalled.role != Role::Leader,
            "a blocked leader's status looks healthy");
    awaitLine({&blocked}, "has blocked this node");
    m_world.run(end - m_world.now());
    return true;
}

bool Operator::slowStep()
{
    const Term term = awaitLeader().status().term;
    if (leader()->log.find("Requests can time out") != std::string::npos)
        return false; // It is not the first.
    for (Host* host : m_dice.oneIn(2) ? m_members : Hosts{m_dice.pick(m_members)})
        host->nextStall = m_dice.between(300ms, m_common.maxStall - 50ms);
    m_world.run(2 * m_common.maxStall + 500ms);
    require(awaitLeader().status().term == term, "a slow step causes an election");
    return true;
}

void Operator::beginSlowness()
{
    for (Host* host : m_members) {
        host->options.maxStall = NodeOptions().maxStall;
        restart(*host);
        host->log.clear();
    }
    requireService(m_members);
    m_clients.setBusy(false);
    m_world.run(500ms);
}

void Operator::endSlowness()
{
    for (Host* host : m_members) {
        host->everyStall = {};
        host->options.maxStall = m_common.maxStall;
        restart(*host);
    }
    m_clients.setBusy(true);
}

// No step is long enough for an election, but together they let the requests time out.
bool Operator::slowEveryStep()
{
    beginSlowness();
    Host& slow = awaitLeader();
    const bool areAllSlow = m_dice.oneIn(3);
    const Duration step = m_dice.between(3100ms, 4800ms);
    for (Host* host : areAllSlow ? m_members : Hosts{&slow})
        host->everyStall = step;
    for (int writes = 0; writes < 2; ++writes) {
        m_clients.write(*m_dice.pick(m_members));
        m_world.run(2 * step + 1s);
    }
    awaitLine({&slow}, "for one step");
    require((&awaitLeader() == &slow) == areAllSlow,
            areAllSlow ? "a slow leader gives way to a slow member" : "a slow leader stays in office");
    if (!areAllSlow)
        awaitLine({&slow}, "is too slow");
    endSlowness();
    return true;
}

// No step is slow, but requests come faster than the leader applies them.
bool Operator::slowRequests()
{
    if (m_members.size() < 3)
        return false;
    beginSlowness();
    Host& slow = awaitLeader();
    slow.everyStall = m_dice.between(700ms, 1450ms);
    const Duration pause = slow.everyStall / 2;
    for (Time end = m_world.now() + 12s; m_world.now() < end && leader() == &slow; m_world.run(pause))
        m_clients.write(*m_dice.pick(m_members));
    await([&] { return leader() != &slow; }, "a leader whose requests time out stays in office", 5s);
    awaitLine({&slow}, "Requests can time out");
    endSlowness();
    return true;
}

bool Operator::hangDisk()
{
    if (m_members.size() < 3)
        return false;
    for (Host* host : m_members) { // so that none has been slow
        restart(*host);
        requireService({host});
    }
    Host& host = m_dice.oneIn(2) ? awaitLeader() : *m_dice.pick(m_members);
    host.log.clear();
    host.diskHangsUntil = m_world.now() + 5s;
    await([&] { return host.status().isDiskStalled; }, "the status does not show a hanging disk", 3s);
    awaitLine({&host}, "has finished no write");
    await([&] { return leader() != nullptr && leader() != &host; }, "a leader with a hanging disk stays", 2s);
    requireService(allBut(host));
    awaitLine({&host}, "writes again");
    require(!host.status().isDiskStalled, "the status shows a disk as hanging that writes");
    return true;
}

// ---------------------------------------------------------------- options

bool Operator::giveWrongOption()
{
    if (m_members.size() < 3)
        return false;
    Host& host = *m_dice.pick(m_members);
    const NodeOptions right = host.options;
    const Hosts others = allBut(host);
    m_world.kill(host);
    std::string line;
    switch (m_dice.below(4)) {
    case 0:
        host.options.key = "another key";
        line = "bad-mac";
        break;
    case 1:
        host.options.cluster = "another";
        line = "foreign-cluster";
        break;
    case 2:
        host.options.cookie = 7;
        line = "bad-cookie";
        break;
    default:
        host.options.members[host.id()] = newAddress();
        line = "because this node knows " + host.id().toString() + " at";
    }
    note(host.id().toString() + " starts with an option that gives: " + line);
    m_world.start(host);
    awaitLine(m_members, line);
    storm(1s);
    requireService(others);
    m_world.kill(host);
    host.options = right;
    m_world.start(host);
    return true;
}

// Each member may restart with a state machine that the cluster lacks, or the reverse. One may have lost its file too.
// mixedoptions_test also mixes the founders' options and those of restores, and gives a store a state machine.
bool Operator::giveOtherLog()
{
    if (m_members.size() < 3 || (!m_isPlainLog && !m_world.hasOwnMachine))
        return false;
    const std::string keepsake = writeKeepsake();
    const auto knowsChoice = [](const Host* host) {
        return Roster::inNotes(host->file->notes).hasOwnMachine().has_value();
    };
    await([&] { return std::ranges::all_of(m_members, knowsChoice); },
          "a file does not note the cluster's choice");
    Host* const emptied = m_dice.oneIn(2) ? m_dice.pick(m_members) : nullptr;
    for (Host* host : m_members) {
        host->hasOtherMachine = (emptied == nullptr || host == emptied) && !m_dice.oneIn(3);
        const bool isOwn = m_world.hasOwnMachine != host->hasOtherMachine;
        host->options.plainLog = !isOwn && (m_common.plainLog || host->hasOtherMachine) && m_dice.oneIn(2);
        if (host->hasOtherMachine)
            note(host->id().toString() + (isOwn ? " starts with" : " starts without") + " a state machine.");
        if (host == emptied)
            giveNewFile(*host);
        else
            restart(*host);
    }
    storm(1s);
    const auto isAsDue = [](const Host* host) {
        return host->hasOtherMachine ? host->failure.value_or("").find("stateMachine") != std::string::npos
                                     : !host->failure;
    };
    await([&] { return std::ranges::all_of(m_members, isAsDue); }, "not exactly the odd members stop");
    for (Host* host : m_members) {
        host->options.plainLog = m_common.plainLog;
        if (std::exchange(host->hasOtherMachine, false))
            restart(*host);
    }
    requireKeepsake(keepsake);
    return true;
}

// A founder loses its file, and its new options leave out a founder, or name one more.
bool Operator::giveWrongFounders()
{
    Host& host = *m_dice.pick(m_members);
    if (m_members.size() < 3 || host.options.joins || host.options.members.size() < 3)
        return false;
    deleteFile(host);
    const NodeOptions right = host.options;
    host.options.lostFile = m_dice.oneIn(2);
    if (m_dice.oneIn(2))
        host.options.members[NodeId("S99")] = newAddress();
    else
        host.options.members.erase(std::ranges::find_if(
            host.options.members, [&](const auto& each) { return each.first != host.id(); }));
    m_world.start(host);
    storm(1500ms);
    requireService(allBut(host));
    await([&] { return host.failure.has_value(); }, "a node with other founders does not stop");
    require(host.failure->find("other founders") != std::string::npos,
            "a node with other founders stops without the reason");
    host.options = right;
    giveNewFile(host);
    return true;
}

// ---------------------------------------------------------------- members

bool Operator::replaceMember()
{
    Host& old = *m_dice.pick(m_members);
    Host& joiner = newJoiner();
    m_world.start(joiner);
    beginStorm();
    order(*m_dice.pick(m_members), client::AddMember{joiner.id(), joiner.address()});
    m_world.run(m_dice.between(0ms, 1500ms));
    endStorm();
    add(joiner);
    remove(old);
    insist(m_members, client::TransferLeader{joiner.id()});
    return true;
}

// A member gets a new address, with a new file or a copy of its own. Another member misses that, and is needed then.
bool Operator::reuseId()
{
    if (m_members.size() < 3)
        return false;
    if (m_members.size() == 3)
        promoteLearner();
    Host& old = *m_dice.pick(m_members);
    Host& absent = *m_dice.pick(allBut(old));
    absent.side = 1;
    remove(old);
    Host& moved = newJoiner(old.id());
    const bool isCopied = m_dice.oneIn(3);
    if (isCopied)
        moved.file = old.file;
    m_world.start(moved);
    add(moved);
    insist({&moved}, client::TransferLeader{moved.id()});
    requireService({&moved});
    Hosts down;
    for (Host* host : allBut(moved)) {
        if (!isCopied && host != &absent && 2 * (down.size() + 1) < m_members.size())
            down.push_back(host);
    }
    for (Host* host : down)
        m_world.kill(*host);
    if (m_dice.oneIn(2) && !isCopied)
        restart(moved);
    absent.side = 0;
    requireService({&absent, &moved});
    for (Host* host : down)
        m_world.start(*host);
    return true;
}

// One member is down, and the operator removes another one.
bool Operator::removeWrongMember()
{
    if (m_members.size() != 3)
        return false;
    m_world.run(2s); // A late reply from a storm would show the leader that the member answers.
    Host& down = *m_dice.pick(allBut(awaitLeader()));
    m_world.kill(down);
    m_world.run(m_dice.between(2ms, 600ms));
    const Hosts others = allBut(down);
    const std::string result = outcome(*m_dice.pick(others), client::RemoveMember{m_dice.pick(others)->id()});
    require(result.find("too few of the remaining voters") != std::string::npos,
            "removing a needed voter ends with '" + result + "'");
    requireService(others);
    m_world.start(down);
    return true;
}

bool Operator::mistypeAdd()
{
    Host& joiner = newJoiner();
    m_world.start(joiner);
    const auto mistyped = order(*m_dice.pick(m_members), client::AddMember{joiner.id(), newAddress()});
    m_world.run(m_dice.between(50ms, 4s));
    if (m_dice.oneIn(2)) {
        const Time asked = m_world.now();
        require(outcome(*m_dice.pick(m_members), CancelChanges{}) == "ok" && m_world.now() - asked < 500ms,
                "a pending change cannot be canceled");
        require(!awaitLeader().status().members.contains(joiner.id()), "a canceled change leaves a learner");
    } else {
        Host& successor = *m_dice.pick(allBut(awaitLeader()));
        require(outcome(*m_dice.pick(m_members), client::TransferLeader{successor.id()}) == "ok",
                "a mistyped add blocks a transfer");
    }
    await([&] { return !mistyped->empty(); }, "a mistyped add gets no answer");
    require(*mistyped != "ok", "a mistyped add succeeds");
    if (m_members.size() < 5)
        add(joiner);
    else
        m_world.kill(joiner);
    return true;
}

// A transfer times out, because its datagram is late, or because a newcomer takes long to catch up.
bool Operator::delayOrder()
{
    Host& leader = awaitLeader();
    const Term term = leader.status().term;
    Host& asker = *m_dice.pick(allBut(leader));
    Host& joiner = newJoiner();
    const bool isBlocked = m_members.size() < 5 && m_dice.oneIn(2);
    const Duration delay = m_dice.between(3s, 4s);
    m_world.hold = [&](const Host&, const Host& to, std::string_view datagram) {
        const auto has = [datagram](std::string_view part) {
            return datagram.find(part) != std::string_view::npos;
        };
        return (isBlocked ? &to == &joiner && !has("\"disks\"") : has("forward") && has("transfer ")) ? delay
                                                                                                      : 0ms;
    };
    if (isBlocked) {
        m_world.start(joiner);
        order(asker, client::AddMember{joiner.id(), joiner.address()});
        m_world.run(100ms);
    }
    const std::string result = outcome(asker, client::TransferLeader{asker.id()});
    m_world.hold = {};
    require(result == (isBlocked ? "change-pending" : "timed-out"),
            "a transfer that had to wait ends with '" + result + "'");
    if (isBlocked)
        add(joiner);
    m_world.run(2s);
    require(awaitLeader().status().term == term, "a transfer takes effect after it has timed out");
    return true;
}

// ---------------------------------------------------------------- fragments

bool Operator::restartAmidEntry()
{
    if (m_members.size() < 3)
        return false;
    Host& leader = awaitLeader();
    Host& follower = *m_dice.pick(allBut(leader));
    const std::size_t bytes = m_dice.oneIn(10) ? 1U << 20U : 200'000;
    std::size_t sent = 0;
    m_world.hold = [&](const Host&, const Host& to, std::string_view datagram) {
        sent += &to == &follower ? datagram.size() : 0;
        return 3ms; // so that the entry takes some time
    };
    m_clients.setBusy(false);
    m_clients.write(leader, bytes);
    const std::size_t part = bytes * (3 + m_dice.below(5)) / 10;
    await([&] { return sent > part; }, "a large entry is not sent");
    m_world.hold = {};
    m_world.kill(follower);
    m_world.run(m_dice.between(0ms, 300ms));
    m_world.start(follower);
    const Index last = leader.status().lastIndex;
    await([&] { return follower.status().lastIndex >= last; }, "a restarted follower waits for a large entry",
          500ms);
    m_clients.setBusy(true);
    return true;
}

// A learner takes requests too. Afterwards, the leader hands over to a voter of its own choice.
bool Operator::promoteLearner()
{
    if (m_members.size() >= 5)
        return false;
    Host& learner = newJoiner();
    m_world.start(learner);
    insist(m_members, client::AddMember{learner.id(), learner.address(), false});
    m_members.push_back(&learner);
    storm(2s);
    requireService(m_members);
    m_members.pop_back();
    add(learner);
    requireHealth();
    insist(m_members, client::TransferLeader{});
    return true;
}

} // namespace raft::simulation
