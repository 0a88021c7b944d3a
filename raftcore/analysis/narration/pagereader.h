// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/pageline.h"
#include "raftcore/trace/event.h"

#include <bitset>
#include <map>
#include <unordered_map>

namespace ui::alight {

struct Acted { // a set of lines
    std::bitset<128> lines;
    static_assert(lineCount <= 128);

    Acted() = default;
    Acted(std::initializer_list<Line> all)
    {
        for (const Line line : all)
            set(line);
    }
    void set(Line line, bool on = true) { lines[static_cast<std::size_t>(line)] = on; }
    friend bool operator==(const Acted&, const Acted&) = default;
};

// Says of each event of a run, read from the first one on, which lines of the page acted in it. What an event alone does
// not tell it remembers: who leads, what was sent to whom, what a client had asked.
class Reader {
public:
    Acted read(const raft::trace::Event& event);

private:
    struct Node {
        raft::Role role = raft::Role::Follower;
        bool isTimerFirst = true;    // the next election timer is set because the node came up, or led
        raft::Configuration members; // that it counts by
        raft::Index firstOwn;        // while leading: its first entry of this term; 0 = none yet
        std::unordered_map<raft::NodeId, std::pair<raft::Index, raft::Index>>
            progress; // of its followers: next and match
    };

    void life(Node& node, const raft::trace::Event& event, Acted& acted);
    void elections(Node& node, const raft::trace::Event& event, Acted& acted);
    void log(Node& node, const raft::trace::Event& event, Acted& acted);
    void clients(const raft::trace::Event& event, Acted& acted);
    static void role(Node& node, const raft::RoleChanged& change, Acted& acted);
    static void configuration(Node& node, const raft::ConfigurationTaken& taken, Acted& acted);
    static void progress(Node& node, const raft::ProgressChanged& change, Acted& acted);

    std::vector<Node> m_nodes;
    std::unordered_map<raft::NodeId, std::size_t> m_places; // into m_nodes
    std::pair<raft::NodeId, std::size_t> m_latest;
    std::map<std::pair<std::string, std::uint64_t>, raft::trace::ClientOp> m_asked; // and not answered yet
};

} // namespace ui::alight
