// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"
#include "raftcore/analysis/narration/repeats.h"
#include "raftcore/analysis/narration/streamnarrator.h"

#include <QString>

#include <memory>
#include <unordered_map>

namespace cli {

void print(const QString& text); // to standard output; control characters other than newline and tab are replaced
int outputError();               // the errno for which something of it was lost; 0 if nothing was

enum class Style : std::uint8_t { Coloured, Plain, Json };

// Writes a run as lines for a person (or a program, as JSON), one per event. For a person, repeats are folded unless `verbose`.
class Terminal {
public:
    // `run`: what is told comes from there; it lives as long as this.
    Terminal(Style style, bool verbose, const raft::trace::TraceStore* run = nullptr);

    // Whether standard output is a terminal that wants colours (NO_COLOR and TERM=dumb are honoured).
    static bool wantsColours();

    bool isJson() const { return m_style == Style::Json; }
    void tell(const raft::trace::Event& event);
    void line(const QString& text); // a remark of the program itself; not in JSON
    static void problem(const QString& text); // to standard error

private:
    bool isShown(const raft::trace::Event& event) const;
    void narrate(const raft::trace::Event& event);
    void summarizeRepeats(const std::vector<ui::Repeats::Series>& ended);

    struct Row {
        ui::Story story;
        raft::NodeId node;
        raft::Time time;
        bool isAlarm;
    };
    void printRow(const Row& row) const;

    Style m_style;
    bool m_verbose;
    ui::StreamNarrator m_narrator;
    ui::Repeats m_repeats;
    std::unordered_map<std::uint64_t, Row> m_firstRows; // of the open series, by event number
    raft::Time m_now{};
};

} // namespace cli
