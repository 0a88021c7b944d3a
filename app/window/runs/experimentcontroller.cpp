// SPDX-License-Identifier: MIT
#include "app/window/runs/experimentcontroller.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/complaint.h"
#include "app/window/document/clusterkeeper.h"
#include "app/window/document/comparison.h"
#include "app/window/experiments/experimentsdialog.h"
#include "app/window/experiments/oddspane.h"
#include "app/window/experiments/sweeppane.h"
#include "app/window/runs/whatif.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "raftcore/scenario/odds/oddswords.h"
#include "ui/actions/actionregistry.h"
#include "ui/events/headline.h"
#include "ui/session/outagetravel.h"
#include "ui/session/session.h"

#include <QMainWindow>
#include <QMessageBox>

#include <algorithm>

namespace app {

namespace odds = raft::odds;

ExperimentController::ExperimentController(const WindowContext& context, LessonController& lessons)
    : m_context(context)
    , m_lessons(lessons)
    , m_forker(&context.window)
{
    declareActions();
    connect(&context.headline, &ui::Headline::offerTaken, this,
            [this] { m_context.actions.trigger(QStringLiteral("time.luck")); });
    connect(&context.session, &ui::Session::refreshed, this, &ExperimentController::refreshOffer);
    connect(&context.session, &ui::Session::opened, this, &ExperimentController::refreshOffer);
    connect(&context.keeper, &ClusterKeeper::edited, this,
            [this] { // The user has made the repetition a run of their own.
                if (isVisiting())
                    m_visit.reset();
            });
    connect(&context.keeper, &ClusterKeeper::closed, this, [this] {
        m_forker.giveUp();
        m_visit.reset();
        m_own = {};
        if (m_dialog != nullptr) {
            m_dialog->forgetIncident();
            m_dialog->forgetSweep();
        }
    });
}

void ExperimentController::declareActions()
{
    ActionBuilder(m_context.actions, QStringLiteral("run"), "cluster.experiments", "chart-line")
        .words(
            QT_TRANSLATE_NOOP("app::actions", "Experiments…"),
            QT_TRANSLATE_NOOP(
                "app::actions",
                "Varies one setting over many Lab runs and plots the results, as in the paper's Figure 16."))
        .keys({QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_E)})
        .does([this] {
            showDialog();
            if (m_dialog->isOfIncident() && !whyNotAsk() && m_own.trace.lock() == m_context.session.trace())
                askAbout(outageInQuestion()); // There may be a newer one.
        });
    ActionBuilder(m_context.actions, QStringLiteral("run"), "time.luck", "dice")
        .words(QT_TRANSLATE_NOOP("app::actions", "Was that luck?"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Repeats the incident behind an outage a thousand times, and compares other "
                                 "timeouts and rules."))
        .keys({QKeySequence(Qt::ALT | Qt::Key_Z)})
        .unless([this] { return isVisiting() ? std::nullopt : whyNotAsk(); })
        .does([this] { isVisiting() ? returnToResults() : askAbout(outageInQuestion()); });
    ActionBuilder(m_context.actions, QStringLiteral("run"), "cluster.sweep", "activity")
        .words(QT_TRANSLATE_NOOP("app::actions", "How much can it take?"),
               QT_TRANSLATE_NOOP("app::actions",
                                 "Varies the strength of a fault on your cluster, and finds where requests "
                                 "stop being on time."))
        .unless([this] { return isVisiting() ? std::nullopt : whyNotRepeat(); })
        .does([this] { sweep(m_context.session.playhead()); });
}

void ExperimentController::showDialog()
{
    if (m_dialog == nullptr) {
        m_dialog = new ExperimentsDialog(m_context.themes, &m_context.window);
        connect(&m_dialog->odds(), &OddsPane::watchWanted, this, &ExperimentController::watch);
        connect(&m_dialog->odds(), &OddsPane::applyWanted, this, &ExperimentController::apply);
        connect(&m_dialog->sweepPane(), &SweepPane::watchWanted, this,
                [this](const odds::Repetition& repetition, const odds::SweepRun& run, const QString& name) {
                    play(repetition, {run.from, run.until}, run.stoppedAt, name);
                });
        const auto passDeadline = [this] { m_dialog->setDeadline(m_context.session.deadline()); };
        connect(&m_context.session, &ui::Session::deadlineChanged, this, passDeadline);
        passDeadline();
        connect(m_dialog, &ExperimentsDialog::sweepWanted, this, [this] {
            if (const auto why = whyNotRepeat())
                QMessageBox::information(m_dialog, m_dialog->windowTitle(), *why);
            else
                sweep(m_context.session.playhead());
        });
        connect(m_dialog, &ExperimentsDialog::incidentWanted, this, [this] {
            if (const auto why = whyNotAsk())
                QMessageBox::information(m_dialog, m_dialog->windowTitle(), *why);
            else
                askAbout(outageInQuestion());
        });
    }
    m_dialog->show();
    m_dialog->raise();
    m_dialog->activateWindow();
}

std::optional<QString> ExperimentController::whyNotRepeat() const
{
    const ui::Session& session = m_context.session;
    if (!session.isOpen())
        return tr("Start or open a run first.");
    if (!session.header().knows(raft::trace::Known::Inputs))
        return tr("Another program's run cannot be repeated, because its code and timers are not recorded.");
    if (m_lessons.hasOpenQuestion())
        return tr("Answer the question first.");
    return std::nullopt;
}

std::optional<QString> ExperimentController::whyNotAsk() const
{
    if (auto why = whyNotRepeat())
        return why;
    if (ui::nearestOutage(m_context.session) == nullptr)
        return tr("There has been no outage.");
    return std::nullopt;
}

bool ExperimentController::isVisiting() const
{
    return m_visit && m_context.session.isOpen() && m_visit->place.trace.lock() == m_context.session.trace();
}

void ExperimentController::refreshOffer()
{
    using enum ui::Headline::Offer;
    m_context.headline.setOffer(isVisiting() ? Return : whyNotAsk() ? None : Repeat);
}

const raft::index::Outage& ExperimentController::outageInQuestion() const
{
    const raft::index::Outage* told = m_context.headline.toldOutage();
    return told != nullptr ? *told : *ui::nearestOutage(m_context.session);
}

// The dialog's results lead back to one run, so it forgets those of another.
void ExperimentController::chooseOwnRun()
{
    if (m_own.trace.lock() != m_context.session.trace()) {
        m_dialog->forgetIncident();
        m_dialog->forgetSweep();
        m_outageEnded = 0;
    }
    m_own = {m_context.keeper.branches().current(), m_context.session.trace()};
}

void ExperimentController::returnToResults()
{
    const bool isOfSweep = m_visit && m_visit->isOfSweep;
    returnToOwnRun();
    showDialog();
    isOfSweep ? m_dialog->chooseSweep() : m_dialog->chooseIncident();
}

void ExperimentController::sweep(raft::Time at)
{
    const ui::Session& session = m_context.session;
    if (isVisiting() && m_visit->isOfSweep)
        return returnToResults();
    if (isVisiting()) { // The time is one of the repetition.
        returnToOwnRun();
        at = session.playhead();
    }
    if (const auto why = whyNotRepeat())
        return m_context.warn(*why);
    showDialog();
    chooseOwnRun();
    m_dialog->sweep([history = std::make_shared<raft::trace::History>(session.siblingHistory()),
                     run = session.index(), at] { return odds::sweepSetupsOf(*history, run, at); });
}

void ExperimentController::askAbout(const raft::index::Outage& outage)
{
    const ui::Session& session = m_context.session;
    if (isVisiting())
        return returnToResults();
    if (const auto why = whyNotAsk())
        return m_context.warn(*why);
    showDialog();
    chooseOwnRun();
    if (outage.until && outage.ended == m_outageEnded && !m_dialog->odds().groups().empty())
        return m_dialog->chooseIncident();
    m_outageEnded = outage.ended;
    m_dialog->repeat([history = std::make_shared<raft::trace::History>(session.siblingHistory()),
                      run = session.index(), outage] { return odds::incidentOf(*history, run, outage); });
}

void ExperimentController::watch(const odds::Incident& incident, const odds::Trial& trial)
{
    const odds::Repetition repetition = repetitionOf(incident, trial.seed);
    const raft::Duration length = trial.length.value_or(raft::Duration());
    const raft::index::Outage period{incident.hasTrigger ? std::min(trial.from, repetition.incidentAt)
                                                         : trial.from,
                                     length > raft::Duration() ? trial.from + length : trial.stoppedAt};
    play(repetition, period, trial.stoppedAt, tr("Repetition %1").arg(trial.number));
}

void ExperimentController::play(const odds::Repetition& repetition, const raft::index::Outage& period,
                                raft::Time end, const QString& name)
{
    if (m_lessons.isDraft(m_context.keeper.branches().current())) {
        QMessageBox::information(
            m_dialog, m_dialog->windowTitle(),
            tr("Close the lesson editor first, because your lesson is made from the run that is shown."));
        return;
    }
    const RunPlan plan{repetition.options, repetition.options.schedule};
    m_forker.fork(
        madeOf(plan, end),
        [this, period, name, isOfSweep = m_dialog->isOfSweep()](raft::Result<Forked> forked) {
            if (!forked)
                return complain(m_dialog, Deed::RunAgain, forked.error());
            ui::Session& session = m_context.session;
            ClusterKeeper& keeper = m_context.keeper;
            returnToOwnRun();
            m_context.comparison.end();
            Visit visit{{0, forked->lab->trace()},
                        session.playhead(),
                        session.isFollowing(),
                        session.isRunning(),
                        isOfSweep};
            keeper.withoutEdits([&] {
                visit.place.branch = keeper.addBeside(std::move(forked->lab), std::move(forked->history),
                                                      session.rate(), name);
            });
            m_visit = visit;
            m_dialog->hide(); // It covers the picture on a small screen.
            const QString recorded = keeper.recordingPath();
            keeper.showBranch(visit.place.branch);
            ui::replayOutage(session, period);
            m_context.window.activateWindow();
            m_context.say(recorded.isEmpty()
                              ? tr("%1 is shown. Your own run waits for you.", "a repetition").arg(name)
                              : tr("Stopped recording to %1.").arg(recorded));
        });
}

void ExperimentController::returnToOwnRun()
{
    ui::Session& session = m_context.session;
    ClusterKeeper& keeper = m_context.keeper;
    const bool restores = isVisiting();
    const std::optional<Visit> visit = std::exchange(m_visit, std::nullopt);
    if (keeper.branches().current() != m_own.branch && !m_lessons.returnTo(m_own.branch)) {
        keeper.showBranch(m_own.branch);
        if (visit && restores) {
            visit->wasFollowing ? session.follow() : session.seek(visit->playhead);
            visit->wasRunning ? session.play() : session.pause();
            m_context.say({});
        }
    }
    const ui::branches::Branch* shown = visit ? keeper.branches().find(visit->place.branch) : nullptr;
    if (visit && shown != nullptr && shown->trace == visit->place.trace.lock()
        && !std::ranges::contains(keeper.branches().all(), shown->id, &ui::branches::Branch::parent))
        keeper.withoutEdits([&keeper, id = shown->id] { keeper.removeBranch(id); });
}

void ExperimentController::apply(const odds::Value& value)
{
    const std::optional<raft::cluster::Command> command = value.command();
    if (!command)
        return;
    returnToOwnRun();
    if (const auto why = needsSupport(m_context.session, *command)()) {
        QMessageBox::information(m_dialog, m_dialog->windowTitle(), *why);
        return;
    }
    m_dialog->reject();
    m_context.say(tr("Applied to the cluster. %1: %2.", "a setting, its value")
                      .arg(QString(settingWords(value)), QString(value.words())));
    if (!m_context.session.isPlanned()) // A lesson forks where it stands.
        m_context.session.follow();
    m_context.session.submit(*command);
}

} // namespace app
