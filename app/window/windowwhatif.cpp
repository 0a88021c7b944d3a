// SPDX-License-Identifier: MIT
// What the window does to compare the run with another one: with one thing different, or recorded elsewhere.
#include "app/window/complaint.h"
#include "app/window/mainwindow.h"
#include "app/window/runs/comparison.h"
#include "app/window/runs/whatif.h"

#include <QFileDialog>
#include <QFileInfo>

namespace app {

void MainWindow::askWhatIf()
{
    if (const auto why = noFork()) {
        say(*why, StatusLine::Message::Problem);
        return;
    }
    m_goesOnWithoutFork = m_session.isFollowing() && m_session.isRunning();
    m_session.pause();
    const raft::Time until = m_session.playhead();
    const raft::trace::ClusterState& state = m_session.state();
    ui::RunFacts facts{state.rules(), state.tuning, m_session.header().delay, m_session.header().jitter};
    ui::WhatIfDialog dialog(std::move(facts), m_themes, this);
    if (dialog.exec() != QDialog::Accepted)
        return goOnWithoutFork();
    const ui::WhatIf difference = dialog.difference();
    const auto lab = m_keeper.lab();
    if (lab && !lab->isRebuilt()) {
        runBeside({lab->options(), lab->schedule()}, difference, until);
        return;
    }
    // No Lab's run, or none from its beginning: first one that is, by the same commands.
    const auto plan = std::make_shared<RunPlan>();
    const auto trace = m_session.trace();
    const auto make = [plan, trace, until](const Forker::Progress& progress) -> raft::Result<std::unique_ptr<raft::cluster::Lab>> {
        auto found = planOf(*trace, until, progress);
        if (!found)
            return found.error();
        *plan = std::move(*found);
        return madeOf(*plan, until)(progress);
    };
    m_forker.fork(make, [this, plan, difference, until](raft::Result<Forked> forked) {
        if (!forked) {
            goOnWithoutFork();
            return complain(this, Deed::RunAgain, forked.error());
        }
        m_goesOnWithoutFork = false;
        m_keeper.showBranch(m_keeper.addBeside(std::move(forked->lab), std::move(forked->history), m_session.rate(), tr("In the Lab")));
        runBeside(*plan, difference, until);
    });
}

void MainWindow::runBeside(const RunPlan& plan, const ui::WhatIf& difference, raft::Time until)
{
    const RunPlan other = differing(plan, difference, until);
    m_forker.fork(madeOf(other, until), [this, difference, ofPackets = other.ofPackets](raft::Result<Forked> forked) {
        if (!forked) {
            goOnWithoutFork();
            return complain(this, Deed::RunAgain, forked.error());
        }
        m_goesOnWithoutFork = false;
        const QString name = ui::nameOf(difference);
        m_comparison->compareWith(m_keeper.addBeside(std::move(forked->lab), std::move(forked->history), m_session.rate(), name));
        QStringList words{tr("The run on the right has one change (%1).", "a difference").arg(name)};
        if (ofPackets > 0)
            words << tr("Your commands on individual packets are skipped, because that run has different packets.");
        say(words.join(QLatin1Char(' ')));
    });
}

void MainWindow::compareWithRecording()
{
    const QString path = QFileDialog::getOpenFileName(this, tr("Compare with a recording"), {}, tr("Recordings (*.raftlog *.raftlog.gz);;All files (*)"));
    if (path.isEmpty())
        return;
    m_opener.open(path, [this, path](raft::Result<Recording> recording) {
        if (!recording)
            return complain(this, Deed::OpenRecording, recording.error());
        m_comparison->compareWith(m_keeper.addBeside(std::move(*recording), QFileInfo(path).fileName()));
        m_comparedFile = raft::files::Reservation::forInput(path.toStdString());
    });
}

} // namespace app
