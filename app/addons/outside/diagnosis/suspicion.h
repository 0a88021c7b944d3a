// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/causes.h"
#include "app/addons/outside/diagnosis/inquiry.h"

// Many mistakes break no rule in any single step: a timer is not reset, or a loop ends. And a run without probes shows
// no steps at all. An examiner starts at the failure, and infers such a mistake from the messages that did not come.
namespace addon::diagnosis {

// How a suspicion relates to the failure.
enum class Bearing : std::uint8_t {
    Direct,
    Instead, // It is direct, and the violation that it explains points to the wrong handler.
    Weak,    // It ended before the failure, or only made the cluster slow. Any direct one takes its place.
    Aside    // It is a mistake, but not the cause of this failure.
};

inline Bearing weakIf(bool isWeak)
{
    return isWeak ? Bearing::Weak : Bearing::Direct;
}

inline Bearing asideIf(bool isAside)
{
    return isAside ? Bearing::Aside : Bearing::Direct;
}

struct Detection {
    NodeId node; // whose code is at fault; may be empty
    std::vector<Claim> evidence;
    Bearing bearing = Bearing::Direct;
    std::optional<CodePlace> place{};
    std::uint64_t explains = 0; // the event of a violation; it counts only if that is on the trail
    Text text{};                // in place of its row's
    Events events{};            // that prove it, besides those of the evidence
    bool isProven = false;
    bool isSeen = false; // the probes show the wrong step itself
};
using Detected = std::optional<Detection>;

struct Suspicion {
    Code code;
    Detection detection;
};
using Suspected = std::optional<Suspicion>;

struct Examiner {
    Complaints startsFrom;
    std::function<Suspected(const Inquiry&)> examine;
};
using Examiners = std::vector<Examiner>;

// Makes an examiner of a function that looks for one cause.
inline auto as(Code code, std::function<Detected(const Inquiry&)> detect)
{
    return [code, detect = std::move(detect)](const Inquiry& inquiry) -> Suspected {
        Detected found = detect(inquiry);
        return found ? Suspected({code, std::move(*found)}) : std::nullopt;
    };
}

// A command needs each of these to work before the next, so the first suspicion is the earliest on its way.
Examiners machineExaminers();
Examiners blockingExaminers();
Examiners storageExaminers();
Examiners serviceExaminers();
Examiners unreadableExaminers();
Examiners crashExaminers();
Examiners electionExaminers();
Examiners denialExaminers();
Examiners timerExaminers();
Examiners leaderExaminers();
Examiners lagExaminers();
Examiners heartbeatExaminers();
Examiners commitExaminers();
Examiners applyingExaminers();
Examiners speedExaminers();

// What was wrong at the moment of a crash.
Suspected examineCrash(const Inquiry& inquiry);

} // namespace addon::diagnosis
