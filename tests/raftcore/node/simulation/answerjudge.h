// SPDX-License-Identifier: MIT
#pragma once

#include "tests/raftcore/node/simulation/world.h"

#include <list>

namespace raft::simulation {

// An outcome may stay unknown only in the cases that docs/reference/embedding.md lists. That a node has reached a leader in time
// shows in its later appends: if it keeps accepting those, it must answer the earlier one too.
class AnswerJudge {
public:
    AnswerJudge(World& world, std::function<void(const std::string&)> fail);

    // Returns the callback that takes the place of `answered`.
    World::Answered watch(Host& host, const AppendRequest& append, World::Answered answered);

private:
    struct Open {
        const Host* host = nullptr;
        Time askedAt{};
        bool isInSession = false;
        Term term{};                  // in which later appends were accepted …
        std::vector<Time> accepted{}; // … at these times
        bool wasOvertaken = false;
    };

    void noteAccepted(const Open& later, const RequestAccepted& accepted);
    void judge(const Open& append, const Why& reason) const;

    World& m_world;
    std::function<void(const std::string&)> m_fail;
    std::list<Open> m_open;
};

} // namespace raft::simulation
