// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/grading.h"

namespace raft::exam {

// What an exam says about the nodes, from the mildest to the worst. The worst item decides for the whole exam.
enum class Verdict : std::uint8_t {
    NoHarmFound,
    Fails,  // The program crashed, or the nodes missed some other expectation.
    Stalls, // The nodes got stuck, or missed a deadline.
    Unsafe, // The nodes violated a safety property, or missed an expectation about safety.
};

std::string_view toString(Verdict verdict); // "no-harm-found", "fails", "stalls", "unsafe"
Verdict verdictOn(std::string_view itemName, const ItemResult& result);
bool breaksSafety(const trace::TraceStore& run);

} // namespace raft::exam
