// SPDX-License-Identifier: MIT
#pragma once

#include "ui/scenarios/story.h"
#include "ui/theme/choices.h"

// How a question is answered, in a lesson and in an exercise alike.
namespace ui::scenarios {

// A click on an answer adds or removes it if the question takes several, and else replaces the pick.
Picks afterClick(const Question& question, Picks picks, std::size_t answer);
// The first answer that is picked and wrong, or else the first right one that is missing. −1 = there is none.
int firstMistake(const Question& question, const Picks& picks);
QString solutionOf(const Question& question); // why the right answers are right
// What to do, where the controls do not show it. It never tells how many answers are right.
QString instructionFor(const Question& question, bool takesClicks);
// For the picture and the logs. With `showsKey`, the marks tell which answers are right.
Choices choicesOf(const Question& question, const Picks& picks, bool showsKey);

} // namespace ui::scenarios
