// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/names.h"
#include "raftcore/consensus/types.h"
#include "raftcore/text/text.h"

#include <span>
#include <string_view>

namespace ui {
using raft::Text;
using raft::TextList;
} // namespace ui

namespace ui::text {

// How ids, numbers, durations and data are written everywhere in the program.

inline Text of(const raft::NodeId& node) { return nameOf(node); }      // for people
inline Text id(const raft::NodeId& node) { return Text(node.view()); } // for commands and files
inline Text of(raft::Term term) { return Text::number(term.value()); }
inline Text of(raft::Index index) { return Text::number(index.value()); }
inline Text of(std::uint64_t number) { return Text::grouped(number); }

Text nodes(std::span<const raft::NodeId> list); // "S1, S2, S3"; "nobody" when empty
Text nodesInShort(std::span<const raft::NodeId> list); // behind "on": of many the first ones, "S1, S2 and 24 more"
Text twoSentences(const Text& first, const Text& second); // Either may be empty.
Text duration(raft::Duration duration);         // "12 ms", "850 µs", "2.4 s"; short, in the reader's locale
Text percent(std::uint64_t ppm);                // "2.5" for 25,000 millionths; the sign is the sentence's
Text bytes(std::uint64_t count);                // "512 bytes", "64.0 KiB", "1.5 MiB"
Text standing(raft::Index index, raft::Index committed, raft::Index durable); // of an entry on one node
Text clock(raft::Time time);                    // "41.207 s" since the cluster began
Text data(std::string_view bytes, std::size_t maxChars = 48); // in quotes; bytes that are no text as hex; elided
Text plain(std::string_view bytes, std::size_t maxChars = 300); // words of others, harmless: no control or direction marks

} // namespace ui::text
