// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/outside/diagnosis/inquiry.h"

namespace ui::why::observed {

// What a detector found.
struct Detection {
    NodeId node; // whose code is at fault; may be empty
    std::vector<Claim> evidence;
    // It had ended before the failure. A proven finding then goes under "Also found", and so does a likely cause if
    // something else lasted.
    bool isOver = false;
    std::optional<CodePlace> place{};
    // The event of the violation or panic that this is the cause of. It is then told only together with that.
    std::uint64_t explains = 0;
    bool replaces =
        false;       // it is told instead, because that violation's own sentence points to the wrong handler
    Text text{};     // a whole sentence, for a cause whose row has none
    Events events{}; // that prove it, besides those of the evidence
    bool isUnrelated = false; // a likely cause, but not of this failure
    bool isGuess = false;     // only the moment speaks for it, so any other likely cause takes its place
};
using Detected = std::optional<Detection>;

// What a cause breaks. Each step needs those before it, so likely causes rank in this order.
enum class Step : std::uint8_t {
    Proven,  // not a step: the run shows the mistake itself, whatever the tester complained of
    Running, // a blocked node explains every later step that is missing
    Storage,
    Service,
    Election,
    Replication,
    Heartbeat,
    Commit,
    Apply,
    Speed
};

// One row of the table of causes. No lesson is about Go.
struct Cause {
    std::string_view code; // part of the JSON format
    Step step;
    Complaints answers; // the detector of a likely cause is not asked about any other
    std::function<Detected(const Inquiry&)> detect;
    // It continues "Likely cause: " or "Proven: ". Several rows may detect one code: the first that detects it is told,
    // and a row without a text or a lesson takes them, with the citation and the rule, from another.
    const char* text = nullptr;
    raft::Citation citation{};
    std::optional<raft::Rule> rule{};
    std::string_view lesson{};
};
using Causes = std::vector<Cause>;

// One examination may tell several causes apart. when() makes it the detector of one of them.
template <class Kind>
using Classified = std::optional<std::pair<Kind, Detection>>;
template <class Kind>
std::function<Detected(const Inquiry&)> when(Kind kind, Classified<Kind> (*examine)(const Inquiry&))
{
    return [kind, examine](const Inquiry& inquiry) {
        Classified<Kind> found = examine(inquiry);
        return found && found->first == kind ? Detected(std::move(found->second)) : std::nullopt;
    };
}

// The whole table. Each part is in the file of its detectors.
const Causes& causes();
Causes stateCauses();
Causes provenCauses();
Causes blockingCauses();
Causes keyValueCauses();
Causes storageCauses();
Causes electionCauses();
Causes leaderCauses();
Causes lagCauses();
Causes unreadableCauses();
Causes commitCauses();
Causes applyingCauses();
Causes panicCauses();
Causes speedCauses();

// The node that panicked because its log ended before its commit index; empty if none did.
NodeId nodeWithShortLog(const Inquiry& inquiry);

// Asks the detectors, and ranks what they find: the proven findings that explain the failure, the likely causes, and
// then what was also found.
std::vector<Finding> findingsOf(const Inquiry& inquiry);

} // namespace ui::why::observed
