// SPDX-License-Identifier: MIT
#include "raftcore/consensus/observation.h"

#include "raftcore/consensus/wordtable.h"

namespace raft {

namespace {

using Snap = SnapshotNoted::What;
using Transfer = TransferChanged::What;
using Members = MembersChanging::What;

constexpr std::array<std::string_view, 3> snapshotNames{"taken", "sending", "installed"};
constexpr std::array<std::string_view, 5> transferNames{"begun", "timeout-now", "done", "given-up", "refused"};
constexpr std::array<std::string_view, 9> membersNames{
    "catching-up", "round", "caught-up", "joint", "single", "final", "done", "given-up", "refused"};

} // namespace

std::string_view toString(SnapshotNoted::What what)
{
    return nameOf(snapshotNames, what);
}

std::string_view toString(TransferChanged::What what)
{
    return nameOf(transferNames, what);
}

std::string_view toString(MembersChanging::What what)
{
    return nameOf(membersNames, what);
}

std::optional<SnapshotNoted::What> snapshotWhatFromString(std::string_view text)
{
    return valueOf<Snap>(snapshotNames, text);
}

std::optional<TransferChanged::What> transferWhatFromString(std::string_view text)
{
    return valueOf<Transfer>(transferNames, text);
}

std::optional<MembersChanging::What> membersWhatFromString(std::string_view text)
{
    return valueOf<Members>(membersNames, text);
}

} // namespace raft
