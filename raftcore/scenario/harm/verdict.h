// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/finder.h"
#include "raftcore/scenario/scenario.h"

namespace raft::harm {

// The answer to "Can this go wrong?", in words for the window, the page and the command line.
struct Verdict {
    enum Kind : std::uint8_t { Unsafe, Stalls, NoHarmFound };

    Kind kind = NoHarmFound;
    Text title{};
    Text summary{};
    std::optional<check::RealHarm> harm{};
    TextList moves{};
    TextList notes{}; // what the true rules would have done, arguments, and how far the search looked
    std::optional<scenario::Scenario> run{}; // the moves as a lesson
    std::optional<Rule> lesson{};            // The lesson about this rule shows what the moves do not.
    // We have neither a run to harm nor an argument against one. `kind` then tells only what the search has found.
    bool isUndecided = false;
    std::optional<scenario::Scenario> otherRun{}; // in which one of the deviations alone does harm

    [[nodiscard]] const std::optional<scenario::Scenario>& runToShow() const
    {
        return otherRun ? otherRun : run;
    }
    [[nodiscard]] Text action()
        const; // the words of the button that plays it; empty if there is nothing to play
};

Verdict verdictOn(const Findings& findings);
bool isRunOfVerdict(const scenario::Scenario& lesson); // and not from a file
std::string_view toString(Verdict::Kind kind);         // "unsafe", "stalls", "no-harm-found"

// Why these rules can do no harm in a cluster of this size. It is empty unless we know that for all their deviations.
TextList argumentsFor(const RuleBook& rules, std::size_t nodes);

} // namespace raft::harm
