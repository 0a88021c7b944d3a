// SPDX-License-Identifier: MIT
// Slips after which two members' histories differ, or are too far apart for an outline to compare them.
#include "tests/raftcore/node/simulation/operator.h"

#include <algorithm>
#include <utility>

namespace raft::simulation {

// Replaces the cluster.
void Operator::makeThreeFounders()
{
    for (Host* host : std::exchange(m_members, {}))
        m_world.kill(*host);
    m_clients.forget();
    while (m_members.size() < 3)
        m_members.push_back(&newJoiner());
    found();
    for (Host* host : m_members)
        m_world.start(*host);
    requireHealth();
}

File Operator::backUp(Host& host)
{
    requireService({&host});
    m_world.run(300ms);
    return *m_world.backUp(host);
}

// A node takes a request at two starts in a row for a leftover, so the manual says to let it run without one first.
void Operator::forceDeliberately(Host& host)
{
    if (Roster::notesForBackup(host.file->notes) != host.file->notes)
        m_world.run(2s);
    m_world.forceRecovery(host);
}

// The restore of earlier releases. The remaining members stay down, and keep their files.
void Operator::forceRestore(Host& source, const File& backup, const Hosts& others)
{
    note("A backup is forced at " + source.id().toString());
    for (Host* host : m_members)
        m_world.kill(*host);
    m_clients.forget();
    m_world.run(100ms);
    source.file = backup;
    m_world.start(source);
    for (Host* host : others)
        giveNewFile(*host);
    m_world.forceRecovery(source);
    await(
        [&] {
            return isWell(source)
                && std::ranges::all_of(others, [this](const Host* host) { return isWell(*host); });
        },
        "a forced recovery fails");
    requireService(others);
}

// The member that misses the last restore has the highest epoch, and the most terms.
bool Operator::restoreRepeatedly()
{
    makeThreeFounders();
    Host &source = *m_members[0], &second = *m_members[1], &missing = *m_members[2];
    const File oldest = backUp(source);
    elect(m_members, m_dice.below(12));
    for (std::size_t times = 1 + m_dice.below(3); times > 0; --times) {
        forceRestore(source, backUp(source), {&second, &missing});
        elect(m_members, m_dice.below(6));
        m_world.run(m_dice.between(1100ms, 2s));
    }
    forceRestore(source, oldest, {&second});
    if (m_dice.oneIn(2))
        missing.file->notes = withNewestTerms(missing.file->notes, 1 + m_dice.below(5));
    const std::string keepsake = writeKeepsake();
    m_world.run(m_dice.between(0ms, 2s));
    Host& rebooting = m_dice.oneIn(2) ? source : second;
    m_world.kill(rebooting);
    m_world.start(missing);
    m_world.run(m_dice.between(0ms, 4s));
    m_world.start(rebooting);
    requireStrangersHarmless({&source, &second}, {&missing});
    restart(missing);
    mend({});
    requireKeepsake(keepsake);
    return true;
}

// The copy is older than the epoch, and the only member that it meets lacks the newest writes.
bool Operator::putBackCopyAfterRestore()
{
    makeThreeFounders();
    Host &source = *m_members[0], &behind = *m_members[1], &host = *m_members[2];
    m_world.kill(host);
    const File copy = *host.file;
    m_world.start(host);
    forceRestore(source, backUp(source), {&behind, &host});
    m_world.run(m_dice.between(0ms, 3s));
    m_world.kill(behind);
    requireService({&source, &host});
    const std::string keepsake = writeKeepsake();
    m_world.kill(source);
    m_world.kill(host);
    host.file = copy;
    m_world.start(behind);
    m_world.start(host);
    m_world.run(m_dice.between(1s, 3s));
    m_world.start(source);
    skipMessages();
    mend({.onlyCopy = &source});
    requireKeepsake(keepsake);
    return true;
}

// The flag stays in the start script. Later one disk is lost, and the member with the newest writes starts last.
bool Operator::leaveForceInScript()
{
    makeThreeFounders();
    Host &flagged = *m_members[0], &best = *m_members[1], &lost = *m_members[2];
    forceRestore(flagged, backUp(flagged), {&best, &lost});
    const auto startWithFlag = [&] {
        restart(flagged);
        m_world.forceRecovery(flagged);
    };
    for (std::size_t times = m_dice.below(3); times > 0; --times) {
        startWithFlag();
        m_world.run(m_dice.between(100ms, 3s));
    }
    m_world.kill(flagged);
    requireService({&best, &lost});
    const std::string keepsake = writeKeepsake();
    m_world.kill(best);
    giveNewFile(lost);
    for (std::size_t times = 1 + m_dice.below(2); times > 0; --times) {
        startWithFlag();
        m_world.run(m_dice.between(2s, 5s));
    }
    awaitLine({&flagged}, "the previous start had forceRecovery too");
    m_world.start(best);
    requireKeepsake(keepsake);
    return true;
}

// Nothing is wrong with the member. But meanwhile the others have got snapshots in place of the terms that it knows.
bool Operator::stayAwayForLong()
{
    if (m_members.size() < 3)
        makeThreeFounders();
    Host& away = *m_dice.pick(m_members);
    m_world.kill(away);
    elect(allBut(away), m_dice.pick(std::array<std::size_t, 4>{5, 8, 20, 70}));
    Hosts present = allBut(away);
    for (Host* old : m_dice.oneIn(2) ? present : Hosts()) {
        Host& joiner = newJoiner();
        m_world.start(joiner);
        insist(present, client::AddMember{joiner.id(), joiner.address()});
        joiner.wasAdded = true;
        std::ranges::replace(present, old, &joiner);
        std::ranges::replace(m_members, old, &joiner);
        insist(present, client::RemoveMember{old->id()});
        m_world.run(m_dice.between(0ms, 1s));
        m_world.kill(*old);
    }
    m_world.start(away);
    return true;
}

// A majority goes back to copies, and nobody declares it. The third member returns from a long run that began with them.
bool Operator::returnFromLongFork()
{
    makeThreeFounders();
    const Hosts healthy{m_members[0], m_members[1]};
    Host& stranger = *m_members[2];
    const std::array copies{*healthy[0]->file, *healthy[1]->file};
    elect(m_members, m_dice.pick(std::array<std::size_t, 4>{6, 12, 30, 75}));
    m_world.run(1500ms);
    for (Host* host : m_members)
        m_world.kill(*host);
    m_clients.forget();
    m_clients.expectLoss();
    m_world.run(100ms);
    if (m_dice.oneIn(2)) // as after more terms than a node remembers
        stranger.file->notes = withNewestTerms(stranger.file->notes, 1 + m_dice.below(5));
    for (std::size_t k = 0; k < copies.size(); ++k) {
        healthy[k]->file = copies.at(k);
        m_world.start(*healthy[k]);
    }
    elect(healthy, m_dice.below(3));
    const std::string keepsake = writeKeepsake();
    requireStrangersHarmless(healthy, {&stranger});
    mend({});
    requireKeepsake(keepsake);
    m_clients.forget();
    return true;
}

} // namespace raft::simulation
