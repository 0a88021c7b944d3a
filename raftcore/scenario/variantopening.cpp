// SPDX-License-Identifier: MIT
#include "raftcore/scenario/variantopening.h"

#include "raftcore/trace/history.h"

#include <algorithm>
#include <tuple>

namespace raft::scenario {

namespace {

// Another rule changes the events of a run long before a viewer sees a difference, so only this is compared.
auto appearanceOf(const trace::NodeState& node)
{
    return std::tuple(node.id, node.up, node.role, node.currentTerm, node.votedFor, node.log.lastIndex(),
                      node.log.lastTerm(), node.commitIndex);
}

} // namespace

std::size_t openingCaption(const Scenario& lesson, const Report& variant,
                           std::shared_ptr<const trace::TraceStore> events)
{
    // The first caption of a refutation says why the answer was wrong.
    if (variant.variant == standard || lesson.stepThatPlays(variant.variant))
        return 0;
    const Result<Run> usual = run(lesson);
    if (!usual)
        return 0;
    trace::History ours(std::move(events));
    trace::History theirs(usual->lab->trace());
    const auto isShared = [&](const Moment& own, const Moment& other) {
        return own.step == other.step
            && std::ranges::equal(ours.stateAfter(own.n).nodes, theirs.stateAfter(other.n).nodes, {},
                                  appearanceOf, appearanceOf);
    };
    const auto shared =
        std::ranges::mismatch(variant.moments, usual->report.moments, isShared).in1 - variant.moments.begin();
    return shared > 0 ? static_cast<std::size_t>(shared - 1) : 0;
}

} // namespace raft::scenario
