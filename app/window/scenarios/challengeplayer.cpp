// SPDX-License-Identifier: MIT
#include "app/window/scenarios/challengeplayer.h"

#include "app/window/document/clusterkeeper.h"
#include "app/window/document/comparison.h"
#include "app/window/scenarios/spotlight.h"
#include "raftcore/scenario/harm/ending.h"
#include "ui/cluster/clusterview.h"
#include "ui/scenarios/changedlines.h"
#include "ui/scenarios/exercisepanel.h"
#include "ui/scenarios/movepad.h"
#include "ui/session/session.h"

#include <QPushButton>

namespace app {

using raft::harm::Move;
using ui::scenarios::ExercisePanel;
using ui::scenarios::MovePad;

ChallengePlayer::ChallengePlayer(const WindowContext& context, ExercisePanel& panel, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_lines(new ui::scenarios::ChangedLines(&panel))
    , m_pad(new MovePad(&panel))
    , m_hintButton(panel.addButton([] { return tr("Hint"); }, [this] { findHint(); }))
{
    ui::Session& session = context.session;
    panel.addAround(m_lines, m_pad);
    connect(m_pad, &MovePad::moveWanted, this, &ChallengePlayer::submit);
    connect(m_pad, &MovePad::composed, this, &ChallengePlayer::showPreview);
    connect(&session, &ui::Session::submitted, this,
            [this](const std::vector<raft::cluster::Command>& commands) {
                if (!isOn() || commands.empty())
                    return;
                if (std::holds_alternative<Move>(commands.front()))
                    playOut();
                else if (std::holds_alternative<raft::cluster::command::Resume>(commands.front()))
                    stopClock();
            });
    connect(&session, &ui::Session::opened, this, [this] { m_playedOut = 0; });
    connect(&session, &ui::Session::transportChanged, this, &ChallengePlayer::messageChanged,
            Qt::QueuedConnection);
    connect(&context.comparison, &Comparison::changed, this, [this] {
        if (isOn())
            arrange();
    });
    const auto endStaleComparison = [this] { // After Undo, the other side has other moves.
        if (isOn() && m_context.comparison.isDemonstration())
            m_context.comparison.end();
    };
    connect(&session, &ui::Session::opened, this, endStaleComparison, Qt::QueuedConnection);
    arrange();
}

void ChallengePlayer::begin(const raft::course::Assignment& assignment)
{
    if (!assignment.exercise().isChallenge())
        return;
    m_assignment = &assignment;
    m_context.session.setRate(raft::harm::rateOfMoves);
}

void ChallengePlayer::end()
{
    m_hintSearch.cancel();
    m_assignment = nullptr;
    m_game.reset();
    arrange();
}

void ChallengePlayer::follow(Phase phase)
{
    if (!isOn())
        return;
    ui::Session& session = m_context.session;
    if (std::exchange(m_phase, phase) == Phase::Open && phase != Phase::Open)
        session.select({}); // Why then asks about the harm, and not about the last node that moved.
    std::vector<Move> moves = raft::harm::movesOfRun(*session.trace(), session.state().n);
    if (!m_game || moves != m_moves) {
        m_moves = std::move(moves);
        offerMoves();
    }
    arrange();
    // An attempt that was kept, handed in or forked may end in the midst of a move. The keeper may be changing branches now.
    const auto catchUp = [this, &session] {
        if (isOn() && m_phase != Phase::Closed && session.state().n == session.trace()->size()
            && session.state().n != m_playedOut)
            playOut();
    };
    QMetaObject::invokeMethod(this, catchUp, Qt::QueuedConnection);
}

void ChallengePlayer::retranslate()
{
    m_game.reset(); // It has the words of the moves.
}

void ChallengePlayer::offerMoves()
{
    m_hintSearch.cancel();
    m_hint.clear();
    m_game = raft::harm::gameAfter(m_moves, m_assignment->options);
    MovePad::Offers offers(m_game->model().size());
    for (std::size_t node = 0; node < offers.size(); ++node) {
        for (const raft::harm::Game::Offer& each : m_game->offersAt(node))
            offers[node].push_back({each.move, each.title, each.obstacle, each.asksWhomItReaches});
    }
    m_pad->setOffers(std::move(offers), m_game->hasLateMessages(), [this](const Move& move) {
        return m_game ? QString(m_game->sentenceOf(move)) : QString();
    });
}

void ChallengePlayer::arrange()
{
    const bool plays = isOn() && !m_context.comparison.isDemonstration() && m_phase == Phase::Open;
    const bool isReady = plays && raft::harm::isBetweenMoves(m_context.session.state());
    m_lines->setVisible(isOn());
    if (isOn()) // The true line would give away what the student is to find.
        m_lines->setDeviations(raft::harm::deviationsFromBasic(m_assignment->options.rules),
                               m_phase == Phase::Solved);
    m_context.picture.setNamesRulesOff(!isOn() || m_phase == Phase::Solved
                                       || m_context.comparison.isDemonstration());
    m_pad->setVisible(isOn() && m_phase != Phase::Solved);
    m_pad->setEnabled(plays);
    m_pad->setReady(isReady);
    m_hintButton->setVisible(isOn());
    m_hintButton->setEnabled(isReady && !m_hintSearch.isBusy());
    if (plays)
        m_context.picture.setNodePicker(std::bind_front(&MovePad::pick, m_pad));
    else
        m_context.picture.setNodePicker({});
    if (!plays || !m_hasPreview)
        showPreview();
}

void ChallengePlayer::showPreview()
{
    const Move move = m_pad->isEnabled() ? m_pad->composedMove() : Move();
    const std::optional<raft::harm::RefusedStep> refused = m_game && m_context.comparison.isDemonstration()
        ? raft::harm::refusedStepOf(*m_game, m_context.session.state())
        : std::nullopt;
    const bool hadOverlay = std::exchange(m_hasPreview, !move.node.isEmpty()) || m_hasMark;
    m_hasMark = refused.has_value();
    if (!hadOverlay && !m_hasPreview && !m_hasMark)
        return;
    Spotlight preview{.highlight = move.reaches, .sender = move.node};
    if (m_hasPreview) {
        preview.highlight.push_back(move.node);
        m_context.session.select(ui::NodeRef{move.node});
    }
    if (refused) {
        preview.marked = refused->node;
        preview.mark = refused->label;
    }
    preview.showIn(m_context);
}

QString ChallengePlayer::message() const
{
    if (!m_game)
        return {};
    if (m_phase == Phase::Solved) // What the true rule does is told when the student turns it on.
        return raft::harm::wordsOfHarm(*m_game, m_context.session.state());
    if (m_hint.isEmpty()
        && m_context.session.state().n == m_assignment->startEvent) // It may have prepared moves.
        return raft::harm::wordsOfLastMove(*raft::harm::gameAfter({}, m_assignment->options),
                                           m_context.session.state());
    QString words =
        m_hint.isEmpty() ? QString(raft::harm::wordsOfLastMove(*m_game, m_context.session.state())) : m_hint;
    if (m_phase == Phase::Open && !m_context.session.isRunning()
        && !raft::harm::isBetweenMoves(m_context.session.state()))
        return words + u'\n' + tr("This move is paused. Space plays it to its end.");
    return words;
}

std::size_t ChallengePlayer::preparedMoves() const
{
    const ui::Session& session = m_context.session;
    return m_game
        ? raft::harm::movesOfRun(*session.trace(), std::min(m_assignment->startEvent, session.state().n))
              .size()
        : 0;
}

void ChallengePlayer::submit(const Move& move)
{
    ui::Session& session = m_context.session;
    // Only the idle end of the previous move is skipped, so this needs no fork.
    if (session.state().n == session.trace()->size())
        session.follow();
    session.submit(move);
}

// The ending goes straight to the Lab, because it is neither a move nor unsaved work.
void ChallengePlayer::playOut()
{
    const auto lab = m_context.keeper.lab();
    if (!lab)
        return;
    const auto give = [&lab](const Move& move) {
        lab->submit(move);
        lab->waitForCommands();
    };
    const auto runUntil = [&lab](raft::Time time) {
        lab->runTo(time);
        lab->waitForCommands();
    };
    stopClock();
    const raft::harm::Stage stage{*lab->trace(), lab->options(), give, runUntil};
    const std::uint64_t given = stage.run.size();
    raft::harm::finishMove(stage);
    if (raft::course::GoalTracker(*m_assignment).statusAt(stage.run, stage.run.size()).isSolved)
        raft::harm::playEnding(stage);
    m_playedOut = stage.run.size();
    if (m_playedOut == m_context.session.state().n)
        return;
    m_context.session.seekEvent(given);
    m_context.session.play();
    Q_EMIT messageChanged();
}

void ChallengePlayer::stopClock()
{
    if (raft::cluster::Cluster* cluster = m_context.session.cluster()) {
        cluster->submit(raft::cluster::command::Pause{});
        cluster->waitForCommands();
    }
}

void ChallengePlayer::findHint()
{
    m_hint = tr("Looking for a way…");
    m_hintSearch.start([this, moves = m_moves, cluster = m_assignment->options](
                           const raft::Job::Context& job) -> raft::Job::Callback {
        raft::harm::HintFinder finder(raft::harm::gameAfter(moves, cluster));
        while (finder.advance()) {
            if (job.isCanceled())
                return {};
        }
        return [this, hint = finder.takeHint()] {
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
