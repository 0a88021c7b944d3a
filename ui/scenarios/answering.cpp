// SPDX-License-Identifier: MIT
#include "ui/scenarios/answering.h"

#include <QCoreApplication>

#include <algorithm>

namespace ui::scenarios {

namespace {

struct Answering {
    Q_DECLARE_TR_FUNCTIONS(ui::scenarios::Answering)
};

} // namespace

Picks afterClick(const Question& question, Picks picks, std::size_t answer)
{
    if (!question.isMultiple)
        return {answer};
    if (picks.erase(answer) == 0)
        picks.insert(answer);
    return picks;
}

int firstMistake(const Question& question, const Picks& picks)
{
    std::vector<std::size_t> mistakes;
    std::ranges::set_difference(picks, question.right, std::back_inserter(mistakes));
    std::ranges::set_difference(question.right, picks, std::back_inserter(mistakes));
    return mistakes.empty() ? -1 : static_cast<int>(mistakes.front());
}

QString solutionOf(const Question& question)
{
    if (question.isMultiple || question.right.empty())
        return question.why;
    const QString own = question.explanations.value(static_cast<qsizetype>(*question.right.begin()));
    return (own + u' ' + question.why).trimmed();
}

QString instructionFor(const Question& question, bool takesClicks)
{
    if (takesClicks && !question.targets.empty()) {
        return question.isMultiple
            ? Answering::tr("Click all that apply, here or in the picture and the logs.")
            : Answering::tr("Click one, here or in the picture and the logs.");
    }
    return question.isMultiple ? Answering::tr("Click all that apply.") : QString();
}

Choices choicesOf(const Question& question, const Picks& picks, bool showsKey)
{
    using enum Choices::Mark;
    Choices choices;
    for (std::size_t i = 0; i < question.targets.size(); ++i) {
        const Choices::Mark open = picks.contains(i) ? Picked : Offered;
        const Choices::Mark notRight = picks.contains(i) ? Wrong : None;
        const Choices::Mark judged = question.right.contains(i) ? Right : notRight;
        choices.all.push_back({question.targets[i], showsKey ? judged : open});
    }
    return choices;
}

} // namespace ui::scenarios
