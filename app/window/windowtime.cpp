// SPDX-License-Identifier: MIT
// What the window does about time: forks, branches, undoing, bookmarks.
#include "app/window/complaint.h"
#include "app/window/mainwindow.h"
#include "app/window/runs/comparison.h"
#include "ui/branches/branchstrip.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/bookmarksdialog.h"
#include "ui/narration/narrator.h"
#include "ui/narration/text.h"
#include "ui/timeline/timelineview.h"

#include <QInputDialog>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace app {

namespace cluster = raft::cluster;
using ui::branches::BranchId;

// ------------------------------------------------------------ forks

// Why there can be no fork of what is shown; nothing where there can.
std::optional<QString> MainWindow::noFork() const
{
    if (!m_session.isOpen())
        return tr("There is no run yet.");
    if (m_session.state().n == 0)
        return tr("Nothing has happened yet.");
    if (m_session.header().mode == raft::trace::Mode::Imported)
        return tr("An imported log has too little detail to continue the run.");
    return std::nullopt;
}

void MainWindow::forkHere(const std::vector<cluster::Command>& commands)
{
    if (const auto why = noFork()) {
        say(*why, StatusLine::Message::Problem);
        return;
    }
    if (const auto toDo = m_toDoInFork.lock(); toDo && !commands.empty()) {
        toDo->insert(toDo->end(), commands.begin(), commands.end());
        return;
    }
    const auto toDo = std::make_shared<std::vector<cluster::Command>>(commands);
    m_toDoInFork = toDo;
    // Between two events the clock of the fork goes on to the instant that is looked at.
    const raft::trace::ClusterState& state = m_session.state();
    const raft::Time playhead = m_session.playhead();
    // What is done to a run that was running goes on running.
    const bool isPaused = commands.empty() || (m_session.isClusterPaused() && !m_session.isWaiting());
    const QString at = ui::text::clock(playhead);
    const bool dropsPlan = m_teller->isOn();
    const BranchId from = m_keeper.branches().current();
    const QString recordedTo = m_keeper.recordingPath();
    forkAfter(state.n, {m_session.rate(), isPaused, playhead > state.t ? playhead : raft::Time{}}, [this, toDo, at, from, recordedTo](BranchId id) {
        m_session.submitNow(*toDo);
        QStringList words{wordsOfFork(from, id, at)};
        if (!recordedTo.isEmpty())
            words << tr("Stopped recording to %1.").arg(recordedTo);
        say(words.join(QLatin1Char(' ')));
    }, dropsPlan);
}

// What becomes of what was shown, too.
QString MainWindow::wordsOfFork(BranchId from, BranchId to, const QString& at) const
{
    const ui::branches::BranchTree& tree = m_keeper.branches();
    const QString former = tree.find(from)->name, name = tree.find(to)->name;
    if (m_keeper.labOf(from))
        return tr("%1 starts at %2. The original branch is kept.", "a branch, an instant").arg(name, at);
    if (m_keeper.isLive(from))
        return tr("%1 starts at %2 in the Lab. The live cluster is paused and kept as the branch “%3”.", "a branch, an instant, a branch").arg(name, at, former);
    return tr("%1 starts at %2 in the Lab. The recording is kept as the branch “%3”.", "a branch, an instant, a branch").arg(name, at, former);
}

void MainWindow::forkAfter(std::uint64_t n, cluster::LabCluster::Pace pace, std::function<void(BranchId)> done, bool dropsPlan)
{
    // Time stands still while the fork is made; without one, what was running goes on.
    m_goesOnWithoutFork = m_session.isFollowing() && m_session.isRunning();
    m_session.pause();
    m_forker.fork(
        ForkPlan{m_keeper.lab(), m_session.trace(), n, m_session.state().t, dropsPlan},
        [this, pace, done = std::move(done)](raft::Result<Forked> forked) {
            if (!forked) {
                goOnWithoutFork();
                return complain(this, Deed::Fork, forked.error());
            }
            m_goesOnWithoutFork = false;
            done(m_keeper.adopt(std::move(forked->lab), std::move(forked->history), pace));
        });
}

void MainWindow::goOnWithoutFork()
{
    if (std::exchange(m_goesOnWithoutFork, false) && m_session.isFollowing())
        m_session.play();
}

// ------------------------------------------------------------ undo

// So long the run was when nodes were moved last; in another branch, as far as that one is the same run.
std::uint64_t MainWindow::movedAt() const
{
    const std::uint64_t events = m_picture->movedAt();
    const BranchId shown = m_keeper.branches().current();
    return events == 0 || m_movedIn.back() == shown ? events : std::min(events, m_keeper.branches().lastCommon(m_movedIn.back(), shown));
}

// The newest thing that the person did: to the run, or to where its nodes stand in the picture.
void MainWindow::undo()
{
    const auto last = m_keeper.lastIntervention();
    if (m_picture->movedAt() > 0 && (!last || movedAt() > last->events)) {
        m_picture->moveBack();
        m_movedIn.resize(m_movedIn.size() - 2); // the way back was a move, too
        m_hasMovedBack = true;
        say(tr("Moved the nodes back."));
        return;
    }
    if (!last) {
        say(tr("There is nothing to undo in this run."));
        return;
    }
    const BranchId from = m_keeper.branches().current();
    const QString at = ui::text::clock(last->at);
    const bool isPaused = m_session.isClusterPaused() && !m_session.isWaiting();
    forkAfter(last->events, {m_session.rate(), isPaused, last->at}, [this, from, at](BranchId) {
        m_keeper.noteUndone(from);
        m_hasMovedBack = false;
        say(tr("Undid your command at %1. Redo returns to the original branch.", "an instant").arg(at));
    });
}

// What was undone last comes first.
void MainWindow::redo()
{
    if (!m_picture->canMoveAgain() || (m_keeper.canRedo() && !m_hasMovedBack)) {
        m_keeper.redo();
        say(tr("Redid your command."));
        return;
    }
    m_picture->moveAgain();
    say(tr("Moved the nodes again."));
}

// A command belongs to the present. The person may be looking at the past, or at a scenario: a Lab forks there.
void MainWindow::askAboutThePast(const std::vector<cluster::Command>& commands)
{
    if (m_keeper.isLab()) {
        forkHere(commands);
        return;
    }
    QMessageBox box(QMessageBox::Question, tr("The playhead is in the past"),
                    tr("The picture shows an earlier point in the run. Apply this command to the cluster as it is now?"), QMessageBox::Cancel, this);
    box.setInformativeText(tr("You can also fork the run at the playhead and apply the command in the Lab. This pauses the live cluster."));
    QPushButton* now = box.addButton(tr("Apply now"), QMessageBox::AcceptRole);
    QPushButton* fork = box.addButton(tr("Apply in a fork"), QMessageBox::AcceptRole);
    box.setDefaultButton(now);
    box.exec();
    if (box.clickedButton() == fork)
        forkHere(commands);
    if (box.clickedButton() != now)
        return;
    m_session.follow();
    m_session.submitNow(commands);
}

// ------------------------------------------------------------ branches

void MainWindow::branchesChanged()
{
    m_branches->refresh();
    m_actions.refresh();
}

void MainWindow::comparisonChanged()
{
    if (!m_comparison->isOn())
        m_comparedFile = {};
    m_branches->setCompared(m_comparison->other(), m_comparison->parted());
    m_timeline->setParting(m_comparison->parted());
    m_comparison->otherPicture()->setShow(m_picture->shown());
    m_actions.refresh();
}

// With which one, when nobody said: the parent, or for the first run the newest of the others.
BranchId MainWindow::usualPartner() const
{
    const ui::branches::BranchTree& tree = m_keeper.branches();
    const auto* current = tree.find(tree.current());
    if (!current || tree.size() < 2)
        return 0;
    if (current->parent)
        return current->parent;
    const auto newest = std::find_if(tree.all().rbegin(), tree.all().rend(), [&tree](const auto& each) { return each.id != tree.current(); });
    return newest->id;
}

void MainWindow::toggleComparison()
{
    if (m_comparison->isOn())
        m_comparison->end();
    else
        m_comparison->compareWith(usualPartner());
}

// A story is taken up at its caption, not a little behind it.
void MainWindow::goToBranch(BranchId id)
{
    if (id == m_storyBranch && id != m_keeper.branches().current() && m_teller->isOn())
        backToStory();
    else
        m_keeper.showBranch(id);
}

void MainWindow::stepBranch(int by)
{
    const std::vector<ui::branches::Row> rows = m_keeper.branches().rows();
    const auto at = std::find_if(rows.begin(), rows.end(), [this](const auto& row) { return row.branch == m_keeper.branches().current(); });
    const std::ptrdiff_t wanted = at - rows.begin() + by;
    if (at != rows.end() && wanted >= 0 && wanted < static_cast<std::ptrdiff_t>(rows.size()))
        goToBranch(rows[static_cast<std::size_t>(wanted)].branch);
}

void MainWindow::renameBranch(BranchId id)
{
    const auto* branch = m_keeper.branches().find(id);
    if (!branch)
        return;
    bool isMeant = false;
    const QString name = QInputDialog::getText(this, tr("Rename branch"), tr("Name"), QLineEdit::Normal, branch->name, &isMeant);
    if (isMeant)
        m_keeper.renameBranch(id, name);
}

void MainWindow::removeBranch(BranchId id)
{
    const auto* branch = m_keeper.branches().find(id);
    if (!branch || m_keeper.branches().size() < 2)
        return;
    const QString question = m_keeper.isLive(id) ? tr("Delete the branch “%1”? This also closes the live cluster.").arg(branch->name)
                                                 : tr("Delete the branch “%1”?").arg(branch->name);
    const auto answer = QMessageBox::question(this, tr("Delete branch"), question, QMessageBox::Yes | QMessageBox::Cancel, QMessageBox::Cancel);
    if (answer == QMessageBox::Yes)
        m_keeper.removeBranch(id);
}

void MainWindow::showBranchMenu(BranchId id, QPoint global)
{
    const bool isShown = id == m_keeper.branches().current();
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    QAction* show = menu->addAction(tr("Show this branch"), this, [this, id] { goToBranch(id); });
    show->setEnabled(!isShown);
    QAction* compare = menu->addAction(tr("Compare with current branch"), this, [this, id] { m_comparison->compareWith(id); });
    compare->setEnabled(!isShown);
    menu->addSeparator();
    menu->addAction(tr("Rename…"), this, [this, id] { renameBranch(id); });
    menu->addAction(tr("Delete…"), this, [this, id] { removeBranch(id); });
    menu->popup(global);
}

void MainWindow::showInstantMenu(QPoint global)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const char* id : {"time.fork", "time.bookmark", "run.playBackwards", "run.toEnd"})
        menu->addAction(m_actions.action(QString::fromLatin1(id)));
    menu->popup(global);
}

// ------------------------------------------------------------ bookmarks

// Named after what has just happened there, where that says something.
void MainWindow::addBookmark()
{
    const std::uint64_t n = m_session.state().n;
    QString name = tr("Bookmark %1").arg(m_session.bookmarks().list().size() + 1);
    raft::trace::Event event;
    if (n > 0 && m_session.trace()->read(n, event)) {
        const ui::Story story = ui::Narrator({}, [this] { return m_session.trace().get(); }).tell(event);
        constexpr int longest = 60;
        const QString told = tr("%1 %2", "who, what").arg(story.subject, story.sentence);
        if (story.weight != ui::Weight::Detail && told.size() <= longest)
            name = told;
    }
    m_session.bookmarks().add(std::max<std::uint64_t>(n, 1), m_session.state().t, name);
    say(tr("Bookmark: %1").arg(name));
}

void MainWindow::goToBookmark(bool forward)
{
    const ui::Bookmarks& bookmarks = m_session.bookmarks();
    const raft::Time at = m_session.state().t;
    const std::uint64_t n = m_session.state().n;
    const ui::Bookmark* found = forward ? bookmarks.next(at, n) : bookmarks.previous(at, n);
    if (found)
        showBookmark(*found);
    else
        say(forward ? tr("There is no later bookmark.") : tr("There is no earlier bookmark."));
}

void MainWindow::showBookmark(const ui::Bookmark& bookmark)
{
    const QString name = bookmark.name;
    m_session.seekEvent(bookmark.event);
    say(name);
}

void MainWindow::showBookmarks()
{
    ui::BookmarksDialog dialog(m_session, m_themes, this);
    dialog.exec();
}

void MainWindow::showBookmarkMenu(std::uint64_t id, QPoint global)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Go to bookmark"), this, [this, id] {
        if (const ui::Bookmark* bookmark = m_session.bookmarks().find(id))
            showBookmark(*bookmark);
    });
    menu->addAction(tr("Rename…"), this, [this, id] {
        const ui::Bookmark* bookmark = m_session.bookmarks().find(id);
        bool isMeant = false;
        const QString name = bookmark ? QInputDialog::getText(this, tr("Rename bookmark"), tr("Name"), QLineEdit::Normal, bookmark->name, &isMeant) : QString();
        if (isMeant)
            m_session.bookmarks().rename(id, name);
    });
    menu->addAction(tr("Delete"), this, [this, id] { m_session.bookmarks().remove(id); });
    menu->popup(global);
}

} // namespace app
