// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/suspicion.h"

namespace addon::diagnosis {

// The elections of the time without a leader.
struct Leaderless : Period {
    std::vector<Rpcs> candidacies;
};

// Makes a detector that is asked only if the run had such a time.
inline auto withoutLeader(Detected (*detect)(const Inquiry&, const Leaderless&))
{
    return [detect](const Inquiry& inquiry) -> Detected {
        const std::optional<Period> period = leaderlessPeriod(inquiry);
        if (!period)
            return std::nullopt;
        const auto isInPeriod = [&](const Rpc& rpc) {
            return rpc.sent > period->from && rpc.sent < period->to;
        };
        return detect(inquiry, {*period, candidaciesIn(where(inquiry.recent, isInPeriod))});
    };
}

} // namespace addon::diagnosis
