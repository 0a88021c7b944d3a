// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/questions.h"

namespace ui::why {

// How Why answers about the run of another program. An add-on that can diagnose one replaces these at the start.
struct Diagnoser {
    Answerer answer = [](const Question& question, const Evidence& evidence) {
        Answer told = answerTo(question, evidence);
        if (question.ask == Ask::Failure)
            told.verdict = Tr::tr("This build of Raftarium cannot diagnose other programs.");
        return told;
    };
    // Adds what the program's nodes do in the Lab without each fault.
    void (*addCauses)(const Evidence&, Answer&) = [](const Evidence&, Answer&) { };
    // Whether it suspects a mistake that it cannot confirm. The evidence must have a memory.
    bool (*hasWarning)(const Evidence&) = [](const Evidence&) { return false; };
};

inline Diagnoser& diagnoser()
{
    static Diagnoser chosen;
    return chosen;
}

} // namespace ui::why
