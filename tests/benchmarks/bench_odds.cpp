// SPDX-License-Identifier: MIT
// What "Was that luck?" costs for five nodes with 20 writes a second, if the leader is killed early or late.
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/scenario/odds/odds.h"

#include <QElapsedTimer>

#include <iostream>

int main()
{
    using namespace raft;
    using namespace std::chrono_literals;
    double young = 0;
    for (const auto age : {2s, 600s}) {
        cluster::LabOptions options;
        options.schedule = {{100ms, cluster::command::AppendStream{{}, "stream", 20}, {}},
                            {age, cluster::command::KillLeader{}, {}}};
        cluster::Lab lab(options);
        lab.runUntil(age + 2s);
        const index::RunIndex run =
            ui::indexOf(*lab.trace()); // The window already has the index and the keyframes.
        trace::History history(lab.trace());
        history.walkTo(run.size());
        QElapsedTimer clock;
        clock.start();
        const auto incident = odds::incidentOf(history, run, run.timeline().outages().back());
        if (!incident)
            return 1;
        const qint64 reading = clock.restart();
        odds::Experiment(*incident, {}, odds::usualTrials, 1).run(2);
        const auto repeating = static_cast<double>(clock.elapsed());
        young = young == 0 ? repeating : young;
        std::cout << "at " << age.count() << " s: reading " << reading
                  << " ms, 1,000 repetitions on two threads " << repeating << " ms, ratio "
                  << repeating / young << '\n';
    }
    return 0;
}
