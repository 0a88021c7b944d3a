// SPDX-License-Identifier: MIT
#include "raftcore/cluster/lab/lab.h"

#include "raftcore/trace/history.h"
#include "raftcore/trace/leadership.h"

#include <iostream>

int main()
{
    using namespace raft::cluster;
    using namespace std::chrono_literals;
    LabOptions options;
    options.nodes = 5;
    options.seed = 7;
    if (const auto checked = checkLab(options); !checked) {
        std::cerr << checked.error().message << '\n';
        return 1;
    }
    Lab lab(options);
    raft::trace::History history(lab.trace());
    for (const raft::Time time : {1s, 2s, 3s}) {
        lab.runUntil(time);
        if (const auto* leader = raft::trace::leaderInForce(history.stateAt(time)))
            std::cout << leader->id.toString() << " leads term " << leader->currentTerm.value() << '\n';
        else
            std::cout << "no leader\n";
        if (const auto killed = lab.give(command::KillLeader{}); !killed)
            std::cout << killed.error().message << '\n';
    }
}
