// SPDX-License-Identifier: MIT
#include "app/addons/outside/exam/verdict.h"

#include <algorithm>
#include <array>

namespace raft::exam {

namespace {

// Apart from their deadlines, these items expect only what safety demands. They need expectations because the
// messages of another program do not always show the violation, such as the commit of an entry from an earlier term.
constexpr std::array<std::string_view, 4> safetyItems{"08-late-vote", "23-acknowledged-too-much",
                                                      "26-figure-8-overwritten", "35-snapshot-keeps-entries"};

// Accounting and determinism are about Raftarium itself, and say nothing about the nodes. A violation with an
// assumption is the work of a fault that Raft does not promise to survive, such as a lying disk.
bool isAboutSafety(const trace::Violated& violation)
{
    using trace::Property;
    return !violation.assumption && violation.property != Property::Liveness
        && violation.property != Property::Accounting && violation.property != Property::Determinism;
}

} // namespace

bool breaksSafety(const trace::TraceStore& run)
{
    bool isBroken = false;
    run.forEach(1, run.size(), [&isBroken](const trace::Event& event) {
        const auto* violation = std::get_if<trace::Violated>(&event.body);
        isBroken = violation != nullptr && isAboutSafety(*violation);
        return !isBroken;
    });
    return isBroken;
}

std::string_view toString(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Fails:
        return "fails";
    case Verdict::Stalls:
        return "stalls";
    case Verdict::Unsafe:
        return "unsafe";
    case Verdict::NoHarmFound:
        break;
    }
    return "no-harm-found";
}

Verdict verdictOn(std::string_view itemName, const ItemResult& result)
{
    if (result.grade != Grade::Failed)
        return Verdict::NoHarmFound;
    if (result.trace && breaksSafety(*result.trace))
        return Verdict::Unsafe;
    if (result.ending == Ending::Stuck || result.missed == Miss::Deadline)
        return Verdict::Stalls;
    const bool isSafetyItem = std::ranges::contains(safetyItems, itemName);
    return result.missed == Miss::Other && isSafetyItem ? Verdict::Unsafe : Verdict::Fails;
}

} // namespace raft::exam
