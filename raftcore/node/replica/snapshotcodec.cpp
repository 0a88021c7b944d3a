// SPDX-License-Identifier: MIT
#include "raftcore/node/replica/snapshotcodec.h"

#include "raftcore/wire/bytes.h"

namespace raft {

namespace {
constexpr std::uint64_t version = 1, versionWithArchive = 2;
}

std::function<std::string()> encodeStateLater(const StateMachine& machine, const SessionTable& sessions,
                                              AppendArchive appendArchive)
{
    return [table = sessions.snapshot(), state = machine.snapshotLater(), appendArchive = std::move(appendArchive)] {
        std::string out = state(), head;
        bytes::putNumber(head, appendArchive ? versionWithArchive : version);
        bytes::putText(head, table);
        bytes::putNumber(head, out.size());
        out.insert(0, head); // in place if there is room, because fresh memory for a large state is slow
        if (appendArchive)
            appendArchive(out);
        return out;
    };
}

std::string encodeState(const StateMachine& machine, const SessionTable& sessions)
{
    return encodeStateLater(machine, sessions)();
}

std::string_view archiveOf(std::string_view state)
{
    const bool hasArchive = bytes::takeNumber(state) == versionWithArchive && bytes::takeText(state) && bytes::takeText(state);
    return hasArchive ? state : std::string_view();
}

void beginArchive(std::string& state)
{
    state.resize(state.size() - archiveOf(state).size());
    state.front() = static_cast<char>(versionWithArchive);
}

bool restoreState(std::string_view state, StateMachine& machine, SessionTable& sessions)
{
    const std::size_t archiveBytes = archiveOf(state).size();
    state.remove_suffix(archiveBytes);
    if (bytes::takeNumber(state) != (archiveBytes > 0 ? versionWithArchive : version))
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
