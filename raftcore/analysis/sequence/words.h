// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/sequence/plot.h"

// What the diagram calls messages and events.
namespace ui::sequence {

struct SequenceTr {
    RAFT_TR_CONTEXT(ui::sequence)
};

Words measured(const View& view, Text text, Type type = Type::Plain);

// `knowsReasons` is false for another program, whose rejections need not say why.
Text nameOfMessage(const raft::Message& message, bool knowsReasons);
Ink inkOfMessage(const raft::Message& message);
TextList fieldsOfMessage(const raft::Message& message); // as Figure 2 names them, in a few short lines
Text nameOfRequest(const raft::trace::Requested& request);
Text nameOfReply(const raft::trace::Responded& reply);
int countOf(std::uint64_t number);                    // for a plural form
Text indexRange(raft::Index first, raft::Index last); // "#3", "#3–5"

Note noteOnTerm(const View& view, raft::Term term);
// A cell of entries gets its words later, and a request whose outcome is unknown belongs on the clients' lane.
// Nothing if the lane has no sign for the event. A candidate that has timed out in this step needs no further word.
std::optional<Note> noteOn(const View& view, const raft::trace::Event& event, bool hasTimedOut);
// Nothing for crashes and pauses, which their lanes show.
std::optional<Incident> incidentOf(const View& view, const raft::trace::Event& event);

} // namespace ui::sequence
