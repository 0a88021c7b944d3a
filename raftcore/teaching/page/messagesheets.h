// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/sequence/diagram.h"
#include "raftcore/teaching/page/value.h"

// The view Messages, as resources/page/sequence.js describes and draws it.
namespace raft::page {

// A sheet adds a few kilobytes to a page, so these stay well below the size of the longest film.
constexpr std::size_t maxRecordedSheets = 100;

// The diagram of one run in a page with an engine.
class MessageSheets {
public:
    struct Wish {
        std::string action;   // "earlier", "later", "unfold", "fold", or empty
        std::size_t item = 0; // of the last sheet, which "unfold" opens
        std::vector<NodeId> hiddenNodes;
    };

    Value sheetFor(const ui::sequence::View& view, const Wish& wish);

private:
    ui::sequence::Diagram m_diagram;
    ui::sequence::Sheet m_last;
};

// A page without an engine cannot ask, so it gets sheets of one size. These cover `events`, or as many of them as
// fit on maxRecordedSheets.
Value recordedSheets(const trace::TraceStore& run, const index::RunIndex& index,
                     ui::sequence::EventRange events);
// This one shows nothing that happens after `event`, not even how a message in flight will end.
Value recordedSheetAt(const trace::TraceStore& run, const index::RunIndex& index, std::uint64_t event,
                      Time now);

} // namespace raft::page
