// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/sequence/sheet.h"
#include "raftcore/trace/store.h"

#include <functional>

namespace ui::sequence {

// The width of a text, in ems of its own type.
using TextWidth = std::function<double(const Text&, Type)>;
// For a drawer that cannot be asked. It is wide enough for the usual sans-serif fonts.
double estimatedWidth(const Text& text, Type type);

// The run, and what the user looks at.
struct View {
    const raft::trace::TraceStore& trace;
    const raft::index::RunIndex& run;
    double width = 0, height = 0;
    double em = 14; // the size of the type, which shrinks by up to 30% for many lanes or a long story
    TextWidth widthOf = estimatedWidth;
    std::uint64_t playhead = 0; // the last event that has happened
    raft::Time now{};           // at the playhead
    std::uint64_t horizon = 0;  // Nothing after this event shows. It is at least the playhead.
    // An event of the step that the sentence tells, or 0. That step is never folded, and its message is in focus.
    std::uint64_t told = 0;
    Subject selected{};      // A message comes into focus. A request or an entry brings out its story.
    bool hasPlayhead = true; // whether a line marks it while it is before the horizon
    bool isPlaying = false;  // The playhead moves by itself, which does not take the user's place away.
    double smallestEm = 10;  // It does not shrink below this.
};

// Messages, by steps. It keeps the user's place in the run and choices, and lays out one sheet at a time. The work
// depends on the size of the sheet, and not on the length of the run.
class Diagram {
public:
    // The sheet that has the playhead, unless the user has scrolled away since the playhead last moved.
    [[nodiscard]] Sheet layOut(const View& view);

    void showFrom(std::uint64_t event); // until the playhead moves
    void showUpTo(const View& view, std::uint64_t event);
    void scroll(const View& view, int steps); // from the last sheet; negative is back in time
    void follow();                            // back to the playhead

    void unfold(EventRange events); // and shows them
    void foldAll();
    [[nodiscard]] bool hasUnfolded() const { return !m_unfolded.empty(); }

    void setHiddenNodes(std::vector<raft::NodeId> nodes);
    [[nodiscard]] const std::vector<raft::NodeId>& hiddenNodes() const { return m_hidden; }

private:
    std::vector<raft::NodeId> m_hidden;
    std::vector<EventRange> m_unfolded;
    std::uint64_t m_first = 0; // of the last sheet; 0 = it follows from the playhead
    bool m_isPlaced = false;   // by the user, since the playhead last moved
    // These are as they were for the last sheet.
    std::uint64_t m_last = 0, m_playhead = 0;
    Subject m_selected;
    std::vector<EventRange> m_bands;
    bool m_hasLater = false;
    double m_shareOfEm = 0;
};

} // namespace ui::sequence
