// SPDX-License-Identifier: MIT
#include "app/window/scenarios/challengebar.h"

#include "app/window/document/comparison.h"
#include "raftcore/scenario/harm/challenge.h"
#include "raftcore/scenario/harm/truerule.h"
#include "ui/actions/actionregistry.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/scenarios/storypanel.h"
#include "ui/theme/thememanager.h"

#include <algorithm>

namespace app {

using ui::scenarios::Caption;
using ui::scenarios::Picks;
using ui::scenarios::StoryPanel;

namespace {

constexpr QLatin1String trueRuleAction("cluster.trueRule");

} // namespace

ChallengeBar::ChallengeBar(const WindowContext& context, StoryPanel& bar, ui::scenarios::ExercisePanel& panel,
                           QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_bar(bar)
    , m_panel(panel)
{
    connect(&bar, &StoryPanel::checked, this, [this](const Picks& picks) {
        if (!isAsking())
            return;
        m_bar.keepAnswer(m_caption, picks);
        m_panel.setAnswer(static_cast<std::size_t>(m_caption), picks);
    });
    connect(&context.comparison, &Comparison::changed, this, &ChallengeBar::followComparison,
            Qt::QueuedConnection);
}

void ChallengeBar::begin(std::uint64_t startEvent, bool asksFirst)
{
    m_isOn = true;
    m_startEvent = startEvent;
    m_bar.setStory({});
    for (int caption = 0; const Picks& picks : m_panel.answers())
        m_bar.keepAnswer(caption++, picks);
    Q_EMIT begun();
    asksFirst ? showOpenQuestion() : goTo(taskCaption());
}

void ChallengeBar::end()
{
    if (!std::exchange(m_isOn, false))
        return;
    m_words = {};
    m_replay.reset();
    m_bar.setStory({});
}

int ChallengeBar::taskCaption() const
{
    return static_cast<int>(m_panel.questions().size());
}

bool ChallengeBar::isAsking() const
{
    return m_isOn && m_caption < taskCaption();
}

bool ChallengeBar::awaitsMoves() const
{
    return m_isOn && !isAsking() && !m_replay && !m_words.isSolved;
}

bool ChallengeBar::canReplay() const
{
    return m_words.isSolved && !m_context.actions.reason(trueRuleAction);
}

void ChallengeBar::setWords(Words words)
{
    m_words = std::move(words);
    refresh();
}

void ChallengeBar::showOpenQuestion()
{
    const ui::scenarios::ExercisePanel::Answers& answers = m_panel.answers();
    goTo(static_cast<int>(std::ranges::find_if(answers, &Picks::empty) - answers.begin()));
}

void ChallengeBar::goTo(int caption)
{
    m_caption = caption;
    if (std::exchange(m_replay, std::nullopt))
        m_context.comparison.end();
    refresh();
    Q_EMIT moved();
}

void ChallengeBar::next()
{
    if (isAsking()) {
        if (!m_bar.revealAnswer())
            goTo(m_caption + 1);
    } else if (m_replay && !isReplayTold()) {
        m_context.session.seek(m_replay->end);
    } else if (!m_replay && canReplay()) {
        m_context.comparison.end();
        m_caption = taskCaption() + 1; // The bar shows it once the other run is ready.
        m_context.actions.trigger(trueRuleAction);
    } else {
        Q_EMIT nextWanted();
    }
}

void ChallengeBar::previous()
{
    const int shown = m_replay ? m_caption : std::min(m_caption, taskCaption());
    if (shown > 0)
        goTo(shown - 1);
    else
        Q_EMIT previousWanted();
}

void ChallengeBar::followComparison()
{
    if (!m_isOn || m_caption <= taskCaption())
        return;
    if (!m_replay && m_context.comparison.isDemonstration())
        beginReplay();
    else if (m_replay && !m_context.comparison.isDemonstration())
        goTo(taskCaption());
}

void ChallengeBar::beginReplay()
{
    ui::Session& session = m_context.session;
    const auto lab = m_context.keeper.lab();
    const raft::trace::TraceStore& run = *lab->trace();
    const auto game = raft::harm::gameAfter(raft::harm::movesOfRun(run, run.size()), lab->options());
    m_replay = {raft::harm::whatRaftWouldDo(*game).move, session.playhead()};
    m_reason = m_context.comparison.shownSentence();
    m_context.comparison.setLastingSentence(tr("Your moves without the rule, and with it"));
    if (!m_context.themes.theme().reducedMotion()) {
        session.seekEvent(m_startEvent);
        session.play();
    }
    refresh();
}

bool ChallengeBar::isReplayTold() const
{
    const ui::Session& session = m_context.session;
    const std::size_t begun = raft::harm::movesOfRun(*session.trace(), session.state().n).size();
    return m_replay && begun >= m_replay->partsAt;
}

Caption ChallengeBar::captionOfTask() const
{
    Caption caption;
    caption.isSkippable = !canReplay();
    caption.next = caption.isSkippable ? tr("Skip") : tr("Turn the rule on");
    caption.text = m_words.isSolved ? tr("Solved. %1", "what harm was done").arg(m_words.news)
                                    : tr("Your turn: %1", "a goal").arg(m_words.goal);
    caption.news = m_words.isSolved ? QString() : m_words.news;
    return caption;
}

Caption ChallengeBar::captionOfReplay() const
{
    Caption caption;
    caption.isEnd = m_replay && isReplayTold();
    caption.text = caption.isEnd ? m_reason : tr("The rule is on at the right. Watch your moves again.");
    caption.next = caption.isEnd ? QString() : StoryPanel::tr("Next");
    return caption;
}

void ChallengeBar::refresh()
{
    if (!m_isOn)
        return;
    ui::scenarios::Story story;
    for (const ui::scenarios::Question& question : m_panel.questions())
        story.captions.push_back({0, {}, m_words.change, {}, question, {}});
    story.captions.push_back(captionOfTask());
    story.captions.push_back(captionOfReplay());
    story.title = m_words.title;
    story.words = static_cast<int>(story.captions.size());
    story.moral = m_words.moral;
    story.isChallenge = true;
    if (story != m_bar.story())
        m_bar.retell(std::move(story));
    m_bar.setPosition({.caption = m_replay ? m_caption : std::min(m_caption, taskCaption())});
}

} // namespace app
