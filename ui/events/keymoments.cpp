// SPDX-License-Identifier: MIT
#include "ui/events/keymoments.h"

#include "raftcore/narration/narrator.h"

#include <algorithm>

namespace ui {

using namespace raft;
using namespace raft::trace;

std::uint64_t nextKeyMoment(std::uint64_t seen, const ClusterState& state, const TraceStore& trace,
                            const raft::index::RunIndex& index)
{
    const raft::index::EventSet headlines(index.events(), [](const raft::index::EventClass& each) {
        return static_cast<Weight>(each.label.weight) == Weight::Headline
            && each.is<RoleChanged, VoteDecided, CommitAdvanced, LogTruncated>();
    });
    const bool hasStream = std::ranges::any_of(state.clients, [&](const ClientView& client) {
        return client.id != "you" && !client.history.empty()
            && state.t - client.history.back().askedAt < state.tuning.electionTimeoutMax;
    });
    Event event;
    for (std::uint64_t n = headlines.after(seen); n != 0 && n <= state.n && trace.read(n, event);
         n = headlines.after(n)) {
        const std::uint64_t before = headlines.before(n);
        const bool isRepeat = before != 0 && index.events().classOf(before).kind == event.body.index();
        if (std::holds_alternative<RoleChanged>(event.body)
            || (std::holds_alternative<CommitAdvanced>(event.body) ? !hasStream : !isRepeat))
            return n;
    }
    return 0;
}

// About 300 words a minute. A Chinese character carries as much as four letters.
std::chrono::milliseconds readingTime(const QString& sentence)
{
    const auto letters = sentence.size()
        + 3 * std::ranges::count(sentence, QChar::Script_Han, [](QChar each) { return each.script(); });
    return std::chrono::milliseconds(std::clamp<qsizetype>(35 * letters, 1'500, 3'500));
}

} // namespace ui
