// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/lognews.h"

#include "raftcore/analysis/narration/scene.h"

#include <algorithm>

namespace ui::scene {

using raft::Index;
using raft::trace::Event;

namespace {

// These bound the time that one frame spends on reading.
constexpr std::uint64_t maxNewsEvents = 4'000;
constexpr std::uint64_t maxEventsSinceAppend = 1U << 18U;

// A truncation does not name the entries that it removes, so this looks back for the events that appended them.
Overwrite removedBy(const raft::trace::TraceStore& trace, const Event& truncation, Index from)
{
    struct Change {
        Index index;          // The log was replaced from here on …
        raft::EntryPtr entry; // … by this entry, or by nothing.
    };
    Overwrite removed;
    removed.time = truncation.t;
    std::optional<Index> replacedFrom; // by later changes
    const auto isComplete = [&] { return replacedFrom && *replacedFrom <= from; };
    std::uint64_t last = truncation.n - 1;
    for (std::uint64_t step = 256; last > 0 && !isComplete() && truncation.n - last <= maxEventsSinceAppend;
         step *= 2) {
        const std::uint64_t first = last > step ? last - step + 1 : 1;
        std::vector<Change> changes;
        trace.forEach(first, last, [&](const Event& event) {
            if (event.node != truncation.node)
                return true;
            if (const auto* appended = std::get_if<raft::EntryAppended>(&event.body))
                changes.push_back({appended->index, appended->entry});
            else if (const auto* loaded = std::get_if<raft::trace::Loaded>(&event.body))
                changes.push_back({loaded->index, loaded->entry});
            else if (const auto* truncated = std::get_if<raft::LogTruncated>(&event.body))
                changes.push_back({truncated->from, nullptr});
            else if (const auto* started = std::get_if<raft::trace::Started>(&event.body))
                changes.push_back({started->lastIndex.next(), nullptr});
            return true;
        });
        std::ranges::reverse(changes);
        for (const Change& change : changes) {
            if (replacedFrom && change.index >= *replacedFrom)
                continue;
            replacedFrom = change.index;
            if (change.entry && change.index >= from)
                removed.entries.emplace_back(change.index, change.entry);
        }
        last = first - 1;
    }
    std::ranges::reverse(removed.entries);
    removed.entries.resize(std::min(removed.entries.size(), maxOverwrittenShown));
    return removed;
}

} // namespace

LogNews NewsReader::at(const raft::trace::TraceStore& trace, const raft::trace::ClusterState& state,
                       raft::Time playhead, double rate)
{
    if (rate > 1)
        return {};
    const std::uint64_t n = state.n;
    // An overwrite is rare, so it stays for two seconds of the viewer's time even at a higher speed.
    const raft::Duration stay =
        std::max(overwriteStays, raft::Duration(static_cast<std::int64_t>(2e6 * rate)));
    // What a node knows must not depend on how busy the others are.
    const bool isBounded = state.viewpoint.isEmpty() && n > maxNewsEvents;
    const std::uint64_t first =
        std::max(trace.firstAtOrAfter(playhead - stay), isBounded ? n - maxNewsEvents : 1);
    if (first < m_first || first > m_last + 1 || n < m_last) {
        *this = {};
        m_first = first;
        m_last = first - 1;
    }
    trace.forEach(m_last + 1, n, [&](const Event& event) {
        if (const auto* truncated = std::get_if<raft::LogTruncated>(&event.body)) {
            m_overwrites[event.node] = {event.n, event.t, removedBy(trace, event, truncated->from)};
        } else if (const auto* commit = std::get_if<raft::CommitAdvanced>(&event.body)) {
            m_commits[event.node] = {event.n, event.t, {commit->from.next(), commit->to}};
        }
        return true;
    });
    m_last = std::max(m_last, n);

    const auto collect = [&](const auto& all, raft::Duration span, auto& fresh) {
        for (const auto& [node, dated] : all) {
            const double age =
                static_cast<double>((playhead - dated.time).count()) / static_cast<double>(span.count());
            if (dated.event >= first && age < 1 && !state.isHearsay(node))
                fresh.emplace(node, dated.news).first->second.strength =
                    std::min(1.0, (1 - age) / fadingShare);
        }
    };
    LogNews news;
    collect(m_overwrites, stay, news.overwrites);
    if (rate <= fastestSlowMotion)
        collect(m_commits, commitStays, news.commits);
    return news;
}

} // namespace ui::scene
