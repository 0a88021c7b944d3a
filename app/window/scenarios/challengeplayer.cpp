// SPDX-License-Identifier: MIT
#include "app/window/scenarios/challengeplayer.h"

#include "ui/scenarios/changedlines.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/scenarios/movepad.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"

#include <QPushButton>

namespace app {

using raft::harm::Move;
using ui::scenarios::ExercisePanel;
using ui::scenarios::MovePad;

ChallengePlayer::ChallengePlayer(const WindowContext& context, ExercisePanel& panel, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_panel(panel)
    , m_lines(new ui::scenarios::ChangedLines(&panel))
    , m_pad(new MovePad(&panel))
    , m_start(panel.addButton([] { return tr("Now break it"); }, [&panel] { panel.showQuestions(false); }))
    , m_hintButton(panel.addButton([] { return tr("Hint"); }, [this] { findHint(); }))
{
    ui::Session& session = context.session;
    panel.addAround(m_lines, m_pad);
    ui::setKind(m_start, "primary");
    connect(&panel, &ExercisePanel::answered, this, &ChallengePlayer::arrange);
    connect(&panel, &ExercisePanel::questionsToggled, this, &ChallengePlayer::arrange);
    connect(m_pad, &MovePad::moveWanted, &session, [&session](const Move& move) { session.submit(move); });
    connect(m_pad, &MovePad::nodeChosen, &session,
            [&session](const raft::NodeId& node) { session.select(ui::NodeRef{node}); });
    connect(&session, &ui::Session::selectionChanged, this, [this] {
        if (const auto node = m_context.session.selectedNode(); node && isOn())
            m_pad->chooseNode(*node);
    });
    connect(&session, &ui::Session::submitted, this,
            [this](const std::vector<raft::cluster::Command>& commands) {
                if (!isOn() || commands.empty() || !std::holds_alternative<Move>(commands.front()))
                    return;
                m_awaitsMove = true;
                arrange();
                m_context.session.play();
            });
    const auto forgetMove = [this] { m_awaitsMove = false; };
    connect(&session, &ui::Session::commandRefused, this, forgetMove);
    connect(&session, &ui::Session::opened, this, forgetMove);
    connect(&session, &ui::Session::frameChanged, this, &ChallengePlayer::pauseBetweenMoves);
    arrange();
}

void ChallengePlayer::begin(const raft::scenario::Scenario& exercise)
{
    if (!exercise.exercise || !exercise.exercise->isChallenge())
        return;
    m_cluster = exercise.cluster;
    m_context.session.setRate(raft::harm::rateOfMoves);
    const ExercisePanel::Answers& answers = m_panel.answers();
    m_panel.showQuestions(!exercise.exercise->questions.empty() && (answers.empty() || !answers.front()));
}

void ChallengePlayer::end()
{
    m_hintSearch.cancel();
    m_cluster.reset();
    m_game.reset();
    arrange();
}

void ChallengePlayer::follow(bool isOpen)
{
    if (!isOn())
        return;
    if (std::exchange(m_isOpen, isOpen) && !isOpen)
        m_context.session.select({}); // Why then asks about the harm, and not about the last node that moved.
    std::vector<Move> moves = raft::harm::movesOfRun(*m_context.session.trace(), m_context.session.state().n);
    if (!m_game || moves != m_moves) {
        m_moves = std::move(moves);
        m_awaitsMove = false;
        offerMoves();
    }
    arrange();
}

void ChallengePlayer::retranslate()
{
    m_game.reset(); // It has the words of the moves.
    if (m_cluster)
        m_lines->setDeviations(raft::harm::deviationsFromBasic(m_cluster->rules));
}

void ChallengePlayer::offerMoves()
{
    m_hintSearch.cancel();
    m_hint.clear();
    m_game = raft::harm::gameAfter(m_moves, m_cluster.value_or(raft::cluster::LabOptions()));
    MovePad::Offers offers(m_game->model().size());
    for (std::size_t node = 0; node < offers.size(); ++node) {
        for (const raft::harm::Game::Offer& each : m_game->offersAt(node))
            offers[node].push_back({each.move, each.title, each.obstacle, each.asksWhomItReaches});
    }
    m_pad->setOffers(std::move(offers), [this](const Move& move) {
        return m_game ? QString(m_game->sentenceOf(move)) : QString();
    });
}

// The prediction comes first, and its question takes the room of the moves.
void ChallengePlayer::arrange()
{
    const bool asks = isOn() && m_panel.areQuestionsShown();
    const bool plays = isOn() && !asks && m_isOpen;
    const bool isReady = plays && !m_awaitsMove && raft::harm::isBetweenMoves(m_context.session.state());
    m_lines->setVisible(isOn());
    m_start->setVisible(asks);
    m_start->setEnabled(!m_panel.answers().empty() && m_panel.answers().front().has_value());
    m_pad->setVisible(plays);
    m_pad->setReady(isReady);
    m_hintButton->setVisible(plays);
    m_hintButton->setEnabled(isReady && !m_hintSearch.isBusy());
}

QString ChallengePlayer::message() const
{
    if (!m_game || m_panel.areQuestionsShown())
        return {};
    const QString words =
        m_hint.isEmpty() ? QString(raft::harm::wordsOfLastMove(*m_game, m_context.session.state())) : m_hint;
    return words.contains(u'\n') ? words
                                 : words + u'\n'; // With two lines at all times, the picture keeps its size.
}

// Nothing happens between two moves, so the clock does not run there. A replay of the past is not interrupted.
void ChallengePlayer::pauseBetweenMoves()
{
    ui::Session& session = m_context.session;
    if (isOn() && !m_awaitsMove && session.isFollowing() && session.isRunning()
        && raft::harm::isBetweenMoves(session.state()))
        session.pause();
}

void ChallengePlayer::findHint()
{
    m_hint = tr("Looking for a way…");
    m_hintSearch.start([this, moves = m_moves, cluster = m_cluster.value_or(raft::cluster::LabOptions())](
                           const raft::Job::Context& job) -> raft::Job::Callback {
        raft::harm::HintFinder finder(raft::harm::gameAfter(moves, cluster));
        while (finder.advance()) {
            if (job.isCanceled())
                return {};
        }
        return [this, hint = finder.hint()] {
            m_hint = hint.words;
            if (hint.move)
                m_pad->choose(*hint.move);
            arrange();
            Q_EMIT messageChanged();
        };
    });
    arrange();
    Q_EMIT messageChanged();
}

} // namespace app

#include "moc_challengeplayer.cpp" // NOLINT(bugprone-suspicious-include)
