// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/pageline.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/history.h"

// How a node decided about one input: the checks of the input's handler in their order, with the node's values.
namespace ui::decision {

enum class Mark : std::uint8_t {
    Passed,  // The handler went on.
    Acted,   // The node changed its state, or said yes.
    Refused, // The node said no, or did nothing. No check follows.
};

struct Check {
    Mark mark = Mark::Passed;
    Text words;                       // "log[4].term is 2, prevLogTerm is 3: reject"
    std::optional<alight::Line> line; // the rule on the Raft page, if it has one
};

struct Decision {
    Text title;                // "S2 receives “AppendEntries” from S1 at 0.412 s"
    std::vector<Check> checks; // The last one decided.
    Text note;                 // why a message has no checks to show
    std::uint64_t arrival = 0; // the event that delivers the message, if that comes after the playhead
};

Text symbolOf(Mark mark);

// Reads decisions from a run. It tells none about a run that lacks the nodes' reasons. The history and the
// index must outlive it, and the index must cover the playhead, which is the number of an event.
class Decisions {
public:
    Decisions(raft::trace::History& history, const raft::index::RunIndex& run);

    // The step that event n starts, by delivering a message, firing a timer or finishing a write.
    std::optional<Decision> ofInput(std::uint64_t n);
    std::optional<Decision> ofMessage(raft::PacketId id, std::uint64_t playhead);
    // The latest step with checks that began up to the playhead. An empty `node` means any node.
    std::optional<Decision> latest(std::uint64_t playhead, const raft::NodeId& node = {});

private:
    raft::trace::History& m_history;
    const raft::index::RunIndex& m_run;
};

} // namespace ui::decision
