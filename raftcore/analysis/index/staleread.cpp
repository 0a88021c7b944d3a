// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/staleread.h"

#include <algorithm>

namespace raft::index {

using namespace trace;

std::optional<Index> missedWrite(const ClientRequestView& read, const TraceStore& trace, const RunIndex& run)
{
    constexpr std::string_view get = "get ";
    constexpr std::string_view noSuchKey = "error: no such key";
    const std::string& query = read.request.query;
    if (read.request.op != ClientOp::Read || !read.response || read.response->outcome != trace::Outcome::Ok
        || !query.starts_with(get) || read.event > run.size())
        return std::nullopt;
    const std::string key = query.substr(get.size());

    Index newest = read.response->index;
    std::optional<KeyChange> missed;
    const EventSet applies(run.events(), [](const EventClass& event) { return event.is<Applied>(); });
    Event event;
    for (std::uint64_t n = applies.before(read.event);
         n != 0 && trace.read(n, event) && run.timeline().highestCommitAt(event.t) > newest;
         n = applies.before(n)) {
        const auto& applied = std::get<Applied>(event.body);
        const auto change = std::ranges::find(applied.changes, key, &KeyChange::key);
        if (applied.index > newest && change != applied.changes.end()) {
            newest = applied.index;
            missed = *change;
        }
    }
    const std::string& result = read.response->result;
    if (!missed || (missed->value ? result == *missed->value : result.starts_with(noSuchKey)))
        return std::nullopt;
    return newest;
}

} // namespace raft::index
