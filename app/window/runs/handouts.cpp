// SPDX-License-Identifier: MIT
#include "app/window/runs/handouts.h"

#include "app/window/runs/ticket.h"
#include "app/window/scenarios/scenariocatalog.h"
#include "raftcore/analysis/narration/stepstory.h"
#include "raftcore/scenario/player.h"
#include "ui/scenarios/storypanel.h"

#include <algorithm>

namespace app {

using ui::exports::Handout;
using Style = Handout::Style;

namespace {

void addQuestion(Handout& handout, const ui::scenarios::Question& question, bool hasAnswers)
{
    handout.addText(question.text, Style::Strong);
    QStringList reasons;
    for (qsizetype i = 0; i < question.answers.size(); ++i) {
        const bool isTicked = hasAnswers && question.right.contains(static_cast<std::size_t>(i));
        handout.addChoice(question.answers[i], question.isMultiple, isTicked);
        if (isTicked)
            reasons << question.explanations.value(i);
    }
    if (hasAnswers)
        handout.addText((reasons << question.why).join(u' ').trimmed(), Style::Note);
}

void addSheet(Handout& handout, const std::vector<QStringList>& lists)
{
    for (const QStringList& list : lists) {
        handout.beginSection();
        handout.addText(list.value(0), Style::Strong);
        for (const QString& line : list.mid(1))
            handout.addText(line, Style::Body, QStringLiteral("•"));
    }
}

// The step that has led to that event.
QString sentenceAt(RunFigures& figures, std::uint64_t event)
{
    const std::optional<ui::StepSpan> step = ui::RunSteps(figures.index()).at(event);
    if (!step)
        return {};
    const ui::StepSpan told{step->first, std::min(step->last, event)};
    return tellStep(told, figures.stateAfter(told.first - 1), figures.run(), figures.index()).sentence;
}

} // namespace

ToldLesson ToldLesson::of(const raft::scenario::ScenarioPlayer& player)
{
    const auto texts = spokenTexts(player.scenario());
    const std::string about = texts ? texts->of(player.scenario().about) : player.scenario().about;
    ToldLesson lesson{QString::fromStdString(ui::text::withNames(about)).simplified(), storyOf(player), {}};
    const std::optional<std::string> firstView = player.scenario().firstView();
    for (const raft::scenario::Moment& moment : player.moments()) {
        lesson.stills.push_back(
            {.event = std::max<std::uint64_t>(moment.n, 1),
             .at = moment.at,
             .stage = Stage::named(QString::fromStdString(moment.stage)),
             .beside = firstView && !moment.view.empty() ? moment.view : firstView.value_or(""),
             .spotlight = Spotlight::of(moment),
             .seeAs = moment.seeAs});
    }
    return lesson;
}

void addLesson(Handout& handout, RunFigures& figures, const ToldLesson& lesson, bool hasAnswers,
               const BackgroundWork::Progress& progress)
{
    const ui::scenarios::Story& story = lesson.story;
    handout.addText(story.variant, Style::Heading);
    handout.addText(lesson.about, Style::Note);
    LogExtent logs;
    for (const Still& still : lesson.stills)
        logs.include(figures.stateAfter(still.event));
    bool withholds = false; // It has asked a question without answering it.
    for (std::size_t i = 0; i < lesson.stills.size(); ++i) {
        if (!progress(static_cast<double>(i) / static_cast<double>(lesson.stills.size())))
            return;
        const ui::scenarios::Caption& caption = story.captions[i];
        Still still = lesson.stills[i];
        still.logs = logs;
        still.spotlight.isAsking = caption.question && !hasAnswers;
        handout.beginSection();
        handout.addText(caption.text, Style::Body, QString::number(i + 1));
        handout.addText(caption.why, Style::Note);
        if (caption.sheet.empty())
            handout.addFigure(figures.figureOf(still));
        addSheet(handout, caption.sheet);
        if (caption.question)
            addQuestion(handout, *caption.question, hasAnswers);
        if (still.spotlight.isAsking) // The next caption tells how it came out.
            handout.endPage();
        withholds = withholds || still.spotlight.isAsking;
    }
    // The takeaway is the answer in short. It stays with the last figure, so that it gets no page of its own.
    if (story.passed && !withholds)
        handout.addText(ui::scenarios::StoryPanel::takeawayWords(story), Style::Strong);
}

void addBookmarks(Handout& handout, RunFigures& figures, const std::vector<ui::Bookmark>& bookmarks,
                  Stage::View view, const BackgroundWork::Progress& progress)
{
    addFactsOfRun(handout, figures, bookmarks.back().event);
    // Without the disks, only the rows beside the nodes tell truly what is known of an entry.
    const bool hasLogs = figures.run().header().knows(raft::trace::Known::Disks);
    const Stage::View stage = view == Stage::View::Logs && !hasLogs ? Stage::View::Cluster : view;
    for (std::size_t i = 0; i < bookmarks.size(); ++i) {
        if (!progress(static_cast<double>(i) / static_cast<double>(bookmarks.size())))
            return;
        const ui::Bookmark& bookmark = bookmarks[i];
        handout.beginSection();
        handout.addText(bookmark.name.simplified(), Style::Strong, QString::number(i + 1));
        handout.addText(ui::text::clock(bookmark.at) + " · " + sentenceAt(figures, bookmark.event),
                        Style::Note);
        handout.addFigure(figures.figureOf(Still{
            .event = bookmark.event, .at = bookmark.at, .stage = stage, .beside = hasLogs ? "logs" : ""}));
    }
}

} // namespace app
