// SPDX-License-Identifier: MIT
// Slips in restoring a cluster. Most of them break an assumption, and the operator mends them by the nodes' advice.
#include "tests/raftcore/node/simulation/oldfiles.h"
#include "tests/raftcore/node/simulation/operator.h"

#include <algorithm>
#include <utility>

namespace raft::simulation {

// A write that is on every disk, and that a restore must therefore bring back.
std::string Operator::writeKeepsake()
{
    m_world.allowsTrims = false;
    std::string key = "saved" + std::to_string(m_world.now().count());
    m_world.submit(awaitLeader(), AppendRequest{{"set " + key + " yes", "remember " + key}, {}, {}},
                   [](const Answer&) { });
    m_world.run(300ms);
    return key;
}

void Operator::requireKeepsake(const std::string& key)
{
    requireService(m_members);
    const std::string value = read(awaitLeader(), key);
    require(value == "yes", "the restored data is gone: " + value);
}

std::string Operator::read(Host& at, const std::string& key)
{
    if (!m_world.hasOwnMachine && !logHas(at, "remember " + key))
        return "its note is not in the log";
    if (m_isPlainLog)
        return logHas(at, "set " + key + " yes") ? "yes" : "its command is not in the log";
    const Answer answer = m_world.await(at, ReadRequest{"get " + key, ReadMode::ReadIndex});
    const auto* accepted = std::get_if<RequestAccepted>(&answer);
    return accepted != nullptr ? accepted->result : outcomeOf(answer);
}

bool Operator::logHas(Host& at, const std::string& value)
{
    const Index first = at.status().firstIndex;
    const Answer answer = m_world.await(at, RangeRequest{first, Index(UINT64_MAX), true});
    if (const auto* accepted = std::get_if<RequestAccepted>(&answer))
        return std::ranges::count(accepted->entries, value, &Entry::data) == 1;
    return at.status().firstIndex != first && logHas(at, value);
}

// Each leader commits a write, so each term is in the logs.
void Operator::elect(const Hosts& among, std::size_t times)
{
    for (requireService(among); times > 0; --times) {
        Host* successor = among[times % among.size()];
        insist({successor}, client::TransferLeader{successor->id()});
        requireService(among);
    }
}

// The strangers return, and are even offered the leadership.
void Operator::requireStrangersHarmless(const Hosts& healthy, const Hosts& strangers)
{
    for (Host* host : strangers) {
        host->side = 0;
        m_world.start(*host);
    }
    if (m_dice.oneIn(2))
        storm(1500ms);
    m_world.run(m_dice.between(0ms, 500ms));
    order(*healthy.front(), client::TransferLeader{strangers.front()->id()});
    m_world.run(1s);
    for (const Host* host : healthy)
        require(!host->failure, host->id().toString() + " has stopped because of a stranger");
    requireService(healthy);
}

// A minority is out of reach during the restore, and keeps its files. It may be left over from an earlier restore.
bool Operator::restoreCluster()
{
    if (m_members.size() < 3)
        return false;
    const std::string keepsake = writeKeepsake();
    Host& source = *m_dice.pick(m_members);
    const File backup = *source.file;
    for (std::size_t times = m_dice.oneIn(3) ? 2 : 1; times > 0; --times) {
        elect(m_members, m_dice.below(8));
        m_world.run(m_dice.between(100ms, 1500ms));
        Hosts included = m_members, leftOut;
        while (leftOut.empty() || (2 * leftOut.size() + 2 < m_members.size() && m_dice.oneIn(2))) {
            if (Host* host = m_dice.pick(included); host != &source) {
                leftOut.push_back(host);
                std::erase(included, host);
            }
        }
        for (Host* host : m_members) {
            host->side = std::ranges::count(leftOut, host) > 0 ? 1 : 0;
            if (host->side == 0 || m_dice.oneIn(2))
                m_world.kill(*host);
        }
        if (m_dice.oneIn(2) && !leftOut.front()->process)
            makeOld(*leftOut.front()->file, Release::WithoutHistories);
        m_world.run(200ms);
        m_clients.forget();
        note("The cluster is restored at " + source.id().toString() + " without "
             + leftOut.front()->id().toString());
        source.file = backup;
        source.file->restored.hasForgotten = m_dice.oneIn(2); // as in a copy that backUp() has made
        for (Host* host : included)
            host == &source ? m_world.start(source) : giveNewFile(*host);
        forceDeliberately(source);
        await(
            [&] { return std::ranges::all_of(included, [this](const Host* host) { return isWell(*host); }); },
            "a forced recovery fails");
        elect(included, m_dice.oneIn(2) ? 0 : m_dice.below(8));
        for (Host* host : included)
            host->log.clear();
        requireStrangersHarmless(included, leftOut);
        for (const Host* host : leftOut) {
            await([&] { return host->failure.has_value(); }, "a member that was left out does not stop");
            require(host->failure->find("forced recovery") != std::string::npos,
                    "a member that was left out stops without the reason");
        }
        skipMessages();
        mend({});
        requireKeepsake(keepsake);
        m_world.run(2s); // for late packets
    }
    return true;
}

// The other members get new files but not lostFile. They must not found a new cluster.
bool Operator::restoreWithoutLostFile()
{
    const auto isFounder = [this](const Host* host) {
        return !host->options.joins && !host->wasAdded && host->options.members.size() == m_members.size();
    };
    if (m_members.size() < 3 || !std::ranges::all_of(m_members, isFounder))
        return false;
    const std::string keepsake = writeKeepsake();
    Host& source = *m_dice.pick(m_members);
    const File backup = *source.file;
    for (Host* host : m_members) {
        deleteFile(*host);
        host->options.lostFile = false;
    }
    m_clients.forget();
    m_clients.expectLoss();
    m_world.run(100ms);
    source.file = backup;
    for (Host* host : allBut(source))
        m_world.start(*host);
    m_world.run(m_dice.oneIn(3) ? 0ms : 1s);
    require(leader() == nullptr, "empty founders found a second cluster");
    m_world.start(source);
    mend({.onlyCopy = &source});
    m_clients.forget();
    requireKeepsake(keepsake);
    return true;
}

// The only member that the restored node meets has not heard from it since the backup. Nothing may be lost.
bool Operator::declareRestore()
{
    if (m_members.size() != 3)
        return false;
    Host& host = *m_dice.pick(m_members);
    Host& behind = *m_dice.pick(allBut(host));
    m_world.kill(behind);
    const File backup = *host.file;
    elect(allBut(behind), m_dice.below(3));
    for (Host* member : m_members)
        m_world.kill(*member);
    m_world.run(100ms);
    host.file = backup;
    (m_dice.oneIn(2) ? host.options.restoredFile : host.options.lostFile) = true;
    skipMessages();
    m_world.start(host);
    followAdvice({.restored = &host});
    for (std::size_t restarts = m_dice.below(2); restarts > 0; --restarts)
        restart(host);
    m_world.start(behind);
    mend({});
    return true;
}

// The same without a declaration, so writes are lost. The member that has them must not serve beside the others.
bool Operator::forgetTooSoon()
{
    if (m_members.size() != 3)
        growFromOneFounder(2);
    Host& host = *m_dice.pick(m_members);
    Host& behind = *m_dice.pick(allBut(host));
    Host& third = *(allBut(host).front() == &behind ? allBut(host).back() : allBut(host).front());
    behind.side = 1;
    const File backup = *host.file;
    // With many writes and then many terms, a greeting does not show where the two logs part.
    const bool isLong = !m_dice.oneIn(4);
    m_world.run(isLong ? 3s : 0s);
    elect({&host, &third}, m_dice.pick(std::array<std::size_t, 5>{0, 0, 1, 10, 10}));
    m_world.run(m_dice.between(0ms, 1500ms));
    note("The backup of " + host.id().toString()
         + " is restored, although this does not hold: " + std::string(lossIsKnown));
    m_clients.expectLoss();
    m_world.kill(host);
    if (m_dice.oneIn(2))
        m_world.kill(third);
    third.side = 2;
    m_world.run(100ms);
    behind.side = 0;
    host.file = backup;
    m_world.start(host);
    const std::size_t laterTerms = m_dice.oneIn(2) ? 0 : m_dice.below(10);
    elect({&host, &behind}, laterTerms);
    m_world.run(200ms);
    requireStrangersHarmless({&host, &behind}, {&third});
    // Its file shows by then that it has commits that the others lack, so it must not drop them silently.
    const auto hasStopped = [&] {
        return third.failure.value_or("").find("gone on without") != std::string::npos;
    };
    await([&] { return !isLong || hasStopped(); }, "the node with the lost writes does not stop and say so");
    skipMessages();
    mend({});
    requireService(m_members);
    m_clients.forget();
    return true;
}

// Files are copied back, deleted and forced on the others at random, during a storm, and nothing is declared reliably.
// Any write can be lost. But nodes that serve together must have one state, which Clients checks.
bool Operator::breakEverything()
{
    m_clients.expectLoss();
    std::map<Host*, std::vector<File>> copies;
    for (int round = 0; round < 12; ++round) {
        for (Host* host : m_members) {
            if (host->file && m_dice.oneIn(2))
                copies[host].push_back(*host->file);
            host->side = m_dice.oneIn(3) ? 1 : 0;
        }
        if (m_dice.oneIn(3))
            storm(1s);
        m_world.run(m_dice.between(100ms, 2s));
        for (Host* host : m_members) {
            require(host->failure.value_or("").find("assertion") == std::string::npos,
                    host->failure.value_or(""));
            const std::size_t slip = m_dice.below(8);
            if (slip < 2 && !copies[host].empty()) {
                note(host->id().toString() + " gets an older file.");
                m_world.kill(*host);
                host->file = m_dice.pick(copies[host]);
            } else if (slip == 2 || (host->failure && slip < 6)) {
                note(host->id().toString() + " gets a new file.");
                deleteFile(*host);
                host->options.lostFile = !m_dice.oneIn(3);
            }
            m_world.start(*host);
            if (host->process && m_dice.oneIn(4))
                m_world.forceRecovery(*host);
        }
    }
    endStorm();
    m_world.run(1s);
    foundAgain();
    return true;
}

// Replaces the cluster.
void Operator::growFromOneFounder(std::size_t added)
{
    foundAlone();
    grow(added);
}

// Its options name no other member. Without lostFile and out of reach, it founds a new cluster.
bool Operator::loseOnlyFounder()
{
    growFromOneFounder(1 + m_dice.below(3));
    Host& founder = *m_members.front();
    m_clients.setBusy(false);
    m_world.run(100ms);
    deleteFile(founder);
    founder.options.lostFile = m_members.size() == 2 || m_dice.oneIn(2);
    founder.side = static_cast<int>(m_dice.below(2));
    for (Host* host : founder.options.lostFile&& m_dice.oneIn(3) ? m_members : Hosts())
        m_world.kill(*host);
    skipMessages();
    m_world.start(founder);
    m_world.run(m_dice.between(0ms, 1s));
    founder.side = 0;
    mend({});
    m_clients.setBusy(true);
    return true;
}

bool Operator::moveAddedMembers()
{
    if (std::ranges::none_of(m_members, &Host::wasAdded))
        growFromOneFounder(1 + m_dice.below(3));
    if (Host* first = m_members.front(); m_members.size() > 2 && !first->wasAdded && m_dice.oneIn(2))
        remove(*first);
    Knowledge known;
    for (Host* host : m_members) {
        m_world.kill(*host);
        if (host->wasAdded)
            known.moved[host->id()] = host->options.members[host->id()] = newAddress();
    }
    skipMessages();
    for (Host* host : m_members)
        m_world.start(*host);
    m_world.run(4500ms);
    followAdvice(known);
    mend(known);
    requireHealth();
    for (Host* host : m_members) { // The log has the addresses now.
        host->options.movedMembers.clear();
        restart(*host);
    }
    return true;
}

} // namespace raft::simulation
