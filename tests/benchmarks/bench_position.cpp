// SPDX-License-Identifier: MIT
// How long the answers about a random position take, and how many stay undecided.
// With --list, it prints the positions instead, for page.py.
#include "raftcore/analysis/position/report.h"
#include "tests/raftcore/analysis/position/model.h"

#include <chrono>
#include <cstdio>

int main(int argc, char** argv)
{
    using namespace raft::position;
    const bool lists = argc > 1 && std::string_view(argv[1]) == "--list";
    constexpr unsigned positions = 20'000;
    std::vector<double> milliseconds;
    unsigned undecided = 0;
    for (unsigned seed = 0; seed < positions; ++seed) {
        const Position position = model::randomPosition(seed);
        if (lists) {
            std::puts(toText(position).c_str());
            continue;
        }
        const auto begin = std::chrono::steady_clock::now();
        const Report report = reportOn(position);
        milliseconds.push_back(
            std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin).count());
        undecided += model::isUndecided(report) ? 1U : 0U;
    }
    if (lists)
        return 0;
    std::ranges::sort(milliseconds);
    std::printf("%u of %u undecided; median %.2f ms, 99th percentile %.2f ms, slowest %.2f ms\n", undecided,
                positions, milliseconds[positions / 2], milliseconds[positions - positions / 100],
                milliseconds.back());
}
