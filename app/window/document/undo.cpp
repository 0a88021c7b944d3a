// SPDX-License-Identifier: MIT
#include "app/window/document/undo.h"

#include "app/window/document/comparison.h"
#include "app/window/document/document.h"
#include "raftcore/analysis/index/runindex.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/stepper.h"

#include <QMainWindow>
#include <QScopedValueRollback>

#include <algorithm>
#include <ranges>

namespace app {

namespace {

// A run of this length is replayed in about a tenth of a second. The window waits for that, so that the user's next key
// already acts on the result.
constexpr std::uint64_t maxEventsReplayedAtOnce = 50'000;

std::optional<ui::UserAction> lastActionIn(const ui::Session& session, const raft::cluster::LabCluster* lab)
{
    const raft::trace::TraceStore& run = *session.trace();
    std::uint64_t last = 0;
    if (lab != nullptr && !lab->isRebuilt()) { // Its schedule tells the user's commands from a lesson's.
        for (const raft::cluster::Planned& each : lab->schedule()) {
            if (each.byHand && !each.refused && !isOfEnding(each.command))
                last = std::max(last, each.events + 1);
        }
    } else {
        const auto isCommand = [](const raft::index::EventClass& event) {
            return event.is<raft::trace::CommandGiven>();
        };
        const std::uint64_t indexed = session.index().size();
        last = raft::index::EventSet(session.index().events(), isCommand).before(indexed + 1);
        run.forEach(indexed + 1, run.size(), [&](const raft::trace::Event& event) {
            if (isCommand({event.body.index()}))
                last = event.n;
            return true;
        });
    }
    bool hasStarted = false; // Commands before the first node starts are the cluster's settings.
    run.forEach(1, last, [&hasStarted](const raft::trace::Event& event) {
        hasStarted = std::holds_alternative<raft::trace::Started>(event.body) || event.t > raft::Time();
        return !hasStarted;
    });
    return hasStarted ? ui::userActionAt(run, last) : std::nullopt;
}

QString sentenceOf(const std::optional<ui::UserAction>& action)
{
    return action ? Undo::tr("You %1", "what you do").arg(QString(action->words)) : QString();
}

} // namespace

Undo::Undo(const WindowContext& context) : m_context(context), m_replaying(&context.window)
{
    const auto forgetUndone = [this] {
        if (!m_isApplying)
            m_undone.clear();
        refresh();
    };
    connect(&context.document, &Document::edited, this, forgetUndone);
    connect(&context.keeper, &ClusterKeeper::changed, this, &Undo::refresh);
    // Redo would drop a branch that is newer than the undo, and a recording is added without an edit.
    connect(&context.keeper, &ClusterKeeper::branchesChanged, this,
            [this, forgetUndone, count = std::size_t(0)]() mutable {
                if (std::exchange(count, m_context.keeper.branches().size())
                    != m_context.keeper.branches().size())
                    forgetUndone();
            });
    connect(&context.keeper, &ClusterKeeper::closed, this, [this] {
        m_replaying.giveUp();
        m_action.reset();
        m_sideEffects.clear();
        m_done.clear();
        m_undone.clear();
    });
    connect(&context.picture, &ui::ClusterView::moved, this, [this, picture = &context.picture] {
        // The picture forgets its moves when it gets other nodes.
        record({[] { return tr("You move nodes in the picture"); },
                [picture] { picture->movedAt() > 0 ? picture->moveBack() : void(); },
                [picture] { picture->canMoveAgain() ? picture->moveAgain() : void(); },
                [picture] { return picture->movedAt() > 0 || picture->canMoveAgain(); }});
    });
}

void Undo::refresh()
{
    if (m_replaying.isBusy()) {
        m_replaying.giveUp();
        m_context.warn(tr("Nothing was undone, because you changed the run meanwhile."));
    }
    const auto lab = m_context.keeper.lab();
    const bool canRewind = m_context.session.isOpen() && (lab || m_context.keeper.isLive());
    m_action = canRewind ? lastActionIn(m_context.session, lab.get()) : std::nullopt;
    m_context.actions.retranslate();
}

void Undo::record(Change change)
{
    if (m_isApplying || !m_context.session.isOpen())
        return;
    change.branch = m_context.keeper.branches().current();
    change.events = m_context.session.trace()->size();
    m_done.push_back(std::move(change));
    m_undone.clear();
    refresh();
}

const Undo::Change* Undo::newerChange() const
{
    const auto last =
        std::find_if(m_done.rbegin(), m_done.rend(), [](const Change& each) { return each.applies(); });
    if (last == m_done.rend())
        return nullptr;
    const ui::branches::BranchTree& tree = m_context.keeper.branches();
    const bool isNewer =
        !m_action || std::min(last->events, tree.lastCommon(last->branch, tree.current())) >= m_action->first;
    return isNewer ? &*last : nullptr;
}

QString Undo::nextUndo() const
{
    if (const Change* change = newerChange())
        return change->words();
    return sentenceOf(m_action);
}

QString Undo::nextRedo() const
{
    return canRedo() ? m_undone.back().words() : QString();
}

void Undo::undo()
{
    ui::endStep(m_context.session);
    if (m_replaying.isBusy()) {
        ++m_waitingUndos;
    } else if (const Change* newer = newerChange()) {
        const QScopedValueRollback applying(m_isApplying, true);
        m_undone.push_back(*newer);
        m_done.erase(m_done.begin() + (newer - m_done.data()));
        m_undone.back().undo();
        m_context.say(tr("Undid “%1”.").arg(m_undone.back().words()));
        refresh();
    } else if (m_action) {
        undoAction();
    }
}

void Undo::redo()
{
    m_replaying.giveUp();
    const QScopedValueRollback applying(m_isApplying, true);
    const Change change = std::move(m_undone.back());
    m_undone.pop_back();
    change.redo();
    if (change.undo) // Otherwise it is in the trace again.
        m_done.push_back(change);
    m_context.say(tr("Redid “%1”.").arg(change.words()));
    refresh();
}

std::function<void()> Undo::setRedoAside()
{
    const auto names = [this] {
        return m_context.keeper.branches().all() | std::views::transform(&ui::branches::Branch::name)
            | std::ranges::to<QStringList>();
    };
    return [this, names, before = names(), undone = std::exchange(m_undone, {})] {
        if (names() == before)
            m_undone = undone;
        refresh();
    };
}

// ------------------------------------------------------------ actions on the cluster

void Undo::rememberBranches(std::function<QString()> words)
{
    const auto redo = [this, goBack = m_context.keeper.wayBack(), compared = m_context.comparison.other()] {
        const bool wasRunning = m_context.session.isRunning();
        goBack();
        m_context.comparison.compareWith(compared);
        if (wasRunning)
            m_context.session.play();
    };
    m_undone.push_back({std::move(words), {}, redo, [] { return true; }});
}

void Undo::undoSideEffect()
{
    const auto found = std::find_if(m_sideEffects.rbegin(), m_sideEffects.rend(),
                                    [this](const SideEffect& each) { return each.belongsTo(*m_action); });
    if (found == m_sideEffects.rend())
        return;
    found->undo();
    m_undone.back().redo = [this, effect = *found, redoAction = m_undone.back().redo] {
        redoAction();
        effect.redo();
        attach(effect);
    };
    m_sideEffects.erase(std::next(found).base());
}

// An action in the past or in a lesson has made a branch for itself, which goes with it.
bool Undo::removesBranch() const
{
    const ui::branches::BranchTree& tree = m_context.keeper.branches();
    const ui::branches::Branch& shown = *tree.find(tree.current());
    // If the command that made the branch was refused, the first action may come much later.
    if (!shown.commandedAt || m_action->first <= shown.forkEvent || m_action->at > shown.forkAt)
        return false;
    bool isFirstAction = true;
    shown.trace->forEach(shown.forkEvent + 1, m_action->first - 1, [&](const raft::trace::Event& event) {
        isFirstAction = !std::holds_alternative<raft::trace::CommandGiven>(event.body);
        return isFirstAction;
    });
    return isFirstAction && shown.parent != m_context.comparison.other()
        && !std::ranges::contains(tree.all(), shown.id, &ui::branches::Branch::parent);
}

std::vector<Undo::Side> Undo::sidesToRewind() const
{
    const ClusterKeeper& keeper = m_context.keeper;
    const BranchId left = keeper.branches().current(), right = m_context.comparison.other();
    std::vector<Side> sides;
    if (const auto lab = keeper.labOf(right); lab && m_context.comparison.sharesCommands()) {
        lab->waitForCommands();
        const auto same = lastActionIn(m_context.comparison.otherSession(), lab.get());
        if (same && same->at == m_action->at && same->first > keeper.branches().lastCommon(left, right)
            && sentenceOf(same) == sentenceOf(m_action))
            sides.push_back({right, {lab, lab->trace(), same->first - 1, same->at}});
    }
    if (!removesBranch())
        sides.push_back({left, {keeper.lab(), m_context.session.trace(), m_action->first - 1, m_action->at}});
    return sides;
}

void Undo::undoAction()
{
    ui::Session& session = m_context.session;
    const bool wasRunning = !session.cluster()->clock().paused || session.isWaiting();
    session.pause();
    const auto work = [this, wasRunning, sides = std::make_shared<std::vector<Side>>(sidesToRewind())](
                          const BackgroundWork::Progress& progress) -> BackgroundWork::Finish {
        for (Side& side : *sides)
            side.past = Forker::run(Forker::madeBy(side.plan), progress);
        return [this, sides, wasRunning] {
            rewind(*sides, wasRunning);
            for (int more = std::exchange(m_waitingUndos, 0); more > 0; --more)
                undo();
        };
    };
    m_waitingUndos = 0;
    if (m_action->first <= maxEventsReplayedAtOnce && !m_context.keeper.hasOutside())
        work([](double) { return true; })();
    else
        m_replaying.begin(tr("Undo"), tr("Replaying the run…"), work);
}

void Undo::rewind(std::vector<Side>& sides, bool wasRunning)
{
    for (const Side& side : sides) {
        if (!side.past || !side.past->lab)
            return complain(&m_context.window, Deed::Fork, side.past ? raft::Error{} : side.past.error());
    }
    const QScopedValueRollback applying(m_isApplying, true);
    ui::Session& session = m_context.session;
    ClusterKeeper& keeper = m_context.keeper;
    const ui::branches::Branch shown = *keeper.branches().find(keeper.branches().current());
    QStringList news{tr("Undid “%1”.").arg(nextUndo())};
    if (keeper.isLive())
        news << tr("The run goes on in the Lab, and the live cluster waits as the branch “%1”.")
                    .arg(shown.name);
    if (keeper.isRecording())
        news << tr("Stopped recording to %1.").arg(keeper.recordingPath());
    rememberBranches(
        [run = shown.trace, n = m_action->first] { return sentenceOf(ui::userActionAt(*run, n)); });
    undoSideEffect();

    // The left side goes back first, because the right one would run on to keep pace with it.
    const double rate = session.rate();
    if (sides.empty() || sides.back().branch != shown.id) {
        keeper.removeBranch(shown.id);
        session.seekEvent(shown.commandedAt->first);
        if (shown.commandedAt->second > session.playhead())
            session.seek(shown.commandedAt->second);
    }
    std::ranges::reverse(sides);
    for (Side& side : sides)
        keeper.rewind(side.branch, std::move(*side.past),
                      {rate, !wasRunning || side.branch != shown.id, side.plan.at});
    m_context.say(news.join(u' '));
}

void Undo::startOver(std::unique_ptr<raft::cluster::Lab> lab)
{
    const QScopedValueRollback applying(m_isApplying, true);
    for (Change& change : m_done) // They are older than whatever the user does next.
        change.events = std::min(change.events, lab->trace()->size());
    rememberBranches([] { return tr("Your moves"); });
    m_context.keeper.rewind(m_context.keeper.branches().current(), {std::move(lab), nullptr},
                            {.paused = true});
    m_context.say(tr("You start over. Edit › Redo brings your moves back."));
}

} // namespace app
