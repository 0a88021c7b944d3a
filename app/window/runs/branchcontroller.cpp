// SPDX-License-Identifier: MIT
#include "app/window/runs/branchcontroller.h"

#include "app/window/common/filedialogs.h"
#include "app/window/common/tr.h"
#include "app/window/document/comparison.h"
#include "app/window/document/document.h"
#include "app/window/document/undo.h"
#include "app/window/runs/whatif.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/contrast.h"
#include "raftcore/cluster/lab/changedrun.h"
#include "raftcore/scenario/harm/truerule.h"
#include "ui/cluster/clusterview.h"

#include <QFileInfo>
#include <QInputDialog>
#include <QMainWindow>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace app {

namespace cluster = raft::cluster;
using ui::branches::BranchId;

BranchController::BranchController(const WindowContext& context)
    : m_context(context)
    , m_session(context.session)
    , m_keeper(context.keeper)
    , m_comparison(context.comparison)
    , m_lockstep(context, context.comparison)
    , m_forker(&context.window)
    , m_opener(&context.window)
{
    connect(&m_session, &ui::Session::commandsWhileRewound, this, &BranchController::askAboutThePast);
    connect(&m_forker, &Forker::cancelled, this, &BranchController::goOnWithoutFork);
    connect(&m_keeper, &ClusterKeeper::leaving, &m_forker, &Forker::giveUp);
    const auto noticeEnd = [this] {
        if (!m_comparison.isDemonstration())
            endVisit();
    };
    // Queued, because the comparison also changes while the keeper is in the middle of changing branches.
    connect(&m_comparison, &Comparison::changed, this, noticeEnd, Qt::QueuedConnection);
    connect(&context.document, &Document::replacing, &m_forker, &Forker::giveUp);
    connect(&context.document, &Document::replacing, &m_opener, &BackgroundWork::giveUp);
}

std::optional<QString> BranchController::noFork() const
{
    if (!m_session.isOpen())
        return tr("There is no run yet.");
    if (m_session.state().n == 0)
        return tr("Nothing has happened yet.");
    if (!m_session.header().knows(raft::trace::Known::Inputs) && !m_keeper.isProgramInLab())
        return tr(
            "Another program's run cannot be forked, because its timers, disks and code are not recorded.");
    return std::nullopt;
}

std::optional<QString> BranchController::noWhatIf() const
{
    if (m_keeper.isProgramInLab())
        return tr("Your Raft has its own rules and timers. Change its code, and run it again.");
    return noFork();
}

void BranchController::forkHere(const std::vector<cluster::Command>& commands)
{
    if (const auto why = noFork()) {
        m_context.warn(*why);
        return;
    }
    if (const auto toDo = m_toDoInFork.lock(); toDo && !commands.empty()) {
        toDo->push_back(commands);
        return;
    }
    const auto toDo =
        std::make_shared<std::vector<std::vector<cluster::Command>>>(commands.empty() ? 0 : 1, commands);
    m_toDoInFork = toDo;
    // Between two events the clock of the fork goes on to the instant that is looked at.
    const raft::trace::ClusterState& state = m_session.state();
    const raft::Time playhead = m_session.playhead();
    // What is done to a run that was running goes on running, but not before the commands have arrived.
    // The fork stays paused if the user is stepping, or the command is for one packet.
    const bool isForPacket =
        !commands.empty() && std::holds_alternative<cluster::command::HandlePacket>(commands.front());
    const bool isPaused = commands.empty() || m_session.isStepping() || isForPacket
        || (m_session.isClusterPaused() && !m_session.isWaiting());
    const QString at = ui::text::clock(playhead);
    const BranchId from = m_keeper.branches().current();
    const QString recordedTo = m_keeper.recordingPath();
    // What was in a live cluster's sockets arrives as soon as the fork's clock moves, and that may be this packet.
    const bool movesClock = playhead > state.t && (m_keeper.lab() || !isForPacket);
    const cluster::LabCluster::Pace pace{m_session.rate(), true, movesClock ? playhead : raft::Time{}};
    const ForkPlan plan{m_keeper.lab(), m_session.trace(), state.n, state.t, m_lessons->dropsPlanOnFork()};
    pauseForFork();
    make(Forker::madeBy(plan), Deed::Fork,
         [=, this, n = plan.n, isForCommand = !commands.empty()](Forked forked) {
             const ui::Subject selected = m_session.selected();
             const BranchId id = m_keeper.adopt(std::move(forked.lab), std::move(forked.history), pace);
             if (std::holds_alternative<ui::NodeRef>(selected)) // The next key is for the same node.
                 m_session.select(selected);
             if (isForCommand)
                 m_keeper.setCommandedAt(id, n, playhead);
             for (const std::vector<cluster::Command>& action : *toDo)
                 m_session.submitNow(action);
             if (!isPaused)
                 m_session.cluster()->submit(cluster::command::Resume{});
             QStringList words{wordsOfFork(from, id, at)};
             if (!recordedTo.isEmpty())
                 words << tr("Stopped recording to %1.").arg(recordedTo);
             m_context.say(words.join(QLatin1Char(' ')));
         });
}

// What becomes of what was shown, too.
QString BranchController::wordsOfFork(BranchId from, BranchId to, const QString& at) const
{
    const ui::branches::BranchTree& tree = m_keeper.branches();
    const QString former = tree.find(from)->name, name = tree.find(to)->name;
    if (m_keeper.labOf(from))
        return tr("%1 starts at %2. The original branch is kept.", "a branch, an instant").arg(name, at);
    if (m_keeper.isLive(from))
        return tr("%1 starts at %2 in the Lab. The live cluster is paused and kept as the branch “%3”.",
                  "a branch, an instant, a branch")
            .arg(name, at, former);
    return tr("%1 starts at %2 in the Lab. The recording is kept as the branch “%3”.",
              "a branch, an instant, a branch")
        .arg(name, at, former);
}

void BranchController::make(Forker::Make lab, Deed deed, std::function<void(Forked)> done)
{
    m_forker.fork(std::move(lab), [this, deed, done = std::move(done)](raft::Result<Forked> forked) {
        if (!forked) {
            goOnWithoutFork();
            complain(&m_context.window, deed, forked.error());
            return;
        }
        m_goesOnWithoutFork = false;
        done(std::move(*forked));
    });
}

void BranchController::pauseForFork()
{
    m_goesOnWithoutFork = m_session.isFollowing() && m_session.isRunning();
    m_session.pause();
}

void BranchController::goOnWithoutFork()
{
    if (std::exchange(m_goesOnWithoutFork, false) && m_session.isFollowing())
        m_session.play();
}

// A command belongs to the present. The person may be looking at the past, or at a scenario: a Lab forks there.
void BranchController::askAboutThePast(const std::vector<cluster::Command>& commands)
{
    // A packet of the past is no longer in flight, so a command on it makes sense only in a fork.
    const auto handlesPacket = [](const cluster::Command& each) {
        return std::holds_alternative<cluster::command::HandlePacket>(each);
    };
    if (m_keeper.isLab() || (std::ranges::any_of(commands, handlesPacket) && !noFork())) {
        forkHere(commands);
        return;
    }
    QMessageBox box(
        QMessageBox::Question, tr("The playhead is in the past"),
        tr("The picture shows an earlier point in the run. Apply this command to the cluster as it is now?"),
        QMessageBox::Cancel, &m_context.window);
    box.setInformativeText(noFork().value_or(tr("You can also fork the run at the playhead and apply the "
                                                "command in the Lab. This pauses the live cluster.")));
    QPushButton* now = box.addButton(tr("Apply now"), QMessageBox::AcceptRole);
    QPushButton* fork = box.addButton(tr("Apply in a fork"), QMessageBox::AcceptRole);
    fork->setEnabled(!noFork());
    box.setDefaultButton(now);
    box.exec();
    if (box.clickedButton() == fork)
        forkHere(commands);
    if (box.clickedButton() != now)
        return;
    m_session.follow();
    m_session.submitNow(commands);
}

// A story is taken up at its caption, not a little behind it.
void BranchController::goToBranch(BranchId id)
{
    if (id != m_keeper.branches().current() && !m_lessons->returnTo(id))
        m_keeper.showBranch(id);
}

void BranchController::stepBranch(int by)
{
    const std::vector<ui::branches::Row> rows = m_keeper.branches().rows();
    const auto at = std::find_if(rows.begin(), rows.end(), [this](const auto& row) {
        return row.branch == m_keeper.branches().current();
    });
    const std::ptrdiff_t wanted = at - rows.begin() + by;
    if (at != rows.end() && wanted >= 0 && wanted < static_cast<std::ptrdiff_t>(rows.size()))
        goToBranch(rows[static_cast<std::size_t>(wanted)].branch);
}

void BranchController::renameBranch(BranchId id)
{
    const auto* branch = m_keeper.branches().find(id);
    if (!branch)
        return;
    const QString former = branch->name;
    bool isMeant = false;
    const QString name = QInputDialog::getText(&m_context.window, tr("Rename branch"), tr("Name"),
                                               QLineEdit::Normal, former, &isMeant);
    if (!isMeant || name.trimmed().isEmpty() || name == former)
        return;
    const auto rename = [this, id](const QString& to) { m_keeper.renameBranch(id, to); };
    m_context.undo.record({[] { return tr("You rename a branch"); }, std::bind_front(rename, former),
                           std::bind_front(rename, name),
                           [this, id] { return m_keeper.branches().find(id) != nullptr; }});
    rename(name);
}

std::optional<QString> BranchController::noRemoval(BranchId id) const
{
    if (m_keeper.branches().size() < 2)
        return Tr::tr("There is only one branch. Fork the run first.");
    if (m_lessons->isDraft(id))
        return tr("Your lesson is made from this branch. Show another branch, or close the editor first.");
    return std::nullopt;
}

void BranchController::removeBranch(BranchId id)
{
    const auto* branch = m_keeper.branches().find(id);
    if (branch == nullptr || noRemoval(id))
        return;
    const QString question = m_keeper.isLive(id)
        ? tr("Delete the branch “%1”? This also closes the live cluster.").arg(branch->name)
        : tr("Delete the branch “%1”?").arg(branch->name);
    const auto answer = QMessageBox::question(&m_context.window, tr("Delete branch"), question,
                                              QMessageBox::Yes | QMessageBox::Cancel, QMessageBox::Cancel);
    if (answer == QMessageBox::Yes)
        m_keeper.removeBranch(id);
}

void BranchController::showBranchMenu(BranchId id, QPoint global)
{
    const bool isShown = id == m_keeper.branches().current();
    auto* menu = new QMenu(&m_context.window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (!isShown) {
        menu->addAction(tr("Show this branch"), this, [this, id] { goToBranch(id); });
        menu->addAction(tr("Compare with current branch"), this,
                        [this, id] { m_comparison.compareWith(id); });
        menu->addSeparator();
    }
    menu->addAction(tr("Rename…"), this, [this, id] { renameBranch(id); });
    QAction* remove = menu->addAction(tr("Delete…"), this, [this, id] { removeBranch(id); });
    remove->setEnabled(!noRemoval(id));
    remove->setToolTip(noRemoval(id).value_or(QString()));
    menu->setToolTipsVisible(!remove->isEnabled());
    menu->popup(global);
}

// With which one, when nobody said: the parent, or for the first run the newest of the others.
BranchId BranchController::usualPartner() const
{
    const ui::branches::BranchTree& tree = m_keeper.branches();
    const auto* current = tree.find(tree.current());
    if (!current || tree.size() < 2)
        return 0;
    if (current->parent)
        return current->parent;
    const auto newest = std::find_if(tree.all().rbegin(), tree.all().rend(),
                                     [&tree](const auto& each) { return each.id != tree.current(); });
    return newest->id;
}

void BranchController::toggleComparison()
{
    if (m_comparison.isOn())
        m_comparison.end();
    else
        m_comparison.compareWith(usualPartner());
}

void BranchController::askWhatIf()
{
    pauseForFork();
    const raft::Time until = m_session.playhead();
    const raft::trace::ClusterState& state = m_session.state();
    ui::RunFacts facts{state.rules(), state.tuning, m_session.header().delay, m_session.header().jitter};
    ui::WhatIfDialog dialog(std::move(facts), m_context.themes, &m_context.window);
    if (dialog.exec() != QDialog::Accepted)
        return goOnWithoutFork();
    const ui::WhatIf difference = dialog.difference();
    const auto lab = m_keeper.lab();
    if (lab && !lab->isRebuilt()) {
        runBeside({lab->options(), lab->schedule()}, difference, until);
        return;
    }
    const auto trace = m_session.trace();
    const auto showInLab = [this](Forked forked) {
        m_keeper.showBranch(m_keeper.addBeside(std::move(forked.lab), std::move(forked.history),
                                               m_session.rate(), tr("In the Lab")));
    };
    if (const auto* rule = std::get_if<ui::whatif::Rule>(&difference)) {
        const std::uint64_t n = m_session.state().n;
        const Forker::Make changed = withRule(trace, *rule, n, until);
        if (m_session.hasCluster())
            return compareWithChanged(changed, difference, {});
        // A recording is rebuilt as it was, so that commands can reach both sides.
        const auto rebuild = [trace, n, until](const Forker::Progress& progress) {
            return cluster::runChanged(*trace, {.fork = n, .last = n}, {until, monitors(), progress});
        };
        return make(rebuild, Deed::RunAgain, [this, showInLab, changed, difference](Forked forked) {
            showInLab(std::move(forked));
            compareWithChanged(changed, difference, {});
        });
    }
    // Other timers change a run from its beginning, so both sides are repeated in the Lab, by the same commands.
    const auto plan = std::make_shared<RunPlan>();
    const auto repeat =
        [plan, trace,
         until](const Forker::Progress& progress) -> raft::Result<std::unique_ptr<raft::cluster::Lab>> {
        auto found = planOf(*trace, until, progress);
        if (!found)
            return found.error();
        *plan = std::move(*found);
        return madeOf(*plan, until)(progress);
    };
    make(repeat, Deed::RunAgain, [this, showInLab, plan, difference, until](Forked forked) {
        showInLab(std::move(forked));
        runBeside(
            *plan, difference, until,
            {tr("Both sides repeat your commands in the Lab, where other nodes may win the elections.")});
    });
}

void BranchController::runBeside(const RunPlan& plan, const ui::WhatIf& difference, raft::Time until,
                                 QStringList remarks)
{
    const RunPlan other = differing(plan, difference, until);
    if (other.ofPackets > 0)
        remarks << tr(
            "Your commands on individual packets are skipped, because that run has different packets.");
    compareWithChanged(madeOf(other, until), difference, remarks);
}

void BranchController::compareWithChanged(const Forker::Make& run, const ui::WhatIf& difference,
                                          const QStringList& remarks)
{
    make(run, Deed::RunAgain, [this, name = ui::nameOf(difference), remarks](Forked forked) {
        m_comparison.compareWith(
            m_keeper.addBeside(std::move(forked.lab), std::move(forked.history), m_session.rate(), name));
        const QStringList change{tr("The run on the right has one change (%1).", "a difference").arg(name)};
        m_context.say((change + remarks).join(QLatin1Char(' ')));
    });
}

void BranchController::endDemonstration()
{
    if (m_comparison.isDemonstration()) {
        m_comparison.end();
        endVisit();
    }
}

BranchId BranchController::beginVisit(Visit visit, Forked forked, const QString& name)
{
    m_keeper.withoutEdits([&] { // The user only looks at this branch, and it goes again.
        visit.experiment =
            m_keeper.addBeside(std::move(forked.lab), std::move(forked.history), m_session.rate(), name);
    });
    visit.lab = m_keeper.labOf(visit.experiment);
    m_visit = visit;
    return visit.experiment;
}

std::optional<QString> BranchController::noTrueRule() const
{
    const auto lab = m_keeper.lab();
    const bool hasMoves = lab && !lab->isRebuilt() && lab->options().nodes <= raft::harm::maxNodes
        && ui::scene::isPlayedByMoves(m_session.state());
    return hasMoves ? std::nullopt
                    : std::optional(tr("This needs the moves of a challenge, or of “Can this go wrong?”."));
}

void BranchController::compareWithTrueRule()
{
    endDemonstration();
    m_session.pause();
    const Visit visit{m_keeper.branches().current(), 0, m_comparison.other(), m_session.playhead(),
                      m_session.isFollowing()};
    const auto lab = m_keeper.lab();
    const raft::harm::TrueRun other = raft::harm::withTrueRule(*lab->trace(), lab->options());
    lab->runTo(other.end);
    lab->waitForCommands();
    make(madeOf({other.options, other.options.schedule}, lab->clock().now), Deed::RunAgain,
         [this, visit, words = QString(other.words)](Forked forked) {
             const BranchId branch = beginVisit(visit, std::move(forked), tr("With the true rule"));
             // At the edge itself, the playhead would arrive a frame later.
             m_session.seek(m_session.liveEdge() - raft::Duration(1));
             m_comparison.demonstrate(branch, words);
         });
}

void BranchController::showExperiment(const ui::why::Experiment& experiment)
{
    endDemonstration();
    const bool wasRunning = m_session.isRunning();
    pauseForFork();
    const Visit visit{m_keeper.branches().current(), 0,         m_comparison.other(), m_session.playhead(),
                      m_session.isFollowing(),       wasRunning};
    ui::why::Experiment shown = experiment;
    shown.change.last = m_session.state().n;
    // A lesson stops in the midst of an instant, before the commands of its next step.
    const bool isInMidst =
        m_session.trace()->firstAtOrAfter(visit.playhead + raft::Duration(1)) > shown.change.last + 1;
    const bool isAtEvent = m_session.state().t == visit.playhead && (isInMidst || !visit.wasFollowing);
    const auto contrast = std::make_shared<ui::why::Contrast>();
    const auto run = [shown, contrast, trace = m_session.trace(),
                      ofProgram =
                          m_keeper.isProgramInLab() ? std::optional(m_keeper.lab()->options()) : std::nullopt,
                      until = visit.playhead](const Forker::Progress& progress) {
        auto lab = cluster::runChanged(*trace, shown.change,
                                       {until, monitors(), progress, {}, ofProgram ? &*ofProgram : nullptr});
        if (lab && *lab) {
            raft::trace::History real(trace);
            raft::trace::History changed((*lab)->trace());
            *contrast = ui::why::contrastOf(shown, real, changed, until);
        }
        return lab;
    };
    make(run, Deed::RunAgain,
         [this, visit, contrast, event = isAtEvent ? shown.change.last : 0,
          name = QString(experiment.words.capitalized())](Forked forked) {
             beginVisit(visit, std::move(forked), name);
             m_visit->event = event;
             if (event != 0 && contrast->at == visit.playhead)
                 m_session.seekEvent(event);
             else
                 m_session.seek(contrast->at);
             m_comparison.demonstrate(m_visit->experiment, contrast->sentence);
         });
}

// If the user has gone on to other branches meanwhile, everything stays as it is now.
void BranchController::endVisit()
{
    const std::optional<Visit> visit = std::exchange(m_visit, std::nullopt);
    if (!visit)
        return;
    if (m_comparison.isOn() || m_keeper.branches().current() != visit->from
        || m_keeper.labOf(visit->experiment) != visit->lab.lock() || visit->lab.expired())
        return;
    if (visit->event != 0)
        m_session.seekEvent(visit->event);
    else if (visit->wasFollowing)
        m_session.follow();
    else
        m_session.seek(visit->playhead);
    m_keeper.withoutEdits([&] { m_keeper.removeBranch(visit->experiment); });
    if (visit->wasRunning)
        m_session.play();
    else
        m_session.pause();
    m_comparison.compareWith(visit->compared);
    m_context.document.refresh();
    m_context.picture.setFocus();
}

void BranchController::compareWithRecording()
{
    const QString path = askOpenPath(&m_context.window, tr("Compare with a recording"),
                                     tr("Recordings (*.raftlog *.raftlog.gz);;All files (*)"));
    if (!path.isEmpty())
        compareWithFile(path);
}

void BranchController::compareWithFile(const QString& path)
{
    const QString name = QFileInfo(path).fileName();
    m_opener.begin(tr("Compare with a recording"), tr("Reading %1…").arg(name),
                   [this, path, name](const BackgroundWork::Progress& progress) {
                       return
                           [this, name,
                            read = std::make_shared<raft::Result<Recording>>(loadRecording(path, progress))] {
                               if (!*read)
                                   return complain(&m_context.window, Deed::OpenRecording, read->error());
                               m_comparison.compareWith(m_keeper.addBeside(std::move(**read), name));
                           };
                   });
}

} // namespace app
