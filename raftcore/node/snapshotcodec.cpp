// SPDX-License-Identifier: MIT
#include "raftcore/node/snapshotcodec.h"

#include "raftcore/node/bytes.h"

namespace raft {

namespace {
constexpr std::uint64_t version = 1;
}

std::function<std::string()> encodeStateLater(const StateMachine& machine, const SessionTable& sessions)
{
    return [table = sessions.snapshot(), state = machine.snapshotLater()] {
        std::string out = state(), head;
        bytes::putNumber(head, version);
        bytes::putText(head, table);
        bytes::putNumber(head, out.size());
        out.insert(0, head); // in place if there is room, because fresh memory for a large state is slow
        return out;
    };
}

std::string encodeState(const StateMachine& machine, const SessionTable& sessions)
{
    return encodeStateLater(machine, sessions)();
}

bool restoreState(std::string_view state, StateMachine& machine, SessionTable& sessions)
{
    if (bytes::takeNumber(state) != version)
        return false;
    const auto table = bytes::takeText(state);
    const auto own = table ? bytes::takeText(state) : std::nullopt;
    SessionTable restored;
    if (!own || !state.empty() || !restored.restore(*table) || !machine.restore(*own))
        return false;
    sessions = std::move(restored);
    return true;
}

} // namespace raft
