// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/keymoments.h"

#include "raftcore/analysis/narration/useraction.h"

#include <algorithm>
#include <utility>

namespace ui {

namespace {

bool mayBeKeyMoment(const raft::index::EventClass& event, Weight weight)
{
    return weight == Weight::Headline
        && event.is<raft::RoleChanged, raft::VoteDecided, raft::CommitAdvanced, raft::LogTruncated>();
}

// `isRepeat` means that the previous event that may be one was of the same kind.
bool isKeyMoment(const raft::index::EventClass& event, bool isRepeat, const raft::trace::ClusterState& state)
{
    if (!event.is<raft::CommitAdvanced>())
        return event.is<raft::RoleChanged>() || !isRepeat;
    return std::ranges::none_of(state.clients, [&](const raft::trace::ClientView& client) {
        return client.id != "you" && !client.history.empty()
            && state.t - client.history.back().askedAt < state.tuning.electionTimeoutMax;
    });
}

} // namespace

bool KeyMoments::isKey(const raft::trace::Event& event, Weight weight, const raft::trace::ClusterState& state)
{
    const raft::index::EventClass kind{event.body.index()};
    return mayBeKeyMoment(kind, weight)
        && isKeyMoment(kind, std::exchange(m_previousKind, kind.kind) == kind.kind, state);
}

std::uint64_t nextKeyMoment(std::uint64_t seen, const raft::trace::ClusterState& state,
                            const raft::trace::TraceStore& trace, const raft::index::RunIndex& index)
{
    const raft::index::EventTable& events = index.events();
    const raft::index::EventSet headlines(events, [](const raft::index::EventClass& each) {
        return mayBeKeyMoment(each, static_cast<Weight>(each.label.weight));
    });
    for (std::uint64_t n = headlines.after(seen); n != 0 && n <= state.n; n = headlines.after(n)) {
        const std::uint64_t before = headlines.before(n);
        if (isKeyMoment(events.classOf(n),
                        before != 0 && events.classOf(before).kind == events.classOf(n).kind, state))
            return std::max(n, captionFor(n, state.n, trace));
    }
    return 0;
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
