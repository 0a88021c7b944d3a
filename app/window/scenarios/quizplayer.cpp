// SPDX-License-Identifier: MIT
#include "app/window/scenarios/quizplayer.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/layout/panels.h"
#include "app/window/scenarios/storyteller.h"
#include "raftcore/analysis/narration/steps.h"
#include "ui/actions/actionregistry.h"
#include "ui/session/session.h"

#include <QBoxLayout>

namespace app {

using ui::scenarios::StoryPanel;

QuizPlayer::QuizPlayer(const WindowContext& context, const StoryTeller& lesson, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_lesson(lesson)
    , m_panel(new StoryPanel(context.themes, context.task.parentWidget()))
{
    m_panel->setObjectName(QStringLiteral("quiz"));
    m_panel->hide();
    context.task.addWidget(m_panel);
    connect(m_panel, &StoryPanel::nextWanted, this, &QuizPlayer::next);
    connect(m_panel, &StoryPanel::closeWanted, this, [this] { setOn(false); });
    // The step puts up new buttons, so it waits until the click is over.
    connect(
        m_panel, &StoryPanel::answered, this,
        [this](int chosen) {
            if (!hasOpenQuestion())
                return;
            m_quiz->answer(static_cast<std::size_t>(chosen));
            takeStep();
        },
        Qt::QueuedConnection);

    ui::Session& session = context.session;
    connect(&session, &ui::Session::stopped, this, &QuizPlayer::pose);
    connect(&session, &ui::Session::submitted, this,
            [this, &session](const std::vector<raft::cluster::Command>& commands) {
                if (session.isHeldAtStop() && !std::ranges::all_of(commands, raft::cluster::isOfTheClock))
                    m_context.say(tr("The cluster is a little ahead of this question. Your command takes "
                                     "effect when you continue."));
            });
    connect(&session, &ui::Session::opened, this, [this] {
        m_history.reset();
        if (m_quiz)
            m_quiz->beginRun();
        dismiss();
    });
    connect(&session, &ui::Session::frameChanged, this, [this, &session] {
        const std::optional<ui::StepSpan> told = isShown() ? session.toldStep() : std::nullopt;
        if (isShown()
            && (m_isAnswered ? !told || told->first != m_question->event
                             : session.state().n + 1 != m_question->event))
            dismiss();
    });

    connect(&session, &ui::Session::refreshed, this, [this, &session, hadChanges = false]() mutable {
        const bool hasChanges = m_quiz && session.state().rules().hasChanges();
        if (!std::exchange(hadChanges, hasChanges) && hasChanges)
            m_context.say(ui::quiz::Quiz::hint(session.state().rules()));
    });

    ActionBuilder(context.actions, QStringLiteral("view"), "view.askMe", "help")
        .words(QT_TRANSLATE_NOOP("app::actions", "Ask me"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Stops before a node decides something, and lets you predict the decision."))
        .keys({QKeySequence(Qt::Key_Q)})
        .checkedIf([this] { return m_quiz.has_value(); })
        .unless([this, &session] {
            return m_quiz || session.header().knows(raft::trace::Known::Reasons)
                ? std::nullopt
                : std::optional(tr("This run does not record why its nodes decided."));
        })
        .does([this] { setOn(!m_quiz); });
}

QuizPlayer::~QuizPlayer()
{
    m_context.session.setStops({});
}

void QuizPlayer::setOn(bool isOn)
{
    m_context.say(isOn ? ui::quiz::Quiz::hint(m_context.session.state().rules()) : m_quiz->tally());
    m_quiz = isOn ? std::make_optional<ui::quiz::Quiz>() : std::nullopt;
    m_history.reset();
    m_context.session.setStops(isOn ? std::bind_front(&QuizPlayer::findStop, this) : ui::Session::Stops());
    dismiss();
    showWaiting();
    m_context.actions.refresh();
    Q_EMIT changed();
}

// The panel stays between two questions, so that nothing moves when the next one comes.
void QuizPlayer::showWaiting()
{
    if (!m_quiz)
        return;
    m_panel->setStory(
        storyWith({0, {}, {}, ui::quiz::Quiz::hint(m_context.session.state().rules()), {}, {}}));
    m_panel->setPosition({.caption = 0});
    m_panel->setNeighbors(false, tr("Continue"));
}

std::uint64_t QuizPlayer::findStop(std::uint64_t from, std::uint64_t to)
{
    if (!m_history)
        m_history.emplace(m_context.session.siblingHistory());
    const auto asksAboutNextStep = [from](const ui::scenarios::Caption& caption) {
        return caption.question && caption.n == from;
    };
    if (m_lesson.position().place == StoryPanel::Place::Story
        && std::ranges::any_of(m_lesson.story().captions, asksAboutNextStep))
        ++from;
    const ui::quiz::StepQuestion* found = m_quiz->ask(from, to, *m_history, m_context.session.index());
    if (found == nullptr)
        return 0;
    m_question = *found;
    m_isAnswered = false;
    return found->event;
}

ui::scenarios::Story QuizPlayer::story() const
{
    ui::scenarios::Question question{m_question->text, {}, {m_question->right}, m_question->checks};
    for (const ui::quiz::Answer& answer : m_question->answers)
        question.answers << answer.text;
    return storyWith({0, {}, m_question->situation, m_question->facts, question, {}});
}

ui::scenarios::Story QuizPlayer::storyWith(ui::scenarios::Caption caption) const
{
    ui::scenarios::Story story;
    story.title = ui::quiz::Quiz::title();
    story.variant = m_quiz->tally();
    story.captions.push_back(std::move(caption));
    story.isOneQuestion = true;
    return story;
}

void QuizPlayer::pose()
{
    m_panel->setStory(story());
    m_panel->setPosition({.caption = 0});
    m_panel->setNeighbors(false, tr("Continue"));
    m_context.session.setAskedViewpoint(ui::scene::Viewpoint{m_question->node, m_question->packet});
    m_context.session.select(ui::PacketRef{m_question->packet});
    m_context.panels.dock("task")->raise();
    Q_EMIT changed();
}

void QuizPlayer::takeStep()
{
    m_isAnswered = true;
    m_panel->retell(story());
    m_context.session.setAskedViewpoint(ui::scene::Viewpoint());
    m_context.session.stepForwardTo(ui::Waypoint::Event);
    Q_EMIT changed();
}

void QuizPlayer::next()
{
    if (hasOpenQuestion()) {
        m_panel->revealAnswer();
        takeStep();
    } else {
        dismiss();
        Q_EMIT continueWanted();
    }
}

void QuizPlayer::dismiss()
{
    const auto question = std::exchange(m_question, std::nullopt);
    if (!question)
        return;
    m_context.session.setAskedViewpoint({});
    if (m_context.session.selected() == ui::Subject(ui::PacketRef{question->packet}))
        m_context.session.select({});
    showWaiting();
    Q_EMIT changed();
}

} // namespace app
