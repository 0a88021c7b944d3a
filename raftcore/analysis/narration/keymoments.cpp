// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/keymoments.h"

#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/useraction.h"

#include <algorithm>

namespace ui {

bool isHeadlineClass(const raft::index::EventClass& event)
{
    return static_cast<Weight>(event.label.weight) == Weight::Headline && !event.label.isOfStream;
}

namespace {

bool mayBeKeyMoment(const raft::index::EventClass& event)
{
    return isHeadlineClass(event)
        && event.is<raft::RoleChanged, raft::VoteDecided, raft::CommitAdvanced, raft::LogTruncated>();
}

} // namespace

bool isKeyMoment(std::uint64_t n, const raft::trace::ClusterState& state, const raft::index::RunIndex& index)
{
    const raft::index::EventClass& event = index.events().classOf(n);
    if (!mayBeKeyMoment(event))
        return false;
    if (event.is<raft::RoleChanged>() || event.label.commitsOwnEntry)
        return true;
    if (event.is<raft::CommitAdvanced>()) {
        return std::ranges::none_of(state.clients, [&](const raft::trace::ClientView& client) {
            return client.id != "you" && !client.history.empty()
                && state.t - client.history.back().askedAt < state.tuning.electionTimeoutMax;
        });
    }
    const std::uint64_t before = raft::index::EventSet(index.events(), mayBeKeyMoment).before(n);
    return before == 0 || index.events().classOf(before).kind != event.kind;
}

std::uint64_t nextKeyMoment(std::uint64_t seen, const raft::trace::ClusterState& state,
                            const raft::trace::TraceStore& trace, const raft::index::RunIndex& index)
{
    for (std::uint64_t n = seen + 1; n <= state.n; ++n) {
        if (isKeyMoment(n, state, index))
            return std::max(n, captionFor(n, state.n, trace));
    }
    return 0;
}

bool isOutdated(raft::Time toldAt, std::uint64_t n, raft::Time playhead, const raft::index::RunIndex& index)
{
    if (playhead - toldAt > scene::captionStaysCurrent)
        return true;
    const std::uint64_t newest = raft::index::EventSet(index.events(), isHeadlineClass).before(n + 1);
    return newest != 0 && index.events().timeOf(newest) > toldAt;
}

std::uint64_t captionFor(std::uint64_t headline, std::uint64_t last, const raft::trace::TraceStore& trace)
{
    constexpr std::uint64_t reach = 64; // One step of a node rarely has more events.
    raft::trace::Event told;
    if (!trace.read(headline, told))
        return headline;
    if (const std::uint64_t action = wholeActionOf(told, trace))
        return action;
    if (told.node.isEmpty() || std::holds_alternative<raft::trace::Violated>(told.body))
        return headline;
    std::uint64_t caption = headline;
    trace.forEach(headline > reach ? headline - reach : 1, std::min(last, headline + reach),
                  [&](const raft::trace::Event& event) {
                      if (event.t == told.t && event.node == told.node
                          && std::holds_alternative<raft::LogTruncated>(event.body))
                          caption = event.n;
                      return event.t <= told.t;
                  });
    return caption;
}

// About 300 words a minute. A Chinese character carries as much as four letters.
std::chrono::milliseconds readingTime(const Text& sentence)
{
    int letters = 0;
    for (const char each : sentence.toStdString()) {
        const auto byte = static_cast<unsigned char>(each);
        const bool continuesCharacter = (byte & 0xC0U) == 0x80U;
        const bool beginsHan = byte >= 0xE4U && byte <= 0xE9U; // U+4000 to U+9FFF in UTF-8
        letters += continuesCharacter ? 0 : beginsHan ? 4 : 1;
    }
    return std::chrono::milliseconds(std::clamp(35 * letters, 1'500, 3'500));
}

} // namespace ui
