// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/packettable.h"
#include "raftcore/analysis/index/timeline.h"

#include <unordered_map>

namespace ui {

// Whether the view Messages draws an event, and if not, what it folds the event as. It is stored in Label::fold.
enum class Fold : std::uint8_t {
    Never, // The view has no sign for such an event.
    News,
    Heartbeat,
    Stream,
    Retry, // The same has been tried just before, and was lost.
};

inline Fold foldOf(const raft::index::Label& label)
{
    return static_cast<Fold>(label.fold);
}

// Tells news from routine while a run is indexed, so that the view can jump over any amount of routine. It cannot
// look ahead. The view therefore also draws a routine message if the step of its arrival has news.
class Folding {
public:
    // It must see the events in their order. `packet` is the one that the event ends or copies, if it is known.
    // `isOfStream` is about the message, if the event sends one. For a follower's progress, it is whether a stream runs.
    Fold of(const raft::trace::Event& event, const raft::index::Packet* packet, bool isOfStream,
            raft::trace::StepPart step, const raft::index::Timeline& timeline);

private:
    struct Link {
        // The kind, term and last index of the last message other than routine, and whether it was lost.
        std::tuple<raft::MessageKind, raft::Term, raft::Index> gist{};
        bool isGistLost = false;
        bool isCut = false;                            // It has lost its last packet to a cut.
        std::uint32_t term = 0;                        // of the last packet that arrived
        std::pair<std::uint32_t, raft::Index> match{}; // that its replies have told a leader, with that term
    };

    Link& linkOf(std::size_t from, std::size_t to);
    Fold ofSending(const raft::trace::PacketSent& sent, std::size_t from, std::size_t to, bool isOfStream);
    Fold ofEnd(const raft::index::Packet& packet, std::optional<raft::LossCause> loss);
    Fold ofProgress(const raft::ProgressChanged& progress, bool isOfStream);
    Fold ofHandling(raft::PacketId id) const;
    Fold ofNode(const raft::trace::Event& event, bool isOfStream);

    std::vector<std::vector<Link>> m_links;
    std::unordered_map<raft::PacketId, Fold> m_inFlight; // only news and retries
    std::optional<raft::index::Packet> m_arrived;        // in this step
    bool m_isByHand = false;                             // The step began with a command.
    bool m_hasOccasion =
        false; // The step has elected a leader or taken a request, so its heartbeats are news.
};

} // namespace ui
