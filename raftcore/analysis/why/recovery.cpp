// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/recovery.h"

#include "raftcore/analysis/narration/text.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

std::uint64_t lastForcedRecovery(const Evidence& evidence)
{
    return evidence.last(evidence.all<AdminGiven>(), "forced", [](const trace::Event& event) {
        const auto* given = std::get_if<AdminGiven>(&event.body);
        return given && given->what == "force-recovery";
    });
}

// A Force recovery ends with the node's next commit, or when the node stops.
bool tellForcedRecovery(const Evidence& evidence, Answer& answer)
{
    const auto forced = evidence.event(lastForcedRecovery(evidence));
    if (!forced
        || evidence.first(evidence.all<CommitAdvanced, Stopped>(forced->node), forced->n, evidence.state.n)
            != 0)
        return false;
    addSentence(answer.verdict,
                Tr::tr("Force recovery is in progress: %1 needs replies from a majority of the voters, "
                       "counting those that lost their disks.")
                    .arg(text::of(forced->node)));
    answer.reasons.push_back(eventReason(evidence, *forced));
    return true;
}

} // namespace

bool mayAbstain(const ClusterState& state)
{
    return std::none_of(state.ended.begin(), state.ended.end(), [](const EndedPacket& ended) {
        const auto* denial = std::get_if<VoteRejected>(ended.packet.msg.get());
        return denial && denial->rejoining != 0 && !denial->abstains;
    });
}

std::optional<trace::Event> lostWrites(const Evidence& evidence, const NodeState& node)
{
    const auto event = evidence.event(evidence.last(evidence.all<DiskChanged, EntryAppended>(node.id)));
    return event && std::holds_alternative<DiskChanged>(event->body) ? event : std::nullopt;
}

bool isRecovering(const Evidence& evidence, const NodeState& node)
{
    // Its role does not show it while it is down, or if it has forgotten the change that made it a voter.
    if (!node.log.lastIndex().isZero() || (node.up && node.configuration.isVoter(node.id)))
        return hasLostDisk(&node);
    const auto event = lostWrites(evidence, node);
    return event && std::get<DiskChanged>(event->body).why.code == trace::DiskChange::Wiped;
}

bool tellLostDisks(const Evidence& evidence, Answer& answer)
{
    const ClusterState& state = evidence.state;
    for (const Half& half : halvesOf(*state.members(), state)) {
        std::vector<NodeId> lost = half.voters;
        std::erase_if(lost, [&](const NodeId& id) {
            return !state.node(id) || !isRecovering(evidence, *state.node(id));
        });
        const std::size_t intact = half.voters.size() - lost.size();
        if (lost.empty() || intact >= half.needed || (intact == lost.size() && mayAbstain(state)))
            continue;
        if (tellForcedRecovery(evidence, answer))
            return true;
        const Text words = half.which == Half::Which::Only
            ? Tr::tr("The cluster has stopped because too few voters still have their disks: %1 of %2.")
            : half.which == Half::Which::Old ? Tr::tr("The cluster has stopped because too few voters of the "
                                                      "old configuration still have their disks: %1 of %2.")
                                             : Tr::tr("The cluster has stopped because too few voters of the "
                                                      "new configuration still have their disks: %1 of %2.");
        addSentence(answer.verdict, words.arg(text::of(intact), text::of(half.voters.size())));
        addSentence(
            answer.verdict,
            Tr::tr("Only “Force recovery” can get it going again, and that may lose committed entries."));
        for (const NodeId& id : lost)
            addOnce(answer.reasons, lostDisk(id));
        answer.reasons.push_back({Tr::tr("A node that lost its disk has forgotten its votes and entries. If "
                                         "it voted, it could elect a leader that lacks a committed entry."),
                                  cite::dissertation("3.8"),
                                  0,
                                  {},
                                  {},
                                  Reason::Weight::Plain});
        answer.help = Tr::tr("Make sure that all nodes are up and connected, then choose “Force recovery”. "
                             "The most up-to-date log survives; entries missing from it are lost for good.");
        return true;
    }
    return false;
}

} // namespace ui::why
