// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/sequence/plot.h"

namespace ui::sequence {

// The event that stands for the selection: a message's sending, or an entry's appending. 0 if there is none.
std::uint64_t eventOfSelection(const View& view);

// The arrows and beats of the selected request or entry, from the client to the commit and back.
struct Story {
    std::vector<bool> arrows, beats; // as in the plot
};

std::optional<Story> selectedStory(const View& view,
                                   const Plot& plot); // nothing if no such thing is selected
// The selected arrow, or else that of the step that the sentence describes.
std::optional<std::size_t> arrowInFocus(const View& view, const Plot& plot);

} // namespace ui::sequence
