// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include "raftcore/trace/event.h"

#include <optional>

namespace raft::outside {

// Reads what "go test" prints, line by line, for what no hook can report: panics, time-outs and data races.
class GoOutput {
public:
    struct Line {
        bool isNoise = false; // a stack after the first one, or a race report after the first one
        std::optional<trace::Witnessed> fact;
    };
    Line read(const QString& line);

private:
    enum class Part : std::uint8_t { Plain, Panic, Stacks, Race };

    Line readRace(const QString& function, const QString& line);

    Part m_part = Part::Plain;
    QString m_function;            // the previous line, which names the function of a frame
    trace::Witnessed m_fact;       // waits for its place in the student's code
    int m_stacks = 0, m_races = 0; // so far, in this dump and in this output
    int m_accesses = 0;            // of this race
};

} // namespace raft::outside
