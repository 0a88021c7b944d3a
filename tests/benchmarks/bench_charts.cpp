// SPDX-License-Identifier: MIT
// The cost of indexing a run, beside that of only reading it. The argument is a recording; without one, a run is made up.
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/trace/file.h"
#include "tests/support/synthetictrace.h"

#include <cstdio>
#include <ctime>

using namespace raft::trace;

namespace {

template <class Work>
void measure(const char* name, std::uint64_t events, Work&& work)
{
    double best = 1e9;
    for (int round = 0; round < 5; ++round) {
        const std::clock_t begin = std::clock();
        work();
        best = std::min(best, 1e6 * static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC);
    }
    std::printf("%-34s %8.3f µs an event\n", name, best / static_cast<double>(events));
}

} // namespace

int main(int argc, char* argv[])
{
    std::shared_ptr<TraceStore> run;
    if (argc < 2) {
        run = raft::test::syntheticBusyCluster(5, 200'000, 3);
    } else if (const auto loaded = loadFile(argv[1])) {
        run = loaded->store;
    } else {
        std::puts(loaded.error().message.c_str());
        return 1;
    }
    measure("reading alone", run->size(), [&] { run->forEach(1, run->size(), [](const Event&) { return true; }); });
    measure("with statistics and charts", run->size(), [&] { raft::index::Indexer(run->header()).catchUp(*run); });
    measure("with the whole index", run->size(), [&] { ui::indexOf(*run); });
    return 0;
}
