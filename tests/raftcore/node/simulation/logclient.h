// SPDX-License-Identifier: MIT
#pragma once

#include "tests/raftcore/node/simulation/plainlist.h"
#include "tests/raftcore/node/simulation/world.h"

namespace raft::simulation {

// Uses the cluster as a log: it appends notes with and without sessions and conditions, reads ranges, subscribes and
// trims. A PlainList judges every answer. The answers that come after its end are dropped.
class LogClient : public std::enable_shared_from_this<LogClient> {
public:
    LogClient(World& world, PlainList::Keeps keeps, const PlainList::Fail& fail);

    void succeed(const LogClient& former); // whose trims may still take effect
    void askSomething(Host& at);
    // In a healthy and quiet cluster, all members must have the whole log, and answer odd requests alike.
    void compare(const std::vector<Host*>& members);
    void judge() { m_list.judge(); }
    const std::map<std::string, Index>& notes() const { return m_list.notes(); }

private:
    World::Answered whileAlive(World::Answered answered);
    void append(Host& at);
    void send(Host& at, const AppendRequest& append, bool mayBeDone);
    void renewSession(Host& at);
    Index anyIndex();
    void read(Host& at, const RangeRequest& range);
    void subscribe(Host& at);
    void trim(Host& at);

    World& m_world;
    Dice& m_dice;
    PlainList::Fail m_fail;
    PlainList m_list;
    // The disks at which a note was accepted. Any other may be of another cluster, whose entries its node then serves.
    std::set<std::string> m_disks;
    std::set<Index> m_openTrims;
    Index m_session;
    std::uint64_t m_serial = 1;
    std::vector<AppendRequest> m_toRepeat;
};

} // namespace raft::simulation
