// SPDX-License-Identifier: MIT
#include "raftcore/scenario/saved/oldwarnings.h"

#include "raftcore/analysis/check/observedmonitor.h"
#include "raftcore/analysis/check/verdict.h"

#include <algorithm>
#include <array>

namespace raft::scenario {

std::shared_ptr<trace::TraceStore> withUnconfirmedAsWarnings(std::shared_ptr<trace::TraceStore> store)
{
    const trace::Header& header = store->header();
    const auto isOf = [&header](const char* release) { return header.program.starts_with(release); };
    if (header.importedFrom != "tap"
        || std::ranges::none_of(
            std::array{"raftarium 0.2.", "raftarium 0.3.", "raftarium 0.4.", "raftarium 0.5."}, isOf))
        return store;
    store->waitUntilLoaded();
    bool hasViolation = false;
    store->forEach(1, store->size(), [&hasViolation](const trace::Event& event) {
        hasViolation = std::holds_alternative<trace::Violated>(event.body);
        return !hasViolation;
    });
    if (!hasViolation)
        return store;
    const check::Verdict verdict = check::checkTrace(*store);
    auto revised = std::make_shared<trace::TraceStore>(header);
    store->forEach(1, store->size(), [&](const trace::Event& event) {
        const auto* stored = std::get_if<trace::Violated>(&event.body);
        const auto isSame = [stored](const trace::Violated& found) {
            return found.why.code == stored->why.code && found.nodes == stored->nodes
                && found.term == stored->term;
        };
        if (stored == nullptr || stored->nodes.empty() || std::ranges::any_of(verdict.violations, isSame))
            revised->append(event);
        else
            revised->append(
                event.t, event.node,
                check::warningFor(*stored,
                                  stored->events.empty() ? event.n - 1 : std::ranges::max(stored->events)));
        return true;
    });
    revised->setLoading(store->loading());
    return revised;
}

} // namespace raft::scenario
